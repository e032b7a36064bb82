package io.tocsin.bench.members;

import io.tocsin.bench.process.ApplianceRules;
import io.tocsin.bench.process.BenchReadings;
import io.tocsin.bench.process.Incidents;
import io.tocsin.bench.process.Waits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends readings, and the failures and recoveries of nodes, while members are stopped and restarted. A node repeats its
 * message until a member accepts it, and recovers after its incident was opened.
 */
final class FailingNodesLoad implements AutoCloseable {
    /** Several, as each receiver takes a hundred events a minute. */
    static final int PAGERS = 4;

    private static final int TICK_MS = 100;
    private static final int TICKS_PER_FAILURE = 5;
    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(60);

    private final Vertx vertx;
    private final ThreeMembers threeMembers;
    private final Incidents incidents;
    private final Clock clock;
    private final List<String> acceptedUnhealthy = new ArrayList<>();
    private final List<Buffer> readings = new ArrayList<>();
    private final long timer;
    private int ticks;
    private boolean stopping;

    /** Starts sending. */
    FailingNodesLoad(Vertx vertx, ThreeMembers threeMembers, Incidents incidents, Clock clock) {
        this.vertx = vertx;
        this.threeMembers = threeMembers;
        this.incidents = incidents;
        this.clock = clock;
        for (String cluster : threeMembers.clusters()) {
            readings.add(BenchReadings.figures(cluster, 1, cluster.hashCode()));
        }
        timer = vertx.setPeriodic(TICK_MS, any -> tick());
    }

    private synchronized void tick() {
        ticks++;
        for (String node : List.copyOf(acceptedUnhealthy)) {
            if (incidents.openedAt(node).isPresent()) {
                acceptedUnhealthy.remove(node);
                recovers(node);
            }
        }
        if (stopping) {
            return;
        }
        threeMembers.client().post(threeMembers.next(), readings.get(ticks % readings.size()));
        if (ticks % TICKS_PER_FAILURE == 0) {
            int number = ticks / TICKS_PER_FAILURE;
            // the first receiver is reserved for measured alerts
            reportUnhealthy(
                    threeMembers.clusters().get(number % threeMembers.clusters().size()),
                    1 + number % (PAGERS - 1),
                    "node-" + number);
        }
    }

    /**
     * Reports that a node of a cluster is unhealthy.
     *
     * @param pager the number of the receiver
     * @param name unique among the nodes of this cluster and receiver
     * @return the node's name at the receiver
     */
    synchronized String reportUnhealthy(String cluster, int pager, String name) {
        String node = cluster + "." + pager + "." + name;
        report(cluster, node, pager, "unhealthy").onSuccess(any -> addUnhealthy(node));
        return node;
    }

    /** With a timestamp: a message that was sent again for want of a response may arrive late. */
    private Future<Void> report(String cluster, String node, int pager, String status) {
        JsonObject message = BenchReadings.component(cluster, node, ApplianceRules.component(pager), status);
        return threeMembers
                .client()
                .postUntilAccepted(message.put("timestamp", clock.instant().toString()));
    }

    private synchronized void addUnhealthy(String node) {
        incidents.acceptedUnhealthy(node);
        acceptedUnhealthy.add(node);
    }

    private void recovers(String node) {
        String[] parts = node.split("\\.", 3);
        incidents.recovers(node);
        report(parts[0], node, Integer.parseInt(parts[1]), "healthy").onSuccess(any -> incidents.acceptedHealthy(node));
    }

    /** Starts no more failures; waits until all nodes have recovered, at most a minute. */
    void settle() {
        synchronized (this) {
            stopping = true;
        }
        Waits.within(RECOVERY_TIMEOUT, incidents::allResolved);
    }

    @Override
    public void close() {
        vertx.cancelTimer(timer);
    }
}
