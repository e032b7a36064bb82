package io.tocsin.connect;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;

/**
 * A timeout for another machine's response that does not blame it for a stall of this process. It passes in steps, each of which
 * begins when the last one has run, so a time without CPU costs one step at most.
 */
public final class SteppedTimeout {
    static final int STEPS = 10;

    private final Vertx vertx;
    private final long stepMs;
    private final Future<?> awaited;
    private final IntConsumer onStep;
    private volatile long timer;

    private SteppedTimeout(Vertx vertx, Duration limit, Future<?> awaited, IntConsumer onStep) {
        this.vertx = vertx;
        this.stepMs = Math.max(1, (limit.toMillis() + STEPS - 1) / STEPS);
        this.awaited = awaited;
        this.onStep = onStep;
    }

    /** The outcome of a future, or a failure with {@link TimeoutException} after the limit; on the caller's context. */
    public static <T> Future<T> limit(Vertx vertx, Duration limit, Future<T> awaited) {
        Promise<T> result = ((ContextInternal) vertx.getOrCreateContext()).promise();
        awaited.onComplete(result::tryComplete, result::tryFail);
        start(vertx, limit, awaited, step -> {
            if (step == STEPS) {
                result.tryFail(new TimeoutException());
            }
        });
        return result.future();
    }

    /** Reports the end of each step, from 1 to {@link #STEPS}, on the caller's context until the future is complete. */
    static void start(Vertx vertx, Duration limit, Future<?> awaited, IntConsumer onStep) {
        SteppedTimeout timeout = new SteppedTimeout(vertx, limit, awaited, onStep);
        timeout.begin(1);
        awaited.onComplete(any -> vertx.cancelTimer(timeout.timer));
    }

    private void begin(int step) {
        timer = vertx.setTimer(stepMs, any -> {
            if (!awaited.isComplete()) {
                if (step < STEPS) {
                    begin(step + 1);
                }
                onStep.accept(step);
            }
        });
    }
}
