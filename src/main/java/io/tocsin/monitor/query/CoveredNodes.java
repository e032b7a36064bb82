package io.tocsin.monitor.query;

import io.tocsin.model.Topology;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.silence.MatcherSet;
import io.tocsin.silence.MatcherSet.Coverage;
import io.tocsin.sources.SeenSource;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the known nodes whose alerts a silence would match, by their names and labels. */
final class CoveredNodes {
    private CoveredNodes() {}

    /**
     * {@code {nodes, node_list: [{cluster, node, all_alerts}]}}: their number, and the first ones of them.
     *
     * @param most the length of the list
     */
    static JsonObject of(Collection<ClusterMonitor> monitors, MatcherSet matchers, int most) {
        JsonArray listed = new JsonArray();
        int count = 0;
        for (ClusterMonitor monitor : monitors) {
            String cluster = monitor.settings().session().cluster();
            for (String node : names(monitor)) {
                Set<Coverage> coverage = coverage(monitor, cluster, node, matchers);
                if (!coverage.equals(Set.of(Coverage.NONE)) && ++count <= most) {
                    listed.add(JsonObject.of(
                            "cluster", cluster, "node", node, "all_alerts", coverage.equals(Set.of(Coverage.ALL))));
                }
            }
        }
        return JsonObject.of("nodes", count, "node_list", listed);
    }

    private static Set<String> names(ClusterMonitor monitor) {
        Set<String> names = new TreeSet<>();
        Topology topology = monitor.settings().session().topology();
        if (topology != null) {
            names.addAll(topology.nodes());
        }
        for (SeenSource source : monitor.session().sources().all()) {
            if (source.node() != null) {
                names.add(source.node());
            }
        }
        return names;
    }

    /** One result for each set of labels, as the sources of a node may disagree. */
    private static Set<Coverage> coverage(ClusterMonitor monitor, String cluster, String node, MatcherSet matchers) {
        List<Map<String, String>> sets = monitor.session().sources().labels().of(node);
        return (sets == null || sets.isEmpty() ? List.of(Map.<String, String>of()) : sets)
                .stream()
                        .map(own -> {
                            Map<String, String> labels = new HashMap<>(own);
                            labels.putIfAbsent("cluster", cluster);
                            labels.putIfAbsent("node", node);
                            Coverage found = matchers.covers(labels);
                            // the cluster of a subject says nothing about the other nodes there
                            labels.remove("cluster");
                            return matchers.requiredLabels().contains("subject")
                                            && matchers.covers(labels) == Coverage.NONE
                                    ? Coverage.NONE
                                    : found;
                        })
                        .collect(Collectors.toSet());
    }
}
