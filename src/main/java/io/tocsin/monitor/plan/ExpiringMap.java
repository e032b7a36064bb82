package io.tocsin.monitor.plan;

import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** A map that drops its oldest entries once they are over, as there may be ever new types of alerts. It may return such an entry. */
final class ExpiringMap<K, V> {
    private final Map<K, V> entries = new LinkedHashMap<>();
    private final Function<V, Instant> over;

    ExpiringMap(Function<V, Instant> over) {
        this.over = over;
    }

    V get(K key) {
        return entries.get(key);
    }

    /** Adds or replaces an entry that is not over. */
    void put(K key, V value, Instant now) {
        entries.remove(key);
        entries.put(key, value);
        Iterator<V> oldest = entries.values().iterator();
        while (over.apply(oldest.next()).isBefore(now)) {
            oldest.remove();
        }
    }

    int size() {
        return entries.size();
    }
}
