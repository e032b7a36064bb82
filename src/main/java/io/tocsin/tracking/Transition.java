package io.tocsin.tracking;

import java.time.Instant;
import java.util.List;

/**
 * One change of an alert, kept as its history.
 *
 * @param alertId the alert
 * @param revision the resulting revision
 * @param kind what happened
 * @param reason what the kind leaves open; null if nothing
 * @param at when it happened
 * @param cause what triggered it
 * @param detail one line for people: the reason, the person, the level
 * @param by the person or integration that requested it; null if none did
 * @param to the receivers of an escalation or a {@link #reminder}; empty otherwise
 * @param circumstances what the detail says, as fields; null to read them from the words of an earlier release
 */
public record Transition(
        String alertId,
        long revision,
        ChangeKind kind,
        ChangeReason reason,
        Instant at,
        TransitionCause cause,
        String detail,
        String by,
        List<String> to,
        List<Circumstance> circumstances) {
    public Transition {
        to = List.copyOf(to);
        circumstances =
                circumstances == null ? EarlierDetails.circumstances(kind, detail, null) : List.copyOf(circumstances);
    }

    /** Whether it tells of a recovery action: one that begins, ends, waits or is stopped. */
    public boolean recovery() {
        return kind == ChangeKind.ROUTED && by != null;
    }

    /** Whether it repeats the notification of people who have asked for that, as no one has acknowledged. */
    public boolean reminder() {
        return kind == ChangeKind.ROUTED && !to.isEmpty();
    }

    /** False if it is certain that no other alert has begun or ceased to suppress this one by it. */
    public boolean mayBeSuppressionByAlert() {
        return kind == ChangeKind.ROUTED && !recovery() && !reminder() && !has(Circumstance.Kind.SILENCED);
    }

    /** Whether a person has withdrawn an acknowledgement or passed the alert on. */
    public boolean handsOn() {
        return cause == TransitionCause.COMMAND
                && switch (kind) {
                    case ACK_EXPIRED, ESCALATED -> true;
                    case ROUTED -> has(Circumstance.Kind.HANDED_ON);
                    default -> false;
                };
    }

    /** The same with another {@link #detail}. */
    public Transition saying(String text) {
        return new Transition(alertId, revision, kind, reason, at, cause, text, by, to, circumstances);
    }

    /** Whether one of its circumstances is of a kind. */
    public boolean has(Circumstance.Kind wanted) {
        return circumstances.stream().anyMatch(one -> one.kind() == wanted);
    }
}
