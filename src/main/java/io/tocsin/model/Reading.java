package io.tocsin.model;

/**
 * Telemetry that belongs to a series. The newest reading of each series is a fact that rules match; it remains one,
 * with {@link #fresh} false, after its time to live.
 */
public sealed interface Reading extends Telemetry
        permits ComponentHealth,
                ClusterHealth,
                HealthCheck,
                ThroughputMetric,
                LatencyMetric,
                ResourceUsage,
                Metric,
                MetricAlert,
                PerformanceAnalysis,
                ExternalAlert {

    /** The same reading with another head. */
    Reading with(Head head);

    /** The subject of an alert about this reading: the node and what distinguishes its series. */
    String subject();

    /** The name under which a {@link Trend}, {@link Window} or {@link Total} of this series is requested; null if the reading has no value. */
    default String metric() {
        return null;
    }

    /** The value of this reading; NaN if it has none. */
    default double figure() {
        return Double.NaN;
    }

    /** The key of the series; equal for readings of the same series. */
    default String key() {
        return head().key();
    }

    /** Its type and name, which series of other nodes and with other labels share: {@code latency write}. */
    default String kind() {
        return SeriesNames.kind(key());
    }

    /** Whether it is within its time to live. */
    default boolean fresh() {
        return head().fresh();
    }

    /** Whether a healthy source no longer reports its series. It is then the last reading, and not fresh. */
    default boolean ended() {
        return !fresh() && head().infoLabels().contains(Head.ENDED);
    }
}
