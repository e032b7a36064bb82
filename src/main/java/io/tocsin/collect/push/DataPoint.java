package io.tocsin.collect.push;

import com.google.protobuf.CodedInputStream;
import io.tocsin.collect.RequestBudget;
import java.io.IOException;
import java.util.Arrays;

/**
 * A data point of any kind, filled anew for each one. The numbers of its fields depend on the kind; absent ones are 0. Not
 * thread-safe.
 */
final class DataPoint {
    /** The fields with one of these numbers in each kind of data point. */
    private static final int START = 17;

    private static final int TIME = 25;
    private static final int FOURTH = 33;
    private static final int SUM = 41;

    private final byte[] body;
    private final SeriesKey key;
    private final RequestBudget budget;
    private final ExponentialBuckets exponential = new ExponentialBuckets();

    /** The counts of the exponential buckets that are being read. */
    private long[] found = new long[32];

    long start;
    long time;
    boolean empty;

    /** Whether a {@code NumberDataPoint} has one of its two fields for the value; 0 is written too. */
    boolean hasValue;

    double value;
    double sum;
    double[] bounds = new double[16];
    int boundCount;
    long[] counts = new long[16];
    int countCount;

    /**
     * For one request.
     *
     * @param key takes the encoded attributes of each data point
     */
    DataPoint(byte[] body, SeriesKey key, RequestBudget budget) {
        this.budget = budget;
        this.body = body;
        this.key = key;
    }

    private void clear() {
        start = 0;
        time = 0;
        empty = false;
        hasValue = false;
        value = 0;
        sum = Double.NaN;
        boundCount = 0;
        countCount = 0;
    }

    /** Milliseconds since 1970; 0 if it has no timestamp. */
    long millis() {
        return Long.divideUnsigned(time, 1_000_000);
    }

    /** When its counts began, in milliseconds since 1970; 0 if unknown. */
    long startMillis() {
        return Long.divideUnsigned(start, 1_000_000);
    }

