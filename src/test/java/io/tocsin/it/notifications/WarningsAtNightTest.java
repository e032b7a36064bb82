package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.it.HttpCaller;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole appliance on a set clock, at 02:00 in Vienna. All alerts go to ann. */
@Slow
class WarningsAtNightTest {
    private static final String ANN = "/api/v1/oncall/people/ann";
    private static final Instant MORNING = Instant.parse("2026-03-03T06:00:00Z");

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-03T01:00:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final FakeTwilio twilio = new FakeTwilio(vertx, clock::instant);
    private final int port = FreePorts.free();
    private final HttpCaller http = new HttpCaller("http://127.0.0.1:" + port);
    private Appliance tocsin;

    @BeforeEach
    void writeRules() throws Exception {
        Path rules = Files.createDirectories(folder.resolve("rules/threshold"));
        Files.copy(Path.of("rules/threshold/external.drl"), rules.resolve("external.drl"));
        Files.copy(Path.of("rules/absence/node_silent.drl"), rules.resolve("node_silent.drl"));
        Files.writeString(rules.resolve("route.drl"), """
                package rules;

                import io.tocsin.model.*;

                rule "all goes to ann" when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "ann")); end
                """);
    }

    /** @param onCall the beginning of the section {@code oncall} */
    private void start(String onCall, String ann) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                twilio.config("http://127.0.0.1:" + port) + onCall
                        + "  people: {ann: {phone: \"+436601234567\", time_zone: Europe/Vienna, " + ann + "}}\n");
        Map<String, String> sets = Map.of(
                "http.port",
                "" + port,
                "hazelcast.enabled",
                "false",
                "collect.host.enabled",
                "false",
                "rehearse",
                "false");
        Overrides overrides = new Overrides(folder.resolve("rules"), folder.resolve("data"));
        tocsin = Appliance.start(
                ConfigLoader.load(file, sets, Map.of(), overrides).settings(), clock);
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private void post(String name, String severity, String sender) {
        JsonObject labels = JsonObject.of("alertname", name, "instance", name + ":9100");
        JsonObject alert = JsonObject.of(
                "labels",
                severity == null ? labels : labels.put("severity", severity),
                "generatorURL",
                "http://" + sender + "/graph");
        assertThat(http.post(
                                "/api/v2/alerts",
                                "application/json",
                                JsonArray.of(alert).encode())
                        .status())
                .isEqualTo(200);
    }

    /** The ways that the alert about a node is planned for, each with whether it waits for the morning. Lets time pass until it fires. */
    private List<String> planned(String node) {
        return await().pollInterval(Duration.ofMillis(20))
                .until(
                        () -> {
                            Optional<JsonObject> alert =
                                    http.alerts("&node=" + node).stream().findFirst();
                            if (alert.isEmpty()) {
                                clock.advance(Duration.ofSeconds(5));
                            }
                            return alert.map(one -> notifications(one.getString("id")))
                                    .orElse(List.of());
                        },
                        found -> !found.isEmpty());
    }

    private List<String> notifications(String id) {
        return http.get("/api/v1/alerts/" + id + "/history").json().getJsonArray("notifications").stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("change").equals("fired"))
                .map(one -> {
                    Instant due = one.getInstant("next_attempt_at");
                    return one.getString("receiver") + (due == null || due.isBefore(MORNING) ? " now" : " at " + due);
                })
                .sorted()
                .toList();
    }

    @Test
    void warningsNeverCallAndOnlyThoseOfUnknownImpactComeAtNight() throws Exception {
        start("oncall:\n", "ways: [sms, call after 5m]");
        post("cert", "warning", "prom:9090");
        post("down", "critical", "prom:9090");
        post("odd", "sev-high", "prom:9090");
        post("bare", null, "prom:9090");
        post("Watchdog", "none", "beating:9090");
        http.telemetry(JsonObject.of("type", "component_health", "node", "n1", "component", "db", "status", "healthy"));

        assertThat(planned("cert")).containsExactly("ann/sms at " + MORNING);
        assertThat(planned("down")).containsExactly("ann/call now", "ann/sms now");
        assertThat(planned("odd")).containsExactly("ann/sms now");
        assertThat(planned("bare")).containsExactly("ann/sms now");

        // a monitoring system is known as one after a restart too
        tocsin.close();
        start("oncall:\n", "ways: [sms, call after 5m]");
        assertThat(planned("n1")).containsExactly("ann/sms at " + MORNING);
        assertThat(planned("beating:9090")).containsExactly("ann/sms now");
        assertThat(planned("prom:9090")).containsExactly("ann/sms now");
    }

    @Test
    void withoutTheHoursForAllOwnQuietHoursHoldBackEveryWarning() throws Exception {
        start(
                "oncall:\n  calls_for: info\n  quiet_hours: none\n",
                "ways: [sms, call after 5m], quiet_hours: \"22:00-07:00\"");
        post("bare", null, "prom:9090");
        assertThat(planned("bare")).containsExactly("ann/call at " + MORNING.plusSeconds(300), "ann/sms at " + MORNING);
    }

    @Test
    void choiceKeepsTheSettingsForAllUnlessItSaysOtherwise() throws Exception {
        start("oncall:\n  country_codes: [\"+43\"]\n", "ways: [sms]");
        JsonObject shown = http.post(ANN + "/ways", JsonObject.of("ways", JsonArray.of("sms", "call")))
                .json();
        assertThat(shown.getString("quiet_hours")).isEqualTo("22:00-07:00");
        assertThat(shown.getJsonArray("ways").getJsonObject(1).getString("min_severity"))
                .isEqualTo("critical");
        post("first", "warning", "prom:9090");
        assertThat(planned("first")).containsExactly("ann/sms at " + MORNING);

        http.post(
                ANN + "/ways",
                JsonObject.of("ways", JsonArray.of("sms if critical", "call if warning"), "quiet_hours", "none"));
        post("second", "warning", "prom:9090");
        assertThat(planned("second")).containsExactly("ann/call now");

        var refused = http.post(ANN + "/phone", JsonObject.of("phone", "+882 1234 5678"));
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.json().encode()).contains("not in oncall.country_codes; allowed: +43");
        assertThat(http.post(ANN + "/phone", JsonObject.of("phone", "+43 660 7654321"))
                        .status())
                .isEqualTo(200);
    }
}
