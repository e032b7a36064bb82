package io.tocsin.record;

import io.tocsin.model.Topology;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.service.OnCallJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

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
    public record TransientNodes(String node, Map<String, String> labels, Duration after) {
        public TransientNodes {
            labels = Map.copyOf(labels);
        }

        private JsonObject json() {
            JsonObject pairs = new JsonObject();
            labels.forEach(pairs::put);
            return new JsonObject().put("node", node).put("labels", pairs).put("after_ms", after.toMillis());
        }

        private static TransientNodes of(JsonObject json) {
            Map<String, String> labels = new LinkedHashMap<>();
            json.getJsonObject("labels").forEach(label -> labels.put(label.getKey(), (String) label.getValue()));
            return new TransientNodes(json.getString("node"), labels, Duration.ofMillis(json.getLong("after_ms")));
        }
    }

    /** With the time zone UTC, without transient nodes, for rules that route to receivers only. */
    public RecordingHeader(
            Instant recording,
            int number,
            String ruleHash,
            Duration defaultTtl,
            Duration staleAfter,
            int maxSeries,
            Duration timingWindow,
            Set<String> receivers,
            Map<String, Topology> topologies) {
        this(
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
        JsonArray clusters = new JsonArray();
        topologies
                .values()
                .forEach(topology -> clusters.add(new JsonObject()
                        .put("cluster", topology.cluster())
                        .put("nodes", topology.nodes())
                        .put("quorum", topology.quorum())));
        return new JsonObject()
                .put("recording", recording.toString())
                .put("number", number)
                .put("rule_hash", ruleHash)
                .put("default_ttl_ms", defaultTtl.toMillis())
                .put("stale_after_ms", staleAfter.toMillis())
                .put("max_series", maxSeries)
                .put("timing_window_ms", timingWindow.toMillis())
                .put("receivers", new ArrayList<>(new TreeSet<>(receivers)))
                .put("clusters", clusters)
                .put("zone", zone.getId())
                .put(
                        "transient_nodes",
                        new JsonArray(transientNodes.stream()
                                .map(TransientNodes::json)
                                .toList()))
                .put("oncall", OnCallJson.write(onCall))
                .encode();
    }

    static RecordingHeader read(String text) {
        JsonObject json = new JsonObject(text);
        Map<String, Topology> topologies = new LinkedHashMap<>();
        for (Object topology : json.getJsonArray("clusters")) {
            JsonObject cluster = (JsonObject) topology;
            topologies.put(
                    cluster.getString("cluster"),
                    new Topology(
                            cluster.getString("cluster"),
                            names(cluster.getJsonArray("nodes")),
                            cluster.getInteger("quorum")));
        }
        return new RecordingHeader(
                Instant.parse(json.getString("recording")),
                json.getInteger("number"),
                json.getString("rule_hash"),
                Duration.ofMillis(json.getLong("default_ttl_ms")),
                Duration.ofMillis(json.getLong("stale_after_ms")),
                json.getInteger("max_series"),
                Duration.ofMillis(json.getLong("timing_window_ms", 10_000L)),
                Set.copyOf(names(json.getJsonArray("receivers"))),
                topologies,
                json.containsKey("zone") ? ZoneId.of(json.getString("zone")) : ZoneOffset.UTC,
                json.getJsonArray("transient_nodes", new JsonArray()).stream()
                        .map(one -> TransientNodes.of((JsonObject) one))
                        .toList(),
                OnCallJson.read(json.getJsonObject("oncall")));
    }

    private static List<String> names(JsonArray array) {
        return array.stream().map(String.class::cast).toList();
    }
}
