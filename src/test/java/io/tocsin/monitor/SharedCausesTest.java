package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.AlertJson;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.PersonSettings;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.outbox.ChangeFilter;
import io.tocsin.store.outbox.DeliveryTraits;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A switch that no row names takes servers of two teams with it. */
class SharedCausesTest extends SchedulesFixture {
    private static final String TABLE = """
            labels,severity,receivers,escalate
            team=shop,critical,shop ann,ann after 20m every 20m
            team=shop,,shop,never
            team=db,critical,db bob,bob after 20m every 20m
            team=db,,db,never
            team=web,,web,never
            team=test,,nobody,never
            """;

    @BeforeEach
    void switchFails() {
        start(TABLE, "shop", "db", "web");
        put(0, "switch", "sw1", "none", CRITICAL);
        put(1, "server", "shop-1", "shop", CRITICAL);
        put(1, "app", "shop-1", "shop", WARNING);
        put(1, "server", "db-1", "db", CRITICAL);
        sent(1);
    }

    private void bothAcknowledge(double minute) {
        ack(minute, "switch", "ann", null, null);
        ack(minute, "switch", "bob", null, null);
        sent(minute);
    }

    private CommandResult withdraw(double minute, String by) {
        return fixture.command(
                at(minute), new Command.Withdraw(fixture.alert("switch").id(), by, null).json());
    }

    @Test
    void escalationPausesWithTheLastTeamAndEveryChannelIsToldOnce() {
        ack(2, "switch", "ann", null, null);
        assertThat(sent(5))
                .containsExactly(
                        "2 ann-phone ACKNOWLEDGED switch",
                        "2 shop ACKNOWLEDGED switch",
                        "5 oncall ESCALATED switch",
                        "5 slack ESCALATED switch");
        ack(6, "switch", "bob", null, null);
        fixture.restart(at(7));
        put(8, "app", "db-1", "db", WARNING);
        assertThat(sent(120))
                .map(one -> one.replace(" ACKNOWLEDGED switch", ""))
                .containsExactly("6 bob-phone", "6 db", "6 oncall", "6 slack");
        Alert cause = AlertJson.decode(AlertJson.encode(fixture.alert("switch")));
        assertThat(cause.state()).isEqualTo(AlertState.FIRING);
        assertThat(cause.escalationPaused()).isTrue();
        assertThat(cause.nextEscalationAt()).isNull();
        assertThat(cause.teamAcks().people()).isEqualTo("ann, bob");
    }

    @Test
    void thirdTeamIsPagedAndTheManagerOnlyIfItDoesNotRespond() {
        bothAcknowledge(16);
        put(60, "server", "web-1", "web", CRITICAL);
        assertThat(sent(74)).containsExactly("60 slack ACK_EXPIRED switch", "60 web FIRED switch");
        assertThat(sent(75)).contains("75 manager ESCALATED switch");
        ack(76, "switch", "web", null, null);
        assertThat(sent(200)).allMatch(one -> one.contains("ACKNOWLEDGED"));
    }

    @Test
    void phoneOfTheDefaultRoutingWaitsForTheNextLevel() {
        Map<String, DeliveryTraits> traits = Map.of("slack", new DeliveryTraits(ChangeFilter.PUSH, true, true));
        fixture.reconfigure(
                at(1),
                fixture.monitor().recipients(),
                new OutputSettings(Map.of(), Set.of(), Set.of(), Map.of(), traits));
        bothAcknowledge(16);
        put(60, "server", "web-1", "web", CRITICAL);
        assertThat(sent(74)).containsExactly("60 web FIRED switch");
        assertThat(sent(75)).contains("75 slack ESCALATED switch");
    }

    @Test
    void withdrawalResumesItAndLeavesTheOtherTeamAlone() {
        bothAcknowledge(2);
        withdraw(30, "bob");
        assertThat(sent(50))
                .startsWith("30 bob-phone ACK_EXPIRED switch", "30 db ACK_EXPIRED switch")
                .contains("35 oncall ESCALATED switch", "45 manager ESCALATED switch", "50 bob-phone ESCALATED switch")
                .noneMatch(one -> one.contains("ann") || one.contains("shop"));
        assertThat(withdraw(51, "bob").reason()).endsWith("is not acknowledged for your team, only by ann for theirs");
    }

    @Test
    void somebodyOfNoTeamWithdrawsForAll() {
        bothAcknowledge(2);
        withdraw(3, "stranger");
        assertThat(sent(3)).contains("3 ann-phone ACK_EXPIRED switch", "3 bob-phone ACK_EXPIRED switch");
    }

