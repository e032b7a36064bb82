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
import io.tocsin.cli.run.importer.promql.Grouping;
import io.tocsin.cli.run.importer.promql.Operator;
import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates one expression into patterns. A selector becomes a pattern, an operator joins patterns, and a comparison is a constraint. */
final class ExpressionTranslator {
    private static final int MOST_PATTERNS = 12;

    /** The field of a total of the present for each aggregation. */
    private static final Map<String, String> TOTALS =
            Map.of("sum", "sum", "count", "series", "avg", "mean", "min", "minimum", "max", "maximum");

    private final MetricNeeds needs;
    private final boolean nodeFollowsInstance;

    /** Whether its readings must be fresh, so that an old one neither joins a new one nor keeps an alert from firing. */
    private final boolean freshOnly;

    private int patterns;

    /**
     * @param needs is told in which form each metric is read
     * @param nodeFollowsInstance whether all series with one {@code instance} have one node
     */
    private ExpressionTranslator(Expression whole, MetricNeeds needs, boolean nodeFollowsInstance) {
        this.needs = needs;
        this.nodeFollowsInstance = nodeFollowsInstance;
        this.freshOnly = whole.all(Selector.class).size() > 1
                || !whole.all(Aggregation.class).isEmpty()
                || absentOf(whole) != null;
    }

    /** The result of an expression; for {@code absent}, the series that are missed. */
    static SeriesMatch translate(Expression whole, MetricNeeds needs, boolean nodeFollowsInstance) {
        Selector missed = absentOf(whole);
        SeriesMatch match =
                new ExpressionTranslator(whole, needs, nodeFollowsInstance).vector(missed == null ? whole : missed);
        if (missed != null) {
            match.series().negate();
        }
        return match;
    }

