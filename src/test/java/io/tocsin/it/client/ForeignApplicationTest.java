package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.docs.CodeBlocks;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Another Vert.x application on the same host; it uses no class of Tocsin, only the bus addresses. {@code ConsumeIT} has one
 * in a process of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class ForeignApplicationTest {
    @TempDir
    static Path folder;

    private final int port = FreePorts.free();
    private Appliance tocsin;
    private HttpCaller http;
    private Vertx foreign;

    @BeforeAll
    void start() throws Exception {
        EditedRules editedRules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/memory",
                        "threshold/component",
                        "threshold/metric_alert",
                        "quorum/cluster_health",
                        "escalation/ladder_critical")
                .withShortTimes();
        Map<String, String> sets = Map.of(
                "http.port", "0",
                "hazelcast.port", Integer.toString(port),
                "hazelcast.members", "127.0.0.1:" + port,
                "collect.host.enabled", "false",
                "rules.watch", "false");
        Overrides overrides = new Overrides(editedRules.folder(), folder.resolve("data"));
        tocsin = Appliance.start(
                ConfigLoader.load(null, sets, Map.of(), overrides).settings(), Clock.systemUTC());
        http = new HttpCaller(tocsin.address());
        foreign = join(port);
    }

    @AfterAll
    void stop() {
        if (foreign != null) {
            foreign.close().await();
        }
        if (tocsin != null) {
            tocsin.close();
        }
    }

    static Vertx join(int port) {
        Config hazelcast = ConfigUtil.loadConfig().setClusterName("tocsin");
        var network = hazelcast.getNetworkConfig().setPort(FreePorts.free());
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).addMember("127.0.0.1:" + port);
        hazelcast.setProperty("hazelcast.logging.type", "slf4j").setProperty("hazelcast.phone.home.enabled", "false");
        return Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(new HazelcastClusterManager(hazelcast))
                .buildClustered()
                .await();
    }

    @Test
    void otherApplicationSendsTelemetryReceivesAlertsAndAcknowledges() {
        List<JsonObject> alerts = subscribe("tocsin.alerts");
        List<JsonObject> ofType = subscribe("tocsin.alerts.type.memory_usage");
        List<JsonObject> acks = subscribe("tocsin.alerts.ack");
        List<JsonObject> escalations = subscribe("tocsin.alerts.escalation");
        List<JsonArray> usage = subscribe("tocsin.metrics.resource_usage");
        List<JsonArray> health = subscribe("tocsin.health.component_health");

        JsonObject taken = send(new JsonArray()
                .add(SampleMessages.memory("n1", 97).put("ttl", "1h"))
                .add(new JsonObject().put("type", "nonsense"))
                .add(SampleMessages.component("n2", "store", "unhealthy")));
        assertThat(taken.getInteger("accepted")).isEqualTo(2);
        assertThat(taken.getJsonArray("rejected")).hasSize(1);
        assertThat(taken.getJsonArray("rejected").getJsonObject(0).getInteger("index"))
                .isEqualTo(1);

        await().untilAsserted(() -> assertThat(states(ofType)).contains("pending", "firing"));
        await().untilAsserted(() -> assertThat(alerts)
                .anyMatch(one -> one.getString("alert_type").equals("component_unhealthy"))
                .anyMatch(one -> one.getString("alert_type").equals("memory_usage")));
        assertThat(ofType).allMatch(one -> one.getString("alert_type").equals("memory_usage"));

        await().untilAsserted(() -> {
            send(SampleMessages.memory("n3", 12));
            send(SampleMessages.component("n3", "store", "healthy"));
            assertThat(usage).isNotEmpty();
            assertThat(health).isNotEmpty();
        });
        assertThat(usage)
                .allSatisfy(array -> assertThat(array)
                        .allSatisfy(one ->
                                assertThat(((JsonObject) one).getString("type")).isEqualTo("resource_usage")));

        await().untilAsserted(() -> assertThat(escalations).isNotEmpty());
        JsonObject escalation = escalations.get(0);
        assertThat(escalation.fieldNames())
                .contains("original_alert_id", "escalation_level", "escalated_to", "escalation_reason", "timestamp");

        String id = ofType.get(0).getString("id");
        JsonObject misspelt = JsonObject.of("alert_id", id, "acknowledged_by", "robot", "fro", "2h");
        assertThatThrownBy(() -> request("tocsin.command.ack", misspelt))
                .hasMessageStartingWith("fro: unknown key; did you mean for?");
        JsonObject acknowledged = request(
                "tocsin.command.ack",
                new JsonObject()
                        .put("alert_id", id)
                        .put("acknowledged_by", "robot")
                        .put("ack_message", "restarting")
                        .put("ack_for", "2h"));
        assertThat(acknowledged.getString("state")).isEqualTo("acknowledged");
        assertThat(acknowledged.getString("acknowledged_by")).isEqualTo("robot");
        await().untilAsserted(() -> assertThat(acks)
                .anySatisfy(ack -> assertThat(ack.getString("alert_id")).isEqualTo(id)));
        assertThat(http.alert(id).getString("state")).isEqualTo("acknowledged");

        JsonObject resolve = new JsonObject().put("alert_id", id).put("resolved_by", "robot");
        assertThatThrownBy(() -> request("tocsin.command.resolve", resolve))
                .as("a fresh reading supports it")
                .isInstanceOfSatisfying(ReplyException.class, refused -> {
                    assertThat(refused.failureCode()).isEqualTo(409);
                    assertThat(refused.getMessage()).contains("fresh reading", "memory at 97 %");
                });
        assertThatThrownBy(() -> request("tocsin.command.ack", new JsonObject().put("alert_id", id)))
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        refused -> assertThat(refused.getMessage()).contains("acknowledged_by"));

        send(SampleMessages.memory("n1", 40));
        await().untilAsserted(() -> assertThat(states(ofType)).contains("resolved"));
        List<Integer> revisions = ofType.stream()
                .filter(one -> one.getString("id").equals(id))
                .map(one -> one.getInteger("revision"))
                .toList();
        assertThat(revisions).as("in order, each once").isSorted();
    }

    @Test
    void otherApplicationHearsTheWorseHealthAndTheNameOfACrossedLimit() {
        List<JsonArray> health = subscribe("tocsin.health.cluster_health");
        List<JsonArray> limits = subscribe("tocsin.metrics.metric_alert");
        send(SampleMessages.component("node1", "store", "unhealthy").put("cluster", "events"));
        await().untilAsserted(() -> {
            send(ExesdbGuideTest.message("cluster_health").put("cluster", "events"));
            send(ExesdbGuideTest.message("metric_alert")
                    .put("cluster", "events")
                    .put("node", "node3")
                    .put("current_value", 1));
            assertThat(ofEvents(limits)).isNotEmpty();
            assertThat(ofEvents(health))
                    .anySatisfy(one ->
                            assertThat(one.getJsonArray("unhealthy_nodes")).containsExactly("node1", "node4"));
        });
        assertThat(ofEvents(health)).noneMatch(one -> one.getString("status").equals("healthy"));

        send(ExesdbGuideTest.message("metric_alert").put("cluster", "events"));
        await().untilAsserted(() -> assertThat(ofEvents(limits))
                .filteredOn(one -> one.getString("node").equals("node1"))
                .as("the message, and the one that its alert derives")
                .extracting(one -> one.getString("metric_name"))
                .containsExactly("memory_usage", "memory_usage"));
    }

    private static List<JsonObject> ofEvents(List<JsonArray> arrays) {
        return arrays.stream()
                .flatMap(JsonArray::stream)
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("cluster").equals("events"))
                .toList();
    }

    @Test
    void otherApplicationAddsDiagnosticsToACriticalAlert() {
        foreign.eventBus()
                .<JsonObject>consumer(
                        "tocsin.diagnostics.capture",
                        request -> foreign.eventBus().request("tocsin.telemetry", queue(request.body())))
                .completion()
                .await();
        send(SampleMessages.component("n4", "store", "unhealthy"));

        await().untilAsserted(() -> {
            JsonObject alert = http.alerts("&node=n4").get(0);
            assertThat(http.get("/api/v1/diagnostics?alert_id=" + alert.getString("id"))
                            .json()
                            .getJsonArray("diagnostics"))
                    .extracting(one -> ((JsonObject) one).getJsonObject("document"))
                    .extracting(one -> one.getString("snapshot_type"))
                    .containsExactlyInAnyOrder("alert_capture", "queue");
        });
    }

    /** The answer that {@code docs/reference/event-bus.md} shows. */
    private static JsonObject queue(JsonObject request) {
        JsonObject answer = new JsonObject(CodeBlocks.of(Path.of("docs/reference/event-bus.md")).stream()
                .map(CodeBlocks.Block::text)
                .filter(text -> text.contains("system_state"))
                .findFirst()
                .orElseThrow());
        answer.getJsonObject("labels").put("alert_id", request.getString("alert_id"));
        return answer.put("cluster", request.getString("cluster"));
    }

    @Test
    void invalidMessagesAreRejectedAndAffectNothing() {
        for (Object body : List.of(17, "text", true, new JsonArray())) {
            assertThatThrownBy(() ->
                            foreign.eventBus().request("tocsin.telemetry", body).await())
                    .as(body.toString())
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            refused -> assertThat(refused.failureCode()).isEqualTo(400));
        }
        JsonObject none = send(new JsonObject());
        assertThat(none.getInteger("accepted")).isZero();
        assertThat(none.getJsonArray("rejected").getJsonObject(0).getString("error"))
                .contains("type");
        for (Object body : List.of(17, "text", new JsonArray())) {
            assertThatThrownBy(() -> foreign.eventBus()
                            .request("tocsin.command.ack", body)
                            .await())
                    .as(body.toString())
                    .isInstanceOf(ReplyException.class);
        }
        assertThat(send(SampleMessages.memory("n1", 12)).getInteger("accepted")).isEqualTo(1);
    }

    private static List<String> states(List<JsonObject> alerts) {
        return alerts.stream().map(alert -> alert.getString("state")).toList();
    }

    private <T> List<T> subscribe(String address) {
        List<T> received = new CopyOnWriteArrayList<>();
        foreign.eventBus()
                .<T>consumer(address, message -> received.add(message.body()))
                .completion()
                .await();
        return received;
    }

    private JsonObject send(Object telemetry) {
        return foreign.eventBus()
                .<JsonObject>request("tocsin.telemetry", telemetry)
                .await()
                .body();
    }

    private JsonObject request(String address, JsonObject body) {
        return foreign.eventBus().<JsonObject>request(address, body).await().body();
    }
}
