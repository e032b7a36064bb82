package io.tocsin.evaluate;

import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.util.Arrays;
import java.util.Objects;

/**
 * The trend of one series: sums over ten-second buckets of the last five minutes, and over five-minute buckets of the hour
 * before, which is the baseline. Adding a value costs a few additions; the buckets are scanned only for {@link #figures}.
 *
 * <p>A series with fewer than ten readings in five minutes is judged by its last ten readings instead, as a single outlier among
 * fewer would look like a change. They may reach back {@value #LONGEST_MS} ms, so that a series that reports every five minutes
 * has a trend. The baseline is always the hour before the first of the recent readings.
 */
final class TrendWindow {
    private static final long BUCKET_MS = 10_000;
    private static final int BUCKETS = 30;
    private static final long PAST_BUCKET_MS = BUCKET_MS * BUCKETS;

    /** The baseline, in five-minute buckets. */
    private static final int HOUR = 12;

    private static final int MIN_PAST_BUCKETS = 2;
    private static final int MIN_SAMPLES = 10;
    private static final long LONGEST_MS = 50 * 60_000;

    /** The hour before the longest stretch of recent readings, and the bucket in which both meet. */
    private static final int PAST_BUCKETS = HOUR + (int) (LONGEST_MS / PAST_BUCKET_MS) + 2;

    private final double[] count = new double[BUCKETS];
    private final double[] sum = new double[BUCKETS];
    private final double[] squares = new double[BUCKETS];
    private final double[] minutes = new double[BUCKETS];
    private final double[] minutesSquared = new double[BUCKETS];
    private final double[] products = new double[BUCKETS];
    private final double[] pastCount = new double[PAST_BUCKETS];
    private final double[] pastSum = new double[PAST_BUCKETS];
    private final double[] pastSquares = new double[PAST_BUCKETS];

    /** The last readings one by one, a ring that begins at {@code next}. */
    private final long[] lastAt = new long[MIN_SAMPLES];

    private final double[] lastValue = new double[MIN_SAMPLES];
    private int next;
    private int taken;

    private long start = Long.MIN_VALUE;
    private long latest;
    private long bucket;

    /** The first value. All sums are over differences from it, which keeps them exact for large values. */
    private double origin = Double.NaN;
    /** How far the clock is ahead of all instants in here, as it has jumped; in milliseconds. */
    private long offsetMs;

    /**
     * A trend.
     *
     * @param slope the change in a minute
     * @param samples how many recent readings it is made of
     * @param warm whether there are enough readings, also for the baseline
     */
    record Figures(
            double mean,
            double deviation,
            double slope,
            double baselineMean,
            double baselineDeviation,
            int samples,
            boolean warm) {}

    /**
     * Adds a value.
     *
     * @param receivedAt milliseconds since 1970
     */
    void add(long receivedAt, double value) {
        long at = receivedAt - offsetMs;
        long now = at / BUCKET_MS;
        if (start == Long.MIN_VALUE || now - bucket > (long) BUCKETS * (HOUR + 1)) {
            restart(at, value);
        }
        advance(now);
        latest = at;
        int i = (int) Math.floorMod(now, (long) BUCKETS);
        double x = (at - start) / 60_000.0;
        double v = value - origin;
        count[i]++;
        sum[i] += v;
        squares[i] += v * v;
        minutes[i] += x;
        minutesSquared[i] += x * x;
        products[i] += x * v;
        lastAt[next] = at;
        lastValue[next] = v;
        next = (next + 1) % MIN_SAMPLES;
        taken = Math.min(taken + 1, MIN_SAMPLES);
    }

    /** When the last value was added, milliseconds since 1970. */
    long updatedAt() {
        return latest + offsetMs;
    }

    /** Writes all sums exactly, so that a window that is {@link #read} computes the same figures. */
    void write(BinaryWriter out) {
        out.writeSigned(offsetMs);
        out.writeSigned(start);
        out.writeSigned(latest);
        out.writeSigned(bucket);
        out.writeDouble(origin);
        writeBuckets(out, count, sum, squares, minutes, minutesSquared, products);
        writeBuckets(out, pastCount, pastSum, pastSquares);
        out.writeByte(next);
        out.writeByte(taken);
        for (int i = 0; i < taken; i++) {
            out.writeSigned(latest - lastAt[i]);
            out.writeDouble(lastValue[i]);
        }
    }

