package io.tocsin.evaluate;

import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;

/**
 * The readings of a period, summed up in a ring of buckets of one thirtieth of the period each. A bucket leaves when its end is
 * one period old, so a reading stays for the period and less than one step longer. The size does not depend on the period, and
 * nothing is ever subtracted, so no rounding error stays behind. Instants are milliseconds since 1970.
 */
final class Buckets {
    /** The resolution: so many steps make a period. */
    static final int STEPS = 30;

    /** The steps of a period, and the one that has begun. */
    static final int SLOTS = STEPS + 1;

    /** Covered time is counted in so many parts of a step. */
    private static final int PARTS = 1000;

    private static final int SUM = 0;
    private static final int MINIMUM = 1;
    private static final int MAXIMUM = 2;
    private static final int EVENTS = 3;
    private static final int COLUMNS = 4;

    private final long step;
    private final double[] values = new double[SLOTS * COLUMNS];
    private final int[] counts = new int[SLOTS];
    private final char[] changes = new char[SLOTS];
    private final char[] covered = new char[SLOTS];

    /** The number of the oldest bucket. Bucket n has the readings after (n - 1) steps, up to n steps. */
    private long oldest;

    /**
     * The figures of all buckets.
     *
     * @param events the increase of a counter, or the failures of a health check
     * @param coverage from 0 to 1
     */
    record Figures(
            long count, double sum, double minimum, double maximum, double events, long changes, double coverage) {}

    Buckets(long period, long now) {
        this.step = period / STEPS;
        this.oldest = oldestAt(now);
    }

    private long oldestAt(long now) {
        return Math.floorDiv(now, step) - STEPS + 1;
    }

    long oldest() {
        return oldest;
    }

    /** The number of the bucket of an instant. */
    long numberOf(long at) {
        return -Math.floorDiv(-at, step);
    }

    static int slot(long number) {
        return Math.floorMod(number, SLOTS);
    }

    /** When a bucket leaves the period. */
    long leavesAt(long number) {
        return (number + STEPS) * step;
    }

    /** When the next readings leave the period; {@link Long#MAX_VALUE} if there are none. */
    long nextLeave() {
        for (long number = oldest; number < oldest + SLOTS; number++) {
            if (counts[slot(number)] > 0) {
                return leavesAt(number);
            }
        }
        return Long.MAX_VALUE;
    }

    /** Drops the buckets that have left the period by an instant; returns whether they had an increase, a change or a failure. */
    boolean advance(long now) {
        boolean hadEvents = false;
        long first = oldestAt(now);
        for (long number = oldest; number < Math.min(first, oldest + SLOTS); number++) {
            int slot = slot(number);
            hadEvents |= counts[slot] > 0 && (values[slot * COLUMNS + EVENTS] > 0 || changes[slot] > 0);
            counts[slot] = 0;
        }
        oldest = Math.max(oldest, first);
        return hadEvents;
    }

    /**
     * Adds a reading, unless it is older than the period. It must not be later than the last {@link #advance}.
     *
     * @param coveredSince since when it covers the time; its own instant if it follows a gap
     */
    void add(long at, double value, double events, boolean changed, long coveredSince) {
        long parts = Math.floorDiv(at * PARTS, step) - Math.floorDiv(coveredSince * PARTS, step);
        add(numberOf(at), 1, value, value, value, events, changed ? 1 : 0, parts);
    }

    private void add(
            long number,
            int count,
            double sum,
            double minimum,
            double maximum,
            double events,
            int changed,
            long parts) {
        if (number < oldest || number >= oldest + SLOTS) {
            return;
        }
        int slot = slot(number);
        int row = slot * COLUMNS;
        if (counts[slot] == 0) {
            values[row + SUM] = 0;
            values[row + MINIMUM] = minimum;
            values[row + MAXIMUM] = maximum;
            values[row + EVENTS] = 0;
            changes[slot] = 0;
            covered[slot] = 0;
        }
        // beyond two billion readings in a step, the mean is that of the first ones
        if (counts[slot] <= Integer.MAX_VALUE - count) {
            counts[slot] += count;
            values[row + SUM] += sum;
        }
        values[row + MINIMUM] = Math.min(values[row + MINIMUM], minimum);
        values[row + MAXIMUM] = Math.max(values[row + MAXIMUM], maximum);
        values[row + EVENTS] += events;
        changes[slot] = (char) Math.min(Character.MAX_VALUE, changes[slot] + changed);
        covered[slot] = (char) Math.min(STEPS * PARTS, covered[slot] + parts);
    }

