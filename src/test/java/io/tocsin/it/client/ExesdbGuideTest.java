package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The messages of ExESDB's monitoring guide under the shipped rules, with the values of the guide and with bad ones. What takes
 * minutes is played by {@code tocsin test}; {@link ForeignApplicationTest} has what comes out on the bus.
 */
@Slow
class ExesdbGuideTest {
    /** The type of a message, the values that differ from the guide's, and the alert that they raise. */
    private static final String CASES = """
            component_health | {} |
            component_health | {"status": "degraded"} | warning component_degraded
            component_health | {"status": "unhealthy"} | critical component_unhealthy
            cluster_health | {} | warning node_unhealthy
            cluster_health | {"unhealthy_nodes": []} |
            cluster_health | {"status": "unhealthy", "healthy_nodes": 1, "quorum_status": "lost"} | critical quorum_lost
            cluster_health | {"quorum_status": "lost"} | critical quorum_lost
            health_check | {} |
            health_check | {"result": "fail", "error": "disk full"} | critical persistence_failure
            health_check | {"result": "timeout"} | critical persistence_failure
            throughput | {} |
            throughput | {"count": 0, "rate_per_sec": 0} | warning throughput_floor
            latency | {} |
            latency | {"latency_ms": 5000} | warning latency
            latency | {"latency_ms": 5000, "percentile": "p99"} | critical latency
            resource_usage | {} |
            resource_usage | {"usage_percent": 89.5} | warning memory_usage
            resource_usage | {"usage_percent": 99} | critical memory_usage
            resource_usage | {"resource_type": "cpu", "usage_percent": 99} | info cpu_usage
            resource_usage | {"resource_type": "disk", "usage_percent": 99} | critical disk_usage
            resource_usage | {"resource_type": "network", "usage_percent": 99} | warning network_usage
            metric_alert | {} | warning metric_alert
            metric_alert | {"current_value": 3, "threshold_type": "min", "severity": "critical"} | critical metric_alert
            debug_trace | {} |
            performance_analysis | {} |
            system_state | {} |
            system_alert | {} | critical node_failure
            system_alert | {"severity": "warning"} | warning node_failure
            system_alert | {"severity": "info"} | info node_failure
            system_alert | {"alert_type": "persistence_failure"} | critical persistence_failure
            """;

    private static final Map<String, List<String>> RECEIVERS = Map.of(
            "info", List.of("log"),
            "warning", List.of("log", "slack"),
            "critical", List.of("log", "slack", "pagerduty"));

    @TempDir
    static Path folder;

    private static LocalAppliance tocsin;

    @BeforeAll
    static void start() {
        tocsin = new LocalAppliance(folder, Path.of("rules").toAbsolutePath()).start();
    }

    @AfterAll
    static void stop() {
        tocsin.close();
    }

