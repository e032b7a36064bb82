package io.tocsin.model;

/**
 * The trend of one series. Exists only for metrics that some rule requests by {@code metric == "..."}, and only once
 * there are enough readings.
 *
 * <p>Its <em>recent readings</em> are those of the last five minutes or, if these are fewer than ten, the last ten,
 * which may reach back 50 minutes. So a series that reports every five minutes has a trend, one that reports every ten
 * minutes has none.
 *
 * @param key the key of the series
 * @param node the node of the series
 * @param subject the subject of an alert about the series
 * @param metric the metric, such as {@code disk_usage}, {@code latency_p95} or {@code throughput}
 * @param value the newest value
 * @param mean mean of the recent readings
 * @param deviation standard deviation of the recent readings
 * @param slopePerMinute least-squares slope of the recent readings, per minute
 * @param baselineMean mean of the hour before the recent readings
 * @param baselineDeviation standard deviation of that hour
 * @param samples number of recent readings
 * @param warm whether there are ten recent readings, and ten before them that span ten minutes of the baseline; always
 *     true, as the trend is no fact before
 * @param fresh whether the newest reading of the series is fresh
 * @param type the type of the series, such as {@code resource_usage}; a {@code metric} may have the same name as
 *     another type's value but another unit. Null in alerts that an earlier version stored
 */
public record Trend(
        String key,
        String node,
        String subject,
        String metric,
        double value,
        double mean,
        double deviation,
        double slopePerMinute,
        double baselineMean,
        double baselineDeviation,
        int samples,
        boolean warm,
        boolean fresh,
        String type) {}
