package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.AggregateText;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactPattern.Role;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.NamedMetrics;
import io.tocsin.model.TimeOfDay;
import io.tocsin.model.Topology;
import io.tocsin.model.Total;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds patterns of a left side that are not joined. They match every pair of their facts: ten thousand series make a hundred
 * million matches.
 */
final class CrossProductCheck {
    private static final Pattern VARIABLE = Pattern.compile("\\$\\w+");
    private static final Pattern EQUALITY = Pattern.compile("==|(?<!\\bnot )\\b(?:in|contains|memberOf)\\b");

    /** The fact types of which a session has one fact at most. */
    private static final Set<Class<?>> SINGLE =
            Set.of(Topology.class, TimeOfDay.class, ClusterHealth.class, NamedMetrics.class);

    private CrossProductCheck() {}

    /**
     * The first pattern that is joined with none before it; null if there is none.
     *
     * @param graph tells which rules conclude a declared fact
     */
    static RuleProblem problem(RuleOutline rule, FactGraph graph) {
        if (rule.patterns().stream().anyMatch(pattern -> pattern.role() == Role.OR)) {
            return null;
        }
        // the rule of a staysWhile begins with the alert, which Tocsin has joined and the author has not written
        boolean stays = rule.info().madeOf() != null
                && rule.patterns().stream()
                        .limit(1)
                        .anyMatch(first -> "$kept".equals(first.tree().getIdentifier()));
        List<FactPattern> patterns = rule.patterns().stream()
                .skip(stays ? 1 : 0)
                .filter(CrossProductCheck::matchesMany)
                .toList();
        Set<String> joined = new HashSet<>(stays ? Set.of("$kept", "$keptSubject", "$keptNode") : Set.of());
        RuleProblem warning = null;
        List<FactPattern> many = patterns.size() < 2
                ? patterns
                : patterns.stream()
                        .filter(pattern -> !isConcludedOnce(pattern, graph, Set.of()))
                        .toList();
        for (FactPattern pattern : patterns) {
            addAccumulated(rule, joined);
            if (many.indexOf(pattern) > 0
                    && joinedBy(pattern, FactPattern.Constraint::written).noneMatch(joined::contains)) {
                RuleProblem unjoined = rule.problem(
                        pattern.at(),
                        pattern.name() + " shares nothing with " + many.get(0).name()
                                + ", so every pair of them matches",
                        "bind a field of one and ask for it in the other, such as node == $n, or write exists"
                                + (DeclaredFact.isDeclared(pattern.type())
                                                || DeclaredFact.isDeclared(
                                                        many.get(0).type())
                                        ? "; a fact needs no join if it is concluded once, as from an accumulate or a Total"
                                        : ""));
                if (joinedBy(pattern, one -> one.withComments(rule.text())).noneMatch(joined::contains)) {
                    return unjoined;
                }
                // earlier releases took a join in a comment for one, and the rules that they loaded must still load
                warning = unjoined.asWarning();
            }
            pattern.constraints().forEach(constraint -> joined.addAll(variables(constraint.written())));
            if (pattern.tree().getIdentifier() != null) {
                joined.add(pattern.tree().getIdentifier());
            }
        }
        return warning;
    }

    /** Whether many facts can match; a pattern for one node matches few, and a total without groups or a type without fields is one fact. */
    private static boolean matchesMany(FactPattern pattern) {
        return pattern.role() == Role.EACH && pattern.type() != null && fitsMany(pattern);
    }

    private static boolean fitsMany(FactPattern pattern) {
        return !SINGLE.contains(pattern.type())
                && !FactTypes.fields(pattern.type()).isEmpty()
                && (pattern.type() != Total.class
                        || pattern.comparisons("by").findAny().isPresent())
                && pattern.comparisons("node").noneMatch(one -> one.operator().equals("==") && one.literal() != null);
    }

    /**
     * Whether a pattern is on a declared fact of which each rule concludes one at most, such as the mean of a fleet or the settings of
     * a site. Their number then does not grow with the readings.
     *
     * @param above the facts that are being asked about, so that a circle ends; another check reports it
     */
    private static boolean isConcludedOnce(FactPattern pattern, FactGraph graph, Set<String> above) {
        if (!DeclaredFact.isDeclared(pattern.type()) || above.contains(pattern.name())) {
            return false;
        }
        Set<String> asked = new HashSet<>(above);
        asked.add(pattern.name());
        return graph.concluding(pattern.name()).stream()
                .allMatch(rule -> RuleAttributes.isDisabled(rule.info())
                        || concludesConstants(rule, pattern.name())
                        || matchesOnce(rule, graph, asked));
    }

    private static boolean concludesConstants(RuleOutline rule, String fact) {
        return rule.right().calls("new " + fact).stream()
                .flatMap(call -> call.arguments().stream())
                .flatMap(argument -> Stream.of(
                        new DrlText("", argument.written()).code().toString().split("[^\\w$]+")))
                .noneMatch(rule.variables()::contains);
    }

    private static boolean matchesOnce(RuleOutline rule, FactGraph graph, Set<String> above) {
        return rule.text().find("groupby", rule.when(), rule.then()) < 0
                && rule.patterns().stream()
                        .filter(pattern -> pattern.role() == Role.EACH || pattern.role() == Role.OR)
                        .allMatch(pattern ->
                                pattern.type() != null && !fitsMany(pattern) || isConcludedOnce(pattern, graph, above));
    }

    /** The variables that a pattern compares for equality; any other comparison leaves many pairs. */
    private static Stream<String> joinedBy(FactPattern pattern, Function<FactPattern.Constraint, String> text) {
        return pattern.constraints().stream()
                .flatMap(constraint -> Stream.of(text.apply(constraint).split("&&|\\|\\|")))
                .filter(comparison -> EQUALITY.matcher(comparison).find())
                .flatMap(comparison -> variables(comparison).stream());
    }

    private static Set<String> variables(CharSequence code) {
        Set<String> variables = new HashSet<>();
        Matcher variable = VARIABLE.matcher(code);
        while (variable.find()) {
            variables.add(variable.group());
        }
        return variables;
    }

    /** Adds the variables of each accumulate over joined facts: its result belongs to them. */
    private static void addAccumulated(RuleOutline rule, Set<String> joined) {
        DrlText text = rule.text();
        for (AggregateText aggregate : AggregateText.in(text, new DrlText.Section(rule.when(), rule.then()))) {
            Set<String> accumulated = variables(text.code()
                    .subSequence(aggregate.whole().start(), aggregate.whole().end()));
            if (accumulated.stream().anyMatch(joined::contains)) {
                joined.addAll(accumulated);
            }
        }
    }
}
