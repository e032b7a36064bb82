package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.tracking.ChangeKind;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Alerts that stay open through restarts, days and failing rules. */
@Timeout(600)
class LongLivedAlertsTest {
    private static final String MEMORY = """
            rule "memory is above 85 percent"
            when $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then insertLogical(Finding.of("memory_usage", $u).critical("memory high").max(85)); end
            """;
    private static final String LOG = """
            rule "log receives all" when $a : Alert(state != AlertState.PENDING) then insertLogical(new Route($a.id(), "log")); end
            """;
    private static final String OBSERVERS = """
            rule "node is down when most observers say so"
            when
                $s : Source(check == null, $n : node, $m : observers)
                accumulate($c : HealthCheck(node == $n, result != CheckResult.PASS, fresh); $bad : count(), $who : collectList($c); $bad * 2 > $m)
            then insertLogical(Finding.of("node_failure", $n).critical("node " + $n + " is down")); end
            """;

    private static RuleSet rules(String... texts) throws Exception {
        Map<String, String> files = new TreeMap<>();
        for (int i = 0; i < texts.length; i++) {
            files.put("threshold/f" + i + ".drl", MonitorFixture.HEADER + texts[i]);
        }
        return RuleSet.of(files);
    }

    private static Telemetry memory(String node, long second, double percent) {
        Head head = Head.of("default", node, MonitorFixture.at(second), MonitorFixture.TTL);
        return new ResourceUsage(head, ResourceType.MEMORY, percent, 5L, 5L);
    }

    private static Telemetry check(String name, long second, CheckResult result) {
        Head head = Head.of("default", "n1", MonitorFixture.at(second), MonitorFixture.TTL);
        return new HealthCheck(head, name, result, null, Map.of(), null);
    }

    private static long count(MonitorFixture fixture, ChangeKind kind) {
        return fixture.changes.stream()
                .filter(c -> c.transition().kind() == kind)
                .count();
    }

