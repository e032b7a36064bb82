package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.run.ReloadCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code rules push}. */
@Command(
        name = "push",
        description = {
            "Activate the whole rules folder of a member on all members, in place of edits made elsewhere.",
            "Saved files are shared by themselves; this is for files that a member had when it first joined, and for shared rules that are corrupt in the database."
        },
        footer = {"", "Example:", "  ./tocsin rules push"})
final class RulesPushCommand extends RemoteCommand {
    @Option(names = "--force", description = "As for reload.")
    private boolean force;

    @Override
    protected int run() {
        JsonNode rules = api().postForResult("/-/reload?all=true" + (force ? "&force=true" : ""), "result");
        return ReloadCommand.print(reply, rules);
    }
}
