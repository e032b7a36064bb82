package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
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
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole appliance on a set clock, which begins on Monday at 07:30 in Vienna. Bob follows ann at 09:00. */
class ShiftNoticesTest {
    private static final String RULES = """
            package rules;

            import io.tocsin.model.*;

            rule "a component is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of("component", $c).critical($c.component() + " is unhealthy")); end
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-09T06:30:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final FakeTwilio twilio = new FakeTwilio(vertx, clock::instant);
    private final int port = FreePorts.free();
    private final HttpCaller http = new HttpCaller("http://127.0.0.1:" + port);
    private Appliance tocsin;

    private void start(boolean notices) throws Exception {
        start(notices, text -> text);
    }

    private void start(boolean notices, UnaryOperator<String> edit) throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/threshold")).resolve("component.drl"), RULES);
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                twilio.config("http://127.0.0.1:" + port) + edit.apply("""
                telemetry: {default_ttl: 24h}
                oncall:
                  zone: Europe/Vienna
                  shift_notices: %s
                  rotas: {oncall: {people: [ann, bob], handover: "mon 09:00", from: 2026-03-02}}
                  people:
                    ann: {phone: "+436601111111", ways: [call, sms after 2m]}
                    bob: {phone: "+436602222222", ways: [call, sms after 2m]}
                """.formatted(notices)));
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

    private List<String> messages(int count) {
        await().pollInterval(Duration.ofMillis(50)).until(() -> {
            clock.advance(Duration.ofSeconds(5));
            return twilio.messages().size() >= count;
        });
        return twilio.messages().stream()
                .map(one -> one.to() + " " + one.body())
                .toList();
    }

    private void annTakesOver(String from, String until) {
        JsonObject takeover = JsonObject.of("person", "ann", "from", from, "until", until, "created_by", "ann");
        assertThat(http.post("/api/v1/oncall/takeovers", takeover).status()).isEqualTo(200);
    }

    @Test
    void successorOfAPersonWhoIsRemovedDuringAShiftIsToldAtOnce() throws Exception {
        start(true);
        clock.advance(Duration.ofMinutes(30));
        messages(1);
        tocsin.close();

        start(true, text -> text.replace("[ann, bob]", "[bob]").replaceFirst(" +ann: .*\n", ""));
        assertThat(messages(2).get(1))
                .startsWith("+436602222222 Tocsin: No open problems, no silences.\nYou are now on call for oncall");
    }

    @Test
    void smsThatIsFullOfProblemsStillSaysWhenTheShiftBegins() throws Exception {
        start(true);
        for (int i = 0; i < 12; i++) {
            http.telemetry(JsonObject.of(
                    "type", "component_health", "node", "database-" + i, "component", "db", "status", "unhealthy"));
        }
        clock.advance(Duration.ofMinutes(30));

        assertThat(messages(1).get(0))
                .startsWith(
                        "+436602222222 Tocsin: Your next shift: Mon 9 Mar 09:00 CET.\n12 open problems (12 critical)");
    }

    @Test
    void shiftAndOverrideAreToldOnceAcrossARestartAndNothingFromBeforeNoticesWereOn() throws Exception {
        start(false);
        annTakesOver("2026-03-12T11:00:00Z", "2026-03-12T12:00:00Z");
        http.telemetry(
                JsonObject.of("type", "component_health", "node", "n1", "component", "db", "status", "unhealthy"));
        JsonObject silence = JsonObject.of(
                "matchers", JsonArray.of("node=n2"), "ends_at", "2026-03-09T12:00:00Z", "created_by", "ann");
        assertThat(http.post("/api/v1/silences", silence).status()).isEqualTo(200);
        await().until(() -> !http.alerts("&node=n1").isEmpty());
        tocsin.close();

        start(true);
        clock.advance(Duration.ofMinutes(30));
        assertThat(messages(1)).containsExactly("""
                        +436602222222 Tocsin: 1 open problem (1 critical), 1 silence.
                        - n1: db is unhealthy
                        You are on call for oncall from Mon 9 Mar 09:00 CET until Thu 12 Mar 12:00.
                        Then for oncall from Thu 12 Mar 13:00 CET until Mon 16 Mar 09:00.
                        Silenced: node="n2" until Mon 9 Mar 13:00.""");
        tocsin.close();

        start(true);
        annTakesOver("2026-03-10T11:00:00Z", "2026-03-10T17:00:00Z");
        assertThat(messages(2)).hasSize(2).last().asString().startsWith("""
                        +436602222222 Tocsin: Your shifts have changed.
                        You are no longer on call for oncall from Tue 10 Mar 12:00 CET until Tue 10 Mar 18:00 (override by ann).
                        Your next shift is for oncall from Mon 9 Mar 09:00 CET until Tue 10 Mar 12:00.
                        Then for oncall from Tue 10 Mar 18:00 CET until Thu 12 Mar 12:00.
                        """);
        assertThat(twilio.calls()).isEmpty();
    }
}
