package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.stuck.StuckWorkDetector;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Text;
import io.tocsin.monitor.query.ChartLimit;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deploys the lanes of a member, each on a thread of its own, and replaces threads that do not return from a rule. Java
 * cannot stop such a thread, so a new one restores all clusters of the lane from the store and runs the affected cluster
 * without that rule. Later decisions of the old thread are discarded. A lane that loses its thread repeatedly keeps the
 * last one, and the member reports itself as unhealthy.
 *
 * <p>Counter: {@code tocsin_lane_threads_replaced_total}; gauge: {@code tocsin_lane_threads_lost}, the threads that have not
 * returned.
 */
public final class LaneSupervisor extends VerticleBase {
    private static final int MAX_REPLACEMENTS = 3;
    private static final Duration REPLACEMENT_WINDOW = Duration.ofHours(1);
    private static final long RETRY_MS = 1000;
    private static final long UNLIMITED_DAYS = 10_000;

    private final LaneSettings settings;
    private final LaneVerticle.Services services;
    private final ChartLimit charts = ChartLimit.ofHeap(Runtime.getRuntime().maxMemory());
    private final Duration stuckAfter;
    private final LongSupplier nanoClock;
    private final SupervisorLog log;
    private final List<LaneSlot> slots;
    private ScheduledExecutorService watchdog;
    private LaneBus bus;

    /**
     * For as many lanes as the directory has.
     *
     * @param stuckAfter how long one piece of work may take before its thread counts as stuck
     * @param nanoClock measures that; nanoseconds since any moment
     */
    public LaneSupervisor(
            LaneSettings settings, LaneVerticle.Services services, Duration stuckAfter, LongSupplier nanoClock) {
        this.settings = settings;
        this.services = services;
        this.stuckAfter = stuckAfter;
        this.nanoClock = nanoClock;
        this.log = new SupervisorLog(stuckAfter);
        this.slots = IntStream.range(0, services.directory().lanes().size())
                .mapToObj(lane -> new LaneSlot(lane, stuckAfter))
                .toList();
        Gauge.builder(
                        "tocsin_lane_threads_lost",
                        slots,
                        all -> all.stream().mapToLong(LaneSlot::lostThreads).sum())
                .description("Lane threads that hang in a rule")
                .register(services.registry());
    }

    @Override
    public Future<?> start() {
        bus = new LaneBus(vertx, services.registry());
        watchdog = Executors.newSingleThreadScheduledExecutor(task -> {
            Thread thread = new Thread(task, "lane-watch");
            thread.setDaemon(true);
            return thread;
        });
        slots.forEach(slot -> startWorker(slot, settings.rules(), StuckRules.NONE));
        vertx.setPeriodic(LaneTicks.CHECK_MS, timer -> slots.forEach(slot -> slot.verticle.wakeIfDue()));
        long interval = new StuckWorkDetector(stuckAfter).interval().toMillis();
        // after the process was suspended, missed checks must not follow at once: two checks prove a rule stuck
        watchdog.scheduleWithFixedDelay(this::checkLanes, interval, interval, TimeUnit.MILLISECONDS);
        return Future.all(slots.stream().map(slot -> slot.started.future()).toList());
    }

    @Override
    public Future<?> stop() {
        watchdog.shutdownNow();
        return Future.succeededFuture();
    }

    /** Why this process should be restarted; empty while all lanes work. */
    public Optional<String> problem() {
        String problems =
                slots.stream().map(LaneSlot::problem).flatMap(Optional::stream).collect(Collectors.joining("; "));
        return problems.isEmpty() ? Optional.empty() : Optional.of(problems);
    }

    private void startWorker(LaneSlot slot, RuleSet rules, StuckRules stuckRules) {
        LaneWorker worker = new LaneWorker(slot.lane, new WorkTracker(nanoClock), stuckRules, slot.worker == null);
        slot.seriesLimit = settings.seriesLimit().share();
        LaneVerticle verticle =
                new LaneVerticle(worker, settings.forLane(rules, slot.seriesLimit), services, charts, bus);
        Promise<String> deployment = Promise.promise();
        slot.verticle = verticle;
        slot.deployment = deployment;
        slot.worker = worker;
        String pool = slot.poolName();
        watchdog.execute(() -> {
            // created outside of any context: a context would close the pool at its end, and the lane's last tasks with
            // it
            slot.thread = vertx.createSharedWorkerExecutor(pool, 1, UNLIMITED_DAYS, TimeUnit.DAYS);
            context.runOnContext(turn -> deploy(slot, worker, verticle, pool).onComplete(deployment));
        });
    }

