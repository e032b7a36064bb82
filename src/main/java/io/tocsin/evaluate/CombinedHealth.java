package io.tocsin.evaluate;

import io.tocsin.model.ClusterHealth;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Origin;
import io.tocsin.model.QuorumStatus;
import io.tocsin.model.Rules;
import io.tocsin.model.Topology;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Combines the health that rules derive with the one that a cluster reports. The result is never better than either. */
final class CombinedHealth {
    private CombinedHealth() {}

    /**
     * The worse status and quorum of both, and each node in the worse state that either gives it.
     *
     * @param topology null if the cluster is not configured
     * @param counted whether a node is among those that the derived health counts
     * @return has the head of the report
     */
    static ClusterHealth of(ClusterHealth derived, ClusterHealth report, Topology topology, Predicate<String> counted) {
        List<String> unhealthy = Rules.nodesOf(derived.unhealthyNodes(), report.unhealthyNodes());
        Set<String> degraded = new TreeSet<>(Rules.nodesOf(derived.degradedNodes(), report.degradedNodes()));
        degraded.removeAll(new HashSet<>(unhealthy));

        int total = total(derived, report, counted);
        boolean lost = derived.quorumStatus() == QuorumStatus.LOST
                || report.quorumStatus() == QuorumStatus.LOST
                || topology != null && Rules.lacksQuorum(topology.nodes(), topology.quorum(), unhealthy);
        HealthStatus byNodes = lost || unhealthy.size() * 2 > total
                ? HealthStatus.UNHEALTHY
                : unhealthy.isEmpty() && degraded.isEmpty() ? HealthStatus.HEALTHY : HealthStatus.DEGRADED;
        return new ClusterHealth(
                report.head(),
                Collections.max(List.of(byNodes, derived.status(), report.status())),
                Math.max(0, total - notHealthy(derived, report)),
                total,
                List.copyOf(degraded),
                unhealthy,
                lost ? QuorumStatus.LOST : derived.quorumStatus(),
                Origin.DERIVED);
    }

    private static int total(ClusterHealth derived, ClusterHealth report, Predicate<String> counted) {
        int own = Rules.given(derived.totalNodes(), 0);
        if (report.totalNodes() != null) {
            return Math.max(own, report.totalNodes());
        }
        Set<String> others = new HashSet<>(listed(report));
        listed(derived).forEach(others::remove);
        others.removeIf(counted);
        return own + others.size();
    }

    /** A report may count nodes that it does not name, and may count its degraded nodes as healthy, as ExESDB does. */
    private static int notHealthy(ClusterHealth derived, ClusterHealth report) {
        if (report.totalNodes() == null || report.healthyNodes() == null) {
            return Rules.nodesOf(listed(derived), listed(report)).size();
        }
        int counted = report.totalNodes() - report.healthyNodes();
        List<String> named = counted >= listed(report).size() ? listed(report) : report.unhealthyNodes();
        return Math.max(counted, Rules.nodesOf(listed(derived), named).size());
    }

    private static List<String> listed(ClusterHealth health) {
        return Rules.nodesOf(health.unhealthyNodes(), health.degradedNodes());
    }
}
