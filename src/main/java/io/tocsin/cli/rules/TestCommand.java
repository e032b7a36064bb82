package io.tocsin.cli.rules;

import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code test}. */
@Command(
        name = "test",
        description = {
            "Run the scenarios of the rules on a simulated clock.",
            "Explains each failure on a timeline. Exits with 1 if a case fails."
        },
        footer = {"", "Examples:", "  ./tocsin test", "  ./tocsin test rules/threshold/memory.scenario.yaml --watch"})
@WorkingFolder(WorkingFolder.Of.SERVICE_UNLESS_GIVEN_FILES)
public final class TestCommand extends Subcommand {
    @Parameters(
            arity = "0..*",
            paramLabel = "PATH",
            description = "Scenario files or folders. Default: the rules folder.")
    private List<Path> paths = new ArrayList<>();

    @Option(
            names = "--rules",
            paramLabel = "DIR",
            description = "Rules folder. Default: the folder of the scenarios, else rules.")
    private Path rules;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration whose mappings apply. Default: config/tocsin.yaml beside the rules folder.")
    private Path config;

    @Option(names = "--case", paramLabel = "TEXT", description = "Run only cases whose name contains TEXT; repeatable.")
    private List<String> cases = new ArrayList<>();

    @Option(
            names = {"-w", "--watch"},
            description = "Rerun when a rule or scenario file changes, until Ctrl-C.")
    private boolean watch;

    @Option(
            names = "--junit",
            paramLabel = "FILE",
            description = "Also write JUnit XML; if FILE is a folder, one file per scenario file.")
    private Path junit;

    @Option(
            names = {"-v", "--verbose"},
            description = "Print the timeline of every case, not only of failed ones.")
    private boolean verbose;

    @Override
    protected int run() throws Exception {
        List<Path> wanted = paths.isEmpty() ? List.of(rules == null ? Path.of("rules") : rules) : paths;
        for (Path path : wanted) {
            if (!Files.exists(path)) {
                throw Exit.failure(path + ": no such file or folder");
            }
        }
        if (rules != null && !Files.isDirectory(rules)) {
            throw Exit.failure("--rules " + rules + ": no such folder");
        }
        if (config != null && !Files.isRegularFile(config)) {
            throw Exit.failure("--config " + config + ": no such file");
        }
        if (watch && output.json()) {
            throw Exit.failure("--watch cannot be used with -o json");
        }
        return services.scenarios()
                .run(
                        new ProductServices.TestOptions(wanted, rules, cases, junit, watch, verbose, config),
                        terminal,
                        output.options(terminal));
    }
}
