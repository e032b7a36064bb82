package io.tocsin.monitor.settle;

import io.tocsin.model.AlertKey;
import io.tocsin.monitor.causes.GuessAgenda;
import io.tocsin.monitor.likely.AlertGroups;
import io.tocsin.monitor.likely.GroupAgenda;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/** Applies the likely causes once the rules have settled: first the waits for those that are pending, and later the groups. */
public final class GuessReview {
    private final AlertRegistry alerts;
    private final GuessAgenda waits;
    private final GroupAgenda agenda;
    private final AlertGroups groups;
    private final AlertSuppressor suppressor;
    private final AlertEscalator escalator;

    /** For the alerts of one cluster. */
    public GuessReview(
            AlertRegistry alerts,
            GuessAgenda waits,
            GroupAgenda agenda,
            AlertGroups groups,
            AlertSuppressor suppressor,
            AlertEscalator escalator) {
        this.alerts = alerts;
        this.waits = waits;
        this.agenda = agenda;
        this.groups = groups;
        this.suppressor = suppressor;
        this.escalator = escalator;
    }

    /** Returns the ids of the alerts that have begun or ceased to wait. The rules have to fire if there are any. */
    List<String> updateWaits(TransitionCause trigger, Instant now) {
        return waits.drain().stream()
                .filter(id -> suppressor.suppress(alerts.life(id).alert().key(), trigger, true, now))
                .toList();
    }

    /** Notes the keys whose findings have changed. */
    void readingsArrived(Collection<AlertKey> keys) {
        keys.forEach(agenda::readingArrived);
    }

    /** Returns whether any alert has joined or left a group, or has changed in one. The rules have to fire then. */
    boolean updateGroups(TransitionCause trigger, Instant now) {
        List<String> changed = groups.update(trigger, now);
        changed.forEach(id -> escalator.escalate(id, now, false));
        return !changed.isEmpty();
    }
}
