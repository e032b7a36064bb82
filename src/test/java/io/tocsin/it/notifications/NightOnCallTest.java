package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakeCall;
import io.tocsin.fake.FakePushService;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole appliance on a set clock, with stand-ins for a push service and for Twilio. Ann is on call; a hundred others are not. */
class NightOnCallTest {
    private static final String NUMBER = "+436601234567";
    private static final String RULES = """
            package rules;

            import io.tocsin.model.*;

            rule "a component is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of("component", $c).critical($c.component() + " is unhealthy")); end

            rule "a component is degraded" when $c : ComponentHealth(status == HealthStatus.DEGRADED)
            then insertLogical(Finding.of("component", $c).warning($c.component() + " is degraded")); end

            rule "components concern the person on call" when $a : Alert(alertType == "component", state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), "oncall")); end
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-03T01:00:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final FakeTwilio twilio = new FakeTwilio(vertx, clock::instant);
    private final FakePushService push = FakePushService.start(vertx, clock::instant);
    private final int port = FreePorts.free();
    private final HttpCaller http = new HttpCaller("http://127.0.0.1:" + port);
    private Appliance tocsin;

    @BeforeEach
    void configure() throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/threshold")).resolve("component.drl"), RULES);
        String others = IntStream.range(0, 100)
                .mapToObj(i -> "    p%d: {phone: \"+4366000000%02d\"}\n".formatted(i, i))
                .collect(Collectors.joining());
        Files.writeString(
                folder.resolve("tocsin.yaml"),
                twilio.config("http://127.0.0.1:" + port) + """
                push: {services: ["%s"]}
                telemetry: {default_ttl: 24h}
                oncall:
                  zone: Europe/Vienna
                  rotas: {oncall: {people: [ann]}}
                  people:
                    ann:
                      phone: "%s"
                      ways: [push, sms after 2m, call after 5m every 10m]
                      quiet_hours: "22:00-07:00"
                """.formatted(push.address(), NUMBER) + others);
        start();
    }

    private void start() throws Exception {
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
                ConfigLoader.load(folder.resolve("tocsin.yaml"), sets, Map.of(), overrides)
                        .settings(),
                clock);
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    /** Waits while a little time passes with each look, so that an attempt that a busy machine has failed is repeated. */
    private void eventually(ThrowingRunnable assertion) {
        await().untilAsserted(() -> {
            clock.advance(Duration.ofMillis(100));
            assertion.run();
        });
    }

    private String report(String node, String component, String status) {
        http.telemetry(
                JsonObject.of("type", "component_health", "node", node, "component", component, "status", status));
        return await().until(() -> http.alerts("&node=" + node), found -> !found.isEmpty())
                .get(0)
                .getString("id");
    }

    /** Waits until the notifications of an alert are these: receiver, change and state. */
    private void awaitHistory(String alertId, String... expected) {
        eventually(() -> assertThat(objects("/api/v1/alerts/" + alertId + "/history", "notifications"))
                .extracting(
                        one -> one.getString("receiver") + " " + one.getString("change") + " " + one.getString("state"))
                .containsExactlyInAnyOrder(expected));
    }

    private List<JsonObject> objects(String path, String field) {
        return http.get(path).json().getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    @Test
    void pushIsIgnoredSmsFailsAndTheCallIsAnswered() throws Exception {
        FakePushService.Device phone =
                push.subscribe(http.get("/api/v1/push").json().getString("key"));
        assertThat(http.post("/api/v1/push/devices", phone.subscription().put("person", "ann"))
                        .status())
                .isEqualTo(200);

        // 02:00 in Vienna: the warning waits for the morning, the critical alert does not
        String warning = report("n1", "cache", "degraded");
        String critical = report("n2", "db", "unhealthy");
        awaitHistory(critical, "ann/push fired sent", "ann/sms fired pending", "ann/call fired pending");
        assertThat(phone.received().toString()).contains("db is unhealthy").doesNotContain("cache");

        clock.advance(Duration.ofMinutes(2));
        eventually(() -> assertThat(twilio.messages()).isNotEmpty());
        FakeTwilio.Sms sms = twilio.awaitSms(1);
        assertThat(sms.body()).contains("db is unhealthy").doesNotContain("cache");
        sms.fail(30003);
        awaitHistory(critical, "ann/push fired sent", "ann/sms fired skipped", "ann/call fired pending");

        tocsin.close();
        start();
        clock.advance(Duration.ofMinutes(3));
        eventually(() -> assertThat(twilio.calls()).isNotEmpty());
        FakeCall call = twilio.awaitCall(1);
        assertThat(call.to()).isEqualTo(NUMBER);
        assertThat(call.pickUp())
                .contains("db is unhealthy", "Press 1 to acknowledge")
                .doesNotContain("cache");
        call.press("1");
        await().until(() -> "ann".equals(http.alert(critical).getString("acknowledged_by")));
        awaitHistory(
                critical,
                "ann/push fired sent",
                "ann/sms fired skipped",
                "ann/call fired sent",
                "ann/push acknowledged sent",
                "ann/sms acknowledged skipped",
                "ann/call acknowledged sent");

        // 07:00: the warning still stands
        clock.advance(Duration.between(clock.instant(), Instant.parse("2026-03-03T06:00:00Z")));
        awaitHistory(warning, "ann/push fired sent", "ann/sms fired pending");
        assertThat(phone.last().encode()).contains("cache is degraded");
        assertThat(twilio.calls()).hasSize(1);
        assertThat(twilio.messages()).hasSize(1);
        assertThat(twilio.violations()).isEmpty();
        assertThat(push.violations()).isEmpty();

        // the ways of the others are neither listed nor measured
        assertThat(objects("/api/v1/receivers", "receivers"))
                .extracting(one -> one.getString("receiver"))
                .contains("ann/push")
                .noneMatch(name -> name.startsWith("p"));
        assertThat(tocsin.metrics().scrape()).contains("ann/call").doesNotContain("p1/");
    }
}
