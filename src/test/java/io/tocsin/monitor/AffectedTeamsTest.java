package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.bus.Failure;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.json.StoredAlertJson;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cause never leaves a team without a message. */
class AffectedTeamsTest extends SchedulesFixture {
    private static final String TABLE = """
            labels,severity,hours,receivers,escalate,continue
            team=net,,,net,ann after 10m,
            team=shop,,,shop,,yes
            team=shop,critical,,nobody,bob after 5m every 20m,
            team=shop,,,nobody,bob after 30m,
            team=db,,,db,boss after 7m,
            team=test,,,nobody,never,
            team=office,,thu 01:00-02:00,office,boss after 15m,
            team=office,,,nobody,never,
            """;

    @BeforeEach
    void table() {
        start(TABLE, "net", "shop", "db", "office");
    }

    private void switchFails(String... teams) {
        put(0, "switch", "sw1", "net", CRITICAL);
        for (String team : teams) {
            put(1, "server", team + "-1", team, CRITICAL);
        }
    }

    @Test
    void eachTeamHearsOfTheCauseOnceEscalatesByItsRowsAndHearsOfTheEnd() {
        switchFails("shop", "db", "test", "net");
        put(2, "server", "shop-2", "shop", CRITICAL);
        fixture.restart(at(3));
        fixture.restart(at(7));
        assertThat(sent(27))
                .containsExactly(
                        "0 net FIRED switch",
                        "1 shop FIRED switch",
                        "1 db FIRED switch",
                        "6 bob-phone ESCALATED switch",
                        "8 boss ESCALATED switch",
                        "10 ann-phone ESCALATED switch",
                        "26 bob-phone ESCALATED switch");
        assertThat(fixture.alert("switch").level()).isEqualTo(1);
        put(28, "switch", "sw1", "net", 0);
        assertThat(sent(28))
                .map(one -> one.replace(" RESOLVED switch", ""))
                .containsExactly("28 ann-phone", "28 bob-phone", "28 boss", "28 db", "28 net", "28 shop");
    }

    @Test
    void teamEscalatesAtTheSeverityOfItsConsequence() {
        switchFails();
        put(1, "server", "shop-1", "shop", WARNING);
        assertThat(sent(60)).filteredOn(one -> one.contains("bob")).containsExactly("31 bob-phone ESCALATED switch");
    }

    @Test
    void teamWithoutARowClimbsTheShippedLadderAcrossARestart() {
        switchFails("web");
        fixture.restart(at(12));
        assertThat(sent(32))
                .filteredOn(one -> !one.contains("net") && !one.contains("ann"))
                .containsExactly(
                        "1 slack FIRED switch",
                        "6 oncall ESCALATED switch",
                        "16 manager ESCALATED switch",
                        "16 oncall ESCALATED switch",
                        "31 manager ESCALATED switch",
                        "31 oncall ESCALATED switch");
        assertThat(fixture.alert("server").level()).isZero();
    }

    @ParameterizedTest(name = "{0} in {1}")
    @CsvSource({"bob,", "shop,", "someone, shop", "bob, bob-phone"})
    void affectedTeamStopsOnlyItsOwnEscalation(String by, String via) {
        switchFails("shop", "db");
        sent(1);
        JsonObject reply = ack(2, "switch", by, via, null).reply(false);
        assertThat(reply.getString("state")).isEqualTo("firing");
        assertThat(reply.getString("acknowledged_by")).isEqualTo(by);
        assertThat(reply.getJsonArray("acknowledged_for")).containsExactly("shop");
        assertThat(fixture.notifications)
                .singleElement()
                .satisfies(one -> assertThat(one.alert().ack().by()).isEqualTo(by));
        fixture.restart(at(3));
        put(4, "server", "shop-2", "shop", WARNING);
        assertThat(sent(60))
                .containsExactly(
                        "2 shop ACKNOWLEDGED switch", "8 boss ESCALATED switch", "10 ann-phone ESCALATED switch");
    }

