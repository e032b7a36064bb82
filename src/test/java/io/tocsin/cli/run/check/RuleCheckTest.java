package io.tocsin.cli.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.evaluate.RuleReview;
import io.tocsin.evaluate.tables.ExternalReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks of rules together with their scenarios. */
class RuleCheckTest {
    private static final Path SHIPPED = Path.of("rules");

    @TempDir
    Path folder;

    @BeforeEach
    void oneRule() throws IOException {
        Files.createDirectories(folder.resolve("threshold"));
        Files.copy(SHIPPED.resolve("threshold/network.drl"), folder.resolve("threshold/network.drl"));
    }

    private void scenario(String name, String text) throws IOException {
        Files.writeString(folder.resolve("threshold/" + name + ".scenario.yaml"), text);
    }

    private List<String> check() {
        return RuleCheck.check(folder, false).problems().stream()
                .map(one -> one.file() + ":" + one.line() + ":" + one.column() + ": " + one.what())
                .toList();
    }

    @Test
    void shippedRulesAndScenariosHaveNoProblem() {
        ProductServices.CheckResult checked = RuleCheck.check(SHIPPED, false, anyFile -> false);
        assertThat(checked.problems()).isEmpty();
        assertThat(checked.files()).isGreaterThan(27);
        assertThat(checked.references())
                .extracting(ExternalReference::kind)
                .contains(
                        ExternalReference.Kind.ROUTE,
                        ExternalReference.Kind.ESCALATION,
                        ExternalReference.Kind.RUNBOOK);
    }

    @Test
    void defaultScenarioIsCheckedOnceItIsEdited() throws IOException {
        String shipped = Files.readString(SHIPPED.resolve("threshold/network.scenario.yaml"));
        scenario("network", shipped);
        assertThat(check()).isEmpty();

        scenario("network", shipped.replace("cases:", "casse:"));
        assertThat(check()).anyMatch(problem -> problem.contains("casse"));
    }

    @Test
    void ruleFileWithoutAScenarioIsAnError() throws IOException {
        Files.copy(SHIPPED.resolve("threshold/limits.csv"), folder.resolve("threshold/limits.csv"));
        assertThat(check())
                .containsExactly(
                        "threshold/limits.csv:1:1: has no scenario file",
                        "threshold/network.drl:1:1: has no scenario file");
    }

    @Test
    void scenarioWithoutASilentCaseIsAnError() throws IOException {
        String fires = """
                description: x
                cases:
                - name: fires
                  timeline:
                  - at: 0s
                    send: {type: resource_usage, node: n1, resource_type: network, usage_percent: 90, ttl: 1h}
                  - at: 6m
                    expect: {alerts: [{alert_type: network_usage, state: firing}]}
                """;
        scenario("network", fires);
        assertThat(check())
                .containsExactly("threshold/network.scenario.yaml:1:1: no case in which the rules do not fire");
        scenario("network", fires.replace("[{alert_type: network_usage, state: firing}]", "[{alert_type: other}]"));
        assertThat(check()).as("nothing of this file").isEmpty();
        scenario("network", fires + "  - at: 7m\n    expect: {alerts: []}\n");
        assertThat(check()).as("a moment without anything").isEmpty();
        scenario("network", fires + "- name: says nothing\n  timeline:\n  - at: 0s\n    restart: true\n");
        assertThat(check()).first().asString().contains("case \"says nothing\" expects nothing, so it proves nothing");
    }

    @Test
    void invalidScenarioIsReportedWithItsPlace() throws IOException {
        scenario("network", "description: x\ncases:\n- name: [\n");
        assertThat(check())
                .singleElement()
                .asString()
                .matches("threshold/network\\.scenario\\.yaml:[3-5]:\\d+: .+")
                .doesNotContain("\n");
        scenario("network", "description: x\ncase: []\n");
        assertThat(check())
                .containsExactly(
                        "threshold/network.scenario.yaml:1:1: cases is missing",
                        "threshold/network.scenario.yaml:2:1: unknown key \"case\"");
    }

    @Test
    void errorsOfRulesAndScenariosAreReportedTogether() throws IOException {
        Path rule = folder.resolve("threshold/network.drl");
        Files.writeString(rule, Files.readString(rule).replace("usagePercent > limit(80)", "usagePercnt > limit(80)"));
        Files.writeString(folder.resolve("threshold/limits.csv"), "metric\n");
        assertThat(check())
                .containsExactlyInAnyOrder(
                        "threshold/limits.csv:1:7: the column node is missing",
                        "threshold/network.drl:14:62: ResourceUsage has no field \"usagePercnt\"",
                        "threshold/limits.csv:1:1: has no scenario file",
                        "threshold/network.drl:1:1: has no scenario file");
    }

    @Test
    void rulesBesideBrokenOnesAreListed() throws IOException {
        Files.copy(SHIPPED.resolve("threshold/limits.csv"), folder.resolve("threshold/limits.csv"));
        Files.writeString(folder.resolve("threshold/x.drl"), "rule \"x\" when\n");
        RuleReview listed = RuleReview.read(folder);
        assertThat(listed.rules()).hasSize(11);
        assertThat(listed.drl(listed.rules().get(0))).contains("rule \"queue_depth of batch-* is too high, warning\"");
        assertThat(listed.rules().get(9).doc()).startsWith("A network link above 80 %");
        assertThat(listed.problems()).isNotEmpty();
    }
}
