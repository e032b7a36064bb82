package io.tocsin.collect.push;

import io.tocsin.collect.metrics.ReportedNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What has arrived with one {@code job} and {@code instance}. That is mostly one target, but two Prometheus servers may each have a
 * {@code localhost:9100}, with different labels for its node or cluster. Thread-safe.
 */
final class PushedInstance {
    /** The labels of the newest series {@code up} of each target. */
    private final Map<ReportedNode, Map<String, String>> targets = new HashMap<>(2);

    private final Set<ReportedNode> nodes = new HashSet<>(2);

    /** @param labels those of the series if it is {@code up}; else null */
    synchronized void add(ReportedNode node, Map<String, String> labels) {
        if (nodes.size() < ReportedNode.MOST) {
            nodes.add(node);
        }
        if (labels != null && nodes.contains(node)) {
            targets.put(node, labels);
        }
    }

    /**
     * The labels of the target that a series is of; null if its {@code up} has not arrived.
     *
     * @param own the names of the labels that the series may have from its exporter
     */
    synchronized Map<String, String> targetOf(Map<String, String> labels, List<String> own) {
        return targets.values().stream()
                .filter(target -> target.entrySet().stream()
                        .allMatch(label -> own.contains(label.getKey())
                                || labels.entrySet().contains(label)))
                .max((a, b) -> Boolean.compare(
                        labels.entrySet().containsAll(a.entrySet()),
                        labels.entrySet().containsAll(b.entrySet())))
                .orElse(null);
    }

    /** The nodes without an {@code up} that a target in a cluster reports about. Those in the cluster of another target are that one's. */
    synchronized List<ReportedNode> otherNodes(String cluster) {
        return nodes.stream()
                .filter(node -> !targets.containsKey(node))
                .filter(node -> node.cluster().equals(cluster)
                        || targets.keySet().stream()
                                .noneMatch(other -> other.cluster().equals(node.cluster())))
                .toList();
    }
}
