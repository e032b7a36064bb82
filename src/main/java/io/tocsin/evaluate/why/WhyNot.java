package io.tocsin.evaluate.why;

import io.tocsin.evaluate.engine.DryRunConclusion;
import io.tocsin.evaluate.parse.RuleElement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.drools.model.Condition;
import org.drools.model.Rule;
import org.drools.model.Variable;

/** Explains one rule over any facts. Immutable and thread-safe. */
public final class WhyNot {
    private static final int MAX_FACTS_TESTED = 500_000;
    private static final int MAX_TRACES = 5;
    private static final int MAX_ANCHORS = 2_000;

    private final RuleModel rule;
    private final RuleReach reach;

    /**
     * For a compiled rule.
     *
     * @param rule as the engine has it
     * @param elements its left side as it is written
     * @param line the line of the rule, for elements that are not found in the text
     * @param aboutCluster whether its finding is about no node, so that it holds for all nodes alike
     */
    public WhyNot(Rule rule, List<RuleElement> elements, int line, boolean aboutCluster) {
        this.rule = RuleModel.of(rule, elements, line, aboutCluster);
        this.reach = RuleReach.of(this.rule);
    }

    public RuleReach reach() {
        return reach;
    }

    /** Selects the facts that a rule which {@linkplain RuleReach#staysOnNode stays on its node} needs: those of a node, and of none. */
    public static Predicate<Object> factsOf(String node) {
        return fact -> FactBase.node(fact) == null || node.equals(FactBase.node(fact));
    }

    /** The types of the facts that the rule matches. */
    public List<Class<?>> factTypes() {
        return rule.factTypes();
    }

    /**
     * Whether an aggregate or an {@code exists} of the rule is about the series of a fact, by its name, node and labels and
     * whatever its value is. Joins are not tested. The fact may be null.
     */
    public boolean isAbout(Object fact) {
        return rule.parts().stream().anyMatch(part -> part.counts(fact));
    }

    /** The same with its plain patterns too, for a rule whose facts another one counts. */
    public boolean reads(Object fact) {
        return rule.parts().stream()
                .anyMatch(part -> part.condition().getType() != Condition.Type.NOT && part.admits(fact));
    }

    /**
     * Traces the rule over some facts.
     *
     * @param all every fact of a session of the {@linkplain #factTypes rule's types}
     * @param node the node, or else the group of totals, that a match must be about; null for any
     */
    public Explanation explain(List<Object> all, String node) {
        FactBase facts = new FactBase(all, node);
        ConditionEvaluator evaluator = new ConditionEvaluator(facts, MAX_FACTS_TESTED);
        RuleTracer tracer = new RuleTracer(rule, evaluator);
        boolean aboutNode = rule.anchor() >= 0;
        try {
            List<TracePath> paths = new ArrayList<>();
            List<Object> anchors = anchors(facts);
            for (Object anchor : anchors) {
                if (!evaluator.exhausted()) {
                    paths.add(tracer.trace(anchor));
                }
            }
            if (anchors.isEmpty()) {
                paths.add(tracer.trace(null));
            }
            return explanation(paths, anchors, !evaluator.exhausted());
        } catch (ConditionEvaluator.UnsupportedConditionException unsupported) {
            return new Explanation(false, false, aboutNode, List.of(), 0, unsupported.getMessage());
        }
    }

    /**
     * Counts the facts that pass each constraint of the rule.
     *
     * @param all every fact of a session of the {@linkplain #factTypes rule's types}
     */
    public MatchCounts count(List<Object> all) {
        return new MatchCounter(new FactBase(all, null)).count(rule);
    }

    /** The facts with which a match can begin; none if the rule is not about nodes. */
    private List<Object> anchors(FactBase facts) {
        if (rule.anchor() < 0) {
            return List.of();
        }
        Class<?> type =
                rule.parts().get(rule.anchor()).pattern().getPatternVariable().getType();
        return facts.ofNode(type).stream()
                .filter(rule.parts().get(rule.anchor())::selects)
                .limit(MAX_ANCHORS)
                .toList();
    }

    private Explanation explanation(List<TracePath> paths, List<Object> anchors, boolean complete) {
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < paths.size(); i++) {
            order.add(i);
        }
        order.sort((a, b) -> TracePath.compare(paths.get(a), paths.get(b)));
        boolean holds = paths.stream().anyMatch(TracePath::holds);
        List<MatchTrace> traces = new ArrayList<>();
        int omitted = 0;
        for (int i : order) {
            TracePath path = paths.get(i);
            if (holds ? path.holds() : path.failsLike(paths.get(order.get(0)))) {
                if (traces.size() == MAX_TRACES) {
                    omitted++;
                } else {
                    traces.add(new MatchTrace(
                            anchors.isEmpty() ? null : anchors.get(i), path.steps(), path.holds(), conclusion(path)));
                }
            }
        }
        return new Explanation(
                holds, complete && anchors.size() < MAX_ANCHORS, rule.anchor() >= 0, traces, omitted, null);
    }

    private Object conclusion(TracePath path) {
        Object[] values = path.bindings().all((Variable<?>[]) rule.consequence().getVariables());
        return values == null ? null : DryRunConclusion.of(rule.consequence(), values);
    }
}
