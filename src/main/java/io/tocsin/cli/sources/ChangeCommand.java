package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Rules;
import io.tocsin.model.Text;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code change}. */
@Command(
        name = "change",
        description = {
            "Report a change of some nodes, such as a deploy.",
            "Their alerts name it for the next half hour. It ends by itself."
        },
        footer = {"", "Example:", "  ./tocsin change web-1 web-2 -m \"deployed shop 1.4\""})
public final class ChangeCommand extends RemoteCommand {
    /** So many of the longest names fit the body of a command. */
    private static final int NODES_PER_REQUEST = 200;

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "Name of a node.")
    private List<String> nodes;

    @Option(
            names = {"-m", "--message"},
            required = true,
            paramLabel = "TEXT",
            description = "What was done, such as \"deployed shop 1.4\".")
    private String message;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            defaultValue = "default",
            description = "Monitored cluster of the nodes. Default: ${DEFAULT-VALUE}.")
    private String cluster;

    @Override
    protected int run() {
        ObjectNode all = Json.object().put("cluster", cluster);
        ArrayNode ids = all.putArray("alert_ids");
        ArrayNode unknown = all.putArray("unknown_nodes");
        List<String> distinct = nodes.stream().distinct().toList();
        for (int from = 0; from < distinct.size(); from += NODES_PER_REQUEST) {
            JsonNode noted = report(distinct.subList(from, Math.min(distinct.size(), from + NODES_PER_REQUEST)));
            noted.path("alert_ids").forEach(ids::add);
            noted.path("unknown_nodes").forEach(unknown::add);
        }
        reply.print(
                all,
                Json.texts(ids),
                () -> reply.done("reported", Text.clean(message) + "  " + Text.counted(distinct.size(), "node")));
        if (!unknown.isEmpty()) {
            reply.warn("cluster " + Text.clean(cluster) + " has no readings of " + Rules.some(Json.texts(unknown))
                    + "; check the names and --cluster");
        }
        return 0;
    }

    private JsonNode report(List<String> some) {
        ObjectNode body = Json.object().put("cluster", cluster).put("message", message);
        some.forEach(body.putArray("nodes")::add);
        return api().post("/api/v1/changes", body);
    }
}