    @Test
    void alertThatHasBeenOpenForDaysSurvivesARestart() throws Exception {
        try (MonitorFixture fixture = new MonitorFixture(rules(MEMORY, LOG))) {
            long second = 0;
            for (; second < Duration.ofHours(25).toSeconds(); second += 30) {
                fixture.put(second, memory("n1", second, 90));
            }
            String id = fixture.alert("memory_usage").id();
            fixture.acknowledge(second, id, null);
            fixture.restart(second + 5);
            fixture.put(second + 10, memory("n1", second + 10, 90));
            assertThat(fixture.alert("memory_usage").id()).isEqualTo(id);
            assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.ACKNOWLEDGED);
            assertThat(count(fixture, ChangeKind.RESOLVED)).isZero();
        }
    }

    @Test
    void alertOfThreeObserversNeedsAllOfThemToResolveAfterARestart() throws Exception {
        try (MonitorFixture fixture = new MonitorFixture(rules(OBSERVERS, LOG))) {
            fixture.put(
                    0,
                    check("a", 0, CheckResult.FAIL),
                    check("b", 0, CheckResult.FAIL),
                    check("c", 0, CheckResult.FAIL));
            assertThat(fixture.resolve(1, fixture.alert("node_failure").id()).reason())
                    .contains("fresh reading");
            fixture.restart(5);
            fixture.put(6, check("c", 6, CheckResult.PASS));
            assertThat(fixture.alert("node_failure").state()).isEqualTo(AlertState.FIRING);
            fixture.put(7, check("a", 7, CheckResult.PASS));
            assertThat(fixture.isOpen("node_failure")).isTrue();
            fixture.put(8, check("b", 8, CheckResult.PASS));
            assertThat(fixture.isOpen("node_failure")).isFalse();
        }
    }

    @Test
    void trendAlertSurvivesARestart() throws Exception {
        String trend = """
                rule "memory is high on average" when $t : Trend(metric == "memory_usage", warm, mean > 80)
                then insertLogical(Finding.of("memory_trend", $t).warning("mean high")); end
                """;
        try (MonitorFixture fixture = new MonitorFixture(rules(trend, LOG))) {
            long second = 0;
            for (; second < 1800; second += 10) {
                fixture.put(second, memory("n1", second, 90));
            }
            String id = fixture.alert("memory_trend").id();
            fixture.restart(second);
            for (long end = second + 1500; second < end; second += 10) {
                fixture.put(second, memory("n1", second, 90));
            }
            assertThat(fixture.alert("memory_trend").id()).isEqualTo(id);
            assertThat(count(fixture, ChangeKind.RESOLVED)).isZero();
        }
    }

    @Test
    void changedRuleResolvesItsAlertAfterARestart() throws Exception {
        try (MonitorFixture fixture = new MonitorFixture(rules(MEMORY, LOG))) {
            fixture.put(0, memory("n1", 0, 90));
            fixture.restart(5, rules(MEMORY.replace("> 85", "> 95"), LOG));
            assertThat(fixture.isOpen("memory_usage")).isFalse();
            Alert last = fixture.changes.get(fixture.changes.size() - 1).alert();
            assertThat(last.resolution().because()).isEqualTo("policy changed");
        }
    }

    @Test
    void changedRuleOnFreshReadingsDoesNotResolveItsAlertWithoutOne() throws Exception {
        String failing = """
                rule "check fails" when $c : HealthCheck(result == CheckResult.FAIL, fresh)
                then insertLogical(Finding.of("check_failed", $c).warning("%s")); end
                """;
        try (MonitorFixture fixture = new MonitorFixture(rules(failing.formatted("failed"), LOG))) {
            fixture.put(0, check("a", 0, CheckResult.FAIL));
            String id = fixture.alert("check_failed").id();
            fixture.acknowledge(1, id, null);
            fixture.restart(5, rules(failing.formatted("has failed"), LOG));
            assertThat(fixture.alert("check_failed").id()).isEqualTo(id);
            fixture.put(10, check("a", 10, CheckResult.FAIL));
            fixture.advance(200);
            fixture.reload(201, rules(failing.formatted("fails"), LOG));
            assertThat(fixture.alert("check_failed").state()).isEqualTo(AlertState.ACKNOWLEDGED);
            fixture.put(210, check("a", 210, CheckResult.FAIL));
            assertThat(fixture.alert("check_failed").message()).isEqualTo("fails");
            fixture.put(220, check("a", 220, CheckResult.PASS));
            assertThat(fixture.isOpen("check_failed")).isFalse();
            assertThat(count(fixture, ChangeKind.FIRED)).isOne();
        }
    }

    @Test
    void endlessEscalationIsQuarantined() throws Exception {
        String hasty = """
                rule "again and again" when $a : Alert(state == AlertState.FIRING, alertType == "memory_usage")
                then insertLogical(new Escalation($a.id(), $a.level() + 1, seconds($a.level() / 1000), List.of("oncall"), "again")); end
                """;
        try (MonitorFixture fixture = new MonitorFixture(rules(MEMORY, LOG, hasty))) {
            fixture.put(0, memory("n1", 0, 90));
            assertThat(fixture.monitor().session().quarantined()).containsExactly("again and again");
            assertThat(fixture.isOpen("rule_quarantined")).isTrue();
            assertThat(fixture.isOpen("memory_usage")).isTrue();
        }
    }

    @Test
    void otherEscalationsOfTheAlertAreNotQuarantinedWithAnEndlessOne() throws Exception {
        String escalation = """
                rule "%1$s" when $a : Alert(state == AlertState.FIRING, alertType == "memory_usage")
                then insertLogical(new Escalation($a.id(), $a.level() + 1, %2$s, List.of("oncall"), "%1$s")); end
                """;
        String patient = IntStream.rangeClosed(1, 9)
                .mapToObj(minutes -> escalation.formatted("after " + minutes, "minutes(" + minutes + ")"))
                .collect(Collectors.joining());
        String hasty = escalation.formatted("hasty", "seconds($a.level() / 1000)");
        try (MonitorFixture fixture = new MonitorFixture(rules(MEMORY, LOG, patient, hasty))) {
            fixture.put(0, memory("n1", 0, 90));
            assertThat(fixture.monitor().session().quarantined()).containsExactly("hasty");
        }
    }

    @Test
    void everyFailingRuleIsFoundAlthoughTheEngineNamesNone() throws Exception {
        String bad = """
                rule "bad %1$s" when Source() accumulate(ResourceUsage($v : currentUsed); $s : sum($v / ($v - $v)))
                then insertLogical(Finding.ofCluster("bad_%1$s", "c")); end
                """;
        try (MonitorFixture fixture =
                new MonitorFixture(rules(MEMORY, LOG, bad.formatted("one"), bad.formatted("two")))) {
            fixture.put(0, memory("n1", 0, 90));
            assertThat(fixture.monitor().session().quarantined()).containsExactlyInAnyOrder("bad one", "bad two");
            assertThat(fixture.isOpen("memory_usage")).isTrue();
        }
    }

    @Test
    void onlyTheContradictingRuleIsQuarantined() throws Exception {
        String contradiction = """
                rule "culprit" when $u : ResourceUsage(usagePercent > 85, $n : node) not Alert(alertType.startsWith("zz"), node == $n)
                then insertLogical(Finding.of("zz", $u).warning("never settles")); end
                """;
        try (MonitorFixture fixture = new MonitorFixture(rules(MEMORY, LOG, contradiction))) {
            fixture.put(0, memory("n1", 0, 90));
            assertThat(fixture.monitor().session().quarantined()).containsExactly("culprit");
            assertThat(fixture.isOpen("memory_usage")).isTrue();
        }
    }

    @Test
    void alertDoesNotWaitForeverForALostSeries() throws Exception {
        try (MonitorFixture fixture = new MonitorFixture(rules(OBSERVERS, LOG))) {
            fixture.put(0, check("a", 0, CheckResult.FAIL), check("b", 0, CheckResult.FAIL));
            fixture.advance(200);
            long second = 210;
            for (; second < Duration.ofHours(26).toSeconds() && fixture.isOpen("node_failure"); second += 50) {
                fixture.put(second, check("b", second, CheckResult.PASS));
            }
            assertThat(fixture.isOpen("node_failure")).isFalse();
            assertThat(Duration.ofSeconds(second)).isLessThan(Duration.ofHours(25));
        }
    }
}
