package io.tocsin.evaluate.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.rules.RuleFiles;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FactSubjectCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text : String     | "lags by " + fig($v)        | $f)                       | each figure is another alert
            text : String     | "lags by " + $m.value()     | $f)                       | each figure is another alert
            text : String     | String.valueOf($v * 2)      | $f)                       | each figure is another alert
            text : String     | $v > 5 ? "by " + $v : ""    | $f)                       | each figure is another alert
            text : String     | $v * 2 > 5 ? "far" : "near" | $f)                       |
            text : String     | "fig(1) of " + $p           | $f)                       |
            text : String     | fig($v)                     | $f).subject("all")        |
            text : String     | fig($v)                     | $c)                       |
            reading : Metric  | $m                          | $f)                       | all nodes share one alert
            reading : Metric  | $m                          | $f.reading())             |
            value : double    | $v                          | $f)                       |
            poolName : String | $p                          | $c).staysWhile(Lag.class) | call the field pool
            poolName : String | label($m, "pool")           | $c).staysWhile(Lag.class) | call the field pool
            poolName : String | $p                          | $f).staysWhile(Lag.class) |
            pool : String     | $p                          | $c).staysWhile(Lag.class) |
            """)
    void fieldsThatSplitOrMergeAlertsAreWarnedOf(String field, String value, String finding, String words) {
        RuleFiles files = new RuleFiles(Map.of("x.drl", """
                package rules; import io.tocsin.model.*; import static io.tocsin.model.Rules.*;
                declare Lag %s end
                /** It lags. */
                rule "lags" when $m : Metric(name == "lag", $v : value, $p : labels["pool"]) then insertLogical(new Lag(%s)); end
                /** It lags. Runbook: none: a test. */
                rule "alerts" when $f : Lag() $c : Metric(name == "crash", node == "n1")
                then insertLogical(Finding.of("lag", %s.warning("lags")); end
                """.formatted(field, value, finding)));

        assertThat(files.errors()).isEmpty();
        List<RuleProblem> problems = files.reviewProblems();
        assertThat(problems)
                .hasSize(words == null ? 0 : 1)
                .allMatch(one -> one.warning() && one.line() == 7 && one.text().contains(words));
    }
}
