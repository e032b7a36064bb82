package io.tocsin.evaluate;

import java.util.function.BooleanSupplier;

/**
 * Bounds the number of series that all sessions of this process, or all of its collectors, hold together. While memory is low,
 * there are no more than there were then: a new one may follow for each that ends. Thread-safe.
 */
public final class SeriesLimit {
    private final SeriesLimit parent;
    private final int max;
    private final BooleanSupplier memoryLow;
    private int held;

    /** The most at present. */
    private int most;

    private boolean released;

    /** At most so many series. */
    public SeriesLimit(int max) {
        this(max, () -> false);
    }

    /** At most so many series, and no new ones while memory is low. */
    public SeriesLimit(int max, BooleanSupplier memoryLow) {
        this(null, max, memoryLow);
    }

    private SeriesLimit(SeriesLimit parent, int max, BooleanSupplier memoryLow) {
        this.parent = parent;
        this.max = max;
        this.memoryLow = memoryLow;
        this.most = max;
    }

    /** The same limit for some of the sessions, whose series can be released together. */
    public SeriesLimit share() {
        return new SeriesLimit(this, max, () -> false);
    }

    /** Releases, once and for all, what a {@link #share} holds: for sessions whose thread cannot do so any more. */
    public synchronized void releaseAll() {
        released = true;
        parent.release(held);
    }

    /** Takes the place of one series; false if there is none left. */
    public synchronized boolean acquire() {
        if (parent != null && !released ? !parent.acquire() : held >= mostNow()) {
            return false;
        }
        held++;
        return true;
    }

    /** How many places are taken. */
    public synchronized int held() {
        return held;
    }

    /** Whether there are as many series as may ever be; if not, only memory keeps new ones out. */
    public synchronized boolean isReached() {
        return held >= max;
    }

    private int mostNow() {
        if (!memoryLow.getAsBoolean()) {
            most = max;
        } else if (most == max) {
            most = Math.min(max, held);
        }
        return most;
    }

    /** Gives the places of some series back. */
    public synchronized void release(int series) {
        held -= series;
        if (parent != null && !released) {
            parent.release(series);
        }
    }
}
