package io.tocsin.evaluate.why;

import io.tocsin.evaluate.why.RuleModel.Part;
import io.tocsin.evaluate.why.RuleModel.Term;
import io.tocsin.evaluate.why.TraceStep.ExaminedFact;
import io.tocsin.evaluate.why.TraceStep.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.drools.model.AccumulatePattern;
import org.drools.model.Condition;
import org.drools.model.Pattern;

/**
 * Traces a rule element by element. If several facts match an element, each is followed until the whole rule holds. If none
 * does, the trace goes on with the one that comes nearest, so that the elements after it are explained too.
 */
final class RuleTracer {
    private static final int MAX_EXAMPLES = 3;

    /** Facts whose values are compared with the limits, after sorting by what is cheaper to find. */
    private static final int MAX_COMPARED = 20;

    private final RuleModel rule;
    private final ConditionEvaluator evaluator;
    private Object anchor;

    RuleTracer(RuleModel rule, ConditionEvaluator evaluator) {
        this.rule = rule;
        this.evaluator = evaluator;
    }

    /** The best path with one fact at the rule's {@linkplain RuleModel#anchor anchor}; null for none. */
    TracePath trace(Object fact) {
        anchor = fact;
        return trace(0, VariableBindings.NONE);
    }

    private TracePath trace(int index, VariableBindings bindings) {
        if (index == rule.parts().size()) {
            return TracePath.end(bindings);
        }
        Part part = rule.parts().get(index);
        return switch (part.condition().getType()) {
            case PATTERN -> pattern(part, index, bindings);
            case ACCUMULATE, GROUP_BY -> aggregate(part, index, bindings);
            case NOT -> not(part, index, bindings);
            case EXISTS -> exists(part, index, bindings);
            default -> group(part, index, bindings);
        };
    }

    private TracePath pattern(Part part, int index, VariableBindings bindings) {
        Pattern<?> pattern = part.pattern();
        Class<?> type = pattern.getPatternVariable().getType();
        boolean anchored = index == rule.anchor();
        List<Object> candidates = !anchored ? evaluator.facts().of(type) : anchor == null ? List.of() : List.of(anchor);
        int examined = anchored ? evaluator.facts().ofNode(type).size() : candidates.size();
        TracePath best = null;
        Object chosen = null;
        int matched = 0;
        for (Object fact : candidates) {
            if (!evaluator.mayTest() || best != null && best.holds()) {
                break;
            }
            VariableBindings after = evaluator.match(pattern, fact, bindings);
            if (after != null) {
                matched++;
                TracePath rest = trace(index + 1, after);
                if (rest.isBetterThan(best)) {
                    best = rest;
                    chosen = fact;
                }
            }
        }
        if (best != null) {
            return path(Kind.MATCH, part, examined, matched, examined(part, List.of(chosen), bindings), best);
        }
        List<Object> nearest = nearest(part, candidates, bindings, 1);
        VariableBindings after =
                nearest.isEmpty() ? bindings : ConditionEvaluator.bind(pattern, nearest.get(0), bindings);
        return path(Kind.MATCH, part, examined, 0, examined(part, nearest, bindings), trace(index + 1, after));
    }

    private TracePath not(Part part, int index, VariableBindings bindings) {
        List<VariableBindings> matches = new ArrayList<>();
        int[] count = new int[1];
        evaluator.each(inner(part), bindings, match -> {
            if (count[0]++ < MAX_EXAMPLES) {
                matches.add(match);
            }
            return false;
        });
        Supplier<List<ExaminedFact>> examples = () -> matches.stream()
                .flatMap(match -> match.values().entrySet().stream()
                        .filter(entry -> !bindings.values().containsKey(entry.getKey()))
                        .map(Map.Entry::getValue))
                .filter(fact -> ValueText.name(fact) != null)
                .limit(MAX_EXAMPLES)
                .map(fact -> new ExaminedFact(
                        fact,
                        true,
                        part.pattern() == null
                                ? List.of()
                                : examine(part, fact, bindings).checks()))
                .toList();
        return path(Kind.NOT, part, factCount(part), count[0], examples, trace(index + 1, bindings));
    }

    private TracePath exists(Part part, int index, VariableBindings bindings) {
        boolean holds = evaluator.exists(List.of(inner(part)), bindings);
        Pattern<?> pattern = part.pattern();
        List<Object> nearest = pattern == null
                ? List.of()
                : nearest(
                        part, evaluator.facts().of(pattern.getPatternVariable().getType()), bindings, 1);
        TracePath rest = trace(index + 1, bindings);
        return path(Kind.EXISTS, part, factCount(part), holds ? 1 : 0, examined(part, nearest, bindings), rest);
    }

