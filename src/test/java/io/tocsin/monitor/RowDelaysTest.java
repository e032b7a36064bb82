package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.port.Command;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.json.StoredAlertJson;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns {@code delay} and {@code heartbeat} of a table of routes. */
class RowDelaysTest extends SchedulesFixture {
    private static final String HEAD = "labels,severity,hours,receivers,delay,escalate,continue\n";
    private static final String PAGER = HEAD + "team=db,,,pager,10m,never,\n";

    @Test
    void delayedRowHearsOfTheFiringLaterAndCountsItsStepsFromThen() {
        start(HEAD + "team=db,,,chat,,ann after 10m,yes\nteam=db,,,pager,10m,boss after 5m,\n", "chat", "pager");
        put(0, "app", "n1", "db", CRITICAL);
        assertThat(sent(30))
                .containsExactly(
                        "0 chat FIRED app",
                        "10 ann-phone ESCALATED app",
                        "10 pager FIRED app",
                        "15 boss ESCALATED app");
        assertThat(fixture.transitions("app"))
                .extracting(Transition::detail)
                .containsOnlyOnce("the delay of 10m is over for pager");
    }

    @Test
    void ungroupedRowLeavesTheGroupsOfAnotherRowAloneDuringItsDelay() {
        start(
                "labels,receivers,delay,group_by,escalate,continue\nteam=db,chat,,,never,yes\nteam=db,chat,10m,none,never,\n",
                "chat");
        put(0, "app", "n1", "db", CRITICAL);
        put(0, "app", "n2", "db", CRITICAL);
        assertThat(to("chat"))
                .extracting(one -> one.nextAttemptAt().isAfter(one.createdAt()))
                .containsExactly(false, true);
    }

    @Test
    void alertThatEndsDuringTheDelayIsNotAnnouncedAndItsHistorySaysWhy() {
        start(PAGER, "pager");
        put(0, "app", "n1", "db", CRITICAL);
        put(9, "app", "n1", "db", 0);
        assertThat(to("pager")).singleElement().satisfies(one -> {
            assertThat(one.state()).isEqualTo(NotificationState.SKIPPED);
            assertThat(one.stateDetail()).contains("ended during the delay");
        });
        // too late to take over the delay that has run
        put(25, "app", "n1", "db", CRITICAL);
        put(40, "app", "n1", "db", 0);
        assertThat(sent(60)).containsExactly("35 pager FIRED app", "40 pager RESOLVED app");
    }

    @Test
    void alertThatIsInhibitedDuringTheDelayIsAnnouncedOnlyWhenThatEnds() {
        start(PAGER + ",,,nobody,,never,\n", "pager");
        put(0, "server", "n1", "db", CRITICAL);
        put(5, "move", "n2", "ops", CRITICAL);
        put(40, "move", "n2", "ops", 0);
        put(41, "server", "n1", "db", CRITICAL);
        assertThat(sent(60)).containsExactly("41 pager FIRED server");
    }

    @Test
    void suppressionThatEndsWithinTheDelayNeitherShortensNorRestartsIt() {
        start(PAGER + ",,,nobody,,never,\n", "pager");
        put(0, "server", "n1", "db", CRITICAL);
        put(2, "move", "n2", "ops", CRITICAL);
        put(4, "move", "n2", "ops", 0);
        assertThat(sent(60)).containsExactly("10 pager FIRED server");
    }

    @Test
    void rowKeepsItsTimeIfItsReceiverChangesAfterASuppression() {
        String table = PAGER + ",,,nobody,,never,\n";
        start(table, "pager", "phone");
        put(0, "server", "n1", "db", CRITICAL);
        put(2, "move", "n2", "ops", CRITICAL);
        put(4, "move", "n2", "ops", 0);
        put(5, "server", "n1", "db", CRITICAL);
        fixture.reload(at(7), with(table.replace("pager", "phone")));
        assertThat(sent(60)).containsExactly("10 phone FIRED server");
    }

