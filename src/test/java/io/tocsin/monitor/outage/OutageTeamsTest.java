package io.tocsin.monitor.outage;

import static io.tocsin.monitor.outage.Site.Watched.SCRAPED;
import static io.tocsin.monitor.outage.Site.servers;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.display.ChangesBefore;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.monitor.SharedRulesFixture;
import io.tocsin.monitor.outage.Site.Watched;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.silence.AccountScope;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom an outage reaches, with routing tables, rotas and phones. */
@Slow
class OutageTeamsTest {
    private static final String TEAMS = """
            labels,receivers,escalate
            team=db,db,db after 10m
            team=web,web,web after 10m
            """;

    private Site site;

    @AfterEach
    void close() {
        site.close();
    }

    private void open(String table) throws Exception {
        site = new Site(SharedRulesFixture.shipped(), table);
    }

    private void die(List<String> names, int seconds) {
        site.run(150);
        site.kill(names);
        site.run(seconds);
    }

    /** All that anybody has got, such as {@code ann-phone fired}. */
    private List<String> everything() {
        return site.allDeliveries().stream()
                .map(one -> one.notification().receiver() + " "
                        + one.notification().change().wire())
                .toList();
    }

    @ParameterizedTest
    @EnumSource
    void eachPersonGetsOnePageThatNamesTheDeployAndOneMessageAboutTheEnd(Watched watched) throws Exception {
        open(TEAMS);
        site.add(1, 40, watched, number -> number % 2 == 0 ? "team=db" : "team=web");
        site.restart();
        site.deploy("deployed agent 2", servers(1, 12));
        die(servers(1, 12), 400);
        site.revive(servers(1, 12));
        site.run(150);

        assertThat(everything())
                .containsExactlyInAnyOrder(
                        "ann-phone fired", "ann-phone resolved", "bob-phone fired", "bob-phone resolved");
        assertThat(ChangesBefore.text(
                        site.deliveries("ann-phone").get(0).notification().alert()))
                .startsWith("deployed agent 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*,oncall,never\n"})
    void serversThatGoToAChannelWakeNobody(String generalRow) throws Exception {
        open("node,receivers,escalate\ns00*,web-chat,never\n" + generalRow);
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 6), 400);
        assertThat(everything()).containsExactly("web-chat fired");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s00*,nobody\n", "s00*,nobody\n*,oncall\n"})
    void serversThatGoToNobodyDoNotEscalateWithTheDefaultsOfANewInstallation(String rows) throws Exception {
        open("node,receivers\n" + rows);
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 6), 500);
        assertThat(site.problems()).isNotEmpty();
        assertThat(everything()).isEmpty();
    }

    /** The outage has neither a node nor a team, so it satisfies these matchers by itself. */
    @ParameterizedTest
    @ValueSource(strings = {"team!=db", "team=~web|", "node!~s00[1-3]"})
    void accountThatLeavesATeamOutAcknowledgesTheirCommonOutageOnlyForItsOwn(String matcher) throws Exception {
        open(TEAMS);
        site.add(1, 40, SCRAPED, number -> number <= 3 ? "team=db" : "team=web");
        die(servers(1, 6), 120);
        site.clearMessages();
        AccountScope scope = AccountScope.of("eve", List.of(List.of(LabelMatcher.parse(matcher))));
        site.execute(Command.Limited.to(
                scope, PortFixtures.acknowledge(site.problems().get(0).id(), "eve", null, null, null)));
        site.run(700);
        assertThat(everything()).containsExactly("bob-phone acknowledged", "ann-phone escalated");
    }

    @Test
    void oneServerWithoutARowBringsTheDefaultRouting() throws Exception {
        open(TEAMS);
        site.add(1, 40, SCRAPED, number -> number <= 5 ? "team=db" : "");
        die(servers(1, 6), 400);
        assertThat(everything()).contains("ann-phone fired", "pagerduty fired", "cem-phone escalated");
    }

    @Test
    void rowForOutagesGetsThem() throws Exception {
        open("type,node,receivers,escalate\nnodes_*,,oncall,never\n,s00*,web-chat,never\n");
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 6), 120);
        assertThat(everything()).containsExactlyInAnyOrder("cem-phone fired", "web-chat fired");
    }

    @Test
    void teamThatLosesServersAfterAnotherHasAcknowledgedIsPaged() throws Exception {
        open(TEAMS);
        site.add(1, 100, SCRAPED, number -> number <= 5 ? "team=db" : "team=web");
        die(servers(1, 5), 60);
        site.execute(PortFixtures.acknowledge(site.problems().get(0).id(), "ann", null, null, null));
        site.run(1);
        site.clearMessages();
        site.kill(servers(6, 35));
        site.run(700);
        assertThat(everything()).containsExactly("bob-phone fired", "bob-phone escalated");
    }
}
