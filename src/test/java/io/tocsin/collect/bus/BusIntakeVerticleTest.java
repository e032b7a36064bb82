package io.tocsin.collect.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.notNullValue;

import io.tocsin.bus.Address;
import io.tocsin.bus.Limits;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.notify.LogCapture;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class BusIntakeVerticleTest {
    private Vertx vertx;
    private FakeClusterRouter clusterRouter;

    @BeforeEach
    void deploy(Vertx vertx) throws Exception {
        this.vertx = vertx;
        clusterRouter = new FakeClusterRouter(vertx);
        vertx.deployVerticle(new BusIntakeVerticle(Limits.DEFAULT, clusterRouter.collector))
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    @Test
    void objectArrayBufferAndStringAreTaken() throws Exception {
        assertThat(accepted(good())).isEqualTo(1);
        assertThat(accepted(new JsonArray().add(good()).add(good()))).isEqualTo(2);
        assertThat(accepted(good().toBuffer())).isEqualTo(1);
        assertThat(accepted("[" + good().encode() + "]")).isEqualTo(1);

        assertThat(clusterRouter.all(ResourceUsage.class))
                .hasSize(5)
                .allSatisfy(usage -> assertThat(usage.receivedAt()).isEqualTo(FakeClusterRouter.NOW));
        assertThat(clusterRouter.count("tocsin_collected_total", "source", "bus"))
                .isEqualTo(5);
    }

    @Test
    void wrongMessagesAreNamedAndTheOthersAccepted() throws Exception {
        JsonObject answer = send(new JsonArray().add(good()).add(7).add(new JsonObject().put("type", "nonsense")));

        assertThat(answer.getInteger("accepted")).isEqualTo(1);
        JsonArray rejected = answer.getJsonArray("rejected");
        assertThat(rejected).hasSize(2);
        assertThat(rejected.getJsonObject(0).getInteger("index")).isEqualTo(1);
        assertThat(rejected.getJsonObject(1).getInteger("index")).isEqualTo(2);
        assertThat(rejected.getJsonObject(1).getString("error")).contains("nonsense");
    }

    @Test
    void invalidReadingsWithoutAReplyAreAllCountedAndTheFirstAreLogged() throws Exception {
        try (LogCapture log = LogCapture.of(vertx)) {
            send(good().put("type", "answered"));
            vertx.eventBus().send(Address.TELEMETRY, good());
            vertx.eventBus().send(Address.TELEMETRY, "{");
            for (int i = 0; i < 100; i++) {
                vertx.eventBus().publish(Address.TELEMETRY, good().put("type", "nonsense"));
            }
            send(good());

            assertThat(clusterRouter.count("tocsin_collect_rejected_total", "source", "bus", "reason", "invalid"))
                    .isEqualTo(101);
            assertThat(log.lines())
                    .filteredOn(line -> line.contains("without asking for a reply"))
                    .hasSize(5)
                    .noneMatch(line -> line.contains("answered"))
                    .last()
                    .asString()
                    .contains("type", "nonsense");
        }
    }

    @Test
    void messageWithATooLongTextLeavesTheOthers() throws Exception {
        JsonObject tooLong = good().put("more", "x".repeat(65_537));
        JsonObject answer = send(new JsonArray().add(good()).add(tooLong).encode());

        assertThat(answer.getInteger("accepted")).isEqualTo(1);
        assertThat(answer.getJsonArray("rejected").getJsonObject(0).getInteger("index"))
                .isEqualTo(1);
    }

    @Test
    void manyMessagesAreTakenAtOnce() throws Exception {
        JsonArray many = new JsonArray();
        for (int i = 0; i < 3000; i++) {
            many.add(good().put("node", "n" + i));
        }

        assertThat(accepted(many)).isEqualTo(3000);
        assertThat(clusterRouter.all(ResourceUsage.class).get(2999).node()).isEqualTo("n2999");
    }

    @Test
    void senderIsToldOfALabelThatVaries() throws Exception {
        JsonObject alert = new JsonObject()
                .put("id", "a-1")
                .put("cluster", "default")
                .put("state", "firing")
                .put("message", "label request_id takes a new value in each reading")
                .put(
                        "context",
                        new JsonObject()
                                .put("readings", "resource_usage memory")
                                .put("label", "request_id"));
        vertx.eventBus().publish(Address.ALERTS_OF_TYPE + "label_varies", alert);
        JsonObject labelled = good().put("labels", new JsonObject().put("request_id", "1"));
        await().until(() -> send(labelled).getJsonArray("warnings"), notNullValue());
        assertThat(send(labelled).getJsonArray("warnings")).containsExactly(alert.getString("message"));
        assertThat(send(good()).containsKey("warnings")).isFalse();

        vertx.eventBus()
                .publish(Address.ALERTS_OF_TYPE + "label_varies", alert.copy().put("state", "resolved"));
        await().until(() -> !send(labelled).containsKey("warnings"));
    }

    @Test
    void wrongBodiesFailWithTheReason() {
        assertFailure(42, 400, "found Integer, expected a JsonObject");
        assertFailure(null, 400, "found nothing");
        assertFailure("{oops", 400, "");
        assertFailure(new JsonArray(), 400, "empty");
        assertFailure(Buffer.buffer("[".repeat(100_000)), 400, "");
        assertFailure("x".repeat(5_000_000), 400, "found 5000000 bytes, at most 4194304");
        assertThat(clusterRouter.all(Telemetry.class))
                .as("only how the intake itself is")
                .allMatch(ComponentHealth.class::isInstance);
        assertThat(clusterRouter.count("tocsin_collect_rejected_total", "source", "bus", "reason", "type"))
                .isEqualTo(2);
    }

    @Test
    void busyRouterAsksTheSenderToTryAgain() {
        clusterRouter.isBusy();

        assertFailure(good(), 503, "too much waits");
    }

    private static JsonObject good() {
        return new JsonObject()
                .put("type", "resource_usage")
                .put("node", "n1")
                .put("resource_type", "memory")
                .put("usage_percent", 89.5);
    }

    private void assertFailure(Object body, int code, String text) {
        assertThatThrownBy(() -> send(body)).cause().isInstanceOfSatisfying(ReplyException.class, reply -> {
            assertThat(reply.failureCode()).isEqualTo(code);
            assertThat(reply.getMessage()).contains(text);
        });
    }

    private int accepted(Object body) throws Exception {
        return send(body).getInteger("accepted");
    }

    private JsonObject send(Object body) throws Exception {
        return vertx.eventBus()
                .<JsonObject>request(Address.TELEMETRY, body)
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS)
                .body();
    }
}
