package io.tocsin.model;

import java.util.List;

/**
 * The health of a whole monitored cluster, concluded by quorum rules or received as telemetry. Both are facts
 * at the same time; only the received one is a series.
 *
 * @param head common fields
 * @param status overall status
 * @param healthyNodes number of healthy nodes; null if unknown
 * @param totalNodes number of nodes; null if unknown
 * @param degradedNodes degraded nodes, sorted
 * @param unhealthyNodes failed or silent nodes, sorted
 * @param quorumStatus whether enough nodes are up; null if unknown
 * @param origin whether it was concluded or received
 */
public record ClusterHealth(
        Head head,
        HealthStatus status,
        Integer healthyNodes,
        Integer totalNodes,
        List<String> degradedNodes,
        List<String> unhealthyNodes,
        QuorumStatus quorumStatus,
        Origin origin)
        implements Reading {
    /** Its name on the wire. */
    public static final String TYPE = "cluster_health";

    public ClusterHealth {
        degradedNodes = degradedNodes == null ? List.of() : List.copyOf(degradedNodes);
        unhealthyNodes = unhealthyNodes == null ? List.of() : List.copyOf(unhealthyNodes);
        head = origin == Origin.DERIVED ? head.keyed(TYPE, origin.wire()) : head.keyed(TYPE);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public ClusterHealth with(Head head) {
        return new ClusterHealth(
                head, status, healthyNodes, totalNodes, degradedNodes, unhealthyNodes, quorumStatus, origin);
    }

    @Override
    public String subject() {
        return cluster();
    }
}
