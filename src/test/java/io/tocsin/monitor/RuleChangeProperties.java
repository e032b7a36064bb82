package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.RandomHistory.Pause;
import io.tocsin.monitor.RandomHistory.Reports;
import io.tocsin.monitor.RandomHistory.Series;
import io.tocsin.monitor.registry.Step;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.TransitionCause;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

/** Random histories with reloads at random moments. */
@Tag(Slow.TAG)
class RuleChangeProperties {
    private static final int TRIES = 80;
    private static RuleSet shipped;
    private static RuleSet again;
    private static RuleSet odd;

    @BeforeContainer
    static void compile() throws Exception {
        shipped = RuleSet.load(Path.of("rules"));
        again = RuleSet.load(Path.of("rules"));
        odd = RuleSet.of(RandomHistoryProperties.ODD);
    }

    @AfterContainer
    static void discard() {
        List.of(shipped, again, odd).forEach(RuleSet::close);
    }

    @Provide
    Arbitrary<RandomHistory> histories() {
        return RandomHistory.any(40);
    }

    @Provide
    Arbitrary<Set<Integer>> moments() {
        return Arbitraries.integers().between(0, 40).set().ofMinSize(1).ofMaxSize(6);
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void reloadOfTheSameRulesChangesNothing(
            @ForAll("histories") RandomHistory history, @ForAll("moments") Set<Integer> reloads) {
        try (MonitorFixture alone = new MonitorFixture(shipped);
                MonitorFixture reloaded = new MonitorFixture(shipped)) {
            history.repeatLastReadings(alone, history.play(alone));
            double end = history.play(
                    reloaded,
                    (i, second) -> {
                        if (reloads.contains(i)) {
                            reloaded.reload(second, i % 2 == 0 ? again : shipped);
                            MonitorInvariants.checkState(reloaded);
                        }
                    },
                    (i, second) -> {});
            history.repeatLastReadings(reloaded, end);
            assertThat(log(reloaded)).isEqualTo(log(alone));
            assertThat(reloaded.notifications).isEqualTo(alone.notifications);
        }
    }

    @Example
    void alertsThatEndAtOneInstantDoSoInTheSameOrderAfterAReload() {
        RandomHistory silence = new RandomHistory(List.of(
                new Reports(0, Series.TWO_A, 0),
                new Reports(4, Series.ONE_A, 0),
                new Reports(12, Series.MEMORY_A, 0),
                new Reports(60, Series.MEMORY_A, 0),
                new Reports(45, Series.MEMORY_A, 0),
                new Pause(90_000)));
        reloadOfTheSameRulesChangesNothing(silence, Set.of(5));
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void invariantsHoldAcrossReloads(
            @ForAll("histories") RandomHistory history,
            @ForAll("moments") Set<Integer> reloads,
            @ForAll("moments") Set<Integer> restarts) {
        try (MonitorFixture fixture = new MonitorFixture(shipped)) {
            boolean[] other = new boolean[1];
            history.play(
                    fixture,
                    (i, second) -> {
                        if (restarts.contains(i)) {
                            fixture.restart(second);
                        }
                        if (reloads.contains(i)) {
                            other[0] = !other[0];
                            fixture.reload(second, other[0] ? odd : shipped);
                        }
                        MonitorInvariants.checkState(fixture);
                    },
                    (i, second) -> MonitorInvariants.checkState(fixture));
            MonitorInvariants.checkHistory(fixture);
            assertThat(fixture.monitor().counters().faults()).isEmpty();
        }
    }

    /** Every transition at the instant of a reload has the reload as its cause. */
    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void transitionsOfAReloadHaveItAsTheirCause(
            @ForAll("histories") RandomHistory history, @ForAll("moments") Set<Integer> reloads) {
        try (MonitorFixture fixture = new MonitorFixture(shipped)) {
            boolean[] other = new boolean[1];
            history.play(
                    fixture,
                    (i, second) -> {
                        if (reloads.contains(i)) {
                            fixture.advance(second);
                            int before = fixture.changes.size();
                            Set<String> flapped = fixture.alerts().stream()
                                    .map(Alert::id)
                                    .filter(id -> fixture.life(id)
                                            .tracking()
                                            .history()
                                            .flapsAndIsClear())
                                    .collect(Collectors.toSet());
                            other[0] = !other[0];
                            fixture.reload(second, other[0] ? odd : shipped);
                            List<Step.Changed> changes = fixture.changes.subList(before, fixture.changes.size());
                            assertThat(changes)
                                    // only flapping kept them open: they are back to normal, whatever the rules say
                                    .filteredOn(change -> !flapped.contains(
                                            change.transition().alertId()))
                                    .filteredOn(change -> !expiredAfterItsFall(change, changes))
                                    .allMatch(change -> change.transition().cause() == TransitionCause.RULES
                                            || change.transition().kind() == ChangeKind.ESCALATED)
                                    .filteredOn(change -> change.transition().kind() == ChangeKind.RESOLVED)
                                    .allMatch(change ->
                                            change.transition().detail().equals("policy changed"));
                        }
                    },
                    (i, second) -> {});
        }
    }

    /**
     * A silent node keeps an alert open past {@code stale_after} only while it is critical. If a reload lowers such an alert to a
     * warning, the fall has the reload as its cause, and the end that follows has the lack of news.
     */
    private static boolean expiredAfterItsFall(Step.Changed change, List<Step.Changed> ofTheReload) {
        return change.transition().cause() == TransitionCause.EXPIRY
                && change.transition().kind() == ChangeKind.RESOLVED
                && ofTheReload.stream()
                        .anyMatch(fall -> fall.transition().kind() == ChangeKind.FELL
                                && fall.alert().stale()
                                && fall.alert().id().equals(change.alert().id()));
    }

    @Property(tries = TRIES, edgeCases = EdgeCasesMode.NONE)
    void reloadEqualsARestartOnceEverySourceHasReported(
            @ForAll("histories") RandomHistory history, @ForAll("moments") Set<Integer> changes) {
        int at = changes.iterator().next() % history.acts().size();
        try (MonitorFixture reloaded = new MonitorFixture(shipped);
                MonitorFixture restarted = new MonitorFixture(shipped)) {
            history.repeatLastReadings(
                    reloaded,
                    history.play(reloaded, (i, second) -> change(i == at, reloaded, second, false), (i, second) -> {}));
            history.repeatLastReadings(
                    restarted,
                    history.play(
                            restarted, (i, second) -> change(i == at, restarted, second, true), (i, second) -> {}));
            assertThat(firing(reloaded)).isEqualTo(firing(restarted));
        }
    }

    private static void change(boolean now, MonitorFixture fixture, double second, boolean restart) {
        if (now && restart) {
            fixture.restart(second, odd);
        } else if (now) {
            fixture.reload(second, odd);
        }
    }

    private static Set<String> firing(MonitorFixture fixture) {
        return fixture.alerts().stream()
                .filter(alert -> alert.state() != AlertState.PENDING)
                .map(alert -> alert.key() + " " + alert.severity())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> log(MonitorFixture fixture) {
        return fixture.changes.stream()
                .map(change -> change.transition() + " " + change.alert().severity() + " "
                        + change.alert().level())
                .toList();
    }
}
