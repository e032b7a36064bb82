package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.membership.Ownership;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.PresentState;
import io.tocsin.monitor.evidence.ChangedRules;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.simulate.RoutePreview;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.FencedException;
import io.tocsin.store.LeaseHeldException;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The monitors of one lane. A monitor is opened from the store when its cluster is first used; each of its steps is
 * committed before it is published. A monitor that fails is closed and opened again from the store.
 */
final class ClusterMonitors {
    /** How long telemetry and commands wait until their cluster is open. */
    private static final long MAX_WAIT_MS = 5000;

    private final LaneSettings settings;
    private final Store store;
    private final ClusterDirectory directory;
    private final Ownership ownership;
    private final LaneClock clock;
    private final Supplier<SilenceIndex> silences;
    private final MeterRegistry registry;
    private final StepCommitter committer;
    private final LaneRecorder recorder;
    private final Map<String, ClusterMonitor> byCluster = new LinkedHashMap<>();
    /** The clusters that are being opened. */
    private final Map<String, Opening> opening = new HashMap<>();

    private final LaneLog log;
    private final ReadingReplicator replicator;
    private final StateSaver saver;
    private final ClaimBackoff backoff = new ClaimBackoff();
    private final ClusterRestorer restorer;
    private final LaneWorker worker;
    private final Context context;
    private RuleSet rules;
    private RuleRollout rollout;
    private boolean closed;
    private volatile long uses;

    /**
     * A cluster that is being opened.
     *
     * @param soon the same, but fails if that takes longer than a moment: then callers have to try again, so that not much
     *     waits here
     */
    private record Opening(Future<Void> done, Future<Void> soon) {
        static Opening of(String cluster, Future<Void> done) {
            Future<Void> soon = done.timeout(MAX_WAIT_MS, TimeUnit.MILLISECONDS)
                    .recover(failure -> Future.failedFuture(
                            failure instanceof TimeoutException ? NotOwnerException.restoring(cluster) : failure));
            return new Opening(done, soon);
        }
    }

    ClusterMonitors(
            LaneWorker worker,
            LaneSettings settings,
            LaneVerticle.Services services,
            LaneClock clock,
            Context context,
            Publisher publisher) {
        this.worker = worker;
        this.context = context;
        this.settings = settings;
        this.store = services.store();
        this.directory = services.directory();
        this.ownership = services.ownership();
        this.clock = clock;
        this.silences = services.silences();
        this.registry = services.registry();
        this.log = new LaneLog(worker.lane(), registry);
        this.committer = new StepCommitter(
                store,
                worker,
                context,
                publisher,
                ownership,
                receiver -> settings.outputs().get().incidentReceivers().contains(receiver),
                log);
        this.replicator = new ReadingReplicator(
                context.owner(), worker.lane(), services.handover(), settings.staleAfter(), registry);
        this.saver = new StateSaver(worker, context, store, clock, registry);
        this.restorer = new ClusterRestorer(worker, context, store, replicator, clock);
        this.recorder = new LaneRecorder(worker.lane(), services.recorder(), store);
        this.rules = settings.rules();
    }

    /** The open monitors. */
    Map<String, ClusterMonitor> byCluster() {
        return byCluster;
    }

    LaneRecorder recorder() {
        return recorder;
    }

    /** The rules in force. */
    RuleSet rules() {
        return rules;
    }

    /** The number of steps that wait for their commit. */
    int uncommitted() {
        return committer.uncommitted();
    }

    /**
     * Runs work on the monitor of a cluster, under the rules in force, and commits the resulting step.
     *
     * @return whether the step went out degraded; fails with a {@link NotOwnerException} if the cluster belongs to another
     *     member
     */
    Future<Boolean> run(String cluster, Consumer<ClusterMonitor> work) {
        return run(cluster, monitor -> {}, work);
    }

