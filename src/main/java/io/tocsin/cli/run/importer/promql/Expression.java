package io.tocsin.cli.run.importer.promql;

import io.tocsin.labels.LabelMatcher;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The syntax tree of an expression. Arithmetic on numbers is done already, and a number that is compared stands on the right. */
public sealed interface Expression {
    /** A finite number. */
    record Constant(double value) implements Expression {}

    /**
     * The series of a metric.
     *
     * @param range the period in brackets; null for the newest samples
     */
    record Selector(String metric, List<LabelMatcher> matchers, Duration range) implements Expression {}

    /** A function other than an aggregation. */
    record Call(String function, List<Expression> arguments) implements Expression {}

    /** {@code sum}, {@code count}, {@code avg}, {@code min} or {@code max}. */
    record Aggregation(String function, Grouping grouping, Expression of) implements Expression {}

    /** An operator between two expressions. */
    record Binary(Operator operator, Expression left, Expression right, Matching matching) implements Expression {}

    /**
     * How the series of two vectors find each other.
     *
     * @param on the labels that must be equal
     * @param many the side on which several series may have one partner
     * @param copied the labels that the result takes from the other side
     */
    record Matching(Grouping on, Side many, List<String> copied) {
        /** One series on each side, with the same labels. */
        public static final Matching PLAIN = new Matching(Grouping.ALL, Side.NEITHER, List.of());
    }

    /** The side that {@code group_left} or {@code group_right} names. */
    enum Side {
        NEITHER,
        LEFT,
        RIGHT
    }

    /** Whether it is a number, as opposed to a vector of series. */
    default boolean isScalar() {
        return switch (this) {
            case Constant _ -> true;
            case Call call -> call.function().equals("time");
            case Binary binary -> binary.left().isScalar() && binary.right().isScalar();
            case Selector _, Aggregation _ -> false;
        };
    }

    /** Itself and all expressions inside it, from left to right. */
    default Stream<Expression> all() {
        Stream<Expression> parts = switch (this) {
            case Constant _, Selector _ -> Stream.empty();
            case Call call -> call.arguments().stream();
            case Aggregation aggregation -> Stream.of(aggregation.of());
            case Binary binary -> Stream.of(binary.left(), binary.right());
        };
        return Stream.concat(Stream.of(this), parts.flatMap(Expression::all));
    }

    /** Those of {@link #all} that have a type. */
    default <T extends Expression> List<T> all(Class<T> type) {
        return all().filter(type::isInstance).map(type::cast).toList();
    }

    /** The same with other expressions in the places of those that stand directly inside it. */
    default Expression withParts(UnaryOperator<Expression> change) {
        return switch (this) {
            case Constant _, Selector _ -> this;
            case Call(String function, List<Expression> arguments) ->
                new Call(function, arguments.stream().map(change).toList());
            case Aggregation(String function, Grouping grouping, Expression of) ->
                new Aggregation(function, grouping, change.apply(of));
            case Binary(Operator operator, Expression left, Expression right, Matching matching) ->
                new Binary(operator, change.apply(left), change.apply(right), matching);
        };
    }
}