    @ParameterizedTest(name = "{0} in {1}")
    @CsvSource({"ann,", "net,", "bob, net", "ann, shop", "stranger,"})
    void ownRouteOrAStrangerStopsEverythingAndALaterTeamIsToldOnceWhoWorksOnIt(String by, String via) {
        switchFails("shop");
        sent(1);
        ack(2, "switch", by, via, null);
        assertThat(fixture.alert("switch").state()).isEqualTo(AlertState.ACKNOWLEDGED);
        put(3, "server", "db-1", "db", CRITICAL);
        fixture.restart(at(4));
        put(5, "server", "db-2", "db", CRITICAL);
        assertThat(sent(60))
                .containsExactly("2 net ACKNOWLEDGED switch", "2 shop ACKNOWLEDGED switch", "3 db ACKNOWLEDGED switch");
    }

    @Test
    void escalationGoesOnWhenAnAcknowledgementExpires() {
        switchFails("shop", "db");
        ack(2, "switch", "shop", null, Duration.ofMinutes(48));
        ack(3, "switch", "ann", null, Duration.ofMinutes(17));
        sent(4);
        assertThat(sent(56))
                .containsExactly(
                        "20 net ACK_EXPIRED switch",
                        "20 db ACK_EXPIRED switch",
                        "27 boss ESCALATED switch",
                        "30 ann-phone ESCALATED switch",
                        "50 shop ACK_EXPIRED switch",
                        "55 bob-phone ESCALATED switch");
    }

    @Test
    void escalationGoesOnForThoseWhoseReceiverTakesTheAcknowledgementBack() {
        switchFails("shop", "db");
        ack(2, "switch", "stranger", "shop", null);
        ack(3, "switch", "ann", "net", null);
        sent(4);
        String id = fixture.alert("switch").id();
        fixture.restart(at(5));
        fixture.command(at(10), new Command.Unacknowledge(id, "db").json());
        fixture.command(at(20), new Command.Unacknowledge(id, "net").json());
        fixture.command(at(50), new Command.Unacknowledge(id, "shop").json());
        assertThat(sent(56))
                .containsExactly(
                        "20 net ACK_EXPIRED switch",
                        "20 db ACK_EXPIRED switch",
                        "27 boss ESCALATED switch",
                        "30 ann-phone ESCALATED switch",
                        "50 shop ACK_EXPIRED switch",
                        "55 bob-phone ESCALATED switch");
    }

    @Test
    void receiverCannotTakeBackWhatItsPersonHasAcknowledgedElsewhere() {
        switchFails("shop");
        ack(2, "switch", "bob", null, null);
        sent(4);
        fixture.command(at(5), new Command.Unacknowledge(fixture.alert("switch").id(), "bob-phone").json());
        assertThat(sent(60)).noneMatch(one -> one.contains("shop") || one.contains("bob"));
    }

    @Test
    void teamThatWasCalledAgainAfterAnAcknowledgementIsNotCalledAThirdTime() {
        start(
                "labels,receivers,escalate\nteam=net,net,never\nteam=shop,shop ann,never\nteam=db,shop,never\n",
                "net",
                "shop");
        switchFails("shop");
        ack(2, "switch", "ann", null, null);
        sent(2);
        put(3, "server", "db-1", "db", CRITICAL);
        assertThat(sent(4)).containsExactly("3 shop FIRED switch");
        put(5, "server", "db-1", "db", 0);
        put(9, "server", "db-1", "db", CRITICAL);
        assertThat(sent(20)).isEmpty();
    }

    @Test
    void channelThatWasNotToldOfAnAcknowledgementIsNotCalledAgain() {
        String teams = "team=shop,shop ann,never\nteam=db,shop,never\n";
        start("labels,receivers,escalate\nteam=net,net,never\n" + teams, "net", "shop");
        switchFails("shop", "db");
        ack(3, "switch", "ann", null, null);
        assertThat(sent(3)).doesNotContain("3 shop ACKNOWLEDGED switch");
        put(5, "server", "db-1", "db", 0);
        put(9, "server", "db-1", "db", CRITICAL);
        assertThat(sent(20)).isEmpty();
    }

