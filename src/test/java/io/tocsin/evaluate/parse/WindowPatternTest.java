package io.tocsin.evaluate.parse;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.rules.RuleFiles;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code check} says about the patterns of windows and totals. */
class WindowPatternTest {
    private static RuleFiles files(String left) {
        return new RuleFiles(Map.of("r.drl", """
                package rules;
                import io.tocsin.model.*;
                function String period() { return "6h"; }
                rule "r"
                when
                %s
                then
                    insertLogical(Finding.ofCluster("r", "c"));
                end
                """.formatted(left)));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '`', textBlock = """
            Window(metric == "a", over == "59s")                    -> 6:31: over: found the period "59s"; allowed: 1m to 30d
            Total(metric == "a", over == "31d")                     -> 6:30: over: found the period "31d"; allowed: 1m to 30d
            Window(metric == "a", over == "hour")                   -> 6:31: over: "hour" is not a duration
            RecentEvent(metric == "a", over == "365d")              -> 6:36: over: found the period "365d"; allowed: 1m to 30d
            Recurrence(over == "1y")                                -> 6:20: over: "1y" is not a duration
            Recurrence(over != "1h")                                -> 6:12: over says which Recurrence is kept
            RecentEvent(over == "1h")                               -> 6:1: RecentEvent names no metric and no alertType
            RecentEvent(metric == "a", alertType == "b", over == "1h") -> 6:1: RecentEvent names a metric and an alertType
            OverdueEvent(metric == "a", over == "1h")               -> 6:1: OverdueEvent names no end; add a constraint such as until ==
            OverdueEvent(metric == "a", until == "b")               -> 6:1: OverdueEvent names no period
            OverdueEvent(metric == "a", until == "a", over == "1h") -> 6:1: OverdueEvent has one metric for its start and its end
            Window(metric == "a")                                   -> 6:1: Window names no period; add a constraint such as over == "1h"
            Total(sum > 1)                                          -> 6:1: Total names no metric
            Total(metric == "a", where == "code")                   -> 6:31: where: found "code"; allowed: name=value
            Total(metric == "a", where == "code==500")              -> 6:31: where: code==500 compares with the text =500
            Total(metric == "a", where == "code=~'5..'")            -> 6:31: where: a value is in single or typographic quotes
            Total(metric == "a", where == "code=~(5")               -> 6:31: where: missing closing )
            Total(metric == "a", by == "service region")            -> 6:28: by: found "service region"; allowed: names of labels
            Total(metric matches "a.*")                             -> 6:7: metric says which Total is kept, so it has to equal one text
            Total(metric == "a", by != "b")                         -> 6:22: by says which Total is kept
            Window(metric == "a", over == "1h" || over == "2h")     -> 6:23: over says which Window is kept
            Metric($n : name) Window(metric == $n, over == "1h")    -> 6:26: metric says which Window is kept
            Window(metric == "a", over == "1h", by == "b")          -> 6:37: Window has no field "by"
            Total(metric == "a", increase > 1)                      -> 6:22: a total of the present has no increase; add a period
            Window(metric == "a", over == "1h", failures > 1)       -> 6:37: only health checks have failures
            Metric(name == "a", value > 5) over window:time(10m)    -> 6:32: readings have no windows; match a Window instead: $w : Window(metric == "a", over == "10m", maximum > 5)
            HealthCheck() over window:time(1h)                      -> 6:15: readings have no windows; match a Window instead: $w : Window(metric == "health_check", over == "1h", failures >= 3)
            """)
    void mistakeIsReportedAtItsPlace(String left, String expected) {
        assertThat(files(left).errors()).first().asString().startsWith("r.drl:" + expected);
    }

    @Test
    void patternsNameWhatIsKeptAlsoByAConstantAndInOneLine() {
        RuleFiles files = files("Total(metric == \"a\", $p : over, over == period() && sum > 1) Total(metric == \"b\")"
                + " not Window(metric == \"a\", where == \"{pool=\\\"x y\\\"}\", over == \"30d\")");
        assertThat(files.errors()).isEmpty();
        assertThat(files.windows().get("r"))
                .map(WindowNeeds::spec)
                .containsExactly(
                        new WindowSpec(true, "a", "", "", "6h"),
                        new WindowSpec(true, "b", "", "", ""),
                        new WindowSpec(false, "a", "{pool=\"x y\"}", "", "30d"));
    }
}
