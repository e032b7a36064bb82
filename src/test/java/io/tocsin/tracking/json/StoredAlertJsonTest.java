package io.tocsin.tracking.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.bus.SampleAlerts;
import io.tocsin.model.Alert;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.OverdueEvent;
import io.tocsin.model.Reading;
import io.tocsin.model.RecentEvent;
import io.tocsin.model.Recurrence;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Telemetry;
import io.tocsin.model.TimeOfDay;
import io.tocsin.model.Topology;
import io.tocsin.model.Trend;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredFinding;
import io.vertx.core.json.JsonArray;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredAlertJsonTest {
    private static final Instant NOW = Instant.parse("2026-11-23T12:00:00.123456Z");
    private static final StoredAlertJson JSON = new StoredAlertJson();

    private static StoredFinding because(Object... facts) {
        return ModelFixtures.because(
                new RuleRef("memory is above 85 percent", "threshold/memory.drl", 12),
                Severity.WARNING,
                "memory at 90 %",
                Duration.ofSeconds(30),
                Duration.ZERO,
                List.of(facts),
                2);
    }

    private static List<Object> facts(Object... facts) {
        return JSON.because(JSON.because(List.of(because(facts)))).get(0).facts();
    }

    @Test
    void alertsSurviveARoundTrip() {
        for (Alert alert : SampleAlerts.all()) {
            assertThat(JSON.alert(JSON.alert(alert))).isEqualTo(alert);
        }
    }

    /** What versions until 0.2 stored: the result was a sentence, and receivers searched it. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "posted C0123 1503435956.000001 | {channel=C0123, ts=1503435956.000001}",
                "plain text follows: HTTP 400 | {next=plain text}",
                "acknowledged incident closed, no new one yet: HTTP 500 | {incident=closed}",
                "accepted for a@x.org b@x.org; refused for c@x.org; d@x.org: 451 | {accepted=a@x.org b@x.org,"
                        + " refused=c@x.org}",
                "refused for c@x.org; d@x.org: 451 later | {refused=c@x.org}",
                "accepted; subject: 🚨 fired: n1 | {subject=🚨 fired: n1}",
                "accepted | {}",
                "HTTP 500 | {}"
            })
    void attemptsOfEarlierVersionsKeepTheirMeaning(String detail, String progress) {
        String stored =
                new JsonArray(JSON.attempts(List.of(new Notification.Attempt(NOW, 1, "sent", detail)))).encode();
        assertThat(JSON.attempts(stored).get(0).progress()).as("written today").isEmpty();
        String earlier = stored.replace(",\"progress\":{}", "");
        assertThat(new TreeMap<>(JSON.attempts(earlier).get(0).progress())).hasToString(progress);
    }

    @Test
    void trackingSurvivesARoundTrip() {
        LifecycleState tracking = new LifecycleState(
                3,
                List.of(new LifecycleState.Hold("r \"1\"", Severity.CRITICAL, NOW)),
                NOW.minusSeconds(5),
                Set.of("slack", "log"),
                Set.of("oncall@example.org"),
                Set.of("teams"),
                RecoveryLog.NONE,
                StateHistory.NONE,
                Set.of(),
                Map.of(),
                EscalationSchedule.NONE,
                List.of(),
                PagingState.NONE,
                null,
                List.of(),
                GroupState.NONE);
        assertThat(JSON.tracking(JSON.tracking(tracking))).isEqualTo(tracking);
        LifecycleState bare = ModelFixtures.tracking(1, List.of(), null, Set.of(), Set.of());
        assertThat(JSON.tracking(JSON.tracking(bare))).isEqualTo(bare);
        RecoveryLog log = new RecoveryLog(
                List.of(
                        new RecoveryLog.Attempt(
                                "restart",
                                "restarted",
                                NOW,
                                NOW.plusSeconds(3),
                                RecoveryLog.Outcome.FAILED,
                                "exit code 3"),
                        new RecoveryLog.Attempt(
                                "restart", "restarted", NOW.plusSeconds(9), null, RecoveryLog.Outcome.RUNNING, "")),
                "ann");
        LifecycleState recovered = new LifecycleState(
                1,
                List.of(),
                null,
                Set.of(),
                Set.of(),
                Set.of(),
                log,
                StateHistory.NONE,
                Set.of(),
                Map.of(),
                EscalationSchedule.NONE,
                List.of(),
                PagingState.NONE,
                null,
                List.of(),
                GroupState.NONE);
        assertThat(JSON.tracking(JSON.tracking(recovered))).isEqualTo(recovered);
    }

    @Test
    void attemptsSurviveARoundTrip() {
        List<Notification.Attempt> attempts = List.of(
                new Notification.Attempt(NOW, 1200, "retry", "503 after 1.2 s"),
                new Notification.Attempt(NOW.plusSeconds(5), 0, "sent", null));
        assertThat(JSON.attempts(JSON.attempts(attempts))).isEqualTo(attempts);
        assertThat(JSON.attempts("[]")).isEmpty();
    }

    @Test
    void factsOfRulesSurviveARoundTrip() {
        ResourceUsage usage = new ResourceUsage(
                new Head(
                        "main",
                        "n1",
                        NOW.plus(Duration.ofDays(400)),
                        NOW,
                        Map.of("mount", "/data"),
                        Duration.ofMillis(90_500),
                        false,
                        null),
                ResourceType.DISK,
                2000,
                null,
                17L);
        Object[] facts = {
            usage,
            new ComponentHealth(
                    Head.of("main", "n1", NOW, Duration.ofHours(48)),
                    "c\u0007",
                    HealthStatus.DEGRADED,
                    Map.of("store_id", "s1", "n", 3L, "list", List.of(1, 2.5)),
                    NOW),
            Rules.clusterHealth("main", List.of("n1", "n2", "n3"), 2, List.of("n2"), List.of("n3")),
            ModelFixtures.source("n1", null, NOW, true, 3),
            ModelFixtures.source("n1", "ping", NOW, false, 0),
            new Source("n2", null, NOW, true, 0, Map.of("rack", "r7"), false, false, false, null),
            new Topology("main", List.of("n2", "n1"), 2),
            new TimeOfDay(23, DayOfWeek.SUNDAY, "Europe/Vienna"),
            new RecentEvent("", "reported_change", "10m", null, "main", Map.of(), Instant.EPOCH),
            new OverdueEvent("started", "done", "30m", "n1", "n1/started{db=a}", Map.of("db", "a"), Instant.EPOCH),
            new Recurrence("memory_usage", "main", null, "24h", 4, Instant.EPOCH, Instant.EPOCH.plusMillis(1)),
            new Trend("k", "n1", "n1/w", "latency_p95", 1, 2, 3, -4, Double.NaN, 0.1, 20, true, false, null),
        };
        assertThat(facts(facts)).containsExactly(facts);
        Reading back = (Reading) facts(usage).get(0);
        assertThat(back.fresh()).isFalse();
        assertThat(back.key()).isEqualTo(usage.key());
    }

    @Test
    void otherFactsBecomeTextOrMap() {
        Alert alert = SampleAlerts.firing();
        List<Object> back = facts(3, "a\nb", alert);
        assertThat(back.subList(0, 2)).containsExactly("3", "a\\nb");
        assertThat(back.get(2))
                .isInstanceOfSatisfying(
                        Map.class, map -> assertThat(map.get("id")).isEqualTo(alert.id()));
        assertThat(facts(back.toArray())).isEqualTo(back);
    }

    @Test
    void reasonsSurviveARoundTrip() {
        List<StoredFinding> reasons = List.of(because(), because(ModelFixtures.source("n1", null, NOW, true, 3)));
        assertThat(JSON.because(JSON.because(reasons))).isEqualTo(reasons);
    }

    @Test
    void largeAlertKeepsItsFailedNode() {
        Map<String, Object> context = Map.of("failed_node", "n2", "reported_again", "then", "log", "x".repeat(9000));
        ExternalAlert alert =
                new ExternalAlert(Head.of("main", null, NOW, null), "node_failure", Severity.CRITICAL, "gone", context);
        ExternalAlert back = (ExternalAlert) facts(alert).get(0);
        assertThat(back.key()).isEqualTo(alert.key());
        assertThat(back.context()).containsOnlyKeys("failed_node", "reported_again", "omitted");
    }

    @Test
    void largeFactLosesOnlyItsFreeFormObject() {
        HealthCheck check = new HealthCheck(
                Head.of("main", "n1", NOW, Duration.ofSeconds(60)),
                "c",
                CheckResult.FAIL,
                1.0,
                Map.of("text", "x".repeat(9000)),
                "broken");
        HealthCheck back = (HealthCheck) facts(check).get(0);
        assertThat(back.details()).isEqualTo(Map.of("omitted", "9011 bytes"));
        assertThat(back).usingRecursiveComparison().ignoringFields("details").isEqualTo(check);
        ComponentHealth component = new ComponentHealth(
                Head.of("main", "n1", NOW, null),
                "c",
                HealthStatus.DEGRADED,
                Map.of("store_id", "s1", "t", "x".repeat(9000)),
                null);
        assertThat(((Reading) facts(component).get(0)).key()).isEqualTo(component.key());
        assertThat(JSON.because(List.of(because(component, check)))).hasSizeLessThan(2000);
    }

    @Test
    void telemetrySurvivesARoundTrip() {
        Telemetry trace = new DebugTrace(
                new Head("main", "n1", null, null, Map.of(), null, false, null),
                "c",
                "t",
                Map.of("fresh", true, "deep", Map.of("a", Collections.singletonList(null))));
        assertThat(JSON.telemetry(JSON.telemetry(trace))).isEqualTo(trace);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nonsense", "[]", "{}", "{\"type\":3}", "null", "[3]"})
    void damagedTextIsReported(String text) {
        assertThatThrownBy(() -> JSON.alert(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("stored alert cannot be read: ");
        assertThatThrownBy(() -> JSON.tracking(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("stored tracking cannot be read: ");
        assertThatThrownBy(() -> JSON.telemetry(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("stored telemetry cannot be read: ");
        if (!text.equals("[]")) {
            assertThatThrownBy(() -> JSON.because(text))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("stored reasons cannot be read: ");
            assertThatThrownBy(() -> JSON.attempts(text))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("stored attempts cannot be read: ");
        }
    }
}
