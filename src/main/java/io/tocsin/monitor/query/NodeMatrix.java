package io.tocsin.monitor.query;

import io.tocsin.evaluate.DependencyFacts;
import io.tocsin.evaluate.FactLookup;
import io.tocsin.labels.LabelSets;
import io.tocsin.membership.Membership;
import io.tocsin.model.Alert;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Source;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.sources.SeenSource;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The nodes of a cluster with their labels, usage and components, as JSON. A silent node is unhealthy; otherwise a node has the status
 * that the cluster's health gives it or, if it gives none, that of its worst component.
 */
final class NodeMatrix {
    @Limit("components in an answer of the API")
    private static final int MAX_COMPONENTS = 10_000;

    private static final int MAX_DETAIL = 200;

    private static final class Node {
        private SeenSource source;
        private HealthStatus worst;

        /** Whether it has a fresh reading. Those about receivers do not count, as they outlast a former host of Tocsin by a day. */
        private boolean reports;

        /** Of its failing checks, the first by name. */
        private HealthCheck failing;

        /** Whether nothing but the open alerts of another system name it. */
        private boolean onlyAlerts;

        private final NodeUsage usage = new NodeUsage();
        private final TreeMap<String, ComponentHealth> components = new TreeMap<>();
    }

    private final Map<String, Node> nodes = new HashMap<>();
    private final ClusterHealth health;
    private final Set<String> unhealthy;
    private final Set<String> degraded;
    private int components;

    private NodeMatrix(ClusterHealth health) {
        this.health = health;
        this.unhealthy = health == null ? Set.of() : new HashSet<>(health.unhealthyNodes());
        this.degraded = health == null ? Set.of() : new HashSet<>(health.degradedNodes());
    }

    /** @param only the one node that is wanted; null for all */
    static JsonObject of(ClusterMonitor monitor, String only) {
        NodeMatrix matrix = new NodeMatrix(monitor.session().health());
        Topology topology = monitor.settings().session().topology();
        if (topology != null) {
            topology.nodes().forEach(matrix::node);
        }
        for (SeenSource source : monitor.session().sources().all()) {
            // a sender of alerts is nobody's server, but its silence is a problem, and people may want to forget it
            boolean isWanted = source.silent()
                    || source.node().equals(only)
                    || matrix.nodes.containsKey(source.node())
                    || !monitor.session().sources().onlySendsAlerts(source.node());
            if (source.check() == null && isWanted) {
                matrix.node(source.node()).source = source;
            }
        }
        if (matrix.health != null) {
            // the cluster may list nodes that have never reported here
            matrix.health.unhealthyNodes().forEach(matrix::node);
            matrix.health.degradedNodes().forEach(matrix::node);
        }
        FactLookup facts = monitor.session().lookup();
        facts.eachRead(reading -> matrix.add(reading, facts));
        monitor.registry().openLives().forEach(life -> matrix.add(life.alert()));
        JsonArray nodes = new JsonArray();
        new TreeMap<>(matrix.nodes).forEach((name, node) -> {
            if (only == null || only.equals(name)) {
                JsonObject json = matrix.json(name, node).put("labels", labels(monitor, name));
                addDependencies(json, monitor.session().sources().dependencies(), name);
                if (lacksReadings(node, monitor)) {
                    json.put("no_readings", true);
                }
                Instant silenced = monitor.suppressions().nodeSilencedUntil(name, monitor.now());
                nodes.add(silenced == null ? json : json.put("silenced_until", silenced.toString()));
            }
        });
        return new JsonObject().put("nodes", nodes);
    }

    private static void addDependencies(JsonObject json, DependencyFacts dependencies, String node) {
        List<String> upstream = dependencies.upstreamOf(node);
        List<String> dependents = dependencies.dependentsOf(node);
        if (!upstream.isEmpty() || !dependents.isEmpty()) {
            json.put("depends_on", new JsonArray(upstream)).put("needed_by", new JsonArray(dependents));
        }
    }

    /** The labels on which the sources of a node agree. */
    private static JsonObject labels(ClusterMonitor monitor, String node) {
        List<Map<String, String>> sets = monitor.session().sources().labels().of(node);
        return new JsonObject(new TreeMap<>(sets == null ? Map.of() : LabelSets.agreed(sets)));
    }

