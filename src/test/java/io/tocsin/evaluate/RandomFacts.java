package io.tocsin.evaluate;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.LimitType;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Origin;
import io.tocsin.model.Percentile;
import io.tocsin.model.QuorumStatus;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.model.SilentNodes;
import io.tocsin.model.Source;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Topology;
import io.tocsin.model.Trend;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random facts, with values at and around the limits of the shipped rules. */
public final class RandomFacts {
    public static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final double[] PERCENTAGES = {0, 50, 79, 80, 80.5, 85, 85.01, 90, 91, 94.9, 95, 97, 100};

    private final Random random;

    /** Gives the same facts for the same seed. */
    public RandomFacts(long seed) {
        // Random gives similar first values for neighbouring seeds
        random = new Random(seed * 0x9E3779B97F4A7C15L);
    }

    /** All of them. */
    public List<Object> list() {
        List<Object> facts = new ArrayList<>();
        if (random.nextBoolean()) {
            facts.add(new Topology("main", NODES, 1 + random.nextInt(3)));
        }
        int count = random.nextInt(40);
        for (int i = 0; i < count; i++) {
            facts.add(one(i));
        }
        if (random.nextInt(3) == 0) {
            facts.add(new SilentNodes(pick("rack", "cluster", "other"), "r7", 3, 3 + random.nextInt(40)));
        }
        boolean cutOff = random.nextInt(5) == 0;
        for (String node : NODES) {
            if (random.nextInt(4) > 0) {
                boolean silent = random.nextBoolean();
                boolean heard = !silent && random.nextBoolean();
                facts.add(new Source(node, null, NOW, silent, random.nextInt(4), Map.of(), heard, false, false, null));
            }
            if (cutOff) {
                Map<String, Object> details = Map.of("observer", "n1", "node_connection", "none");
                Head head = Head.of("main", node, NOW, null);
                facts.add(new HealthCheck(head, "scrape", CheckResult.TIMEOUT, null, details, null));
            }
        }
        if (random.nextInt(5) == 0) {
            facts.addAll(outage());
        }
        if (random.nextInt(4) == 0) {
            facts.add(report());
        }
        if (random.nextInt(4) == 0) {
            facts.addAll(usageNearItsLimit(count));
        }
        return facts;
    }

    /** A reading and its alert, as the rules for hysteresis join them. */
    private List<Object> usageNearItsLimit(int number) {
        ResourceType resource = of(ResourceType.CPU, ResourceType.DISK, ResourceType.NETWORK);
        ResourceUsage usage = new ResourceUsage(head(number), resource, number(70, 75, 80, 84, 88), null, null);
        Alert alert = AlertBuilder.of(new AlertKey("main", usage.metric(), usage.subject()), NOW)
                .id("usage")
                .node(usage.node())
                .says(of(Severity.values()), usage.metric())
                .state(of(AlertState.PENDING, AlertState.FIRING))
                .alert();
        return List.of(usage, alert);
    }

    /** What the cluster says of its health, perhaps an hour ago. */
    private ClusterHealth report() {
        boolean fresh = random.nextBoolean();
        Head head = Head.of("main", null, fresh ? NOW : NOW.minusSeconds(3600), null)
                .fresh(fresh);
        int unhealthy = random.nextInt(3);
        return new ClusterHealth(
                head,
                of(HealthStatus.values()),
                null,
                null,
                NODES.subList(unhealthy, unhealthy + random.nextInt(4 - unhealthy)),
                NODES.subList(0, unhealthy),
                of(QuorumStatus.values()),
                Origin.RECEIVED);
    }

    /** Some of the checks and alerts by which an outage of n1 and n2 behind one switch is seen. */
    private List<Object> outage() {
        Map<String, String> labels = Map.of("instance", "n1:9100", "switch", "sw1");
        Map<String, Object> details = Map.of("observer", "n3", "node_connection", "none");
        List<Object> facts = new ArrayList<>();
        for (String node : List.of("n1", "n2")) {
            Head head = Head.of("main", node, NOW, null).labelled(labels).without(labels.keySet());
            facts.add(new HealthCheck(head, "exporter", CheckResult.FAIL, null, details, null));
        }
        Head head = Head.of("main", "n1", NOW, null);
        facts.add(new ComponentHealth(head, "web", HealthStatus.UNHEALTHY, Map.of("check", "exporter"), null));
        for (String name : List.of(
                "InstanceDown n1",
                "node_silent n1",
                "checkin n1",
                "health_check_failed n1/exporter",
                "health_check_timeout n1/ping",
                "component_unhealthy n1/web",
                "nodes_unreachable switch sw1",
                "nodes_unreachable n3",
                "nodes_silent switch sw1",
                "quorum_lost main")) {
            String[] words = name.split(" ", 2);
            facts.add(AlertBuilder.of(new AlertKey("main", words[0], words[1]), NOW)
                    .id(name)
                    .node(words[1].startsWith("n1") ? "n1" : null)
                    .says(Severity.CRITICAL, name)
                    .labels(words[1].equals("n3") ? Map.of("observer", "n3") : labels)
                    .context(Map.of("check", "exporter"))
                    .state(AlertState.FIRING)
                    .alert());
        }
        facts.removeIf(any -> random.nextInt(8) == 0);
        return facts;
    }

