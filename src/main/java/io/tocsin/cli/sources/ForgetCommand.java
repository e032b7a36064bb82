package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Text;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code forget}. */
@Command(
        name = "forget",
        description = {
            "Forget a node that is gone for good, and resolve its alerts.",
            "If it reports again, it is monitored again. Exits with 1 if there is no such node."
        },
        footer = {"", "Example:", "  ./tocsin forget web-3 -m \"replaced by web-7\""})
public final class ForgetCommand extends RemoteCommand {
    @Parameters(paramLabel = "NODE", description = "Name of the node.")
    private String node;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            defaultValue = "default",
            description = "Monitored cluster of the node. Default: ${DEFAULT-VALUE}.")
    private String cluster;

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "Reason, such as \"replaced by web-7\" (optional).")
    private String reason;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        ObjectNode body = Json.object().put("forgotten_by", actor.name(terminal));
        Json.putIfSet(body, "reason", reason);
        String path = "/api/v1/clusters/" + ApiClient.encode(cluster) + "/nodes/" + ApiClient.encode(node) + "/forget";
        JsonNode forgotten = api().post(path, body);
        JsonNode resolved = forgotten.path("resolved");
        reply.print(forgotten, Json.texts(resolved, "id"), () -> {
            String alerts = Text.counted(resolved.size(), "alert");
            reply.done("forgotten", "node " + Json.text(forgotten, "node") + "  " + alerts + " resolved");
            resolved.forEach(alert -> reply.line("  " + AlertTable.title(alert)));
        });
        return 0;
    }
}
