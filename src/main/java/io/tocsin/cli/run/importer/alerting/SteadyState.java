package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.promql.Expression;
import io.tocsin.cli.run.importer.promql.Expression.Aggregation;
import io.tocsin.cli.run.importer.promql.Expression.Binary;
import io.tocsin.cli.run.importer.promql.Expression.Call;
import io.tocsin.cli.run.importer.promql.Expression.Constant;
import io.tocsin.cli.run.importer.promql.Expression.Matching;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.cli.run.importer.promql.Expression.Side;
import io.tocsin.cli.run.importer.promql.Functions;
import io.tocsin.cli.run.importer.promql.Operator;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;

/**
 * The result of an expression for series that are constant or grow evenly, once all ranges are full. That is enough to choose the
 * numbers of a scenario, and of no use for real series.
 *
 * @param selects whether a selector matches a series
 * @param interval the seconds between two samples
 * @param start the time of the first sample, in seconds since 1970
 * @param seconds how long after it the expression is evaluated
 */
record SteadyState(
        List<Series> series, BiPredicate<Selector, Series> selects, double interval, double start, double seconds) {
    /** A series that begins with a value, and grows by so much a second. */
    record Series(String metric, Map<String, String> labels, double first, double growth) {}

    private record Sample(Map<String, String> labels, double value) {
        Sample with(DoubleUnaryOperator change) {
            return new Sample(labels, change.applyAsDouble(value));
        }
    }

    /** Whether an expression that has a translation gives any series. */
    boolean fires(Expression expression) {
        return !samples(expression).isEmpty();
    }

    private List<Sample> samples(Expression expression) {
        return switch (expression) {
            case Constant(double value) -> List.of(new Sample(Map.of(), value));
            case Selector selector -> selected(selector, "");
            case Call call -> call(call);
            case Aggregation aggregation -> aggregated(aggregation);
            case Binary binary -> binary(binary);
        };
    }

    private List<Sample> selected(Selector selector, String function) {
        double range = selector.range() == null ? 0 : selector.range().toSeconds();
        return series.stream()
                .filter(one -> selects.test(selector, one))
                .map(one -> {
                    double value = one.first + one.growth * seconds;
                    double mean = value - one.growth * range / 2;
                    return new Sample(
                            one.labels,
                            switch (function) {
                                case "rate", "irate" -> one.growth;
                                case "increase" -> one.growth * range;
                                case "changes" -> one.growth == 0 ? 0 : range / interval;
                                case "count_over_time" -> range / interval;
                                case "sum_over_time" -> mean * range / interval;
                                case "avg_over_time" -> mean;
                                case "min_over_time" -> value - one.growth * range;
                                default -> value;
                            });
                })
                .toList();
    }

    private List<Sample> call(Call call) {
        if (call.isScalar()) {
            return samples(new Constant(start + seconds));
        }
        Expression first = call.arguments().getFirst();
        if (call.function().equals("absent")) {
            return fires(first) ? List.of() : samples(new Constant(1));
        }
        Functions.OfValue function = Functions.OF_VALUES.get(call.function());
        if (function == null) {
            return selected((Selector) first, call.function());
        }
        double second = function.arguments() == 1
                ? 0
                : samples(call.arguments().getLast()).getFirst().value;
        return samples(first).stream()
                .map(sample -> sample.with(value -> function.function().applyAsDouble(value, second)))
                .toList();
    }

    private List<Sample> aggregated(Aggregation aggregation) {
        Map<Map<String, String>, DoubleSummaryStatistics> groups = samples(aggregation.of()).stream()
                .collect(Collectors.groupingBy(
                        sample -> aggregation.grouping().of(sample.labels),
                        Collectors.summarizingDouble(Sample::value)));
        List<Sample> results = new ArrayList<>();
        groups.forEach((labels, all) -> results.add(new Sample(
                labels,
                switch (aggregation.function()) {
                    case "sum" -> all.getSum();
                    case "count" -> all.getCount();
                    case "avg" -> all.getAverage();
                    case "min" -> all.getMin();
                    default -> all.getMax();
                })));
        return results;
    }

    private List<Sample> binary(Binary binary) {
        Operator operator = binary.operator();
        Matching matching = binary.matching();
        boolean withScalar = binary.left().isScalar() || binary.right().isScalar();
        Map<Map<String, String>, List<Sample>> partners = samples(binary.right()).stream()
                .collect(Collectors.groupingBy(
                        right -> withScalar ? Map.of() : matching.on().of(right.labels)));
        List<Sample> results = new ArrayList<>();
        for (Sample left : samples(binary.left())) {
            List<Sample> rights =
                    partners.getOrDefault(withScalar ? Map.of() : matching.on().of(left.labels), List.of());
            if (operator.isOfSets()) {
                results.addAll(rights.isEmpty() == (operator == Operator.UNLESS) ? List.of(left) : List.of());
                continue;
            }
            for (Sample right : rights) {
                double value = operator.apply(left.value, right.value);
                if (!operator.isComparison() || value == 1) {
                    Map<String, String> labels =
                            binary.left().isScalar() ? right.labels : labels(matching, left, right);
                    results.add(new Sample(labels, operator.isComparison() ? left.value : value));
                }
            }
        }
        return results;
    }

    private static Map<String, String> labels(Matching matching, Sample left, Sample right) {
        if (matching.many() == Side.NEITHER) {
            return matching.on().of(left.labels);
        }
        Map<String, String> labels = new HashMap<>((matching.many() == Side.LEFT ? left : right).labels);
        Map<String, String> other = (matching.many() == Side.LEFT ? right : left).labels;
        matching.copied().forEach(name -> labels.compute(name, (_, _) -> other.get(name)));
        return labels;
    }
}
