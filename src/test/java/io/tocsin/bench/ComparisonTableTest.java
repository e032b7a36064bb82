package io.tocsin.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.cli.output.AnsiStyle;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ComparisonTableTest {
    private final ComparisonTable table = new ComparisonTable(
            "ingest",
            new Machine(2, "a JVM", 2048, "a collector", "an OS", 0.5),
            List.of(
                    new Measurement("many", "bodies of 500")
                            .with(Measurement.PER_SEC, 123_456.7)
                            .with("p50_ms", 1.234),
                    new Measurement("one", "one a body").with(Measurement.PER_SEC, 20_000)),
            new TreeMap<>(Map.of(Measurement.PER_SEC, "readings a second", "p50_ms", "ms", "p99_ms", "never")),
            true);

    @Test
    void tableHasAColumnForEachAndALineForEachFigure() {
        List<String> lines = table.table(new AnsiStyle(false)).lines().toList();

        assertThat(lines.get(2)).containsSubsequence("many", "one");
        assertThat(lines)
                .anySatisfy(line ->
                        assertThat(line).startsWith("readings a second").containsSubsequence("123,457", "20,000"))
                .anySatisfy(line -> assertThat(line).startsWith("ms").contains("1.23"))
                .noneSatisfy(line -> assertThat(line).contains("never"))
                .contains("many: bodies of 500", "one: one a body");
    }

    @Test
    void moreThanFourMeasurementsContinueBelow() {
        List<Measurement> rows = IntStream.rangeClosed(1, 5)
                .mapToObj(i -> new Measurement("number-" + i, "").with(Measurement.PER_SEC, i))
                .toList();
        String text =
                new ComparisonTable("many", table.machine(), rows, table.labels(), true).table(new AnsiStyle(false));

        assertThat(text.lines())
                .anySatisfy(line ->
                        assertThat(line).contains("number-1", "number-4").doesNotContain("number-5"))
                .anySatisfy(line -> assertThat(line.strip()).isEqualTo("number-5"))
                .anySatisfy(line -> assertThat(line).matches("readings a second +5"));
    }

    @Test
    void jsonHasEveryFigure() {
        JsonObject many = new JsonObject(table.json()).getJsonArray("results").getJsonObject(0);

        assertThat(many.getLong("per_sec")).isEqualTo(123_457);
        assertThat(many.fieldNames()).containsExactly("name", "per_sec", "p50_ms", "what");
    }
}
