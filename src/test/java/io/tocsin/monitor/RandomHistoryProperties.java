package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertState;
import io.tocsin.model.Topology;
import io.tocsin.monitor.registry.Step;
import io.tocsin.store.SqlStore;
import io.tocsin.store.StoreSettings;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.TransitionCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** Random histories with restarts at random moments, under the shipped rules and unusual ones. */
@Tag(Slow.TAG)
class RandomHistoryProperties {
    private static final int TRIES = 200;
    private static final AtomicInteger CLUSTER = new AtomicInteger();
    private static RuleSet shipped;
    private static RuleSet odd;

    /** Rules unlike the shipped ones: fresh readings only, endless escalation, skipped severities, no quiet time. */
    static final Map<String, String> ODD = Map.of("odd.drl", MonitorFixture.HEADER + """
            rule "memory is high" when $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85, fresh)
            then insertLogical(Finding.of("memory_usage", $u).warning("high").value($u.usagePercent()).max(85).holdFor("10s")); end
            rule "memory is very high" when $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 95)
            then insertLogical(Finding.of("memory_usage", $u).critical("very high").holdFor("40s")); end
            rule "cpu is known" when $u : ResourceUsage(resourceType == ResourceType.CPU, usagePercent > 50)
            then insertLogical(Finding.of("cpu_usage", $u).info("busy")); end
            rule "cpu is high" when $u : ResourceUsage(resourceType == ResourceType.CPU, usagePercent > 85)
            then insertLogical(Finding.of("cpu_usage", $u).critical("high").quietFor("5m")); end
            rule "disk is high" when $u : ResourceUsage(resourceType == ResourceType.DISK, usagePercent > 85)
            then insertLogical(Finding.of("disk_usage", $u).warning("high").quietFor("1m")); end
            rule "observers agree" when
                Source(check == null, $n : node, $m : observers)
                accumulate($c : HealthCheck(node == $n, result != CheckResult.PASS, fresh); $bad : count($c), $l : collectList($c); $bad * 2 > $m)
            then insertLogical(Finding.of("node_failure", $n).critical($bad + " of " + $m)); end
            rule "node is silent" when $s : Source(check == null, silent)
            then insertLogical(Finding.of("node_silent", $s).warning("silent").holdFor("20s")); end
            rule "component" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
                not Alert(alertType == "node_failure", node == $c.node)
            then insertLogical(Finding.of("component_unhealthy", $c).critical("unhealthy").holdFor("5s")); end
            rule "again and again" when $a : Alert(state == AlertState.FIRING, severity != Severity.INFO, alertType != "disk_usage")
            then insertLogical(new Escalation($a.id(), $a.level() + 1, minutes(7), List.of("pagerduty", "boss@example.org"), "again")); end
            rule "two orders for one level" when $a : Alert(state == AlertState.FIRING, alertType == "disk_usage", level < 3)
            then insertLogical(new Escalation($a.id(), $a.level() + 1, minutes(2), List.of("slack"), "first")); end
            rule "the other of two" when $a : Alert(state == AlertState.FIRING, alertType == "disk_usage", level == 0)
            then insertLogical(new Escalation($a.id(), 1, minutes(1), List.of("pagerduty"), "second")); end
            rule "log" when $a : Alert(state != AlertState.PENDING)
            then insertLogical(new Route($a.id(), "log")); end
            rule "slack receives warnings" when $a : Alert(state != AlertState.PENDING, severity != Severity.INFO)
            then insertLogical(new Route($a.id(), "slack")); end
            rule "pagerduty receives critical alerts" when $a : Alert(state != AlertState.PENDING, severity == Severity.CRITICAL)
            then insertLogical(new Route($a.id(), "pagerduty")); end
            """);

    /** The last readings of a series with which its alert cannot be back to normal, under either rule set. */
    private static final Map<String, Map.Entry<RandomHistory.Series, IntPredicate>> BAD = Map.of(
            "memory_usage/a", Map.entry(RandomHistory.Series.MEMORY_A, level -> level % 4 >= 2),
            "memory_usage/b", Map.entry(RandomHistory.Series.MEMORY_B, level -> level % 4 >= 2),
            "cpu_usage/a", Map.entry(RandomHistory.Series.CPU_A, level -> level % 4 == 3),
            "disk_usage/c", Map.entry(RandomHistory.Series.DISK_C, level -> level % 4 >= 2),
            "component_degraded/a/store", Map.entry(RandomHistory.Series.STORE_A, level -> level % 3 == 1),
            "health_check_failed/a/ONE_A", Map.entry(RandomHistory.Series.ONE_A, level -> level % 3 == 1));

