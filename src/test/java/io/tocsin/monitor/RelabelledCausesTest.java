package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Incident;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.TargetLabels;
import io.tocsin.tracking.NotificationState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two alerts of one target belong together while its labels change, and those of two databases on one node never do. */
class RelabelledCausesTest extends SharedRulesFixture {
    private static final List<String> TARGETS = List.of("db1:9001", "db1:9002");
    private static final Set<String> COMPUTED = Set.of("refused", "stopped");
    private static final Sample REFUSED = new Sample("refused", "db1:9001", "shop", 1);
    private static final Sample STOPPED = new Sample("stopped", "db1:9001", "shop", 1);

    private String team;
    private int second;

    /** A metric that a mapping computes, so the label {@code team} is no part of its key. */
    private record Sample(String metric, String target, String database, double value) {}

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(Map.of(
                "program/work.drl", Files.readString(Path.of("rules/program/work.drl")),
                "routing/slack.drl", Files.readString(Path.of("rules/routing/slack.drl")),
                "faults.drl", MonitorFixture.HEADER + """
                rule "log-ins are refused"
                when $w : Window(metric == "refused", over == "5m", maximum > 0)
                then insertLogical(Finding.of("pg_logins_refused", $w).critical("refused").holdFor("90s")); end

                rule "the work has stopped"
                when $m : Metric(name == "stopped", value > 0)
                then insertLogical(Finding.of("pg_work_stopped", $m).critical("stopped").quietFor("7m")); end
                """));
    }

    @BeforeEach
    void begin() {
        team = "web";
        second = 0;
    }

    /** Scrapes both targets, and lets a minute pass. */
    private void scrape(Sample... samples) {
        Head head = Head.of("default", "db1", MonitorFixture.at(second), Duration.ofMinutes(3));
        List<Telemetry> pages = new ArrayList<>();
        for (String target : TARGETS) {
            String url = "http://" + target + "/metrics";
            Map<String, String> labels = Map.of("job", "pg", "instance", target, "team", team);
            pages.add(new TargetLabels(head.labelled(labels), "pg", url, true, false, Set.of(), COMPUTED).message());
            for (Sample one : samples) {
                if (one.target().equals(target)) {
                    Head series = head.labelled(Map.of("job", "pg", "instance", target, "datname", one.database()));
                    pages.add(new Metric(series.describedBy(labels), one.metric(), one.value()));
                }
            }
            Head check = head.labelled(Map.of("instance", target)).describedBy(labels);
            pages.add(new HealthCheck(check, "pg", CheckResult.PASS, 1.0, Map.of("url", url), null));
        }
        fixture.put(second, pages);
        second += 60;
    }

    private void relabel(boolean restarts) {
        if (restarts) {
            fixture.restartWithState(second);
        }
        team = "db";
    }

    /** The hold of the refusals ends between the first two scrapes with the new labels. A first scrape has no rates. */
    private void relabelDuringTheHold(Sample stopped, boolean restarts) {
        scrape(REFUSED, stopped);
        relabel(restarts);
        scrape();
        scrape(REFUSED, stopped);
    }

    private List<String> paged() {
        return fixture.notifications.stream()
                .filter(one -> one.first() && one.state() != NotificationState.SKIPPED)
                .map(one -> one.alert().alertType())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void causeOnAWindowFiresWithTheNewLabelsAndReusesTheMessage(boolean restarts) {
        relabelDuringTheHold(STOPPED, restarts);

        Alert cause = fixture.alert("pg_logins_refused");
        assertThat(Incident.of(cause).continues())
                .containsExactly(fixture.alert("pg_work_stopped").id());
        assertThat(fixture.notifications)
                .filteredOn(one -> one.alertId().equals(cause.id()))
                .isNotEmpty()
                .allSatisfy(one -> assertThat(one.alert().labels()).containsEntry("team", "db"));
    }

    @ParameterizedTest
    @CsvSource({"db1:9002, shop, false", "db1:9002, shop, true", "db1:9001, wiki, false", "db1:9001, wiki, true"})
    void anotherDatabaseOnTheNodeKeepsItsOwnPage(String target, String database, boolean restarts) {
        relabelDuringTheHold(new Sample("stopped", target, database, 1), restarts);

        assertThat(paged()).containsExactly("pg_work_stopped", "pg_logins_refused");
        assertThat(fixture.alerts()).hasSize(2).allSatisfy(alert -> {
            assertThat(alert.suppression()).isNull();
            assertThat(Incident.of(alert).continues()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void consequenceThatIsOverDoesNotPageForKeepingItsFormerLabels(boolean restarts) {
        Sample working = new Sample("stopped", "db1:9001", "shop", 0);
        scrape(REFUSED);
        scrape(REFUSED);
        scrape(REFUSED, STOPPED);
        scrape(REFUSED, working);
        relabel(restarts);
        while (second < 900) {
            scrape(REFUSED, working);
        }

        assertThat(paged()).containsExactly("pg_logins_refused");
    }
}
