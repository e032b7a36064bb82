package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.store.StoreFixtures;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.CountedSeries;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.json.StoredAlertJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An alert on a sum resolves on evidence, not because a restart or a silence has taken readings out of the sum. */
class CountedEvidenceTest {
    private static RuleSet rules;
    private final MonitorFixture monitor = new MonitorFixture(rules);
    private int second;

    @BeforeAll
    static void compile() throws RuleProblems {
        rules = MonitorFixture.rules(RuleTexts.LOG_RECEIVES_ALL + """
                rule "sum"
                when
                    accumulate(Metric(name == "sum", fresh, $v : value); $sum : sum($v); $sum > 1000)
                then
                    insertLogical(Finding.ofCluster("sum", "default").critical("high").value($sum));
                end
                rule "last"
                when
                    accumulate(Metric(name == "last", $v : value); $sum : sum($v); $sum > 1000)
                then
                    insertLogical(Finding.ofCluster("last", "default").critical("high"));
                end
                rule "trend"
                when
                    accumulate(Trend(metric == "trend", fresh, $v : mean); $sum : sum($v); $sum > 1000)
                then
                    insertLogical(Finding.ofCluster("trend", "default").critical("high"));
                end
                rule "collected"
                when
                    accumulate($m : Metric(name == "collected", fresh, $v : value); $sum : sum($v), $all : collectList($m); $sum > 1000)
                then
                    insertLogical(Finding.ofCluster("collected", "default").critical("high"));
                end
                rule "each"
                when
                    groupby(Metric(name == "each", fresh, $v : value, $n : node); $node : $n; $sum : sum($v); $sum > 1000)
                then
                    insertLogical(Finding.of("each", $node).critical("high"));
                end
                rule "guarded"
                when
                    $m : Metric(name == "guarded", value > 300, $n : node)
                    exists Metric(name == "role", node == $n)
                then
                    insertLogical(Finding.of("guarded", $m).critical("high"));
                end
                rule "many"
                when
                    accumulate(Metric(name == "many", node not matches "test.*", fresh, value > 300); $n : count(); $n >= 1)
                then
                    insertLogical(Finding.ofCluster("many", "default").critical("high"));
                end
                rule "enclosed"
                when
                    exists (accumulate(Metric(name == "enclosed", fresh, $v : value); $sum : sum($v); $sum > 1000))
                then
                    insertLogical(Finding.ofCluster("enclosed", "default").critical("high"));
                end
                rule "none or bad"
                when
                    Metric(name == "other", node == "lone")
                    exists (accumulate(Metric(name == "lone", fresh, $v : value); $n : count(), $sum : sum($v); $n < 1 || $sum > 300))
                then
                    insertLogical(Finding.ofCluster("lone", "default").critical("high"));
                end
                rule "any"
                when
                    exists Metric(name == "any", fresh, value > 300)
                then
                    insertLogical(Finding.ofCluster("any", "default").critical("high"));
                end
                """);
    }

