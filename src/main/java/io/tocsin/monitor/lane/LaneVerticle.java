package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesGrowth;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.RuleChange;
import io.tocsin.monitor.query.ChartLimit;
import io.tocsin.monitor.query.LaneQueries;
import io.tocsin.monitor.query.NewestReadingsService;
import io.tocsin.monitor.query.RecentHistory;
import io.tocsin.monitor.query.RouteTestService;
import io.tocsin.monitor.query.RuleInputService;
import io.tocsin.monitor.query.TimeLimitedExecutor;
import io.tocsin.monitor.query.WhyNotService;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.platform.call.Refusals;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingException;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Runs the monitors of some clusters on one worker thread. Each step is committed before any of it is published, delivered
 * or answered, unless the store has been unavailable for too long; then the step goes out as degraded. Evaluation continues
 * while steps wait for their commit.
 */
public final class LaneVerticle extends VerticleBase {
    /** After this time the rules change without a completed warm-up. */
    private static final Duration MAX_WARMUP = Duration.ofSeconds(10);

    private static final long REPORT_MS = 1000;
    private static final int MAX_UNCOMMITTED = 2000;
    private static final long MAX_START_MS = 5000;
    private static final long MAX_STOP_MS = 1000;

    private final int lane;
    private final LaneSettings settings;
    private final Services services;
    private final LaneWorker worker;
    private final LaneClient client;
    private final LaneClock clock;
    private final ChartLimit charts;
    private final LaneBus bus;
    private ClusterMonitors monitors;
    private ClusterAssignment assignment;
    private Publisher publisher;
    private LaneMeters meters;
    private WhyNotService whyNot;
    private RuleInputService ruleInputs;
    private NewestReadingsService newestReadings;
    private RouteTestService routeTests;
    private TimeLimitedExecutor sideExecutor;
    private RecentHistory history;
    /** Null until the lane has started. */
    private volatile LaneTicks ticks;
    /** By the steady time; null before the first sample. */
    private Instant nextSample;

    /**
     * What all lanes of a member share.
     *
     * @param steady the time without the jumps of the clock
     * @param clockJumps the sum of the clock's jumps, negative for back
     * @param hasSubscribers whether a bus address has a consumer on any member
     * @param recorder null if nothing is recorded
     * @param silences the silences and maintenance windows in force
     */
    public record Services(
            Store store,
            ClusterDirectory directory,
            Supplier<Instant> steady,
            Supplier<Duration> clockJumps,
            MeterRegistry registry,
            Predicate<String> hasSubscribers,
            Ownership ownership,
            ReadingHandover handover,
            Recorder recorder,
            Supplier<SilenceIndex> silences) {}

    LaneVerticle(LaneWorker worker, LaneSettings settings, Services services, ChartLimit charts, LaneBus bus) {
        this.bus = bus;
        this.charts = charts;
        this.lane = worker.lane();
        this.worker = worker;
        this.settings = settings;
        this.services = services;
        this.client = services.directory().lanes().get(lane);
        this.clock = new LaneClock(services.steady(), services.clockJumps());
    }

    /** The rules that the lane starts with. */
    RuleSet initialRules() {
        return settings.rules();
    }

    /** Whether another thread has replaced this one. */
    boolean replaced() {
        return worker.replaced();
    }

    /** Stops the timers of a lane whose thread was replaced. Called from another thread. */
    void disconnect() {
        stopTicks();
        // only the hooks: tasks that wait for the thread are discarded when it returns
        ((ContextInternal) context).closeFuture().close();
    }

    @Override
    public Future<?> start() {
        createParts();
        assignment.update(now());
        startTimers();
        client.connect(this, context);
        // most members have restored their clusters by then; the others go on while the rest is restored
        return monitors.opened()
                .andThen(ended -> client.firstRestoresEnded())
                .timeout(MAX_START_MS, TimeUnit.MILLISECONDS)
                .otherwiseEmpty();
    }

    private void createParts() {
        MeterRegistry registry = services.registry();
        publisher = new Publisher(vertx, bus, services.hasSubscribers(), registry);
        meters = new LaneMeters(registry, lane);
        monitors = new ClusterMonitors(worker, settings, services, clock, context, publisher);
        assignment = new ClusterAssignment(lane, services, monitors, clock.backlog());
        sideExecutor = new TimeLimitedExecutor(vertx);
        whyNot = new WhyNotService(vertx, registry);
        ruleInputs = new RuleInputService(vertx, now());
        newestReadings = new NewestReadingsService(vertx);
        routeTests = new RouteTestService(vertx, settings.mapping());

        history = new RecentHistory(vertx, lane, charts.forLane(lane), registry);
    }

