package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.it.RuleBlocker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadScenariosTest {
    private static final String RULE = """
            package rules;
            import io.tocsin.model.*;
            import java.util.List;
            import static io.tocsin.model.Rules.*;
            /** Memory. */
            rule "memory is high"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then
                insertLogical(Finding.of("memory_usage", $u).warning("high"));
            end
            """;
    private static final String SCENARIO = """
            description: 90 is high
            cases:
            - name: 50 is silent
              timeline:
              - at: 0s
                send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 50}
              - at: 1s
                expect: {alerts: []}
            - name: 90 fires
              timeline:
              - at: 0s
                send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 90}
              - at: 1s
                expect: {alerts: [{alert_type: memory_usage, state: firing}]}
            """;

    private final CaseThreads threads = new CaseThreads(Duration.ofMinutes(1));

    @TempDir
    Path rules;

    @BeforeEach
    void write() throws IOException {
        write("memory.drl", RULE);
        write("memory.scenario.yaml", SCENARIO);
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(rules.resolve(name), text);
    }

    private ReloadScenarios.Result run(Duration most) throws Exception {
        return run(most, threads);
    }

    private ReloadScenarios.Result run(Duration most, CaseThreads threads) throws Exception {
        try (RuleSet set = RuleSet.load(rules)) {
            return new ReloadScenarios(most, threads, Set.of(), Conversion::shipped, new PassedScenarios())
                    .run(set, rules, UnaryOperator.identity(), () -> false);
        }
    }

    private RuleProblem problem() throws Exception {
        ReloadScenarios.Result result = run(Duration.ofMinutes(1));
        assertThat(result.problems()).hasSize(1);
        return result.problems().get(0);
    }

    @Test
    void passedCasesAreListed() throws Exception {
        ReloadScenarios.Result result = run(Duration.ofMinutes(1));
        assertThat(result.problems()).isEmpty();
        assertThat(result.cases()).hasSize(2).allMatch(ReloadScenarios.Case::passed);
        assertThat(result.skippedFiles()).isZero();
    }

    @Test
    void tableOfRoutesCountsInAllButTheShippedScenarios() throws Exception {
        Files.createDirectory(rules.resolve("routing"));
        write("routing/teams.csv", "node,receivers\nn1,db-chat\n");
        String expectsRow = SCENARIO.replace(
                "alerts: [{alert_type: memory_usage, state: firing}]", "notifications: [{receiver: db-chat}]");
        write("memory.scenario.yaml", expectsRow);
        assertThat(run(Duration.ofMinutes(1)).problems()).isEmpty();
        write("routing/slack.scenario.yaml", expectsRow);
        assertThat(problem().file()).isEqualTo("routing/slack.scenario.yaml");
    }

    @Test
    void failedCaseIsAProblemAtItsLine() throws Exception {
        write("memory.drl", RULE.replace("> 85", "> 92"));
        RuleProblem problem = problem();
        assertThat(problem.place()).isEqualTo("memory.scenario.yaml:9:1");
        assertThat(problem.what()).contains("90 fires").contains("memory_usage");
    }

    @Test
    void invalidYamlIsAProblemAtItsLine() throws Exception {
        write("memory.scenario.yaml", SCENARIO.replace("expect: {alerts: []}", "expect: {alerts: []"));
        RuleProblem problem = problem();
        assertThat(problem.file()).isEqualTo("memory.scenario.yaml");
        assertThat(problem.line()).isGreaterThan(7);
    }

    @Test
    void everyProblemOfAScenarioIsReported() throws Exception {
        write("memory.scenario.yaml", SCENARIO.replace("timeline", "timelime"));
        List<RuleProblem> problems = run(Duration.ofMinutes(1)).problems();
        assertThat(problems).extracting(RuleProblem::file).containsOnly("memory.scenario.yaml");
        assertThat(problems).extracting(RuleProblem::line).containsExactly(3, 4, 9, 10);
        assertThat(problems.get(1).what()).contains("timelime");
        assertThat(problems.get(1).hint()).contains("timeline");
    }

    @Test
    void ruleFileWithoutScenarioIsAWarning() throws Exception {
        Files.delete(rules.resolve("memory.scenario.yaml"));
        assertThat(problem().place()).isEqualTo("memory.drl:1:1");
        assertThat(problem().what()).isEqualTo("has no scenario file");
        assertThat(problem().warning()).isTrue();
    }

    @Test
    void ruleThatDoesNotReturnIsNamedAndLosesOnlyItsThread() throws Exception {
        write("memory.drl", RULE.replace("usagePercent > 85", RuleBlocker.CONSTRAINT + ", usagePercent > 85"));
        try (RuleBlocker blocker = new RuleBlocker()) {
            write("memory.scenario.yaml", SCENARIO.replaceFirst("node: n1", "node: " + blocker.node()));
            // time passes only when the rule waits, so nothing else exceeds the limit
            CaseThreads threads =
                    new CaseThreads(Duration.ofSeconds(6), () -> blocker.reached() ? TimeUnit.SECONDS.toNanos(7) : 0);
            assertStuckRuleIsNamed(run(Duration.ofMinutes(1), threads));
            assertThat(threads.stuck()).isEqualTo(1);
            blocker.release();
            await().until(() -> threads.stuck() == 0);
        }
    }

    private static void assertStuckRuleIsNamed(ReloadScenarios.Result result) {
        assertThat(result.problems()).hasSize(2);
        RuleProblem stuck = result.problems().get(0);
        assertThat(stuck.place()).isEqualTo("memory.scenario.yaml:3:1");
        assertThat(stuck.what())
                .isEqualTo("case \"50 is silent\": line 6, at 0s: rule: rule \"memory is high\" (memory.drl:6) did not"
                        + " return within 6s");
        assertThat(result.problems().get(1).what()).contains("90 fires");
    }

    @Test
    void caseThatHasBegunGivesWayAndHasNoResult() throws Exception {
        Thread caller = Thread.currentThread();
        AtomicInteger actions = new AtomicInteger();
        BooleanSupplier afterOneAction = () -> actions.addAndGet(Thread.currentThread() == caller ? 0 : 1) > 1;
        try (RuleSet set = RuleSet.load(rules)) {
            ReloadScenarios.Result result = new ReloadScenarios(
                            Duration.ofMinutes(1), threads, Set.of(), Conversion::shipped, new PassedScenarios())
                    .run(set, rules, UnaryOperator.identity(), afterOneAction);
            assertThat(actions).hasValue(2);
            assertThat(result.cases()).isEmpty();
            assertThat(result.problems()).isEmpty();
        }
    }

    @Test
    void selectedFilesRunInTheGivenOrder() throws Exception {
        write("cpu.scenario.yaml", SCENARIO);
        write("zeal.scenario.yaml", SCENARIO);
        try (RuleSet set = RuleSet.load(rules)) {
            ReloadScenarios.Result result = new ReloadScenarios(
                            Duration.ofMinutes(1), threads, Set.of(), Conversion::shipped, new PassedScenarios())
                    .run(
                            set,
                            rules,
                            files -> {
                                assertThat(files)
                                        .containsExactly(
                                                "cpu.scenario.yaml", "memory.scenario.yaml", "zeal.scenario.yaml");
                                return List.of("zeal.scenario.yaml", "cpu.scenario.yaml");
                            },
                            () -> false);
            assertThat(result.cases())
                    .extracting(ReloadScenarios.Case::file)
                    .containsExactly(
                            "zeal.scenario.yaml", "zeal.scenario.yaml", "cpu.scenario.yaml", "cpu.scenario.yaml");
        }
    }

    @Test
    void filesBeyondTheTimeLimitAreSkippedAndCounted() throws Exception {
        ReloadScenarios.Result result = run(Duration.ZERO);
        assertThat(result.problems()).isEmpty();
        assertThat(result.cases()).isEmpty();
        assertThat(result.skippedFiles()).isEqualTo(1);
    }

    @Test
    void shippedScenarioIgnoresOnlyAlertsOfTypesThatNeitherItNorAShippedRuleNames() throws Exception {
        String own = RULE.replace("memory is high", "memory is used").replace("> 85", "> 40");
        Files.createDirectory(rules.resolve("threshold"));
        write("threshold/memory.scenario.yaml", SCENARIO);
        write("own.drl", own.replace("memory_usage", "memory_used"));
        assertThat(failedFiles()).containsOnly("memory.scenario.yaml");

        write("threshold/memory.scenario.yaml", SCENARIO.replace("firing}", "firing}, {alert_type: memory_used}"));
        assertThat(failedFiles())
                .containsExactly("memory.scenario.yaml", "memory.scenario.yaml", "threshold/memory.scenario.yaml");

        write("threshold/memory.scenario.yaml", SCENARIO);
        write("own.drl", own.replace("memory_usage", "disk_usage"));
        assertThat(failedFiles()).contains("threshold/memory.scenario.yaml");
    }

    @Test
    void shippedScenarioIgnoresTheAlertOfAnAbsentRow() throws Exception {
        String longer = SCENARIO.replace("at: 1s", "at: 20m");
        Files.createDirectory(rules.resolve("threshold"));
        write("threshold/memory.scenario.yaml", longer);
        write("memory.scenario.yaml", longer);
        write(
                "own.csv",
                "metric,node,direction,limit,clear,hold,severity,runbook\nbackup_ok,n1,absent,,,10m,warning,none: x\n");
        assertThat(failedFiles()).containsOnly("memory.scenario.yaml");
    }

    private List<String> failedFiles() throws Exception {
        return run(Duration.ofMinutes(1)).cases().stream()
                .filter(one -> !one.passed())
                .map(ReloadScenarios.Case::file)
                .toList();
    }
}
