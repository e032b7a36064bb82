package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.rules.test.ScenarioResults;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Every scenario beside a shipped rule file passes through all shipped rules. */
class ShippedScenariosTest {
    private static final Path RULES = Path.of("rules");
    private static RuleSet rules;

    /** Several tests look at the results of each file, which is played once for all. */
    private static final Map<Path, List<CaseResult>> PLAYED = new TreeMap<>();

    @BeforeAll
    static void compile() throws Exception {
        rules = RuleSet.load(RULES);
    }

    @AfterAll
    static void discard() {
        rules.close();
        PLAYED.clear();
    }

    private static List<CaseResult> played(Path file) throws ScenarioFault {
        if (!PLAYED.containsKey(file)) {
            PLAYED.put(file, new ScenarioRunner(rules).run(ScenarioReader.read(file)));
        }
        return PLAYED.get(file);
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> walk = Files.walk(RULES)) {
            return walk.filter(path -> path.toString().endsWith(".scenario.yaml"))
                    .sorted()
                    .toList();
        }
    }

    @TestFactory
    Stream<DynamicTest> scenariosPass() throws Exception {
        assertThat(files()).isNotEmpty();
        return files().stream()
                .map(file -> DynamicTest.dynamicTest(file.toString(), () -> {
                    List<CaseResult> results = played(file);
                    assertThat(results.stream()
                                    .filter(result -> !result.passed())
                                    .map(result -> result.name() + "\n" + String.join("\n", result.failures())))
                            .isEmpty();
                }));
    }

    @Test
    void everyShippedRuleIsFiredByAScenarioBesideIt() throws Exception {
        Map<String, Set<String>> fired = new TreeMap<>();
        for (Path file : files()) {
            String scenario = RULES.relativize(file).toString();
            Set<String> inFile =
                    fired.computeIfAbsent(scenario.substring(0, scenario.indexOf('.')), name -> new TreeSet<>());
            played(file).forEach(result -> inFile.addAll(result.fired().keySet()));
        }
        assertThat(rules.rules().stream()
                        .map(RuleInfo::ref)
                        .filter(rule -> !fired.getOrDefault(
                                        rule.file().substring(0, rule.file().indexOf('.')), Set.of())
                                .contains(rule.name())))
                .as("rules that the scenario beside them does not fire")
                .isEmpty();
    }

    @Test
    void everyDefaultMessageReadsWell() throws Exception {
        Set<String> faults = new TreeSet<>();
        for (Path file : files()) {
            played(file).stream().flatMap(MessageLint::faults).forEach(faults::add);
        }
        assertThat(faults).isEmpty();
        assertThat(MessageLint.faults("low", "certificate_days_left at 6.39, limit 14, 1 disks"))
                .hasSize(3);
    }

    /** In CPU time of one thread, as other processes may run; the first round also loads classes. */
    @Test
    @EnabledIfSystemProperty(named = "tocsin.figures", matches = "true")
    void twoHundredHoursAreSimulatedInASecondOfCpuTime() throws Exception {
        List<Scenario> scenarios = new ArrayList<>();
        for (Path file : files()) {
            scenarios.add(ScenarioReader.read(file));
        }
        ScenarioRunner runner = new ScenarioRunner(rules);
        double best = 0;
        for (int round = 0; round < 4 && best < 200; round++) {
            long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            List<CaseResult> results = new ArrayList<>();
            scenarios.forEach(scenario -> results.addAll(runner.run(scenario)));
            Duration took = Duration.ofNanos(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began);
            best = Math.max(
                    best,
                    new ScenarioResults(results, List.of(), scenarios.size(), null, took, Set.of())
                            .simulatedHoursPerSecond());
        }
        System.out.printf("%.0f simulated hours a second%n", best);
        assertThat(best).as("simulated hours a second").isGreaterThan(200);
    }
}
