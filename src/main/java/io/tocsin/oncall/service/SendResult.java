package io.tocsin.oncall.service;

import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import io.tocsin.platform.json.JavaName;
import io.tocsin.platform.json.Required;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;

/**
 * What has become of a code or a test on one way.
 *
 * @param answer that of the service, or why nothing was sent; null while it is being sent
 */
public record SendResult(
        String receiver, @Required @JavaName State state, String answer) {
    /** No receiver takes longer for a message, not even for a call. */
    static final Duration LONGEST = Duration.ofMinutes(10);

    private static final int MAX_ANSWER = 500;

    /** How far the message has come. */
    public enum State implements Wire {
        SENDING,
        DELIVERED,
        FAILED
    }

    static SendResult sending(String receiver) {
        return new SendResult(receiver, State.SENDING, null);
    }

    static SendResult failed(String receiver, String why) {
        return new SendResult(receiver, State.FAILED, Text.cut(why, MAX_ANSWER));
    }

    /** Sends a text; never fails. */
    static Future<SendResult> of(TestMessages messages, String receiver, PlainText text) {
        return messages.sendText(receiver, text)
                .map(sent -> sent.getBoolean("accepted")
                        ? new SendResult(receiver, State.DELIVERED, Text.cut(sent.getString("answer"), MAX_ANSWER))
                        : failed(receiver, sent.getString("answer")))
                .otherwise(refusal -> failed(receiver, refusal.getMessage()));
    }

    /** The same as it counts at an instant: the member that sent it may have stopped before it had the result. */
    SendResult asOf(Instant begun, Instant now) {
        return state == State.SENDING && begun.plus(LONGEST).isBefore(now)
                ? failed(receiver, "the result is unknown")
                : this;
    }
}
