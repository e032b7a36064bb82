package io.tocsin.monitor.plain;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An aggregate function with its argument, computed from all values at once and in exact decimal arithmetic.
 *
 * @param known the results so far by their values, as exact arithmetic on 1e308 is slow
 */
record Aggregation(String function, Term<Double> argument, Map<List<Double>, Object> known) {
    static final List<String> FUNCTIONS = List.of(
            "sum",
            "sum",
            "count",
            "average",
            "min",
            "max",
            "variance",
            "standardDeviation",
            "collectList",
            "collectSet");

    /** Enough for every number halfway between two doubles, which has up to 768 digits. */
    private static final MathContext DIGITS = new MathContext(800);

    Aggregation(String function, Term<Double> argument) {
        this(function, argument, new HashMap<>());
    }

    String drl() {
        return function + "(" + argument.drl() + ")";
    }

    boolean isCollection() {
        return function.startsWith("collect");
    }

    Object of(List<Map<String, Object>> rows) {
        return known.computeIfAbsent(rows.stream().map(argument::of).toList(), this::ofValues);
    }

    private Object ofValues(List<Double> all) {
        List<Double> values = all.stream()
                .filter(Objects::nonNull)
                .filter(one -> !one.isNaN())
                .toList();
        return switch (function) {
            case "count" -> (long) all.size();
            case "collectList" -> all;
            case "collectSet" -> new HashSet<>(all);
            case "min" -> values.stream().reduce(Math::min).orElse(null);
            case "max" -> values.stream().reduce(Math::max).orElse(null);
            case "sum" -> sum(values, 1);
            case "average" -> values.isEmpty() ? null : sum(values, values.size());
            case "variance" -> variance(values);
            default -> Math.sqrt(variance(values));
        };
    }

    private static Double sum(List<Double> values, int divisor) {
        double infinite = values.stream().filter(one -> one.isInfinite()).reduce(0.0, Double::sum);
        if (infinite != 0) {
            return infinite;
        }
        BigDecimal sum = exactSum(values);
        return (divisor == 1 ? sum : sum.divide(BigDecimal.valueOf(divisor), DIGITS)).doubleValue();
    }

    private static BigDecimal exactSum(List<Double> values) {
        return values.stream().map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static double variance(List<Double> values) {
        if (values.isEmpty() || values.stream().anyMatch(one -> one.isInfinite())) {
            return Double.NaN;
        }
        BigDecimal count = BigDecimal.valueOf(values.size());
        BigDecimal sum = exactSum(values);
        // the distances from the mean are multiplied by the count, so that the only division is the last step
        return values.stream()
                .map(one -> new BigDecimal(one).multiply(count).subtract(sum).pow(2))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .divide(count.pow(3), DIGITS)
                .doubleValue();
    }
}
