package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.run.demo.DemoStory;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Topology;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The demo under the shipped rules, one step a second. */
@Slow
class DemoRulesTest {
    private static final Map<String, Topology> DECLARED = Map.of("demo", new Topology("demo", DemoStory.nodes(), 3));
    private static final Duration SECOND = Duration.ofSeconds(1);

    private static RuleSet rules;

    private record Change(Duration at, ChangeKind kind, Alert alert) {}

    @BeforeAll
    static void compile() throws Exception {
        rules = RuleSet.load(Path.of("rules"));
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    @Test
    void everythingFiresAndResolvesWithinTwoMinutes() {
        List<Change> changes = run(7, SECOND, Map.of(), Duration.ofMinutes(3));
        assertThat(of(changes, ChangeKind.FIRED))
                .containsExactlyInAnyOrder(
                        "warning memory_usage store-3",
                        "warning metric_alert store-1/append_p95_ms",
                        "critical component_unhealthy store-3/store/orders",
                        "critical component_unhealthy store-5/store/orders",
                        "critical node_failure store-3",
                        "critical node_failure store-5",
                        "warning health_check_timeout store-3/store-http",
                        "warning health_check_timeout store-3/store-tcp");
        assertThat(of(changes, ChangeKind.RAISED)).containsExactly("critical memory_usage store-3");
        assertThat(of(changes, ChangeKind.ACKNOWLEDGED)).containsExactly("critical node_failure store-3");
        assertThat(of(changes, ChangeKind.RESOLVED)).hasSize(8);
        assertThat(changes)
                .filteredOn(one -> one.kind() == ChangeKind.RESOLVED)
                .allMatch(one -> one.at().toSeconds() < DemoStory.STEPS);
    }

    @Test
    void nodesThatFailTogetherAreOneIncident() {
        List<Notification> sent = new ArrayList<>();
        run(7, SECOND, Map.of(), Duration.ofMinutes(3), sent);
        assertThat(sent.stream()
                        .filter(one -> one.receiver().equals("pagerduty"))
                        .map(one -> one.alert().incidentId())
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet()))
                .hasSize(1);
        assertThat(sent)
                .filteredOn(one -> one.receiver().equals("slack"))
                .extracting(one -> one.change() + " " + one.alert().alertType() + " "
                        + one.alert().node())
                .containsExactly(
                        "FIRED metric_alert store-1",
                        "FIRED node_failure store-3",
                        "FIRED node_failure store-5",
                        "ACKNOWLEDGED node_failure store-3",
                        "RESOLVED metric_alert store-1",
                        "RESOLVED node_failure store-5",
                        "RESOLVED node_failure store-3");
        assertThat(sent.stream()
                        .filter(one -> one.receiver().equals("slack"))
                        .map(Notification::nextAttemptAt)
                        .distinct())
                .as("messages")
                .hasSize(6);
    }

    /** With a declared topology: quorum is nearly lost, but not lost. */
    @Test
    void quorumIsNeverLost() {
        List<Change> changes = run(7, SECOND, DECLARED, Duration.ofMinutes(1));
        assertThat(of(changes, ChangeKind.PENDING)).noneMatch(one -> one.contains("quorum_lost"));
        assertThat(of(changes, ChangeKind.RESOLVED)).hasSize(8);
    }

    @Test
    void latencyRulesFireAtASlowerPace() {
        List<Change> changes = run(7, SECOND.multipliedBy(3), Map.of(), Duration.ofMinutes(3));
        assertThat(of(changes, ChangeKind.FIRED)).anyMatch(one -> one.startsWith("warning latency store-1"));
        assertThat(of(changes, ChangeKind.RESOLVED)).hasSameSizeAs(of(changes, ChangeKind.FIRED));
    }

    /** Nodes that stop reporting after the demo do not fall silent, until they are forgotten. */
    @Test
    void endOfTheDemoRaisesNothing() {
        assertThat(of(run(7, SECOND, Map.of(), Duration.ofHours(50)), ChangeKind.FIRED))
                .hasSize(8);
    }

    @Test
    void everySeedRaisesTheSameAlerts() {
        for (int seed = 8; seed < 12; seed++) {
            assertThat(Set.copyOf(of(run(seed, SECOND, Map.of(), SECOND), ChangeKind.FIRED)))
                    .isEqualTo(Set.copyOf(of(run(7, SECOND, Map.of(), SECOND), ChangeKind.FIRED)));
        }
    }

    private static List<String> of(List<Change> changes, ChangeKind kind) {
        return changes.stream()
                .filter(one -> one.kind() == kind)
                .map(Change::alert)
                .map(one -> one.severity().wire() + " " + one.alertType() + " " + one.subject())
                .toList();
    }

    private static List<Change> run(long seed, Duration pace, Map<String, Topology> clusters, Duration afterwards) {
        return run(seed, pace, clusters, afterwards, new ArrayList<>());
    }

    private static List<Change> run(
            long seed, Duration pace, Map<String, Topology> clusters, Duration afterwards, List<Notification> sent) {
        DemoStory demo = new DemoStory("demo", seed);
        List<Change> changes = new ArrayList<>();
        try (ScenarioSimulator simulator = new ScenarioSimulator(
                rules,
                Scenario.Start.DEFAULT,
                new Recipients(Set.of("log", "slack", "pagerduty")),
                Set.of("pagerduty"),
                clusters,
                List.of(),
                Set.of(),
                (monitor, step) -> {
                    step.changes()
                            .forEach(one -> changes.add(new Change(
                                    Duration.between(
                                            ScenarioSimulator.BEGIN,
                                            one.transition().at()),
                                    one.transition().kind(),
                                    one.alert())));
                    step.transaction().notifications().stream()
                            .filter(one -> one.state() == NotificationState.PENDING)
                            .forEach(sent::add);
                })) {
            for (int i = 0; i <= DemoStory.STEPS; i++) {
                simulator.advance(pace.multipliedBy(i));
                simulator.send(new Scenario.Send(demo.messages(i).stream()
                        .map(one -> ScenarioMessage.of(new JsonObject(one.toString()), ScenarioSimulator.BEGIN))
                        .toList()));
                if (i == DemoStory.ACKNOWLEDGE) {
                    simulator.execute("demo", PortFixtures.acknowledge(failure(changes), "dana", "on it", null, null));
                }
            }
            simulator.advance(pace.multipliedBy(DemoStory.STEPS).plus(afterwards));
            assertThat(simulator.faults()).isEmpty();
        }
        return changes;
    }

    private static String failure(List<Change> changes) {
        return changes.stream()
                .filter(one -> one.kind() == ChangeKind.FIRED)
                .map(Change::alert)
                .filter(one ->
                        one.alertType().equals("node_failure") && one.subject().equals(DemoStory.DEGRADED))
                .findFirst()
                .orElseThrow()
                .id();
    }
}