    private void startTimers() {
        ticks = new LaneTicks(tick -> context.runOnContext(turn -> tick.run()), this::now, this::tickAndSleep);
        vertx.setPeriodic(REPORT_MS, timer -> {
            report();
            // also if the clock stands still, and for changes that do not end a sleep
            ticks.run();
        });
    }

    /** Wakes the lane if it has something to do. Has to be called every {@link LaneTicks#CHECK_MS}, on any thread. */
    void wakeIfDue() {
        if (ticks != null) {
            ticks.check();
        }
    }

    private void stopTicks() {
        if (ticks != null) {
            ticks.stop();
        }
    }

    private LaneTicks.Sleep tickAndSleep() {
        // read before the tick, so that a change during it is followed by another one
        BooleanSupplier sameSettings = monitors.settingsUnchanged();
        tick();
        sampleIfDue();
        if (!isAlone() || !monitors.isSettled()) {
            return null;
        }
        long uses = monitors.uses();
        Instant due = monitors.byCluster().values().stream()
                .map(ClusterMonitor::nextDue)
                .filter(Objects::nonNull)
                .reduce(nextSample.plus(clock.jumps()), (one, other) -> one.isBefore(other) ? one : other);
        return new LaneTicks.Sleep(
                due,
                () -> monitors.uses() == uses
                        && sameSettings.getAsBoolean()
                        && clock.jumps().equals(services.clockJumps().get())
                        && !services.store().full()
                        && isAlone());
    }

    /** With other members a lane does not sleep: ownership and leases change without a notice, and failover waits for it. */
    private boolean isAlone() {
        return !services.ownership().hasOthers()
                && !services.ownership().minority()
                && services.directory().allMonitored();
    }

    private void sampleIfDue() {
        Instant steady = clock.steady();
        if (nextSample == null || !steady.isBefore(nextSample)) {
            nextSample = steady.plus(RecentHistory.SAMPLE_EVERY);
            history.sample(monitors.byCluster(), now());
        }
    }

    @Override
    public Future<?> stop() {
        stopTicks();
        if (worker.replaced()) {
            monitors.close();
            return Future.succeededFuture();
        }
        publisher.flush();
        // Vert.x discards the lane's remaining tasks once this future completes
        Future<?> released = Future.join(
                monitors.close(), Future.fromCompletionStage(bus.idle().toCompletionStage(), context));
        return monitors.saved()
                .compose(saved -> released.timeout(MAX_STOP_MS, TimeUnit.MILLISECONDS))
                .otherwiseEmpty()
                .onComplete(any -> client.stopped(this));
    }

    private Instant now() {
        return clock.now();
    }

    /** Notes telemetry that waits for {@link #evaluate} from now on. Any thread may call it. */
    TelemetryBacklog.Entry enqueue(TelemetryBatch telemetry) {
        return clock.backlog().add(telemetry);
    }

    /** As {@link LaneClient#evaluate}, on the lane's thread. */
    Future<Set<String>> evaluate(TelemetryBacklog.Entry entry) {
        return clock.backlog().evaluate(entry, this::evaluateTogether);
    }

    private List<Future<Set<String>>> evaluateTogether(List<TelemetryBatch> batches) {
        TelemetryBatch telemetry = batches.size() == 1
                ? batches.get(0)
                : new TelemetryBatch(batches.stream()
                        .flatMap(batch -> batch.messages().stream())
                        .toList());
        Map<String, List<Telemetry>> byCluster;
        try {
            byCluster = telemetry.byCluster();
        } catch (RecordingException invalid) {
            return List.of(Refusals.failed(Failure.INVALID, invalid.getMessage()));
        }
        if (refusesTelemetry()) {
            services.registry()
                    .counter("tocsin_intake_refused_total", "reason", "too much waits for the store")
                    .increment(telemetry.messages().size());
            return Collections.nCopies(
                    batches.size(),
                    Refusals.failed(Failure.BUSY, "lane " + lane + " waits for the store; try again in a second"));
        }
        Instant now = now();
        assignment.detectPause(now, false);
        assignment.allowForLag(now, clock.backlog().lag());
        long startNanos = System.nanoTime();
        Map<String, Future<Boolean>> commits = new HashMap<>();
        byCluster.forEach((cluster, batch) -> commits.put(cluster, evaluate(cluster, batch, batches, now)));
        meters.evaluated(telemetry.messages(), clock.present(), Duration.ofNanos(System.nanoTime() - startNanos));
        if (monitors.recorder().awaitsSnapshots()) {
            recordTick(now);
        }
        return batches.stream()
                .map(batch -> notOwned(batch == telemetry ? byCluster.keySet() : batch.clusters(), commits))
                .toList();
    }

