package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.output.YamlText;
import io.tocsin.cli.run.importer.promql.Operator;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.function.Function;

/**
 * An expression in DRL. Its text depends on where it stands: a field is {@code value} in its own pattern, and {@code $a.value()} elsewhere.
 *
 * @param text gives it for the pattern that it stands in, or for null outside all patterns
 * @param precedence that of its last operator, as in {@link Operator}
 * @param whole whether Java takes it for an integer
 */
record Term(Function<FactPattern, String> text, int precedence, boolean whole) {
    private static final int TIGHTEST = 9;

    static Term of(String text) {
        return new Term(_ -> text, TIGHTEST, false);
    }

    static Term quoted(String text) {
        return of(YamlText.quoted(text));
    }

    static Term number(double value) {
        boolean whole = value == Math.rint(value) && Math.abs(value) < 1e6;
        String text = whole || value != Math.rint(value) ? plain(value) : plain(value) + ".0";
        return new Term(_ -> text, value < 0 ? Operator.MINUS.precedence() : TIGHTEST, whole);
    }

    /** A number without an exponent. */
    static String plain(double value) {
        return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }

    /** A text with a {@code %s} for each argument, which binds as tightly as a call. */
    static Term call(String format, Term... arguments) {
        return new Term(
                here -> format.formatted(
                        Arrays.stream(arguments).map(one -> one.in(here)).toArray()),
                TIGHTEST,
                false);
    }

    String in(FactPattern here) {
        return text.apply(here);
    }

    Term with(Operator operator, Term right) {
        // the check of rules takes a plain division by a figure for an oversight
        if (operator == Operator.DIVIDED && right.in(null).contains("$")) {
            return call("divide(%s, %s)", this, right);
        }
        // integers would be rounded in a division, and could overflow in a product
        Term left = whole && right.whole && !operator.isComparison() ? decimal() : this;
        int own = operator.precedence();
        return new Term(here -> left.in(here, own) + " " + operator.sign() + " " + right.in(here, own + 1), own, false);
    }

    /** The same as a {@code double}. */
    Term decimal() {
        if (!whole) {
            return this;
        }
        boolean literal = !in(null).startsWith("$");
        return literal
                ? new Term(here -> in(here) + ".0", precedence, false)
                : new Term(here -> "1.0 * " + in(here), Operator.TIMES.precedence(), false);
    }

    private String in(FactPattern here, int least) {
        return precedence < least ? "(" + in(here) + ")" : in(here);
    }
}