    /**
     * The same with some work done first, as applying changed rules and silences runs all deadlines that are due.
     *
     * @param first runs before these changes are applied
     */
    Future<Boolean> run(String cluster, Consumer<ClusterMonitor> first, Consumer<ClusterMonitor> work) {
        uses++;
        if (closed || !ownership.owns(cluster)) {
            stopRetrying(cluster);
            return Future.failedFuture(new NotOwnerException(cluster, closed ? null : ownership.ownerOf(cluster)));
        }
        if (!byCluster.containsKey(cluster)) {
            return backoff.wasJustHeld(cluster, clock.steady())
                    ? Future.failedFuture(new LeaseHeldException(cluster, null))
                    : opening(cluster, null).soon.compose(opened -> run(cluster, first, work));
        }
        WorkTracker.Work tracked = null;
        try {
            tracked = worker.tracker().begin(cluster, rules);
            ClusterMonitor monitor = byCluster.get(cluster);
            worker.tracker().setSession(monitor.session());
            if (silencesChanged(monitor)) {
                // the first work may be the end of a pause, which runs the overdue deadlines
                monitor.prolongSilences(silences.get(), clock.now());
            }
            first.accept(monitor);
            applyRules(monitor);
            if (silencesChanged(monitor)) {
                Instant now = clock.now();
                monitor.silence(silences.get(), now);
                recorder.reconfigured(monitor, now);
            }
            applyReceivers(monitor);
            work.accept(monitor);
            if (worker.wasStuck(tracked)) {
                throw new IllegalStateException("a rule returned too late; the cluster continues without it");
            }
            return finishStep(monitor);
        } catch (RuntimeException | StackOverflowError failure) {
            if (!worker.replaced()) {
                closeAndRetry(cluster, failure);
            }
            return Future.failedFuture(failure);
        } finally {
            worker.tracker().end(tracked);
        }
    }

    /** Whether other silences, receivers or actions are in force than the monitor uses; its next {@link #run} changes to them. */
    boolean isOutdated(ClusterMonitor monitor) {
        ReceiverHold.Receivers receivers = settings.receiversUnder(rules);
        return silencesChanged(monitor)
                || monitor.recipients() != receivers.recipients()
                || monitor.differsFrom(receivers.recipients(), receivers.outputs());
    }

    /** Tells from now on, on any thread, whether the silences, receivers and actions in force are still the present ones. */
    BooleanSupplier settingsUnchanged() {
        RuleSet running = rules;
        SilenceIndex present = silences.get();
        ReceiverHold.Receivers before = settings.receiversUnder(running);
        return () -> {
            ReceiverHold.Receivers now = settings.receiversUnder(running);
            return silences.get() == present
                    && now.recipients() == before.recipients()
                    && now.outputs().equals(before.outputs());
        };
    }

    /** A number that grows with each {@link #run}, which may change deadlines. Any thread may read it. */
    long uses() {
        return uses;
    }

    /** Whether no cluster is being opened or waits for that, and no step waits for its commit. */
    boolean isSettled() {
        return opening.isEmpty() && backoff.waiting().isEmpty() && uncommitted() == 0;
    }

    private void applyReceivers(ClusterMonitor monitor) {
        ReceiverHold.Receivers receivers = settings.receiversUnder(rules);
        Recipients recipients = receivers.recipients();
        OutputSettings outputs = receivers.outputs();
        if (!monitor.differsFrom(recipients, outputs)) {
            if (monitor.recipients() != recipients) {
                monitor.useRecipients(recipients);
                recorder.reconfigured(monitor, clock.now());
            }
            return;
        }
        Instant now = clock.now();
        monitor.advance(now);
        finishStep(monitor);
        monitor.reconfigure(recipients, outputs);
        recorder.reconfigured(monitor, now);
        finishStep(monitor);
    }

    private boolean silencesChanged(ClusterMonitor monitor) {
        return monitor.suppressions().silences() != silences.get();
    }

    /** Records a command, then executes it. */
    CommandResult execute(ClusterMonitor monitor, Command command, Instant now) {
        recorder.command(monitor, command, now);
        return monitor.execute(command, now);
    }

    /**
     * Claims a cluster and restores its monitor, unless that is under way, on another thread. If another process holds the
     * cluster or it cannot be restored, it is tried again later.
     */
    void open(String cluster) {
        opening(cluster, null);
    }

