package io.tocsin.store.outbox;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.Wire;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import java.util.Optional;

/** Which changes of an alert a kind of receiver needs. Real and simulated receivers both ask here. Recordings store the names. */
public enum ChangeFilter implements Wire {
    /** The log takes every change. */
    ALL,
    /**
     * A chat or mail needs no end of an alert whose start it did not send, unless a silence or maintenance held the start back. Nor
     * does it need an acknowledgement that came before the receiver was due.
     */
    MESSAGES,
    /** Like {@link #MESSAGES} without further consequences, each of which would ring. */
    ALARMS,
    /** Web Push, ntfy and Gotify are like {@link #MESSAGES} without further consequences, each of which would be a banner. */
    PUSH,
    /** Like {@link #MESSAGES} without acknowledgements, which Alertmanager's format does not have. */
    GROUPS,
    /** Like {@link #MESSAGES} without the person's own acknowledgement. */
    SMS,
    /** What asks for an answer, and a colleague's acknowledgement, of which a person who has missed the call gets an SMS. */
    CALLS,
    /** What opens, changes or closes an incident. */
    PAGERDUTY,
    /** Also each escalation, since a person may have resolved the incident while the alert went on. */
    PAGERDUTY_WITH_ANSWERS,
    /** What opens, repeats or closes an alert there. */
    OPSGENIE;

    /** Begins the detail of an acknowledgement that is the first that a team hears of an alert with a new label. Stored. */
    public static final String BY_NEW_LABEL = "a new label routes the alert to this receiver; ";

    /**
     * Why a notification is not needed; empty if it is.
     *
     * @param unknown the reason to give if it follows up on an alert of which the receiver was not notified
     */
    public Optional<String> skips(Notification one, String unknown) {
        boolean grows = one.addsConsequences() && !one.first();
        String reason = switch (this) {
            case ALL -> null;
            case MESSAGES -> message(one, unknown);
            case ALARMS -> grows ? "further consequences do not ring again" : message(one, unknown);
            case PUSH -> grows ? "further consequences are not pushed" : message(one, unknown);
            case GROUPS ->
                one.change() == ChangeKind.ACKNOWLEDGED && !one.first()
                        ? "Alertmanager's format has no acknowledgements"
                        : one.first() && one.addsConsequences() && !one.alert().open()
                                ? unknown
                                : message(one, unknown);
            case SMS, CALLS -> phone(one, unknown);
            case PAGERDUTY, PAGERDUTY_WITH_ANSWERS, OPSGENIE -> incident(one, unknown);
        };
        return Optional.ofNullable(reason);
    }

    /** Whether each message of this kind of receiver is a call, an SMS or a push. */
    public boolean goesToPhone() {
        return this == ALARMS || this == PUSH || this == SMS || this == CALLS;
    }

    /** Whether a notification asks the person for an answer. */
    public static boolean asks(Notification one) {
        return one.alert().open() && !one.alert().acknowledged() && (one.change() != ChangeKind.FELL || one.first());
    }

    private static String message(Notification one, String unknown) {
        ChangeKind change = one.change();
        if (!change.told()) {
            return change.wire() + " is not notified";
        }
        boolean followsUp = change == ChangeKind.RESOLVED && one.reason() == null
                || change == ChangeKind.ACKNOWLEDGED && !one.routed();
        return followsUp && one.first() ? unknown : null;
    }

    private String phone(Notification one, String unknown) {
        Ack ack = one.alert().ack();
        boolean acknowledges = one.change() == ChangeKind.ACKNOWLEDGED;
        ContactMethodKind way = this == CALLS ? ContactMethodKind.CALL : ContactMethodKind.SMS;
        if (acknowledges && ack != null && way.receiver(ack.by()).equals(one.receiver())) {
            return ack.by() + " has acknowledged it";
        }
        // for a team that is affected late, brought in by a label or silenced by another, the SMS is the only word of
        // its outage
        boolean onlyWord = this == SMS
                && (one.isTaken() || one.routed() && one.isSilenceNotice() || one.has(Circumstance.Kind.NEW_LABEL));
        boolean needless = acknowledges ? one.first() && !onlyWord : this == CALLS && !asks(one);
        return needless ? "nobody is woken for this change" : message(one, unknown);
    }

    private String incident(Notification one, String unknown) {
        if (one.alert().incidentId() == null) {
            return "the incident is now that of the cause";
        }
        // only a new incident could show them, while the paused escalation of a shared cause has left this one
        // acknowledged
        if (one.reason() == ChangeReason.CONSEQUENCES && one.answered() && !one.first()) {
            return "further consequences do not page again";
        }
        return switch (one.change()) {
            case FIRED, RAISED, ACK_EXPIRED -> null;
            case FELL -> fall(one, unknown);
            case ESCALATED, ROUTED -> triggersAgain(one) ? null : "the incident is already open at PagerDuty";
            // other alerts may have opened the incident
            case ACKNOWLEDGED, RESOLVED ->
                one.first() && one.alert().incident() == null && !one.isTaken() ? unknown : null;
            case PENDING, STALE, FRESH, LAPSED -> one.change().wire() + " is not notified";
        };
    }

    private String fall(Notification one, String unknown) {
        if (!one.first()) {
            return this == OPSGENIE ? "the alert keeps its priority" : null;
        }
        return one.routed() && !one.alert().acknowledged() ? null : unknown;
    }

    /** Whether an alert has begun another incident after its first one went to a cause. Knowing the alert says nothing of that one. */
    private static boolean hasNewIncident(Alert alert) {
        return alert.incidentId().startsWith(alert.id() + ".");
    }

    private boolean triggersAgain(Notification one) {
        return this == OPSGENIE
                || one.first()
                || one.answered()
                || hasNewIncident(one.alert())
                || one.reason() == ChangeReason.CONSEQUENCES
                || this == PAGERDUTY_WITH_ANSWERS && one.change() == ChangeKind.ESCALATED;
    }
}
