package io.tocsin.evaluate.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SharedRulesFixture;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class ReadMetricsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            Metric(name == "a")                                              # a
            Metric(value > 1, fresh, "a" == metric)                          # a
            Metric(name in ("a", "b"))                                       # a b
            Metric(name == "a" || name == "b" && value > 1)                  # a b
            Source(node == "n1") not Metric(name == "a")                     # a
            accumulate(Metric(name == "a", $v : value); $s : sum($v))        # a
            forall(Metric(name == "a", $n : node) Source(node == $n))        # a
            Trend(metric == "a")                                             # a
            Window(metric == "a_total", over == "5m", increase > 1)          # a_per_second a_total
            Total(metric == "a", sum > 1)                                    # a a_per_second
            Metric(value > 1)                                                # all
            Metric(name != "a")                                              # all
            Metric(!(name == "a"))                                           # all
            Metric((name == "a") == false)                                   # all
            Metric(!name.equals("a"))                                        # all
            Metric(name not in ("a", "b"))                                   # all
            Metric(name == "a" || value > 1)                                 # all
            Metric(name == "a" + "b")                                        # all
            Metric(name matches "a.*")                                       # all
            Metric(name == "a", $n : node) Metric(name == $n)                # all
            forall(Metric(name == "a", value > 1))                           # all
            Trend(value > 1)                                                 # all
            """)
    void patternReadsItsLiteralNamesOrElseAll(String when, String expected) {
        String rule =
                "rule \"r\"\nwhen\n" + when + "\nthen\ninsertLogical(Finding.of(\"t\", \"n1\").warning(\"w\"));\nend\n";

        ReadMetrics read = ReadMetrics.of(new RuleFiles(Map.of("own.drl", MonitorFixture.HEADER + rule)));

        assertThat(read.all() ? "all" : String.join(" ", new TreeSet<>(read.names())))
                .isEqualTo(expected);
    }

    @Test
    void patternWithAnEndingReadsOnlyTheNamesThatHaveIt() {
        String rule =
                "rule \"r\"\nwhen\n$m : Metric(name.endsWith(\"_up\"))\nthen\ninsertLogical(Finding.of(\"t\", $m));\nend\n";

        ReadMetrics read = ReadMetrics.of(new RuleFiles(Map.of("own.drl", MonitorFixture.HEADER + rule)));

        assertThat(read.contains("shop_up")).isTrue();
        assertThat(read.contains("shop_uptime")).isFalse();
    }

    /** One pattern without a name would give every series of every server a fact. */
    @Test
    void shippedRulesNameTheirMetrics() throws Exception {
        ReadMetrics read = SharedRulesFixture.shipped().readMetrics();

        assertThat(read.contains("node_memory_Slab_bytes")).isFalse();
        assertThat(read.contains("pg_up")).isTrue();
    }
}
