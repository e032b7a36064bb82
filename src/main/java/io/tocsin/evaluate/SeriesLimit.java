package io.tocsin.evaluate;

import io.tocsin.sources.HeapBudget;

/** Bounds the number of series that all sessions of this process hold together, and has the budget for their bytes. Thread-safe. */
public final class SeriesLimit {
    /** Urgent series may exceed the limit by one in so many. */
    private static final int RESERVE_PARTS = 20;

    /** What a place counts as when the room is divided into shares, so that no name takes all places either. */
    private static final int PLACE_BYTES = 1000;

    /** What the reading of a series that no rule reads takes, which is made only when the series is listed. */
    private static final int LISTED_BYTES = 750;

    private final SeriesLimit parent;
    private final int max;
    private final HeapBudget budget;
    private int held;
    private boolean released;

    /** At most so many series, of any size. */
    public SeriesLimit(int max) {
        this(max, HeapBudget.unlimited());
    }

    /** At most so many series, within a budget. */
    public SeriesLimit(int max, HeapBudget budget) {
        this(null, max, budget);
    }

    private SeriesLimit(SeriesLimit parent, int max, HeapBudget budget) {
        this.parent = parent;
        this.max = max;
        this.budget = budget;
    }

    /** The same limit for some of the sessions, whose series can be released together. */
    public SeriesLimit share() {
        return new SeriesLimit(this, max, budget.part());
    }

    /** Releases, once and for all, what a {@link #share} holds: for sessions whose thread cannot do so any more. */
    public synchronized void releaseAll() {
        released = true;
        parent.release(held);
        budget.releaseAll();
    }

    HeapBudget budget() {
        return budget;
    }

    /** Takes the place of one series; false if there is none left. */
    public boolean acquire() {
        return acquire(false);
    }

    synchronized boolean acquire(boolean urgent) {
        if (parent != null && !released ? !parent.acquire(urgent) : left(urgent) <= 0) {
            return false;
        }
        held++;
        return true;
    }

    /** How many places are left. */
    synchronized long left(boolean urgent) {
        return parent != null && !released
                ? parent.left(urgent)
                : (long) max - held + (urgent ? max / RESERVE_PARTS : 0);
    }

    /** The places that are left, counted as bytes. */
    long leftAsBytes(boolean urgent) {
        return left(urgent) * PLACE_BYTES;
    }

    /** Whether it is the places and not the budget that limit the shares at present. */
    public boolean isShorterOfPlaces() {
        return leftAsBytes(false) < budget.free(false);
    }

    /** Whether the budget has room to list all series of the process, as every lane does when a recording file begins. */
    public boolean hasRoomToList() {
        return parent != null ? parent.hasRoomToList() : (long) held() * LISTED_BYTES <= budget.free(false);
    }

    /** How many places are taken. */
    public synchronized int held() {
        return held;
    }

    /** Whether there are as many series as may ever be; if not, only the budget keeps new ones out. */
    public synchronized boolean isReached() {
        return held >= max;
    }

    /** Gives the places of some series back. */
    public synchronized void release(int series) {
        held -= series;
        if (parent != null && !released) {
            parent.release(series);
        }
    }
}
