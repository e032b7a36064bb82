package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default rules on CPU under exceptions, which their own scenarios do not see. */
class CpuExceptionsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"warning,95,; warning", "warning,100,; info", "info,,critical; critical"})
    void twoHoursAt98PercentHaveTheSeverityThatTheRowAsksFor(String row, String severity) throws Exception {
        Scenario scenario = ScenarioReader.read("busy.scenario.yaml", """
                cases:
                - name: busy
                  timeline:
                  - {at: 0s, send: {type: resource_usage, node: n1, resource_type: cpu, usage_percent: 98, ttl: 3h}}
                  - {at: 2h, expect: {alerts: [{alert_type: cpu_usage, state: firing, severity: %s}]}}
                """.formatted(severity));
        try (RuleSet rules = RuleSet.of(Map.of(
                "threshold/cpu.drl",
                Files.readString(Path.of("rules/threshold/cpu.drl")),
                "site/exceptions.csv",
                "alert,severity,limit,becomes\ncpu_usage," + row + "\n"))) {
            assertThat(new ScenarioRunner(rules).run(scenario)).singleElement().matches(CaseResult::passed);
        }
    }
}
