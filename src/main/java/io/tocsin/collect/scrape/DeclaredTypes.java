package io.tocsin.collect.scrape;

import io.tocsin.collect.metrics.MetricType;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The types that a target declares for its metrics, and that of each sample. */
final class DeclaredTypes {
    private static final List<String> SUFFIXES =
            List.of("", "_bucket", "_count", "_sum", "_total", "_created", "_info", "_gcount", "_gsum");

    /** Empty between scrapes, as only new lines need it. */
    private Map<String, MetricType> types = new HashMap<>();

    /** The names of samples for which no type was declared. */
    private final Set<String> undeclared = new HashSet<>();

    /** Notes a type. Returns whether samples of the metric were given another one. */
    boolean declare(String metric, MetricType type) {
        MetricType former = types.put(metric, type);
        if (former != null || undeclared.isEmpty()) {
            return former != null && former != type;
        }
        boolean known = false;
        for (String suffix : SUFFIXES) {
            known |= undeclared.remove(metric + suffix);
        }
        return known;
    }

    /** Notes a type that an earlier page has declared. */
    void restore(String metric, MetricType type) {
        types.putIfAbsent(metric, type);
    }

    /** Ends a page. Forgets the types, and also the names of samples if there are more of them than series. */
    void release(int series) {
        types = new HashMap<>();
        if (undeclared.size() > series) {
            undeclared.clear();
        }
    }

    /** The type of a sample; null if it tells only when its metric was created. */
    MetricType of(String sample) {
        MetricType own = types.get(sample);
        if (own != null) {
            return own;
        }
        int suffix = Math.max(0, sample.lastIndexOf('_'));
        MetricType type = types.get(sample.substring(0, suffix));
        if (type == null) {
            undeclared.add(sample);
            return MetricType.UNKNOWN;
        }
        boolean distribution = type == MetricType.HISTOGRAM || type == MetricType.SUMMARY;
        return switch (sample.substring(suffix)) {
            case "_created" -> distribution || type == MetricType.COUNTER ? null : MetricType.UNKNOWN;
            case "_bucket", "_count", "_sum" -> distribution ? type : MetricType.GAUGE;
            case "_total" -> type == MetricType.COUNTER ? type : MetricType.UNKNOWN;
            default -> type == MetricType.GAUGE ? type : MetricType.UNKNOWN;
        };
    }
}
