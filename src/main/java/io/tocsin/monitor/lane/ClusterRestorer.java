package io.tocsin.monitor.lane;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.stuck.StuckWorkDetector;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.PresentState;
import io.tocsin.monitor.registry.Step;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.Store;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Claims clusters and restores their monitors on threads beside the lane's, some at a time, as many open alerts take a
 * minute. A lane has one; it is used on the lane's thread.
 */
final class ClusterRestorer {
    /** So that a few large clusters do not hold up the others. */
    private static final int PARALLEL = 4;

    /** How much longer than other work restoring an alert may take before a rule counts as stuck. */
    private static final Duration PER_ALERT = Duration.ofMillis(2);

    /** The same for a block of saved windows, with the first readings of their series. */
    private static final Duration PER_BLOCK = Duration.ofMillis(10);

    private final LaneWorker worker;
    private final Context context;
    private final Store store;
    private final ReadingReplicator replicator;
    private final LaneClock clock;
    private final Deque<Attempt> waiting = new ArrayDeque<>();
    private int running;

    ClusterRestorer(LaneWorker worker, Context context, Store store, ReadingReplicator replicator, LaneClock clock) {
        this.worker = worker;
        this.context = context;
        this.store = store;
        this.replicator = replicator;
        this.clock = clock;
    }

    /**
     * What a monitor is restored with.
     *
     * @param settings of a cluster, whose series count for the given limit
     * @param rulesChanged as {@link ClusterMonitor} needs it; used by one thread
     * @param former the monitor to succeed; null to restore the cluster from the store
     */
    record Plan(
            RuleSet rules,
            MonitorSettings settings,
            SeriesLimit series,
            Predicate<StoredAlert> rulesChanged,
            Former former) {}

    /**
     * A monitor that was closed as the clock has jumped.
     *
     * @param state what it knew, by the time after the jump
     * @param by how far the clock has jumped, negative for back
     */
    record Former(ClusterMonitor monitor, PresentState state, Duration by) {}

    /**
     * A monitor that no thread uses yet.
     *
     * @param stored what it was restored from
     * @param readings those of the previous owner, which it has evaluated
     * @param step what it has decided while it was restored; not committed yet
     * @param at the time up to which it has handled everything
     * @param clockJumps the sum of the clock's jumps by which that is so
     */
    record Restored(
            ClusterMonitor monitor,
            ClusterSnapshot stored,
            List<Telemetry> readings,
            Step step,
            Instant at,
            Duration clockJumps) {}

    /** One attempt to restore a cluster, which the supervisor watches. */
    final class Attempt {
        private final String cluster;
        private final Supplier<Plan> planned;
        private final Promise<Restored> result = ((ContextInternal) context).promise();
        private final WorkTracker tracker = worker.tracker().forAnotherThread();
        /** Used by the supervisor. */
        private StuckWorkDetector detector;

        private volatile Duration extraTime = Duration.ZERO;
        private volatile SeriesLimit series;
        private volatile boolean abandoned;

        private Attempt(String cluster, Supplier<Plan> planned) {
            this.cluster = cluster;
            this.planned = planned;
        }

        /**
         * Checks for rules that do not return; null if there are none. Called by one thread.
         *
         * @param limit how long a piece of work may take
         */
        StuckWorkDetector.Stuck check(Duration limit) {
            if (abandoned || tracker.current() == null) {
                return null;
            }
            if (detector == null) {
                detector = new StuckWorkDetector(limit.plus(extraTime));
            }
            StuckWorkDetector.Stuck stuck = detector.check(tracker);
            return stuck == null || stuck.rules().isEmpty() ? null : stuck;
        }

        /** Gives up on the thread, as Java cannot stop it. */
        void abandon(String reason) {
            abandoned = true;
            series.releaseAll();
            result.tryFail(new IllegalStateException(reason));
        }

        boolean isAbandoned() {
            return abandoned;
        }

        private void begin() {
            Plan plan;
            try {
                plan = planned.get();
            } catch (NotOwnerException elsewhere) {
                result.fail(elsewhere);
                return;
            }
            series = plan.series;
            worker.restores().add(this);
            Thread thread = new Thread(() -> run(plan), "lane-" + worker.lane() + "-restore");
            thread.setDaemon(true);
            thread.start();
        }

        private void run(Plan plan) {
            try {
                Restored restored = restore(plan);
                if (worker.replaced() || !result.tryComplete(restored)) {
                    restored.monitor.close();
                }
            } catch (RuntimeException | StackOverflowError | OutOfMemoryError failure) {
                result.tryFail(failure);
            } finally {
                worker.restores().remove(this);
            }
        }

        private Restored restore(Plan plan) {
            if (worker.replaced()) {
                throw new WorkTracker.ReplacedException();
            }
            Former former = plan.former;
            ClusterSnapshot stored = former == null ? store.claim(cluster) : former.state.snapshot();
            Duration jumps = clock.jumps();
            Instant now = clock.steady().plus(jumps);
            List<Telemetry> readings = former == null
                    ? replicator.readingsOfPreviousOwner(cluster, stored, store, now)
                    : former.state.readings();
            extraTime = extraTime(stored);
            WorkTracker.Work work = tracker.begin(cluster, plan.rules);
            try {
                ClusterMonitor monitor = new ClusterMonitor(plan.rules, plan.settings, stored, plan.rulesChanged, now);
                tracker.setSession(monitor.session());
                if (former != null) {
                    monitor.succeed(former.monitor, former.by);
                }
                monitor.checkSpellings();
                if (!readings.isEmpty()) {
                    // in the first step, so that an overdue escalation tells their figures
                    monitor.put(readings, now);
                }
                // this plans the notifications of every open alert, which takes seconds for tens of thousands
                Step step = monitor.drain(store.reachable());
                return new Restored(monitor, stored, readings, step, now, jumps);
            } finally {
                tracker.end(work);
            }
        }
    }

    /** How much longer than other work it may take to restore a cluster before a rule counts as stuck. */
    static Duration extraTime(ClusterSnapshot stored) {
        return PER_ALERT
                .multipliedBy(stored.open().size())
                .plus(PER_BLOCK.multipliedBy(stored.state().size()));
    }

    /**
     * Claims a cluster and restores its monitor. The future completes on the lane's thread.
     *
     * @param planned called on the lane's thread when the attempt begins; may throw a {@link NotOwnerException}
     */
    Future<Restored> restore(String cluster, Supplier<Plan> planned) {
        Attempt attempt = new Attempt(cluster, planned);
        waiting.add(attempt);
        beginNext();
        return attempt.result.future();
    }

    private void beginNext() {
        while (running < PARALLEL && !waiting.isEmpty()) {
            Attempt next = waiting.remove();
            running++;
            next.result.future().onComplete(any -> {
                running--;
                beginNext();
            });
            next.begin();
        }
    }
}
