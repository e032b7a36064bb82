package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.evaluate.StateBlocks;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.registry.Step;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.FencedException;
import io.tocsin.store.Store;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the trends, windows and totals of a lane's clusters: every few minutes, when an alert on them changes, and when a
 * cluster is released. Used on the lane's thread.
 *
 * <p>Alerts are not delayed by more than one small batch. The lane has one batch in the store's queue at most, and pauses after
 * each for as long as it took. While the store fails, nothing piles up: the blocks stay marked as changed.
 */
final class StateSaver {
    /** With the time that a save takes, a kill loses less than five minutes. */
    private static final Duration EVERY = Duration.ofMinutes(4);
    /** The first interval, which then doubles, so that a member that is killed soon after each start keeps something too. */
    private static final Duration FIRST = Duration.ofSeconds(10);

    private static final Duration RETRY = Duration.ofSeconds(10);
    /** How long the last save may delay a stop or a handover. */
    private static final Duration MAX_LAST_SAVE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(LaneVerticle.class);

    private final LaneWorker worker;
    private final Context context;
    private final Store store;
    private final LaneClock clock;
    private final Counter savedBytes;
    private final Counter failures;
    private final Counter unreadable;
    /** Encodes the state of closed monitors. */
    private final Executor lastSaveThread;

    private final Map<String, Schedule> schedules = new HashMap<>();
    /** The clusters in which an alert on saved state has changed; they come before {@link #due}. */
    private final Set<Schedule> urgent = new LinkedHashSet<>();

    private final Set<Schedule> due = new LinkedHashSet<>();
    /** The last saves that are under way, by cluster. They never fail. */
    private final Map<String, CompletableFuture<Void>> lastSaves = new ConcurrentHashMap<>();

    /** Whether a batch is being written, or the pause after it lasts. */
    private boolean busy;
    /** By the steady time; null unless the last batch has failed. */
    private Instant retryAt;

    /** When an open cluster is saved next. */
    private static final class Schedule {
        private final ClusterMonitor monitor;
        private final StateBlocks blocks;
        private Duration interval = FIRST;
        /** By the steady time. */
        private Instant next;
        /** The blocks that are being written. */
        private Set<Integer> writing = Set.of();

        Schedule(ClusterMonitor monitor, Instant steady) {
            this.monitor = monitor;
            this.blocks = monitor.saved().state();
            this.next = steady.plus(interval);
        }
    }

