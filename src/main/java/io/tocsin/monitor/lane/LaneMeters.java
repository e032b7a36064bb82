package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.tocsin.evaluate.PutResult;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Limit;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.query.LabelledGauge;
import io.tocsin.monitor.registry.ClusterCounters;
import io.tocsin.tracking.ChangeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Exports the counters of a lane's monitors as metrics. Used only on the lane's thread. */
final class LaneMeters {

    /** Further rules are counted together as "others". */
    @Limit("rules with a counter of their own")
    private static final int MAX_RULES = 500;

    private static final Duration[] BUCKETS = IntStream.of(1, 2, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000)
            .mapToObj(Duration::ofMillis)
            .toArray(Duration[]::new);

    private final MeterRegistry registry;
    private final Map<String, Double> reported = new HashMap<>();

    /** The counts of monitors that are closed, which have to stay in the totals. */
    private final Map<String, Double> closed = new HashMap<>();

    private Set<ClusterMonitor> open = Set.of();
    private final Map<String, Counter> rules = new HashMap<>();
    private final String lane;
    private final LabelledGauge alerts;
    private final LabelledGauge series;
    private final LabelledGauge clusters;
    private final LabelledGauge findings;
    private final LabelledGauge uncommitted;
    private final Timer delay;
    private final Timer duration;

    LaneMeters(MeterRegistry registry, int lane) {
        this.registry = registry;
        this.lane = Integer.toString(lane);
        alerts = new LabelledGauge(registry, "tocsin_alerts_open", "Open alerts by state and severity");
        series = new LabelledGauge(registry, "tocsin_series", "Series with their latest reading");
        clusters = new LabelledGauge(registry, "tocsin_clusters", "Clusters monitored by this lane");
        findings = new LabelledGauge(registry, "tocsin_findings", "Distinct problems that rules report at present");
        uncommitted = new LabelledGauge(registry, "tocsin_lane_uncommitted", "Steps that wait for their commit");
        delay = Timer.builder("tocsin_evaluation_delay")
                .description("Time from receiving a batch of telemetry to the end of its evaluation")
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
        duration = Timer.builder("tocsin_evaluation")
                .description("Time to evaluate a batch of telemetry")
                .tag("lane", this.lane)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
        report(List.of(), 0);
    }

    void evaluated(List<Telemetry> batch, Instant now, Duration evaluation) {
        duration.record(evaluation);
        Instant receivedAt = batch.isEmpty() ? null : batch.get(0).receivedAt();
        if (receivedAt != null) {
            Duration since = Duration.between(receivedAt, now);
            delay.record(since.isNegative() ? Duration.ZERO : since);
        }
    }

    void report(Collection<ClusterMonitor> monitors, int uncommittedSteps) {
        Set<ClusterMonitor> present = new HashSet<>(monitors);
        open.stream().filter(one -> !present.contains(one)).forEach(one -> addCounters(one, closed));
        open = present;
        Map<String, Double> totals = new HashMap<>(closed);
        long[][] states = new long[AlertState.values().length][Severity.values().length];
        long seriesCount = 0;
        long findingCount = 0;
        for (ClusterMonitor monitor : monitors) {
            addCounters(monitor, totals);
            for (Alert alert : monitor.openAlerts()) {
                states[alert.state().ordinal()][alert.severity().ordinal()]++;
            }
            seriesCount += monitor.session().size();
            findingCount += monitor.session().conclusions().keyCount();
        }
        totals.forEach((name, total) -> increase(name, total, counter(name)));
        Map<Tags, Long> counts = new HashMap<>();
        for (AlertState state : List.of(AlertState.PENDING, AlertState.FIRING, AlertState.ACKNOWLEDGED)) {
            for (Severity severity : Severity.values()) {
                Tags tags = Tags.of("lane", lane, "state", state.wire(), "severity", severity.wire());
                counts.put(tags, states[state.ordinal()][severity.ordinal()]);
            }
        }
        alerts.set(counts);
        series.set("lane", Map.of(lane, seriesCount));
        clusters.set("lane", Map.of(lane, monitors.size()));
        findings.set("lane", Map.of(lane, findingCount));
        uncommitted.set("lane", Map.of(lane, uncommittedSteps));
    }

    private static void addCounters(ClusterMonitor monitor, Map<String, Double> totals) {
        ClusterCounters counters = monitor.counters();
        for (PutResult put : PutResult.values()) {
            totals.merge("readings|" + put.name().toLowerCase(Locale.ROOT), (double) counters.puts(put), Double::sum);
        }
        for (ChangeKind kind : ChangeKind.values()) {
            totals.merge("transitions|" + kind.wire(), (double) counters.transitions(kind), Double::sum);
        }
        totals.merge("events|all", (double) counters.events(), Double::sum);
        totals.merge("timings|too many operations", (double) counters.refusedTimings(), Double::sum);
        totals.merge("timings|late", (double) counters.lateTimings(), Double::sum);
        totals.merge("escalations|all", (double) counters.droppedEscalations(), Double::sum);
        totals.merge("guard|all", (double) counters.guardReleases(), Double::sum);
        totals.merge("faults|all", (double) counters.faults().size(), Double::sum);
        monitor.session()
                .conclusions()
                .firingCounts()
                .forEach((rule, times) -> totals.merge("fired|" + rule, (double) times[0], Double::sum));
    }

    private void increase(String name, double total, Counter counter) {
        double increase = total - reported.getOrDefault(name, 0.0);
        reported.put(name, total);
        if (increase > 0) {
            counter.increment(increase);
        }
    }

    private Counter ruleCounter(String name) {
        Counter known = rules.get(name);
        if (known == null) {
            String shown = rules.size() < MAX_RULES ? name : "others";
            known = Counter.builder("tocsin_rule_fired_total")
                    .description("How often a rule matched; rules beyond 500 are counted together")
                    .tag("rule", shown)
                    .register(registry);
            if (rules.size() < MAX_RULES) {
                rules.put(name, known);
            }
        }
        return known;
    }

    private Counter counter(String name) {
        String value = name.substring(name.indexOf('|') + 1);
        return switch (name.substring(0, name.indexOf('|'))) {
            case "readings" ->
                counter(
                        "tocsin_readings_total",
                        "Readings that reached a lane: taken, repeated (again),"
                                + " late or outdated (older), held back for a worse health report (superseded),"
                                + " or refused for lack of memory (full)",
                        Tags.of("outcome", value));
            case "transitions" ->
                counter("tocsin_alert_transitions_total", "Changes of alerts by kind", Tags.of("kind", value));
            case "timings" ->
                counter("tocsin_timings_refused_total", "Timings not counted, by reason", Tags.of("reason", value));
            case "guard" ->
                counter(
                        "tocsin_guard_releases_total",
                        "Critical alerts that were released after five minutes without a reason to hold them back",
                        Tags.empty());
            case "escalations" ->
                counter(
                        "tocsin_escalations_dropped_total",
                        "Escalations that could not wait for a return",
                        Tags.empty());
            case "fired" -> ruleCounter(value);
            case "events" -> counter("tocsin_events_total", "Traces, snapshots and timings", Tags.empty());
            default -> counter("tocsin_rule_faults_total", "Rules quarantined after a failure", Tags.empty());
        };
    }

    private Counter counter(String name, String description, Tags tags) {
        return Counter.builder(name).description(description).tags(tags).register(registry);
    }
}
