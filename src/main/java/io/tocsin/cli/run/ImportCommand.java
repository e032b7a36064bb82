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
import io.tocsin.cli.run.importer.alerting.PrometheusImport;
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
import java.util.HashMap;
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
        customSynopsis = "tocsin import [OPTIONS] FILE... [DIR]",
        description = {
            "Translate the files of Prometheus and Alertmanager.",
            "Writes a new folder, and names what it cannot translate.",
            "Compares the routes with the original.",
            "Exits with 1 if a set of labels leads to other receivers."
        },
        footer = {"", "Example:", "  ./tocsin import prometheus.yml alertmanager.yml site"})
public final class ImportCommand extends Subcommand {
    private static final int MOST_LABEL_SETS = 100_000;
    private static final int MOST_SHOWN = 10;

    private static final List<String> CONFIGURATIONS = List.of("config/tocsin.yaml", "config/trial.yaml");

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description =
                    "A prometheus.yml, rule files, an alertmanager.yml, or several of them. The last word may be the"
                            + " folder to write, which must be new or empty. Default: imported.")
    private List<Path> paths;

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

    @Option(
            names = "--strict",
            description = "Exit with 1 also if a rule or a job is left in Prometheus, or a route that had a receiver"
                    + " would reach no person.")
    private boolean strict;

    private Path folder = Path.of("imported");

    /** That of Alertmanager; null if there is none. */
    private Path file;

    @Override
    protected int run() throws InterruptedException {
        if (labelSets < 1 || amtoolSets < 0 || Math.max(labelSets, amtoolSets) > MOST_LABEL_SETS) {
            throw Exit.failure(
                    "allowed: --label-sets 1 to " + MOST_LABEL_SETS + ", --amtool-sets 0 to " + MOST_LABEL_SETS);
        }
        Path amtool = amtoolSets == 0 ? null : amtool();
        List<Path> files = paths;
        if (paths.size() > 1
                && (Files.isDirectory(paths.getLast())
                        || !paths.getLast().toString().matches(".*\\.(ya?ml|rules)"))) {
            folder = paths.getLast();
            files = paths.subList(0, paths.size() - 1);
        }
        ImportResult routes;
        PrometheusImport.Result rules;
        try {
            requireNewFolder(files);
            ImportSources sources = ImportSources.of(files);
            file = sources.alertmanager();
            routes = file == null
                    ? null
                    : new AlertmanagerImport(file)
                            .translate(folder, new AlertmanagerImport.Comparison(labelSets, amtool, amtoolSets));
            if (routes != null && sources.prometheus() != null) {
                routes.notes().forEach(note -> sources.prometheus().addNote(text(note)));
            }
            rules = sources.prometheus() == null ? null : sources.prometheus().translate(folder);
            write(routes, rules);
        } catch (InvalidSourceException invalid) {
            throw Exit.failure(invalid.getMessage());
        } catch (IOException fault) {
            throw Exit.failure("the import into " + folder + " failed: " + FileErrors.reason(fault));
        }
        reply.print(() -> document(routes, rules), () -> print(routes, rules, amtool == null && amtoolSets > 0));
        boolean incomplete = routes != null && !routes.unreached().isEmpty() || rules != null && !rules.complete();
        return routes != null && routes.differs() || strict && incomplete ? Exit.NEGATIVE : 0;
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

    private void requireNewFolder(List<Path> files) throws IOException {
        try (Stream<Path> content = Files.isDirectory(folder) ? Files.list(folder) : Stream.of(folder)) {
            if (content.anyMatch(Files::exists)) {
                throw Exit.failure(folder + " exists and is no empty folder; name a new one: tocsin import "
                        + (files.size() == 1 ? files.getFirst() : "FILE...") + " DIR");
            }
        }
    }

    /** With the shipped rules, so that the folder can be checked, tested and run as it is. */
    private void write(ImportResult routes, PrometheusImport.Result rules) throws IOException {
        Map<String, String> texts = new HashMap<>(routes == null ? Map.of() : routes.files());
        Map<String, String> secretTexts = new HashMap<>(routes == null ? Map.of() : routes.secrets());
        if (rules != null) {
            texts.putAll(rules.files());
            secretTexts.putAll(rules.secrets());
            for (String name : CONFIGURATIONS) {
                texts.put(name, texts.getOrDefault(name, "receivers:\n  log: {type: log}\n") + rules.collect());
            }
        }
        Map<String, byte[]> files = ShippedFiles.read("");
        texts.forEach((name, text) -> files.put(name, text.getBytes(StandardCharsets.UTF_8)));
        for (Map.Entry<String, byte[]> one : files.entrySet()) {
            Path target = folder.resolve(one.getKey());
            Files.createDirectories(target.getParent());
            Files.write(target, one.getValue());
        }
        BaseRecorder.record(folder);
        Files.writeString(folder.resolve(".gitignore"), "/" + AlertmanagerImport.SECRETS + "/\n/data/\n");
        Path secrets = Files.createDirectory(folder.resolve(AlertmanagerImport.SECRETS), mode("rwx------"));
        for (Map.Entry<String, String> secret : secretTexts.entrySet()) {
            Files.writeString(
                    Files.createFile(secrets.resolve(secret.getKey()), mode("rw-------")), secret.getValue() + "\n");
        }
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }

    private void print(ImportResult routes, PrometheusImport.Result rules, boolean amtoolIsMissing) {
        if (routes != null) {
            printRoutes(routes, amtoolIsMissing);
        }
        if (rules != null) {
            rules.summary().forEach(reply::line);
        }
        if (routes == null) {
            reply.line(
                    "Alerts only reach the log until you add a receiver, or import your alertmanager.yml beside these files.");
        }
        Table steps = new Table("NEXT STEPS", "");
        steps.row("tocsin check " + folder, "check configuration and rules");
        steps.row("tocsin test " + folder.resolve("rules"), "run their scenarios");
        steps.row(
                "cd " + folder + " && tocsin run --config config/trial.yaml",
                "run beside " + (routes == null ? "Prometheus" : "Alertmanager") + " and notify no one");
        reply.nextSteps(steps);
        if (routes != null && !routes.unreached().isEmpty()) {
            printUnreached(routes.unreached());
        }
    }

    private void printRoutes(ImportResult result, boolean amtoolIsMissing) {
        result.notes().forEach(note -> reply.line(text(note)));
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
    }

    private String text(ImportResult.Note note) {
        List<Integer> others = note.lines().subList(1, note.lines().size());
        return file + ":" + note.lines().get(0) + ": " + note.text()
                + (others.isEmpty()
                        ? ""
                        : others.stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(
                                        ", ", others.size() == 1 ? " (also line " : " (also lines ", ")")));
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

    private JsonNode document(ImportResult routes, PrometheusImport.Result rules) {
        ObjectNode json = Json.object().put("folder", folder.toString());
        if (routes != null) {
            addRoutes(json, routes);
        }
        if (rules != null) {
            ObjectNode prometheus = json.putObject("prometheus").put("complete", rules.complete());
            rules.summary().forEach(prometheus.putArray("summary")::add);
            rules.files().keySet().forEach(prometheus.putArray("files")::add);
            prometheus.putPOJO("rules_left", rules.rulesLeft()).putPOJO("jobs_left", rules.jobsLeft());
        }
        return json;
    }

    private static void addRoutes(ObjectNode json, ImportResult result) {
        json.put("summary", result.summary());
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
    }
}