    @Test
    void rowsKeepTheirTimesIfTheirReceiversChangeAfterARiseAndAnAcknowledgement() {
        String table = HEAD + ",,,chat,10m,never,yes\n,critical,,pager,10m,never,\n";
        start(table, "chat", "pager", "room", "phone");
        put(0, "app", "n1", "db", WARNING);
        put(3, "app", "n1", "db", CRITICAL);
        ack(4, "app", "ann", null, Duration.ofMinutes(2));
        LifecycleState tracking = fixture.life(fixture.alert("app").id()).tracking();
        assertThat(new StoredAlertJson().tracking(new StoredAlertJson().tracking(tracking)))
                .isEqualTo(tracking);
        fixture.reload(at(7), with(table.replace("pager", "phone").replace("chat", "room")));
        assertThat(sent(60)).containsExactly("10 room FIRED app", "13 phone FIRED app");
    }

    @Test
    void acknowledgedAlertIsAnnouncedOnlyWhenTheAcknowledgementExpires() {
        start(PAGER, "pager");
        put(0, "app", "n1", "db", CRITICAL);
        ack(1, "app", "ann", null, Duration.ofMinutes(2));
        ack(5, "app", "ann", null, Duration.ofMinutes(25));
        assertThat(sent(60)).containsExactly("30 pager ACK_EXPIRED app");
    }

    @Test
    void delayOutlastsARestartAReloadAndAJumpOfTheClock() {
        start(PAGER, "pager");
        put(0, "app", "n1", "db", CRITICAL);
        LifecycleState tracking = fixture.life(fixture.alert("app").id()).tracking();
        assertThat(new StoredAlertJson().tracking(new StoredAlertJson().tracking(tracking)))
                .isEqualTo(tracking);
        fixture.restart(at(3));
        fixture.reload(at(5), with(HEAD + "team=web,,,slack,,,\nteam=db,,,pager,10m,never,\n"));
        fixture.jumpClock(at(6), 66 * 60, 3600);
        assertThat(sent(100)).containsExactly("70 pager FIRED app");
    }

    @Test
    void delayThatEndsWhileTocsinIsDownIsOverAtTheStart() {
        start(HEAD + "team=db,,,pager,10m,boss after 5m,\n", "pager");
        put(0, "app", "n1", "db", CRITICAL);
        fixture.restart(20 * 60);
        assertThat(sent(60)).containsExactly("20 pager FIRED app", "25 boss ESCALATED app");
    }

    @Test
    void editedDelayCountsFromTheFiringAndTakesNothingFromThoseWhoKnow() {
        start(PAGER, "pager");
        put(0, "app", "n1", "db", WARNING);
        fixture.reload(at(2), with(PAGER.replace("10m", "4m")));
        fixture.reload(at(6), with(PAGER.replace("10m", "1h")));
        put(7, "app", "n1", "db", CRITICAL);
        assertThat(sent(100)).containsExactly("4 pager FIRED app", "7 pager RAISED app");
    }

    @Test
    void delayOfARowForCriticalAlertsCountsFromTheRise() {
        start(HEAD + ",warning,,chat,,never,\n,critical,,pager,10m,never,\n", "chat", "pager");
        put(0, "app", "n1", "db", WARNING);
        put(30, "app", "n1", "db", CRITICAL);
        put(35, "app", "n1", "db", WARNING);
        put(51, "app", "n1", "db", CRITICAL);
        assertThat(sent(100)).filteredOn(one -> one.contains("pager")).containsExactly("61 pager FIRED app");
    }

    @Test
    void alertThatAlternatesBetweenTwoDelayedRowsIsAnnounced() {
        start(HEAD + ",warning,,chat,10m,never,\n,critical,,pager,10m,never,\n", "chat", "pager");
        for (int minute = 0; minute < 15; minute += 3) {
            put(minute, "app", "n1", "db", minute % 2 == 0 ? WARNING : CRITICAL);
        }
        assertThat(sent(14)).containsExactly("12 chat FELL app");
    }

    @Test
    void rowWhoseHoursBeginAfterItsDelayNotifiesAtOnce() {
        start(HEAD + "team=db,,thu 01:00-02:00,pager,10m,never,\n,,,nobody,,never,\n", "pager");
        put(0, "app", "n1", "db", CRITICAL);
        put(55, "load", "n2", "db", CRITICAL);
        assertThat(sent(100)).containsExactly("60 pager FIRED app", "65 pager FIRED load");
    }

    @Test
    void shippedEscalationCountsFromTheEndOfTheDelay() {
        start(HEAD + "team=db,,,pager,10m,,\n", "pager");
        put(0, "app", "n1", "db", CRITICAL);
        assertThat(sent(20)).containsExactly("10 pager FIRED app", "15 oncall ESCALATED app", "15 pager ESCALATED app");
    }

