package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.store.StoreFixtures;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each row of a table of routes keeps its own schedule. */
class RowSchedulesTest extends SchedulesFixture {
    private static final String HEAD = "labels,hours,receivers,escalate,continue\n";
    private static final String OFFICE = HEAD + """
            team=shop,thu 09:00-17:00,day,ann after 15m; boss after 1h every 4h,
            team=shop,,nobody,never,
            """;

    @Test
    void repetitionsGoToTheNamesOfTheirOwnRow() {
        start(
                HEAD + "team=db,,often,often after 15m every 15m,yes\nteam=db,,seldom,seldom after 40m every 24h,\n",
                "often",
                "seldom");
        put(0, "app", "n1", "db", CRITICAL);
        fixture.restart(at(20));
        assertThat(sent(50))
                .containsExactly(
                        "0 often FIRED app",
                        "0 seldom FIRED app",
                        "15 often ESCALATED app",
                        "30 often ESCALATED app",
                        "40 seldom ESCALATED app",
                        "45 often ESCALATED app");
    }

    @Test
    void rowIsLeftAloneOutsideItsHoursExceptForTheAcknowledgementAndTheEnd() {
        start(
                HEAD
                        + "team=db,thu 00:00-01:00,day,day after 40m every 40m,\nteam=db,,night,night after 30m every 1h,\n",
                "day",
                "night");
        put(0, "app", "n1", "db", WARNING);
        assertThat(sent(100))
                .containsExactly(
                        "0 day FIRED app", "40 day ESCALATED app", "60 night ROUTED app", "90 night ESCALATED app");
        put(101, "app", "n1", "db", CRITICAL);
        put(102, "app", "n1", "db", WARNING);
        ack(103, "app", "ann", null, Duration.ofMinutes(1));
        put(105, "app", "n1", "db", 0);
        assertThat(sent(106))
                .containsExactly(
                        "101 night RAISED app",
                        "102 night FELL app",
                        "103 day ACKNOWLEDGED app",
                        "103 night ACKNOWLEDGED app",
                        "104 night ACK_EXPIRED app",
                        "105 day RESOLVED app",
                        "105 night RESOLVED app");
    }

    @Test
    void rowHearsOfTheChangeOfSeverityThatEndsIt() {
        start("severity,receivers,escalate\nwarning,chat,never\ncritical,pager,never\n", "chat", "pager");
        put(0, "app", "n1", "db", WARNING);
        put(1, "app", "n1", "db", CRITICAL);
        put(2, "app", "n1", "db", WARNING);
        assertThat(sent(3))
                .containsExactly(
                        "0 chat FIRED app",
                        "1 chat RAISED app",
                        "1 pager RAISED app",
                        "2 chat FELL app",
                        "2 pager FELL app");
    }

    @Test
    void stepsCountFromTheStartOfTheHours() {
        start(OFFICE, "day");
        put(180, "app", "n1", "shop", CRITICAL);
        assertThat(sent(1300))
                .containsExactly(
                        "540 day ROUTED app",
                        "555 ann-phone ESCALATED app",
                        "600 boss ESCALATED app",
                        "840 boss ESCALATED app");
    }

    @Test
    void hoursThatBeginWhileTocsinIsDownCountFromTheirStart() {
        start(OFFICE, "day");
        put(180, "app", "n1", "shop", CRITICAL);
        fixture.restart(550 * 60);
        assertThat(sent(610))
                .containsExactly("550 day ROUTED app", "555 ann-phone ESCALATED app", "600 boss ESCALATED app");
    }

    @Test
    void shippedEscalationCountsFromTheStartOfTheHoursToo() {
        start(HEAD + "team=shop,thu 09:00-17:00,day,,\nteam=shop,,nobody,never,\n", "day");
        put(180, "app", "n1", "shop", CRITICAL);
        assertThat(sent(550))
                .containsExactly("540 day ROUTED app", "545 day ESCALATED app", "545 oncall ESCALATED app");
    }

    @Test
    void stepsOfARowUseUpNoLevelOfTheShippedEscalation() {
        start(HEAD + "team=shop,thu 00:00-01:00,day,ann after 15m every 15m,\n", "day");
        put(1, "app", "n1", "shop", CRITICAL);
        fixture.restart(at(62));
        assertThat(sent(76))
                .filteredOn(one -> one.contains("oncall") || one.contains("manager"))
                .containsExactly("65 oncall ESCALATED app", "75 manager ESCALATED app", "75 oncall ESCALATED app");
        assertThat(fixture.alert("app").level()).isEqualTo(5);
    }