    /** Completes when the steps of some clusters are committed, with those of them that this member does not own. */
    private static Future<Set<String>> notOwned(Set<String> clusters, Map<String, Future<Boolean>> commits) {
        List<Future<?>> awaited = new ArrayList<>(clusters.size());
        Set<String> notOwned = new HashSet<>();
        clusters.forEach(cluster -> awaited.add(commits.get(cluster).recover(failure -> {
            if (!NotOwnerException.isCause(failure)) {
                return Future.failedFuture(failure);
            }
            notOwned.add(cluster);
            return Future.succeededFuture();
        })));
        return Future.all(awaited)
                .transform(all -> all.succeeded() ? Future.succeededFuture(notOwned) : notDone(all.cause()));
    }

    private boolean refusesTelemetry() {
        return monitors.uncommitted() > MAX_UNCOMMITTED || services.store().full();
    }

    private Future<Boolean> evaluate(String cluster, List<Telemetry> batch, List<TelemetryBatch> origins, Instant now) {
        return monitors.run(cluster, monitor -> {
            List<Telemetry> received = clock.received(batch);
            monitors.recorder().evaluate(monitor, received, now);
            List<? extends Telemetry> refused =
                    received == batch ? monitor.refused() : originals(monitor.refused(), received, batch);
            origins.forEach(origin -> origin.refuse(refused));
            history.addPast(monitor);
            publisher.telemetry(batch);
        });
    }

    /** Some messages as they came in, before their times were corrected. */
    private static List<Telemetry> originals(
            List<? extends Telemetry> some, List<Telemetry> corrected, List<Telemetry> all) {
        Set<Telemetry> searched = Collections.newSetFromMap(new IdentityHashMap<>());
        searched.addAll(some);
        return IntStream.range(0, all.size())
                .filter(i -> searched.contains(corrected.get(i)))
                .mapToObj(all::get)
                .toList();
    }

    /** Adapts to changed ownership and runs the deadlines that are due. */
    private void tick() {
        if (worker.replaced() || monitors.isClosed()) {
            return;
        }
        Duration jump = clock.followJump();
        if (!jump.isZero()) {
            assignment.clockJumped(jump);
            monitors.clockJumped(jump);
        }
        Instant now = now();
        assignment.detectPause(now, refusesTelemetry());
        assignment.allowForLag(now, clock.backlog().lag());
        assignment.update(now);
        recordTick(now);
    }

    private void recordTick(Instant now) {
        monitors.recorder().tick(monitors.byCluster().values(), now, () -> runDeadlines(now));
    }

    private void runDeadlines(Instant now) {
        for (ClusterMonitor monitor : List.copyOf(monitors.byCluster().values())) {
            Instant due = monitor.nextDue();
            if (due != null && !due.isAfter(now) || monitors.isOutdated(monitor)) {
                monitors.run(monitor.cluster(), current -> {
                    current.advance(now);
                    history.addPast(current);
                });
            }
        }
    }

    private void report() {
        Instant now = now();
        meters.report(monitors.byCluster().values(), monitors.uncommitted());
        monitors.saveForNextOwner();
        publisher.health().summarize(monitors.byCluster().keySet(), now);
        history.recordHealth(monitors.byCluster(), now);
    }

    /** As {@link LaneClient#growthUnder}, on the lane's thread. */
    SeriesGrowth growthUnder(RuleSet rules) {
        return monitors.byCluster().values().stream()
                .map(monitor -> SeriesGrowth.of(monitor.session(), rules))
                .reduce(SeriesGrowth.NONE, SeriesGrowth::plus);
    }

    /** As {@link LaneClient#changeRules}, on the lane's thread. */
    Future<RuleChange> changeRules(RuleSet rules) {
        Promise<RuleChange> changed = Promise.promise();
        RuleChangeWarmup.of(monitors.byCluster().values())
                .map(warmup -> sideExecutor.submit(rules, "-", MAX_WARMUP, () -> {
                    warmup.run(rules);
                    return null;
                }))
                .orElse(Future.succeededFuture())
                // a failure in the warm-up recurs in the change itself and is handled there
                .onComplete(warmedUp -> changeNextCluster(monitors.changeRules(rules), changed));
        return changed.future();
    }