    private Future<String> deploy(LaneSlot slot, LaneWorker worker, LaneVerticle verticle, String pool) {
        // this class checks the execution time, not Vert.x
        DeploymentOptions options = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName(pool)
                .setWorkerPoolSize(1)
                .setMaxWorkerExecuteTime(UNLIMITED_DAYS)
                .setMaxWorkerExecuteTimeUnit(TimeUnit.DAYS);
        return vertx.deployVerticle(verticle, options).onComplete((id, failure) -> {
            if (slot.worker != worker) {
                return;
            }
            if (failure == null) {
                log.started(worker);
                slot.started.tryComplete();
            } else if (worker.isFirst()) {
                slot.started.tryFail(failure);
            } else if (!watchdog.isShutdown()) {
                log.notStarted(slot.lane, failure);
                vertx.setTimer(RETRY_MS, timer -> startWorker(slot, verticle.initialRules(), worker.stuckRules()));
            }
        });
    }

    private void checkLanes() {
        for (LaneSlot slot : slots) {
            try {
                checkLane(slot);
            } catch (RuntimeException unexpected) {
                // an exception would end the checks of all lanes
                log.notChecked(slot.lane, unexpected);
            }
        }
    }

    private void checkLane(LaneSlot slot) {
        slot.closeReturnedThreads();
        LaneWorker worker = slot.worker;
        StuckWorkDetector.Stuck stuck = worker == null ? null : slot.detector.check(worker.tracker());
        if (stuck != null && stuck.rules().isEmpty()) {
            log.stuckOutsideRules(slot.lane, stuck);
        } else if (stuck != null) {
            context.runOnContext(turn -> replaceWorker(slot, worker, stuck));
        }
        if (worker != null) {
            worker.restores().forEach(restore -> checkRestore(slot, worker, restore));
        }
        if (slot.problem().isPresent()) {
            releaseForStuckLane(slot);
        }
    }

    /** Excludes rules that do not return while a cluster is restored. The lane goes on, and restores the cluster again. */
    private void checkRestore(LaneSlot slot, LaneWorker worker, ClusterRestorer.Attempt restore) {
        StuckWorkDetector.Stuck stuck = restore.check(stuckAfter);
        if (stuck != null) {
            String reason = "did not return within " + Text.duration(stuckAfter);
            worker.exclude(stuck.rules(), stuck.work(), reason);
            restore.abandon(SupervisorLog.names(stuck) + " " + reason);
            log.restoringAgain(slot.lane, stuck);
        }
    }

    private void replaceWorker(LaneSlot slot, LaneWorker worker, StuckWorkDetector.Stuck stuck) {
        WorkTracker.Work work = stuck.work();
        if (slot.worker != worker || work != worker.tracker().current()) {
            return;
        }
        String reason = "did not return within " + Text.duration(stuckAfter);
        if (slot.replacementsWithin(REPLACEMENT_WINDOW, nanoClock.getAsLong()) >= MAX_REPLACEMENTS) {
            if (!worker.wasStuck(work)) {
                worker.exclude(stuck.rules(), work, reason);
                log.notReplaced(slot.lane, MAX_REPLACEMENTS, stuck);
            }
            slot.keepStuckThread(work, SupervisorLog.names(stuck));
            return;
        }
        if (!worker.replace(work, callback -> context.runOnContext(turn -> callback.run()))) {
            return;
        }
        services.registry().counter("tocsin_lane_threads_replaced_total").increment();
        log.replacing(slot.lane, stuck);
        Counter refused = services.registry()
                .counter("tocsin_lane_calls_refused_total", "reason", "the lane was stuck in a rule");
        services.directory().lanes().get(slot.lane).disconnect(refused);
        slot.verticle.disconnect();
        slot.addLostThread(slot.deployment.future().compose(vertx::undeploy), nanoClock.getAsLong());
        slot.seriesLimit.releaseAll();
        services.directory().notMonitored(slot.lane);
        startWorker(slot, work.rules(), worker.stuckRules().and(work.rules(), work.subject(), stuck.rules(), reason));
    }

    /** Releases the clusters that now belong to other members, since the stuck thread cannot. This fences its commits. */
    private void releaseForStuckLane(LaneSlot slot) {
        Ownership ownership = services.ownership();
        services.store().leases().ofClusters().forEach((cluster, lease) -> {
            boolean heldHere = lease.place() != null && lease.place().equals(ownership.self());
            if (heldHere && services.directory().laneOf(cluster) == slot.lane && !ownership.owns(cluster)) {
                services.store().release(cluster, lease.epoch());
                log.released(slot.lane, cluster, ownership.ownerOf(cluster));
            }
        });
    }

    /** One lane: its present worker, and earlier threads that have not returned. */
    private static final class LaneSlot {
        /** A replaced thread; {@code undeployed} completes when its verticle has ended, on that thread. */
        private record LostThread(LaneWorker worker, WorkerExecutor thread, Future<?> undeployed) {
            boolean isFinished() {
                return worker.tracker().returned() && undeployed.isComplete();
            }
        }

        final int lane;
        final StuckWorkDetector detector;
        final Promise<Void> started = Promise.promise();
        volatile LaneWorker worker;
        volatile WorkerExecutor thread;
        LaneVerticle verticle;
        Promise<String> deployment;
        SeriesLimit seriesLimit;

