package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code escalate}. */
@Command(
        name = "escalate",
        description = {
            "Escalate an alert now, to the next level, a rota or a person.",
            "An acknowledgement ends, so that they are called until somebody acknowledges again.",
            "Exits with 1, and changes nothing, if the alert is resolved, silenced or a consequence, or there is no one else to notify."
        },
        footer = {"", "Examples:", "  ./tocsin escalate 3f2a", "  ./tocsin escalate 3f2a --to db-oncall"})
public final class EscalateCommand extends RemoteCommand {
    @Parameters(paramLabel = "ID", description = "Alert id, or its unique beginning.")
    private String id;

    @Option(
            names = "--to",
            paramLabel = "NAME",
            description =
                    "Rota or person to notify. Default: the next level that reaches someone new, else the next person of the rota.")
    private String to;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        ObjectNode body = Json.object().put("requested_by", actor.name(terminal));
        if (to != null) {
            body.put("to", to);
        }
        JsonNode alert = api().post(alertPath(id) + "/escalate", body);
        reply.changedAlert(alert, "escalated", "to " + (to == null ? "whoever is next" : to));
        return 0;
    }
}
