package io.tocsin.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
final class ReplayCommand extends Subcommand {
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

    @Override
    int run() throws Exception {
        folder("--rules", rules);
        folder("--against", against);
        if (html != null
                && (Files.isDirectory(html)
                        || !Files.isDirectory(html.toAbsolutePath().getParent()))) {
            throw Exit.failure("--html " + html + ": expected a file in an existing folder");
        }
        return services.replays()
                .run(
                        new ProductServices.ReplayOptions(files, rules, against, html),
                        terminal,
                        output.options(terminal));
    }

    private static void folder(String option, Path path) {
        if (path != null && !Files.isDirectory(path)) {
            throw Exit.failure(option + " " + path + ": no such folder");
        }
    }
}
