package io.tocsin.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Short runs of the benches of one appliance. They take minutes, so they need {@code -Dtocsin.figures=true}. */
@Slow
class LoadBenchIT {
    @TempDir
    Path folder;

    @Test
    @EnabledIfSystemProperty(named = "tocsin.figures", matches = "true")
    void ingestMeasuresTheCostOfAReading() {
        Map<String, JsonObject> results = new BenchRun(
                        folder,
                        "ingest",
                        "--seconds",
                        "1",
                        "--series",
                        "1000",
                        "--only",
                        "ndjson,array,single,remote_write,otlp")
                .results();

        assertThat(results).containsOnlyKeys("ndjson", "array", "single", "remote_write", "otlp");
        assertThat(results.values()).allSatisfy(one -> {
            assertThat(one.getDouble("per_sec")).isPositive();
            assertThat(one.getDouble("refused")).isZero();
            assertThat(one.getDouble("cpu_ns")).isGreaterThan(one.getDouble("cpu_lanes_ns"));
            assertThat(one.getDouble("cpu_lanes_ns")).isPositive();
            assertThat(one.getDouble("allocated_bytes")).isPositive();
            assertThat(one.getDouble("evaluated_p50_ms")).isLessThanOrEqualTo(one.getDouble("evaluated_p99_ms"));
            assertThat(one.getDouble("p50_ms")).isLessThanOrEqualTo(one.getDouble("p99_ms"));
            assertThat(one.getDouble("taken_percent")).isGreaterThan(90);
        });
    }

    @Test
    @EnabledIfSystemProperty(named = "tocsin.figures", matches = "true")
    void idleComparesWithEachPeerThatIsInstalled() {
        Map<String, JsonObject> results =
                new BenchRun(folder, "idle", "--servers", "3", "--after", "20", "--seconds", "14").results();

        assertThat(results).containsOnlyKeys("tocsin", "prometheus", "victoriametrics");
        for (String peer : List.of("prometheus", "victoriametrics")) {
            boolean installed = !results.get(peer).getString("what").startsWith("not installed");
            assertThat(results.get(peer).containsKey("resident_mb")).isEqualTo(installed);
            assertThat(results.get("tocsin").containsKey("resident_mb_times_" + peer))
                    .isEqualTo(installed);
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "tocsin.figures", matches = "true")
    void latencyMeasuresEveryAlert() {
        Map<String, JsonObject> results = new BenchRun(folder, "latency", "--alerts", "20").results();

        assertThat(results).containsOnlyKeys("bare", "alone", "beside_1000", "beside_50000");
        assertThat(results.values()).allSatisfy(one -> {
            assertThat(one.getInteger("alerts")).isEqualTo(20);
            assertThat(one.getInteger("lost")).isZero();
            assertThat(one.getDouble("p50_ms")).isPositive().isLessThanOrEqualTo(one.getDouble("max_ms"));
        });
        assertThat(results.get("alone").getDouble("readings_per_sec")).isZero();
        assertThat(results.get("alone").getDouble("times_bare")).isPositive();
        assertThat(results.get("beside_1000").getDouble("readings_per_sec")).isPositive();
    }

    @Test
    @EnabledIfSystemProperty(named = "tocsin.figures", matches = "true")
    void stormLosesNoAlert() {
        // few, as Slack takes one message a second
        Map<String, JsonObject> results = new BenchRun(folder, "storm", "--only", "heap", "--alerts", "2").results();

        assertThat(results).containsOnlyKeys("storm_2", "storm_4");
        assertThat(results.values()).allSatisfy(one -> {
            assertThat(one.getDouble("per_sec")).isPositive();
            assertThat(one.getInteger("lost")).isZero();
            assertThat(one.getInteger("untold")).isZero();
            assertThat(one.getDouble("bare_per_sec")).isPositive();
            assertThat(one.getInteger("slack_messages")).isPositive();
            assertThat(one.getDouble("list_p99_ms")).isPositive();
            assertThat(one.getDouble("heap_open_mb")).isBetween(1.0, 512.0);
        });
    }

    @Test
    @EnabledIfSystemProperty(named = "tocsin.figures", matches = "true")
    void stormComparesTheFirstAndTheThirdOfAProcess() {
        Map<String, JsonObject> results =
                new BenchRun(folder, "storm", "--only", "rate", "--alerts", "600", "--rounds", "1").results();

        // without Alertmanager its row has no figures
        assertThat(results).containsKeys("first", "warm", "alertmanager");
        assertThat(List.of(results.get("first"), results.get("warm"))).allSatisfy(one -> {
            assertThat(one.getDouble("per_sec")).isPositive();
            assertThat(one.getDouble("first_told_ms")).isPositive();
        });
        assertThat(results.get("warm").getDouble("disk_alert_bytes")).isPositive();
    }
}
