package io.tocsin.api.access;

import io.tocsin.model.BoundedMap;
import io.tocsin.platform.clock.TokenBucket;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** A token bucket per key, for a bounded number of keys: a forgotten one has the full burst again. For one thread. */
public final class RateLimiter {
    private static final int MAX_KEYS = 10_000;

    private final int burst;
    private final double perSecond;
    private final Map<String, TokenBucket> buckets = BoundedMap.lastUsed(MAX_KEYS);

    /**
     * An empty limiter.
     *
     * @param burst how many calls are allowed at once
     * @param perSecond how many calls per second are allowed in the long run
     */
    public RateLimiter(int burst, double perSecond) {
        this.burst = burst;
        this.perSecond = perSecond;
    }

    /** Zero if a call is allowed, which then counts; otherwise the time to wait. */
    public Duration acquire(String key, Instant now) {
        TokenBucket bucket = buckets.get(key);
        if (bucket == null) {
            bucket = new TokenBucket(burst, perSecond, Duration.ofSeconds(1));
            buckets.put(key, bucket);
        }
        Duration wait = Duration.between(now, bucket.nextStartAt(now));
        if (wait.isZero()) {
            bucket.take(now);
        }
        return wait;
    }

    /** Returns the last call of a key, which does not count. */
    public void release(String key) {
        TokenBucket bucket = buckets.get(key);
        if (bucket != null) {
            bucket.giveBack();
        }
    }
}
