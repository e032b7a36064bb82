package io.tocsin.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.cli.output.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NewRuleCommandTest {
    private final CliFixture cli = new CliFixture();

    @TempDir
    Path rules;

    private Result begin(String... words) {
        return cli.run(Stream.of(List.of("new", "rule"), List.of(words), List.of("--rules", rules.toString()))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(rules)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> rules.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void createsARuleAndItsScenarioAndPrintsTheNextSteps() throws IOException {
        Result result = begin("hold", "queue_length");
        assertThat(result.code()).isZero();
        assertThat(files()).containsExactly("threshold/queue_length.drl", "threshold/queue_length.scenario.yaml");
        assertThat(result.out().lines())
                .containsExactly(
                        rules + "/threshold/queue_length.drl", rules + "/threshold/queue_length.scenario.yaml");
        assertThat(result.err())
                .contains(
                        "./tocsin check --rules " + rules,
                        "./tocsin test " + rules + "/threshold/queue_length.scenario.yaml");
        assertThat(Files.readString(rules.resolve("threshold/queue_length.drl")))
                .startsWith("// draft: ")
                .contains("Finding.of(\"queue_length\"", "rule \"queue length is above 100 for a minute\"");
    }

    @Test
    void quietAndJsonPrintOnlyTheFiles() throws IOException {
        Result quiet = begin("hold", "one", "-q");
        assertThat(quiet.err()).isEmpty();
        assertThat(quiet.out().lines()).hasSize(2);
        Result json = begin("n-of-m", "two", "-o", "json");
        assertThat(Json.parse(json.out()).path("rule").asText()).isEqualTo(rules + "/quorum/two.drl");
        assertThat(json.err()).isEmpty();
    }

    @Test
    void existingRuleIsNotOverwritten() throws IOException {
        begin("hold", "queue_length");
        Files.writeString(rules.resolve("threshold/queue_length.drl"), "mine");
        for (String kind : List.of("hold", "absence")) {
            Result again = begin(kind, "queue_length");
            assertThat(again.code()).isEqualTo(2);
            assertThat(again.out()).isEmpty();
            assertThat(again.err()).contains("nothing written: ", "already exists; choose another name");
        }
        assertThat(files()).hasSize(2);
        assertThat(Files.readString(rules.resolve("threshold/queue_length.drl")))
                .isEqualTo("mine");
    }

    @Test
    void routeEscalationAndRecoveryShareTheNameOfTheirAlert() throws IOException {
        for (String kind : List.of("hold", "routing", "escalation", "recovery")) {
            assertThat(begin(kind, "queue_length").code()).as(kind).isZero();
        }
        assertThat(files()).hasSize(8);
        Files.delete(rules.resolve("routing/queue_length.scenario.yaml"));
        assertThat(begin("routing", "queue_length").err()).contains("routing/queue_length.drl already exists");
    }

    @Test
    void existingScenarioIsNotOverwritten() throws IOException {
        Files.writeString(Files.createDirectories(rules.resolve("trend")).resolve("x.scenario.yaml"), "mine");
        assertThat(begin("rate", "x").err()).contains("x.scenario.yaml already exists");
        assertThat(files()).containsExactly("trend/x.scenario.yaml");
    }

    @Test
    void fileInPlaceOfAFolderIsNamed() throws IOException {
        Path file = Files.createFile(rules.resolve("threshold"));
        assertThat(begin("hold", "queue_length").err())
                .isEqualTo("tocsin: " + file + "/queue_length.drl cannot be written: " + file + " is in the way\n");
    }

    @Test
    void alertTypeOfAnotherRuleIsRejected() throws IOException {
        Files.writeString(
                Files.createDirectories(rules.resolve("quorum")).resolve("other.drl"),
                "insertLogical(Finding.ofCluster(\"lost\", $t));");
        assertThat(begin("threshold", "lost").err())
                .contains("a rule in " + rules + "/quorum/other.drl concludes alerts of the type lost already");
        assertThat(files()).hasSize(1);
    }

    @Test
    void rulesInAnyEncodingAreCompared() throws IOException {
        Path other = Files.createDirectories(rules.resolve("quorum")).resolve("other.drl");
        String rule = "\ufeffinsertLogical(Finding.ofCluster(\"lost\", $t));";
        Files.write(other, rule.getBytes(StandardCharsets.UTF_16LE));
        assertThat(begin("threshold", "lost").err()).contains("concludes alerts of the type lost already");
        Files.write(other, "// gr\u00fcn".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(begin("threshold", "lost").err()).startsWith("\nNEXT STEPS");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Queue-Length | did you mean queue_length?",
                "../../etc/passwd | did you mean etc_passwd?",
                "2fast | did you mean fast?",
                "a__b | did you mean a_b?",
                "grün\u001b[31m | lower-case letters, digits and _",
                "abcdefghijabcdefghijabcdefghijabcdefghij1 | at most 40",
                "' ' | such as queue_length",
            })
    void invalidNameIsRejectedWithTheAllowedForm(String name, String expected) throws IOException {
        Result result = begin("threshold", name);
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("is not a valid rule name", expected).doesNotContain("\u001b");
        assertThat(files()).isEmpty();
    }

    @Test
    void kindsAreCutOnATerminalOnly() {
        cli.width = 40;
        assertThat(cli.run("new", "rule", "--list").out())
                .contains("the condition must be gone for a while before the alert resolves\n");
        cli.onTerminal = true;
        assertThat(cli.run("new", "rule", "--list").out()).doesNotContain("before the alert resolves");
    }

    @Test
    void similarKindIsSuggested() {
        assertThat(begin("treshold", "x").err()).contains("unknown kind \"treshold\"; did you mean threshold?");
        assertThat(begin("zzz", "x").err()).contains("allowed here: threshold, hysteresis, hold");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "threshold"})
    void kindAndNameAreRequired(String word) {
        Result result = word.isEmpty() ? begin() : begin(word);
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("new rule KIND NAME; --list shows the kinds");
    }

    @Test
    void missingRulesFolderIsReported() {
        Result result = cli.run("new", "rule", "hold", "x", "--rules", rules + "/none");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains(rules + "/none: no such folder; set the rules folder with --rules");
    }

    @Test
    void listShowsAllKindsWithTheirFolders() throws IOException {
        Result list = begin("--list");
        assertThat(list.code()).isZero();
        assertThat(list.out().lines())
                .hasSize(19)
                .anySatisfy(line -> assertThat(line).matches("n-of-m +quorum +several nodes .*"));
        assertThat(begin("--list", "-q").out().lines()).hasSize(18).contains("time-of-day");
        assertThat(Json.parse(begin("--list", "-o", "json").out()).path("kinds"))
                .hasSize(18);
    }
}
