package io.tocsin.collect.metrics;

import io.tocsin.collect.MappingSettings;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The series that one process has on one node. A target has several of these if it reports about other nodes than its own, as
 * kube-state-metrics and a Pushgateway do.
 *
 * @param node null if the series are about the whole cluster
 * @param process the labels {@code job} and {@code instance}, as far as its readings have them
 * @param relayed whether its readings are marked as {@link Head#RELAYED}
 */
public record ReportedNode(String cluster, String node, Map<String, String> process, boolean relayed) {
    /** Further nodes fall silent when their target is removed. */
    @Limit("other nodes of one target that are forgotten with it")
    public static final int MOST = 10_000;

    /** That of a series with these labels. */
    public static ReportedNode of(Map<String, String> labels, MappingSettings mapping) {
        String cluster = mapping.clusterOf(labels);
        String node = mapping.nodeOf(labels);
        Map<String, String> process = new HashMap<>(labels);
        process.keySet().retainAll(Set.of("job", "instance"));
        // readings have no label that says the same as their node
        process.remove("instance", node);
        return new ReportedNode(
                cluster == null ? Head.DEFAULT_CLUSTER : Text.clean(cluster),
                node == null ? null : Text.clean(node),
                Map.copyOf(process),
                labels.containsKey(Head.RELAYED));
    }

    /** The message that its series are gone for good. */
    public Telemetry gone(String reason, Instant now) {
        return message(SystemState.SERIES_GONE, Map.of("reason", reason), now);
    }

    Telemetry message(String type, Map<String, Object> data, Instant now) {
        Set<String> marks = relayed ? Set.of(Head.RELAYED) : Set.of();
        return new SystemState(
                new Head(cluster, node, now, now, process, Duration.ofMinutes(1), true, null, marks), type, data);
    }
}
