package io.tocsin.notify.dispatch;

import io.tocsin.model.Notification;
import io.tocsin.model.NotificationState;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverSettings;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;

/** How deliveries to one receiver have gone since the start of this member. Written on one thread, read on any. */
final class DeliveryStatus {
    /** Marks, between members, a last answer that asks for a retry although the service works. */
    static final String SERVICE_WORKS = "service_works";

    private volatile JsonObject lastAnswer;
    private volatile JsonObject lastGivenUp;
    private volatile int givenUp;

    /** Takes the results of one message. */
    void add(List<DeliveryDecision> decisions) {
        List<DeliveryDecision> attempts =
                decisions.stream().filter(one -> one.attempt() != null).toList();
        if (attempts.isEmpty()) {
            return;
        }
        DeliveryDecision first = attempts.get(0);
        lastAnswer = answer(first.notification().alertId(), first.attempt());
        List<DeliveryDecision> failed = attempts.stream()
                .filter(one -> one.state() == NotificationState.FAILED)
                .toList();
        if (!failed.isEmpty()) {
            givenUp = givenUp + failed.size();
            DeliveryDecision one = failed.get(0);
            lastGivenUp = result(one.notification().alertId(), one.attempt(), one.detail());
        }
    }

    /** Takes what the receiver has said of the message that was added last. */
    void ended(DeliveryResult result) {
        if (result instanceof DeliveryResult.Retry retry
                && retry.cause() == DeliveryResult.Retry.Cause.MESSAGE
                && lastAnswer != null) {
            lastAnswer = lastAnswer.copy().put(SERVICE_WORKS, true);
        }
    }

    /** An attempt as the last answer of a receiver. */
    static JsonObject answer(String alertId, Notification.Attempt attempt) {
        return result(alertId, attempt, attempt.detail()).put("outcome", attempt.outcome());
    }

    private static JsonObject result(String alertId, Notification.Attempt attempt, String text) {
        return new JsonObject()
                .put("at", attempt.at().plusMillis(attempt.tookMs()).toString())
                .put("alert_id", alertId)
                .put("text", text);
    }

    /**
     * The status as {@link ReceiverStatusVerticle} merges it.
     *
     * @param oldest since when the oldest notification waits; null if none does
     */
    JsonObject json(ReceiverSettings settings, boolean delivers, long waiting, Instant oldest) {
        return new JsonObject()
                .put("receiver", settings.name())
                .put("type", settings.type())
                .put("delivers", delivers)
                .put("waiting", waiting)
                .put("oldest_at", oldest == null ? null : oldest.toString())
                .put("last_answer", lastAnswer)
                .put("given_up", givenUp)
                .put("last_given_up", lastGivenUp);
    }
}
