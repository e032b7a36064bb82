package io.tocsin.platform.clock;

import java.time.Duration;
import java.time.Instant;

/** A token bucket that begins full and is refilled evenly. Not thread-safe. */
public final class TokenBucket {
    private final int capacity;
    private final double perMilli;
    private double tokens;
    private Instant filledAt;

    /** With this many new tokens in this time. */
    public TokenBucket(int capacity, double refill, Duration per) {
        this.capacity = capacity;
        perMilli = refill / per.toMillis();
        tokens = capacity;
    }

    /** The most tokens that it holds. */
    public int capacity() {
        return capacity;
    }

    /** A token was not needed. */
    public void giveBack() {
        tokens = Math.min(capacity, tokens + 1);
    }

    /** How many tokens can be taken now. */
    public int room(Instant now) {
        fill(now);
        return (int) (tokens + 1e-9);
    }

    /** When the next token can be taken; now if one can. */
    public Instant nextStartAt(Instant now) {
        return room(now) > 0 ? now : now.plusMillis((long) Math.ceil((1 - tokens) / perMilli));
    }

    /** Takes a token, also one that is not there yet. */
    public void take(Instant now) {
        fill(now);
        tokens--;
    }

    private void fill(Instant now) {
        if (filledAt == null || now.isBefore(filledAt)) {
            filledAt = now; // the clock was set back: nothing is refilled for that step
        }
        double millis = Duration.between(filledAt, now).toNanos() / 1e6;
        tokens = Math.min(capacity, tokens + millis * perMilli);
        filledAt = now;
    }
}