    @Test
    void teamChangesItsDurationAndTheExpiryResumesIt() {
        bothAcknowledge(2);
        Command.Acknowledge again =
                PortFixtures.acknowledge(fixture.alert("switch").id(), "bob", "", null, null);
        fixture.command(at(10), again.lasting(Duration.ofMinutes(30)).json());
        assertThat(sent(39)).isEmpty();
        assertThat(sent(45))
                .contains("40 bob-phone ACK_EXPIRED switch", "45 oncall ESCALATED switch")
                .noneMatch(one -> one.contains("ann"));
    }

    @Test
    void newDurationAlsoRemindsTheTeamUnderAnAcknowledgementForEverybody() {
        bothAcknowledge(2);
        String id = ack(3, "switch", "stranger", null, null).alert().id();
        fixture.command(
                at(10),
                PortFixtures.acknowledge(id, "bob", "", null, null)
                        .lasting(Duration.ofMinutes(30))
                        .json());
        assertThat(sent(40)).contains("40 bob-phone ACK_EXPIRED switch");
    }

    @Test
    void teamPassesItOnWithoutCallingWhoAsks() {
        bothAcknowledge(16);
        fixture.command(at(20), new Command.NextPerson(fixture.alert("switch").id(), "bob", "ann").json());
        assertThat(sent(20))
                .containsExactly(
                        "20 ann-phone ESCALATED switch", "20 db ACK_EXPIRED switch", "20 slack ACK_EXPIRED switch");
    }

    @Test
    void criticalConsequenceWithoutATeamCallsTheDefaultRouteAtOnce() {
        bothAcknowledge(6);
        put(30, "server", "lone-1", "none", CRITICAL);
        fixture.restart(at(31));
        assertThat(sent(40)).contains("30 oncall ACK_EXPIRED switch", "40 manager ESCALATED switch");
    }

    @Test
    void furtherConsequencesInTheSameStepDoNotHideThatItResumes() {
        fixture.reconfigure(
                at(1),
                fixture.monitor().recipients(),
                new OutputSettings(Map.of(), Set.of("slack"), Set.of(), Map.of()));
        ack(2, "switch", "ann", null, null);
        ack(2, "switch", "bob", null, Duration.ofMinutes(28));
        put(29.5, "server", "db-2", "db", CRITICAL);
        assertThat(sent(30)).contains("30 slack ACK_EXPIRED switch");
    }

    @Test
    void testSystemAndWarningInAChannelNeedNoAcknowledgement() {
        put(2, "server", "test-1", "test", CRITICAL);
        put(2, "server", "web-1", "web", WARNING);
        bothAcknowledge(3);
        assertThat(sent(120)).isEmpty();
    }

    @Test
    void pauseOutlastsTheConsequencesButNotTheAcknowledgements() {
        ack(2, "switch", "ann", null, Duration.ofMinutes(58));
        ack(2, "switch", "bob", null, Duration.ofMinutes(28));
        sent(2);
        put(10, "app", "shop-1", "shop", 0);
        put(10, "server", "shop-1", "shop", 0);
        put(10, "server", "db-1", "db", 0);
        assertThat(sent(59)).isEmpty();
        assertThat(sent(65)).contains("60 slack ACK_EXPIRED switch", "65 oncall ESCALATED switch");
    }

