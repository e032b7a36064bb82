package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Metric;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cookbook's rules about a quorum, while the nodes go on sending other metrics. */
class QuorumCookbookTest {
    /** Each word names the members that report for ten minutes, or is a restart, a crash that saves no totals, or an hour's stop. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | abc restart abc stop abc crash abc |
            2 | abc bc bcd cd restart cd           |
            2 | abc bc restart bc c                | FIRED
            2 | abc bc crash bc c                  | FIRED
            2 | abc -                              | FIRED
            2 | abc restart -                      | FIRED
            2 | abc stop -                         | FIRED
            2 | abc - restart - a                  | FIRED
            2 | abc - crash - a                    | FIRED
            2 | abc a - a ab                       | FIRED RESOLVED
            2 | abc - restart de                   | FIRED RESOLVED
            3 | abcde ab abc                       | FIRED RESOLVED
            """)
    void oneAlertLastsWhileTooFewMembersServe(int needed, String story, String expected) throws Exception {
        String drl = Files.readString(Path.of("docs/cookbook/quorum/ensembles.drl"));
        String exceptions = "alert,severity,labels,limit\nensemble_quorum,critical,ensemble=of3,3\n";
        try (RuleSet rules = RuleSet.of(Map.of("x.drl", drl, "exceptions.csv", exceptions));
                MonitorFixture monitor = new MonitorFixture(rules)) {
            int second = 0;
            for (String word : story.split(" ")) {
                switch (word) {
                    case "restart" -> monitor.restartWithState(second += 10);
                    case "stop" -> monitor.restartWithState(second += 3_600);
                    case "crash" -> monitor.restart(second += 10);
                    default -> {
                        for (int turn = 0; turn < 100; turn++) {
                            String node = String.valueOf("abcde".charAt(turn % 5));
                            second += 6;
                            Metric one = metric(node, word.contains(node) ? "zk_serving" : "load", second, 1);
                            monitor.put(second, one.with(one.head().labelled(Map.of("ensemble", "of" + needed))));
                        }
                    }
                }
            }

            assertThat(monitor.kinds("ensemble_quorum"))
                    .filteredOn(kind -> kind.matches("FIRED|RESOLVED"))
                    .containsExactly(expected == null ? new String[0] : expected.split(" "));
        }
    }
}
