package io.tocsin.collect.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.Limits;
import io.tocsin.collect.MappingSettings;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Severity;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertPayloadTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    private final AlertPayload payload =
            new AlertPayload(MappingSettings.DEFAULT, new SeverityWords(), Limits.DEFAULT, Set.of("Watchdog", "Alive"));

    private ExternalAlert read(String alert) {
        Decoded decoded = payload.alerts(Buffer.buffer("[" + alert + "]"), NOW);
        assertThat(decoded.rejected()).isEmpty();
        return (ExternalAlert) decoded.accepted().get(0);
    }

    private static final String WATCHDOG = """
            {"labels": {"alertname": "Watchdog", "severity": "none", "cluster": "shop"},
             "startsAt": "2026-03-01T11:00:00Z", "endsAt": "%s", "status": "%s",
             "generatorURL": "http://prometheus-1:9090/graph"}""";

    @Test
    void alertThatFiresAllTheTimeIsAHealthCheckOfItsPrometheus() {
        Decoded decoded =
                payload.alerts(Buffer.buffer("[" + WATCHDOG.formatted("2026-03-01T12:04:00Z", "firing") + "]"), NOW);
        assertThat(decoded.rejected()).isEmpty();
        HealthCheck check = (HealthCheck) decoded.accepted().get(0);
        assertThat(check.subject()).isEqualTo("prometheus-1:9090/Watchdog");
        assertThat(check.cluster()).isEqualTo("shop");
        assertThat(check.result()).isEqualTo(CheckResult.PASS);
        assertThat(check.head().ttl()).isEqualTo(Duration.ofMinutes(5));
        assertThat(decoded.accepted().get(1)).isInstanceOfSatisfying(ExternalAlert.class, alert -> {
            assertThat(alert.alertType()).isEqualTo("Watchdog");
            assertThat(alert.ended()).isTrue();
        });
    }

    @Test
    void webhookNamesThePrometheusWhoseHeartbeatHasEnded() {
        String body = "{\"externalURL\": \"http://alertmanager:9093\", \"alerts\": ["
                + WATCHDOG.formatted("2026-03-01T11:59:00Z", "resolved") + ", "
                + "{\"labels\": {\"alertname\": \"Alive\"}, \"status\": \"firing\"}]}";
        Decoded decoded = payload.webhook(Buffer.buffer(body), NOW);
        HealthCheck check = (HealthCheck) decoded.accepted().get(0);
        assertThat(check.result()).isEqualTo(CheckResult.FAIL);
        assertThat(check.severity()).isEqualTo(Severity.WARNING);
        assertThat(check.error()).isEqualTo("prometheus-1:9090 does not send its alert Watchdog any more");
        assertThat(decoded.accepted().get(2).node()).isEqualTo("alertmanager:9093");
    }

    private static String ending(String endsAt) {
        return "{\"labels\": {\"alertname\": \"DiskFull\"}, \"endsAt\": \"" + endsAt + "\"}";
    }

    @Test
    void alertOfPrometheusKeepsWhatDistinguishesAndExplainsIt() {
        ExternalAlert alert = read("""
                {"labels": {"alertname": "DiskFull", "severity": "page", "instance": "web-1:9100", "cluster": "shop", "mount": "/", "empty": ""},
                 "annotations": {"summary": "disk is full", "description": "97 %\\nof /", "runbook_url": "https://r/disk", "team": "web"},
                 "startsAt": "2026-03-01T11:59:00.123Z", "endsAt": "2026-03-01T12:03:59.999Z",
                 "generatorURL": "http://prometheus-1:9090/graph?g0.expr=up%7B%7D+|+1"}""");

        assertThat(alert.alertType()).isEqualTo("DiskFull");
        assertThat(alert.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(alert.cluster()).isEqualTo("shop");
        assertThat(alert.node()).isEqualTo("web-1");
        assertThat(alert.labels()).isEqualTo(Map.of("severity", "page", "instance", "web-1:9100", "mount", "/"));
        assertThat(alert.message()).isEqualTo("disk is full: 97 % of /");
        assertThat(alert.context())
                .isEqualTo(Map.of(
                        "runbook_url",
                        "https://r/disk",
                        "team",
                        "web",
                        "generator_url",
                        "http://prometheus-1:9090/graph?g0.expr=up%7B%7D+|+1"));
        assertThat(alert.repeatedBy()).isEqualTo("prometheus-1:9090");
        assertThat(alert.ended()).isFalse();
        assertThat(alert.timestamp()).isEqualTo(NOW);
        assertThat(alert.head().ttl()).isEqualTo(Duration.ofMinutes(4));
    }

    /** The end that a firing alert names is the time by which it is repeated. */
    @ParameterizedTest
    @CsvSource({
        "2026-03-01T11:59:59Z, true, 5m",
        "2026-03-01T12:00:00Z, true, 5m",
        "2026-03-01T12:59:00+01:00, true, 5m",
        "2026-03-01T12:00:10Z, false, 11s",
        "2026-03-09T12:00:00Z, false, 1d",
        "0001-01-01T00:00:00Z, false, 6m"
    })
    void onlyAnEndInThePastEndsAnAlert(String endsAt, boolean ended, String ttl) {
        ExternalAlert alert = read(ending(endsAt));
        assertThat(alert.ended()).isEqualTo(ended);
        assertThat(alert.head().ttl())
                .isGreaterThanOrEqualTo(io.tocsin.model.Text.duration(ttl).minusSeconds(60));
        assertThat(alert.head().ttl())
                .isLessThanOrEqualTo(io.tocsin.model.Text.duration(ttl).plusSeconds(60));
    }

    @Test
    void validAlertsAreTakenAndTheOthersNamed() {
        JsonArray alerts = new JsonArray()
                .add(new JsonObject())
                .add(labelled("node", "n1"))
                .add(labelled("alertname", "Good"))
                .add(labelled("alertname", "two\nlines"))
                .add(labelled("alertname", "Long")
                        .copy()
                        .put("labels", new JsonObject().put("alertname", "Long").put("text", "x".repeat(1_000_000))))
                .add(labelled("alertname", "Backwards")
                        .put("startsAt", "2026-03-01T12:00:00Z")
                        .put("endsAt", "2026-03-01T11:00:00Z"))
                .add(labelled("alertname", "Late").put("endsAt", "soon"))
                .add(new JsonObject().put("labels", new JsonObject().put("alertname", 7)))
                .add(7);

        Decoded decoded = payload.alerts(alerts.toBuffer(), NOW);

        assertThat(decoded.accepted())
                .singleElement()
                .satisfies(one -> assertThat(((ExternalAlert) one).alertType()).isEqualTo("Good"));
        assertThat(decoded.rejected())
                .extracting(one -> one.index() + " " + one.error())
                .satisfiesExactly(
                        one -> assertThat(one).startsWith("0 labels: are missing"),
                        one -> assertThat(one).startsWith("1 labels: have no alertname, only node"),
                        one -> assertThat(one).startsWith("3 labels.alertname: expected a name without control"),
                        one -> assertThat(one)
                                .isEqualTo("4 labels.text: expected a text of at most 4096 characters, found 1000000"),
                        one -> assertThat(one).startsWith("5 endsAt: 2026-03-01T11:00:00Z is before startsAt"),
                        one -> assertThat(one).startsWith("6 endsAt: expected a time such as"),
                        one -> assertThat(one).isEqualTo("7 labels.alertname: expected a text"),
                        one -> assertThat(one).isEqualTo("8 expected an object with labels"));
    }

    private static JsonObject labelled(String name, String value) {
        return new JsonObject().put("labels", new JsonObject().put(name, value));
    }

    @Test
    void bodyThatIsNoListOfAlertsIsRefused() {
        for (String body : new String[] {"", "{}", "[", "<html>", "7"}) {
            assertThatThrownBy(() -> payload.alerts(Buffer.buffer(body), NOW))
                    .as(body)
                    .isInstanceOf(InvalidMessage.class);
        }
        JsonArray many = new JsonArray();
        for (int i = 0; i <= Limits.DEFAULT.maxMessages(); i++) {
            many.add(labelled("alertname", "a" + i));
        }
        assertThatThrownBy(() -> payload.alerts(many.toBuffer(), NOW)).hasMessageContaining("at most 10000 alerts");
    }

    /** The labels, addresses and test are those in the source of Grafana 9 to 12. */
    @ParameterizedTest
    @CsvSource({
        "grafana, High load, , , CRITICAL",
        "grafana, High load, severity=warning, , WARNING",
        "grafana, High load, severity=whenever, , WARNING",
        "grafana, TestAlert, instance=Grafana, , WARNING",
        "grafana, TestAlert, instance=web-1, , CRITICAL",
        "grafana, DiskFull, , http://prom:9090/graph?g0.expr=up&g0.tab=1, WARNING",
        "orgId, High load, , , CRITICAL",
        "alertmanager, High load, grafana_folder=Shop, , CRITICAL",
        "alertmanager, DiskFull, , , WARNING",
        "api, High load, , http://g:3000/alerting/grafana/fe3x/view?orgId=1, CRITICAL",
        "api, DiskFull, job=grafana, http://prom:9090/graph?g0.expr=up, WARNING",
        "api, DiskFull, , , WARNING"
    })
    void onlyRulesOfGrafanaAreCriticalWithoutASeverity(
            String way, String name, String label, String source, Severity severity) {
        JsonObject labels = JsonObject.of("alertname", name);
        if (label != null) {
            labels.put(label.split("=")[0], label.split("=")[1]);
        }
        JsonArray alerts = JsonArray.of(JsonObject.of("labels", labels, "generatorURL", source));
        JsonObject body = JsonObject.of("alerts", alerts);
        Decoded decoded = switch (way) {
            case "grafana" -> payload.grafana(body.toBuffer(), NOW);
            case "orgId" -> payload.webhook(body.put("orgId", 1).toBuffer(), NOW);
            case "alertmanager" -> payload.webhook(body.toBuffer(), NOW);
            default -> payload.alerts(alerts.toBuffer(), NOW);
        };

        assertThat(((ExternalAlert) decoded.accepted().get(0)).severity()).isEqualTo(severity);
    }

    @Test
    void webhookNamesItsSenderAndWhatIsResolved() {
        Decoded decoded = payload.webhook(Buffer.buffer("""
                {"version": "4", "receiver": "tocsin", "status": "firing", "externalURL": "http://user:secret@grafana:3000/", "unknown": 1,
                 "alerts": [
                   {"status": "firing", "labels": {"alertname": "A"}, "endsAt": "0001-01-01T00:00:00Z", "dashboardURL": "http://grafana:3000/d/1"},
                   {"status": "resolved", "labels": {"alertname": "B"}, "startsAt": "2026-03-01T11:00:00Z", "endsAt": "2026-03-01T12:00:01Z"}]}
                """), NOW);

        assertThat(decoded.accepted())
                .map(ExternalAlert.class::cast)
                .allSatisfy(alert -> assertThat(alert.repeatedBy()).isEqualTo("grafana:3000"))
                .extracting(ExternalAlert::ended)
                .containsExactly(false, true);
        ExternalAlert firing = (ExternalAlert) decoded.accepted().get(0);
        assertThat(firing.context()).isEqualTo(Map.of("dashboard_url", "http://grafana:3000/d/1"));
        assertThat(firing.head().ttl()).isGreaterThanOrEqualTo(Duration.ofHours(12));
        assertThatThrownBy(() -> payload.webhook(Buffer.buffer("[]"), NOW)).isInstanceOf(InvalidMessage.class);
    }

    @ParameterizedTest
    @CsvSource({
        "critical, CRITICAL",
        "Page, CRITICAL",
        "error, CRITICAL",
        "WARN, WARNING",
        "none, INFO",
        "odd, WARNING",
        ", WARNING"
    })
    void severityIsOneOfTheKnownWords(String word, Severity severity) {
        assertThat(new SeverityWords().severity(word, Severity.WARNING)).isEqualTo(severity);
    }
}
