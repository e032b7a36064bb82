package io.tocsin.evaluate.engine;

import io.tocsin.model.Alert;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.FactScope;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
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
import org.drools.core.util.index.TupleList;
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
    private final boolean exists;

    private AccumulatedFacts(AggregateRows rows, Object witness, TupleImpl before, Object group, boolean exists) {
        this.rows = rows;
        this.witness = witness;
        this.before = before;
        this.group = group;
        this.exists = exists;
    }

    /** One for each aggregate of a match, also inside an {@code exists}, and for each {@code exists} of a single pattern. */
    static List<AccumulatedFacts> of(Match match) {
        List<AccumulatedFacts> found = new ArrayList<>(0);
        addConditions((TupleImpl) match, null, found);
        return found;
    }

    /**
     * Goes back through the conditions that led to a tuple.
     *
     * @param exists the tuple before the {@code exists} that encloses the conditions; null for those of the rule itself
     */
    private static void addConditions(TupleImpl last, TupleImpl exists, List<AccumulatedFacts> found) {
        boolean enclosed = exists != null;
        for (TupleImpl result = last, tuple = last.getLeftParent();
                tuple != null && (!enclosed || result.getIndex() > exists.getIndex());
                result = tuple, tuple = tuple.getLeftParent()) {
            if (tuple.getContextObject() instanceof AccumulateContext one) {
                found.add(new AccumulatedFacts((AggregateRows) one.getFunctionContext(), null, tuple, null, enclosed));
            } else if (tuple.getContextObject() instanceof GroupByContext) {
                Object[] group = (Object[]) result.getFactHandle().getObject();
                found.add(new AccumulatedFacts(AggregateRows.of((Object[]) group[0]), null, tuple, group[1], enclosed));
            } else if (tuple.getSink().getType() == NodeTypeEnums.ExistsNode) {
                if (tuple.getContextObject() instanceof TupleList matches && !matches.isEmpty()) {
                    addConditions(matches.getFirst(), tuple, found);
                } else if (tuple.getBlocker() != null) {
                    Object witness = tuple.getBlocker().getFactHandle().getObject();
                    found.add(new AccumulatedFacts(null, witness, tuple, null, true));
                }
            }
        }
    }

    /** Whether it is part of an {@code exists}, for which the engine knows only one of the matches that fit. */
    public boolean isExists() {
        return exists;
    }

    /** Whether it is an aggregate, and not a single pattern inside an {@code exists}. */
    public boolean isAggregate() {
        return rows != null;
    }

    /** Whether the match has the facts themselves, as in {@code collectList($m)}. */
    public boolean isCollected() {
        return !exists && rows.collectsFacts();
    }

    /** Whether any of the facts passes a test. They are tested in the order in which they last changed, oldest first. */
    public boolean anyMatch(Predicate<Object> test) {
        return anyOwn(fact -> MatchedFacts.anyUnder(fact, test));
    }

    /** The declared facts, in place of which all other methods see what these rest on. */
    List<Object> declared() {
        List<Object> declared = new ArrayList<>();
        anyOwn(fact -> fact instanceof DeclaredFact && !declared.add(fact));
        return declared;
    }

    private boolean anyOwn(Predicate<Object> test) {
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
        return rows == null ? anyMatch(fact -> FactScope.seriesOf(fact) != null) : rows.hasSeries();
    }

    /** For an aggregate, whether any of its readings or trends is fresh. */
    boolean hasFreshSeries() {
        return rows.hasSeries() && !rows.isStale();
    }

    /** Whether a fact is a window, total or trend without fresh readings. Unlike a stale reading, it soon ceases to be a fact. */
    static boolean fades(Object fact) {
        return fact instanceof Statistics statistics && !statistics.fresh()
                || fact instanceof Trend trend && !trend.fresh();
    }

    /** Whether any of the facts {@linkplain #fades fades}. */
    public boolean hasFading() {
        return rows == null ? anyMatch(AccumulatedFacts::fades) : rows.fading() > 0;
    }

    /**
     * Adds the facts that are about series to a set, those that fade first, and returns how many it has left out.
     *
     * @param max how many to add at most
     */
    public int addSeriesTo(Set<Object> named, int max) {
        List<Object> added = new ArrayList<>();
        int fading = rows == null ? max : rows.fading();
        anyMatch(fact -> added.size() >= Math.min(fading, max) || fades(fact) && !added.add(fact));
        anyMatch(fact -> added.size() >= max || FactScope.seriesOf(fact) != null && !fades(fact) && !added.add(fact));
        named.addAll(added);
        return rows == null ? 0 : Math.max(0, rows.series() - added.size());
    }

    /** Whether it has readings or trends, and none of them is fresh. Takes no time that grows with their number. */
    public boolean isStale() {
        return !exists && rows.isStale();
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
        } else if (fact instanceof Statistics statistics) {
            names.add(statistics.node());
            names.addAll(statistics.labels().values());
        } else if (fact instanceof DeclaredFact declared) {
            DeclaredFact.valuesOf(declared).forEach(value -> addNames(value, names));
        } else if (fact instanceof Collection<?> parts) {
            parts.forEach(part -> addNames(part, names));
        } else if (fact instanceof String text) {
            names.add(text);
        }
    }
}
