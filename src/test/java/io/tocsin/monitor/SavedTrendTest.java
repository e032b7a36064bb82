package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Trend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A monitor that continues from saved trends, compared with one that was never interrupted. */
class SavedTrendTest {
    private static final String RULE = """
            rule "it grows"
            when
                $t : Trend(metric == "load", slopePerMinute > 1000000)
            then
                insertLogical(Finding.of("grows", $t).warning("it grows"));
            end
            """;

    private static RuleSet rules;

    @BeforeAll
    static void compile() throws RuleProblems {
        rules = MonitorFixture.rules(RULE);
    }

    @AfterAll
    static void dispose() {
        rules.close();
    }

    private static Metric load(String node, double second, double value) {
        return new Metric(Head.of(SavingMonitor.CLUSTER, node, at(second), Duration.ofMinutes(10)), "load", value);
    }

    /** A reading of each node every half minute, for the first 20 minutes. */
    private static SavingMonitor warm(int nodes) {
        SavingMonitor monitor = new SavingMonitor(rules);
        for (int second = 0; second <= 1200; second += 30) {
            report(monitor, nodes, second);
        }
        return monitor;
    }

    private static void report(SavingMonitor monitor, int nodes, double second) {
        List<Telemetry> batch = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            batch.add(load("n" + node, second, node + second % 70));
        }
        monitor.put(second, batch);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 30, 280})
    void trendIsExactlyTheSameAfterAnyNumberOfHandovers(int longestInterval) {
        SplittableRandom random = new SplittableRandom(longestInterval);
        try (SavingMonitor steady = new SavingMonitor(rules);
                SavingMonitor moved = new SavingMonitor(rules)) {
            double second = 0;
            for (int i = 0; i < 900; i++) {
                second += longestInterval * random.nextDouble(0.5, 1);
                Metric reading = load("n1", second, 1e9 + random.nextDouble() * 100);
                steady.put(second, List.of(reading));
                moved.put(second, List.of(reading));
                if (random.nextInt(20) == 0) {
                    moved.save();
                    moved.reopen(second + 0.2);
                    if (random.nextBoolean()) {
                        // replicated by the previous owner
                        moved.put(second + 0.2, List.of(reading));
                    }
                } else {
                    assertThat(moved.facts(Trend.class)).isEqualTo(steady.facts(Trend.class));
                }
            }
            assertThat(steady.facts(Trend.class)).hasSize(1);
        }
    }

    @Test
    void replicatedReadingThatIsNewerThanTheSaveCounts() {
        try (SavingMonitor steady = warm(1);
                SavingMonitor killed = warm(1)) {
            killed.save();
            List<Telemetry> last = List.of(load("n0", 1230, 99));
            steady.put(1230, last);
            killed.put(1230, last);
            killed.reopen(1235);
            killed.put(1235, last);
            assertThat(killed.facts(Trend.class)).hasSize(1).isEqualTo(steady.facts(Trend.class));
        }
    }

    @Test
    void trendOutlastsAnOwnerThatNeverHeardOfItsSeries() {
        try (SavingMonitor monitor = warm(2)) {
            monitor.save();
            monitor.reopen(1210);
            report(monitor, 1, 1230);
            monitor.save();
            monitor.reopen(1240);
            report(monitor, 2, 1260);
            assertThat(monitor.facts(Trend.class)).extracting(Trend::node).containsExactlyInAnyOrder("n0", "n1");
        }
    }

    @Test
    void onlyChangedBlocksAreSavedAgain() {
        try (SavingMonitor monitor = warm(100)) {
            assertThat(monitor.save()).isEqualTo(4);
            assertThat(monitor.save()).isZero();
            report(monitor, 1, 1230);
            assertThat(monitor.save()).isEqualTo(1);
        }
    }

    @Test
    void damagedBlockIsReportedAndCostsOnlyItsOwnSeries() {
        try (SavingMonitor monitor = warm(40)) {
            monitor.save();
            monitor.stored().get(0)[100] ^= 1;
            monitor.stored().put(7, new byte[] {1, 2});
            monitor.reopen(1210);
            report(monitor, 40, 1230);
            assertThat(monitor.facts(Trend.class)).hasSize(8);
            assertThat(monitor.state().drainProblems())
                    .containsExactly("block 0: the checksum is wrong", "block 7: the checksum is wrong");
            monitor.save();
            monitor.reopen(1240);
            assertThat(monitor.state().drainProblems()).isEmpty();
            assertThat(monitor.state().size()).isEqualTo(40);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void trendIsDeletedWithItsRule(boolean byReload) throws RuleProblems {
        try (RuleSet other = MonitorFixture.rules(RULE.replace("load", "other"));
                SavingMonitor monitor = warm(2)) {
            monitor.save();
            if (byReload) {
                monitor.reload(other);
            } else {
                monitor.reopen(1210, other);
            }
            monitor.save();
            assertThat(monitor.stored()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void trendIsDeletedWithItsNodeOrWhenItsSeriesIsTooOld(boolean restored) {
        try (SavingMonitor monitor = warm(2)) {
            monitor.save();
            if (restored) {
                monitor.reopen(1210);
            }
            Head gone = Head.of(SavingMonitor.CLUSTER, "n0", at(1220), null);
            monitor.put(1220, List.of(new SystemState(gone, SystemState.NODE_GONE, Map.of())));
            assertThat(monitor.state().size()).isEqualTo(1);
            monitor.put(1200 + 86_399, List.of());
            monitor.save();
            assertThat(monitor.stored()).hasSize(1);
            monitor.put(1200 + 86_401, List.of());
            monitor.save();
            assertThat(monitor.stored()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-86_403, 7207})
    void trendGoesOnWhenTheClockJumps(int by) {
        try (SavingMonitor steady = warm(1);
                SavingMonitor jumped = warm(1)) {
            jumped.jumpClock(by);
            steady.put(1230, List.of(load("n0", 1230, 5)));
            jumped.put(1230 + by, List.of(load("n0", 1230 + by, 5)));
            assertThat(jumped.facts(Trend.class)).hasSize(1).isEqualTo(steady.facts(Trend.class));
        }
    }

    @Test
    void trendGoesOnIfTheClockWasSetBackWhileTocsinWasDown() {
        try (SavingMonitor steady = warm(1);
                SavingMonitor early = warm(1)) {
            early.save();
            early.reopen(-5000);
            steady.put(1230, List.of(load("n0", 1230, 5)));
            early.put(-4970, List.of(load("n0", -4970, 5)));
            assertThat(early.facts(Trend.class)).hasSize(1).isEqualTo(steady.facts(Trend.class));
        }
    }
}
