package io.tocsin.notify.dispatch;

import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverSettings.Rate;
import io.tocsin.platform.clock.TokenBucket;
import java.time.Duration;
import java.time.Instant;

/**
 * Decides how many deliveries to one receiver may start: its rate limit, the pause it asked for, its circuit breaker.
 */
final class DeliveryThrottle {
    /** Notifications that the rate limit allows within this time are sent one by one, not as a digest. */
    private static final Duration SOON = Duration.ofSeconds(10);

    private final long soon;
    private final TokenBucket bucket;
    private final CircuitBreaker breaker = new CircuitBreaker();
    private Instant pausedUntil = Instant.MIN;

    DeliveryThrottle(Rate rate) {
        soon = rate.deliveries() * SOON.toMillis() / rate.per().toMillis();
        // burst and refill together stay close to the rate in any period
        bucket = new TokenBucket(Math.max(1, rate.deliveries() / 10), rate.deliveries(), rate.per());
    }

    /** How many deliveries may start now. */
    int room(Instant now) {
        return now.isBefore(pausedUntil) ? 0 : Math.min(bucket.room(now), breaker.room(now));
    }

    /** Whether this many deliveries take seconds only. */
    boolean clearsSoon(int waiting) {
        return waiting <= soon;
    }

    /** When the next delivery may start; now if it may. */
    Instant nextStartAt(Instant now) {
        Instant at = later(bucket.nextStartAt(now), breaker.nextStartAt(now));
        return later(at, pausedUntil);
    }

    /** Ends the pause of an open circuit; the rate limit and a pause that the receiver asked for still hold. */
    void probeNow(Instant now) {
        breaker.probeNow(now);
    }

    /** A delivery starts. */
    void take(Instant now) {
        bucket.take(now);
        breaker.take();
    }

    /** Updates the limits with a result. True if it opened the circuit. */
    boolean answered(DeliveryResult outcome, Instant now) {
        if (outcome instanceof DeliveryResult.Skip || outcome instanceof DeliveryResult.Unsent) {
            breaker.inconclusive();
            return false;
        }
        if (!(outcome instanceof DeliveryResult.Retry retry) || retry.cause() == DeliveryResult.Retry.Cause.MESSAGE) {
            breaker.answered();
            return false;
        }
        if (retry.after().isPresent()) {
            pausedUntil = later(pausedUntil, now.plus(retry.after().get()));
            breaker.inconclusive();
            return false;
        }
        return breaker.failed(now);
    }

    /** The clock has jumped; pauses last as long as planned. */
    void clockJumped(Duration by) {
        pausedUntil = pausedUntil.equals(Instant.MIN) ? pausedUntil : pausedUntil.plus(by);
        breaker.clockJumped(by);
    }

    /** Whether the circuit is open or half open. */
    boolean open() {
        return breaker.open();
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }
}
