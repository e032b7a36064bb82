package io.tocsin.monitor;

import static io.tocsin.recipients.ContactMethodKind.CALL;
import static io.tocsin.recipients.ContactMethodKind.SMS;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Severity;
import io.tocsin.notify.NotificationText;
import io.tocsin.oncall.OnCallSettings.Contact;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Somebody is reached, or everybody knows. */
class StandInsTest extends RotaFixture {
    private static final List<String> THREE = List.of("ann", "bob", "eve");
    private static final String WHY = "ann cannot be reached (ann/sms is refused; ann/call is refused)";

    @Override
    List<Contact> contacts(String person) {
        return List.of(
                new Contact(person + "/sms", Duration.ZERO),
                new Contact(person + "/call", Duration.ofMinutes(3), null, Severity.CRITICAL));
    }

    private void fires(double minute, double severity) {
        put(minute, "load", "n1", "db", severity);
        due(minute);
    }

    @Test
    void nobodyWaitsForAMethodThatHasFailed() {
        start(NEVER, THREE);
        fires(0, CRITICAL);
        fail(1, "ann", SMS);
        assertThat(due(30)).containsExactly("1 ann/call FIRED");
    }

    @Test
    void nextPersonIsNotifiedWhenTheLastMethodFailsAndTheTeamIsToldWhy() {
        start(NEVER, THREE);
        fires(0, CRITICAL);
        restart(4);
        fail(5, "ann", SMS, CALL);
        assertThat(detail("chat")).isEqualTo(WHY + ", so bob is notified instead");
        assertThat(due(6)).containsExactlyInAnyOrder("5 bob/sms ESCALATED", "8 bob/call ESCALATED", "5 chat ESCALATED");
        restart(7);
        assertThat(due(9)).isEmpty();
        fail(10, "bob", SMS, CALL);
        assertThat(due(90))
                .containsExactlyInAnyOrder("10 eve/sms ESCALATED", "13 eve/call ESCALATED", "10 chat ESCALATED");
    }

