package io.tocsin.evaluate.parse;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.rules.RuleFiles;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A changed limit is one edit: people are shown the limit that the rule compares with. */
class ShownLimitTest {
    private static final String RULE = """
            package rules;
            import io.tocsin.model.*;
            /** Memory. Runbook: none, a test */
            rule "memory is high"
            when
                $u : ResourceUsage(CONDITION)
            then
                insertLogical(Finding.of("memory_usage", $u).warning("memory")
                    .value($u.usagePercent()).SHOWN.holdFor("30s"));
            end
            """;

    private static RuleFiles files(String condition, String shown) {
        return new RuleFiles(
                Map.of("x.drl", RULE.replace("CONDITION", condition).replace("SHOWN", shown)));
    }

    @Test
    void limitThatStayedBehindIsReportedAndCorrected() {
        RuleFiles files = files("usagePercent > 88", "max(85)");
        assertThat(files.errors()).isEmpty();
        assertThat(files.reviewProblems())
                .containsExactly(new RuleProblem(
                        "x.drl",
                        9,
                        39,
                        "the finding says limit 85, but the condition is usagePercent > 88",
                        "write 88; alerts show that until then",
                        true));
        assertThat(files.compilable().get("x.drl")).contains(".value($u.usagePercent()).max(88).holdFor(\"30s\")");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            usagePercent > 85                    | max(85)
            usagePercent >= 85.0                 | max(85)
            usagePercent > 50, usagePercent < 90 | max(90)
            usagePercent > 50 && usagePercent > 60 | max(85)
            usagePercent < 5                     | max(85)
            usagePercent > 88                    | max(80 + 5)
            usagePercent > 70, $n : node) Alert(alertType == "memory_usage", node == $n | max(85)
            """)
    void limitOfTheConditionOrOneThatIsNotCertainStays(String condition, String shown) {
        RuleFiles files = files(condition, shown);
        assertThat(files.reviewProblems()).isEmpty();
        assertThat(files.compilable().get("x.drl").replace(", " + EndedPatterns.NOT_ENDED, ""))
                .isEqualTo(RULE.replace("CONDITION", condition).replace("SHOWN", shown));
    }

    @Test
    void shippedRulesShowTheirLimits() {
        assertThat(new RuleFiles(RuleFolder.read(Path.of("rules"), false).texts()).reviewProblems())
                .noneMatch(problem -> problem.what().contains("the finding says limit"));
    }

    @Test
    void constantCountsAsItsNumber() {
        String rule = RULE.replace("CONDITION", "usagePercent > high()") + "function double high() { return 88; }";
        assertThat(new RuleFiles(Map.of("x.drl", rule.replace("SHOWN", "max(high())"))).reviewProblems())
                .isEmpty();
        RuleFiles files = new RuleFiles(Map.of("x.drl", rule.replace("SHOWN", "max(85)")));
        assertThat(files.reviewProblems())
                .singleElement()
                .asString()
                .contains("says limit 85, but the condition is usagePercent > high(); write high()");
        assertThat(files.compilable().get("x.drl")).contains(".max(88.0)");
    }

    @Test
    void eachFindingOfARuleIsCorrected() {
        String second = "max(85)); insertLogical(Finding.of(\"y\", $u).info(\"y\").value($u.usagePercent()).max(7)";
        assertThat(files("usagePercent > 88", second).compilable().get("x.drl"))
                .contains(".max(88));", ".max(88).holdFor");
    }
}
