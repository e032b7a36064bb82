package io.tocsin.collect.webhook;

import io.tocsin.sources.WebhookAlert;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings of one entry of {@code collect.webhooks}, with those of its preset.
 *
 * @param labels by their names
 * @param startedIf if it is not set, every body that does not end an alert starts one
 * @param ignoredIf keeps a body from starting an alert
 * @param endsAfter how long an alert stays open without a further start; null for no limit
 */
public record IncomingWebhook(
        String name,
        Fields fields,
        Map<String, Field> labels,
        Condition startedIf,
        Condition endedIf,
        Condition ignoredIf,
        Duration endsAfter) {

    public IncomingWebhook {
        labels = Map.copyOf(labels);
    }

    /** Where a body has the parts of an alert. Only the key is always set. */
    record Fields(
            Field key, Field message, Field details, Field severity, Field node, Field link, Field time, Field group) {}

    /** The labels that do not depend on a body, with the name of the webhook. */
    Map<String, String> fixedLabels() {
        Map<String, String> fixed = new HashMap<>(Map.of(WebhookAlert.LABEL, name));
        labels.forEach((label, field) -> {
            if (field.choices().get(0).fixed() != null) {
                fixed.put(label, field.choices().get(0).fixed());
            }
        });
        return fixed;
    }
}
