package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.night.Installation.Node;
import io.tocsin.night.Installation.Window;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Situations that seeds produce less than once in a thousand nights, so that the nights of a build would miss them. */
class RareNightsTest {
    private static RuleSet rules;

    private final List<Node> nodes = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private final List<Window> windows = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private List<String> quorum = List.of();
    private int handover;

    /** Decides how long a slow receiver takes. */
    private long seed;

    @BeforeAll
    static void load() throws Exception {
        rules = RuleSet.load(Path.of("rules"));
    }

    @AfterAll
    static void close() {
        rules.close();
    }

    @Test
    void causeThatFlappedDuringAMaintenanceHidesNothingAfterIt() {
        servers("db");
        flaps(1680);
        fires(2130, 4000, "db");
        windows.add(new Window(new Span(0, 2340), Match.of("node", "n1")));
        assertNoViolation();
    }

    @Test
    void causeThatFlapsAndIsFineAtPresentReachesTheRowThatBeginsMeanwhile() {
        servers("db");
        row("db", new Span(44 * MINUTE, 400 * MINUTE), "db-chat", List.of());
        flaps(2100);
        fires(3150, 3560, "db");
        assertNoViolation();
    }

    @Test
    void rowBeginsInTheSecondInWhichFurtherConsequencesAreReported() {
        servers("db");
        row("db", new Span(22 * MINUTE, 36 * MINUTE), "db-chat", List.of());
        outage(1240, 2050, "n1");
        assertNoViolation();
    }

    @Test
    void consequenceOfASecondOutageTellsItsOwnEnd() {
        servers("shop");
        row("db", new Span(0, 32 * MINUTE), "db-chat", null);
        outage(1570, 1835, "n1");
        fires(1603, 2255, "db");
        outage(2020, 2492, "n1");
        assertNoViolation();
    }

    @Test
    void pagerWhoseIncidentWentToTheCauseGetsANewOne() {
        servers("db");
        row("db", new Span(32 * MINUTE, 46 * MINUTE), "db-chat", List.of());
        outage(156, 2627, "n1");
        fires(170, 3047, "db");
        assertNoViolation();
    }

    @Test
    void restartDoesNotPassASwitchToTheTeamWhoseNodesReportFirst() {
        servers("db", "db", "shop");
        row("db", null, "db-chat", List.of(new Row.Step(List.of("db-oncall"), 10 * MINUTE, 0)));
        outage(1198, 3348, "n1", "n2", "n3");
        events.add(new Event.Restart(new Span(1464, 1464)));
        assertNoViolation();
    }

    @Test
    void restartDoesNotSilenceASwitchWhoseSilencedNodesReportFirst() {
        servers("shop", "shop", "db");
        outage(1679, 4007, "n1", "n2", "n3");
        events.add(new Event.Silence(new Span(1706, 3330), Match.of("team", "shop")));
        events.add(new Event.Restart(new Span(2151, 2151)));
        assertNoViolation();
    }

    @Test
    void alertOfAnotherTeamIsNotifiedWhenTheOnlySilenceThatCoversItEnds() {
        servers("shop");
        windows.add(new Window(new Span(0, 400 * MINUTE), Match.of("team", "shop")));
        events.add(new Event.Silence(new Span(996, 2512), Match.of("alertname", "node_failure")));
        outage(2070, 3156, "n1");
        fires(2154, 3576, "db");
        assertNoViolation();
    }

    @Test
    void silenceOfOneTeamOnASwitchDoesNotHideASharedServerFromTheOther() {
        servers("db");
        nodes.add(new Node("n2", "shop", "prod", "sw1", "db"));
        events.add(new Event.Silence(new Span(1995, 4361), Match.of("team", "db")));
        outage(2178, 3726, "n1", "n2");
        assertNoViolation();
    }

    @Test
    void silenceOfTheFormerTeamDoesNotHideAServerThatHasChangedHands() {
        servers("shop");
        events.add(new Event.Silence(new Span(347, 2329), Match.of("team", "shop")));
        events.add(new Event.LostExporter(new Span(847, 1435), "n1", true));
        events.add(new Event.Relabel(new Span(848, 848), "n1", "db"));
        assertNoViolation();
    }

