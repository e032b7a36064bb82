package io.tocsin.cli.run;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.cli.rules.update.BaseRecorder;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.settings.ShippedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code init}. */
@Command(
        name = "init",
        description = {
            "Write the default rules, runbooks and configuration as files.",
            "Existing files are not overwritten."
        },
        footer = {"", "Examples:", "  ./tocsin init", "  ./tocsin init my-site"})
public final class InitCommand extends Subcommand {
    @Parameters(arity = "0..1", paramLabel = "DIR", description = "Folder to write to. Default: the working directory.")
    private Path folder = Path.of("");

    @Override
    protected int run() {
        List<String> written = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        String at = "";
        // the files that are there show their release best before newer ones stand among them
        boolean recorded = recordBases();
        try {
            for (Map.Entry<String, byte[]> file : ShippedFiles.read("").entrySet()) {
                Path target = folder.resolve(file.getKey());
                at = target.toString();
                if (Files.notExists(target)) {
                    write(target, file.getValue());
                    written.add(file.getKey());
                } else if (!Arrays.equals(Files.readAllBytes(target), file.getValue())) {
                    kept.add(file.getKey());
                }
            }
        } catch (IOException fault) {
            throw Exit.failure((at.isEmpty() ? "" : at + " cannot be written: ") + FileErrors.reason(fault));
        }
        if (recorded) {
            recordBases();
        }
        reply.print(() -> document(written, kept), () -> print(written, kept));
        return 0;
    }

    /** Returns whether it has succeeded. The files are of use without the record, so a failure is only reported. */
    private boolean recordBases() {
        try {
            BaseRecorder.record(folder);
            return true;
        } catch (IOException fault) {
            reply.warn("which release your files come from was not recorded: " + FileErrors.text(fault));
            return false;
        }
    }

    /** Writes a file whole or not at all, as a part of one would count as an edited file next time. */
    private static void write(Path target, byte[] content) throws IOException {
        Files.createDirectories(target.toAbsolutePath().getParent());
        Path part = target.resolveSibling(target.getFileName() + ".part");
        try {
            Files.write(part, content);
            Files.move(part, target);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private static JsonNode document(List<String> written, List<String> kept) {
        var json = Json.object();
        written.forEach(json.putArray("written")::add);
        kept.forEach(json.putArray("kept")::add);
        return json;
    }

    private void print(List<String> written, List<String> kept) {
        written.forEach(name -> reply.line(folder.resolve(name).toString()));
        if (!kept.isEmpty()) {
            reply.note("kept " + kept.size() + (kept.size() == 1 ? " file that differs" : " files that differ")
                    + " from the shipped one: " + Text.cut(String.join(", ", kept), 400));
        }
        String there = folder.toString().isEmpty() ? "" : "cd " + folder + " && ";
        Table steps = new Table("NEXT STEPS", "");
        steps.row(there + "tocsin add HOST URL", "watch your servers and sites");
        steps.row(there + "tocsin add ntfy URL", "get alerts on your phone");
        steps.row(there + "tocsin check", "check configuration and rules");
        steps.row(there + "tocsin run", "start");
        reply.nextSteps(steps);
    }
}
