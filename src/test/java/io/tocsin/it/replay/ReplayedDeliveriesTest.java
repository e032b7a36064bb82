package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.RecordingHooks;
import io.tocsin.platform.clock.RunningClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replays the recording of a real appliance, and compares what the replay delivers with what the fake services have received. */
@Slow
class ReplayedDeliveriesTest {
    private static final String RULES = """
            package rules;

            import io.tocsin.model.*;

            rule "a component is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of($c.component(), $c).critical($c.component() + " is unhealthy")); end

            rule "everybody is notified" when $a : Alert(state != AlertState.PENDING)
            then
                insertLogical(new Route($a.id(), "ann"));
                insertLogical(new Route($a.id(), "tickets"));
                insertLogical(new Route($a.id(), "pager"));
            end
            """;
    private static final String CONFIG = """
            time_zone: Asia/Tokyo
            telemetry: {default_ttl: 24h}
            receivers:
              ann-chat: {type: webhook, url: "http://%1$s/ann-chat"}
              ann-siren: {type: webhook, url: "http://%1$s/ann-siren"}
              tickets: {type: webhook, url: "http://%1$s/tickets", send_resolved: false}
              pager: {type: pagerduty, url: "%2$s", routing_key: "%3$s"}
            oncall:
              people:
                ann: {phone: "+436601111111", receivers: [ann-chat, ann-siren after 2m], ways: [sms, call after 20m]}
            """;
    private static final Map<String, String> CHANGES =
            Map.of("trigger", "fired", "acknowledge", "acknowledged", "resolve", "resolved");

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final RunningClock time = new RunningClock();
    private final FakeTwilio twilio = new FakeTwilio(vertx, time.clock()::instant);
    private final FakePagerDuty pager = FakePagerDuty.start(vertx, time.clock()::instant);
    private RecordingHooks hooks;
    private LocalAppliance tocsin;

    @BeforeEach
    void start() throws IOException {
        hooks = new RecordingHooks();
        twilio.beforeResponse(FakeTwilio.Sms::deliver);
        Files.writeString(Files.createDirectories(folder.resolve("rules/site")).resolve("all.drl"), RULES);
        tocsin = new LocalAppliance(folder, folder.resolve("rules"))
                .withClock(time.clock())
                .set("telemetry.record=true");
        tocsin.config(twilio.config(tocsin.url()) + CONFIG.formatted(hooks.address(), pager.url(), "k".repeat(32)))
                .start();
    }

    @AfterEach
    void stop() {
        tocsin.close();
        hooks.close();
        time.close();
        vertx.close().await();
    }

    @Test
    void replayDeliversWhatTheServicesHaveReceived() {
        String answered = fire("db");
        acknowledge(answered);
        recover("db", answered);
        String sleptThrough = fire("queue");
        time.skipping(Duration.ofSeconds(125))
                .until(() -> !hooks.at("/ann-siren").isEmpty());
        recover("queue", sleptThrough);
        tocsin.stop();

        JsonObject replay = new JsonObject(replay("-o", "json"));

        assertThat(received("ann-siren")).containsExactly("queue fired", "queue resolved");
        assertThat(received("tickets")).containsExactly("db fired", "db acknowledged", "queue fired");
        for (String hook : List.of("ann-chat", "ann-siren", "tickets")) {
            assertThat(listed(replay, "delivered", hook)).as(hook).isEqualTo(received(hook));
        }
        assertThat(listed(replay, "delivered", "pager"))
                .map(one -> one.split(" ")[1])
                .isEqualTo(pager.events().stream()
                        .map(one -> CHANGES.get(one.getString("event_action")))
                        .toList());
        assertThat(listed(replay, "delivered", "ann/sms"))
                .hasSameSizeAs(twilio.messages())
                .contains("db fired")
                .doesNotContain("db acknowledged");
        assertThat(listed(replay, "delivered", "ann/call"))
                .hasSameSizeAs(twilio.calls())
                .isEmpty();
        assertThat(listed(replay, "notifications", "ann/call")).contains("db fired", "queue fired");
        String endInTokyo = DateTimeFormatter.ofPattern("HH:mm:ss VV")
                .format(replay.getJsonObject("past").getInstant("end").atZone(ZoneId.of("Asia/Tokyo")));
        assertThat(replay())
                .contains(endInTokyo)
                .containsPattern("ann-siren +2\n")
                .doesNotContain("ann/call");
    }

    private void report(String component, String status) {
        tocsin.http()
                .telemetry(new JsonObject()
                        .put("type", "component_health")
                        .put("node", component + "-1")
                        .put("component", component)
                        .put("status", status));
    }

    private String fire(String component) {
        report(component, "unhealthy");
        await().until(() -> received("ann-chat").contains(component + " fired"));
        String id = tocsin.http().alerts("&alert_type=" + component).get(0).getString("id");
        await().until(() -> pending(id).allMatch(List.of("ann-siren", "ann/call")::contains));
        return id;
    }

    private void acknowledge(String id) {
        PackagedJar.Result result = tocsin.run("ack", id, "--by", "ann");
        assertThat(result.code()).as(result.all()).isZero();
        awaitDeliveries(id);
    }

    private void recover(String component, String id) {
        report(component, "healthy");
        // until the end is stored, nothing is pending for an alert that is acknowledged
        time.skipping(Duration.ofSeconds(3)).until(() -> received("ann-chat").contains(component + " resolved"));
        awaitDeliveries(id);
    }

    private void awaitDeliveries(String id) {
        time.skipping(Duration.ofSeconds(3))
                .untilAsserted(() -> assertThat(pending(id)).isEmpty());
    }

    /** The receivers for which a notification of an alert waits. */
    private Stream<String> pending(String id) {
        return objects(tocsin.http()
                        .get("/api/v1/alerts/" + id + "/history")
                        .json()
                        .getJsonArray("notifications"))
                .filter(one -> one.getString("state").equals("pending"))
                .map(one -> one.getString("receiver"));
    }

    private List<String> received(String hook) {
        return hooks.at("/" + hook).stream()
                .flatMap(RecordingHooks::alerts)
                .map(one -> one.getString("type") + " " + one.getString("change"))
                .toList();
    }

    private String replay(String... options) {
        Stream<String> words = Stream.of(
                "replay",
                "--rules",
                folder.resolve("rules").toString(),
                tocsin.data().resolve("recordings").toString());
        PackagedJar.Result result = LocalAppliance.command(
                Map.of(), Stream.concat(words, Stream.of(options)).toArray(String[]::new));
        assertThat(result.code()).as(result.all()).isZero();
        return result.out();
    }

    private static List<String> listed(JsonObject replay, String list, String receiver) {
        return objects(replay.getJsonArray("alerts"))
                .flatMap(alert -> objects(alert.getJsonObject("rules").getJsonArray(list))
                        .filter(one -> one.getString("receiver").equals(receiver))
                        .map(one -> alert.getString("alert_type") + " " + one.getString("change")))
                .toList();
    }

    private static Stream<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast);
    }
}
