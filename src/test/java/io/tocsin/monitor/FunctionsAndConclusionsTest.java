package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Functions, disabled rules and rules with several conclusions in a running monitor. */
class FunctionsAndConclusionsTest {
    private static final String FUNCTIONS = """
            function double deep() { return 100; }
            function boolean isDeep(double depth) { return depth > deep(); }
            function int share(double of) { return 100 / (int) of; }
            function boolean isStale(Reading reading) { return !reading.fresh(); }
            """;
    private static final String RULES = MonitorFixture.HEADER + """
            rule "queue is deep"
                @note("not for !fresh readings")
            when
                $m : Metric(name == "depth", isDeep(value))
            then
                insertLogical(Finding.of("deep", $m).warning("deep"));
            end
            rule "share is high"
            when
                $m : Metric(name == "share", fresh, share(value) > 5)
            then
                insertLogical(Finding.of("share", $m).warning("high"));
            end
            rule "reading is stale"
            when
                $m : Metric(name == "beat", isStale(this))
            then
                insertLogical(Finding.of("stale", $m).warning("stale"));
            end
            rule "load is high"
            when
                $m : Metric(name == "load", value > 10)
            then
                insertLogical(clusterHealth((long) $m.value(), List.of(), List.of()));
                insertLogical(Finding.of($m.value() > 50 ? "b" : "a", $m).warning("one"));
                insertLogical(Finding.of($m.value() > 50 ? "a" : "b", $m).critical("other"));
                insertLogical($m.value() > 90 ? Finding.of("c", $m).info("third") : null);
                insertLogical(clusterHealth(1, List.of(), List.of()));
            end
            rule "critical load is routed"
            when
                $a : Alert(severity == Severity.CRITICAL, alertType in ("a", "b"))
            then
                insertLogical(new Route($a.id(), "slack"));
                insertLogical(new Route($a.id(), "log"));
                insertLogical(new Escalation($a.id(), 1, minutes(5), List.of("pagerduty"), "still high"));
            end
            """;

    private static RuleSet rules;
    private final MonitorFixture fixture = new MonitorFixture(rules);

    @BeforeAll
    static void compile() throws Exception {
        rules = RuleSet.of(Map.of("shared.drl", FUNCTIONS, "x.drl", RULES));
    }

    @AfterEach
    void end() {
        fixture.close();
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    @Test
    void eachConclusionIsReplacedAndWithdrawn() {
        AlertConclusions concluded = fixture.monitor().session().concluded();
        fixture.put(0, metric("n1", "load", 0, 20));
        String a = fixture.alert("a").id();
        String b = fixture.alert("b").id();
        assertThat(concluded.routes(b)).containsExactlyInAnyOrder("slack", "log");
        assertThat(concluded.escalations(b)).hasSize(1);
        assertThat(concluded.routes(a)).isEmpty();

        fixture.put(1, metric("n1", "load", 1, 95));
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactlyInAnyOrder("a", "b", "c");
        assertThat(fixture.alert("a").id()).isEqualTo(a);
        assertThat(fixture.alert("a").severity()).isEqualTo(Severity.CRITICAL);
        assertThat(concluded.routes(a)).containsExactlyInAnyOrder("slack", "log");
        assertThat(concluded.routes(b)).isEmpty();
        assertThat(concluded.escalations(b)).isEmpty();

        fixture.put(2, metric("n1", "load", 2, 60));
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactlyInAnyOrder("a", "b");
        assertThat(fixture.monitor().session().conclusions().health()).isNotNull();

        fixture.put(3, metric("n1", "load", 3, 0));
        assertThat(fixture.alerts()).isEmpty();
        assertThat(concluded.routes(a)).isEmpty();
        assertThat(fixture.monitor().session().conclusions().health()).isNull();
    }

    @Test
    void functionThatThrowsQuarantinesOnlyTheRuleThatCallsIt() {
        fixture.put(0, metric("n1", "share", 0, 0), metric("n1", "depth", 0, 120));
        assertThat(fixture.monitor().session().quarantined()).containsExactly("share is high");
        assertThat(fixture.alert("rule_quarantined").message()).contains("by zero");
        assertThat(fixture.isOpen("deep")).isTrue();
    }

    @Test
    void functionCanAskForStaleReadingsButAnAnnotationCannot() {
        assertThat(rules.asksForStaleReadings("reading is stale")).isTrue();
        assertThat(rules.asksForStaleReadings("queue is deep")).isFalse();
    }

    @Test
    void changedConstantAndDisabledRuleEndAlertsAsAPolicyChange() throws Exception {
        fixture.put(0, metric("n1", "depth", 0, 120), metric("n2", "depth", 0, 300), metric("n1", "share", 0, 1));
        String disabled = RULES.replace("\"share is high\"", "\"share is high\" enabled false");
        try (RuleSet edited =
                RuleSet.of(Map.of("shared.drl", FUNCTIONS.replace("return 100;", "return 200;"), "x.drl", disabled))) {
            fixture.advance(90);
            fixture.put(90, metric("n1", "depth", 90, 120));
            assertThat(fixture.alert("share").stale()).isTrue();
            fixture.reload(100, edited);
            assertThat(fixture.alerts()).extracting(Alert::subject).containsExactly("n2/depth");
            for (String type : new String[] {"deep", "share"}) {
                assertThat(fixture.transitions(type))
                        .last()
                        .satisfies(end -> assertThat(end.detail()).isEqualTo("policy changed"));
            }
            fixture.reload(110, rules);
            fixture.put(110, metric("n1", "share", 110, 1));
            assertThat(fixture.alerts()).hasSize(3);
        }
    }
}
