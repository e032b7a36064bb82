package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.parse.ConstraintTree;
import io.tocsin.evaluate.parse.EventPattern;
import io.tocsin.evaluate.parse.EventSpec;
import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactPattern.Role;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowPattern;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.rules.InputSelector.Operator;
import io.tocsin.evaluate.tables.ExpectedMetric;
import io.tocsin.evaluate.tables.LimitDirection;
import io.tocsin.evaluate.tables.LimitRow;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Trend;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads from the text of rules which series they ask for. A constraint that it does not understand is left out, so an input may
 * stand for more series than its rule can match, and never for fewer.
 */
public final class RuleInputs {
    /** A pattern with more alternatives is read without the constraints that would add them. */
    private static final int MOST_ALTERNATIVES = 64;

    private static final String TEXT = "\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'";
    private static final Pattern VALUE = Pattern.compile(TEXT + "|(?:ResourceType|Percentile)\\.\\w++");

    /** An operand that is a label or a field. */
    private static final Pattern FIELD =
            Pattern.compile("(?:this\\.)?labels(?:\\(\\))?\\s*(?:\\[|\\.get\\()\\s*(?<label>" + TEXT
                    + ")\\s*[])]|label\\(\\s*this\\s*,\\s*(?<helper>" + TEXT
                    + ")\\s*\\)|(?:this\\.)?(?<field>\\w++)(?:\\(\\))?");

    /** An operand that compares by a method, such as {@code name.startsWith("a")}. */
    private static final Pattern METHOD =
            Pattern.compile("(.+?) ?\\.(equals|matches|contains|startsWith|endsWith)\\( ?(.+?) ?\\)");

    /** In such a group, a rule can match without a pattern that stands in an {@code exists}. */
    private static final Pattern GROUP = Pattern.compile("\\b(?:or|forall)\\b|\\bnot\\s*\\(|\\)\\s*\\|\\|\\s*[A-Z]");

    private static final Map<String, Operator> OPERATORS = Map.of(
            "==",
            Operator.EQUALS,
            "in",
            Operator.EQUALS,
            "equals",
            Operator.EQUALS,
            "matches",
            Operator.MATCHES,
            "contains",
            Operator.CONTAINS,
            "startsWith",
            Operator.STARTS_WITH,
            "str[startsWith]",
            Operator.STARTS_WITH,
            "endsWith",
            Operator.ENDS_WITH,
            "str[endsWith]",
            Operator.ENDS_WITH);

    /** One alternative without a condition. */
    private static final List<List<Condition>> ANY = List.of(List.of());

    /** A selector, and how it is written. */
    private record Condition(String text, InputSelector selector) {}

    private RuleInputs() {}

    /**
     * The inputs of all rules that have some, by the name of the rule. Rules on alerts alone, such as routes, have none.
     *
     * @param texts DRL and tables by file name
     */
    public static Map<String, List<RuleInput>> of(Map<String, String> texts) {
        return of(new RuleFiles(texts));
    }

    static Map<String, List<RuleInput>> of(RuleFiles files) {
        return of(files, any -> true);
    }

    /** The inputs of the rules of some names, and of all rows. */
    public static Map<String, List<RuleInput>> of(RuleFiles files, Predicate<String> wanted) {
        Map<String, List<RuleInput>> inputs = new HashMap<>();
        files.summaries().stream()
                .filter(rule -> wanted.test(rule.info().ref().name()))
                .forEach(rule -> inputs.put(rule.info().ref().name(), of(rule, files.graph()::leadingTo)));
        files.limits().stream()
                .flatMap(group -> group.rows().stream())
                .forEach(row -> inputs.put(row.rule().name(), List.of(of(row))));
        inputs.values().removeIf(List::isEmpty);
        return inputs;
    }

    private static RuleInput of(LimitRow row) {
        boolean absence = row.direction() == LimitDirection.ABSENT;
        boolean checks = (absence || row.window() != null) && row.metric().equals(Statistics.HEALTH_CHECK);
        List<String> plain = absence ? ExpectedMetric.readingNames(row.metric()) : List.of(row.metric());
        List<InputSelector> selectors = selectors(
                row.window() == null ? plain : row.needs().readingNames(),
                checks,
                row.labels().matchers());
        String node = row.node().text();
        if (!node.equals("*")) {
            selectors.add(new InputSelector(
                    "node", null, row.node().exact() ? Operator.EQUALS : Operator.FITS, List.of(node)));
        }
        String text = row.metric()
                + (node.equals("*") ? "" : " of " + node)
                + (row.labels().text().isEmpty() ? "" : " with " + row.labels().text());
        return new RuleInput(text, checks ? HealthCheck.class : Reading.class, selectors, false, false, 0);
    }

