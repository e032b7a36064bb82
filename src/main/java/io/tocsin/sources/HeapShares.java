package io.tocsin.sources;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Divides a {@link HeapBudget} by dynamic thresholds, as a switch divides its buffer among its ports. The series of one name, such as a
 * metric or an alert, may hold as much as is still free, and those of one sender three times as much. So one name stops at half of
 * the room and one sender at three quarters, and however many have stopped, a newcomer finds some. Not thread-safe. Meant for Tocsin
 * itself, as any version may change it.
 */
public final class HeapShares {
    private static final int NAMES_OF_A_SENDER = 3;
    private static final int COUNTERS = 256;

    private final HeapBudget budget;
    private final boolean urgent;

    /** A count-min sketch with two rows, so that a flood of names takes no memory here. A name holds no more than either of its counters. */
    private final long[] byName = new long[2 * COUNTERS];

    private final Map<String, Long> bySender = new HashMap<>();

    /** @param urgent whether the reserve counts as free */
    public HeapShares(HeapBudget budget, boolean urgent) {
        this.budget = budget;
        this.urgent = urgent;
    }

    /** The budget that is divided. */
    public HeapBudget budget() {
        return budget;
    }

    /**
     * Whether a name and a sender may hold so many more bytes.
     *
     * @param free no more than these count as free, because another limit is near
     */
    public boolean admit(String name, String sender, long bytes, long free) {
        long left = Math.min(free, budget.free(urgent));
        return Math.min(byName[counter(name, 0)], byName[counter(name, 1)]) + bytes <= left
                && bySender.getOrDefault(sender, 0L) + bytes <= NAMES_OF_A_SENDER * left;
    }

    /** Counts more bytes for a name and a sender, which may be null, or fewer if the number is negative. */
    public void add(String name, String sender, long bytes) {
        byName[counter(name, 0)] += bytes;
        byName[counter(name, 1)] += bytes;
        bySender.merge(sender, bytes, HeapShares::sum);
        budget.add(bytes);
    }

    /** Each row goes by another byte of the name's Fibonacci hash. */
    private static int counter(String name, int row) {
        int hash = Objects.hashCode(name) * 0x9E3779B9;
        return row * COUNTERS + (hash >>> 24 - 8 * row & COUNTERS - 1);
    }

    private static Long sum(Long held, Long more) {
        return held + more == 0 ? null : held + more;
    }
}
