package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.monitor.query.WhyNotService;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Rows of exceptions change the alerts of the default rules, also those that are open. */
class ExceptionsTest extends TeamsFixture {
    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    private static RuleSet with(String... rows) throws Exception {
        return shipped()
                .withExceptions(Map.of(
                        "site/exceptions.csv",
                        "alert,severity,node,labels,limit,hold,becomes\n" + String.join("\n", rows)));
    }

    private void save(String... rows) throws Exception {
        fixture.reload(second, with(rows));
    }

    private ResourceUsage disk(String node, String mount, double percent) {
        return new ResourceUsage(head(node).labelled(Map.of("mount", mount)), ResourceType.DISK, percent, null, null);
    }

    private void memory(int seconds, double percent) {
        run(seconds, any -> List.of(new ResourceUsage(head("db1"), ResourceType.MEMORY, percent, null, null)));
    }

    private void queue(int seconds, double depth) {
        run(seconds, any -> List.of(new Metric(head("db1"), "queue_depth", depth)));
    }

    @Test
    void raisedLimitEndsOnlyTheAlertThatItSelects() throws Exception {
        run(90, any -> List.of(disk("db1", "/data", 90), disk("db1", "/", 90), disk("db2", "/data", 90)));
        save("disk_usage,warning,db1,mount=/data,92,,");
        assertThat(fixture.alerts())
                .extracting(one -> one.node() + one.labels().get("mount"))
                .containsExactlyInAnyOrder("db1/", "db2/data");

        run(90, any -> List.of(disk("db1", "/data", 93), disk("db1", "/", 10), disk("db2", "/data", 10)));
        Alert alert = fixture.alert("disk_usage");
        assertThat(alert.symptom().limit()).isEqualTo(92);
        assertThat(alert.symptom().context())
                .containsEntry("changed_by_exception", "limit 92 instead of 85 (site/exceptions.csv:2)");
    }

    @Test
    void alertWithinItsRaisedLimitEndsAboveTheClearingLevelButSurvivesOtherEdits() throws Exception {
        String row = "memory_usage,warning,db1,,92,,";
        memory(60, 90);
        save(row);
        memory(60, 90);
        assertThat(fixture.alerts()).isEmpty();

        memory(60, 93);
        memory(60, 90);
        save("memory_usage,,db2,,,,off", row);
        fixture.restart(second, with(row));
        memory(60, 90);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
    }

