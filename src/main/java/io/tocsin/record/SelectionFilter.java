package io.tocsin.record;

import io.tocsin.model.HealthCheck;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.TargetLabels;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Passes the readings of a selection, and the few others of each target that show which labels its node has and that it is alive.
 * Without these, an alert on a disk would lack the {@code team} that only another exporter of its node carries. It does for decoded
 * readings of any type what {@link SkippedSeries} does for the bytes of exporters' metrics. For one cluster and one thread.
 */
public final class SelectionFilter implements Predicate<Telemetry> {
    @Limit("names of known metrics in an excerpt")
    private static final int MAX_NAMES = 20_000;

    private static final Duration USUAL_TTL = Duration.ofMinutes(1);

    private final ReadingSelection selection;
    private final Set<String> known = new HashSet<>();
    private final Map<TargetKey, Target> targets = new HashMap<>();

    private record TargetKey(String node, String job, String instance) {}

    private static final class Target {
        private final Set<String> passing = new HashSet<>();
        private final Map<String, String> commonLabels;
        private long freshUntil = Long.MIN_VALUE;

        private Target(Map<String, String> labels) {
            commonLabels = new HashMap<>(labels);
        }
    }

    /** For readings in the order of their receipt. */
    public SelectionFilter(ReadingSelection selection) {
        this.selection = selection;
    }

    /** Whether the metrics of a name have to be decoded. The name counts as {@link #known}. */
    public boolean reads(String metric) {
        note(metric);
        return selection.hasMetric(metric);
    }

    @Override
    public boolean test(Telemetry one) {
        // a scrape target or probe gives its node the labels of its health check
        boolean selected = selection.includes(one)
                || one instanceof HealthCheck && !one.labels().isEmpty()
                || TargetLabels.isOne(one);
        if (!(one instanceof Reading reading) || reading.metric() == null || one instanceof HealthCheck) {
            return selected;
        }
        note(reading.metric());
        if (one.node() == null) {
            return selected;
        }
        Map<String, String> labels = one.labels();
        Target target = targets.computeIfAbsent(
                new TargetKey(one.node(), labels.get("job"), labels.get("instance")), any -> new Target(labels));
        boolean lacksLabel = target.commonLabels.entrySet().retainAll(labels.entrySet());
        long received = one.receivedAt().toEpochMilli();
        long ttl = Objects.requireNonNullElse(one.head().ttl(), USUAL_TTL).toMillis();
        if (!selected && (lacksLabel || received + ttl / 2 > target.freshUntil)) {
            target.passing.add(reading.key());
        }
        boolean passes = selected || target.passing.contains(reading.key());
        if (passes) {
            target.freshUntil = Math.max(target.freshUntil, received + ttl);
        }
        return passes;
    }

    private void note(String metric) {
        if (known.size() < MAX_NAMES) {
            known.add(metric);
        }
    }

    /** The names of the metrics that it has met. */
    public Set<String> known() {
        return known;
    }
}
