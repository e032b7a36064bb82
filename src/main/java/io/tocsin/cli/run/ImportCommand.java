package io.tocsin.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.cli.rules.update.BaseRecorder;
import io.tocsin.cli.run.importer.AlertmanagerImport;
import io.tocsin.cli.run.importer.ImportResult;
import io.tocsin.cli.run.importer.InvalidSourceException;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code import}. */
@Command(
        name = "import",
        description = {
            "Translate an alertmanager.yml into a new folder.",
            "Names each line that it cannot translate, and compares the routes with the original.",
            "Exits with 1 if a set of labels leads to other receivers."
        },
        footer = {"", "Example:", "  ./tocsin import alertmanager.yml imported"})
public final class ImportCommand extends Subcommand {
    private static final int MOST_LABEL_SETS = 100_000;
    private static final int MOST_SHOWN = 10;

    @Parameters(index = "0", paramLabel = "FILE", description = "Configuration file of an Alertmanager.")
    private Path file;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR",
            description = "Folder to write; it must be new or empty. Default: imported.")
    private Path folder = Path.of("imported");

    @Option(
            names = "--label-sets",
            paramLabel = "N",
            description = "Sets of labels to compare with the route tree. Default: 1000.")
    private int labelSets = 1000;

    @Option(
            names = "--amtool-sets",
            paramLabel = "N",
            description = "Sets of labels to compare with amtool, if it is in PATH; 0 for none. Default: 100.")
    private int amtoolSets = 100;

    @Option(names = "--strict", description = "Exit with 1 also if a route that had a receiver would reach no person.")
    private boolean strict;

    @Override
    protected int run() throws InterruptedException {
        if (labelSets < 1 || amtoolSets < 0 || Math.max(labelSets, amtoolSets) > MOST_LABEL_SETS) {
            throw Exit.failure(
                    "allowed: --label-sets 1 to " + MOST_LABEL_SETS + ", --amtool-sets 0 to " + MOST_LABEL_SETS);
        }
        Path amtool = amtoolSets == 0 ? null : amtool();
        ImportResult result;
        try {
            requireNewFolder();
            result = new AlertmanagerImport(file)
                    .translate(folder, new AlertmanagerImport.Comparison(labelSets, amtool, amtoolSets));
            write(result);
        } catch (InvalidSourceException invalid) {
            throw Exit.failure(invalid.getMessage());
        } catch (IOException fault) {
            throw Exit.failure("the import into " + folder + " failed: " + FileErrors.reason(fault));
        }
        reply.print(() -> document(result), () -> print(result, amtool == null && amtoolSets > 0));
        return result.differs() || strict && !result.unreached().isEmpty() ? Exit.NEGATIVE : 0;
    }

    /** The program in PATH; null if there is none. */
    private Path amtool() {
        return Arrays.stream(terminal.env("PATH", "").split(File.pathSeparator))
                .filter(place -> !place.isEmpty())
                .map(place -> Path.of(place, "amtool").toAbsolutePath())
                .filter(program -> Files.isRegularFile(program) && Files.isExecutable(program))
                .findFirst()
                .orElse(null);
    }

    private void requireNewFolder() throws IOException {
        try (Stream<Path> content = Files.isDirectory(folder) ? Files.list(folder) : Stream.of(folder)) {
            if (content.anyMatch(Files::exists)) {
                throw Exit.failure(
                        folder + " exists and is no empty folder; name a new one: tocsin import " + file + " DIR");
            }
        }
    }

    /** With the shipped rules, so that the folder can be checked, tested and run as it is. */
    private void write(ImportResult result) throws IOException {
        Map<String, byte[]> files = ShippedFiles.read("");
        result.files().forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        for (Map.Entry<String, byte[]> one : files.entrySet()) {
            Path target = folder.resolve(one.getKey());
            Files.createDirectories(target.getParent());
            Files.write(target, one.getValue());
        }
        BaseRecorder.record(folder);
        Files.writeString(folder.resolve(".gitignore"), "/" + AlertmanagerImport.SECRETS + "/\n/data/\n");
        Path secrets = Files.createDirectory(folder.resolve(AlertmanagerImport.SECRETS), mode("rwx------"));
        for (Map.Entry<String, String> secret : result.secrets().entrySet()) {
            Files.writeString(
                    Files.createFile(secrets.resolve(secret.getKey()), mode("rw-------")), secret.getValue() + "\n");
        }
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    private void print(ImportResult result, boolean amtoolIsMissing) {
        for (ImportResult.Note note : result.notes()) {
            List<Integer> others = note.lines().subList(1, note.lines().size());
            reply.line(file + ":" + note.lines().get(0) + ": " + note.text()
                    + (others.isEmpty()
                            ? ""
                            : others.stream()
                                    .map(String::valueOf)
                                    .collect(Collectors.joining(
                                            ", ", others.size() == 1 ? " (also line " : " (also lines ", ")"))));
        }
        BiConsumer<String, String> confirm =
                result.differs() || !result.unreached().isEmpty()
                        ? (verb, details) -> reply.line(verb + " " + details)
                        : reply::done;
        confirm.accept(
                "imported",
                result.summary() + ", " + Text.counted(result.secrets().size(), "secret"));
        result.files().keySet().forEach(name -> reply.line("   " + folder.resolve(name)));
        result.proofs().forEach(proof -> print(proof, confirm));
        if (amtoolIsMissing) {
            reply.line("amtool is not in PATH, so it was not compared.");
        }
        result.remarks().forEach(reply::line);
        Table steps = new Table("NEXT STEPS", "");
        steps.row("tocsin check " + folder, "check configuration and rules");
        steps.row("tocsin test " + folder.resolve("rules"), "run their scenarios");
        steps.row(
                "cd " + folder + " && tocsin run --config config/trial.yaml",
                "run beside Alertmanager and notify no one");
        reply.nextSteps(steps);
        if (!result.unreached().isEmpty()) {
            printUnreached(result.unreached());
        }
    }

    private void printUnreached(List<ImportResult.Unreached> routes) {
        String named = routes.stream()
                .limit(MOST_SHOWN)
                .map(route -> "line " + route.line() + " (" + Text.cut(route.receiver(), 60) + ")")
                .collect(Collectors.joining(", "));
        reply.line("");
        reply.line("⚠️ " + Text.counted(routes.size(), "route") + " that had a receiver would reach no person: " + named
                + (routes.size() > MOST_SHOWN ? " and " + (routes.size() - MOST_SHOWN) + " more" : "")
                + ". Configure receivers for these alerts in " + folder.resolve("config/tocsin.yaml")
                + " before you turn off Alertmanager.");
    }

    private void print(ImportResult.Proof proof, BiConsumer<String, String> confirm) {
        String sets = Text.counted(proof.labelSets(), "label set");
        if (proof.differences().isEmpty()) {
            confirm.accept("same receivers", "as " + proof.with() + " for " + sets);
        } else {
            reply.line("❌ other receivers than " + proof.with() + " for "
                    + proof.differences().size() + " of " + sets);
            proof.differences().stream().limit(MOST_SHOWN).forEach(line -> reply.line("   " + line));
        }
    }

    private JsonNode document(ImportResult result) {
        ObjectNode json = Json.object().put("folder", folder.toString()).put("summary", result.summary());
        result.files().keySet().forEach(json.putArray("files")::add);
        ArrayNode notes = json.putArray("notes");
        result.notes()
                .forEach(note -> note.lines()
                        .forEach(notes.addObject().put("text", note.text()).putArray("lines")::add));
        ArrayNode proofs = json.putArray("comparisons");
        for (ImportResult.Proof proof : result.proofs()) {
            ObjectNode one = proofs.addObject().put("with", proof.with()).put("label_sets", proof.labelSets());
            proof.differences().forEach(one.putArray("differences")::add);
        }
        result.remarks().forEach(json.putArray("remarks")::add);
        ArrayNode unreached = json.putArray("unreached");
        result.unreached()
                .forEach(
                        route -> unreached.addObject().put("line", route.line()).put("receiver", route.receiver()));
        return json;
    }
}
