package io.tocsin.collect.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.scrape.SimulatedTargets;
import io.tocsin.config.SiteConversion;
import io.tocsin.model.Metric;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the expressions of a mapping make of a page. */
class ExpressionsTest {
    @TempDir
    Path folder;

    private List<Double> values(String mapping, String reading) throws Exception {
        Files.writeString(Files.createDirectories(folder.resolve("exporters")).resolve("shop.yaml"), mapping);
        Instant now = Instant.parse("2026-01-05T03:00:00Z");
        return new SimulatedTargets(SiteConversion.of(folder.resolve("tocsin.yaml"), Map.of())
                        .load())
                        .add(Map.of("job", "shop", "instance", "n1:9500"), Duration.ofMinutes(1), now)
                        .answers("zero 0\ntwo 2\nthree 3\nnew_total 7\n", now)
                        .stream()
                        .filter(one ->
                                one instanceof Metric metric && metric.name().equals(reading))
                        .map(one -> ((Metric) one).value())
                        .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            two * (three + 1)                        | 8
            10 - (three - two) * (two + 1)           | 7
            1 + max(two, three) * 2                  | 7
            max(two, 1) + max(three, 1)              | 5
            two + 1 == three                         | 1
            (two > 2) + (two < 2) + (two != 2)       | 0
            (two >= 2) + (two <= 2) + (two == 2)     | 3
            (two < 3) + (two <= 3) + (two != 3)      | 3
            (two > 3) + (two >= 3) + (two == 3)      | 0
            zero or three                            | 0
            two or lost                              | 2
            lost or gone or three                    | 3
            two + lost > 1 or 5                      | 5
            (lost or two) * (three or gone) + two    | 8
            two + (lost or gone?)                    | 2
            two + (lost or gone)                     |
            two > lost                               |
            new_total != 0                           |
            new_total or two                         |
            """)
    void expressionHasItsValueOrGivesNoReading(String expression, Double value) throws Exception {
        assertThat(values("metric: {result: {value: '" + expression + "'}}", "result"))
                .isEqualTo(Stream.ofNullable(value).toList());
    }

    @ParameterizedTest
    @CsvSource({"lost or three, 3", "lost or gone, 0", "three * (lost == 0), 3", "three * (three >= lost) or 0, 0"})
    void missingWorkIsZeroUnlessItHasAFallback(String failed, double value) throws Exception {
        assertThat(values("work: {a: {succeeded: (two), failed: '" + failed + "'}}", "work_failed"))
                .containsExactly(value);
    }
}
