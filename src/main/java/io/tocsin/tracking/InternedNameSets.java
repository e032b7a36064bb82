package io.tocsin.tracking;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Interns sets of names that repeat often, such as the receivers of alerts. */
public final class InternedNameSets {
    /** More than the usual number of combinations; further ones are not interned. */
    private static final int MOST = 1000;

    private static final Map<Set<String>, Set<String>> HELD = new ConcurrentHashMap<>();

    private InternedNameSets() {}

    /** The same names as an immutable set. */
    public static Set<String> once(Set<String> names) {
        Set<String> held = HELD.get(names);
        if (held != null) {
            return held;
        }
        Set<String> copy = Set.copyOf(names);
        if (HELD.size() < MOST) {
            HELD.put(copy, copy);
        }
        return copy;
    }
}
