package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.oncall.Recipients;
import io.tocsin.sources.TargetLabels;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Alerts go on when their scrape target gets other labels. */
class RelabelledAlertsTest extends SharedRulesFixture {
    private static final String URL = "http://db1:9187/metrics";

    private Map<String, String> labels;
    private boolean announced;
    private int second;

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(
                Map.of("limits.csv", """
                alert,severity,metric,node,window,direction,limit,clear,hold,runbook
                lagging,critical,lag,*,,max,10,5,1m,docs/runbooks/limits.md
                peaked,warning,peak,*,maximum over 1h,max,10,,,docs/runbooks/limits.md
                """, "routing/teams.csv", """
                labels,receivers,escalate
                team=db,db-chat,boss after 10m
                ,slack,boss after 10m
                """, "trend.drl", MonitorFixture.HEADER + """
                rule "the load is high on average"
                when $t : Trend(metric == "load", mean > 10)
                then insertLogical(Finding.of("loaded", $t).warning("high")); end
                """));
    }

    @BeforeEach
    void begin() {
        second = 0;
        fixture.configure(new Recipients(Set.of("log", "slack", "db-chat", "boss")), 0);
        relabel("");
    }

    /** Another scraper begins, with further labels such as {@code team=db}. */
    private void relabel(String more) {
        labels = TeamsFixture.labels("job=pg instance=db1:9187 " + more);
        labels.remove("instance", "db1");
        announced = false;
    }

    /** Scrapes every 15 seconds; without a metric, the scrapes fail. */
    private void scrape(int seconds, String metric, double value) {
        for (int end = second + seconds; second < end; second += 15) {
            Head head = Head.of("default", "db1", MonitorFixture.at(second), Duration.ofSeconds(45));
            List<Telemetry> page = new ArrayList<>();
            if (!announced) {
                page.add(
                        new TargetLabels(head.labelled(labels), "pg", URL, false, false, Set.of(), Set.of()).message());
            }
            if (metric != null) {
                Map<String, String> all = new HashMap<>(labels);
                all.put(labels.containsKey("slot") ? "exported_slot" : "slot", "r1");
                page.add(new Metric(head.labelled(all), metric, value));
            }
            CheckResult result = metric == null ? CheckResult.FAIL : CheckResult.PASS;
            page.add(new HealthCheck(head.describedBy(labels), "pg", result, 1.0, Map.of("url", URL), null));
            fixture.put(second, page);
            announced = true;
        }
    }

    private List<String> notified() {
        List<String> all = fixture.notifications.stream()
                .map(one -> one.receiver() + " " + one.change().wire())
                .toList();
        fixture.notifications.clear();
        return all;
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            '',            env=prod,      false
            '',            env=prod,      true
            env=test,      env=prod,      false
            env=test,      env=prod,      true
            env=test,      '',            false
            env=test,      '',            true
            '',            slot=a,        false
            slot=a,        '',            true
            severity=high, severity=low,  true
            env=test,      instance=db1,  false
            instance=db1,  env=prod,      true
            """)
    void alertKeepsItsIdItsClearingLevelAndItsEscalation(String before, String after, boolean restarts) {
        relabel(before);
        scrape(120, "lag", 20);
        Alert fired = fixture.alert("lagging");
        scrape(60, "lag", 7);
        if (restarts) {
            fixture.restart(second);
        }
        relabel(after);
        scrape(495, "lag", 7);

        assertThat(fixture.alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.id()).isEqualTo(fired.id());
            assertThat(alert.stale()).isFalse();
            assertThat(alert.labels()).containsAllEntriesOf(labels);
            assertThat(alert.labels().values()).doesNotContain("test");
            assertThat(alert.nodeLabels()).hasSizeLessThan(2);
        });
        assertThat(notified()).containsExactly("slack fired", "boss escalated");
        scrape(15, "lag", 0);
        assertThat(fixture.alerts()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void windowsAndTrendsKeepTheirPast(boolean restarts) {
        scrape(1200, "load", 20);
        scrape(15, "peak", 20);
        scrape(15, "peak", 0);
        List<String> ids = fixture.alerts().stream().map(Alert::id).toList();
        if (restarts) {
            fixture.restartWithState(second);
        }
        relabel("env=prod");
        scrape(15, "peak", 0);
        scrape(15, "load", 20);

        assertThat(ids).hasSize(2);
        assertThat(fixture.alerts())
                .allMatch(alert -> !alert.stale() && alert.subject().contains("env=prod"))
                .extracting(Alert::id)
                .containsExactlyInAnyOrderElementsOf(ids);
    }

    @ParameterizedTest
    @CsvSource({"false, db-chat routed", "true, db-chat acknowledged"})
    void teamThatALabelBringsInIsNotifiedAlsoWhileTheTargetIsDown(boolean acknowledged, String expected) {
        relabel("team=web");
        scrape(120, "lag", 20);
        if (acknowledged) {
            fixture.acknowledge(second, fixture.alert("lagging").id(), null);
        }
        scrape(60, null, 0);
        notified();
        relabel("team=db");
        scrape(60, null, 0);
        assertThat(notified()).containsExactly(expected);

        fixture.restart(second);
        relabel("team=db");
        scrape(60, "lag", 20);
        assertThat(notified()).isEmpty();
        scrape(15, "lag", 0);
        assertThat(notified()).containsExactlyInAnyOrder("slack resolved", "db-chat resolved");
    }

    private void bringInTeamAfterAcknowledgement() {
        scrape(120, "lag", 20);
        fixture.acknowledge(second, fixture.alert("lagging").id(), "5m");
        notified();
        relabel("team=db");
        scrape(60, "lag", 20);
    }

    @Test
    void teamThatIsReachedByPhoneGetsAnSmsAndNoCall() {
        bringInTeamAfterAcknowledgement();

        assertThat(fixture.notifications).singleElement().satisfies(one -> {
            assertThat(ChangeFilter.SMS.skips(one, "unknown")).isEmpty();
            assertThat(ChangeFilter.CALLS.skips(one, "unknown")).isPresent();
        });
    }

    @Test
    void teamWithOnlyAPagerGetsItsIncidentWhenTheAcknowledgementEnds() {
        fixture.keepIncidents(0, "db-chat");
        bringInTeamAfterAcknowledgement();
        assertThat(fixture.notifications).singleElement().satisfies(one -> {
            assertThat(one.state()).isEqualTo(NotificationState.SKIPPED);
            assertThat(one.stateDetail()).contains("would page");
        });

        scrape(300, "lag", 20);
        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("db-chat") && one.state() == NotificationState.PENDING)
                .extracting(Notification::change)
                .containsExactly(ChangeKind.ACK_EXPIRED);
    }

    @Test
    void membersThatTakeTurnsWithDifferentConfigurationsContinueOneAlert() {
        scrape(120, "lag", 20);
        for (String ofMember : List.of("env=prod", "", "env=prod")) {
            relabel(ofMember);
            scrape(60, "lag", 20);
        }
        assertThat(notified()).containsExactly("slack fired");
    }

    @Test
    void pendingAlertKeepsItsHoldAndItsIdIsNeverUsedAgain() {
        scrape(45, "lag", 20);
        relabel("env=prod");
        scrape(30, "lag", 20);
        Alert first = fixture.alert("lagging");
        assertThat(first.state()).isEqualTo(AlertState.FIRING);

        scrape(15, "lag", 0);
        fixture.restart(second);
        relabel("");
        scrape(75, "lag", 20);
        assertThat(fixture.alert("lagging").id()).isNotEqualTo(first.id());
        assertThat(fixture.notifications)
                .filteredOn(one -> one.change() == ChangeKind.FIRED)
                .hasSize(2);
    }
}
