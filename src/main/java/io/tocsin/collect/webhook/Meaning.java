package io.tocsin.collect.webhook;

import io.tocsin.sources.WebhookMessage;
import java.util.List;

/** What a body means that fits its webhook. */
public sealed interface Meaning {
    /**
     * It starts or ends an alert.
     *
     * @param warnings about the parts of the body that could not be used, a sentence each
     */
    record Change(WebhookMessage message, List<String> warnings) implements Meaning {}

    /**
     * Its state is neither a start nor an end.
     *
     * @param why says which state it has
     */
    record Nothing(String why) implements Meaning {}

    /**
     * SNS asks somebody to confirm that the webhook is to get the messages of a topic.
     *
     * @param link leads to SNS for certain. Its token is for administrators only
     */
    record Subscription(String topic, String link) implements Meaning {}
}
