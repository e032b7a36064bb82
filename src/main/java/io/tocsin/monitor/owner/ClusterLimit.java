package io.tocsin.monitor.owner;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Text;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.Store;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the number of monitored clusters. Once the limit is reached, telemetry of new clusters is rejected until an
 * existing one has no state left. Used on one event loop.
 */
final class ClusterLimit {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRouter.class);
    private static final long RECHECK_MS = 10_000;

    private final int maxClusters;
    private final ClusterDirectory directory;
    private final Store store;
    private final MeterRegistry registry;
    private final Set<String> clusters;
    private boolean checkedRecently;
    private boolean logged;

    ClusterLimit(int maxClusters, ClusterDirectory directory, Store store, MeterRegistry registry) {
        this.maxClusters = maxClusters;
        this.directory = directory;
        this.store = store;
        this.registry = registry;
        this.clusters = new HashSet<>(directory.known());
    }

    /**
     * Whether a cluster may send telemetry; if so, it counts from now on. Clusters with a monitor always may, also with one on
     * another member.
     */
    boolean admits(String cluster) {
        return clusters.contains(cluster)
                || (directory.known().contains(cluster) || hasRoom()) && clusters.add(cluster);
    }

    /** Also by the clusters that send to other members only. */
    private boolean hasRoom() {
        return Math.max(clusters.size(), directory.known().size()) < maxClusters;
    }

    /** Counts rejected messages, and checks whether clusters can be removed. Returns the names for the sender. */
    JsonArray rejected(List<String> rejected, Vertx vertx) {
        registry.counter("tocsin_intake_refused_total", "reason", "more than telemetry.max_clusters")
                .increment(rejected.size());
        if (!logged) {
            logged = true;
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ limit of {} clusters reached (telemetry.max_clusters): telemetry of {} and other new clusters is"
                            + " rejected until an existing one has no data left",
                    clusters.size(),
                    Text.clean(rejected.get(0)));
        }
        if (!checkedRecently) {
            checkedRecently = true;
            vertx.setTimer(RECHECK_MS, any -> checkedRecently = false);
            vertx.executeBlocking(() -> {
                        directory.replaceKnown(store::clusters);
                        return null;
                    })
                    .onSuccess(read -> removeEmptied());
        }
        return new JsonArray(List.copyOf(new HashSet<>(rejected)));
    }

    private void removeEmptied() {
        logged &= !clusters.retainAll(directory.known());
    }
}
