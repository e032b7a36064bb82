package io.tocsin.evaluate.engine;

import io.tocsin.evaluate.declared.ConcludedFact;
import io.tocsin.evaluate.declared.Footing;
import io.tocsin.model.FactScope;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Trend;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.kie.api.runtime.rule.Match;

/**
 * What a match rests on at present. Each declared fact is replaced by the facts of its {@linkplain ConcludedFact#witnessesOf witnesses}, as if the rule had
 * matched those itself. Only for the thread of the session, which has to be one of {@link RuleBases}.
 */
public final class MatchedFacts {
    private final List<Object> facts = new ArrayList<>(2);
    private final List<AccumulatedFacts> accumulated = new ArrayList<>(0);

    /** Null while there is none, as under most matches. */
    private Set<ConcludedFact> declared;

    private int omitted;

    private MatchedFacts() {}

    /** Those of a match. */
    public static MatchedFacts of(Match match) {
        MatchedFacts all = new MatchedFacts();
        all.addMatch(match);
        return all;
    }

    /** How good a witness a match is for a fact that it concludes. */
    public static Footing footing(Match match) {
        MatchedFacts all = of(match);
        boolean stale = false;
        for (Object fact : all.facts) {
            if (isFresh(fact)) {
                return Footing.FRESH;
            }
            stale |= FactScope.seriesOf(fact) != null || fact instanceof Source source && source.silent();
        }
        for (AccumulatedFacts one : all.accumulated) {
            if (one.isAggregate() ? one.hasFreshSeries() : one.anyMatch(MatchedFacts::isFresh)) {
                return Footing.FRESH;
            }
            stale |= one.hasSeries();
        }
        return stale ? Footing.STALE : Footing.NONE;
    }

    /** Whether a fact is a reading, window, total or trend that is fresh. */
    public static boolean isFresh(Object fact) {
        return fact instanceof Reading reading && reading.fresh()
                || fact instanceof Statistics statistics && statistics.fresh()
                || fact instanceof Trend trend && trend.fresh();
    }

    /** Whether a fact passes a test; for a declared one, whether any fact does that it rests on. */
    static boolean anyUnder(Object fact, Predicate<Object> test) {
        if (!(fact instanceof ConcludedFact)) {
            return test.test(fact);
        }
        MatchedFacts all = new MatchedFacts();
        all.add(fact);
        return all.facts.stream().anyMatch(test)
                || all.accumulated.stream().anyMatch(one -> !one.isCollected() && one.anyMatch(test));
    }

    private void addMatch(Match match) {
        accumulated.addAll(AccumulatedFacts.of(match));
        match.getObjects().forEach(this::add);
    }

    /** An accumulate gives an array of results, each of which may be a collection that the engine goes on changing. */
    private void add(Object fact) {
        if (fact instanceof Collection<?> collected) {
            collected.forEach(this::add);
        } else if (fact instanceof Object[] results) {
            for (Object result : results) {
                add(result);
            }
        } else if (fact instanceof ConcludedFact concluded) {
            declared = declared == null ? new LinkedHashSet<>() : declared;
            if (declared.add(concluded)) {
                ConcludedFact.witnessesOf(concluded).forEach(this::addMatch);
                omitted += ConcludedFact.omittedOf(concluded);
            }
        } else {
            facts.add(fact);
        }
    }

    /** The facts that were matched or collected, and the results of aggregates; none is a declared fact. */
    public List<Object> facts() {
        return facts;
    }

    /** How many matches conclude its declared facts from further readings. */
    public int omitted() {
        return omitted;
    }

    /** Whether any of them stands in place of a declared fact. */
    public boolean hasDeclared() {
        return declared != null;
    }

    /** The facts that are known only by a result or by an {@code exists}. */
    public List<AccumulatedFacts> accumulated() {
        return accumulated;
    }

    /** The declared facts under a match, also those that it only counts, each before those that it follows from. */
    public static Set<ConcludedFact> declaredUnder(Match match) {
        MatchedFacts all = of(match);
        // the list grows meanwhile
        for (int i = 0; i < all.accumulated.size(); i++) {
            all.accumulated.get(i).declared().forEach(all::add);
        }
        return all.declared == null ? Set.of() : all.declared;
    }
}
