package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import picocli.CommandLine.Command;

/** The command {@code notify status}. */
@Command(
        name = "status",
        description = {
            "Show whether each receiver accepts messages, how many wait, and its last response.",
            "Exits with 1 if a receiver did not accept the last message, or a contact method is marked as failing."
        },
        footer = {"", "Example:", "  ./tocsin notify status"})
final class NotifyStatusCommand extends RemoteCommand {
    @Override
    protected int run() {
        JsonNode document = api().get("/api/v1/receivers");
        boolean failing = false;
        Table table = new Table("RECEIVER", "STATE", "WAITING", "GIVEN UP", "LAST", "MEMBER", "RESPONSE");
        for (JsonNode one : document.path("receivers")) {
            String state = Json.text(one, "state");
            failing |= state.equals("failing");
            JsonNode last = one.path("last_answer");
            table.row(
                    Json.text(one, "receiver"),
                    state,
                    Json.text(one, "waiting"),
                    Json.text(one, "given_up"),
                    last.isObject() ? api().times().minute(Json.text(last, "at")) : "-",
                    Json.cell(one, "member"),
                    one.hasNonNull("problem")
                            ? Json.text(one, "problem")
                            : last.isObject() ? Json.text(last, "text") : "-");
        }
        reply.print(document, Json.texts(document.path("receivers"), "receiver"), () -> reply.table(table));
        return failing ? Exit.NEGATIVE : 0;
    }
}