    @Test
    void expiredAcknowledgementOfAFlappingCauseHoldsNothingBack() {
        servers("db");
        row("shop", new Span(29 * MINUTE, 48 * MINUTE), "shop-chat", List.of(step(3, "shop-oncall")));
        List<Row.Step> steps = List.of(step(4, "db-oncall"));
        rows.add(new Row(Match.of("team", "db"), "critical", null, List.of("db-pager"), steps, 30, false));
        fires(2282, 3461, "shop");
        outage(2391, 2443, "n1");
        outage(2497, 2547, "n1");
        outage(2613, 2692, "n1");
        outage(2751, 2829, "n1");
        answer(2821, 823);
        handBack(3100, Event.HandBack.Kind.CHANGE_DURATION);
        assertNoViolation();
    }

    @Test
    void fullDiskDoesNotWaitForAFlappingNodeToCalmDown() {
        servers("db");
        row("db", new Span(35 * MINUTE, 50 * MINUTE), "db-chat", List.of(step(6, "db-oncall")));
        outage(1071, 1144, "n1");
        outage(1207, 1261, "n1");
        outage(1326, 1382, "n1");
        outage(1425, 1493, "n1");
        answer(1469, 702);
        events.add(new Event.FullDisk(new Span(1918, 3457), "n1", 1918));
        handBack(2091, Event.HandBack.Kind.CHANGE_DURATION);
        assertNoViolation();
    }

    /** The team db acknowledges a switch whose message the lost quorum of the team shop has continued. */
    @Test
    void teamDoesNotAcknowledgeAFurtherCauseForEverybody() {
        server("shop", "sw1");
        server("shop", "sw2");
        server("shop", "sw1");
        quorum = List.of("n1", "n2", "n3");
        row("db", null, "db-chat", null);
        row("shop", null, "shop-chat", List.of(step(3, "shop-oncall"), step(14, "shop-lead")));
        fires(370, 2725, "db");
        outage(735, 3257, "n1", "n3");
        answer(773, 790);
        answer(1059, 946);
        assertNoViolation();
    }

    /** The retry of a consequence arrives after the end of its cause. */
    @Test
    void consequenceThatArrivesLateTellsItsOwnEnd() {
        seed = 49619;
        servers("shop");
        row("shop", null, "shop-chat", List.of());
        events.add(new Event.SlowReceiver(new Span(0, 5160), "shop-chat", 55, 36));
        events.add(new Event.Firing(new Span(273, 280), "Burst", null, Map.of("severity", "critical", "team", "shop")));
        outage(385, 502, "n1");
        events.add(new Event.Restart(new Span(416, 416)));
        assertNoViolation();
    }

    /** Both teams of a shared server acknowledge, and the second gets a further consequence. */
    @Test
    void secondAcknowledgementForASharedServerCounts() {
        servers("shop");
        nodes.add(new Node("n2", "db", "prod", "sw1", "shop"));
        servers("db");
        handover = 5160;
        rows.add(new Row(
                Match.of("team", "db"),
                null,
                new Span(-60 * MINUTE, 36 * MINUTE),
                List.of("db-chat"),
                List.of(step(3, "db-oncall")),
                0,
                false));
        rows.add(new Row(Match.of("team", "shop"), null, null, List.of("shop-chat"), null, 30, true));
        rows.add(new Row(
                Match.of("team", "shop"),
                "critical",
                null,
                List.of("shop-pager"),
                List.of(step(9, "shop-oncall"), repeated(14, 20, "shop-oncall", "shop-lead")),
                0,
                false));
        rows.add(new Row(List.of(), null, null, List.of("noc"), List.of(), 30, false));
        events.add(new Event.Silence(new Span(311, 1867), Match.of("team", "db")));
        outage(1055, 3275, "n1", "n2", "n3");
        answer(1140, 447);
        answer(1603, 651);
        assertNoViolation();
    }

    /** A shared server is handed back while one of its rows has gone on for another server. */
    @Test
    void sharedRowKeepsOneScheduleAfterAHandBack() {
        nodes.add(new Node("n1", "db", "prod", "sw1", "shop"));
        servers("shop", "db");
        handover = 1680;
        rows.add(new Row(
                Match.of("team", "db"), null, null, List.of("db-chat"), List.of(repeated(9, 9, "db-chat")), 30, true));
        row("db", null, "noc", List.of(repeated(22, 22, "noc")));
        rows.add(new Row(
                Match.of("team", "shop"),
                null,
                null,
                List.of("shop-chat", "shop-pager"),
                List.of(step(3, "shop-oncall"), step(22, "shop-oncall", "shop-lead")),
                120,
                false));
        outage(306, 2556, "n1", "n2", "n3");
        answer(718, 815);
        handBack(822, Event.HandBack.Kind.WITHDRAW);
        assertNoViolation();
    }

