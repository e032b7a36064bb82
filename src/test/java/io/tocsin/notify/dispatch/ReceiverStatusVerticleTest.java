package io.tocsin.notify.dispatch;

import static io.tocsin.notify.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.monitor.port.ReceiversResponse.Attempt;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.dispatch.MemberDeliveryStatus.LastAnswer;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ReceiverStatusVerticleTest {
    private final MemoryOutbox outbox = new MemoryOutbox();
    private final TestPorts ports = TestPorts.create();
    private final ManualClock clock = new ManualClock(SampleNotifications.T0);

    private static <T> T result(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(2, TimeUnit.MINUTES);
    }

    private DispatchVerticle dispatcher(String name, Receiver receiver) {
        return DispatchFixtures.dispatchVerticle(
                new LogSettings(name), receiver, outbox, clock, new SimpleMeterRegistry(), health -> {});
    }

    /** The status of the one receiver about which members have sent these documents. */
    private static JsonObject merged(Map<String, Attempt> stored, JsonObject... sent) {
        List<MemberDeliveryStatus> answers = JsonBinder.listFromJson(List.of(sent), MemberDeliveryStatus.class);
        return JsonBinder.toJson(ReceiverStatusVerticle.merged(answers, stored, any -> Optional.empty())
                .getFirst());
    }

    @Test
    void stateIsThatOfTheLastAnswer(Vertx vertx) throws Exception {
        DispatchVerticle refuses =
                dispatcher("slack", any -> Future.succeededFuture(new DeliveryResult.GiveUp("HTTP 403 invalid_token")));
        DispatchVerticle unused = dispatcher("mail", any -> Future.succeededFuture(new DeliveryResult.Delivered("ok")));
        outbox.add(SampleNotifications.notification("slack", "n1", 1, ChangeKind.FIRED));
        result(vertx.deployVerticle(refuses));
        result(vertx.deployVerticle(unused));
        result(vertx.deployVerticle(
                new ReceiverStatusVerticle(List.of(refuses, unused), "host", null, List::of, ports.receivers)));
        await().until(() -> outbox.get(0).state() == NotificationState.FAILED);
        JsonArray receivers = result(ports.receivers.caller().get()).getJsonArray("receivers");
        JsonObject slack = receivers.getJsonObject(0);
        assertThat(slack.getString("state")).isEqualTo("failing");
        assertThat(slack.getString("member")).isEqualTo("host");
        assertThat(slack.getInteger("given_up")).isEqualTo(1);
        assertThat(slack.getJsonObject("last_answer").getString("text")).isEqualTo("HTTP 403 invalid_token");
        assertThat(slack.getJsonObject("last_given_up").getString("alert_id"))
                .isEqualTo(outbox.get(0).alertId());
        assertThat(receivers.getJsonObject(1).getString("state")).isEqualTo("unknown");
    }

    @Test
    void storedFailureIsShownButOnlyAStoredDeliverySaysHowTheReceiverIs() {
        JsonObject unused = JsonObject.of("receiver", "slack", "delivers", true, "waiting", 0, "given_up", 0);
        Map.of("sent", "ok", "failed", "unknown").forEach((outcome, state) -> {
            JsonObject stored =
                    JsonObject.of("at", "2026-11-23T13:30:00Z", "alert_id", "a-1", "text", "HTTP", "outcome", outcome);
            JsonObject merged = merged(Map.of("slack", JsonBinder.fromJson(stored, Attempt.class)), unused);
            assertThat(merged.getJsonObject("last_answer")).isEqualTo(stored);
            assertThat(merged.getString("state")).isEqualTo(state);
        });
    }

    /** A member of 0.4.0 takes the key for true, whatever its value. */
    @Test
    void serviceWorksIsSentOnlyIfItDoes() {
        Attempt attempt = new Attempt(SampleNotifications.T0, "a-1", "busy", "failed");
        assertThat(JsonBinder.toJson(new LastAnswer(attempt, false)).fieldNames())
                .containsExactly("at", "alert_id", "text", "outcome");
        JsonObject sent = JsonBinder.toJson(new LastAnswer(attempt, true));
        assertThat(sent.getBoolean("service_works")).isTrue();
        assertThat(JsonBinder.fromJson(sent, LastAnswer.class)).isEqualTo(new LastAnswer(attempt, true));
    }

    /** After a takeover the last answer is that of the previous member until there is another one. */
    @Test
    void deliveringMemberReportsTheBacklog() {
        JsonObject answer = new JsonObject()
                .put("at", "2026-11-23T13:30:00Z")
                .put("alert_id", "a-1")
                .put("text", "ok")
                .put("outcome", "sent");
        JsonObject here = new JsonObject()
                .put("receiver", "slack")
                .put("member", "a:1")
                .put("delivers", false)
                .put("waiting", 0)
                .put("given_up", 2)
                .put("last_answer", answer);
        JsonObject there = new JsonObject()
                .put("receiver", "slack")
                .put("member", "b:1")
                .put("delivers", true)
                .put("waiting", 7)
                .put("given_up", 1);
        JsonObject merged = merged(Map.of(), here, there);
        assertThat(merged.getString("member")).isEqualTo("b:1");
        assertThat(merged.getInteger("waiting")).isEqualTo(7);
        assertThat(merged.getInteger("given_up")).isEqualTo(3);
        assertThat(merged.getString("state")).isEqualTo("ok");
        assertThat(merged.getJsonObject("last_answer")).isEqualTo(answer);
        there.put("delivers", false);
        assertThat(merged(Map.of(), here, there).getValue("member")).isNull();
    }
}
