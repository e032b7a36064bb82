package io.tocsin.cli.run.importer.promql;

import java.util.Map;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;

/** The functions of PromQL that can be translated. */
public final class Functions {
    /** Those that sum up a range, each with the field of a window that has its result. */
    public static final Map<String, String> OF_RANGES = Map.of(
            "rate", "rate",
            "increase", "increase",
            "changes", "changes",
            "avg_over_time", "mean",
            "min_over_time", "minimum",
            "max_over_time", "maximum",
            "sum_over_time", "sum",
            "count_over_time", "count",
            "last_over_time", "value");

    /** Those that change each value. */
    public static final Map<String, OfValue> OF_VALUES = Map.of(
            "abs", new OfValue("Math.abs(%s)", 1, (value, _) -> Math.abs(value)),
            "ceil", new OfValue("Math.ceil(%s)", 1, (value, _) -> Math.ceil(value)),
            "floor", new OfValue("Math.floor(%s)", 1, (value, _) -> Math.floor(value)),
            "round", new OfValue("Math.floor(%s + 0.5)", 1, (value, _) -> Math.floor(value + 0.5)),
            "clamp_min", new OfValue("Math.max(%s, %s)", 2, Math::max),
            "clamp_max", new OfValue("Math.min(%s, %s)", 2, Math::min));

    private static final Set<String> OTHERS = Set.of("irate", "absent", "time");

    /**
     * A function of one value.
     *
     * @param drl its call in a rule, with {@code %s} for each argument
     * @param arguments 1, or 2 if it takes a number too
     */
    public record OfValue(String drl, int arguments, DoubleBinaryOperator function) {}

    private Functions() {}

    static boolean isKnown(String name) {
        return OF_RANGES.containsKey(name) || OF_VALUES.containsKey(name) || OTHERS.contains(name);
    }
}
