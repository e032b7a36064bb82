package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code resolve}. */
@Command(
        name = "resolve",
        description = {
            "Resolve alerts by hand.",
            "Name them by id, or by a filter: the alerts that match are counted, and resolved if you confirm.",
            "Exits with 1 and the reason if a fresh reading still supports an alert."
        },
        footer = {"", "Examples:", "  ./tocsin resolve 3f2a", "  ./tocsin resolve --node web-1 --dry-run"})
public final class ResolveCommand extends RemoteCommand {
    @Parameters(paramLabel = "ID", arity = "0..*", description = "Alert id, or its unique beginning.")
    private List<String> ids = List.of();

    @Mixin
    private AlertSelection selection;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        String by = actor.name(terminal);
        ObjectNode body = Json.object().put("resolved_by", by);
        if (!selection.isOne(ids)) {
            return selection.apply(AlertSelection.Action.RESOLVE, ids, body, api(), reply);
        }
        String path = alertPath(ids.get(0)) + "/resolve";
        JsonNode alert = api().post(path, body);
        String recorded = Json.text(alert, "resolved_by");
        reply.changedAlert(alert, "resolved", "by " + (recorded.isEmpty() ? by : recorded));
        return 0;
    }
}
