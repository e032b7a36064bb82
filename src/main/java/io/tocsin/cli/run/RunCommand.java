package io.tocsin.cli.run;

import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.config.ConfigProblem;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.LoadedConfig;
import io.tocsin.model.Text;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code run}. */
@Command(
        name = "run",
        description = {
            "Run the appliance until Ctrl-C.",
            "With -o json, the log is JSON. Exits with 2 if it cannot start."
        },
        footer = {"", "Examples:", "  ./tocsin run", "  ./tocsin run --data /var/lib/tocsin --set http.port=8700"})
@WorkingFolder(WorkingFolder.Of.CALLER)
public final class RunCommand extends Subcommand {
    @Mixin
    private ConfigOptions config;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Folder for all data, including the default store. Default: data.")
    private Path data;

    @Override
    protected int run() throws Exception {
        LoadedConfig loaded;
        try {
            loaded = config.loadForStart(terminal, data);
        } catch (ConfigProblems problems) {
            problems.problems().forEach(terminal.err()::println);
            int count = problems.problems().size();
            throw Exit.failure("not started: " + Text.counted(count, "error") + " in the configuration");
        }
        List<String> warnings =
                loaded.warnings().stream().map(ConfigProblem::toString).toList();
        return services.appliance().run(loaded.settings(), warnings, output.options(terminal));
    }
}