    @Test
    void editRestartsNothingAndSendsAnOverdueStepOnlyToNewNames() {
        start(HEAD + "team=db,,chat,ann after 5m; boss after 30m,\n", "chat");
        put(0, "app", "n1", "db", CRITICAL);
        sent(10);
        fixture.reload(at(10), with(HEAD + "team=web,,slack,,\nteam=db,,chat,ann after 5m; boss after 30m,\n"));
        fixture.reload(at(12), with(HEAD + "team=db,,chat,ann after 4m; boss after 25m,\n"));
        fixture.reload(at(14), with(HEAD + "team=db,,chat,ann bob after 4m; boss after 25m,\n"));
        assertThat(sent(60)).containsExactly("14 bob-phone ESCALATED app", "25 boss ESCALATED app");
    }

    @Test
    void rowHearsInItsNextHoursThatAnAcknowledgementHasEndedMeanwhile() {
        start(HEAD + "team=db,thu 01:00-02:00,night,never,\nteam=db,,day,never,\n", "day", "night");
        put(0, "app", "n1", "db", CRITICAL);
        ack(50, "app", "ann", null, Duration.ofMinutes(20));
        assertThat(sent(119)).containsExactly("0 day FIRED app", "50 day ACKNOWLEDGED app", "70 night ACK_EXPIRED app");
        // a real clock passes each deadline by a little
        fixture.advance(120 * 60 + 0.05);
        assertThat(sent(200)).containsExactly("120 day ACK_EXPIRED app");
    }

    @Test
    void expiredAcknowledgementHasEachRowWaitAnewForItsNextStep() {
        start(HEAD + "team=db,,chat,ann after 5m; boss after 15m,\n", "chat");
        put(0, "app", "n1", "db", CRITICAL);
        ack(6, "app", "ann", null, Duration.ofMinutes(54));
        sent(61);
        assertThat(sent(200)).containsExactly("70 boss ESCALATED app");
    }

    @Test
    void nextPersonIsTheNextOneInTheRowOfWhoAsks() {
        start(HEAD + "team=db,,chat,chat after 10m,yes\nteam=db,,ann,bob after 20m; boss after 30m,\n", "chat");
        put(0, "app", "n1", "db", CRITICAL);
        sent(1);
        fixture.command(
                at(2), PortFixtures.nextPerson(fixture.alert("app").id(), "ann").json());
        assertThat(sent(60))
                .containsExactly("2 bob-phone ESCALATED app", "10 chat ESCALATED app", "12 boss ESCALATED app");
    }

    @Test
    void stepsLastAsLongAsPlannedWhenTheClockJumps() {
        start(HEAD + "team=db,,chat,ann after 5m; boss after 15m,\n", "chat");
        put(0, "app", "n1", "db", CRITICAL);
        sent(10);
        fixture.jumpClock(600, 4200, 3600);
        assertThat(sent(100)).containsExactly("75 boss ESCALATED app");
    }

    @Test
    void alertThatAnEarlierReleaseHasEscalatedGoesOnWithItsNextStep() {
        start(HEAD + "team=db,,chat,ann after 3m every 20m,yes\nteam=db,,chat,bob after 6m; boss after 15m,\n", "chat");
        put(0, "app", "n1", "db", CRITICAL);
        sent(10);
        StoredAlert life = fixture.life(fixture.alert("app").id());
        StoredAlertJson json = new StoredAlertJson();
        JsonObject tracking = new JsonObject(json.tracking(life.tracking()));
        assertThat(tracking.remove("schedule")).isNotNull();
        StoredAlert stored = new StoredAlert(life.alert(), json.tracking(tracking.encode()), life.because());
        fixture.store(StoreFixtures.transaction(
                "default",
                fixture.monitor().epoch(),
                MonitorFixture.at(600),
                List.of(new Transaction.Change(stored, List.of(), false)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                0));
        fixture.restart(660);
        assertThat(sent(30)).containsExactly("15 boss ESCALATED app", "23 ann-phone ESCALATED app");
    }

    @Test
    void rowThatAFallPutsInForceCountsFromTheFall() {
        start(
                "severity,receivers,escalate\ncritical,pager,manager after 15m\nwarning,chat,boss after 30m\n",
                "pager",
                "chat");
        put(0, "load", "n1", "db", CRITICAL);
        sent(39);
        put(40, "load", "n1", "db", WARNING);
        assertThat(sent(90))
                .containsExactly(
                        "40 chat FELL load", "40 manager FELL load", "40 pager FELL load", "70 boss ESCALATED load");
    }
}