    private Object one(int number) {
        return switch (random.nextInt(14)) {
            case 0, 1, 11 -> new ResourceUsage(head(number), of(ResourceType.values()), percentage(), null, null);
            case 2 ->
                new LatencyMetric(
                        head(number),
                        "op" + number,
                        number(0, 500, 501, 2000, 2001),
                        of(Percentile.values()),
                        random.nextBoolean() ? null : Long.valueOf(random.nextInt(200)));
            case 3 -> new ThroughputMetric(head(number), "op", null, null, number(0, 0.5, 10));
            case 4, 5 ->
                new HealthCheck(
                        head(number),
                        pick("http", "tcp", "persistence_check"),
                        of(CheckResult.values()),
                        null,
                        random.nextInt(4) == 0 ? Map.of("severity", "critical") : observation(),
                        null);
            case 6 ->
                new ComponentHealth(
                        head(number), pick("store", "persistence_worker"), of(HealthStatus.values()), null, null);
            case 7, 13 -> trend();
            case 8, 12 -> alert(number);
            case 9 ->
                random.nextBoolean()
                        ? new MetricAlert(head(number), "queue", number(1, 10), 5.0, of(LimitType.values()), null)
                        : new ExternalAlert(
                                head(number),
                                pick("disk_broken", "checkin", "query_server_failed", "query_failed", "query_empty"),
                                null,
                                null,
                                Map.of());
            default ->
                random.nextBoolean()
                        ? ModelFixtures.source(node(), pick("http", "tcp"), NOW, random.nextBoolean(), 0)
                        : metric(number);
        };
    }

    /** What a check says of its connection. */
    private Map<String, Object> observation() {
        return Map.of("observer", node(), "node_connection", pick("none", "refused", "not given"));
    }

    private Metric metric(int number) {
        return switch (random.nextInt(3)) {
            case 0 -> new Metric(head(number), "queue", number(1, 5, 10));
            case 1 -> new Metric(head(number), "member_clock_skew", number(-3, 0, 2, 5));
            default -> new Metric(head(number).labelled(Map.of("what", "rules")), "member_differs", number(0, 1));
        };
    }

    private Trend trend() {
        String node = node();
        String metric = pick("disk_usage", "latency_p95", "throughput");
        Map<String, String> types =
                Map.of("disk_usage", "resource_usage", "latency_p95", "latency", "throughput", "throughput");
        return new Trend(
                "k" + random.nextInt(),
                node,
                node + " x",
                metric,
                percentage(),
                number(0, 10, 100, 200),
                number(0, 1),
                number(-1, 0, 0.01, 0.5, 3),
                number(0, 1, 50, 100),
                number(0, 5, 30),
                20,
                random.nextInt(4) > 0,
                random.nextBoolean(),
                types.get(metric));
    }

    private Alert alert(int number) {
        String type = pick(
                "memory_usage",
                "node_failure",
                "quorum_lost",
                "throughput_drop",
                "latency_baseline",
                "throughput_drop",
                "memory_usage",
                "latency");
        if (random.nextInt(4) == 0) {
            type = pick("node_silent", "nodes_silent", "nodes_unreachable", "nodes_unreachable", "component_unhealthy");
        }
        String node = type.equals("quorum_lost") || type.equals("nodes_silent") ? null : node();
        String subject = node == null ? "main" : type.equals("memory_usage") ? node : pick(node, node + " x");
        AlertKey key = new AlertKey("main", type, subject);
        AlertState state = of(AlertState.PENDING, AlertState.FIRING, AlertState.ACKNOWLEDGED);
        return AlertBuilder.of(key, NOW)
                .id("a" + number)
                .node(node)
                .says(of(Severity.values()), type)
                .state(state)
                .level(random.nextBoolean() ? 0 : random.nextInt(4))
                .alert();
    }

    private Head head(int number) {
        return Head.of("main", node(), NOW, Duration.ofSeconds(60))
                .labelled(random.nextBoolean() ? Map.of() : Map.of("i", "" + number))
                .fresh(random.nextBoolean());
    }

    private String node() {
        return NODES.get(random.nextInt(NODES.size()));
    }

    private double percentage() {
        return number(PERCENTAGES);
    }

    private double number(double... numbers) {
        return numbers[random.nextInt(numbers.length)];
    }

    private String pick(String... words) {
        return words[random.nextInt(words.length)];
    }

    @SafeVarargs
    private final <T> T of(T... values) {
        return values[random.nextInt(values.length)];
    }
}
