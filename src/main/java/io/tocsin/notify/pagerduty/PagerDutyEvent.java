package io.tocsin.notify.pagerduty;

import io.tocsin.display.EffectsText;
import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.model.JobOutput;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Symptom;
import io.tocsin.model.Text;
import io.tocsin.notify.NotificationText;
import io.tocsin.notify.template.Wording;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.Notification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A notification as an event of PagerDuty's Events API v2. Its deduplication key belongs to the alert's incident, which
 * several alerts can share: repeated events open no second incident.
 */
final class PagerDutyEvent {
    /** The largest event; PagerDuty's limit is 512 KB, and Alertmanager uses this figure too. */
    static final int MOST_BYTES = 512_000;

    private static final int SUMMARY = 1_024;
    private static final int KEY = 255;

    /** Of an event whose other details are omitted. */
    private static final int MESSAGE = 3_000;

    private static final Pattern CLIENT_URL =
            Pattern.compile("#/alerts/([\\w-]{1,255})(?:\\?incident=([\\w-]{1,255}))?$");

    private PagerDutyEvent() {}

    /** The deduplication key of the trigger that had this {@code client_url}; empty for an address of another program. */
    static Optional<String> dedupKey(String clientUrl) {
        Matcher link = CLIENT_URL.matcher(clientUrl);
        return link.find() ? Optional.of(link.group(link.group(2) == null ? 1 : 2)) : Optional.empty();
    }

    /**
     * Opens an incident, or updates an open one.
     *
     * @param link base address of Tocsin's page; null for none
     * @param wording replaces the summary and the message in the details
     */
    static JsonObject trigger(Notification notification, String routingKey, String link, Wording wording) {
        Alert alert = notification.alert();
        JsonObject payload = payload(alert, wording.zone()).put("custom_details", details(notification, wording));
        wording.title(notification).ifPresent(title -> payload.put("summary", Text.cut(Text.clean(title), SUMMARY)));
        JsonObject event = event("trigger", alert, routingKey).put("client", "Tocsin");
        JsonArray links = new JsonArray();
        NotificationText.link(link, alert).ifPresent(url -> {
            // PagerDuty returns this address when it has opened an incident, but not the deduplication key
            boolean own = alert.id().equals(alert.incidentId());
            event.put("client_url", own ? url : url + "?incident=" + alert.incidentId());
            links.add(new JsonObject().put("href", url).put("text", "Open in Tocsin"));
        });
        wording.links()
                .further(notification)
                .forEach((text, url) ->
                        links.add(new JsonObject().put("href", url).put("text", text)));
        if (!links.isEmpty()) {
            event.put("links", links);
        }
        return fitting(event.put("payload", payload), alert);
    }

    /** Acknowledges the incident. */
    static JsonObject acknowledge(Notification notification, String routingKey) {
        return event("acknowledge", notification.alert(), routingKey);
    }

    /** Resolves the incident. */
    static JsonObject resolve(Notification notification, String routingKey) {
        JsonObject event = event("resolve", notification.alert(), routingKey);
        // people there must not take it for the end of the problem
        return DeliveryPlan.leavesReceiver(notification)
                ? event.put(
                        "payload",
                        JsonObject.of("summary", notification.detail(), "source", "tocsin", "severity", "info"))
                : event;
    }

    private static JsonObject event(String action, Alert alert, String routingKey) {
        return new JsonObject()
                .put("routing_key", routingKey)
                .put("event_action", action)
                .put("dedup_key", Text.cut(alert.incidentId(), KEY));
    }

    private static JsonObject payload(Alert alert, ZoneId zone) {
        Object component = alert.symptom().context().get("component");
        return new JsonObject()
                .put(
                        "summary",
                        Text.cut(NotificationText.withItsGroup(NotificationText.headline(alert, zone), alert), SUMMARY))
                .put("source", named(alert.node() == null ? alert.cluster() : alert.node()))
                .put("severity", alert.severity().wire())
                .put("timestamp", alert.updatedAt().toString())
                .put("component", named(component instanceof String text ? text : alert.subject()))
                .put("group", named(alert.cluster()))
                .put("class", named(alert.alertType()));
    }