    /** The lane's clock has jumped: another monitor goes on in the place of each, by the present time. */
    void clockJumped(Duration by) {
        for (ClusterMonitor former : List.copyOf(byCluster.values())) {
            String cluster = former.cluster();
            try {
                finishStep(former);
                PresentState state = PresentState.of(former).afterJump(by, clock.now());
                closeWithoutHandover(cluster);
                opening(cluster, new ClusterRestorer.Former(former, state, by));
            } catch (RuntimeException | StackOverflowError failure) {
                if (!worker.replaced()) {
                    closeAndRetry(cluster, failure);
                }
            }
        }
    }

    /** {@code former} is null to restore the cluster from the store. */
    private Opening opening(String cluster, ClusterRestorer.Former former) {
        Opening begun = opening.get(cluster);
        if (begun != null) {
            return begun;
        }
        Promise<Void> opened = ((ContextInternal) context).promise();
        Opening next = Opening.of(cluster, opened.future());
        opening.put(cluster, next);
        saver.lastSaveEnded(cluster)
                .compose(ended -> restorer.restore(cluster, () -> plan(cluster, former)))
                .map(restored -> begin(cluster, restored))
                .onComplete((monitor, failure) -> {
                    opening.remove(cluster);
                    if (failure == null) {
                        opened.complete();
                    } else {
                        notOpened(cluster, failure);
                        opened.fail(failure);
                    }
                });
        return next;
    }

    /** Completes when no cluster is being opened any more that is now. */
    Future<?> opened() {
        return Future.join(opening.values().stream().map(Opening::done).toList());
    }

    private ClusterRestorer.Plan plan(String cluster, ClusterRestorer.Former former) {
        checkOwned(cluster);
        SeriesLimit series = settings.seriesLimit().share();
        return new ClusterRestorer.Plan(
                rules,
                settings.forLane(rules, series)
                        .forCluster(cluster, worker.stuckRules().of(cluster, rules), silences.get()),
                series,
                changesSince(rules),
                former);
    }

    /** What decides beside the rules who hears of an alert of a cluster, which need not be one of this lane. */
    RoutePreview.Setup routingSetup(String cluster) {
        return new RoutePreview.Setup(
                settings.receiversUnder(rules).recipients(),
                silences.get(),
                settings.zone(),
                worker.stuckRules().of(cluster, rules),
                settings.topologies().get(cluster));
    }

    private void checkOwned(String cluster) {
        if (closed || !ownership.owns(cluster)) {
            throw new NotOwnerException(cluster, closed ? null : ownership.ownerOf(cluster));
        }
    }

    private void notOpened(String cluster, Throwable failure) {
        if (worker.replaced()) {
            return;
        }
        if (failure instanceof LeaseHeldException held) {
            retryWhenReleased(cluster, held);
        } else if (!(failure instanceof NotOwnerException)) {
            closeAndRetry(cluster, failure);
        }
    }

    /** Goes on with a restored monitor, on the lane's thread. */
    private ClusterMonitor begin(String cluster, ClusterRestorer.Restored restored) {
        ClusterMonitor monitor = restored.monitor();
        try {
            checkNotReplaced();
            checkOwned(cluster);
            if (!restored.clockJumps().equals(clock.jumps())) {
                throw new IllegalStateException("the clock has jumped meanwhile");
            }
        } catch (RuntimeException elsewhere) {
            monitor.close();
            committer.release(cluster, monitor.epoch(), false);
            throw elsewhere;
        }
        byCluster.put(cluster, monitor);
        Instant now = clock.now();
        directory.monitored(cluster);
        backoff.succeeded(cluster, clock.steady());
        monitor.openAlerts().forEach(alert -> directory.alertOpened(alert.id(), cluster));
        log.opened(monitor);
        saver.opened(monitor);
        recorder.opened(monitor, restored.stored(), restored.at());
        if (!restored.readings().isEmpty()) {
            recorder.put(cluster, restored.readings(), restored.at());
        }
        Duration restoring = Duration.between(restored.at(), now);
        run(
                cluster,
                current -> {
                    // what was decided while restoring is of that instant, also in a replay
                    commit(current, restored.step());
                    if (restoring.compareTo(ClusterAssignment.MIN_PAUSE) >= 0) {
                        // no telemetry was taken meanwhile; any other command would first run the deadlines of that
                        // time
                        execute(current, new Command.Pause(restoring), now);
                    }
                    execute(current, new Command.ClockJump(clock.jumps().toMillis()), now);
                },
                current -> current.advance(now));
        return monitor;
    }