    @Test
    void worseConsequenceEscalatesAlthoughItsTeamHasAcknowledged() {
        switchFails();
        put(1, "server", "shop-1", "shop", WARNING);
        ack(2, "switch", "shop", null, null);
        put(3, "server", "shop-1", "shop", CRITICAL);
        assertThat(sent(9)).contains("3 shop FIRED switch", "8 bob-phone ESCALATED switch");
    }

    @Test
    void acknowledgementForATeamIsRefusedForThoseWhoAnswerForEverybody() {
        switchFails("shop");
        String id = fixture.alert("switch").id();
        List<CommandResult> results = Stream.of("net", "stranger", "shop")
                .map(by -> new Command.AcknowledgeForTeam(PortFixtures.acknowledge(id, by, "", null, null)))
                .map(command -> fixture.command(120, command.json()))
                .toList();
        assertThat(results).map(CommandResult::code).containsExactly(Failure.CONFLICT, Failure.CONFLICT, 0);
        assertThat(sent(60)).contains("10 ann-phone ESCALATED switch").noneMatch(one -> one.contains("bob"));
    }

    @Test
    void rowThatTeamsShareEscalatesToTheTargetOfEach() {
        start(
                "labels,severity,receivers,escalate\n,critical,chat,pager after 10m\n",
                "chat",
                "pager",
                "pager:team=net",
                "pager:team=shop",
                "pager:team=db");
        switchFails("shop");
        put(12, "server", "db-1", "db", CRITICAL);
        assertThat(sent(60))
                .containsExactly(
                        "0 chat FIRED switch",
                        "10 pager:team=net ESCALATED switch",
                        "11 pager:team=shop ESCALATED switch",
                        "22 pager:team=db ESCALATED switch");
    }

    @Test
    void laterPersonWhoseFirstWayIsACallGetsTheMessageThatFollowsIt() {
        start("labels,receivers\nteam=net,net\nteam=shop,eve\n");
        List<Contact> ways = List.of(
                new Contact("eve/call", Duration.ZERO),
                new Contact("eve/sms", Duration.ofMinutes(2)),
                new Contact("eve/push", Duration.ofMinutes(3)));
        OnCallSettings people = OnCallFixtures.onCallSettings(Map.of(), Map.of("eve", ways), Map.of());
        fixture.configure(new Recipients(Set.of("net", "eve/call", "eve/sms", "eve/push"), people, List.of()), 0);
        switchFails();
        ack(1, "switch", "net", null, null);
        sent(1);
        put(2, "server", "shop-1", "shop", CRITICAL);
        assertThat(sent(60)).containsExactly("2 eve/sms ACKNOWLEDGED switch");
    }

    @Test
    void laterTeamGetsAnIncidentOnlyIfItHasNoOtherReceiver() {
        start("labels,receivers\nteam=net,net\nteam=db,db pager\nteam=shop,shop\n", "net", "db", "pager", "shop");
        fixture.keepIncidents(0, "pager", "shop");
        switchFails();
        ack(1, "switch", "net", null, null);
        sent(1);
        put(2, "server", "db-1", "db", CRITICAL);
        put(3, "server", "shop-1", "shop", CRITICAL);
        assertThat(sent(60)).containsExactly("2 db ACKNOWLEDGED switch", "3 shop ACKNOWLEDGED switch");
    }

    @Test
    void escalationStopsWithTheLastConsequenceOfTheTeam() {
        switchFails("shop");
        put(2, "server", "shop-2", "shop", CRITICAL);
        put(3, "server", "shop-1", "shop", 0);
        put(20, "server", "shop-2", "shop", 0);
        assertThat(sent(60)).filteredOn(one -> one.contains("bob")).containsExactly("6 bob-phone ESCALATED switch");
    }

    @Test
    void teamIsAffectedWithinTheHoursOfItsRow() {
        switchFails("office");
        sent(59);
        assertThat(sent(300)).containsExactly("60 office FIRED switch", "75 boss ESCALATED switch");
    }

