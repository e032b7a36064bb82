package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Json;
import io.tocsin.oncall.service.OnCallResponse.NewFeed;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code oncall feed}. */
@Command(
        name = "feed",
        description = {
            "Create a secret address of a rota's calendar, for programs that cannot log in.",
            "The address is shown once. ./tocsin oncall lists the ids of all feeds."
        },
        footer = {"", "Example:", "  ./tocsin oncall feed --rota db-oncall"})
final class FeedCommand extends RemoteCommand {
    private static final String FEEDS = "/api/v1/oncall/feeds";

    @Option(names = "--rota", paramLabel = "NAME", description = "The rota. Default: oncall, or the only one.")
    private String rota;

    @Option(
            names = "--revoke",
            paramLabel = "ID",
            description = "Revoke the feed with this id, or its unique beginning.")
    private String revoke;

    @Mixin
    private ActorOption actor;

    @Override
    protected int run() {
        if (revoke != null) {
            String by = ApiClient.encode(actor.name(terminal));
            JsonNode revoked = api().delete(FEEDS + "/" + ApiClient.encode(revoke) + "?revoked_by=" + by);
            reply.changed(revoked, "revoked", Json.text(revoked, "id"));
            return 0;
        }
        ObjectNode body = Json.object().put("created_by", actor.name(terminal));
        Json.putIfSet(body, "rota", rota);
        JsonNode sent = api().post(FEEDS, body);
        NewFeed made = Json.bind(sent, NewFeed.class);
        reply.print(() -> sent, () -> {
            reply.line(made.url() == null ? api().url() + made.path() : made.url());
            reply.note("whoever has this address can read the calendar, until ./tocsin oncall feed --revoke "
                    + OnCallCommand.shortId(made.feed().id()));
        });
        return 0;
    }
}
