package io.tocsin.notify.dispatch;

import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Receiver;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.MessageLog;
import io.tocsin.store.kept.SentMessage;
import io.tocsin.store.kept.SentMessage.Kind;
import io.tocsin.store.kept.SentMessage.Outcome;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Enters each message that a service has accepted in the {@link MessageLog}. Calls and SMS are left to their own kind, as one of them
 * can stand for several attempts, and its outcome arrives later. Any thread.
 *
 * @param personOf the person whose contact method a receiver is at present
 */
public record MessageRecorder(MessageLog log, Function<String, Optional<String>> personOf) {
    /**
     * Enters the message of an attempt, if one has gone out.
     *
     * @param quiet whether it only continues an earlier message, and so notifies nobody again
     */
    void attempted(
            ReceiverSettings settings,
            List<Notification> notifications,
            boolean quiet,
            Instant at,
            DeliveryResult result) {
        boolean accepted = result instanceof DeliveryResult.Delivered && !result.equals(Receiver.NOT_SENT)
                || result.progress().containsKey(Notification.Attempt.PARTLY_DELIVERED);
        // the repetition for the remaining addresses is the same message
        if (!accepted || notifications.stream().allMatch(Notification::partlyDelivered)) {
            return;
        }
        String receiver = notifications.get(0).receiver();
        List<Notification> asking = quiet
                ? List.of()
                : notifications.stream().filter(MessageRecorder::asks).toList();
        boolean pages = settings.keepsIncidents() || personOf.apply(receiver).isPresent();
        add(
                receiver,
                at,
                asking.isEmpty() ? Kind.UPDATE : pages ? Kind.PAGE : Kind.ALERT,
                (asking.isEmpty() ? notifications : asking)
                        .stream().map(Notification::alertId).toList());
    }

    private static boolean asks(Notification one) {
        return one.alert().open()
                && !one.alert().acknowledged()
                && !one.isQuiet()
                && one.change().told()
                && (one.first() || one.change() != ChangeKind.FELL && one.reason() != ChangeReason.CONSEQUENCES);
    }

    /** Enters a test or a notice that a receiver has accepted. */
    public void noticeAccepted(String receiver, Instant at) {
        add(receiver, at, Kind.NOTICE, List.of());
    }

    private void add(String receiver, Instant at, Kind kind, List<String> alertIds) {
        if (ContactMethodKind.of(receiver)
                .filter(ContactMethodKind::needsNumber)
                .isEmpty()) {
            String person = personOf.apply(receiver).orElse(null);
            log.add(new SentMessage(
                    UUID.randomUUID().toString(), at, receiver, person, kind, Outcome.SENT, alertIds, 0));
        }
    }
}
