package io.tocsin.cli.command;

import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.ConfigSource;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that select the configuration. */
public final class ConfigOptions {
    private static final Path DEFAULT_FILE = Path.of("config", "tocsin.yaml");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration file. Default: config/tocsin.yaml if it exists, else built-in defaults.")
    private Path config;

    @Option(
            names = "--rules",
            paramLabel = "DIR",
            description = "Rules folder. Default: rules.path of the configuration.")
    private Path rules;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description =
                    "Set a configuration value, such as http.port=8700; repeatable. Separate list items with commas.")
    private Map<String, String> overrides = new LinkedHashMap<>();

    /** The value of {@code --rules}; null if not given. */
    public Path rules() {
        return rules;
    }

    /** The configuration file of a project; null if there is none. */
    public Path file(Path project) {
        Path defaultFile = project == null ? DEFAULT_FILE : project.resolve(DEFAULT_FILE);
        return config != null ? config : Files.exists(defaultFile) ? defaultFile : null;
    }

    /** Loads the configuration for a start. A default file that is written later is taken by a reload. */
    public LoadedConfig loadForStart(Terminal terminal, Path data) throws ConfigProblems {
        return ConfigLoader.loadForStart(
                new ConfigSource(place(), config == null, overrides, terminal.env(), new Overrides(rules, data)));
    }

    /** Loads the configuration of a project; null for the working directory. */
    public LoadedConfig load(Terminal terminal, Path project, Path rulesFolder, Path data) throws ConfigProblems {
        return ConfigLoader.load(
                file(project), overrides, terminal.env(), new Overrides(rulesFolder, data(project, data)));
    }

    /** The configuration of the working directory; mistakes in it are printed and end the command with this advice. */
    public LoadedConfig valid(Terminal terminal, Path rulesFolder, String advice) {
        return valid(terminal, rulesFolder, null, advice);
    }

    /** The same with the value of {@code --data}; null if not given. */
    public LoadedConfig valid(Terminal terminal, Path rulesFolder, Path data, String advice) {
        try {
            return load(terminal, null, rulesFolder, data);
        } catch (ConfigProblems problems) {
            problems.problems().forEach(terminal.err()::println);
            throw Exit.failure("the configuration has errors; " + advice);
        }
    }

    /** Loads another configuration file with the same options; null for none. */
    public LoadedConfig load(Terminal terminal, Path file, Path data) throws ConfigProblems {
        return ConfigLoader.load(file, overrides, terminal.env(), new Overrides(rules, data));
    }

    /** The sources of the configuration of the working directory, whose file must exist. */
    public ConfigSource source(Terminal terminal) {
        return source(terminal, null);
    }

    /** The same with the value of {@code --data}; null if not given. */
    public ConfigSource source(Terminal terminal, Path data) {
        return new ConfigSource(place(), false, overrides, terminal.env(), new Overrides(rules, data(null, data)));
    }

    /** Where the configuration file of the working directory belongs; it may be missing. */
    public Path place() {
        return config != null ? config : DEFAULT_FILE;
    }

    /**
     * The data folder that belongs to the configuration.
     *
     * @param project null for the working directory
     * @param given the value of {@code --data}; null if not given
     */
    public Path data(Path project, Path given) {
        Path home = config != null ? config.resolveSibling("..") : project != null ? project : Path.of("");
        return given != null ? given : ServiceFiles.data(home);
    }
}
