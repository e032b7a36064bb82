package io.tocsin.collect.push;

import com.google.protobuf.CodedInputStream;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.metrics.MetricType;
import java.io.IOException;
import java.util.Arrays;

/**
 * Decodes one request of Prometheus' remote write, version 1.0 or 2.0. A known series costs one look-up by its encoded
 * labels; no text is decoded. Both versions have the same keys, so that a sender may change between them.
 */
final class WriteRequestDecoder {
    /** Tags: the number of the field times 8, plus 1 for eight bytes, 2 for a length and 0 for a number. */
    private static final int FIELD_1 = 10;

    private static final int FIELD_2 = 18;
    private static final int FIELD_3 = 26;
    private static final int FIELD_4 = 34;
    private static final int FIELD_5 = 42;
    private static final int NUMBER_1 = 8;
    private static final int NUMBER_2 = 16;
    private static final int DOUBLE_1 = 9;

    /** The most bytes of the labels of one series. */
    private static final int MOST_LABEL_BYTES = 1024 * 1024;

    /** The same for all series of a request of version 2.0, which may refer to one long text again and again. */
    private static final long MOST_REFERRED_BYTES = 256L * 1024 * 1024;

    /** By their numbers in version 2.0. The fifth is a gauge histogram, whose buckets may shrink. */
    private static final MetricType[] TYPES = {
        MetricType.UNKNOWN,
        MetricType.COUNTER,
        MetricType.GAUGE,
        MetricType.HISTOGRAM,
        MetricType.GAUGE,
        MetricType.SUMMARY,
        MetricType.GAUGE,
        MetricType.GAUGE
    };

    private final byte[] body;
    private final CodedInputStream in;
    private final SeriesFinder finder;
    private final PushedSamples samples;
    private final SeriesKey key = new SeriesKey();

    private double[] values = new double[16];
    private long[] timestamps = new long[16];
    private int count;

    /** The begin and end of each native histogram of the series. */
    private int[] histograms = new int[16];

    private int histogramCount;
    private long referred;
    private boolean tooLong;

    /** The position of each symbol's length, in version 2.0. */
    private int[] symbols = new int[256];

    private int symbolCount;

    private WriteRequestDecoder(byte[] body, SeriesFinder finder, PushedSamples samples) {
        this.body = body;
        this.in = CodedInputStream.newInstance(body);
        this.finder = finder;
        this.samples = samples;
    }

    /**
     * Decodes a {@code prometheus.WriteRequest}.
     *
     * @throws InvalidMessage if it is none
     */
    static void decode1(byte[] body, SeriesFinder finder, PushedSamples samples) {
        decoding(() -> new WriteRequestDecoder(body, finder, samples).version1());
    }

    /**
     * Decodes an {@code io.prometheus.write.v2.Request}.
     *
     * @throws InvalidMessage if it is none
     */
    static void decode2(byte[] body, SeriesFinder finder, PushedSamples samples) {
        decoding(() -> new WriteRequestDecoder(body, finder, samples).version2());
    }

    private interface Decoding {
        void run() throws IOException;
    }

    private static void decoding(Decoding decoding) {
        try {
            decoding.run();
        } catch (IOException broken) {
            throw new InvalidMessage(
                    "the body is not the protobuf message that its Content-Type names: " + broken.getMessage());
        }
    }

