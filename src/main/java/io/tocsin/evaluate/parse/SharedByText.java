package io.tocsin.evaluate.parse;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/**
 * Finds what was made of some rule texts, for as long as somebody else still uses it. After the edit of a table, for example, the
 * running rules have the same DRL, which is therefore neither parsed nor compiled again. It keeps nothing in memory by itself.
 * Thread-safe.
 *
 * @param <T> what is made of the texts; it must be safe to share between threads, and equal only to itself
 */
public final class SharedByText<T> {
    private final Map<T, Map<String, String>> inUse = new WeakHashMap<>();

    /** Returns what was made of exactly these texts by file name, if it is still in use. */
    public synchronized Optional<T> find(Map<String, String> texts) {
        return inUse.entrySet().stream()
                .filter(entry -> entry.getValue().equals(texts))
                .map(Map.Entry::getKey)
                .findAny();
    }

    /** Returns what has the most files in common with these texts, among all that is still in use. */
    public synchronized Optional<T> nearest(Map<String, String> texts) {
        return inUse.entrySet().stream()
                .max(Comparator.comparingLong(entry -> entry.getValue().entrySet().stream()
                        .filter(texts.entrySet()::contains)
                        .count()))
                .map(Map.Entry::getKey);
    }

    /** Offers what was made of these texts to others, and returns it. */
    public synchronized T add(Map<String, String> texts, T made) {
        inUse.put(made, Map.copyOf(texts));
        return made;
    }

    /** Offers it no longer. */
    public synchronized void remove(T made) {
        inUse.remove(made);
    }
}
