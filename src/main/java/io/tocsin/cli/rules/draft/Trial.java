package io.tocsin.cli.rules.draft;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.rules.replay.ProgressBar;
import io.tocsin.cli.rules.replay.ReplayDifference;
import io.tocsin.collect.metrics.DroppedMetrics;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import io.tocsin.monitor.query.KeptAlertWarnings;
import io.tocsin.monitor.simulate.AssumedAlert;
import io.tocsin.monitor.simulate.RoutePreview;
import io.tocsin.record.Excerpt;
import io.tocsin.record.MetricExcerpt;
import io.tocsin.record.RecordingEntry;
import io.tocsin.replay.ReplayedAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One answer of {@code try}: replays a draft on some readings, and puts together what it would have done. */
final class Trial {
    @Limit("rules and rows that try reports on")
    private static final int MAX_RULES = 100;

    private final Draft draft;
    private final TriedRules rules;
    private final TriedRules before;
    private final Input input;
    private final ProgressBar progress;
    private final Set<String> notes;
    private final Instant to;
    private final Instant from;
    private List<ReplayedAlert> fired = List.of();
    private ShortSubjects subjects;

    /**
     * What a draft is tried on.
     *
     * @param clusters their readings, which begin earlier than the period so that windows are filled
     * @param period null for all of them
     * @param open the alerts to route
     * @param described another one; null if there is none
     */
    record Input(
            List<MetricExcerpt> clusters,
            Duration period,
            List<Alert> open,
            AssumedAlert described,
            RoutePreview.Setup setup,
            DroppedMetrics dropped,
            Instant now) {}

    /**
     * @param before the rules without the draft; the same object if there is nothing to compare
     * @param notes is told what limits the answer
     */
    Trial(Draft draft, TriedRules rules, TriedRules before, Input input, ProgressBar progress, Set<String> notes) {
        this.draft = draft;
        this.rules = rules;
        this.before = before;
        this.input = input;
        this.progress = progress;
        this.notes = notes;
        this.to = input.clusters.stream()
                .map(one -> one.excerpt().to())
                .max(Comparator.naturalOrder())
                .orElse(input.now);
        Instant first = input.clusters.stream()
                .flatMap(one -> one.excerpt().entries().stream().filter(RecordingEntry.Opened.class::isInstance))
                .map(RecordingEntry::at)
                .min(Comparator.naturalOrder())
                .orElse(to);
        this.from = input.period == null ? first : Collections.max(List.of(first, to.minus(input.period)));
    }

    /**
     * Runs the rules, and tells the tracker whenever it is in their code.
     *
     * @param problems what {@code check} says of the draft
     * @throws Exit if a rule throws
     */
    Report run(WorkTracker tracker, List<RuleProblem> problems) {
        try (Replayed replayed = new Replayed(rules.narrowed(), input.clusters, tracker, progress)) {
            List<String> failures = replayed.failures(name -> place(rules.all().ref(name)));
            if (!failures.isEmpty()) {
                throw Exit.failure(failures);
            }
            fired = replayed.alertsFrom(from);
            if (replayed.lapsed() > 0) {
                notes.add(Text.counted(replayed.lapsed(), "finding")
                        + " ended before the hold was over, and raised nothing");
            }
            WouldNotify routing = new WouldNotify(rules.routing(), input.setup, to);
            List<Alert> given = input.described == null
                    ? input.open
                    : List.of(tracked(tracker, () -> routing.fired(input.described)));
            return new Report(
                    input.clusters.stream().anyMatch(MetricExcerpt::recorded) ? from : null,
                    input.clusters.isEmpty() ? null : to,
                    explained(replayed, given, routing, tracker),
                    comparison(replayed, tracker),
                    draft.isPattern() ? List.of() : routes(given, routing, tracker),
                    Stream.concat(problems.stream(), KeptAlertWarnings.of(replayed.monitors(), rules.all()).stream())
                            .sorted()
                            .map(draft::located)
                            .distinct()
                            .toList(),
                    List.copyOf(notes));
        }
    }

    /** The alerts of the last {@link #run}. */
    List<ReplayedAlert> fired() {
        return fired;
    }

    /** How its subjects are shown to people. */
    ShortSubjects subjects() {
        return subjects;
    }

    private List<Report.Rule> explained(
            Replayed replayed, List<Alert> given, WouldNotify routing, WorkTracker tracker) {
        Set<String> known =
                input.clusters.stream().flatMap(one -> one.known().stream()).collect(Collectors.toSet());
        subjects = new ShortSubjects(replayed.monitors(), known);
        RuleExplainer explainer = new RuleExplainer(rules, replayed.monitors(), given, known, input.dropped, subjects);
        Map<String, Sparklines> sparklines = input.clusters.stream()
                .map(MetricExcerpt::excerpt)
                .collect(Collectors.toMap(Excerpt::cluster, one -> new Sparklines(one, from)));
        AlertLines lines = new AlertLines(
                rules.all(),
                replayed,
                from,
                sparklines::get,
                (alert, severity) -> routing.of(alert, severity, notes::add));
        if (rules.shown().size() > MAX_RULES) {
            notes.add(
                    "all " + rules.shown().size() + " rules have run, but only the first " + MAX_RULES + " are shown");
        }
        return rules.shown().stream()
                .limit(MAX_RULES)
                .map(rule -> tracked(
                        tracker,
                        () -> draft.isPattern()
                                ? explainer.ofPattern(rule)
                                : explainer.of(rule, place(rule.ref()), lines)))
                .toList();
    }

    private List<Report.Routed> routes(List<Alert> alerts, WouldNotify routing, WorkTracker tracker) {
        WouldNotify former = before == rules ? null : new WouldNotify(before.routing(), input.setup, to);
        return alerts.stream()
                .map(alert -> tracked(
                        tracker,
                        () -> new Report.Routed(
                                Report.About.of(alert),
                                routing.of(alert, alert.severity(), notes::add),
                                former == null ? null : former.of(alert, alert.severity(), note -> {}))))
                .toList();
    }

    private Report.Comparison comparison(Replayed replayed, WorkTracker tracker) {
        if (before == rules || before.onlyRoutes() && (rules.onlyRoutes() || !draft.replaces())) {
            return null;
        }
        try (Replayed former = new Replayed(before.narrowed(), input.clusters, tracker, progress)) {
            List<ReplayDifference.Pair> pairs = replayed.against(former).stream()
                    .filter(pair -> Stream.of(pair.before(), pair.after())
                            .anyMatch(one -> one != null && !one.end(to).isBefore(from)))
                    .toList();
            List<Report.Changed> changes = pairs.stream()
                    .filter(pair -> !pair.changes().isEmpty())
                    .map(pair -> new Report.Changed(
                            pair.changes().stream()
                                    .map(ReplayDifference.Change::text)
                                    .toList(),
                            Report.About.of(pair.newest()),
                            pair.newest().firedAt()))
                    .toList();
            return new Report.Comparison(
                    draft.replaces() ? draft.folder() + "/" + draft.name() : null,
                    changes.stream().limit(Report.MAX_LISTED).toList(),
                    Math.max(0, changes.size() - Report.MAX_LISTED),
                    pairs.size() - changes.size());
        }
    }

    private String place(RuleRef rule) {
        return draft.pathOf(rule.file())
                + (draft.isPattern() && rule.file().equals(draft.name()) ? "" : ":" + rule.line());
    }

    private <T> T tracked(WorkTracker tracker, Supplier<T> inRules) {
        WorkTracker.Work work = tracker.begin("the draft", rules.all());
        try {
            return inRules.get();
        } finally {
            tracker.end(work);
        }
    }
}
