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

    /** The last second of the year 9999, which certificates use for "no end", is just below this. */
    private static final double MOST_EPOCH_SECONDS = 3e11;

    /** A wrong clock or time zone explains a timestamp up to so many seconds ahead. */
    private static final double MOST_SECONDS_AHEAD = 86_400;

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

    /**
     * For a value that is a time since 1970: how many seconds before this reading that was. The value may count seconds,
     * milliseconds, microseconds or nanoseconds. Up to a day in the future, its age is 0. A value of 0 or less, or further in the
     * future, does not show that anything has happened, so it is as old as 1970 and exceeds every maximum.
     */
    public double ageSeconds() {
        return Math.max(0, Rules.timeOf(this) - (hasNoAge() ? 0 : epochSeconds()));
    }

    /** The {@link #ageSeconds} for a message: {@code 2 hours 5 minutes}, or {@code an unknown time} for a value such as 0. */
    public String ageText() {
        return Quantities.duration(hasNoAge() ? Double.NaN : ageSeconds());
    }

    /**
     * For a value that is a time since 1970: how many seconds after this reading that is, and negative once it has passed. A value
     * of 0 or less means that there is no such time, and gives NaN, which crosses no limit.
     */
    public double secondsLeft() {
        return value <= 0 ? Double.NaN : epochSeconds() - Rules.timeOf(this);
    }

    private boolean hasNoAge() {
        return value <= 0 || secondsLeft() > MOST_SECONDS_AHEAD;
    }

    private double epochSeconds() {
        double seconds = value;
        for (int finer = 0; finer < 3 && seconds > MOST_EPOCH_SECONDS; finer++) {
            seconds /= 1000;
        }
        return seconds;
    }
}
