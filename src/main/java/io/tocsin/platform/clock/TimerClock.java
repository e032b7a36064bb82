package io.tocsin.platform.clock;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.Supplier;

/**
 * A clock with timers. An action runs on the Vert.x context that has set its timer; the timers of a verticle
 * end with it. Timers and {@link #nanos} are unaffected by changes of the wall clock.
 */
public abstract class TimerClock extends Clock {
    /** A clock with the timers of Vert.x; a clock that has timers of its own keeps them. */
    public static TimerClock of(Vertx vertx, Clock clock) {
        return clock instanceof TimerClock timers ? timers : new VertxClock(vertx, clock);
    }

    /** A clock in UTC with the timers of Vert.x, which takes its time from a function. */
    public static TimerClock of(Vertx vertx, Supplier<Instant> now) {
        InstantSource source = now::get;
        return new VertxClock(vertx, source.withZone(ZoneOffset.UTC));
    }

    /** Nanoseconds since any moment; never goes backward. */
    public abstract long nanos();

    /** Runs an action once after the delay. The returned action cancels it. */
    public abstract Runnable after(Duration delay, Runnable action);

    /**
     * The same with a delay that begins at {@code from}, which the caller has read from this clock. Time that a test sets may
     * have moved on since.
     */
    public Runnable after(Instant from, Duration delay, Runnable action) {
        return after(delay, action);
    }

    /** Runs an action after the first delay, and then at the interval. The returned action ends this. */
    public abstract Runnable every(Duration first, Duration interval, Runnable action);

    /** Runs an action at the interval. The returned action ends this. */
    public final Runnable every(Duration interval, Runnable action) {
        return every(interval, interval, action);
    }

    /** Completes after the delay. */
    public final Future<Void> passed(Duration delay) {
        Promise<Void> passed = Promise.promise();
        after(delay, passed::complete);
        return passed.future();
    }

    private static final class VertxClock extends TimerClock {
        private final Vertx vertx;
        private final Clock clock;

        VertxClock(Vertx vertx, Clock clock) {
            this.vertx = vertx;
            this.clock = clock;
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public Runnable after(Duration delay, Runnable action) {
            long id = vertx.setTimer(millis(delay), fired -> action.run());
            return () -> vertx.cancelTimer(id);
        }

        @Override
        public Runnable every(Duration first, Duration interval, Runnable action) {
            long id = vertx.setPeriodic(millis(first), millis(interval), fired -> action.run());
            return () -> vertx.cancelTimer(id);
        }

        /** The shortest time that Vert.x accepts is a millisecond. */
        private static long millis(Duration time) {
            return Math.max(1, time.toMillis());
        }

        @Override
        public Instant instant() {
            return clock.instant();
        }

        @Override
        public long millis() {
            return clock.millis();
        }

        @Override
        public ZoneId getZone() {
            return clock.getZone();
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return new VertxClock(vertx, clock.withZone(zone));
        }
    }
}
