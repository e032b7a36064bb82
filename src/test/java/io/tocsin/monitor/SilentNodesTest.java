package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.check;
import static io.tocsin.monitor.SampleTelemetry.disk;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Topology;
import io.tocsin.monitor.port.Command;
import io.tocsin.sources.SeenSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Silent nodes, failures seen by several observers, and the derived health of a cluster. */
class SilentNodesTest extends SharedRulesFixture {
    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    @Test
    void silentNodeAlertsOnceAndResolvesWithItsNextReading() {
        fixture.put(0, memory("n1", 0, 50));
        fixture.advance(59);
        assertThat(fixture.isOpen("node_silent")).isFalse();
        fixture.advance(60);
        assertThat(fixture.alert("node_silent").node()).isEqualTo("n1");
        fixture.advance(60, 600, 10);
        fixture.put(600, disk("n1", 600, 10));
        fixture.advance(616);
        assertThat(fixture.kinds("node_silent")).containsExactly("FIRED", "RESOLVED");
    }

    @Test
    void restartDoesNotAnnounceASilentNodeAgain() {
        fixture.put(0, memory("n1", 0, 50));
        fixture.advance(70);
        fixture.restart(100);
        fixture.advance(100, 400, 10);
        assertThat(fixture.kinds("node_silent")).doesNotContain("RESOLVED");
        assertThat(fixture.notified("node_silent").stream().filter(t -> t.endsWith("FIRED")))
                .hasSize(2);
    }

