package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tocsin.Release;
import io.tocsin.bus.Failure;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.notify.NotificationText;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A critical problem escalates until somebody responds, also if it comes and goes. Only alerts on the node {@code loose} flap. */
class EpisodesTest extends SchedulesFixture {
    private static final String BOSS = "labels,receivers,escalate\nteam=db,db-chat,boss after 10m\n";
    private static final String TWO_TEAMS =
            "labels,receivers,escalate\nteam=net,net-chat,never\nteam=db,db-chat,boss after 10m\n";

    private void app(double minute, String node, double value) {
        put(minute, "app", node, "db", value);
    }

    /** Down at the start of each period that begins before {@code until}. */
    private void rhythm(String node, double value, double from, double until, double down, double period) {
        for (double minute = from; minute < until; minute += period) {
            app(minute, node, value);
            app(minute + down, node, 0);
        }
    }

    private List<String> sentTo(String receiver, double until) {
        return sent(until).stream()
                .filter(one -> one.contains(" " + receiver + " "))
                .toList();
    }

    private CommandResult ack(double minute, String id, String by) {
        return fixture.command(at(minute), new Command.Acknowledge(id, by, "", null, null, false, null).json());
    }

    private void startWithAnn(String table, Contact contact) {
        start(table, "db-chat");
        var people = OnCallFixtures.onCallSettings(Map.of(), Map.of("ann", List.of(contact)), Map.of());
        fixture.configure(new Recipients(Set.of("log", "slack", "db-chat", "ann-phone"), people, List.of()), 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "restart", "jump"})
    void serviceThatIsDownForFourMinutesInEveryFiveReachesItsStep(String between) {
        start(BOSS, "db-chat");
        for (int minute = 0; minute <= 15; minute += 5) {
            rhythm("n1", CRITICAL, minute, minute + 1, 4, 5);
            double second = at(minute + 4.5);
            switch (between) {
                case "restart" -> fixture.restart(second);
                case "jump" -> fixture.jumpClock(second, second, 0);
                default -> {}
            }
        }

        // the boss has heard that it is over, and so hears that it is back
        assertThat(sentTo("boss", 60))
                .containsExactly(
                        "10 boss FIRED app", "14 boss RESOLVED app", "15 boss FIRED app", "19 boss RESOLVED app");
    }

