package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.cli.command.Output;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Terminal;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigProblems;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tocsin bench cluster}. */
@Command(
        name = "cluster",
        description = {
            "Measure takeover and throughput of three members.",
            "Starts three members on this machine, kills, freezes and stops them, and measures the delay of the next"
                    + " alert, lost incidents and throughput. Takes a few minutes and stops everything that it started."
        },
        footer = {
            "",
            "The members share a new database on the server of --store, which is dropped",
            "afterwards; other databases are not touched. Exits with 1 if an incident was",
            "lost or doubled.",
            "",
            "Example:",
            "  ./tocsin bench cluster --store postgresql://tocsin:secret@127.0.0.1/tocsin"
        })
final class BenchClusterCommand implements Callable<Integer> {
    private static final int MOST = 1000;
    private static final String TYPE =
            "type ./tocsin bench cluster --store postgresql://user:password@127.0.0.1:5432/postgres";

    private final Terminal terminal;
    private final Benches.Bench<Benches.Cluster> cluster;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description =
                    "PostgreSQL user who may create databases:" + " postgresql://user:password@host:port/database.")
    private String store;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "PART",
            description = "What to measure: takeover, freeze, handover, throughput. Default: all.")
    private List<String> only = List.of();

    @Option(
            names = "--kills",
            paramLabel = "N",
            defaultValue = "20",
            description = "Number of times that an owner is killed. Default: 20.")
    private int kills;

    @Option(
            names = "--freezes",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of times that an owner is frozen. Default: 2.")
    private int freezes;

    @Option(
            names = "--handovers",
            paramLabel = "N",
            defaultValue = "5",
            description = "Number of times that an owner is stopped normally. Default: 5.")
    private int handovers;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            defaultValue = "10",
            description = "Length of each throughput measurement in seconds. Default: 10.")
    private int seconds;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "Key that the members use, from key create. Default: a new one.")
    private Path keyFile;

    @Mixin
    private Output output;

    BenchClusterCommand(Terminal terminal, Benches.Bench<Benches.Cluster> cluster) {
        this.terminal = terminal;
        this.cluster = cluster;
    }

    @Override
    public Integer call() throws Exception {
        BenchOptions.within("--kills", kills, 0, MOST);
        BenchOptions.within("--freezes", freezes, 0, MOST);
        BenchOptions.within("--handovers", handovers, 0, MOST);
        BenchOptions.within("--seconds", seconds, 1, MOST);
        Benches.Cluster plan = new Benches.Cluster(
                settings(), BenchOptions.only(only, Benches.ClusterPart.class), kills, freezes, handovers, seconds);
        return cluster.run(plan, terminal, output.options(terminal));
    }

    private Settings settings() {
        if (store == null) {
            throw Exit.failure(
                    List.of(
                            "--store is missing: the members share a PostgreSQL server",
                            TYPE,
                            "if there is none: docker run --rm -p 127.0.0.1:5432:5432 -e POSTGRES_PASSWORD=password postgres:17"));
        }
        Map<String, String> sets = new HashMap<>(Map.of("store.url", store));
        if (keyFile != null) {
            sets.put("hazelcast.key_file", keyFile.toAbsolutePath().toString());
        }
        try {
            return ConfigLoader.load(null, sets, Map.of(), Overrides.NONE).settings();
        } catch (ConfigProblems problems) {
            List<String> lines = new ArrayList<>();
            problems.problems()
                    .forEach(one -> lines.add((lines.isEmpty() ? "" : "tocsin: ")
                            + (one.key().startsWith("hazelcast") ? "--key-file " : "--store ")
                            + one.message()));
            lines.add(TYPE);
            throw Exit.failure(lines);
        }
    }
}
