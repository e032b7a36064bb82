package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.Counter;
import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesGrowth;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.RuleChange;
import io.tocsin.platform.call.Refusals;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Calls one lane of this member. Calls run on the lane's thread in their order, and complete on the Vert.x context of the
 * caller. When the lane's thread is replaced, its pending calls fail at once, so that they can be repeated. Only rule
 * changes wait for the new thread, since it must get them; any other call that failed before its turn is not executed.
 * Thread-safe.
 */
public final class LaneClient {
    private static final long TIMEOUT_MS = 30_000;
    private static final long RULES_TIMEOUT_MS = 55_000;

    private final int lane;
    private final Set<Call<?>> pending = new LinkedHashSet<>();
    private LaneVerticle current;
    /** The context of the current verticle. */
    private Context context;
    /** Counts the calls that are refused because the lane has lost its thread; null if it has not. */
    private Counter refused;

    private volatile boolean restored;

    private static final class Call<T> {
        /** Null after the end of the call: a stuck thread may keep the call for good, but then without its telemetry. */
        private volatile Function<LaneVerticle, Future<T>> work;

        private final boolean waitsForThread;
        private final Promise<T> answer = ContextInternal.current().promise();

        private Call(Function<LaneVerticle, Future<T>> work, boolean waitsForThread) {
            this.work = work;
            this.waitsForThread = waitsForThread;
        }
    }

    LaneClient(int lane) {
        this.lane = lane;
    }

    /** Whether the restores that the lane's start began have ended. One that failed has ended too, as it may never succeed. */
    public boolean restored() {
        return restored;
    }

    void firstRestoresEnded() {
        restored = true;
    }

    /**
     * Evaluates telemetry; completes once it is committed, with the clusters that this member does not own: all of them if
     * the lane does not run.
     */
    public Future<Set<String>> evaluate(TelemetryBatch batch) {
        return enqueue(batch)
                .recover(failure -> Refusals.isUnserved(failure)
                        ? Future.succeededFuture(batch.clusters())
                        : Future.failedFuture(failure));
    }

    private synchronized Future<Set<String>> enqueue(TelemetryBatch batch) {
        if (current == null) {
            return Future.failedFuture(unavailable());
        }
        TelemetryBacklog.Entry entry = current.enqueue(batch);
        return call(verticle -> verticle.evaluate(entry), false, TIMEOUT_MS).onFailure(any -> entry.remove());
    }

    private ReplyException unavailable() {
        return refused == null ? stopped() : refuse(refused);
    }

    /** Executes a valid command; completes once it is committed, with the alert or another answer. */
    public Future<JsonObject> execute(String cluster, Command command) {
        return call(verticle -> verticle.execute(cluster, command), false, TIMEOUT_MS);
    }

    /** Answers a query; null if the lane does not monitor its cluster. */
    public Future<Object> query(JsonObject query) {
        return call(verticle -> verticle.query(query), false, TIMEOUT_MS);
    }

    /** What its series would take in addition under other rules. A lane that has lost its thread has no series. */
    Future<SeriesGrowth> growthUnder(RuleSet rules) {
        return call(verticle -> Future.succeededFuture(verticle.growthUnder(rules)), false, TIMEOUT_MS)
                .recover(failure -> failure instanceof ReplyException
                        ? Future.succeededFuture(SeriesGrowth.NONE)
                        : Future.failedFuture(failure));
    }

    /** Changes the rules; completes when the lane no longer uses the old ones. */
    Future<RuleChange> changeRules(RuleSet rules) {
        return call(verticle -> verticle.changeRules(rules), true, RULES_TIMEOUT_MS);
    }

    private <T> Future<T> call(Function<LaneVerticle, Future<T>> work, boolean waitsForThread, long timeoutMs) {
        Call<T> call = new Call<>(work, waitsForThread);
        synchronized (this) {
            if (current == null && (refused == null || !waitsForThread)) {
                return Future.failedFuture(unavailable());
            }
            pending.add(call);
            if (current != null) {
                run(call, current);
            }
        }
        return call.answer.future().timeout(timeoutMs, TimeUnit.MILLISECONDS).onComplete(any -> forget(call));
    }

    private <T> void run(Call<T> call, LaneVerticle verticle) {
        context.runOnContext(turn -> {
            Function<LaneVerticle, Future<T>> work = call.work;
            if (work == null || !isCurrent(verticle)) {
                return; // the call has ended, or its thread was replaced
            }
            work.apply(verticle).onComplete((result, failure) -> {
                if (!isCurrent(verticle)) {
                    return;
                }
                if (failure == null) {
                    call.answer.tryComplete(result);
                } else {
                    call.answer.tryFail(failure);
                }
            });
        });
    }

    private synchronized boolean isCurrent(LaneVerticle verticle) {
        return current == verticle;
    }

    private synchronized void forget(Call<?> call) {
        pending.remove(call);
        if (!call.waitsForThread) {
            call.work = null;
        }
    }

    /** Runs the calls on this verticle from now on, unless its thread was replaced already. */
    synchronized void connect(LaneVerticle verticle, Context laneContext) {
        if (!verticle.replaced()) {
            current = verticle;
            context = laneContext;
            refused = null;
            pending.forEach(call -> run(call, verticle));
        }
    }

    /** Refuses calls until another thread connects, since the present one hangs in a rule. */
    void disconnect(Counter refusedCalls) {
        end(refusedCalls).forEach(call -> call.answer.tryFail(refuse(refusedCalls)));
    }

    /** Fails the calls that a verticle did not answer before it stopped. */
    void stopped(LaneVerticle verticle) {
        if (isCurrent(verticle)) {
            end(null).forEach(call -> call.answer.tryFail(stopped()));
        }
    }

    /** Returns the calls that end with the present thread. */
    private synchronized List<Call<?>> end(Counter refusedCalls) {
        current = null;
        refused = refusedCalls;
        return pending.stream()
                .filter(call -> refusedCalls == null || !call.waitsForThread)
                .toList();
    }

    private ReplyException refuse(Counter refusedCalls) {
        refusedCalls.increment();
        return Refusals.of(Failure.BUSY, "lane " + lane + " was stuck in a rule and restarts; try again in a second");
    }

    private ReplyException stopped() {
        return new ReplyException(ReplyFailure.NO_HANDLERS, "lane " + lane + " does not run");
    }
}
