package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static io.tocsin.monitor.SampleTelemetry.component;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertState;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Origin;
import io.tocsin.model.QuorumStatus;
import io.tocsin.model.Rules;
import io.tocsin.model.Topology;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The health that a cluster reports, beside the one that rules derive. */
class HealthReportsTest extends SharedRulesFixture {
    private static final String QUORUM = "quorum_lost";

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    private static Head head(String cluster, double second) {
        return Head.of(cluster, null, at(second), null);
    }

    private static ClusterHealth lost(double second) {
        return new ClusterHealth(
                head("default", second),
                HealthStatus.UNHEALTHY,
                1,
                3,
                null,
                List.of("n2", "n3"),
                QuorumStatus.LOST,
                Origin.RECEIVED);
    }

    private static ClusterHealth available(double second) {
        return new ClusterHealth(
                head("default", second),
                HealthStatus.HEALTHY,
                3,
                3,
                null,
                null,
                QuorumStatus.AVAILABLE,
                Origin.RECEIVED);
    }

    private void node(String node, double second, HealthStatus status) {
        var reading = component(node, "store", second, status);
        fixture.put(second, reading.with(reading.head().lasting(Duration.ofHours(2))));
    }

    private ClusterHealth shown() {
        return fixture.monitor().session().health();
    }

