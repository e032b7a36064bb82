package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Origin;
import io.tocsin.model.QuorumStatus;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Topology;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.recovery.RecoveryAction;
import io.tocsin.monitor.registry.Step;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.RecoveryLog.Outcome;
import io.tocsin.tracking.Transition;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When recovery actions begin, and what the history of the alert says about them. */
class RecoveryPlannerTest extends SharedRulesFixture {
    private static final Map<String, String> FILES = Map.of(
            "threshold/memory.drl",
            MonitorFixture.HEADER + """
            rule "memory is above 85 percent"
            when $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then insertLogical(Finding.of("memory_usage", $u).warning("memory high")); end
            """,
            "escalation/levels.drl",
            MonitorFixture.HEADER + """
            rule "not acknowledged for 2 minutes"
            when $a : Alert(state == AlertState.FIRING, level == 0)
            then insertLogical(new Escalation($a.id(), 1, minutes(2), List.of("pagerduty"), "not acknowledged")); end
            """,
            "recovery/store.drl",
            MonitorFixture.HEADER + """
            rule "store is restarted after 30 seconds"
            when $a : Alert(alertType == "memory_usage", state == AlertState.FIRING)
            then insertLogical(new Recovery($a.id(), "restart-store").after("30s").attempts(2).pause("5m")); end
            rule "node is rebooted after 31 seconds"
            when $a : Alert(alertType == "memory_usage", state == AlertState.FIRING)
            then insertLogical(new Recovery($a.id(), "reboot").after("31s")); end
            """,
            "routing/log.drl",
            MonitorFixture.HEADER + RuleTexts.LOG_RECEIVES_ALL);

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(FILES);
    }

    private static RecoveryAction action(boolean dryRun, String... nodes) {
        return new RecoveryAction(
                "restart-store", "restarted store", "/bin/restart", List.of(nodes), Duration.ofMinutes(1), dryRun);
    }

    @BeforeEach
    void configure() {
        fixture.configure(0, action(false));
    }

    private void high(double from, double to) {
        for (double second = from; second <= to; second += 10) {
            fixture.put(second, memory("n1", (long) second, 90));
        }
    }

    private Alert alert() {
        return fixture.alert("memory_usage");
    }

    private void ended(double second, int number, Outcome outcome, String detail) {
        fixture.monitor()
                .execute(new Command.Recovered(null, alert().id(), number, outcome, detail), MonitorFixture.at(second));
        fixture.advance(second);
    }

    /** What the history says of recovery actions. */
    private List<String> told() {
        return fixture.transitions("memory_usage").stream()
                .filter(Transition::recovery)
                .map(Transition::detail)
                .toList();
    }

    private List<Integer> begun() {
        return fixture.recoveries.stream().map(Step.RecoveryRun::number).toList();
    }

    private Notification last() {
        return fixture.notifications.get(fixture.notifications.size() - 1);
    }

    @Test
    void actionBeginsAfterItsTimeAndTheNextMessageSaysThatItDidNotHelp() {
        high(0, 20);
        fixture.advance(29.9);
        assertThat(begun()).isEmpty();
        high(30, 30);
        assertThat(begun()).containsExactly(1);
        ended(35, 1, Outcome.DONE, "exit code 0: restarting");
        high(40, 120);
        assertThat(told())
                .containsExactly(
                        "restart-store: begins at 2026-01-01T00:00:30Z if the alert is still firing",
                        "restart-store: begins, attempt 1 of 2",
                        "restart-store: exit code 0: restarting");
        assertThat(fixture.notified("memory_usage"))
                .containsExactly("log FIRED", "log ESCALATED", "pagerduty ESCALATED");
        assertThat(last().detail()).endsWith("; restarted store on n1, did not help");
    }

    @Test
    void actionThatIsDueInTheQuietTimeBeginsWithTheNextBadReading() throws Exception {
        Map<String, String> files = new HashMap<>(FILES);
        files.compute("threshold/memory.drl", (name, text) -> text.replace("high\")", "high\").quietFor(\"1m\")"));
        try (RuleSet quiet = RuleSet.of(files)) {
            fixture.reload(0, quiet);
            high(0, 10);
            fixture.put(20, memory("n1", 20, 50));
            fixture.advance(59);
            assertThat(begun()).isEmpty();
            high(60, 60);
            assertThat(begun()).containsExactly(1);
        }
    }

    @Test
    void actionIsTriedAgainAfterItsPauseAndNotMoreOftenThanOrdered() {
        high(0, 30);
        ended(35, 1, Outcome.FAILED, "exit code 3: no such unit");
        high(40, 330);
        assertThat(begun()).containsExactly(1);
        high(340, 340);
        assertThat(begun()).containsExactly(1, 2);
        ended(341, 2, Outcome.DONE, "exit code 0");
        high(350, 1200);
        assertThat(begun()).containsExactly(1, 2);
    }

    @Test
    void attemptWithoutAnOutcomeIsNotRepeatedAfterATakeover() {
        high(0, 30);
        fixture.restart(32);
        high(40, 1000);
        assertThat(begun()).containsExactly(1);
        assertThat(told()).last().asString().contains("unknown whether it ran");
        assertThat(last().detail()).endsWith("; unknown whether restart-store ran on n1, so it is not tried again");
        ended(1001, 1, Outcome.DONE, "exit code 0");
        assertThat(told()).last().asString().endsWith("exit code 0");
    }

    @Test
    void attemptThatWasNotStoredNeverBeganAndBeginsAfterTheTakeover() {
        high(0, 20);
        fixture.stopStoring();
        high(30, 30);
        assertThat(begun()).isEmpty();
        fixture.restart(32);
        high(40, 40);
        assertThat(begun()).containsExactly(1);
    }

    @Test
    void acknowledgementAndSilenceKeepActionsFromBeginning() {
        high(0, 10);
        fixture.acknowledge(15, alert().id(), "2m");
        high(20, 130);
        assertThat(begun()).isEmpty();
        Silence silence = ModelFixtures.silence(
                "6f1c5c0e-0000-4000-8000-000000000001",
                List.of(LabelMatcher.equal("node", "n1")),
                MonitorFixture.at(131),
                MonitorFixture.at(200),
                "ann",
                "",
                MonitorFixture.at(131));
        fixture.silence(131, SilenceIndex.of(List.of(silence)));
        high(140, 190);
        assertThat(begun()).isEmpty();
        high(200, 210);
        assertThat(begun()).containsExactly(1);
    }

    @Test
    void handsOffStopsActionsForTheAlert() {
        high(0, 10);
        fixture.monitor().execute(new Command.HandsOff(alert().id(), "ann", "repairing it"), MonitorFixture.at(15));
        high(20, 40);
        fixture.restart(45);
        high(50, 100);
        assertThat(begun()).isEmpty();
        assertThat(told()).contains("ann: hands off: no further recovery actions for this alert: repairing it");
    }

    @Test
    void handsOffNeedsNoReason() {
        high(0, 10);
        JsonObject command = new JsonObject()
                .put("what", "hands_off")
                .put("alert_id", alert().id())
                .put("requested_by", "ann")
                .putNull("reason");

        fixture.command(15, command);
        assertThat(told()).contains("ann: hands off: no further recovery actions for this alert");
    }

    @Test
    void handsOffStopsActionsForTheNodeUntilItsAlertIsResolved() {
        high(0, 10);
        fixture.monitor().execute(new Command.HandsOffNode(null, "n1", "ann", ""), MonitorFixture.at(15));
        high(20, 40);
        fixture.restart(45);
        high(50, 200);
        assertThat(begun()).isEmpty();
        assertThat(fixture.alert("recovery_off").message()).contains("no further recovery actions on n1, set by ann");
        assertThat(fixture.resolve(201, fixture.alert("recovery_off").id()).reason())
                .isNull();
        high(210, 220);
        assertThat(begun()).containsExactly(1);
        assertThat(fixture.isOpen("recovery_off")).isFalse();
        assertThat(fixture.monitor()
                        .execute(new Command.HandsOffNode(null, "n7", "ann", ""), MonitorFixture.at(230))
                        .reason())
                .contains("there is no node n7");
    }

    @Test
    void dryRunOnlySaysWhatWouldRun() {
        fixture.configure(0, action(true));
        high(0, 120);
        assertThat(begun()).isEmpty();
        assertThat(told()).contains("restart-store: would run /bin/restart (dry run), attempt 1 of 2");
        assertThat(last().detail()).endsWith("; restart-store would have run on n1 (dry run)");
    }

    @Test
    void actionRunsForItsNodesOnly() {
        fixture.configure(0, action(false, "store-*"));
        high(0, 100);
        assertThat(begun()).isEmpty();
    }

    @Test
    void actionRemovedFromTheConfigurationIsNotTriedAgain() {
        high(0, 30);
        fixture.configure(32);
        high(40, 1000);
        assertThat(begun()).containsExactly(1);
    }

    @Test
    void oneActionRunsAtATimeInACluster() {
        for (long second = 0; second <= 60; second += 10) {
            fixture.put(second, memory("n1", second, 90), memory("n2", second, 90));
        }
        assertThat(fixture.recoveries).hasSize(1);
        assertThat(told()).anyMatch(one -> one.endsWith("waits, as another action runs in this cluster"));
        String first = fixture.recoveries.get(0).alert().id();
        fixture.monitor()
                .execute(new Command.Recovered(null, first, 1, Outcome.DONE, "exit code 0"), MonitorFixture.at(61));
        fixture.put(70, memory("n1", 70, 90), memory("n2", 70, 90));
        assertThat(fixture.recoveries).extracting(one -> one.alert().node()).containsExactlyInAnyOrder("n1", "n2");
    }

    /** The member that ran an action repeats the outcome if the answer is late. */
    @Test
    void repeatedOutcomeDoesNotEndTheNextAction() {
        fixture.configure(0, action(false), RecoveryAction.named("reboot"));
        fixture.put(0, memory("n1", 0, 90));
        for (long second = 10; second <= 30; second += 10) {
            fixture.put(second, memory("n1", second, 90), memory("n2", second, 90));
        }
        String first = fixture.recoveries.get(0).alert().id();
        for (int second = 31; second <= 35; second++) {
            fixture.monitor()
                    .execute(
                            new Command.Recovered(null, first, 1, Outcome.DONE, "exit code 0"),
                            MonitorFixture.at(second));
            fixture.advance(second);
        }
        fixture.put(40, memory("n1", 40, 90), memory("n2", 40, 90));
        fixture.put(50, memory("n1", 50, 90), memory("n2", 50, 90));
        assertThat(fixture.recoveries)
                .extracting(one -> one.action() + " " + one.alert().node())
                .containsExactly("restart-store n1", "reboot n1");
    }

    @Test
    void recurringAlertWaitsForThePauseOfItsNode() {
        high(0, 30);
        ended(31, 1, Outcome.DONE, "exit code 0");
        fixture.put(40, memory("n1", 40, 50));
        high(50, 320);
        assertThat(begun()).containsExactly(1);
        high(330, 340);
        assertThat(begun()).containsExactly(1, 1);
    }

    @Test
    void pauseGoesOnAfterATakeoverThoughItsAlertHasEnded() {
        high(0, 30);
        ended(31, 1, Outcome.DONE, "exit code 0");
        fixture.put(40, memory("n1", 40, 50));
        fixture.restart(45);
        high(50, 320);
        assertThat(begun()).containsExactly(1);
        high(330, 340);
        assertThat(begun()).containsExactly(1, 1);
    }

    @Test
    void actionWithoutAnOutcomeMayHaveBegunAMinuteLate() {
        for (long second = 0; second <= 150; second += 10) {
            fixture.put(second, memory("n1", second, 90), memory("n2", second, 90));
        }
        assertThat(fixture.recoveries).hasSize(1);
        fixture.put(160, memory("n1", 160, 90), memory("n2", 160, 90));
        assertThat(fixture.recoveries).hasSize(2);
    }

    @Test
    void alertResolvedByHandKeepsItsAttempts() {
        high(0, 30);
        ended(35, 1, Outcome.DONE, "");
        fixture.advance(100);
        String id = alert().id();
        assertThat(fixture.resolve(101, id).reason()).isNull();
        assertThat(fixture.life(id).tracking().recovery().attempts()).hasSize(1);
    }

    @Test
    void actionWaitsWhileTheClusterWouldLoseItsQuorum() {
        useTopology(new Topology("main", List.of("n1", "n2", "n3"), 2));
        fixture.configure(0, action(false));
        for (double second = 0; second <= 60; second += 10) {
            fixture.put(second, health(second, QuorumStatus.AVAILABLE, "n2"), inMain(second));
        }
        assertThat(begun()).isEmpty();
        assertThat(told()).anyMatch(one -> one.endsWith("waits, as the cluster would have no quorum without n1"));
        fixture.put(70, health(70, QuorumStatus.LOST, "n1", "n2"), inMain(70));
        assertThat(begun()).isEmpty();
        fixture.put(80, health(80, QuorumStatus.AVAILABLE), inMain(80));
        fixture.advance(90);
        assertThat(begun()).containsExactly(1);
    }

    private static Telemetry inMain(double second) {
        return new ResourceUsage(
                Head.of("main", "n1", MonitorFixture.at(second), MonitorFixture.TTL),
                ResourceType.MEMORY,
                90,
                null,
                null);
    }

    private static ClusterHealth health(double second, QuorumStatus quorum, String... down) {
        return new ClusterHealth(
                Head.of("main", null, MonitorFixture.at(second), MonitorFixture.TTL),
                HealthStatus.DEGRADED,
                3 - down.length,
                3,
                List.of(),
                List.of(down),
                quorum,
                Origin.RECEIVED);
    }
}