    private static Condition inner(Part part) {
        return part.condition().getSubConditions().get(0);
    }

    /** Follows the best group of a groupby, or the one result of an accumulate. */
    private TracePath aggregate(Part part, int index, VariableBindings bindings) {
        TracePath best = null;
        for (Accumulation one : Accumulation.of((AccumulatePattern<?>) part.condition(), evaluator, bindings)) {
            if (best == null || !best.holds()) {
                TracePath path = accumulate(part, index, bindings, one);
                best = path.isBetterThan(best) ? path : best;
            }
        }
        return best != null
                ? best
                : path(Kind.ACCUMULATE, part, factCount(part), 0, List::of, trace(index + 1, bindings));
    }

    private TracePath accumulate(Part part, int index, VariableBindings bindings, Accumulation accumulation) {
        VariableBindings after =
                accumulation.bindings() == null ? bindings : withResults(part, accumulation.bindings());
        boolean holds = accumulation.bindings() != null
                && part.results().stream()
                        .allMatch(result ->
                                ConditionEvaluator.test(result.getConstraint(), after) == ConstraintResult.HOLDS);
        Supplier<List<ExaminedFact>> examples = accumulated(part, accumulation, bindings);
        Supplier<TraceStep> step = () -> new TraceStep(
                Kind.ACCUMULATE,
                part.element(),
                ConstraintResult.of(holds),
                type(part),
                factCount(part),
                accumulation.count(),
                examples.get(),
                resultChecks(part, after),
                accumulation.results());
        return new TracePath(holds, step, trace(index + 1, after));
    }

    static VariableBindings withResults(Part part, VariableBindings bindings) {
        VariableBindings after = bindings;
        for (Pattern<?> result : part.results()) {
            after = ConditionEvaluator.bind(result, ConditionEvaluator.resultIn(result, after), after);
        }
        return after;
    }

    private static List<ConstraintCheck> resultChecks(Part part, VariableBindings bindings) {
        List<ConstraintCheck> checks = new ArrayList<>();
        for (Pattern<?> result : part.results()) {
            checks.addAll(
                    ConstraintCheck.of(part.terms().get(result), bindings.get(result.getPatternVariable()), bindings));
        }
        return checks;
    }

    /** Some of the facts that were accumulated, then some of the same node that nearly were. */
    private Supplier<List<ExaminedFact>> accumulated(Part part, Accumulation accumulation, VariableBindings bindings) {
        Pattern<?> pattern = part.pattern();
        List<Object> examples = new ArrayList<>(
                accumulation.facts().stream().limit(MAX_EXAMPLES).toList());
        if (pattern == null) {
            return () -> examples.stream()
                    .map(fact -> new ExaminedFact(fact, true, List.of()))
                    .toList();
        }
        Set<Object> accumulated = Collections.newSetFromMap(new IdentityHashMap<>());
        accumulated.addAll(accumulation.facts());
        List<Object> others = evaluator
                .facts()
                .ofNode(pattern.getPatternVariable().getType())
                .stream()
                .filter(fact -> !accumulated.contains(fact))
                .toList();
        examples.addAll(nearest(part, others, bindings, MAX_EXAMPLES));
        return examined(part, examples, bindings);
    }

    private TracePath group(Part part, int index, VariableBindings bindings) {
        Kind kind = part.condition().getType() == Condition.Type.FORALL ? Kind.FORALL : Kind.GROUP;
        TracePath[] best = new TracePath[1];
        evaluator.each(part.condition(), bindings, after -> {
            TracePath path = path(kind, part, 0, 1, List::of, trace(index + 1, after));
            best[0] = path.isBetterThan(best[0]) ? path : best[0];
            return path.holds();
        });
        return best[0] != null ? best[0] : path(kind, part, 0, 0, List::of, trace(index + 1, bindings));
    }

