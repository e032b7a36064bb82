package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.OnCallSettings.Contact;
import io.tocsin.oncall.Recipients;
import io.tocsin.oncall.service.OnCallJson;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.tracking.AffectedTeam;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** People withdraw an acknowledgement, change its duration, or pass the alert on. */
class HandingBackTest extends SchedulesFixture {
    private String id;

    @BeforeEach
    void annHasAcknowledged() {
        start("labels,receivers,escalate\nteam=db,db ann,\nteam=solo,ann,never\n", "db");
        put(0, "disk", "db-1", "db", CRITICAL);
        id = ack(1, "disk", "ann", "db", null).alert().id();
        sent(1);
    }

    private CommandResult run(double minute, Command command) {
        return fixture.command(at(minute), command.json());
    }

    private Command lasting(Duration duration) {
        return PortFixtures.acknowledge(id, "bob", "", null, null).lasting(duration);
    }

    @Test
    void withdrawalTellsTheRouteWhyAndTheEscalationGoesOn() {
        run(30, new Command.Withdraw(id, "bob", "she is on a train"));
        assertThat(fixture.notifications)
                .map(one -> one.detail())
                .containsOnly("acknowledgement of ann withdrawn by bob: she is on a train");
        assertThat(sent(35))
                .startsWith("30 ann-phone ACK_EXPIRED disk", "30 db ACK_EXPIRED disk")
                .contains("35 oncall ESCALATED disk");
    }

    @Test
    void commandsOfOneInstantCountInTheirOrder() {
        assertThat(ack(2, "disk", "bob", null, null).alert().ack().by()).isEqualTo("ann");
        assertThat(run(2, new Command.Withdraw(id, "ann", null)).alert().state())
                .isEqualTo(AlertState.FIRING);
        CommandResult second = run(2, new Command.Withdraw(id, "bob", null));
        assertThat(second.code()).isEqualTo(Failure.CONFLICT);
        assertThat(second.reason()).isEqualTo("alert " + id + " is not acknowledged");
        assertThat(ack(2, "disk", "bob", null, null).alert().ack().by()).isEqualTo("bob");
        assertThat(sent(60))
                .filteredOn(one -> one.contains(" db "))
                .containsExactly("2 db ACK_EXPIRED disk", "2 db ACKNOWLEDGED disk");
    }

    @Test
    void newDurationCountsFromNowNotifiesNobodyAndOutlastsARestart() {
        assertThat(run(10, lasting(Duration.ofMinutes(30))).alert().ack().by()).isEqualTo("ann");
        fixture.restart(at(11));
        assertThat(sent(40)).containsExactly("40 ann-phone ACK_EXPIRED disk", "40 db ACK_EXPIRED disk");
    }

    @Test
    void configuredDurationIsForNewAcknowledgementsThatNameNone() {
        OnCallSettings recorded = OnCallJson.settings(JsonBinder.decode(
                JsonBinder.encode(OnCallJson.of(PEOPLE.withAckFor(Duration.ofHours(1)))), OnCallJson.class));
        fixture.configure(new Recipients(Set.of("log", "db", "ann-phone"), recorded, List.of()), at(2));
        assertThat(ack(3, "disk", "bob", null, null).alert().ack().expiresAt()).isNull();
        run(4, new Command.Withdraw(id, "ann", null));
        ack(5, "disk", "ann", "ann-phone", null);
        assertThat(sent(65)).contains("65 db ACK_EXPIRED disk");
        assertThat(run(66, lasting(null)).alert().ack().expiresAt()).isNull();
    }

    @Test
    void limitCanBeLifted() {
        run(10, lasting(Duration.ofMinutes(30)));
        run(11, lasting(null));
        assertThat(sent(600)).isEmpty();
    }

    @Test
    void colleagueIsCalledAndTheAlertNeedsAnAcknowledgementAgain() {
        assertThat(run(10, new Command.NextPerson(id, "ann", "bob")).alert().state())
                .isEqualTo(AlertState.FIRING);
        assertThat(sent(10)).containsExactly("10 bob-phone ESCALATED disk", "10 db ESCALATED disk");
        assertThat(sent(15)).contains("15 oncall ESCALATED disk");
    }

    @Test
    void withoutANameTheNextLevelOfTheRulesIsReached() {
        run(10, PortFixtures.nextPerson(id, "ann"));
        assertThat(sent(10)).containsExactly("10 db ESCALATED disk", "10 oncall ESCALATED disk");
    }

    @Test
    void keyInACallEndsOnlyThePersonsOwnAcknowledgement() {
        assertThat(run(2, new Command.NextPerson(id, "bob", null, true)).reason())
                .isEqualTo("ann has acknowledged the alert");
        assertThat(sent(2)).isEmpty();

        run(3, new Command.NextPerson(id, "ann", null, true));
        assertThat(sent(3)).contains("3 oncall ESCALATED disk");
    }

    @Test
    void keyInACallKeepsWhatAColleagueHasAcknowledgedForTheTeam() {
        put(2, "switch", "sw1", "none", CRITICAL);
        put(3, "server", "db-2", "db", CRITICAL);
        String cause = ack(4, "switch", "bob", "db", null).alert().id();
        sent(4);

        assertThat(run(5, new Command.NextPerson(cause, "ann", null, true)).reason())
                .isEqualTo("bob has acknowledged the alert");
        assertThat(sent(60)).isEmpty();
    }

    @Test
    void causeIsPassedOnAtTheSeverityOfThePersonsWorstConsequence() {
        Map<String, List<Contact>> people = Map.of(
                "ann",
                PEOPLE.people().get("ann"),
                "bob",
                List.of(
                        new Contact("bob-mail", Duration.ZERO),
                        new Contact("bob-phone", Duration.ZERO, null, Severity.CRITICAL)));
        fixture.configure(
                new Recipients(
                        Set.of("log", "db", "ann-phone", "bob-mail", "bob-phone"),
                        OnCallFixtures.onCallSettings(Map.of(), people, Map.of()),
                        List.of()),
                at(2));
        put(2, "switch", "sw1", "none", CRITICAL);
        put(3, "server", "solo-1", "solo", WARNING);
        put(4, "server", "solo-2", "solo", CRITICAL);
        String cause = ack(5, "switch", "ann", null, null).alert().id();

        run(6, new Command.NextPerson(cause, "ann", "bob"));

        assertThat(sent(6)).contains("6 bob-phone ESCALATED switch");
    }

    @Test
    void refusedEscalationKeepsTheAcknowledgement() {
        put(2, "fan", "solo-1", "solo", CRITICAL);
        Alert before = ack(3, "fan", "ann", null, null).alert();
        sent(3);
        assertThat(run(4, PortFixtures.nextPerson(before.id(), "ann")).reason()).contains("no one else");
        assertThat(run(4, new Command.NextPerson(before.id(), "ann", "bbo")).reason())
                .contains("no rota or person bbo");
        assertThat(sent(60)).isEmpty();
        assertThat(fixture.alert("fan")).isEqualTo(before);
    }

    @Test
    void jumpOfTheClockKeepsWhereATeamHasAcknowledged() {
        put(2, "switch", "sw1", "solo", CRITICAL);
        put(3, "server", "db-2", "db", CRITICAL);
        String cause =
                ack(4, "switch", "stranger", "db", Duration.ofHours(1)).alert().id();
        AffectedTeam team =
                fixture.monitor().registry().life(cause).tracking().affected().get(0);
        assertThat(team.moved(at -> at.minusSeconds(600)).ack().via()).isEqualTo("db");
    }
}
