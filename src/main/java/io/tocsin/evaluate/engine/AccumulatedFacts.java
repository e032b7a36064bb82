package io.tocsin.evaluate.engine;

import io.tocsin.model.Alert;
import io.tocsin.model.Because;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Trend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.drools.base.reteoo.NodeTypeEnums;
import org.drools.core.reteoo.AccumulateNode.AccumulateContext;
import org.drools.core.reteoo.AccumulateNode.GroupByContext;
import org.drools.core.reteoo.TupleImpl;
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

    /** Whether any of the facts is a reading or a trend. */
    public boolean hasSeries() {
        return rows == null ? Because.series(witness) != null : rows.hasSeries();
    }

    /** Whether it has readings or trends, and none of them is fresh. Takes no time that grows with their number. */
    public boolean isStale() {
        return rows != null && rows.isStale();
    }

    /** What tells it from the same aggregate in other matches: its group, and the nodes, labels and groups before it. */
    public Set<String> about() {
        Set<String> about = new HashSet<>();
        addNames(group, about);
        for (TupleImpl tuple = before; tuple != null; tuple = tuple.getLeftParent()) {
            Object fact =
                    tuple.getFactHandle() == null ? null : tuple.getFactHandle().getObject();
            addNames(fact instanceof Object[] results && results[0] instanceof Object[] ? results[1] : fact, about);
        }
        return about;
    }

    private static void addNames(Object fact, Set<String> names) {
        if (fact instanceof Reading reading) {
            names.add(reading.node());
            names.addAll(reading.labels().values());
        } else if (fact instanceof Alert alert) {
            names.add(alert.node());
            names.addAll(alert.labels().values());
        } else if (fact instanceof Source source) {
            names.add(source.node());
        } else if (fact instanceof Trend trend) {
            names.add(trend.node());
        } else if (fact instanceof Collection<?> parts) {
            parts.forEach(part -> addNames(part, names));
        } else if (fact instanceof String text) {
            names.add(text);
        }
    }
}
