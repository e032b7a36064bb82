package io.tocsin.sources;

import io.tocsin.model.Severity;
import io.tocsin.model.Wire;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * What a body that was posted to an incoming webhook says. All its texts are clean, and none has the secret of the address.
 *
 * @param webhook the name of the webhook
 * @param fixedLabels the labels that the webhook gives to every alert, whatever the body is
 * @param key tells the alerts of the webhook apart; null for a refusal and a duration
 * @param time when it happened, by the clock of the sender; null if the body does not say
 * @param content what the alert is to say; null for an end
 */
public record WebhookMessage(
        String webhook, Map<String, String> fixedLabels, Kind kind, String key, Instant time, Content content) {

    /**
     * The reason with which an owner refuses a message that it has carried out but not stored. Members of other releases send these very
     * words, under the same code as refusals without an effect.
     */
    public static final String NOT_STORED = "the store is unavailable";

    public WebhookMessage {
        fixedLabels = Map.copyOf(fixedLabels);
    }

    /** What has happened. */
    public enum Kind implements Wire {
        /** The sender reports a problem. */
        START,
        /** The sender reports that it is over. */
        END,
        /** Tocsin has refused a body that came with the right secret. */
        REFUSAL,
        /** No body has come, but the configuration says how long the open alerts last without a further start. */
        DURATION
    }

    /**
     * What an alert says.
     *
     * @param message one line for people; for a refusal, its reason
     * @param node null if it is about none
     * @param labels all of them, the fixed ones included
     * @param link an {@code https} address at the sender; null if there is none
     * @param endsAfter how long it stays open without a further start; null for no limit
     * @param group alerts of the webhook are notified together only if they have the same; null for none
     */
    public record Content(
            String message,
            Severity severity,
            String node,
            Map<String, String> labels,
            String link,
            Duration endsAfter,
            String group) {
        public Content {
            labels = Map.copyOf(labels);
        }
    }

    /** Says how long the open alerts of a webhook last after their latest start; null for no limit. */
    public static WebhookMessage duration(String webhook, Duration endsAfter) {
        Content content = new Content("ends_after is in force", Severity.INFO, null, Map.of(), null, endsAfter, null);
        return new WebhookMessage(webhook, Map.of(), Kind.DURATION, null, null, content);
    }

    /** Says why a body was refused. */
    public static WebhookMessage refusal(String webhook, Map<String, String> fixedLabels, String reason) {
        Content content = new Content(reason, Severity.WARNING, null, fixedLabels, null, null, null);
        return new WebhookMessage(webhook, fixedLabels, Kind.REFUSAL, null, null, content);
    }
}
