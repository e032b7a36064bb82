package io.tocsin.notify.dispatch;

import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.PartialFailure;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What follows from a delivery result for one notification; recorded in the outbox.
 *
 * @param notification the notification
 * @param attempt the attempt; null if none was made
 * @param state the notification's new state
 * @param detail why it failed, was skipped or may not have arrived; null otherwise
 * @param nextAttemptAt when to try again, for pending ones; null otherwise
 */
record DeliveryDecision(
        Notification notification,
        Notification.Attempt attempt,
        NotificationState state,
        String detail,
        Instant nextAttemptAt) {
    /** A notification is given up this long after its first attempt, or the first since it was given up before. */
    static final Duration GIVE_UP_AFTER = Duration.ofHours(24);

    /**
     * One message that was sent.
     *
     * @param begun when it was sent
     * @param ended when its result was known
     * @param text its result in words, as each of its notifications keeps it
     * @param pause delay before a retry, unless the receiver asked for a longer one
     */
    record SentMessage(Instant begun, Instant ended, String text, Duration pause) {
        private Notification.Attempt attempt(String outcome, Map<String, String> progress) {
            return new Notification.Attempt(
                    begun, Math.max(0, Duration.between(begun, ended).toMillis()), outcome, text, progress);
        }

        /** The result of a message with this many notifications, in words. */
        static String text(DeliveryResult outcome, int notifications) {
            String digest = notifications == 1 ? "" : Notification.Attempt.IN_DIGEST + Digest.number(notifications);
            return Text.cut(Text.clean(outcome.text()), 500 - digest.length()) + digest;
        }
    }

    /** This receiver does not need the notification. */
    static DeliveryDecision skipped(Notification notification, DeliveryResult.Skip skip) {
        return new DeliveryDecision(
                notification, null, NotificationState.SKIPPED, Text.cut(Text.clean(skip.reason()), 500), null);
    }

    /** The same for a notification that another one shares its message with. */
    DeliveryDecision inMessageOfAnother() {
        return state == NotificationState.SENT
                ? new DeliveryDecision(notification.spared(true), attempt, state, detail, nextAttemptAt)
                : this;
    }

    /** Decides about one notification of a message. */
    static DeliveryDecision of(Notification notification, DeliveryResult outcome, SentMessage message) {
        if (outcome instanceof DeliveryResult.Skip skip) {
            return skipped(notification, skip);
        }
        if (outcome instanceof DeliveryResult.Retry retry) {
            return retry(notification, retry, message);
        }
        if (outcome instanceof DeliveryResult.GiveUp) {
            return new DeliveryDecision(
                    notification,
                    message.attempt("failed", outcome.progress()),
                    NotificationState.FAILED,
                    message.text,
                    null);
        }
        return new DeliveryDecision(
                notification, message.attempt("sent", outcome.progress()), NotificationState.SENT, null, null);
    }

    private static DeliveryDecision retry(Notification notification, DeliveryResult.Retry retry, SentMessage message) {
        Duration asked = retry.after().orElse(Duration.ZERO);
        Optional<Duration> pause = PartialFailure.is(retry)
                ? PartialFailure.pause(notification)
                : Optional.of(asked.compareTo(message.pause) > 0 ? asked : message.pause);
        Instant next = pause.map(message.ended::plus).orElse(Instant.MAX);
        Instant first = message.begun;
        for (int i = notification.attempts().size() - 1; i >= 0; i--) {
            if (notification.attempts().get(i).gaveUp()) {
                break;
            }
            first = notification.attempts().get(i).at();
        }
        if (next.isAfter(first.plus(GIVE_UP_AFTER))) {
            if (PartialFailure.is(retry)) {
                return unconfirmed(notification, retry, message);
            }
            if (retry.progress().containsKey(Notification.Attempt.PARTLY_DELIVERED)) {
                // as with an address that refuses for good: a failed notification would be sent to the others again
                return new DeliveryDecision(
                        notification, message.attempt("sent", retry.progress()), NotificationState.SENT, null, null);
            }
            String why = "given up after " + Text.duration(GIVE_UP_AFTER) + ": " + message.text;
            return new DeliveryDecision(
                    notification, message.attempt("failed", retry.progress()), NotificationState.FAILED, why, null);
        }
        return new DeliveryDecision(
                notification, message.attempt("retry", retry.progress()), NotificationState.PENDING, null, next);
    }

    /** It counts as sent, so that the services that work do not get it again, but its history says that none may have. */
    private static DeliveryDecision unconfirmed(
            Notification notification, DeliveryResult.Retry retry, SentMessage message) {
        String why = "given up, and may have reached nobody, as some or all services failed: " + message.text;
        SentMessage explained = new SentMessage(message.begun, message.ended, why, message.pause);
        return new DeliveryDecision(
                notification, explained.attempt("sent", retry.progress()), NotificationState.SENT, why, null);
    }

    /** Whether a notification was given up and is tried again. */
    static boolean givenUpBefore(Notification notification) {
        return notification.timesGivenUp() > 0;
    }

    /** Whether this attempt was the one that reached some of the receiver's addresses, while others still wait. */
    boolean reachesSomeAddresses() {
        return attempt != null
                && attempt.progress().containsKey(Notification.Attempt.PARTLY_DELIVERED)
                && notification.progress(Notification.Attempt.PARTLY_DELIVERED).isEmpty();
    }

    /** The word for metrics: {@code sent}, {@code retry}, {@code failed} or {@code skipped}. */
    String word() {
        return attempt == null ? "skipped" : attempt.outcome();
    }
}
