package io.tocsin.monitor.notifications;

import io.tocsin.model.Limit;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The alerts that fired and ended during a maintenance, until no window or silence matches them any longer. They are reported in
 * the step that releases the open alerts, so both share a message, also if that step comes late after a restart.
 */
final class MaintenanceReports {
    @Limit("alerts of a monitored cluster that ended in a maintenance and wait for its report")
    private static final int MAX_WAITING = 10_000;

    private final Map<String, StoredAlert> waiting = new TreeMap<>();

    /** When the first of the suppressions ends that keep alerts waiting; null if none waits. */
    private Instant nextDue;

    /** With the alerts that an earlier monitor has not reported; {@link #due} has to be called for them. */
    MaintenanceReports(Collection<StoredAlert> restored) {
        restored.forEach(life -> waiting.put(life.alert().id(), life));
    }

    /**
     * Has an alert wait for an instant; false if too many wait.
     *
     * @param life with the receivers of its report
     */
    boolean add(StoredAlert life, Instant until) {
        if (waiting.size() >= MAX_WAITING) {
            return false;
        }
        waiting.put(life.alert().id(), life);
        nextDue = Deadlines.earliest(nextDue, until);
        return true;
    }

    /** Notes that an alert is stored in another form, and returns that form with the receivers that wait for its report. */
    StoredAlert update(StoredAlert life) {
        StoredAlert updated = waiting.computeIfPresent(
                life.alert().id(), (id, old) -> life.reportingTo(old.tracking().reportTo()));
        return updated == null ? life : updated;
    }

    /** When {@link #due} has to be called next, unless the silences change before; null if no alert waits. */
    Instant nextDue() {
        return nextDue;
    }

    /** Removes and returns the alerts that nothing suppresses at an instant. */
    List<StoredAlert> due(SilenceIndex silences, Instant now) {
        List<StoredAlert> due = new ArrayList<>();
        nextDue = null;
        for (StoredAlert life : waiting.values()) {
            Suppression suppression = silences.find(life.alert(), now);
            if (suppression == null) {
                due.add(life);
            } else {
                nextDue = Deadlines.earliest(nextDue, suppression.until());
            }
        }
        due.forEach(life -> waiting.remove(life.alert().id()));
        return due;
    }

    /** A copy of the alerts that wait. */
    List<StoredAlert> waiting() {
        return List.copyOf(waiting.values());
    }
}
