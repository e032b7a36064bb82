package io.tocsin.collect.push;

import com.google.protobuf.CodedInputStream;
import io.tocsin.collect.RequestBudget;
import java.io.IOException;
import java.util.Arrays;

/**
 * A native histogram of Prometheus, read as one whose bounds stay the same: those of {@link ExponentialBuckets}, or its own
 * custom ones.
 */
final class NativeHistogram {
    /** The schema of histograms with custom bounds. */
    private static final int CUSTOM = -53;

    /** Prometheus writes a few hundred at most. */
    private static final int MOST_SPANS = 10_000;

    /** Counts as differences to the bucket before, or as they are. */
    private static final class Side {
        /** Pairs of a distance to the bucket before and a number of buckets. */
        private int[] spans = new int[0];

        private double[] counts = new double[0];
        private boolean differences;

        private interface Bucket {
            void add(int index, long count);
        }

        private void each(Bucket bucket) {
            int index = 0;
            int next = 0;
            double count = 0;
            for (int i = 0; i + 1 < spans.length; i += 2) {
                index += spans[i];
                for (int left = spans[i + 1]; left > 0 && next < counts.length; left--) {
                    count = differences ? count + counts[next] : counts[next];
                    bucket.add(index++, Math.round(count));
                    next++;
                }
            }
        }
    }

    private final Side negative = new Side();
    private final Side positive = new Side();
    private int schema;
    private double zeros;
    private double sum;
    private long timestamp;
    private double[] custom = new double[0];

    /** Reads the message at which a stream is. */
    NativeHistogram(CodedInputStream in, RequestBudget budget) throws IOException {
        // a difference of one byte becomes a double, which is copied once
        budget.spend(2L * Double.BYTES * in.getBytesUntilLimit());
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 25 -> sum = in.readDouble();
                case 32 -> schema = in.readSInt32();
                case 48 -> zeros = in.readUInt64();
                case 57 -> zeros = in.readDouble();
                case 66 -> span(negative, in);
                case 74 -> differences(negative, in);
                case 82 -> negative.counts = doubles(in);
                case 90 -> span(positive, in);
                case 98 -> differences(positive, in);
                case 106 -> positive.counts = doubles(in);
                case 120 -> timestamp = in.readInt64();
                case 130 -> custom = doubles(in);
                default -> in.skipField(tag);
            }
        }
    }

    private static void span(Side side, CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        int at = side.spans.length;
        if (at >= 2 * MOST_SPANS) {
            throw new IOException("a native histogram has more than " + MOST_SPANS + " spans");
        }
        side.spans = Arrays.copyOf(side.spans, at + 2);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 8 -> side.spans[at] = in.readSInt32();
                case 16 -> side.spans[at + 1] = in.readUInt32();
                default -> in.skipField(tag);
            }
        }
        in.popLimit(outer);
    }

    private static void differences(Side side, CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        double[] found = new double[in.getBytesUntilLimit()];
        int count = 0;
        while (!in.isAtEnd()) {
            found[count++] = in.readSInt64();
        }
        in.popLimit(outer);
        side.counts = Arrays.copyOf(found, count);
        side.differences = true;
    }

    private static double[] doubles(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        double[] found = new double[in.getBytesUntilLimit() / Double.BYTES];
        for (int i = 0; i < found.length; i++) {
            found[i] = in.readDouble();
        }
        in.popLimit(outer);
        return found;
    }

    /** Adds it to the samples of a request. */
    void addTo(PushedSamples samples, KnownSeries series) {
        if (Double.isNaN(sum) && positive.counts.length == 0) {
            samples.add(series, sum, timestamp);
            return;
        }
        long[] counts;
        if (schema == CUSTOM) {
            counts = new long[custom.length + 1];
            positive.each((index, count) -> counts[Math.max(0, Math.min(index, custom.length))] += count);
            for (int i = 1; i < counts.length; i++) {
                counts[i] += counts[i - 1];
            }
        } else {
            ExponentialBuckets buckets = new ExponentialBuckets();
            buckets.addLowest(Math.round(zeros));
            negative.each((index, count) -> buckets.addLowest(count));
            positive.each((index, count) -> buckets.add(schema, index, count));
            counts = buckets.cumulative();
        }
        samples.addHistogram(
                series, schema == CUSTOM ? custom : ExponentialBuckets.BOUNDS.clone(), counts, sum, timestamp, false);
    }
}
