package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.monitor.port.Command;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application pages by itself, and a switch then affects its team through another server before it holds the application back. */
class JoiningConsequencesTest extends SchedulesFixture {
    @BeforeEach
    void table() {
        start("""
                labels,receivers,escalate,delay
                team=net,net,never,
                team=db,db,boss after 7m,
                team=shop,shop,boss after 7m,2m
                """, "net", "db", "shop");
    }

    private void switchAffects(int minute, String team) {
        put(minute, "switch", "sw1", "net", CRITICAL);
        put(minute, "server", "other", team, CRITICAL);
    }

    private void applicationFails(double minute, String team) {
        put(minute, "app", "n1", team, CRITICAL);
    }

    private void itsServerFails(double minute, String team) {
        put(minute, "server", "n1", team, CRITICAL);
    }

    private List<String> toBoss(int until) {
        return sent(until).stream().filter(one -> one.contains(" boss ")).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void stepKeepsItsTimeAcrossARestart(int servers) {
        IntStream.range(0, servers).forEach(i -> put(0, "app", "n" + i, "db", CRITICAL));
        switchAffects(4, "db");
        sent(4);
        IntStream.range(0, servers).forEach(i -> put(5, "server", "n" + i, "db", CRITICAL));
        fixture.restart(at(6));
        assertThat(sent(30)).containsExactly("7 boss ESCALATED switch");
    }

    @Test
    void defaultEscalationKeepsItsTimes() {
        applicationFails(0, "web");
        switchAffects(3, "web");
        itsServerFails(4, "web");
        assertThat(sent(20)).contains("5 oncall ESCALATED switch", "15 manager ESCALATED switch");
    }

    @Test
    void nameThatWasReachedHearsOfTheCauseOnce() {
        applicationFails(0, "db");
        switchAffects(8, "db");
        sent(8);
        itsServerFails(9, "db");
        fixture.restart(at(10));
        assertThat(sent(30)).containsExactly("9 boss FIRED switch");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void targetThatALabelHasChosenHearsOfTheCause(boolean teamRuns) {
        start(
                "labels,receivers,escalate\nteam=net,net,never\nteam=db,db,lead after 7m\n",
                "net",
                "db",
                "lead",
                "lead:team=net",
                "lead:team=db");
        applicationFails(0, "db");
        put(8, "switch", "sw1", "net", CRITICAL);
        put(8, "server", teamRuns ? "other" : "n1", "db", CRITICAL);
        itsServerFails(8.5, "db");
        assertThat(sent(30))
                .filteredOn(one -> one.contains("lead"))
                .containsExactly("7 lead:team=db ESCALATED app", "8 lead:team=db FIRED switch");
    }

    @Test
    void callOfTheCauseBeforeTheTeamBeganReplacesNoStep() {
        start("labels,receivers,escalate\nteam=net,net,boss after 1m\nteam=db,db,boss after 7m\n", "net", "db");
        applicationFails(0, "db");
        put(1, "switch", "sw1", "net", CRITICAL);
        put(3, "server", "other", "db", CRITICAL);
        itsServerFails(4, "db");
        assertThat(toBoss(30)).containsExactly("2 boss ESCALATED switch", "7 boss ESCALATED switch");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rowThatHasTakenNoStepKeepsItsTimeLongAfterTheStepOfAnother(boolean teamRuns) {
        start(
                "labels,receivers,escalate,continue\nteam=net,net,never,\nteam=db,db,ann after 2m,yes\nteam=db,slack,boss after 30m,\n",
                "net",
                "db");
        applicationFails(0, "db");
        put(20, "switch", "sw1", "net", CRITICAL);
        put(20, "server", teamRuns ? "other" : "n1", "db", CRITICAL);
        itsServerFails(21, "db");
        assertThat(toBoss(60)).containsExactly("30 boss ESCALATED switch");
    }

    @Test
    void earlierAlertWithALaterStepDelaysNoStepOfTheTeam() {
        switchAffects(1, "shop");
        applicationFails(2, "shop");
        itsServerFails(5, "shop");
        assertThat(toBoss(30)).containsExactly("10 boss ESCALATED switch");
    }

    @ParameterizedTest
    @ValueSource(doubles = {5, 7.5})
    void passToAColleagueChangesNoStep(double joins) {
        applicationFails(0, "db");
        switchAffects(1, "db");
        String cause = fixture.alert("switch").id();
        ack(2, "switch", "dora", "db", null);
        fixture.command(at(3), new Command.NextPerson(cause, "dora", "bob", false).json());
        assertThat(sent(3)).contains("3 bob-phone ESCALATED switch");
        itsServerFails(joins, "db");
        assertThat(toBoss(30))
                .filteredOn(one -> one.endsWith("switch"))
                .singleElement()
                .asString()
                .startsWith("7 ");
    }

    @Test
    void stepKeepsItsTimeIfTheOtherServerIsBackInThatMoment() {
        applicationFails(0, "db");
        switchAffects(3, "db");
        fixture.put(at(5), metric("server", "other", "db", 0), metric("server", "n1", "db", CRITICAL));
        assertThat(toBoss(30)).containsExactly("7 boss ESCALATED switch");
    }

    @Test
    void applicationThatJoinsAsAWarningBringsItsTimesWhenItIsCriticalAgain() {
        applicationFails(0, "db");
        put(2, "app", "n1", "db", WARNING);
        switchAffects(3, "db");
        itsServerFails(4, "db");
        applicationFails(5, "db");
        assertThat(toBoss(9)).containsExactly("7 boss ESCALATED switch");
    }

    @Test
    void restartBringsNoTimesBackThatAnAcknowledgementHasEnded() {
        applicationFails(0, "db");
        switchAffects(1, "db");
        itsServerFails(2, "db");
        ack(3, "switch", "dora", "db", Duration.ofMinutes(2));
        fixture.restart(at(6));
        assertThat(toBoss(30)).containsExactly("12 boss ESCALATED switch");
    }
}