    private Future<Boolean> finishStep(ClusterMonitor monitor) {
        // during an outage, repeated reports would fill the store's queue
        return commit(monitor, monitor.drain(store.reachable()));
    }

    private Future<Boolean> commit(ClusterMonitor monitor, Step step) {
        checkNotReplaced();
        replicator.forget(monitor, step.removedSeries(), clock.now());
        step.changes().forEach(change -> directory.alertChanged(change.alert(), monitor.cluster()));
        Future<Boolean> committed = committer.commit(step, failure -> onCommitFailed(monitor, failure));
        saver.saveEvidence(monitor, step);
        return committed;
    }

    /** Discards the decisions of a thread that was replaced: another thread owns its clusters. */
    private void checkNotReplaced() {
        if (worker.replaced()) {
            throw new WorkTracker.ReplacedException();
        }
    }

    private void onCommitFailed(ClusterMonitor monitor, Throwable failure) {
        String cluster = monitor.cluster();
        if (worker.replaced()) {
            return;
        }
        if (failure instanceof FencedException) {
            // even if the monitor is closed by now: a member may step down before the store has answered
            log.takenOver(monitor);
        }
        if (byCluster.get(cluster) != monitor) {
            return;
        }
        if (failure instanceof FencedException) {
            closeWithoutHandover(cluster);
        } else {
            closeAndRetry(cluster, failure);
        }
    }

    private void closeAndRetry(String cluster, Throwable failure) {
        boolean repeated = backoff.failed(cluster, clock.steady());
        if (failure instanceof StoreException && !byCluster.containsKey(cluster)) {
            log.notOpened(cluster, repeated, failure);
            return;
        }
        log.failed(cluster, failure);
        closeWithoutHandover(cluster);
    }

    /** Tries the cluster again soon; logs this once. */
    private void retryWhenReleased(String cluster, LeaseHeldException held) {
        if (backoff.held(cluster, clock.steady())) {
            log.waitsForRelease(cluster, held);
        }
    }

    /** Whether a cluster will be tried again later. */
    boolean waitsForRetry(String cluster) {
        return backoff.isWaiting(cluster);
    }

    /** Releases a cluster that belongs to another member by now, as the attempt that failed here may have claimed it. */
    private void stopRetrying(String cluster) {
        if (backoff.forget(cluster) && !closed && !worker.replaced()) {
            committer.releaseFailedClaim(cluster);
        }
    }

    /** The clusters to try again now. */
    List<String> dueForRetry() {
        backoff.waiting().stream().filter(cluster -> !ownership.owns(cluster)).forEach(this::stopRetrying);
        return backoff.due(
                clock.steady(),
                store.reachable(),
                cluster -> ownership.owns(cluster) && store.leases().heldByAnother(cluster));
    }

    /** Puts other rules in force. Each monitor changes to them when it is next used, at the latest in its rollout turn. */
    RuleRollout changeRules(RuleSet next) {
        rules = next;
        rollout = new RuleRollout(byCluster.keySet(), registry);
        return rollout;
    }

    private ChangedRules changesSince(RuleSet current) {
        return new ChangedRules(
                current,
                (hash, rule) ->
                        store.history().rule(hash, rule).map(RuleInfo::text).orElse(null));
    }

