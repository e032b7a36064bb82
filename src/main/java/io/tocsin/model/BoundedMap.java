package io.tocsin.model;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Maps that forget their oldest entry when they are full. Each is for one thread. Internal: not for rules or other applications,
 * as any version may change it.
 */
public final class BoundedMap {
    private BoundedMap() {}

    /** A map that keeps the keys that were added last. */
    public static <K, V> Map<K, V> lastAdded(int most) {
        return of(most, false);
    }

    /** A map that keeps the keys that were read or written last. */
    public static <K, V> Map<K, V> lastUsed(int most) {
        return of(most, true);
    }

    private static <K, V> Map<K, V> of(int most, boolean byUse) {
        return new LinkedHashMap<>(16, 0.75f, byUse) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > most;
            }
        };
    }
}
