package io.tocsin.evaluate.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleReview;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.rules.RuleFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a check says about rules that load: surprising code, files that are not read, and each of several findings. */
class RuleWarningsTest {
    private static final String RULE = """
            import io.tocsin.model.*;
            function double ten() { return 10; }
            /** High. Runbook: none, a test */
            rule "x is high"
            when
                %s
            then
                insertLogical(Finding.of("x", $m).warning("high"));
            end
            """;

    private static List<String> review(Map<String, String> texts) {
        RuleFiles files = new RuleFiles(texts);
        assertThat(files.errors()).isEmpty();
        return files.reviewProblems().stream().map(RuleProblem::toString).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $m : Metric(labels["env"] not matches "test.*")          | write label(this, "env") not matches
            $m : Metric(labels["env"].startsWith("test"))            | write label(this, "env") for labels["env"]
            $m : Metric(labels.get("env").isEmpty())                 | write label(this, "env") for labels.get("env")
            $m : Metric() exists Source($m.labels["a"].isEmpty())    | write label($m, "a")
            $m : Metric(5 / value > 1)                               | write ratio(…, value)
            $m : Metric(5 / value > 1, value >= 0)                   | write ratio(…, value)
            $m : Metric($v : value) exists Metric(value > 0, 1 / $v > 1)   | write ratio(…, $v)
            $m : Metric($v : value) exists Metric(1 / ($v + value) > 1)    | write ratio(…, ($v + value))
            $m : Metric() exists Metric(1 / $m.value() > 1)          | write ratio(…, $m.value())
            $m : Metric() accumulate(Metric($v : value); $all : sum($v); 5 / $all > 1) | write ratio(…, $all)
            $m : Total(metric == "a", where == "code=5..")           | write code=~5..
            $m : Total(metric == "a", where == "code!=[45]00")       | write code!~[45]00
            $m : Total(metric == "a{code=500}[5m]")                  | write metric == "a", where == "code=500", over == "5m"
            $m : Metric(name in ("b", "a{code=~'5..'}"))             | write "a", label(this, "code") matches "5.."
            $m : Metric(name == "up", value == 0)                    | write HealthCheck(labels["job"] == "JOB"
            $m : Total(metric == "up{job=shop}", sum < 2)            | write Total(metric == "health_check", where == "job=JOB"
            $m : Metric(name == "a[5m]")                             | write Window(metric == "a", over == "5m", …)
            $m : Metric(fresh && (value > "5"))                      | write the number without quotes
            $m : Total(metric == "a", series > 0, $s : count / series) | write $s : ratio(count, series)
            $m : Metric($s : subject) accumulate(Alert(alertType == "x", subject == $s); $c : count(); $c >= 3) | Recurrence(alertType == "x", over == "24h", times >= 3)
            $m : Metric($k : key) accumulate(Metric(name == "a", key == $k); $c : count(); $c > 4) | Window(metric == "a", over == "10m", count >= 5)
            $m : Metric(name == "a", $k : key, $v : value) Metric(name == "a", key == $k, value > $v * 2) | Window(metric == "a", over == "10m", value > previous * 2)
            $m : Metric(name == "a", $n : node) Metric(name == "a", node == $n, timestamp > $m.timestamp) | two readings of one series can never match
            $m : Metric(value > 5) @watch(!*)                        | @watch can keep a pattern from seeing a new reading
            """)
    void surprisingCodeIsWarnedOf(String left, String hint) {
        assertThat(review(Map.of("x.drl", RULE.formatted(left))))
                .singleElement()
                .asString()
                .startsWith("x.drl:6:")
                .contains("warning: ", hint);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$m : Metric(labels[\"env\"] != \"test\")",
                "$m : Metric(labels[\"env\"] != null, labels[\"env\"].startsWith(\"test\"))",
                "$m : Metric(labels.containsKey(\"env\"), labels[\"env\"] not matches \"test.*\")",
                "$m : Metric(name == \"a / b\", value / 1000 > 1, value / ten() > 1, value / (60 * 60) > 1)",
                "$m : Total(metric == \"a\", where == \"host=a.example.org, version=1.2, code=~5..\")",
                "$m : Source() not Metric(name == \"a\", node == $m.node)",
                "$m : Metric($n : node) accumulate(Alert(alertType == \"x\", node == $n); $c : count(); $c >= 3)",
                "$m : Metric(name == \"a\", $n : node, $v : value) Metric(name == \"a\", node == $n, value > $v * 2)",
                "$m : Metric(value > 0, 5 / value > 1)",
                "$m : Metric(value >= ten(), 5 / (double) value > 1)",
                "$m : Metric(5 / (value + 1) > 1, 5 / Math.max(value, 1) > 1)",
                "$m : Metric(value != 0, $v : value) exists Metric(value / $v > 1)",
                "$m : Metric() accumulate(Metric($v : value); $all : sum($v); $all > 0, 5 / $all > 1)",
            })
    void codeThatProvidesForItGetsNoWarning(String left) {
        assertThat(review(Map.of("x.drl", RULE.formatted(left)))).isEmpty();
    }

    @Test
    void holdThatWaitsForALaterReadingIsWarnedOf() {
        String rule = RULE.formatted(
                "$m : Metric(name == \"a\", $n : node, $t : timestamp) not Metric(name == \"b\", node == $n, timestamp > $t)");
        assertThat(review(Map.of("x.drl", rule.replace("\"high\")", "\"high\").holdFor(\"30m\")"))))
                .singleElement()
                .asString()
                .contains("warning: ", "OverdueEvent(metric == \"a\", until == \"b\", over == \"30m\")");
    }

    @Test
    void timeOfDayIsWarnedOfOnlyBesideACriticalFinding() {
        String rule = RULE.formatted("$m : Metric(value > 5)\nTimeOfDay(hour > 8)");
        assertThat(review(Map.of("x.drl", rule))).isEmpty();
        for (String critical : List.of(".critical(", ".severity(Severity.CRITICAL, ")) {
            assertThat(review(Map.of("x.drl", rule.replace(".warning(", critical))))
                    .singleElement()
                    .asString()
                    .contains("x.drl:7:1: warning", "back to normal", "routing rows with hours");
        }
    }

    @Test
    void functionIsWarnedOfLikeARule() {
        assertThat(review(Map.of("f.drl", """
                        function double share(double a, double b) { return a / b; }
                        function double guarded(double a, double b) { return b == 0 ? 0 : a / b; }
                        function boolean isTest(Metric m) { return m.labels().get("env").equals("test"); }
                        """)))
                .satisfiesExactly(
                        one -> assertThat(one).startsWith("f.drl:1:").contains("ratio(…, b)"),
                        one -> assertThat(one).startsWith("f.drl:3:").contains("label(m, \"env\")"));
    }

    @Test
    void secondFindingOfARuleIsCheckedToo() {
        String rule = RULE.formatted("$m : Metric(value > 5)");
        String two = rule.replace("end", "    insertLogical(Finding.of(\"y\", $m).runbook(\"https://y\"));\nend");
        String other = "/** Y. Runbook: none, a test */ \nrule \"y\" when $m : Metric() then "
                + "insertLogical(Finding.of(\"y\", $m).info(\"y\")); end";
        assertThat(review(Map.of("x.drl", two, "y.drl", other)))
                .hasSize(3)
                .anyMatch(one -> one.startsWith("x.drl:9:") && one.contains("has no severity"))
                .anyMatch(one -> one.startsWith("x.drl:9:") && one.contains("names the runbook https://y"))
                .anyMatch(one -> one.contains("findings of type y are concluded in"));
        String disabled = other.replace(" when", " enabled false when");
        assertThat(review(Map.of("x.drl", two, "y.drl", disabled))).hasSize(2);
    }

    @Test
    void secondArgumentOfInsertLogicalIsWarnedOf() {
        String rule = RULE.formatted("$m : Metric()").replace("\"high\"))", "\"high\"), $m)");
        assertThat(review(Map.of("x.drl", rule))).singleElement().asString().contains("for each conclusion");
    }

    @Test
    void functionOfADraftCannotBeUsedByRulesInForce() {
        Map<String, String> texts = Map.of(
                "draft.drl",
                "// draft: new\nfunction double high() { return 5; }",
                "x.drl",
                RULE.formatted("$m : Metric(value > high())"));
        assertThat(new RuleFiles(texts).errors()).singleElement().asString().contains("is in the draft draft.drl");
    }

    @Test
    void filesOfDroolsThatAreNotReadAreNamedAndTheFolderLoads(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("x.drl"), RULE.formatted("$m : Metric(value > 5)"));
        Files.createDirectory(folder.resolve("folder.dmn"));
        for (String name : List.of("a.XLSX", "b.dslr", "c.dmn", "x.xlsx", "~$a.xlsx", "notes.txt")) {
            Files.writeString(folder.resolve(name), "");
        }
        try (RuleSet rules = RuleSet.loadWithoutDrafts(folder)) {
            assertThat(rules.reviewProblems())
                    .allMatch(RuleProblem::warning)
                    .isEqualTo(RuleReview.of(folder, false).problems())
                    .extracting(RuleProblem::file)
                    .containsExactly("a.XLSX", "b.dslr", "c.dmn");
        }
    }

    @Test
    void ruleWithOnlyNotIsShownTheRowForAnAbsentMetric() {
        String rule = RULE.formatted("not Metric(name == \"backup_ok\", node == \"db-1\", fresh)")
                .replace("$m", "\"db-1\"");
        assertThat(review(Map.of("x.drl", rule)))
                .singleElement()
                .asString()
                .contains("x.drl:6:9", "has only \"not\"", "backup_ok,db-1,absent,");
    }
}
