package io.tocsin.model;

import java.time.Instant;

/**
 * A node or a check that has reported, as it is stored.
 *
 * @param node the node
 * @param check the check; null for the node itself
 * @param lastSeen when it last reported
 * @param silent whether it is silent
 * @param ttlMillis the longest time to live among its readings, milliseconds
 * @param transientNodesId which transient nodes of the configuration it belongs to, 1 to 16383; 0 for none
 */
public record SeenSource(
        String node, String check, Instant lastSeen, boolean silent, long ttlMillis, int transientNodesId) {

    /** {@code n1} or {@code n1/check}. */
    public String name() {
        return Source.name(node, check);
    }
}
