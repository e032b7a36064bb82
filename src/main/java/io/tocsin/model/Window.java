package io.tocsin.model;

import java.util.Map;

/**
 * One series over a period. It is a fact while a rule names it and the period has a reading, so a gap never counts as zero.
 *
 * @param key the key of the series
 * @param node the node of the series; null if it has none
 * @param subject the subject of an alert about the series
 * @param metric the metric, such as {@code restarts_total} or {@link Statistics#HEALTH_CHECK}
 * @param where the label matchers as the rule writes them; empty for none
 * @param over the period as the rule writes it, such as {@code 1h}
 * @param labels the labels of the series
 * @param value the newest value
 * @param previous the value before the newest; NaN if there was none
 * @param count the number of readings, at least 1
 * @param sum the sum of their values
 * @param minimum the smallest value
 * @param maximum the largest value
 * @param increase how much the counter grew, across its resets; 0 for health checks
 * @param changes how many readings had another value than the one before
 * @param failures how many results of a health check were no pass; 0 for other metrics
 * @param coverage the share of the period that readings cover, from 0 to 1
 * @param fresh whether the newest reading is within its time to live
 */
public record Window(
        String key,
        String node,
        String subject,
        String metric,
        String where,
        String over,
        Map<String, String> labels,
        double value,
        double previous,
        int count,
        double sum,
        double minimum,
        double maximum,
        double increase,
        int changes,
        int failures,
        double coverage,
        boolean fresh)
        implements Statistics {
    /** Copies the labels. */
    public Window {
        labels = Map.copyOf(labels);
    }

    /** The mean of the values. Rounding never takes it beyond the smallest or the largest. */
    public double mean() {
        return Math.max(minimum, Math.min(maximum, sum / count));
    }

    /** The increase divided by the seconds of the whole period, as {@code rate()} is in PromQL. */
    public double rate() {
        return increase * 1000 / Finding.parsed(over).toMillis();
    }

    /** The failures divided by the count, from 0 to 1. */
    public double failureShare() {
        return failures / (double) count;
    }

    /** Its main figures in one line, for people. */
    @Override
    public String toString() {
        return "window of " + subject + " over " + over + ": " + Text.counted(count, "reading") + ", "
                + (metric.equals(HEALTH_CHECK)
                        ? failures + " failed"
                        : "mean " + Text.number(mean()) + ", increase " + Text.number(increase))
                + ", coverage " + Text.number(coverage);
    }
}
