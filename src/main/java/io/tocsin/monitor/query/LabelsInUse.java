package io.tocsin.monitor.query;

import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.monitor.ClusterMonitor;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the sets of labels that the watched servers, sites and jobs have. Each of them may take another route. */
final class LabelsInUse {
    private LabelsInUse() {}

    /**
     * @param names the labels that matter, among which {@code cluster} may be
     * @param jobs the labels of each configured job, with {@code cluster} and {@code node}
     */
    static JsonArray of(Collection<ClusterMonitor> monitors, JsonArray names, JsonArray jobs) {
        JsonArray all = new JsonArray();
        for (ClusterMonitor monitor : monitors) {
            Map<Map<String, Object>, Integer> counts = new HashMap<>();
            Stream.concat(
                            watchedNodes(monitor).stream()
                                    .map(node -> JsonObject.of("cluster", monitor.cluster(), "node", node)),
                            jobs.stream()
                                    .map(JsonObject.class::cast)
                                    .filter(job -> monitor.cluster().equals(job.getString("cluster"))))
                    .flatMap(own -> withThoseOfItsNode(own, monitor))
                    .forEach(labels -> {
                        labels.keySet().removeIf(name -> !names.contains(name));
                        counts.merge(labels, 1, Integer::sum);
                    });
            JsonArray sets = new JsonArray();
            counts.forEach(
                    (labels, count) -> sets.add(JsonObject.of("labels", new JsonObject(labels), "count", count)));
            all.add(JsonObject.of("cluster", monitor.cluster(), "sets", sets));
        }
        return all;
    }

    /** One set for each on which the sources of the node disagree. */
    private static Stream<Map<String, Object>> withThoseOfItsNode(JsonObject own, ClusterMonitor monitor) {
        List<Map<String, String>> sets = monitor.session().sources().labels().of(own.getString("node"));
        return (sets == null || sets.isEmpty() ? Stream.of(Map.<String, String>of()) : sets.stream()).map(ofNode -> {
            Map<String, Object> labels = new HashMap<>(ofNode);
            labels.putAll(own.getMap());
            return labels;
        });
    }

    private static Set<String> watchedNodes(ClusterMonitor monitor) {
        Set<String> nodes = new HashSet<>();

        monitor.session().lookup().eachRead(reading -> {
            if (reading.node() != null && !isAboutTocsin(reading)) {
                nodes.add(reading.node());
            }
        });
        return nodes;
    }

    /** Tocsin reports on its collectors and receivers as if they ran on its host. */
    private static boolean isAboutTocsin(Reading reading) {
        String name = reading instanceof ComponentHealth part
                ? part.component()
                : reading instanceof HealthCheck check ? check.checkName() : "";
        return name.startsWith("collector:") || name.startsWith(HealthCheck.RECEIVER);
    }
}
