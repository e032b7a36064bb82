package io.tocsin.cli.admin.backup;

import io.tocsin.cli.output.ShellWord;
import io.tocsin.config.LoadedConfig;
import java.nio.file.Path;
import java.util.Optional;

/** The command that saves a database on a server, which a backup does not contain. */
public final class DumpCommand {
    private DumpCommand() {}

    /** A line for the shell that writes a dump beside the backup file; empty for SQLite. */
    public static Optional<String> of(LoadedConfig config, Path backup) {
        String file = backup.toString().replaceFirst("\\.zip$", "") + ".dump";
        return config.settings()
                .store()
                .libpqUrl()
                .map(url -> "pg_dump --format=custom --file=" + ShellWord.of(file) + " " + ShellWord.of(url));
    }
}
