package io.tocsin.cli.run.demo;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.run.demo.DemoScene.Mood;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * An hour of a five-node store in {@link #STEPS} steps of 30 s: a node runs out of memory, latency rises, a second node
 * fails under the load, an engineer acknowledges the alert, both nodes recover. Sent at one step a second, the alerts of the
 * shipped rules fire and resolve within the demo, although their holds take up to 30 s of real time.
 */
public final class DemoStory {
    /** The last step; from then on the cluster is healthy. */
    public static final int STEPS = 120;

    /** The first step at which the alert on {@link #DEGRADED} can be acknowledged. */
    public static final int ACKNOWLEDGE = 68;

    private static final int ACKNOWLEDGE_END = 82;
    private static final int DEGRADED_DOWN = 40;
    private static final int DEGRADED_UP = 82;
    private static final int SECOND_DOWN = 54;
    private static final int SECOND_UP = 78;

    /** The node that runs out of memory. */
    public static final String DEGRADED = "store-3";

    private static final String SECOND = "store-5";
    private static final String HEALTHY = "store-1";
    private static final List<String> NODES = List.of(HEALTHY, "store-2", DEGRADED, "store-4", SECOND);
    private static final double LATENCY_LIMIT = 500;
    private static final long GIB = 1L << 30;

    private static final DemoCurve MEMORY = new DemoCurve(8, 62, 14, 87, 28, 96, 40, 97.5, 81, 98.2, 82, 47, STEPS, 56);
    private static final DemoCurve LATENCY =
            new DemoCurve(20, 18, 33, 420, 36, 640, 60, 710, 84, 690, 86, 24, STEPS, 18);
    private static final DemoCurve LOAD = new DemoCurve(26, 240, 36, 96, 84, 88, 90, 210, STEPS, 240);
    private static final DemoCurve SCORE = new DemoCurve(8, 96, 30, 41, 60, 23, 84, 30, 96, 88, STEPS, 96);

    private static final List<DemoScene> SCENES = List.of(
            new DemoScene(0, Mood.WELL, "All five nodes are healthy: 1,200 appends a second, p95 18 ms."),
            new DemoScene(10, Mood.TROUBLE, DEGRADED + " runs out of memory."),
            new DemoScene(24, Mood.TROUBLE, "It spends its time in garbage collection; appends slow down."),
            new DemoScene(34, Mood.TROUBLE, "Clients notice: the p95 latency of appends exceeds 500 ms."),
            new DemoScene(
                    DEGRADED_DOWN, Mood.TROUBLE, DEGRADED + " stops responding. Four of five nodes carry the load."),
            new DemoScene(
                    SECOND_DOWN,
                    Mood.TROUBLE,
                    SECOND + " fails under the load. Three of five nodes are left: one more, and quorum is lost."),
            new DemoScene(ACKNOWLEDGE, Mood.ACTION, "Dana acknowledges the alert, which stops its escalation."),
            new DemoScene(SECOND_UP, Mood.ACTION, "Bulk imports are paused, and " + SECOND + " recovers."),
            new DemoScene(DEGRADED_UP, Mood.ACTION, DEGRADED + " is restarted with a smaller cache and catches up."),
            new DemoScene(
                    88, Mood.WELL, "Appends take 24 ms again. Alerts resolve when the checks have passed for 30 s."),
            new DemoScene(STEPS, Mood.WELL, "All five nodes are healthy again."));

    private final String cluster;
    private final long seed;

    /**
     * The demo of one cluster.
     *
     * @param seed of the noise: the same seed gives the same messages
     */
    public DemoStory(String cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
    }

    public static List<String> nodes() {
        return NODES;
    }

    /** The comments, by step. */
    public static List<DemoScene> scenes() {
        return SCENES;
    }

    /** Whether the alert on {@link #DEGRADED} is to be acknowledged at a step, unless it is already. */
    public static boolean acknowledges(int step) {
        return step >= ACKNOWLEDGE && step < ACKNOWLEDGE_END;
    }

    /** The simulated time of day, from 09:00 on. */
    public static LocalTime time(int step) {
        return LocalTime.of(9, 0).plusSeconds(30L * Math.min(step, STEPS));
    }

    /** The telemetry of a step; after the last step that of a healthy cluster. */
    public List<ObjectNode> messages(int step) {
        SplittableRandom random = new SplittableRandom(seed * 1_000_003 + step);
        DemoMessages messages = new DemoMessages(cluster);
        NODES.forEach(node -> node(messages, node, step, random));
        messages.limit(HEALTHY, "append_p95_ms", latency(HEALTHY, step, random), LATENCY_LIMIT);
        if (step == DEGRADED_DOWN + 2) {
            messages.trace(DEGRADED, "gc_pause", 4180);
            messages.state(DEGRADED, MEMORY.at(step), 64 * GIB);
        }
        return messages.all();
    }

    private void node(DemoMessages messages, String node, int step, SplittableRandom random) {
        boolean degraded = node.equals(DEGRADED);
        boolean down = down(node, step);
        double latency = latency(node, step, random);
        messages.component(
                node, down ? "unhealthy" : degraded && overloaded(step) ? "degraded" : "healthy", latency / 4);
        messages.check(node, "store-http", !down, 3 + random.nextDouble(4));
        messages.check(node, "store-tcp", !down, 1 + random.nextDouble());
        messages.usage(node, "memory", (degraded ? MEMORY.at(step) : 58) + noise(random, 0.4), 64 * GIB);
        messages.usage(node, "cpu", cpu(node, step) + noise(random, 3), 16);
        messages.usage(node, "disk", 61 + noise(random, 0.1), 1024 * GIB);
        messages.analysis(
                node,
                (degraded ? SCORE.at(step) : 96 - cpu(node, step) / 8) + noise(random, 2),
                degraded && overloaded(step)
                        ? new String[] {"garbage collection", "cache larger than the heap"}
                        : new String[0]);
        if (down) {
            return;
        }
        double load = LOAD.at(step) + noise(random, 8);
        messages.throughput(node, "append", load);
        messages.throughput(node, "read", load * 3.4);
        long samples = Math.max(200, Math.round(load * 10));
        messages.latency(node, "append", "p50", latency * 0.4, samples);
        messages.latency(node, "append", "p95", latency, samples);
        messages.latency(node, "append", "p99", latency * 2.1, samples);
    }

    private static boolean down(String node, int step) {
        return node.equals(DEGRADED) && step >= DEGRADED_DOWN && step < DEGRADED_UP
                || node.equals(SECOND) && step >= SECOND_DOWN && step < SECOND_UP;
    }

    private static boolean overloaded(int step) {
        return step >= 18 && step < DEGRADED_UP;
    }

    private static double latency(String node, int step, SplittableRandom random) {
        double latency = LATENCY.at(step);
        return latency * (node.equals(DEGRADED) ? 1.05 : 1) * (1 + noise(random, 0.04));
    }

    private static double cpu(String node, int step) {
        double load = Math.min(1, Math.max(0, LATENCY.at(step) - 18) / 600);
        return node.equals(DEGRADED) ? 34 + 50 * load : 31 + 38 * load;
    }

    private static double noise(SplittableRandom random, double amplitude) {
        return random.nextDouble(-amplitude, amplitude);
    }

    /** A value over the steps, interpolated linearly between points. */
    private static final class DemoCurve {
        private final double[] points;

        /** Takes pairs of a step and its value, by step. */
        DemoCurve(double... points) {
            this.points = points.clone();
        }

        double at(int step) {
            if (step <= points[0]) {
                return points[1];
            }
            for (int i = 2; i < points.length; i += 2) {
                if (step <= points[i]) {
                    double fraction = (step - points[i - 2]) / (points[i] - points[i - 2]);
                    return points[i - 1] + fraction * (points[i + 1] - points[i - 1]);
                }
            }
            return points[points.length - 1];
        }
    }

    /** Builds the messages of one step. */
    private static final class DemoMessages {
        /** The maximum, so that no node falls silent after the demo. */
        private static final String TTL = "24h";

        private final String cluster;
        private final List<ObjectNode> all = new ArrayList<>();

        DemoMessages(String cluster) {
            this.cluster = cluster;
        }

        List<ObjectNode> all() {
            return List.copyOf(all);
        }

        private ObjectNode message(String type, String node) {
            ObjectNode message = JsonNodeFactory.instance.objectNode();
            message.put("type", type).put("cluster", cluster).put("node", node).put("ttl", TTL);
            all.add(message);
            return message;
        }

        void component(String node, String status, double answerMs) {
            message("component_health", node)
                    .put("component", "store")
                    .put("status", status)
                    .putObject("details")
                    .put("store_id", "orders")
                    .put("response_time_ms", tenths(answerMs));
        }

        void check(String node, String name, boolean passes, double tookMs) {
            ObjectNode check = message("health_check", node)
                    .put("check_name", name)
                    .put("result", passes ? "pass" : "timeout")
                    .put("duration_ms", tenths(passes ? tookMs : 2000));
            if (!passes) {
                check.put("error", "no response within 2 s");
            }
        }

        void usage(String node, String resource, double percent, long total) {
            message("resource_usage", node)
                    .put("resource_type", resource)
                    .put("usage_percent", tenths(percent))
                    .put("total_available", total)
                    .put("current_used", Math.round(total * percent / 100));
        }

        void latency(String node, String operation, String percentile, double ms, long samples) {
            message("latency", node)
                    .put("operation", operation)
                    .put("percentile", percentile)
                    .put("latency_ms", tenths(ms))
                    .put("sample_count", samples);
        }

        void throughput(String node, String operation, double rate) {
            message("throughput", node).put("operation", operation).put("rate_per_sec", tenths(rate));
        }

        void limit(String node, String metric, double value, double limit) {
            message("metric_alert", node)
                    .put("metric_name", metric)
                    .put("current_value", tenths(value))
                    .put("threshold_value", limit)
                    .put("threshold_type", "max")
                    .put("severity", "warning");
        }

        void analysis(String node, double score, String... bottlenecks) {
            ObjectNode results = message("performance_analysis", node)
                    .put("component", "store")
                    .put("analysis_type", "load")
                    .putObject("results");
            results.put("performance_score", Math.round(score));
            for (String each : bottlenecks) {
                results.withArray("bottlenecks").add(each);
            }
        }

        void trace(String node, String what, int pauseMs) {
            message("debug_trace", node)
                    .put("component", "store")
                    .put("trace_type", what)
                    .putObject("data")
                    .put("pause_ms", pauseMs)
                    .put("freed_percent", 1)
                    .put("cause", "allocation failure");
        }

        void state(String node, double memoryPercent, long total) {
            ObjectNode data = message("system_state", node)
                    .put("snapshot_type", "overload")
                    .putObject("state_data");
            data.put("total_memory", total)
                    .put("used_memory", Math.round(total * memoryPercent / 100))
                    .put("process_count", 214);
            data.putObject("largest_processes").put("store", Math.round(total * (memoryPercent - 9) / 100));
        }

        private static double tenths(double value) {
            return Math.round(value * 10) / 10.0;
        }
    }
}
