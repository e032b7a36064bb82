package io.tocsin.monitor.outage;

import static io.tocsin.monitor.outage.Site.Watched.REPORTING;
import static io.tocsin.monitor.outage.Site.Watched.SCRAPED;
import static io.tocsin.monitor.outage.Site.servers;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Outage;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Topology;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SharedRulesFixture;
import io.tocsin.monitor.outage.Site.Watched;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.CommandReader;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.silence.AccountScope;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An acknowledgement, a silence or a resolution of an outage covers only what its author could know. */
@Slow
class OutageResponsesTest {
    private static final String FIRED = "fired nodes_down";
    private static final String NO_ROWS = "labels,receivers,escalate\nenv=stage,web-chat,never\n";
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

    private void open(String table, int count, Watched watched, IntFunction<String> labels) throws Exception {
        site = new Site(SharedRulesFixture.shipped(), table);
        site.add(1, count, watched, labels);
        site.run(150);
    }

    /** The first twenty servers are those of web. */
    private void openWithTeams(String table) throws Exception {
        open(table, 60, SCRAPED, number -> number <= 20 ? "team=web" : "team=db");
    }

    private Alert die(List<String> names) {
        site.kill(names);
        site.run(56);
        return site.problems().get(0);
    }

    private void comeBack(List<String> names, int seconds) {
        site.revive(names);
        site.run(seconds);
    }

    /** As the button in a message does. */
    private void silence(Alert outage) {
        site.silence(4 * 3600, "alertname=" + outage.alertType(), "cluster=default", "subject=" + outage.subject());
    }

    private void acknowledgeAs(String matcher, Alert outage) {
        AccountScope scope = AccountScope.of("eve", List.of(List.of(LabelMatcher.parse(matcher))));
        CommandResult result =
                site.execute(Command.Limited.to(scope, PortFixtures.acknowledge(outage.id(), "eve", null, null, null)));
        assertThat(result.reason()).isNull();
    }

    private CommandResult resolve(Alert alert) {
        return site.execute(new Command.Resolve(alert.id(), "ann", null));
    }

    private void forgetMessages(boolean restart) {
        site.run(1);
        if (restart) {
            site.restart();
            // each server that is up is scraped once
            site.run(15);
        }
        site.clearMessages();
    }

    /** All that anybody has got, such as {@code ann-phone fired}. */
    private List<String> everything() {
        return site.allDeliveries().stream()
                .map(one -> one.notification().receiver() + " "
                        + one.notification().change().wire())
                .toList();
    }

    private List<String> nodesOfFirstPage(String receiver) {
        assertThat(site.messages(receiver)).startsWith(FIRED);
        return site.deliveries(receiver).get(0).notification().alert().namedNodes();
    }

