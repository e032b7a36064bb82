package io.tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The conventions of the shipped rule files. */
class ShippedRulesTest {
    private static final Pattern RUNBOOK = Pattern.compile("Runbook: (docs/runbooks/[a-z_]+\\.md)");
    /** Its files raise no alert, so they have no runbook. */
    private static final Path FACTS = ShippedRuleFolder.ROOT.resolve("facts");

    /** The rules that apply all limit tables. */
    private static final List<String> LIMIT_TABLES = List.of(
            "a figure is past the limit of its row",
            "an alert of a row stays until the figure is clear",
            "a window is past the limit of its row",
            "an alert of a row stays until the window is clear");

    @Test
    void everyRuleCompilesIntoOnePackage() {
        assertThat(ShippedRuleFolder.compiled().getKiePackage("rules").getRules())
                .extracting(org.kie.api.definition.rule.Rule::getName)
                // Tocsin makes these of the findings that say when they end
                .filteredOn(name -> !name.matches(".* \\((stays|clear)\\)"))
                .containsExactlyInAnyOrderElementsOf(Stream.concat(
                                ShippedRuleFolder.rules().stream().map(ShippedRuleFolder.Text::name),
                                LIMIT_TABLES.stream())
                        .toList())
                .hasSizeGreaterThan(40);
    }

    @Test
    void ruleNamesAreUniqueSentences() {
        Set<String> seen = new HashSet<>();
        assertThat(ShippedRuleFolder.rules()).allSatisfy(rule -> {
            assertThat(rule.name()).contains(" ").doesNotEndWith(".");
            assertThat(seen.add(rule.name())).as("first of its name").isTrue();
        });
    }

    @Test
    void rightSideIsOneConclusionOrListsFacts() {
        assertThat(ShippedRuleFolder.rules()).allSatisfy(rule -> {
            String then = rule.body().substring(rule.body().indexOf("\nthen")).strip();
            boolean listsFacts = rule.body().contains("\nwhen\nthen");
            assertThat(then.replaceAll("(?m)^ *//.*", ""))
                    .matches("then(\\s+insertLogical\\([^;]*\\);)" + (listsFacts ? "+" : ""));
            assertThat(rule.body())
                    .doesNotContain("salience", "timer", "eval(", "exists (", "exists(", "&&")
                    .doesNotContainPattern("\\bglobal\\b");
        });
    }

    @Test
    void everyFileHasItsScenarioAndItsRunbook() {
        assertThat(ShippedRuleFolder.files())
                .filteredOn(file -> !file.startsWith(FACTS))
                .allSatisfy(file -> {
                    assertThat(ShippedRuleFolder.scenario(file)).exists();
                    String runbook = runbook(file).toString();
                    assertThat(Path.of(runbook)).exists();
                    assertThat(RUNBOOK.matcher(ShippedRuleFolder.read(file))
                                    .results()
                                    .map(found -> found.group(1)))
                            .isNotEmpty()
                            // the components that probes check have a page of their own
                            .hasSameElementsAs(
                                    file.endsWith("threshold/component.drl")
                                            ? List.of(runbook, "docs/runbooks/site.md")
                                            : List.of(runbook));
                });
    }

    @Test
    void everyScenarioAndRunbookBelongsToARuleFile() throws Exception {
        try (Stream<Path> walk = Files.walk(ShippedRuleFolder.ROOT);
                Stream<Path> books = Files.list(Path.of("docs/runbooks"))) {
            List<String> all = walk.map(Path::toString).toList();
            List<String> rules = all.stream()
                    .filter(file -> file.matches(".*[.](drl|csv)")
                            && (file.endsWith(".csv")
                                    || ShippedRuleFolder.read(Path.of(file)).contains("\nrule ")))
                    .toList();
            assertThat(all.stream().filter(file -> file.endsWith(".scenario.yaml")))
                    .containsExactlyInAnyOrderElementsOf(rules.stream()
                            .map(file -> file.replaceFirst("(drl|csv)$", "scenario.yaml"))
                            .toList());
            // those of alerts without a rule file are in a folder, and site.md is the second page of component.drl
            assertThat(books.filter(Files::isRegularFile).filter(book -> !book.endsWith("site.md")))
                    .hasSameElementsAs(rules.stream()
                            .filter(file -> !Path.of(file).startsWith(FACTS))
                            .map(file -> runbook(Path.of(file)))
                            .toList());
        }
    }

    /** The rules in the folder of a program share its page. Other rule files share the page of their name. */
    private static Path runbook(Path file) {
        Path ofProgram = Path.of("docs/runbooks", file.getParent().getFileName() + ".md");
        return Files.exists(ofProgram)
                ? ofProgram
                : ofProgram.resolveSibling(file.getFileName().toString().replaceFirst("(drl|csv)$", "md"));
    }
}