    /** Changes one cluster per turn, so that telemetry of the others is evaluated in between. */
    private void changeNextCluster(RuleRollout rollout, Promise<RuleChange> changed) {
        String cluster = rollout.nextCluster();
        if (cluster == null) {
            // clusters that are being restored begin with the old rules
            monitors.opened().onComplete(any -> changed.complete(rollout.result()));
            return;
        }
        assignment.detectPause(now(), refusesTelemetry());
        if (monitors.byCluster().containsKey(cluster)) {
            monitors.run(cluster, monitor -> {});
        }
        context.runOnContext(turn -> changeNextCluster(rollout, changed));
    }

    /** As {@link LaneClient#execute}, on the lane's thread. */
    Future<JsonObject> execute(String cluster, Command command) {
        boolean aboutProblem = command instanceof Command.RulesVerdict || command instanceof Command.MemberProblem;
        if (aboutProblem && command.problem() == null && !monitors.byCluster().containsKey(cluster)) {
            return Future.succeededFuture();
        }
        boolean posted = command instanceof Command.Posted;
        if (posted && refusesTelemetry()) {
            return Refusals.failed(Failure.BUSY, "lane " + lane + " waits for the store; try again in a second");
        }
        assignment.detectPause(now(), refusesTelemetry());
        CommandResult[] result = new CommandResult[1];
        return monitors.run(cluster, monitor -> result[0] = monitors.execute(monitor, command, now()))
                .transform(done -> {
                    if (done.failed()) {
                        return notDone(done.cause());
                    }
                    if (posted && done.result()) {
                        // it has been notified, but a crash would lose it, and its sender says it only once
                        return Refusals.failed(Failure.BUSY, WebhookMessage.NOT_STORED);
                    }
                    return result[0].reason() == null
                            ? Future.succeededFuture(result[0].reply(done.result()))
                            : Refusals.failed(result[0].code(), result[0].reason());
                });
    }

    /** As {@link LaneClient#query}, on the lane's thread. */
    Future<Object> query(JsonObject query) {
        try {
            ClusterMonitor monitor = monitors.byCluster().get(query.getString("cluster"));
            return switch (query.getString("what")) {
                case "why-not" ->
                    monitor == null ? Future.succeededFuture() : whyNot.answer(query, monitor, monitors.rules());
                case "route-test" -> routeTests.answer(query, monitors.rules(), monitors::routingSetup, now());
                case "route-basis" ->
                    routeTests.basis(monitors.byCluster().keySet(), monitors.rules(), monitors::routingSetup, now());
                case "route-test-cluster" -> routeTests.cluster(query);
                case "route-test-clusters" ->
                    routeTests.clusters(query, monitors.byCluster().values());
                case "rule-inputs" -> ruleInputs.answer(monitors.byCluster().values(), monitors.rules(), now());
                case "newest-readings" ->
                    monitor == null
                            ? Future.succeededFuture()
                            : newestReadings.answer(
                                    query, monitor, services.silences().get(), now());
                case "clusters" -> Future.succeededFuture(clusters());
                case "series", "history" -> monitor == null ? Future.succeededFuture() : history.answer(query, now());
                default -> Future.succeededFuture(LaneQueries.answer(query, monitors.byCluster(), monitors.rules()));
            };
        } catch (ReplyException refused) {
            return Future.failedFuture(refused);
        } catch (ClassCastException | IllegalArgumentException | NullPointerException invalid) {
            return Refusals.failed(Failure.INVALID, "a field of the query is missing or has the wrong type");
        }
    }

    /** The clusters of this lane, with those that it does not evaluate yet. */
    private JsonArray clusters() {
        JsonArray answer = LaneQueries.clusters(monitors.byCluster().values());
        for (String cluster : services.directory().notMonitored(services.ownership())) {
            if (services.directory().laneOf(cluster) == lane) {
                answer.add(LaneQueries.unavailable(cluster, null, 0, true));
            }
        }
        return answer;
    }

    private static <T> Future<T> notDone(Throwable failure) {
        return Refusals.failed(
                NotOwnerException.isCause(failure) ? Failure.ELSEWHERE : Failure.BUSY,
                "not done, try again in a second: " + Text.clean(failure.getMessage()));
    }
}