    @Test
    void delayedAlertsAreGroupedAndShareAnIncident() {
        start("receivers,delay,group_wait,escalate\nchat pager,10m,5m,never\n", "chat", "pager");
        fixture.keepIncidents(0, "pager");
        for (int minute = 0; minute < 3; minute++) {
            put(minute, "app", "n" + minute, "db", CRITICAL);
        }
        at(20);
        assertThat(to("chat"))
                .extracting(one -> Duration.between(MonitorFixture.START, one.nextAttemptAt())
                        .toMinutes())
                .containsExactly(10L, 15L, 15L);
        assertThat(to("pager"))
                .hasSize(3)
                .extracting(one -> one.alert().incidentId())
                .containsOnly(to("pager").get(0).alertId());
        assertThat(to("pager").get(0).detail()).startsWith("bad");
    }

    @Test
    void teamHearsOfACauseAfterItsOwnDelay() {
        start(HEAD + "team=db,,,db,10m,ann after 5m,\nteam=ops,,,ops,,never,\n", "db", "ops");
        put(0, "server", "n1", "ops", CRITICAL);
        put(1, "app", "n1", "db", CRITICAL);
        fixture.restart(at(5));
        assertThat(sent(60))
                .containsExactly("0 ops FIRED server", "11 db FIRED server", "16 ann-phone ESCALATED server");
    }

    @ParameterizedTest
    @CsvSource({"nothing, 0", "restart, 0", "jump, 180", "jump, -60"})
    void longDelayCountsFromTheFirstFailureOfAConsequenceThatComesAndGoes(String between, int jump) {
        start(HEAD + "team=db,,,db,90m,never,\nteam=ops,,,ops,,never,\n", "db", "ops");
        put(0, "server", "n1", "ops", CRITICAL);
        for (int minute = 1; minute < 90; minute += 12) {
            put(minute, "app", "n1", "db", CRITICAL);
            put(minute + 2, "app", "n1", "db", 0);
        }
        assertThat(sent(90)).containsExactly("0 ops FIRED server");

        switch (between) {
            case "restart" -> fixture.restart(at(90));
            case "jump" -> fixture.jumpClock(at(90), (90 + jump) * 60, jump * 60);
            default -> {}
        }
        put(97 + jump, "app", "n1", "db", CRITICAL);

        assertThat(sent(98 + jump)).containsExactly(97 + jump + " db FIRED server");
    }

    @ParameterizedTest
    @CsvSource({"2, 180", "2, -60", "5, 180", "5, -60"})
    void delayLastsAsPlannedOverAJumpOfTheClockAndARestart(int minute, int jump) {
        start(HEAD + "team=db,,,db,15m,never,\nteam=ops,,,ops,,never,\n", "db", "ops");
        put(0, "server", "n1", "ops", CRITICAL);
        put(1, "app", "n1", "db", CRITICAL);
        if (minute > 3) {
            put(3, "app", "n1", "db", 0);
        }
        assertThat(sent(minute)).containsExactly("0 ops FIRED server");
        fixture.jumpClock(at(minute), (minute + jump) * 60, jump * 60);
        fixture.restart(at(6 + jump));
        put(7 + jump, "app", "n1", "db", 0);
        put(9 + jump, "app", "n1", "db", CRITICAL);

        assertThat(sent(30 + jump)).containsExactly(16 + jump + " db FIRED server");
    }

    @Test
    void consequenceThatBeginsAsAWarningIsNoReturnOfAnother() {
        start(
                HEAD + "team=db,critical,,db,,boss after 10m,\nteam=db,,,chat,,never,\nteam=ops,,,ops,,never,\n",
                "db",
                "ops",
                "chat");
        put(0, "switch", "s1", "ops", CRITICAL);
        put(1, "server", "n1", "db", CRITICAL);
        put(3, "server", "n1", "db", 0);
        put(11, "server", "n2", "db", WARNING);
        put(12, "server", "n2", "db", CRITICAL);

        assertThat(sent(40)).filteredOn(one -> one.contains(" boss ")).containsExactly("22 boss ESCALATED switch");
    }

