package io.tocsin.monitor.simulate;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.NodeNames;
import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.sources.NodeSource;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * What a {@link RoutePreview} has to know of a real cluster.
 *
 * @param sources those of the nodes that the question names; if nodes die, those of all, since rules compare the nodes that are down with
 *     those that are not
 * @param open the alerts that are open now about the node of the assumed alert, and so may be its cause
 */
public record ClusterSketch(String cluster, List<NodeSource> sources, List<Alert> open) {
    private static final Duration DEFAULT_TTL = Duration.ofMinutes(1);
    private static final int MOST_OPEN = 50;

    public ClusterSketch {
        sources = List.copyOf(sources);
        open = List.copyOf(open);
    }

    /** The clusters of some sources, without alerts. */
    public static List<ClusterSketch> of(List<NodeSource> sources) {
        List<ClusterSketch> clusters = new ArrayList<>();
        sources.stream()
                .collect(Collectors.groupingBy(NodeSource::cluster, LinkedHashMap::new, Collectors.toList()))
                .forEach((cluster, some) -> clusters.add(new ClusterSketch(cluster, some, List.of())));
        return clusters;
    }

    /** A running cluster; null if it has none of the nodes that a question names. Call it on the monitor's thread. */
    public static ClusterSketch of(ClusterMonitor monitor, AssumedAlert question) {
        SessionView session = monitor.session();
        Set<String> named = new TreeSet<>();
        question.nodes().forEach(name -> named.addAll(meant(name, session)));
        if (named.isEmpty()) {
            return null;
        }
        Map<String, Duration> checked = new HashMap<>();
        Map<String, Duration> heard = new HashMap<>();
        Consumer<Reading> noteTtl = reading -> {
            boolean connects = reading instanceof HealthCheck check && check.observer() != null;
            (connects ? checked : heard)
                    .merge(
                            reading.node(),
                            Objects.requireNonNullElse(reading.head().ttl(), DEFAULT_TTL),
                            BinaryOperator.maxBy(Comparator.naturalOrder()));
        };
        named.forEach(node -> session.lookup().readingsOf(node).forEach(noteTtl));
        Set<String> nodes = named;
        if (!question.dying().isEmpty()) {
            nodes = new TreeSet<>(session.nodes());
            // the others stay healthy for good, so it matters only whether a check connects to them
            session.lookup().eachRead(reading -> {
                if (reading instanceof HealthCheck) {
                    noteTtl.accept(reading);
                }
            });
        }
        List<NodeSource> sources = new ArrayList<>();
        for (String node : nodes) {
            List<Map<String, String>> sets = session.sources().labels().of(node);
            Duration ttl = checked.getOrDefault(node, heard.getOrDefault(node, DEFAULT_TTL));
            for (Map<String, String> labels :
                    sets == null || sets.isEmpty() ? List.of(Map.<String, String>of()) : sets) {
                sources.add(new NodeSource(monitor.cluster(), node, labels, ttl, checked.containsKey(node)));
            }
        }
        String node = question.finding() == null ? null : question.finding().node();
        List<String> about = node == null ? List.of() : meant(node, named);
        List<Alert> open = monitor.openAlerts().stream()
                .filter(alert ->
                        alert.state() != AlertState.PENDING && alert.node() != null && about.contains(alert.node()))
                .limit(MOST_OPEN)
                .toList();
        return new ClusterSketch(monitor.cluster(), sources, open);
    }

    private static List<String> meant(String name, SessionView session) {
        return session.hasReported(name) ? List.of(name) : meant(name, new TreeSet<>(session.nodes()));
    }

    /** The node of that name, or else those whose short or full name it is. */
    private static List<String> meant(String name, Set<String> nodes) {
        return nodes.contains(name)
                ? List.of(name)
                : nodes.stream().filter(node -> NodeNames.areOne(node, name)).toList();
    }

    /**
     * The cluster that a question is about: the one that it names, or the one that has its nodes, or the default one.
     *
     * @throws IllegalArgumentException if a node that is to die is not known, or several clusters have it
     */
    public static ClusterSketch choose(List<ClusterSketch> known, AssumedAlert question) {
        // an alert of another system is in the default cluster unless its labels name another
        String named = question.cluster() == null && question.external() ? Head.DEFAULT_CLUSTER : question.cluster();
        List<ClusterSketch> fitting = known.stream()
                .filter(one -> named == null || one.cluster.equals(named))
                .filter(one -> question.nodes().stream().anyMatch(name -> one.node(name) != null))
                .toList();
        if (fitting.size() > 1 && !question.dying().isEmpty()) {
            throw new IllegalArgumentException("cluster: there is such a node in "
                    + Text.clean(fitting.stream()
                            .map(ClusterSketch::cluster)
                            .sorted()
                            .collect(Collectors.joining(", ")))
                    + "; name one of them with cluster=");
        }
        String otherwise = Objects.requireNonNullElse(named, Head.DEFAULT_CLUSTER);
        ClusterSketch chosen = fitting.stream()
                .filter(one -> fitting.size() == 1 || one.cluster.equals(otherwise))
                .findFirst()
                .orElse(new ClusterSketch(otherwise, List.of(), List.of()));
        for (String name : question.dying()) {
            if (chosen.node(name) == null) {
                Set<String> all = new TreeSet<>();
                known.forEach(one -> all.addAll(one.nodes()));
                throw new UnknownNode(name, all);
            }
        }
        return chosen;
    }

    /** A word of a question that is neither a label nor a known node. */
    public static final class UnknownNode extends IllegalArgumentException {
        private UnknownNode(String word, Set<String> nodes) {
            super("found " + Text.quoted(word, 60)
                    + "; allowed: one name=value such as team=db, or the name of a known node"
                    + DidYouMean.of(word, nodes)
                            .map(near -> " such as " + Text.clean(near))
                            .orElse(""));
        }
    }

    /** The node that a name means; null if there is none or several. */
    String node(String name) {
        List<String> meant = meant(name, nodes());
        return meant.size() == 1 ? meant.get(0) : null;
    }

    private Set<String> nodes() {
        return sources.stream().map(NodeSource::node).collect(Collectors.toSet());
    }

    /** The form in which members send it to each other. */
    public JsonObject json() {
        JsonArray all = new JsonArray();
        sources.forEach(source -> all.add(new JsonObject()
                .put("node", source.node())
                .put("labels", new JsonObject(new HashMap<>(source.labels())))
                .put("ttl_ms", source.ttl().toMillis())
                .put("connects", source.connects())));
        return new JsonObject()
                .put("cluster", cluster)
                .put("sources", all)
                .put("open", new JsonArray(open.stream().map(AlertJson::encode).toList()));
    }

    /** Reads {@link #json}. */
    public static ClusterSketch of(JsonObject json) {
        String cluster = json.getString("cluster");
        List<NodeSource> sources = new ArrayList<>();
        for (Object item : json.getJsonArray("sources")) {
            JsonObject source = (JsonObject) item;
            Map<String, String> labels = new HashMap<>();
            source.getJsonObject("labels").forEach(label -> labels.put(label.getKey(), (String) label.getValue()));
            sources.add(new NodeSource(
                    cluster,
                    source.getString("node"),
                    labels,
                    Duration.ofMillis(source.getLong("ttl_ms")),
                    source.getBoolean("connects")));
        }
        List<Alert> open = json.getJsonArray("open").stream()
                .map(alert -> AlertJson.decode((JsonObject) alert))
                .toList();
        return new ClusterSketch(cluster, sources, open);
    }
}
