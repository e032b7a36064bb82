package io.tocsin.sources;

import io.tocsin.model.Source;
import io.tocsin.model.UnknownImpact;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * A node or a check that has reported, as it is stored.
 *
 * @param node the node
 * @param check the check; null for the node itself
 * @param lastSeen when it last reported
 * @param silent whether it is silent
 * @param ttlMillis the longest time to live among its readings, milliseconds
 * @param transientNodesId which transient nodes of the configuration it belongs to, 1 to 16383; 0 for none
 * @param labels the labels of a node, by the target, probe or other source that gives them; for a check empty, or
 *     those of a {@link #heartbeat}
 */
public record SeenSource(
        String node,
        String check,
        Instant lastSeen,
        boolean silent,
        long ttlMillis,
        int transientNodesId,
        Map<String, Map<String, String>> labels) {
    private static final String BEAT = "heartbeat";

    /** The labels of a heartbeat whose {@link Source#heartbeat} is null. */
    public static final Map<String, Map<String, String>> HEARTBEAT =
            Map.of(BEAT, Map.of(UnknownImpact.MONITORING_SYSTEM, "true"));

    /** Every source that reported is stored this often, even if nothing else about it changed. */
    public static final Duration STORED_EVERY = Duration.ofSeconds(60);

    public SeenSource {
        labels = Map.copyOf(labels);
    }

    /** The labels of a check that is the heartbeat of a monitoring system, with its {@link Source#heartbeat}, which may be null. */
    public static Map<String, Map<String, String>> heartbeat(String partners) {
        return partners == null
                ? HEARTBEAT
                : Map.of(BEAT, Map.of(UnknownImpact.MONITORING_SYSTEM, "true", UnknownImpact.PARTNERS, partners));
    }

    /** Whether it is the heartbeat of a monitoring system. */
    public boolean isHeartbeat() {
        return check != null && labels.containsKey(BEAT);
    }

    /** The {@link Source#heartbeat} of one. It is null if it had stopped under a release that did not store it, so that an upgrade pages nobody. */
    public String partners() {
        return labels.get(BEAT).getOrDefault(UnknownImpact.PARTNERS, silent ? null : "");
    }

    /** {@code n1} or {@code n1/check}. */
    public String name() {
        return Source.name(node, check);
    }
}
