package io.tocsin.monitor;

import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.record.RecordingSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Section {@code telemetry} of the configuration.
 *
 * @param defaultTtl how long a reading without a time to live of its own is fresh
 * @param record whether and where incoming telemetry is recorded for replay
 * @param maxClusters the highest number of monitored clusters
 * @param maxSeries the highest number of series in all clusters together
 * @param timingWindow the length of time over which timings are aggregated to throughput and latency
 * @param infoLabels labels that distinguish no series
 * @param transientNodes nodes whose silence means that they are gone
 */
public record TelemetrySettings(
        Duration defaultTtl,
        RecordingSettings record,
        int maxClusters,
        int maxSeries,
        Duration timingWindow,
        Set<String> infoLabels,
        List<TransientNodeSettings> transientNodes) {
    /** The default of {@code timingWindow}. */
    public static final Duration TIMING_WINDOW = Duration.ofSeconds(10);

    public TelemetrySettings {
        infoLabels = Set.copyOf(infoLabels);
        transientNodes = List.copyOf(transientNodes);
    }
}
