package io.tocsin.monitor.query;

/** Limits how many series of one lane have a chart. */
public final class ChartLimit {
    private static final int MAX_CHARTS = 50_000;
    private static final int BYTES_PER_CHART = 2300;

    private final int max;
    private int used;

    ChartLimit(int max) {
        this.max = max;
    }

    /** The share of one lane in a twentieth of the heap, or in {@value #MAX_CHARTS} charts if that is less. */
    public static ChartLimit ofHeap(long bytes, int lanes) {
        return new ChartLimit((int) Math.min(MAX_CHARTS, bytes / 20 / BYTES_PER_CHART) / lanes);
    }

    /** Reserves room for one chart; returns false if there is none. */
    boolean reserve() {
        if (used == max) {
            return false;
        }
        used++;
        return true;
    }

    void release(int charts) {
        used -= charts;
    }
}
