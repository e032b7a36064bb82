package io.tocsin.cli.rules.template;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.tocsin.cli.rules.test.TestRun;
import io.tocsin.cli.run.check.RuleCheck;
import io.tocsin.evaluate.RuleSet;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules from templates pass the same checks and tests as the shipped rules, beside them. */
class RuleKindTest {
    private static final Path SHIPPED = Path.of("rules");
    private static final Path COOKBOOK = Path.of("docs/cookbook");

    @TempDir
    Path rules;

    /** Copies the files whose paths begin with a pattern; each costs time to compile. */
    private void copyShipped(String beginning) throws Exception {
        try (Stream<Path> files = Files.walk(SHIPPED)) {
            for (Path file : files.filter(
                            path -> path.toString().matches("rules/" + beginning + ".*\\.(drl|csv|scenario\\.yaml)"))
                    .toList()) {
                Path copy = rules.resolve(SHIPPED.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private static NewRule written(Path rules, RuleKind kind, String name) throws Exception {
        NewRule rule = NewRule.in(rules, kind, name);
        assertThat(rule.taken(rules)).isNull();
        rule.write();
        return rule;
    }

    /** The exit code of {@code test} and its output. */
    private static List<Object> test(Path rules, List<Path> scenarios) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(output, true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(print, print, Map.of(), false, false, 200, Clock.systemUTC(), null);
        int code = TestRun.run(
                new ProductServices.TestOptions(scenarios, rules, List.of(), null, false, false, null),
                terminal,
                new ProductServices.OutputOptions(false, false, false));
        return List.of(code, output.toString(StandardCharsets.UTF_8));
    }

    @Test
    @Slow
    void everyKindPassesCheckAndTestsBesideTheShippedRules() throws Exception {
        copyShipped("");
        List<String> scenarios = new ArrayList<>();
        for (RuleKind kind : RuleKind.values()) {
            NewRule rule = written(rules, kind, "a_new_" + kind.word().replace('-', '_'));
            scenarios.add(rule.scenario().getFileName().toString());
        }
        assertThat(RuleCheck.check(rules, false).problems())
                .hasSize(RuleKind.values().length)
                .allSatisfy(problem -> {
                    assertThat(problem.warning()).isTrue();
                    assertThat(problem.what()).isEqualTo("the file is a draft, which running members ignore");
                });
        List<Object> result = test(rules, List.of(rules));
        assertThat(result.get(0)).as("%s", result.get(1)).isEqualTo(0);
        assertThat((String) result.get(1)).contains(scenarios).contains("memory.scenario.yaml");
    }

    @Test
    void ruleAboutExistingAlertsIsNamedAfterTheirType() throws Exception {
        copyShipped("threshold/(component|external)");
        assertThat(NewRule.in(rules, RuleKind.THRESHOLD, "component_unhealthy").taken(rules))
                .contains("concludes alerts of the type component_unhealthy already");
        Path scenario = written(rules, RuleKind.RECOVERY, "component_unhealthy").scenario();
        List<Object> result = test(rules, List.of(scenario));
        assertThat(result.get(0)).as("%s", result.get(1)).isEqualTo(0);
    }

    @Test
    void newRuleIsNotTakenUpUntilItsFirstLineIsDeleted() throws Exception {
        copyShipped("threshold/(component|external)");
        Path rule = written(rules, RuleKind.THRESHOLD, "queue_length").rule();
        try (RuleSet running = RuleSet.loadWithoutDrafts(rules)) {
            assertThat(running.drafts()).containsExactly("threshold/queue_length.drl");
            assertThat(running.rule("queue length is above 100")).isNull();
        }
        Files.writeString(rule, Files.readString(rule).replaceFirst(".*\n", ""));
        try (RuleSet running = RuleSet.loadWithoutDrafts(rules)) {
            assertThat(running.drafts()).isEmpty();
            assertThat(running.rule("queue length is above 100")).isNotNull();
        }
    }

    @Test
    @Slow
    void cookbookExamplesAreWrittenFromTheTemplates() throws Exception {
        copyShipped("");
        Map<RuleKind, String> cookbook = Map.of(
                RuleKind.RATE, "queue_growth",
                RuleKind.QUIET, "retry_rate",
                RuleKind.FLAPPING, "flapping",
                RuleKind.COMPOSITE, "jobs_waiting",
                RuleKind.DEPENDENCY, "unreachable",
                RuleKind.TIME_OF_DAY, "batch_load",
                RuleKind.WATCHDOG, "watchdog");
        List<Path> scenarios = new ArrayList<>();
        for (Map.Entry<RuleKind, String> entry : cookbook.entrySet()) {
            NewRule rule = written(rules, entry.getKey(), entry.getValue());
            assertThat(Files.readString(rule.rule()))
                    .isEqualTo(NewRule.DRAFT
                            + Files.readString(COOKBOOK.resolve(rule.rule().getFileName())));
            assertThat(COOKBOOK.resolve(rule.scenario().getFileName())).hasSameTextualContentAs(rule.scenario());
            scenarios.add(rule.scenario());
        }
        try (Stream<Path> files = Files.list(COOKBOOK)) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(2 * cookbook.size());
        }
        List<Object> result = test(rules, scenarios);
        assertThat(result.get(0)).as("%s", result.get(1)).isEqualTo(0);
    }

    @ParameterizedTest
    @CsvSource({"windows, windows.md", "quorum, cookbook.md"})
    @Slow
    void furtherExamplesPassCheckAndTestsBesideTheShippedRules(String folder, String page) throws Exception {
        copyShipped("");
        Path site = Files.createDirectory(rules.resolve("site"));
        String guide = Files.readString(Path.of("docs/guides", page));
        try (Stream<Path> files = Files.list(COOKBOOK.resolve(folder))) {
            for (Path file : files.toList()) {
                Files.copy(file, site.resolve(file.getFileName()));
                assertThat(guide).contains(file.getFileName().toString().replace(".scenario.yaml", ".drl"));
            }
        }
        assertThat(RuleCheck.check(rules, false).problems()).isEmpty();
        List<Object> result = test(rules, List.of(site));
        assertThat(result.get(0)).as("%s", result.get(1)).isEqualTo(0);
    }

    @Test
    void cookbookPageNamesEveryKindAndLinksEveryExample() throws Exception {
        String page = Files.readString(Path.of("docs/guides/cookbook.md"));
        for (RuleKind kind : RuleKind.values()) {
            assertThat(page).contains("| `" + kind.word() + "` |");
        }
        try (Stream<Path> files = Files.list(COOKBOOK)) {
            assertThat(files.filter(file -> file.toString().endsWith(".drl")))
                    .allSatisfy(file -> assertThat(page).contains("(../cookbook/" + file.getFileName() + ")"));
        }
    }

    @ParameterizedTest
    @EnumSource(RuleKind.class)
    void everyTemplateReadsLikeAShippedRule(RuleKind kind) {
        String drl = kind.rule("queue_length");
        assertThat(drl).doesNotContain("@").contains("queue length");
        assertThat(kind.scenario("queue_length")).doesNotContain("@").contains("null");
        assertThat(drl.lines().count()).isLessThanOrEqualTo(60);
        assertThat(drl.lines()).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(125));
        Pattern header = Pattern.compile("/\\*\\*((?:(?!\\*/).)*)\\*/\\s*rule \"", Pattern.DOTALL);
        assertThat(header.matcher(drl).results().toList())
                .hasSameSizeAs(
                        Pattern.compile("(?m)^rule \"").matcher(drl).results().toList())
                .allSatisfy(found -> assertThat(found.group(1))
                        .contains("Input: ", "Withdrawn: ", "Why ", "Severity: ", "Noise: ", "Runbook: "));
    }
}