    @AfterEach
    void close() {
        monitor.close();
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    /** Each node reports in turn every ten seconds, and so does a metric that no rule is about. */
    private void report(int seconds, String name, double value, String... nodes) {
        for (int end = second + seconds; second < end; ) {
            second += 10;
            monitor.put(second, metric("other", "other", second, 1));
            for (String node : nodes) {
                monitor.put(second, metric(node, name, second, value));
            }
        }
    }

    private void failOver() {
        List<Telemetry> replicated = new ArrayList<>(monitor.monitor().session().readings());
        monitor.restart(++second);
        monitor.put(second, replicated);
    }

    private static String[] nodes(int count) {
        return IntStream.range(0, count).mapToObj(i -> "p" + i).toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sum", "last", "collected", "any", "enclosed"})
    void restartResolvesNothing(String name) {
        report(30, name, 400, "p1", "p2", "p3");
        monitor.restart(++second);
        report(20, name, 400);
        monitor.restart(++second);
        report(120, name, 400, "p3", "p2", "p1");
        assertThat(monitor.notified(name)).containsExactly("log FIRED");
        assertThat(monitor.alert(name).stale()).isFalse();
        report(10, name, 1, "p1", "p2", "p3");
        assertThat(monitor.isOpen(name)).isFalse();
    }

    @Test
    void sumThatFellDuringARestartResolvesWhenAllHaveReported() {
        report(30, "sum", 400, "p1", "p2", "p3");
        monitor.restart(++second);
        report(10, "sum", 1, "p1", "p2");
        assertThat(monitor.isOpen("sum")).isTrue();
        report(10, "sum", 1, "p3");
        assertThat(monitor.isOpen("sum")).isFalse();
    }

    @Test
    void seriesThatJoinedAnAggregateInsideExistsIsAwaited() {
        report(10, "other", 1, "lone");
        report(10, "lone", 400, "p1");
        monitor.restart(++second);
        report(10, "other", 1, "lone");
        report(10, "lone", 1, "p2");
        assertThat(monitor.isOpen("lone")).isTrue();
        report(70, "lone", 1, "p2");
        assertThat(monitor.isOpen("lone")).isFalse();
    }

    @Test
    void seriesThatDoesNotReturnIsAwaitedForItsTtl() {
        report(30, "sum", 400, "p1", "p2", "p3");
        monitor.restart(++second);
        report(60, "sum", 400, "p1", "p2");
        assertThat(monitor.isOpen("sum")).isTrue();
        report(20, "sum", 400, "p1", "p2");
        assertThat(monitor.isOpen("sum")).isFalse();
    }

    @Test
    void partOfTheSumThatHoldsForAMomentDoesNotEndTheWait() {
        report(30, "sum", 600, "p1", "p2", "p3");
        monitor.restart(++second);
        report(10, "sum", 600, "p1", "p2");
        report(10, "sum", 300, "p1", "p2");
        report(10, "sum", 600, "p3");
        assertThat(monitor.notified("sum")).containsExactly("log FIRED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sum", "last"})
    void silenceOfAllSeriesLeavesTheAlertStale(String name) {
        report(30, name, 400, "p1", "p2", "p3");
        report(600, name, 0);
        assertThat(monitor.alert(name).stale()).isTrue();
        monitor.restart(++second);
        report(600, name, 0);
        assertThat(monitor.alert(name).stale()).isTrue();
        report(30, name, 400, "p1", "p2", "p3");
        assertThat(monitor.alert(name).stale()).isFalse();
        assertThat(monitor.notified(name)).containsExactly("log FIRED");
    }

    @Test
    void silenceEndsTheAlertAfterADayAsUnknown() {
        report(30, "sum", 400, "p1", "p2", "p3");
        monitor.advance(second + 25 * 3600);
        assertThat(monitor.resolved())
                .singleElement()
                .satisfies(
                        life -> assertThat(life.alert().resolution().because()).startsWith("no news"));
    }

    @Test
    void replacedPodDropsOutOfAFreshSumButNotOutOfACollectedOne() {
        for (String name : List.of("sum", "collected")) {
            report(120, name, 400, "p1", "p2", "p3");
            for (int i = 0; i < 7; i++) {
                report(10, name, 400, "p1", "p2");
                monitor.put(second, metric("p4", name, second, 1));
            }
            assertThat(monitor.isOpen(name)).as(name).isEqualTo(name.equals("collected"));
        }
    }

    @Test
    void newPodsAreEvidenceAlsoIfNoneOfTheOldOnesReturns() {
        report(30, "sum", 400, "p1", "p2", "p3");
        monitor.restart(++second);
        report(80, "sum", 1, "q1", "q2", "q3");
        assertThat(monitor.isOpen("sum")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"many", "any"})
    void healthyPodTakesThePlaceOfABadOneThatIsGone(String name) {
        report(120, name, 400, "p1");
        report(80, name, 1, "p2");
        assertThat(monitor.isOpen(name)).isFalse();
    }

    @Test
    void seriesThatTheRuleLeavesOutAreNoEvidence() {
        report(30, "many", 400, "p1");
        report(600, "many", 1, "test1");
        assertThat(monitor.alert("many").stale()).isTrue();
    }

    @Test
    void guardWithALongTtlDoesNotDelayARecovery() {
        Head role = Head.of("default", "p1", MonitorFixture.at(0), Duration.ofHours(20));
        monitor.put(0, new Metric(role, "role", 1));
        report(30, "guarded", 400, "p1");
        monitor.restart(++second);
        report(20, "guarded", 400, "p1");
        assertThat(monitor.isOpen("guarded")).isTrue();
        report(10, "role", 1, "p1");
        report(10, "guarded", 1, "p1");
        assertThat(monitor.notified("guarded")).containsExactly("log FIRED", "log RESOLVED");
    }

    @Test
    void seriesOfAnotherGroupAreNoEvidence() {
        report(30, "each", 2000, "p1");
        monitor.restart(++second);
        report(600, "each", 1, "p2");
        assertThat(monitor.alert("each").stale()).isTrue();
    }

    @Test
    void forgottenNodesAreNotAwaited() {
        report(30, "sum", 2000, "p1");
        report(120, "sum", 0);
        monitor.put(++second, new SystemState(SampleTelemetry.head("p1", second), SystemState.NODE_GONE, Map.of()));
        assertThat(monitor.isOpen("sum")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 40})
    void sumOfTrendsIsAwaitedUntilItIsWarm(int count) {
        report(1200, "trend", 1100.0 / count, nodes(count));
        failOver();
        report(1200, "trend", 1100.0 / count, nodes(count));
        assertThat(monitor.notified("trend")).containsExactly("log FIRED");
        failOver();
        report(600, "trend", 1, nodes(count));
        assertThat(monitor.isOpen("trend")).isTrue();
        report(400, "trend", 1, nodes(count));
        assertThat(monitor.isOpen("trend")).isFalse();
    }

    @Test
    void sumOfMoreSeriesThanAreNamedWaitsOneTtl() {
        report(30, "sum", 11, nodes(100));
        monitor.restart(++second);
        report(50, "sum", 11, nodes(80));
        report(30, "sum", 11, nodes(100));
        assertThat(monitor.notified("sum")).containsExactly("log FIRED");
        monitor.restart(++second);
        report(80, "sum", 1, nodes(100));
        assertThat(monitor.isOpen("sum")).isFalse();
    }

    @Test
    void seriesThatAFailoverLostIsAwaitedHoweverOldTheOthersAre() {
        report(10, "sum", 600, "p1");
        report(50, "sum", 600, "p2");
        monitor.restart(++second);
        monitor.put(second, metric("p1", "sum", 10, 600));
        monitor.put(++second, metric("p1", "sum", second, 600));
        report(40, "sum", 600, "p1");
        assertThat(monitor.notified("sum")).containsExactly("log FIRED");
        report(30, "sum", 600, "p1");
        assertThat(monitor.isOpen("sum")).isFalse();
    }

    @Test
    void changingValuesOfALargeSumAreNotStored() {
        report(30, "sum", 11, nodes(100));
        StoredAlert stored = monitor.life(monitor.alert("sum").id());
        report(30, "sum", 11, nodes(100));
        assertThat(monitor.life(stored.alert().id())).isSameAs(stored);
    }

    @Test
    void countedSeriesAreStored() {
        report(30, "each", 2000, "p1");
        List<StoredFinding> reasons = monitor.life(monitor.alert("each").id()).because();
        StoredAlertJson json = new StoredAlertJson();
        assertThat(reasons.get(0).counted().families())
                .extracting(CountedSeries.Family::node)
                .containsExactly("p1");
        assertThat(json.because(json.because(reasons)).get(0).counted())
                .isEqualTo(reasons.get(0).counted());
    }

    @Test
    void alertThatAnEarlierReleaseStoredOutlastsTheUpgrade() {
        report(30, "sum", 400, "p1", "p2", "p3");
        StoredAlert life = monitor.life(monitor.alert("sum").id());
        List<StoredFinding> unnamed =
                life.because().stream().map(one -> one.counting(null)).toList();
        Transaction.Change change =
                new Transaction.Change(new StoredAlert(life.alert(), life.tracking(), unnamed), List.of(), false);
        monitor.store(StoreFixtures.transaction(
                "default",
                monitor.monitor().epoch(),
                MonitorFixture.at(second),
                List.of(change),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                0));
        monitor.restart(++second);
        report(120, "sum", 400, "p1", "p2", "p3");
        assertThat(monitor.notified("sum")).containsExactly("log FIRED");
    }
}
