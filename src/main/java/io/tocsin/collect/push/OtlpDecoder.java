package io.tocsin.collect.push;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.Text;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/**
 * Decodes one {@code ExportMetricsServiceRequest} of OTLP. A known series costs one look-up by the encoded attributes of its
 * data point. Fields may come in any order, as they do after a conversion from JSON.
 */
final class OtlpDecoder {
    /** The tag of an attribute in a resource. */
    private static final int ATTRIBUTE = 10;

    private static final int DATA_POINTS = 10;
    private static final int TEMPORALITY = 16;
    private static final int MONOTONIC = 24;
    private static final int DELTA = 1;

    /** They are part of the key of each data point. */
    private static final int MOST_NAME_BYTES = 32 * 1024;

    /** The numbers of the fields of a metric. */
    private static final int GAUGE = 5;

    private static final int SUM = 7;
    private static final int HISTOGRAM = 9;
    private static final int EXPONENTIAL = 10;
    private static final int SUMMARY = 11;

    private final byte[] body;
    private final SeriesFinder finder;
    private final ResourceLabels labels;
    private final PushedSamples samples;
    private final SeriesKey key = new SeriesKey();
    private final DataPoint point;

    private Map<String, String> resource;
    private byte[] resourceKey;

    // the metric that is being read
    private String name;
    private String unit;
    private int kind;
    private boolean delta;
    private boolean monotonic;

    private OtlpDecoder(byte[] body, SeriesFinder finder, ResourceLabels labels, PushedSamples samples) {
        this.body = body;
        this.finder = finder;
        this.labels = labels;
        this.samples = samples;
        this.point = new DataPoint(body, key, samples.budget());
    }

    /**
     * Decodes a request.
     *
     * @throws InvalidMessage if it is none
     */
    static void decode(byte[] body, SeriesFinder finder, ResourceLabels labels, PushedSamples samples) {
        try {
            OtlpDecoder decoder = new OtlpDecoder(body, finder, labels, samples);
            decoder.each(0, body.length, 1, decoder::resourceMetrics);
        } catch (IOException broken) {
            throw new InvalidMessage(
                    "the body is not an ExportMetricsServiceRequest of OTLP: " + Text.clean(broken.getMessage()));
        }
    }

    /** Takes a part of the body. */
    private interface Part {
        void take(int from, int to) throws IOException;
    }

