package io.tocsin.model;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.silence.Silence;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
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

    public static LifecycleState tracking(
            long life,
            List<LifecycleState.Hold> holds,
            Instant clearSince,
            Set<String> heard,
            Set<String> escalatedTo) {
        return new LifecycleState(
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
                EscalationSchedule.NONE,
                List.of(),
                PagingState.NONE,
                null,
                List.of(),
                GroupState.NONE);
    }

    /** A reason from the rule set in force, whose finding holds. */
    public static StoredFinding because(
            RuleRef rule,
            Severity severity,
            String message,
            Duration holdFor,
            Duration quietFor,
            List<Object> facts,
            int omitted) {
        return new StoredFinding(rule, severity, message, holdFor, quietFor, facts, omitted, null, null, null);
    }

    public static Silence silence(
            String id,
            List<LabelMatcher> matchers,
            Instant startsAt,
            Instant endsAt,
            String createdBy,
            String comment,
            Instant updatedAt) {
        return new Silence(id, matchers, startsAt, endsAt, createdBy, comment, updatedAt, List.of(), updatedAt, null);
    }

    /** Of which the kind says all. */
    public static Transition transition(
            String alertId,
            long revision,
            ChangeKind kind,
            Instant at,
            TransitionCause cause,
            String detail,
            String by,
            List<String> to) {
        return new Transition(alertId, revision, kind, null, at, cause, detail, by, to, null);
    }
}
