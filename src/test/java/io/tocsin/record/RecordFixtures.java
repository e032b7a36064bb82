package io.tocsin.record;

import io.tocsin.model.Topology;
import io.tocsin.oncall.OnCallSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates values of this package with defaults for what most tests leave open. */
public final class RecordFixtures {
    private RecordFixtures() {}

    /** With the time zone UTC, without transient nodes, for rules that route to receivers only. */
    public static RecordingHeader recordingHeader(
            Instant recording,
            int number,
            String ruleHash,
            Duration defaultTtl,
            Duration staleAfter,
            int maxSeries,
            Duration timingWindow,
            Set<String> receivers,
            Map<String, Topology> topologies) {
        return new RecordingHeader(
                recording,
                number,
                ruleHash,
                defaultTtl,
                staleAfter,
                maxSeries,
                timingWindow,
                receivers,
                topologies,
                ZoneOffset.UTC,
                List.of(),
                OnCallSettings.NONE);
    }
}
