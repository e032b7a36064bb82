package io.tocsin.config.reload;

import io.tocsin.config.reload.ReloadDecision.Objection;
import io.tocsin.platform.clock.TimerClock;
import java.time.Duration;

/** What the reloaders of both parts share: their watcher, retries, and the alert about an edit. Confined to the {@link ReloadVerticle}. */
abstract class Reloader {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    /** How long an edit waits for its other half before it raises an alert. */
    private static final Duration ALERT_AFTER = Duration.ofMinutes(1);

    private TimerClock timers;
    private Long failedAtNanos;
    private boolean heldBack;

    /** Cancels the timer of the edit that waits; null if none waits. */
    private Runnable waiting;

    private boolean waitedLong;

    /** Call this before all else. */
    final void useTimers(TimerClock clock) {
        timers = clock;
    }

    /** Watches its files. */
    abstract FileWatcher watcher();

    /** Acknowledges that files have begun to change. */
    abstract void logChange();

    /** Raises the alert about the last attempt, or ends it if that has succeeded. */
    abstract void updateAlert();

    /**
     * Follows up an attempt.
     *
     * @param objection why its edit is held back; null if it is not
     * @param retry whether to make another attempt some seconds from now
     */
    final void ended(Objection objection, boolean retry) {
        heldBack = objection != null;
        failedAtNanos = retry ? Long.valueOf(timers.nanos()) : null;
        boolean waits = heldBack && objection.waits();
        if (waits && waiting == null) {
            waiting = timers.after(ALERT_AFTER, () -> {
                waitedLong = waiting != null;
                updateAlert();
            });
        } else if (!waits && waiting != null) {
            waiting.run();
            waiting = null;
            waitedLong = false;
        }
        if (!waits || waitedLong) {
            updateAlert();
        }
    }

    /** After an attempt that ended without a result; else each look at the files would begin another. */
    final void postponeRetry() {
        failedAtNanos = failedAtNanos == null ? null : Long.valueOf(timers.nanos());
    }

    final boolean retryIsDue() {
        return failedAtNanos != null && timers.nanos() - failedAtNanos >= RETRY_AFTER.toNanos();
    }

    /** Whether its files have no mistakes, and an edit of the other part may let them go into force. */
    final boolean isHeldBack() {
        return heldBack;
    }
}
