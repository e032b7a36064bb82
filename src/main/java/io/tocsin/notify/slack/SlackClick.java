package io.tocsin.notify.slack;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/**
 * A click on a button of an alert's message.
 *
 * @param user id of the person at Slack, such as {@code U012ABC}
 * @param name the person's name at Slack
 * @param channel id of the channel
 * @param channelName its name with a leading {@code #}; null if Slack does not give it
 * @param message time stamp of the message, which identifies it in the channel
 * @param button the button
 * @param alertId the alert, or for several the {@link io.tocsin.notify.NamedAlerts#text}
 * @param at time stamp of the click
 */
record SlackClick(
        String user,
        String name,
        String channel,
        String channelName,
        String message,
        SlackButton button,
        String alertId,
        String at) {
    /** The click that a payload of Slack tells of; empty for everything else that people do with messages. */
    static Optional<SlackClick> of(JsonObject payload) {
        if (!"block_actions".equals(text(payload, "type")) || !(payload.getValue("actions") instanceof JsonArray all)) {
            return Optional.empty();
        }
        JsonObject user = object(payload, "user");
        JsonObject container = object(payload, "container");
        String id = text(user, "id");
        String channel = text(container, "channel_id");
        if (id == null || channel == null) {
            return Optional.empty();
        }
        String channelName = text(object(payload, "channel"), "name");
        String handle = text(user, "username");
        String name = handle == null ? text(user, "name") : handle;
        for (Object one : all) {
            if (one instanceof JsonObject action && text(action, "value") != null) {
                Optional<SlackButton> button = SlackButton.of(text(action, "action_id"));
                if (button.isPresent()) {
                    return Optional.of(new SlackClick(
                            id,
                            name == null || name.isBlank() ? id : name,
                            channel,
                            channelName == null ? null : "#" + channelName,
                            text(container, "message_ts"),
                            button.get(),
                            text(action, "value"),
                            text(action, "action_ts")));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether it was made in a channel, given by its id or as {@code #name}. */
    boolean isIn(String configured) {
        return channel.equals(configured) || channelName != null && channelName.equalsIgnoreCase(configured);
    }

    private static JsonObject object(JsonObject in, String field) {
        return in.getValue(field) instanceof JsonObject found ? found : new JsonObject();
    }

    private static String text(JsonObject in, String field) {
        return in.getValue(field) instanceof String text ? text : null;
    }
}
