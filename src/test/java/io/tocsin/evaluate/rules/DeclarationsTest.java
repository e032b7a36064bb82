package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.earlier.DefaultFacts;
import io.tocsin.evaluate.earlier.SplitDefaults;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.monitor.MonitorFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a check says about declared facts. */
class DeclarationsTest {
    private static final String HOT = "declare Hot node : String end\n";
    private static final String CONCLUDE =
            "rule \"hot\" when Metric(name == \"t\", $n : node) then insertLogical(new Hot($n)); end\n";
    private static final String RAISE =
            "rule \"raise\" when Hot($n : node) then insertLogical(Finding.of(\"hot\", $n).warning(\"hot\")); end\n";

    private static RuleFiles files(String... texts) {
        Map<String, String> files = new TreeMap<>();
        for (String text : texts) {
            files.put("site/" + files.size() + ".drl", MonitorFixture.HEADER + text);
        }
        return new RuleFiles(files);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            declare Alert node : String end              | 2:9: Alert is a type of Tocsin already
            declare Queue node : String end              | 2:9: Queue is a type of Java already
            declare hot node : String end                | 2:9: "hot" is no name of a fact
            declare Hot node : String                    | 2:1: declare Hot has no end
            declare Hot node String end                  | 2:13: unexpected "node" in declare Hot
            declare Hot extends Metric end               | repeat the fields of the other fact
            declare Hot node : Strng end                 | did you mean String?
            declare Hot at : java.util.Date end          | a field cannot be of the type "java.util.Date"
            declare Hot all : List<Metric> end           | allowed are List<String>
            declare Hot node : String node : int end     | 2:27: Hot has the field node twice
            declare Hot class : String end               | a field cannot be called "class"
            declare Hot size : int = "x" end             | "x" is no default for a field of the type int
            declare enum Colour RED; end                 | "declare enum" is not allowed
            """)
    void wrongDeclarationIsOneErrorWithItsPlace(String declaration, String error) {
        assertThat(files(declaration).errors()).singleElement().asString().contains(error);
    }

    @Test
    void rulesOnAWrongDeclarationAddNoError() {
        RuleFiles files = files(HOT.replace("String", "Strng"), CONCLUDE + RAISE);

        assertThat(files.errors()).hasSize(1);
        assertThat(files.compilableRules()).isEmpty();
    }

    @Test
    void nameIsDeclaredOnce() {
        assertThat(files(HOT, HOT).errors())
                .singleElement()
                .asString()
                .contains("site/1.drl:2:1: Hot is declared twice", "site/0.drl:2");
    }

    @Test
    void renamedFieldIsReportedWhereItIsStillUsed() {
        assertThat(files(HOT.replace("node", "host") + CONCLUDE, RAISE).errors())
                .singleElement()
                .asString()
                .contains("site/1.drl:2", "Hot has no field \"node\"", "host");
    }

    @Test
    void ruleOfAFactNeedsNeitherRunbookNorScenario() {
        RuleFiles files = files(HOT + CONCLUDE, RAISE);

        assertThat(files.reviewProblems()).noneMatch(problem -> problem.file().equals("site/0.drl"));
        assertThat(files.functionFiles()).containsExactly("site/0.drl");
    }

    @Test
    void factThatNoEnabledRuleMatchesIsNamedWhereItIsConcluded() {
        for (String other : new String[] {"", RAISE.replace(" when", " enabled false when")}) {
            assertThat(files(HOT + other, CONCLUDE).reviewProblems())
                    .filteredOn(problem -> problem.file().equals("site/1.drl"))
                    .singleElement()
                    .asString()
                    .contains("warning", "no rule matches the fact Hot");
        }
    }

    @Test
    void factThatNothingConcludesIsNamed() {
        assertThat(files(HOT).reviewProblems()).singleElement().asString().contains("warning", "no rule concludes Hot");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Warm($n : node)", "Source($n : node) not Warm(node == $n)"})
    void factsThatDependOnThemselvesAreRefused(String condition) {
        RuleFiles files = files(HOT + CONCLUDE, """
                declare Warm node : String end
                rule "warm" when Hot($n : node) then insertLogical(new Warm($n)); end
                rule "back" when %s then insertLogical(new Hot($n)); end
                """.formatted(condition));

        assertThat(files.errors()).hasSize(2).allMatch(error -> error.what().contains("depends on itself"));
    }

    @Test
    void circleThroughAnAlertNeedsAReading() {
        String keep =
                "rule \"keep\" when Alert(alertType == \"hot\", $n : node) %s then insertLogical(new Hot($n)); end";

        assertThat(files(HOT + CONCLUDE + RAISE + keep.formatted("")).errors())
                .singleElement()
                .asString()
                .contains("supports itself forever");
        assertThat(files(HOT + CONCLUDE + RAISE + keep.formatted("Metric(node == $n, value > 5)"))
                        .errors())
                .isEmpty();
        assertThat(files(HOT + RAISE + keep.formatted("or Metric(value > 5, $n : node)"))
                        .errors())
                .hasSize(1);
        assertThat(files(HOT + RAISE + keep.replace("\"hot\"", "\"other\"").formatted(""))
                        .errors())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"down:\" + $m.node()", "$m.node()", "$m"})
    void conclusionThatDoesNothingGetsAWarning(String conclusion) {
        assertThat(files("rule \"x\" when $m : Metric(name == \"t\") then insertLogical(" + conclusion + "); end")
                        .reviewProblems())
                .anyMatch(one -> one.warning() && one.what().endsWith("does nothing"));
    }

    @Test
    void ruleReadsTheSeriesBehindItsFacts() {
        assertThat(RuleInputs.of(files(HOT + CONCLUDE, RAISE)).get("raise"))
                .extracting(RuleInput::text)
                .containsExactly("Metric(name == \"t\")");
    }

    /** So any mix of old, edited, new and deleted default files has all that it needs. */
    @Test
    void eachDefaultFileNeedsNoOtherThanThoseThatTocsinSupplies() {
        Map<String, String> defaults = RuleFolder.read(Path.of("rules"), false).texts();
        RuleFiles all = new RuleFiles(defaults);

        assertThat(defaults.keySet())
                .filteredOn(file -> file.startsWith("facts/"))
                .hasSameElementsAs(DefaultFacts.FILES);
        assertThat(all.outlines())
                .allSatisfy(rule -> assertThat(Stream.concat(
                                rule.usedFunctions().stream()
                                        .map(function -> function.text().file()),
                                Stream.concat(rule.matchedFacts().stream(), rule.concludedFacts().stream())
                                        .map(fact -> all.declared()
                                                .declaration(fact)
                                                .text()
                                                .file())))
                        .allMatch(file -> file.equals(rule.text().file())
                                || DefaultFacts.FILES.contains(file)
                                // without that one, Tocsin leaves the file out
                                || file.equals(
                                        SplitDefaults.originOf(rule.text().file()))));
    }

    @Test
    void missingFileOfDefaultFactsIsSuppliedWithAWarningUnlessItWasMoved() throws Exception {
        String quorum = Files.readString(Path.of("rules/quorum/quorum_lost.drl"));
        String votes = Files.readString(Path.of("rules/facts/votes.drl"));

        try (RuleSet alone = RuleSet.of(Map.of("quorum/quorum_lost.drl", quorum))) {
            assertThat(alone.rule("a silent node has no vote")).isNotNull();
            assertThat(alone.reviewProblems()).singleElement().asString().contains("facts/votes.drl, which is missing");
        }
        assertThat(new RuleFiles(Map.of("quorum/quorum_lost.drl", quorum, "site/votes.drl", votes)).errors())
                .isEmpty();
    }

    @Test
    void errorsOfTheCompilerNameTheFields() {
        String drl = MonitorFixture.HEADER
                + HOT
                + CONCLUDE.replace("Hot($n)", "Hot(5)")
                + RAISE.replace("Hot($n : node)", "$h : Hot()").replace("$n", "$h.getNode()");
        assertThatThrownBy(() -> RuleSet.of(Map.of("a.drl", drl)))
                .hasMessageContainingAll("it is made of node : String", "write node() for getNode()");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $bad / $all                    | write ratio($bad, $all)
            1 + 100 * $bad / $all          | write ratio(100 * $bad, $all)
            100.0 * ($bad / $nodes.size()) | write ratio($bad, $nodes.size())
            ($all - $bad) / $all           | write ratio(($all - $bad), $all)
            100.0 * $bad / $all            |
            (double) $bad / $all           |
            $sum / $all                    |
            ratio($bad, $all)              |
            """)
    void divisionOfCountsForADecimalFieldGetsAWarning(String share, String hint) {
        RuleFiles files = files("""
                declare Part share : double majority : long end
                rule "part" when
                    accumulate(Metric(name == "up", value == 0); $bad : count())
                    accumulate(Metric(name == "up", $n : node, $v : value); $all : count(), $nodes : collectSet($n), $sum : sum($v))
                then insertLogical(new Part(%s, $all / 2 + 1)); end
                """.formatted(share));

        assertThat(files.reviewProblems())
                .filteredOn(one -> one.what().endsWith("is rounded down to a whole number before Part gets it"))
                .extracting(RuleProblem::hint)
                .containsExactly(hint == null ? new String[0] : new String[] {hint});
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            accumulate(Metric(name == "t", $v : value); $x : average($v))        | $x       | true
            Total(metric == "t", $x : mean)                                      | $x       | true
            Metric(name == "t", node == "office", $x : value)                    | $x       | true
            Base($x : value)                                                     | $x * 2   | true
            Metric(name == "night", $x : value)                                  | 5        | true
            Metric(name == "t", $x : value)                                      | $x       | false
            Total(metric == "t", by == "zone", $x : mean)                        | $x       | false
            groupby(Metric($n : node, $v : value); $k : $n; $x : average($v))    | $x       | false
            Total(metric == "t", $x : mean) or Metric(name == "t", $x : value)   | $x       | false
            """)
    void factThatIsConcludedOnceNeedsNoJoin(String condition, String value, boolean loads) {
        String mean = """
                declare Mean value : double end
                declare Base value : double end
                rule "base" when then insertLogical(new Base(3)); end
                rule "mean" when %s then insertLogical(new Mean(%s)); end
                """;
        String outlier = """
                rule "outlier" when Mean($mean : value) $m : Metric(name == "t", value > $mean * 1.5)
                then insertLogical(Finding.of("outlier", $m).warning("outlier")); end
                """;

        assertThat(files(mean.formatted(condition, value), outlier).errors())
                .hasSize(loads ? 0 : 1)
                .allMatch(error -> error.what().startsWith("Metric shares nothing with Mean")
                        && error.hint().contains("concluded once"));
    }

    @Test
    void readingsBesideAFactThatIsConcludedOnceStillNeedTheirJoin() {
        assertThat(files("""
                declare Base value : double end
                rule "base" when then insertLogical(new Base(3)); end
                rule "pairs" when Base($b : value) $m : Metric(name == "a", value > $b) Metric(name == "b")
                then insertLogical(Finding.of("pairs", $m).warning("pairs")); end
                """).errors()).singleElement().asString().contains("Metric shares nothing with Metric");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Total(metric == "t", series == 0)               | Finding.ofCluster("x", "c")   | never matches
            Total(metric == "t", over == "5m", series == 0) | Finding.ofCluster("x", "c")   |
            $m : Metric(name == "t")                        | new Metric($m.head(), "u", 1) | windows, totals and trends do not
            """)
    void ruleThatCannotDoWhatItSaysGetsAWarning(String condition, String conclusion, String warning) {
        assertThat(files("rule \"x\" when " + condition + " then insertLogical(" + conclusion + "); end")
                        .reviewProblems())
                .filteredOn(one -> one.what().matches(".*(never matches|trends do not)"))
                .hasSize(warning == null ? 0 : 1)
                .allMatch(one -> one.warning() && one.what().endsWith(warning));
    }

    @ParameterizedTest
    @ValueSource(strings = {"d", "eta", "bind"})
    void fieldThatDroolsCannotReadIsNamed(String field) {
        String drl = MonitorFixture.HEADER + """
                declare Slow %1$s : double end
                rule "slow" when Metric($v : value) then insertLogical(new Slow($v)); end
                rule "raise" when
                Slow(%1$s > 1) then insertLogical(Finding.ofCluster("slow", "c")); end
                """.formatted(field);

        assertThatThrownBy(() -> RuleSet.of(Map.of("a.drl", drl)))
                .hasMessageContaining("a.drl:5:6: Drools cannot read a field that is called \"" + field + "\"");
    }

    @Test
    void findingAboutSomethingElseSaysWhatItTakes() {
        String drl = MonitorFixture.HEADER
                + "rule \"x\" when Metric($v : value) then insertLogical(Finding.of(\"x\", $v)); end";

        assertThatThrownBy(() -> RuleSet.of(Map.of("a.drl", drl)))
                .hasMessageContainingAll("the arguments do not fit", "source or declared fact");
    }
}
