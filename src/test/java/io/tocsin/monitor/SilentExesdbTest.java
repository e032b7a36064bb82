package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the scenarios of {@code exesdb_silent} cannot play: hours without Tocsin, and forgotten nodes. */
class SilentExesdbTest {
    private static final int RESTART = 6 * 3600;

    private SavingMonitor monitor;

    @BeforeEach
    void powerCut() throws Exception {
        monitor = new SavingMonitor(SharedRulesFixture.shipped());
        monitor.put(0, List.of(metric("es1", "exesdb_members"), metric("web1", "load")));
        monitor.save();
        monitor.reopen(RESTART);
    }

    @AfterEach
    void close() {
        monitor.close();
    }

    private static Metric metric(String node, String name) {
        return new Metric(Head.of(SavingMonitor.CLUSTER, node, at(0), Duration.ofSeconds(50)), name, 1);
    }

    private List<String> alertsAfter(int seconds) {
        monitor.put(RESTART + seconds, List.of());
        return monitor.openAlerts().stream().map(Alert::alertType).toList();
    }

    @Test
    void clusterThatStaysAwayPagesOnceItHasHadTimeToReport() {
        assertThat(alertsAfter(30)).isEmpty();
        assertThat(alertsAfter(90)).contains("exesdb_silent");
    }

    @Test
    void forgottenClusterDoesNotPageEvenIfAKillBringsItsWindowsBack() {
        monitor.forget("es1");
        assertThat(alertsAfter(90)).containsExactly("node_silent");
        monitor.reopen(RESTART + 100);
        assertThat(alertsAfter(300)).containsExactly("node_silent");
    }
}
