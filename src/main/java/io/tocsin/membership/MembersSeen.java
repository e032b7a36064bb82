package io.tocsin.membership;

import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Remembers which configured members have taken part, to tell one that is still being set up from one that is lost. Thread-safe. */
public final class MembersSeen {
    /** The first note of a store, which every start of a lone member writes too. */
    public static final String SET_UP = "(set-up)";

    /** Stands for every member, once all have been together. */
    private static final String ALL = "*";

    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final Consumer<String> remember;

    /**
     * Continues from earlier runs.
     *
     * @param remembered all that {@code remember} was given, on any member
     * @param remember stores one entry; must not block
     */
    public MembersSeen(Collection<String> remembered, Consumer<String> remember) {
        this.remember = remember;
        seen.addAll(remembered);
    }

    /** For members that have been together. */
    public static MembersSeen all() {
        return new MembersSeen(Set.of(ALL), entry -> {});
    }

    /** Whether notes show that no member has run with a list of several yet. Members before 0.4.0 have left none, so they do not. */
    public static boolean wasAlone(Set<String> remembered) {
        return remembered.equals(Set.of(SET_UP));
    }

    /** Notes the nodes that take part now. */
    void present(Collection<String> nodes, Collection<String> configured) {
        if (!seen.contains(ALL) && !configured.isEmpty()) {
            (nodes.containsAll(configured) ? Set.of(ALL) : nodes)
                    .stream().filter(seen::add).forEach(remember);
        }
    }

    /** Whether a node has never taken part, and the members have never been together. */
    boolean isBeingSetUp(String node) {
        return !seen.contains(ALL) && !seen.contains(node);
    }
}
