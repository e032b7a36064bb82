package io.tocsin.record;

import io.tocsin.model.Head;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Decides which readings of one file a replay can skip: the metrics of exporters that no rule reads. A few of each target remain,
 * because they may be all that shows that its node is alive and which labels the node has.
 */
final class SkippedSeries {
    /** By this metric, the series of a Pushgateway are known to give their node no labels. */
    private static final String PUSHED = "push_time_seconds";

    private final BiPredicate<String, String> isRead;
    private final Map<TargetKey, Target> targets = new HashMap<>();

    private record TargetKey(String cluster, String node, String job, String instance, boolean relayed) {}

    /** A series of a target. It has a template for each time to live with which it has arrived. */
    private record SeriesName(String metric, Map<String, String> labels) {}

    private static final class Target {
        private final Set<SeriesName> kept = new HashSet<>();
        private final Map<String, String> commonLabels;
        /** When the last reading that was kept turns stale, in milliseconds since 1970. */
        private long freshUntil = Long.MIN_VALUE;

        private Target(Map<String, String> labels) {
            commonLabels = new HashMap<>(labels);
        }
    }

    /** @param isRead whether a rule reads a metric, given its node and its name */
    SkippedSeries(BiPredicate<String, String> isRead) {
        this.isRead = isRead;
    }

    /** Follows a series from its first reading on; null if all its readings are needed. */
    Unread follow(MessageTemplate series) {
        Map<String, String> labels = series.labels();
        boolean ofExporter = series.kind() == MessageKind.METRIC
                && labels.containsKey("job")
                && series.ttl() != null
                && !series.infoLabels().contains(Head.QUERIED);
        if (!ofExporter
                || isRead.test(series.node(), series.name())
                || series.name().equals(PUSHED)) {
            return null;
        }
        TargetKey key = new TargetKey(
                series.cluster(),
                series.node(),
                labels.get("job"),
                labels.get("instance"),
                series.infoLabels().contains(Head.RELAYED));
        return new Unread(targets.computeIfAbsent(key, any -> new Target(labels)), series);
    }

    /** A series that no rule reads. */
    static final class Unread {
        private final Target target;
        private final SeriesName name;
        private final long ttlMillis;
        private boolean kept;

        private Unread(Target target, MessageTemplate series) {
            this.target = target;
            this.name = new SeriesName(series.name(), series.labels());
            this.ttlMillis = series.ttl().toMillis();
            boolean lacksLabel =
                    target.commonLabels.entrySet().retainAll(series.labels().entrySet());
            if (lacksLabel || target.kept.contains(name)) {
                keep();
            }
        }

        private void keep() {
            kept = true;
            target.kept.add(name);
        }

        /** Whether to skip a reading. If the kept series of its target have stopped, this series takes their place. */
        boolean skips(Instant receivedAt) {
            long received = receivedAt.toEpochMilli();
            if (!kept && received + ttlMillis / 2 > target.freshUntil) {
                keep();
            }
            if (kept) {
                target.freshUntil = received + ttlMillis;
            }
            return !kept;
        }
    }
}
