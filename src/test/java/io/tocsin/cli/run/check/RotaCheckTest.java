package io.tocsin.cli.run.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.CliFixture;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code check} says about a phone that rings whoever is on duty. */
class RotaCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ann     | alerts: critical       |                  | remove the receiver's key alerts
            ann     | routed_like: pagerduty |                  | remove the receiver's key routed_like
            ann     | time_zone: UTC         | phone oncall     | take the receiver out of routing/all.csv:2
            ann     | time_zone: UTC         |                  |
            ann     | alerts: critical       | oncall           |
            manager | alerts: critical       |                  |
            """)
    void phoneOfSomebodyInARotaThatGetsEveryAlertIsWarnedOf(
            String person, String key, String row, String hint, @TempDir Path project) throws IOException {
        Path routing = Files.createDirectories(project.resolve("rules/routing"));
        for (String file : List.of("log.drl", "slack.drl", "pagerduty.drl", "oncall_rota.drl", "receiver_alerts.drl")) {
            Files.copy(Path.of("rules/routing", file), routing.resolve(file));
        }
        if (row != null) {
            Files.writeString(routing.resolve("all.csv"), "receivers,escalate\n" + row + ",never\n");
        }
        Files.writeString(
                Files.createDirectory(project.resolve("config")).resolve("tocsin.yaml"), """
                receivers:
                  phone: {type: webhook, preset: ntfy, url: "https://ntfy.example.org/ann", %s}
                  bob: {type: webhook, preset: ntfy, url: "https://ntfy.example.org/bob"}
                  slack: {url: "https://chat.example.org/ops"}
                oncall: {people: {%s: {receivers: [phone]}}, rotas: {oncall: {people: [ann, bob]}}}
                """.formatted(key, person));
        CliFixture cli = new CliFixture();
        cli.rules = (folder, alone) -> new ProductServices.CheckResult(
                List.of(), 0, 0, new RuleFiles(RuleFolder.read(folder, alone).texts()).references());
        CliFixture.Result result = cli.run("check", project.toString());
        assertThat(result.code()).as(result.toString()).isZero();
        if (hint == null) {
            assertThat(result.out()).doesNotContain("off duty");
        } else {
            assertThat(result.out())
                    .containsOnlyOnce("off duty")
                    .contains(
                            "tocsin.yaml:2:",
                            "phone gets every critical alert, also while ann is off duty in oncall; " + hint);
        }
    }
}
