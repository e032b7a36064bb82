package io.tocsin.evaluate.why;

import io.tocsin.evaluate.why.MatchCounts.Element;
import io.tocsin.evaluate.why.MatchCounts.Filter;
import io.tocsin.evaluate.why.MatchCounts.Miss;
import io.tocsin.evaluate.why.RuleModel.Part;
import io.tocsin.evaluate.why.RuleModel.Term;
import io.tocsin.model.Limit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.model.Condition;
import org.drools.model.Pattern;

/** Follows all facts through a rule and counts them, where {@link RuleTracer} follows the best one. For one question. */
final class MatchCounter {
    @Limit("combinations of facts that try counts for one rule")
    private static final int MAX_TESTS = 2_000_000;

    private final ConditionEvaluator evaluator;

    /** The matches of the elements so far. */
    private List<VariableBindings> matches = List.of(VariableBindings.NONE);

    private boolean supported = true;

    MatchCounter(FactBase facts) {
        this.evaluator = new ConditionEvaluator(facts, MAX_TESTS);
    }

    MatchCounts count(RuleModel rule) {
        List<Element> elements = new ArrayList<>();
        rule.parts().forEach(part -> elements.add(count(part)));
        return new MatchCounts(elements, !matches.isEmpty(), supported && !evaluator.exhausted());
    }

    private Element count(Part part) {
        Pattern<?> pattern = part.pattern();
        Class<?> type = pattern == null ? null : pattern.getPatternVariable().getType();
        List<Object> selected = type == null
                ? List.of()
                : evaluator.facts().of(type).stream().filter(part::selects).toList();
        Funnel funnel =
                new Funnel(terms(part, pattern).filter(term -> !term.selector()).toList());
        List<VariableBindings> before = matches.isEmpty() ? List.of(VariableBindings.NONE) : matches;
        List<VariableBindings> after = new ArrayList<>();
        List<Object> matching = new ArrayList<>();
        for (Object fact : selected) {
            if (after.addAll(funnel.add(fact, before, one -> ConditionEvaluator.bind(pattern, fact, one)))) {
                matching.add(fact);
            }
        }
        Funnel results = new Funnel(
                part.results().stream().flatMap(result -> terms(part, result)).toList());
        ConstraintResult result = ConstraintResult.UNKNOWN;
        if (!matches.isEmpty()) {
            matches = part.condition().getType() == Condition.Type.PATTERN ? after : ofGroup(part, results);
            result = ConstraintResult.of(!matches.isEmpty());
        }
        List<Filter> filters =
                Stream.concat(funnel.filters.stream(), results.filters.stream()).toList();
        return new Element(text(part, type), type, selected, matching, filters, result);
    }

    private List<VariableBindings> ofGroup(Part part, Funnel results) {
        List<VariableBindings> after = new ArrayList<>();
        try {
            for (VariableBindings before : matches) {
                evaluator.each(part.condition(), before, match -> {
                    VariableBindings bound = RuleTracer.withResults(part, match);
                    Object result = part.results().isEmpty()
                            ? null
                            : bound.get(part.results().get(0).getPatternVariable());
                    after.addAll(results.add(result, List.of(bound), UnaryOperator.identity()));
                    return false;
                });
            }
        } catch (ConditionEvaluator.UnsupportedConditionException unsupported) {
            supported = false;
        }
        return after;
    }

    private static Stream<Term> terms(Part part, Pattern<?> pattern) {
        return part.terms().getOrDefault(pattern, List.of()).stream().sorted(Comparator.comparingInt(Term::order));
    }

    private static String text(Part part, Class<?> type) {
        if (type == null) {
            return part.element().oneLine();
        }
        Condition.Type kind = part.condition().getType();
        String word = kind == Condition.Type.PATTERN
                ? ""
                : kind.name().toLowerCase(Locale.ROOT).replace("_", "") + " ";
        return terms(part, part.pattern())
                .filter(Term::selector)
                .map(Term::text)
                // Tocsin adds these to a window or total that leaves them out
                .filter(text -> !text.matches("(where|by|over) == \"\""))
                .collect(Collectors.joining(", ", word + type.getSimpleName() + "(", ")"));
    }

    /** Some constraints in a row, with how many facts have passed each. */
    private final class Funnel {
        private final List<Term> terms;
        private final List<Filter> filters = new ArrayList<>();

        private Funnel(List<Term> terms) {
            this.terms = terms;
            terms.forEach(term -> filters.add(new Filter(term.text(), 0, 0, null)));
        }

        /** Counts a fact with the earlier match that takes it furthest, and returns all with which it passes. */
        private List<VariableBindings> add(
                Object fact, List<VariableBindings> earlier, UnaryOperator<VariableBindings> bind) {
            List<VariableBindings> passing = new ArrayList<>();
            VariableBindings best = null;
            int furthest = -1;
            for (int i = 0; i < earlier.size() && evaluator.mayTest(); i++) {
                VariableBindings bound = bind.apply(earlier.get(i));
                int passed = 0;
                while (passed < terms.size() && test(passed, bound) != ConstraintResult.FAILS) {
                    passed++;
                }
                if (passed == terms.size()) {
                    passing.add(bound);
                }
                if (passed > furthest) {
                    furthest = passed;
                    best = bound;
                }
            }
            for (int i = 0; i <= furthest && i < terms.size(); i++) {
                count(i, fact, best);
            }
            return passing;
        }

        /** After an element without a match, joins are unknown and let all facts pass. Otherwise only what throws is unknown. */
        private ConstraintResult test(int index, VariableBindings bound) {
            ConstraintResult result = ConditionEvaluator.test(terms.get(index).constraint(), bound);
            return result == ConstraintResult.UNKNOWN && !matches.isEmpty() ? ConstraintResult.FAILS : result;
        }

        private void count(int index, Object fact, VariableBindings bound) {
            ConstraintResult result = test(index, bound);
            if (result != ConstraintResult.UNKNOWN) {
                boolean holds = result == ConstraintResult.HOLDS;
                List<ConstraintCheck> failed =
                        holds ? List.of() : ConstraintCheck.of(List.of(terms.get(index)), fact, bound);
                Filter one = new Filter("", 1, holds ? 1 : 0, failed.isEmpty() ? null : new Miss(fact, failed.get(0)));
                filters.set(index, MatchCounts.sum(filters.get(index), one));
            }
        }
    }
}
