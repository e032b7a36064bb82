package io.tocsin.it.failover;

import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A kind of failure of a node: the values that its source reports, and the alerts that the rules make of each. */
enum NodeFailure {
    /** Memory usage: two limits with holds, and hysteresis below them. */
    MEMORY(List.of("50", "83", "90", "97")) {
        @Override
        JsonObject message(String node, String value) {
            return SampleMessages.memory(node, Double.parseDouble(value));
        }

        @Override
        Map<String, String> alerts(Map<String, String> before, String value) {
            return switch (value) {
                case "97" -> Map.of("memory_usage", "critical");
                case "90" -> Map.of("memory_usage", "warning");
                case "83" -> before.isEmpty() ? Map.of() : Map.of("memory_usage", "warning");
                default -> Map.of();
            };
        }

        @Override
        String briefValue(Map<String, String> alerts, String value) {
            return alerts.isEmpty() ? "97" : "50";
        }
    },
    /** Component health: one status alerts after a hold, one at once. */
    COMPONENT(List.of("healthy", "degraded", "unhealthy")) {
        @Override
        JsonObject message(String node, String value) {
            return SampleMessages.component(node, "store", value);
        }

        @Override
        Map<String, String> alerts(Map<String, String> before, String value) {
            return switch (value) {
                case "unhealthy" ->
                    before.containsKey("component_degraded")
                            ? Map.of("component_unhealthy", "critical", "component_degraded", "warning")
                            : Map.of("component_unhealthy", "critical");
                case "degraded" -> Map.of("component_degraded", "warning");
                default -> Map.of();
            };
        }

        @Override
        String briefValue(Map<String, String> alerts, String value) {
            return alerts.isEmpty() ? "degraded" : "healthy";
        }
    };

    private final List<String> values;

    NodeFailure(List<String> values) {
        this.values = values;
    }

    /** The value of a healthy node. */
    String normal() {
        return values.get(0);
    }

    /** A random value other than this. */
    String other(String value, Random random) {
        List<String> others = values.stream().filter(one -> !one.equals(value)).toList();
        return others.get(random.nextInt(others.size()));
    }

    /** The message that reports a value. */
    abstract JsonObject message(String node, String value);

    /** The severity of each alert, by type, once a value has lasted long enough. */
    abstract Map<String, String> alerts(Map<String, String> before, String value);

    /** A value that causes no change if it is withdrawn at once. */
    abstract String briefValue(Map<String, String> alerts, String value);
}
