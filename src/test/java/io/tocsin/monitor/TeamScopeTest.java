package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.AlertState;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.oncall.Absence;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.AccountScope;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For whom a response to a shared cause counts, by the matchers of an account, a named team or a similar name. */
class TeamScopeTest extends SchedulesFixture {
    private static final String TABLE = """
            labels,receivers,escalate
            team=net,net,ann after 10m
            team=shop,shop,bob after 5m
            team=db,db,boss after 7m
            team=~a|b,shared,never
            """;

    @BeforeEach
    void table() {
        start(TABLE, "net", "shop", "db", "shared");
    }

    private String switchFails(String... teams) {
        put(0, "switch", "sw1", "net", CRITICAL);
        for (String team : teams) {
            put(1, "server", team + "-1", team, CRITICAL);
        }
        sent(1);
        return fixture.alert("switch").id();
    }

    /** Runs a command of an account of a team, which is called eve. */
    private CommandResult as(String team, double minute, Command command) {
        AccountScope scope = AccountScope.of("eve", List.of(List.of(LabelMatcher.equal("team", team))));
        return fixture.command(at(minute), Command.Limited.to(scope, command).json());
    }

    private static Command.Acknowledge ack(String id) {
        return PortFixtures.acknowledge(id, "eve", "", null, null);
    }

    @Test
    void affectedTeamAcknowledgesWithdrawsAndEscalatesOnlyItsOwnPart() {
        String id = switchFails("shop", "db");
        assertThat(as("db", 2, ack(id)).reply(false).getJsonArray("acknowledged_for"))
                .containsExactly("db");
        assertThat(as("shop", 2, new Command.Withdraw(id, "eve", null)).code()).isEqualTo(Failure.CONFLICT);
        assertThat(as("net", 2, new Command.Withdraw(id, "eve", null)).reason())
                .endsWith("and the acknowledgement for db does not");
        assertThat(as("shop", 3, PortFixtures.nextPerson(id, "eve")).reason()).isNull();
        assertThat(as("db", 20, new Command.Withdraw(id, "eve", null)).reason()).isNull();
        assertThat(sent(30))
                .containsExactly(
                        "2 db ACKNOWLEDGED switch",
                        "3 bob-phone ESCALATED switch",
                        "10 ann-phone ESCALATED switch",
                        "20 db ACK_EXPIRED switch",
                        "27 boss ESCALATED switch");
    }

    @Test
    void affectedTeamLeavesTheCauseAndTheAcknowledgementOfItsOwnersAlone() {
        String id = switchFails("db");
        assertThat(as("net", 2, ack(id)).alert().state()).isEqualTo(AlertState.ACKNOWLEDGED);
        assertThat(Stream.of(
                        new Command.Withdraw(id, "eve", null),
                        PortFixtures.nextPerson(id, "eve"),
                        ack(id).lasting(Duration.ofMinutes(1)),
                        new Command.Resolve(id, "eve", null),
                        new Command.HandsOff(id, "eve", null)))
                .allSatisfy(command -> assertThat(as("db", 3, command).code()).isEqualTo(Failure.FORBIDDEN));
        assertThat(fixture.alert("switch").ack().expiresAt()).isNull();
    }

    @Test
    void teamThatIsNotAffectedOrSharesItsRouteWithAnotherIsRefused() {
        String id = switchFails("a", "b");
        assertThat(as("db", 2, ack(id)).reason())
                .isEqualTo("eve may change only what matches team=\"db\", and alert " + id + " (switch "
                        + fixture.alert("switch").subject() + ") does not");
        assertThat(as("a", 2, ack(id)).code()).isEqualTo(Failure.FORBIDDEN);
    }

    /** Ann is on the own route of the switch, which her account's matchers do not reach. */
    @Test
    void consequenceWhoseMessageStandsForTheCauseDoesNotAcknowledgeThatForEverybody() {
        put(0, "server", "db-1", "db", CRITICAL);
        put(1, "switch", "sw1", "net", CRITICAL);
        AccountScope scope = AccountScope.of("ann", List.of(List.of(LabelMatcher.equal("team", "db"))));
        Command ack = PortFixtures.acknowledge(fixture.alert("server").id(), "ann", "", null, null);
        fixture.command(at(2), Command.Limited.to(scope, ack).json());

        assertThat(fixture.alert("server").state()).isEqualTo(AlertState.ACKNOWLEDGED);
        assertThat(fixture.alert("switch").state()).isEqualTo(AlertState.FIRING);
    }

