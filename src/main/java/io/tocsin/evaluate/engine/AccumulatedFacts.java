package io.tocsin.evaluate.engine;

import io.tocsin.model.Alert;
import io.tocsin.model.Because;
import io.tocsin.model.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.drools.base.reteoo.NodeTypeEnums;
import org.drools.core.common.ReteEvaluator;
import org.drools.core.impl.InternalRuleBase;
import org.drools.core.reteoo.AccumulateNode;
import org.drools.core.reteoo.AccumulateNode.AccumulateContext;
import org.drools.core.reteoo.AccumulateNode.AccumulateMemory;
import org.drools.core.reteoo.AccumulateNode.GroupByContext;
import org.drools.core.reteoo.LeftTupleSource;
import org.drools.core.reteoo.TerminalNode;
import org.drools.core.reteoo.TupleImpl;
import org.drools.core.reteoo.TupleMemory;
import org.drools.core.util.FastIterator;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.Match;

/**
 * The facts under a match that it knows only by a result, such as their count, or by an {@code exists}. This is a live view of
 * the session, which has to be one of {@link RuleBases}.
 */
public final class AccumulatedFacts {
    private final AggregateRows rows;
    private final Object witness;
    private final TupleImpl before;
    private final Object group;

    private AccumulatedFacts(AggregateRows rows, Object witness, TupleImpl before, Object group) {
        this.rows = rows;
        this.witness = witness;
        this.before = before;
        this.group = group;
    }

    /** One for each aggregate and each {@code exists} of a match. */
    public static List<AccumulatedFacts> of(Match match) {
        List<AccumulatedFacts> found = new ArrayList<>(0);
        TupleImpl result = (TupleImpl) match;
        for (TupleImpl tuple = result.getLeftParent(); tuple != null; result = tuple, tuple = tuple.getLeftParent()) {
            if (tuple.getContextObject() instanceof AccumulateContext one) {
                found.add(new AccumulatedFacts((AggregateRows) one.getFunctionContext(), null, tuple, null));
            } else if (tuple.getContextObject() instanceof GroupByContext) {
                Object[] group = (Object[]) result.getFactHandle().getObject();
                found.add(new AccumulatedFacts(AggregateRows.of((Object[]) group[0]), null, tuple, group[1]));
            } else if (tuple.getSink().getType() == NodeTypeEnums.ExistsNode && tuple.getBlocker() != null) {
                found.add(new AccumulatedFacts(
                        null, tuple.getBlocker().getFactHandle().getObject(), tuple, null));
            }
        }
        return found;
    }

    /** What the aggregates of a rule go over at present, whether or not their conditions hold, by {@link #scope}. */
    public static Map<String, List<AccumulatedFacts>> byScope(KieSession session, String rule) {
        Map<String, List<AccumulatedFacts>> found = new HashMap<>();
        TerminalNode[] branches =
                ((InternalRuleBase) session.getKieBase()).getReteooBuilder().getTerminalNodes("rules." + rule);
        for (TerminalNode branch : branches == null ? new TerminalNode[0] : branches) {
            for (LeftTupleSource node = branch.getLeftTupleSource(); node != null; node = node.getLeftTupleSource()) {
                if (node instanceof AccumulateNode
                        && ((ReteEvaluator) session).getNodeMemories().peekNodeMemory(node)
                                instanceof AccumulateMemory memory) {
                    of(memory.getBetaMemory().getLeftTupleMemory())
                            .forEach(one -> found.computeIfAbsent(one.scope(), any -> new ArrayList<>())
                                    .add(one));
                }
            }
        }
        return found;
    }

    private static List<AccumulatedFacts> of(TupleMemory memory) {
        List<AccumulatedFacts> found = new ArrayList<>();
        FastIterator<TupleImpl> tuples = memory.fullFastIterator();
        TupleImpl first = memory.isIndexed() ? tuples.next(null) : memory.getFirst(null);
        for (TupleImpl next = first; next != null; next = tuples.next(next)) {
            TupleImpl tuple = next;
            if (tuple.getContextObject() instanceof AccumulateContext one) {
                found.add(new AccumulatedFacts((AggregateRows) one.getFunctionContext(), null, tuple, null));
            } else if (tuple.getContextObject() instanceof GroupByContext groups) {
                groups.getGroups()
                        .forEach((key, group) -> found.add(new AccumulatedFacts(
                                (AggregateRows) group.getContext().getFunctionContext(), null, tuple, key)));
            }
        }
        return found;
    }

    /** Whether it is an {@code exists}, for which the engine knows only one of the facts that fit. */
    public boolean isExists() {
        return rows == null;
    }

    /** Whether the match has the facts themselves, as in {@code collectList($m)}. */
    public boolean isCollected() {
        return rows != null && rows.collectsFacts();
    }

    /** Whether any of the facts passes a test. They are tested in the order in which they last changed, oldest first. */
    public boolean anyMatch(Predicate<Object> test) {
        return rows == null ? test.test(witness) : rows.anyMatch(test);
    }

    /** All of the facts. */
    public List<Object> facts() {
        List<Object> all = new ArrayList<>();
        anyMatch(fact -> !all.add(fact));
        return all;
    }

    /** Whether it is an aggregate over at least one reading or trend. */
    public boolean hasSeries() {
        return rows != null && rows.hasSeries();
    }

    /** Whether it has readings or trends, and none of them is fresh. Takes no time that grows with their number. */
    public boolean isStale() {
        return rows != null && rows.isStale();
    }

    /**
     * Names the facts and groups that precede the aggregate in its match, and its own group. The text tells the aggregates of
     * one rule apart, and is the same in every session.
     */
    public String scope() {
        StringBuilder scope = new StringBuilder(group == null ? "" : name(group));
        for (TupleImpl tuple = before; tuple != null; tuple = tuple.getLeftParent()) {
            Object fact =
                    tuple.getFactHandle() == null ? null : tuple.getFactHandle().getObject();
            if (fact instanceof Object[] results && results[0] instanceof Object[]) {
                scope.append('|').append(name(results[1]));
            } else if (fact instanceof Source || fact instanceof Alert || Because.series(fact) != null) {
                scope.append('|').append(name(fact));
            }
        }
        return scope.toString();
    }

    private static String name(Object fact) {
        if (fact instanceof Source source) {
            return source.name();
        }
        if (fact instanceof Alert alert) {
            return alert.id();
        }
        String series = Because.series(fact);
        return series != null ? series : String.valueOf(fact);
    }
}
