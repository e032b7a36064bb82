package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.CommandGroup;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code notify}. */
@Command(
        name = "notify",
        description = "Preview notifications, test receivers and show their state.",
        subcommands = {NotifyCommand.Test.class, NotifyPreviewCommand.class, NotifyStatusCommand.class},
        footer = {"", "Examples:", "  ./tocsin notify test slack", "  ./tocsin notify status"})
public final class NotifyCommand extends CommandGroup {
    /** The command {@code notify test}. */
    @Command(
            name = "test",
            description = {
                "Send a test message to a receiver, and print its response.",
                "The running member sends it. Exits with 1 if it was not accepted."
            },
            footer = {"", "Example:", "  ./tocsin notify test slack"})
    static final class Test extends RemoteCommand {
        @Parameters(paramLabel = "RECEIVER", description = "Name of the receiver in the configuration, such as slack.")
        private String receiver;

        @Override
        protected int run() {
            JsonNode result = api().post("/api/v1/receivers/" + ApiClient.encode(receiver) + "/test", Json.object());
            boolean accepted = result.path("accepted").asBoolean();
            String answer = Json.text(result, "answer");
            reply.print(() -> result, () -> {
                if (!accepted) {
                    reply.line("❌ " + receiver + ": " + answer);
                    reply.line("   " + Json.text(result, "advice"));
                } else if (!output.quiet()) {
                    reply.done(
                            "accepted",
                            "by " + receiver + " in " + result.path("took_ms").asLong() + " ms: " + answer);
                }
            });
            return accepted ? 0 : Exit.NEGATIVE;
        }
    }
}
