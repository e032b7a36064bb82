package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Origin;
import io.tocsin.model.QuorumStatus;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.notify.LogCapture;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("no other line may be logged")
class HealthLogTest {
    private final LogCapture log = LogCapture.open();
    private final HealthLog health = new HealthLog();

    @AfterEach
    void close() {
        log.close();
    }

    private void update(HealthStatus status, int healthy, List<String> unhealthy, QuorumStatus quorum) {
        Head head = Head.of("main", null, MonitorFixture.at(0), null);
        health.derived(
                List.of(new ClusterHealth(head, status, healthy, 3, List.of(), unhealthy, quorum, Origin.DERIVED)));
    }

    private void summarize(double second) {
        health.summarize(Set.of("main"), MonitorFixture.at(second));
    }

    @Test
    void changeOfStatusOrQuorumIsLoggedAtOnce() {
        update(HealthStatus.HEALTHY, 3, List.of(), QuorumStatus.AVAILABLE);
        update(HealthStatus.UNHEALTHY, 1, List.of("n2", "n\u001b3"), QuorumStatus.LOST);
        update(HealthStatus.UNHEALTHY, 0, List.of("n1", "n2", "n3"), QuorumStatus.LOST);
        update(HealthStatus.HEALTHY, 3, List.of(), QuorumStatus.AVAILABLE);
        assertThat(log.lines())
                .containsExactly(
                        "📡 health event: cluster main → unhealthy (unhealthy: n2, n\\u001b3)",
                        "🏥 health impact: cluster main lost its quorum",
                        "📡 health event: cluster main → healthy",
                        "🏥 health impact: cluster main has a quorum again");
    }

    @Test
    void changedNumberOfHealthyNodesIsLoggedOnceAMinute() {
        update(HealthStatus.HEALTHY, 3, List.of(), QuorumStatus.AVAILABLE);
        summarize(0);
        summarize(100);
        update(HealthStatus.HEALTHY, 2, List.of(), QuorumStatus.AVAILABLE);
        summarize(110);
        update(HealthStatus.HEALTHY, 1, List.of(), QuorumStatus.AVAILABLE);
        summarize(120);
        summarize(200);
        assertThat(log.lines())
                .containsExactly(
                        "📈 health summary: cluster main 3 of 3 nodes healthy",
                        "📈 health summary: cluster main 2 of 3 nodes healthy",
                        "📈 health summary: cluster main 1 of 3 nodes healthy");
    }
}
