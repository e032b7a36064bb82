package io.tocsin.store.outbox;

import io.tocsin.model.HealthCheck;
import io.tocsin.model.Suppression;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a receiver must know of an alert now: a pure function of what it was {@link Told} and the changes since.
 *
 * <p>The oldest change that waits is sent next, unless a later one supersedes it:
 *
 * <pre>
 * the later change         supersedes an earlier one that
 * -----------------------  ----------------------------------------------------------------------------------------
 * was sent                 waits: changes arrive in order
 * is needed, and not sent  was never attempted, or has reached some addresses only: one must not hold back the others
 * is not needed            no: the alert is suppressed, or the receiver has no use for the change
 * </pre>
 *
 * An acknowledgement or end that was refused or is not needed supersedes all that waits, and so does the end of an alert whose
 * incident goes on: a retry would open that incident again after another alert has resolved it. So does any
 * acknowledgement or end for the way of a person: a retry would wake the person in vain. And so does one for a
 * receiver that is not configured at present, which would otherwise page about an old alert when it is back.
 *
 * <p>Two changes say too little to stand for all others: a fall of the severity does not supersede {@link #OUTLAST_A_FALL}, and
 * further consequences supersede further consequences only.
 *
 * @param next the notification to send once it is {@linkplain DeliveryPriority#due due}; null if the receiver is up to date
 * @param waiting how many notifications are still to be sent, the next one included
 * @param superseded the outcomes of those that wait and are not to be sent
 */
public record DeliveryPlan(Notification next, int waiting, List<Outcome> superseded) {
    /** A fall of the severity does not tell a receiver that the alert was acknowledged, or is no longer. */
    public static final List<ChangeKind> OUTLAST_A_FALL = List.of(ChangeKind.ACKNOWLEDGED, ChangeKind.ACK_EXPIRED);

    /** The state detail of an acknowledgement or end that was planned while its receiver was not configured. Stored. */
    public static final String RECEIVER_ABSENT = "its receiver is not configured";

    /** The state detail of the end of an alert at a receiver that is configured to get none. */
    public static final String END_NOT_WANTED = "the receiver has send_resolved: false";

    /** A notification that is older has waited. */
    public static final Duration LATE = Duration.ofSeconds(5);

    /** Follows the name of a person in the reason why a resolution is skipped after their shift. */
    public static final String OFF_DUTY = " is no longer on call";

    /** The detail of an end that {@link #onlyCancels}. Stored. */
    public static final String ONLY_CANCELS = "the shift has ended, so only a message that still repeats is cancelled";

    static final DeliveryPlan UP_TO_DATE = new DeliveryPlan(null, 0, List.of());

    /**
     * Decides for one receiver and alert.
     *
     * @param before what the receiver was told before the first row
     * @param rows by revision
     */
    static DeliveryPlan of(Told before, List<OutboxRow> rows) {
        // from the newest to the oldest, so that the reason names a change that is not superseded itself
        OutboxRow[] supersededBy = new OutboxRow[rows.size()];
        for (int i = rows.size() - 2; i >= 0; i--) {
            for (int later = rows.size() - 1; later > i && rows.get(i).waits(); later--) {
                if (supersedes(rows.get(later), rows.get(i))
                        && (supersededBy[i] == null || supersededBy[later] == null)) {
                    supersededBy[i] = rows.get(later);
                }
            }
        }
        Told told = before;
        Notification next = null;
        int waiting = 0;
        List<Outcome> superseded = new ArrayList<>(0);
        for (int i = 0; i < rows.size(); i++) {
            OutboxRow row = rows.get(i);
            if (supersededBy[i] != null) {
                String why = supersededBy(supersededBy[i].revision(), supersededBy[i].change());
                superseded.add(new Outcome(row.notification(), null, NotificationState.SKIPPED, why, null));
                row = row.with(Fate.SUPERSEDED, false, null);
            } else if (row.waits() && waiting++ == 0) {
                next = told.toSend(row.notification());
            }
            told = told.after(row);
        }
        return new DeliveryPlan(next, waiting, superseded.isEmpty() ? List.of() : superseded);
    }

    private static boolean supersedes(OutboxRow later, OutboxRow earlier) {
        Notification n = earlier.notification();
        boolean replaced = standsFor(later, earlier) && (n.attempts().isEmpty() || n.partlyDelivered());
        return switch (later.fate()) {
            case SENT -> standsFor(later, earlier);
            case WAITS ->
                replaced
                        || endsBeforeItsIncident(later.notification())
                        || answersWay(later.notification())
                        || RECEIVER_ABSENT.equals(later.notification().stateDetail());
            case SUPERSEDED -> replaced;
            case REFUSED -> replaced || !callsForAction(later.change());
            case UNNEEDED -> !callsForAction(later.change());
        };
    }

    private static boolean answersWay(Notification n) {
        return ContactMethodKind.isWay(n.receiver()) && !callsForAction(n.change());
    }

    /** Whether it acknowledges an incident in place of the end of its alert; see {@code SharedIncidents}. */
    private static boolean endsBeforeItsIncident(Notification n) {
        return n.change() == ChangeKind.ACKNOWLEDGED && !n.alert().open();
    }

    private static boolean standsFor(OutboxRow later, OutboxRow earlier) {
        if (!standsForOtherChanges(later.reason())) {
            return later.reason() == earlier.reason();
        }
        return later.change() != ChangeKind.FELL || !OUTLAST_A_FALL.contains(earlier.change());
    }

    /** Whether a change with this reason, which may be null, can supersede other kinds of changes than its own. */
    public static boolean standsForOtherChanges(ChangeReason reason) {
        return reason != ChangeReason.CONSEQUENCES;
    }

    /**
     * Whether a notification that is due is held back, as its alert is suppressed by now: the end of the suppression notifies anew.
     * A receiver that knows the alert is notified of its acknowledgement and its end, and of the news of an alert that flaps. After a
     * refusal it is unknown whether the receiver knows the alert, except for an end: that is repeated only if it may. A page for a
     * critical alert is repeated although it flaps.
     *
     * @param n with the present suppression of its alert
     */
    public static boolean isSuppressed(Notification n) {
        AlertPhase phase = AlertPhase.of(n.alert());
        return n.alert().suppression() != null
                && switch (n.change()) {
                    case RESOLVED -> false;
                    case ACKNOWLEDGED -> n.timesGivenUp() > 0;
                    default ->
                        !phase.mayNotify()
                                || n.timesGivenUp() > 0
                                        && !phase.mayEscalate(n.alert().severity());
                };
    }

    /** Whether a notification has waited, so that its alert has to be read again before it is sent. */
    public static boolean needsRefresh(Notification n, Instant now) {
        return n.createdAt().isBefore(now.minus(LATE)) && n.alert().open();
    }

    /** A notification with what suppresses its alert by now, which is null if nothing does. */
    public static Notification refreshed(Notification n, Suppression present) {
        return present == null ? n : n.with(n.alert().suppressed(present));
    }

    /**
     * Why a notification that is due is not offered to its receiver; empty if it is, and the {@link ChangeFilter} decides.
     *
     * @param takesEnds whether the ends of alerts are delivered to the receiver
     */
    public static Optional<String> skips(Notification n, boolean takesEnds) {
        if (isSuppressed(n)) {
            return Optional.of(n.alert().suppression().notSent());
        }
        if (!takesEnds && !n.alert().open()) {
            return Optional.of(END_NOT_WANTED);
        }
        boolean callsAboutContact = n.alert().symptom().context().containsKey(HealthCheck.CONTACT)
                && ContactMethodKind.of(n.receiver()).equals(Optional.of(ContactMethodKind.CALL));
        return callsAboutContact ? Optional.of("nobody is called about a contact method that fails") : Optional.empty();
    }

    /** Whether an end has no message of its own, and is delivered only to stop an earlier one that repeats. */
    public static boolean onlyCancels(Notification n) {
        return n.has(Circumstance.Kind.ONLY_CANCELS);
    }

    /** Whether a notification ends an alert at a removed receiver, while the alert goes on; see {@code Rerouting}. */
    public static boolean leavesReceiver(Notification n) {
        return n.change() == ChangeKind.RESOLVED && n.alert().open();
    }

    /** Whether a notification opens its incident if that is not open, at a receiver that keeps incidents. */
    public static boolean triggers(Notification n) {
        return callsForAction(n.change()) || n.isTaken();
    }

    /** Whether people have to act on a change: it is neither an acknowledgement nor the end of the alert. */
    public static boolean callsForAction(ChangeKind change) {
        return change != ChangeKind.ACKNOWLEDGED && change != ChangeKind.RESOLVED;
    }

    /** Why a notification is skipped for a later one, such as {@code superseded by revision 4 (resolved)}. */
    public static String supersededBy(long revision, ChangeKind change) {
        return "superseded by revision " + revision + " (" + change.wire() + ")";
    }
}
