package io.tocsin.evaluate.why;

import io.tocsin.evaluate.engine.AggregateModel;
import io.tocsin.evaluate.parse.DrlRewriter;
import io.tocsin.evaluate.parse.LabelComparisons;
import io.tocsin.evaluate.parse.LimitMarks;
import io.tocsin.evaluate.parse.RuleElement;
import io.tocsin.evaluate.parse.TwoSidedJoins;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.drools.model.AccumulatePattern;
import org.drools.model.Condition;
import org.drools.model.Consequence;
import org.drools.model.Constraint;
import org.drools.model.Pattern;
import org.drools.model.Rule;
import org.drools.model.SingleConstraint;

/**
 * A compiled rule, element by element beside its text.
 *
 * @param parts the elements of its left side
 * @param consequence its right side
 * @param anchor the index of the element that says which node a match is about: the first pattern whose facts are about nodes; -1
 *     if there is none, or the rule finds something about the whole cluster
 */
record RuleModel(List<Part> parts, Consequence consequence, int anchor) {
    /** The fields and the helper by which a constraint chooses among series of one kind. */
    private static final Set<String> IDENTITY = Set.of("node", "observed", "subject", "labels", "label");

    /**
     * One element of a left side.
     *
     * @param condition as compiled
     * @param results the constraints on the results of an accumulate, which the compiler keeps as patterns after it
     * @param element as written
     * @param terms the constraints of its patterns one by one, in the order in which the engine tests them
     */
    record Part(Condition condition, List<Pattern<?>> results, RuleElement element, Map<Pattern<?>, List<Term>> terms) {
        private static Part of(Condition condition, List<Pattern<?>> results, RuleElement element) {
            Part part = new Part(condition, results, element, new HashMap<>());
            if (part.pattern() != null) {
                part.addTerms(part.pattern());
            }
            results.forEach(part::addTerms);
            return part;
        }

        private void addTerms(Pattern<?> pattern) {
            terms.put(pattern, readTerms(pattern));
        }

        /** The constraints of any pattern in it. */
        List<Term> readTerms(Pattern<?> pattern) {
            return constraints(pattern.getConstraint()).stream()
                    .map(constraint -> Term.of(constraint, element))
                    .toList();
        }

        /** The pattern itself, or the only one inside; null if there are several. */
        Pattern<?> pattern() {
            return RuleModel.pattern(condition);
        }

        /** Whether it is an aggregate or an {@code exists} whose constraints on the name, node and labels admit a fact. */
        boolean counts(Object fact) {
            return (condition instanceof AccumulatePattern<?> || condition.getType() == Condition.Type.EXISTS)
                    && admits(fact);
        }

        /** Whether its constraints on the name, node and labels admit a fact. */
        boolean admits(Object fact) {
            if (pattern() == null || !pattern().getPatternVariable().getType().isInstance(fact)) {
                return pattern() == null && fact != null;
            }
            VariableBindings bound = ConditionEvaluator.bind(pattern(), fact, VariableBindings.NONE);
            return terms.get(pattern()).stream()
                    .filter(term -> term.selector() || term.identifies())
                    .noneMatch(term -> ConditionEvaluator.test(term.constraint(), bound) == ConstraintResult.FAILS);
        }

        /** Whether a fact belongs to the series that the pattern is about. */
        boolean selects(Object fact) {
            VariableBindings bound = null;
            for (Term term : terms.get(pattern())) {
                if (term.selector()) {
                    bound = bound == null ? ConditionEvaluator.bind(pattern(), fact, VariableBindings.NONE) : bound;
                    if (ConditionEvaluator.test(term.constraint(), bound) != ConstraintResult.HOLDS) {
                        return false;
                    }
                }
            }
            return true;
        }
    }

    /**
     * One constraint.
     *
     * @param constraint as compiled
     * @param text as written, on one line
     * @param compiled the text as compiled, where a marked limit is the call that finds its value, and a quotient is exact
     * @param line its line in the file
     * @param order sorts the constraints of an element as they are written
     * @param selector whether it only {@linkplain SeriesSelector selects series}
     * @param identifies whether it mentions what chooses among series of one kind, such as their node
     */
    record Term(
            Constraint constraint,
            String text,
            ConstraintText compiled,
            int line,
            int order,
            boolean selector,
            boolean identifies) {
        private static Term of(Constraint constraint, RuleElement element) {
            String compiled = LabelComparisons.withOperators(TwoSidedJoins.asWritten(written(constraint)));
            String text = LimitMarks.asWritten(DrlRewriter.asWritten(LabelComparisons.asWritten(compiled)));
            int offset = element.offset(text);
            int order = offset < 0 ? Integer.MAX_VALUE : offset;
            ConstraintText parsed = new ConstraintText(compiled);
            return new Term(
                    constraint,
                    text,
                    parsed,
                    element.line(offset),
                    order,
                    SeriesSelector.is(text),
                    IDENTITY.stream().anyMatch(parsed::mentions));
        }
    }