    @Test
    void editOfTheTableRestartsNothingAndKeepsAnAcknowledgement() {
        switchFails("shop", "db");
        ack(2, "switch", "shop", null, null);
        sent(3);
        fixture.reload(at(4), with(TABLE.replace("after 7m", "after 8m").replace("after 5m", "after 6m")));
        assertThat(sent(60)).containsExactly("9 boss ESCALATED switch", "10 ann-phone ESCALATED switch");
    }

    @Test
    void teamThatHasEscalatedGoesOnAfterAnEditAndAChangeOfReceivers() {
        switchFails("shop", "web");
        sent(11);
        fixture.reload(at(11), with(TABLE.replace("every 20m", "every 10m")));
        Recipients same = fixture.monitor().recipients();
        fixture.reconfigure(
                at(12),
                new Recipients(same.receivers(), PEOPLE, List.of()),
                new OutputSettings(Map.of(), Set.of(), Set.of(), Map.of()));
        assertThat(sent(17))
                .containsExactlyInAnyOrder(
                        "16 bob-phone ESCALATED switch", "16 manager ESCALATED switch", "16 oncall ESCALATED switch");
    }

    @Test
    void incidentOfATeamIsAcknowledgedAndResolvedThere() {
        fixture.keepIncidents(0, "shop");
        put(0, "server", "n1", "test", CRITICAL);
        put(0, "server", "n2", "test", CRITICAL);
        fixture.put(0, metric("app", "n1", "shop", CRITICAL), metric("app", "n2", "shop", CRITICAL));
        List<String> causes = fixture.alerts().stream()
                .filter(one -> one.alertType().equals("server"))
                .map(Alert::id)
                .toList();
        causes.forEach(id -> fixture.command(
                60, PortFixtures.acknowledge(id, "bob", "", null, null).json()));
        put(2, "server", "n1", "test", 0);
        put(2, "server", "n2", "test", 0);
        Map<String, String> last = new HashMap<>();
        fixture.notifications.stream()
                .filter(one -> one.receiver().equals("shop") && one.state() == NotificationState.PENDING)
                .forEach(
                        one -> last.merge(one.alert().incidentId(), one.change().wire(), (a, b) -> a + " " + b));
        assertThat(last.values()).isNotEmpty().containsOnly("fired acknowledged resolved");
    }

    /** The row of shop goes to eve, who wants a call after 5 minutes and every 10, and no warnings until 02:00. */
    private void routeShopToEve() {
        start("labels,receivers,escalate\nteam=net,nobody,never\nteam=shop,eve,never\n");
        List<Contact> ways =
                List.of(Contact.parse("call after 5m every 10m", "way").to("eve/call"));
        QuietHours quiet = new QuietHours(LocalTime.MIDNIGHT, LocalTime.of(2, 0), ZoneOffset.UTC);
        PersonSettings eve = OnCallFixtures.personSettings(null, ways, quiet, ZoneOffset.UTC, Set.of());
        OnCallSettings people =
                OnCallFixtures.onCallSettings(Map.of(), Map.of("eve", ways), Map.of(), Map.of("eve", eve));
        fixture.configure(new Recipients(Set.of("eve/call"), people, List.of()), 0);
    }

    @Test
    void personOfATeamIsRemindedUntilTheTeamAcknowledges() {
        routeShopToEve();
        switchFails("shop");
        ack(30, "switch", "eve", "eve/call", null);
        assertThat(sent(90))
                .containsExactly(
                        "1 eve/call FIRED switch",
                        "16 eve/call FIRED switch",
                        "26 eve/call FIRED switch",
                        "30 eve/call ACKNOWLEDGED switch");
    }

    @Test
    void warningWaitsForTheEndOfQuietHoursAlthoughItsCauseIsCritical() {
        routeShopToEve();
        switchFails();
        put(1, "server", "shop-1", "shop", WARNING);
        assertThat(fixture.notifications)
                .filteredOn(one -> one.state() == NotificationState.PENDING)
                .map(one -> one.nextAttemptAt())
                .containsExactly(MonitorFixture.at(125 * 60));
        put(2, "server", "shop-2", "shop", CRITICAL);
        assertThat(fixture.notifications)
                .filteredOn(one -> one.state() == NotificationState.PENDING)
                .map(one -> one.nextAttemptAt())
                .endsWith(MonitorFixture.at(7 * 60));
    }

