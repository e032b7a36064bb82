package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running appliance with a critical alert, whose receiver is renamed in the routing table and in the configuration. */
@Slow
class OneReloadTest {
    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private FakePagerDuty byDefault;
    private FakePagerDuty team;
    private Path table;
    private LocalAppliance tocsin;
    private String id;

    @BeforeEach
    void start() throws IOException {
        byDefault = FakePagerDuty.start(vertx);
        team = FakePagerDuty.start(vertx);
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/external", "routing/pagerduty")
                .folder();
        table = rules.resolve("routing/teams.csv");
        tocsin = new LocalAppliance(folder, rules).withSkips().set("store.degraded_after=10m");
        route("db-pd");
        configure("db-pd", "");
        tocsin.start();
        tocsin.http()
                .telemetry(JsonObject.of(
                        "type",
                        "system_alert",
                        "node",
                        "db1",
                        "alert_type",
                        "broken",
                        "severity",
                        "critical",
                        "message",
                        "no"));
        id = await().until(() -> team.incidents().keySet(), ids -> !ids.isEmpty())
                .iterator()
                .next();
    }

    @AfterEach
    void end() {
        tocsin.close();
        vertx.close().await();
    }

    private void route(String receiver) throws IOException {
        Files.writeString(table, "node,receivers,escalate\ndb*," + receiver + ",never\n");
    }

    private void configure(String receiver, String more) {
        tocsin.config("""
                receivers:
                  pagerduty: {url: '%s', routing_key: %s}
                  %s: {type: pagerduty, url: '%s', routing_key: %s}
                """.formatted(byDefault.url(), "d".repeat(32), receiver, team.url(), "t".repeat(32)) + more);
    }

    private JsonObject last(String reload) {
        JsonObject last = tocsin.http().get("/api/v1/rules").json().getJsonObject(reload);
        return last == null ? new JsonObject() : last;
    }

    /** The receivers that the alert has, or has had, notifications for. */
    private List<String> notified() {
        return tocsin.http().get("/api/v1/alerts/" + id + "/history").json().getJsonArray("notifications").stream()
                .map(one -> ((JsonObject) one).getString("receiver"))
                .distinct()
                .toList();
    }

    private void incidentGoesOnAt(String receiver) {
        tocsin.skipping(2).until(() -> notified().contains(receiver));
        assertThat(notified()).doesNotContain("pagerduty");
        assertThat(byDefault.events()).isEmpty();
        assertThat(team.events())
                .allMatch(event -> event.getString("event_action").equals("trigger"));
        assertThat(team.incidents()).containsOnlyKeys(id);
    }

    @Test
    void renameInAnyOrderPagesNobodyElse() throws IOException {
        route("both");
        configure("both", "");
        incidentGoesOnAt("both");

        route("second");
        tocsin.skipping(2).until(() -> last("last_reload").getBoolean("waiting", false));
        configure("second", "");
        incidentGoesOnAt("second");

        configure("third", "");
        PackagedJar.Result waiting = tocsin.run("reload");
        assertThat(waiting.all())
                .contains("configuration not reloaded yet: routing/teams.csv:2 would have no receiver, as the edit"
                        + " leaves no working second. It waits until the table is changed too");
        route("third");
        incidentGoesOnAt("third");
    }

    @Test
    void mistakeInOnePartBlocksOnlyTheOtherHalfOfARename() throws IOException {
        Files.writeString(table, "node,recievers,escalate\ndb*,db-new,never\n");
        configure("db-pd", "time_zone: Europe/Vienna\n");
        assertThat(tocsin.run("reload").all()).contains("rules not reloaded: ", "configuration reloaded");
        configure("db-new", "");
        assertThat(tocsin.run("reload").all()).contains("configuration not reloaded yet");

        route("db-new");
        assertThat(tocsin.run("reload").all()).contains("rules reloaded", "configuration reloaded");
        incidentGoesOnAt("db-new");

        Files.writeString(table, "node,receivers,escalate\n,nobody,never\n");
        assertThat(tocsin.run("reload").all()).contains("rules not reloaded: nobody would hear of a critical alert");
        route("missing");
        assertThat(tocsin.run("reload").all()).contains("rules not reloaded yet: routing/teams.csv:2");
        assertThat(tocsin.run("reload", "--force").all())
                .contains("rules reloaded", "warning: routing/teams.csv:2 names missing, which is not a receiver");
        tocsin.skipping(2).until(() -> !byDefault.incidents().isEmpty());
    }

    @Test
    void startNeverWaits() {
        configure("db-new", "");
        assertThat(tocsin.run("reload").all()).contains("configuration not reloaded yet");
        tocsin.stop();
        tocsin.start();
        assertThat(tocsin.run("notify", "status").out()).contains("db-new");
        assertThat(last("last_configuration_reload").getBoolean("waiting", false))
                .isFalse();
    }
}
