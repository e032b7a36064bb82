package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.monitor.port.Command;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.StoredAlert;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Key 2 in a call, and "Escalate now". */
class RequestedEscalationsTest extends RotaFixture {
    private static final List<String> THREE = List.of("ann", "bob", "eve");

    /** Returns the reason of a refusal, or null. */
    private String ask(double minute, String type, String by, String to) {
        due(minute);
        Command command = new Command.NextPerson(fixture.alert(type).id(), by, to);
        return fixture.command(minute * 60, command.json()).reason();
    }

    private StoredAlert life() {
        return fixture.monitor().registry().life(fixture.alert("load").id());
    }

    @Test
    void rotaOfTwoWithoutAManagerReachesItsSecondPerson() {
        start(SHIPPED, List.of("ann", "bob"));
        put(0, "load", "n1", "db", CRITICAL);
        assertThat(ask(8.5, "load", "ann", null)).isNull();
        assertThat(due(9))
                .containsExactlyInAnyOrder("8 slack ESCALATED", "8 bob/sms ESCALATED", "11 bob/call ESCALATED");
    }

    @Test
    void refusalChangesNothing() {
        start(SHIPPED, List.of("ann"));
        put(0, "load", "n1", "db", CRITICAL);
        at(7);
        StoredAlert before = life();
        assertThat(ask(7, "load", "ann", null)).isEqualTo("there is no one else to escalate to");
        assertThat(life()).isEqualTo(before);
        assertThat(due(14.9)).isEmpty();
        assertThat(due(15)).contains("15 ann/call ESCALATED");
    }

    @Test
    void levelsThatReachNobodyNewArePassedOver() {
        start("receivers,escalate\nchat oncall,chat oncall after 5m; oncall after 10m; kim after 1h\n", THREE, "kim");
        put(0, "load", "n1", "db", CRITICAL);
        assertThat(ask(4, "load", "ann", null)).isNull();
        assertThat(due(200))
                .containsExactlyInAnyOrder("4 chat ESCALATED", "4 kim/sms ESCALATED", "7 kim/call ESCALATED");
    }

    @Test
    void withoutAFurtherLevelTheRotaIsAskedInItsOrder() {
        start(NEVER, THREE);
        put(0, "load", "n1", "db", CRITICAL);
        assertThat(ask(4, "load", "ann", null)).isNull();
        assertThat(due(4)).containsExactlyInAnyOrder("4 bob/sms ESCALATED", "7 bob/call ESCALATED");
        assertThat(ask(4.1, "load", "bob", null)).isNull();
        assertThat(due(5)).containsExactlyInAnyOrder("4 eve/sms ESCALATED", "7 eve/call ESCALATED");
        assertThat(ask(9, "load", "eve", null)).isEqualTo("there is no one else to escalate to");
    }

    @Test
    void rotaGoesOnIfThePersonWhoWasAskedForCannotBeReached() {
        start(NEVER, THREE);
        put(0, "load", "n1", "db", CRITICAL);
        assertThat(ask(4, "load", "ann", null)).isNull();
        due(8);
        fail(8, "bob", ContactMethodKind.SMS, ContactMethodKind.CALL);
        assertThat(due(30))
                .containsExactlyInAnyOrder("8 eve/sms ESCALATED", "11 eve/call ESCALATED", "8 chat ESCALATED");
    }

    @Test
    void twoPeopleWhoAskAtOnceWakeOneMore() {
        start(NEVER, THREE, "kim");
        put(0, "load", "n1", "db", CRITICAL);
        assertThat(ask(4, "load", "ann", null)).isNull();
        assertThat(ask(4.1, "load", "kim", null)).isEqualTo("ann has just escalated the alert to bob");
        assertThat(ask(4.1, "load", "kim", "bob")).isEqualTo("ann has just escalated the alert to bob");
        assertThat(due(30)).isEmpty();
    }

    @Test
    void namedPersonIsNotifiedAndTheLevelsKeepTheirTimes() {
        start(SHIPPED, THREE, "kim");
        put(0, "load", "n1", "db", CRITICAL);
        assertThat(ask(2, "load", "ann", "kim")).isNull();
        assertThat(due(4.9)).containsExactlyInAnyOrder("2 kim/sms ESCALATED", "5 kim/call ESCALATED");
        assertThat(due(14.9)).contains("5 ann/sms ESCALATED").noneMatch(one -> one.contains("bob"));
        assertThat(due(15)).contains("15 bob/sms ESCALATED");
    }

    @Test
    void nameThatLeadsToNoOneIsRefused() {
        start(NEVER, THREE, "kim");
        put(0, "load", "n1", "db", CRITICAL);
        fail(1, "kim", ContactMethodKind.SMS, ContactMethodKind.CALL);
        assertThat(ask(2, "load", "ann", "oncal")).contains("there is no rota or person oncal", "oncall");
        assertThat(ask(2, "load", "ann", "kim")).startsWith("kim cannot be reached (kim/sms is refused");
        assertThat(ask(2, "load", "ann", "oncall")).startsWith("oncall (ann) leads to no one else");
        assertThat(life().alert().level()).isZero();
    }

    @Test
    void affectedTeamAsksItsOwnRota() {
        start("labels,receivers,escalate\nteam=net,net,kim after 1h\nteam=db,chat oncall,never\n", THREE, "kim");
        put(0, "switch", "sw1", "net", CRITICAL);
        put(1, "server", "db-1", "db", CRITICAL);
        assertThat(ask(5, "switch", "ann", null)).isNull();
        assertThat(due(30)).containsExactlyInAnyOrder("5 bob/sms ESCALATED", "8 bob/call ESCALATED");
    }
}
