package io.tocsin.collect.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Budget;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** The groups of all series of this process, with a bound for the number of series in them. Thread-safe. */
final class GroupRegistry {
    /** Groups without a sample for so long are forgotten; a later sample begins them anew. */
    private static final long FORGOTTEN_AFTER = Duration.ofHours(1).toMillis();

    /** The part of the limit below which series that were refused are tried again. */
    private static final double ROOM_BELOW = 0.9;

    private static final int MEMBER_BYTES = 100;

    private final Map<Object, SeriesGroup> groups = new ConcurrentHashMap<>();
    private final AtomicInteger series = new AtomicInteger();
    private final AtomicLong nextSweep = new AtomicLong();
    private final int max;
    private final Budget budget;
    private final Counter refused;

    /** Whether a series was refused since there was last room for others. */
    private volatile boolean full;

    /** At most so many series, and no more than the budget has room for. */
    GroupRegistry(int max, Budget budget, MeterRegistry registry) {
        this.max = max;
        this.budget = budget;
        this.refused = registry.counter("tocsin_collect_dropped_total", "source", "metrics", "reason", "max_series");
    }

    SeriesGroup group(Object key, Function<Object, SeriesGroup> create) {
        return groups.computeIfAbsent(key, create);
    }

    /** The group that has the series of a key at present; null if there are none. */
    SeriesGroup find(Object key) {
        return groups.get(key);
    }

    /** Takes the place of one more series in a group; false if there is none left. */
    boolean acquire(SeriesGroup group) {
        if (series.incrementAndGet() > max || !budget.take(MEMBER_BYTES)) {
            series.decrementAndGet();
            full = true;
            refused.increment();
            return false;
        }
        groups.putIfAbsent(group.key, group);
        return true;
    }

    /** Gives the place of a series back. */
    void release(SeriesGroup group, boolean last) {
        series.decrementAndGet();
        budget.add(-MEMBER_BYTES);
        forget(group, last);
    }

    /** Forgets a group if it is empty. */
    void forget(SeriesGroup group, boolean empty) {
        if (empty) {
            groups.remove(group.key, group);
        }
    }

    /** Forgets all groups. */
    void clear() {
        groups.values().forEach(group -> group.forget(Long.MAX_VALUE));
    }

    /**
     * Forgets, every now and then, the groups that have no samples any more.
     *
     * @return whether there is room again for series that were refused
     */
    boolean sweep(long now) {
        long due = nextSweep.get();
        if (now < due || !nextSweep.compareAndSet(due, now + FORGOTTEN_AFTER / 4)) {
            return false;
        }
        groups.values().forEach(group -> group.forget(now - FORGOTTEN_AFTER));
        if (!full || series.get() >= max * ROOM_BELOW || budget.free(false) < MEMBER_BYTES) {
            return false;
        }
        full = false;
        return true;
    }
}