    /** Reads a {@code NumberDataPoint}. */
    void number(CodedInputStream in, int offset) throws IOException {
        clear();
        int at = in.getTotalBytesRead();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case START -> start = in.readFixed64();
                case TIME -> time = in.readFixed64();
                case FOURTH, 49 -> {
                    value = tag == FOURTH ? in.readDouble() : in.readSFixed64();
                    hasValue = true;
                }
                case 58 -> attribute(in, offset, at);
                case 64 -> empty = (in.readRawVarint32() & 1) != 0;
                default -> in.skipField(tag);
            }
            at = in.getTotalBytesRead();
        }
    }

    private void attribute(CodedInputStream in, int offset, int at) throws IOException {
        in.skipRawBytes(in.readRawVarint32());
        key.append(body, offset + at, offset + in.getTotalBytesRead());
    }

    /** Reads a {@code HistogramDataPoint}; its counts are cumulative afterwards. */
    void histogram(CodedInputStream in, int offset) throws IOException {
        clear();
        long all = 0;
        int at = in.getTotalBytesRead();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case START -> start = in.readFixed64();
                case TIME -> time = in.readFixed64();
                case FOURTH -> all = in.readFixed64();
                case SUM -> sum = in.readDouble();
                case 49 -> addCount(in.readFixed64());
                case 50 -> {
                    int outer = in.pushLimit(in.readRawVarint32());
                    while (!in.isAtEnd()) {
                        addCount(in.readFixed64());
                    }
                    in.popLimit(outer);
                }
                case 57 -> addBound(in.readDouble());
                case 58 -> {
                    int outer = in.pushLimit(in.readRawVarint32());
                    while (!in.isAtEnd()) {
                        addBound(in.readDouble());
                    }
                    in.popLimit(outer);
                }
                case 74 -> attribute(in, offset, at);
                case 80 -> empty = (in.readRawVarint32() & 1) != 0;
                default -> in.skipField(tag);
            }
            at = in.getTotalBytesRead();
        }
        if (countCount == 0) {
            addCount(all);
        }
        for (int i = 1; i < countCount; i++) {
            counts[i] += counts[i - 1];
        }
    }

    /** Whether a histogram has a count for each bound and one above them. */
    boolean isConsistent() {
        boolean ascending = true;
        for (int i = 1; i < boundCount; i++) {
            ascending &= bounds[i - 1] < bounds[i];
        }
        return ascending && countCount == boundCount + 1 && counts[0] >= 0 && counts[countCount - 1] >= 0;
    }

    /** Reads an {@code ExponentialHistogramDataPoint} as a histogram with fixed bounds. */
    void exponential(CodedInputStream in, int offset) throws IOException {
        clear();
        exponential.clear();
        int scale = 0;
        int positive = -1;
        int end = 0;
        int at = in.getTotalBytesRead();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 10 -> attribute(in, offset, at);
                case START -> start = in.readFixed64();
                case TIME -> time = in.readFixed64();
                case SUM -> sum = in.readDouble();
                case 48 -> scale = in.readSInt32();
                case 57 -> exponential.addLowest(in.readFixed64());
                case 66 -> {
                    int length = in.readRawVarint32();
                    positive = offset + in.getTotalBytesRead();
                    end = positive + length;
                    in.skipRawBytes(length);
                }
                case 74 -> {
                    int outer = in.pushLimit(in.readRawVarint32());
                    buckets(in, (index, count) -> exponential.addLowest(count));
                    in.popLimit(outer);
                }
                case 80 -> empty = (in.readRawVarint32() & 1) != 0;
                default -> in.skipField(tag);
            }
            at = in.getTotalBytesRead();
        }
        if (positive >= 0) {
            int exact = scale;
            buckets(
                    CodedInputStream.newInstance(body, positive, end - positive),
                    (index, count) -> exponential.add(exact, index + 1, count));
        }
        bounds = ExponentialBuckets.BOUNDS.clone();
        boundCount = bounds.length;
        counts = exponential.cumulative();
        countCount = counts.length;
    }

    private interface Bucket {
        void add(int index, long count);
    }

    private void buckets(CodedInputStream in, Bucket bucket) throws IOException {
        int first = 0;
        int count = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 8 -> first = in.readSInt32();
                case 16 -> {
                    found = count == found.length ? Arrays.copyOf(found, budget.doubled(count, Long.BYTES)) : found;
                    found[count++] = in.readRawVarint64();
                }
                case 18 -> {
                    int outer = in.pushLimit(in.readRawVarint32());
                    while (!in.isAtEnd()) {
                        found = count == found.length ? Arrays.copyOf(found, budget.doubled(count, Long.BYTES)) : found;
                        found[count++] = in.readRawVarint64();
                    }
                    in.popLimit(outer);
                }
                default -> in.skipField(tag);
            }
        }
        for (int i = 0; i < count; i++) {
            bucket.add(first + i, found[i]);
        }
    }

    /** Reads a {@code SummaryDataPoint}: its quantiles are the bounds. */
    void summary(CodedInputStream in, int offset) throws IOException {
        clear();
        int at = in.getTotalBytesRead();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case START -> start = in.readFixed64();
                case TIME -> time = in.readFixed64();
                case FOURTH -> value = in.readFixed64();
                case SUM -> sum = in.readDouble();
                case 50 -> quantile(in);
                case 58 -> attribute(in, offset, at);
                case 64 -> empty = (in.readRawVarint32() & 1) != 0;
                default -> in.skipField(tag);
            }
            at = in.getTotalBytesRead();
        }
    }

    private void quantile(CodedInputStream in) throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        double quantile = 0;
        double found = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case 9 -> quantile = in.readDouble();
                case 17 -> found = in.readDouble();
                default -> in.skipField(tag);
            }
        }
        in.popLimit(outer);
        addBound(quantile);
        addCount(Double.doubleToRawLongBits(found));
    }

    /** The value of a summary's quantile. */
    double quantileValue(int index) {
        return Double.longBitsToDouble(counts[index]);
    }

    private void addCount(long count) {
        if (countCount == counts.length) {
            counts = Arrays.copyOf(counts, budget.doubled(countCount, Long.BYTES));
        }
        counts[countCount++] = count;
    }

    private void addBound(double bound) {
        if (boundCount == bounds.length) {
            bounds = Arrays.copyOf(bounds, budget.doubled(boundCount, Double.BYTES));
        }
        bounds[boundCount++] = bound;
    }
}
