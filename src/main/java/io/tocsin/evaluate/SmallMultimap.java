package io.tocsin.evaluate;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** A multimap that takes little memory where nearly every key has one or a few values. */
final class SmallMultimap<K, V> {
    /** Up to so many values are an immutable set, more a {@link HashSet}. */
    private static final int FEW = 4;

    private final Map<K, Set<V>> values = new HashMap<>();

    void add(K key, V value) {
        Set<V> before = values.get(key);
        if (before == null) {
            values.put(key, Set.of(value));
            return;
        }
        Set<V> after = before.size() > FEW ? before : new HashSet<>(before);
        after.add(value);
        put(key, after);
    }

    void remove(K key, V value) {
        Set<V> before = values.get(key);
        if (before == null || !before.contains(value)) {
            return;
        }
        Set<V> after = before.size() > FEW ? before : new HashSet<>(before);
        after.remove(value);
        if (after.isEmpty()) {
            values.remove(key);
        } else {
            put(key, after);
        }
    }

    private void put(K key, Set<V> changed) {
        values.put(key, changed.size() > FEW ? changed : Set.copyOf(changed));
    }

    Set<V> get(K key) {
        return values.getOrDefault(key, Set.of());
    }
}