    private List<QuorumStatus> published() {
        return fixture.derived.stream()
                .filter(ClusterHealth.class::isInstance)
                .map(health -> ((ClusterHealth) health).quorumStatus())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"10, 5, false", "10, 0, false", "2, 1, true", "30, 29, true", "59, 1, false"})
    void oppositeViewsInTurnAreOneAlertAndOneState(int period, int offset, boolean topology) {
        if (topology) {
            useTopology(new Topology("default", List.of("n1", "n2", "n3"), 2));
        }
        List.of("n1", "n2", "n3").forEach(node -> node(node, 0, HealthStatus.HEALTHY));
        int second = 1;
        for (; second < 1200; second += period) {
            fixture.put(second, lost(second));
            if (second == 1 + period) {
                fixture.derived.clear();
            }
            fixture.put(second + offset, available(second + offset));
        }
        assertThat(published()).containsOnly(QuorumStatus.LOST);
        assertThat(shown().quorumStatus()).isEqualTo(QuorumStatus.LOST);
        assertThat(fixture.kinds(QUORUM)).containsOnly("FIRED", "ESCALATED").containsOnlyOnce("FIRED");

        for (int end = second + 120; second <= end; second += period) {
            fixture.put(second, available(second));
        }
        assertThat(fixture.alerts()).isEmpty();
        assertThat(shown().quorumStatus()).isEqualTo(QuorumStatus.AVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 10, 15, 40, 45})
    void restartAmongOppositeViewsNotifiesNobody(int restartAfter) {
        for (int second = 0; second < 200; second += 5) {
            fixture.put(second, second % 10 == 0 ? lost(second) : available(second));
            if (second == restartAfter) {
                fixture.restart(second + 1);
            }
        }
        assertThat(fixture.notified(QUORUM))
                .filteredOn(one -> one.startsWith("pagerduty"))
                .containsExactly("pagerduty FIRED");
    }

    @Test
    void recoveryIsShownAtOnce() {
        node("n1", 0, HealthStatus.HEALTHY);
        fixture.put(1, lost(1));
        fixture.put(2, available(2));
        fixture.put(3, available(3));
        assertThat(published())
                .containsExactly(
                        QuorumStatus.AVAILABLE, QuorumStatus.LOST, QuorumStatus.AVAILABLE, QuorumStatus.AVAILABLE);
    }

    @Test
    void lossThatArrivesJustAfterANewerReportCounts() {
        fixture.put(10, available(10));
        fixture.put(11, lost(11).with(lost(11).head().observedAt(at(9))));
        assertThat(fixture.alert(QUORUM).state()).isEqualTo(AlertState.FIRING);
        fixture.advance(200);
        assertThat(fixture.alerts()).as("the newer report counts after a round").isEmpty();
    }

    @Test
    void outdatedReportsNeitherOpenNorResolve() {
        fixture.put(40, available(40));
        fixture.put(41, lost(41).with(lost(41).head().observedAt(at(10))));
        assertThat(fixture.alerts()).isEmpty();
        fixture.put(42, lost(42));
        fixture.put(43, available(43).with(available(43).head().observedAt(at(41))));
        fixture.advance(600);
        assertThat(fixture.alert(QUORUM).stale()).isTrue();
    }

    @Test
    void reportPastItsTtlIsShownOnlyWhileItKeepsAnAlertOpen() {
        node("n2", 0, HealthStatus.HEALTHY);
        fixture.put(
                1,
                new ClusterHealth(
                        head("default", 1),
                        HealthStatus.DEGRADED,
                        null,
                        null,
                        null,
                        List.of("n9"),
                        null,
                        Origin.RECEIVED));
        assertThat(shown())
                .extracting(ClusterHealth::healthyNodes, ClusterHealth::totalNodes)
                .containsExactly(1, 2);
        fixture.advance(100);
        assertThat(shown().status()).isEqualTo(HealthStatus.HEALTHY);

        fixture.put(100, lost(100));
        fixture.advance(1000);
        assertThat(shown().quorumStatus()).isEqualTo(QuorumStatus.LOST);
        fixture.resolve(1000, fixture.alert(QUORUM).id());
        assertThat(published()).last().isEqualTo(QuorumStatus.AVAILABLE);
    }

    @Test
    void goodReportHidesNothingThatRulesDerive() {
        useTopology(new Topology("default", List.of("n1", "n2", "n3"), 2));
        node("n1", 0, HealthStatus.DEGRADED);
        node("n2", 0, HealthStatus.UNHEALTHY);
        node("n3", 0, HealthStatus.UNHEALTHY);
        fixture.derived.clear();
        fixture.put(10, available(10));
        assertThat(published()).containsExactly(QuorumStatus.LOST);
        assertThat(shown())
                .extracting(ClusterHealth::status, ClusterHealth::healthyNodes, ClusterHealth::degradedNodes)
                .containsExactly(HealthStatus.UNHEALTHY, 0, List.of("n1"));
        assertThat(fixture.alert(QUORUM).state()).isEqualTo(AlertState.FIRING);
    }

    @Test
    void alertThatAnEarlierVersionStoredWithADerivedHealthIsRestored() {
        fixture.put(0, lost(0));
        StoredAlert life = fixture.life(fixture.alert(QUORUM).id());
        StoredFinding reason = life.because().get(0);
        List<Object> derived = List.of(Rules.clusterHealth(3, List.of("n2", "n3"), List.of()));
        StoredFinding former = ModelFixtures.because(
                reason.rule(), reason.severity(), "lost", reason.holdFor(), reason.quietFor(), derived, 0);
        ClusterSnapshot stored = fixture.stored();
        ClusterSnapshot earlier = new ClusterSnapshot(
                stored.epoch(),
                List.of(new StoredAlert(life.alert(), life.tracking(), List.of(former, former))),
                stored.lives(),
                stored.sources(),
                stored.fired(),
                stored.muted(),
                stored.recovered(),
                stored.lifeFloor(),
                stored.unreported());

        try (ClusterMonitor restored =
                new ClusterMonitor(rules, fixture.monitor().settings(), earlier, at(10))) {
            assertThat(restored.openAlerts()).hasSize(1);
            assertThat(restored.session().readings()).isEmpty();
        }
    }

    @Test
    void ownRuleOnBothHealthsIsOneAlertThatSurvivesARestartAndResolves() throws Exception {
        try (RuleSet own = MonitorFixture.rules("""
                rule "health is derived"
                when
                    exists Source(check == null)
                    accumulate($c : ComponentHealth(status == HealthStatus.UNHEALTHY); $down : collectList($c))
                then insertLogical(clusterHealth(1, nodesOf($down), List.of())); end
                rule "cluster is unhealthy"
                when $h : ClusterHealth(status == HealthStatus.UNHEALTHY)
                then insertLogical(Finding.of("unhealthy", $h).critical("unhealthy")); end
                """);
                MonitorFixture main = new MonitorFixture(own, "main")) {
            var store = component("n1", "store", 0, HealthStatus.UNHEALTHY).with(Head.of("main", "n1", at(0), null));
            main.put(0, store);
            main.restart(1);
            main.put(2, store.with(Head.of("main", "n1", at(2), null)), lost(2).with(head("main", 2)));
            assertThat(main.alert("unhealthy").subject()).isEqualTo("main");
            main.put(3, available(3).with(head("main", 3)));
            assertThat(main.isOpen("unhealthy")).isTrue();
            main.put(4, component("n1", "store", 4, HealthStatus.HEALTHY).with(Head.of("main", "n1", at(4), null)));
            assertThat(main.alerts()).isEmpty();
            assertThat(main.kinds("unhealthy")).containsOnlyOnce("FIRED", "RESOLVED");
        }
    }
}
