package io.tocsin.model;

import java.util.Map;

/**
 * Any other named value, such as samples of other monitoring systems.
 *
 * @param head common fields
 * @param name the metric, such as {@code jvm_threads}
 * @param value the value, in the unit that the name implies
 * @param counter the samples that the value is the rate of; null if it is not that of a counter which Tocsin has read
 */
public record Metric(Head head, String name, double value, CounterStep counter) implements Reading {
    /** Its name on the wire. */
    public static final String TYPE = "metric";

    public Metric {
        head = head.keyedByLabels(TYPE, name);
    }

    /** A value that is not the rate of a counter which Tocsin has read. */
    public Metric(Head head, String name, double value) {
        this(head, name, value, null);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public Metric with(Head head) {
        return new Metric(head, name, value, counter);
    }

    @Override
    public String subject() {
        Map<String, String> labels = head.seriesLabels();
        return AlertKey.subject(
                SeriesNames.node(node()) + "/" + name + (labels.isEmpty() ? "" : SeriesNames.labels(labels)));
    }

    @Override
    public String metric() {
        return name;
    }

    @Override
    public double figure() {
        return value;
    }
}
