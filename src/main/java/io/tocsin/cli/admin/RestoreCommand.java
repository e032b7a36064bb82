package io.tocsin.cli.admin;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.admin.backup.BackupException;
import io.tocsin.cli.admin.backup.BackupFile;
import io.tocsin.cli.admin.backup.FileLocations;
import io.tocsin.cli.admin.backup.Restore;
import io.tocsin.cli.admin.backup.RestorePlan;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code restore}. */
@Command(
        name = "restore",
        description = {
            "Restore a backup. Stop Tocsin first.",
            "Use the same options and environment variables as for run. Existing files that differ are renamed."
        },
        footer = {"", "Example:", "  ./tocsin restore tocsin-backup.zip"})
@WorkingFolder(WorkingFolder.Of.CALLER)
public final class RestoreCommand extends Subcommand {
    @Parameters(paramLabel = "FILE", description = "The backup.")
    private Path file;

    @Option(
            names = "--database-only",
            description = "Leave accounts, rules, configuration and other files as they are.")
    private boolean databaseOnly;

    @Mixin
    private BackupOptions options;

    @Override
    protected int run() throws IOException {
        try (BackupFile backup = BackupFile.open(file)) {
            RestorePlan plan = RestorePlan.of(backup, databaseOnly, other -> options.named(terminal, other));
            Set<String> webhooks = new TreeSet<>(plan.locations().webhooks());
            // one that was added since the backup loses its alerts too
            webhooks.addAll(options.webhooks(terminal));
            List<Restore.Restored> files = Restore.run(plan, terminal.clock().instant());
            reply.print(
                    () -> document(backup, files, webhooks), List.of(), () -> print(backup, files, plan.locations()));
            if (plan.remark() != null) {
                reply.warn("warning: " + plan.remark());
            }
            if (!webhooks.isEmpty()) {
                reply.warn(
                        "warning: after the start, compare the alerts of these webhooks with their services, which do not repeat"
                                + " what has started or ended since the backup: " + String.join(", ", webhooks)
                                + "; see ./tocsin help operations/backup#compare-the-alerts-of-webhooks");
            }
            return 0;
        } catch (BackupException fault) {
            throw Exit.failure(fault.getMessage());
        }
    }

    private static ObjectNode document(BackupFile backup, List<Restore.Restored> files, Set<String> webhooks) {
        ObjectNode document = Json.object().put("created", backup.created()).put("version", backup.version());
        ArrayNode restored = document.putArray("restored");
        for (Restore.Restored each : files) {
            restored.addObject()
                    .put("file", each.what())
                    .put("changed", each.changed())
                    .put("former", Objects.toString(each.former(), null));
        }
        webhooks.forEach(document.putArray("webhooks_to_compare")::add);
        return document;
    }

    private void print(BackupFile backup, List<Restore.Restored> files, FileLocations locations) {
        Table table = new Table("RESTORED", "FORMER FILE");
        for (Restore.Restored each : files) {
            String former = each.former() != null ? each.former().toString() : each.changed() ? "none" : "equal";
            table.row(each.what(), former);
        }
        table.lines(0, reply.ansi(), (column, cell) -> cell).forEach(reply::styled);
        reply.note("this is the state of " + backup.created() + ", saved by Tocsin " + backup.version());
        if (locations.onServer()) {
            reply.note(
                    "the database is on a server: restore it with pg_restore, see ./tocsin help operations/backup#restore-postgresql");
        }
    }
}
