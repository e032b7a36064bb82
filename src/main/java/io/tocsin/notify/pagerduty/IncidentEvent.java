package io.tocsin.notify.pagerduty;

import io.tocsin.model.Wire;
import io.tocsin.notify.HmacSha256;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What has happened to an incident at PagerDuty, as its webhooks v3 tell it.
 *
 * @param id identifies the event
 * @param at when it happened
 * @param incident id of the incident at PagerDuty, such as {@code Q2DGVPTAGDY34J}
 * @param dedupKey its deduplication key; null for an incident with alerts, as the Events API opens them
 * @param kind what it is
 * @param person id of the person at PagerDuty, such as {@code PABC123}; null for {@link Kind#UNACKNOWLEDGEMENT}
 * @param name the person's name there; null then too
 */
record IncidentEvent(String id, Instant at, String incident, String dedupKey, Kind kind, String person, String name) {
    private static final String VERSION = "v1=";

    /** The events that change alerts. */
    enum Kind implements Wire {
        /** A person takes care of the incident. */
        ACKNOWLEDGEMENT,
        /** A person has taken the acknowledgement back, or it has timed out. */
        UNACKNOWLEDGEMENT,
        /** A person has ended the incident. */
        RESOLUTION
    }

    /**
     * An incident that an event of Tocsin has opened.
     *
     * @param incident its id at PagerDuty
     * @param dedupKey the deduplication key of that event
     */
    record Opened(String incident, String dedupKey) {
        /**
         * The incident in a request; empty for other types than {@code incident.triggered}, and for incidents of other programs.
         *
         * @throws IllegalArgumentException if it lacks its id
         */
        static Optional<Opened> of(JsonObject body) {
            JsonObject event = object(body, "event");
            return "incident.triggered".equals(event.getValue("event_type"))
                            && object(event, "client").getValue("url") instanceof String url
                    ? PagerDutyEvent.dedupKey(url).map(key -> new Opened(incidentId(object(event, "data")), key))
                    : Optional.empty();
        }
    }

    /**
     * Whether a request comes from PagerDuty.
     *
     * @param signatures the header {@code X-PagerDuty-Signature}; several with commas while the secret changes
     */
    static boolean isSigned(String signatures, Secret secret, Buffer body) {
        List<String> found = Arrays.stream(signatures.split(","))
                .map(String::strip)
                .filter(one -> one.startsWith(VERSION))
                .map(one -> one.substring(VERSION.length()))
                .toList();
        return HmacSha256.matches(found, secret, body.getBytes());
    }

    /**
     * The event in a request; empty for those that change no alert: other types, what Tocsin itself or another
     * program has answered, and incidents that end because they were merged into another one.
     *
     * @throws IllegalArgumentException if an answer lacks something
     */
    static Optional<IncidentEvent> of(JsonObject body) {
        JsonObject event = object(body, "event");
        Kind kind = switch (String.valueOf(event.getValue("event_type"))) {
            case "incident.acknowledged" -> Kind.ACKNOWLEDGEMENT;
            case "incident.unacknowledged" -> Kind.UNACKNOWLEDGEMENT;
            case "incident.resolved" -> Kind.RESOLUTION;
            default -> null;
        };
        JsonObject agent = object(event, "agent");
        JsonObject incident = object(event, "data");
        boolean answers = kind != Kind.UNACKNOWLEDGEMENT;
        if (kind == null
                || answers && !"user_reference".equals(agent.getValue("type"))
                || incident.getValue("resolve_reason") != null) {
            return Optional.empty();
        }
        String person = answers ? required(agent, "id", "event.agent") : null;
        return Optional.of(new IncidentEvent(
                required(event, "id", "event"),
                instant(required(event, "occurred_at", "event")),
                incidentId(incident),
                incident.getValue("incident_key") instanceof String key ? key : null,
                kind,
                person,
                answers && agent.getValue("summary") instanceof String name && !name.isBlank() ? name : person));
    }

    /** The id becomes a part of an address. */
    private static String incidentId(JsonObject incident) {
        String id = required(incident, "id", "event.data");
        if (!id.matches("[\\w-]{1,64}")) {
            throw new IllegalArgumentException("event.data.id: is not the id of an incident, such as Q2DGVPTAGDY34J");
        }
        return id;
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("event.occurred_at: is not a time such as 2026-03-01T12:00:00Z");
        }
    }

    private static String required(JsonObject in, String field, String where) {
        if (in.getValue(field) instanceof String text && !text.isBlank()) {
            return text;
        }
        throw new IllegalArgumentException(where + "." + field + ": is missing");
    }

    private static JsonObject object(JsonObject in, String field) {
        return in.getValue(field) instanceof JsonObject found ? found : new JsonObject();
    }
}
