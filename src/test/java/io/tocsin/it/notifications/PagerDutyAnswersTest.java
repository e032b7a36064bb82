package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakePagerDuty.State;
import io.tocsin.fake.SignedRequest;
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

/** A whole appliance on a set clock, whose alerts people respond to at PagerDuty. */
@Slow
class PagerDutyAnswersTest {
    private static final int ALERTS = 60;
    private static final String RULES = """
            package rules;

            import io.tocsin.model.*;

            rule "a component is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then insertLogical(Finding.of("component", $c).critical($c.component() + " is unhealthy")); end

            rule "components page" when $a : Alert(alertType == "component", state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), "pagerduty")); end
            """;

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-03T01:00:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx, clock::instant);
    private final int port = FreePorts.free();
    private final HttpCaller http = new HttpCaller("http://127.0.0.1:" + port);
    private Appliance tocsin;

    private void start() throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/threshold")).resolve("component.drl"), RULES);
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), """
                http: {port: %d}
                hazelcast: {enabled: false}
                collect: {host: {enabled: false}}
                rehearse: false
                telemetry: {default_ttl: 24h}
                receivers:
                  pagerduty: {url: "%s", routing_key: %s, webhook_secret: "%s", api: "%s", api_key: "%s"}
                """.formatted(
                port, pagerDuty.url(), "k".repeat(32), SignedRequest.SECRET, pagerDuty.api(), FakePagerDuty.API_KEY));
        Overrides overrides = new Overrides(folder.resolve("rules"), folder.resolve("data"));
        tocsin = Appliance.start(
                ConfigLoader.load(file, Map.of(), Map.of(), overrides).settings(), clock);
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    /** Waits while time passes, in which the rate limit lets events through. */
    private void eventually(ThrowingRunnable assertion) {
        await().untilAsserted(() -> {
            clock.advance(Duration.ofSeconds(1));
            assertion.run();
        });
    }

    private List<JsonObject> alerts(String state) {
        return http.alerts("").stream()
                .filter(alert -> alert.getString("alert_type").equals("component")
                        && alert.getString("state").equals(state))
                .toList();
    }

    /** Sets the state of one component, and waits until PagerDuty has so many incidents, of which the last has a state. */
    private String report(String status, int incidents, State last) {
        http.telemetry(JsonObject.of("type", "component_health", "node", "n1", "component", "db", "status", status));
        eventually(() -> assertThat(pagerDuty.incidents().values())
                .hasSize(incidents)
                .last()
                .extracting(FakePagerDuty.Incident::state)
                .isEqualTo(last));
        return List.copyOf(pagerDuty.incidents().keySet()).get(incidents - 1);
    }

    @Test
    void lateAcknowledgementOfAnEarlierIncidentCountsAlsoAfterARestart() throws Exception {
        start();
        String first = report("unhealthy", 1, State.TRIGGERED);
        SignedRequest late = pagerDuty.event("incident.acknowledged", first, "PABC123", clock.instant());
        report("healthy", 1, State.RESOLVED);
        tocsin.close();
        start();
        String second = report("unhealthy", 2, State.TRIGGERED);

        http.callBack(late);
        eventually(() -> assertThat(pagerDuty.incidents().get(second).state()).isEqualTo(State.ACKED));

        // that acknowledgement ends with its alert, and the next one takes a response between two returns
        report("healthy", 2, State.RESOLVED);
        String third = report("unhealthy", 3, State.TRIGGERED);
        report("healthy", 3, State.RESOLVED);
        JsonObject ann = JsonObject.of("acknowledged_by", "ann");
        assertThat(http.post("/api/v1/alerts/" + first + "/ack", ann).status()).isEqualTo(409);
        assertThat(http.post("/api/v1/alerts/" + third + "/ack", ann).status()).isEqualTo(200);
        assertThat(http.alert(third).getMap())
                .containsEntry("state", "resolved")
                .containsEntry("acknowledged_by", "ann");
        assertThat(pagerDuty.violations()).isEmpty();
    }

    @Test
    void allAlertsAreAcknowledgedAndOnlyThoseAcknowledgedThereResumeAlsoAfterARestart() throws Exception {
        start();
        for (int i = 0; i < ALERTS; i++) {
            http.telemetry(JsonObject.of(
                    "type", "component_health", "node", "n" + i, "component", "db", "status", "unhealthy"));
        }
        eventually(() -> assertThat(pagerDuty.incidents()).hasSize(ALERTS));
        List<String> keys = List.copyOf(pagerDuty.incidents().keySet());
        String incident = keys.get(0);
        keys.stream().skip(1).forEach(key -> pagerDuty.merge(key, incident));
        JsonObject inTocsin = JsonObject.of("acknowledged_by", "name of PABC123");
        assertThat(http.post("/api/v1/alerts/" + keys.get(1) + "/ack", inTocsin).status())
                .isEqualTo(200);

        http.callBack(pagerDuty.event("incident.acknowledged", incident, "PABC123", clock.instant()));
        eventually(() -> assertThat(alerts("acknowledged")).hasSize(ALERTS));

        tocsin.close();
        start();
        http.callBack(pagerDuty.event("incident.unacknowledged", incident, null, clock.instant()));
        eventually(() -> assertThat(alerts("firing")).hasSize(ALERTS - 1));
        assertThat(alerts("acknowledged"))
                .extracting(one -> one.getString("id"))
                .containsExactly(keys.get(1));

        // PagerDuty pages by itself, so its incident is neither closed nor opened again
        eventually(() -> assertThat(pagerDuty.incidents().values())
                .filteredOn(one -> one.triggers() > 1)
                .hasSize(ALERTS - 1));
        assertThat(pagerDuty.incidents().values()).allMatch(one -> one.opened() == 1);
        assertThat(pagerDuty.violations()).isEmpty();
    }
}
