package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Limit tables with a row for every node. */
@Slow
class LongTablesTest {
    private static final String HEADER = "metric,node,direction,limit,clear,hold,severity,runbook\n";

    private static String table(int rows, IntFunction<String> node) {
        return IntStream.range(0, rows)
                .mapToObj(i -> "depth," + node.apply(i) + ",max," + (1000 + i) + ",800,1m,warning,none: x\n")
                .collect(Collectors.joining("", HEADER, ""));
    }

    private static Metric depth(String node, double value) {
        return new Metric(Head.of("default", node, Instant.EPOCH, Duration.ofHours(1)), "depth", value);
    }

    /** The DRL of a row does not repeat the rows above it. */
    @Test
    void drlGrowsWithTheRows() {
        Map<String, String> some = new RuleFiles(Map.of("t.csv", table(1_000, i -> "n" + (10_000 + i)))).drl();
        Map<String, String> more = new RuleFiles(Map.of("t.csv", table(4_000, i -> "n" + (10_000 + i)))).drl();
        assertThat(length(more)).isLessThan(5 * length(some));
    }

    private static long length(Map<String, String> drl) {
        return drl.values().stream().mapToLong(String::length).sum();
    }

    @Test
    @Release
    void rowOfItsNodeAppliesAmongTwentyThousand() throws Exception {
        String rows = table(19_000, i -> i % 2 == 0 ? "n" + i : "n" + i + "-*");
        String last = "depth,*,max,10,,1m,warning,none: x\n";
        try (RuleSet rules = RuleSet.of(Map.of("t.csv", rows + last))) {
            LimitGroup group =
                    new RuleFiles(Map.of("t.csv", rows + last)).limits().get(0);
            assertThat(rules.rules()).hasSize(19_001);
            assertThat(group.findingBeyondLimit(depth("n18000", 20_000)).limit())
                    .isEqualTo(19_000);
            assertThat(group.findingBeyondLimit(depth("n18001-a", 20_000)).limit())
                    .isEqualTo(19_001);
            assertThat(group.findingBeyondLimit(depth("n18001", 20_000)).limit())
                    .isEqualTo(10);
            assertThat(group.crossed(depth("other", 9))).isFalse();
            assertThat(rules.whyNot("depth of any node is too high, warning"))
                    .as("a row with 19,000 exceptions can be explained")
                    .isNotNull();
        }
    }

    @Test
    void rowBelowManyLongNodeNamesCanBeExplained() throws Exception {
        String rows = table(80, i -> "db-" + i + ".prod.eu-west-1.example.com");
        try (RuleSet rules = RuleSet.of(Map.of("t.csv", rows + "depth,*,max,10,,1m,warning,none: x\n"))) {
            WhyNot row = rules.whyNot("depth of any node is too high, warning");
            assertThat(row.explain(List.of(depth("web-1", 11)), "web-1").holds())
                    .isTrue();
            assertThat(row.explain(List.of(depth("db-7.prod.eu-west-1.example.com", 11)), null)
                            .holds())
                    .isFalse();
        }
    }

    @Test
    void tooLongTableIsRefusedOnce() {
        assertThat(new RuleFiles(Map.of("t.csv", table(25_000, i -> "n" + i))).errors())
                .singleElement()
                .asString()
                .isEqualTo("t.csv:20002:1: more than 20000 rows; give several nodes one row: node web-*");
        assertThat(new RuleFiles(Map.of("t.csv", table(3_000, i -> "*-" + i))).errors())
                .singleElement()
                .asString()
                .contains("t.csv:1002:7: more than 1000 node patterns of depth begin with \"\"");
    }
}
