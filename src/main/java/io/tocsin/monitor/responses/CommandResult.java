package io.tocsin.monitor.responses;

import io.tocsin.bus.AlertJson;
import io.tocsin.bus.Failure;
import io.tocsin.display.EffectsText;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * The result of a command.
 *
 * @param alert the alert after the command; null if it was refused or is about no alert
 * @param answer the reply to a command that is about no alert, or says more than the alert; null if there is nothing to say
 * @param code why it was refused, a code of {@link Failure}; 0 if it was not
 * @param reason why it was refused, for people; null if it was not
 */
public record CommandResult(Alert alert, JsonObject answer, int code, String reason) {
    public static CommandResult done(Alert alert) {
        return new CommandResult(alert, null, 0, null);
    }

    /** The reply has the acknowledgement of some affected teams, and the state of the alert, which goes on for the others. */
    static CommandResult acknowledgedFor(Alert alert, Ack ack, List<String> teams) {
        JsonObject answer = AlertJson.encode(alert.acknowledged(ack))
                .put("state", alert.state().wire())
                .put("acknowledged_for", new JsonArray(teams));
        return new CommandResult(alert, answer, 0, null);
    }

    /** The same result, whose reply names the teams that a person has acknowledged for as Tocsin could not place that person. */
    CommandResult forAllOf(List<String> teams) {
        return teams.isEmpty() || alert == null
                ? this
                : new CommandResult(alert, reply(false).put("for_all_teams", new JsonArray(teams)), 0, null);
    }

    /** The same result, whose reply names the other alerts that the acknowledgement covers. */
    CommandResult covering(List<Alert> others) {
        if (others.isEmpty() || alert == null) {
            return this;
        }
        List<JsonObject> named = others.stream()
                .map(one -> JsonObject.of("id", one.id(), "text", EffectsText.of(one, alert)))
                .toList();
        return new CommandResult(alert, reply(false).put("covers", new JsonArray(new ArrayList<>(named))), 0, null);
    }

    public static CommandResult forbidden(String reason) {
        return new CommandResult(null, null, Failure.FORBIDDEN, reason);
    }

    /** The same result, whose reply says so if the command has left the alert as it was. */
    CommandResult comparedWith(Alert before) {
        return before.equals(alert) ? new CommandResult(alert, reply(false).put("unchanged", true), 0, null) : this;
    }

    public static CommandResult refused(String reason) {
        return new CommandResult(null, null, Failure.CONFLICT, reason);
    }

    static CommandResult unknown(String alertId) {
        return new CommandResult(null, null, Failure.NOT_FOUND, "there is no open alert " + alertId);
    }

    static CommandResult unknownTeam(StoredAlert life, String team) {
        List<String> teams = AffectedTeam.names(life.tracking().affected());
        return refused("alert " + life.alert().id() + " is not routed to " + Text.quoted(team, 80)
                + (teams.isEmpty() ? "" : "; it affects " + String.join(", ", teams)));
    }

    public static CommandResult unknownNode(String cluster, String node, Collection<String> nodes) {
        String near = DidYouMean.question(Text.nearest(node, nodes, Math.max(1, node.length() / 3)));
        return new CommandResult(
                null,
                null,
                Failure.NOT_FOUND,
                "there is no node " + Text.clean(Text.cut(node, 80)) + " in cluster " + cluster + near);
    }

    public static CommandResult forgotten(String cluster, String node, List<Alert> resolved) {
        JsonArray alerts = new JsonArray();
        resolved.forEach(alert -> alerts.add(AlertJson.encode(alert)));
        JsonObject answer =
                new JsonObject().put("cluster", cluster).put("node", node).put("resolved", alerts);
        return new CommandResult(null, answer, 0, null);
    }

    /** The reply to the sender of the command: the alert or another answer; null if there is none. */
    public JsonObject reply(boolean degraded) {
        if (alert != null && answer != null) {
            return answer.copy().put("degraded", degraded || alert.degraded());
        }
        return alert == null ? answer : AlertJson.encode(degraded ? alert.asDegraded() : alert);
    }
}