    @Test
    void nodeIsForgottenOnlyIfEachOfItsAlertsMatches() {
        put(0, "one", "n1", "db", WARNING);
        put(0, "other", "n1", "shop", WARNING);
        Command forget = new Command.Forget("default", "n1", "eve", null);
        assertThat(as("db", 1, forget).code()).isEqualTo(Failure.FORBIDDEN);
        assertThat(fixture.alerts()).hasSize(2);

        put(1, "one", "n2", "db", WARNING);
        assertThat(as("db", 2, new Command.Forget("default", "n2", "eve", null)).reason())
                .isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bob", "bob@laptop", "BOB@example.org", "CORP\\bob"})
    void similarNameIsThatPerson(String name) {
        String id = switchFails("shop", "db");
        assertThat(fixture.monitor().teamChoices(fixture.life(id), name)).isEmpty();
        assertThat(ack(2, "switch", name, null, null).reply(false).getJsonArray("acknowledged_for"))
                .containsExactly("shop");
        assertThat(sent(9)).containsExactly("2 shop ACKNOWLEDGED switch", "8 boss ESCALATED switch");
    }

    @Test
    void nameThatFitsTwoPeopleIsNeitherOfThem() {
        OnCallSettings twins =
                OnCallFixtures.onCallSettings(Map.of(), Map.of("bob", List.of(), "Bob", List.of()), Map.of());
        Recipients recipients = new Recipients(Set.of(), twins, List.of());
        assertThat(Stream.of("bob@laptop", "bob", "Bob").map(recipients::personMeant))
                .containsExactly("bob@laptop", "bob", "Bob");
    }

    @Test
    void strangerCanNameATeamAndIsOtherwiseToldThatItCountedForAll() {
        String id = switchFails("shop", "db");
        assertThat(fixture.monitor().teamChoices(fixture.life(id), "eve")).containsExactly("db", "shop");
        assertThat(fixture.command(at(2), ack(id).json().put("for_team", "bd")).reason())
                .endsWith("is not routed to \"bd\"; it affects db, shop");
        assertThat(fixture.command(at(2), ack(id).json().put("for_team", "db"))
                        .reply(false)
                        .getJsonArray("acknowledged_for"))
                .containsExactly("db");
        assertThat(ack(3, "switch", "eve@laptop", null, null).reply(false).getJsonArray("for_all_teams"))
                .containsExactly("shop");
    }

    /** Ann is on the routes of both teams, so her name alone would acknowledge for both. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void acknowledgementForOneTeamDoesNotCoverATeamThatIsAffectedLater(boolean byMatchers) {
        start(
                TABLE.replace("bob after 5m", "ann after 5m")
                        .replace("boss after 7m", "ann after 7m")
                        .replace("net,ann after 10m", "net,never"),
                "net",
                "shop",
                "db");
        Command ack = PortFixtures.acknowledge(switchFails("shop"), "ann", "", null, null);
        AccountScope scope = AccountScope.of("ann", List.of(List.of(LabelMatcher.equal("team", "shop"))));
        Command limited =
                byMatchers ? Command.Limited.to(scope, ack) : new Command.Limited(ack, AccountScope.ALL, "shop");
        fixture.command(at(2), limited.json());
        fixture.restart(at(2.5));
        put(3, "server", "db-1", "db", CRITICAL);
        put(4, "server", "shop-2", "shop", WARNING);
        assertThat(sent(12))
                .filteredOn(one -> !one.equals("4 shop ACKNOWLEDGED switch"))
                .containsExactly("2 shop ACKNOWLEDGED switch", "3 db FIRED switch", "10 ann-phone ESCALATED switch");
    }

    @Test
    void teamThatIsNamedByTheReceiverOfItsPersonIsNotTakenForEverybody() {
        String id = switchFails("shop", "db");
        assertThat(sent(6)).containsExactly("6 bob-phone ESCALATED switch");
        fixture.command(at(7), ack(id).json().put("for_team", "bob-phone"));
        assertThat(fixture.alert("switch").state()).isEqualTo(AlertState.FIRING);
        assertThat(sent(9)).contains("7 shop ACKNOWLEDGED switch", "8 boss ESCALATED switch");
    }

    /** Silences from a minute until minute 60, by an account with {@code team=net}. */
    private void netSilences(double minute, String matcher) {
        fixture.silence(at(minute), SilenceIndex.of(List.of(ofNet(minute, 60, matcher))));
    }

    private Silence ofNet(double minute, double until, String matcher) {
        List<LabelMatcher> own = List.of(LabelMatcher.equal("team", "net"));
        double second = at(minute);
        return new Silence(
                "s" + minute,
                AccountScope.together(List.of(LabelMatcher.parse(matcher)), own),
                MonitorFixture.at(second),
                MonitorFixture.at(until * 60),
                "eve",
                "new firmware",
                MonitorFixture.at(second),
                own,
                MonitorFixture.at(second),
                null);
    }

    @Test
    void teamsAreToldAgainIfALongerSilenceFollows() {
        switchFails("db");
        Silence first = ofNet(2, 60, "node=sw1");
        fixture.silence(at(2), SilenceIndex.of(List.of(first)));
        assertThat(sent(9)).containsExactly("2 db ACKNOWLEDGED switch");
        fixture.silence(at(10), SilenceIndex.of(List.of(first, ofNet(10, 100_000, "node=sw1"))));
        put(11, "server", "db-2", "db", CRITICAL);
        assertThat(sent(90)).containsExactly("10 db ACKNOWLEDGED switch");
    }

    @Test
    void editInTheLastMomentLeavesNoGapThoughTheMonitorHearsOfItAfterTheFormerEnd() {
        switchFails();
        Silence first = ofNet(2, 10, "node=sw1");
        fixture.silence(at(2), SilenceIndex.of(List.of(first)));
        sent(9);
        fixture.silence(10.1 * 60, SilenceIndex.of(List.of(first.editedTo(ofNet(9.9, 20, "node=sw1")))));
        assertThat(sent(19)).isEmpty();
        fixture.silence(20.1 * 60, SilenceIndex.of(List.of(ofNet(19.9, 30, "node=~sw1|sw2"))));
        assertThat(sent(29)).isEmpty();
        assertThat(sent(31)).isNotEmpty();
    }

    @Test
    void teamsAreToldAgainIfTheSilenceIsExtended() {
        switchFails("db");
        Silence first = ofNet(2, 60, "node=sw1");
        fixture.silence(at(2), SilenceIndex.of(List.of(first)));
        assertThat(sent(9)).containsExactly("2 db ACKNOWLEDGED switch");
        fixture.silence(at(10), SilenceIndex.of(List.of(first.editedTo(ofNet(10, 100_000, "node=sw1")))));
        assertThat(sent(90)).containsExactly("10 db ACKNOWLEDGED switch");
    }

    @Test
    void incidentOfAnAlertThatFlapsOpensAgainWhenItsSilenceEnds() {
        start("labels,receivers,escalate\nteam=net,net,never\n", "net");
        Recipients all = fixture.monitor().recipients();
        fixture.reconfigure(0, all, new OutputSettings(Map.of(), Set.of(), Set.of("net"), Map.of()));
        for (int minute = 0; minute <= 90; minute++) {
            put(minute, "switch", "loose", "net", minute % 2 == 0 ? CRITICAL : 0);
            if (minute == 30) {
                assertThat(fixture.alert("switch").suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
                sent(minute);
                netSilences(minute, "node=loose");
            }
        }
        assertThat(sent(90)).containsExactly("30 net ACKNOWLEDGED switch", "60 net FIRED switch");
    }

    @Test
    void teamsThatKnowACauseAreToldOnceOfItsSilenceAndNotifiedWhenThatEnds() {
        switchFails("shop", "db");
        netSilences(2, "node=sw1");
        assertThat(fixture.notifications).isNotEmpty().allMatch(Notification::isSilenceNotice);
        fixture.restart(at(3));
        put(4, "server", "db-2", "db", CRITICAL);
        put(5, "server", "db-3", "db", WARNING);
        assertThat(sent(59)).containsExactlyInAnyOrder("2 db ACKNOWLEDGED switch", "2 shop ACKNOWLEDGED switch");
        assertThat(sent(65))
                .containsExactlyInAnyOrder(
                        "60 net FIRED switch",
                        "60 db FIRED switch",
                        "60 shop FIRED switch",
                        "65 bob-phone ESCALATED switch");
    }

    @Test
    void causeThatFiresDuringTheSilenceIsToldOnceToEachOtherTeamHoweverOftenItsAlertsReturn() {
        netSilences(0, "node=sw1");
        put(0, "switch", "sw1", "net", CRITICAL);
        put(0, "server", "net-1", "net", CRITICAL);
        for (int i = 0; i < 300; i++) {
            put(1, "server", "db-" + i, "db", CRITICAL);
        }
        for (int minute = 2; minute < 10; minute++) {
            put(minute, "server", "shop-1", "shop", minute % 2 == 0 ? CRITICAL : 0);
        }
        assertThat(fixture.notifications)
                .filteredOn(Notification::isSilenceNotice)
                .allMatch(one -> ChangeFilter.MESSAGES.skips(one, "unknown").isEmpty());
        assertThat(sent(59)).containsExactly("1 db ACKNOWLEDGED switch", "2 shop ACKNOWLEDGED switch");
    }

    @Test
    void teamThatHasOnlyIncidentsGetsOneThatIsAcknowledgedAndEndsWithTheCause() {
        Recipients all = fixture.monitor().recipients();
        fixture.reconfigure(0, all, new OutputSettings(Map.of(), Set.of(), Set.of("db", "net"), Map.of()));
        netSilences(0, "node=sw1");
        put(0, "switch", "sw1", "net", CRITICAL);
        put(1, "server", "db-1", "db", CRITICAL);
        put(2, "server", "db-2", "db", CRITICAL);
        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("db") && one.state() != NotificationState.SKIPPED)
                .singleElement()
                .matches(one -> one.isTaken()
                        && ChangeFilter.PAGERDUTY.skips(one, "unknown").isEmpty());
        put(9, "server", "db-1", "db", 0);
        put(9, "server", "db-2", "db", 0);
        put(10, "switch", "sw1", "net", 0);
        assertThat(sent(70)).containsExactly("1 db ACKNOWLEDGED switch", "10 db RESOLVED switch");
    }

    @Test
    void personOfAnAffectedTeamWhoIsAwayIsPassedOverAlsoIfThatBeginsMeanwhile() {
        start("labels,receivers,escalate\nteam=net,net,never\nteam=db,ann bob,ann after 5m every 5m\n", "net");
        Set<String> receivers = fixture.monitor().recipients().receivers();
        Absence away = new Absence("1", "ann", MonitorFixture.at(8 * 60), MonitorFixture.at(86_400), "ann");
        fixture.configure(new Recipients(receivers, PEOPLE, List.of(), Map.of(), List.of(away)), 0);
        switchFails("db");
        assertThat(sent(12)).containsExactly("6 ann-phone ESCALATED switch", "11 bob-phone ESCALATED switch");

        put(13, "server", "db-1", "db", 0);
        put(13, "switch", "sw1", "net", 0);
        sent(120);
        put(120, "switch", "sw2", "net", CRITICAL);
        put(121, "server", "db-2", "db", CRITICAL);
        assertThat(sent(127))
                .containsExactly(
                        "120 net FIRED switch", "121 bob-phone FIRED switch", "126 bob-phone ESCALATED switch");
    }

    @Test
    void namingTheAuthorWithdrawsNothingOfAnotherTeam() {
        String id = switchFails("shop", "db");
        as("db", 2, ack(id));
        assertThat(as("shop", 2, new Command.Withdraw(id, "sam", null, "eve")).reason())
                .endsWith("and the acknowledgement for db does not");
    }

    @Test
    void silenceOfAWholeTeamStillLeavesTheOthersTheirOwnAlerts() {
        netSilences(0, "team=net");
        put(0, "switch", "sw1", "net", CRITICAL);
        put(1, "server", "db-1", "db", CRITICAL);
        assertThat(sent(8)).containsExactly("1 db FIRED server", "8 boss ESCALATED server");
    }
}
