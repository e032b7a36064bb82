package io.tocsin.model;

/**
 * One statistic of the latency of an operation.
 *
 * @param head common fields
 * @param operation the operation, such as {@code persistence_write}
 * @param latencyMs the latency in milliseconds
 * @param percentile the statistic
 * @param sampleCount number of samples; null if unknown
 */
public record LatencyMetric(Head head, String operation, double latencyMs, Percentile percentile, Long sampleCount)
        implements Reading {
    /** Its name on the wire. */
    public static final String TYPE = "latency";

    public LatencyMetric {
        head = head.keyed(TYPE, operation, percentile.wire());
    }

    /** Whether users wait for the operation. That is assumed unless it is of a histogram or summary which no mapping lists as {@code foreground}. */
    public boolean awaited() {
        return !head.infoLabels().contains(Head.UNAWAITED);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public LatencyMetric with(Head head) {
        return new LatencyMetric(head, operation, latencyMs, percentile, sampleCount);
    }

    @Override
    public String subject() {
        return SeriesNames.of(node(), operation, head.seriesLabels());
    }

    @Override
    public String metric() {
        return percentile.metric();
    }

    @Override
    public double figure() {
        return latencyMs;
    }
}
