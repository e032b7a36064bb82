package io.tocsin.monitor.outage;

import static io.tocsin.monitor.outage.Site.Watched.PROBED;
import static io.tocsin.monitor.outage.Site.Watched.REPORTING;
import static io.tocsin.monitor.outage.Site.Watched.SCRAPED;
import static io.tocsin.monitor.outage.Site.servers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.model.Topology;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SharedRulesFixture;
import io.tocsin.monitor.outage.Site.Watched;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What people get when servers die together, under the shipped rules. */
@Slow
class OutagesTest {
    private static final String FIRED = "fired nodes_down";
    private static final String RESOLVED = "resolved nodes_down";

    private Site site;

    @BeforeEach
    void open() throws Exception {
        site = new Site(SharedRulesFixture.shipped());
    }

    @AfterEach
    void close() {
        site.close();
    }

    /** Kills servers at 00:02:30. */
    private void die(List<String> names, int seconds) {
        site.run(150);
        site.kill(names);
        site.run(seconds);
    }

    private void comeBack(List<String> names) {
        site.revive(names);
        site.run(150);
    }

    private Alert onlyProblem() {
        assertThat(site.problems()).hasSize(1);
        return site.problems().get(0);
    }

    /** The first message may be about one server, and the outage then reuses it. */
    private void assertOneMessageAndItsEnd(String receiver) {
        assertThat(site.messages(receiver).stream().map(one -> one.split(" ")[0]))
                .as("%s gets %s", receiver, site.messages(receiver))
                .containsExactly("fired", "resolved");
        assertThat(site.problems()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void threeHundredOfAThousandAreOneProblem(Watched watched) {
        site.add(0, 999, watched, any -> "");
        die(servers(0, 299), 120);
        assertThat(onlyProblem().message())
                .isEqualTo("300 of 1000 servers went down at 00:02 UTC: s000, s001, s002 and 297 more");
        comeBack(servers(0, 299));

        assertOneMessageAndItsEnd("slack");
        if (watched != REPORTING) {
            assertThat(site.messages("pagerduty")).containsExactly(FIRED, RESOLVED);
            assertThat(site.deliveries("slack").get(0).notification().alert().message())
                    .startsWith("300 of 1000 servers");
        }
    }

    @ParameterizedTest
    @EnumSource
    void soAreTheyIfTheyFillTenRacks(Watched watched) {
        site.add(0, 999, watched, number -> "rack=r" + number / 30);
        die(servers(0, 299), 120);
        assertThat(onlyProblem().alertType()).isEqualTo("nodes_down");
        comeBack(servers(0, 299));

        assertOneMessageAndItsEnd("slack");
        assertThat(site.incidents("pagerduty")).hasSize(watched == REPORTING ? 0 : 1);
    }

    @ParameterizedTest
    @EnumSource
    void serversSpreadOverAllZonesAreOneProblem(Watched watched) {
        site.add(1, 60, watched, number -> "zone=z" + number % 3);
        die(servers(1, 18), 400);
        assertThat(onlyProblem().namedNodes()).isEqualTo(servers(1, 18));
        comeBack(servers(1, 18));
        assertOneMessageAndItsEnd("slack");
    }

    @ParameterizedTest
    @EnumSource
    void alertNamesTheLabelsThatOnlyItsServersHave(Watched watched) {
        site.add(1, 12, watched, any -> "hypervisor=h3 env=prod os=debian");
        site.add(13, 14, watched, any -> "hypervisor=h3 env=test");
        site.add(15, 40, watched, number -> "hypervisor=h4 env=prod" + (number == 40 ? " os=debian" : ""));
        die(servers(1, 14), 90);
        assertThat(site.problems())
                .extracting(Alert::message)
                .contains(
                        "12 of 40 servers went down at 00:02 UTC, all with hypervisor=h3: s001, s002, s003 and 9 more");
    }

    @Test
    void fourServersAreNoOutage() {
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 4), 120);
        assertThat(site.problems()).extracting(Alert::alertType).hasSize(4).containsOnly("node_failure");
    }

