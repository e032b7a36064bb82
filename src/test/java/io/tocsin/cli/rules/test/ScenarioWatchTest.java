package io.tocsin.cli.rules.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.scenario.TwoRuleFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code test --watch}. */
class ScenarioWatchTest {
    private static final String CLEAR = "\u001b[H\u001b[2J";

    @TempDir
    Path folder;

    private TestCommandFixture console;
    private Thread watching;
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();

    private TwoRuleFolder watch(boolean onTerminal) {
        TwoRuleFolder rules = new TwoRuleFolder(folder);
        start(onTerminal, false);
        waitFor("4 passed, 0 failed");
        return rules;
    }

    private void start(boolean onTerminal, boolean interrupted) {
        console = new TestCommandFixture(onTerminal);
        ProductServices.TestOptions wanted =
                new ProductServices.TestOptions(List.of(folder), folder, List.of(), null, true, false, null);
        watching = new Thread(() -> {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            try {
                ended.complete(console.run(wanted));
            } catch (Throwable fault) {
                ended.completeExceptionally(fault);
            }
        });
        watching.start();
    }

    private void waitFor(String text) {
        waitFor(text, 1);
    }

    private void waitFor(String text, int times) {
        await().untilAsserted(() -> assertThat(console.out().split(java.util.regex.Pattern.quote(text), -1).length - 1)
                .as(console.out() + console.err())
                .isGreaterThanOrEqualTo(times));
        await().until(() -> console.err().endsWith("press Ctrl-C to stop\n"));
    }

    @AfterEach
    void end() throws Exception {
        watching.interrupt();
        assertThat(ended.get(60, TimeUnit.SECONDS)).isZero();
        assertThat(console.err()).endsWith("stopped\n").doesNotContain("Exception");
    }

    @Test
    void endWhileTheRulesAreCompiledIsNoErrorOfThem() throws Exception {
        // never compiled before
        String type = "cpu_" + System.nanoTime();
        new TwoRuleFolder(folder)
                .write("a.drl", TwoRuleFolder.HEAD + TwoRuleFolder.rule("cpu is high", type, "CPU", 90));
        start(false, true);
        ended.get(60, TimeUnit.SECONDS);
        assertThat(console.out()).isEmpty();
    }

    @Test
    void changedScenarioRunsAloneAndChangedRuleRunsAll() {
        TwoRuleFolder rules = watch(false);
        rules.write("a.scenario.yaml", TwoRuleFolder.scenario("cpu", 95, "[]"));
        waitFor("1 passed, 1 failed (1 file");
        assertThat(console.out()).contains("changed: " + rules.path("a.scenario.yaml"));
        rules.write("a.drl", TwoRuleFolder.HEAD + TwoRuleFolder.rule("cpu is high", "cpu_high", "CPU", 99));
        waitFor("4 passed, 0 failed", 2);
        assertThat(console.out()).doesNotContain("\u001b");
    }

    @Test
    void changedLimitTableRunsAll() {
        TwoRuleFolder rules = watch(false);
        rules.write("limits.csv", """
                metric,node,direction,limit,clear,hold,severity,runbook
                queue_depth,*,max,1000,800,1m,warning,docs/runbooks/limits.md
                """);
        waitFor("changed: " + rules.path("limits.csv"));
        waitFor("4 passed, 0 failed", 2);
    }

    @Test
    void invalidRuleIsReportedAndTheNextChangeRunsAgain() {
        TwoRuleFolder rules = watch(true);
        rules.write("a.drl", "nonsense");
        waitFor(rules.path("a.drl") + ":1:");
        rules.write("a.drl", TwoRuleFolder.HEAD + TwoRuleFolder.rule("cpu is high", "cpu_high", "CPU", 91));
        waitFor("4 passed, 0 failed", 2);
        assertThat(console.out()).contains(CLEAR);
    }

    @Test
    void deletedAndNewScenariosAreNoticed() throws Exception {
        TwoRuleFolder rules = watch(false);
        Files.delete(rules.path("b.scenario.yaml"));
        waitFor("changed: " + rules.path("b.scenario.yaml"));
        rules.write("c.scenario.yaml", TwoRuleFolder.scenario("cpu", 95, "[{alert_type: cpu_high}]"));
        waitFor("2 passed, 0 failed (1 file");
    }
}
