package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.why.ConstraintCheck;
import io.tocsin.evaluate.why.Explanation;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examples of what aggregates compute; {@link RuleResultProperties} tries their combinations. */
class AggregateRulesTest {
    private static final String A = "Metric(name == \"a\", $v : value)";
    private static final String B = "Metric(name == \"b\", $w : value)";

    /** By alert type, a left side that binds {@code $r}, which is the message. */
    private static final Map<String, String> LEFT_SIDES = new LinkedHashMap<>();

    private static RuleSet rules;
    private final MonitorFixture monitor = new MonitorFixture(rules);

    @BeforeAll
    static void compile() throws RuleProblems {
        String sumOfA = "accumulate(" + A + "; $r : sum($v))";
        LEFT_SIDES.put("ratio", sumOfA + " accumulate(" + B + "; $all : sum($w); $r / $all > 0.05)");
        LEFT_SIDES.put("greater", sumOfA + " accumulate(" + B + "; $b : sum($w); $r > $b)");
        LEFT_SIDES.put("positive", "accumulate(" + A + "; $r : sum($v); $r > 0)");
        LEFT_SIDES.put("doubled", "accumulate(" + A + "; $r : sum($v * 2); $r > 0)");
        LEFT_SIDES.put(
                "own_code",
                "$r : Double(this > 0) from accumulate(" + A
                        + ", init(double t = 0;), action(t += $v;), reverse(t -= $v;), result(t))");
        LEFT_SIDES.put("below", B + " accumulate(Metric(name == \"a\", value < $w, $v : value); $r : max($v))");
        LEFT_SIDES.put("weighted", B + " accumulate(" + A + "; $r : sum($v * $w))");
        LEFT_SIDES.put("spread", "accumulate(" + A + "; $min : min($v), $r : max($v); $r - $min > 2)");
        LEFT_SIDES.put("listed", "accumulate(" + A + "; $r : count($v); $r in (2, 4))");
        LEFT_SIDES.put("several", "accumulate(" + A + "; $all : collectList($v), $r : count(); $all.size() > 1)");
        LEFT_SIDES.put(
                "share",
                "accumulate(Metric(name == \"a\", value > 5); $r : count()) accumulate(" + A
                        + "; $all : count(); $r / $all >= 0.5)");
        LEFT_SIDES.put("minority", "accumulate(" + A + "; $r : count(); 2 < $r / 2 + 1)");
        LEFT_SIDES.put("whole", "accumulate($m : " + A + "; $r : sum($m.node.length() * 2); $r > 0)");
        LEFT_SIDES.put("chosen", "accumulate(" + A + "; $r : sum($v > 5 ? 1 : 0); $r > 0)");
        LEFT_SIDES.put("reused", "accumulate(" + A + "; $r : sum($v / 4); $r > 0) not Source($v : observers > 9)");
        LEFT_SIDES.put("prefixed", "accumulate((and " + A + " Metric(name == \"b\")); $r : sum($v * 2); $r > 1)");
        LEFT_SIDES.put("quarter", "accumulate(" + A + "; $r : count(); 0.5 <= ($r / 4))");
        LEFT_SIDES.put(
                "in_call",
                "accumulate(" + A
                        + "; $r : count(); $r > 0) Metric(name == \"b\", receivedAt.plusSeconds(60 / $r) != null)");
        LEFT_SIDES.put("bound", "Metric(name == \"b\", $r : value / 4)");
        LEFT_SIDES.put("ignored", "accumulate(" + A + "; $r : sum($v); $r > 0, $v / $v > 3, this > 100)");
        LEFT_SIDES.put("absent", "accumulate($m : " + A + "; $r : sum(ratio($v, $v) * $v); $r > 0)");
        rules = MonitorFixture.rules(LEFT_SIDES.entrySet().stream()
                .map(one -> rule(one.getKey(), one.getValue()))
                .collect(Collectors.joining()));
    }

    private static String rule(String type, String left) {
        return "rule \"" + type + "\"\nwhen\n" + left + "\nthen\ninsertLogical(Finding.ofCluster(\"" + type
                + "\", \"default\").warning(\"\" + $r).value($r));\nend\n";
    }