    @Test
    void stepThatFallsDueBetweenTwoReturnsWaitsForTheNextOne() {
        start(BOSS, "db-chat");
        rhythm("n1", CRITICAL, 0, 1, 1, 5);
        assertThat(sentTo("boss", 12.9)).isEmpty();
        app(13, "n1", CRITICAL);

        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("boss"))
                .singleElement()
                .extracting(Notification::detail)
                .asString()
                .contains(
                        "back after 12m, so its escalation goes on",
                        "No acknowledgment after 10 minutes (the problem comes and goes)");
        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("boss"))
                .flatMap(one -> NotificationText.lines(one, ZoneOffset.UTC))
                .first()
                .isEqualTo("Failing again after 12 minutes");
        assertThat(fixture.alert("app").id()).endsWith("-2");
    }

    @ParameterizedTest
    @CsvSource({"2, 16, 16", "2, 16.1, 26", "2, 60, 70", "1, 5, 15"})
    void onlyACriticalAlertThatIsBackWithinFifteenMinutesTakesOver(double value, double back, int step) {
        start(BOSS, "db-chat");
        rhythm("n1", value, 0, 1, 1, 5);
        app(back, "n1", value);

        assertThat(sentTo("boss", 120)).singleElement().asString().startsWith(step + " boss");
    }

    @Test
    void alertsThatLastOnlyASecondReachEachLevelOfTheDefaultEscalation() {
        start(BOSS, "db-chat");
        for (int minute = 0; minute <= 18; minute += 3) {
            put(minute, "app", "n1", "other", CRITICAL);
            put(minute + 1 / 60.0, "app", "n1", "other", 0);
        }

        assertThat(sent(20))
                .filteredOn(one -> one.contains("FIRED") && !one.contains("slack"))
                .startsWith("6 oncall FIRED app")
                .contains("15 manager FIRED app")
                .doesNotContain("12 manager FIRED app");
    }

    @Test
    void problemThatPassesThroughAWarningKeepsItsEscalation() {
        start("severity,receivers,escalate\ncritical,db-chat,boss after 10m\nwarning,db-chat,never\n", "db-chat");
        for (int minute = 0; minute < 8; minute += 4) {
            app(minute, "n1", WARNING);
            app(minute + 1, "n1", CRITICAL);
            app(minute + 2, "n1", WARNING);
            app(minute + 3, "n1", 0);
        }
        app(8, "n1", CRITICAL);
        app(9, "n1", WARNING);
        app(10, "n1", CRITICAL);

        assertThat(sentTo("boss", 60)).containsExactly("11 boss ESCALATED app");
    }

    @Test
    void delayOfARowAndOfAContactMethodGoOn() {
        startWithAnn(
                "labels,receivers,delay,escalate\nteam=db,ann,5m,never\n",
                new Contact("ann-phone", Duration.ofMinutes(5)));
        rhythm("n1", CRITICAL, 0, 10, 1.5, 3);

        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("ann-phone") && one.change() == ChangeKind.FIRED)
                .extracting(Notification::createdAt, Notification::nextAttemptAt)
                .containsExactly(
                        tuple(MonitorFixture.at(6 * 60), MonitorFixture.at(11 * 60)),
                        tuple(MonitorFixture.at(9 * 60), MonitorFixture.at(11 * 60)));
    }

    @Test
    void delayOfAContactMethodGoesOnIfTheClockHasPassedTheEndOfTheHold() {
        startWithAnn("labels,receivers,escalate\nteam=db,ann,never\n", new Contact("ann-phone", Duration.ofMinutes(5)));
        put(0, "slow", "n1", "db", CRITICAL);
        put(2, "slow", "n1", "db", 0);
        put(3, "slow", "n1", "db", CRITICAL);
        fixture.advance(4 * 60 + 0.05);

        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("ann-phone") && one.change() == ChangeKind.FIRED)
                .extracting(Notification::nextAttemptAt)
                .containsExactly(MonitorFixture.at(6 * 60), MonitorFixture.at(6 * 60));
    }

    @Test
    void acknowledgementOfAnEarlierAlertGoesToTheOpenOne() {
        start(BOSS, "db-chat");
        app(0, "n1", CRITICAL);
        String first = fixture.alert("app").id();
        app(1, "n1", 0);
        rhythm("n1", CRITICAL, 2, 3, 1, 5);
        app(4, "n1", CRITICAL);
        fixture.restart(at(4.5));

        assertThat(fixture.resolve(at(5), first).code()).isNotZero();
        assertThat(ack(5, first, "ann").alert())
                .extracting(Alert::id, Alert::state)
                .containsExactly(fixture.alert("app").id(), AlertState.ACKNOWLEDGED);
        assertThat(sentTo("boss", 30)).isEmpty();

        // the acknowledgement ends with its alert, and the old message says nothing of the next problem
        app(30, "n1", 0);
        app(31, "n1", CRITICAL);
        assertThat(ack(32, first, "ann").code()).isNotZero();
        assertThat(sentTo("boss", 60)).containsExactly("41 boss ESCALATED app");
    }

    @Test
    void acknowledgementBetweenTwoReturnsCountsLikeOneJustBeforeTheResolution() {
        start(BOSS, "db-chat");
        app(0, "n1", CRITICAL);
        String first = fixture.alert("app").id();
        app(8, "n1", 0);
        sent(8);

        assertThat(ack(8.5, first, "ann").alert().ack().by()).isEqualTo("ann");
        assertThat(ack(8.6, first, "bob").code()).isEqualTo(Failure.CONFLICT);
        fixture.restart(at(8.7));
        app(9, "n1", CRITICAL);

        assertThat(sent(60)).containsExactly("9 db-chat FIRED app", "19 boss ESCALATED app");
    }

    /** {@code ./tocsin ack 3f2a} completes the id to that of the open alert, also while that is pending. */
    @Test
    void acknowledgementOfAPendingReturnCountsAsOneBetweenTwoReturns() {
        start(BOSS, "db-chat");
        put(0, "slow", "n1", "db", CRITICAL);
        assertThat(ack(0.5, fixture.alert("slow").id(), "ann").code()).isEqualTo(Failure.CONFLICT);
        put(8, "slow", "n1", "db", 0);
        put(9, "slow", "n1", "db", CRITICAL);

        assertThat(ack(9.5, fixture.alert("slow").id(), "ann").reason()).isNull();
        assertThat(sentTo("boss", 60)).containsExactly("20 boss ESCALATED slow");
    }

    @Test
    void endOfAnAffectedTeamsAcknowledgementLeavesTheStepsOfAFlappingCause() {
        start(
                "labels,receivers,escalate\nteam=net,net-chat,boss after 20m\nteam=db,db-chat,never\n",
                "net-chat",
                "db-chat");
        for (int minute = 0; minute < 6; minute++) {
            fixture.put(at(minute), metric("server", "loose", "net", CRITICAL), metric("app", "loose", "db", CRITICAL));
            if (minute == 5) {
                assertThat(ack(5.2, "server", "dora", "db-chat", null).reason()).isNull();
                assertThat(fixture.alert("server").acknowledged()).isFalse();
            }
            fixture.put(at(minute + 0.5), metric("server", "loose", "net", 0), metric("app", "loose", "db", 0));
        }
        put(13, "server", "loose", "net", CRITICAL);

        assertThat(sentTo("boss", 60)).containsExactly("20 boss ESCALATED server");
    }

    @Test
    void silenceEndsTheEscalationOfAFlappingAlert() {
        start(BOSS, "db-chat");
        rhythm("loose", CRITICAL, 0, 9, 1, 1.5);
        Silence silence = ModelFixtures.silence(
                "6f1c5c0e-0000-4000-8000-000000000001",
                List.of(LabelMatcher.equal("node", "loose")),
                MonitorFixture.at(9 * 60),
                MonitorFixture.at(30.5 * 60),
                "ann",
                "",
                MonitorFixture.at(9 * 60));
        fixture.silence(at(9), SilenceIndex.of(List.of(silence)));
        rhythm("loose", CRITICAL, 9, 45, 1, 1.5);

        assertThat(sentTo("boss", 45)).containsExactly("40 boss ESCALATED app");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void flappingAlertSendsOnlyItsStepsAndResolvesWhereTheyWent(boolean restarts) {
        start("labels,receivers,escalate\nteam=db,db-chat,boss after 20m every 20m\n", "db-chat");
        rhythm("loose", CRITICAL, 0, 15, 1.5, 3);
        assertThat(fixture.life(fixture.alert("app").id()).phase().flaps()).isTrue();
        sent(15);
        for (int minute = 15; minute < 45; minute += 3) {
            rhythm("loose", CRITICAL, minute, minute + 1, 1.5, 3);
            if (restarts) {
                fixture.restart(at(minute + 2.5));
            }
        }

        assertThat(sent(45)).containsExactly("21 boss ESCALATED app", "40 boss ESCALATED app");
        assertThat(sent(120)).hasSize(2).allMatch(one -> one.contains("RESOLVED"));
    }

    @Test
    void flappingWarningDoesNotEscalate() {
        start(BOSS, "db-chat");
        rhythm("loose", WARNING, 0, 60, 1, 1.5);

        assertThat(sentTo("boss", 60)).isEmpty();
    }

    @Test
    void outageThatEndsTheFlappingGoesOnWithTheEscalation() {
        start(BOSS, "db-chat");
        rhythm("loose", CRITICAL, 0, 6, 0.5, 1);
        app(6, "loose", CRITICAL);

        assertThat(sentTo("boss", 60)).containsExactly("10 boss ESCALATED app");
        assertThat(fixture.alert("app").suppression()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"2, 2, false", "2, 0, false", "2, 0, true", "1, 1, true"})
    void flappingAlertCanBePassedOn(double value, double last, boolean acknowledged) {
        start(BOSS, "db-chat");
        rhythm("loose", value, 0, 6, 0.5, 1);
        app(6, "loose", last);
        String id = fixture.alert("app").id();
        if (acknowledged) {
            ack(6, id, "ann");
        }
        sent(6);

        assertThat(fixture.command(at(6.2), new Command.NextPerson(id, "ann", "bob").json())
                        .reason())
                .isNull();
        assertThat(sent(6.2)).contains("6 bob-phone ESCALATED app");
        assertThat(fixture.alert("app").acknowledged()).isFalse();
    }

    @Test
    void alertsThatFlapInTurnRemindAPersonOnceInAnInterval() {
        startWithAnn(
                "labels,receivers,escalate\nteam=db,ann,never\n",
                new Contact("ann-phone", Duration.ZERO, Duration.ofMinutes(10), null));
        for (int minute = 0; minute < 66; minute++) {
            for (int i = 0; i < 5; i++) {
                put(minute + i * 0.2, "app" + i, "loose", "db", CRITICAL);
                put(minute + i * 0.2 + 0.1, "app" + i, "loose", "db", 0);
            }
            if (minute == 5) {
                sent(6);
            }
        }

        assertThat(sent(66)).hasSizeBetween(5, 6).allMatch(one -> one.contains("ann-phone FIRED"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"loose", "n1"})
    void causeThatComesAndGoesEscalatesForItsConsequences(String node) {
        start(TWO_TEAMS, "net-chat", "db-chat");
        for (int minute = 0; minute < 12; minute += 2) {
            fixture.put(at(minute), metric("server", node, "net", CRITICAL), metric("app", node, "db", CRITICAL));
            fixture.put(at(minute + 1), metric("server", node, "net", 0), metric("app", node, "db", 0));
            fixture.restart(at(minute + 1.5));
        }

        assertThat(sentTo("boss", 11.9))
                .first()
                .asString()
                .startsWith("10 boss")
                .endsWith("server");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void teamReachesItsStepWhicheverOfItsServersIsBackFirst(boolean switchReturnsToo) {
        start(TWO_TEAMS, "net-chat", "db-chat");
        for (int minute = 0; minute < 15; minute += 5) {
            put(minute, "switch", "sw1", "net", CRITICAL);
            put(minute, "server", "n1", "db", CRITICAL);
            put(minute + 1, "server", "n2", "db", CRITICAL);
            put(minute + 2, "server", "n1", "db", 0);
            put(minute + 3, "server", "n2", "db", 0);
            put(minute + 3, "switch", "sw1", "net", switchReturnsToo ? 0 : CRITICAL);
            fixture.restart(at(minute + 4));
        }

        assertThat(sentTo("boss", 15)).first().asString().startsWith("10 boss").endsWith("switch");
    }

    @Test
    void separateFaultThatACauseHoldsBackAgainAndAgainReachesItsStep() {
        start(TWO_TEAMS, "net-chat", "db-chat");
        for (int minute = 0; minute < 16; minute += 4) {
            put(minute, "server", "n1", "net", CRITICAL);
            app(minute + 0.5, "n1", CRITICAL);
            put(minute + 1, "server", "n1", "net", 0);
            app(minute + 1.5, "n1", CRITICAL);
        }

        assertThat(sent(16)).contains("11 boss ESCALATED app");
    }

    @Test
    void alertThatEndsBehindACauseEachTimeStillReachesItsStep() {
        start(BOSS, "db-chat");
        for (int minute = 0; minute <= 12; minute += 6) {
            put(minute, "server", "n1", "db", CRITICAL);
            put(minute + 1, "move", "n2", "other", CRITICAL);
            put(minute + 2, "server", "n1", "db", 0);
            put(minute + 3, "move", "n2", "other", 0);
        }

        assertThat(sentTo("boss", 20)).startsWith("12 boss FIRED server");
    }

    @Test
    @Release
    void thousandsOfProblemsLeaveOneAlertEachToWaitAndNoneInTheEnd() {
        start(BOSS, "db-chat");
        int nodes = 5000;
        for (int minute = 0; minute <= 10; minute += 5) {
            for (double value : List.of(CRITICAL, 0.0)) {
                double second = at(value == 0 ? minute + 1 : minute);
                fixture.put(
                        second,
                        IntStream.range(0, nodes)
                                .<Telemetry>mapToObj(i -> metric("disk", "n" + i, "db", value))
                                .toList());
            }
        }

        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("boss") && one.change() == ChangeKind.FIRED)
                .hasSize(nodes)
                .allMatch(one -> one.state() == NotificationState.PENDING);
        assertThat(fixture.monitor().registry().interruptedLives()).hasSize(nodes);
        at(27);
        assertThat(fixture.monitor().registry().interruptedLives()).isEmpty();
    }

    @Test
    void earlierReleaseFindsNoDeadlineOfAFlappingAlertThatItWouldNeverMeet() {
        start(BOSS, "db-chat");
        rhythm("loose", CRITICAL, 0, 6, 0.5, 1);
        StoredAlert life = fixture.life(fixture.alert("app").id());
        StoredAlertJson json = new StoredAlertJson();

        assertThat(life.alert().nextEscalationAt()).isEqualTo(MonitorFixture.at(600));
        assertThat(new JsonObject(json.alert(life.alert())).getValue("next_escalation_at"))
                .isNull();
        assertThat(json.alert(json.alert(life.alert())).nextEscalationAt()).isEqualTo(MonitorFixture.at(600));
        assertThat(fixture.resolved())
                .isNotEmpty()
                .allSatisfy(one ->
                        assertThat(json.tracking(json.tracking(one.tracking()))).isEqualTo(one.tracking()));
    }
}