    /** A lost quorum gets the default escalation while its cause is between two levels. */
    @Test
    void lostQuorumDoesNotWaitForTheNextLevelOfItsCause() {
        server("web", "sw1");
        server("web", "sw2");
        server("web", "sw1");
        nodes.add(new Node("n4", "shop", "prod", "sw1", "db"));
        quorum = List.of("n1", "n2", "n3");
        handover = 4020;
        row("web", new Span(25 * MINUTE, 69 * MINUTE), "web-chat", null);
        row("web", null, "web-oncall", List.of(step(9, "web-oncall"), step(25, "web-lead")));
        outage(341, 1933, "n1", "n3", "n4");
        answer(751, 511);
        handBack(1164, Event.HandBack.Kind.WITHDRAW);
        assertNoViolation();
    }

    /** A lost quorum outlasts the cause that took its incident, and escalates as it is released. */
    @Test
    void releasedAlertThatEscalatesAtOnceOpensANewIncident() {
        servers("db", "web", "shop");
        server("db", "sw2");
        quorum = List.of("n1", "n2", "n3");
        outage(1730, 3096, "n2", "n3");
        outage(1845, 2024, "n4");
        assertNoViolation();
    }

    /** The warnings about the dead node escalate to the same person, whose quiet hours hold them back. */
    @Test
    void warningInQuietHoursDoesNotPostponeCriticalReminders() {
        servers("shop");
        handover = 2940;
        List<Row.Step> steps = List.of(step(8, "shop-oncall"));
        rows.add(new Row(Match.of("team", "shop"), "critical", null, List.of("shop-oncall"), steps, 30, false));
        events.add(new Event.ContactMethod(new Span(0, 0), "shop-a-phone", 0, 240, false));
        events.add(new Event.QuietHours(new Span(0, 3060), "shop-a"));
        outage(1252, 3848, "n1");
        events.add(new Event.Takeover(new Span(2151, 3531), "oncall", "shop-a"));
        assertNoViolation();
    }

    @Test
    void managerWhoCoversAShiftIsRemindedInQuietHours() {
        servers("shop");
        List<Match> shop = Match.of("team", "shop");
        List<Row.Step> steps = List.of(step(8, "shop-oncall"));
        rows.add(new Row(
                shop, null, null, List.of("shop-chat", "shop-oncall"), null, 30, true, 60, "", List.of(), null));
        rows.add(new Row(shop, "critical", null, List.of("shop-pager"), steps, 30, false, 180, "", List.of(), null));
        List<Row.Step> general = List.of(step(8, "oncall"), repeated(13, 16, "oncall", "manager"));
        rows.add(new Row(List.of(), null, null, List.of("noc"), general, 30, false));
        events.add(new Event.ContactMethod(new Span(0, 0), "manager-phone", 0, 600, false));
        events.add(new Event.QuietHours(new Span(0, 4080), "manager"));
        outage(2696, 5147, "n1");
        events.add(new Event.Takeover(new Span(3289, 6829), "shop-oncall", "manager"));
        assertNoViolation();
    }

    /** The alerts about the two nodes flap, and so stay open for a quarter of an hour after the last outage. */
    @Test
    void quorumIsBackWhenItsFlappingNodesAnswerAgain() {
        servers("shop", "shop");
        server("shop", "sw2");
        quorum = List.of("n1", "n2", "n3");
        for (int from = 600; from < 1800; from += 300) {
            outage(from, from + 240, "n1", "n2");
        }
        assertNoViolation();
    }

    @Test
    void flappingAlertWhoseIncidentWentToItsCauseGetsANewOne() {
        servers("db");
        for (int from = 1280; from < 1800; from += 150) {
            fires(from, from + 100, "db");
        }
        outage(1705, 2000, "n1");
        fires(1950, 2220, "db");
        assertNoViolation();
    }

    @Test
    @Slow
    void flappingCauseThatNobodyHasHeardOfHidesNothingDuringItsHold() throws Exception {
        servers("db", "db");
        events.add(new Event.RuleException(new Span(0, 0), "DatabaseOffline", null, 120));
        events.add(new Event.SteadyScrapes(new Span(0, 0), 30));
        for (int from = 752; from < 2000; from += 305) {
            fires("DatabaseOffline", "n1", from, from + 240, "db");
        }
        outage(1638, 1848, "n1");
        fires("OrdersFail", "n2", 1923, 2043, "db");
        try (RuleSet site = RuleSet.of(SiteRules.texts(Path.of("rules")))) {
            assertNoViolation(site);
        }
    }

