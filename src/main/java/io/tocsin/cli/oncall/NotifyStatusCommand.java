package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.monitor.port.ReceiversResponse;
import io.tocsin.monitor.port.ReceiversResponse.Attempt;
import io.tocsin.monitor.port.ReceiversResponse.ReceiverStatus;
import io.tocsin.monitor.port.ReceiversResponse.State;
import java.util.List;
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
        List<ReceiverStatus> receivers =
                Json.bind(document, ReceiversResponse.class).receivers();
        Table table = new Table("RECEIVER", "STATE", "WAITING", "GIVEN UP", "LAST", "MEMBER", "RESPONSE");
        for (ReceiverStatus one : receivers) {
            Attempt last = one.lastAnswer();
            table.rowOf(
                    one.receiver(),
                    one.state().wire(),
                    one.waiting(),
                    one.givenUp(),
                    last == null ? null : api().times().minute(last.at()),
                    one.member(),
                    one.problem() != null || last == null ? one.problem() : last.text());
        }
        reply.print(document, receivers.stream().map(ReceiverStatus::receiver).toList(), () -> reply.table(table));
        return receivers.stream().anyMatch(one -> one.state() == State.FAILING) ? Exit.NEGATIVE : 0;
    }
}