    Figures figures() {
        long count = 0;
        long changed = 0;
        long parts = 0;
        double sum = 0;
        double events = 0;
        double minimum = Double.POSITIVE_INFINITY;
        double maximum = Double.NEGATIVE_INFINITY;
        for (int slot = 0, row = 0; slot < SLOTS; slot++, row += COLUMNS) {
            if (counts[slot] > 0) {
                count += counts[slot];
                changed += changes[slot];
                parts += covered[slot];
                sum += values[row + SUM];
                events += values[row + EVENTS];
                minimum = Math.min(minimum, values[row + MINIMUM]);
                maximum = Math.max(maximum, values[row + MAXIMUM]);
            }
        }
        return new Figures(
                count, sum, minimum, maximum, events, changed, Math.min(1, parts / (double) (STEPS * PARTS)));
    }

    /**
     * The same readings in the buckets of another period, or by a clock that has jumped. Of another period, only those buckets are
     * taken that lie wholly within the new one, so that nothing older counts.
     *
     * @param newest the instant of the newest reading, by the former clock
     * @param shift how far the clock has jumped
     */
    Buckets resampled(long period, long now, long newest, long shift) {
        Buckets other = new Buckets(period, now);
        for (long number = oldest; number < oldest + SLOTS; number++) {
            int slot = slot(number);
            int row = slot * COLUMNS;
            if (counts[slot] > 0 && (other.step == step || (number - 1) * step + shift >= now - period)) {
                other.add(
                        other.numberOf(Math.min(now, Math.min(number * step, newest) + shift)),
                        counts[slot],
                        values[row + SUM],
                        values[row + MINIMUM],
                        values[row + MAXIMUM],
                        values[row + EVENTS],
                        changes[slot],
                        covered[slot] * step / other.step);
            }
        }
        return other;
    }

    /**
     * Estimates when its increases grew, by going back from the newest reading through the time that each bucket covers.
     *
     * @param interval the time between two readings of a series, in milliseconds
     * @param severalSeries whether the readings of other series lie between those two
     * @return null if nothing grew
     */
    SteadyIncrease spread(long period, long newest, long interval, boolean severalSeries) {
        SteadyIncrease spread = null;
        long at = newest;
        for (long number = oldest + STEPS; number >= oldest; number--) {
            int slot = slot(number);
            if (counts[slot] > 0) {
                at = Math.max((number - 1) * step + 1, Math.min(number * step, at));
                long took = covered[slot] * step / PARTS;
                double increase = values[slot * COLUMNS + EVENTS];
                if (increase != 0) {
                    spread = spread == null ? new SteadyIncrease(period, oldest) : spread;
                    spread.add(at, severalSeries || took == 0 ? Math.max(took, interval) : took, increase);
                }
                at -= took;
            }
        }
        return spread;
    }

    void write(BinaryWriter out) {
        out.writeSigned(oldest);
        for (long number = oldest; number < oldest + SLOTS; number++) {
            int slot = slot(number);
            out.writeVarint(counts[slot]);
            if (counts[slot] > 0) {
                for (int column = 0; column < COLUMNS; column++) {
                    out.writeDouble(values[slot * COLUMNS + column]);
                }
                out.writeVarint(changes[slot]);
                out.writeVarint(covered[slot]);
            }
        }
    }

    static Buckets read(BinaryReader in, long period) {
        Buckets read = new Buckets(period, 0);
        read.oldest = in.readSigned();
        for (int i = 0; i < SLOTS; i++) {
            int count = (int) in.readVarint();
            if (count > 0) {
                read.add(
                        read.oldest + i,
                        count,
                        in.readDouble(),
                        in.readDouble(),
                        in.readDouble(),
                        in.readDouble(),
                        (int) in.readVarint(),
                        in.readVarint());
            }
        }
        return read;
    }
}
