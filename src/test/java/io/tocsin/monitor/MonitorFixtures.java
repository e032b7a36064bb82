package io.tocsin.monitor;

import io.tocsin.record.RecordingSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Creates values of this package with defaults for what most tests leave open. */
public final class MonitorFixtures {
    private MonitorFixtures() {}

    /** All labels distinguish series, and no node is transient. */
    public static TelemetrySettings telemetrySettings(
            Duration defaultTtl, RecordingSettings record, int maxClusters, int maxSeries, Duration timingWindow) {
        return new TelemetrySettings(defaultTtl, record, maxClusters, maxSeries, timingWindow, Set.of(), List.of());
    }
}
