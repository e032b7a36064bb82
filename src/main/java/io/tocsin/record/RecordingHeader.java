package io.tocsin.record;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.tocsin.model.Topology;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.service.OnCallJson;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.platform.json.OrEmpty;
import io.tocsin.platform.json.Required;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The header of a recording file: the settings that a monitor needs besides its rules.
 *
 * @param recording when the recording began; the same in all its files
 * @param number the position of the file in the recording, from 1
 * @param ruleHash the rules in force when the recording began
 * @param defaultTtl {@code telemetry.default_ttl}
 * @param staleAfter {@code rules.stale_after}
 * @param maxSeries {@code telemetry.max_series}
 * @param timingWindow {@code telemetry.timing_window}
 * @param receivers the names of the configured receivers
 * @param topologies the configured topologies by cluster
 * @param zone {@code rules.zone}
 * @param transientNodes {@code telemetry.transient_nodes}
 * @param onCall the names that rules can route to beside those of receivers
 */
public record RecordingHeader(
        Instant recording,
        int number,
        String ruleHash,
        Duration defaultTtl,
        Duration staleAfter,
        int maxSeries,
        Duration timingWindow,
        Set<String> receivers,
        Map<String, Topology> topologies,
        ZoneId zone,
        List<TransientNodes> transientNodes,
        OnCallSettings onCall) {
    public RecordingHeader {
        receivers = Set.copyOf(receivers);
        topologies = Map.copyOf(topologies);
        transientNodes = List.copyOf(transientNodes);
    }

    /**
     * Nodes whose silence means that they are gone.
     *
     * @param node a pattern of their names
     * @param labels labels that a reading of the node must have
     * @param after how long a node must be silent
     */
    public record TransientNodes(
            String node,
            Map<String, String> labels,
            @Required @JsonProperty("after_ms") Duration after) {
        public TransientNodes {
            labels = Map.copyOf(labels);
        }
    }

    /** The header of the next file. */
    RecordingHeader next() {
        return new RecordingHeader(
                recording,
                number + 1,
                ruleHash,
                defaultTtl,
                staleAfter,
                maxSeries,
                timingWindow,
                receivers,
                topologies,
                zone,
                transientNodes,
                onCall);
    }

    /** The same with other topologies. */
    public RecordingHeader with(Map<String, Topology> others) {
        return new RecordingHeader(
                recording,
                number,
                ruleHash,
                defaultTtl,
                staleAfter,
                maxSeries,
                timingWindow,
                receivers,
                others,
                zone,
                transientNodes,
                onCall);
    }

    String write() {
        return JsonBinder.encode(new Json(
                recording,
                number,
                ruleHash,
                defaultTtl,
                staleAfter,
                maxSeries,
                timingWindow,
                receivers,
                List.copyOf(topologies.values()),
                zone,
                transientNodes,
                OnCallJson.of(onCall)));
    }

    static RecordingHeader read(String text) {
        return JsonBinder.decode(text, Json.class).header();
    }

    /** The header in a file. That of an earlier release may lack the timing window, and all after the clusters. */
    private record Json(
            @Required Instant recording,
            @Required int number,
            String ruleHash,
            @Required @JsonProperty("default_ttl_ms") Duration defaultTtl,
            @Required @JsonProperty("stale_after_ms") Duration staleAfter,
            @Required int maxSeries,
            @JsonProperty("timing_window_ms") Duration timingWindow,
            Set<String> receivers,
            List<Topology> clusters,
            ZoneId zone,
            @OrEmpty List<TransientNodes> transientNodes,
            OnCallJson oncall) {
        RecordingHeader header() {
            return new RecordingHeader(
                    recording,
                    number,
                    ruleHash,
                    defaultTtl,
                    staleAfter,
                    maxSeries,
                    Objects.requireNonNullElse(timingWindow, Duration.ofSeconds(10)),
                    receivers,
                    clusters.stream().collect(Collectors.toMap(Topology::cluster, topology -> topology)),
                    Objects.requireNonNullElse(zone, ZoneOffset.UTC),
                    transientNodes,
                    OnCallJson.settings(oncall));
        }
    }
}
