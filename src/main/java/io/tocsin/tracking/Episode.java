package io.tocsin.tracking;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Joins the alerts of a critical problem that comes and goes, so that they share one escalation. A service that is down for four
 * minutes in every five raises a new alert each time, and each one goes on where the last one stopped. Stored with the alert.
 *
 * @param firstId the id of the first of these alerts, which may be this one
 * @param earlierIncident the {@linkplain Alert#incidentId incident} of the alert before this one; null if there is none
 * @param repeats whether the problem has come back before, or has outlasted a cause
 * @param resumedAt when this alert last went on with an interrupted escalation; null if it has not
 * @param interruption the escalation that waits for the problem to come back; null if none does
 */
public record Episode(
        String firstId, String earlierIncident, boolean repeats, Instant resumedAt, Interruption interruption) {
    /** A problem that is back within this time goes on with its escalation. */
    public static final Duration LONGEST_GAP = Duration.ofMinutes(15);

    /**
     * How far an escalation had got when its alert resolved, fell to a warning, or was held back by a cause.
     *
     * @param at when that happened
     * @param escalatedTo as in {@link LifecycleState}
     * @param waiting by receiver, the notifications that were still to come, such as the call of {@code call after 5m}
     */
    public record Interruption(
            Instant at,
            int level,
            Instant levelSince,
            EscalationSchedule schedule,
            Set<String> escalatedTo,
            Map<String, PagingState.Wait> waiting) {
        public Interruption {
            escalatedTo = Set.copyOf(escalatedTo);
            waiting = Map.copyOf(waiting);
        }
    }

    /** One that begins with an alert. */
    public static Episode of(String alertId) {
        return new Episode(alertId, null, false, null, null);
    }

    /** Whether a problem that went away at one instant would still go on with its escalation at another. */
    public static boolean isWithinGap(Instant gone, Instant now) {
        return !now.isAfter(gone.plus(LONGEST_GAP));
    }

    /** Whether an escalation would go on if the problem came back at an instant. */
    public boolean awaitsReturn(Instant now) {
        return interruption != null && isWithinGap(interruption.at, now);
    }

    /** Whether an id is that of its first alert, or of a later alert with the same key. */
    public boolean covers(String alertId) {
        return AlertKey.haveSameKey(firstId, alertId) && AlertKey.number(alertId) >= AlertKey.number(firstId);
    }

    /** The same with another {@link #interruption}, which may be null. */
    public Episode with(Interruption other) {
        return new Episode(firstId, earlierIncident, repeats, resumedAt, other);
    }

    /** The same, which {@link #repeats}. */
    public Episode repeating() {
        return new Episode(firstId, earlierIncident, true, resumedAt, interruption);
    }

    /** The same after its escalation has gone on. */
    public Episode resumed(Instant now) {
        return new Episode(firstId, earlierIncident, true, now, null);
    }

    /** The same for the alert with an id that follows another. If a new label has changed their key, the ids count anew. */
    public Episode after(Alert earlier, String nextId) {
        String first = AlertKey.haveSameKey(firstId, nextId) ? firstId : nextId;
        return new Episode(first, earlier.incidentId(), true, null, interruption);
    }

    /**
     * The same after the clock has jumped.
     *
     * @param move replaces the instants from which something lasts
     * @param by how far the clock has jumped
     */
    public Episode moved(UnaryOperator<Instant> move, Duration by) {
        if (interruption == null) {
            return this;
        }
        Map<String, PagingState.Wait> waiting = new HashMap<>(interruption.waiting);
        waiting.replaceAll((receiver, wait) -> wait.moved(by));
        return with(new Interruption(
                move.apply(interruption.at),
                interruption.level,
                move.apply(interruption.levelSince),
                interruption.schedule.moved(move),
                interruption.escalatedTo,
                waiting));
    }
}