    @Test
    void failingMethodsAreStillTriedForACriticalAlert() {
        start(NEVER, THREE);
        fail(0, "ann", SMS, CALL);
        put(1, "load", "n1", "db", CRITICAL);
        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("chat"))
                .extracting(NotificationText::detail)
                .containsExactly(WHY + ", so bob is notified instead");
        assertThat(due(30))
                .containsExactlyInAnyOrder(
                        "1 chat FIRED", "1 ann/sms FIRED", "4 ann/call FIRED", "1 bob/sms FIRED", "4 bob/call FIRED");
    }

    @Test
    void warningGoesOnlyToMethodsThatWorkAndTakeIt() {
        start(NEVER, THREE);
        fail(0, "ann", SMS, CALL);
        put(1, "load", "n1", "db", WARNING);
        assertThat(due(30)).containsExactlyInAnyOrder("1 chat FIRED", "1 bob/sms FIRED");
    }

    @Test
    void fallToAWarningWithdrawsTheCallThatIsForCriticalAlerts() {
        start(NEVER, THREE);
        fires(0, CRITICAL);
        put(1, "load", "n1", "db", WARNING);
        assertThat(due(30)).containsExactlyInAnyOrder("1 chat FELL", "1 ann/sms FELL", "ann/call withdrawn");
    }

    @Test
    void defaultRoutingAppliesWhenNoOneOfTheRotaCanBeReached() {
        start(NEVER, List.of("ann", "bob"));
        fail(0, "bob", SMS, CALL);
        fires(0, CRITICAL);
        fail(5, "ann", SMS, CALL);
        assertThat(detail("slack")).contains(WHY);
        assertThat(due(30)).contains("5 chat ESCALATED", "5 slack ROUTED");
        fail(31, "bob");
        assertThat(detail("bob/sms")).isEqualTo("bob can be reached again");
    }

    @Test
    void nextStepFollowsAtOnceWhenAPersonHasNoStandIn() {
        start("receivers,escalate\nchat ann,ann after 5m; kim after 30m\n", List.of("bob"), "ann", "kim");
        fires(0, CRITICAL);
        fail(4, "ann", SMS, CALL);
        assertThat(detail("kim/sms")).startsWith("Early, as those who were notified cannot be reached");
        assertThat(due(90))
                .contains("4 kim/sms ESCALATED", "7 kim/call ESCALATED", "4 chat ESCALATED")
                .noneMatch(one -> one.contains("slack") || one.startsWith("30"));
    }

    @Test
    void managerFollowsAtOnceWhenTheShippedEscalationFindsThatNoOneCanBeReached() {
        start(SHIPPED, List.of("ann"), "manager");
        fires(0, CRITICAL);
        due(8);
        fail(9, "ann", SMS, CALL);
        assertThat(due(9)).contains("9 manager/sms ESCALATED", "9 slack ESCALATED");
        assertThat(due(23)).isEmpty();
    }

    @Test
    void teamThatACauseAffectsGetsItsStandIn() {
        start("labels,receivers,escalate\nteam=net,net,never\nteam=db,chat oncall,never\n", THREE);
        put(0, "switch", "sw1", "net", CRITICAL);
        put(1, "server", "db-1", "db", CRITICAL);
        due(4);
        fail(5, "ann", SMS, CALL);
        assertThat(sent(30))
                .containsExactlyInAnyOrder(
                        "5 bob/sms ESCALATED switch", "5 bob/call ESCALATED switch", "5 chat ESCALATED switch");
    }

    @Test
    void standInHearsOfTheResolutionAlthoughThePersonOnCallIsBack() {
        start(NEVER, THREE);
        fail(0, "ann", SMS, CALL);
        fires(1, CRITICAL);
        fail(10, "ann");
        put(20, "load", "n1", "db", 0);
        assertThat(due(30)).contains("20 ann/sms RESOLVED", "20 bob/sms RESOLVED");
    }

    @Test
    void personWhomARowNamesHearsOfTheResolutionAfterTheShift() {
        start("receivers,escalate\noncall ann,never\n", THREE);
        put(1, "load", "n1", "db", CRITICAL);
        put(70, "load", "n1", "db", 0);
        assertThat(due(80)).contains("70 ann/sms RESOLVED");
    }

    @Test
    void resolutionThatWasSkippedAfterAShiftKeepsNoLaterOneWaiting() {
        start("receivers,escalate,group_wait\noncall,never,5m\n", THREE);
        put(1, "load", "n1", "db", CRITICAL);
        put(70, "load", "n1", "db", 0);
        assertThat(due(80)).contains("ann/sms withdrawn");
        put(190, "load", "n2", "db", CRITICAL);
        put(200, "load", "n2", "db", 0);
        assertThat(due(210)).contains("200 ann/sms RESOLVED");
    }

    @Test
    void methodThatWorksAgainDoesNotCancelTheCallOfTheStandIn() {
        start(NEVER, THREE);
        fail(0, "ann", SMS, CALL);
        fires(1, CRITICAL);
        restart(1.5);
        fail(2, "ann", CALL);
        assertThat(due(30)).isEmpty();
    }

    @Test
    void warningGoesToTheNextPersonIfOnlyTheCallForCriticalAlertsWorks() {
        start(NEVER, THREE);
        fires(0, WARNING);
        fail(1, "ann", SMS);
        assertThat(due(1)).containsExactly("1 bob/sms ESCALATED");
        put(2, "other", "n2", "db", WARNING);
        assertThat(due(30)).containsExactlyInAnyOrder("2 chat FIRED", "2 bob/sms FIRED");
    }

    @Test
    void warningTriesAFailingMethodIfThereIsNoOneElse() {
        start(NEVER, List.of("ann"));
        fail(0, "ann", SMS);
        put(1, "load", "n1", "db", WARNING);
        assertThat(due(30)).containsExactlyInAnyOrder("1 chat FIRED", "1 ann/sms FIRED");
    }

    @Test
    void personWhoIsAwayIsTheLastResortForTheOneWhoHasOverriddenTheShift() {
        start(NEVER, THREE);
        override(0, "bob");
        fires(0, CRITICAL);
        fail(4, "bob", SMS, CALL);
        assertThat(due(9)).containsExactlyInAnyOrder("4 eve/sms ESCALATED", "7 eve/call ESCALATED", "4 chat ESCALATED");
        fail(10, "eve", SMS, CALL);
        assertThat(due(30)).contains("10 ann/sms ESCALATED");
    }

    @Test
    void acknowledgedAlertNeedsNoStandIn() {
        start(NEVER, THREE);
        fires(0, CRITICAL);
        ack(1, "load", "ann", null, null);
        due(1);
        fail(2, "ann", SMS, CALL);
        override(2.5, "eve");
        assertThat(due(30)).isEmpty();
    }

    @Test
    void overrideMovesTheCallThatWaitsToTheNewPerson() {
        start(NEVER, THREE);
        fires(0, CRITICAL);
        override(1.25, "bob");
        assertThat(detail("bob/sms")).isEqualTo("bob is on call now, in place of ann");
        assertThat(due(30)).containsExactlyInAnyOrder("ann/call withdrawn", "3 bob/sms FIRED", "6 bob/call FIRED");
    }

    @Test
    void handOverMovesTheCallThatWaitsAlsoAfterARestart() {
        start(NEVER, THREE);
        fires(58, CRITICAL);
        restart(59);
        assertThat(due(200)).containsExactlyInAnyOrder("ann/call withdrawn", "61 bob/sms FIRED", "64 bob/call FIRED");
    }

    @Test
    void handOverNotifiesNoOneIfNothingWaits() {
        start(NEVER, THREE);
        fires(50, CRITICAL);
        override(55, "eve");
        assertThat(due(300)).isEmpty();
    }

    @Test
    void secondLevelAlsoNotifiesTheNextPersonOfTheRota() {
        start(SHIPPED, THREE);
        fires(0, CRITICAL);
        assertThat(due(14)).noneMatch(one -> one.contains("bob"));
        at(15);
        assertThat(detail("bob/sms")).endsWith("to oncall (ann), oncall/next (bob)");
        assertThat(due(15)).contains("15 ann/call ESCALATED", "15 bob/sms ESCALATED", "18 bob/call ESCALATED");
    }

    @Test
    void nextPersonIsNoOneWhoseShiftIsOverridden() {
        start("receivers,escalate\nchat,oncall/next after 5m\n", THREE);
        override(0, "bob");
        fires(0, CRITICAL);
        assertThat(due(30)).containsExactlyInAnyOrder("5 eve/sms ESCALATED", "8 eve/call ESCALATED");
    }

    @Test
    void rotaOfOneHasNoNextPersonInItsMessages() {
        start(SHIPPED, List.of("ann"));
        fires(0, CRITICAL);
        at(15);
        assertThat(detail("slack")).endsWith("to oncall (ann)");
    }
}
