package io.tocsin.bus;

import io.tocsin.model.GroupLink;
import io.vertx.core.json.JsonObject;

/** The JSON of an alert's link to its group, which is sent with the alert. */
final class GroupJson {
    private GroupJson() {}

    /** Adds the fields of a link that are set to the JSON of an incident. */
    static void write(GroupLink link, JsonObject incident) {
        if (link.causeId() != null) {
            incident.put("likely_cause", JsonObject.of("id", link.causeId(), "text", link.cause()));
        }
        if (link.follows()) {
            incident.put("led_by", link.leaderId());
        }
        if (link.sharesIncident()) {
            incident.put("shared_with_leader", true);
        }
        if (link.released()) {
            incident.put("released_by_guard", true);
        }
        if (link.afterword() != null) {
            incident.put("still_failing", link.afterword());
        }
    }

    static GroupLink link(JsonObject incident) {
        JsonObject cause = incident.getJsonObject("likely_cause", new JsonObject());
        return new GroupLink(
                cause.getString("id"),
                cause.getString("text"),
                incident.getString("led_by"),
                incident.getBoolean("shared_with_leader", false),
                incident.getBoolean("released_by_guard", false),
                incident.getString("still_failing"));
    }
}