    /** The series that may lead to a declared fact, as the alternatives of the pattern that matches it. */
    private static Stream<RuleInput> behind(PatternSummary fact, List<RuleSummary> leadingToIt) {
        List<List<RuleInput>> byRule = new ArrayList<>();
        boolean needsSeries = true;
        for (RuleSummary rule : leadingToIt) {
            List<RuleInput> own = of(rule, any -> List.of());
            byRule.add(own);
            needsSeries &= own.stream().anyMatch(input -> input.pattern() >= 0)
                    || rule.patterns().stream().anyMatch(one -> one.role() == Role.EACH && one.declared());
        }
        int place = needsSeries ? fact.position() : -1;
        return byRule.stream()
                .flatMap(List::stream)
                .map(input -> new RuleInput(
                        input.text(),
                        input.type(),
                        input.selectors(),
                        input.trend(),
                        input.negated() || fact.role() == Role.NOT,
                        input.pattern() < 0 ? -1 : place,
                        input.summed()));
    }

    private static List<RuleInput> of(RuleSummary rule, Function<String, List<RuleSummary>> leadingTo) {
        Map<String, RuleInput> distinct = new LinkedHashMap<>();
        for (PatternSummary pattern : rule.patterns()) {
            Stream.concat(pattern.inputs(), behind(pattern, leadingTo.apply(pattern.type())))
                    .forEach(input -> distinct.merge(input.text(), input, RuleInput::and));
        }
        return List.copyOf(distinct.values());
    }

    /** The {@link RuleInput#pattern} of the pattern with an index. */
    static int position(RuleOutline rule, int index) {
        Role role = rule.patterns().get(index).role();
        boolean needed = role == Role.EACH
                || role == Role.EXISTS
                        && !GROUP.matcher(rule.text().code())
                                .region(rule.when(), rule.then())
                                .find();
        return needed ? index : -1;
    }

    /** The alternatives of one pattern, with the {@code position} as their {@link RuleInput#pattern}. */
    static Stream<RuleInput> of(RuleOutline rule, FactPattern pattern, int position) {
        Class<?> fact = pattern.type();
        // rules derive the health of a cluster, also if none is received
        boolean reading = fact != null && Reading.class.isAssignableFrom(fact) && fact != ClusterHealth.class;
        if (WindowPattern.is(pattern)) {
            WindowPattern named = new WindowPattern(pattern, rule.text());
            return named.problems().isEmpty()
                    ? Stream.of(of(named.needs(rule.patterns()), pattern, position))
                    : Stream.empty();
        }
        if (EventPattern.is(pattern)) {
            EventPattern named = new EventPattern(pattern, rule.text());
            return named.problems().isEmpty() ? of(named.spec(), pattern, position) : Stream.empty();
        }
        if (!reading && fact != Trend.class && fact != Source.class) {
            return Stream.empty();
        }
        List<List<Condition>> alternatives = ANY;
        for (FactPattern.Constraint constraint : pattern.constraints()) {
            alternatives =
                    both(alternatives, constraint.positional() ? ANY : alternatives(rule, constraint.tree(), fact));
        }
        return alternatives.stream()
                .filter(conditions -> fact != Source.class || !conditions.isEmpty())
                .map(conditions -> new RuleInput(
                        conditions.stream()
                                .map(Condition::text)
                                .collect(Collectors.joining(", ", pattern.name() + "(", ")")),
                        reading
                                ? fact
                                : fact == Source.class && asksForCheck(conditions) ? HealthCheck.class : Reading.class,
                        conditions.stream().map(Condition::selector).toList(),
                        fact == Trend.class,
                        pattern.role() == Role.NOT,
                        position));
    }

    /** The series of a window or total: those of its metric, with the labels that it asks for by name. */
    private static RuleInput of(WindowNeeds needs, FactPattern pattern, int position) {
        WindowSpec spec = needs.spec();
        boolean checks = spec.metric().equals(Statistics.HEALTH_CHECK);
        List<InputSelector> selectors = selectors(needs.readingNames(), checks, spec.matchers());
        String where = spec.where().isEmpty() ? "" : ", where == \"" + spec.where() + "\"";
        return new RuleInput(
                pattern.name() + "(metric == \"" + spec.metric() + "\"" + where + ")",
                checks ? HealthCheck.class : Reading.class,
                selectors,
                false,
                pattern.role() == Role.NOT,
                position,
                spec.total() && !staysInOneCluster(spec));
    }

    /** The series of an event. The rule also matches without the end that it waits for. */
    private static Stream<RuleInput> of(EventSpec spec, FactPattern pattern, int position) {
        return spec.metrics().stream().map(metric -> {
            boolean isEnd = metric.equals(spec.until());
            return new RuleInput(
                    pattern.name() + (isEnd ? "(until" : "(metric") + " == \"" + metric + "\")",
                    Reading.class,
                    selectors(EventSpec.readingNames(metric), false, List.of()),
                    false,
                    isEnd || pattern.role() == Role.NOT,
                    isEnd ? -1 : position);
        });
    }

    private static boolean staysInOneCluster(WindowSpec total) {
        Stream<String> fixed = total.matchers().stream()
                .filter(one -> one.isEqual() && !one.isRegex())
                .map(LabelMatcher::name);
        return Stream.concat(total.groupLabels().stream(), fixed)
                .anyMatch(Set.of("cluster", "node", "instance")::contains);
    }

