package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.check;
import static io.tocsin.monitor.SampleTelemetry.component;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A failing rule is quarantined and reported by an alert, and does not affect other rules. */
class RuleFaultTest {
    private static final String GOOD = RuleTexts.MEMORY_IS_HIGH + RuleTexts.LOG_RECEIVES_ALL + """
            rule "component is unhealthy"
            when
                $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
            then
                insertLogical(Finding.of("component_unhealthy", $c).critical("unhealthy"));
            end
            """;
    private static final String THROWS_IN_THEN = """
            rule "bad then"
            when
                $m : Metric(value > 5)
            then
                insertLogical(Finding.of("metric_high", $m).warning($m.labels().get("none").trim()));
            end
            """;
    private static final String THROWS_IN_CONSTRAINT = """
            rule "bad constraint"
            when
                $c : HealthCheck(durationMs * 2 > 5)
            then
                insertLogical(Finding.of("slow_check", $c).warning("slow"));
            end
            """;
    private static final String THROWS_IN_JOIN = """
            rule "bad join"
            when
                $m : Metric(name == "limit", $limit : value, $n : node)
                $c : HealthCheck(node == $n, durationMs + $limit > 5)
            then
                insertLogical(Finding.of("slow_check", $c).warning("slow"));
            end
            """;
    private static final String THROWS_IN_ACCUMULATE = """
            rule "bad accumulate"
            when
                Source(check == null, $n : node)
                accumulate($c : HealthCheck(node == $n, $d : durationMs + 1.0); $sum : sum($d); $sum > 10)
            then
                insertLogical(Finding.of("slow_checks", $n).warning("slow"));
            end
            """;
    private static final String THROWS_ON_AN_ALERT = """
            rule "bad about alerts"
            when
                $a : Alert(ack.by.length > 3)
            then
                insertLogical(new Route($a.id(), "slack"));
            end
            """;
    /** Java's regular expressions need stack for each repetition of an alternative. */
    private static final String OVERFLOWS_THE_STACK = """
            rule "bad pattern"
            when
                $c : HealthCheck(text(details, "output") matches "(a|b)*c")
            then
                insertLogical(Finding.of("bad_output", $c).warning("matches"));
            end
            """;

    private static final String ENDLESS = """
            rule "endless"
            when
                $m : Metric($n : name, $v : value, $h : head)
            then
                insertLogical(new Metric($h, $n, $v + 1));
            end
            """;
    private static final String CONTRADICTS_ITSELF = """
            rule "contradicts itself"
            when
                $m : Metric(value > 5, $n : name)
                not Alert(alertType == $n)
            then
                insertLogical(Finding.of($n, $m).warning("high"));
            end
            """;

    private static final String DERIVES_UNLESS_HIGH = """
            rule "derives a depth unless it is high"
            when
                $m : Metric(name == "raw", $h : head, $v : value)
                not Alert(alertType == "depth_high")
            then
                insertLogical(new Metric($h, "depth", $v));
            end
            """;

    private static final String LIMITS = """
            metric,node,direction,limit,clear,hold,severity,runbook
            depth,*,max,10,,1m,warning,none: x
            size,*,max,10,,1m,warning,none: x
            """;

    private RuleSet rules;
    private MonitorFixture fixture;

    private void open(String... texts) throws Exception {
        Map<String, String> files = new TreeMap<>();
        files.put("good.drl", MonitorFixture.HEADER + GOOD);
        for (int i = 0; i < texts.length; i++) {
            files.put("bad" + i + ".drl", MonitorFixture.HEADER + texts[i]);
        }
        rules = RuleSet.of(files);
        fixture = new MonitorFixture(rules);
    }

    @AfterEach
    void close() {
        fixture.close();
        rules.close();
    }

    private Alert quarantined(String rule) {
        return fixture.alerts().stream()
                .filter(a ->
                        a.alertType().equals("rule_quarantined") && a.subject().equals(rule))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no alert about " + rule + " in " + fixture.alerts()));
    }

