package io.tocsin.cli.admin;

import io.tocsin.cli.admin.backup.FileLocations;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.LoadedConfig;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code run} that say where its files are. */
final class BackupOptions {
    @Mixin
    private ConfigOptions config;

    @Option(names = "--data", paramLabel = "DIR", description = "Data folder. Default: data.")
    private Path data = Path.of("data");

    /** The configuration in force; all its mistakes are printed. */
    LoadedConfig present(Terminal terminal) {
        try {
            LoadedConfig loaded = config.loadForStart(terminal, data);
            loaded.settings().mistakes().forEach(terminal.err()::println);
            return loaded;
        } catch (ConfigProblems problems) {
            problems.problems().forEach(terminal.err()::println);
            throw Exit.failure("the configuration has errors; correct them, and use the options and variables of run");
        }
    }

    /**
     * The locations that another configuration file names, with these options; it may be invalid, as it can name files that do
     * not exist yet.
     *
     * @param other the file; null for the present one
     */
    FileLocations named(Terminal terminal, Path other) {
        try {
            return locations(config.load(terminal, other == null ? config.file(null) : other, data)
                    .values());
        } catch (ConfigProblems problems) {
            return locations(problems.values());
        }
    }

    /** The locations that the values of a configuration name. */
    FileLocations locations(List<LoadedConfig.Value> values) {
        return new FileLocations(values, data, config.place());
    }
}
