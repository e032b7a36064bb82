package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An installation with a time zone and a phone, but without people. It is 18:00 UTC, which is 03:00 in Tokyo. */
class OwnPhoneTest {
    private static final String CONFIG = """
            time_zone: %s
            receivers:
              phone: {type: webhook, preset: ntfy, alerts: %s, url: "http://127.0.0.1:%d/topic"}
              night-desk: {type: log}
              owl: {type: log}
            oncall:
              zone: Europe/Vienna
              rotas: {desk: {people: [owl]}}
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-02T18:00:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final int ntfyPort = vertx.createHttpServer()
            .requestHandler(request -> request.response().end("{\"id\": \"1\"}"))
            .listen(0, "127.0.0.1")
            .await()
            .actualPort();
    private LocalAppliance tocsin;

    private void start(String zone, String alerts) throws IOException {
        Path rules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/external",
                        "routing/slack",
                        "routing/pagerduty",
                        "routing/receiver_alerts")
                .folder();
        Files.writeString(
                rules.resolve("routing/shop.csv"),
                "node,hours,receivers,escalate\nshop,02:00-04:00,night-desk,never\n");
        Files.writeString(rules.resolve("routing/owl.drl"), """
                package rules;
                import io.tocsin.model.*;
                rule "the owl is notified at three"
                when $a : Alert(node == "shop") TimeOfDay(hour == 3)
                then insertLogical(new Route($a.id(), "owl")); end
                """);
        tocsin = new LocalAppliance(folder, rules)
                .withClock(clock)
                .config(CONFIG.formatted(zone, alerts, ntfyPort))
                .start();
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private String fire(String node, String severity) {
        tocsin.http()
                .telemetry(JsonObject.of("type", "system_alert", "node", node, "alert_type", node + "_broken")
                        .put("severity", severity)
                        .put("message", "broken")
                        .put("ttl", "12h"));
        return await().until(() -> tocsin.http().alerts("&node=" + node), found -> !found.isEmpty())
                .get(0)
                .getString("id");
    }

    private List<String> sent(String id) {
        return tocsin.http().get("/api/v1/alerts/" + id + "/history").json().getJsonArray("notifications").stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("state").equals("sent"))
                .map(one -> one.getString("receiver"))
                .toList();
    }

    private void awaitSent(String id, String... receivers) {
        await().untilAsserted(() -> {
            clock.advance(Duration.ofSeconds(1));
            assertThat(sent(id)).containsExactlyInAnyOrder(receivers);
        });
    }

    private void reload(String zone, String alerts) {
        PackagedJar.Result result =
                tocsin.config(CONFIG.formatted(zone, alerts, ntfyPort)).run("reload");
        assertThat(result.out()).as(result.err()).contains("→").doesNotContain("restart");
    }

    @Test
    void warningsWaitForTheMorningUnlessTheyAreAcknowledgedOrBecomeCritical() throws IOException {
        start("Asia/Tokyo", "critical_and_daytime_warnings");
        String lasting = fire("lasting", "warning");
        String taken = fire("taken", "warning");
        String rising = fire("rising", "warning");
        assertThat(tocsin.run("ack", taken, "--by", "ann").out()).contains("acknowledged");
        fire("rising", "critical");
        awaitSent(rising, "phone");
        assertThat(sent(lasting)).isEmpty();
        assertThat(tocsin.run("why", rising).out())
                .containsPattern("route[ →]+phone")
                .doesNotContain("pagerduty");
        assertThat(tocsin.output()).doesNotContain("there is no receiver");

        clock.advance(Duration.ofHours(4));
        awaitSent(lasting, "phone");
        assertThat(sent(taken)).isEmpty();
    }

    @Test
    void reloadAppliesAnotherZoneAndOtherAlertsToWhatIsOpen() throws IOException {
        start("UTC", "critical");
        String id = fire("shop", "warning");
        reload("UTC", "critical_and_warnings");
        awaitSent(id, "phone");

        reload("Asia/Tokyo", "critical_and_warnings");
        awaitSent(id, "phone", "night-desk", "owl");
        assertThat(tocsin.run("oncall", "take", "--person", "owl", "--until", "09:00")
                        .out())
                .contains("2026-03-03 09:00 JST");
        assertThat(tocsin.http().get("/api/v1/routes/test?at=09:00").json().getString("at"))
                .isEqualTo("2026-03-03T00:00:00Z");
        assertThat(tocsin.http()
                        .get("/api/v1/routes/test?at=09:00&time_zone=Europe/Vienna")
                        .json()
                        .getString("at"))
                .isEqualTo("2026-03-03T08:00:00Z");
    }
}
