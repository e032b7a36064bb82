package io.tocsin.monitor.registry;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Severity;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The latest alerts that have ended: how often their state changed, for the next alert of the key, and why they ended, for a
 * user who still wants to change one of them.
 */
public final class EndedAlerts {
    private static final int MAX_REASONS = 1000;

    /** Keys without an open alert whose changes of state are remembered. */
    private static final int MAX_HISTORIES = 50_000;

    /** The recent changes of state of keys without an open alert, in the order in which their alerts ended. */
    private final Map<AlertKey, StateHistory> histories = new LinkedHashMap<>();

    /** The last revisions of pending alerts that lapsed in this step. */
    private final Map<AlertKey, Long> lapsedRevisions = new HashMap<>();

    /** Since when the readings under the alerts that resolved in this step are normal, by id. */
    private final Map<String, Instant> normalSince = new HashMap<>();

    /** Why the latest alerts have ended, by id. */
    private final Map<String, Reason> reasons = BoundedMap.lastAdded(MAX_REASONS);

    private record Reason(boolean lapsed, String because) {}

    /** Adds an alert that ended under an earlier owner of the cluster; call it in the order of time. */
    void restore(AlertKey key, Severity severity, Instant firedAt, Instant endedAt) {
        StateHistory before = histories.getOrDefault(key, StateHistory.NONE);
        remember(key, before.with(firedAt, severity).answered().with(endedAt, null), endedAt);
    }

    /**
     * Adds what only the last alert of a key knows: since when its problem has come and gone. That may be before all the firings that a
     * restart reads, and it begins again after a response.
     */
    void restore(StoredAlert last) {
        StateHistory history = last.wholeHistory();
        if (history.criticalSince() != null) {
            histories.put(last.alert().key(), history);
        }
    }

    /**
     * Adds an alert that has ended.
     *
     * @param lapsed whether it was pending, so that the next alert of the key has its id
     */
    void add(StoredAlert life, boolean lapsed, Instant at) {
        Alert alert = life.alert();
        reasons.put(alert.id(), new Reason(lapsed, alert.resolution().because()));
        if (lapsed) {
            lapsedRevisions.put(alert.key(), alert.revision());
        } else {
            normalSince.put(alert.id(), life.tracking().clearSince());
            remember(alert.key(), life.wholeHistory(), at);
        }
    }

    private void remember(AlertKey key, StateHistory history, Instant at) {
        histories.remove(key);
        histories.put(key, history);
        Iterator<StateHistory> oldest = histories.values().iterator();
        while (oldest.hasNext() && (!oldest.next().counts(at) || histories.size() > MAX_HISTORIES)) {
            oldest.remove();
        }
    }

    /** Removes an alert whose id is in use again. */
    void reopened(String alertId) {
        reasons.remove(alertId);
    }

    /** The next alerts belong to another step, so they do not continue the revisions of those that lapsed. */
    void endStep() {
        lapsedRevisions.clear();
        normalSince.clear();
    }

    /** Since when the readings under an alert that resolved in this step are normal; null if it did not end by readings. */
    public Instant normalSince(String alertId) {
        return normalSince.get(alertId);
    }

    /** Why an alert has ended; null if it is unknown here. */
    String reason(String alertId) {
        Reason reason = reasons.get(alertId);
        return reason == null
                ? null
                : "alert " + alertId + (reason.lapsed ? " is over: " : " is resolved: ") + reason.because;
    }

    /** The last revision of a pending alert of a key that lapsed in this step; 0 if there is none. */
    long lapsedRevision(AlertKey key) {
        return lapsedRevisions.getOrDefault(key, 0L);
    }

    /** The recent changes of the alerts that a key has had. */
    StateHistory history(AlertKey key, Instant at) {
        StateHistory history = histories.getOrDefault(key, StateHistory.NONE);
        return history.counts(at) ? history : StateHistory.NONE;
    }
}
