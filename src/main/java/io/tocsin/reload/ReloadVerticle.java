package io.tocsin.reload;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Failure;
import io.tocsin.bus.LogFamily;
import io.tocsin.clock.TimerClock;
import io.tocsin.config.Settings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleProblem;
import io.tocsin.port.Ports;
import io.tocsin.port.Refusals;
import io.tocsin.port.RuleChange;
import io.tocsin.port.RuleReloads;
import io.tocsin.reload.ReloadAttempt.Trigger;
import io.tocsin.store.Store;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the rules and the configuration when their files have changed or on request, one attempt at a time. Each is taken or
 * refused by itself. The rules come first, as they say who hears of an alert under a configuration.
 */
public final class ReloadVerticle extends VerticleBase implements RuleReloads {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadVerticle.class);

    /** Short enough that a save is acknowledged within a second. */
    private static final Duration POLL = Duration.ofMillis(400);

    private final boolean watch;
    private final ActiveRuleSet activeRules;
    private final RuleReloader rules;
    private final Store store;
    private final Clock clock;
    private final Ports ports;

    /** Those for whose changed files a reload is requested and has not begun. */
    private final Set<Reloader> changeWaits = new HashSet<>();

    /** Null if the configuration is not reloaded. */
    private ConfigReloader config;

    private Future<?> running = Future.succeededFuture();

    /** Whether a requested reload has not begun. Those of changed files do not count: a request often follows a save. */
    private boolean requestWaits;

    private WorkerExecutor watchWorker;

    /** The workers close with the verticle, but a look that is under way ends later, and so may its timer. */
    private boolean stopped;

    /**
     * The services of a reload.
     *
     * @param watcher created before the rules in force were read, so that no change is missed
     * @param lanes gives rules to every lane; completes within a minute
     */
    public record Services(
            FileWatcher watcher,
            RuleSetCheck check,
            Store store,
            Clock clock,
            MeterRegistry registry,
            Ports ports,
            Function<RuleSet, Future<RuleChange>> lanes) {}

    public ReloadVerticle(ReloadSettings settings, ActiveRuleSet activeRules, Services services) {
        this.watch = settings.watch();
        this.activeRules = activeRules;
        this.rules = new RuleReloader(settings, activeRules, services);
        this.store = services.store();
        this.clock = services.clock();
        this.ports = services.ports();
    }

    /** The rules in force are not those in the folder, which had these errors when it was read for the start. */
    public ReloadVerticle withErrorsAtStart(List<RuleProblem> errors) {
        rules.refusedAtStart(errors);
        return this;
    }

    /** Reloads the configuration too. Blocks. */
    public ReloadVerticle withConfiguration(Settings atStart, ConfigTarget target, MeterRegistry registry) {
        config = new ConfigReloader(atStart, target, activeRules, clock, registry);
        return this;
    }

    @Override
    public Future<?> start() {
        WorkerExecutor worker = vertx.createSharedWorkerExecutor("rules", 1, 10, TimeUnit.MINUTES);
        watchWorker = vertx.createSharedWorkerExecutor("rules-watch", 1);
        ports.rules.serve(context, this);
        for (Reloader reloader : config == null ? List.<Reloader>of(rules) : List.of(rules, config)) {
            reloader.start(vertx, worker);
            if (watch) {
                scheduleLook(reloader);
            }
        }
        if (config != null && config.isDueAtStart(watch)) {
            reloadChanged(config, false);
        }
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        return Future.succeededFuture();
    }

    private void scheduleLook(Reloader reloader) {
        TimerClock.of(vertx, clock).after(POLL, () -> look(reloader));
    }

    /** Looks at the files on a thread of its own, so that a change is acknowledged while other rules are prepared. */
    private void look(Reloader reloader) {
        if (stopped) {
            return;
        }
        // ordered tasks of a verticle wait for one another, also on different threads
        watchWorker.executeBlocking(reloader.watcher()::look, false).onComplete((change, failure) -> {
            if (stopped) {
                return;
            }
            scheduleLook(reloader);
            if (failure == null) {
                onChange(reloader, change);
            } else {
                LOG.error(LogFamily.FAILURE, "❌ files cannot be watched", failure);
            }
        });
    }

    private void onChange(Reloader reloader, FileWatcher.Change change) {
        reloader.log(change);
        boolean settled = change == FileWatcher.Change.SETTLED;
        // without the store, an attempt would check all rules in vain
        boolean retryDue = running.isComplete() && reloader.retryIsDue(clock.instant()) && store.reachable();
        if (settled || retryDue) {
            reloadChanged(reloader, !settled);
        }
    }

    private void reloadChanged(Reloader reloader, boolean retry) {
        // an attempt that waits will read the latest files
        if (changeWaits.add(reloader)) {
            enqueue(() -> {
                changeWaits.remove(reloader);
                return reloader.attempt(Trigger.CHANGE, false, retry).onSuccess(result -> {
                    // the new rules may route to its receivers
                    if (reloader == rules && config != null && config.waitsForForce()) {
                        reloadChanged(config, true);
                    }
                });
            });
        }
    }

    @Override
    public Future<JsonObject> last() {
        return Future.succeededFuture(rules.last());
    }

    @Override
    public Future<JsonObject> lastOfConfiguration() {
        return Future.succeededFuture(config == null ? null : config.last());
    }

    @Override
    public Future<JsonArray> scenarios(String ruleHash, String file) {
        return Future.succeededFuture(rules.scenarios(ruleHash, file));
    }

    @Override
    public Future<Result> reload(boolean force) {
        return onRequest(Trigger.HTTP, force);
    }

    @Override
    public Future<Result> reloadOnSignal() {
        return onRequest(Trigger.SIGNAL, false);
    }

    private Future<Result> onRequest(Trigger trigger, boolean force) {
        if (requestWaits) {
            return Refusals.failed(
                    Failure.CONFLICT,
                    "rules are being reloaded, and another reload is queued; GET /api/v1/rules shows the result");
        }
        requestWaits = true;
        return enqueue(() -> {
                    requestWaits = false;
                    return reloadAll(trigger, force);
                })
                .recover(failure -> Refusals.failed(Failure.BUSY, "not reloaded: " + failure.getMessage()));
    }

    private Future<Result> reloadAll(Trigger trigger, boolean force) {
        Future<Result> ofRules = rules.attempt(trigger, force, false);
        if (config == null) {
            return ofRules;
        }
        return ofRules.transform(ended -> config.attempt(trigger, force, false))
                .compose(ofConfig -> ofRules.map(result -> new Result(
                        Math.max(result.status(), ofConfig.status()),
                        result.document()
                                .put("configuration", ofConfig.document())
                                .put("exporter_problems", config.exporterProblems()))));
    }

    /** Begins work after all earlier work has ended. */
    private Future<Result> enqueue(Supplier<Future<Result>> work) {
        Future<Result> next = running.transform(previous -> work.get());
        running = next;
        return next;
    }
}
