package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.oncall.DefaultRoute;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuardCheckTest {
    private static final String FILE = "guards/night.scenario.yaml";

    /** Above the limit from 1m to 4m. */
    private static final String NOISE = """
            guard: true
            cases:
            - name: the backup of Tuesday
              begins: 2026-03-03T02:00:00+01:00
              readings:
              - send: {type: metric, node: n1, name: load}
                from: 0s
                step: 30s
                values: {value: 1 1 9x5 1 _ 1}
              timeline:
              - at: 5m
                expect: {does_not_fire: [{alert_type: load_high, node: n1}]}
            """;

    private static final String REAL = NOISE.replace("does_not_fire: [{", "fires: [{severity: warning, ");

    private final CaseThreads threads = new CaseThreads(Duration.ofMinutes(1));

    private static RuleSet rules(String hold, String severity) throws Exception {
        return RuleSet.of(Map.of(
                "limits.csv",
                "metric,node,direction,limit,clear,hold,severity,runbook\nload,*,max,5,," + hold + "," + severity
                        + ",none: test\n"));
    }

    private List<RuleProblem> judge(
            String hold, Map<String, String> guards, String newHold, Map<String, String> newGuards) throws Exception {
        try (RuleSet before = rules(hold, "warning");
                RuleSet after = rules(newHold, "warning")) {
            return new GuardCheck(threads, Conversion::shipped, Duration.ofMinutes(5))
                    .judge(new GuardCheck.Version(before, guards), new GuardCheck.Version(after, newGuards));
        }
    }

    private static List<String> errors(List<RuleProblem> problems) {
        return problems.stream()
                .filter(one -> !one.warning())
                .map(RuleProblem::text)
                .toList();
    }

    @Test
    void changedNumberThatBringsBackNoiseIsRefused() throws Exception {
        assertThat(errors(judge("5m", Map.of(FILE, NOISE), "1m", Map.of(FILE, NOISE))))
                .singleElement()
                .asString()
                .startsWith("this edit would bring back a false page: \"the backup of Tuesday\"");
    }

    @Test
    void guardThatComesWithTheEditCounts() throws Exception {
        assertThat(errors(judge("1m", Map.of(), "5m", Map.of(FILE, REAL))))
                .singleElement()
                .asString()
                .startsWith("this edit would lose a real page");
    }

    @Test
    void guardThatFailsAlreadyBlocksNothing() throws Exception {
        assertThat(judge("1m", Map.of(FILE, NOISE), "2m", Map.of(FILE, NOISE)))
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.warning()).isTrue();
                    assertThat(one.what()).startsWith("known failure");
                });
        assertThat(judge("1m", Map.of(FILE, NOISE), "5m", Map.of(FILE, NOISE))).isEmpty();
    }

    @Test
    void editCannotRemoveOrRewriteTheGuardThatItBreaks() throws Exception {
        assertThat(errors(judge("5m", Map.of(FILE, NOISE), "1m", Map.of())))
                .singleElement()
                .asString()
                .contains("the edit also removes this guard");
        assertThat(errors(judge("5m", Map.of(FILE, NOISE), "1m", Map.of(FILE, REAL))))
                .singleElement()
                .asString()
                .contains("the edit also changes this guard");
    }

    @Test
    void guardIsRemovedWithAWarningByAnEditThatDoesNotBreakIt() throws Exception {
        for (String hold : List.of("5m", "6m")) {
            assertThat(judge("5m", Map.of(FILE, NOISE), hold, Map.of()))
                    .singleElement()
                    .satisfies(one -> {
                        assertThat(one.warning()).isTrue();
                        assertThat(one.what()).contains("is removed");
                    });
        }
    }

    @Test
    void invalidFileKeepsItsGuardAndOtherScenariosAreNone() {
        assertThat(GuardCheck.guardsAmong(Map.of(FILE, "cases: ["), Map.of(FILE, NOISE)))
                .isEqualTo(Map.of(FILE, NOISE));
        assertThat(GuardCheck.guardsAmong(Map.of(FILE, NOISE.replace("guard: true", "")), Map.of(FILE, NOISE)))
                .isEmpty();
    }

    @Test
    void guardsThatDidNotRunInTimeRefuseTheEdit() throws Exception {
        try (RuleSet before = rules("5m", "warning");
                RuleSet after = rules("6m", "warning")) {
            Map<String, String> guards = Map.of(FILE, NOISE);
            assertThat(errors(new GuardCheck(threads, Conversion::shipped, Duration.ZERO)
                            .judge(new GuardCheck.Version(before, guards), new GuardCheck.Version(after, guards))))
                    .singleElement()
                    .asString()
                    .contains("did not run within");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            critical | fires: [{severity: warning}]                      | true
            info     | fires: [{severity: warning}]                      | false
            warning  | does_not_fire: [{severity: critical}]             | true
            warning  | does_not_fire: [{node: n2}]                       | true
            warning  | does_not_fire: [{node: n1}], from: 3m59s          | false
            warning  | does_not_fire: [{node: n1}], from: 4m             | true
            """)
    void singleAlertsAreComparedByLeastSeverityAndPeriod(String severity, String expect, boolean passes)
            throws Exception {
        Scenario scenario = ScenarioReader.read(FILE, NOISE.replaceFirst("expect: .*", "expect: {" + expect + "}"));
        try (RuleSet rules = rules("1m", severity)) {
            assertThat(new ScenarioRunner(rules, threads, () -> DefaultRoute.OPTIONAL, Conversion::shipped)
                            .run(scenario)
                            .get(0)
                            .passed())
                    .isEqualTo(passes);
        }
    }

    @Test
    void rulesSeeTheTimeOfDayOfTheCaseInItsZone() throws Exception {
        String drl = TwoRuleFolder.HEAD + """
                rule "load at two"
                when
                    TimeOfDay(hour == 2)
                    $m : Metric(value > 5)
                then
                    insertLogical(Finding.of("load_high", $m).warning("high"));
                end
                """;
        try (RuleSet rules = RuleSet.of(Map.of("a.drl", drl))) {
            ScenarioRunner runner =
                    new ScenarioRunner(rules, threads, () -> DefaultRoute.OPTIONAL, Conversion::shipped);
            String inBerlin = REAL.replace("  readings:", "  zone: Europe/Berlin\n  readings:");
            assertThat(runner.run(ScenarioReader.read(FILE, inBerlin)).get(0).failures())
                    .isEmpty();
            assertThat(runner.run(ScenarioReader.read(FILE, REAL)).get(0).passed())
                    .isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            guard: true                             | guard: sure           | :1:8: guard: expected true or false
            guard: true                             | known_failure: true   | only a rule guard can be one
            2026-03-03T02:00:00+01:00               | yesterday             | begins: expected a time
            step: 30s                               | step: 0s              | step: expected more than 0s
            from: 0s                                | from: 1h              | up to the end of the case, 5m
            values: {value: 1 1 9x5 1 _ 1}          | until: 300d           | until: expected a time that is 0 to
            9x5                                     | 9x999999              | too many samples
            1 _ 1}                                  | 1, other: 1}          | has 1 value, and the field before it has 9
            {value: 1                               | {valeu: 1             | value
            [{alert_type: load_high, node: n1}]  | []                    | expected at least one alert
            node: n1                             | state: firing         | unknown key "state"
            """)
    void mistakeIsReportedWithItsPlace(String right, String wrong, String error) {
        assertThatThrownBy(() -> ScenarioReader.read(FILE, NOISE.replace(right, wrong)))
                .isInstanceOf(ScenarioFault.class)
                .hasMessageStartingWith(FILE + ":")
                .hasMessageContaining(error);
    }
}
