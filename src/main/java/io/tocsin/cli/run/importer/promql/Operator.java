package io.tocsin.cli.run.importer.promql;

import java.util.function.DoubleBinaryOperator;

/** The binary operators of PromQL that can be translated. A comparison gives 1 or 0. */
public enum Operator {
    AND("and", 1, null),
    UNLESS("unless", 1, null),
    EQUAL("==", 2, (a, b) -> a == b ? 1 : 0),
    UNEQUAL("!=", 2, (a, b) -> a != b ? 1 : 0),
    ABOVE(">", 2, (a, b) -> a > b ? 1 : 0),
    AT_LEAST(">=", 2, (a, b) -> a >= b ? 1 : 0),
    BELOW("<", 2, (a, b) -> a < b ? 1 : 0),
    AT_MOST("<=", 2, (a, b) -> a <= b ? 1 : 0),
    PLUS("+", 3, (a, b) -> a + b),
    MINUS("-", 3, (a, b) -> a - b),
    TIMES("*", 4, (a, b) -> a * b),
    DIVIDED("/", 4, (a, b) -> a / b),
    /** Only between numbers. */
    POWER("^", 5, Math::pow);

    private final String sign;
    private final int precedence;
    private final DoubleBinaryOperator function;

    Operator(String sign, int precedence, DoubleBinaryOperator function) {
        this.sign = sign;
        this.precedence = precedence;
        this.function = function;
    }

    /** As PromQL writes it; DRL has the same signs for arithmetic and comparisons. */
    public String sign() {
        return sign;
    }

    /** The higher it is, the more tightly the operator binds. */
    public int precedence() {
        return precedence;
    }

    /** Whether it is {@code and} or {@code unless}. */
    public boolean isOfSets() {
        return function == null;
    }

    /** Whether it filters series by their values. */
    public boolean isComparison() {
        return precedence == EQUAL.precedence;
    }

    /** Its result for two numbers; not for an operator {@linkplain #isOfSets of sets}. */
    public double apply(double left, double right) {
        return function.applyAsDouble(left, right);
    }

    /** The comparison that says the same with its sides swapped. */
    public Operator mirrored() {
        return switch (this) {
            case ABOVE -> BELOW;
            case BELOW -> ABOVE;
            case AT_LEAST -> AT_MOST;
            case AT_MOST -> AT_LEAST;
            default -> this;
        };
    }
}
