package io.tocsin.collect.scrape;

import io.tocsin.platform.clock.TimerClock;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Decides when the scrapes that this member skips are worth an alert: once it has kept skipping some for a minute, which a start or
 * a failover does not cause. The alert ends two minutes after the skipping has. Confined to one context.
 */
final class OverloadAlert {
    private static final String PROBLEM =
            "Tocsin is overloaded. Skipped scrapes can delay alerts, so check its CPU, memory and database";

    private static final long HOLD_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long QUIET_NANOS = Duration.ofMinutes(2).toNanos();
    private static final int FEWEST_SKIPS = 3;

    /** Skipping has ended when there was none for so many intervals of the skipped targets. */
    private static final int GAP_INTERVALS = 3;

    private final TimerClock clock;
    private final Consumer<String> problem;
    private long beganNanos;
    private long endsNanos;
    private long skips;
    private boolean raised;

    /** @param problem takes the text of the alert, or null if there is none; also repeatedly */
    OverloadAlert(TimerClock clock, Consumer<String> problem) {
        this.clock = clock;
        this.problem = problem;
        this.endsNanos = clock.nanos();
    }

    /** Notes that Tocsin, and not the target, was too slow for a scrape of a job with this interval. */
    void skipped(Duration interval) {
        long now = clock.nanos();
        if (now >= endsNanos) {
            beganNanos = now;
            skips = 0;
        }
        skips++;
        endsNanos = Math.max(endsNanos, now + GAP_INTERVALS * interval.toNanos());
        raised |= skips >= FEWEST_SKIPS && now - beganNanos >= HOLD_NANOS;
    }

    /** Reports the present state; call it every few seconds. */
    void report() {
        raised &= clock.nanos() - endsNanos < QUIET_NANOS;
        problem.accept(raised ? PROBLEM : null);
    }
}
