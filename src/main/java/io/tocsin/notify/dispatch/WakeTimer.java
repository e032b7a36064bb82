package io.tocsin.notify.dispatch;

import io.tocsin.platform.clock.TimerClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** One timer for the next look at the outbox; setting it replaces the previous one. */
final class WakeTimer {
    static final Duration SOON = Duration.ofSeconds(1);

    /** The longest sleep if wake-ups come from this process only. */
    private static final Duration ALONE = Duration.ofMinutes(1);

    /** The longest sleep if other members send wake-ups too, which may get lost. */
    private static final Duration SHARED = Duration.ofSeconds(5);

    private final TimerClock timers;
    private final Duration most;
    private final Runnable wake;
    private Runnable cancel = () -> {};

    /**
     * For one dispatcher.
     *
     * @param shared whether other members send wake-ups too
     */
    WakeTimer(TimerClock timers, boolean shared, Runnable wake) {
        this.timers = timers;
        this.most = shared ? SHARED : ALONE;
        this.wake = wake;
    }

    /** The end of the longest sleep that starts now. */
    Instant latest(Instant now) {
        return now.plus(most);
    }

    /** The end of a sleep that starts now, if the next notification is due at {@code next}. */
    Instant end(Optional<Instant> next, Instant now) {
        // due, but behind an older notification of its alert: the end of that one, or this timer, looks again
        return next.map(due -> due.isAfter(now) ? due : now.plus(SOON)).orElse(latest(now));
    }

    /** Sets the timer. An instant in the past sets none, as the end of a delivery under way looks again. */
    void until(Instant wakeAt, Instant now) {
        cancel();
        Duration wait = Duration.between(now, wakeAt);
        if (wait.isNegative() || wait.isZero()) {
            return;
        }
        cancel = timers.after(now, wait.compareTo(most) > 0 ? most : wait, wake);
    }

    void cancel() {
        cancel.run();
        cancel = () -> {};
    }
}
