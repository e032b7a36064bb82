package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code unack}. */
@Command(
        name = "unack",
        description = {
            "Withdraw an acknowledgement, so that escalation resumes.",
            "The receivers of the alert are notified again. Exits with 1 if the alert is not acknowledged."
        },
        footer = {"", "Examples:", "  ./tocsin unack 3f2a", "  ./tocsin unack 3f2a -m \"I cannot get online\""})
public final class UnackCommand extends RemoteCommand {
    @Parameters(paramLabel = "ID", description = "Alert id, or its unique beginning.")
    private String id;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Reason, for those who are notified.")
    private String message;

    @Option(
            names = "--given-by",
            paramLabel = "NAME",
            description = "Withdraw only what was acknowledged under this name, for whichever team.")
    private String givenBy;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        ObjectNode body =
                Json.object().put("requested_by", actor.name(terminal)).put("message", message);
        Json.putIfSet(body, "given_by", givenBy);
        JsonNode alert = api().post(alertPath(id) + "/unack", body);
        String remaining = Json.text(alert, "acknowledged_by");
        boolean ofAnother = givenBy != null && !givenBy.equals(remaining);
        String when = alert.hasNonNull("acknowledged_by")
                ? (ofAnother ? " when that of " + remaining + " ends too" : " if the problem comes back")
                : AlertTable.isSuppressed(alert) && !flapsAsCritical(alert) ? " when it is no longer suppressed" : "";
        reply.changedAlert(alert, "acknowledgement withdrawn", "escalation resumes" + when);
        return 0;
    }

    private static boolean flapsAsCritical(JsonNode alert) {
        return Json.text(alert.path("suppression"), "kind").equals("flapping")
                && Json.text(alert, "severity").equals("critical");
    }
}