    @Test
    void warningThatBecomesCriticalEscalatesAgain() {
        put(2, "app", "shop-1", "shop", 0);
        put(2, "server", "shop-1", "shop", 0);
        put(2, "server", "db-1", "db", 0);
        put(2, "switch", "sw1", "none", 0);
        fixture.restart(at(3), with(TABLE + "team=mail,,ann,never\n"));
        put(40, "switch", "sw2", "none", WARNING);
        put(41, "server", "mail-1", "mail", WARNING);
        ack(42, "switch", "ann", null, null);
        sent(42);
        assertThat(sent(60)).isEmpty();

        put(60, "switch", "sw2", "none", CRITICAL);

        assertThat(sent(75))
                .contains("60 slack RAISED switch", "65 oncall ESCALATED switch", "75 manager ESCALATED switch");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newOutageOfAFlappingCauseEndsTheAcknowledgementsOfItsTeams(boolean alsoForEverybody) {
        bothAcknowledgeAFlappingSwitch();
        if (alsoForEverybody) {
            ack(49.2, "switch", "stranger", null, null);
        }
        put(49.5, "switch", "loose", "none", 0);
        put(50, "switch", "loose", "none", CRITICAL);
        putServers(50.5, 0);
        put(50.5, "switch", "loose", "none", 0);
        sent(57);
        assertThat(fixture.alert("switch").escalationPaused()).isTrue();

        put(57, "switch", "loose", "none", CRITICAL);
        putServers(57, CRITICAL);

        assertThat(fixture.alert("switch").teamAcks().given()).isEmpty();
        assertThat(sent(57)).map(one -> one.split(" ")[1]).containsOnlyOnce("ann-phone", "bob-phone", "slack");
        assertThat(sent(77)).contains("62 oncall ESCALATED switch", "77 ann-phone ESCALATED switch");
    }

    @Test
    void teamHandsBackAServerThatIsStillDownWhileTheFlappingCauseIsFine() {
        bothAcknowledgeAFlappingSwitch();
        put(49.5, "switch", "loose", "none", 0);
        sent(51);

        withdraw(51, "ann");

        assertThat(sent(51)).containsExactly("51 ann-phone ACK_EXPIRED switch", "51 shop ACK_EXPIRED switch");
    }

    @Test
    void serverThatFailsWhileTheFlappingCauseIsFineIsItsOwnPage() {
        bothAcknowledgeAFlappingSwitch();
        put(49.5, "switch", "loose", "none", 0);
        sent(51);

        put(51, "server", "other-1", "none", CRITICAL);

        assertThat(sent(51)).containsExactly("51 slack FIRED server");
    }

    private void bothAcknowledgeAFlappingSwitch() {
        put(2, "app", "shop-1", "shop", 0);
        putServers(2, 0);
        put(2, "switch", "sw1", "none", 0);
        for (int minute = 40; minute < 50; minute++) {
            put(minute - 0.5, "switch", "loose", "none", 0);
            put(minute, "switch", "loose", "none", CRITICAL);
        }
        putServers(49, CRITICAL);
        bothAcknowledge(49.1);
    }

    private void putServers(double minute, double value) {
        put(minute, "server", "shop-1", "shop", value);
        put(minute, "server", "db-1", "db", value);
    }

    @Test
    void warningNeedsNoAcknowledgementWhileQuietHoursHoldItBack() {
        Map<String, List<Contact>> people = new HashMap<>(PEOPLE.people());
        people.put("eve", List.of(new Contact("eve-phone", Duration.ZERO)));
        QuietHours night = new QuietHours(LocalTime.of(22, 0), LocalTime.of(2, 0), ZoneOffset.UTC);
        PersonSettings eve = OnCallFixtures.personSettings(null, people.get("eve"), night, ZoneOffset.UTC, Set.of());
        Set<String> receivers =
                Set.of("log", "slack", "oncall", "manager", "shop", "db", "ann-phone", "bob-phone", "eve-phone");
        fixture.restart(at(2), with(TABLE + "team=mail,,eve,never\n"));
        fixture.configure(
                new Recipients(
                        receivers,
                        OnCallFixtures.onCallSettings(Map.of(), people, Map.of(), Map.of("eve", eve)),
                        List.of()),
                120);
        put(2, "server", "mail-1", "mail", WARNING);
        bothAcknowledge(3);

        assertThat(sent(119)).isEmpty();
        assertThat(sent(125)).contains("120 slack ACK_EXPIRED switch", "125 oncall ESCALATED switch");
    }

    @Test
    void withdrawalByNameEndsOnlyThatPersonsAcknowledgement() {
        bothAcknowledge(2);
        Command ofBob = new Command.Withdraw(fixture.alert("switch").id(), "ann", null, "bob");

        assertThat(fixture.command(at(3), ofBob.json()).reason()).isNull();
        assertThat(fixture.alert("switch").teamAcks().people()).isEqualTo("ann");
        assertThat(sent(3)).contains("3 db ACK_EXPIRED switch").noneMatch(one -> one.contains("shop"));
        assertThat(fixture.command(at(4), ofBob.json()).reason()).endsWith("is not acknowledged by bob");
    }

    @Test
    void causeThatGetsARowEscalatesByIt() {
        bothAcknowledge(2);
        fixture.restart(at(10), with(TABLE + "team=none,,web,boss after 30m\n"));
        assertThat(sent(60)).anyMatch(one -> one.startsWith("10 web")).anyMatch(one -> one.contains("boss ESCALATED"));
    }
}