    @Test
    void limitThatWasRaisedWhileTocsinWasStoppedEndsTheAlertToo() throws Exception {
        memory(60, 90);
        fixture.restart(second, with("memory_usage,warning,db1,,92,,"));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void clearingLevelMovesWithALoweredLimit() throws Exception {
        save("memory_usage,warning,db*,,60,,");
        memory(30, 10);
        memory(60, 61);
        memory(60, 56);
        assertThat(fixture.alert("memory_usage").symptom().limit()).isEqualTo(55);
        memory(60, 55);
        assertThat(fixture.kinds("memory_usage")).containsExactly("PENDING", "FIRED", "RESOLVED");
    }

    @Test
    void rowOfALimitTableFollowsTheLimitAndKeepsItsHysteresisAtALowerSeverity() throws Exception {
        save("queue_depth_high,warning,db1,,3000,,info");
        queue(90, 3000);
        assertThat(fixture.alerts()).isEmpty();
        queue(90, 3001);
        queue(90, 2801);
        assertThat(fixture.alert("queue_depth_high").severity()).isEqualTo(Severity.INFO);
        queue(15, 2800);
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void whyNotNamesTheLimitInForceAndItsRow() throws Exception {
        target("db1:9100", "team=db");
        save(
                "memory_usage,warning,,team=db,92,,",
                "queue_depth_high,warning,db1,,3000,,",
                "memory_usage,critical,,,,,off");
        memory(15, 90);
        queue(15, 2000);
        assertThat(whyNot("memory is above 85"))
                .isEqualTo(
                        "usagePercent > limit(85): is 90, 2 short of 92; limit 92 instead of 85 (site/exceptions.csv:2)");
        assertThat(whyNot("queue_depth of any node is too high, warning"))
                .contains("short of 3000", "limit 3000 instead of 1000 (site/exceptions.csv:3)");
        memory(15, 99);
        assertThat(whyNot("memory is at 95")).isEqualTo("it holds, but it is switched off (site/exceptions.csv:4)");
    }

    private String whyNot(String rule) {
        return WhyNotService.explain(rule, "db1", fixture.monitor()).getString("says");
    }

    @Test
    void alertStillEndsUnderALimitThatIsSmallerThanTheDistanceToItsClearingLevel() throws Exception {
        save("queue_depth_high,warning,db1,,100,0s,");
        queue(15, 101);
        queue(15, 81);
        assertThat(fixture.alert("queue_depth_high").symptom().limit()).isEqualTo(80);
        queue(15, 80);
        queue(15, 101);
        assertThat(fixture.kinds("queue_depth_high")).containsExactly("FIRED", "RESOLVED", "FIRED");
    }

    @Test
    void clearingLevelOfARuleKeepsItsProportionUnderASmallLimit() throws Exception {
        save("memory_usage,warning,db1,,4.25,,");
        memory(60, 5);
        memory(60, 4.1);
        assertThat(fixture.alert("memory_usage").symptom().limit()).isEqualTo(4);
        memory(60, 3);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(whyNot("memory is above 85 percent (clear)"))
                .startsWith("usagePercent > limit() - 5: is 3, 1 short of 4");
    }

    @Test
    void eachColumnComesFromTheFirstRowThatSetsIt() throws Exception {
        save(
                "memory_*,,db*,,,0,",
                "memory_usage,warning,db1,,50,1h,",
                ",,db1,,,,critical",
                "memory_usage,warning,,,70,,off");
        memory(15, 51);
        assertThat(fixture.alert("memory_usage"))
                .extracting(Alert::state, Alert::severity)
                .containsExactly(AlertState.FIRING, Severity.CRITICAL);
    }

    @Test
    void limitFollowsTheLabelsOfTheNode() throws Exception {
        save("memory_usage,warning,,team=batch,60,0,");
        target("db1:9100", "team=batch");
        memory(15, 70);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        memory(45, 10);
        assertThat(fixture.isOpen("memory_usage")).isFalse();
        memory(15, 70);
        target("db1:9100", "team=db");
        memory(60, 70);
        assertThat(fixture.isOpen("memory_usage")).isFalse();
    }

    @Test
    void teamCannotSwitchOffTheAlertOfAServerThatItShares() throws Exception {
        save("memory_usage,,,team=batch,,,off");
        target("db1:9100", "team=batch");
        memory(60, 99);
        assertThat(fixture.alerts()).isEmpty();
        target("db1:9187", "job=postgres team=db");
        memory(60, 99);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
    }

    @Test
    void holdDelaysAnOpeningAndARiseButNoFall() throws Exception {
        save("memory_usage,,,,,5m,");
        memory(285, 90);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.PENDING);
        memory(285, 99);
        assertThat(fixture.alert("memory_usage").severity()).isEqualTo(Severity.WARNING);
        memory(45, 99);
        save("memory_usage,critical,,,,1h,", "memory_usage,,,,,5m,");
        assertThat(fixture.alert("memory_usage").severity()).isEqualTo(Severity.CRITICAL);
        memory(15, 83);
        assertThat(fixture.kinds("memory_usage")).containsExactly("PENDING", "FIRED", "RAISED", "FELL");
    }

    @Test
    void openAlertTakesAnotherSeverityAtOnceAndKeepsItOverARestart() throws Exception {
        memory(60, 99);
        save("memory_usage,,,,,,info");
        fixture.restart(second);
        memory(30, 99);
        assertThat(fixture.alert("memory_usage").severity()).isEqualTo(Severity.INFO);
        save();
        assertThat(fixture.kinds("memory_usage"))
                .containsSubsequence("FIRED", "FELL", "RAISED")
                .containsOnlyOnce("FIRED");
    }

    @Test
    void alertThatIsOffEndsWithoutAReadingAlsoIfItsRuleFindsNothingAfterARestart() throws Exception {
        target("db1:9100", "env=test");
        memory(60, 99);
        run(300);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        fixture.restart(second, with("*,,,env=test,,,off"));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void alertThatIsOffIsNoCause() throws Exception {
        target("db1:9100", "");
        run(30);
        down.add("db1");
        run(300);
        assertThat(fixture.alert("health_check_failed").suppression()).isNotNull();
        save("node_*,,db1,,,,off");
        run(60);
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly("health_check_failed");
        assertThat(fixture.alert("health_check_failed").suppression()).isNull();
    }

    @Test
    void alertAboutSeveralNodesIsNotSelectedByALabelThatItLacks() throws Exception {
        save("*,,,env!=prod,,,off");
        List<String> nodes = List.of("a", "b", "c", "d", "e", "f");
        nodes.forEach(node -> target(node + ":9100", "env=prod"));
        run(30);
        down.addAll(nodes);
        run(300);
        assertThat(fixture.alerts()).anyMatch(alert -> alert.node() == null);
    }

    @Test
    void onlyItsExactTypeSelectsAnAlertAboutTocsin() throws Exception {
        try (MonitorFixture own = new MonitorFixture(with("*,,m1,,,,off", "comp*,,,,,,off"), "tocsin")) {
            Head head = Head.of("tocsin", "m1", MonitorFixture.at(0), null);
            own.put(0, new ComponentHealth(head, "store", HealthStatus.UNHEALTHY, Map.of(), null));
            String type = own.alerts().stream()
                    .map(Alert::alertType)
                    .filter(one -> one.startsWith("comp"))
                    .findFirst()
                    .orElseThrow();
            own.reload(1, with(type + ",,,,,,off"));
            assertThat(own.isOpen(type)).isFalse();
        }
    }
}