    /** The facts that come nearest to matching the pattern of an element, nearest first. */
    private List<Object> nearest(Part part, List<Object> facts, VariableBindings bindings, int max) {
        record Ranked(Object fact, VariableBindings after, List<Term> failing, MatchDistance distance) {}
        List<Object> furthest = furthest(part, facts, bindings, max);
        if (furthest.size() < 2) {
            return furthest;
        }
        List<Ranked> ranked = new ArrayList<>();
        for (Object fact : furthest) {
            VariableBindings after = ConditionEvaluator.bind(part.pattern(), fact, bindings);
            List<ConstraintResult> results = new ArrayList<>();
            List<Term> failing = new ArrayList<>();
            for (Term term : part.terms().get(part.pattern())) {
                ConstraintResult result = ConditionEvaluator.test(term.constraint(), after);
                results.add(result);
                if (result == ConstraintResult.FAILS) {
                    failing.add(term);
                }
            }
            ranked.add(new Ranked(fact, after, failing, MatchDistance.of(results, 0)));
        }
        ranked.sort(Comparator.comparing(Ranked::distance));
        List<Ranked> top = ranked.subList(0, Math.min(ranked.size(), MAX_COMPARED));
        top.replaceAll(one -> new Ranked(
                one.fact(),
                one.after(),
                one.failing(),
                one.distance().withDifference(ConstraintCheck.of(one.failing(), one.fact(), one.after()))));
        top.sort(Comparator.comparing(Ranked::distance));
        return top.stream().limit(max).map(Ranked::fact).toList();
    }

    /**
     * The facts that pass most constraints before the first one fails: at least {@code min} of them, and all that are as
     * good as these. As the engine does, it tests no constraint after that one, which may go through thousands of
     * collected facts.
     */
    private List<Object> furthest(Part part, List<Object> facts, VariableBindings bindings, int min) {
        Pattern<?> pattern = part.pattern();
        List<Term> terms = part.terms().get(pattern);
        NavigableMap<Integer, List<Object>> byPassed = new TreeMap<>();
        for (Object fact : facts) {
            if (!evaluator.mayTest()) {
                break;
            }
            if (part.selects(fact)) {
                VariableBindings after = ConditionEvaluator.bind(pattern, fact, bindings);
                int passed = 0;
                while (passed < terms.size()
                        && ConditionEvaluator.test(terms.get(passed).constraint(), after) == ConstraintResult.HOLDS) {
                    passed++;
                }
                byPassed.computeIfAbsent(passed, any -> new ArrayList<>()).add(fact);
            }
        }
        List<Object> furthest = new ArrayList<>();
        while (furthest.size() < min && !byPassed.isEmpty()) {
            furthest.addAll(byPassed.pollLastEntry().getValue());
        }
        return furthest;
    }

    private static Supplier<List<ExaminedFact>> examined(Part part, List<Object> facts, VariableBindings bindings) {
        return () -> facts.stream().map(fact -> examine(part, fact, bindings)).toList();
    }

    private static ExaminedFact examine(Part part, Object fact, VariableBindings bindings) {
        VariableBindings after = ConditionEvaluator.bind(part.pattern(), fact, bindings);
        return new ExaminedFact(
                fact,
                ConditionEvaluator.test(part.pattern().getConstraint(), after) == ConstraintResult.HOLDS,
                ConstraintCheck.of(part.terms().get(part.pattern()), fact, after));
    }

    private int factCount(Part part) {
        return part.pattern() == null
                ? 0
                : evaluator
                        .facts()
                        .of(part.pattern().getPatternVariable().getType())
                        .size();
    }

    private static String type(Part part) {
        return part.pattern() == null
                ? ""
                : part.pattern().getPatternVariable().getType().getSimpleName();
    }

    private static TracePath path(
            Kind kind, Part part, int examined, int matched, Supplier<List<ExaminedFact>> examples, TracePath rest) {
        boolean holds = kind == Kind.NOT ? matched == 0 : matched > 0;
        return new TracePath(holds, () -> step(kind, part, holds, examined, matched, examples.get()), rest);
    }

    private static TraceStep step(
            Kind kind, Part part, boolean holds, int examined, int matched, List<ExaminedFact> examples) {
        ConstraintResult result = holds
                ? ConstraintResult.HOLDS
                : isUnknown(kind, examples) ? ConstraintResult.UNKNOWN : ConstraintResult.FAILS;
        return new TraceStep(
                kind, part.element(), result, type(part), examined, matched, examples, List.of(), Map.of());
    }

    /** Whether no constraint fails, but some cannot be tested, as an element before found no fact. */
    private static boolean isUnknown(Kind kind, List<ExaminedFact> examples) {
        return kind == Kind.MATCH
                && !examples.isEmpty()
                && examples.stream()
                        .flatMap(example -> example.checks().stream())
                        .noneMatch(check -> check.result() == ConstraintResult.FAILS);
    }
}
