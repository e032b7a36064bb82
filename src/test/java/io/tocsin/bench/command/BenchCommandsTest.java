package io.tocsin.bench.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bench.Benches;
import io.tocsin.bench.Benches.StormPart;
import io.tocsin.cli.Cli;
import io.tocsin.cli.output.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BenchCommandsTest {
    private static final String STORE = "postgresql://u:p@h/d";

    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final Terminal terminal = new Terminal(
            new PrintStream(new ByteArrayOutputStream()),
            new PrintStream(err),
            Map.of(),
            false,
            false,
            100,
            Clock.systemUTC(),
            null);
    private final List<Record> plans = new ArrayList<>();

    @Test
    void clusterBenchNamesTheMissingStoreAndTheCommandToType() {
        assertThat(refused("cluster"))
                .startsWith("tocsin: --store is missing")
                .contains("./tocsin bench cluster --store postgresql://user:password@127.0.0.1:5432/postgres");
        assertThat(refused("cluster", "--store", "postgresql://SECRETMARK@/"))
                .contains("--store has no host", "--store has no database name")
                .doesNotContain("SECRETMARK");
    }

    @Test
    void clusterBenchMeasuresEveryPartUnlessSomeAreNamed() {
        measure("cluster", "--store", STORE);
        measure("cluster", "--store", STORE, "--only", "throughput,freeze", "--freezes", "1");
        assertThat(plans).hasSize(2).allMatch(Benches.Cluster.class::isInstance);
        Benches.Cluster all = (Benches.Cluster) plans.get(0);
        assertThat(all.parts()).containsExactly(Benches.ClusterPart.values());
        assertThat(all.kills()).isEqualTo(20);
        Benches.Cluster some = (Benches.Cluster) plans.get(1);
        assertThat(some.parts()).containsExactly(Benches.ClusterPart.FREEZE, Benches.ClusterPart.THROUGHPUT);
        assertThat(some.freezes()).isOne();
    }

    @Test
    void optionsSetHowMuchIsMeasured() {
        measure("engine", "--seconds", "2");
        measure("engine", "--only", "heap,rates_500k");
        measure("ingest", "--only", "single,ndjson");
        measure("latency");
        measure("storm", "--alerts", "7");
        measure("storm", "--only", "rate", "--rounds", "1");
        measure("idle", "--seconds", "30");
        assertThat(plans)
                .containsExactly(
                        new Benches.Engine(2, 10_000),
                        new Benches.Engine(5, 10_000, Set.of(Benches.EnginePart.RATES_500K, Benches.EnginePart.HEAP)),
                        new Benches.Ingest(15, 10_000, Set.of(Benches.Form.NDJSON, Benches.Form.SINGLE), 1, null),
                        new Benches.Latency(500, null),
                        new Benches.Storm(Set.of(StormPart.RATE, StormPart.HEAP), 7, 7, 3, null),
                        new Benches.Storm(Set.of(StormPart.RATE), 20_000, 50_000, 1, null),
                        new Benches.Idle(600, 30, null));
    }

    @Test
    void invalidOptionsAreRejected() {
        assertThat(refused("cluster", "--store", STORE, "--only", "speed"))
                .contains("--only speed: allowed: takeover, freeze, handover, throughput");
        assertThat(refused("cluster", "--store", STORE, "--kills", "-1")).contains("--kills -1: allowed: 0 to");
        assertThat(refused("engine", "--seconds", "0")).contains("--seconds 0: allowed: 1 to");
        assertThat(refused("engine", "--only", "speed")).contains("--only speed: allowed: rates, rates_500k, convert");
        assertThat(refused("storm", "--rounds", "0")).contains("--rounds 0: allowed: 1 to");
        assertThat(refused("storm", "--other", "none.jar")).contains("--other none.jar: no such file");
        assertThat(refused("ingest", "--other", "none.jar")).contains("--other none.jar: no such file");
        assertThat(refused("latency", "--other", "none.jar")).contains("--other none.jar: no such file");
        assertThat(refused("idle", "--other", "none.jar")).contains("--other none.jar: no such file");
        assertThat(refused("idle", "--servers", "200", "--outage", "201")).contains("--outage 201: allowed: 0 to 200");
        assertThat(refused("features", "--launcher", "none")).contains("--launcher none: no such file");
        assertThat(refused("features", "--servers", "101")).contains("--servers 101: allowed: 10 to 100");
        assertThat(refused("idle", "--after", "0")).contains("--after 0: allowed: 1 to");
        assertThat(refused("ingest", "--only", "xml")).contains("--only xml: allowed: ndjson, array, single");
    }

    private void measure(String... words) {
        BenchCommands commands = new BenchCommands(new Benches(
                this::record,
                this::record,
                this::record,
                this::record,
                this::record,
                this::record,
                this::record,
                this::record));
        assertThat(commands.bench(terminal).execute(words)).isZero();
    }

    private int record(Record plan, Terminal to, Object output) {
        plans.add(plan);
        return 0;
    }

    /** Runs the real command line; returns its stderr. */
    private String refused(String... words) {
        String[] line = new String[words.length + 1];
        line[0] = "bench";
        System.arraycopy(words, 0, line, 1, words.length);
        err.reset();
        assertThat(Cli.run(line, terminal, null)).isEqualTo(2);
        return err.toString(StandardCharsets.UTF_8);
    }
}