    @Test
    void consequenceThatHasEscalatedBeforeItsCauseFiredEscalatesForItsTeam() {
        put(0, "server", "web-1", "web", CRITICAL);
        put(7, "switch", "sw1", "net", CRITICAL);
        assertThat(sent(23)).contains("7 oncall FIRED switch", "15 manager ESCALATED switch");
    }

    @Test
    void teamsOfAChainHearOfTheCauseAtTheTop() {
        switchFails("test");
        put(2, "app", "test-1", "shop", CRITICAL);
        assertThat(sent(3)).containsExactly("0 net FIRED switch", "2 shop FIRED switch");
    }

    @Test
    void causeThatIsRoutedToNobodyStillReachesTheTeam() {
        put(0, "server", "n1", "test", CRITICAL);
        put(1, "app", "n1", "shop", CRITICAL);
        assertThat(sent(7)).containsExactly("1 shop FIRED server", "6 bob-phone ESCALATED server");
    }

    @Test
    void silencedCauseNotifiesNobodyUntilTheSilenceEnds() {
        Silence silence = ModelFixtures.silence(
                "s",
                List.of(LabelMatcher.equal("alertname", "switch")),
                MonitorFixture.START,
                MonitorFixture.at(3600),
                "ann",
                "",
                MonitorFixture.START);
        fixture.silence(0, SilenceIndex.of(List.of(silence)));
        switchFails("shop");
        assertThat(sent(66))
                .containsExactly("60 net FIRED switch", "60 shop FIRED switch", "65 bob-phone ESCALATED switch");
    }

    @Test
    void causeRuleOfAUserSuppressesForEverybody() {
        put(0, "move", "dc", "test", CRITICAL);
        switchFails("shop");
        assertThat(sent(9)).containsExactly("0 net FIRED switch");
    }

    @Test
    void nextPersonOfAnAffectedTeamIsOneOfThatTeam() {
        switchFails("db");
        sent(1);
        fixture.command(
                at(2),
                PortFixtures.nextPerson(fixture.alert("switch").id(), "db").json());
        assertThat(sent(60)).containsExactly("2 boss ESCALATED switch", "10 ann-phone ESCALATED switch");
    }

    @Test
    void teamsAreStoredWhole() {
        switchFails("shop", "db");
        ack(9, "switch", "bob", null, Duration.ofHours(1));
        LifecycleState tracking = fixture.life(fixture.alert("switch").id()).tracking();
        assertThat(tracking.affected()).hasSize(2);
        assertThat(new StoredAlertJson().tracking(new StoredAlertJson().tracking(tracking)))
                .isEqualTo(tracking);
    }

    @Test
    @Slow
    void fiveThousandConsequencesInFiftyTeamsAreOneMessageATeamAndOnePageOfThePersonTheyShare() {
        List<String> teams = IntStream.range(0, 50).mapToObj(i -> "t" + i).toList();
        start(
                teams.stream()
                        .map(team -> "team=" + team + "," + team + ",")
                        .collect(Collectors.joining("\n", "labels,receivers,escalate\nteam=net,nobody,never\n", "\n")),
                teams.toArray(String[]::new));
        switchFails();
        for (int batch = 0; batch < 500; batch++) {
            double second = at(batch / 500.0);
            fixture.put(
                    second,
                    IntStream.range(10 * batch, 10 * batch + 10)
                            .<Telemetry>mapToObj(i -> metric("server", "n" + i, teams.get(i / 100), CRITICAL))
                            .toList());
        }
        assertThat(sent(4))
                .containsExactlyElementsOf(teams.stream()
                        .map(team -> "0 " + team + " FIRED switch")
                        .toList());
        assertThat(sent(14)).containsExactly("5 oncall ESCALATED switch");
    }
}
