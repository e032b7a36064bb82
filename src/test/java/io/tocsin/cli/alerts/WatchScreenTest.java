package io.tocsin.cli.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The full-screen view of {@code watch}. */
class WatchScreenTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private final WatchState watched = new WatchState(new AlertFilter());

    @Test
    void alertsAreSortedBySeverityThenAgeWithPendingLast() {
        whole(
                alert("a-1", "warning", "firing", 50),
                alert("b-1", "critical", "firing", 10),
                alert("c-1", "critical", "pending", 90),
                alert("d-1", "critical", "acknowledged", 30),
                alert("e-1", "info", "firing", 5));
        assertThat(shown(100))
                .extracting(line -> line.strip().replaceAll(".*message of (.).*", "$1"))
                .containsExactly("d", "b", "a", "e", "c");
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 60, 72, 80, 100, 105, 139, 140, 200})
    void linesFitTheTerminal(int width) {
        List<JsonNode> alerts = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            alerts.add(alert("x" + i + "-1", i % 2 == 0 ? "critical" : "warning", "firing", i)
                    .put("message", "a long story ".repeat(20))
                    .put("next_escalation_at", NOW.plusSeconds(200).toString()));
        }
        watched.apply(new WatchEvent.Snapshot(alerts, Set.of(), clusters()), NOW);
        assertThat(frame(width, 20)).hasSizeLessThanOrEqualTo(20).allMatch(line -> Columns.of(line) <= width);
        assertThat(frame(width, 20)).anyMatch(line -> line.contains(" more; "));
        watched.apply(
                new WatchEvent.Disconnected("cannot reach http://h:1: connection refused; is it running? x"), NOW);
        assertThat(frame(width, 20)).hasSizeLessThanOrEqualTo(20).allMatch(line -> Columns.of(line) <= width);
    }

    @Test
    void eightyColumnsShowWhatIsWrongAndWhere() {
        ObjectNode consequence = alert("0a1b2c3d4e5f-1", "critical", "firing", 90);
        consequence.putObject("suppression").put("kind", "consequence");
        whole(
                consequence.put("message", "db is unhealthy"),
                alert("6a7b8c9d0e1f-2", "warning", "acknowledged", 50)
                        .put("node", "db-primary-02.vie.example.org")
                        .put("subject", "db-primary-02.vie.example.org")
                        .put("message", "memory at 96.4 %, and it has risen for an hour"));
        assertThat(frame(80, 24))
                .containsSequence(
                        "SEV  ID     AGE    STATE    PROBLEM",
                        "WARN 6a7b8c 50s    acked    main/db-primary-02.vie.example.org: memory at 96.4",
                        "                            %, and it has risen for an hour",
                        "CRIT 0a1b2c 1m30s  conseq.  main/n1: db is unhealthy");
    }

    @Test
    void lostConnectionIsShownUntilItIsRestored() {
        whole(alert("a-1", "critical", "firing", 50));
        watched.apply(
                new WatchEvent.Disconnected("cannot reach http://h:1: connection refused; is it running? x"), NOW);
        watched.apply(new WatchEvent.Disconnected("again"), NOW.plusSeconds(3));
        List<String> lost = new WatchScreen(new AnsiStyle(false), "http://h:1", () -> ServerTimes.UTC)
                .lines(watched, NOW.plusSeconds(7), 100, 24);
        assertThat(String.join("\n", lost))
                .contains("CONNECTION LOST for 7s", "this data is out of date", "○ offline", "message of a");
        whole(alert("b-1", "critical", "firing", 50));
        watched.apply(new WatchEvent.Connected(true), NOW);
        assertThat(String.join("\n", frame(100, 24)))
                .doesNotContain("LOST")
                .contains("● live", "message of b")
                .doesNotContain("message of a");
    }

    @Test
    void resolvedAlertStaysVisibleAndLapsedOneDoesNot() {
        whole(alert("a-1", "critical", "firing", 50), alert("b-1", "warning", "pending", 50));
        watched.apply(new WatchEvent.AlertChange(later(alert("a-1", "critical", "resolved", 50))), NOW);
        watched.apply(
                new WatchEvent.AlertChange(
                        later(alert("b-1", "warning", "resolved", 50).putNull("fired_at"))),
                NOW);
        assertThat(String.join("\n", frame(100, 24)))
                .contains("✓ no open alerts", "message of a", "resolved")
                .doesNotContain("message of b");
        List<String> after = new WatchScreen(new AnsiStyle(false), "u", () -> ServerTimes.UTC)
                .lines(watched, NOW.plus(Duration.ofMinutes(1)), 100, 24);
        assertThat(String.join("\n", after)).doesNotContain("message of a");
    }

    @Test
    void olderChangeIsIgnored() {
        whole(later(alert("a-1", "critical", "acknowledged", 50)));
        watched.apply(new WatchEvent.AlertChange(alert("a-1", "critical", "firing", 50)), NOW);
        assertThat(watched.alerts())
                .extracting(one -> one.path("state").asText())
                .containsExactly("acknowledged");
    }

    @Test
    void filterAppliesToStreamedChanges() {
        assertThat(new picocli.CommandLine(new Filtered()).parseArgs("--severity", "critical"))
                .isNotNull();
        Filtered filtered = new Filtered();
        new picocli.CommandLine(filtered).parseArgs("--severity", "critical");
        WatchState critical = new WatchState(filtered.filter);
        critical.apply(new WatchEvent.AlertChange(alert("a-1", "warning", "firing", 50)), NOW);
        critical.apply(new WatchEvent.AlertChange(alert("b-1", "critical", "firing", 50)), NOW);
        assertThat(critical.alerts()).hasSize(1);
    }

    @picocli.CommandLine.Command
    private static final class Filtered {
        @picocli.CommandLine.Mixin
        private AlertFilter filter;
    }

    @Test
    void controlCharactersAreRemoved() {
        whole(alert("a-1", "critical", "firing", 50)
                .put("message", "\u001b[2Jgone\r\nmore")
                .put("subject", "\u0007n"));
        watched.apply(new WatchEvent.Disconnected("\u001b[31mred"), NOW);
        assertThat(String.join("", frame(120, 24))).doesNotContain("\u001b").doesNotContain("\u0007");
    }

    @Test
    void truncatedSeverityIsShown() {
        List<JsonNode> alerts = List.of(alert("a-1", "critical", "firing", 50), alert("b-1", "warning", "firing", 50));
        watched.apply(new WatchEvent.Snapshot(alerts, Set.of("warning"), List.of()), NOW);
        assertThat(frame(100, 24).get(1)).contains("1 🚨 critical", "1 or more ⚠️ warning");
    }

    @Test
    void unhealthyClustersComeFirst() {
        watched.apply(new WatchEvent.Snapshot(List.of(), Set.of(), clusters()), NOW);
        assertThat(frame(100, 24).get(2)).isEqualTo("main 2 of 5 healthy, quorum lost · a 1 of 1 healthy");
    }

    private List<JsonNode> clusters() {
        return List.of(
                json("{\"cluster\":\"a\",\"status\":\"healthy\",\"healthy_nodes\":1,\"total_nodes\":1}"),
                json("{\"cluster\":\"main\",\"status\":\"unhealthy\",\"healthy_nodes\":2,\"total_nodes\":5,"
                        + "\"quorum_status\":\"lost\"}"));
    }

    private void whole(JsonNode... alerts) {
        watched.apply(new WatchEvent.Snapshot(Arrays.asList(alerts), Set.of(), List.of()), NOW);
    }

    private List<String> frame(int width, int height) {
        return new WatchScreen(new AnsiStyle(false), "http://h:1", () -> ServerTimes.UTC)
                .lines(watched, NOW, width, height);
    }

    /** The rows of alerts. */
    private List<String> shown(int width) {
        return frame(width, 30).stream()
                .filter(line -> line.contains("message of"))
                .toList();
    }

    private static ObjectNode alert(String id, String severity, String state, int age) {
        return Json.object()
                .put("id", id)
                .put("severity", severity)
                .put("state", state)
                .put("alert_type", "memory_usage")
                .put("cluster", "main")
                .put("node", "n1")
                .put("subject", "n1")
                .put("message", "message of " + id)
                .put("since", NOW.minusSeconds(age).toString())
                .put("fired_at", NOW.minusSeconds(age).toString())
                .put("updated_at", NOW.minusSeconds(2).toString())
                .put("revision", 2);
    }

    private static JsonNode later(ObjectNode alert) {
        return alert.put("updated_at", NOW.minusSeconds(1).toString()).put("revision", 1);
    }

    private static JsonNode json(String text) {
        try {
            return Json.parse(text);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(e);
        }
    }
}
