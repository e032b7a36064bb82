package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.monitor.MonitorFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The series of a case in promtool's notation. */
class ScenarioSeriesTest {
    @TempDir
    static Path rules;

    private static ScenarioFixture fixture;

    @BeforeAll
    static void compile() throws Exception {
        Files.writeString(rules.resolve("jobs.drl"), MonitorFixture.HEADER + """
                rule "many jobs"
                when
                    $w : Window(metric == "jobs_per_second", over == "1h", increase > 10)
                then
                    insertLogical(Finding.of("many_jobs", $w).warning("many").value($w.increase()));
                end
                rule "a pod waits"
                when
                    $m : Metric(name == "waiting", value > 0)
                then
                    insertLogical(Finding.of("waiting", $m).warning("waits").holdFor("15m"));
                end
                rule "many failed jobs"
                when
                    $t : Total(metric == "jobs_per_second", where == "result=failed", over == "1h", increase > 10)
                then
                    insertLogical(Finding.of("many_failed", $t).warning("many"));
                end
                """);
        fixture = new ScenarioFixture(rules);
    }

    @AfterAll
    static void discard() throws Exception {
        fixture.close();
    }

    private static CaseResult run(String keys, String expected) throws Exception {
        return fixture.runFile("cases:\n- name: a case\n" + keys.indent(2) + "  timeline: [{at: 30m, expect: {alerts: "
                + expected + "}}]");
    }

    private static String why(CaseResult result) {
        return String.join("\n", result.mismatches().get(0).why());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0+4x3                 | 12
            100 5 _x3 20          | 20
            7x2 10-7x1 1e1        | 13
            0 8 stale 2 4         | 12
            0 5 stale 2 20        | 25
            0 10 7 7              | 17
            0 _ _ 15 stale        | 15
            """)
    void counterIsReadAsAScrapedOne(String values, int increase) throws Exception {
        CaseResult result = run(
                "series:\n  jobs_total{node=n1}: " + values + "\n",
                "[{alert_type: many_jobs, value: " + increase + "}]");
        assertThat(result.failures()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1x20 stale           | 1x30        | [{state: resolved}]
            1x28 stale           | 1x30        | [{state: firing}]
            1x20 _x10            | 1x30        | [{state: firing, stale: true}]
            1x20 stale           | 1x20 0x9    | [{state: firing, stale: true}]
            1x20 stale           | 1x20 0x2 1x6 | [{state: resolved}]
            1 stale _x18 1 stale | 1x30        | []
            """)
    void staleEndsASeriesAfterThreeHealthyIntervals(String values, String up, String alerts) throws Exception {
        String series = "series:\n  waiting{node=n1}: " + values + "\n  app_up{node=n1}: " + up + "\n";
        assertThat(run(series, alerts).failures()).isEmpty();
    }

    @Test
    void valuesThatYamlTakesForANumberAreReadAsWritten() throws Exception {
        assertThat(run("interval: 10s\nseries:\n  depth{node=n1}: 0x10", "[]").events())
                .extracting(TimelineEvent::text)
                .contains("depth{node=n1} 0 … 0  ×11 until 1m40s");
    }

    @Test
    void failureShowsTheWindowsAndTotalsOfTheRule() throws Exception {
        String series = "series:\n  jobs_total{node=n1}: 0x20 3x9";
        assertThat(why(run(series, "[{alert_type: many_jobs}]")))
                .contains("present: window of n1/jobs_per_second over 1h: 30 readings", "increase 3");
        assertThat(why(run(series, "[{alert_type: many_failed}]")))
                .contains("no total of jobs_per_second where result=failed over 1h");
        assertThat(why(run("series:\n  jobs_total{node=n1, result=failed}: 0+20x3", "[]")))
                .contains("matched total of jobs_per_second where result=failed over 1h");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a{node=n}: 0+10                  | 4:16 | found "0+10"; allowed: a number, 0+10x60
            a{node=n}: 1 2 x3                | 4:16 | found "x3"
            a{node=n}: 0+1x999999999999      | 4:16 | makes too many samples; a case has at most 200000
            a{node=n}: 1e308+1e308x2         | 4:16 | is too large
            a{node=n}: [1, 2]                | 4:16 | values such as 0+10x60
            a{code=~5..}: 1                  | 4:5  | give each label one value
            a: 1                             | 4:5  | a has no node
            a b: 1                           | 4:5  | write http_requests_total{node=n1, code=500}
            health_check{node=n1}: 1         | 4:5  | a check needs its name
            health_check{node=n,check=c}: 2  | 4:35 | a check is 1 if it passes and 0 if it fails
            """)
    void mistakeIsReportedAtItsPlace(String line, String place, String text) {
        assertThatThrownBy(() -> run("series:\n  " + line, "[]"))
                .isInstanceOf(ScenarioFault.class)
                .hasMessageContainingAll(".yaml:" + place + ": ", text);
    }

    @Test
    void samplesAreLimitedOverAllSeriesAndEachSeriesHasOneLine() {
        assertThatThrownBy(() -> run("series:\n  a{node=n}: 1x150000\n  b{node=n}: 1x150000", "[]"))
                .hasMessageContainingAll(".yaml:5:16: ", "too many samples");
        assertThatThrownBy(() -> run("series:\n  a{node=n, y=2}: 1\n  a{y=2, node=n}: 1", "[]"))
                .hasMessageContaining("line 4 has the same series");
        assertThatThrownBy(() -> run("interval: 0s\nseries:\n  a{node=n}: 1", "[]"))
                .hasMessageContaining("1s to 8h");
    }
}
