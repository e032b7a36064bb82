package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.output.Terminal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tocsin bench features}. */
@Command(
        name = "features",
        description = {
            "Time each feature on a small and a large site.",
            "Starts a site with scraped servers, alerts, silences, tables and people on this machine, uses it by the"
                    + " command, by HTTP and on the event bus, and does the same with a site ten times as large. Stops"
                    + " everything that it started."
        },
        footer = {"", "Example:", "  ./tocsin bench features --only why-not"})
final class BenchFeaturesCommand implements Callable<Integer> {
    private static final int MIN_SERVERS = 10;
    private static final int MAX_SERVERS = 100;

    private final Terminal terminal;
    private final Benches.Bench<Benches.Features> features;

    @Option(
            names = "--servers",
            paramLabel = "N",
            defaultValue = "100",
            description = "Number of servers of the small site. Default: 100.")
    private int servers;

    @Option(
            names = "--only",
            paramLabel = "TEXT",
            split = ",",
            description = "Time only the features whose names contain one of these texts.")
    private List<String> only;

    @Option(
            names = "--launcher",
            paramLabel = "FILE",
            defaultValue = "./tocsin",
            description = "The launcher of the installation to measure. Default: ./tocsin.")
    private Path launcher;

    @Option(
            names = "--other",
            paramLabel = "FILE",
            description = "The launcher of another installation, to measure in turn with that one.")
    private Path other;

    @Mixin
    private Output output;

    BenchFeaturesCommand(Terminal terminal, Benches.Bench<Benches.Features> features) {
        this.terminal = terminal;
        this.features = features;
    }

    @Override
    public Integer call() throws Exception {
        BenchOptions.within("--servers", servers, MIN_SERVERS, MAX_SERVERS);
        BenchOptions.file("--launcher", launcher);
        BenchOptions.file("--other", other);
        var plan = new Benches.Features(servers, only == null ? List.of() : only, launcher, other);
        return features.run(plan, terminal, output.options(terminal));
    }
}
