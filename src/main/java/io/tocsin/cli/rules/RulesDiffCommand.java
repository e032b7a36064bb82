package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code rules diff}. */
@Command(
        name = "diff",
        description = {
            "Compare your rules with the shipped ones, for example after an upgrade.",
            "Lines with - are shipped, lines with + are yours. Exits with 1 if there is a difference."
        },
        footer = {"", "Example:", "  ./tocsin rules diff"})
@WorkingFolder(WorkingFolder.Of.SERVICE)
final class RulesDiffCommand extends Subcommand {
    private static final int CONTEXT = 3;

    @Option(names = "--rules", paramLabel = "DIR", description = "Rules folder. Default: rules.")
    private Path folder = Path.of("rules");

    /** How a file differs: {@code changed}, {@code missing} here, or {@code added} here. */
    private record Difference(String file, String kind, List<String> lines) {}

    @Override
    protected int run() {
        if (!Files.isDirectory(folder)) {
            throw Exit.failure(folder + ": no such rules folder; tocsin init writes one");
        }
        List<Difference> differences;
        try {
            differences = differences(shipped(), own());
        } catch (IOException fault) {
            throw Exit.failure(FileErrors.text(fault));
        }
        reply.print(
                () -> document(differences),
                differences.stream().map(Difference::file).toList(),
                () -> print(differences));
        return differences.isEmpty() ? 0 : Exit.NEGATIVE;
    }

    private static Map<String, String> shipped() throws IOException {
        Map<String, String> files = new TreeMap<>();
        ShippedFiles.read("rules").forEach((name, bytes) -> files.put(name.substring("rules/".length()), text(bytes)));
        return files;
    }

    private Map<String, String> own() throws IOException {
        Map<String, String> files = new TreeMap<>();
        List<Path> found;
        try (Stream<Path> all = Files.walk(folder)) {
            found = all.filter(Files::isRegularFile)
                    .filter(file -> !isHidden(file))
                    .toList();
        }
        for (Path file : found) {
            files.put(folder.relativize(file).toString().replace('\\', '/'), text(Files.readAllBytes(file)));
        }
        return files;
    }

    private boolean isHidden(Path file) {
        return Stream.iterate(folder.relativize(file), path -> path != null, Path::getParent)
                .anyMatch(path -> path.getFileName().toString().startsWith("."));
    }

    /** The text of a file, whatever line ends and byte order mark an editor has saved. */
    private static String text(byte[] bytes) {
        return FileText.beginning(bytes).replace("\r\n", "\n");
    }

    private static List<Difference> differences(Map<String, String> shipped, Map<String, String> own) {
        TreeSet<String> names = new TreeSet<>(shipped.keySet());
        names.addAll(own.keySet());
        return names.stream()
                .filter(name -> !own.getOrDefault(name, "").equals(shipped.getOrDefault(name, "")))
                .map(name -> new Difference(
                        name,
                        !own.containsKey(name) ? "missing" : shipped.containsKey(name) ? "changed" : "added",
                        lines("shipped/" + name, "rules/" + name, shipped.get(name), own.get(name))))
                .toList();
    }

    /** The unified difference of a file that both have; otherwise nothing. */
    static List<String> lines(String shippedName, String ownName, String shipped, String own) {
        if (shipped == null || own == null) {
            return List.of();
        }
        List<String> before = shipped.lines().toList();
        return UnifiedDiffUtils.generateUnifiedDiff(
                shippedName, ownName, before, DiffUtils.diff(before, own.lines().toList()), CONTEXT);
    }

    private static JsonNode document(List<Difference> differences) {
        var all = Json.object().arrayNode();
        for (Difference one : differences) {
            var file = all.addObject().put("file", one.file()).put("difference", one.kind());
            one.lines().forEach(file.putArray("diff")::add);
        }
        return all;
    }

    private void print(List<Difference> differences) {
        AnsiStyle ansi = reply.ansi();
        for (Difference one : differences) {
            String what = switch (one.kind()) {
                case "missing" -> "shipped, not in this folder";
                case "added" -> "in this folder only";
                default -> "differs";
            };
            reply.styled(ansi.bold(Text.clean(one.file())) + "  " + ansi.faint(what));
            one.lines().stream().skip(2).map(line -> coloured(ansi, line)).forEach(reply::styled);
        }
        if (differences.isEmpty()) {
            reply.line("no difference from the shipped rules");
        }
    }

    static String coloured(AnsiStyle ansi, String line) {
        String clean = Text.clean(line.replace("\t", "    "));
        return clean.startsWith("+") ? ansi.green(clean) : clean.startsWith("-") ? ansi.red(clean) : ansi.faint(clean);
    }
}