    @AfterEach
    void close() {
        assertThat(monitor.monitor().session().quarantined()).isEmpty();
        monitor.close();
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    private Map<String, String> found() {
        return monitor.alerts().stream().collect(Collectors.toMap(Alert::alertType, Alert::message));
    }

    private static Metric a(String node, double second, double value) {
        return metric(node, "a", second, value);
    }

    @Test
    void conditionMayBeginWithAnEarlierResult() {
        monitor.put(1, a("n1", 1, 1), metric("n1", "b", 1, 100));
        assertThat(found()).doesNotContainKeys("ratio", "greater");
        monitor.put(2, a("n1", 2, 9), metric("n1", "b", 2, 1));
        assertThat(found()).containsKeys("ratio", "greater");
        monitor.put(3, metric("n1", "b", 3, 900));
        assertThat(found()).doesNotContainKeys("ratio", "greater");
    }

    @Test
    void sumOfZerosIsZero() {
        monitor.put(1, a("n1", 1, 0.1), a("n2", 1, 0.2), metric("n1", "b", 1, 0.1), metric("n2", "b", 1, 0.2));
        assertThat(found()).containsKeys("positive", "own_code", "ratio");
        monitor.put(2, a("n1", 2, 0), metric("n1", "b", 2, 0));
        monitor.put(3, a("n2", 3, 0), metric("n2", "b", 3, 0));
        assertThat(found()).doesNotContainKeys("positive", "own_code", "ratio");
    }

    @Test
    void resultsFollowAJoinedFact() {
        monitor.put(1, a("n1", 1, 2), a("n2", 1, 10), a("n3", 1, 20), metric("n1", "b", 1, 30));
        assertThat(found()).containsEntry("below", "20.0").containsEntry("weighted", "960.0");
        monitor.put(2, metric("n1", "b", 2, 15));
        assertThat(found()).containsEntry("below", "10.0").containsEntry("weighted", "480.0");
        monitor.put(3, metric("n1", "b", 3, 5));
        assertThat(found()).containsEntry("below", "2.0");
    }

    @Test
    void conditionsAndArgumentsAreExpressionsLikeAnyOther() {
        monitor.put(1, a("n1", 1, 1), a("n2", 1, 9), metric("n1", "b", 1, 2));
        assertThat(found())
                .containsEntry("positive", "10.0")
                .containsEntry("doubled", "20.0")
                .containsEntry("spread", "9.0")
                .containsEntry("listed", "2")
                .containsEntry("several", "2")
                .containsEntry("whole", "8")
                .containsEntry("chosen", "1")
                .containsEntry("reused", "2.5")
                .containsEntry("prefixed", "20.0")
                .containsKeys("quarter", "in_call")
                .containsEntry("bound", "0.5")
                .containsKey("ignored");
        monitor.put(2, a("n3", 2, 1));
        assertThat(found()).doesNotContainKey("listed");
    }

    @Test
    void shareOfTwoCountsIsNotRoundedButHalfOfOneIs() {
        monitor.put(1, a("n1", 1, 1), a("n2", 1, 9), a("n3", 1, 9));
        assertThat(found()).containsKey("share").doesNotContainKey("minority");
        monitor.put(2, a("n2", 2, 1), a("n4", 2, 1));
        assertThat(found()).doesNotContainKey("share").containsKey("minority");
    }

    @Test
    void hugeValuesLeaveNothingBehind() {
        monitor.put(1, a("n1", 1, 1e308), a("n2", 1, 1e308), a("n3", 1, 0.25));
        assertThat(found()).containsEntry("positive", "Infinity");
        String stored = AlertJson.encode(monitor.alert("positive")).encode();
        assertThat(AlertJson.decode(new JsonObject(stored)).message()).isEqualTo("Infinity");
        monitor.put(2, a("n1", 2, 0), a("n2", 2, 0));
        assertThat(found()).containsEntry("positive", "0.25").containsEntry("doubled", "0.5");
    }

    @Test
    void notANumberIsLeftOutOfASum() {
        monitor.put(1, a("n1", 1, 0), a("n2", 1, 3));
        assertThat(found()).containsEntry("absent", "3.0");
    }

    @Test
    void whyNotShowsAConditionAsItIsWritten() {
        monitor.put(1, a("n1", 1, 1), metric("n1", "b", 1, 100));
        WhyNot rule = rules.whyNot("ratio");
        Explanation explanation =
                rule.explain(monitor.monitor().session().lookup().facts(rule.factTypes(), 100), null);
        assertThat(explanation.holds()).isFalse();
        List<ConstraintCheck> checks =
                explanation.attempts().get(0).steps().get(1).checks();
        assertThat(checks).extracting(ConstraintCheck::text).containsExactly("$r / $all > 0.05");
        assertThat(checks.get(0).describe()).contains("0.01");
    }

    @Test
    void examplesOfTheManualLoadWithoutWarningsAndFire() throws IOException, RuleProblems {
        String examples = Pattern.compile("(?s)```drl\n(// rules/site/sums.drl.*?)```")
                .matcher(Files.readString(Path.of("docs/guides/windows.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        try (RuleSet written = RuleSet.of(Map.of("sums.drl", examples));
                MonitorFixture fixture = new MonitorFixture(written)) {
            assertThat(written.reviewProblems()).isEmpty();
            Head mail = SampleTelemetry.head("n1", 1).labelled(Map.of("topic", "mail"));
            fixture.put(
                    1,
                    metric("n1", "errors", 1, 6),
                    metric("n2", "requests", 1, 100),
                    new Metric(mail, "waiting", 10_001),
                    metric("n2", "waiting", 1, 9_999));
            assertThat(fixture.alert("error_ratio").message()).isEqualTo("6 % of requests fail");
            assertThat(fixture.alert("backlog").subject()).isEqualTo("mail");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            accumulate(Metric($v : value); $r : sum($v); $v > 3)                                    # 46 # this condition is ignored
            accumulate(Source($n : node) and (Metric(node == $n) or HealthCheck(node == $n)); $r : count()) # 54 # takes or for and
            Metric($w : value, $n : node) Metric(node == $n, $r : value * $w)                       # 55 # sum($v * $w)
            Metric($r : value * 2 > 5)                                                              # 13 # $r : (value * 2), $r > 5
            """)
    void formThatCannotBePutRightLoadsWithAWarning(String left, int column, String said) {
        RuleFiles files = new RuleFiles(Map.of("x.drl", MonitorFixture.HEADER + rule("x", left)));
        assertThat(files.errors()).isEmpty();
        assertThat(files.reviewProblems())
                .filteredOn(problem -> problem.text().contains(said))
                .extracting(RuleProblem::place, RuleProblem::warning)
                .containsExactly(tuple("x.drl:4:" + column, true));
    }

    @Test
    void aggregateOverAChoiceOfPatternsIsRefused() {
        assertThatThrownBy(() -> MonitorFixture.rules(rule("x", "accumulate((Metric() or Trend()); $r : count())")))
                .hasMessageContaining("x.drl:4:22")
                .hasMessageContaining("name in (");
    }
}