    private void version1() throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == FIELD_1) {
                int outer = in.pushLimit(in.readRawVarint32());
                series1();
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
        }
    }

    private void series1() throws IOException {
        begin();
        int at = in.getTotalBytesRead();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case FIELD_1 -> {
                    in.skipRawBytes(in.readRawVarint32());
                    key.append(body, at, in.getTotalBytesRead());
                }
                case FIELD_2 -> sample();
                case FIELD_4 -> histogram();
                default -> in.skipField(tag);
            }
            at = in.getTotalBytesRead();
        }
        finish(MetricType.UNKNOWN);
    }

    private void version2() throws IOException {
        findSymbols();
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == FIELD_5) {
                int outer = in.pushLimit(in.readRawVarint32());
                series2();
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
        }
    }

    /** Symbols may stand behind the series that refer to them. */
    private void findSymbols() throws IOException {
        CodedInputStream all = CodedInputStream.newInstance(body);
        for (int tag = all.readTag(); tag != 0; tag = all.readTag()) {
            if (tag == FIELD_4) {
                if (symbolCount == symbols.length) {
                    symbols = Arrays.copyOf(symbols, samples.budget().doubled(symbolCount, Integer.BYTES));
                }
                symbols[symbolCount++] = all.getTotalBytesRead();
            }
            all.skipField(tag);
        }
    }

    private void series2() throws IOException {
        begin();
        MetricType type = MetricType.UNKNOWN;
        int name = -1;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case FIELD_1 -> {
                    int outer = in.pushLimit(in.readRawVarint32());
                    while (!in.isAtEnd()) {
                        name = label(name, in.readRawVarint32());
                    }
                    in.popLimit(outer);
                }
                case NUMBER_1 -> name = label(name, in.readRawVarint32());
                case FIELD_2 -> sample();
                case FIELD_3 -> histogram();
                case FIELD_4 -> {
                    in.skipField(tag);
                    samples.addExemplar();
                }
                case FIELD_5 -> type = type();
                default -> in.skipField(tag);
            }
        }
        if (name >= 0) {
            throw new InvalidMessage("labels_refs: expected pairs of names and values, found an odd number");
        }
        finish(type);
    }

    /** Takes a reference; returns it if it is the name of a label whose value follows, else -1. */
    private int label(int name, int reference) {
        if (reference < 0 || reference >= symbolCount) {
            throw new InvalidMessage("labels_refs: expected numbers below " + symbolCount + ", the number of symbols,"
                    + " found " + Integer.toUnsignedString(reference));
        }
        if (name < 0) {
            return reference;
        }
        int nameAt = symbols[name];
        int nameEnd = end(nameAt);
        int valueAt = symbols[reference];
        int valueEnd = end(valueAt);
        int length = nameEnd - nameAt + valueEnd - valueAt;
        referred += length;
        if (referred > MOST_REFERRED_BYTES) {
            throw new InvalidMessage(
                    "labels_refs: expected labels of at most " + MOST_REFERRED_BYTES + " bytes in all");
        }
        if (key.length() + length > MOST_LABEL_BYTES) {
            tooLong = true;
            return -1;
        }
        // a label as version 1.0 writes it
        key.append(FIELD_1);
        key.append(2 + length);
        key.append(FIELD_1);
        key.append(body, nameAt, nameEnd);
        key.append(FIELD_2);
        key.append(body, valueAt, valueEnd);
        return -1;
    }

    /** The end of a text that begins with its length. */
    private int end(int from) {
        int at = from;
        int length = 0;
        int shift = 0;
        do {
            length |= (body[at] & 0x7f) << shift;
            shift += 7;
        } while (body[at++] < 0);
        return at + length;
    }

    private MetricType type() throws IOException {
        int outer = in.pushLimit(in.readRawVarint32());
        int type = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == NUMBER_1) {
                type = in.readRawVarint32();
            } else {
                in.skipField(tag);
            }
        }
        in.popLimit(outer);
        return type >= 0 && type < TYPES.length ? TYPES[type] : MetricType.UNKNOWN;
    }

    private void begin() {
        key.clear();
        count = 0;
        histogramCount = 0;
        tooLong = false;
    }

    private void sample() throws IOException {
        if (count == values.length) {
            values = Arrays.copyOf(values, samples.budget().doubled(count, Double.BYTES + Long.BYTES));
            timestamps = Arrays.copyOf(timestamps, values.length);
        }
        values[count] = 0;
        timestamps[count] = 0;
        int outer = in.pushLimit(in.readRawVarint32());
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (tag) {
                case DOUBLE_1 -> values[count] = in.readDouble();
                case NUMBER_2 -> timestamps[count] = in.readRawVarint64();
                default -> in.skipField(tag);
            }
        }
        in.popLimit(outer);
        count++;
    }

    /** Takes note of a native histogram; the labels of its series may follow. */
    private void histogram() throws IOException {
        if (histogramCount + 2 > histograms.length) {
            histograms = Arrays.copyOf(histograms, samples.budget().doubled(histogramCount, Integer.BYTES));
        }
        int length = in.readRawVarint32();
        histograms[histogramCount++] = in.getTotalBytesRead();
        in.skipRawBytes(length);
        histograms[histogramCount++] = in.getTotalBytesRead();
    }

    private void finish(MetricType type) throws IOException {
        if (count == 0 && histogramCount == 0) {
            return;
        }
        if (tooLong || key.length() > MOST_LABEL_BYTES) {
            for (int i = 0; i < count + histogramCount / 2; i++) {
                samples.refuse("labels: expected at most " + MOST_LABEL_BYTES + " bytes for a series");
            }
            return;
        }
        samples.spendOnLabels(key.length());
        if (count > 0) {
            KnownSeries series = finder.find(key.end(), type);
            for (int i = 0; i < count; i++) {
                samples.add(series, values[i], timestamps[i]);
            }
        }
        if (histogramCount > 0) {
            // an empty label: the key is another one than that of plain samples
            key.append(FIELD_1);
            key.append(0);
            KnownSeries series = finder.find(key.end(), MetricType.WHOLE_HISTOGRAM);
            for (int i = 0; i < histogramCount; i += 2) {
                int from = histograms[i];
                new NativeHistogram(
                                CodedInputStream.newInstance(body, from, histograms[i + 1] - from), samples.budget())
                        .addTo(samples, series);
            }
        }
    }
}