    private void applyRules(ClusterMonitor monitor) {
        if (monitor.session().rules() == rules) {
            return;
        }
        long startNanos = System.nanoTime();
        try {
            ReceiverHold.Receivers receivers = settings.receiversUnder(rules);
            Instant now = clock.now();
            monitor.advance(now);
            if (monitor.differsFrom(receivers.recipients(), receivers.outputs())) {
                finishStep(monitor);
                monitor.reload(rules, receivers.recipients(), receivers.outputs());
            } else {
                monitor.useRecipients(receivers.recipients());
                monitor.reload(rules, monitor.now());
            }
            recorder.reconfigured(monitor, now);
            finishStep(monitor);
        } catch (RuntimeException | StackOverflowError failure) {
            rollout.failed();
            throw failure;
        }
        rollout.changed(System.nanoTime() - startNanos);
    }

    /** Writes the latest readings for the next owner, and saves the windows and trends that are due. */
    void saveForNextOwner() {
        replicator.write(byCluster.values(), clock.now());
        saver.saveDue();
    }

    /** Completes when the windows and trends of all released clusters are saved, after a few seconds at most. */
    Future<?> saved() {
        return saver.lastSavesEnded();
    }

    /** Stores all that a monitor holds, if the database has gone back in time. */
    void storeAgainIfLost(ClusterMonitor monitor) {
        if (store.reachable() && store.rewinds().takeRequestForState(monitor.cluster(), monitor.epoch())) {
            store.storeAgain(
                    monitor.cluster(), PresentState.snapshot(monitor), new LostEnds(monitor, clock.now())::end);
            saver.saveAllSoon(monitor);
        }
    }

    /** Stores the readings that came while the store was unavailable, without waiting for more telemetry of their cluster. */
    void storeWaitingReadings(ClusterMonitor monitor) {
        if (store.reachable() && monitor.hasUnstoredReadings()) {
            run(monitor.cluster(), unchanged -> {});
        }
    }

    /** Closes a monitor whose cluster another owner has claimed. An idle monitor commits nothing, so no fence stops it. */
    boolean closeIfTakenOver(String cluster) {
        boolean takenOver =
                store.leases().claimedSince(cluster, byCluster.get(cluster).epoch());
        if (takenOver) {
            log.takenOver(byCluster.get(cluster));
            closeWithoutHandover(cluster);
        }
        return takenOver;
    }

    /**
     * Closes a monitor and releases its cluster to other members after its last commit.
     *
     * @param obsolete whether nothing is left of the cluster, so that no member should open it
     */
    Future<?> release(String cluster, boolean obsolete) {
        ClusterMonitor open = byCluster.get(cluster);
        try {
            if (!worker.replaced()) {
                open.storeFigures();
                finishStep(open);
                storeAgainIfLost(open);
            }
        } catch (RuntimeException | StackOverflowError failure) {
            // the next owner restores what is stored
            log.failed(cluster, failure);
        }
        Future<?> handedOver = obsolete ? replicator.delete(open) : replicator.writeLast(open, clock.now());
        ClusterMonitor monitor = close(cluster);
        if (ownership.hasOthers()) {
            log.released(cluster, ownership.owns(cluster) ? null : ownership.ownerOf(cluster));
        }
        Future<?> saved = obsolete || worker.replaced() ? Future.succeededFuture() : saver.saveLast(monitor);
        return handedOver
                .eventually(() -> saved)
                .transform(written -> committer.release(cluster, monitor.epoch(), obsolete));
    }

    private void closeWithoutHandover(String cluster) {
        replicator.discard(cluster);
        close(cluster);
    }

    private ClusterMonitor close(String cluster) {
        ClusterMonitor monitor = byCluster.remove(cluster);
        if (monitor != null) {
            recorder.closed(cluster, clock.now());
            saver.closed(cluster);
            directory.notMonitored(cluster);
            monitor.close();
        }
        return monitor;
    }

    /** Whether the lane ends: no cluster is opened any more. */
    boolean isClosed() {
        return closed;
    }

    /** Releases all clusters; the future completes when other members may claim them. */
    Future<?> close() {
        closed = true;
        if (worker.replaced()) {
            byCluster.values().forEach(ClusterMonitor::close);
            byCluster.clear();
            return Future.succeededFuture();
        }
        return Future.join(List.copyOf(byCluster.keySet()).stream()
                .map(cluster -> release(cluster, false))
                .toList());
    }
}