    @Test
    void somebodyWhoPassesOnACauseThatHasRisenIsNotRungBack() {
        start(HEAD + "team=db,,,ann,,bob after 60m,\nteam=ops,,,ops,,never,\n", "ops");
        put(0, "server", "n1", "ops", WARNING);
        put(1, "app", "n1", "db", WARNING);
        ack(2, "server", "ann", "ann-phone", null);
        put(8, "server", "n1", "ops", CRITICAL);
        sent(10);
        fixture.command(at(10), new Command.NextPerson(fixture.alert("server").id(), "ann", "bob").json());

        assertThat(sent(30))
                .anyMatch(one -> one.startsWith("10 bob-phone"))
                .noneMatch(one -> one.contains("ann-phone"));
    }

    /** Each pair of a rhythm is a value and the minutes for which it lasts. */
    @ParameterizedTest
    @CsvSource({"critical, 2 8 1 2, 31", "'', 1 1 2 8 0 3, 32", "'', 2 22 1 1 0 2, 31"})
    void consequenceThatIsAWarningAtTimesReachesItsTeam(String severity, String rhythm, int paged) {
        start(
                HEAD + "team=db," + severity + ",,db,30m,never,\nteam=db,,,chat,,never,\nteam=ops,,,ops,,never,\n",
                "db",
                "chat",
                "ops");
        put(0, "server", "n1", "ops", CRITICAL);
        String[] numbers = rhythm.split(" ");
        for (int minute = 1, i = 0; minute <= paged; i = (i + 2) % numbers.length) {
            put(minute, "app", "n1", "db", Integer.parseInt(numbers[i]));
            minute += Integer.parseInt(numbers[i + 1]);
        }

        assertThat(sent(paged)).filteredOn(one -> one.contains(" db ")).containsExactly(paged + " db FIRED server");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void delayBeginsAgainAfterAFailureThatWasAcknowledged(boolean restarts) {
        start(HEAD + "team=db,,,db,10m,never,\nteam=ops,,,ops,,never,\n", "db", "ops");
        put(0, "app", "n1", "db", CRITICAL);
        ack(1, "app", "ann", null, null);
        put(2, "app", "n1", "db", 0);
        put(3, "server", "n1", "ops", CRITICAL);
        if (restarts) {
            fixture.restart(at(4));
        }
        put(5, "app", "n1", "db", CRITICAL);

        assertThat(sent(30)).containsExactly("3 ops FIRED server", "15 db FIRED server");
    }

    @Test
    void delayOfACauseHoldsBackNeitherTheTeamsThatItAffectsNorTheirEscalation() {
        start(HEAD + "team=db,,,db,,,\nteam=ops,,,ops,1h,,\n", "db", "ops");
        put(0, "server", "n1", "ops", CRITICAL);
        put(1, "app", "n1", "db", CRITICAL);
        assertThat(sent(10)).containsExactly("1 db FIRED server", "6 oncall ESCALATED server");
    }

    @Test
    void remindersOfAHeartbeatStopWhileItsSenderIsSilentAndAllOthersGoOn() {
        start(
                "receivers,escalate,heartbeat,continue\nping,ping after 2m every 2m; boss after 11m,yes,yes\n"
                        + "chat,chat after 7m every 7m,,\n",
                "ping",
                "chat");
        beat(0);
        fixture.restart(at(9));
        beat(15);
        assertThat(sent(19))
                .containsExactly(
                        "0 chat FIRED alive",
                        "0 ping FIRED alive",
                        "2 ping ESCALATED alive",
                        "4 ping ESCALATED alive",
                        "7 chat ESCALATED alive",
                        "11 boss ESCALATED alive",
                        "14 chat ESCALATED alive",
                        "15 ping ESCALATED alive",
                        "16 ping ESCALATED alive",
                        "18 ping ESCALATED alive");
    }

    @Test
    void heartbeatDoesNotStopTheRemindersOfAnotherRowWithTheSameSteps() {
        start(
                "receivers,escalate,heartbeat,continue\nping,ping after 4m every 4m,yes,yes\nping,ping after 4m every 4m,,\n",
                "ping");
        beat(0);
        assertThat(sent(13)).contains("8 ping ESCALATED alive", "12 ping ESCALATED alive");
    }

    private void beat(int minute) {
        Head head = Head.of("default", "n1", MonitorFixture.at(minute * 60), Duration.ofMinutes(5));
        fixture.put(at(minute), new Metric(head.labelled(Map.of("team", "db")), "alive", WARNING));
    }

    private List<Notification> to(String receiver) {
        return fixture.notifications.stream()
                .filter(one -> one.receiver().equals(receiver))
                .toList();
    }
}
