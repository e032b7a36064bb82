package io.tocsin.monitor.alert;

import io.tocsin.model.Symptom;
import io.tocsin.tracking.LifecycleState.Hold;
import io.tocsin.tracking.StoredFinding;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The reasons of an alert that ended because readings are missing, not because a reading contradicts them.
 *
 * @param lost at least one
 */
record UnconfirmedReasons(List<StoredFinding> lost) {

    /** The holds that belong to these reasons. They continue, so a reason that comes back has held all the time. */
    List<Hold> holds(List<Hold> before) {
        return before.stream()
                .filter(hold -> lost.stream()
                        .anyMatch(one -> one.severity() == hold.severity()
                                && one.rule().name().equals(hold.rule())))
                .map(hold -> hold.draining(null))
                .toList();
    }

    StoredFinding worst() {
        return lost.stream().max(Comparator.comparing(StoredFinding::severity)).orElseThrow();
    }

    /**
     * The symptom of the alert without its other reasons. It is the same while one of these has its message or none has its
     * severity; otherwise it is that of a reason with its severity.
     */
    Symptom remainingSymptom(Symptom before) {
        List<StoredFinding> alike =
                lost.stream().filter(one -> one.severity() == before.severity()).toList();
        return alike.isEmpty() || alike.stream().anyMatch(one -> one.message().equals(before.message()))
                ? before
                : symptom(before, alike.get(0));
    }

    /**
     * The symptom by a reason. It has no value, limit and details, since the known ones belong to a finding that is over.
     */
    Symptom symptom(Symptom before, StoredFinding reason) {
        return new Symptom(
                reason.severity(),
                reason.message(),
                null,
                null,
                null,
                Map.of(),
                reason.quietFor(),
                before.runbook(),
                lost.stream().map(StoredFinding::rule).distinct().toList(),
                before.sent(),
                before.annotations());
    }
}
