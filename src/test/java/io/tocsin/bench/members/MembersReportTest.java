package io.tocsin.bench.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bench.Machine;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.Quantiles;
import io.tocsin.cli.output.AnsiStyle;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MembersReportTest {
    private final MembersReport report = new MembersReport(
            new Machine(2, "a JVM", 2048, "a collector", "an OS", 0.5),
            "17.2",
            List.of(
                    Quantiles.of(
                            IntStream.rangeClosed(1, 20)
                                    .mapToObj(i -> 1000.0 + i)
                                    .toList(),
                            new Measurement("takeover", "killed").with("kills", 20)),
                    new Measurement("lost", "never told")
                            .with(MembersReport.COUNT, 0)
                            .with("accepted", 240),
                    new Measurement("three", "together")
                            .with(Measurement.PER_SEC, 160_000)
                            .with(Throughput.TIMES_ALONE, 0.8)),
            true);

    @Test
    void jsonHasMachineAndFigures() {
        JsonObject json = new JsonObject(report.json());

        assertThat(json.getString("bench")).isEqualTo("cluster");
        assertThat(json.getJsonObject("machine").getString("postgresql")).isEqualTo("17.2");
        assertThat(json.getJsonObject("machine").getDouble("load")).isEqualTo(0.5);
        JsonObject takeover = json.getJsonArray("results").getJsonObject(0);
        assertThat(takeover.getString("name")).isEqualTo("takeover");
        assertThat(takeover.getInteger("p50_ms")).isEqualTo(1010);
        assertThat(takeover.getInteger("p99_ms")).isEqualTo(1020);
        assertThat(json.getJsonArray("results").getJsonObject(2).getDouble("times_alone"))
                .isEqualTo(0.8);
    }

    @Test
    void tableHasALineForEachMeasurement() {
        List<String> lines = report.table(new AnsiStyle(false)).lines().toList();

        assertThat(lines.get(0)).contains("2 cores").contains("load 0.5").endsWith("PostgreSQL 17.2");
        assertThat(lines)
                .anySatisfy(line -> assertThat(line)
                        .startsWith("takeover")
                        .contains("1,010 ms")
                        .endsWith("killed, 20 times"))
                .anySatisfy(line ->
                        assertThat(line).startsWith("lost").contains("0 of 240").endsWith("never told"))
                .anySatisfy(line -> assertThat(line)
                        .startsWith("three")
                        .contains("160,000 readings/s, 0.80 × one")
                        .endsWith("together"));
    }
}
