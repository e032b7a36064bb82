package io.tocsin.notify.slack;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.notify.Answer;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.TestPage;
import io.tocsin.tracking.AlertPhase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Optional;

/** The buttons below the message of an alert. Slack sends a click back with the id of the button and that of the alert. */
enum SlackButton {
    /** Acknowledges the alert. */
    ACKNOWLEDGE("tocsin_ack", Answer.ACK),
    /** Resolves the alert. */
    RESOLVE("tocsin_resolve", Answer.RESOLVE),
    /** Silences the alert for two hours. */
    SILENCE("tocsin_silence", Answer.SILENCE),
    /** Escalates the alert to whoever is next. */
    ESCALATE("tocsin_escalate", Answer.NEXT_PERSON);

    private final String id;
    private final Answer answer;

    SlackButton(String id, Answer answer) {
        this.id = id;
        this.answer = answer;
    }

    /** The button of this id; empty for one of another app. */
    static Optional<SlackButton> of(String id) {
        return Arrays.stream(values()).filter(one -> one.id.equals(id)).findFirst();
    }

    /** What a click answers. */
    Answer answer() {
        return answer;
    }

    /** Adds the buttons that apply to an alert to its message; none to plain text and once it is resolved. */
    static JsonObject addTo(JsonObject message, Alert alert) {
        if (message.getJsonArray("attachments") == null || !alert.open()) {
            return message;
        }
        if (TestPage.is(alert)) {
            NamedAlerts test = TestPage.named(alert.subject(), TestPage.testAt(alert.id()));
            return add(
                    message,
                    JsonArray.of(ACKNOWLEDGE.with(TestPage.BUTTON, test.text()).put("style", "primary")));
        }
        JsonArray buttons = new JsonArray();
        if (alert.state() == AlertState.FIRING) {
            buttons.add(ACKNOWLEDGE.on(alert).put("style", "primary"));
        }
        buttons.add(RESOLVE.on(alert)).add(SILENCE.on(alert));
        if (alert.state() == AlertState.FIRING && AlertPhase.of(alert).mayBePassedOn()) {
            buttons.add(ESCALATE.on(alert));
        }
        return add(message, buttons);
    }

    /**
     * Adds the button of a message about several alerts. It has the id of {@link #ACKNOWLEDGE}, so that a member of an earlier release
     * tells the person that it knows no such alert, and does not ignore the click.
     */
    static void addTo(JsonObject message, NamedAlerts named) {
        add(
                message,
                JsonArray.of(ACKNOWLEDGE.with(Digest.ACKNOWLEDGE, named.text()).put("style", "primary")));
    }

    private static JsonObject add(JsonObject message, JsonArray buttons) {
        message.getJsonArray("attachments")
                .getJsonObject(0)
                .getJsonArray("blocks")
                .add(new JsonObject().put("type", "actions").put("elements", buttons));
        return message;
    }

    private JsonObject on(Alert alert) {
        return with(answer.button(), alert.id());
    }

    private JsonObject with(String text, String value) {
        return new JsonObject()
                .put("type", "button")
                .put("action_id", id)
                .put("text", SlackMessage.plainText(text, 75))
                .put("value", value);
    }
}
