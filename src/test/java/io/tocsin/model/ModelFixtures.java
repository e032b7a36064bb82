package io.tocsin.model;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Creates values of this package with defaults for what most tests leave open. */
public final class ModelFixtures {
    private ModelFixtures() {}

    /** One of which it is unknown with which labels it was posted. */
    public static Posting posting(Instant startsAt, boolean repeated, List<Posting.Sender> senders) {
        return new Posting(startsAt, repeated, senders, null, null);
    }

    /** Without labels. */
    public static SeenSource seenSource(
            String node, String check, Instant lastSeen, boolean silent, long ttlMillis, int transientNodesId) {
        return new SeenSource(node, check, lastSeen, silent, ttlMillis, transientNodesId, Map.of());
    }

    /** Without labels. */
    public static Source source(String node, String check, Instant lastSeen, boolean silent, int observers) {
        return new Source(node, check, lastSeen, silent, observers, Map.of(), !silent, false, false, null);
    }

    public static Tracking tracking(
            long life, List<Tracking.Hold> holds, Instant clearSince, Set<String> heard, Set<String> escalatedTo) {
        return new Tracking(
                life,
                holds,
                clearSince,
                heard,
                escalatedTo,
                Set.of(),
                RecoveryLog.NONE,
                StateHistory.NONE,
                Set.of(),
                Map.of(),
                Schedule.NONE,
                List.of(),
                Paging.NONE,
                null,
                List.of(),
                GroupState.NONE);
    }
}
