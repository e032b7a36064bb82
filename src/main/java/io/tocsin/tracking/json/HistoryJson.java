package io.tocsin.tracking.json;

import io.tocsin.bus.AlertJson;
import io.tocsin.bus.FactJson;
import io.tocsin.bus.Times;
import io.tocsin.model.Alert;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** The history of an alert as users see it in JSON: its transitions, notifications and findings. */
public final class HistoryJson {
    private HistoryJson() {}

    /** The {@code alert_escalation} message of a transition that raised the level. */
    public static JsonObject escalation(Alert alert, Transition transition) {
        return new JsonObject()
                .put("type", "alert_escalation")
                .put("original_alert_id", alert.id())
                .put("escalation_level", alert.level())
                .put("escalated_to", new JsonArray(new ArrayList<>(transition.to())))
                .put("escalation_reason", transition.detail())
                .put("timestamp", Times.text(transition.at()));
    }

    /** One transition of an alert's history. */
    public static JsonObject encode(Transition transition) {
        return new JsonObject()
                .put("alert_id", transition.alertId())
                .put("revision", transition.revision())
                .put("kind", transition.kind().wire())
                .put("at", Times.text(transition.at()))
                .put(
                        "cause",
                        transition.cause() == null ? null : transition.cause().wire())
                .put("detail", transition.detail())
                .put("by", transition.by())
                .put("to", new JsonArray(new ArrayList<>(transition.to())));
    }

    /** A notification with its attempts, without the alert. */
    public static JsonObject encode(Notification notification) {
        return new JsonObject()
                .put("receiver", notification.receiver())
                .put("change", notification.change().wire())
                .put("detail", notification.detail())
                .put("state", notification.state().wire())
                .put("state_detail", notification.stateDetail())
                .put("created_at", Times.text(notification.createdAt()))
                .put("next_attempt_at", Times.text(notification.nextAttemptAt()))
                .put("revision", notification.revision())
                .put("attempts", attempts(notification.attempts()));
    }

    static JsonArray attempts(List<Notification.Attempt> attempts) {
        JsonArray json = new JsonArray();
        attempts.forEach(attempt -> json.add(new JsonObject()
                .put("at", Times.text(attempt.at()))
                .put("took_ms", attempt.tookMs())
                .put("outcome", attempt.outcome())
                .put("detail", attempt.detail())));
        return json;
    }

    /** One reason of an alert with the facts that its rule matched. */
    public static JsonObject encode(StoredFinding because) {
        JsonArray facts = new JsonArray();
        because.facts().forEach(fact -> facts.add(FactJson.encode(fact)));
        JsonObject json = new JsonObject()
                .put("rule", AlertJson.rule(because.rule()))
                .put("severity", because.severity().wire())
                .put("message", because.message())
                .put("hold_for", Times.text(because.holdFor()))
                .put("quiet_for", Times.text(because.quietFor()))
                .put("facts", facts)
                .put("omitted", because.omitted());
        if (because.ruleHash() != null) {
            json.put("rule_hash", because.ruleHash());
        }
        return because.lostAt() == null ? json : json.put("lost_at", Times.text(because.lostAt()));
    }
}
