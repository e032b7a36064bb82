package io.tocsin.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Text;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code reload}. */
@Command(
        name = "reload",
        description = {
            "Reload rules and configuration now, and show what has changed.",
            "Saved files are reloaded by themselves too. Exits with 1 if one of the two is refused or waits for the other, or if a changed file is left out of the shared rules."
        },
        footer = {"", "Example:", "  ./tocsin reload"})
public final class ReloadCommand extends RemoteCommand {
    @Option(
            names = "--force",
            description =
                    "Also if a file was changed on another member too, scenarios fail, a row would lose its last receiver, or nobody would hear of a critical alert.")
    private boolean force;

    @Override
    protected int run() {
        JsonNode rules = api().postForResult("/-/reload" + (force ? "?force=true" : ""), "result");
        return print(reply, rules);
    }

    /** Prints the result of a reload, and returns the exit code. */
    public static int print(Reply reply, JsonNode rules) {
        JsonNode configuration = rules.path("configuration");
        reply.print(rules, List.of(), () -> {
            printRules(reply, rules);
            if (configuration.isObject()) {
                printConfiguration(reply, configuration);
            }
            rules.path("routing_warnings").forEach(line -> reply.line("warning: " + line.asText()));
            rules.path("unseen_inputs").forEach(line -> reply.line("warning: " + line.asText()));
            printPaging(reply, rules.path("paging"));
        });
        return rules.has("error") || rules.hasNonNull("left_out") || configuration.has("error") ? Exit.NEGATIVE : 0;
    }

    private static void printRules(Reply reply, JsonNode rules) {
        if (rules.path("repaired").asBoolean()) {
            reply.done("the corrupt shared rules in the database were replaced", "");
        }
        boolean leftOut = rules.hasNonNull("left_out") && !rules.has("error");
        if (leftOut) {
            boolean othersTaken = Json.text(rules, "result").equals("taken");
            reply.line(
                    (othersTaken ? "rules reloaded in part: " : "rules not reloaded: ") + Json.text(rules, "left_out"));
        } else {
            result(reply, "rules", rules, "hash " + Json.text(rules, "rule_hash"));
        }
        if (rules.hasNonNull("paused")) {
            reply.line("  edits are not shared now: " + Json.text(rules, "paused"));
        }
        List<String> differing = Json.texts(rules.path("differing_files"));
        if (!differing.isEmpty() && !leftOut) {
            reply.line(
                    "  not active, as another member has changed them: " + Text.cut(String.join(", ", differing), 200));
            reply.line("  \"tocsin rules pull\" updates your files, and \"tocsin rules push\" activates them");
        }
        rules.path("problems").forEach(one -> reply.line(place(one) + text(one)));
        if (Json.text(rules, "result").equals("taken")) {
            rules.path("warnings").forEach(one -> reply.note(place(one) + "warning: " + text(one)));
        }
    }

    private static void printPaging(Reply reply, JsonNode paging) {
        if (paging.isObject()) {
            reply.line(Json.text(paging, "summary"));
        }
        if (paging.hasNonNull("before")) {
            reply.line("  before: " + Json.text(paging, "before"));
            reply.line("  now:    " + Json.text(paging, "after"));
        }
    }

    private static String text(JsonNode problem) {
        String hint = problem.path("hint").asText("");
        return Json.text(problem, "what") + (hint.isEmpty() ? "" : "; " + Text.clean(hint));
    }

    private static String place(JsonNode problem) {
        return "  " + Json.text(problem, "file") + ":" + Json.text(problem, "line") + ":" + Json.text(problem, "column")
                + ": ";
    }

    private static void printConfiguration(Reply reply, JsonNode configuration) {
        result(reply, "configuration", configuration, "");
        lines(reply, "", configuration.path("problems"));
        lines(reply, configuration.has("error") ? "would change " : "", configuration.path("changes"));
        lines(reply, "needs a restart: ", configuration.path("needs_restart"));
        lines(reply, "warning: ", configuration.path("warnings"));
    }

    private static void result(Reply reply, String what, JsonNode reload, String details) {
        if (reload.has("error")) {
            String yet = reload.path("waiting").asBoolean() ? " yet" : "";
            reply.line(what + " not reloaded" + yet + ": " + Json.text(reload, "error"));
        } else {
            reply.done(what + (Json.text(reload, "result").equals("taken") ? " reloaded" : " unchanged"), details);
        }
    }

    private static void lines(Reply reply, String label, JsonNode lines) {
        lines.forEach(line -> reply.line("  " + label + line.asText()));
    }
}
