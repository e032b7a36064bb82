package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.ExpositionText;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Origin;
import io.tocsin.model.Percentile;
import io.tocsin.model.Severity;
import io.tocsin.model.SystemState;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Timing;
import io.tocsin.model.Topology;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.sources.HeapBudget;
import io.tocsin.store.StoreFixtures;
import io.tocsin.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** What distinguishes series, and what happens to a node or a label that is gone. */
class SeriesIdentityTest extends SharedRulesFixture {
    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RuleTexts.LOG_RECEIVES_ALL + """
                rule "slow"
                when
                    $l : LatencyMetric(percentile == Percentile.P95, latencyMs > 500)
                then
                    insertLogical(Finding.of("slow", $l).critical($l.latencyMs() + " ms"));
                end
                rule "slow now"
                when
                    $l : LatencyMetric(percentile == Percentile.P99, latencyMs > 500, fresh)
                then
                    insertLogical(Finding.of("slow_now", $l).critical($l.latencyMs() + " ms"));
                end
                rule "told by another system"
                when
                    $a : ExternalAlert()
                then
                    insertLogical(Finding.of("raid", $a).critical($a.message()));
                end
                rule "component"
                when
                    $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
                then
                    insertLogical(Finding.of("component", $c).critical($c.component()));
                end
                rule "down"
                when
                    $s : Source(check == null, $n : node, $m : observers)
                    accumulate($c : HealthCheck(node == $n, result != CheckResult.PASS, fresh); $bad : count($c), $l : collectList($c); $bad * 2 > $m)
                then
                    insertLogical(Finding.of("down", $n).critical($bad + " of " + $m));
                end
                rule "often"
                when
                    $r : Recurrence(alertType == "component", times >= 3)
                then
                    insertLogical(Finding.of("often", $r.node()).critical($r.times() + " times"));
                end
                rule "slow for long"
                when
                    $t : Trend(metric == "latency_p95", warm, value > 500)
                then
                    insertLogical(Finding.of("slow_for_long", $t).critical("slow"));
                end
                rule "silent"
                when
                    $s : Source(check == null, silent)
                then
                    insertLogical(Finding.of("silent", $s).critical("no word"));
                end
                """);
    }

    private static Head head(String node, double second, Map<String, String> labels) {
        return Head.of("default", node, MonitorFixture.at(second), Duration.ofMinutes(1))
                .labelled(labels);
    }

    private static LatencyMetric latency(double second, double ms, Map<String, String> labels) {
        return new LatencyMetric(head("n1", second, labels), "write", ms, Percentile.P95, null);
    }

    private List<String> subjects(String type) {
        return fixture.alerts().stream()
                .filter(alert -> alert.alertType().equals(type))
                .map(Alert::subject)
                .sorted()
                .toList();
    }

    @Test
    void alertFollowsItsOwnPool() {
        fixture.put(0, latency(0, 4000, Map.of("pool", "a")), latency(0, 12, Map.of("pool", "b")));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
        fixture.put(1, latency(1, 900, Map.of("pool", "b")));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}", "n1/write{pool=b}");
        fixture.put(2, latency(2, 10, Map.of("pool", "a")));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=b}");
    }

    @Test
    void timingsOfTwoPoolsAreAggregatedApart() {
        for (String pool : List.of("a", "b")) {
            fixture.put(0, new Timing(head("n1", 0, Map.of("pool", pool)), "write", pool.equals("a") ? 2000 : 1));
        }
        fixture.advance(11);
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
    }

    @Test
    void namesWithSlashesAreTwoComponents() {
        fixture.put(
                0,
                SampleTelemetry.component("shop", "db/main", 0, HealthStatus.UNHEALTHY),
                SampleTelemetry.component("shop/db", "main", 0, HealthStatus.UNHEALTHY));
        assertThat(fixture.alerts()).hasSize(2).extracting(Alert::node).containsExactlyInAnyOrder("shop", "shop/db");
        fixture.put(1, SampleTelemetry.component("shop", "db/main", 1, HealthStatus.HEALTHY));
        assertThat(fixture.alerts()).extracting(Alert::node).containsExactly("shop/db");
    }

    @Test
    void healthOfAClusterIsKnownWhateverItsName() {
        fixture.close();
        fixture = new MonitorFixture(rules, "a|b");
        Head head = Head.of("a|b", null, MonitorFixture.at(0), null);
        fixture.put(0, new ClusterHealth(head, HealthStatus.HEALTHY, 3, 3, null, null, null, Origin.RECEIVED));
        assertThat(fixture.monitor().session().health().healthyNodes()).isEqualTo(3);
    }

    @Test
    void eachSeriesOfACheckHasOneVote() {
        List<HealthCheck> checks = new ArrayList<>();
        for (String from : List.of("a", "b")) {
            checks.add(
                    new HealthCheck(head("n1", 0, Map.of("from", from)), "ping", CheckResult.FAIL, null, null, null));
        }
        for (String name : List.of("http", "tcp", "dns")) {
            checks.add(new HealthCheck(head("n1", 0, Map.of()), name, CheckResult.PASS, null, null, null));
        }
        fixture.put(0, checks.toArray(HealthCheck[]::new));
        assertThat(fixture.isOpen("down")).as("2 of 5").isFalse();
        fixture.put(1, new HealthCheck(head("n1", 1, Map.of()), "http", CheckResult.FAIL, null, null, null));
        assertThat(fixture.alert("down").message()).isEqualTo("3 of 5");
    }

    @Test
    void infoLabelsDistinguishNothing() {
        Head first = head("n1", 0, Map.of("version", "1", "pool", "a")).without(Set.of("version"));
        Head second = head("n1", 1, Map.of("version", "2", "pool", "a")).without(Set.of("version"));
        fixture.put(0, new LatencyMetric(first, "write", 900, Percentile.P95, null));
        assertThat(fixture.alert("slow").labels()).containsEntry("version", "1");
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
        fixture.put(1, new LatencyMetric(second, "write", 9, Percentile.P95, null));
        assertThat(fixture.alerts()).isEmpty();
    }

    private static LatencyMetric ofVersion(String version, double second, double ms, Set<String> infoLabels) {
        Head head = head("n1", second, Map.of("version", version, "pool", "a"));
        return new LatencyMetric(head.without(infoLabels), "write", ms, Percentile.P95, null);
    }

    @Test
    void alertContinuesWhenALabelNoLongerDistinguishesItsSeries() {
        fixture.put(0, ofVersion("1", 0, 900, Set.of()));
        String id = fixture.alert("slow").id();
        fixture.acknowledge(1, id, null);
        fixture.restart(10);
        fixture.put(11, ofVersion("2", 11, 800, Set.of("version")));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
        assertThat(fixture.alert("slow").id()).isEqualTo(id);
        assertThat(fixture.alert("slow").state()).isEqualTo(AlertState.ACKNOWLEDGED);
        assertThat(fixture.alert("slow").stale()).isFalse();
        assertThat(fixture.monitor().session().size()).isEqualTo(1);
        fixture.restart(20);
        fixture.put(21, ofVersion("2", 21, 9, Set.of("version")));
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.kinds("slow")).containsOnlyOnce("FIRED", "RESOLVED");
    }

    /** The latest readings of the former owner of the cluster arrive before any other. */
    @Test
    void alertContinuesAtTheNextOwnerWhenALabelNoLongerDistinguishesItsSeries() {
        LatencyMetric replicated = ofVersion("1", 0, 900, Set.of());
        fixture.put(0, replicated);
        String id = fixture.alert("slow").id();
        fixture.acknowledge(1, id, null);
        fixture.restart(10);
        fixture.put(10, replicated);
        fixture.put(11, ofVersion("2", 11, 800, Set.of("version")));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
        assertThat(fixture.alert("slow").id()).isEqualTo(id);
        assertThat(fixture.alert("slow").state()).isEqualTo(AlertState.ACKNOWLEDGED);
    }

    @Test
    void alertStaysOpenWhileThereIsNoMemoryForTheSeriesThatContinuesIt() {
        AtomicBoolean memoryLow = new AtomicBoolean();
        fixture.close();
        fixture = new MonitorFixture(rules, new SeriesLimit(1000, new HeapBudget(1 << 20, 0, memoryLow::get)));
        fixture.put(0, ofVersion("1", 0, 900, Set.of()));
        String id = fixture.alert("slow").id();
        fixture.acknowledge(1, id, null);
        fixture.restart(10);
        memoryLow.set(true);
        fixture.put(11, ofVersion("2", 11, 800, Set.of("version")));
        assertThat(fixture.isOpen("slow")).isTrue();
        memoryLow.set(false);
        fixture.put(12, ofVersion("2", 12, 800, Set.of("version")));
        assertThat(fixture.alert("slow").id()).isEqualTo(id);
        assertThat(fixture.alert("slow").state()).isEqualTo(AlertState.ACKNOWLEDGED);
    }

    @Test
    void alertOnATrendStaysOpenWhenALabelNoLongerDistinguishesItsSeries() {
        for (int second = 0; second < 1500; second += 30) {
            fixture.put(second, ofVersion("1", second, 900, Set.of()));
        }
        assertThat(fixture.isOpen("slow_for_long")).isTrue();
        fixture.restart(1500);
        fixture.put(1501, ofVersion("1", 1501, 900, Set.of("version")));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
        assertThat(subjects("slow_for_long")).containsExactly("n1/write{pool=a, version=1}");
    }

    @Test
    void alertContinuesWhenOtherSeriesAreGoneAtTheSameTime() {
        fixture.put(0, ofVersion("1", 0, 900, Set.of()));
        String id = fixture.alert("slow").id();
        fixture.acknowledge(1, id, null);
        fixture.restart(10);
        fixture.put(
                11,
                ofVersion("2", 11, 800, Set.of("version")),
                new SystemState(head("n9", 11, Map.of("instance", "x")), SystemState.SERIES_GONE, Map.of()));
        assertThat(fixture.alert("slow").id()).isEqualTo(id);
        assertThat(fixture.alert("slow").state()).isEqualTo(AlertState.ACKNOWLEDGED);
        assertThat(fixture.kinds("slow")).doesNotContain("RESOLVED");
    }

    @Test
    void alertContinuesWhenOtherSeriesReportFirstWithFurtherInfoLabels() {
        fixture.put(0, ofVersion("1", 0, 900, Set.of()));
        String id = fixture.alert("slow").id();
        fixture.acknowledge(1, id, null);
        fixture.restart(10);
        Head other = head("n2", 11, Map.of("version", "1", "pod", "p")).without(Set.of("version", "pod"));
        fixture.put(11, new LatencyMetric(other, "write", 9, Percentile.P95, null));
        fixture.put(12, ofVersion("1", 12, 800, Set.of("version")));
        assertThat(fixture.alert("slow").id()).isEqualTo(id);
        assertThat(fixture.alert("slow").state()).isEqualTo(AlertState.ACKNOWLEDGED);
        assertThat(fixture.kinds("slow")).doesNotContain("RESOLVED");
    }

    @Test
    void seriesContinuesNoOtherWhoseLabelsAreInfoLabelsElsewhere() {
        fixture.put(0, latency(0, 900, Map.of("pool", "a")));
        String id = fixture.alert("slow").id();
        fixture.acknowledge(1, id, null);
        fixture.restart(10);
        Head other = head("n2", 11, Map.of("pool", "p")).without(Set.of("pool"));
        fixture.put(11, new LatencyMetric(other, "write", 9, Percentile.P95, null));
        fixture.put(12, latency(12, 900, Map.of()));
        assertThat(fixture.alerts())
                .extracting(Alert::subject, Alert::state)
                .containsExactlyInAnyOrder(
                        tuple("n1/write{pool=a}", AlertState.ACKNOWLEDGED), tuple("n1/write", AlertState.FIRING));
    }

    /** As when the replicas of a Prometheus sent a series each. */
    @Test
    void alertsOfSeriesThatBecomeOneGoOnAsOne() {
        fixture.put(0, ofVersion("1", 0, 900, Set.of()), ofVersion("2", 0, 900, Set.of()));
        assertThat(fixture.alerts()).hasSize(2);
        fixture.restart(10);
        fixture.put(11, ofVersion("1", 11, 900, Set.of("version")));
        fixture.put(12, ofVersion("2", 12, 900, Set.of("version")));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
        assertThat(fixture.kinds("slow")).filteredOn("FIRED"::equals).hasSize(2);
        fixture.put(13, ofVersion("1", 13, 9, Set.of("version")));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void alertResolvesWhenItsSeriesIsBackToNormalUnderOtherLabels() {
        fixture.put(0, ofVersion("1", 0, 900, Set.of("version")));
        fixture.restart(10);
        fixture.put(11, ofVersion("1", 11, 9, Set.of()));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void endOfAnAlertOfAnotherSystemCountsWhenALabelNoLongerDistinguishesIt() {
        Map<String, String> labels = Map.of("version", "1");
        fixture.put(0, raid(head("n1", 0, labels), false));
        fixture.restart(10);
        fixture.put(11, raid(head("n1", 11, labels).without(Set.of("version")), true));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void endOfAnAlertOfAnotherSystemCountsWithoutMemoryForItsSeries() {
        AtomicBoolean memoryLow = new AtomicBoolean();
        fixture.close();
        fixture = new MonitorFixture(rules, new SeriesLimit(1000, new HeapBudget(1 << 20, 0, memoryLow::get)));
        fixture.put(0, raid(head("n1", 0, Map.of()), false));
        memoryLow.set(true);
        fixture.restart(10);
        assertThat(fixture.isOpen("raid")).isTrue();
        fixture.put(11, raid(head("n1", 11, Map.of()), true));
        assertThat(fixture.alerts()).isEmpty();
    }

    private static ExternalAlert raid(Head head, boolean ended) {
        return new ExternalAlert(head, "RaidDegraded", Severity.CRITICAL, "degraded", Map.of(), "prometheus-1", ended);
    }

    @Test
    void labelWithANewValueInEachReadingIsNamedAndLeftOut() {
        for (int i = 0; i < 1500; i++) {
            fixture.put(i / 100.0, latency(i / 100.0, 900, Map.of("request_id", "r" + i, "pool", "a")));
        }
        assertThat(fixture.alert("label_varies").message()).contains("request_id", "latency write", "info_labels");
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
        assertThat(fixture.monitor().session().size()).isLessThan(10);
        fixture.put(20, latency(20, 9, Map.of("request_id", "last", "pool", "a")));
        assertThat(fixture.isOpen("slow")).isFalse();

        fixture.restart(30);
        assertThat(fixture.isOpen("label_varies")).isTrue();
        fixture.put(31, latency(31, 9, Map.of("request_id", "later", "pool", "a")));
        assertThat(fixture.monitor().session().size()).isEqualTo(1);
        fixture.advance(3700);
        assertThat(fixture.isOpen("label_varies")).as("an hour without it").isFalse();
    }

    @Test
    void labelThatVariesIsFoundAlsoWhenItHasTakenAllRoom() {
        fixture.close();
        fixture = new MonitorFixture(rules, 150);
        for (int i = 0; i < 150; i++) {
            fixture.put(i / 10.0, latency(i / 10.0, 9, Map.of("request_id", "r" + i)));
        }
        fixture.put(20, latency(20, 9, Map.of("request_id", "refused")), latencyOf("n2", 20, 900, "a"));
        assertThat(fixture.monitor().refused()).hasSize(2);
        assertThat(fixture.alerts()).isEmpty();

        fixture.put(90, latency(90, 9, Map.of("request_id", "refused")));
        assertThat(fixture.alert("label_varies").message()).contains("request_id");
        fixture.put(91, latencyOf("n2", 91, 900, "a"));
        assertThat(subjects("slow")).containsExactly("n2/write{pool=a}");
    }

    @Test
    void labelThatVariesOnSomeNodesDistinguishesSeriesOfOthers() {
        fixture.put(0, latencyOf("n1", 0, 900, "a"), latencyOf("n1", 0, 9, "b"));
        for (int node = 1; node <= 20; node++) {
            assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
            for (int i = 0; i < 1200; i++) {
                fixture.put(i / 100.0, latencyOf("test-" + node, i / 100.0, 9, node + "-" + i));
            }
        }
        assertThat(fixture.alert("label_varies").message()).startsWith("label pool of latency write takes");
        fixture.put(13, latencyOf("n1", 13, 900, "a"));
        assertThat(subjects("slow")).as("it varies on so many nodes").containsExactly("n1/write");
    }

    /** Node after node, each would cost a search of all series and a change of the alert, while no other alert is evaluated. */
    @Test
    void labelThatVariesOnManyNodesAtOnceIsLeftOutInOneStep() {
        for (int pod = 0; pod < 200; pod++) {
            List<LatencyMetric> batch = new ArrayList<>();
            for (int node = 0; node < 30; node++) {
                batch.add(latencyOf("test-" + node, pod, 9, "pod-" + pod));
            }
            fixture.put(pod, batch.toArray(LatencyMetric[]::new));
        }
        assertThat(fixture.alert("label_varies").firedMessage()).startsWith("label pool of latency write takes");
        assertThat(fixture.monitor().session().size()).isEqualTo(30);
    }

    private static LatencyMetric latencyOf(String node, double second, double ms, String pool) {
        return new LatencyMetric(head(node, second, Map.of("pool", pool)), "write", ms, Percentile.P95, null);
    }

    @Test
    void manyLabelSetsThatReportAgainAreSeries() {
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 900; i++) {
                fixture.put(round * 30, latency(round * 30, 9, Map.of("queue", "q" + i)));
            }
        }
        assertThat(fixture.monitor().session().size()).isEqualTo(900);
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void firstReportOfManySeriesShowsNoVaryingLabel() {
        List<LatencyMetric> first = new ArrayList<>();
        for (int i = 0; i < 1500; i++) {
            first.add(latency(0, 9, Map.of("table", "t" + i)));
        }
        fixture.put(0, first.toArray(LatencyMetric[]::new));
        assertThat(fixture.monitor().session().size()).isEqualTo(1500);
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void restartTakesNoRestoredSeriesForOnesThatNeverCameBack() {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 150; i++) {
                fixture.put(round, latency(round, 900, Map.of("table", "t" + i)));
            }
        }
        fixture.restart(10);
        fixture.put(11, latency(11, 9, Map.of("table", "new")), latency(11, 9, Map.of("table", "t1")));
        assertThat(fixture.isOpen("label_varies")).isFalse();
        assertThat(subjects("slow")).hasSize(149);
    }

    @Test
    void singleReportOutlastsALabelThatVaries() {
        for (int i = 0; i < 120; i++) {
            Head head = head("n1", i * 5, Map.of("array", i == 0 ? "md0" : "md1", "event", "e" + i));
            fixture.put(i * 5, new ExternalAlert(head, "raid", Severity.CRITICAL, "degraded", Map.of()));
        }
        assertThat(fixture.isOpen("label_varies")).isTrue();
        assertThat(subjects("raid")).containsExactly("n1{array=md0}", "n1{array=md1}");
    }

    /** The stores distinguish these series, not their labels. */
    @Test
    void manyStoresOfAComponentShowNoVaryingLabel() {
        for (int i = 0; i < 150; i++) {
            Head info = head("n1", i, Map.of("version", "1")).without(Set.of("version"));
            Head pool = head("n2", i, Map.of("pool", "a"));
            Map<String, Object> store = Map.of("store_id", "s" + i);
            fixture.put(
                    i,
                    new ComponentHealth(info, "db", HealthStatus.HEALTHY, store, null),
                    new ComponentHealth(pool, "db", HealthStatus.HEALTHY, store, null));
        }
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.monitor().session().size()).isEqualTo(300);
    }

    private void findVaryingLabel() {
        for (int i = 0; i < 1500; i++) {
            fixture.put(i / 100.0, latency(i / 100.0, 9, Map.of("request_id", "r" + i)));
        }
        assertThat(fixture.isOpen("label_varies")).isTrue();
    }

    @Test
    void timingsWithAVaryingLabelAreOneOperation() {
        findVaryingLabel();
        for (int i = 0; i < 50; i++) {
            fixture.put(21, new Timing(head("n1", 21, Map.of("request_id", "t" + i)), "write", 1));
        }
        fixture.advance(31);
        assertThat(fixture.derived)
                .filteredOn(ThroughputMetric.class::isInstance)
                .extracting(rate -> ((ThroughputMetric) rate).count())
                .containsExactly(50L);
    }

    @Test
    void backlogWithAVaryingLabelIsThePast() {
        findVaryingLabel();
        for (int i = 0; i < 100; i++) {
            double received = 1000 + i / 10.0;
            Head head = new Head(
                    "default",
                    "n1",
                    MonitorFixture.at(100 + i * 9),
                    MonitorFixture.at(received),
                    Map.of("request_id", "b" + i),
                    null,
                    true,
                    null);
            fixture.put(received, new LatencyMetric(head, "write", i < 50 ? 900 : 9, Percentile.P95, null));
        }
        fixture.advance(1010, 1100, 1);
        assertThat(fixture.kinds("slow")).isEmpty();
    }

    @Test
    void nodesThatDifferInLetterCaseAreNamed() {
        fixture.put(0, SampleTelemetry.memory("web", 0, 1), SampleTelemetry.memory("WEB", 0, 1));
        assertThat(fixture.alert("similar_nodes").message()).contains("nodes WEB, web differ in letter case only");
        assertThat(fixture.monitor()
                        .execute(new Command.Forget(null, "WEB", "ann", null), MonitorFixture.at(1))
                        .reason())
                .isNull();
        fixture.advance(2);
        assertThat(fixture.isOpen("similar_nodes")).isFalse();
    }

    @Test
    void forgottenNodeHasNoAlertsAndCanComeBack() {
        fixture.put(0, SampleTelemetry.component("pod-1", "db", 0, HealthStatus.UNHEALTHY));
        fixture.put(0, SampleTelemetry.component("pod-2", "db", 0, HealthStatus.UNHEALTHY));
        fixture.advance(70);
        assertThat(subjects("silent")).containsExactly("pod-1", "pod-2");

        CommandResult result =
                fixture.monitor().execute(new Command.Forget(null, "pod-1", "ann", "replaced"), MonitorFixture.at(71));
        assertThat(result.answer().getJsonArray("resolved")).hasSize(2);
        fixture.advance(72);
        assertThat(fixture.alerts()).extracting(Alert::node).containsOnly("pod-2");
        assertThat(fixture.resolved())
                .allSatisfy(life -> assertThat(life.alert().resolution().because())
                        .isEqualTo("node pod-1 is gone, reported by ann: replaced"));
        fixture.restart(80);
        fixture.advance(200);
        assertThat(fixture.alerts()).extracting(Alert::node).containsOnly("pod-2");

        fixture.put(201, SampleTelemetry.component("pod-1", "db", 201, HealthStatus.UNHEALTHY));
        assertThat(subjects("component")).contains("pod-1/db");
        assertThat(fixture.monitor()
                        .execute(new Command.Forget(null, "pod-9", "ann", null), MonitorFixture.at(202))
                        .reason())
                .isEqualTo("there is no node pod-9 in cluster default; did you mean pod-2?");
    }

    @Test
    void timingsOfAForgottenNodeDoNotBringItBack() {
        fixture.put(1, new Timing(head("pod-1", 1, Map.of()), "write", 1));
        fixture.put(1, SampleTelemetry.memory("pod-1", 1, 1));
        fixture.monitor().execute(new Command.Forget(null, "pod-1", "ann", null), MonitorFixture.at(2));
        fixture.advance(2, 200, 1);
        assertThat(fixture.monitor().session().nodes()).isEmpty();
        assertThat(fixture.kinds("silent")).isEmpty();
    }

    @Test
    void recurringAlertsOfAForgottenNodeRaiseNone() {
        for (int i = 0; i < 5; i++) {
            fixture.put(i * 20, SampleTelemetry.component("pod-1", "db", i * 20, HealthStatus.UNHEALTHY));
            fixture.put(i * 20 + 10, SampleTelemetry.component("pod-1", "db", i * 20 + 10, HealthStatus.HEALTHY));
        }
        assertThat(fixture.alert("often").message()).isEqualTo("5 times");
        fixture.monitor().execute(new Command.Forget(null, "pod-1", "ann", null), MonitorFixture.at(100));
        fixture.advance(100, 4000, 10);
        assertThat(fixture.kinds("often")).containsExactly("FIRED", "RESOLVED");
    }

    @Test
    void alertsOfAForgottenNodeDoNotRecurAfterARestart() {
        for (int i = 0; i < 2; i++) {
            flap("pod-1", i * 20);
            flap("pod-2", i * 20);
        }
        fixture.monitor().execute(new Command.Forget(null, "pod-1", "ann", null), MonitorFixture.at(50));
        fixture.advance(51);
        fixture.restart(60);
        flap("pod-1", 100);
        flap("pod-2", 100);
        assertThat(subjects("often")).containsExactly("pod-2");
    }

    private void flap(String node, int second) {
        fixture.put(second, SampleTelemetry.component(node, "db", second, HealthStatus.UNHEALTHY));
        fixture.put(second + 10, SampleTelemetry.component(node, "db", second + 10, HealthStatus.HEALTHY));
    }

    @Test
    void nodeThatComesBackAtOnceIsStored() {
        fixture.put(0, SampleTelemetry.memory("pod-1", 0, 1));
        fixture.put(
                1,
                new SystemState(head("pod-1", 1, Map.of()), SystemState.NODE_GONE, Map.of()),
                SampleTelemetry.memory("pod-1", 1, 1));
        fixture.restart(2);
        fixture.advance(100);
        assertThat(subjects("silent")).containsExactly("pod-1");
    }

    @Test
    void silentNodeThatMayGoIsGoneAfterARestartToo() {
        fixture.close();
        fixture = new MonitorFixture(rules, new TransientNodeSettings("pod-*", Map.of(), Duration.ofMinutes(10)));
        fixture.put(0, SampleTelemetry.memory("pod-1", 0, 1));
        fixture.advance(100);
        assertThat(subjects("silent")).containsExactly("pod-1");
        fixture.restart(110);
        fixture.advance(110, 600, 10);
        assertThat(subjects("silent")).containsExactly("pod-1");
        fixture.advance(600, 800, 10);
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void nodeThatItsLabelsLetGoIsGoneAfterARestartToo() {
        fixture.close();
        fixture = new MonitorFixture(
                rules, new TransientNodeSettings("*", Map.of("kind", "pod"), Duration.ofMinutes(10)));
        fixture.put(0, SampleTelemetry.memory("vm-1", 0, 1));
        fixture.put(
                0,
                SampleTelemetry.memory("pod-1", 0, 1),
                new ThroughputMetric(head("pod-1", 0, Map.of("kind", "pod")), "read", null, null, 1.0));
        fixture.restart(10);
        fixture.advance(10, 600, 10);
        assertThat(subjects("silent")).containsExactlyInAnyOrder("vm-1", "pod-1");
        fixture.restart(610);
        fixture.advance(610, 1300, 10);
        assertThat(subjects("silent")).containsExactly("vm-1");
    }

    @Test
    void configuredNodeIsNotForgotten() {
        useTopology(new Topology("default", List.of("n1", "n2"), 2));
        assertThat(fixture.monitor()
                        .execute(new Command.Forget(null, "n1", "ann", null), MonitorFixture.at(1))
                        .reason())
                .isEqualTo("node n1 is listed in clusters.default.nodes of the configuration; remove it there first");
    }

    @Test
    void messageSaysThatANodeIsGone() {
        fixture.put(0, SampleTelemetry.component("pod-1", "db", 0, HealthStatus.UNHEALTHY));
        fixture.put(
                1, new SystemState(head("pod-1", 1, Map.of()), SystemState.NODE_GONE, Map.of("reason", "scaled down")));
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.resolved().get(0).alert().resolution().because())
                .isEqualTo("node pod-1 is gone, reported by its telemetry: scaled down");
    }

    @Test
    void messageSaysThatSomeSeriesOfANodeAreGone() {
        ComponentHealth db = SampleTelemetry.component("n1", "db", 0, HealthStatus.UNHEALTHY);
        fixture.put(0, db.with(head("n1", 0, Map.of("job", "a"))), db.with(head("n1", 0, Map.of("job", "b"))));
        assertThat(fixture.alerts()).hasSize(2);
        fixture.put(
                1,
                new SystemState(
                        head("n1", 1, Map.of("job", "a")), SystemState.SERIES_GONE, Map.of("reason", "a was removed")));
        assertThat(fixture.alerts())
                .singleElement()
                .satisfies(alert -> assertThat(alert.subject()).contains("job=b"));
        assertThat(fixture.resolved().get(0).alert().resolution().because()).isEqualTo("a was removed");
    }

    @Test
    void nodeFallsSilentAfterSomeOfItsSeriesWereGone() {
        fixture.put(0, latency(0, 9, Map.of("job", "a")), latency(0, 9, Map.of("job", "b")));
        fixture.put(20, latency(20, 9, Map.of("job", "a")));
        fixture.put(21, new SystemState(head("n1", 21, Map.of("job", "a")), SystemState.SERIES_GONE, Map.of()));
        fixture.advance(79);
        assertThat(fixture.isOpen("silent")).as("it has reported at 20 s").isFalse();
        fixture.advance(80);
        assertThat(fixture.alert("silent").node()).isEqualTo("n1");
    }

    @Test
    void nodeThatFailedDuringARestartIsSilentThoughOneOfItsTargetsIsGone() {
        fixture.put(0, latency(0, 9, Map.of("job", "a")), latency(0, 9, Map.of("job", "b")));
        fixture.restart(10);
        fixture.put(11, new SystemState(head("n1", 11, Map.of("job", "a")), SystemState.SERIES_GONE, Map.of()));
        fixture.advance(11, 200, 5);
        assertThat(fixture.isOpen("silent")).isTrue();
    }

    @Test
    void nodeWhoseLastTargetLeftDuringARestartIsGone() {
        fixture.put(0, scraped("n1", "a"), scraped("n2", "a"), scraped("n2", "b"), scraped("n3", "a"));
        fixture.restart(10);
        fixture.put(11, lastTargetGone("n1", 11), lastTargetGone("n2", 11));
        fixture.advance(11, 200, 5);
        assertThat(subjects("silent")).containsExactlyInAnyOrder("n2", "n3");
        assertThat(fixture.monitor().session().nodes()).doesNotContain("n1");

        fixture.restart(210);
        fixture.put(211, lastTargetGone("n3", 211));
        fixture.advance(211, 400, 5);
        assertThat(subjects("silent")).containsExactly("n2");
    }

    private static HealthCheck scraped(String node, String job) {
        return new HealthCheck(
                head(node, 0, Map.of("job", job)).without(Set.of("job")), job, CheckResult.PASS, null, null, null);
    }

    private static SystemState lastTargetGone(String node, double second) {
        return new SystemState(
                head(node, second, Map.of("job", "a")), SystemState.SERIES_GONE, Map.of(SystemState.CHECK, "a"));
    }

    /** As of the check of a target, which is told apart once its job has found another target of the node. */
    @Test
    void messageSaysThatASingleSeriesIsGone() {
        Map<String, String> labels = Map.of("job", "a", "instance", "n1:1");
        HealthCheck alone = new HealthCheck(
                head("n1", 0, labels).without(labels.keySet()), "a", CheckResult.FAIL, null, null, null);
        fixture.put(0, alone);
        assertThat(fixture.alert("down").message()).isEqualTo("1 of 1");
        fixture.put(
                10,
                new HealthCheck(head("n1", 10, labels).without(Set.of("job")), "a", CheckResult.PASS, null, null, null),
                new SystemState(
                        head("n1", 10, Map.of("job", "a")), SystemState.SERIES_GONE, Map.of("series", alone.key())));
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.monitor().session().size()).isEqualTo(1);
    }

    /** The target has gone while Tocsin was down; what it had reported before arrives afterwards. */
    @Test
    void backlogOfATargetThatIsGoneDoesNotBringItBack() {
        Map<String, String> job = Map.of("job", "a");
        Head late = new Head(
                "default", "n1", MonitorFixture.at(-90), MonitorFixture.at(0), job, Duration.ofMinutes(5), true, null);
        fixture.put(0, new LatencyMetric(late, "write", 9, Percentile.P95, null));
        fixture.put(1, new SystemState(head("n1", 1, job), SystemState.SERIES_GONE, Map.of()));
        fixture.advance(0, 600, 5);
        assertThat(fixture.kinds("silent")).isEmpty();
        assertThat(fixture.monitor().session().nodes()).isEmpty();
    }

    /** The pod of a target was replaced: what the pod does not distinguish goes on, such as the usage of the host. */
    @Test
    void messageSaysThatTheSeriesOfFormerLabelsAreGone() {
        Map<String, String> labels = Map.of("job", "a", "pod", "p1");
        ComponentHealth db = SampleTelemetry.component("n1", "db", 0, HealthStatus.UNHEALTHY);
        fixture.put(
                0,
                latency(0, 4000, labels),
                latency(0, 4000, Map.of("job", "a", "pod", "p2")),
                latency(0, 4000, Map.of("job", "a")),
                latency(0, 4000, Map.of("job", "b", "pod", "p1")),
                db.with(head("n1", 0, labels).without(Set.of("pod"))));
        assertThat(fixture.alerts()).hasSize(5);
        fixture.put(
                1,
                new SystemState(
                        head("n1", 1, Map.of("job", "a")),
                        SystemState.SERIES_GONE,
                        Map.of("former_labels", Map.of("pod", "p1", "replica", "0"))));
        assertThat(subjects("slow"))
                .containsExactlyInAnyOrder("n1/write{job=a}", "n1/write{job=a, pod=p2}", "n1/write{job=b, pod=p1}");
        assertThat(fixture.alerts()).hasSize(4);
    }

    @Test
    void messageSaysThatTheSeriesWithoutANewLabelAreGone() {
        Map<String, String> labels = Map.of("job", "a");
        ComponentHealth db = SampleTelemetry.component("n1", "db", 0, HealthStatus.UNHEALTHY);
        fixture.put(
                0,
                latency(0, 4000, labels),
                latency(0, 4000, Map.of("job", "a", "team", "web")),
                latency(0, 4000, Map.of("job", "b")),
                db.with(head("n1", 0, labels)));
        assertThat(fixture.alerts()).hasSize(4);
        fixture.put(
                1,
                new SystemState(
                        head("n1", 1, labels), SystemState.SERIES_GONE, Map.of("former_labels", Map.of("team", ""))));
        assertThat(subjects("slow")).containsExactlyInAnyOrder("n1/write{job=a, team=web}", "n1/write{job=b}");
        assertThat(fixture.alerts()).hasSize(3);
    }

    @Test
    void latencyAlertOfAHistogramEndsFiveMinutesAfterTheLastCall() {
        MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
        ExpositionText target = new ExpositionText(mapper, Map.of("job", "shop", "instance", "web-1:8080"));
        for (int second = 0; second <= 450; second += 30) {
            int calls = second < 30 ? 0 : second < 150 ? 100 : 101;
            SampleBatch scrape = mapper.batch(MonitorFixture.at(second), Duration.ofSeconds(45));
            target.add("""
                    # TYPE rpc_seconds histogram
                    rpc_seconds_bucket{le="1"} 0
                    rpc_seconds_bucket{le="5"} %1$d
                    rpc_seconds_bucket{le="+Inf"} %1$d
                    """.formatted(calls), scrape);
            fixture.put(second, scrape.telemetry());
            assertThat(subjects("slow")).as("at %d s", second).hasSize(second < 30 || second == 450 ? 0 : 1);
        }
        assertThat(fixture.kinds("slow")).containsOnlyOnce("FIRED");
    }

    @Test
    void latencyAlertEndsWhenItsSourceReportsNoCalls() {
        Map<String, String> labels = Map.of("pool", "a");
        LatencyMetric slow = latency(0, 4000, labels);
        LatencyMetric slowest = new LatencyMetric(slow.head().labelled(labels), "write", 9000, Percentile.P99, null);
        fixture.put(0, slow, slowest, latency(0, 4000, Map.of("pool", "b")));
        fixture.put(
                400, new SystemState(head("n1", 400, labels), SystemState.NO_OPERATIONS, Map.of("operation", "none")));
        assertThat(subjects("slow")).hasSize(2);
        assertThat(subjects("slow_now")).hasSize(1);
        fixture.put(
                401,
                new SystemState(
                        head("n1", 401, labels), SystemState.NO_OPERATIONS, Map.of("operation", slow.operation())));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=b}");
        assertThat(subjects("slow_now")).isEmpty();
        assertThat(fixture.resolved().get(0).alert().resolution().because())
                .isEqualTo("no calls of write for 5 minutes, so it has no latency");
        fixture.put(402, latency(402, 4000, labels));
        assertThat(subjects("slow")).hasSize(2);
    }

    /** With a clock that is an hour behind. */
    private static Head late(double second, Map<String, String> labels) {
        return new Head(
                "default",
                "n1",
                MonitorFixture.at(second - 3600),
                MonitorFixture.at(second),
                labels,
                MonitorFixture.TTL,
                true,
                null);
    }

    @Test
    void latencyAlertEndsWithTheCallsThoughTheClockOfItsSenderIsBehind() {
        Map<String, String> a = Map.of("pool", "a");
        Map<String, String> b = Map.of("pool", "b");
        for (int second = 0; second <= 60; second += 5) {
            fixture.put(
                    second,
                    new LatencyMetric(late(second, a), "write", 4000, Percentile.P95, null),
                    new LatencyMetric(late(second, b), "write", 4000, Percentile.P95, null));
        }
        assertThat(subjects("slow")).hasSize(2);
        Map<String, Object> idle = Map.of("operation", "write");
        fixture.put(360, new SystemState(late(360, a), SystemState.NO_OPERATIONS, idle));
        assertThat(subjects("slow")).containsExactly("n1/write{pool=b}");
        fixture.restart(370);
        fixture.put(380, new SystemState(late(380, b), SystemState.NO_OPERATIONS, idle));
        assertThat(subjects("slow")).isEmpty();
    }

    /** Stores the open alert of a type under the subject under which version 0.1.0 opened it. */
    private void storeAsBefore(String type) {
        AlertKey former = new AlertKey("default", type, "n1/write");
        var life = fixture.life(fixture.alert(type).id());
        fixture.store(StoreFixtures.transaction(
                "default",
                fixture.monitor().epoch(),
                MonitorFixture.at(1),
                List.of(new Transaction.Change(life.with(life.alert().under(former)), List.of(), false)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                0));
        fixture.changes.clear();
    }

    @Test
    void alertOfAnEarlierVersionOnFreshReadingsContinuesUnderItsLabels() {
        Map<String, String> labels = Map.of("pool", "a");
        fixture.put(0, new LatencyMetric(head("n1", 0, labels), "write", 4000, Percentile.P99, null));
        String id = fixture.alert("slow_now").id();
        storeAsBefore("slow_now");
        fixture.restart(10);
        fixture.put(11, new LatencyMetric(head("n1", 11, labels), "write", 4000, Percentile.P99, null));
        assertThat(fixture.alert("slow_now").id()).isEqualTo(id);
        assertThat(fixture.kinds("slow_now")).doesNotContain("FIRED", "RESOLVED");
    }

    @Test
    void alertOfAnEarlierVersionContinuesUnderItsLabels() {
        fixture.put(0, latency(0, 4000, Map.of("pool", "a")));
        Alert before = fixture.alert("slow");
        storeAsBefore("slow");
        assertThat(fixture.stored().open())
                .extracting(one -> one.alert().subject())
                .containsExactly("n1/write");
        fixture.restart(10);

        fixture.put(11, latency(11, 3000, Map.of("pool", "a")), latency(11, 9, Map.of("pool", "b")));
        assertThat(fixture.alert("slow").id()).isEqualTo(before.id());
        assertThat(subjects("slow")).containsExactly("n1/write{pool=a}");
        assertThat(fixture.kinds("slow")).doesNotContain("FIRED", "RESOLVED");
        assertThat(fixture.alert("slow").state()).isEqualTo(AlertState.FIRING);
        fixture.put(12, latency(12, 9, Map.of("pool", "a")));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void trendOfALabelledSeriesDoesNotTakeOverTheAlertOfAnother() {
        for (int second = 0; second < 1500; second += 30) {
            fixture.put(second, latency(second, 900, Map.of()));
        }
        String id = fixture.alert("slow_for_long").id();
        fixture.restart(1500);
        for (int second = 1500; second < 3000; second += 30) {
            fixture.put(second, latency(second, 900, Map.of("pool", "a")));
        }
        assertThat(subjects("slow_for_long")).containsExactly("n1/write", "n1/write{pool=a}");
        assertThat(fixture.monitor().registry().life(id).alert().subject()).isEqualTo("n1/write");
    }
}
