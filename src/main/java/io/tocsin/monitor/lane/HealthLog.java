package io.tocsin.monitor.lane;

import io.tocsin.model.ClusterHealth;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.QuorumStatus;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the health of a lane's clusters: changes of status and quorum at once, changed numbers of healthy nodes in a summary
 * of all clusters, once a minute at most.
 */
final class HealthLog {
    private static final Logger LOG = LoggerFactory.getLogger(LaneVerticle.class);
    private static final Duration SUMMARY_INTERVAL = Duration.ofMinutes(1);
    private static final int MAX_NAMES = 5;

    private final Map<String, ClusterHealth> latest = new HashMap<>();
    private final Map<String, String> changedCounts = new TreeMap<>();
    private Instant lastSummary = Instant.EPOCH;

    /** Logs the cluster health among what rules derived. */
    void derived(List<Telemetry> messages) {
        for (Telemetry message : messages) {
            if (message instanceof ClusterHealth health) {
                update(health);
            }
        }
    }

    private void update(ClusterHealth health) {
        ClusterHealth before = latest.put(health.cluster(), health);
        if (health.status() != (before == null ? HealthStatus.HEALTHY : before.status())) {
            LOG.info(
                    LogFamily.HEALTH,
                    "📡 health event: cluster {} → {}{}",
                    Text.clean(health.cluster()),
                    health.status().wire(),
                    affectedNodes(health));
        }
        if (quorumLost(health) != (before != null && quorumLost(before))) {
            LOG.info(
                    LogFamily.HEALTH,
                    quorumLost(health)
                            ? "🏥 health impact: cluster {} lost its quorum"
                            : "🏥 health impact: cluster {} has a quorum again",
                    Text.clean(health.cluster()));
        }
        String healthyNodes = healthyNodes(health);
        boolean counted = health.healthyNodes() != null && health.totalNodes() != null;
        if (counted && (before == null || !healthyNodes.equals(healthyNodes(before)))) {
            changedCounts.put(health.cluster(), healthyNodes);
        }
    }

    private static boolean quorumLost(ClusterHealth health) {
        return health.quorumStatus() == QuorumStatus.LOST;
    }

    private static String healthyNodes(ClusterHealth health) {
        return health.healthyNodes() + " of " + health.totalNodes();
    }

    private static String affectedNodes(ClusterHealth health) {
        List<String> parts = new ArrayList<>();
        if (!health.unhealthyNodes().isEmpty()) {
            parts.add("unhealthy: " + join(health.unhealthyNodes()));
        }
        if (!health.degradedNodes().isEmpty()) {
            parts.add("degraded: " + join(health.degradedNodes()));
        }
        return parts.isEmpty() ? "" : " (" + String.join("; ", parts) + ")";
    }

    private static String join(List<String> names) {
        String first = names.stream().limit(MAX_NAMES).map(Text::clean).collect(Collectors.joining(", "));
        return names.size() > MAX_NAMES ? first + " and " + (names.size() - MAX_NAMES) + " more" : first;
    }

    /** Logs the summary if it is due and something changed. */
    void summarize(Set<String> monitored, Instant now) {
        if (changedCounts.isEmpty() || now.isBefore(lastSummary.plus(SUMMARY_INTERVAL))) {
            return;
        }
        lastSummary = now;
        latest.keySet().retainAll(monitored);
        List<String> clusters = changedCounts.entrySet().stream()
                .map(one -> "cluster " + one.getKey() + " " + one.getValue() + " nodes healthy")
                .toList();
        LOG.info(LogFamily.HEALTH, "📈 health summary: {}", join(clusters));
        changedCounts.clear();
    }
}