    /**
     * Joins a compiled rule with its text.
     *
     * @param elements as written; replaced by short descriptions if there are not as many as compiled ones
     * @param line the line for those descriptions
     * @param aboutCluster whether its finding is about no node
     */
    static RuleModel of(Rule rule, List<RuleElement> elements, int line, boolean aboutCluster) {
        List<Condition> conditions = new ArrayList<>();
        List<List<Pattern<?>>> results = new ArrayList<>();
        for (Condition condition : AggregateModel.inOrder(rule.getView().getSubConditions())) {
            if (!conditions.isEmpty()
                    && conditions.get(conditions.size() - 1) instanceof AccumulatePattern<?> aggregate
                    && AggregateModel.isOnResultOf(aggregate, condition)) {
                results.get(results.size() - 1).add((Pattern<?>) condition);
            } else if (condition.getType() != Condition.Type.CONSEQUENCE) {
                conditions.add(condition);
                results.add(new ArrayList<>());
            }
        }
        List<Part> parts = new ArrayList<>();
        int anchor = -1;
        for (int i = 0; i < conditions.size(); i++) {
            Condition condition = conditions.get(i);
            RuleElement element = conditions.size() == elements.size()
                    ? elements.get(i)
                    : new RuleElement(description(condition), line);
            parts.add(Part.of(condition, results.get(i), element));
            if (anchor < 0
                    && !aboutCluster
                    && condition.getType() == Condition.Type.PATTERN
                    && FactBase.areAboutNodes(
                            pattern(condition).getPatternVariable().getType())) {
                anchor = i;
            }
        }
        return new RuleModel(List.copyOf(parts), rule.getDefaultConsequence(), anchor);
    }

    private static Pattern<?> pattern(Condition condition) {
        Condition inner = condition;
        while (!(inner instanceof Pattern<?>) && inner.getSubConditions().size() == 1) {
            inner = inner.getSubConditions().get(0);
        }
        if (inner instanceof AccumulatePattern<?> accumulate) {
            inner = AggregateModel.source(accumulate);
        }
        return inner instanceof Pattern<?> pattern && !(inner instanceof AccumulatePattern<?>) ? pattern : null;
    }

    private static String description(Condition condition) {
        Pattern<?> pattern = pattern(condition);
        String type =
                pattern == null ? "…" : pattern.getPatternVariable().getType().getSimpleName() + "(…)";
        return switch (condition.getType()) {
            case PATTERN -> type;
            case NOT -> "not " + type;
            case EXISTS -> "exists " + type;
            case ACCUMULATE -> "accumulate(" + type + ")";
            case GROUP_BY -> "groupby(" + type + ")";
            default -> condition.getType().name().toLowerCase(Locale.ROOT) + " …";
        };
    }

    /** The constraints of a pattern one by one. */
    private static List<Constraint> constraints(Constraint constraint) {
        if (constraint == null || constraint instanceof SingleConstraint single && single.getVariables().length == 0) {
            return List.of();
        }
        if (constraint instanceof SingleConstraint || constraint.getType() == Constraint.Type.OR) {
            return List.of(constraint);
        }
        List<Constraint> all = new ArrayList<>();
        constraint.getChildren().forEach(child -> all.addAll(constraints(child)));
        return all;
    }

    private static String written(Constraint constraint) {
        if (constraint.getType() == Constraint.Type.OR) {
            return String.join(
                    " || ",
                    constraint.getChildren().stream().map(RuleModel::written).toList());
        }
        return RuleElement.oneLine(constraint.predicateInformation().getStringConstraint());
    }

    /** The types of the facts that the rule matches. */
    List<Class<?>> factTypes() {
        return parts.stream()
                .flatMap(part -> patterns(part.condition()))
                .<Class<?>>map(pattern -> pattern.getPatternVariable().getType())
                .distinct()
                .toList();
    }

    /** The patterns on facts in a condition, however deep. */
    static Stream<Pattern<?>> patterns(Condition condition) {
        if (condition instanceof AccumulatePattern<?> accumulate) {
            return patterns(AggregateModel.source(accumulate));
        }
        return condition instanceof Pattern<?> pattern
                ? Stream.of(pattern)
                : condition.getSubConditions().stream().flatMap(RuleModel::patterns);
    }
}
