package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code hands-off}. */
@Command(
        name = "hands-off",
        customSynopsis = "tocsin hands-off [OPTIONS] (ID | --node=NAME)",
        description = {
            "Stop recovery actions for an alert or a node.",
            "For a node, this opens an alert recovery_off; resolve it to allow them again."
        },
        footer = {"", "Examples:", "  ./tocsin hands-off 3f2a", "  ./tocsin hands-off --node db-1 -m \"repairing it\""})
public final class HandsOffCommand extends RemoteCommand {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "Alert id, or its unique beginning.")
    private String id;

    @Option(names = "--node", paramLabel = "NAME", description = "Node, instead of an alert.")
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
            description = "Reason, such as \"repairing it\" (optional).")
    private String reason;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        if ((id == null) == (node == null)) {
            throw Exit.failure("name either an alert by its id, or a node with --node");
        }
        ObjectNode body = Json.object().put("requested_by", actor.name(terminal));
        Json.putIfSet(body, "reason", reason);
        String path = node == null
                ? alertPath(id)
                : "/api/v1/clusters/" + ApiClient.encode(cluster) + "/nodes/" + ApiClient.encode(node);
        JsonNode alert = api().post(path + "/hands-off", body);
        reply.changedAlert(alert, "hands off", "no further recovery actions" + (node == null ? "" : " on this node"));
        return 0;
    }
}
