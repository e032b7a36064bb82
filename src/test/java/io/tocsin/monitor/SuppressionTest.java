package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.disk;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.monitor.port.Command;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.NotificationState;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a silence does to the alerts that it matches, from its beginning to its end. */
class SuppressionTest extends SharedRulesFixture {
    private static final Map<String, String> FILES = Map.of(
            "threshold/memory.drl",
            MonitorFixture.HEADER + """
            rule "memory is above 85 percent"
            when $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then insertLogical(Finding.of("memory_usage", $u).warning("memory high")); end
            rule "memory is above 95 percent"
            when $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 95)
            then insertLogical(Finding.of("memory_usage", $u).critical("memory full")); end
            rule "disk is above 85 percent"
            when $u : ResourceUsage(resourceType == ResourceType.DISK, usagePercent > 85)
            then insertLogical(Finding.of("disk_usage", $u).warning("disk high").quietFor("1m")); end
            """,
            "escalation/levels.drl",
            MonitorFixture.HEADER + """
            rule "not acknowledged for 5 minutes"
            when $a : Alert(state == AlertState.FIRING, level == 0)
            then insertLogical(new Escalation($a.id(), 1, minutes(5), List.of("pagerduty"), "No acknowledgment after 5 minutes")); end
            """,
            "routing/log.drl",
            MonitorFixture.HEADER + RuleTexts.LOG_RECEIVES_ALL);

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(FILES);
    }

    private static Silence silence(double from, double to, String... matchers) {
        return ModelFixtures.silence(
                "6f1c5c0e-0000-4000-8000-000000000001",
                List.of(matchers).stream().map(LabelMatcher::parse).toList(),
                MonitorFixture.at(from),
                MonitorFixture.at(to),
                "ann",
                "new disks",
                MonitorFixture.at(from));
    }

    private void silence(double second, Silence... silences) {
        fixture.silence(second, SilenceIndex.of(List.of(silences)));
    }

    private void put(double second, double percent) {
        fixture.put(second, memory("n1", (long) second, percent));
    }

    /** What receivers were sent so far, such as {@code log FIRED}. */
    private List<String> sent() {
        return notifications(NotificationState.PENDING);
    }

    private List<String> notifications(NotificationState state) {
        return fixture.notifications.stream()
                .filter(one -> one.state() == state)
                .map(one -> one.receiver() + " " + one.change())
                .toList();
    }

    private Alert alert() {
        return fixture.alert("memory_usage");
    }

    @Test
    void silencedAlertIsNotifiedWhenTheSilenceEnds() {
        silence(0, silence(0, 600, "node=n1"));
        put(10, 90);
        assertThat(alert().state()).isEqualTo(AlertState.FIRING);
        assertThat(alert().suppression().text()).isEqualTo("silenced by ann until 2026-01-01T00:10:00Z: new disks");
        assertThat(sent()).isEmpty();
        assertThat(fixture.notifications)
                .singleElement()
                .satisfies(one -> assertThat(one.stateDetail()).startsWith("suppressed: silenced by ann"));
        fixture.advance(599);
        assertThat(alert().level()).isZero();
        assertThat(alert().nextEscalationAt()).isNull();
        fixture.advance(600);
        assertThat(alert().suppression()).isNull();
        assertThat(sent()).containsExactly("log FIRED");
        assertThat(fixture.notifications.get(1).first()).isTrue();
        assertThat(fixture.notifications.get(1).detail()).isEqualTo("silence by ann is over; the alert still stands");
        assertThat(alert().nextEscalationAt()).isEqualTo(MonitorFixture.at(900));
        fixture.advance(900);
        assertThat(alert().level()).isOne();
    }

    @Test
    void alertThatEndsDuringTheSilenceIsNotNotified() {
        silence(0, silence(0, 600, "node=n1"));
        put(10, 90);
        put(20, 50);
        fixture.advance(700);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(sent()).isEmpty();
    }

    @Test
    void alertThatIsBackToNormalWhenTheSilenceEndsIsNotNotified() {
        silence(0, silence(0, 600, "node=n1"));
        fixture.put(10, disk("n1", 10, 90));
        fixture.put(580, disk("n1", 580, 50));
        fixture.advance(600);
        assertThat(fixture.isOpen("disk_usage")).isTrue();
        fixture.advance(700);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(sent()).isEmpty();
    }

    @Test
    void findingThatReturnsAfterTheSilenceIsNotified() {
        silence(0, silence(0, 600, "node=n1"));
        fixture.put(10, disk("n1", 10, 90));
        fixture.put(580, disk("n1", 580, 50));
        silence(590);
        assertThat(sent()).isEmpty();
        fixture.put(620, disk("n1", 620, 90));
        assertThat(sent()).containsExactly("log FIRED");
        assertThat(fixture.alert("disk_usage").suppression()).isNull();
    }

    @Test
    void receiverThatWasNotifiedOfTheStartIsNotifiedOfTheEnd() {
        put(0, 90);
        silence(10, silence(10, 600, "node=n1"));
        put(20, 50);
        // the log of this fixture keeps incidents, so the silence acknowledges there
        assertThat(sent()).containsExactly("log FIRED", "log ACKNOWLEDGED", "log RESOLVED");
    }

    @Test
    void acknowledgementIsNotifiedDuringTheSilence() {
        put(0, 90);
        silence(10, silence(10, 600, "node=n1"));
        fixture.acknowledge(20, alert().id(), null);
        fixture.advance(700);
        assertThat(sent()).containsExactly("log FIRED", "log ACKNOWLEDGED", "log ACKNOWLEDGED");
        assertThat(alert().state()).isEqualTo(AlertState.ACKNOWLEDGED);
        assertThat(alert().suppression()).isNull();
    }

    @Test
    void escalationStandsStillAndStartsAgainAtLevelZero() {
        put(0, 90);
        fixture.advance(310);
        assertThat(alert().level()).isOne();
        silence(320, silence(320, 3600, "alertname=memory_usage"));
        assertThat(sent()).containsExactly("log FIRED", "log ESCALATED", "pagerduty ESCALATED", "log ACKNOWLEDGED");
        fixture.advance(3600);
        assertThat(alert().level()).isZero();
        assertThat(sent()).hasSize(5).endsWith("log FIRED");
        fixture.advance(3900);
        assertThat(alert().level()).isOne();
    }

    @Test
    void expiredSilenceNotifiesAtOnce() {
        silence(0, silence(0, 600, "node=n1"));
        put(10, 90);
        silence(20);
        assertThat(sent()).containsExactly("log FIRED");
    }

    @Test
    void silenceSuppressesAlertsThatAreOpenAtItsStart() {
        put(0, 90);
        silence(10, silence(100, 200, "node=n1"));
        fixture.advance(99);
        assertThat(alert().suppression()).isNull();
        fixture.advance(100);
        assertThat(alert().suppression()).isNotNull();
        fixture.advance(200);
        assertThat(alert().suppression()).isNull();
    }

    @Test
    void alertThatNoLongerMatchesTheSilenceIsNotified() {
        silence(0, silence(0, 600, "severity=warning"));
        put(10, 90);
        assertThat(sent()).isEmpty();
        put(20, 99);
        assertThat(sent()).containsExactly("log FIRED");
        assertThat(fixture.notifications.get(1).detail()).isEqualTo("silence by ann no longer matches the alert");
        assertThat(alert().nextEscalationAt()).isEqualTo(MonitorFixture.at(320));
    }

    @Test
    void twoSilencesCountAsOneUntilTheLastEnds() {
        Silence longer = silence(0, 900, "cluster=default");
        silence(0, silence(0, 600, "node=n1"), longer);
        put(10, 90);
        fixture.advance(700);
        assertThat(alert().suppression().until()).isEqualTo(MonitorFixture.at(900));
        assertThat(sent()).isEmpty();
        fixture.advance(900);
        assertThat(sent()).containsExactly("log FIRED");
    }

    @Test
    void restartContinuesTheSilence() {
        silence(0, silence(0, 600, "node=n1"));
        put(10, 90);
        fixture.restart(400);
        assertThat(alert().suppression().since()).isEqualTo(MonitorFixture.at(10));
        assertThat(alert().level()).isZero();
        assertThat(sent()).isEmpty();
        fixture.restart(650);
        assertThat(sent()).containsExactly("log FIRED");
    }

    /** Each day from 01:00 to 02:00. */
    private void maintain() {
        fixture.silence(0, SilenceIndex.of(List.of(), List.of(window("backup", "01:00", "02:00"))));
    }

    private static MaintenanceSettings window(String name, String from, String to) {
        return new MaintenanceSettings(
                name,
                EnumSet.allOf(DayOfWeek.class),
                LocalTime.parse(from),
                LocalTime.parse(to),
                ZoneOffset.UTC,
                List.of(LabelMatcher.equal("node", "n1")),
                "",
                null);
    }

    /** What is to be sent, each with the second at which it is due. */
    private List<String> due() {
        return fixture.notifications.stream()
                .filter(one -> one.state() == NotificationState.PENDING)
                .map(one -> one.change() + " " + one.alert().alertType() + " "
                        + Duration.between(MonitorFixture.START, one.nextAttemptAt())
                                .toSeconds())
                .toList();
    }

    private void fireAndEndInMaintenance() {
        fixture.keepIncidents(0);
        maintain();
        put(3700, 90);
        put(3800, 50);
    }

    @Test
    void clusterIsNotEmptyBeforeItsReportIsPlanned() {
        fireAndEndInMaintenance();
        fixture.advance(3900);
        fixture.monitor().execute(new Command.Forget(null, "n1", "ann", "removed"), MonitorFixture.at(3900));
        assertThat(fixture.monitor().isEmpty()).isFalse();
        fixture.advance(7200);
        assertThat(due()).containsExactly("RESOLVED memory_usage 7205");
        assertThat(fixture.monitor().isEmpty()).isTrue();
    }

    @Test
    void reportWaitsForTheLastOfWindowsAndSilencesThatFollowOneAnother() {
        fireAndEndInMaintenance();
        List<MaintenanceSettings> windows =
                List.of(window("backup", "01:00", "02:00"), window("disks", "01:30", "03:00"));
        fixture.silence(3900, SilenceIndex.of(List.of(), windows));
        fixture.restart(8000);
        fixture.silence(10_000, SilenceIndex.of(List.of(silence(10_000, 20_000, "node=n1")), windows));
        fixture.jumpClock(12_000, 13_000, 1000);
        assertThat(due()).isEmpty();
        fixture.silence(15_000, SilenceIndex.of(List.of(), windows));
        fixture.restart(15_001);
        fixture.advance(30_000);
        assertThat(due()).containsExactly("RESOLVED memory_usage 15005");
    }

    @ParameterizedTest
    @CsvSource({"7190, 7205", "7203, 7208", "7300, 7305"})
    void restartAtTheEndOfAMaintenanceLeavesOneReport(int start, int due) {
        fireAndEndInMaintenance();
        fixture.put(7000, disk("n1", 7000, 90));
        fixture.restart(start);
        fixture.advance(Math.max(start, 7200));
        assertThat(due()).containsExactlyInAnyOrder("RESOLVED memory_usage " + due, "FIRED disk_usage " + due);
    }

    @ParameterizedTest
    @ValueSource(ints = {7100, 7300})
    void alertThatWasResolvedByHandDuringAMaintenanceIsReportedOnce(int normalAgain) {
        fixture.keepIncidents(0);
        maintain();
        put(3700, 90);
        fixture.advance(7000);
        fixture.resolve(7000, alert().id());
        fixture.advance(Math.min(normalAgain, 7200));
        put(normalAgain, 50);
        fixture.advance(Math.max(normalAgain, 7200));
        fixture.restart(7400);
        assertThat(due()).containsExactly("RESOLVED memory_usage 7205");
        assertThat(fixture.stored().muted()).isEmpty();
    }

    @Test
    void messageTellsOfAnAlertThatWasBackToNormalWhenTheMaintenanceEnded() {
        fixture.keepIncidents(0);
        maintain();
        fixture.put(3700, disk("n1", 3700, 90));
        fixture.put(7190, disk("n1", 7190, 50));
        fixture.advance(7200);
        assertThat(sent()).isEmpty();
        fixture.advance(7250);
        assertThat(fixture.notifications)
                .filteredOn(one -> one.state() == NotificationState.PENDING)
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.detail()).isEqualTo("during maintenance backup: back to normal for 1m");
                    assertThat(one.nextAttemptAt()).isEqualTo(MonitorFixture.at(7255));
                });
    }

    @Test
    void maintenanceWindowSuppressesEachTime() {
        maintain();
        put(3700, 90);
        assertThat(alert().suppression().text()).isEqualTo("in maintenance backup until 2026-01-01T02:00:00Z");
        put(7190, 50);
        put(90100, 90);
        assertThat(alert().suppression()).isNotNull();
        assertThat(sent()).isEmpty();
        fixture.advance(93600);
        assertThat(sent()).containsExactly("log FIRED");
    }
}
