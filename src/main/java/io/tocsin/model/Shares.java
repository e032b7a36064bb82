package io.tocsin.model;

import java.util.HashMap;
import java.util.Map;

/**
 * Divides a {@link Budget} by dynamic thresholds, as a switch divides its buffer among its ports. The series of one name, such as a
 * metric or an alert, may hold as much as is still free, and those of one sender three times as much. So one name stops at half of
 * the room and one sender at three quarters, and however many have stopped, a newcomer finds some. Not thread-safe. Meant for Tocsin
 * itself, as any version may change it.
 */
public final class Shares {
    private static final int NAMES_OF_A_SENDER = 3;

    private final Budget budget;
    private final boolean urgent;
    private final Map<String, Long> byName = new HashMap<>();
    private final Map<String, Long> bySender = new HashMap<>();

    /** @param urgent whether the reserve counts as free */
    public Shares(Budget budget, boolean urgent) {
        this.budget = budget;
        this.urgent = urgent;
    }

    /** The budget that is divided. */
    public Budget budget() {
        return budget;
    }

    /**
     * Whether a name and a sender may hold so many more bytes.
     *
     * @param free no more than these count as free, because another limit is near
     */
    public boolean admit(String name, String sender, long bytes, long free) {
        long left = Math.min(free, budget.free(urgent));
        return byName.getOrDefault(name, 0L) + bytes <= left
                && bySender.getOrDefault(sender, 0L) + bytes <= NAMES_OF_A_SENDER * left;
    }

    /** Counts more bytes for a name and a sender, which may be null, or fewer if the number is negative. */
    public void add(String name, String sender, long bytes) {
        byName.merge(name, bytes, Shares::sum);
        bySender.merge(sender, bytes, Shares::sum);
        budget.add(bytes);
    }

    private static Long sum(Long held, Long more) {
        return held + more == 0 ? null : held + more;
    }
}
