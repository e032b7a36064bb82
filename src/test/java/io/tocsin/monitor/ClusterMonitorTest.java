package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The life of one alert from its first reading to its resolution, with its notifications. */
class ClusterMonitorTest extends SharedRulesFixture {
    private static final Map<String, String> FILES = Map.of(
            "threshold/memory.drl",
            MonitorFixture.HEADER + """
            rule "memory is above 85 percent"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then
                insertLogical(Finding.of("memory_usage", $u).warning("memory at " + fig($u.usagePercent()) + " %").value($u.usagePercent()).max(85).holdFor("30s"));
            end
            rule "memory is above 95 percent"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 95)
            then
                insertLogical(Finding.of("memory_usage", $u).critical("memory at " + fig($u.usagePercent()) + " %").value($u.usagePercent()).max(95).holdFor("30s"));
            end
            rule "memory alert stays until 80 percent"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 80, $n : node)
                Alert(alertType == "memory_usage", node == $n, state != AlertState.PENDING)
            then
                insertLogical(Finding.of("memory_usage", $u).warning("memory still at " + fig($u.usagePercent()) + " %").value($u.usagePercent()).max(80));
            end
            """,
            "escalation/levels.drl",
            MonitorFixture.HEADER + """
            rule "not acknowledged for 5 minutes"
            when
                $a : Alert(state == AlertState.FIRING, level == 0)
            then
                insertLogical(new Escalation($a.id(), 1, minutes(5), List.of("oncall"), "No acknowledgment after 5 minutes"));
            end
            rule "still not acknowledged"
            when
                $a : Alert(state == AlertState.FIRING, level > 0)
            then
                insertLogical(new Escalation($a.id(), $a.level() + 1, minutes(15), List.of("oncall"), "Still no acknowledgment"));
            end
            """,
            "routing/log.drl",
            MonitorFixture.HEADER + RuleTexts.LOG_RECEIVES_ALL);

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(FILES);
    }

    private void put(int second, double percent) {
        fixture.put(second, memory("n1", second, percent));
    }

    /** The notifications so far, such as {@code FIRED WARNING 0} with the escalation level. */
    private List<String> notifications() {
        return fixture.notifications.stream()
                .map(one -> one.change() + " " + one.alert().severity() + " "
                        + one.alert().level())
                .toList();
    }

    @Test
    void holdsThenFiresThenResolvesOnAFreshReading() {
        put(0, 89.5);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.PENDING);
        fixture.advance(29);
        assertThat(notifications()).isEmpty();
        fixture.advance(30);
        assertThat(notifications()).containsExactly("FIRED WARNING 0");
        put(40, 82);
        assertThat(notifications()).hasSize(1);
        put(50, 80);
        assertThat(notifications()).containsExactly("FIRED WARNING 0", "RESOLVED WARNING 0");
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void lapsedPendingAlertFreesItsId() {
        put(0, 89.5);
        String id = fixture.alert("memory_usage").id();
        put(10, 50);
        assertThat(fixture.alerts()).isEmpty();
        put(20, 90);
        assertThat(fixture.alert("memory_usage").id()).isEqualTo(id);
        assertThat(notifications()).isEmpty();
    }

    @Test
    void nextAlertOfAKeyHasAnotherId() {
        put(0, 89.5);
        fixture.advance(30);
        String id = fixture.alert("memory_usage").id();
        put(40, 50);
        put(50, 90);
        assertThat(fixture.alert("memory_usage").id()).isNotEqualTo(id).endsWith("-2");
    }

    @Test
    void noIdIsUsedTwiceAfterTheCountersOfEndedAlertsAreForgotten() {
        Set<String> ids = new HashSet<>();
        for (int day = 0; day < 4; day++) {
            int second = day * 86_400;
            put(second, 97);
            fixture.advance(second + 30);
            assertThat(ids.add(fixture.alert("memory_usage").id())).isTrue();
            put(second + 40, 50);
            if (day % 2 == 0) {
                fixture.restart(second + 50);
            }
            fixture.advance(second + 86_400 - 1);
            fixture.advance(second + 86_400);
            assertThat(fixture.stored().lives()).isEmpty();
        }
    }

    @Test
    void alertThatWasNotStoredFiresAgainUnderTheSameId() {
        put(0, 97);
        fixture.advance(30);
        put(40, 50);
        fixture.advance(86_400);
        fixture.put(86_400, memory("n2", 86_400, 97));
        fixture.advance(86_430);
        fixture.put(86_440, memory("n2", 86_440, 50));
        fixture.stopStoring();
        fixture.put(86_450, memory("n1", 86_450, 97), memory("n2", 86_450, 97));
        fixture.advance(86_480);
        Set<String> ids = ids();

        fixture.restart(86_490);
        fixture.put(86_500, memory("n1", 86_500, 97), memory("n2", 86_500, 97));
        fixture.advance(86_530);

        assertThat(ids()).hasSize(2).isEqualTo(ids);
    }

    private Set<String> ids() {
        return fixture.alerts().stream().map(Alert::id).collect(Collectors.toSet());
    }

    @Test
    void missingReadingsDoNotResolveAndEscalationContinues() {
        put(0, 89.5);
        fixture.advance(30);
        fixture.advance(29 + 300);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        assertThat(notifications()).hasSize(1);
        fixture.advance(30 + 300);
        assertThat(notifications()).containsExactly("FIRED WARNING 0", "ESCALATED WARNING 1");
        put(400, 60);
        assertThat(notifications()).endsWith("RESOLVED WARNING 1");
    }

    @Test
    void acknowledgementSuspendsEscalationUntilItExpires() {
        put(0, 89.5);
        fixture.advance(30);
        CommandResult result =
                fixture.acknowledge(60, fixture.alert("memory_usage").id(), "10m");
        assertThat(result.alert().state()).isEqualTo(AlertState.ACKNOWLEDGED);
        fixture.advance(600);
        assertThat(notifications()).containsExactly("FIRED WARNING 0", "ACKNOWLEDGED WARNING 0");
        fixture.advance(660);
        fixture.advance(960);
        assertThat(notifications())
                .containsExactly(
                        "FIRED WARNING 0", "ACKNOWLEDGED WARNING 0", "ACK_EXPIRED WARNING 0", "ESCALATED WARNING 1");
    }

    @Test
    void severityFollowsFindingsWhoseHoldIsOver() {
        put(0, 89.5);
        put(20, 97);
        fixture.advance(30);
        assertThat(notifications()).containsExactly("FIRED WARNING 0");
        fixture.advance(50);
        assertThat(notifications()).endsWith("RAISED CRITICAL 0");
        put(60, 90);
        assertThat(notifications()).endsWith("FELL WARNING 0");
    }

    @Test
    void resolvingByHandIsRefusedWhileAFreshReadingSupportsIt() {
        put(0, 89.5);
        fixture.advance(30);
        String id = fixture.alert("memory_usage").id();
        assertThat(fixture.resolve(31, id).reason()).contains("memory at 89.5 %");
        fixture.advance(200);
        assertThat(fixture.resolve(200, id).alert().state()).isEqualTo(AlertState.RESOLVED);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.monitor().session().size()).isZero();
    }

    @Test
    void restartsLoseAndRepeatNoNotification() {
        put(0, 89.5);
        fixture.restart(10);
        fixture.advance(30);
        assertThat(notifications()).containsExactly("FIRED WARNING 0");
        fixture.restart(31);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        fixture.restart(40);
        fixture.advance(330);
        assertThat(notifications()).containsExactly("FIRED WARNING 0", "ESCALATED WARNING 1");
        fixture.restart(331);
        put(340, 50);
        assertThat(notifications()).containsExactly("FIRED WARNING 0", "ESCALATED WARNING 1", "RESOLVED WARNING 1");
    }

    @Test
    void failedRestoreHoldsNoSeries() {
        put(0, 89.5);
        ClusterSnapshot stored = fixture.stored();
        ClusterSnapshot damaged = new ClusterSnapshot(
                stored.epoch(),
                stored.open(),
                stored.lives(),
                stored.sources(),
                List.of(new ClusterSnapshot.Fired(fixture.alert("memory_usage").key(), "n1", null, null, null)),
                List.of(),
                List.of(),
                0,
                List.of());
        MonitorSettings oneSeries = new MonitorSettings(
                EvaluateFixtures.sessionSettings(
                        "default", null, MonitorFixture.TTL, Duration.ofHours(24), new SeriesLimit(1)),
                Set.of("log"));
        assertThatThrownBy(() -> new ClusterMonitor(rules, oneSeries, damaged, MonitorFixture.at(10)))
                .isInstanceOf(NullPointerException.class);
        Predicate<StoredAlert> overflow = life -> {
            throw new StackOverflowError();
        };
        assertThatThrownBy(() -> new ClusterMonitor(rules, oneSeries, stored, overflow, MonitorFixture.at(10)))
                .isInstanceOf(StackOverflowError.class);
        try (ClusterMonitor monitor = new ClusterMonitor(rules, oneSeries, stored, MonitorFixture.at(10))) {
            assertThat(monitor.session().size()).isEqualTo(1);
        }
    }

    @Test
    void overdueEscalationsCollapseToTheHighestAfterARestart() {
        put(0, 89.5);
        fixture.advance(30);
        fixture.restart(30 + 300 + 900 * 2 + 10);
        assertThat(notifications()).containsExactly("FIRED WARNING 0", "ESCALATED WARNING 3");
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(3);
    }

    @Test
    void changedRulesResolveOnlyAlertsThatTheyNoLongerFind() throws Exception {
        put(0, 89);
        fixture.advance(30);
        Map<String, String> edited = new TreeMap<>(FILES);
        edited.replaceAll((file, text) -> text.replace("usagePercent > 85", "usagePercent > 88"));
        try (RuleSet above88 = RuleSet.of(edited)) {
            fixture.restart(40, above88);
            assertThat(fixture.alerts()).as("still above the limit").hasSize(1);
            edited.replaceAll((file, text) -> text.replace("usagePercent > 88", "usagePercent > 92")
                    .replace("usagePercent > 80, ", "usagePercent > 90, "));
            try (RuleSet above92 = RuleSet.of(edited)) {
                fixture.restart(50, above92);
                assertThat(fixture.alerts()).isEmpty();
                assertThat(notifications()).endsWith("RESOLVED WARNING 0");
                fixture.close();
            }
        }
        open();
    }

    @Test
    void stepIsEmptyWithoutChanges() {
        put(0, 89.5);
        fixture.advance(30);
        assertThat(fixture.monitor().drain().isEmpty()).isTrue();
        assertThat(fixture.monitor().counters().transitions(ChangeKind.FIRED)).isEqualTo(1);
    }
}
