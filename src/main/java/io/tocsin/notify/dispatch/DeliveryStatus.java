package io.tocsin.notify.dispatch;

import io.tocsin.monitor.port.ReceiversResponse.Attempt;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.dispatch.MemberDeliveryStatus.ConnectionFailure;
import io.tocsin.notify.dispatch.MemberDeliveryStatus.LastAnswer;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Instant;
import java.util.List;

/** How deliveries to one receiver have gone since the start of this member. Written on one thread, read on any. */
final class DeliveryStatus {

    private volatile LastAnswer lastAnswer;
    private volatile Attempt lastGivenUp;
    private volatile int givenUp;

    /** Takes the results of one message. */
    void add(List<DeliveryDecision> decisions) {
        List<DeliveryDecision> attempts =
                decisions.stream().filter(one -> one.attempt() != null).toList();
        if (attempts.isEmpty()) {
            return;
        }
        DeliveryDecision first = attempts.get(0);
        lastAnswer = new LastAnswer(answer(first.notification().alertId(), first.attempt()), false);
        List<DeliveryDecision> failed = attempts.stream()
                .filter(one -> one.state() == NotificationState.FAILED)
                .toList();
        if (!failed.isEmpty()) {
            givenUp = givenUp + failed.size();
            DeliveryDecision one = failed.get(0);
            lastGivenUp = result(one.notification().alertId(), one.attempt(), one.detail(), null);
        }
    }

    /** Takes what the receiver has said of the message that was added last. */
    void ended(DeliveryResult result) {
        if (result instanceof DeliveryResult.Retry retry
                && retry.cause() == DeliveryResult.Retry.Cause.MESSAGE
                && lastAnswer != null) {
            lastAnswer = new LastAnswer(lastAnswer.attempt(), true);
        }
    }

    /** An attempt as the last answer of a receiver. */
    static Attempt answer(String alertId, Notification.Attempt attempt) {
        return result(alertId, attempt, attempt.detail(), attempt.outcome());
    }

    private static Attempt result(String alertId, Notification.Attempt attempt, String text, String outcome) {
        return new Attempt(attempt.at().plusMillis(attempt.tookMs()), alertId, text, outcome);
    }

    /**
     * The status as {@link ReceiverStatusVerticle} merges it.
     *
     * @param oldest since when the oldest notification waits; null if none does
     */
    MemberDeliveryStatus report(
            ReceiverSettings settings,
            boolean delivers,
            long waiting,
            Instant oldest,
            String member,
            ConnectionFailure disconnected) {
        return new MemberDeliveryStatus(
                settings.name(),
                settings.type(),
                delivers,
                waiting,
                oldest,
                lastAnswer,
                givenUp,
                lastGivenUp,
                member,
                disconnected);
    }
}