    StateSaver(LaneWorker worker, Context context, Store store, LaneClock clock, MeterRegistry registry) {
        this.worker = worker;
        this.context = context;
        this.store = store;
        this.clock = clock;
        this.savedBytes = registry.counter("tocsin_state_saved_bytes_total");
        this.failures = registry.counter("tocsin_state_save_failures_total");
        this.unreadable = registry.counter("tocsin_state_unreadable_total");
        this.lastSaveThread = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), task -> {
            Thread thread = new Thread(task, "lane-" + worker.lane() + "-save");
            thread.setDaemon(true);
            return thread;
        });
    }

    /** Begins to save a cluster. */
    void opened(ClusterMonitor monitor) {
        Schedule schedule = new Schedule(monitor, clock.steady());
        schedules.put(monitor.cluster(), schedule);
        reportUnreadable(schedule);
    }

    /** Stops saving a cluster; what is not known to be stored counts as changed again. */
    void closed(String cluster) {
        Schedule schedule = schedules.remove(cluster);
        if (schedule != null) {
            urgent.remove(schedule);
            due.remove(schedule);
            schedule.blocks.notSaved(schedule.writing);
        }
    }

    /** Has the whole state of an open cluster saved with the next {@link #saveDue}, as the database has lost some of it. */
    void saveAllSoon(ClusterMonitor monitor) {
        Schedule schedule = schedules.get(monitor.cluster());
        schedule.blocks.markAllChanged();
        schedule.next = clock.steady();
    }

    /** Begins the saves that are due. Call it about once a second. */
    void saveDue() {
        Instant steady = clock.steady();
        for (Schedule schedule : schedules.values()) {
            if (!steady.isBefore(schedule.next)) {
                Duration twice = schedule.interval.multipliedBy(2);
                schedule.interval = twice.compareTo(EVERY) < 0 ? twice : EVERY;
                schedule.next = steady.plus(schedule.interval);
                schedule.blocks.beginSave();
                due.add(schedule);
                reportUnreadable(schedule);
            }
        }
        writeNext();
    }

    /**
     * Saves the state under the alerts that a step has changed. Otherwise a kill could lose the very readings that made an
     * alert fire, and the next owner would resolve it.
     */
    void saveEvidence(ClusterMonitor monitor, Step step) {
        Schedule schedule = schedules.get(monitor.cluster());
        if (schedule != null && monitor.saveEvidenceFirst(step)) {
            urgent.add(schedule);
            writeNext();
        }
    }

    private void writeNext() {
        if (busy || worker.replaced() || retryAt != null && clock.steady().isBefore(retryAt)) {
            return;
        }
        while (!busy && !(urgent.isEmpty() && due.isEmpty())) {
            Schedule schedule = (urgent.isEmpty() ? due : urgent).iterator().next();
            urgent.remove(schedule);
            due.remove(schedule);
            if (schedule.blocks.hasUnsaved()) {
                write(schedule);
            }
        }
    }

    private void write(Schedule schedule) {
        long startNanos = System.nanoTime();
        Map<Integer, byte[]> batch = schedule.blocks.nextBatch();
        schedule.writing = batch.keySet();
        busy = true;
        Future.fromCompletionStage(save(schedule.monitor, batch), context).onComplete((done, failure) -> {
            if (schedules.get(schedule.monitor.cluster()) == schedule && !worker.replaced()) {
                written(schedule, failure);
            }
            context.owner().setTimer(1 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos), timer -> {
                busy = false;
                writeNext();
            });
        });
    }

    private CompletableFuture<Void> save(ClusterMonitor monitor, Map<Integer, byte[]> batch) {
        return store.saveState(monitor.cluster(), monitor.epoch(), batch)
                .thenRun(() -> batch.values().forEach(block -> savedBytes.increment(block.length)))
                .toCompletableFuture();
    }

    private void written(Schedule schedule, Throwable failure) {
        Set<Integer> blocks = schedule.writing;
        schedule.writing = Set.of();
        if (cause(failure) instanceof FencedException) {
            // the lane notices the takeover by itself, and closes the monitor
            return;
        }
        due.add(schedule);
        if (failure != null) {
            schedule.blocks.notSaved(blocks);
            failures.increment();
            if (retryAt == null) {
                LOG.warn(
                        LogFamily.FAILURE,
                        "❌ windows and trends of cluster {} are not saved: {}; they stay in memory, retrying",
                        Text.clean(schedule.monitor.cluster()),
                        Text.clean(cause(failure).getMessage()));
            }
            retryAt = clock.steady().plus(RETRY);
        } else if (retryAt != null) {
            LOG.info(LogFamily.SUCCESS, "★ windows and trends are saved again");
            retryAt = null;
        }
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException ? failure.getCause() : failure;
    }

    private void reportUnreadable(Schedule schedule) {
        List<String> problems = schedule.blocks.drainProblems();
        if (!problems.isEmpty()) {
            unreadable.increment(problems.size());
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ some saved windows and trends of cluster {} cannot be read, and begin again: {}{}",
                    Text.clean(schedule.monitor.cluster()),
                    Text.clean(problems.get(0)),
                    problems.size() == 1 ? "" : ", and " + (problems.size() - 1) + " more");
        }
    }

    /**
     * Saves all that has changed in a monitor that is {@link #closed}, on another thread.
     *
     * @return completes on any thread, after a few seconds at most; a failure is logged
     */
    Future<Void> saveLast(ClusterMonitor monitor) {
        String cluster = monitor.cluster();
        StateBlocks blocks = monitor.saved().state();
        blocks.beginSave();
        if (!blocks.hasUnsaved()) {
            return Future.succeededFuture();
        }
        CompletableFuture<Void> saved = new CompletableFuture<>();
        CompletableFuture<Void> ended = saved.orTimeout(MAX_LAST_SAVE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> lastSaveFailed(cluster, cause(failure)));
        lastSaves.put(cluster, ended);
        ended.thenRun(() -> lastSaves.remove(cluster, ended));
        saveRest(monitor, blocks, CompletableFuture.completedFuture(null), saved);
        return Future.fromCompletionStage(ended);
    }

    /** Encodes the next batch while the one before is written. */
    private void saveRest(
            ClusterMonitor monitor, StateBlocks blocks, CompletableFuture<Void> before, CompletableFuture<Void> saved) {
        CompletableFuture.supplyAsync(blocks::nextBatch, lastSaveThread)
                .thenCombine(before, (batch, written) -> batch)
                .whenComplete((batch, failure) -> {
                    if (failure != null) {
                        saved.completeExceptionally(failure);
                    } else if (batch.isEmpty()) {
                        saved.complete(null);
                    } else if (!saved.isDone()) {
                        saveRest(monitor, blocks, save(monitor, batch), saved);
                    }
                });
    }

    private Void lastSaveFailed(String cluster, Throwable failure) {
        if (!(failure instanceof FencedException)) {
            failures.increment();
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ windows and trends of cluster {} are not all saved: {}; its next owner continues from the save before",
                    Text.clean(cluster),
                    failure instanceof TimeoutException
                            ? "the store took longer than " + Text.duration(MAX_LAST_SAVE)
                            : Text.clean(failure.getMessage()));
        }
        return null;
    }

    /** Completes on the lane's thread when no last save of a cluster is under way, which a new claim would fence. */
    Future<Void> lastSaveEnded(String cluster) {
        CompletableFuture<Void> ended = lastSaves.get(cluster);
        return ended == null ? Future.succeededFuture() : Future.fromCompletionStage(ended, context);
    }

    /** Completes when all last saves have ended that are under way now. */
    Future<?> lastSavesEnded() {
        return Future.join(lastSaves.keySet().stream().map(this::lastSaveEnded).toList());
    }
}