    @Test
    void silentNodeIsNotifiedIfItsFlappingEndedWhileTocsinWasStopped() {
        for (int second = 0; second <= 1000; second += 100) {
            fixture.put(second, memory("n1", second, 10));
        }
        fixture.advance(1070);
        assertThat(fixture.alert("node_silent").suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
        fixture.notifications.clear();
        fixture.restart(4000);
        assertThat(fixture.alert("node_silent").suppression()).isNull();
        assertThat(fixture.notified("node_silent")).contains("log FIRED");
    }

    @Test
    void sourceGetsItsTimeToLiveToReportAfterARestart() {
        fixture.put(0, memory("n1", 0, 50));
        fixture.restart(300);
        fixture.advance(359);
        assertThat(fixture.isOpen("node_silent")).isFalse();
        fixture.advance(360);
        assertThat(fixture.isOpen("node_silent")).isTrue();
    }

    @Test
    void restartKeepsTheTimeToLiveOfSourcesThatReportSeldom() {
        useTopology(new Topology("default", List.of("n1", "n2"), 2));
        fixture.put(0, seldom("n1", 0, 50), seldom("n2", 0, 50));
        fixture.advance(70);
        fixture.restart(100);
        fixture.advance(100, 990, 10);
        assertThat(fixture.alerts()).isEmpty();
        fixture.advance(1000);
        assertThat(fixture.kinds("node_silent"))
                .as("each fires, and is a consequence of the lost quorum")
                .containsExactly("FIRED", "FIRED", "ROUTED", "ROUTED");
    }

    @Test
    void restartKeepsTheTimeToLiveOfReadingsBehindOpenAlerts() {
        HealthCheck seldom = new HealthCheck(
                SampleTelemetry.head("default", "n2", MonitorFixture.at(0), Duration.ofHours(24)),
                "receiver:pagerduty",
                CheckResult.FAIL,
                null,
                Map.of(),
                "HTTP 500");
        fixture.put(0, seldom("n1", 0, 90), memory("n2", 0, 50), seldom);
        fixture.advance(40);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        assertThat(fixture.isOpen("health_check_failed")).isTrue();
        fixture.restart(100);
        for (int second = 100; second <= 990; second += 10) {
            fixture.put(second, memory("n2", second, 50));
        }
        assertThat(fixture.isOpen("node_silent")).isFalse();
        assertThat(fixture.isOpen("check_silent")).isFalse();
    }

    @Test
    void alertThatMostNodesAreSilentEndsWhenFurtherNodesReport() {
        fixture.put(0, memory("n1", 0, 50), memory("n2", 0, 50), memory("n3", 0, 50));
        for (int second = 0; second <= 70; second += 10) {
            fixture.put(second, memory("n4", second, 50));
        }
        assertThat(fixture.alert("nodes_silent").message()).startsWith("3 of 4 nodes of the cluster");
        for (int second = 80; second <= 120; second += 10) {
            for (int node = 4; node <= 12; node++) {
                fixture.put(second, memory("n" + node, second, 50));
            }
        }
        assertThat(fixture.isOpen("nodes_silent")).isFalse();
    }

    @Test
    void nodesThatHaveNotReportedSinceARestartCountAsNeighboursOfSilentNodes() {
        reportRack(0, 1, 40);
        for (int second = 20; second <= 200; second += 20) {
            reportRack(second, 4, 40);
        }
        fixture.restart(205);
        fixture.advance(205, 215, 1);
        for (int second = 220; second <= 400; second += 20) {
            reportRack(second, 4, 20);
            reportRack(second + 10, 21, 40);
        }
        assertThat(fixture.kinds("node_silent")).contains("FIRED");
        assertThat(fixture.kinds("nodes_silent")).isEmpty();
    }

    @Test
    void alertThatNodesOfARackAreSilentContinuesAfterARestart() {
        reportRack(0, 1, 40);
        for (int second = 0; second <= 200; second += 20) {
            reportRack(second, 6, 40);
            reportOthers(second);
        }
        Alert before = fixture.alert("nodes_silent");
        assertThat(before.message()).startsWith("5 of 40 nodes with rack r7");
        fixture.changes.clear();
        fixture.notifications.clear();
        fixture.restart(205);
        for (int second = 210; second <= 400; second += 20) {
            reportOthers(second);
            fixture.advance(second, second + 18, 1);
            reportRack(second + 19, 6, 40);
        }
        assertThat(fixture.alert("nodes_silent").id()).isEqualTo(before.id());
        assertThat(fixture.alert("nodes_silent").message()).isEqualTo(before.message());
        assertThat(fixture.kinds("nodes_silent")).isEmpty();
        assertThat(fixture.notified("nodes_silent")).isEmpty();
    }

    /** Some nodes of a rack report. */
    private void reportRack(double second, int first, int last) {
        fixture.put(
                second,
                IntStream.rangeClosed(first, last)
                        .<Telemetry>mapToObj(node -> inRack("r7", "n" + node, second))
                        .toList());
    }

    /** Each of 60 nodes in another rack reports. */
    private void reportOthers(double second) {
        fixture.put(
                second,
                IntStream.rangeClosed(1, 60)
                        .<Telemetry>mapToObj(node -> inRack("r8", "other" + node, second))
                        .toList());
    }

    private static ResourceUsage inRack(String rack, String node, double second) {
        Instant at = MonitorFixture.at(second);
        Head head = new Head("default", node, at, at, Map.of("rack", rack), null, true, null);
        return new ResourceUsage(head, ResourceType.MEMORY, 50, null, null);
    }

    private static ResourceUsage seldom(String node, double second, double percent) {
        Head head = SampleTelemetry.head("default", node, MonitorFixture.at(second), Duration.ofMinutes(15));
        return new ResourceUsage(head, ResourceType.MEMORY, percent, null, null);
    }

    @Test
    void pauseOfTheProcessPostponesSilence() {
        fixture.put(0, memory("n1", 0, 50), memory("n2", 0, 50));
        fixture.monitor().execute(new Command.Pause(Duration.ofSeconds(600)), MonitorFixture.at(600));
        fixture.put(610, memory("n1", 610, 50));
        fixture.advance(659);
        assertThat(fixture.isOpen("node_silent")).isFalse();
        fixture.advance(660);
        assertThat(fixture.alert("node_silent").node()).isEqualTo("n2");
    }

    @Test
    void reportsOfSourcesAreStoredOnceTheStoreIsAvailable() {
        fixture.put(0, memory("n1", 0, 50));
        fixture.put(40, memory("n1", 40, 50));
        fixture.monitor().put(List.of(memory("n1", 61, 50)), MonitorFixture.at(61));
        assertThat(fixture.monitor().drain(false).transaction().isEmpty()).isTrue();
        assertThat(fixture.monitor().drain().transaction().sources())
                .extracting(SeenSource::lastSeen)
                .containsExactly(MonitorFixture.at(61));
    }

    @Test
    void repeatedPausesDoNotHideASilentNode() {
        fixture.put(0, memory("n1", 0, 50), memory("n2", 0, 50));
        for (int second = 30; second <= 90; second += 30) {
            fixture.advance(second - 6);
            fixture.monitor().execute(new Command.Pause(Duration.ofSeconds(6)), MonitorFixture.at(second));
            fixture.put(second, memory("n1", second, 50));
        }
        assertThat(fixture.alert("node_silent").node()).isEqualTo("n2");
    }

    @Test
    void nodeOfTheTopologyThatNeverReportsIsSilent() {
        useTopology(new Topology("default", List.of("n1", "n2", "n3"), 2));
        fixture.put(0, memory("n1", 0, 50), memory("n2", 0, 50));
        for (int second = 10; second <= 400; second += 10) {
            fixture.put(second, memory("n1", second, 50), memory("n2", second, 50));
        }
        Alert alert = fixture.alert("node_silent");
        assertThat(alert.subject()).isEqualTo("n3");
        assertThat(alert.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(alert.message()).contains("never").doesNotContain("2026");
        assertThat(fixture.isOpen("quorum_lost")).isFalse();
    }

    @Test
    void twoOfThreeNodesAreNoQuorumWhenTheyAreSilent() {
        useTopology(new Topology("default", List.of("n1", "n2", "n3"), 2));
        for (int second = 0; second <= 100; second += 10) {
            fixture.put(second, memory("n1", second, 50));
        }
        Alert alert = fixture.alert("quorum_lost");
        assertThat(alert.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(alert.level()).isEqualTo(1);
        assertThat(alert.symptom().value()).isEqualTo(1.0);
    }

    @Test
    void nodeFailureOpensAndResolvesByMajorityOfObservers() {
        for (String observer : List.of("a", "b", "c")) {
            fixture.put(0, check("n1", observer, 0, true));
        }
        fixture.put(10, check("n1", "a", 10, false));
        fixture.advance(25);
        assertThat(fixture.isOpen("node_failure")).isFalse();
        fixture.put(30, check("n1", "b", 30, false), check("n1", "c", 30, false));
        fixture.advance(40);
        assertThat(fixture.alert("node_failure").severity()).isEqualTo(Severity.CRITICAL);
        fixture.restart(50);
        fixture.put(60, check("n1", "a", 60, true));
        fixture.advance(60, 500, 10);
        assertThat(fixture.isOpen("node_failure")).isTrue();
        fixture.put(510, check("n1", "b", 510, true));
        fixture.advance(545);
        assertThat(fixture.isOpen("node_failure")).isFalse();
    }

    @Test
    void nodeIsNotHealthyUntilItsUnhealthyComponentSaysSo() {
        fixture.put(0, SampleTelemetry.component("n1", "db", 0, HealthStatus.UNHEALTHY), memory("n2", 0, 50));
        fixture.restart(10);
        assertThat(fixture.monitor().session().health().unhealthyNodes()).containsExactly("n1");
        for (int second = 20; second <= 200; second += 20) {
            fixture.put(second, memory("n1", second, 50), memory("n2", second, 50));
            assertThat(fixture.monitor().session().health().unhealthyNodes()).containsExactly("n1");
        }
        fixture.put(201, SampleTelemetry.component("n1", "db", 201, HealthStatus.HEALTHY));
        assertThat(fixture.monitor().session().health().status()).isEqualTo(HealthStatus.HEALTHY);
    }
}
