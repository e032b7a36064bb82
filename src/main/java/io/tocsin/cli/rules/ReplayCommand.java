package io.tocsin.cli.rules;

import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.command.Subcommand;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import io.tocsin.model.Text;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code replay}. */
@Command(
        name = "replay",
        description = {
            "Replay recorded telemetry and compare two rule sets.",
            "Without --against, it reports the alerts of one rule set."
        },
        footer = {
            "",
            "FILE is one of the following, detected by content:",
            "  a recording, written while telemetry.record is true, or a folder of them",
            "  CSV with a header line: timestamp, type, node and other fields",
            "  the JSON response of Prometheus to /api/v1/query_range",
            "",
            "Example:",
            "  ./tocsin replay --rules rules.new --against rules data/recordings"
        })
@WorkingFolder(WorkingFolder.Of.CALLER)
public final class ReplayCommand extends Subcommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "Recordings, folders of recordings, or files to import.")
    private List<Path> files;

    @Option(names = "--rules", required = true, paramLabel = "DIR", description = "Rules folder to evaluate.")
    private Path rules;

    @Option(names = "--against", paramLabel = "DIR", description = "Rules folder to compare with.")
    private Path against;

    @Option(names = "--html", paramLabel = "FILE", description = "Also write an HTML report with a timeline.")
    private Path html;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Configuration file, of which only rules.stuck_after counts. Default: config/tocsin.yaml if it exists.")
    private Path config;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Set a configuration value, such as rules.stuck_after=1m.")
    private Map<String, String> overrides = new LinkedHashMap<>();

    @Override
    protected int run() throws Exception {
        folder("--rules", rules);
        folder("--against", against);
        if (html != null
                && (Files.isDirectory(html)
                        || !Files.isDirectory(html.toAbsolutePath().getParent()))) {
            throw Exit.failure("--html " + html + ": expected a file in an existing folder");
        }
        return services.replays()
                .run(
                        new ProductServices.ReplayOptions(files, rules, against, html, stuckAfter()),
                        terminal,
                        output.options(terminal));
    }

    /** A configuration that nobody has named does not stop a replay, as its secrets may be missing on this machine. */
    private Duration stuckAfter() {
        Path file = config != null ? config : new ConfigOptions().file(null);
        try {
            return stuckAfter(file, terminal.env());
        } catch (ConfigProblems problems) {
            if (config != null) {
                throw invalid(problems);
            }
        }
        try {
            Duration limit = stuckAfter(null, Map.of());
            terminal.err()
                    .println("tocsin: the configuration has errors, so rules.stuck_after is " + Text.duration(limit));
            return limit;
        } catch (ConfigProblems problems) {
            throw invalid(problems);
        }
    }

    private Duration stuckAfter(Path file, Map<String, String> environment) throws ConfigProblems {
        return ConfigLoader.load(file, overrides, environment, new Overrides(rules, null))
                .settings()
                .rules()
                .stuckAfter();
    }

    private Exit invalid(ConfigProblems problems) {
        problems.problems().forEach(terminal.err()::println);
        return Exit.failure("the configuration has errors");
    }

    private static void folder(String option, Path path) {
        if (path != null && !Files.isDirectory(path)) {
            throw Exit.failure(option + " " + path + ": no such folder");
        }
    }
}