    /** PagerDuty rejects an empty source. */
    private static String named(String text) {
        return text.isBlank() ? "unknown" : Text.cut(Text.clean(text), KEY);
    }

    private static JsonObject details(Notification notification, Wording wording) {
        Alert alert = notification.alert();
        Symptom symptom = alert.symptom();
        JsonObject details = new JsonObject()
                .put("message", wording.text(notification).orElseGet(() -> Text.clean(alert.message())))
                .put("change", notification.change().wire())
                .put("subject", Text.clean(alert.subject()))
                .put("escalation_level", alert.level())
                .put("since", String.valueOf(alert.since()))
                .put("alert_id", alert.id());
        if (alert.firedMessage() != null) {
            details.put("fired_message", Text.clean(alert.firedMessage()));
        }
        if (alert.firedValue() != null) {
            details.put("fired_value", plain(alert.firedValue()));
        }
        String detail = NotificationText.rewordedDetail(notification);
        if (!detail.isEmpty()) {
            details.put("detail", Text.clean(detail));
        }
        NotificationText.changesBefore(notification, wording.zone())
                .ifPresent(text -> details.put("before_this", text));
        if (symptom.value() != null) {
            details.put("value", plain(symptom.value()));
        }
        if (symptom.limit() != null) {
            details.put("limit", plain(symptom.limit()));
        }
        if (symptom.limitType() != null) {
            details.put("limit_type", symptom.limitType().wire());
        }
        if (alert.incident() != null && alert.incident().count() > 0) {
            details.put("consequences", Text.clean(alert.incident().text()))
                    .put("consequence_count", alert.incident().count());
        }
        if (!EffectsText.lines(alert).isEmpty()) {
            details.put("effects", String.join(". ", EffectsText.lines(alert)));
        }
        if (alert.stale() || alert.degraded()) {
            details.put("stale", alert.stale()).put("degraded", alert.degraded());
        }
        NotificationText.unrecorded(alert).ifPresent(text -> details.put("note", text));
        JsonArray rules = new JsonArray();
        for (RuleRef rule : symptom.rules()) {
            rules.add(Text.clean(rule.place() + " " + rule.name()));
        }
        Map<String, Object> context = new LinkedHashMap<>(symptom.context());
        context.remove(Change.BEFORE_CONTEXT);
        JobOutput.of(alert).ifPresent(any -> context.remove(JobOutput.CONTEXT));
        List<String> output = wording.jobOutput(notification);
        if (!output.isEmpty()) {
            context.put(JobOutput.CONTEXT, String.join("\n", output));
        }
        return details.put("rules", rules).put("labels", plain(alert.labels())).put("context", plain(context));
    }

    /** The value as JSON can hold it, without control characters. */
    private static Object plain(Object value) {
        if (value instanceof Map<?, ?> map) {
            JsonObject object = new JsonObject();
            map.forEach((name, item) -> object.put(Text.clean(String.valueOf(name)), plain(item)));
            return object;
        }
        if (value instanceof Collection<?> items) {
            JsonArray array = new JsonArray();
            items.forEach(item -> array.add(plain(item)));
            return array;
        }
        boolean finite = !(value instanceof Double number) || Double.isFinite(number);
        if (value == null || value instanceof Boolean || (value instanceof Number && finite)) {
            return value;
        }
        return value instanceof Instant at ? at.toString() : Text.clean(value.toString());
    }

    private static JsonObject fitting(JsonObject event, Alert alert) {
        int bytes = event.toBuffer().length();
        if (bytes > MOST_BYTES) {
            event.getJsonObject("payload")
                    .put(
                            "custom_details",
                            new JsonObject()
                                    .put(
                                            "note",
                                            "details omitted: the event would have " + bytes
                                                    + " bytes, PagerDuty accepts " + MOST_BYTES)
                                    .put("message", Text.cut(Text.clean(alert.message()), MESSAGE))
                                    .put("alert_id", alert.id()));
        }
        return event;
    }
}