    /** Visits the parts of a message that have a field's number. */
    private void each(int from, int to, int field, Part part) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(body, from, to - from);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == field
                    && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int length = in.readRawVarint32();
                int begin = from + in.getTotalBytesRead();
                in.skipRawBytes(length);
                part.take(begin, begin + length);
            } else {
                in.skipField(tag);
            }
        }
    }

    private void resourceMetrics(int from, int to) throws IOException {
        resource = labels.ofResource(Map.of());
        each(from, to, 1, (begin, end) -> resource = labels.ofResource(attributes(begin, end)));
        resourceKey = resource.toString().getBytes(StandardCharsets.UTF_8);
        each(from, to, 2, (begin, end) -> each(begin, end, 2, this::metric));
    }

    private Map<String, String> attributes(int from, int to) throws IOException {
        samples.spendOnLabels(to - from);
        SeriesKey only = new SeriesKey();
        each(from, to, 1, (begin, end) -> {
            only.append(ATTRIBUTE);
            only.append(end - begin);
            only.append(body, begin, end);
        });
        return Attributes.decode(only.toBytes(), 0, only.length());
    }

    private void metric(int from, int to) throws IOException {
        name = "";
        unit = "";
        kind = 0;
        int begin = 0;
        int end = 0;
        CodedInputStream in = CodedInputStream.newInstance(body, from, to - from);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            switch (field) {
                case 1 -> name = in.readStringRequireUtf8();
                case 3 -> unit = in.readStringRequireUtf8();
                case GAUGE, SUM, HISTOGRAM, EXPONENTIAL, SUMMARY -> {
                    kind = field;
                    int length = in.readRawVarint32();
                    begin = from + in.getTotalBytesRead();
                    end = begin + length;
                    in.skipRawBytes(length);
                }
                default -> in.skipField(tag);
            }
        }
        if (kind != 0) {
            data(begin, end);
        }
    }

    private void data(int from, int to) throws IOException {
        delta = false;
        monotonic = false;
        CodedInputStream first = CodedInputStream.newInstance(body, from, to - from);
        for (int tag = first.readTag(); tag != 0; tag = first.readTag()) {
            switch (tag) {
                case TEMPORALITY -> delta = first.readRawVarint32() == DELTA;
                case MONOTONIC -> monotonic = first.readBool();
                default -> first.skipField(tag);
            }
        }
        byte[] metric = (name + '\n' + unit + '\n' + kind + delta + monotonic).getBytes(StandardCharsets.UTF_8);
        if (resourceKey.length + metric.length > MOST_NAME_BYTES) {
            throw new InvalidMessage(
                    "the names of a metric and its resource have more than " + MOST_NAME_BYTES + " bytes");
        }
        CodedInputStream in = CodedInputStream.newInstance(body, from, to - from);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (tag == DATA_POINTS) {
                key.clear();
                // no key of remote write begins like this
                key.append(0);
                key.append(resourceKey.length);
                key.append(resourceKey, 0, resourceKey.length);
                key.append(metric.length);
                key.append(metric, 0, metric.length);
                int outer = in.pushLimit(in.readRawVarint32());
                point(in, from, key.length());
                in.popLimit(outer);
            } else {
                in.skipField(tag);
            }
        }
    }

    private void point(CodedInputStream in, int offset, int attributes) throws IOException {
        switch (kind) {
            case GAUGE, SUM -> {
                point.number(in, offset);
                number(series(attributes, type(), "", null));
            }
            case HISTOGRAM -> {
                point.histogram(in, offset);
                histogram(series(attributes, MetricType.WHOLE_HISTOGRAM, "", null));
            }
            case EXPONENTIAL -> {
                point.exponential(in, offset);
                histogram(series(attributes, MetricType.WHOLE_HISTOGRAM, "", null));
            }
            default -> {
                point.summary(in, offset);
                summary(attributes);
            }
        }
    }

    private MetricType type() {
        return kind == SUM && monotonic ? MetricType.COUNTER : MetricType.GAUGE;
    }

    /**
     * Finds the series of the data point.
     *
     * @param attributes where they begin in the key
     * @param suffix of the name, for one of several series of a data point
     * @param quantile its further label; null if it has none
     */
    private KnownSeries series(int attributes, MetricType type, String suffix, String quantile) {
        int end = key.length();
        samples.spendOnLabels(end);
        return finder.find(key.end(), known -> create(known, attributes, end, type, suffix, quantile));
    }

    private KnownSeries create(byte[] known, int attributes, int end, MetricType type, String suffix, String quantile) {
        try {
            boolean counter = type == MetricType.COUNTER;
            String full = PrometheusNames.metric(name, unit, counter, kind == GAUGE) + suffix;
            Map<String, String> all = labels.ofPoint(resource, Attributes.decode(known, attributes, end));
            if (quantile != null) {
                all.put("quantile", quantile);
            }
            return kind == SUM && delta && !monotonic
                    ? KnownSeries.refused(
                            Text.clean(full)
                                    + ": changes of a value that may fall are not supported, send it with cumulative temporality")
                    : finder.series(full, type, all);
        } catch (IOException broken) {
            return KnownSeries.refused("attributes of " + Text.clean(name) + ": " + Text.clean(broken.getMessage()));
        } catch (InvalidMessage fault) {
            return KnownSeries.refused(fault.getMessage());
        }
    }

    private void number(KnownSeries series) {
        if (!point.hasValue && !point.empty) {
            samples.refuse(Text.clean(Text.cut(name, 100))
                    + ": expected as_double, as_int or the flag for no recorded value, found none");
        } else if (kind == SUM && delta && !point.empty) {
            samples.addIncrease(series, point.value, point.startMillis(), point.millis());
        } else {
            samples.add(series, point.empty ? SampleBatch.END : point.value, point.millis());
        }
    }

    private void histogram(KnownSeries series) {
        if (point.empty) {
            samples.add(series, SampleBatch.END, point.millis());
        } else if (!point.isConsistent()) {
            samples.refuse(Text.clean(name) + ": expected ascending bounds and one count more than those, found "
                    + point.boundCount + " bounds and " + point.countCount + " counts");
        } else {
            samples.addHistogram(
                    series,
                    Arrays.copyOf(point.bounds, point.boundCount),
                    Arrays.copyOf(point.counts, point.countCount),
                    point.sum,
                    point.millis(),
                    delta);
        }
    }

    private void summary(int attributes) {
        int end = key.length();
        for (int i = -2; i < point.boundCount; i++) {
            String suffix = i == -2 ? "_count" : i == -1 ? "_sum" : "";
            String quantile = i < 0 ? null : Double.toString(point.bounds[i]);
            double value = i == -2 ? point.value : i == -1 ? point.sum : point.quantileValue(i);
            key.cut(end);
            samples.spendOnLabels(end);
            byte[] part = (suffix + quantile).getBytes(StandardCharsets.UTF_8);
            key.append(part, 0, part.length);
            KnownSeries series = finder.find(
                    key.end(), known -> create(known, attributes, end, MetricType.SUMMARY, suffix, quantile));
            samples.add(series, point.empty ? SampleBatch.END : value, point.millis());
        }
    }
}
