package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.oncall.service.OnCallResponse.SwapEntry;
import io.tocsin.oncall.service.OnCallResponse.TakeoverEntry;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code oncall swap}. */
@Command(
        name = "swap",
        description = {
            "Swap one of your shifts with a shift of another person.",
            "Without --give and --take, these are the next shift of each of you.",
            "Exits with 1 if there is no such shift, or no such swap."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin oncall swap bob",
            "  ./tocsin oncall swap bob --give 2026-12-30 --take 2027-01-06"
        })
final class SwapCommand extends RemoteCommand {
    private static final String SWAPS = "/api/v1/oncall/swaps";

    @Parameters(paramLabel = "PERSON", arity = "0..1", description = "The person with whom you swap.")
    private String with;

    @Option(
            names = "--give",
            paramLabel = "TIME",
            description = "A date or a time in the shift that you give away. Default: your next shift.")
    private String give;

    @Option(
            names = "--take",
            paramLabel = "TIME",
            description = "A date or a time in the shift that you take. Default: the next shift of PERSON.")
    private String take;

    @Option(names = "--person", paramLabel = "NAME", description = "Swap for this person instead of yourself.")
    private String person;

    @Option(names = "--rota", paramLabel = "NAME", description = "The rota. Default: the one that has both of you.")
    private String rota;

    @Option(names = "--undo", paramLabel = "ID", description = "End both overrides of the swap with this id.")
    private String undo;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        if ((with == null) == (undo == null)) {
            throw Exit.failure("name either the person with whom you swap, or a swap with --undo ID");
        }
        if (undo != null) {
            String by = ApiClient.encode(actor.name(terminal));
            JsonNode ended = api().delete(SWAPS + "/" + ApiClient.encode(undo) + "?ended_by=" + by);
            reply.changed(ended, "undid the swap", Json.text(ended, "id"));
            return 0;
        }
        ObjectNode body = Json.object().put("with", with).put("created_by", actor.name(terminal));
        Json.putIfSet(body, "give", give);
        Json.putIfSet(body, "take", take);
        Json.putIfSet(body, "person", person);
        Json.putIfSet(body, "rota", rota);
        JsonNode sent = api().post(SWAPS, body, "give", "take", "person", "rota");
        SwapEntry swap = Json.bind(sent, SwapEntry.class);
        reply.print(sent, List.of(swap.id()), () -> print(swap));
        return 0;
    }

    private void print(SwapEntry swap) {
        ServerTimes times = api().times();
        reply.done("swapped", "two shifts in " + swap.rota());
        for (TakeoverEntry one : swap.takeovers()) {
            reply.line(one.person() + " is on call from " + times.minute(one.startsAt()) + " until "
                    + times.minute(one.endsAt()));
        }
        reply.note("to undo it: ./tocsin oncall swap --undo " + OnCallCommand.shortId(swap.id()));
    }
}
