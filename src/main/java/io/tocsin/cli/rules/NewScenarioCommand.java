package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.AlertIds;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.cli.rules.tune.CannotReplay;
import io.tocsin.cli.rules.tune.GuardCutter;
import io.tocsin.cli.rules.tune.MarkedAlert;
import io.tocsin.cli.rules.tune.RecordedAlerts;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code new scenario}. */
@Command(
        name = "scenario",
        description = {
            "Turn a past alert into a rule guard, a test that later edits must pass.",
            "It holds the readings behind the alert, and expects only that the alert fires (real) or does not (noise)."
                    + " It is written to the folder guards below the rules. Existing files are not overwritten."
        },
        footer = {"", "Example:", "  ./tocsin new scenario --from 3f2a --noise"})
@WorkingFolder(WorkingFolder.Of.SERVICE)
final class NewScenarioCommand extends RemoteCommand {
    @Option(names = "--from", required = true, paramLabel = "ALERT", description = "Alert id, or its unique beginning.")
    private String from;

    @Option(names = "--real", description = "Expect that it fires. Default, unless it is marked as noise.")
    private boolean real;

    @Option(names = "--noise", description = "Expect that it does not fire.")
    private boolean noise;

    @Option(names = "--redact", description = "Replace what looks like a secret, mail address or phone number.")
    private boolean redact;

    @Option(names = "--keep-sensitive", description = "Write such values as they are.")
    private boolean keepSensitive;

    @Mixin
    private RulesFolderOption rules;

    @Override
    protected int run() {
        if (real && noise || redact && keepSensitive) {
            throw Exit.failure((real && noise ? "--real and --noise" : "--redact and --keep-sensitive")
                    + " contradict each other; give one of them");
        }
        RecordedAlerts recorded =
                new RecordedAlerts(path -> api().getReplayed(path).toString());
        MarkedAlert marked = recorded.alert(AlertIds.complete(terminal, api(), from));
        boolean isNoise = noise || !real && marked.noise();
        GuardCutter.Guard guard;
        try (RuleSet inFolder = rules.load(api(), reply)) {
            guard = new GuardCutter(recorded, marked.alert(), isNoise, redact).cut(inFolder);
        } catch (CannotReplay reason) {
            throw Exit.negative("no scenario of alert " + marked.alert().id() + ": " + reason.getMessage());
        }
        Path file = rules.folder().resolve(guard.file());
        checkSensitive(guard, file);
        write(file, guard.text());
        if (!marked.marked() && !real && !noise) {
            reply.note("nobody has marked this alert, so it counts as real");
        }
        guard.notes().forEach(reply::warn);
        reply.print(
                () -> document(guard, file, isNoise),
                List.of(file.toString()),
                () -> print(guard, file, marked, isNoise));
        return 0;
    }

    private void checkSensitive(GuardCutter.Guard guard, Path file) {
        if (!guard.sensitive().isEmpty() && !redact && !keepSensitive) {
            List<String> lines = new ArrayList<>(List.of("nothing written, as " + file + " is meant to be committed:"));
            guard.sensitive().forEach(finding -> lines.add("  " + finding));
            lines.add("--redact replaces these values, and --keep-sensitive writes them as they are");
            throw Exit.negative(lines);
        }
        guard.sensitive().forEach(finding -> reply.warn((redact ? "replaced: " : "warning: ") + finding));
    }

    /** A member may read the folder at any moment, so the file appears whole or not at all. */
    private static void write(Path file, String text) {
        if (Files.exists(file)) {
            throw Exit.failure("nothing written: " + file + " exists; delete it first to cut it again");
        }
        Path hidden = file.resolveSibling("." + file.getFileName() + ".new");
        try {
            Files.createDirectories(file.getParent());
            try {
                Files.move(Files.writeString(hidden, text), file);
            } finally {
                Files.deleteIfExists(hidden);
            }
        } catch (IOException fault) {
            throw Exit.failure(file + " cannot be written: " + FileErrors.reason(fault));
        }
    }

    private static JsonNode document(GuardCutter.Guard guard, Path file, boolean isNoise) {
        ObjectNode json = Json.object()
                .put("scenario", file.toString())
                .put("name", guard.name())
                .put("verdict", isNoise ? "noise" : "real")
                .put("series", guard.series())
                .put("readings", guard.readings())
                .put("passes", guard.passes());
        guard.sensitive().forEach(json.putArray("sensitive")::add);
        guard.notes().forEach(json.putArray("notes")::add);
        return json;
    }

    private void print(GuardCutter.Guard guard, Path file, MarkedAlert marked, boolean isNoise) {
        reply.line(file.toString());
        reply.line("  " + guard.name() + (isNoise ? " must not fire" : " must fire") + " ("
                + Text.counted(guard.readings(), "reading") + " of " + guard.series() + " series).");
        reply.line(
                guard.passes()
                        ? "  It passes. An edit of the rules that breaks it will be refused."
                        : "  It is a known failure under the present rules, and blocks nothing until it has passed.");
        if (isNoise && !guard.passes()) {
            Table steps = new Table("NEXT STEPS", "");
            steps.row("./tocsin tune " + marked.alert().alertType(), "find a hold or limit that makes it pass");
            reply.nextSteps(steps);
        }
    }
}
