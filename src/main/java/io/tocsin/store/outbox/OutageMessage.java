package io.tocsin.store.outbox;

import io.tocsin.model.Alert;
import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What is left of a message to people, given what the receiver was told of related alerts: they get one message for an outage and
 * one for its end, also if a consequence was notified before its cause fired. A notification is left out only if the receiver has
 * accepted the one that stands for it.
 *
 * @param needed the notifications to send; empty if other messages stand for all
 * @param continues the id of the consequence whose message the only notification continues; null if it continues none
 * @param progress what to add to the {@link Notification.Attempt#progress} once the receiver has accepted it
 */
public record OutageMessage(List<Notification> needed, String continues, Map<String, String> progress) {
    /** In the progress of a cause: the id of the consequence whose message it continues. Stored in databases. */
    private static final String CONTINUES = "continues";

    /** In the progress of a message, before the id of a consequence: the message has told its end. Stored in databases. */
    private static final String ENDED = "ended ";

    /**
     * In the progress of a message, before the id of a consequence: it was notified anew after the cause with this id had continued
     * its message, so that cause stands for it no longer. Stored in databases.
     */
    private static final String ANEW = "anew ";

    /** In the progress of a message: it needed a retry, so the end of a cause may have overtaken it. Stored in databases. */
    private static final String RETRIED = "retried";

    /** In the progress of a message that names consequences: when the first of its causes was planned. Stored in databases. */
    private static final String EXPLAINED = "explained";

    /**
     * Decides about the notifications of one message.
     *
     * @param progress that of the notifications that the receiver has accepted, newest first, by the id of a {@link #related} alert
     * @param updatesInPlace whether the receiver changes the message of an alert, which must then show its end
     */
    public static OutageMessage of(
            List<Notification> notifications,
            Function<String, List<Map<String, String>>> progress,
            boolean updatesInPlace) {
        Accepted accepted = new Accepted(progress, updatesInPlace);
        List<Notification> needed = notifications.stream()
                .filter(one -> !isToldWithCause(one, accepted))
                .map(one -> accepted.showsCause(one.alert()) ? one.following(true, one.answered()) : one)
                .toList();
        Map<String, String> marks = new HashMap<>();
        needed.stream()
                .filter(one -> !updatesInPlace && Incident.of(one.alert()).count() > 0)
                .map(Notification::createdAt)
                .min(Instant::compareTo)
                .ifPresent(at -> marks.put(EXPLAINED, at.toString()));
        if (notifications.size() == 1 && !needed.isEmpty() && begins(needed.get(0))) {
            for (String id : Incident.of(needed.get(0).alert()).continues()) {
                if (accepted.isOpen(id)) {
                    marks.put(CONTINUES, id);
                    return new OutageMessage(needed, id, marks);
                }
            }
        }
        for (Notification one : needed) {
            String cause = Incident.of(one.alert()).continuedBy();
            if (cause != null && one.change() == ChangeKind.RESOLVED) {
                marks.put(ENDED + one.alertId(), "");
            } else if (cause != null && DeliveryPlan.callsForAction(one.change())) {
                marks.put(ANEW + one.alertId(), cause);
            }
            if (!updatesInPlace && !one.attempts().isEmpty() && DeliveryPlan.callsForAction(one.change())) {
                marks.put(RETRIED, "");
            }
        }
        return new OutageMessage(needed, null, marks);
    }

    /** The ids of the alerts whose accepted notifications decide about a notification; mostly none. */
    public static List<String> related(Notification one) {
        Alert alert = one.alert();
        if (alert.incident() == null && alert.suppression() == null) {
            return List.of();
        }
        Incident incident = Incident.of(alert);
        List<String> ids = new ArrayList<>(begins(one) ? incident.continues() : List.of());
        if (incident.continuedBy() != null) {
            ids.addAll(List.of(incident.continuedBy(), alert.id()));
        }
        if (endsSoonAfterItsCauseFired(one)) {
            ids.addAll(List.of(alert.suppression().id(), alert.id()));
        }
        return ids;
    }

    private static boolean begins(Notification one) {
        return one.first() && one.change() == ChangeKind.FIRED;
    }

    /**
     * Whether people get no new message. They do get one that names likely consequences, of which the earlier one has said nothing, but
     * they are not called again.
     *
     * @param updatesInPlace whether the receiver shows the cause in the earlier message instead
     */
    public boolean isQuiet(boolean updatesInPlace) {
        return continues != null
                && (updatesInPlace
                        || Incident.of(needed.get(0).alert()).effects().isEmpty()
                        || ContactMethodKind.of(needed.get(0).receiver()).equals(Optional.of(ContactMethodKind.CALL)));
    }

    private static boolean endsSoonAfterItsCauseFired(Notification one) {
        Alert alert = one.alert();
        return one.change() == ChangeKind.RESOLVED
                && alert.suppression() != null
                && alert.suppression().kind() == Suppression.Kind.CONSEQUENCE
                && alert.ack() == null
                // its end also stands for the consequences whose messages it has continued
                && Incident.of(alert).continues().isEmpty()
                && alert.firedAt()
                        .plus(Incident.ONE_OUTAGE)
                        .isAfter(alert.suppression().since());
    }

    /** Whether it acknowledges or ends a consequence, and the same will be told of its cause. */
    private static boolean isToldWithCause(Notification one, Accepted accepted) {
        Alert alert = one.alert();
        boolean answers = !DeliveryPlan.callsForAction(one.change());
        return answers
                        && alert.suppression() != null
                        // a silence may have begun after the cause ended and the alert was notified again
                        && alert.suppression().isByAlert()
                        && accepted.continuation(alert).isPresent()
                        && !accepted.wasNotifiedAnew(alert)
                || !accepted.updatesInPlace
                        && endsSoonAfterItsCauseFired(one)
                        && accepted.of(alert.id()).stream().noneMatch(sent -> sent.containsKey(RETRIED))
                        && accepted.wasExplained(alert);
    }

    /** The progress of the notifications that the receiver has accepted, by the id of a {@link #related} alert, newest first. */
    private record Accepted(Function<String, List<Map<String, String>>> byAlert, boolean updatesInPlace) {
        List<Map<String, String>> of(String alertId) {
            return byAlert.apply(alertId);
        }

        /** Whether the receiver knows an alert, and not its end. */
        boolean isOpen(String alertId) {
            return !of(alertId).isEmpty() && !of(alertId).get(0).containsKey(ENDED + alertId);
        }

        /** The progress with which a cause has continued the message of an alert; empty if none has, at this receiver. */
        Optional<Map<String, String>> continuation(Alert alert) {
            String cause = Incident.of(alert).continuedBy();
            return cause == null
                    ? Optional.empty()
                    : of(cause).stream()
                            .filter(sent -> alert.id().equals(sent.get(CONTINUES)))
                            .findFirst();
        }

        /** Whether the receiver has had a message about the cause of an alert since that alert fired. An older one has not named it. */
        boolean wasExplained(Alert alert) {
            return of(alert.suppression().id()).stream()
                    .map(sent -> sent.get(EXPLAINED))
                    .anyMatch(at -> at != null && !Instant.parse(at).isBefore(alert.firedAt()));
        }

        /** Whether the receiver has had a message about an alert since a cause continued its earlier one. */
        boolean wasNotifiedAnew(Alert alert) {
            String cause = Incident.of(alert).continuedBy();
            return of(alert.id()).stream().anyMatch(sent -> cause.equals(sent.get(ANEW + alert.id())));
        }

        /** Whether the newest message of an alert was changed to show its cause, so that the alert needs a new one. */
        boolean showsCause(Alert alert) {
            return updatesInPlace
                    && continuation(alert)
                            .filter(sent -> of(alert.id()).stream()
                                    .limit(1)
                                    .anyMatch(own -> sent.entrySet()
                                            .containsAll(withoutMark(own).entrySet())))
                            .isPresent();
        }

        private static Map<String, String> withoutMark(Map<String, String> progress) {
            Map<String, String> own = new HashMap<>(progress);
            own.remove(CONTINUES);
            return own;
        }
    }
}
