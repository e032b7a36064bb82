package io.tocsin.notify.webhook;

import io.tocsin.model.Alert;
import io.tocsin.model.Sha256;
import io.tocsin.model.Text;
import io.tocsin.notify.ReceiverSettings.Mistake;
import io.tocsin.notify.template.Medium;
import io.tocsin.notify.template.MessageTemplate;
import io.tocsin.notify.template.TemplateCheck;
import io.tocsin.notify.template.TextFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields of an alert at Opsgenie, within the limits of https://docs.opsgenie.com/docs/alert-api. */
final class OpsgenieAlert {
    /** The optional names below {@code fields} that it reads. */
    static final List<String> FIELDS = List.of("responders", "tags", "priority");

    private static final int MESSAGE = 130;
    private static final int DETAILS = 8_000;
    private static final int DETAIL = 500;
    private static final int TAGS = 20;
    private static final int TAG = 50;
    private static final Set<String> RESPONDERS = Set.of("team", "user", "escalation", "schedule");
    private static final String PRIORITY = "P[1-5]";
    private static final String UUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

    private OpsgenieAlert() {}

    /** What decides whom a receiver notifies: its key and its responders. Tags and priority can change during an incident. */
    static String addressee(WebhookSettings settings) {
        return Stream.concat(
                        items(settings, "api_key"),
                        items(settings, "responders").sorted())
                .collect(Collectors.joining("\n"));
    }

    /** An account has one open alert for each alias, so a second team would not be notified under the same one. */
    static String alias(WebhookSettings settings, Alert alert) {
        return alert.incidentId() + "-" + Sha256.hex(addressee(settings)).substring(0, 8);
    }

    /** The configured priority, or that of the severity if its template writes none for these fields of a message. */
    static String priority(WebhookSettings settings, Alert alert, Map<String, Object> fields) {
        return written(settings, "priority", fields)
                .map(item -> item.toUpperCase(Locale.ROOT))
                .filter(item -> item.matches(PRIORITY))
                .findFirst()
                .orElse(
                        switch (alert.severity()) {
                            case CRITICAL -> "P1";
                            case WARNING -> "P3";
                            case INFO -> "P5";
                        });
    }

    /** The request that creates the alert; what the template has written is kept, except for the alias. */
    static JsonObject creation(JsonObject written, WebhookSettings settings, Alert alert, Map<String, Object> fields) {
        JsonObject creation = new JsonObject()
                .put("source", "Tocsin")
                .put("priority", priority(settings, alert, fields))
                .put(
                        "tags",
                        new JsonArray(written(settings, "tags", fields)
                                .map(tag -> Text.cut(tag, TAG))
                                .distinct()
                                .limit(TAGS)
                                .toList()))
                .put(
                        "responders",
                        new JsonArray(items(settings, "responders")
                                .map(OpsgenieAlert::responder)
                                .toList()))
                .put("details", details(alert))
                .mergeIn(written)
                .put("alias", alias(settings, alert));
        String message = creation.getString("message", alert.alertType());
        if (!alert.id().equals(alert.incidentId())) {
            // the message stays that of the first alert
            creation.put("note", Text.html(message));
        }
        return creation.put("message", Text.cut(message, MESSAGE));
    }

    private static JsonObject details(Alert alert) {
        JsonObject details = JsonObject.of("alertname", alert.alertType(), "cluster", alert.cluster());
        int room = DETAILS - details.encode().length();
        for (Map.Entry<String, String> label : new TreeMap<>(alert.labels()).entrySet()) {
            String value = Text.cut(Text.clean(label.getValue()), DETAIL);
            room -= label.getKey().length() + value.length();
            if (room >= 0) {
                details.put(label.getKey(), value);
            }
        }
        return details;
    }

    private static JsonObject responder(String item) {
        String[] parts = item.split(":", 2);
        String name = parts[1].strip();
        return JsonObject.of(
                "type", parts[0], name.matches(UUID) ? "id" : parts[0].equals("user") ? "username" : "name", name);
    }

    private static Stream<String> items(WebhookSettings settings, String field) {
        return split(text(settings, field));
    }

    private static String text(WebhookSettings settings, String field) {
        return settings.fields().containsKey(field)
                ? settings.fields().get(field).reveal()
                : "";
    }

    private static Stream<String> split(String text) {
        return Stream.of(text.split(",")).map(String::strip).filter(item -> !item.isEmpty());
    }

    /** The items of a field that can be a template. */
    private static Stream<String> written(WebhookSettings settings, String field, Map<String, Object> fields) {
        try {
            return split(new MessageTemplate(text(settings, field), Medium.TEXT, TextFormat.PLAIN).write(fields));
        } catch (RuntimeException mistake) {
            return Stream.empty(); // ./tocsin check names it, and the alert is still created
        }
    }

    /** The same as far as they are known without an alert. */
    private static Stream<String> constant(WebhookSettings settings, String field) {
        return text(settings, field).contains("{{") ? Stream.empty() : items(settings, field);
    }

    /** The fields that Opsgenie would refuse. */
    static List<Mistake> mistakes(WebhookSettings settings) {
        List<Mistake> mistakes = new ArrayList<>();
        for (String field : List.of("priority", "tags")) {
            TemplateCheck.faults(text(settings, field), Medium.TEXT, settings.fields())
                    .forEach(fault -> mistakes.add(new Mistake("fields." + field, fault.line(), fault.what())));
        }
        if (constant(settings, "priority").anyMatch(item -> !item.matches(PRIORITY))) {
            mistakes.add(new Mistake("fields.priority", 1, "is not a priority; allowed: P1 to P5"));
        }
        if (constant(settings, "tags").count() > TAGS
                || constant(settings, "tags").anyMatch(tag -> tag.length() > TAG)) {
            mistakes.add(
                    new Mistake("fields.tags", 1, "is too long; allowed: " + TAGS + " tags of " + TAG + " characters"));
        }
        if (items(settings, "responders")
                .map(item -> item.split(":", 2))
                .anyMatch(parts -> parts.length < 2 || parts[1].isBlank() || !RESPONDERS.contains(parts[0]))) {
            mistakes.add(
                    new Mistake(
                            "fields.responders",
                            1,
                            "is not a list such as \"team:db, user:ann@example.org\"; allowed: team, user, escalation and schedule"));
        }
        return mistakes;
    }
}