    private static List<JsonObject> messages() {
        try {
            return Files.readAllLines(Path.of("src/test/resources/exesdb/guide.ndjson")).stream()
                    .map(JsonObject::new)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The guide's message of a type. */
    static JsonObject message(String type) {
        return messages().stream()
                .filter(one -> one.getString("type").equals(type))
                .findFirst()
                .orElseThrow();
    }

    private static void send(String cluster, JsonObject message) {
        tocsin.http()
                .telemetry(message.put("cluster", cluster)
                        .put("timestamp", Instant.now().toString()));
    }

    private static JsonObject health(String cluster) {
        return tocsin.http().get("/api/v1/clusters/" + cluster + "/health").json();
    }

    @Test
    void allMessagesAsTheyStandAreShownAndRaiseTheGuidesAlerts() {
        messages().forEach(message -> send("guide", message));

        await().untilAsserted(() -> assertThat(tocsin.http().alerts("&cluster=guide"))
                .extracting(
                        one -> one.getString("severity"), one -> one.getString("node"), one -> one.getString("message"))
                .containsExactlyInAnyOrder(
                        tuple("warning", "node1", "memory_usage at 89.5, limit 85"),
                        tuple("warning", "node4", "its cluster reports node4 as unhealthy"),
                        tuple("critical", "node2", "Node node2 has become unresponsive")));
        assertThat(tocsin.http().get("/api/v1/clusters/guide/readings").body())
                .contains("main_store", "persistence_check", "event_emission", "persistence_write", "5838471372");
        await().untilAsserted(() -> assertThat(
                        tocsin.http().get("/api/v1/diagnostics").body())
                .contains("message_queue_length", "Increase disk IOPS", "emitter_pool"));
        assertThat(health("guide").getJsonArray("unhealthy_nodes")).containsExactly("node2", "node4");
    }

    @Test
    void reportedHealthIsShownBesideHealthyNodesAndALostQuorumAlerts() {
        List.of("node1", "node2", "node3")
                .forEach(node -> send("four", message("component_health").put("node", node)));
        send("four", message("cluster_health"));
        assertThat(health("four").getMap())
                .containsEntry("status", "degraded")
                .containsEntry("healthy_nodes", 3)
                .containsEntry("total_nodes", 4)
                .containsEntry("degraded_nodes", List.of("node2"))
                .containsEntry("unhealthy_nodes", List.of("node4"));
        assertThat(tocsin.http().get("/api/v1/clusters/four/nodes").json().getJsonArray("nodes"))
                .extracting(node -> ((JsonObject) node).getString("status"))
                .containsExactly("healthy", "degraded", "healthy", "unhealthy");
        assertThat(tocsin.http().alerts("&cluster=four"))
                .extracting(one -> one.getString("alert_type"), one -> one.getString("state"))
                .containsExactly(tuple("node_unhealthy", "pending"));

        send("four", message("cluster_health").put("quorum_status", "lost"));
        send("four", message("component_health"));
        assertThat(health("four").getMap()).containsEntry("status", "unhealthy").containsEntry("quorum_status", "lost");
        assertThat(tocsin.http().alerts("&cluster=four"))
                .extracting(one -> one.getString("alert_type"), one -> one.getString("severity"))
                .containsExactly(tuple("quorum_lost", "critical"));
    }

    @Test
    void secondFailedNodeFiresAfterTheFirstWasAcknowledged() {
        send("two", message("system_alert"));
        String id = tocsin.http().alerts("&cluster=two").get(0).getString("id");
        JsonObject ack =
                JsonObject.of("acknowledged_by", "admin@company.com", "ack_message", "Investigating node failure");
        assertThat(tocsin.http().post("/api/v1/alerts/" + id + "/ack", ack).status())
                .isEqualTo(200);

        JsonObject next = message("system_alert");
        next.getJsonObject("context").put("failed_node", "node3");
        send("two", next);
        assertThat(tocsin.http().alerts("&cluster=two"))
                .extracting(one -> one.getString("node"), one -> one.getString("state"))
                .containsExactlyInAnyOrder(tuple("node2", "acknowledged"), tuple("node3", "firing"));
    }

    @ParameterizedTest
    @CsvSource({
        "component_health, status, sick",
        "cluster_health, quorum_status, gone",
        "cluster_health, unhealthy_nodes, node4",
        "health_check, result, maybe",
        "throughput, rate_per_sec, fast",
        "latency, percentile, p42",
        "resource_usage, usage_percent, full",
        "metric_alert, threshold_type, between",
        "debug_trace, data, text",
        "performance_analysis, duration_ms, long",
        "system_state, state_data, text",
        "system_alert, severity, awful"
    })
    void invalidValueIsRejectedByName(String type, String field, String value) {
        JsonObject message = message(type).put("cluster", "invalid").put(field, value);
        assertThat(tocsin.http().post("/api/v1/telemetry", message).body())
                .contains(type + "." + field, "expected", value);
        assertThat(tocsin.http().alerts("&cluster=invalid")).isEmpty();
    }

    @Test
    void eachMessageNotifiesAndEscalatesAsItsValuesDemand() throws IOException {
        JsonArray cases = new JsonArray();
        CASES.lines().forEach(line -> cases.add(scenario(line)));
        RECEIVERS.forEach((severity, receivers) -> cases.add(routing(severity, receivers)));
        cases.add(new JsonObject("""
                {"name": "the manager hears after 15 minutes without an acknowledgement", "timeline": [
                  {"at": "0s", "send": %s},
                  {"at": "14m59s", "expect": {"escalations": [{"level": 1}]}},
                  {"at": "15m", "expect": {"escalations": [{"level": 2, "to": ["oncall", "manager"]}]}}]}
                """.formatted(message("system_alert"))));
        Path file = folder.resolve("guide.scenario.yaml");
        Files.writeString(
                file, JsonObject.of("description", "the guide", "cases", cases).encodePrettily());

        PackagedJar.Result result = LocalAppliance.command(Map.of(), "test", file.toString());
        assertThat(result.code()).as(result.all()).isZero();
        assertThat(result.all()).contains(cases.size() + " passed, 0 failed");
    }

    private static JsonObject routing(String severity, List<String> receivers) {
        JsonArray notifications = new JsonArray();
        receivers.forEach(receiver -> notifications.add(JsonObject.of("receiver", receiver)));
        JsonObject entry = JsonObject.of(
                "at",
                "0s",
                "send",
                message("system_alert").put("severity", severity),
                "expect",
                JsonObject.of("notifications", notifications));
        return JsonObject.of("name", severity + " goes to " + receivers, "timeline", JsonArray.of(entry));
    }

    /** Repeats the message of a line of {@link #CASES} for longer than any hold. */
    private static JsonObject scenario(String line) {
        String[] cells = line.split(" *\\| *");
        JsonObject message = message(cells[0]).mergeIn(new JsonObject(cells[1]));
        JsonArray alerts = new JsonArray();
        if (cells.length > 2) {
            String[] alert = cells[2].split(" ");
            alerts.add(JsonObject.of("alert_type", alert[1], "severity", alert[0], "state", "firing"));
        }
        JsonObject repeated = JsonObject.of("from", "0s", "until", "20m", "step", "10s", "send", message);
        return JsonObject.of(
                "name",
                line,
                "timeline",
                JsonArray.of(JsonObject.of("at", "20m", "every", repeated, "expect", JsonObject.of("alerts", alerts))));
    }
}
