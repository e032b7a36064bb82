package io.tocsin.config.reload;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.api.RuleReloads;
import io.tocsin.bus.Failure;
import io.tocsin.config.Settings;
import io.tocsin.config.reload.ReloadAttempt.Trigger;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.membership.Ownership;
import io.tocsin.monitor.port.Commands;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the rules and the configuration when their files have changed or on request, one reload at a time. {@link ReloadSchedule}
 * says when saved files are read, and {@link ReloadDecision} what of them goes into force.
 */
final class ReloadVerticle extends VerticleBase implements RuleReloads {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadVerticle.class);

    /** How often a requested reload reads files that change while they are checked. */
    private static final int MAX_READS = 3;

    /** How long a requested reload waits for the other members to check its edit. */
    private static final Duration WAIT_FOR_MEMBERS = Duration.ofSeconds(25);

    private final boolean watch;
    private final RuleReloader rules;
    private final ConfigReloader config;
    private final Map<Part, Reloader> reloaders;
    private final ReloadSchedule schedule = new ReloadSchedule();
    private final Store store;
    private final Clock clock;
    private final Port<RuleReloads> port;

    /** The newest reload. Deferred scenarios read it on their thread, and give way when it changes. */
    private volatile Future<?> running = Future.succeededFuture();

    /** Whether a requested reload has not begun. Those of changed files do not count: a request often follows a save. */
    private boolean requestWaits;

    /** Null unless the rules are shared, as is the next. */
    private Ownership ownership;

    private SharedRulesWatch sharedRules;

    /** The result of the last step that the sharing made by itself. */
    private Result lastStep;

    private TimerClock timers;
    private WorkerExecutor worker;
    private WorkerExecutor watchWorker;

    /** The workers close with the verticle, but a look that is under way ends later, and so may its timer. */
    private volatile boolean stopped;

    /**
     * The services of a reload.
     *
     * @param watcher created before the rules in force were read, so that no change is missed
     */
    record Services(
            FileWatcher watcher,
            RuleSetCheck check,
            Store store,
            Clock clock,
            MeterRegistry registry,
            Port<RuleReloads> port,
            Commands commands,
            RuleReload.Lanes lanes) {}

    /**
     * Blocks.
     *
     * @param atStart the configuration in force
     * @param target takes the following ones
     */
    ReloadVerticle(
            ReloadSettings settings,
            ActiveRuleSet activeRules,
            Settings atStart,
            ConfigTarget target,
            Services services) {
        this.watch = settings.watch();
        this.rules = new RuleReloader(
                settings, activeRules, services, new Guards(settings.folder(), atStart, services.store()));
        this.config = new ConfigReloader(atStart, target, services.clock(), services.registry());
        this.reloaders = Map.of(Part.RULES, rules, Part.CONFIGURATION, config);
        this.store = services.store();
        this.clock = services.clock();
        this.port = services.port();
    }

    /** The rules in force are not those in the folder, which had these errors when it was read for the start. */
    ReloadVerticle withErrorsAtStart(List<RuleProblem> errors) {
        rules.refusedAtStart(errors);
        return this;
    }

    /** Shares the rules with the other members. */
    ReloadVerticle sharing(RuleSharing sharing, Ownership members) {
        rules.share(sharing);
        ownership = members;
        return this;
    }

    /** See {@link ConfigReloader#missingDefaultReceivers}. */
    Set<String> missingDefaultReceivers() {
        return config.missingDefaultReceivers();
    }

    @Override
    public Future<?> start() {
        timers = TimerClock.of(vertx, clock);
        worker = vertx.createSharedWorkerExecutor("rules", 1, 10, TimeUnit.MINUTES);
        watchWorker = vertx.createSharedWorkerExecutor("rules-watch", 1);
        port.serve(context, this);
        reloaders.values().forEach(reloader -> reloader.useTimers(timers));
        rules.start(vertx, timers);
        config.start(vertx);
        if (config.wasRefusedAtStart()) {
            enqueue(() -> reloadNow(Set.of(Part.CONFIGURATION), Trigger.CHANGE, false, false, MAX_READS));
        } else if (config.wasSavedAtStart()) {
            schedule.saved(Part.CONFIGURATION, timers.nanos());
        }
        if (ownership != null) {
            sharedRules = new SharedRulesWatch(
                    vertx,
                    rules.shared(),
                    ownership,
                    () -> running.isComplete(),
                    () -> enqueue(this::shareStep),
                    rules::announce);
            sharedRules.start(timers);
            sharedRules.look();
        }
        if (watch) {
            planLook();
        }
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        rules.unseenInputs().stop();
        if (sharedRules != null) {
            sharedRules.stop();
        }
        return Future.succeededFuture();
    }

    /** Makes the next step of the sharing, with a configuration that waits for its rules. */
    private Future<Result> shareStep() {
        boolean withConfiguration = config.isHeldBack() && schedule.wasJudged(Part.CONFIGURATION);
        Set<Part> parts = withConfiguration ? Set.of(Part.values()) : Set.of(Part.RULES);
        ReloadRun run = new ReloadRun(rules, config, worker, Trigger.CHANGE, false).withoutFolder();
        return run.read(parts)
                .compose(versions -> run.finish(parts, Set.of(Part.values())))
                .onSuccess(result -> lastStep = result);
    }

    /** Answers a request once the members have checked its edit, or the time is up. */
    private Future<Result> onceShared(Result first) {
        if (sharedRules == null || !first.document().getBoolean("waiting")) {
            return Future.succeededFuture(first);
        }
        lastStep = null;
        return Future.any(sharedRules.settled(), timers.passed(WAIT_FOR_MEMBERS))
                .compose(any -> vertx.executeBlocking(rules.shared().sharing()::waiting, false))
                .map(waiting -> {
                    if (waiting != null || lastStep == null) {
                        return waiting == null
                                ? first
                                : new Result(first.status(), first.document().put("error", waiting));
                    }
                    JsonObject document = first.document().copy();
                    document.remove("error");
                    document.mergeIn(lastStep.document())
                            .put("trigger", first.document().getString("trigger"));
                    for (String ofCheck : List.of("cases", "scenarios_left_out", "warnings")) {
                        document.put(ofCheck, first.document().getValue(ofCheck));
                    }
                    boolean configured = !document.getJsonObject("configuration", JsonObject.of())
                            .containsKey("error");
                    return new Result(configured ? lastStep.status() : first.status(), document);
                });
    }

    /** Adds what of the folder is not in force on all members. A change that is left out is no success, whatever else was taken. */
    private Future<Result> withSharing(Result result) {
        if (sharedRules == null) {
            return Future.succeededFuture(result);
        }
        return vertx.executeBlocking(rules.shared().sharing()::afterReload, false)
                .map(sharing -> {
                    if (result.document().containsKey("error")) {
                        // the files differ because of the error
                        sharing.remove("differing_files");
                    }
                    int status = sharing.getString("left_out") == null
                            ? result.status()
                            : Math.max(result.status(), Failure.UNPROCESSABLE);
                    return new Result(status, result.document().mergeIn(sharing));
                });
    }

    @Override
    public Future<JsonObject> sharing() {
        return Future.succeededFuture(
                sharedRules == null ? null : rules.shared().sharing().status());
    }

    @Override
    public Future<JsonObject> files() {
        return vertx.executeBlocking(rules::files, false);
    }

    @Override
    public Future<Result> reloadAllFiles(boolean force) {
        return onRequest(Trigger.HTTP, force, true);
    }

    private void planLook() {
        timers.after(schedule.untilNextLook(timers.nanos()), this::look);
    }

    /** Looks at the files on a thread of its own, so that a change is acknowledged while other rules are prepared. */
    private void look() {
        if (stopped) {
            return;
        }
        // ordered tasks of a verticle wait for one another, also on different threads
        watchWorker
                .executeBlocking(() -> ReloadRun.presentVersions(rules, config), false)
                .onComplete((versions, failure) -> {
                    if (stopped) {
                        return;
                    }
                    if (failure == null) {
                        seen(versions);
                        reloadWhatIsDue();
                    } else {
                        LOG.error(LogFamily.FAILURE, "❌ files cannot be watched", failure);
                    }
                    planLook();
                });
    }

    private void seen(Map<Part, Long> versions) {
        for (Part part : Part.values()) {
            if (schedule.seen(part, versions.get(part), timers.nanos())) {
                reloaders.get(part).logChange();
            }
        }
    }

    private void reloadWhatIsDue() {
        if (!running.isComplete()) {
            return;
        }
        // without the store, a retry would check all rules in vain
        Set<Part> retried = parts(reloader -> reloader.retryIsDue() && store.reachable());
        Set<Part> due = schedule.due(retried, parts(Reloader::isHeldBack), timers.nanos());
        if (!due.isEmpty()) {
            enqueue(() -> reloadSaved(due));
        }
    }

    private Set<Part> parts(Predicate<Reloader> which) {
        return Stream.of(Part.values())
                .filter(part -> which.test(reloaders.get(part)))
                .collect(Collectors.toSet());
    }

    private Future<Result> reloadSaved(Set<Part> due) {
        Map<Part, Long> before = schedule.versions();
        Set<Part> repeated = due.stream().filter(schedule::wasJudged).collect(Collectors.toSet());
        ReloadRun run = new ReloadRun(rules, config, worker, Trigger.CHANGE, false);
        return run.read(due)
                // the same files would fail in the same way at each look
                .onFailure(failure -> due.forEach(part -> schedule.judged(part, before.get(part))))
                .compose(after -> {
                    seen(after);
                    Set<Part> parts = schedule.undisturbed(due, before, timers.nanos());
                    parts.forEach(part -> schedule.judged(part, before.get(part)));
                    return run.finish(parts, repeated);
                });
    }

    /** Reloads without waiting for the files to be quiet, but reads them again if they change while they are checked. */
    private Future<Result> reloadNow(Set<Part> parts, Trigger trigger, boolean force, boolean all, int readsLeft) {
        ReloadRun ofChanges = new ReloadRun(rules, config, worker, trigger, force);
        ReloadRun run = all ? ofChanges.withAllFiles() : ofChanges;
        return run.read(parts).compose(after -> {
            if (after.entrySet().containsAll(run.versions().entrySet())) {
                run.versions().forEach(schedule::judged);
                return run.finish(parts, Set.of());
            }
            return run.finish(Set.of(), Set.of())
                    .compose(dropped -> readsLeft > 1
                            ? reloadNow(parts, trigger, force, all, readsLeft - 1)
                            : Future.failedFuture("the files keep changing while they are checked"));
        });
    }

    @Override
    public Future<JsonObject> last() {
        return Future.succeededFuture(rules.last());
    }

    @Override
    public Future<JsonObject> lastOfConfiguration() {
        return Future.succeededFuture(config.last());
    }

    @Override
    public Future<JsonArray> scenarios(String ruleHash, String file) {
        return Future.succeededFuture(rules.scenarios(ruleHash, file));
    }

    @Override
    public Future<Result> reload(boolean force) {
        return onRequest(Trigger.HTTP, force, false);
    }

    @Override
    public Future<Result> reloadOnSignal() {
        return onRequest(Trigger.SIGNAL, false, false);
    }

    private Future<Result> onRequest(Trigger trigger, boolean force, boolean all) {
        if (requestWaits) {
            return Refusals.failed(
                    Failure.CONFLICT,
                    "rules are being reloaded, and another reload is queued; GET /api/v1/rules shows the result");
        }
        requestWaits = true;
        return enqueue(() -> {
                    requestWaits = false;
                    Set<Part> parts = config.canReload() ? Set.of(Part.values()) : Set.of(Part.RULES);
                    return reloadNow(parts, trigger, force, all, MAX_READS);
                })
                .compose(this::onceShared)
                .compose(this::withSharing)
                .recover(failure -> Refusals.failed(Failure.BUSY, "not reloaded: " + failure.getMessage()));
    }

    /** Begins work after all earlier work has ended. */
    private Future<Result> enqueue(Supplier<Future<Result>> work) {
        Future<Result> next = running.transform(previous -> work.get()).onFailure(failure -> {
            reloaders.values().forEach(Reloader::postponeRetry);
            LOG.error(LogFamily.FAILURE, "❌ a reload has ended without a result", failure);
        });
        running = next;
        if (sharedRules != null) {
            next.onSuccess(result -> sharedRules.look());
        }
        next.onComplete(any -> {
            if (running == next && !stopped) {
                rules.runDeferredScenarios(worker, () -> running != next || stopped);
            }
        });
        return next;
    }
}
