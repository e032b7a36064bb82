package io.tocsin.collect.push;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Head;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The targets of all senders, each with the newest sample of its series {@code up}. When the pod of an exporter is replaced or
 * a label changes, the target goes on as a new series before the former one ends. Thread-safe.
 */
final class ScrapedTargets {
    /** Beyond it, the targets that have not reported for longest are forgotten; the end of any series ends them then. */
    private static final int MOST = 100_000;

    private final MetricsMapper mapper;

    private final Map<Target, Newest> newest = BoundedMap.lastUsed(MOST);

    /** The newest sample that is no stale marker: the labels of its series and its timestamp, milliseconds since 1970. */
    private record Newest(Map<String, String> labels, long at) {}

    ScrapedTargets(MetricsMapper mapper) {
        this.mapper = mapper;
    }

    /** The series {@code up} with these labels; null if the name is another one or they name no target. */
    Up up(String name, Map<String, String> labels, MappingSettings mapping, PushedInstance instance) {
        Target target = Target.of(name, labels, mapping);
        return target == null ? null : new Up(target, labels, instance);
    }

    /** One of the series {@code up} of a target. */
    final class Up {
        private final Target target;
        private final Map<String, String> labels;
        private final PushedInstance instance;

        private Up(Target target, Map<String, String> labels, PushedInstance instance) {
            this.instance = instance;
            this.target = target;
            this.labels = labels;
        }

        Map<String, String> labels() {
            return labels;
        }

        /**
         * Takes note of a sample. A backlog may arrive in any order.
         *
         * @param at its timestamp, or its arrival if that was earlier, milliseconds since 1970
         * @return messages if it says that the target, or its series with former labels, are gone
         */
        List<Telemetry> take(double value, long at, Instant receivedAt) {
            synchronized (newest) {
                Newest last = newest.get(target);
                if (!Double.isNaN(value)) {
                    if (last == null || last.at <= at) {
                        newest.put(target, new Newest(labels, at));
                    }
                    return List.of();
                }
                if (last != null && !last.labels.equals(labels)) {
                    Map<String, String> former = mapper.formerLabels(labels, List.of(last.labels));
                    return former.isEmpty() ? List.of() : List.of(target.relabelled(former, receivedAt));
                }
                if (last != null && last.at > at) {
                    return List.of();
                }
                newest.remove(target);
            }
            Telemetry gone = target.gone(receivedAt);
            Stream<Telemetry> others =
                    instance.otherNodes(gone.cluster()).stream().map(node -> node.gone(target.whyGone(), receivedAt));
            return Stream.concat(Stream.of(gone), others).toList();
        }
    }

    /**
     * A target that a Prometheus scrapes, known by its series {@code up}. The stale marker of that series says that the target is
     * gone from discovery, so its alerts end, unless a newer one is known; a target that only does not answer
     * has the value 0.
     *
     * @param cluster its monitored cluster; null if no label names one
     * @param node its node
     * @param identity the labels by which its series are known among those of its node
     */
    private record Target(String cluster, String node, Map<String, String> identity) {
        private static final String JOB = "job";
        private static final String INSTANCE = "instance";

        /** The target of a series; null if it is not the {@code up} of one. */
        static Target of(String name, Map<String, String> labels, MappingSettings mapping) {
            String node = mapping.nodeOf(labels);
            if (!name.equals("up") || node == null || !labels.containsKey(JOB) || !labels.containsKey(INSTANCE)) {
                return null;
            }
            Map<String, String> identity = new HashMap<>(Map.of(JOB, labels.get(JOB)));
            if (!node.equals(labels.get(INSTANCE))) {
                identity.put(INSTANCE, labels.get(INSTANCE));
            }
            return new Target(mapping.clusterOf(labels), node, Map.copyOf(identity));
        }

        /** The message that its series are gone. */
        Telemetry gone(Instant at) {
            return gone(Map.of("reason", whyGone()), at);
        }

        String whyGone() {
            return "Prometheus no longer finds the target " + named();
        }

        /** The message that its series with former labels are gone; the target goes on with other labels. */
        Telemetry relabelled(Map<String, String> former, Instant at) {
            String reason = "the target " + named() + " had other labels before: " + new TreeMap<>(former);
            return gone(Map.of("reason", reason, SystemState.FORMER_LABELS, former), at);
        }

        /** For people, in the same words from every process. */
        private String named() {
            return new TreeMap<>(identity).toString();
        }

        private Telemetry gone(Map<String, Object> data, Instant at) {
            Head head = new Head(cluster, node, at, at, identity, Duration.ofMinutes(1), true, null);
            return new SystemState(head, SystemState.SERIES_GONE, data);
        }
    }
}
