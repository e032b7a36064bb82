package io.tocsin.evaluate;

import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;

/**
 * The increase of counters over exactly one period, whenever they are sampled. {@link Buckets} count whole readings, and five
 * minutes hold four, five or six readings of a counter that is read once a minute. Here each increase is spread over the time in
 * which it grew, so the period can begin between two samples. That is interpolation: nothing counts that no sample has shown.
 *
 * <p>The ring has the steps of the buckets, and what has left it waits in a tail until the period has moved past it. The start of
 * the period never moves back. Instants are milliseconds since 1970.
 */
final class SteadyIncrease {
    private final long period;
    private final long step;

    /** What grew after {@link #start}, by the slots of the buckets. */
    private final double[] amounts = new double[Buckets.SLOTS];

    private long oldest;

    /** What grew between {@link #start} and the oldest bucket. */
    private double tail;

    private long start = Long.MIN_VALUE;

    /** When the earliest increase began, which may be in the middle of a bucket. */
    private long began = Long.MAX_VALUE;

    /** Whether all increases were whole numbers. The result is then one too. */
    private boolean whole = true;

    /** The last result and what has been added since. */
    private double atMost;

    SteadyIncrease(long period, long oldestBucket) {
        this.period = period;
        this.step = period / Buckets.STEPS;
        this.oldest = oldestBucket;
    }

    /** Adds what a counter grew in the milliseconds before an instant, which must be within the buckets. */
    void add(long at, long took, double increase) {
        long from = at - Math.max(1, took);
        whole &= increase == Math.rint(increase);
        atMost += increase;
        began = Math.min(began, from);
        long first = Math.max(from, start);
        long end = at;
        for (long number = numberOf(at); end > first; number--) {
            long begin = number < oldest ? first : Math.max(first, (number - 1) * step);
            double part = increase * ((end - begin) / (double) (at - from));
            if (number < oldest) {
                tail += part;
            } else {
                amounts[Buckets.slot(number)] += part;
            }
            end = begin;
        }
    }

    private long numberOf(long at) {
        return -Math.floorDiv(-at, step);
    }

    /** Follows the buckets when they have moved on. */
    void advance(long oldestBucket) {
        for (long number = oldest; number < Math.min(oldestBucket, oldest + Buckets.SLOTS); number++) {
            tail += amounts[Buckets.slot(number)];
            amounts[Buckets.slot(number)] = 0;
        }
        oldest = Math.max(oldest, oldestBucket);
    }

    /** The increase of counters that keep growing, in the period that ends when they were last read. */
    double until(long readAt) {
        startAt(readAt - period);
        double sum = tail;
        for (double amount : amounts) {
            sum += amount;
        }
        atMost = whole ? Math.rint(sum) : sum;
        return atMost;
    }

    /**
     * The increase of counters that stand still, show single events or are silent. It is what the buckets have counted, except
     * that it does not jump up when a counter stops growing.
     */
    double atRest(double counted) {
        startAt((oldest - 1) * step);
        atMost = atMost >= 0 && atMost < counted ? atMost : counted;
        return atMost;
    }

    private void startAt(long next) {
        if (next <= start) {
            return;
        }
        tail = remainder(tail, Long.MIN_VALUE, (oldest - 1) * step, next);
        for (long number = oldest; number <= Math.min(numberOf(next), oldest + Buckets.STEPS); number++) {
            int slot = Buckets.slot(number);
            amounts[slot] = remainder(amounts[slot], (number - 1) * step, number * step, next);
        }
        start = next;
    }

    /** What is left of an amount that grew evenly between two instants, when the period starts at a later one than before. */
    private double remainder(double amount, long from, long to, long nextStart) {
        long first = Math.max(from, Math.max(start, began));
        if (nextStart >= to) {
            return 0;
        }
        return nextStart <= first ? amount : amount * ((to - nextStart) / (double) (to - first));
    }

    SteadyIncrease copy() {
        SteadyIncrease copy = new SteadyIncrease(period, oldest);
        System.arraycopy(amounts, 0, copy.amounts, 0, amounts.length);
        copy.tail = tail;
        copy.start = start;
        copy.began = began;
        copy.whole = whole;
        copy.atMost = atMost;
        return copy;
    }

    void write(BinaryWriter out) {
        out.writeSigned(start);
        out.writeSigned(began);
        out.writeByte(whole ? 1 : 0);
        out.writeDouble(atMost);
        out.writeDouble(tail);
        for (double amount : amounts) {
            out.writeDouble(amount);
        }
    }

    /** Reads what {@link #write} wrote when the buckets had this oldest one. */
    static SteadyIncrease read(BinaryReader in, long period, long oldestBucket) {
        SteadyIncrease read = new SteadyIncrease(period, oldestBucket);
        read.start = in.readSigned();
        read.began = in.readSigned();
        read.whole = in.readByte() == 1;
        read.atMost = in.readDouble();
        read.tail = in.readDouble();
        for (int slot = 0; slot < Buckets.SLOTS; slot++) {
            read.amounts[slot] = in.readDouble();
        }
        return read;
    }
}