    private Node node(String name) {
        return nodes.computeIfAbsent(name, any -> new Node());
    }

    /**
     * Whether nothing current is known of a node, although it is not silent yet. The node {@code tocsin}, which has the receivers' checks
     * of several members, is no host: it has nothing to report between a start and the first delivery.
     */
    private static boolean lacksReadings(Node node, ClusterMonitor monitor) {
        return !node.reports
                && node.source != null
                && !node.source.silent()
                && !node.source.node().equals(Membership.CLUSTER)
                && node.source
                        .lastSeen()
                        .plus(monitor.settings().session().defaultTtl())
                        .isBefore(monitor.now());
    }

    private void add(Reading reading, FactLookup facts) {
        boolean ofReceiver =
                reading instanceof HealthCheck own && own.checkName().startsWith(HealthCheck.RECEIVER);
        if (reading.fresh() && !ofReceiver && nodes.containsKey(reading.node())) {
            nodes.get(reading.node()).reports = true;
        }
        if (reading instanceof ResourceUsage usage && nodes.containsKey(usage.node())) {
            nodes.get(usage.node()).usage.add(usage, facts.trend(usage.key()));
        }
        if (reading instanceof HealthCheck check && nodes.containsKey(check.node()) && CheckResults.fails(check)) {
            Node node = nodes.get(check.node());
            if (node.failing == null || check.checkName().compareTo(node.failing.checkName()) < 0) {
                node.failing = check;
            }
        }
        if (reading instanceof ComponentHealth component && components < MAX_COMPONENTS) {
            components++;
            Node node = node(component.node());
            String ofNode = Source.name(component.node(), "");
            String subject = component.subject();
            // a long subject is shortened, perhaps within the name of the node
            node.components.put(subject.startsWith(ofNode) ? subject.substring(ofNode.length()) : subject, component);
            if (component.fresh() && (node.worst == null || component.status().compareTo(node.worst) > 0)) {
                node.worst = component.status();
            }
        }
    }

    private void add(Alert alert) {
        boolean posted = alert.symptom().sent() != null || alert.symptom().annotations() != null;
        if (posted && alert.node() != null && !nodes.containsKey(alert.node())) {
            node(alert.node()).onlyAlerts = true;
        }
    }

    private JsonObject json(String name, Node node) {
        JsonArray components = new JsonArray();
        node.components.forEach((component, reading) -> components.add(new JsonObject()
                .put("component", component)
                .put("status", reading.status().wire())
                .put("last_seen", reading.receivedAt().toString())
                .put("fresh", reading.fresh())
                .put("check", reading.details().get("check") instanceof String check ? check : null)
                .put("detail", detail(reading))));
        HealthStatus status = status(name, node);
        JsonObject json = new JsonObject()
                .put("node", name)
                .put("status", status == null ? null : status.wire())
                .put("silent", node.source != null && node.source.silent())
                .put(
                        "last_seen",
                        node.source == null ? null : node.source.lastSeen().toString())
                .put("usage", node.usage.json())
                .put("components", components);
        if (node.onlyAlerts) {
            json.put("only_alerts", true);
        }
        if (node.usage.isStale()) {
            json.put("stale_usage", true);
        }
        return node.failing == null ? json : json.put("failing_check", CheckResults.failure(node.failing));
    }

    private HealthStatus status(String name, Node node) {
        if (unhealthy.contains(name) || node.source != null && node.source.silent()) {
            return HealthStatus.UNHEALTHY;
        }
        if (degraded.contains(name)) {
            return HealthStatus.DEGRADED;
        }
        if (node.worst == null) {
            return health == null || node.source == null ? null : HealthStatus.HEALTHY;
        }
        return node.worst;
    }

    /** The details of a component as text, such as {@code response_time_ms 12, store_id main}; null if it has none. */
    private static String detail(ComponentHealth component) {
        String text = component.details().entrySet().stream()
                .sorted(Comparator.comparing(Map.Entry::getKey))
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? null : Text.clean(Text.cut(text, MAX_DETAIL));
    }
}
