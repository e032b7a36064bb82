package io.tocsin.evaluate.why;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The values that an explanation shows for a constraint. */
class OperandEvaluatorTest {
    private static final Metric FACT = new Metric(Head.of("c", "n1", Instant.EPOCH, Duration.ofMinutes(1)), "x", 5);

    private final OperandEvaluator operands = new OperandEvaluator(FACT, Map.of("$n", 7L, "$m", FACT));

    private Optional<String> sides(String constraint) {
        return new ConstraintText(constraint)
                .comparison()
                .flatMap(operands::sides)
                .map(sides -> sides.left() + " " + sides.operator() + " " + sides.right());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            (value + 1) * 2 > $n / 2    | 12.0 > 3
            -value < 5000000000         | -5.0 < 5000000000
            $m.node.length() >= 1e-3    | 2 >= 0.001
            labels["a"] == null         | null == null
            name != "a > b?" + $n       | x != a > b?7
            "10" > value                | 10.0 > 5.0
            """)
    void bothSidesOfAComparisonAreComputed(String constraint, String expected) {
        assertThat(sides(constraint)).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"!fresh", "value > 1 || value < 0", "name in (\"x\", \"y\")", "$n / 0 > 1", "other > 1"})
    void anyOtherConstraintHasNoSides(String constraint) {
        assertThat(sides(constraint)).isEmpty();
    }

    @Test
    void fieldsAndVariablesAreShownButNeitherMembersNorStrings() {
        ConstraintText constraint = new ConstraintText("value > $n || $m.node == \"name\"");

        assertThat(operands.values(constraint.names()).keySet()).containsExactly("value", "$n", "$m");
    }
}
