package io.tocsin.cli.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.admin.backup.BackupException;
import io.tocsin.cli.admin.backup.BackupWriter;
import io.tocsin.cli.admin.backup.DumpCommand;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.platform.process.ProductVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code backup}. */
@Command(
        name = "backup",
        description = {
            "Save database, accounts, rules and configuration in one file.",
            "Tocsin may keep running. Use the same options and environment variables as for run. The file contains secrets; only"
                    + " its owner can read it."
        },
        footer = {"", "Example:", "  ./tocsin backup tocsin-backup.zip"})
@WorkingFolder(WorkingFolder.Of.CALLER)
public final class BackupCommand extends Subcommand {
    /** So many files of one folder are named, and more are only counted. */
    private static final int NAMED_FILES = 4;

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("'tocsin-'yyyyMMdd-HHmmss'.zip'").withZone(ZoneOffset.UTC);

    @Parameters(
            paramLabel = "FILE",
            description = "Backup file, such as tocsin.zip, or a folder for a file named after the time. Existing files"
                    + " are not overwritten.")
    private String file;

    @Mixin
    private BackupOptions options;

    @Override
    protected int run() {
        Instant now = terminal.clock().instant();
        Path named = Path.of(file);
        boolean folder = Files.isDirectory(named);
        Path complete = folder ? named.resolve(NAME.format(now)) : named;
        if (!folder && file.endsWith("/")) {
            throw Exit.failure("no backup: there is no folder " + file + "; create it first");
        }
        BackupOptions.Found found = options.present(terminal);
        try {
            BackupWriter.Written written = BackupWriter.write(
                    complete,
                    found.contents(),
                    other -> options.named(terminal, other),
                    ProductVersion.running().text(),
                    now);
            Path backup = written.file();
            String dump = found.config() == null
                    ? null
                    : DumpCommand.of(found.config(), backup).orElse(null);
            reply.print(
                    () -> document(backup, written, dump).put("complete", found.isSure() && written.refusal() == null),
                    List.of(backup.toString()),
                    () -> print(backup, written, dump));
            if (found.config() == null && found.locations().onServer()) {
                reply.note("not saved: the database, which is on a server; save it with pg_dump");
            }
            if (!found.isSure()) {
                throw Exit.failure(
                        backup
                                + " may lack the database or other files, as the configuration has errors; correct them, and use the options and variables of run");
            }
            if (written.refusal() != null) {
                throw Exit.failure(backup + " cannot be restored: " + written.refusal());
            }
            if (!written.neededOptions().isEmpty()) {
                reply.note(
                        "to restore it, add " + written.neededOptions() + ", as that is outside of Tocsin's folders");
            }
            return 0;
        } catch (BackupException fault) {
            throw Exit.failure("no backup: " + fault.getMessage());
        }
    }

    /** @param dump the command for a database on a server; null for a file */
    private static ObjectNode document(Path backup, BackupWriter.Written written, String dump) {
        ObjectNode document = Json.object().put("file", backup.toString()).put("bytes", written.bytes());
        written.saved().forEach(document.putArray("saved")::add);
        written.foreign().stream().map(Path::toString).forEach(document.putArray("not_saved")::add);
        return document.put("database_command", dump);
    }

    /** Counts the files of a folder that has many, as that of the exporters has: {@code config/exporters (36 files)}. */
    private static List<String> byFolder(List<String> saved) {
        Map<String, List<String>> folders = new LinkedHashMap<>();
        for (String entry : saved) {
            // an entry with a remark, such as the rules folder with its number of files, stays as it is
            String folder = entry.endsWith(")") ? entry : entry.substring(0, Math.max(0, entry.lastIndexOf('/')));
            folders.computeIfAbsent(folder.isEmpty() ? entry : folder, any -> new ArrayList<>())
                    .add(entry);
        }
        List<String> shown = new ArrayList<>();
        folders.forEach((folder, files) ->
                shown.addAll(files.size() > NAMED_FILES ? List.of(folder + " (" + files.size() + " files)") : files));
        return shown;
    }

    private void print(Path backup, BackupWriter.Written written, String dump) {
        reply.line(backup.toString());
        reply.note("saved " + String.join(", ", byFolder(written.saved())));
        if (!written.foreign().isEmpty()) {
            reply.note("not saved, outside of Tocsin's folders: "
                    + written.foreign().stream().map(Path::toString).collect(Collectors.joining(", ")));
        }
        if (dump != null) {
            reply.note("not saved: the database, which is on a server; save it with");
            reply.note("  " + dump);
        }
    }
}
