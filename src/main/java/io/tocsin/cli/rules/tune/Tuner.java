package io.tocsin.cli.rules.tune;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.rules.AlertTypeRules;
import io.tocsin.evaluate.rules.ExceptionAdvice;
import io.tocsin.evaluate.rules.ExceptionAdvice.Column;
import io.tocsin.evaluate.tables.ExceptionFiles;
import io.tocsin.model.Alert;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import io.tocsin.record.Excerpt;
import io.tocsin.replay.ReplayEngine;
import io.tocsin.replay.ReplayOutcome;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Replays the alerts of one type under other holds and limits, and reports what each would have changed. For one run; blocks. */
public final class Tuner {
    @Limit("alerts that one run of tune replays")
    private static final int MAX_ALERTS = 200;

    /** A replay that fires further from the stored alert than this does not show what happened. */
    private static final Duration TOLERANCE = Duration.ofMinutes(1);

    private final RecordedAlerts recorded;
    private final RuleSet present;
    private final Request request;
    private final Consumer<String> progress;
    private final AlertTypeRules rules;
    private final ExceptionAdvice advice;
    private final TuningReport report;
    private final Map<Effects, RuleSet> variants = new LinkedHashMap<>();
    private ZoneId zone = ZoneOffset.UTC;

    /**
     * What to tune. Without a hold and a limit, a few of each are tried.
     *
     * @param since the earliest beginning of an alert that is replayed
     * @param hold the only hold to try; null for none
     * @param limit the only limit to try; null for none
     */
    public record Request(String alertType, Instant since, Duration hold, Double limit) {}

    /**
     * For one run.
     *
     * @param present the rules to change
     * @param progress is told of each step that takes long
     */
    public Tuner(RecordedAlerts recorded, RuleSet present, Request request, Consumer<String> progress) {
        this.recorded = recorded;
        this.present = present;
        this.request = request;
        this.progress = progress;
        this.rules = new AlertTypeRules(present.texts(), request.alertType());
        this.advice = rules.advice();
        this.report = new TuningReport(rules.dependents());
    }

    /**
     * Replays the alerts, and returns the report as {@code -o json} prints it.
     *
     * @throws CannotReplay if no rule raises the type, it has no alerts, or the requested hold or limit would loosen no rule
     */
    public JsonObject tune(RuleFileDiff diff) {
        List<MarkedAlert> alerts = recorded.ofType(request.alertType(), request.since());
        requireRulesAndAlerts(alerts);
        if (!present.hash().equals(recorded.ruleHash())) {
            report.note("the rules folder differs from the member's active rules; this report is about the folder");
        }
        try {
            prepare(toTry(alerts));
            progress.accept("replaying " + Text.counted(Math.min(MAX_ALERTS, alerts.size()), "alert"));
            for (int i = 0; i < alerts.size(); i++) {
                try {
                    if (i >= MAX_ALERTS) {
                        throw new CannotReplay("only the newest " + MAX_ALERTS + " alerts are replayed");
                    }
                    add(
                            alerts.get(i),
                            recorded.readingsOfFirst(alerts.subList(i, Math.min(MAX_ALERTS, alerts.size()))));
                } catch (CannotReplay unusable) {
                    report.notReplayed(alerts.get(i), unusable.getMessage());
                    addUnreplayed(alerts.get(i));
                }
            }
        } finally {
            variants.values().forEach(RuleSet::close);
        }
        return JsonObject.of(
                        "alert_type",
                        request.alertType(),
                        "rule_hash",
                        present.hash(),
                        "zone",
                        Firing.named(zone).getId())
                .mergeIn(report.json(
                        List.copyOf(variants.keySet()),
                        variant -> diff.of(variant.change().tables(), present.texts())))
                .put(
                        "rules_in_drl",
                        new JsonArray(rules.inDrl().stream().map(RuleRef::place).toList()))
                .put("limit_is_marked", advice.side() != null);
    }

    private void requireRulesAndAlerts(List<MarkedAlert> alerts) {
        String type = request.alertType();
        if (rules.files().isEmpty()) {
            alerts.stream().findFirst().ifPresent(newest -> recorded.requireEvaluatedHere(newest.alert()));
            throw new CannotReplay("no rule names the alert type " + Text.quoted(type, 80)
                    + DidYouMean.of(type, rules.knownTypes())
                            .map(near -> "; did you mean " + near + "?")
                            .orElse("; ./tocsin alerts --state all shows the types of past alerts"));
        }
        if (alerts.isEmpty()) {
            throw new CannotReplay(
                    "no advice: no alert " + type + " has fired in that time; --since looks further back");
        }
    }

