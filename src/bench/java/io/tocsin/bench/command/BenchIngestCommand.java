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

/** {@code tocsin bench ingest}. */
@Command(
        name = "ingest",
        description = {
            "Measure the throughput of readings over HTTP.",
            "Starts an appliance on this machine, with the store on disk and 50 rules, and sends readings at the"
                    + " maximum rate. Measures readings per second, the cost of each and response times. Stops"
                    + " everything that it started."
        },
        footer = {
            "",
            "From --seconds 120 on it also compares the last minute with the first:",
            "readings a second, heap, threads and files.",
            "",
            "Example:",
            "  ./tocsin bench ingest --only ndjson --seconds 600"
        })
final class BenchIngestCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 86_400;
    private static final int MAX_SERIES = 1_000_000;
    private static final int MAX_INTERVAL = 60;

    private final Terminal terminal;
    private final Benches.Bench<Benches.Ingest> ingest;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "15",
            description = "Length of each measurement in seconds. Default: 15.")
    private int seconds;

    @Option(
            names = "--series",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Number of series. Default: 10000.")
    private int series;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "FORM",
            description = "Request format: ndjson, array, remote_write or otlp, with 500 readings in a body; single; or"
                    + " scrape. Default: all.")
    private List<String> only = List.of();

    @Option(
            names = "--every",
            paramLabel = "N",
            defaultValue = "1",
            description = "Interval of scrapes, and of the evaluation by Prometheus, in seconds. Default: 1.")
    private int every;

    @Option(
            names = "--other",
            paramLabel = "FILE",
            description = "The tocsin.jar of another version, to measure in turn with this one; not for scrape.")
    private Path other;

    @Mixin
    private Output output;

    BenchIngestCommand(Terminal terminal, Benches.Bench<Benches.Ingest> ingest) {
        this.terminal = terminal;
        this.ingest = ingest;
    }

    @Override
    public Integer call() throws Exception {
        BenchOptions.within("--seconds", seconds, 1, MAX_SECONDS);
        BenchOptions.within("--series", series, 1, MAX_SERIES);
        BenchOptions.within("--every", every, 1, MAX_INTERVAL);
        BenchOptions.file("--other", other);
        Benches.Ingest plan =
                new Benches.Ingest(seconds, series, BenchOptions.only(only, Benches.Form.class), every, other);
        return ingest.run(plan, terminal, output.options(terminal));
    }
}
