package io.tocsin.notify.dispatch;

import io.tocsin.notify.ReceiverSettings.DailyLimit;
import io.tocsin.platform.clock.TokenBucket;
import java.time.Duration;
import java.time.Instant;

/**
 * Spreads the daily limit of a service over the day, so that no storm uses it up: a token bucket that holds 40 % of the limit and
 * is refilled with the rest in 24 hours. The less urgent a message is, the more tokens it has to leave. Shared by the receivers
 * of one member; thread-safe.
 */
public final class DailyQuota {
    private static final double BUCKET = 0.4;

    /** A receiver that has sent nothing for this long goes before those that are busy with a storm. */
    static final Duration QUIET = Duration.ofMinutes(30);

    /** How urgent a message is. */
    enum Urgency {
        /** Of no critical alert that waits for an answer. */
        ROUTINE(0.5),
        /** The same, from a quiet receiver. */
        FIRST_ROUTINE(0.2),
        /** Of a critical alert that waits for an answer. */
        CRITICAL(0.15),
        /** The same, from a quiet receiver. */
        FIRST_CRITICAL(0);

        /** The share of the bucket that such a message leaves. */
        private final double reserve;

        Urgency(double reserve) {
            this.reserve = reserve;
        }

        static Urgency of(boolean critical, boolean quiet) {
            return critical ? quiet ? FIRST_CRITICAL : CRITICAL : quiet ? FIRST_ROUTINE : ROUTINE;
        }
    }

    private final DailyLimit limit;
    private final TokenBucket bucket;

    /** With a full bucket. */
    public DailyQuota(DailyLimit limit) {
        this.limit = limit;
        int capacity = (int) (limit.messages() * BUCKET);
        bucket = new TokenBucket(capacity, limit.messages() - capacity, Duration.ofDays(1));
    }

    DailyLimit limit() {
        return limit;
    }

    /** Whether a message may be sent now. */
    synchronized boolean allows(Urgency urgency, Instant now) {
        return bucket.room(now) > (int) (bucket.capacity() * urgency.reserve);
    }

    /** Counts a message if it may be sent now; false if it has to wait. */
    synchronized boolean take(Urgency urgency, Instant now) {
        boolean allowed = allows(urgency, now);
        if (allowed) {
            bucket.take(now);
        }
        return allowed;
    }

    /** A message that was counted was not accepted. */
    synchronized void giveBack() {
        bucket.giveBack();
    }
}
