package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.sources.SeriesEnd;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows of limit tables with the direction {@code absent}. */
class AbsentRowsTest extends SharedRulesFixture {
    private static final int DAY = 86_400;
    private static final String HEADER = "severity,runbook,metric,node,labels,direction,limit,clear,hold,message\n";
    private static final String TABLE = HEADER + """
            warning,none: x,backup_ok,vault,,absent,,,10m
            warning,none: x,backup_ok,far,cluster=other,absent,,,10m
            warning,none: x,jobs_total,db-*,queue=mail,absent,,,5m,{node} counts no {queue}
            warning,none: x,jobs_total,db-*,queue=bulk,absent,,,5m
            warning,none: x,health_check,www-*,check=http,absent,,,5m
            """;

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(Map.of("t.csv", TABLE));
    }

    private static Head head(String node, int second) {
        return SampleTelemetry.head("default", node, MonitorFixture.at(second), Duration.ofMinutes(3));
    }

    private Metric send(int second, String node, String name, Map<String, String> labels) {
        Metric metric = new Metric(head(node, second).labelled(labels), name, 1);
        fixture.put(second, metric);
        return metric;
    }

    private List<Alert> firing() {
        return fixture.monitor().openAlerts().stream()
                .filter(alert -> alert.state() == AlertState.FIRING)
                .toList();
    }

    @Test
    void metricThatNeverArrivedIsReportedAfterItsHoldAlsoAcrossARestart() {
        fixture.advance(300);
        fixture.restart(310);
        fixture.advance(599);
        assertThat(firing()).isEmpty();
        fixture.advance(601);
        assertThat(firing()).extracting(Alert::message).containsExactly("backup_ok does not arrive from vault");
        send(700, "vault", "backup_ok", Map.of());
        assertThat(fixture.monitor().openAlerts()).isEmpty();
    }

    @Test
    void holdThatRanOutWhileTocsinWasDownBeginsAgain() {
        send(0, "vault", "backup_ok", Map.of());
        fixture.advance(200);
        fixture.restart(1000);
        fixture.advance(1599);
        assertThat(firing()).isEmpty();
        fixture.advance(1601);
        assertThat(firing()).extracting(Alert::node).containsExactly("vault");
    }

    @Test
    void metricThatArrivesRaisesNothingAcrossARestart() {
        for (int second = 30; second < 1800; second += 60) {
            send(second, "vault", "backup_ok", Map.of());
            fixture.put(second, SampleTelemetry.check("www-1", "http", second, true));
            if (second == 630) {
                fixture.restart(640);
            }
        }
        assertThat(fixture.alerts()).allMatch(alert -> alert.firedAt() == null);
    }

    @Test
    void eachNodeOfAPatternOwesEachSeriesAndACounterArrivesAsItsRate() {
        for (int second = 0; second < 400; second += 60) {
            send(second, "db-1", "jobs_per_second", Map.of("queue", "bulk"));
            send(second, "db-2", "jobs_total", Map.of("queue", "mail"));
            send(second, "web-1", "other", Map.of());
        }
        assertThat(firing())
                .extracting(alert -> alert.labels().get("queue") + ": " + alert.message())
                .containsExactlyInAnyOrder(
                        "mail: db-1 counts no mail", "bulk: jobs_total with queue=bulk does not arrive from db-2");
    }

    @Test
    void alertOutlastsTheEndOfItsSeriesItsNodeAndRestarts() {
        Metric last = send(0, "db-1", "jobs_total", Map.of("queue", "mail"));
        fixture.put(60, new SeriesEnd.Named(head("db-1", 60), MonitorFixture.at(30), Set.of(last.key())).message());
        fixture.advance(400);
        assertThat(firing()).hasSize(2);
        fixture.advance(700);
        List<String> ids = firing().stream().map(Alert::id).toList();
        fixture.restart(800);
        fixture.advance(3 * DAY);
        fixture.restart(3 * DAY + 10);
        send(3 * DAY + 20, "web-1", "other", Map.of());
        fixture.advance(6 * DAY);
        assertThat(firing()).noneMatch(Alert::stale).extracting(Alert::id).containsExactlyInAnyOrderElementsOf(ids);
        send(6 * DAY + 1, "db-1", "jobs_total", Map.of("queue", "mail"));
        assertThat(firing()).extracting(Alert::subject).containsOnly("vault/backup_ok", "db-1/jobs_total{queue=bulk}");
    }

    @Test
    void alertEndsWhenItsNodeIsGoneOrItsRowDeleted() throws Exception {
        send(0, "db-1", "other", Map.of());
        fixture.advance(700);
        assertThat(firing()).hasSize(3);
        fixture.put(710, new SystemState(head("db-1", 710), SystemState.NODE_GONE, Map.of()));
        fixture.advance(2000);
        assertThat(fixture.monitor().openAlerts()).extracting(Alert::node).containsExactly("vault");
        try (RuleSet other = RuleSet.of(Map.of("t.csv", TABLE.replaceFirst(".*vault.*\n", "")))) {
            fixture.monitor().reload(other, MonitorFixture.at(2001));
            assertThat(fixture.monitor().openAlerts()).isEmpty();
        }
    }

    @Test
    void skippedPagesNeitherRaiseNorResolveAnAlert() {
        for (int second = 0; second <= 420; second += 60) {
            send(second, "db-1", "jobs_total", Map.of("queue", "mail"));
        }
        String bulk = firing().get(0).id();
        scrapes(480, 1500, true);
        scrapes(1560, 1800, false);
        assertThat(firing())
                .filteredOn(alert -> alert.node().equals("db-1"))
                .extracting(Alert::id)
                .containsExactly(bulk);

        scrapes(1860, 1920, false);
        assertThat(firing()).extracting(Alert::message).contains("db-1 counts no mail");
    }

    private void scrapes(int from, int to, boolean skipped) {
        Map<String, Object> details = Map.of(HealthCheck.PAGES_SKIPPED, skipped);
        for (int second = from; second <= to; second += 60) {
            fixture.put(second, new HealthCheck(head("db-1", second), "app", CheckResult.PASS, 1.0, details, null));
        }
    }

    @Test
    void eachRowCanBeExplained() {
        RuleSet rules = fixture.monitor().session().rules();
        assertThat(rules.rules())
                .hasSize(5)
                .allMatch(row -> rules.whyNot(row.ref().name()) != null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a,*,,absent,,,5m          | absent with * as its node
            a,n1,,absent,1,,5m        | limit 1 with absent
            a,n1,,absent,,,           | absent needs a hold
            a,n1,,absent,,,5m,{value} | a missing metric has neither a value nor a limit
            age of a,n1,,absent,,,5m  | write max or min
            """)
    void mistakeNamesItsLine(String cells, String text) {
        assertThatThrownBy(() -> RuleSet.of(Map.of("t.csv", HEADER + "warning,none: x," + cells)))
                .hasMessageContainingAll("t.csv:2:", text);
    }
}
