package io.tocsin.monitor.port;

import io.tocsin.model.Severity;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.sources.WebhookMessage.Content;
import io.tocsin.sources.WebhookMessage.Kind;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The message of a webhook as members send it to each other and recordings keep it. */
final class WebhookMessageJson {
    private WebhookMessageJson() {}

    static JsonObject write(WebhookMessage message) {
        JsonObject json = new JsonObject()
                .put("webhook", message.webhook())
                .put("fixed_labels", write(message.fixedLabels()))
                .put("kind", message.kind().wire())
                .put("key", message.key())
                .put("time", Objects.toString(message.time(), null));
        Content content = message.content();
        return content == null
                ? json
                : json.put("message", content.message())
                        .put("severity", content.severity().wire())
                        .put("node", content.node())
                        .put("labels", write(content.labels()))
                        .put("link", content.link())
                        .put("group", content.group())
                        .put("ends_after", Objects.toString(content.endsAfter(), null));
    }

    private static JsonObject write(Map<String, String> labels) {
        return new JsonObject(new TreeMap<String, Object>(labels));
    }

    /** @throws IllegalArgumentException if {@link #write} has not written it */
    static WebhookMessage read(JsonObject json) {
        try {
            Kind kind = Kind.valueOf(required(json, "kind").toUpperCase(Locale.ROOT));
            return new WebhookMessage(
                    required(json, "webhook"),
                    labels(json, "fixed_labels"),
                    kind,
                    kind == Kind.START || kind == Kind.END ? required(json, "key") : null,
                    json.getValue("time") instanceof String time ? Instant.parse(time) : null,
                    kind == Kind.END ? null : content(json));
        } catch (DateTimeParseException wrong) {
            throw new IllegalArgumentException("time or ends_after: expected the form of ISO 8601", wrong);
        }
    }

    private static Content content(JsonObject json) {
        return new Content(
                required(json, "message"),
                Severity.valueOf(required(json, "severity").toUpperCase(Locale.ROOT)),
                json.getValue("node") instanceof String node ? node : null,
                labels(json, "labels"),
                json.getValue("link") instanceof String link ? link : null,
                json.getValue("ends_after") instanceof String after ? Duration.parse(after) : null,
                json.getValue("group") instanceof String group ? group : null);
    }

    private static Map<String, String> labels(JsonObject json, String field) {
        Map<String, String> labels = new TreeMap<>();
        if (json.getValue(field) instanceof JsonObject written) {
            written.fieldNames().forEach(name -> labels.put(name, required(written, name)));
        }
        return labels;
    }

    private static String required(JsonObject json, String field) {
        if (json.getValue(field) instanceof String text && !text.isBlank()) {
            return text;
        }
        throw new IllegalArgumentException("the message of a webhook lacks a text");
    }
}