    /** The labels of the result of {@code absent}: those for which its selector has one matcher, and that with {@code =}. */
    static Map<String, String> labelsOfAbsent(Selector missed) {
        Map<String, String> labels = new TreeMap<>();
        missed.matchers()
                .forEach(matcher -> labels.merge(
                        matcher.name(), matcher.isEqual() && !matcher.isRegex() ? matcher.value() : "", (_, _) -> ""));
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    /** The selector of {@code absent(x)}, also with {@code == 1} or the like after it; null for any other expression. */
    static Selector absentOf(Expression whole) {
        if (whole instanceof Binary(Operator operator, Expression left, Constant(double limit), var _)
                && operator.isComparison()
                && operator.apply(1, limit) == 1) {
            return absentOf(left);
        }
        return whole instanceof Call(String function, List<Expression> arguments)
                        && function.equals("absent")
                        && arguments.size() == 1
                        && arguments.getFirst() instanceof Selector selector
                ? selector
                : null;
    }

    private SeriesMatch vector(Expression expression) {
        return switch (expression) {
            case Selector selector
            when selector.range() == null ->
                selector.metric().equals(MetricNeeds.UP) ? up(selector) : metric(selector, needs.gauge(selector));
            case Call call -> call(call);
            case Aggregation aggregation -> aggregation(aggregation);
            case Binary binary
            when !binary.isScalar() ->
                binary.left().isScalar() || binary.right().isScalar() ? withScalar(binary) : joined(binary);
            default -> throw new Untranslatable("it has a number or a range where series are needed");
        };
    }

    private FactPattern pattern(String type) {
        if (patterns == MOST_PATTERNS) {
            throw new Untranslatable("it joins more than " + MOST_PATTERNS + " selectors");
        }
        return new FactPattern("$" + (char) ('a' + patterns++), type);
    }

    private SeriesMatch metric(Selector selector, String name) {
        FactPattern pattern = pattern("Metric");
        pattern.select(equal("name", name));
        return reading(pattern, selector, pattern.field("value"));
    }

    private SeriesMatch up(Selector selector) {
        FactPattern pattern = pattern("HealthCheck");
        pattern.select(Term.of("up(this) >= 0"));
        return reading(pattern, selector, Term.call("up(%s)", pattern.self()));
    }

    private SeriesMatch reading(FactPattern pattern, Selector selector, Term value) {
        SeriesMatch vector = SeriesMatch.of(pattern, Grouping.ALL, value);
        if (freshOnly) {
            pattern.select(Term.of("fresh"));
        }
        selector.matchers().forEach(matcher -> select(vector, matcher));
        return vector;
    }

    private static void select(SeriesMatch vector, LabelMatcher matcher) {
        Term label = vector.label(matcher.name());
        Term value = Term.quoted(matcher.value());
        vector.series()
                .select(
                        matcher.isRegex()
                                ? Term.call((matcher.isEqual() ? "" : "!") + "matchesRe2(%s, %s)", label, value)
                                : label.with(matcher.isEqual() ? Operator.EQUAL : Operator.UNEQUAL, value));
    }

    private static Term equal(String field, String text) {
        return Term.of(field).with(Operator.EQUAL, Term.quoted(text));
    }

    private SeriesMatch call(Call call) {
        Functions.OfValue function = Functions.OF_VALUES.get(call.function());
        List<Expression> arguments = call.arguments();
        if (function != null && arguments.size() == function.arguments()) {
            SeriesMatch of = vector(arguments.getFirst());
            Term value = of.value().decimal();
            return of.with(
                    arguments.size() == 1
                            ? Term.call(function.drl(), value)
                            : Term.call(
                                    function.drl(),
                                    value,
                                    scalar(arguments.getLast(), of).decimal()));
        }
        Selector range = rangeOf(call);
        if (call.function().equals("irate")) {
            return metric(range, needs.counter(range));
        }
        FactPattern pattern = statistics("Window", call.function(), range);
        SeriesMatch vector =
                SeriesMatch.of(pattern, Grouping.ALL, pattern.field(Functions.OF_RANGES.get(call.function())));
        range.matchers().stream().filter(matcher -> !fitsWhere(matcher)).forEach(matcher -> select(vector, matcher));
        return vector;
    }

    private static Selector rangeOf(Call call) {
        if ((Functions.OF_RANGES.containsKey(call.function()) || call.function().equals("irate"))
                && call.arguments().size() == 1
                && call.arguments().getFirst() instanceof Selector selector
                && selector.range() != null) {
            return selector;
        }
        throw new Untranslatable("it uses " + call.function() + " in another way than Tocsin can");
    }

    /** A window or a total of a selector; the function is empty for the present. */
    private FactPattern statistics(String type, String function, Selector selector) {
        FactPattern pattern = pattern(type);
        pattern.select(equal("metric", isOfCounter(function) ? needs.any(selector) : needs.gauge(selector)));
        String where = selector.matchers().stream()
                .filter(ExpressionTranslator::fitsWhere)
                .map(RuleText::matcher)
                .collect(Collectors.joining(", "));
        if (!where.isEmpty()) {
            pattern.select(equal("where", where));
        }
        Duration range = selector.range();
        if (range != null) {
            if (range.compareTo(Duration.ofMinutes(1)) < 0 || range.compareTo(Duration.ofDays(30)) > 0) {
                throw new Untranslatable("its range is " + Text.duration(range) + ", and a window has from 1m to 30d");
            }
            pattern.select(equal("over", Text.duration(range)));
        }
        return pattern;
    }

    private static boolean isOfCounter(String function) {
        return function.equals("rate") || function.equals("increase");
    }

    private static boolean fitsWhere(LabelMatcher matcher) {
        return !SeriesMatch.MOVED.contains(matcher.name());
    }

    private SeriesMatch aggregation(Aggregation aggregation) {
        Grouping grouping = keepingNodes(aggregation.grouping());
        String function = aggregation.function();
        // a counter is counted by its rates, if the default rules read it as one
        if (function.equals("count")
                && aggregation.of() instanceof Selector counted
                && counted.range() == null
                && needs.isCounterByDefault(counted.metric())) {
            return grouped(metric(counted, needs.counter(counted)), function, grouping);
        }
        if (aggregation.of() instanceof Selector selector
                && selector.range() == null
                && fitsTotal(selector, grouping)) {
            return total(statistics("Total", "", selector), grouping, TOTALS.get(function));
        }
        if (function.equals("sum")
                && aggregation.of() instanceof Call call
                && isOfCounter(call.function())
                && fitsTotal(rangeOf(call), grouping)) {
            return total(statistics("Total", call.function(), rangeOf(call)), grouping, call.function());
        }
        return grouped(vector(aggregation.of()), function, grouping);
    }

    /** Only {@code by} and {@code on} can put series of several nodes together. */
    private static Grouping keepingNodes(Grouping grouping) {
        if (!grouping.only() && grouping.names().stream().anyMatch(SeriesMatch.MOVED::contains)) {
            throw new Untranslatable("it has instance, node or cluster after without or ignoring");
        }
        return grouping;
    }

    private boolean fitsTotal(Selector selector, Grouping grouping) {
        return grouping.only()
                && !selector.metric().equals(MetricNeeds.UP)
                && selector.matchers().stream().allMatch(ExpressionTranslator::fitsWhere)
                && grouping.names().stream()
                        .allMatch(name ->
                                name.equals("instance") ? nodeFollowsInstance : !SeriesMatch.MOVED.contains(name));
    }

    private static SeriesMatch total(FactPattern pattern, Grouping grouping, String field) {
        if (!grouping.names().isEmpty()) {
            // an instance that only repeats its node is no label
            pattern.select(
                    equal("by", String.join(", ", grouping.names()) + (grouping.keeps("instance") ? ", node" : "")));
        }
        return SeriesMatch.of(pattern, grouping, pattern.field(field));
    }

    private static SeriesMatch grouped(SeriesMatch of, String function, Grouping grouping) {
        if (of.patterns().size() > 1 || of.series().isGrouped()) {
            throw new Untranslatable("it takes the " + function + " of a join or of another aggregation");
        }
        Grouping labels = of.kept().and(grouping);
        Term result = of.series().group(of.group(labels), function.equals("avg") ? "average" : function, of.value());
        return SeriesMatch.of(of.series(), labels, result);
    }

    private SeriesMatch withScalar(Binary binary) {
        boolean first = binary.left().isScalar();
        SeriesMatch vector = vector(first ? binary.right() : binary.left());
        Term scalar = scalar(first ? binary.left() : binary.right(), vector);
        Term result = first
                ? scalar.with(binary.operator(), vector.value())
                : vector.value().with(binary.operator(), scalar);
        if (!binary.operator().isComparison()) {
            return vector.with(result);
        }
        vector.require(result);
        return vector;
    }

    /** @param beside the vector whose readings tell the time */
    private static Term scalar(Expression expression, SeriesMatch beside) {
        return switch (expression) {
            case Constant(double value) -> Term.number(value);
            case Binary binary
            when binary.isScalar() ->
                scalar(binary.left(), beside).with(binary.operator(), scalar(binary.right(), beside));
            case Call call
            when call.isScalar() && beside.series().is("Metric") ->
                Term.call("timeOf(%s)", beside.series().self());
            default ->
                throw new Untranslatable(
                        expression.isScalar()
                                ? "it uses time() with a window or an aggregation"
                                : "it has series where a number is needed");
        };
    }

    private SeriesMatch joined(Binary binary) {
        SeriesMatch left = vector(binary.left());
        SeriesMatch right = vector(binary.right());
        Operator operator = binary.operator();
        Matching matching = binary.matching();
        join(left, right, keepingNodes(matching.on()));
        if (operator == Operator.UNLESS) {
            if (right.patterns().size() > 1 || right.series().isGrouped()) {
                throw new Untranslatable("it has a join or an aggregation after unless");
            }
            right.series().negate();
        }
        SeriesMatch many = matching.many() == Side.RIGHT ? right : left;
        Map<String, Term> copied = new TreeMap<>(many.copied());
        Grouping kept = many.kept();
        if (matching.many() == Side.NEITHER && !operator.isOfSets()) {
            kept = kept.and(matching.on());
            copied.keySet().removeIf(name -> !matching.on().keeps(name));
        }
        matching.copied().forEach(name -> copied.put(name, (many == left ? right : left).label(name)));
        List<FactPattern> both = Stream.concat(left.patterns().stream(), right.patterns().stream())
                .toList();
        SeriesMatch result = new SeriesMatch(both, many.series(), many.own(), kept, copied, left.value());
        if (operator.isComparison()) {
            result.require(left.value().with(operator, right.value()));
        }
        return operator.isOfSets() || operator.isComparison()
                ? result
                : result.with(left.value().with(operator, right.value()));
    }

    /** Has the series on the right find those on the left. The node comes first where it can, as the engine has an index for fields. */
    private void join(SeriesMatch left, SeriesMatch right, Grouping on) {
        Grouping ofLeft = left.kept().and(on);
        Grouping ofRight = right.kept().and(on);
        if (ofLeft.only() != ofRight.only()) {
            throw new Untranslatable("it matches an aggregation with other series, without on");
        }
        if (right.copied().keySet().stream().anyMatch(on::keeps)
                || !on.only() && left.copied().keySet().stream().anyMatch(on::keeps)) {
            throw new Untranslatable("it matches series by a label that group_left or group_right has copied");
        }
        FactPattern pattern = right.series();
        if (pattern.is("Total")
                && left.series().is("Total")
                && left.copied().isEmpty()
                && Stream.of(left.own(), right.own(), ofRight).allMatch(ofLeft::equals)) {
            pattern.select(
                    pattern.field("group").with(Operator.EQUAL, left.series().field("group")));
            return;
        }
        boolean byInstance = ofLeft.keeps("instance")
                && ofRight.keeps("instance")
                && !left.copied().containsKey("instance");
        if (!ofLeft.only()
                || byInstance && nodeFollowsInstance && !left.series().isGrouped()) {
            pattern.select(
                    pattern.field("node").with(Operator.EQUAL, left.series().field("node")));
        }
        if (ofLeft.only()) {
            TreeSet<String> names = new TreeSet<>(ofLeft.names());
            names.addAll(ofRight.names());
            left.copied().keySet().stream().filter(on::keeps).forEach(names::add);
            names.forEach(name -> pattern.select(right.label(name).with(Operator.EQUAL, left.label(name))));
        } else if (ofLeft.names().isEmpty()
                && ofRight.names().isEmpty()
                && !left.series().isGrouped()) {
            pattern.select(Term.call(
                    "sameLabels(%s, %s)", pattern.field("labels"), left.series().field("labels")));
        } else {
            pattern.select(right.group(ofRight).with(Operator.EQUAL, left.group(ofLeft)));
        }
    }
}
