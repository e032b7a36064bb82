package io.tocsin.monitor.lane;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Lets the thread of a lane sleep until its next deadline. One timer checks all lanes of a member, and wakes only those
 * that have something to do. The check reads the lane's clock, so a deadline is also met if that clock skips time.
 */
final class LaneTicks {
    /** The interval of the checks, and so the precision of deadlines, in milliseconds. */
    static final long CHECK_MS = 100;

    /** Well below {@link ClusterAssignment#MIN_PAUSE}, so that sleep is not taken for a pause of the process. */
    private static final Duration MAX_SLEEP = Duration.ofMillis(1200);

    private final Executor lane;
    private final Supplier<Instant> clock;
    private final Supplier<Sleep> tick;
    private final AtomicBoolean queued = new AtomicBoolean();
    private volatile Sleep sleep;
    private volatile boolean stopped;

    /**
     * How long a lane needs no tick.
     *
     * @param until its next deadline
     * @param undisturbed whether all that the last tick relied on is unchanged; is called on the thread of the check
     */
    record Sleep(Instant until, BooleanSupplier undisturbed) {}

    /** {@code tick} runs on the thread of the lane, and returns null if it has to run after the next check. */
    LaneTicks(Executor lane, Supplier<Instant> clock, Supplier<Sleep> tick) {
        this.lane = lane;
        this.clock = clock;
        this.tick = tick;
    }

    /** Queues a tick unless the lane may sleep on, or one is queued already. Any thread may call it; does not block. */
    void check() {
        Sleep present = sleep;
        boolean sleeps = present != null && clock.get().isBefore(present.until) && present.undisturbed.getAsBoolean();
        if (!sleeps && !stopped && queued.compareAndSet(false, true)) {
            lane.execute(() -> {
                queued.set(false);
                run();
            });
        }
    }

    /** Runs a tick now. Call it on the lane's thread. */
    void run() {
        sleep = null;
        Instant latest = clock.get().plus(MAX_SLEEP);
        Sleep next = stopped ? null : tick.get();
        if (next != null) {
            sleep = next.until.isBefore(latest) ? next : new Sleep(latest, next.undisturbed);
        }
    }

    /** Ends the ticks. Any thread may call it. */
    void stop() {
        stopped = true;
    }
}
