package io.tocsin.notify.dispatch;

import java.time.Duration;
import java.util.function.DoubleSupplier;

/**
 * The delay before a failed attempt is repeated: about 1, 2, 4 … seconds, at most 5 minutes. Up to half of it is
 * random, so that waiting notifications do not all come back together.
 *
 * @param random numbers from 0 (inclusive) to 1 (exclusive)
 */
public record Backoff(DoubleSupplier random) {
    static final Duration FIRST = Duration.ofSeconds(1);
    static final Duration MOST = Duration.ofMinutes(5);

    /** The delay after this many failed attempts, from 1. */
    public Duration after(int failures) {
        long full = Math.min(MOST.toMillis(), FIRST.toMillis() << Math.min(failures, 20));
        return Duration.ofMillis((long) (full * (0.5 + 0.5 * random.getAsDouble())));
    }

    /** The delay after this many failures in a row of Tocsin's own store: 2, 4, 8 … seconds, at most 30. */
    static Duration ofStore(int failures) {
        return Duration.ofSeconds(Math.min(30, 1L << Math.min(failures, 6)));
    }
}
