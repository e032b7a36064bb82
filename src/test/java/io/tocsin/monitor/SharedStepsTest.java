package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A switch and a team behind it both escalate to the boss, each on its own clock. */
class SharedStepsTest extends SchedulesFixture {
    private void bothEscalate(String stepsOfTeam) {
        start(
                "labels,receivers,escalate\nteam=net,net,boss after 5m every 10m\nteam=db,db," + stepsOfTeam + "\n",
                "net",
                "db");
        put(0, "switch", "sw1", "net", CRITICAL);
        put(4, "server", "n1", "db", CRITICAL);
    }

    private List<String> escalations(int until) {
        return sent(until).stream().filter(one -> one.contains("ESCALATED")).toList();
    }

    @Test
    void bossIsCalledOnceInEachInterval() {
        bothEscalate("boss after 5m every 10m");
        assertThat(escalations(40))
                .containsExactly(
                        "5 boss ESCALATED switch",
                        "15 boss ESCALATED switch",
                        "25 boss ESCALATED switch",
                        "35 boss ESCALATED switch");
    }

    @Test
    void repetitionKeepsItsIntervalWhenTheOtherRouteStops() {
        bothEscalate("boss after 5m every 10m");
        sent(20);
        fixture.reload(
                at(20), with("labels,receivers,escalate\nteam=net,net,never\nteam=db,db,boss after 5m every 10m\n"));
        assertThat(escalations(40)).containsExactly("25 boss ESCALATED switch", "35 boss ESCALATED switch");
    }

    @Test
    void laterStepOfTheTeamKeepsItsTime() {
        bothEscalate("boss after 5m every 10m; bob after 30m");
        assertThat(escalations(40))
                .filteredOn(one -> one.contains("bob"))
                .containsExactly("34 bob-phone ESCALATED switch");
    }

    @Test
    void otherRepetitionOfTheTeamKeepsItsInterval() {
        bothEscalate("boss after 5m every 10m; bob after 7m every 30m");
        assertThat(escalations(50))
                .filteredOn(one -> one.contains("bob"))
                .containsExactly("11 bob-phone ESCALATED switch", "41 bob-phone ESCALATED switch");
    }
}
