package io.tocsin.cli.rules.draft;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.why.ValueText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.FactScope;
import io.tocsin.model.Severity;
import io.tocsin.replay.ReplayedAlert;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists the alerts of a replay by rule: those that fire at its end, those that wait for their hold, and those that are over. */
final class AlertLines {
    private final RuleSet rules;
    private final List<StoredAlert> open;
    private final List<ReplayedAlert> resolved;
    private final Map<String, List<StoredFinding>> firstReasons = new HashMap<>();
    private final Function<String, Sparklines> sparklines;
    private final BiFunction<Alert, Severity, List<Report.Notice>> notices;

    /** @param sparklines of the cluster of a name */
    AlertLines(
            RuleSet rules,
            Replayed replayed,
            Instant from,
            Function<String, Sparklines> sparklines,
            BiFunction<Alert, Severity, List<Report.Notice>> notices) {
        this.rules = rules;
        this.sparklines = sparklines;
        this.notices = notices;
        this.open = replayed.monitors().stream()
                .flatMap(monitor -> monitor.registry().openLives().stream())
                .sorted(Comparator.comparing(
                        StoredAlert::alert,
                        Comparator.comparing((Alert alert) -> alert.state() == AlertState.PENDING)
                                .thenComparing(Alert::severity, Comparator.reverseOrder())
                                .thenComparing(Alert::subject)))
                .toList();
        List<ReplayedAlert> fired = replayed.alertsFrom(from);
        fired.forEach(alert -> firstReasons.put(alert.id(), alert.reasons()));
        this.resolved = fired.stream()
                .filter(ReplayedAlert::resolved)
                .sorted(Comparator.comparing(ReplayedAlert::firedAt).reversed())
                .toList();
    }

    int count(String rule) {
        return (int) (openOf(rule).count() + resolvedOf(rule).count());
    }

    /** The first {@value Report#MAX_LISTED} alerts of a rule. */
    List<Report.Raised> of(String rule) {
        List<Report.Raised> lines = new ArrayList<>();
        openOf(rule)
                .limit(Report.MAX_LISTED)
                .forEachOrdered(life -> lines.add(line(life, rule, lines.size() < ReportText.MAX_ROWS)));
        resolvedOf(rule)
                .limit(Report.MAX_LISTED - lines.size())
                .forEachOrdered(alert -> lines.add(new Report.Raised(
                        AlertState.RESOLVED.wire(),
                        Report.About.of(alert),
                        alert.firedAt(),
                        alert.end(null),
                        null,
                        bars(rule, alert.last(), alert.reasons()),
                        lines.size() < ReportText.MAX_ROWS ? notices.apply(alert.last(), alert.worst()) : null)));
        return lines;
    }

    private Stream<StoredAlert> openOf(String rule) {
        return open.stream().filter(life -> reasonsOf(life).anyMatch(one -> isOf(one, rule)));
    }

    /** With its earlier ones: an alert that has fallen to a warning still shows that the critical rule has fired. */
    private Stream<StoredFinding> reasonsOf(StoredAlert life) {
        return Stream.concat(
                life.because().stream(), firstReasons.getOrDefault(life.alert().id(), List.of()).stream());
    }

    private Stream<ReplayedAlert> resolvedOf(String rule) {
        return resolved.stream().filter(alert -> alert.reasons().stream().anyMatch(one -> isOf(one, rule)));
    }

    private boolean isOf(StoredFinding reason, String rule) {
        return reason.rule().name().equals(rule) || rule.equals(madeOf(reason));
    }

    private String madeOf(StoredFinding reason) {
        RuleInfo rule = rules.written(reason.rule().name());
        return rule == null ? null : rule.madeOf();
    }

    private Report.Raised line(StoredAlert life, String rule, boolean routed) {
        Alert alert = life.alert();
        boolean pending = alert.state() == AlertState.PENDING;
        StoredFinding reason =
                reasonsOf(life).filter(one -> isOf(one, rule)).findFirst().orElseThrow();
        String keptBy = life.because().stream().anyMatch(one -> madeOf(one) == null)
                ? null
                : reason.facts().stream()
                        .filter(fact -> FactScope.seriesOf(fact) != null)
                        .map(ValueText::name)
                        .findFirst()
                        .orElse("staysWhile");
        return new Report.Raised(
                (pending ? AlertState.PENDING : AlertState.FIRING).wire(),
                Report.About.of(alert),
                pending ? alert.since() : alert.firedAt(),
                pending ? alert.since().plus(reason.holdFor()) : null,
                keptBy,
                bars(rule, alert, firstReasons.getOrDefault(alert.id(), life.because())),
                routed ? notices.apply(alert, alert.severity()) : null);
    }

    private Sparklines.Bars bars(String rule, Alert alert, List<StoredFinding> reasons) {
        return sparklines
                .apply(alert.cluster())
                .of(
                        reasons.stream()
                                .sorted(Comparator.comparing(one -> madeOf(one) != null))
                                .flatMap(one -> one.facts().stream())
                                .toList(),
                        rules.windowNeeds(rule));
    }
}
