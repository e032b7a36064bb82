package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.Slow;
import io.tocsin.evaluate.DamagedRuleFile;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.earlier.SplitDefaults;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each file has one error, which is reported with its line, its column and what is allowed. */
public class BrokenRulesTest {
    private static final Path FILES = Path.of("src/test/resources/broken-rules");

    /** The problems of texts that do not compile. */
    public static List<String> problems(Map<String, String> texts) {
        RuleProblems found =
                catchThrowableOfType(RuleProblems.class, () -> RuleSet.of(texts).close());
        assertThat(found).as("no problem found").isNotNull();
        return found.problems().stream().map(RuleProblem::toString).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "unknown-field | 8:30 | Metric has no field \"valu\"; did you mean value?",
                "unknown-fact | 8:10 | unknown fact \"Metrik\"; did you mean Metric?",
                "one-equals-sign | 8:22 | use == to compare",
                "missing-end | 6:1 | rule \"x is high\" has no end; write end before line 12",
                "missing-parenthesis | 8:16 | \"(\" is not closed; count the brackets up to line 9",
                "missing-semicolon | 10:65 | missing ; in rule \"x is high\"",
                "bad-java | 10:44 | Finding has no \"wraning\"; did you mean warning?",
                "unbound-variable | 8:38 | $limit is not bound; bind it before",
                "text-for-a-number | 8:38 | value is a number, but it is compared with the text \"abc\"; write the number without",
                "same-name-twice | 13:1 | rule \"x is high\" is defined twice; the first is at same-name-twice.drl:6",
                "loop-in-then | 10:5 | no loops in a right side",
                "plain-insert | 10:5 | use insertLogical",
                "starts-a-process | 10:5 | rules only conclude",
                "forbidden-import | 3:1 | import of java.io.File is not allowed; rules may import",
                "import-on-two-lines | 3:1 | import of java.io\\n.File is not allowed",
                "missing-then | 6:1 | has no then; a rule is: rule",
                "text-not-closed | 10:51 | the text is not closed on its line",
                "bracket-too-many | 10:55 | \")\" closes nothing",
                "semicolon-in-the-middle | 10:68 | before the \"(\" of line 10 is closed",
                "second-statement | 10:57 | the right side is one insertLogical(…); or several, and nothing else",
                "statement-before | 10:5 | the right side is one insertLogical(…); or several, and nothing else",
                "nothing-concluded | 9:5 | the right side of rule \"x is high\" is empty",
                "no-duration | 10:64 | \"30\" is not a duration; write a number and a unit",
                "free-form-map | 8:22 | a free-form map is not compared directly",
                "supports-itself | 10:19 | supports itself forever; also match a reading",
                "asks-its-own-absence | 10:19 | it never settles",
                "unknown-helper-left | 8:25 | there is no helper \"minuts\"; did you mean minutes?",
                "unknown-helper-right | 10:47 | there is no helper \"figg\"; did you mean fig?",
                "unknown-second-field | 8:43 | Metric has no field \"valu\"; did you mean value?",
                "unknown-enum-constant | 8:53 | there is no ResourceType.MEMRY; did you mean MEMORY?",
                "unbound-on-the-right | 10:35 | $n is not bound",
                "salience | 6:18 | \"salience\" is not allowed",
                "window | 8:28 | readings have no windows; match a Window instead",
                "group-in-exists | 8:36 | a group in exists may silently match nothing",
                "and-signs-between | 8:28 | \"&&\" between patterns; write \"and\" or \"or\"",
                "eval-left | 8:28 | write a constraint instead of eval",
                "from-a-list | 8:28 | facts come from the engine only",
                "static-import | 4:1 | import of java.lang.System.* is not allowed",
                "class-that-is-not-there | 4:1 | there is no java.util.Lst",
                "full-name | 10:47 | \"java.nio\" in the right side",
                "misspelt-import | 4:1 | unexpected \"imprt\"; expected package, import or rule",
                "semicolon-in-pattern | 8:17 | write , between constraints",
                "double-comma | 8:27 | unexpected \",\"",
                "double-dot | 10:38 | unexpected \".\"",
                "wrong-argument | 10:55 | the arguments do not fit: max(double) is called with String",
                "global | 6:1 | \"global\" is not allowed",
                "text-for-an-enum | 8:40 | but it is compared with the text \"memory\"; write ResourceType.MEMORY; there are CPU",
                "other-enum | 8:40 | can never match: resourceType is a ResourceType, Severity.WARNING is a Severity",
                "number-for-a-text | 8:25 | name is a text, but it is compared with the number 5; write it in quotes",
                "text-for-a-flag | 8:31 | fresh is true or false, but it is compared with the text \"yes\"; write fresh or !fresh",
                "number-as-a-flag | 8:18 | value is a number, not true or false; compare it",
                "enum-as-a-flag | 8:22 | result is a CheckResult, not true or false",
                "number-for-an-instant | 8:30 | rules cannot read the clock; use fresh or silent",
                "null-for-a-number | 8:26 | value is never null",
                "text-for-a-list | 8:28 | write nodes contains \"n1\"",
                "join-of-two-kinds | 8:50 | can never match: value is a number, $e is a text",
                "no-regular-expression | 8:30 | invalid regular expression: Unclosed character class",
                "nothing-is-both | 8:29 | can never match: no number is value < 80 and what precedes it",
                "no-fact-is-both | 8:58 | can never match: resourceType is not ResourceType.CPU and ResourceType.DISK at once",
                "resolved-alert | 8:57 | can never match: resolved alerts are no longer facts",
                "every-pair | 9:5 | Metric shares nothing with Metric, so every pair of them matches; bind a field of one",
                "every-bigger-pair | 9:5 | Metric shares nothing with Metric, so every pair of them matches; bind a field of one",
                "unknown-text-operator | 8:26 | str has no \"startWith\"; did you mean startsWith?",
                "triggers-itself-by-severity | 10:19 | requires that its alert is not critical and makes it critical",
                "triggers-itself-by-state | 10:19 | requires that its own alert is pending",
                "triggers-itself-by-level | 10:19 | each level triggers the next one at once; add a delay",
                "triggers-itself-by-health | 10:19 | it matches ClusterHealth and concludes it",
                "unknown-type-right | 10:19 | rules cannot use \"Findng\"; did you mean Finding?",
                "unknown-name-right | 10:47 | there is no \"oncall\"; bind it in the left side, or put a text into quotes",
                "second-argument-wrong | 12:15 | the arguments do not fit: fig(double) is called with String",
                "constructor-wrong | 10:19 | there is no Escalation(String, int, int, List<String>, String); it is made of String alertId, int level, Duration after",
                "constant-alone | 8:40 | MEMORY stands alone; write ResourceType.MEMORY; there are CPU",
                "field-without-call | 10:64 | Metric.value is read by a call here; write value()",
                "duration-without-quotes | 10:64 | unexpected \"m\"; put a duration into quotes",
                "or-between-constraints | 8:27 | unexpected \"or\"; write || between constraints",
                "fact-without-brackets | 9:1 | unexpected \"then\"; is the pattern before it complete, with its brackets?",
                "counted-against-a-text | 8:100 | $n is a text, not a number",
                "text-without-quotes | 8:31 | Metric has no field \"queue\"; there are ageSeconds, ageText, cluster, counter, ended, figure",
                "unknown-accumulate | 8:41 | accumulate has no \"summ\"; did you mean sum?",
                "unknown-method-left | 8:22 | String has no \"lenght\"",
                "asks-the-clock | 10:62 | rules may not use the clock or random numbers",
                "starts-a-process-left | 8:17 | \"Runtime\" in the left side of rule \"x is high\"; rules only conclude",
                "function-of-its-own | 10:75 | no lambdas or streams; use a helper, a function",
                "disguised-character | 10:49 | an escaped character: \\u0022",
                "unseen-character | 8:27 | the character \\u202e is not allowed in a rule file",
                "missing-comma | 8:29 | unexpected \"value\"; is a comma missing before it?",
                "unknown-window | 8:28 | readings have no windows",
                "salience-word | 6:18 | \"salience\" is not allowed",
                "query | 6:1 | \"query\" is not allowed; declare a fact and let one rule conclude it",
                "declared-type | 7:3 | @role is not allowed in declare Thing",
                "mvel | 6:1 | \"dialect\" is not allowed",
                "annotation | 6:19 | \"Duration\" is not allowed",
                "comment-not-closed | 8:28 | the comment is not closed; write */ at its end",
                "empty | 1:1 | the file is empty; if its rules are not wanted, delete it and its scenario",
                "sub-package | 4:1 | import of java.util.concurrent.Future is not allowed",
            })
    void errorIsReportedAtItsPlace(String file, String place, String text) throws Exception {
        String name = file + ".drl";
        List<String> problems = problems(Map.of(name, Files.readString(FILES.resolve(name))));
        assertThat(problems)
                .singleElement()
                .asString()
                .startsWith(name + ":" + place + ": ")
                .contains(text);
        assertThat(problems.toString()).doesNotContain("LambdaConsequence", "src/main/java", "\tat ", "-1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$m : Alert(alertType == \"y\")",
                "$m : Alert(alertType in (\"y\", \"z\"), state != AlertState.PENDING)",
                "$m : Alert(alertType != \"x\")",
                "$m : Metric(node str[startsWith] \"web-\", name str[endsWith] \"_depth\")",
                "$m : Metric(name str[length] 5)",
                "$m : Metric($n : node) Metric(value > 5, node == $n)",
                "$m : Metric($n : node) Metric(node in (\"a\", $n))",
                "$t : ClusterHealth($down : unhealthyNodes) $m : Metric(node memberOf $down)",
            })
    void leftSideWithoutErrorCompiles(String left) throws Exception {
        String rule =
                Files.readString(FILES.resolve("supports-itself.drl")).replace("$m : Alert(alertType == \"x\")", left);
        RuleSet.of(Map.of("sound.drl", rule)).close();
    }

    @Test
    void errorsOfSeveralRulesOfAFileAreReportedTogether() throws Exception {
        String name = "two-mistakes.drl";
        assertThat(problems(Map.of(name, Files.readString(FILES.resolve(name)))))
                .hasSize(2)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith(name + ":8:27: "),
                        second -> assertThat(second).startsWith(name + ":16:52: "));
    }

    @Test
    void everyFileHasAnError() throws Exception {
        try (var files = Files.list(FILES)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> problems(Map.of(file.getFileName().toString(), Files.readString(file))));
        }
    }

    /** Both the parser and the compiler call themselves for each part of an expression. */
    @Test
    @Slow
    void expressionThatOverflowsTheStackIsReportedInItsRule() throws Exception {
        String sound = Files.readString(FILES.resolve("unknown-field.drl")).replace("valu > 3", "value > 3");
        String rule = sound.substring(sound.indexOf("rule ")).replace("x is high", "y is high");
        String brackets = rule.replace("value > 3", "(".repeat(5_000) + "value > 3" + ")".repeat(5_000));
        String alternatives = rule.replace("value > 3", "value == 1" + " || value == 2".repeat(5_000));
        assertThat(problems(Map.of("a.drl", sound + brackets)))
                .containsExactly("a.drl:12:1: brackets are nested too deeply; leave some out");
        assertThat(problems(Map.of("a.drl", sound + alternatives)))
                .containsExactly("a.drl:12:1: an expression is too long or nested too deeply; in rule \"y is high\"");
    }

    @Test
    void errorBesideALongTextIsReportedAtItsPlace() throws Exception {
        String rule = Files.readString(FILES.resolve("unknown-field.drl"))
                .replace("valu > 3", "value > 3")
                .replace("\"x is high\")", "\"" + "word ".repeat(1_000) + "\").value(\"a\")");
        assertThat(problems(Map.of("a.drl", rule)))
                .singleElement()
                .asString()
                .startsWith("a.drl:10:")
                .contains("the arguments do not fit: value(");
    }

    /** A word or sign of a shipped rule is left out or misspelt: if that is an error, it is reported in that rule. */
    @Test
    @Slow
    void errorInAShippedRuleIsReportedInThatRule() throws Exception {
        Random random = new Random(20261123);
        for (int i = 0; i < 25; i++) {
            DamagedRuleFile damage = DamagedRuleFile.to(Path.of("rules"), random);
            if (!Files.readString(Path.of("rules", damage.file())).contains("\nrule ")
                    || SplitDefaults.originOf(damage.file()) != null) {
                // a file of functions, and one that was split off another, cannot be loaded by itself
                continue;
            }
            try {
                RuleSet.of(Map.of(damage.file(), damage.text())).close();
            } catch (RuleProblems found) {
                assertThat(found.problems()).as("%s", damage).allSatisfy(problem -> {
                    assertThat(problem.file()).isEqualTo(damage.file());
                    assertThat(problem.line()).isBetween(damage.ruleFrom(), damage.ruleTo());
                    assertThat(problem.column()).isPositive();
                    assertThat(problem.what())
                            .isNotBlank()
                            .doesNotContain("\n", "Lambda", "expected one of", "_this", "java.lang.");
                });
            }
        }
    }

    @Test
    void errorsOfAllFilesAreReportedTogether() throws Exception {
        Map<String, String> texts = new TreeMap<>();
        for (String name : List.of("unknown-field.drl", "missing-parenthesis.drl", "forbidden-import.drl")) {
            texts.put(name, Files.readString(FILES.resolve(name)).replace("\"x is high\"", "\"" + name + "\""));
        }
        assertThat(problems(texts)).hasSize(3);
    }

    @Test
    void fileThatIsNotUtf8AndFolderWithoutRulesAreReported(@TempDir Path folder) throws Exception {
        RuleProblems empty = catchThrowableOfType(
                RuleProblems.class, () -> RuleSet.load(folder).close());
        assertThat(empty.getMessage()).contains("contains no rule file");
        Files.write(folder.resolve("latin.drl"), "rule \"grün\"".getBytes(StandardCharsets.ISO_8859_1));
        RuleProblems latin = catchThrowableOfType(
                RuleProblems.class, () -> RuleSet.load(folder).close());
        assertThat(latin.getMessage())
                .isEqualTo("latin.drl:1:9: the file is not UTF-8 text: byte 0xfc; save it as UTF-8");
    }
}
