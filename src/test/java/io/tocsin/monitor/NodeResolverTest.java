package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Severity;
import io.tocsin.model.SystemState;
import io.tocsin.monitor.port.Command;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Alerts of a Prometheus and telemetry that name one machine in several ways. */
class NodeResolverTest extends SharedRulesFixture {
    private static final String TABLE = """
            metric,node,direction,limit,clear,hold,severity,runbook
            queue,*.example.org,max,100,,0s,warning,docs/runbooks/limits.md
            """;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules("""
                rule "another system raises an alert"
                when
                    $e : ExternalAlert()
                then
                    insertLogical(Finding.of($e.alertType(), $e).warning($e.message()));
                end
                rule "a queue is long"
                when
                    $m : Metric(name == "queue", value > 100)
                then
                    insertLogical(Finding.of("queue", $m).warning("long"));
                end
                rule "one machine is special"
                when
                    $e : ExternalAlert(alertType == "Special", node == "web-2.example.org")
                then
                    insertLogical(Finding.of("special", $e).warning("special"));
                end
                """);
    }

    private static ExternalAlert alert(String node, double second, boolean ended) {
        Head head = new Head(
                "default",
                node,
                MonitorFixture.at(second),
                MonitorFixture.at(second),
                node == null ? Map.of() : Map.of("instance", node + ":9100"),
                Duration.ofMinutes(5),
                true,
                null);
        return new ExternalAlert(
                head, "InstanceDown", Severity.WARNING, "down", Map.of(), "prom.example.org:9090", ended);
    }

    private void report(String... nodes) {
        for (String node : nodes) {
            fixture.put(0, memory(node, 0, 20));
        }
    }

    private String nodeOf(String named) {
        fixture.put(1, alert(named, 1, false));
        return fixture.alert("InstanceDown").node();
    }

    private static HealthCheck scraped(String node, String address) {
        return new HealthCheck(
                SampleTelemetry.head(node, 0), "node", CheckResult.PASS, 1.0, Map.of("address", address), null);
    }

    @ParameterizedTest
    @CsvSource({
        "web-1, web-1.example.org, web-1",
        "web-1.example.org, web-1, web-1.example.org",
        "web-1, web-10, web-10",
        "prom, localhost, prom",
        "prom.example.org, 127.0.0.1, prom.example.org",
        "web-1, localhost, localhost",
        "web-1, 10.0.0.5, 10.0.0.5",
        "db-1.vie, db-1.fra, db-1.fra"
    })
    void alertLeadsToTheOneNodeThatItsNameFits(String known, String named, String expected) {
        report(known);
        assertThat(nodeOf(named)).isEqualTo(expected);
        assertThat(fixture.isOpen("doubtful_node")).isFalse();
    }

    @Test
    void addressLeadsToTheNodeThatWasReachedThere() {
        fixture.put(0, scraped("web-1", "10.0.0.5"));
        fixture.put(0, scraped("web-1", "10.0.0.5"));
        assertThat(nodeOf("10.0.0.5")).isEqualTo("web-1");
        fixture.restart(2);
        fixture.put(3, alert("10.0.0.5", 3, false));
        assertThat(fixture.monitor().openAlerts()).hasSize(1);
        fixture.put(4, alert("10.0.0.5", 4, true));
        assertThat(fixture.monitor().openAlerts()).isEmpty();
    }

    @Test
    void privateAddressAtTwoSitesStaysAsItIsWithAHint() {
        for (int i = 0; i < 2; i++) {
            fixture.put(i, scraped("web-1", "10.0.0.5"), scraped("db-1", "10.0.0.5"));
        }
        assertThat(nodeOf("10.0.0.5")).isEqualTo("10.0.0.5");
        assertThat(fixture.alert("doubtful_node").message())
                .isEqualTo("the name 10.0.0.5 may mean db-1 or web-1: if it does, write collect.mapping.names:"
                        + " {10.0.0.5: db-1}");
        fixture.restart(2);
        fixture.put(3, alert("10.0.0.5", 3, false));
        assertThat(fixture.isOpen("doubtful_node")).isTrue();
        fixture.put(4, alert("10.0.0.5", 4, true));
        assertThat(fixture.isOpen("doubtful_node")).isFalse();
    }

    @Test
    void shortNameOfTwoNodesStaysAsItIsWithAHint() {
        report("db-1.vie", "db-1.fra");
        assertThat(nodeOf("db-1")).isEqualTo("db-1");
        assertThat(fixture.alert("doubtful_node").message()).contains("may mean db-1.fra or db-1.vie");
    }

    @Test
    void secondFullNameOfAShortOneIsAnotherMachine() {
        report("db-1");
        assertThat(nodeOf("db-1.vie")).isEqualTo("db-1");
        fixture.put(2, alert("db-1.fra", 2, false));
        assertThat(fixture.monitor().openAlerts())
                .filteredOn(alert -> alert.alertType().equals("InstanceDown"))
                .extracting(alert -> alert.node())
                .containsExactlyInAnyOrder("db-1", "db-1.fra");
        assertThat(fixture.isOpen("doubtful_node")).isTrue();
    }

    @Test
    void fullNameAndLocalhostLeadToTheSameNode() {
        report("prom");
        assertThat(nodeOf("prom.example.org")).isEqualTo("prom");
        fixture.put(2, alert("localhost", 2, false));
        assertThat(fixture.monitor().openAlerts())
                .extracting(alert -> alert.subject())
                .containsExactlyInAnyOrder("prom{instance=prom.example.org:9100}", "prom{instance=localhost:9100}");
    }

    @Test
    void openAlertKeepsItsNameUntilItEnds() {
        assertThat(nodeOf("web-1.example.org")).isEqualTo("web-1.example.org");
        report("web-1");
        fixture.put(2, alert("web-1.example.org", 2, false));
        fixture.restart(3);
        fixture.put(4, alert("web-1.example.org", 4, false));
        assertThat(fixture.alert("InstanceDown").node()).isEqualTo("web-1.example.org");
        fixture.put(5, alert("web-1.example.org", 5, true));
        assertThat(fixture.isOpen("InstanceDown")).isFalse();
        fixture.put(6, alert("web-1.example.org", 6, false));
        assertThat(fixture.alert("InstanceDown").node()).isEqualTo("web-1");
    }

    @Test
    void alertEndsUnderTheNodeThatItLedToAlsoIfAnotherOneFitsByNow() {
        report("web-1");
        assertThat(nodeOf("web-1.example.org")).isEqualTo("web-1");
        report("web-1.example.com");
        fixture.restart(2);
        fixture.put(3, alert("web-1.example.org", 3, true));
        assertThat(fixture.isOpen("InstanceDown")).isFalse();
    }

    @Test
    void silenceForAnotherNameGoesOnMatching() {
        report("web-1");
        Silence silence = ModelFixtures.silence(
                "s1",
                List.of(LabelMatcher.parse("node=~\".*example.org\"")),
                MonitorFixture.at(0),
                MonitorFixture.at(3600),
                "ann",
                "",
                MonitorFixture.at(0));
        fixture.silence(0, SilenceIndex.of(List.of(silence)));
        assertThat(nodeOf("web-1.example.org")).isEqualTo("web-1.example.org");
        assertThat(fixture.alert("InstanceDown").suppression()).isNotNull();
    }

    @Test
    void ruleForAnotherNameGoesOnMatching() {
        report("web-2");
        assertThat(nodeOf("web-2.example.org")).isEqualTo("web-2.example.org");
    }

    private List<String> nodes() {
        return fixture.monitor().session().nodes().stream().sorted().toList();
    }

    @ParameterizedTest
    @CsvSource({"web-1, web-1.example.org", "web-1.example.org, web-1"})
    void telemetryUnderAnotherNameLeadsToTheKnownNodeAlsoAfterARestart(String known, String other) {
        report(known);
        fixture.put(1, SampleTelemetry.metric(other, "queue", 1, 200));
        assertThat(fixture.alert("queue").node()).isEqualTo(known);
        assertThat(fixture.alert("queue").labels()).containsEntry("reported_as", other);
        fixture.restart(2);
        fixture.put(3, SampleTelemetry.metric(other, "queue", 3, 5));
        assertThat(fixture.alerts()).isEmpty();
        assertThat(nodes()).containsExactly(known);
    }

    @Test
    void twoNamesThatReportTheSameSeriesAreTwoMachinesWithAHint() {
        report("api");
        fixture.put(1, SampleTelemetry.metric("api.staging", "queue", 1, 200), memory("api.staging", 1, 20));
        fixture.put(2, SampleTelemetry.metric("api.staging", "queue", 2, 200));
        assertThat(nodes()).containsExactly("api", "api.staging");
        assertThat(fixture.alert("queue").node()).isEqualTo("api.staging");
        assertThat(fixture.alert("doubtful_node").message()).startsWith("the name api.staging may mean api");
        fixture.monitor().execute(new Command.Forget(null, "api.staging", "ann", null), MonitorFixture.at(3));
        assertThat(fixture.monitor().openAlerts()).isEmpty();
    }

    @Test
    void telemetryKeepsANameThatTwoNodesFitOrARuleAsksFor() {
        report("db-1.vie", "db-1.fra", "web-2");
        fixture.put(
                1,
                SampleTelemetry.metric("db-1", "queue", 1, 1),
                SampleTelemetry.metric("web-2.example.org", "queue", 1, 1));
        assertThat(nodes()).containsExactly("db-1", "db-1.fra", "db-1.vie", "web-2", "web-2.example.org");
    }

    @Test
    void endOfTheOtherNameEndsItsSeriesAndLeavesTheNode() {
        report("web-1");
        fixture.put(1, SampleTelemetry.metric("web-1.example.org", "queue", 1, 200));
        fixture.put(2, new SystemState(SampleTelemetry.head("web-1.example.org", 2), SystemState.NODE_GONE, Map.of()));
        assertThat(fixture.alerts()).isEmpty();
        assertThat(nodes()).containsExactly("web-1");
    }

    @Test
    void newNameDoesNotEndTheSilenceOfANode() {
        report("db-1");
        fixture.put(600, SampleTelemetry.metric("db-1.fra", "queue", 600, 1));
        assertThat(nodes()).containsExactly("db-1", "db-1.fra");
    }

    @Test
    void otherNameIsKnownAfterARestart() {
        report("web-1");
        fixture.put(1, SampleTelemetry.metric("web-1.example.org", "queue", 1, 200));
        fixture.restart(2);
        fixture.put(3, new SystemState(SampleTelemetry.head("web-1.example.org", 3), SystemState.NODE_GONE, Map.of()));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void telemetryKeepsANameThatARowOfATableAsksFor() throws Exception {
        try (RuleSet table = RuleSet.of(Map.of("threshold/limits.csv", TABLE))) {
            fixture.close();
            fixture = new MonitorFixture(table);
            report("web-1");
            fixture.put(1, SampleTelemetry.metric("web-1.example.org", "queue", 1, 200));
            assertThat(fixture.alert("queue_high").node()).isEqualTo("web-1.example.org");
        }
    }

    @Test
    void alertWithoutInstanceConcernsTheCluster() {
        report("web-1");
        fixture.put(1, alert(null, 1, false));
        assertThat(fixture.alert("InstanceDown").node()).isNull();
        assertThat(fixture.alert("InstanceDown").state()).isEqualTo(AlertState.FIRING);
    }
}
