package io.tocsin.recover;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.connect.Connector;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.Commands;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.tracking.RecoveryLog.Outcome;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs each recovery action that a lane of this member has committed, once, and reports the outcome to the owner of the
 * cluster, which may be another member by then.
 */
public final class RecoveryVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(RecoveryVerticle.class);

    /** An action that the store or other actions have delayed for longer may not be wanted any more. */
    private static final Duration LATEST_START = Duration.ofMinutes(1);

    private static final int THREADS = 16;
    private static final long REPORT_AGAIN_MS = 2000;
    private static final int MOST_REPORTS = 150;

    private final Set<WebhookAction> posting = new HashSet<>();
    private volatile Map<String, RecoverySettings> actions;
    private volatile Connector connector;
    private final Supplier<Instant> clock;
    private final MeterRegistry registry;
    private final Commands commands;
    private WorkerExecutor worker;
    private volatile boolean stopped;

    public RecoveryVerticle(
            List<RecoverySettings> actions,
            Connector connector,
            Supplier<Instant> clock,
            MeterRegistry registry,
            Commands commands) {
        replace(actions, connector);
        this.clock = clock;
        this.registry = registry;
        this.commands = commands;
    }

    /** Runs other actions from now on; those that run end as they began. Any thread. */
    public void replace(List<RecoverySettings> others, Connector reaching) {
        connector = reaching;
        actions = others.stream().collect(Collectors.toMap(RecoverySettings::name, action -> action));
    }

    @Override
    public Future<?> start() {
        // the time limits of commands are their own, this one only avoids warnings about blocked threads
        worker = vertx.createSharedWorkerExecutor("tocsin-recovery", THREADS, 1, TimeUnit.DAYS);
        vertx.eventBus().<JsonObject>localConsumer(Address.RECOVER, message -> begin(message.body()));
        return Future.succeededFuture();
    }

    /** Ends the commands that run. */
    @Override
    public Future<?> stop() {
        stopped = true;
        List.copyOf(posting).forEach(WebhookAction::close);
        return worker.close();
    }

    private void begin(JsonObject order) {
        String name = order.getString("action");
        JsonObject alert = order.getJsonObject("alert");
        LOG.warn(
                LogFamily.ACTION,
                "🔧 recovery {} begins for alert {}: {}",
                Text.clean(name),
                alert.getString("id"),
                Text.clean(alert.getString("message")));
        audit(name, alert, true, "attempt " + order.getInteger("number") + " begins");
        run(actions.get(name), order, alert)
                .otherwise(fault -> new ActionResult(Outcome.UNKNOWN, "unknown whether it ran: " + fault.getMessage()))
                .onSuccess(result -> {
                    registry.counter(
                                    "tocsin_recovery_actions_total",
                                    "outcome",
                                    result.outcome().wire())
                            .increment();
                    LOG.warn(
                            LogFamily.ACTION,
                            "🔧 recovery {} for alert {} {}: {}",
                            Text.clean(name),
                            alert.getString("id"),
                            result.outcome().wire(),
                            Text.clean(result.detail()));
                    audit(name, alert, result.outcome() == Outcome.DONE, result.detail());
                    report(
                            new Command.Recovered(
                                    alert.getString("cluster"),
                                    alert.getString("id"),
                                    order.getInteger("number"),
                                    result.outcome(),
                                    result.detail()),
                            1);
                });
    }

    private Future<ActionResult> run(RecoverySettings action, JsonObject order, JsonObject alert) {
        if (action == null) {
            return Future.succeededFuture(
                    new ActionResult(Outcome.FAILED, "not run, as the configuration has no such action"));
        }
        Instant decidedAt = Instant.parse(order.getString("at"));
        if (action.target() instanceof RecoverySettings.Command command) {
            // it may have waited for a thread
            return worker.executeBlocking(
                    () -> isLate(decidedAt)
                            ? notRun(decidedAt)
                            : CommandAction.run(command.words(), action.timeout(), alert, () -> stopped),
                    false);
        }
        return isLate(decidedAt) ? Future.succeededFuture(notRun(decidedAt)) : post(action, alert);
    }

    private Future<ActionResult> post(RecoverySettings action, JsonObject alert) {
        WebhookAction webhook =
                new WebhookAction(connector, (RecoverySettings.Webhook) action.target(), action.timeout());
        posting.add(webhook);
        return webhook.run(alert).onComplete(ended -> {
            posting.remove(webhook);
            webhook.close();
        });
    }

    private boolean isLate(Instant decidedAt) {
        return clock.get().isAfter(decidedAt.plus(LATEST_START));
    }

    private ActionResult notRun(Instant decidedAt) {
        Duration late =
                Duration.ofSeconds(Duration.between(decidedAt, clock.get()).toSeconds());
        return new ActionResult(
                Outcome.FAILED, "not run, as it could begin only " + Text.duration(late) + " after the decision");
    }

    private void audit(String action, JsonObject alert, boolean ok, String detail) {
        JsonObject entry = new JsonObject()
                .put("actor", "recovery " + action)
                .put("action", "recover")
                .put("target", alert.getString("id"))
                .put("outcome", ok ? "ok" : "failed")
                .put("detail", Text.clean(detail));
        vertx.eventBus().publish(Address.AUDIT, entry, Address.LOCAL);
    }

    /** Repeats the report for at least five minutes while the owner of the cluster does not answer. */
    private void report(Command.Recovered report, int attempt) {
        commands.execute(report).onFailure(fault -> {
            boolean over = Refusals.code(fault) == Failure.NOT_FOUND || Refusals.code(fault) == Failure.CONFLICT;
            if (!over && !stopped && attempt < MOST_REPORTS) {
                vertx.setTimer(REPORT_AGAIN_MS, timer -> report(report, attempt + 1));
            } else if (!over) {
                LOG.error(
                        LogFamily.FAILURE,
                        "❌ the outcome of a recovery action for alert {} is not in its history: {}",
                        report.alertId(),
                        Text.clean(fault.getMessage()));
            }
        });
    }
}