    private Alert flap(List<String> names) {
        for (int round = 1; round <= 8; round++) {
            site.kill(names);
            site.run(90);
            comeBack(names, 60);
        }
        Alert outage = site.problems().get(0);
        assertThat(outage.suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
        return outage;
    }

    @ParameterizedTest
    @CsvSource({"true, false, 1", "true, true, 1", "false, false, 1", "true, false, 5", "false, true, 5"})
    void othersThatDieWithServersOfAFlappingOutageArePaged(boolean acknowledged, boolean restart, int returning)
            throws Exception {
        open(NO_ROWS, 40, SCRAPED, any -> "");
        Alert outage = flap(servers(1, 5));
        if (acknowledged) {
            site.acknowledge(outage);
        }
        forgetMessages(restart);
        site.kill(servers(1, returning));
        site.kill(servers(20, 27));
        site.run(65);
        assertThat(nodesOfFirstPage("pagerduty")).containsAll(servers(20, 27));
        comeBack(servers(1, returning), 330);
        assertThat(site.messages("pagerduty")).containsOnlyOnce(FIRED);
        assertThat(everything()).contains("cem-phone escalated");
    }

    @Test
    void singleServerThatDiesWithAFlappingOutageIsPaged() throws Exception {
        open(NO_ROWS, 40, SCRAPED, any -> "");
        site.acknowledge(flap(servers(1, 5)));
        forgetMessages(false);
        die(servers(1, 6));
        assertThat(site.messages("pagerduty")).containsExactly("fired node_failure s006");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void extendedSilenceOfAnOutageCoversWhatItDidAndNoMore(boolean restart) throws Exception {
        openWithTeams(TEAMS);
        Alert outage = die(servers(1, 5));
        site.silence(300, "alertname=" + outage.alertType(), "cluster=default", "subject=" + outage.subject());
        forgetMessages(false);
        site.kill(servers(21, 28));
        site.run(120);
        assertThat(everything()).containsExactly("ann-phone fired");
        site.extendSilence(3600);
        forgetMessages(restart);
        site.run(600);
        assertThat(everything()).containsExactly("ann-phone escalated");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void silenceThatWasMadeBeforeARackIsLostCoversAllOfItAfterAnExtensionToo(boolean restart) throws Exception {
        open(TEAMS, 60, SCRAPED, number -> (number == 4 ? "team=db" : "team=web") + " rack=r" + (number <= 4 ? 1 : 2));
        String subject = die(servers(1, 3)).subject();
        comeBack(servers(1, 3), 1200);
        site.silence(300, "alertname=nodes_unreachable", "cluster=default", "subject=" + subject);
        forgetMessages(false);
        die(servers(1, 3));
        site.extendSilence(3600);
        assertThat(everything()).isEmpty();
        forgetMessages(restart);
        site.kill(servers(4, 4));
        site.run(750);
        assertThat(everything()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"subject, false", "subject, true", "id, false", "id, true"})
    void teamThatLosesServersAfterAnotherHasSilencedIsPaged(String by, boolean restart) throws Exception {
        openWithTeams(TEAMS);
        Alert outage = die(servers(1, 5));
        if (by.equals("id")) {
            site.silence(3600, LabelMatcher.ofAlerts(List.of(outage.id())).toString());
        } else {
            silence(outage);
        }
        forgetMessages(restart);
        site.kill(servers(21, 28));
        site.run(700);
        assertThat(everything()).containsExactly("ann-phone fired", "ann-phone escalated");
        assertThat(nodesOfFirstPage("ann-phone")).isEqualTo(servers(21, 28));
    }

    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false", "false, true"})
    void outageThatGrowsAfterAResponseStaysOnePageAlsoWhenItReturns(boolean silenced, boolean restart)
            throws Exception {
        openWithTeams(TEAMS);
        Alert outage = die(servers(1, 5));
        if (silenced) {
            silence(outage);
        } else {
            site.acknowledge(outage);
        }
        forgetMessages(restart);
        site.kill(servers(6, 12));
        site.run(200);
        assertThat(site.problems())
                .singleElement()
                .extracting(Alert::namedNodes)
                .isEqualTo(servers(1, 12));
        assertThat(everything()).isEmpty();

        comeBack(servers(1, 12), 200);
        forgetMessages(restart);
        assertThat(die(servers(3, 12)).subject()).isEqualTo(outage.subject());
        assertThat(everything()).isEqualTo(silenced ? List.of() : List.of("bob-phone fired"));
    }

    @ParameterizedTest
    @CsvSource({"200, false", "200, true", "4000, false", "4000, true"})
    void silenceOfAnOutageDoesNotCoverAnotherWithTheSameFirstServer(int later, boolean restart) throws Exception {
        open(NO_ROWS, 20, SCRAPED, any -> "");
        site.add(21, 40, SCRAPED, any -> "");
        site.run(30);
        Alert outage = die(servers(1, 5));
        silence(outage);
        comeBack(servers(1, 5), later);
        forgetMessages(restart);
        site.run(30);
        site.kill(servers(1, 1));
        assertThat(die(servers(20, 27)).subject()).isNotEqualTo(outage.subject());
        assertThat(nodesOfFirstPage("pagerduty")).hasSize(9);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void silenceCoversTheReturnOfItsServersHoursLaterButNoOtherAmongThem(boolean restart) throws Exception {
        open(NO_ROWS, 20, SCRAPED, any -> "");
        Alert outage = die(servers(2, 7));
        comeBack(servers(2, 7), 200);
        silence(outage);
        site.run(4000);
        forgetMessages(restart);
        site.run(30);
        die(servers(1, 7));
        assertThat(site.messages("pagerduty")).containsExactly("fired node_failure s001");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void responseThatAnEarlierReleaseHasStoredGoesOnCoveringItsServersAndTheirWave(boolean silenced) throws Exception {
        openWithTeams(TEAMS);
        Alert outage = die(servers(1, 5));
        if (silenced) {
            silence(outage);
        } else {
            site.acknowledge(outage);
        }
        site.forgetWhatResponsesWereGivenFor();
        forgetMessages(true);
        site.kill(servers(6, 9));
        site.kill(servers(21, 28));
        site.run(200);
        assertThat(everything()).containsExactly("ann-phone fired");
    }

    /** As a press does that ntfy has kept, on its way from another member. */
    private void acknowledgeAsOf(int second, String by, Alert alert) {
        Command press = new Command.Acknowledge(
                alert.id(), by, "", null, null, false, null, false, MonitorFixture.at(second), null);
        assertThat(site.execute(CommandReader.sent(press.json())).reason()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"bob, 8, false", "bob, 8, true", "dora, 8, false", "dora, 8, true", "dora, 1, false"})
    void acknowledgementThatArrivesLateCoversNoOtherTeamThatHasJoinedSince(String by, int others, boolean restart)
            throws Exception {
        openWithTeams(TEAMS);
        Alert outage = die(servers(1, 5));
        int pressed = site.second;
        site.kill(servers(6, 7));
        site.kill(servers(21, 20 + others));
        site.run(100);
        forgetMessages(restart);
        acknowledgeAsOf(pressed, by, outage);
        site.run(60);
        assertThat(site.messages("ann-phone"))
                .filteredOn(one -> one.startsWith("fired"))
                .hasSizeLessThan(2);
        forgetMessages(restart);
        site.run(700);
        assertThat(everything()).containsExactly("ann-phone escalated");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acknowledgementThatArrivesLateCoversWhatHadJoinedBeforeIt(boolean restart) throws Exception {
        openWithTeams(TEAMS);
        Alert outage = die(servers(1, 5));
        die(servers(21, 28));
        int pressed = site.second;
        die(servers(29, 30));
        forgetMessages(restart);
        acknowledgeAsOf(pressed, "dora", outage);
        site.run(800);
        assertThat(everything()).containsExactlyInAnyOrder("ann-phone acknowledged", "bob-phone acknowledged");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rackHidesNoServerThatALateAcknowledgementLeavesOut(boolean restart) throws Exception {
        open(
                TEAMS,
                60,
                SCRAPED,
                number -> (number == 13 ? "team=db" : "team=web") + " rack=r" + (number <= 13 ? number % 2 : 9));
        site.kill(servers(1, 12));
        site.run(80);
        Alert outage = site.problems().get(0);
        int pressed = site.second;
        site.kill(servers(13, 13));
        site.run(100);
        acknowledgeAsOf(pressed, "dora", outage);
        forgetMessages(restart);
        site.run(800);
        assertThat(everything()).contains("ann-phone escalated");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void pressForOneServerAcknowledgesItsOutageOnlyIfThatHadBegun(boolean hadBegun) throws Exception {
        open(NO_ROWS, 40, SCRAPED, any -> "");
        site.kill(servers(1, 1));
        site.run(45);
        site.kill(servers(2, 9));
        site.run(11);
        Alert first = site.problems().stream()
                .filter(one -> one.alertType().equals("node_failure"))
                .findFirst()
                .orElseThrow();
        int before = site.second;
        site.run(60);
        acknowledgeAsOf(hadBegun ? site.second - 1 : before, "dora", first);
        assertThat(site.problems())
                .filteredOn(Outage::isAbout)
                .extracting(Alert::acknowledged)
                .containsExactly(hadBegun);
    }

    @Test
    void silenceOfAllOutagesCoversWhateverItMatches() throws Exception {
        openWithTeams(TEAMS);
        die(servers(1, 5));
        site.silence(3600, "alertname=nodes_down");
        forgetMessages(false);
        site.kill(servers(21, 28));
        site.run(200);
        assertThat(everything()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void accountWithMatchersAcknowledgesNoOtherServersWithTheSameRouting(boolean restart) throws Exception {
        openWithTeams(NO_ROWS);
        acknowledgeAs("team=web", die(servers(1, 5)));
        forgetMessages(restart);
        site.kill(servers(6, 7));
        site.kill(servers(21, 28));
        site.run(100);
        assertThat(site.messages("pagerduty")).containsExactly(FIRED);
        assertThat(nodesOfFirstPage("pagerduty")).containsAll(servers(21, 28));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norDoesItIfItHasAcknowledgedOnlyForItsTeam(boolean restart) throws Exception {
        open(
                "labels,receivers,escalate\nteam=db,db,db after 10m\nteam=~web|shop,web,web after 10m\n",
                60,
                SCRAPED,
                number -> number <= 3 ? "team=web" : number <= 20 ? "team=db" : "team=shop");
        acknowledgeAs("team=web", die(servers(1, 6)));
        forgetMessages(restart);
        site.kill(servers(7, 8));
        site.kill(servers(21, 21));
        site.run(100);
        assertThat(site.messages("bob-phone")).containsExactly("fired node_failure s021");
        assertThat(site.messages("ann-phone")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, false", "SCRAPED, true", "REPORTING, false", "REPORTING, true"})
    void rackBelowASilencedOutageHidesNoServerOfAnotherTeam(Watched watched, boolean restart) throws Exception {
        open(
                TEAMS,
                60,
                watched,
                number -> (number == 13 ? "team=db" : "team=web") + " rack=r" + (number <= 13 ? number % 2 : 9));
        site.kill(servers(1, 12));
        site.run(80);
        Alert outage = site.problems().get(0);
        assertThat(outage.alertType()).isEqualTo("nodes_down");
        silence(outage);
        forgetMessages(false);
        site.kill(servers(13, 13));
        site.run(130);
        assertThat(everything()).contains("ann-phone fired");
        forgetMessages(restart);
        site.run(700);
        assertThat(everything()).contains("ann-phone escalated");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void routerAmongTheServersOfASilencedOutageHidesNoneBehindIt(int behind) throws Exception {
        open(
                TEAMS,
                60,
                SCRAPED,
                number -> number <= 20 ? "team=web" : number <= 28 ? "team=db behind=s001" : "team=db");
        silence(die(servers(1, 12)));
        forgetMessages(false);
        site.kill(servers(21, 20 + behind));
        site.run(750);
        assertThat(everything()).containsOnlyOnce("ann-phone fired", "ann-phone escalated");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rackHidesNoServerThatIsNotifiedOnlyLater(boolean delayed) throws Exception {
        String table = "labels,receivers,escalate,delay\nteam=db,db,never," + (delayed ? "5m" : "")
                + "\nteam=web,web,never," + (delayed ? "5m" : "") + "\n";
        open(
                table,
                60,
                REPORTING,
                number -> (number == 13 ? "team=db" : "team=web") + " rack=r" + (number <= 13 ? number % 2 : 9));
        site.kill(servers(1, 12));
        site.run(80);
        silence(site.problems().get(0));
        if (!delayed) {
            site.silence(200, "node=s013");
        }
        site.kill(servers(13, 13));
        site.run(100);
        forgetMessages(true);
        site.run(500);
        assertThat(site.messages("ann-phone")).hasSize(1);
    }

    @Test
    void acknowledgementForEverybodyCoversATeamThatAnEarlierOneForAnotherTeamDoesNot() throws Exception {
        open(
                TEAMS + "team=shop,db-chat,never\n",
                60,
                SCRAPED,
                number -> number <= 3 ? "team=web" : number <= 9 ? "team=shop" : "team=db");
        site.kill(servers(1, 9));
        site.run(30);
        site.kill(servers(21, 24));
        site.run(26);
        acknowledgeAs("team=web", site.problems().get(0));
        site.run(30);
        site.acknowledge(site.problems().get(0));
        forgetMessages(false);
        site.kill(servers(25, 25));
        site.run(100);
        assertThat(everything()).isEmpty();
    }

    @Test
    void accountWithMatchersDoesNotAcknowledgeAnotherTeamsServerThatWasBack() throws Exception {
        openWithTeams(NO_ROWS);
        die(servers(15, 21));
        comeBack(servers(21, 21), 16);
        acknowledgeAs("team!=db", site.problems().get(0));
        forgetMessages(false);
        site.kill(servers(21, 21));
        site.run(100);
        assertThat(site.messages("pagerduty")).singleElement().asString().endsWith("node_failure s021");
    }

    @Test
    void accountWithMatchersResolvesNoRackOfAnotherTeamWithItsOutage() throws Exception {
        open(
                NO_ROWS,
                60,
                REPORTING,
                number -> (number == 13 ? "team=db" : "team=web") + " rack=r" + (number <= 13 ? number % 2 : 9));
        site.kill(servers(13, 13));
        site.run(200);
        site.kill(servers(1, 12));
        site.run(120);
        Alert outage =
                site.problems().stream().filter(Outage::isAbout).findFirst().orElseThrow();
        AccountScope scope = AccountScope.of("eve", List.of(List.of(LabelMatcher.parse("team=web"))));
        assertThat(site.execute(Command.Limited.to(scope, new Command.Resolve(outage.id(), "eve", null)))
                        .reason())
                .contains("eve may change only what matches", "nodes_silent rack r1");
    }

    @Test
    void resolvingAFlappingOutageBetweenItsReturnsLeavesASingleServerAlone() throws Exception {
        open(NO_ROWS, 40, REPORTING, any -> "");
        Alert outage = flap(servers(1, 5));
        site.kill(servers(1, 1));
        site.run(150);
        assertThat(resolve(outage).reason()).isNull();
        assertThat(site.problems()).extracting(Alert::node).containsExactly("s001");
    }

    @Test
    void acknowledgedQuorumHidesNoOtherServerBelowItsOutage() throws Exception {
        site = new Site(SharedRulesFixture.shipped(), TEAMS);
        site.topology = new Topology("default", servers(1, 9), 5);
        site.add(1, 40, SCRAPED, number -> number <= 20 ? "team=web" : "team=db");
        site.run(150);
        site.kill(servers(1, 7));
        site.run(75);
        Alert quorum = site.problems().get(0);
        assertThat(quorum.alertType()).isEqualTo("quorum_lost");
        site.acknowledge(quorum);
        forgetMessages(false);
        site.kill(servers(21, 21));
        site.run(100);
        assertThat(site.messages("ann-phone")).containsExactly("fired node_failure s021");
    }

    @Test
    void threeHundredOfEachTeamAreOnePageEach() throws Exception {
        open(TEAMS, 1300, SCRAPED, number -> number <= 300 ? "team=web" : "team=db");
        silence(die(servers(1, 10)));
        forgetMessages(false);
        site.kill(servers(11, 600));
        site.run(120);
        assertThat(everything()).containsExactly("ann-phone fired");
        assertThat(site.problems())
                .extracting(alert -> alert.namedNodes().size())
                .containsExactly(300, 300);
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, 99, nodes_down", "PROBED, 99, nodes_down", "SCRAPED, 12, nodes_unreachable"})
    void resolvingIsRefusedWhileChecksFindTheServersDown(Watched watched, int inRack, String type) throws Exception {
        open(NO_ROWS, 40, watched, number -> number <= inRack && inRack < 40 ? "rack=r1" : "");
        site.kill(servers(1, 12));
        site.run(100);
        Alert outage = site.problems().get(0);
        assertThat(outage.alertType()).isEqualTo(type);
        site.acknowledge(outage);
        forgetMessages(false);
        assertThat(resolve(outage).reason()).contains("cannot be resolved: a fresh reading supports it");
        site.run(400);
        assertThat(everything()).isEmpty();
    }

    @Test
    void soIsItWhileTheirExportersAreGone() throws Exception {
        open(NO_ROWS, 40, SCRAPED, any -> "");
        site.stopExporters(servers(1, 12));
        site.run(100);
        assertThat(resolve(site.problems().get(0)).reason()).contains("a fresh reading supports it");
    }

    @ParameterizedTest
    @CsvSource({
        "1, nodes_silent, false",
        "1, nodes_silent, true",
        "2, nodes_down, false",
        "2, nodes_down, true",
        "0, nodes_down, false"
    })
    void silentServersAreResolvedWithTheAlertAboutThem(int racks, String type, boolean restart) throws Exception {
        open(NO_ROWS, 40, REPORTING, number -> number <= 12 && racks > 0 ? "rack=r" + number % racks : "");
        site.kill(servers(1, 12));
        site.run(120);
        Alert outage = site.problems().get(0);
        assertThat(outage.alertType()).isEqualTo(type);
        forgetMessages(false);
        assertThat(resolve(outage).reason()).isNull();
        if (restart) {
            site.restart();
        }
        site.run(1000);
        assertThat(everything()).containsExactly("slack resolved");
        assertThat(site.problems()).isEmpty();

        comeBack(servers(1, 12), 100);
        site.kill(servers(1, 12));
        site.run(120);
        assertThat(site.problems()).extracting(Alert::alertType).containsExactly(type);
    }

    @Test
    void resolvingAnOutageLeavesTheOtherFaultsOfItsServersOpen() throws Exception {
        open(NO_ROWS, 40, REPORTING, any -> "");
        site.send(servers(3, 3), "apache_up", 0, Duration.ofSeconds(60));
        site.kill(servers(1, 12));
        site.run(120);
        assertThat(resolve(site.problems().get(0)).reason()).isNull();
        site.run(400);
        assertThat(site.problems()).extracting(Alert::node).containsExactly("s003");
    }

    @ParameterizedTest
    @CsvSource({"'', false", "'', true", "'*,oncall,oncall every 5m', false"})
    void onlyServersThatAreStillDownEscalate(String generalRow, boolean restart) throws Exception {
        site = new Site(
                SharedRulesFixture.shipped(), "node,receivers,escalate\ns00*,web-chat,never\n" + generalRow + "\n");
        site.add(1, 40, SCRAPED, any -> "");
        site.run(150);
        site.kill(servers(10, 10));
        die(servers(1, 6));
        site.run(55);
        comeBack(servers(10, 10), 20);
        List<String> told = site.allDeliveries().stream()
                .map(one -> one.notification().receiver() + " resolved")
                .distinct()
                .toList();
        assertThat(told).hasSizeGreaterThan(1).contains("web-chat resolved");
        forgetMessages(restart);
        site.run(1800);
        assertThat(everything()).isEmpty();

        comeBack(servers(1, 6), 100);
        assertThat(everything()).containsExactlyInAnyOrderElementsOf(told);
    }

    @ParameterizedTest
    @EnumSource(names = {"SCRAPED", "PROBED"})
    void productionServerThatStaysDownGoesOnEscalating(Watched watched) throws Exception {
        open(NO_ROWS, 40, watched, number -> number <= 6 ? "env=stage" : "");
        die(servers(1, 7));
        comeBack(servers(1, 1), 400);
        assertThat(everything()).contains("cem-phone escalated");
    }

    @Slow
    @Test
    void threeHundredStayOnePageAfterAnAcknowledgementHasExpiredAndAtTheirEnd() throws Exception {
        open(NO_ROWS, 1000, SCRAPED, any -> "");
        Alert outage = die(servers(1, 300));
        site.execute(PortFixtures.acknowledge(outage.id(), "ann", null, Duration.ofMinutes(1), null));
        site.run(420);
        comeBack(servers(1, 300), 150);

        assertThat(site.incidents("pagerduty")).hasSize(1);
        assertThat(site.allDeliveries())
                .extracting(one -> one.notification().alert().alertType())
                .containsOnly("nodes_down");
        assertThat(site.messages("slack")).containsOnlyOnce("resolved nodes_down");
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void responseToARackCoversNoServerOfAnotherTeamThatDiesAfterIt(boolean silenced, boolean restart) throws Exception {
        open(TEAMS, 60, SCRAPED, number -> (number == 4 ? "team=db" : "team=web") + " rack=r" + (number <= 4 ? 1 : 2));
        Alert rack = die(servers(1, 3));
        assertThat(rack.alertType()).isEqualTo("nodes_unreachable");
        if (silenced) {
            silence(rack);
        } else {
            site.acknowledge(rack);
        }
        forgetMessages(restart);
        site.kill(servers(4, 4));
        site.run(750);
        assertThat(everything())
                .contains("ann-phone fired", "ann-phone escalated")
                .doesNotContain("bob-phone fired");
        assertThat(site.problems()).extracting(Alert::alertType).doesNotContain("page_held_back");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void serverThatJoinsAnAcknowledgedOutageWhileItAnswersPagesWhenItDies(boolean restart) throws Exception {
        open(NO_ROWS, 40, SCRAPED, any -> "");
        site.acknowledge(die(servers(1, 6)));
        site.stopExporters(servers(7, 7));
        site.run(600);
        forgetMessages(restart);
        site.kill(servers(7, 7));
        site.run(90);
        assertThat(site.messages("pagerduty")).containsExactly("fired node_failure s007");
    }

    @ParameterizedTest
    @CsvSource({
        "SCRAPED, acknowledged, 1",
        "SCRAPED, silenced, 1",
        "SCRAPED, unanswered, 1",
        "SCRAPED, acknowledged, 8",
        "PROBED, acknowledged, 1",
        "PROBED, silenced, 8"
    })
    void serversThatDieWhileTocsinIsDownForLongAreNotTheRestOfTheWave(Watched watched, String response, int further)
            throws Exception {
        open(NO_ROWS, 40, watched, any -> "");
        Alert outage = die(servers(1, 6));
        assertThat(outage.alertType()).isEqualTo(Outage.ALERT_TYPE);
        if (response.equals("acknowledged")) {
            site.acknowledge(outage);
        } else if (response.equals("silenced")) {
            silence(outage);
        }
        forgetMessages(false);

        site.second += 1800;
        site.kill(servers(7, 6 + further));
        site.restart();
        site.run(120);
        assertThat(site.messages("pagerduty"))
                .filteredOn(one -> one.startsWith("fired node"))
                .containsExactly(further == 1 ? "fired node_failure s007" : FIRED);

        forgetMessages(true);
        site.run(120);
        assertThat(site.problems()).hasSize(2);
        assertThat(site.messages("pagerduty")).noneMatch(one -> one.startsWith("fired"));
    }

    @Test
    void checkThatHasFailedForLongDoesNotSayWhenItsServerHasDied() throws Exception {
        open(NO_ROWS, 40, SCRAPED, any -> "");
        site.failCheck("s007", "backup");
        site.run(600);
        site.kill(servers(1, 6));
        site.run(56);
        site.acknowledge(
                site.problems().stream().filter(Outage::isAbout).findFirst().orElseThrow());
        forgetMessages(false);

        site.second += 1800;
        site.kill(servers(7, 7));
        site.restart();
        site.run(120);
        assertThat(site.messages("pagerduty")).contains("fired node_failure s007");
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, true", "SCRAPED, false", "PROBED, true", "PROBED, false"})
    void outageStaysOnePageWhenTocsinIsDownForLongDuringIt(Watched watched, boolean acknowledged) throws Exception {
        open(NO_ROWS, 150, watched, any -> "");
        Alert outage = die(servers(1, 60));
        if (acknowledged) {
            site.acknowledge(outage);
        }
        forgetMessages(false);

        site.second += 1800;
        site.restart();
        site.run(200);
        assertThat(site.problems())
                .singleElement()
                .extracting(Alert::message)
                .asString()
                .startsWith("60 of 150");
        assertThat(site.messages("pagerduty")).noneMatch(one -> one.startsWith("fired"));
    }

    @Test
    void flappingRackThatIsSilencedAsAWarningPagesWhenItsServersAreCriticalAgain() throws Exception {
        site = new Site(SharedRulesFixture.shipped(), NO_ROWS);
        site.topology = new Topology("default", servers(1, 20), 11);
        site.add(1, 20, REPORTING, number -> number <= 3 ? "rack=r1" : "rack=r2");
        site.run(150);
        for (int seconds : List.of(80, 80, 420)) {
            site.kill(servers(1, 3));
            site.run(seconds);
            comeBack(servers(1, 3), 45);
        }
        site.kill(servers(1, 3));
        site.run(100);
        assertThat(site.messages("pagerduty")).containsExactly("raised nodes_silent");
        Alert rack = site.problems().stream()
                .filter(one -> one.node() == null)
                .findFirst()
                .orElseThrow();
        assertThat(rack.severity()).isEqualTo(Severity.WARNING);
        silence(rack);
        forgetMessages(false);
        site.run(330);
        assertThat(site.deliveries("pagerduty"))
                .extracting(one -> one.notification().alert().node())
                .containsExactlyInAnyOrderElementsOf(servers(1, 3));
    }
}
