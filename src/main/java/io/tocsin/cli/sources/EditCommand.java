package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.sources.add.Address;
import io.tocsin.cli.sources.add.ConfigEdit;
import io.tocsin.cli.sources.add.DutySummary;
import io.tocsin.cli.sources.add.Outcome;
import io.tocsin.cli.sources.add.RunningMember;
import io.tocsin.config.LoadedConfig;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base of {@code add} and {@code remove}. It reads their names, writes the edited configuration, and prints the result. */
@WorkingFolder(WorkingFolder.Of.SERVICE)
abstract class EditCommand extends Subcommand {
    /** The argument that stands for standard input. */
    static final String INPUT = "-";

    private static final int MOST_INPUT_BYTES = 1 << 20;
    private static final String GAP = "   ";

    @Option(names = "--dry-run", description = "Show what would change, and write and send nothing.")
    boolean dryRun;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data folder, for --person. Default: data, or /var/lib/tocsin for the service.")
    private Path data;

    @Mixin
    private ConfigOptions config;

    @Mixin
    private ApiOption server;

    /** Whether all members run with the edit; known after {@code finish}. */
    boolean active;

    /** Reads the configuration; ends the command if it is missing or has errors. */
    final ConfigEdit open() {
        if (!Files.isRegularFile(config.place())) {
            throw Exit.failure(config.place()
                    + ": no such file; run the command in Tocsin's folder, or write the file with ./tocsin init");
        }
        return ConfigEdit.of(
                config.source(terminal, data), config.valid(terminal, config.rules(), data, "correct them first"));
    }

    final RunningMember member(ConfigEdit edit) {
        return new RunningMember(edit.loaded().settings(), server, terminal);
    }

    /** The hosts and URLs in the arguments, each once. Those on standard input stand in the place of {@code -}, or of no arguments. */
    final List<Address> addresses(List<String> arguments) throws IOException {
        List<String> words = new ArrayList<>();
        for (String argument : arguments.isEmpty() && terminal.keyboard() == null ? List.of(INPUT) : arguments) {
            if (argument.equals(INPUT)) {
                input().lines()
                        .map(line -> line.replaceFirst("(^|\\s)#.*", "").strip())
                        .filter(line -> !line.isEmpty())
                        .forEach(line -> words.addAll(List.of(line.split("\\s+"))));
            } else {
                words.add(argument);
            }
        }
        List<String> names = words.stream().flatMap(Address::split).toList();
        if (names.isEmpty()) {
            throw Exit.failure(
                    "HOST or URL is missing; write ./" + spec.qualifiedName() + " web-1 https://shop.example.org");
        }
        return names.stream().map(Address::parse).distinct().toList();
    }

    /** All of standard input. */
    final String input() throws IOException {
        InputStream in = Objects.requireNonNullElse(terminal.keyboard(), System.in);
        byte[] bytes = in.readNBytes(MOST_INPUT_BYTES + 1);
        if (bytes.length > MOST_INPUT_BYTES) {
            throw Exit.failure("standard input has more than " + MOST_INPUT_BYTES + " bytes; give the names in parts");
        }
        try {
            return FileText.decode(bytes);
        } catch (FileText.UnknownEncodingException fault) {
            throw Exit.failure("standard input is " + fault.getMessage());
        }
    }

    /** Checks and writes an edit, and prints a line for each outcome. Returns the exit code. */
    final int finish(ConfigEdit edit, List<Outcome> outcomes) {
        ObjectNode document = Json.object();
        ArrayNode results = document.putArray("results");
        for (Outcome one : outcomes) {
            ObjectNode result = results.addObject()
                    .put("name", one.name())
                    .put("result", one.result().wire())
                    .put("text", one.text())
                    .put("alerts", one.alerts());
            one.notes().forEach(result.putArray("notes")::add);
        }
        List<String> done = outcomes.stream()
                .filter(one -> one.result() != Outcome.Result.FAILED)
                .map(Outcome::name)
                .toList();
        int code = finish(edit, edit.checked(), document, done, () -> print(outcomes));
        if (output.quiet()) {
            outcomes.stream()
                    .filter(one -> one.result() == Outcome.Result.FAILED)
                    .forEach(one -> reply.warn(one.name() + ": " + String.join("; ", lines(one))));
        }
        return done.size() < outcomes.size() ? Exit.NEGATIVE : code;
    }

    private static List<String> lines(Outcome outcome) {
        List<String> lines = new ArrayList<>(List.of(outcome.text()));
        lines.addAll(outcome.notes());
        return lines;
    }

    /**
     * Writes an edit, has a running Tocsin take it up, and prints the result. Returns the exit code.
     *
     * @param changed the configuration after the edit, as {@link ConfigEdit#checked} gives it
     * @param text prints for people what the edit is about
     */
    final int finish(ConfigEdit edit, LoadedConfig changed, ObjectNode document, List<String> names, Runnable text) {
        RunningMember member = member(edit);
        boolean writes = edit.isChanged() && !dryRun;
        if (writes) {
            edit.write();
        }
        (writes ? edit.files() : List.<String>of()).forEach(document.putArray("written")::add);
        edit.insertedLines().forEach(document.putArray("lines")::add);
        reply.print(document, names, () -> {
            text.run();
            reply.line("");
            printFiles(edit);
        });
        edit.newWarnings(changed).forEach(warning -> reply.note("warning: " + warning));
        if (!writes) {
            return 0;
        }
        RunningMember.Reload reload = member.reload(edit.files());
        active = reload.active();
        reload.lines().forEach(reload.refused() ? reply::warn : reply::note);
        return reload.refused() ? Exit.NEGATIVE : 0;
    }

    /**
     * Prints who is notified after an edit of people.
     *
     * @param code what {@code finish} has returned
     */
    final void print(DutySummary summary, ConfigEdit edit, int code) {
        if (!output.json() && !output.quiet()) {
            reply.line("");
            if (dryRun || code != 0) {
                reply.line("Once this change takes effect:");
            }
            (dryRun || code != 0 ? summary.lines() : summary.lines(member(edit))).forEach(reply::line);
        }
    }

    private void printFiles(ConfigEdit edit) {
        String files = String.join(" and ", edit.files());
        if (!edit.isChanged()) {
            reply.line("Nothing was changed.");
        } else if (!dryRun) {
            reply.done("wrote", files);
        } else if (edit.insertedLines().isEmpty()) {
            reply.line("Without --dry-run, this would change " + files + ".");
        } else {
            reply.line("Without --dry-run, this would write " + files + ", with these new lines:");
            edit.insertedLines().forEach(line -> reply.line("  " + line));
        }
    }

    private void print(List<Outcome> outcomes) {
        int names =
                outcomes.stream().mapToInt(one -> Columns.of(one.name())).max().orElse(0);
        int texts = outcomes.stream()
                .filter(one -> one.alerts() != null)
                .mapToInt(one -> Columns.of(one.text()))
                .max()
                .orElse(0);
        for (Outcome one : outcomes) {
            String text = Text.clean(
                    one.alerts() == null
                            ? one.text()
                            : Columns.pad(one.text(), texts) + GAP + Text.counted(one.alerts(), "alert"));
            reply.styled(reply.ansi().bold(Columns.pad(Text.clean(one.name()), names))
                    + GAP
                    + (one.result() == Outcome.Result.FAILED ? reply.ansi().red(text) : text));
            one.notes().forEach(note -> reply.line(" ".repeat(names) + GAP + note));
        }
    }
}
