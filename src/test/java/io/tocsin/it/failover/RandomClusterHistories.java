package io.tocsin.it.failover;

import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.HttpCaller;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Runs the histories of several monitored clusters in parallel. */
final class RandomClusterHistories implements AutoCloseable {
    private final List<RandomNodeHistory> histories;
    private final ScheduledExecutorService threads;
    private final AtomicInteger disturbances;

    /**
     * Starts.
     *
     * @param histories by monitored cluster
     * @param disturbances the initial number of disturbances; -1 if members are never disturbed
     */
    RandomClusterHistories(
            Map<String, List<RandomNodeHistory>> histories,
            Supplier<HttpCaller> client,
            FakePagerDuty pagerDuty,
            int disturbances) {
        this.histories = histories.values().stream().flatMap(List::stream).toList();
        this.threads = Executors.newScheduledThreadPool(histories.size());
        this.disturbances = new AtomicInteger(disturbances);
        histories.forEach((cluster, some) -> threads.scheduleWithFixedDelay(
                () -> step(cluster, some, client, pagerDuty), 0, 100, TimeUnit.MILLISECONDS));
    }

    private void step(
            String cluster, List<RandomNodeHistory> some, Supplier<HttpCaller> client, FakePagerDuty pagerDuty) {
        int disturbed = disturbances.get();
        Set<String> hasIncident = pagerDuty.incidents().keySet();
        List<JsonObject> alerts;
        try {
            alerts = client.get().alerts("&cluster=" + cluster);
        } catch (UncheckedIOException | AssertionError away) {
            return;
        }
        some.forEach(one -> one.step(client.get(), alerts, hasIncident, disturbed));
    }

    /** Reports that members were killed and have recovered. */
    void disturbed() {
        disturbances.incrementAndGet();
    }

    /**
     * Keeps steps that a kill could undo from beginning until {@link #release}; returns whether none is under way.
     */
    boolean holdUnsettling() {
        return histories.stream().filter(one -> !one.holdUnsettling()).count() == 0;
    }

    /** Lets all steps begin. */
    void release() {
        histories.forEach(RandomNodeHistory::release);
    }

    /** Whether nothing more happens until members are disturbed. */
    boolean awaitsDisturbance() {
        return !completed() && histories.stream().allMatch(one -> one.completed() || one.awaitsDisturbance());
    }

    boolean completed() {
        return histories.stream().allMatch(RandomNodeHistory::completed);
    }

    List<RandomNodeHistory> histories() {
        return histories;
    }

    /** Stops; waits for open requests. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
                threads.shutdownNow();
            }
        } catch (InterruptedException stopped) {
            threads.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