    @BeforeContainer
    static void compile() throws Exception {
        shipped = RuleSet.load(Path.of("rules"));
        odd = RuleSet.of(ODD);
    }

    @AfterContainer
    static void discard() {
        shipped.close();
        odd.close();
    }

    enum Rules {
        SHIPPED,
        ODD
    }

    private static RuleSet compiled(Rules rules) {
        return rules == Rules.SHIPPED ? shipped : odd;
    }

    @Provide
    Arbitrary<RandomHistory> histories() {
        return RandomHistory.any(40);
    }

    @Provide
    Arbitrary<Set<Integer>> restarts() {
        return Arbitraries.integers().between(0, 40).set().ofMaxSize(4);
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void invariantsHoldAcrossRestarts(
            @ForAll Rules rules,
            @ForAll("histories") RandomHistory history,
            @ForAll("restarts") Set<Integer> restarts) {
        try (MonitorFixture fixture = new MonitorFixture(compiled(rules))) {
            int[] known = new int[1];
            history.play(
                    fixture,
                    (i, second) -> {
                        if (restarts.contains(i)) {
                            fixture.restart(second);
                            MonitorInvariants.checkState(fixture);
                        }
                    },
                    (i, second) -> {
                        MonitorInvariants.checkState(fixture);
                        assertBackToNormalOnlyAfterAGoodReading(fixture, known[0], history, i);
                        known[0] = fixture.changes.size();
                    });
            MonitorInvariants.checkHistory(fixture);
            assertThat(fixture.monitor().counters().faults()).isEmpty();
        }
    }

    private static void assertBackToNormalOnlyAfterAGoodReading(
            MonitorFixture fixture, int known, RandomHistory history, int act) {
        for (Step.Changed change : fixture.changes.subList(known, fixture.changes.size())) {
            var series =
                    BAD.get(change.alert().alertType() + "/" + change.alert().subject());
            if (series != null
                    && change.transition().kind() == ChangeKind.RESOLVED
                    && change.transition().detail().startsWith("back to normal")) {
                // a deadline runs before telemetry of the same instant
                int acts = change.transition().cause() == TransitionCause.DEADLINE ? act : act + 1;
                Integer last = history.lastReadings(acts).get(series.getKey());
                assertThat(series.getValue().test(last))
                        .as("%s although its last reading was %s", change, last)
                        .isFalse();
            }
        }
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void invariantsHoldWhenTheLastStepsAreLost(
            @ForAll Rules rules,
            @ForAll("histories") RandomHistory history,
            @ForAll("restarts") Set<Integer> restarts) {
        try (MonitorFixture fixture = new MonitorFixture(compiled(rules))) {
            history.play(
                    fixture,
                    (i, second) -> {
                        if (restarts.contains(i + 2)) {
                            fixture.stopStoring();
                        }
                    },
                    (i, second) -> {
                        if (restarts.contains(i)) {
                            fixture.restart(second);
                            MonitorInvariants.checkState(fixture);
                        }
                    });
            fixture.restart(history.length());
            MonitorInvariants.checkHistory(fixture);
        }
    }

    @Property(tries = 40, edgeCases = EdgeCasesMode.NONE)
    void invariantsHoldWithADatabase(
            @ForAll Rules rules, @ForAll("histories") RandomHistory history, @ForAll("restarts") Set<Integer> restarts)
            throws IOException {
        String cluster = cluster();
        try (MonitorFixture simulated = new MonitorFixture(compiled(rules), cluster);
                MonitorFixture sql = new MonitorFixture(compiled(rules), database(), cluster)) {
            for (MonitorFixture fixture : List.of(simulated, sql)) {
                history.play(
                        fixture,
                        (i, second) -> {
                            if (restarts.contains(i)) {
                                fixture.restart(second);
                            }
                        },
                        (i, second) -> MonitorInvariants.checkState(fixture));
                MonitorInvariants.checkHistory(fixture);
            }
            assertThat(log(sql)).isEqualTo(log(simulated));
        }
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void restartsChangeNothingOnceEverySourceHasReported(
            @ForAll Rules rules,
            @ForAll("histories") RandomHistory history,
            @ForAll("restarts") Set<Integer> restarts) {
        Assume.that(!restarts.isEmpty());
        try (MonitorFixture uninterrupted = new MonitorFixture(compiled(rules));
                MonitorFixture restarted = new MonitorFixture(compiled(rules))) {
            history.repeatLastReadings(uninterrupted, history.play(uninterrupted));
            double end = history.play(
                    restarted,
                    (i, second) -> {
                        // after a restart, no reading is left that would refuse to resolve an alert by hand
                        if (restarts.contains(i) && !history.resolvesFrom(i)) {
                            restarted.restart(second);
                        }
                    },
                    (i, second) -> {});
            history.repeatLastReadings(restarted, end);
            assertThat(firing(restarted)).isEqualTo(firing(uninterrupted));
        }
    }

    @Property(tries = TRIES / 2, edgeCases = EdgeCasesMode.NONE)
    void sameHistoryGivesTheSameResult(@ForAll Rules rules, @ForAll("histories") RandomHistory history) {
        try (MonitorFixture one = new MonitorFixture(compiled(rules));
                MonitorFixture two = new MonitorFixture(compiled(rules))) {
            history.play(one);
            history.play(two);
            assertThat(log(two)).isEqualTo(log(one));
            assertThat(two.notifications).isEqualTo(one.notifications);
        }
    }

    @Property(tries = TRIES / 2, edgeCases = EdgeCasesMode.NONE)
    void advancingInSmallStepsGivesTheSameResult(@ForAll Rules rules, @ForAll("histories") RandomHistory history) {
        compareSteps(rules, history, true);
    }

    /**
     * An alert that fires and becomes a consequence within one big step opens no incident, so it gets none back from its cause. Where the
     * two runs differ and have not opened the same incidents, they must be equal with receivers that keep none.
     */
    private void compareSteps(Rules rules, RandomHistory history, boolean withIncidents) {
        try (MonitorFixture big = new MonitorFixture(compiled(rules));
                MonitorFixture small = new MonitorFixture(compiled(rules))) {
            if (!withIncidents) {
                big.keepIncidents(0);
                small.keepIncidents(0);
            }
            history.play(big);
            history.play(
                    small,
                    (i, second) -> {
                        double step = Math.max(0.7, history.acts().get(i).pause() / 300.0);
                        // an alert that fires in a step before a reading of that instant does not wait for its causes
                        small.advance(second, second + history.acts().get(i).pause() - 0.01, step);
                    },
                    (i, second) -> {});
            if (withIncidents
                    && !log(small).equals(log(big))
                    && !withAnIncident(small).equals(withAnIncident(big))) {
                compareSteps(rules, history, false);
            } else {
                assertThat(log(small)).isEqualTo(log(big));
            }
        }
    }

    private static Set<String> withAnIncident(MonitorFixture fixture) {
        return fixture.notifications.stream()
                .filter(one -> fixture.monitor()
                                .settings()
                                .outputs()
                                .incidentReceivers()
                                .contains(one.receiver())
                        && one.state() == NotificationState.PENDING
                        && one.change() == ChangeKind.FIRED)
                .map(Notification::alertId)
                .collect(Collectors.toSet());
    }

    /** The alerts about silent nodes are resolved by hand, and the nodes stay silent. */
    @Property(tries = TRIES / 2, edgeCases = EdgeCasesMode.NONE)
    void restartDoesNotReopenResolvedAlerts(@ForAll("restarts") Set<Integer> restarts) {
        Topology topology = new Topology("default", List.of("a", "b", "c"), 2);
        try (MonitorFixture fixture = new MonitorFixture(shipped, topology)) {
            fixture.advance(400);
            fixture.alerts().stream()
                    .filter(alert -> alert.state() != AlertState.PENDING)
                    .forEach(alert -> fixture.resolve(400, alert.id()));
            int before = fixture.changes.size();
            for (int i = 0; i < 40; i++) {
                if (restarts.contains(i)) {
                    fixture.restart(410 + 45 * i);
                }
                fixture.advance(410 + 45 * i, 410 + 45 * i + 44, 11);
            }
            assertThat(fixture.changes.subList(before, fixture.changes.size())).isEmpty();
        }
    }

    private static List<String> log(MonitorFixture fixture) {
        return fixture.changes.stream()
                .map(change -> change.transition() + " " + change.alert().severity() + " "
                        + change.alert().level())
                .toList();
    }

    private static Set<String> firing(MonitorFixture fixture) {
        return fixture.alerts().stream()
                .filter(alert -> alert.state() != AlertState.PENDING)
                .map(alert -> alert.key() + " " + alert.severity())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String cluster() {
        return "c" + CLUSTER.incrementAndGet();
    }

    private static SqlStore sqlite;

    private static synchronized SqlStore database() throws IOException {
        if (sqlite == null) {
            // process ids repeat, and an earlier build may have left its clusters
            Path data = Files.createTempDirectory(Path.of("target"), "histories-");
            sqlite = SqlStore.open(
                    StoreSettings.sqlite(null, data),
                    new SimpleMeterRegistry(),
                    Clock.fixed(MonitorFixture.START, ZoneOffset.UTC));
        }
        return sqlite;
    }

    @AfterContainer
    static void closeDatabase() {
        if (sqlite != null) {
            sqlite.close();
        }
    }
}
