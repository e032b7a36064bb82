package io.tocsin.collect.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.sources.HeapBudget;
import io.tocsin.sources.HeapEstimate;
import io.tocsin.sources.HeapShares;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The groups of all series of this process, with a bound for the number of series in them. They have {@link HeapShares} of their own, as
 * they also take series that their protocol has no room to remember. Thread-safe.
 */
final class GroupRegistry {
    /** Groups without a sample for so long are forgotten; a later sample begins them anew. */
    private static final long FORGOTTEN_AFTER = Duration.ofHours(1).toMillis();

    /** The part of the limit below which series that were refused are tried again. */
    private static final double ROOM_BELOW = 0.9;

    private static final int MEMBER_BYTES = 100;

    /** What a group takes beside its labels and members. */
    private static final int GROUP_BYTES = 500;

    /** Computed readings may tell of a full disk, so they get one of so many parts of the reserve. */
    private static final int RESERVE_PARTS = 4;

    private final Map<Object, SeriesGroup> groups = new ConcurrentHashMap<>();
    private final AtomicLong nextSweep = new AtomicLong();
    private final int max;
    private final HeapBudget budget;
    private final Counter refused;

    private final HeapShares shares;
    private int series;

    /** The last group that was refused a series; null if there was room again since. */
    private SeriesGroup full;

    /** At most so many series, and no more than the budget has room for. */
    GroupRegistry(int max, HeapBudget budget, MeterRegistry registry) {
        this.max = max;
        this.budget = budget;
        this.shares = new HeapShares(budget, true);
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
    synchronized boolean acquire(SeriesGroup group, boolean first) {
        if (!hasRoom(group, first, 1)) {
            full = group;
            refused.increment();
            return false;
        }
        series++;
        shares.add(group.name(), group.origin().node(), bytes(group, first));
        groups.putIfAbsent(group.key, group);
        return true;
    }

    /** @param part of the limits */
    private boolean hasRoom(SeriesGroup group, boolean first, double part) {
        long free = budget.free(false);
        long reserve = group instanceof ComputedGroup ? (budget.free(true) - free) / RESERVE_PARTS : 0;
        return series < max * part
                && shares.admit(
                        group.name(), group.origin().node(), bytes(group, first), (long) (part * (free + reserve)));
    }

    private static long bytes(SeriesGroup group, boolean only) {
        return MEMBER_BYTES
                + (only ? GROUP_BYTES + HeapEstimate.text(group.origin().labels()) : 0);
    }

    /** Gives the place of a series back. */
    synchronized void release(SeriesGroup group, boolean last) {
        series--;
        shares.add(group.name(), group.origin().node(), -bytes(group, last));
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
        return hasRoomAgain();
    }

    private synchronized boolean hasRoomAgain() {
        if (full == null || !hasRoom(full, true, ROOM_BELOW)) {
            return false;
        }
        full = null;
        return true;
    }
}
