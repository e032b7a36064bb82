package io.tocsin.monitor.outage;

import static io.tocsin.monitor.outage.Site.servers;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.SharedRulesFixture;
import io.tocsin.monitor.outage.Site.Watched;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shipped rules on a state that is older than {@code stale_after}, as after the restore of a backup. */
@Slow
class LongStopTest {
    private static final int MONTH = 30 * 24 * 3600;

    private Site site;

    @BeforeEach
    void open() throws Exception {
        site = new Site(SharedRulesFixture.shipped());
    }

    @AfterEach
    void close() {
        site.close();
    }

    @Test
    void pendingAlertQuarantinesNoRule() throws Exception {
        try (MonitorFixture monitor = new MonitorFixture(SharedRulesFixture.shipped())) {
            monitor.put(
                    0,
                    new ResourceUsage(
                            SampleTelemetry.head("default", "n1", MonitorFixture.START, Duration.ofMinutes(1)),
                            ResourceType.CPU,
                            95.0,
                            null,
                            null));
            assertThat(monitor.alert("cpu_usage").state()).isEqualTo(AlertState.PENDING);

            monitor.restart(MONTH);
            monitor.put(MONTH + 600, List.of());

            assertThat(monitor.monitor().counters().faults()).isEmpty();
            assertThat(monitor.alerts()).isEmpty();
        }
    }

    /** Eight of twelve are an alert about all nodes of the cluster, and eight of forty an outage. */
    private Alert loseEight(Watched watched, int of) {
        site.add(1, of, watched, any -> "");
        site.run(150);
        site.kill(servers(1, 8));
        site.run(200);
        Alert problem = site.problems().get(0);
        assertThat(problem.message()).contains("8 of " + of);
        site.clearMessages();
        return problem;
    }

    private void stopForAMonth() {
        site.second += MONTH;
        site.restart();
        site.run(600);
    }

    /** The reasons of all ends that people were told. */
    private List<String> ends() {
        return site.allDeliveries().stream()
                .map(one -> one.notification().alert())
                .filter(alert -> !alert.open())
                .map(alert -> alert.resolution().because())
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, 12", "SCRAPED, 40", "PROBED, 12", "PROBED, 40"})
    void problemGoesOnWhileItsServersAreDown(Watched watched, int of) {
        Alert problem = loseEight(watched, of);
        stopForAMonth();

        assertThat(ends()).isEmpty();
        assertThat(site.problems()).extracting(Alert::id).containsExactly(problem.id());
        assertThat(site.problems().get(0).message()).contains("8 of " + of);
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, 12", "PROBED, 40", "REPORTING, 12", "REPORTING, 40"})
    void problemEndsWhenItsServersReport(Watched watched, int of) {
        loseEight(watched, of);
        site.revive(servers(1, 8));
        stopForAMonth();

        assertThat(ends()).singleElement().asString().startsWith("back to normal");
        assertThat(site.problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"12, true", "40, true", "12, false", "40, false"})
    void serversThatNobodyChecksAreNotCalledNormal(int of, boolean stops) {
        loseEight(Watched.REPORTING, of);
        if (stops) {
            stopForAMonth();
        } else {
            site.run(24 * 3600);
        }

        assertThat(ends()).singleElement().asString().startsWith("no news since stale_after");
        assertThat(site.problems()).isEmpty();
    }
}
