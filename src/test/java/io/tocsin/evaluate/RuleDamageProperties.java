package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** However a shipped rule file is damaged, each error is reported at a place in the file, and a file without errors runs. */
@Tag(Slow.TAG)
class RuleDamageProperties {
    private static final Path RULES = Path.of("rules");
    private static final List<String> FRAGMENTS = List.of(
            "\"",
            "'",
            "\\",
            "\\u0022",
            "(",
            ")",
            "{",
            "}",
            ",",
            ";",
            ":",
            "$",
            "$x",
            "==",
            "&&",
            "||",
            "!",
            "@",
            "#",
            "/*",
            "*/",
            "//",
            "\r",
            "\t",
            "\u0000",
            "\u202e",
            "\ufeff",
            "😀",
            "ä",
            "rule",
            "when",
            "then",
            "end",
            "rule \"x\"\n",
            "insertLogical(",
            "null",
            "not",
            "exists (",
            "accumulate(",
            "from",
            "eval(",
            "over",
            "global",
            "import java.io.*;\n",
            "package x;\n",
            "declare X end\n",
            "1e999",
            "-",
            "0x",
            "'''",
            "\"\"\"",
            "Alert(",
            "Metric()",
            "new ",
            "return;",
            "query q() end\n",
            "extends",
            "salience 5",
            "Finding.of(");

    @Property(tries = 300)
    void errorsAreReportedAtAPlaceInTheFile(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        Path file = pick(random, files());
        String name = RULES.relativize(file).toString();
        String text = damaged(random, Files.readString(file));
        RuleFiles checked = new RuleFiles(Map.of(name, text));
        checkPlaces(name, text, checked.errors());
        checkPlaces(name, text, checked.reviewProblems());
    }

    @Property(tries = 25)
    void rulesWithoutErrorsRun(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        Path file = pick(random, files());
        String name = RULES.relativize(file).toString();
        String text = damaged(random, Files.readString(file));
        try (RuleSet rules = RuleSet.of(Map.of(name, text))) {
            rules.session(Set.of()).dispose();
        } catch (RuleProblems found) {
            checkPlaces(name, text, found.problems());
        }
    }

    @Property(tries = 300)
    void anyTextIsChecked(@ForAll String text) {
        for (String name : List.of("x.drl", "x.csv")) {
            RuleFiles checked = new RuleFiles(Map.of(name, text));
            checkPlaces(name, text, checked.errors());
            checkPlaces(name, text, checked.reviewProblems());
        }
    }

    private static void checkPlaces(String name, String text, List<RuleProblem> problems) {
        List<String> lines = List.of(RuleFolder.normal(text).split("\n", -1));
        assertThat(problems).allSatisfy(problem -> {
            assertThat(problem.file()).isIn(name, ".");
            assertThat(problem.line()).as(problem.toString()).isBetween(1, lines.size());
            String line = lines.get(problem.line() - 1);
            assertThat(problem.column()).as(problem.toString()).isBetween(1, line.codePointCount(0, line.length()) + 1);
            assertThat(problem.what()).isNotBlank().doesNotContain("\n", "Lambda", "_this", "java.lang.", "org.drools");
        });
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> walk = Files.walk(RULES)) {
            return walk.filter(file -> RuleFolder.isRules(file.toString()))
                    .sorted()
                    .toList();
        }
    }

    private static String damaged(Random random, String text) {
        String damaged = text;
        for (int i = 0; i <= random.nextInt(3); i++) {
            damaged = damagedOnce(random, damaged);
        }
        return damaged;
    }

    private static String damagedOnce(Random random, String text) {
        int at = random.nextInt(text.length() + 1);
        int to = Math.min(text.length(), at + 1 + random.nextInt(12));
        List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
        int line = random.nextInt(lines.size());
        switch (random.nextInt(9)) {
            case 0:
                return text.substring(0, at) + text.substring(to);
            case 1, 2:
                return text.substring(0, at) + pick(random, FRAGMENTS) + text.substring(at);
            case 3:
                return text.substring(0, at) + pick(random, FRAGMENTS) + text.substring(to);
            case 4:
                return text.substring(0, at);
            case 5:
                lines.remove(line);
                break;
            case 6:
                lines.add(line, lines.get(line));
                break;
            case 7:
                Collections.swap(lines, line, random.nextInt(lines.size()));
                break;
            default:
                return text.replace("\n", "\r\n");
        }
        return String.join("\n", lines);
    }

    private static <T> T pick(Random random, List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
