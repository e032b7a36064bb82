package io.tocsin.notify.phone;

import io.tocsin.model.Limit;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverHealth.Fault;
import io.tocsin.notify.phone.PhoneProvider.State;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What follows for notifications from the calls or SMS that are over.
 *
 * @param log has no message about alerts that is under way
 * @param calls whether it is a log of calls, which are repeated if nobody takes them
 */
record PhoneResults(PhoneLog log, boolean calls, Instant now) {
    @Limit("calls about one notification that nobody takes")
    private static final int MOST_CALLS = 3;

    /** Phones can be set to let a second call within a few minutes ring despite silence. */
    private static final Duration REDIAL = Duration.ofMinutes(1);

    /** After a refusal by the network; short, as the next person waits for the verdict that it keeps refusing. */
    private static final Duration AFTER_REFUSAL = Duration.ofSeconds(10);

    /** In the progress of an attempt: the message whose result it has got. Stored in databases. */
    private static final String MESSAGE = "phone_message";

    /** Whether an attempt has got the result of a message. */
    static boolean isOf(Notification.Attempt attempt, PhoneMessage message) {
        return message.id.equals(attempt.progress().get(MESSAGE));
    }

    /** The real result of notifications that were all taken for sent, and whose SMS has failed since; empty for others. */
    Optional<DeliveryResult> ofLateFailure(List<Notification> notifications) {
        List<PhoneMessage> failed =
                notifications.stream().flatMap(one -> lateFailure(one).stream()).toList();
        return failed.size() < notifications.size() ? Optional.empty() : Optional.of(of(failed.get(0), notifications));
    }

    private Optional<PhoneMessage> lateFailure(Notification one) {
        return one.attempts().stream()
                .reduce((earlier, later) -> later)
                .filter(last -> last.outcome().equals("sent"))
                .flatMap(last -> log.find(last.progress().get(MESSAGE)))
                .filter(message -> message.failedLate);
    }

    /** Whether they decide about a notification, so that it needs no message now. */
    boolean decide(Notification one) {
        return log.covering(one)
                .filter(message -> message.reached() || calls && missed(one) >= MOST_CALLS || isNewTo(one, message))
                .isPresent();
    }

    /** Whether a message has just failed, and the notification has not got that result yet. */
    private boolean isNewTo(Notification one, PhoneMessage failed) {
        return now.isBefore(failed.endedAt.plus(REDIAL))
                && !one.progress(MESSAGE).contains(failed.id);
    }

    /** Whether a message that has reached the person stands for a notification. */
    boolean isDelivered(Notification one) {
        return log.covering(one).filter(PhoneMessage::reached).isPresent();
    }

    /** The SMS that has brought a notice to the person, although its attempt may have ended without a result. */
    Optional<PhoneMessage> told(Notification notice) {
        return log.messages.stream()
                .filter(message -> message.tells(notice) && message.reached())
                .findFirst();
    }

    private long missed(Notification one) {
        return log.messages.stream()
                .filter(message -> !message.reached() && !message.state.failed() && message.covers(one))
                .count();
    }

    /** The result of notifications about which they {@link #decide}; one that was not delivered counts for all. */
    DeliveryResult of(List<Notification> notifications) {
        List<Notification> undelivered =
                notifications.stream().filter(one -> !isDelivered(one)).toList();
        Notification decisive = (undelivered.isEmpty() ? notifications : undelivered).get(0);
        PhoneMessage message = log.covering(decisive).orElseThrow();
        // the retry of what was given up neither calls again nor fails a receiver that works by now
        return keysWereLost(message) && decisive.timesGivenUp() > 0
                ? new DeliveryResult.Skip(message.callbackProblem())
                : of(message, undelivered);
    }

    /** Whether a person has taken a call in which no key could work. */
    private boolean keysWereLost(PhoneMessage message) {
        return calls && message.reached() && message.lacksCallback();
    }

    /** The result of notifications that a message was made for. */
    DeliveryResult of(PhoneMessage message, List<Notification> notifications) {
        Map<String, String> progress = Map.of(MESSAGE, message.id);
        if (keysWereLost(message)) {
            return new DeliveryResult.GiveUp(message.callbackProblem(), true);
        }
        if (message.reached()) {
            return message.delivered(progress);
        }
        if (message.state == State.REFUSED && log.failure(now).isEmpty()) {
            return new DeliveryResult.Retry(
                    message.detail, Optional.of(AFTER_REFUSAL), progress, DeliveryResult.Retry.Cause.MESSAGE);
        }
        if (message.state != State.MISSED) {
            Fault fault = switch (message.state) {
                case BAD_ACCOUNT -> Fault.ACCOUNT;
                case BAD_NUMBER -> Fault.ADDRESS;
                default -> Fault.REFUSAL;
            };
            return new DeliveryResult.GiveUp(message.detail, fault);
        }
        if (calls && notifications.stream().anyMatch(one -> missed(one) < MOST_CALLS)) {
            Duration left = Duration.between(now, message.endedAt.plus(REDIAL));
            return new DeliveryResult.Retry(
                    message.detail, Optional.of(left), progress, DeliveryResult.Retry.Cause.MESSAGE);
        }
        // the receiver works, so this is no failure that raises an alert and wakes others
        return new DeliveryResult.Skip(
                "not delivered" + (calls ? " by " + MOST_CALLS + " calls: " : ": ") + message.detail);
    }
}
