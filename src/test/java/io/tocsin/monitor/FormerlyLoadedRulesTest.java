package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules that the release a869089e loads still load, although the checks see more and facts have more fields. */
class FormerlyLoadedRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Metric(/* value > "5", */ value > "5")                               | compared with the text
            Metric(value > "5" /* MB */ && fresh)                                | compared with the text
            Metric(value > 5, /* value < 3 */ value < 3)                         | can never match
            Metric($n : node) Metric(fresh /* node == $n */ && value > 1)        | shares nothing
            Window(metric == "b", over == "5m", /* failures > 3 */ failures > 3) | only health checks
            ComponentHealth(/* details["a"] == "b" */ details["a"] == "b")       | free-form map
            """)
    void mistakeThatACommentHidIsAWarning(String left, String mistake) throws Exception {
        try (RuleSet loaded = MonitorFixture.rules(rule("r", left))) {
            assertThat(loaded.reviewProblems())
                    .anyMatch(one -> one.warning() && one.what().contains(mistake));
        }
        String unhidden = left.replaceAll("/\\*.*\\*/", "").replace("(", "(/* a remark */ ");
        assertThat(new RuleFiles(Map.of("r.drl", MonitorFixture.HEADER + rule("r", unhidden))).errors())
                .anyMatch(one -> one.what().contains(mistake));
    }

    @Test
    void functionWithTheNameOfALaterFieldIsStillCalledAndSuchAVariableGetsAWarning() throws Exception {
        String drl = """
                function double rate(double amount, double seconds) { return amount / seconds; }
                function int ageSeconds() { return 5; }
                """
                + rule("called", "Window(metric == \"b\", over == \"5m\", rate(mean, 2.0) == 3.0)")
                + rule("bound", "Window(metric == \"b\", over == \"5m\", rate : mean, rate == 6.0)")
                + rule("constant", "Metric(name == \"b\", value > ageSeconds())");
        try (RuleSet loaded = MonitorFixture.rules(drl);
                MonitorFixture fixture = new MonitorFixture(loaded)) {
            fixture.put(1, new Metric(Head.of("default", "n1", MonitorFixture.at(1), null), "b", 6));
            fixture.advance(30);
            assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactlyInAnyOrder("called", "constant");
            assertThat(loaded.reviewProblems()).anyMatch(one -> one.hint().equals("call the variable $rate"));
        }
    }

    private static String rule(String name, String left) {
        return "rule \"%s\"\nwhen\n%s\nthen\ninsertLogical(Finding.of(\"%1$s\", \"n1\").info(\"found\"));\nend\n"
                .formatted(name, left);
    }
}