    private List<RuleVariant> toTry(List<MarkedAlert> alerts) {
        List<Alert> noise = alerts.stream()
                .filter(MarkedAlert::noise)
                .map(MarkedAlert::alert)
                .toList();
        List<Alert> targets =
                noise.isEmpty() ? alerts.stream().map(MarkedAlert::alert).toList() : noise;
        List<Alert> real = alerts.stream()
                .filter(one -> !one.noise())
                .map(MarkedAlert::alert)
                .toList();
        Variants possible = new Variants(advice, targets, real);
        if (request.hold() != null || request.limit() != null) {
            return List.of(requested(possible, request.hold(), request.limit()));
        }
        return noise.isEmpty() ? List.of() : possible.proposed();
    }

    private static RuleVariant requested(Variants possible, Duration hold, Double limit) {
        RuleVariant variant = hold != null ? possible.hold(hold) : possible.limit(limit);
        if (variant == null) {
            throw new CannotReplay((hold != null
                            ? "no rule of these alerts has a fixed hold that is shorter than " + Text.duration(hold)
                            : "no marked rule and no row of a limit table has a stricter limit than "
                                    + Column.LIMIT.text(limit) + " for these alerts")
                    + "; ./tocsin replay --against tries any other change on the whole recording");
        }
        return variant;
    }

    private void prepare(List<RuleVariant> all) {
        for (RuleVariant variant : all) {
            try {
                variants.put(
                        new Effects(variant),
                        present.withExceptions(variant.change().tables()));
            } catch (RuleProblems invalid) {
                report.note(variant.title() + " was not tried, as it makes the rules invalid: "
                        + invalid.problems().get(0));
            }
        }
    }

    /** Without its readings, the stored alert may still show that a change would probably have lost it. */
    private void addUnreplayed(MarkedAlert marked) {
        if (!marked.noise()) {
            LikelyLoss likely = new LikelyLoss(advice, marked.alert());
            variants.keySet()
                    .forEach(effects -> likely.under(effects.variant()).ifPresent(why -> effects.mayLose(marked, why)));
        }
    }

    private void add(MarkedAlert marked, Excerpt excerpt) {
        Alert alert = marked.alert();
        zone = excerpt.isEmpty() ? zone : excerpt.header().zone();
        Instant end = marked.endOr(excerpt.to());
        for (Excerpt.Gap gap : excerpt.gapsBetween(alert.since(), end)) {
            boolean isFuture = alert.open()
                    && gap.from().isAfter(alert.firedAt())
                    && !gap.to().isBefore(end);
            if (!isFuture) {
                throw CannotReplay.missing(excerpt, gap);
            }
        }
        ReplayOutcome outcome = play(excerpt, present);
        Firing before = Firing.in(outcome, alert.key(), alert.since(), end);
        Map<String, String> then = RecordedAlerts.rulesAt(excerpt, alert.firedAt());
        boolean sameRules = then.isEmpty()
                || rules.files().stream()
                                .allMatch(file -> present.texts().get(file).equals(then.get(file)))
                        && exceptionTables(then).equals(exceptionTables(present.texts()));
        if (sameRules
                && (before == null
                        || Duration.between(before.at(), alert.firedAt()).abs().compareTo(TOLERANCE) > 0)) {
            throw new CannotReplay("its recorded readings do not raise it as they did then");
        }
        if (before == null && marked.noise()) {
            report.alreadyGone();
            return;
        }
        if (before == null) {
            report.notReplayed(marked, "the rules have changed, and the present ones would not have raised it");
            return;
        }
        Instant over = marked.endIn(outcome, excerpt.to());
        boolean whole = over != null && excerpt.gapsBetween(end, over).isEmpty();
        // all replays first, so that an alert counts for every variant or for none
        List<Runnable> additions = new ArrayList<>();
        variants.forEach((effects, variant) -> {
            ReplayOutcome other = play(excerpt, variant);
            additions.add(() -> {
                effects.add(marked, before, Firing.in(other, alert.key(), alert.since(), whole ? over : end), whole);
                effects.addOthers(request.alertType(), outcome, other);
            });
        });
        additions.forEach(Runnable::run);
        report.replayed(marked, outcome.readings());
    }

    private static Map<String, String> exceptionTables(Map<String, String> texts) {
        Map<String, String> tables = new LinkedHashMap<>(texts);
        tables.entrySet().removeIf(file -> !ExceptionFiles.isTable(file.getKey(), file.getValue()));
        return tables;
    }

    private static ReplayOutcome play(Excerpt excerpt, RuleSet under) {
        ReplayOutcome outcome = ReplayEngine.replay(excerpt, under);
        if (!outcome.failures().isEmpty()) {
            throw new CannotReplay("its replay failed: " + outcome.failures().get(0));
        }
        return outcome;
    }
}
