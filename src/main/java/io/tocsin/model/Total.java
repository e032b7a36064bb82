package io.tocsin.model;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One group of several series, now or over a period. It is a fact while a rule names it and it has a reading to judge by: a
 * fresh one for the present, or any within the period.
 *
 * @param key identifies the group among all totals; {@link #isKey} tells it from the key of a series
 * @param node the node if the total is grouped by {@code node}; else null
 * @param subject the subject of an alert about the group: {@code http_requests_per_second{service=api}}
 * @param metric the metric, such as {@code http_requests_per_second} or {@link Statistics#HEALTH_CHECK}
 * @param where the label matchers as the rule writes them; empty for none
 * @param by the names of the labels that it is grouped by, as the rule writes them; empty for one group of all series
 * @param over the period as the rule writes it; empty for the present
 * @param group the values of those labels, in the order of their names and with commas between them
 * @param labels those labels with their values, without {@code node} and without empty ones
 * @param series how many of its series are fresh
 * @param count the number of values: one for each fresh series, or for each reading of the period
 * @param sum the sum of the values
 * @param mean the mean of the values
 * @param minimum the smallest value
 * @param maximum the largest value
 * @param increase how much the counters grew in the period, across their resets; NaN for the present
 * @param failures how many of the values are health checks that did not pass
 * @param failureShare the failures divided by the count, from 0 to 1
 * @param coverage the share of the period that readings of any of its series cover, from 0 to 1; 1 for the present
 * @param fresh whether any of its series is fresh
 * @param contributors the subjects of the series that add most to it, with what each adds, largest first
 */
public record Total(
        String key,
        String node,
        String subject,
        String metric,
        String where,
        String by,
        String over,
        String group,
        Map<String, String> labels,
        int series,
        long count,
        double sum,
        double mean,
        double minimum,
        double maximum,
        double increase,
        long failures,
        double failureShare,
        double coverage,
        boolean fresh,
        Map<String, Double> contributors)
        implements Statistics {
    /** The key of a series begins with the name of its cluster, which is never empty. */
    private static final String KEY = "|total|";

    /** Copies the maps, and sorts the contributors. */
    public Total {
        labels = Map.copyOf(labels);
        Map<String, Double> sorted = new LinkedHashMap<>();
        contributors.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed().thenComparing(Map.Entry::getKey))
                .forEach(one -> sorted.put(one.getKey(), one.getValue()));
        contributors = Collections.unmodifiableMap(sorted);
    }

    /** The increase divided by the seconds of the whole period, as {@code sum(rate())} is in PromQL; NaN for the present. */
    public double rate() {
        return over.isEmpty()
                ? Double.NaN
                : increase * 1000 / Finding.parsed(over).toMillis();
    }

    /** The key of a group, from the texts of the pattern and the {@link #group}. */
    public static String keyOf(String metric, String where, String by, String over, String group) {
        return KEY
                + SeriesNames.keyPart(metric)
                + '|'
                + SeriesNames.keyPart(where)
                + '|'
                + SeriesNames.keyPart(by)
                + '|'
                + over
                + '|'
                + group;
    }

    /** Whether a key is that of a total and not of a series. */
    public static boolean isKey(String key) {
        return key.startsWith(KEY);
    }

    /** The {@link #group} that has these values of the labels in {@code by}. */
    public static String groupOf(Map<String, String> values) {
        return values.size() == 1 ? values.values().iterator().next() : SeriesNames.values(values);
    }

    /** The {@link #labels} of the group that has these values of the labels in {@code by}. */
    public static Map<String, String> labelsOf(Map<String, String> values) {
        Map<String, String> labels = new HashMap<>(values);
        labels.remove("node");
        labels.values().removeIf(String::isEmpty);
        return Map.copyOf(labels);
    }

    /** The {@link #subject} of a group; the node may be null. */
    public static String subjectOf(String metric, String node, Map<String, String> labels) {
        return AlertKey.subject((node == null ? "" : SeriesNames.node(node) + "/")
                + metric
                + (labels.isEmpty() ? "" : SeriesNames.labels(labels)));
    }

    /** Its main figures and contributors in one line, for people. */
    @Override
    public String toString() {
        String figures = metric.equals(HEALTH_CHECK)
                ? failures + " failed"
                : "sum " + Text.number(sum) + (over.isEmpty() ? "" : ", increase " + Text.number(increase));
        String largest = contributors.entrySet().stream()
                .map(one -> one.getKey() + " " + Text.number(one.getValue()))
                .collect(Collectors.joining(", "));
        return "total of " + subject + (where.isEmpty() ? "" : " where " + where)
                + (over.isEmpty() ? ": " + count + " series" : " over " + over + ": " + Text.counted(count, "reading"))
                + ", " + figures + (largest.isEmpty() ? "" : "; most from " + largest);
    }
}