        private final List<LostThread> lost = new CopyOnWriteArrayList<>();
        private final Deque<Long> replacedAtNanos = new ArrayDeque<>();
        private int replacements;
        /** The work in which the thread is stuck that is not replaced any more. */
        private volatile WorkTracker.Work stuckWork;

        private volatile String stuckIn;

        LaneSlot(int lane, Duration stuckAfter) {
            this.lane = lane;
            this.detector = new StuckWorkDetector(stuckAfter);
        }

        /**
         * The name of the worker's pool. Each replacement needs another pool, since the previous one has its thread
         * still.
         */
        String poolName() {
            return "lane-" + lane + (replacements == 0 ? "" : "-" + replacements);
        }

        int replacementsWithin(Duration window, long nowNanos) {
            replacedAtNanos.removeIf(at -> nowNanos - at > window.toNanos());
            return replacedAtNanos.size();
        }

        void addLostThread(Future<?> undeployed, long nowNanos) {
            lost.add(new LostThread(worker, thread, undeployed));
            replacedAtNanos.add(nowNanos);
            replacements++;
        }

        void closeReturnedThreads() {
            for (LostThread one : lost) {
                if (one.isFinished()) {
                    lost.remove(one);
                    one.thread.close();
                }
            }
        }

        /** Notes that the present thread is stuck and stays. */
        void keepStuckThread(WorkTracker.Work work, String rules) {
            stuckIn = rules;
            stuckWork = work;
        }

        /** Where the present thread is stuck, unless it is replaced or has returned after all. */
        Optional<String> problem() {
            LaneWorker current = worker;
            return stuckWork == null || current == null || current.tracker().current() != stuckWork
                    ? Optional.empty()
                    : Optional.of("lane " + lane + " is stuck in " + stuckIn);
        }

        long lostThreads() {
            long replaced = lost.stream()
                    .filter(one -> !one.worker.tracker().returned())
                    .count();
            LaneWorker current = worker;
            if (current != null) {
                replaced += current.restores().stream()
                        .filter(ClusterRestorer.Attempt::isAbandoned)
                        .count();
            }
            return problem().isPresent() ? replaced + 1 : replaced;
        }
    }

    private static final class SupervisorLog {
        private static final Logger LOG = LoggerFactory.getLogger(LaneSupervisor.class);

        private final Duration stuckAfter;

        SupervisorLog(Duration stuckAfter) {
            this.stuckAfter = stuckAfter;
        }

        /** The stuck rules with file and line. */
        static String names(StuckWorkDetector.Stuck stuck) {
            return stuck.rules().stream()
                    .map(rule -> "rule \"" + Text.clean(rule) + "\" ("
                            + Text.clean(stuck.work().rules().ref(rule).place()) + ")")
                    .collect(Collectors.joining(" or "));
        }

        void replacing(int lane, StuckWorkDetector.Stuck stuck) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ {} did not return within {} on lane {}: a new thread takes over, cluster {} continues without the rule",
                    names(stuck),
                    Text.duration(stuckAfter),
                    lane,
                    Text.clean(stuck.work().subject()));
        }

        void restoringAgain(int lane, StuckWorkDetector.Stuck stuck) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ {} did not return within {} while cluster {} was restored on lane {}: it is restored without the rule",
                    names(stuck),
                    Text.duration(stuckAfter),
                    Text.clean(stuck.work().subject()),
                    lane);
        }

        void started(LaneWorker worker) {
            if (!worker.isFirst()) {
                LOG.info(LogFamily.SUCCESS, "★ lane {} continues on a new thread", worker.lane());
            }
        }

        void notReplaced(int lane, int replacements, StuckWorkDetector.Stuck stuck) {
            LOG.error(
                    LogFamily.FAILURE,
                    "💀 {} did not return within {} on lane {}, which lost {} threads within an hour: its clusters are no"
                            + " longer monitored and /-/healthy reports it; restart this process",
                    names(stuck),
                    Text.duration(stuckAfter),
                    lane,
                    replacements);
        }

        void released(int lane, String cluster, String owner) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "📡 cluster {} released from stuck lane {}: {} takes over",
                    Text.clean(cluster),
                    lane,
                    owner == null ? "another member" : owner);
        }

        void stuckOutsideRules(int lane, StuckWorkDetector.Stuck stuck) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ lane {} has worked on cluster {} for more than {}, but not in a rule, so its thread is not replaced:"
                            + " {}",
                    lane,
                    Text.clean(stuck.work().subject()),
                    Text.duration(stuckAfter),
                    Text.clean(stuck.frames()));
        }

        void notChecked(int lane, RuntimeException failure) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ lane {} cannot be checked for stuck rules: {}; retrying",
                    lane,
                    Text.clean(failure.toString()),
                    failure);
        }

        void notStarted(int lane, Throwable failure) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ lane {} cannot start on a new thread: {}; retrying",
                    lane,
                    Text.clean(String.valueOf(failure.getMessage())));
        }
    }
}
