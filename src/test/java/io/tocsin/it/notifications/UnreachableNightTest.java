package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakeCall;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.it.HttpCaller;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nights in which calls and SMS do not get through or are not needed, on a whole appliance with the shipped rules. Ann is on call, and bob is next. */
@Slow
class UnreachableNightTest {
    private static final String ANN = "+436601234567";
    private static final String BOB = "+436607654321";
    private static final Instant NIGHT = Instant.parse("2026-03-03T02:00:00Z");
    private static final List<String> RULES = List.of(
            "threshold/component.drl",
            "threshold/health_check.drl",
            "routing/slack.drl",
            "escalation/ladder_critical.drl");

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(NIGHT);
    private final Vertx vertx = Vertx.vertx();
    private final FakeTwilio twilio = new FakeTwilio(vertx, clock::instant);
    private final FakeSlack slack = FakeSlack.start(vertx, clock::instant);
    private final int port = FreePorts.free();
    private final HttpCaller http = new HttpCaller("http://127.0.0.1:" + port);
    private Appliance tocsin;

    /** @param routes the table of routes; null for none */
    private void start(String ann, String bob, String routes) throws Exception {
        for (String file : RULES) {
            Path copy = folder.resolve("rules").resolve(file);
            Files.createDirectories(copy.getParent());
            Files.copy(Path.of("rules", file), copy);
        }
        if (routes != null) {
            Files.writeString(folder.resolve("rules/routing/teams.csv"), routes);
        }
        Files.writeString(
                folder.resolve("tocsin.yaml"),
                twilio.config("http://127.0.0.1:" + port) + """
                telemetry: {default_ttl: 24h}
                receivers: {slack: {url: "%s", mention: {ann: U012ABC, bob: U034DEF}}}
                oncall:
                  rotas: {oncall: {people: [ann, bob], from: "2026-03-02"}}
                  people: {ann: %s, bob: %s}
                """.formatted(slack.url(), ann, bob));
        Map<String, String> sets = Map.ofEntries(
                Map.entry("http.port", "" + port),
                Map.entry("hazelcast.enabled", "false"),
                Map.entry("collect.host.enabled", "false"),
                Map.entry("rehearse", "false"));
        Overrides overrides = new Overrides(folder.resolve("rules"), folder.resolve("data"));
        tocsin = Appliance.start(
                ConfigLoader.load(folder.resolve("tocsin.yaml"), sets, Map.of(), overrides)
                        .settings(),
                clock);
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
        assertThat(twilio.violations()).isEmpty();
    }

    private static String person(String number, String ways) {
        return "{phone: \"" + number + "\", ways: [" + ways + "]}";
    }

    private void eventually(ThrowingRunnable assertion) {
        clock.passing(Duration.ofMillis(100))
                .pollInterval(Duration.ofMillis(50))
                .untilAsserted(assertion);
    }

    /** Returns the id of the critical alert. */
    private String databaseFails() {
        http.telemetry(
                JsonObject.of("type", "component_health", "node", "n1", "component", "db", "status", "unhealthy"));
        eventually(() -> assertThat(http.alerts("&node=n1")).hasSize(1));
        return http.alerts("&node=n1").get(0).getString("id");
    }

    /** Waits for a call to a number, counted from 1. */
    private FakeCall call(String number, int count) {
        eventually(() -> assertThat(calls(number)).hasSizeGreaterThanOrEqualTo(count));
        return calls(number).get(count - 1);
    }

    private List<FakeCall> calls(String number) {
        return twilio.calls().stream().filter(one -> one.to().equals(number)).toList();
    }

