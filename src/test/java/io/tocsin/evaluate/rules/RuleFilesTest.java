package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.tables.ExternalReference;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleFilesTest {
    private static final String HEADER =
            "package rules;\nimport io.tocsin.model.*;\nimport static io.tocsin.model.Rules.*;\n";

    private static RuleFiles files(String left, String right) {
        return new RuleFiles(
                Map.of("x.drl", HEADER + "rule \"x\"\nwhen\n" + left + "\nthen\ninsertLogical(" + right + ");\nend\n"));
    }

    /** A trend that no rule needs is not computed, so a metric that is missing here would keep the rule silent. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "metric == \"a\", mean > 5 ; a",
                "$n : node, metric == \"a\" && mean > 5 ; a",
                "metric == \"a\" || metric == \"b\" ; *",
                "metric in (\"a\", \"b\") ; *",
                "mean > 5 ; *",
            })
    void trendsAreNeededOfEveryMetricThatAPatternMayMatch(String constraints, String metric) {
        assertThat(files("$t : Trend(" + constraints + ")", "Finding.of(\"x\", $t).warning(\"x\")")
                        .trends())
                .containsExactly(metric);
    }

    @Test
    void receiversAndRunbooksAreReferencesWithTheirPlaces() {
        assertThat(files(
                                "$a : Alert()",
                                "new Escalation($a.id(), 1, minutes(5), List.of(\"oncall\", \"manager\"), \"List.of(x)\")")
                        .references())
                .containsExactly(
                        new ExternalReference(ExternalReference.Kind.ESCALATION, "oncall", "x.drl", 8, 63),
                        new ExternalReference(ExternalReference.Kind.ESCALATION, "manager", "x.drl", 8, 73));
        assertThat(files("$a : Alert()", "new Route($a.id(), $a.subject())").references())
                .containsExactly(new ExternalReference(ExternalReference.Kind.ROUTE, "", "x.drl", 8, 34));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "severity == Severity.WARNING || severity == Severity.CRITICAL ; 0",
                "severity == Severity.INFO || severity == Severity.WARNING ; 1",
                "severity == Severity.INFO || level == 0 ; 0",
                "state == AlertState.PENDING || state == AlertState.FIRING ; 0",
                "severity == Severity.WARNING ; 1",
                "state == AlertState.PENDING ; 1",
            })
    void ownAlertMayHaveOneOfSeveralSeveritiesOrStates(String constraint, int errors) {
        assertThat(files(
                                "$m : Metric(value > 5, $s : subject)\nAlert(alertType == \"x\", subject == $s, "
                                        + constraint + ")",
                                "Finding.of(\"x\", $m).critical(\"x\")")
                        .errors())
                .hasSize(errors);
    }

    @Test
    void exceptionInAnotherTableHasAWarning() {
        String header = "metric,node,direction,limit,clear,hold,severity,runbook\n";
        String general = header + "depth,*,max,10,,,warning,docs/x.md\n";
        RuleFiles files = new RuleFiles(Map.of(
                "team/limits.csv",
                header + "size,*,max,5,,,warning,docs/x.md\ndepth,batch-*,max,50,,,warning,docs/x.md\n",
                "threshold/limits.csv",
                general));
        assertThat(files.errors()).isEmpty();
        assertThat(files.reviewProblems())
                .singleElement()
                .hasToString("team/limits.csv:3:1: warning: threshold/limits.csv:2 applies to the same nodes too;"
                        + " join the tables: only rows of one table exclude one another");
        assertThat(new RuleFiles(
                                Map.of(
                                        "a.csv",
                                        header + "depth,batch-*,max,50,,,warning,docs/x.md\n",
                                        "b.csv",
                                        header
                                                + "depth,web-*,max,50,,,warning,docs/x.md\ndepth,*,max,90,,,critical,docs/x.md\n"))
                        .reviewProblems())
                .as("other nodes, or another severity")
                .isEmpty();
    }

    @Test
    void commentOfTheNextRuleIsNoPartOfARightSide() {
        String rule =
                "rule \"%s\"\nwhen\n$m : Metric()\nthen\ninsertLogical(Finding.of(\"x\", $m).info(\"x\"));\nend\n";
        String comment = "/** Unlike .holdFor(\"3\") above. */\n";
        assertThat(new RuleFiles(Map.of("x.drl", HEADER + rule.formatted("a") + comment + rule.formatted("b")))
                        .errors())
                .isEmpty();
    }
}