    @Test
    void firstServerPagesAsEarlyAsAloneAndTheOutageReusesItsMessage() {
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 1), 30);
        site.kill(servers(2, 8));
        site.run(120);
        // it was last scraped at second 142, and its readings live for 55 seconds
        assertThat(site.deliveries("slack").get(0).at()).isEqualTo(MonitorFixture.at(197));
        assertThat(onlyProblem().namedNodes()).hasSize(8);
        comeBack(servers(1, 8));

        assertThat(site.messages("slack")).containsExactly("fired node_failure s001", RESOLVED);
        assertThat(site.incidents("pagerduty")).hasSize(1);
    }

    @Test
    void serversThatMissOneScrapeDoNotMakeAnOutageOfAnotherOnesDeath() {
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 1), 33);
        site.kill(servers(2, 12));
        site.run(15);
        comeBack(servers(2, 12));
        assertThat(site.messages("slack")).containsExactly("fired node_failure s001");
    }

    @ParameterizedTest
    @CsvSource({
        "SCRAPED, routed", "SCRAPED, silenced", "SCRAPED, transient", "SCRAPED, off",
        "REPORTING, routed", "REPORTING, silenced", "REPORTING, transient", "REPORTING, off"
    })
    void serversThatWouldNotifyNobodyDoNotCount(Watched watched, String why) throws Exception {
        site.add(1, 6, watched, any -> why.equals("routed") ? "env=test" : "env=" + why);
        site.add(7, 40, watched, any -> "env=prod");
        site.transientNodes = List.of(new TransientNodeSettings("*", Map.of("env", "transient"), Duration.ofHours(1)));
        site.restart();
        site.silence(3600, "env=silenced");
        String table = "alert,labels,becomes\n*,env=off,off\n";
        try (RuleSet rules = SharedRulesFixture.shipped().withExceptions(Map.of("site/exceptions.csv", table))) {
            site.reload(rules);
            die(servers(1, 7), 120);
        }
        // a transient server has its own alert until it counts as gone
        assertThat(site.messages("slack"))
                .hasSize(why.equals("transient") ? 7 : 1)
                .anyMatch(one -> one.endsWith(" s007"));
    }

    @Test
    void serversWhoseSilenceEndsWhileTheyAreDownAreOnePage() {
        site.add(1, 40, SCRAPED, any -> "");
        site.restart();
        site.silence(600, "node=~s00.");
        die(servers(1, 9), 500);
        assertThat(site.messages("pagerduty")).containsExactly(FIRED);
    }

    @Test
    void exceptionBringsBackAPageForEachServer() throws Exception {
        site.add(1, 40, SCRAPED, any -> "");
        site.restart();
        String table = "alert,becomes\nnodes_down,off\n";
        try (RuleSet rules = SharedRulesFixture.shipped().withExceptions(Map.of("site/exceptions.csv", table))) {
            site.reload(rules);
            die(servers(1, 9), 120);
        }
        assertThat(site.messages("slack")).hasSize(9).allMatch(one -> one.startsWith("fired node_failure"));
    }

    @Test
    void updateOfTheRulesPagesNobodyAgainAndAReloadContinuesAnOutage() throws Exception {
        site.add(1, 40, SCRAPED, any -> "");
        site.restart();
        try (RuleSet released = RuleSet.load(Releases.rules("bcbc7798"))) {
            site.reload(released);
            die(servers(1, 6), 200);
            assertThat(site.messages("slack")).hasSize(6);
            site.clearMessages();
            site.reload(SharedRulesFixture.shipped());
        }
        die(servers(20, 28), 90);
        site.reload(SharedRulesFixture.shipped());
        site.run(60);
        assertThat(site.messages("slack")).containsExactly(FIRED);
        assertThat(site.problems()).hasSize(7);
    }

    @Test
    void silenceDoesNotEndAnOutage() {
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 9), 90);
        site.silence(600, "node=~s00.");
        site.run(300);
        assertThat(site.messages("pagerduty")).containsExactly(FIRED, "acknowledged nodes_down");
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, nodes_unreachable", "PROBED, nodes_unreachable", "REPORTING, nodes_silent"})
    void switchOfTheSameServersStaysThePage(Watched watched, String type) {
        site.add(1, 40, watched, number -> "switch=sw" + (number - 1) / 10);
        die(servers(1, 10), 120);
        assertThat(onlyProblem().alertType()).isEqualTo(type);
        comeBack(servers(1, 10));
        assertOneMessageAndItsEnd("slack");
    }

    @Test
    void lostQuorumTakesThePlaceOfItsOutage() {
        site.topology = new Topology("default", servers(1, 9), 5);
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 7), 120);
        assertThat(onlyProblem().alertType()).isEqualTo("quorum_lost");
        assertThat(site.incidents("pagerduty")).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, nodes_unreachable", "PROBED, nodes_unreachable", "REPORTING, nodes_silent"})
    void lossOfTocsinsOwnNetworkIsOneProblem(Watched watched, String type) {
        site.add(1, 60, watched, any -> "");
        die(servers(1, 60), 120);
        assertThat(onlyProblem().alertType()).isEqualTo(type);
        comeBack(servers(1, 60));
        assertOneMessageAndItsEnd("slack");
    }

    @Test
    void soIsItIfSomeServersAreScrapedAndOthersReport() {
        site.add(1, 30, SCRAPED, any -> "");
        site.add(31, 60, REPORTING, any -> "");
        die(servers(1, 60), 120);
        assertThat(onlyProblem().alertType()).isEqualTo("nodes_unreachable");
        assertThat(site.messages("pagerduty")).containsExactly("fired nodes_unreachable");
    }

    @Test
    void everyTeamThatHasLostAServerIsToldOnce() {
        site.add(1, 4, SCRAPED, any -> "team=db");
        site.add(5, 40, SCRAPED, any -> "team=web");
        die(servers(1, 9), 120);
        comeBack(servers(1, 9));
        for (String receiver : List.of("db-chat", "db-pager", "web-chat")) {
            assertThat(site.messages(receiver)).as(receiver).containsExactly(FIRED, RESOLVED);
        }
        assertThat(site.messages("slack"))
                .as("no server has the default routing")
                .isEmpty();
    }

    @Test
    void outageOfOneTeamGoesOnlyToThatTeam() {
        site.add(1, 40, SCRAPED, any -> "team=db");
        die(servers(1, 9), 120);
        assertThat(site.messages("db-pager")).containsExactly(FIRED);
        assertThat(site.messages("slack")).isEmpty();
    }

    @Test
    void outageRisesWhenTheSilenceOfItsServersWould() {
        site.add(1, 60, SCRAPED, any -> "");
        site.run(150);
        site.stopExporters(servers(1, 12));
        site.run(300);
        assertThat(onlyProblem().message()).startsWith("12 of 60 servers stopped reporting at 00:02 UTC");
        assertThat(onlyProblem().severity()).isEqualTo(Severity.WARNING);
        site.run(100);
        assertThat(site.messages("pagerduty")).containsExactly("raised nodes_down");
        assertThat(onlyProblem().severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void firstWarningIsAboutAllServersWhoseExportersStopped() {
        site.add("www.example.org", Watched.PROBED, 0, "");
        site.add(1, 11, SCRAPED, any -> "");
        site.run(150);
        site.stopExporters(servers(1, 8));
        site.run(120);
        assertThat(site.messages("slack")).containsExactly(FIRED);
        Alert first = site.deliveries("slack").get(0).notification().alert();
        assertThat(first.message()).startsWith("8 of 11 servers stopped reporting");
        assertThat(first.severity()).isEqualTo(Severity.WARNING);
        site.restart();
        site.run(60);
        assertThat(onlyProblem().message()).startsWith("8 of 11 servers");
    }

    @Test
    void outageRisesBeforeTheRacksThatItIncludes() {
        site.topology = new Topology("default", servers(1, 60), 1);
        site.add(1, 60, REPORTING, number -> "rack=r" + number % 3);
        die(servers(1, 18), 420);
        assertThat(site.messages("pagerduty")).containsExactly("raised nodes_down");
    }

    @Test
    void laterServerIsItsOwnPageAndASecondWaveIsASecondOutage() {
        site.add(1, 60, SCRAPED, any -> "");
        die(servers(1, 8), 120);
        site.acknowledge(onlyProblem());
        site.revive(servers(1, 1));
        site.run(480);
        site.clearMessages();

        site.kill(servers(1, 1));
        site.run(300);
        site.kill(servers(20, 20));
        site.run(300);
        site.kill(servers(30, 36));
        site.run(120);

        assertThat(site.messages("pagerduty"))
                .containsExactly("fired node_failure s001", "fired node_failure s020", FIRED);
        assertThat(site.incidents("pagerduty")).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource
    void serverThatStaysDownIsNotifiedWhenTheOthersReturn(Watched watched) {
        site.add(1, 40, watched, any -> "");
        die(servers(1, 12), 120);
        site.clearMessages();
        comeBack(servers(1, 11));
        assertThat(site.messages("slack"))
                .satisfiesExactlyInAnyOrder(
                        one -> assertThat(one).isEqualTo(RESOLVED),
                        one -> assertThat(one).matches("(fired|routed) node_\\w+ s012"));
    }

    @Test
    void outageOfFiveOutlastsTheReturnOfOne() {
        site.add(1, 40, SCRAPED, any -> "");
        die(servers(1, 5), 120);
        comeBack(servers(1, 1));
        assertThat(onlyProblem().namedNodes()).isEqualTo(servers(2, 5));
        assertThat(site.messages("slack")).containsExactly(FIRED);
    }

    @ParameterizedTest
    @ValueSource(ints = {70, 330})
    void rollingRebootOfOneServerAMinuteIsNoOutage(int downFor) {
        site.add(1, 40, SCRAPED, any -> "");
        site.run(150);
        for (int second = 0; second < 720; second += 10) {
            if (second % 60 == 0) {
                site.kill(servers(1 + second / 60, 1 + second / 60));
            }
            if (second >= downFor && (second - downFor) % 60 == 0) {
                site.revive(servers(1, 1 + (second - downFor) / 60));
            }
            site.run(10);
        }
        assertThat(site.messages("slack")).isNotEmpty().allMatch(one -> one.contains("node_failure"));
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, 45", "SCRAPED, 50", "SCRAPED, 200", "PROBED, 200", "REPORTING, 52", "REPORTING, 200"})
    void restartsContinueTheOutage(Watched watched, int after) {
        site.add(1, 150, watched, number -> "zone=z" + number % 3);
        die(servers(1, 60), after);
        Alert before = onlyProblem();
        site.restart();
        site.run(200);
        assertThat(onlyProblem().id()).isEqualTo(before.id());
        site.revive(servers(1, 30));
        site.run(30);
        site.restart();
        site.run(90);
        assertThat(onlyProblem().message()).startsWith("60 of 150 servers went down at 00:02 UTC");
        comeBack(servers(1, 60));
        assertOneMessageAndItsEnd("slack");
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, 5", "PROBED, 5", "REPORTING, 52"})
    void serversThatDieJustBeforeTocsinIsDownForMinutesAreOneOutage(Watched watched, int after) {
        site.add(1, 150, watched, number -> "zone=z" + number % 3);
        die(servers(1, 60), after);
        site.second += 180;
        site.restart();
        site.run(200);
        assertThat(onlyProblem().message()).startsWith("60 of 150 servers went down");
    }

    @ParameterizedTest
    @EnumSource
    void outageThatComesAndGoesFlapsAsOneAlert(Watched watched) {
        site.add(1, 40, watched, any -> "");
        site.run(150);
        for (int round = 1; round <= 12; round++) {
            if (round == 7) {
                site.clearMessages();
            } else if (round == 9) {
                site.restart();
                site.run(60);
            }
            site.kill(servers(1, 12));
            site.run(93);
            site.revive(servers(1, 12));
            site.run(64);
        }
        assertThat(site.messages("slack")).isEmpty();
        assertThat(onlyProblem().alertType()).isEqualTo("nodes_down");

        site.kill(servers(3, 3));
        site.run(120);
        assertThat(site.messages("slack")).singleElement().asString().endsWith(" s003");
    }

    @Test
    void otherServersDoNotHideBehindAFlappingOutage() {
        site.add(1, 40, SCRAPED, any -> "");
        site.run(150);
        for (int round = 1; round <= 8; round++) {
            site.kill(servers(1, 6));
            site.run(90);
            site.revive(servers(1, 6));
            site.run(60);
        }
        site.acknowledge(onlyProblem());
        site.run(5);
        site.clearMessages();
        site.kill(servers(20, 28));
        site.run(90);
        assertThat(site.messages("pagerduty")).containsExactly(FIRED);
    }

    @ParameterizedTest
    @CsvSource({"SCRAPED, 3", "SCRAPED, 12", "PROBED, 12", "REPORTING, 3", "REPORTING, 12"})
    void routerIsTheCauseOfTheServersBehindItAlsoThroughAChain(Watched watched, int count) {
        // they are heard last before the outage, and so are the last to be missed
        site.add("router-1", watched, 149, "");
        site.add("switch-1", watched, 149, "behind=router-1");
        site.add(1, 40, watched, number -> number <= count ? "behind=switch-1" : "");
        site.run(150);
        site.kill(List.of("router-1", "switch-1"));
        site.kill(servers(1, count));
        site.run(120);
        assertThat(onlyProblem().node()).isEqualTo("router-1");
        site.revive(List.of("router-1", "switch-1"));
        site.run(25);
        comeBack(servers(1, count));

        assertOneMessageAndItsEnd("slack");
        if (watched != REPORTING) {
            assertThat(site.messages("slack").get(0)).isEqualTo("fired node_failure router-1");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SCRAPED", "PROBED"})
    void routerThatFailsFirstIsThePageToo(Watched watched) {
        site.add("router-1", watched, 0, "");
        site.add("switch-1", SCRAPED, 14, "behind=router-1");
        site.add(1, 40, SCRAPED, number -> number <= 14 ? "behind=switch-1" : "");
        site.run(150);
        site.kill(List.of("router-1", "switch-1"));
        site.kill(servers(1, 14));
        site.run(120);
        assertThat(site.messages("pagerduty")).containsExactly("fired node_failure router-1");
    }

    @Test
    void livingServersThatAProbeCannotReachMakeNoOutageOfAnotherOnesDeath() {
        site.add(1, 40, PROBED, any -> "");
        site.restart();
        site.kill(servers(1, 5));
        for (int minute = 0; minute < 7; minute++) {
            site.send(servers(1, 5), "threads", 1, Duration.ofMinutes(3));
            site.run(10);
            site.kill(minute == 4 ? servers(20, 20) : List.of());
            site.run(50);
        }
        assertThat(site.messages("pagerduty"))
                .contains("fired node_failure s020")
                .doesNotContain(FIRED);
    }

    @Test
    void silenceOnAllOtherServersDoesNotHideAnOutage() {
        site.add(1, 40, SCRAPED, any -> "");
        site.restart();
        site.silence(3600, "node!~s00.");
        die(servers(1, 6), 120);
        assertThat(site.messages("pagerduty")).containsExactly(FIRED);

        site.silence(3600, "alertname=nodes_down");
        assertThat(onlyProblem().suppression()).isNotNull();
    }

    @ParameterizedTest
    @EnumSource
    void manyThatStayDownAreNotifiedFiveMinutesAfterTheOthersReturn(Watched watched) {
        site.add(1, 40, watched, any -> "");
        die(servers(1, 18), 90);
        site.acknowledge(onlyProblem());
        site.run(60);
        site.clearMessages();
        site.revive(servers(1, 12));
        site.run(290);
        assertThat(site.messages("slack")).isEmpty();
        site.run(200);
        assertThat(site.messages("slack")).containsExactlyInAnyOrder(RESOLVED, FIRED);
        assertThat(site.incidents("pagerduty")).hasSize(watched == REPORTING ? 0 : 2);
        assertThat(onlyProblem().message()).startsWith("6 of 40 servers went down at 00:02 UTC: s013");
    }

    @Test
    void announcedRebootOfTwoRoutersIsQuiet() {
        site.add("router-0", SCRAPED, 149, "");
        site.add("router-1", SCRAPED, 149, "");
        site.add(1, 40, SCRAPED, number -> number <= 12 ? "behind=router-" + number % 2 : "");
        site.restart();
        site.silence(900, "node=~router.*");
        site.run(150);
        site.kill(List.of("router-0", "router-1"));
        site.kill(servers(1, 12));
        site.run(200);
        assertThat(site.messages("slack")).isEmpty();
    }

    @Test
    void routerWhoseExporterIsGoneExplainsNothing() {
        site.add("router-1", SCRAPED, 0, "");
        site.add(1, 10, REPORTING, any -> "behind=router-1");
        site.run(150);
        site.stopExporters(List.of("router-1"));
        site.kill(servers(1, 1));
        site.run(120);
        assertThat(site.problems()).extracting(Alert::node).containsExactlyInAnyOrder("router-1", "s001");
    }

    @Test
    void labelsInACircleOrWithAnUnknownNodeAreReportedAndLoseNoPage() {
        site.add(1, 10, PROBED, number -> switch (number) {
            case 1 -> "behind=s002";
            case 2 -> "behind=s001";
            case 3 -> "behind=s003";
            case 4, 5 -> "behind=ruoter-1";
            default -> "";
        });
        site.run(620);
        site.restart();
        site.run(30);
        assertThat(site.problems())
                .extracting(Alert::message)
                .containsExactlyInAnyOrder(
                        "the labels behind lead in a circle, as s001 is behind s002 is behind s001: remove the label"
                                + " from the node that Tocsin reaches first",
                        "the labels behind lead in a circle, as s003 is behind s003: remove the label from the node"
                                + " that Tocsin reaches first",
                        "the label behind of s004 and s005 names ruoter-1, but the cluster has no such node: correct"
                                + " the name, or monitor ruoter-1");
        site.kill(servers(1, 4));
        site.run(120);
        assertThat(site.problems())
                .filteredOn(alert -> alert.alertType().equals("node_failure"))
                .hasSize(3);
        assertThat(site.messages("slack")).hasSize(3);

        site.add("ruoter-1", PROBED, 0, "");
        site.run(320);
        assertThat(site.problems()).extracting(Alert::subject).doesNotContain("ruoter-1");
    }

    @ParameterizedTest
    @CsvSource({"@outage_size(3), 2, 2", "@outage_size(3), 3, 1", "@outage_size(8), 7, 7", "'', 4, 4", "'', 5, 1"})
    void sizeIsTheNumberInItsRuleOrElseFive(String annotation, int dead, int problems) throws Exception {
        Map<String, String> texts = new HashMap<>(SharedRulesFixture.shipped().texts());
        texts.compute("quorum/nodes_down.drl", (file, text) -> text.replace("@outage_size(5)", annotation));
        try (RuleSet edited = SharedRulesFixture.shipped().edited(texts)) {
            site.add(0, 19, Watched.SCRAPED, any -> "");
            site.run(60);
            site.reload(edited);
            die(servers(0, dead - 1), 120);
            site.restart();
            site.run(120);

            assertThat(site.problems()).hasSize(problems);
            comeBack(servers(0, dead - 1));
            assertThat(site.problems()).isEmpty();
            if (problems == 1) {
                assertThat(site.messages("pagerduty")).containsExactly(FIRED, RESOLVED);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "", "2.5", "three", "-3", "99999999999"})
    void sizeThatIsNoNumberOfServersIsRefused(String size) {
        String rule = "import io.tocsin.model.*;\nrule \"r\" @outage_size(" + size
                + ") when Outage() then insertLogical(Finding.ofCluster(\"a\", \"b\")); end";
        assertThatThrownBy(() -> RuleSet.of(Map.of("r.drl", rule)))
                .hasMessageContaining("r.drl:2:11")
                .hasMessageContaining("write a whole number of servers from 2 to 9999");
    }
}
