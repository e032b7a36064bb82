package io.tocsin.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Footprint;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TemplateTableTest {
    @Test
    void seriesKeepsTheNumberOfItsFirstUseInAnyOrder() {
        TemplateTable table = new TemplateTable();
        Map<Integer, Integer> numbers = new HashMap<>();
        Random random = new Random(1);
        int series = 0;
        for (int i = 0; i < 20_000; i++) {
            // mostly the usual successor, and sometimes one that differs from it in a single field
            series = ((series + 1) ^ (random.nextInt(4) == 0 ? 1 << random.nextInt(10) : 0)) % 1024;

            assertThat(table.use(metric(series))).isEqualTo(numbers.getOrDefault(series, TemplateTable.NEW));

            numbers.putIfAbsent(series, numbers.size() + 1);
        }
        assertThat(table.size()).isEqualTo(1024);
    }

    @Test
    void seriesTakesNoObjectOfItsOwn() {
        TemplateTable table = new TemplateTable();
        List<String> names = IntStream.range(0, 300).mapToObj(i -> "m" + i).toList();
        for (int node = 0; node < 100; node++) {
            Head head = Head.of("c", "n" + node, Instant.EPOCH, null).labelled(Map.of("job", "node"));
            names.forEach(name -> table.use(new Metric(head, name, 1)));
        }

        assertThat(Footprint.of(table) / table.size())
                .as("bytes for each series; a template has 48")
                .isLessThan(36);
    }

    private static Metric metric(int bits) {
        Head head = Head.of("c" + (bits & 1), "n" + (bits & 2), Instant.EPOCH, Duration.ofMinutes(1 + (bits & 4)))
                .labelled(Map.of("job", "j" + (bits & 8)))
                .without((bits & 16) == 0 ? Set.of() : Set.of("job"));
        return new Metric(head, "m" + bits / 32, 1);
    }
}
