package io.tocsin.cli.admin;

import io.tocsin.cli.admin.backup.BackupWriter;
import io.tocsin.cli.admin.backup.FileLocations;
import io.tocsin.cli.admin.backup.RestorePlan;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.ServiceFiles;
import io.tocsin.cli.output.Terminal;
import io.tocsin.config.ConfigOrigin;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.LoadedConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code run} that say where its files are. */
final class BackupOptions {
    private static final String STORE = "store.url";

    @Mixin
    private ConfigOptions config;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data folder. Default: data, or /var/lib/tocsin for the service.")
    private Path data = ServiceFiles.data(Path.of(""));

    /**
     * What a backup can find.
     *
     * @param config the configuration with which Tocsin would start; null if it would not
     * @param isSure whether the locations are known to be those of the store and of every file
     */
    record Found(FileLocations locations, LoadedConfig config, boolean isSure) {
        BackupWriter.Contents contents() {
            ConfigOrigin origin =
                    config == null ? ConfigOrigin.NONE : config.settings().origin();
            return new BackupWriter.Contents(locations, isSure, origin.isCopy() ? origin.fileText() : null);
        }
    }

    /** Finds the files also if the configuration has mistakes, and prints these. */
    Found present(Terminal terminal) {
        LoadedConfig start = forStart(terminal);
        if (start != null
                && start.settings().mistakes().isEmpty()
                && !start.settings().origin().isCopy()) {
            return new Found(locations(start.values()), start, true);
        }
        Map<String, LoadedConfig.Value> values = new HashMap<>();
        boolean isSure = true;
        try {
            config.load(terminal, config.file(null), data).values().forEach(one -> values.put(one.key(), one));
        } catch (ConfigProblems problems) {
            problems.problems().forEach(terminal.err()::println);
            problems.values().forEach(one -> values.put(one.key(), one));
            if (problems.problems().stream().anyMatch(one -> one.key().equals(STORE))) {
                // the usual database is better than none
                values.put(STORE, new LoadedConfig.Value(STORE, "sqlite:" + data.resolve("tocsin.db"), "default"));
            }
            FileLocations written = locations(problems.values());
            isSure = problems.problems().stream().noneMatch(one -> written.mayDependOn(one.key()));
        }
        if (start != null) {
            start.values().stream().filter(one -> !one.shown().isEmpty()).forEach(one -> values.put(one.key(), one));
            // the copy of what was last in force names all that the running Tocsin uses
            isSure |= start.settings().origin().isCopy()
                    && start.settings().mistakes().isEmpty();
        }
        return new Found(locations(List.copyOf(values.values())), start, isSure);
    }

    /** Null if Tocsin would not start. */
    private LoadedConfig forStart(Terminal terminal) {
        try {
            return config.loadForStart(terminal, data);
        } catch (ConfigProblems printedByCaller) {
            return null;
        }
    }

    /**
     * The locations that another configuration file names, with these options; it may be invalid, as it can name files that do
     * not exist yet.
     *
     * @param other the file; null for the present one
     */
    RestorePlan.Configuration named(Terminal terminal, Path other) {
        try {
            LoadedConfig loaded = config.load(terminal, other == null ? config.file(null) : other, data);
            return new RestorePlan.Configuration(locations(loaded.values()), List.of());
        } catch (ConfigProblems problems) {
            return new RestorePlan.Configuration(
                    locations(problems.values()),
                    problems.problems().stream().map(ConfigProblem::key).toList());
        }
    }

    /** The incoming webhooks of the present configuration file, as far as it can be read. */
    List<String> webhooks(Terminal terminal) {
        return Files.isRegularFile(config.place())
                ? named(terminal, null).locations().webhooks()
                : List.of();
    }

    /** The locations that the values of a configuration name. */
    FileLocations locations(List<LoadedConfig.Value> values) {
        return new FileLocations(values, data, config.place());
    }
}
