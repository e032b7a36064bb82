package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import java.util.List;
import java.util.stream.Stream;

/**
 * The syntax tree of one constraint, with the places of its operands in the file. An operand is not divided further, so
 * {@code value * 2} and {@code label(this, "env")} are one each.
 */
public sealed interface ConstraintTree {
    /** Parts that must all hold. A constraint that only binds a variable has none. */
    record All(List<ConstraintTree> parts) implements ConstraintTree {}

    /** Parts of which one must hold. */
    record Any(List<ConstraintTree> parts) implements ConstraintTree {}

    /**
     * A comparison such as {@code value > 5}, or an operand that stands alone, such as {@code !fresh}.
     *
     * @param left without the variable that is bound to it
     * @param operator such as {@code >}, {@code not in} or {@code str[endsWith]}; empty if the operand stands alone
     * @param right one operand, several for {@code in}, or none
     * @param nested whether it stands in brackets, or borrows its left side as the second one of {@code value > 1 && < 5} does
     */
    record Test(Section left, String operator, List<Section> right, boolean nested) implements ConstraintTree {
        /** The left operand, followed by those on the right. */
        public Stream<Section> operands() {
            return Stream.concat(Stream.of(left), right.stream());
        }
    }

    /** All tests, in the order written. */
    default Stream<Test> tests() {
        if (this instanceof Test test) {
            return Stream.of(test);
        }
        return (this instanceof All all ? all.parts() : ((Any) this).parts())
                .stream().flatMap(ConstraintTree::tests);
    }

    /** The tests that every matching fact passes, which are those outside any alternative. */
    default Stream<Test> required() {
        if (this instanceof All all) {
            return all.parts().stream().flatMap(ConstraintTree::required);
        }
        return this instanceof Test test ? Stream.of(test) : Stream.empty();
    }
}
