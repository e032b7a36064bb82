package io.tocsin.collect.metrics;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Keeps equal immutable values in memory once: most series have their labels in common with others. Remembers some values that were met
 * lately, as long as a series has them; one that it does not know is only kept by its series. Thread-safe, as a lost update costs nothing but memory.
 */
final class SharedValues<T> {
    private static final int SIZE = 1 << 14;

    private final AtomicReferenceArray<WeakReference<T>> values = new AtomicReferenceArray<>(SIZE);

    /** An equal value, as an object that others have too; null for null. */
    T shared(T value) {
        if (value == null) {
            return null;
        }
        int hash = value.hashCode();
        int place = (hash ^ hash >>> 14) & SIZE - 1;
        WeakReference<T> met = values.get(place);
        T known = met == null ? null : met.get();
        if (value.equals(known)) {
            return known;
        }
        values.set(place, new WeakReference<>(value));
        return value;
    }
}
