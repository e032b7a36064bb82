package io.tocsin.bench.command;

import io.tocsin.bench.Benches;
import io.tocsin.bench.EngineBench;
import io.tocsin.bench.GrowthBench;
import io.tocsin.bench.load.FeatureBench;
import io.tocsin.bench.load.IdleBench;
import io.tocsin.bench.load.IngestBench;
import io.tocsin.bench.load.LatencyBench;
import io.tocsin.bench.load.StormBench;
import io.tocsin.bench.members.MembersBench;
import io.tocsin.cli.CommandProvider;
import io.tocsin.cli.output.Terminal;
import picocli.CommandLine;

/** Adds {@code tocsin bench}, with one subcommand for each bench, to the command line. */
public final class BenchCommands implements CommandProvider {
    private final Benches benches;

    /** With the real benches. */
    public BenchCommands() {
        this(new Benches(
                EngineBench::run,
                MembersBench::run,
                IngestBench::run,
                LatencyBench::run,
                StormBench::run,
                GrowthBench::run,
                IdleBench::run,
                FeatureBench::run));
    }

    /** With other benches, for tests of the options. */
    BenchCommands(Benches benches) {
        this.benches = benches;
    }

    @Override
    public CommandLine bench(Terminal terminal) {
        return new CommandLine(new BenchCommand())
                .addSubcommand(new BenchEngineCommand(terminal, benches.engine()))
                .addSubcommand(new BenchIngestCommand(terminal, benches.ingest()))
                .addSubcommand(new BenchLatencyCommand(terminal, benches.latency()))
                .addSubcommand(new BenchStormCommand(terminal, benches.storm()))
                .addSubcommand(new BenchGrowthCommand(terminal, benches.growth()))
                .addSubcommand(new BenchIdleCommand(terminal, benches.idle()))
                .addSubcommand(new BenchFeaturesCommand(terminal, benches.features()))
                .addSubcommand(new BenchClusterCommand(terminal, benches.cluster()));
    }
}
