package io.tocsin.model;

import java.time.Instant;
import java.util.Map;

/**
 * A node or check that has reported, as a fact for absence and quorum rules.
 *
 * @param node the node
 * @param check the health check; null for the node itself
 * @param lastSeen when any of its series last had a reading; exact when {@code silent} changes, older in between
 *     (readings alone do not update this fact); null for a configured node that has never reported
 * @param silent whether every series of it is past its time to live; health checks that have found no connection to a node do not
 *     count for it
 * @param observers how many series of health checks observe the node ({@link HealthCheck#observed}); 0 for a check
 * @param labels of a silent node, the labels that have one value in all of its readings; otherwise empty
 * @param heard whether anything was heard from it: a node that only accepts or refuses connections is neither heard nor silent
 * @param monitoringSystem whether it is a silent system that has sent alerts, such as a Prometheus, or the heartbeat of one
 * @param machine whether it is a node that has sent a machine's readings for an hour, and is neither a container nor transient
 * @param heartbeat for the heartbeat of a monitoring system, a text that it shares with its partners, or an empty one if they are not
 *     known; its {@code lastSeen} is always exact. Null for any other source
 */
public record Source(
        String node,
        String check,
        Instant lastSeen,
        boolean silent,
        int observers,
        Map<String, String> labels,
        boolean heard,
        boolean monitoringSystem,
        boolean machine,
        String heartbeat) {
    public Source {
        labels = Map.copyOf(labels);
    }

    /** Its name in the store and in explanations: {@code n1} or {@code n1/persistence_check}. */
    public String name() {
        return name(node, check);
    }

    /** The name of a node, or of a check of a node; different for different ones. */
    public static String name(String node, String check) {
        return check == null ? SeriesNames.node(node) : SeriesNames.node(node) + "/" + check;
    }
}