    private void assertQuarantined(String rule, String place) {
        Alert alert = quarantined(rule);
        assertThat(alert.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(alert.state()).isEqualTo(AlertState.FIRING);
        assertThat(alert.message()).contains("\"" + rule + "\"").contains(place);
        assertThat(fixture.monitor().session().quarantined()).contains(rule);
        assertThat(fixture.monitor().counters().faults()).containsKey(rule);
        assertThat(fixture.notified("rule_quarantined")).contains("log FIRED");
    }

    /** A batch with bad readings before, between and after the telemetry that makes a rule fail. */
    private void batch(Telemetry... failing) {
        List<Telemetry> batch = new ArrayList<>();
        batch.add(memory("n1", 10, 90));
        batch.addAll(List.of(failing));
        batch.add(memory("n2", 10, 91));
        batch.add(component("n3", "store", 10, HealthStatus.UNHEALTHY));
        fixture.put(10, batch);
    }

    private void assertBatchEvaluated() {
        assertThat(fixture.alerts().stream()
                        .filter(a -> !a.alertType().equals("rule_quarantined"))
                        .map(a -> a.alertType() + " " + a.subject() + " " + a.state() + (a.stale() ? " stale" : "")))
                .containsExactlyInAnyOrder(
                        "memory_usage n1 FIRING", "memory_usage n2 FIRING", "component_unhealthy n3/store FIRING");
        assertThat(fixture.notified("memory_usage")).containsExactly("log FIRED", "log FIRED");
    }

    private void assertOtherRulesContinue() {
        fixture.put(20, memory("n1", 20, 50), memory("n2", 20, 95), memory("n4", 20, 99));
        assertThat(fixture.alerts().stream()
                        .filter(a -> a.alertType().equals("memory_usage"))
                        .map(Alert::subject))
                .containsExactlyInAnyOrder("n2", "n4");
    }

    @Test
    void throwingRightSideIsQuarantined() throws Exception {
        open(THROWS_IN_THEN);
        batch(metric("n1", "m", 10, 9));
        assertQuarantined("bad then", "bad0.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void throwingConstraintIsQuarantined() throws Exception {
        open(THROWS_IN_CONSTRAINT);
        batch(check("n1", "c", 10, true));
        assertQuarantined("bad constraint", "bad0.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void rulesThatShareAThrowingConstraintAreQuarantinedIfTheyReachIt() throws Exception {
        String guarded = THROWS_IN_CONSTRAINT
                .replace("bad constraint", "a guarded one")
                .replace("HealthCheck(", "HealthCheck(durationMs != null, ");
        open(guarded + THROWS_IN_CONSTRAINT, THROWS_IN_CONSTRAINT.replace("bad constraint", "its copy"));
        batch(check("n1", "c", 10, true));
        assertThat(fixture.monitor().session().quarantined()).containsExactlyInAnyOrder("bad constraint", "its copy");
        assertQuarantined("its copy", "bad1.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void rulesThatShareAConstraintThatThrowsOnADerivedReadingAreQuarantined() throws Exception {
        String divides = """
                rule "%s" when $m : Metric(name == "depth", 100 / (int) value > 1000)
                then insertLogical(Finding.of("depth_high", $m).warning("high")); end
                """;
        open(divides.formatted("first") + divides.formatted("second"), DERIVES_UNLESS_HIGH);
        batch(metric("n1", "raw", 10, 0));
        assertThat(fixture.monitor().session().quarantined()).containsExactlyInAnyOrder("first", "second");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void constraintThatOverflowsTheStackIsQuarantined() throws Exception {
        open(OVERFLOWS_THE_STACK);
        batch(check("n1", "c", 10, true, Map.of("output", "ab".repeat(30_000))));
        assertQuarantined("bad pattern", "bad0.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void throwingJoinIsQuarantined() throws Exception {
        open(THROWS_IN_JOIN);
        batch(metric("n1", "limit", 10, 9), check("n1", "c", 10, true));
        assertQuarantined("bad join", "bad0.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void throwingAccumulateIsQuarantined() throws Exception {
        open(THROWS_IN_ACCUMULATE);
        batch(check("n1", "c", 10, true));
        assertQuarantined("bad accumulate", "bad0.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void throwingConstraintOnAlertsIsQuarantined() throws Exception {
        open(THROWS_ON_AN_ALERT);
        batch();
        assertQuarantined("bad about alerts", "bad0.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void endlesslyFiringRuleIsQuarantined() throws Exception {
        open(ENDLESS);
        batch(metric("n1", "m", 10, 9));
        assertQuarantined("endless", "bad0.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void contradictingRuleIsQuarantined() throws Exception {
        open(CONTRADICTS_ITSELF);
        batch(metric("n1", "metric_high", 10, 9));
        assertQuarantined("contradicts itself", "bad0.drl:2");
        assertThat(fixture.monitor().counters().faults().get("contradicts itself"))
                .contains("never settles");
        assertThat(fixture.kinds("metric_high").stream().filter("FIRED"::equals))
                .hasSizeLessThanOrEqualTo(8);
        assertThat(fixture.notified("metric_high").stream().filter(t -> t.endsWith("FIRED")))
                .hasSizeLessThanOrEqualTo(1);
        assertThat(fixture.alerts().stream().filter(a -> a.alertType().equals("memory_usage")))
                .hasSize(2);
        assertOtherRulesContinue();
    }

    @Test
    void rowOfATableThatNeverSettlesIsQuarantined() throws Exception {
        rules = RuleSet.of(Map.of(
                "good.drl", MonitorFixture.HEADER + GOOD,
                "derived.drl", MonitorFixture.HEADER + DERIVES_UNLESS_HIGH,
                "limits.csv", LIMITS));
        fixture = new MonitorFixture(rules);
        batch(metric("n1", "depth", 10, 1), metric("n1", "raw", 10, 50));
        assertQuarantined("depth of any node is too high, warning", "limits.csv:2");
        fixture.put(15, metric("n1", "size", 15, 50));
        assertThat(fixture.isOpen("size_high")).isTrue();
        assertOtherRulesContinue();
    }

    @Test
    void allRulesThatFailAtOnceAreQuarantined() throws Exception {
        open(THROWS_IN_THEN, THROWS_IN_CONSTRAINT, THROWS_IN_ACCUMULATE, THROWS_ON_AN_ALERT);
        batch(metric("n1", "m", 10, 9), check("n1", "c", 10, true));
        assertQuarantined("bad then", "bad0.drl:2");
        assertQuarantined("bad constraint", "bad1.drl:2");
        assertQuarantined("bad accumulate", "bad2.drl:2");
        assertQuarantined("bad about alerts", "bad3.drl:2");
        assertBatchEvaluated();
        assertOtherRulesContinue();
    }

    @Test
    void readingThatMadeARuleFailExpiresLikeAnyOther() throws Exception {
        open(THROWS_IN_CONSTRAINT, """
            rule "node is silent" when $s : Source(check == null, silent)
            then insertLogical(Finding.of("node_silent", $s).warning("silent")); end
            rule "check fails" when $c : HealthCheck(result == CheckResult.FAIL)
            then insertLogical(Finding.of("check_failed", $c).warning("fails")); end
            """);
        fixture.put(10, check("n1", "c", 10, false));
        assertThat(fixture.alert("check_failed").stale()).isFalse();
        fixture.advance(69);
        assertThat(fixture.alert("check_failed").stale()).isFalse();
        assertThat(fixture.isOpen("node_silent")).isFalse();
        fixture.advance(70);
        assertThat(fixture.alert("check_failed").stale()).isTrue();
        assertThat(fixture.isOpen("node_silent")).isTrue();
        fixture.put(80, check("n1", "c", 80, true));
        assertThat(fixture.isOpen("check_failed")).isFalse();
        assertThat(fixture.isOpen("node_silent")).isFalse();
    }

    @Test
    void readingThatMadeARuleFailReplacesTheOlderOne() throws Exception {
        open("""
            rule "fails on zero" when $m : Metric(100 / (int) value > 1000)
            then insertLogical(Finding.of("metric_low", $m).warning("low")); end
            rule "is two" when $m : Metric(value == 2)
            then insertLogical(Finding.of("metric_two", $m).warning("two")); end
            """);
        fixture.put(10, metric("n1", "m", 10, 2));
        assertThat(fixture.isOpen("metric_two")).isTrue();
        fixture.put(20, metric("n1", "m", 20, 0));
        assertQuarantined("fails on zero", "bad0.drl:2");
        assertThat(fixture.isOpen("metric_two")).isFalse();
        assertThat(fixture.monitor().session().readings().get(0).receivedAt()).isEqualTo(MonitorFixture.at(20));
        fixture.advance(79);
        assertThat(fixture.monitor().session().readings().get(0).fresh()).isTrue();
        fixture.advance(80);
        assertThat(fixture.monitor().session().readings().get(0).fresh()).isFalse();
    }

    @Test
    void alertOfAQuarantinedRuleStaysOpenUntilResolvedByHand() throws Exception {
        open("""
            rule "fails later" when $m : Metric(100 / (int) value > 5)
            then insertLogical(Finding.of("metric_low", $m).warning("low")); end
            """);
        fixture.put(10, metric("n1", "m", 10, 2));
        assertThat(fixture.alert("metric_low").state()).isEqualTo(AlertState.FIRING);
        fixture.put(20, metric("n2", "m", 20, 0));
        assertQuarantined("fails later", "bad0.drl:2");
        assertThat(fixture.alert("metric_low").stale()).isTrue();
        fixture.put(30, metric("n1", "m", 30, 90));
        fixture.put(40, metric("n1", "m", 40, 90));
        assertThat(fixture.kinds("metric_low")).doesNotContain("RESOLVED");
        assertThat(fixture.resolve(50, fixture.alert("metric_low").id()).alert().state())
                .isEqualTo(AlertState.RESOLVED);
    }

    @Test
    void goodReadingsCountInABatchThatMakesARuleFail() throws Exception {
        open(THROWS_IN_CONSTRAINT);
        fixture.put(10, memory("n1", 10, 90), memory("n2", 10, 90));
        fixture.put(20, memory("n1", 20, 50), check("n1", "c", 20, true), memory("n2", 20, 51));
        assertQuarantined("bad constraint", "bad0.drl:2");
        assertThat(fixture.alerts().stream().map(Alert::alertType)).containsExactly("rule_quarantined");
        assertThat(fixture.kinds("memory_usage")).containsExactlyInAnyOrder("FIRED", "FIRED", "RESOLVED", "RESOLVED");
    }

    @Test
    void quarantineEndsWithARestart() throws Exception {
        open(THROWS_IN_THEN);
        fixture.put(10, metric("n1", "m", 10, 9));
        fixture.restart(20);
        assertThat(fixture.monitor().session().quarantined()).isEmpty();
        fixture.put(30, metric("n1", "m", 30, 9));
        assertQuarantined("bad then", "bad0.drl:2");
        assertThat(fixture.alerts().stream().filter(a -> a.alertType().equals("rule_quarantined")))
                .hasSize(1);
    }
}