    private List<JsonObject> objects(String path, String field) {
        return http.get(path).json().getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    @Test
    void slackMentionsThePersonOnCallButNotAtTheEnd() throws Exception {
        start(person(ANN, "sms"), person(BOB, "sms"), "type,receivers\ncomponent_unhealthy,\"slack,oncall\"\n");
        databaseFails();
        eventually(() -> assertThat(slack.messages()).hasSize(1));
        http.telemetry(JsonObject.of("type", "component_health", "node", "n1", "component", "db", "status", "healthy"));
        clock.passing(Duration.ofSeconds(2)).until(() -> slack.messages().size() == 2);

        assertThat(slack.messages().get(0).encode()).contains("\"On call: <@U012ABC>\"");
        assertThat(slack.messages().get(1).encode()).contains("Resolved").doesNotContain("On call");
    }

    /** Receiver, change and state of each notification. */
    private List<String> history(String alertId) {
        return objects("/api/v1/alerts/" + alertId + "/history", "notifications").stream()
                .map(one -> one.getString("receiver") + " " + one.getString("change") + " " + one.getString("state"))
                .toList();
    }

    private List<String> failing(String person) {
        return objects("/api/v1/oncall/people/" + person, "ways").stream()
                .map(way -> way.getString("problem"))
                .filter(problem -> problem != null && problem.startsWith("does not work"))
                .toList();
    }

    @Test
    void silenceIsToldByTheMethodsThatHavePagedAndAResolutionAfterTheShiftByNone() throws Exception {
        twilio.beforeResponse(FakeTwilio.Sms::deliver);
        start(person(ANN, "sms, call after 30m"), person(BOB, "sms"), "receivers,escalate\nslack oncall,never\n");
        String id = databaseFails();
        eventually(() -> assertThat(history(id)).contains("ann/sms fired sent"));

        JsonObject silence =
                JsonObject.of("matchers", List.of("node=n1"), "ends_at", "2026-03-03T04:00:00Z", "created_by", "bob");
        assertThat(http.post("/api/v1/silences", silence).status()).isEqualTo(200);
        eventually(() -> assertThat(history(id))
                .contains("ann/sms acknowledged sent", "ann/call fired skipped", "ann/call acknowledged skipped"));
        assertThat(twilio.messages().get(1).body()).contains("Silenced by bob until 04:00", "db is unhealthy");
        assertThat(http.alert(id).getString("state")).isEqualTo("firing");

        JsonObject cover =
                JsonObject.of("rota", "oncall", "person", "bob", "until", "2026-03-03T10:00:00Z", "created_by", "bob");
        assertThat(http.post("/api/v1/oncall/takeovers", cover).status()).isEqualTo(200);
        http.telemetry(JsonObject.of("type", "component_health", "node", "n1", "component", "db", "status", "healthy"));
        clock.advance(Duration.ofMinutes(1));
        eventually(() -> assertThat(history(id)).contains("slack resolved sent", "ann/sms resolved skipped"));
        assertThat(twilio.messages()).hasSize(2);
        assertThat(twilio.calls()).isEmpty();
    }

    @Test
    void firstPhoneIsOffAndTheSecondOneGetsNoSmsButTakesTheCall() throws Exception {
        twilio.beforeResponse(sms -> sms.fail(sms.to().equals(ANN) ? 30003 : 30007));
        start(person(ANN, "sms, call"), person(BOB, "sms, call after 2m"), null);
        String id = databaseFails();
        eventually(() -> assertThat(history(id)).contains("slack fired sent"));

        clock.advance(Duration.ofMinutes(5));
        for (int count = 1; count <= 3; count++) {
            call(ANN, count).noAnswer();
            int attempts = count;
            eventually(() -> assertThat(objects("/api/v1/alerts/" + id + "/history", "notifications"))
                    .anyMatch(one -> one.getString("receiver").equals("ann/call")
                            && (one.getString("state").equals("skipped")
                                    || one.getJsonArray("attempts").size() == attempts)));
            clock.advance(Duration.ofMinutes(1));
        }
        assertThat(history(id))
                .contains("ann/sms escalated skipped", "ann/call escalated skipped")
                .noneMatch(one -> one.startsWith("bob"));
        assertThat(objects("/api/v1/receivers", "receivers"))
                .filteredOn(one -> one.getString("receiver").equals("ann/call"))
                .extracting(one -> one.getString("state"))
                .containsExactly("unknown");

        clock.advance(Duration.between(clock.instant(), NIGHT.plus(Duration.ofMinutes(15))));
        eventually(() -> assertThat(history(id)).contains("bob/sms escalated failed"));
        assertThat(failing("bob")).singleElement().asString().contains("30007");
        assertThat(failing("ann")).isEmpty();

        // the call does not wait its 2 minutes for an SMS that has failed
        FakeCall taken = call(BOB, 1);
        assertThat(clock.instant()).isBefore(NIGHT.plus(Duration.ofMinutes(17)));
        assertThat(taken.pickUp()).contains("db is unhealthy");
        assertThat(taken.press("1")).isEqualTo("Acknowledged. Goodbye.");
        assertThat(http.alert(id).getString("acknowledged_by")).isEqualTo("bob");
        eventually(() -> assertThat(history(id)).contains("bob/call escalated sent"));
        assertThat(history(id)).noneMatch(one -> one.matches("(ann/.*|bob/sms) escalated sent"));
        assertThat(objects("/api/v1/receivers", "receivers"))
                .filteredOn(one -> one.getString("receiver").equals("bob/sms"))
                .extracting(one -> one.getString("state"))
                .containsExactly("failing");
        eventually(() -> assertThat(slack.messages().toString()).contains("bob/sms does not work"));
        eventually(() -> assertThat(call(ANN, 4).status()).isEqualTo("canceled"));
    }

    @Test
    void nextPersonIsNotifiedAtOnceWhenTheOnlyNumberOfThePersonOnCallIsRefused() throws Exception {
        start(person(FakeTwilio.INVALID, "sms"), person(BOB, "call"), "node,receivers,escalate\nn1,oncall,never\n");
        String id = databaseFails();

        FakeCall call = call(BOB, 1);
        assertThat(clock.instant()).isBefore(NIGHT.plus(Duration.ofMinutes(1)));
        assertThat(call.pickUp()).contains("db is unhealthy");
        call.press("1");
        assertThat(http.alert(id).getString("acknowledged_by")).isEqualTo("bob");
        assertThat(history(id)).contains("ann/sms fired failed");
        assertThat(failing("ann")).singleElement().asString().contains("21211");
        eventually(() -> assertThat(slack.messages().toString())
                .contains("ann cannot be reached", "21211")
                .doesNotContain(FakeTwilio.INVALID));
    }

    @Test
    void smsTellsAStandInWhyItComes() throws Exception {
        start(person(FakeTwilio.INVALID, "sms"), person(BOB, "sms"), "node,receivers,escalate\nn1,oncall,never\n");
        databaseFails();
        eventually(() -> assertThat(twilio.messages()).anyMatch(sms -> sms.to().equals(BOB)));
        assertThat(twilio.messages())
                .extracting(FakeTwilio.Sms::body)
                .anyMatch(text -> text.contains("db is unhealthy (ann cannot be reached)"));
    }
}
