package io.tocsin.model;

import java.util.AbstractSequentialList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.ListIterator;

/**
 * What {@code collectList} gives a rule: a list that the rule cannot change, with the fact that changed last at its end.
 *
 * <p>A rule that collects the health checks of a thousand servers is evaluated again at each scrape. Once a helper such as {@link
 * Rules#losesMost} has asked about the list, its counts are therefore kept up to date as facts come and go.
 */
public final class CollectedFacts extends AbstractSequentialList<Object> {
    private final List<Object> facts = new LinkedList<>();

    /** Null until a helper asks. */
    private CheckCounts counts;

    private CollectedFacts() {}

    /** The engine's side of a list. It is not safe for use by several threads. */
    public static final class Collector {
        private final CollectedFacts list = new CollectedFacts();

        /** Begins with an empty list. */
        public Collector() {}

        /** Appends a value, which may be null. */
        public void add(Object value) {
            list.facts.add(value);
            list.count(value, 1);
        }

        /** Removes the very object that was added. The oldest one is found at once. */
        public void remove(Object value) {
            for (Iterator<Object> each = list.facts.iterator(); each.hasNext(); ) {
                if (each.next() == value) {
                    each.remove();
                    list.count(value, -1);
                    return;
                }
            }
        }

        /** The list, which follows later changes. */
        public CollectedFacts list() {
            return list;
        }
    }

    private void count(Object value, int more) {
        if (counts != null) {
            counts.count(value, more);
        }
    }

    /** The counts of any collection. Only those of a collected list are kept for the next call. */
    static CheckCounts countsOf(Collection<?> checks) {
        if (!(checks instanceof CollectedFacts collected)) {
            return new CheckCounts(checks);
        }
        if (collected.counts == null) {
            collected.counts = new CheckCounts(collected.facts);
        }
        return collected.counts;
    }

    @Override
    public ListIterator<Object> listIterator(int index) {
        return Collections.unmodifiableList(facts).listIterator(index);
    }

    @Override
    public int size() {
        return facts.size();
    }
}