    private static void writeBuckets(BinaryWriter out, double[] counts, double[]... sums) {
        for (int i = 0; i < counts.length; i++) {
            out.writeVarint((long) counts[i]);
            for (int j = 0; counts[i] > 0 && j < sums.length; j++) {
                out.writeDouble(sums[j][i]);
            }
        }
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @param shiftMs what to add to its instants
     */
    static TrendWindow read(BinaryReader in, long shiftMs) {
        TrendWindow window = new TrendWindow();
        window.offsetMs = in.readSigned() + shiftMs;
        window.start = in.readSigned();
        window.latest = in.readSigned();
        window.bucket = in.readSigned();
        window.origin = in.readDouble();
        readBuckets(
                in, window.count, window.sum, window.squares, window.minutes, window.minutesSquared, window.products);
        readBuckets(in, window.pastCount, window.pastSum, window.pastSquares);
        window.next = Objects.checkIndex(in.readByte(), MIN_SAMPLES);
        window.taken = in.readByte();
        for (int i = 0; i < window.taken; i++) {
            window.lastAt[i] = window.latest - in.readSigned();
            window.lastValue[i] = in.readDouble();
        }
        return window;
    }

    private static void readBuckets(BinaryReader in, double[] counts, double[]... sums) {
        for (int i = 0; i < counts.length; i++) {
            counts[i] = in.readVarint();
            for (int j = 0; counts[i] > 0 && j < sums.length; j++) {
                sums[j][i] = in.readDouble();
            }
        }
    }

    /** Starts anew, after a gap so long that nothing in the window counts any more. */
    private void restart(long at, double value) {
        Arrays.fill(pastCount, 0);
        Arrays.fill(pastSum, 0);
        Arrays.fill(pastSquares, 0);
        for (int i = 0; i < BUCKETS; i++) {
            clear(i);
        }
        next = 0;
        taken = 0;
        start = at;
        bucket = at / BUCKET_MS;
        origin = value;
    }

    /** Moves the buckets that leave the last five minutes into those of the past. */
    private void advance(long now) {
        while (bucket < now) {
            bucket++;
            int leaving = (int) Math.floorMod(bucket, (long) BUCKETS);
            long leavingTime = (bucket - BUCKETS) * BUCKET_MS;
            int past = (int) Math.floorMod(leavingTime / PAST_BUCKET_MS, (long) PAST_BUCKETS);
            if (Math.floorMod(bucket, (long) BUCKETS) == 0) {
                pastCount[past] = 0;
                pastSum[past] = 0;
                pastSquares[past] = 0;
            }
            pastCount[past] += count[leaving];
            pastSum[past] += sum[leaving];
            pastSquares[past] += squares[leaving];
            clear(leaving);
        }
    }

    private void clear(int i) {
        count[i] = 0;
        sum[i] = 0;
        squares[i] = 0;
        minutes[i] = 0;
        minutesSquared[i] = 0;
        products[i] = 0;
    }

    Figures figures() {
        Sums recent = new Sums();
        recent.n = total(count);
        recent.sum = total(sum);
        recent.squares = total(squares);
        recent.x = total(minutes);
        recent.xx = total(minutesSquared);
        recent.xv = total(products);
        boolean slow = recent.n < MIN_SAMPLES && taken >= MIN_SAMPLES && latest - oldest() <= LONGEST_MS;
        Sums past = new Sums();
        long begin = latest - PAST_BUCKET_MS;
        int covered;
        if (slow) {
            begin = Math.min(begin, oldest());
            recent = new Sums();
            for (int i = 0; i < MIN_SAMPLES; i++) {
                recent.add((lastAt[i] - start) / 60_000.0, lastValue[i]);
            }
            covered = addPast(oldest() / PAST_BUCKET_MS, past);
        } else {
            covered = addPast(Long.MAX_VALUE, past);
        }
        boolean warm = recent.n >= MIN_SAMPLES
                && past.n >= MIN_SAMPLES
                && covered >= MIN_PAST_BUCKETS
                && begin - start >= MIN_PAST_BUCKETS * PAST_BUCKET_MS;
        return new Figures(
                origin + recent.mean(),
                recent.deviation(),
                recent.slope(),
                origin + past.mean(),
                past.deviation(),
                (int) recent.n,
                warm);
    }

    /** When the first of the last ten readings came. */
    private long oldest() {
        return lastAt[next];
    }

    /**
     * Adds up the hour that ends in a past bucket, without the recent readings in it.
     *
     * @return how many buckets have readings
     */
    private int addPast(long last, Sums past) {
        long newest = (bucket - BUCKETS) * BUCKET_MS / PAST_BUCKET_MS;
        boolean sharedWithRecent = last <= newest;
        long end = Math.min(last, newest);
        int covered = 0;
        for (long one = end - HOUR + 1; one <= end; one++) {
            int i = (int) Math.floorMod(one, (long) PAST_BUCKETS);
            double n = pastCount[i];
            past.n += n;
            past.sum += pastSum[i];
            past.squares += pastSquares[i];
            if (sharedWithRecent && one == end) {
                n -= subtractRecent(one, past);
            }
            covered += n > 0 ? 1 : 0;
        }
        return covered;
    }

    /** Subtracts those of the last ten readings that a past bucket has counted; how many they are. */
    private int subtractRecent(long pastBucket, Sums past) {
        int subtracted = 0;
        for (int i = 0; i < MIN_SAMPLES; i++) {
            long slot = lastAt[i] / BUCKET_MS;
            if (slot <= bucket - BUCKETS && slot * BUCKET_MS / PAST_BUCKET_MS == pastBucket) {
                past.n--;
                past.sum -= lastValue[i];
                past.squares -= lastValue[i] * lastValue[i];
                subtracted++;
            }
        }
        return subtracted;
    }

    /** The sums from which mean, deviation and slope follow. */
    private static final class Sums {
        private double n;
        private double sum;
        private double squares;
        private double x;
        private double xx;
        private double xv;

        void add(double minute, double value) {
            n++;
            sum += value;
            squares += value * value;
            x += minute;
            xx += minute * minute;
            xv += minute * value;
        }

        double mean() {
            return n > 0 ? sum / n : 0;
        }

        double deviation() {
            return n < 2 ? 0 : Math.sqrt(Math.max(0, difference(squares, sum * sum / n) / (n - 1)));
        }

        double slope() {
            double spread = n * xx - x * x;
            return spread > 1e-9 ? difference(n * xv, x * sum) / spread : 0;
        }

        /** Zero if two sums differ by no more than their rounding errors, so that equal readings have no slope and no deviation. */
        private double difference(double one, double other) {
            double error = (16 + n / 4) * Math.ulp(one);
            return Math.abs(one - other) < error ? 0 : one - other;
        }
    }

    private static double total(double[] buckets) {
        double total = 0;
        for (double value : buckets) {
            total += value;
        }
        return total;
    }
}
