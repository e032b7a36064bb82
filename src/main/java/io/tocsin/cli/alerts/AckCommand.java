package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.AlertIds;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Ack;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code ack}. */
@Command(
        name = "ack",
        description = {
            "Acknowledge alerts, which stops their escalation.",
            "Name them by id, or by a filter: the firing alerts that match are counted, and acknowledged if you confirm.",
            "Exits with 1 if an alert does not exist, or is resolved and no later alert can take over its escalation."
        },
        footer = {"", "Examples:", "  ./tocsin ack 3f2a", "  ./tocsin ack --node web-1 --type disk_usage -m \"on it\""})
public final class AckCommand extends RemoteCommand {
    @Parameters(paramLabel = "ID", arity = "0..*", description = "Alert id, or its unique beginning.")
    private List<String> ids = List.of();

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Note for other responders, such as \"on it\".")
    private String message;

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description =
                    "How long the acknowledgement lasts from now, such as 2h or forever; then escalation resumes. It also changes one"
                            + " that stands. Default: oncall.ack_for, or no limit.")
    private String duration;

    @Option(
            names = "--team",
            paramLabel = "NAME",
            description = "Acknowledge a cause only for the team with this receiver or rota. Default: the team"
                    + " that your name tells. If it tells none, a terminal asks, and a script acknowledges for all.")
    private String team;

    @Mixin
    private AlertSelection selection;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        ObjectNode body = Json.object();
        body.put("acknowledged_by", actor.name(terminal)).put("ack_message", message);
        if (duration != null) {
            try {
                body.put("ack_for", duration.equals(Ack.FOREVER) ? duration : Text.duration(Text.duration(duration)));
            } catch (IllegalArgumentException e) {
                throw Exit.failure("--for: " + e.getMessage());
            }
        }
        if (team != null) {
            body.put("for_team", team);
        }
        if (!selection.isOne(ids)) {
            return selection.apply(AlertSelection.Action.ACK, ids, body, api(), reply);
        }
        String id = AlertIds.complete(terminal, api(), ids.get(0));
        if (team == null && terminal.canAsk()) {
            TeamQuestion.ask(List.of(id), body, api(), reply);
        }
        JsonNode alert = api().post("/api/v1/alerts/" + ApiClient.encode(id) + "/ack", body);
        TeamQuestion.sayIfForAll(id, alert, reply);
        String until = api().times().minute(Json.text(alert, "ack_expires_at"));
        List<String> teams = new ArrayList<>();
        alert.path("acknowledged_for").forEach(name -> teams.add(name.asText()));
        String others = alert.path("incident").path("escalation_paused").asBoolean()
                ? "; all paged teams have acknowledged, so its escalation pauses"
                : "; it goes on for the others";
        String only = teams.isEmpty() ? "" : ", for " + String.join(", ", teams) + others;
        String over = Json.text(alert, "state").equals("resolved")
                ? "; it has resolved, and if it comes back its escalation starts from the beginning"
                : "";
        boolean unchanged = alert.path("unchanged").asBoolean();
        reply.changedAlert(
                alert,
                unchanged ? "no change, already acknowledged" : "acknowledged",
                "by " + Json.text(alert, "acknowledged_by") + (until.isEmpty() ? "" : " until " + until) + only + over);
        if (unchanged && !message.isBlank() && !message.equals(Json.text(alert, "ack_message"))) {
            reply.note("your note was added to the alert; ./tocsin note " + id + " shows it");
        }
        AlertSelection.printCovered(List.of(alert), reply);
        return 0;
    }
}
