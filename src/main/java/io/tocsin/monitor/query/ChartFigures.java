package io.tocsin.monitor.query;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The figures in the slots of one chart. Many series of an exporter never change, such as sizes and error counters. Those
 * keep their figure once, with a bit for each slot, until another figure arrives.
 */
final class ChartFigures {
    private final int slots;
    private final double first;

    /** The slots that have the first figure; null once there is another. */
    private BitSet filled;

    /** Null as long as all figures are equal. */
    private double[] figures;

    /** Begins with a figure in one slot. */
    ChartFigures(int slots, int slot, double first) {
        this.slots = slots;
        this.first = first;
        this.filled = new BitSet(slots);
        filled.set(slot);
    }

    int slots() {
        return slots;
    }

    /** Sets the figure of a slot; NaN empties it. */
    void set(int slot, double figure) {
        if (figures == null && (Double.isNaN(figure) || Double.compare(figure, first) == 0)) {
            filled.set(slot, !Double.isNaN(figure));
            return;
        }
        if (figures == null) {
            figures = copy();
            filled = null;
        }
        figures[slot] = figure;
    }

    boolean isEmpty(int slot) {
        return figures == null ? !filled.get(slot) : Double.isNaN(figures[slot]);
    }

    /** The figure of each slot; NaN for an empty one. */
    double[] copy() {
        if (figures != null) {
            return figures.clone();
        }
        double[] all = new double[slots];
        Arrays.setAll(all, slot -> filled.get(slot) ? first : Double.NaN);
        return all;
    }
}