    @Test
    void flappingCauseThatStaysDownDoesNotRestartTheStepsOfASeparateFault() {
        servers("db");
        row("shop", null, "shop-oncall", List.of(step(5, "db-lead"), step(20, "shop-lead")));
        for (int from = 600; from < 2400; from += 200) {
            outage(from, from + 70, "n1");
        }
        fires(1750, 4200, "shop");
        outage(2400, 4200, "n1");
        assertNoViolation();
        assertThat(calls("db-lead")).containsExactly(1750 + 5 * MINUTE);
        assertThat(calls("shop-lead")).containsExactly(1750 + 20 * MINUTE);
    }

    @Test
    void teamKeepsItsEscalationIfHoursChangeItsRowBetweenTwoReturns() {
        servers("db", "shop");
        row("shop", new Span(0, 30 * MINUTE), "shop-chat", List.of());
        row("shop", null, "shop-oncall", List.of(step(9, "shop-lead")));
        outage(900, 1100, "n1", "n2");
        outage(1500, 1700, "n1", "n2");
        outage(2200, 3200, "n1", "n2");
        assertNoViolation();
        assertThat(calls("shop-lead")).containsExactly(39 * MINUTE);
    }

    @Test
    void stepThatGoesOutWhenATeamIsBackAlsoCountsForItsLaterConsequences() {
        servers("db", "shop");
        List<Row.Step> steps = List.of(step(9, "shop-lead"));
        rows.add(new Row(Match.of("team", "shop"), "critical", null, List.of("shop-lead"), steps, 0, false));
        outage(1776, 1993, "n1", "n2");
        events.add(new Event.Outage(new Span(2864, 3824), List.of("n1", "n2"), true));
        assertNoViolation();
        assertThat(calls("shop-lead")).containsExactly(1811, 2899);
    }

    /** Adds n1, n2 and so on at one switch. */
    private void servers(String... teams) {
        Stream.of(teams).forEach(team -> server(team, "sw1"));
    }

    private void server(String team, String place) {
        nodes.add(new Node("n" + (nodes.size() + 1), team, "prod", place, null));
    }

    private static Row.Step step(int minutes, String... names) {
        return repeated(minutes, 0, names);
    }

    private static Row.Step repeated(int afterMinutes, int everyMinutes, String... names) {
        return new Row.Step(List.of(names), afterMinutes * MINUTE, everyMinutes * MINUTE);
    }

    private void answer(int at, int choice) {
        events.add(new Event.Answer(new Span(at, at), choice, 0));
    }

    /** Withdraws the only acknowledgement, or shortens it to a minute. */
    private void handBack(int at, Event.HandBack.Kind kind) {
        events.add(new Event.HandBack(new Span(at, at), kind, 0, MINUTE));
    }

    private void row(String team, Span hours, String receiver, List<Row.Step> steps) {
        rows.add(new Row(Match.of("team", team), null, hours, List.of(receiver), steps, Row.DEFAULT_GROUP_WAIT, false));
    }

    private void outage(int from, int until, String... dead) {
        events.add(new Event.Outage(new Span(from, until), List.of(dead), false));
    }

    private void flaps(int from) {
        for (int i = 0; i < 4; i++) {
            outage(from + 130 * i, from + 130 * i + 70, "n1");
        }
    }

    private void fires(int from, int until, String team) {
        fires("AppServerDown", "n1", from, until, team);
    }

    private void fires(String name, String node, int from, int until, String team) {
        Map<String, String> labels = Map.of("team", team, "severity", "critical");
        events.add(new Event.Firing(new Span(from, until), name, node, labels));
    }

    private void assertNoViolation() {
        assertNoViolation(rules);
    }

    private void assertNoViolation(RuleSet inForce) {
        assertThat(Invariant.violations(night(), NightRun.play(night(), inForce)))
                .isEmpty();
    }

    /** The seconds at which a person is asked to act. */
    private List<Integer> calls(String person) {
        return NightRun.play(night(), rules).messages.stream()
                .filter(one -> one.calls() && one.receiver().equals(Installation.phone(person)))
                .map(Transcript.Message::at)
                .toList();
    }

    private Night night() {
        events.sort(Comparator.comparing(event -> event.span().from()));
        Installation installation =
                new Installation(List.of("db", "shop", "web"), nodes, quorum, rows, windows, handover);
        return new Night(seed, installation, events);
    }
}
