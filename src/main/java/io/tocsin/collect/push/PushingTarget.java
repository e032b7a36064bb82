package io.tocsin.collect.push;

import java.time.Duration;

/** Since when the samples of one target have been arriving. That tells a counter that is new on it from one that is new to Tocsin. */
final class PushingTarget {
    /** A sender spreads the series of a target over several requests, which all arrive within this time. */
    private static final long SPREAD = Duration.ofSeconds(30).toMillis();

    /** After a silence of this length, its series may have been forgotten. */
    private static final long SILENCE = Duration.ofMinutes(10).toMillis();

    private volatile long since;
    private volatile long last;

    /** Takes note of a sample that arrives at an instant, in milliseconds since 1970; returns whether all series of the target were known by then. */
    boolean wasKnownAt(long receivedAt) {
        if (receivedAt != last) {
            since = Math.abs(receivedAt - last) >= SILENCE ? receivedAt : since;
            last = receivedAt;
        }
        return receivedAt - since >= SPREAD;
    }
}