    private static List<InputSelector> selectors(List<String> metrics, boolean checks, List<LabelMatcher> matchers) {
        List<InputSelector> selectors = new ArrayList<>();
        if (!checks) {
            selectors.add(new InputSelector("metric", null, Operator.EQUALS, metrics));
        }
        for (LabelMatcher matcher : matchers) {
            if (matcher.isRegex() || !matcher.isEqual() || matcher.value().isEmpty()) {
                continue;
            }
            if (checks && matcher.name().equals("check")) {
                selectors.add(InputSelector.equalTo("checkName", matcher.value()));
            } else if (!Set.of("node", "cluster", "check", "operation").contains(matcher.name())) {
                selectors.add(new InputSelector(
                        InputSelector.LABELS, matcher.name(), Operator.EQUALS, List.of(matcher.value())));
            }
        }
        return selectors;
    }

    private static boolean asksForCheck(List<Condition> conditions) {
        return conditions.stream().anyMatch(one -> one.selector().field().equals("checkName"));
    }

    /** The alternatives of a constraint, each with the conditions that must all hold. */
    private static List<List<Condition>> alternatives(RuleOutline rule, ConstraintTree tree, Class<?> fact) {
        if (tree instanceof ConstraintTree.All all) {
            return all.parts().stream()
                    .map(part -> alternatives(rule, part, fact))
                    .reduce(ANY, RuleInputs::both);
        }
        if (tree instanceof ConstraintTree.Any any) {
            List<List<Condition>> each = any.parts().stream()
                    .flatMap(part -> alternatives(rule, part, fact).stream())
                    .toList();
            return each.isEmpty() || each.contains(List.of()) ? ANY : each;
        }
        ConstraintTree.Test test = (ConstraintTree.Test) tree;
        List<String> operands = test.operands()
                .map(operand -> FactPattern.resolved(rule.text(), rule.functions(), operand))
                .toList();
        String left = operands.get(0);
        List<String> right = operands.subList(1, operands.size());
        if (right.isEmpty()) {
            Matcher call = METHOD.matcher(left);
            return call.matches() ? comparison(left, call.group(1), call.group(2), List.of(call.group(3)), fact) : ANY;
        }
        String values = test.operator().equals("in") ? "(" + String.join(", ", right) + ")" : right.get(0);
        return comparison(left + " " + test.operator() + " " + values, left, test.operator(), right, fact);
    }

    private static List<List<Condition>> both(List<List<Condition>> left, List<List<Condition>> right) {
        if (left.size() * right.size() > MOST_ALTERNATIVES) {
            return left;
        }
        return left.stream()
                .flatMap(one -> right.stream()
                        .map(other ->
                                Stream.concat(one.stream(), other.stream()).toList()))
                .toList();
    }

    private static List<List<Condition>> comparison(
            String written, String left, String sign, List<String> right, Class<?> fact) {
        Operator operator = OPERATORS.get(sign);
        boolean reversed = operator == Operator.EQUALS
                && right.size() == 1
                && VALUE.matcher(left).matches();
        List<String> values = reversed ? List.of(left) : right;
        Matcher found = FIELD.matcher(reversed ? right.get(0) : left);
        String field = found.matches() ? field(found, fact) : null;
        if (operator == null || field == null || !values.stream().allMatch(VALUE.asMatchPredicate())) {
            return ANY;
        }
        String label = found.group("label") != null ? found.group("label") : found.group("helper");
        InputSelector selector = new InputSelector(
                field,
                label == null ? null : value(label),
                operator,
                values.stream().map(RuleInputs::value).toList());
        // the helper gives a series without the label an empty one, or its node or cluster
        if (found.group("helper") != null
                && (Set.of("node", "cluster").contains(selector.label())
                        || !selector.select(Map.of("", "")).isEmpty())) {
            return ANY;
        }
        if (selector.isName() && values.size() > 1) {
            // each name is an input of its own, so that the others do not hide a misspelled one
            return values.stream()
                    .map(one -> List.of(new Condition(
                            found.group("field") + " == " + one, InputSelector.equalTo(field, value(one)))))
                    .toList();
        }
        return List.of(List.of(new Condition(written, selector)));
    }

    /** The field of a reading that a comparison is about; null if no series is chosen by it. */
    private static String field(Matcher comparison, Class<?> fact) {
        String field = comparison.group("field");
        if (field == null) {
            return fact == Source.class ? null : InputSelector.LABELS;
        }
        if (fact == Source.class && field.equals("check")) {
            return "checkName";
        }
        return InputSelector.NAMES.contains(field) || InputSelector.OTHERS.contains(field) ? field : null;
    }

    /** The text that a literal stands for, or the name of a constant. */
    private static String value(String written) {
        return written.startsWith("\"") || written.startsWith("'")
                ? written.substring(1, written.length() - 1).replaceAll("\\\\([\\\\\"'])", "$1")
                : written.substring(written.indexOf('.') + 1);
    }
}
