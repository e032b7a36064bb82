package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleInputsTest {
    @ParameterizedTest
    @CsvSource(delimiterString = " -> ", quoteCharacter = '`', textBlock = """
            Metric(value > 5, $n : name == "a", fresh)                  -> name EQUALS [a]
            Metric(node == "n1" && name == 'a' && value > 5)            -> name EQUALS [a], node EQUALS [n1]
            Metric("a" == name, "n1".equals(node))                      -> name EQUALS [a], node EQUALS [n1]
            Metric(name in ("a", "b"), node in ("n1", "n2"))            -> name EQUALS [a], node EQUALS [n1, n2] / name EQUALS [b], node EQUALS [n1, n2]
            Metric((name == "a" && value > 1) || name == "b||c")        -> name EQUALS [a] / name EQUALS [b||c]
            Metric(name == "a" || == "b")                               -> name EQUALS [a] / name EQUALS [b]
            Metric(name matches "a\\\\d", labels["env"] == "prod")      -> name MATCHES [a\\d], env EQUALS [prod]
            Metric(name.startsWith("a"), label(this, "env") == "prod")  -> name STARTS_WITH [a], env EQUALS [prod]
            Metric(name == queue())                                     -> name EQUALS [queue_depth]
            Metric(name == "a", label(this, "env") == "")               -> name EQUALS [a]
            Metric(name == "a" || value > 5)                            -> any
            Metric(name != "a", !name.contains("b"), !(name == "c"))    -> any
            Metric(name not in ("a"), name not matches "b")             -> any
            Metric(name == "a" + "b")                                   -> any
            ResourceUsage(resourceType == ResourceType.DISK)            -> resourceType EQUALS [DISK]
            Trend(metric == "a", type == "metric", slopePerMinute > 1)  -> metric EQUALS [a], type EQUALS [metric]
            Window(metric == "a", over == "1h", increase > 1)           -> metric EQUALS [a, a_per_second]
            Total(metric == "a", where == "env=prod, code=~5..")        -> metric EQUALS [a], env EQUALS [prod]
            Total(metric == "health_check", where == "check=db")        -> checkName EQUALS [db]
            Source(check == "backup", silent)                           -> checkName EQUALS [backup]
            accumulate(Metric(name == "a", $v : value); $s : sum($v))   -> name EQUALS [a]
            Source(silent) Alert(alertType == "a") ClusterHealth()      -> none
            """)
    void readsWhichSeriesAPatternAsksFor(String left, String expected) {
        String found = inputs(left).stream()
                .map(input -> input.selectors().stream()
                        .map(one -> (one.label() == null ? one.field() : one.label()) + " " + one.operator() + " "
                                + one.values())
                        .collect(Collectors.joining(", ")))
                .map(selectors -> selectors.isEmpty() ? "any" : selectors)
                .collect(Collectors.joining(" / "));
        assertThat(found.isEmpty() ? "none" : found).isEqualTo(expected);
    }

    @Test
    void onlyPatternsThatEveryMatchNeedsHaveAPosition() {
        assertThat(inputs("Metric(name == 'a') exists Metric(name == 'b') not Metric(name == 'c')"))
                .map(RuleInput::pattern)
                .containsExactly(0, 1, -1);
        assertThat(inputs("exists (Metric(name == 'a') or Metric(name == 'b'))"))
                .map(RuleInput::pattern)
                .containsExactly(-1, -1);
    }

    @Test
    void expressionThatBacktracksWithoutEndIsGivenUp() {
        InputSelector slow =
                inputs("Metric(name matches \"(.*a){22}b\")").get(0).selectors().get(0);
        assertThat(slow.select(Map.of("a".repeat(60), 1, "c", 2))).containsExactly(1);
    }

    private static List<RuleInput> inputs(String left) {
        String drl = """
                package rules;
                import io.tocsin.model.*;
                function String queue() { return "queue_depth"; }
                rule "r"
                when
                    %s
                then
                    insertLogical(Finding.ofCluster("t", "c").warning("m"));
                end
                """.formatted(left);
        return RuleInputs.of(Map.of("a.drl", drl)).getOrDefault("r", List.of());
    }
}
