package io.tocsin.night;

import static io.tocsin.night.Span.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.KeptRules;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.night.Chains.Layer;
import io.tocsin.night.Installation.Node;
import io.tocsin.tracking.ChangeKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Nights in which a guess or a response could cost a page. Each keeps the {@link ThreePromises}, without the help of the guard. */
class LostPagesTest {
    private static final int END = 3000;

    private static RuleSet rules;

    /** The first 20 servers belong to the team db, and the other 10 to shop. Each has a switch of its own. */
    private final List<Node> nodes = new ArrayList<>(IntStream.rangeClosed(1, 30)
            .mapToObj(i -> new Node("n" + i, i <= 20 ? "db" : "shop", "prod", "switch" + (100 + i), null))
            .toList());

    private final List<Row> rows = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();

    @BeforeAll
    static void load() throws Exception {
        KeptRules.keep(Path.of("rules"));
        rules = RuleSet.load(Path.of("rules"));
    }

    @AfterAll
    static void close() {
        rules.close();
    }

    @Test
    void acknowledgedDiskHidesNoSiteThatFailedAfterItsMessage() {
        row("db", "db-oncall", null);
        fails("n1", Layer.DISK, 600, END);
        fails("n1", Layer.PROBE, 720, END);
        press(800, 0);
        assertNoViolation();
    }

    @Test
    void latePressCoversNoSiteThatFailedMeanwhile() {
        row("db", "db-oncall", null);
        fails("n1", Layer.CACHE, 600, END);
        fails("n1", Layer.PROBE, 720, END);
        events.add(new Event.Press(new Span(800, 800), false, 0, 120));
        assertNoViolation();
    }

    @Test
    void restartOfACacheClosesNoIncidentOfASite() {
        fails("n1", Layer.PROBE, 600, END);
        fails("n1", Layer.CACHE, 660, 735);
        assertNoViolation();
    }

    @Test
    void acknowledgedSiteOutlastsTheRepairOfItsLikelyCause() {
        fails("n1", Layer.PROBE, 600, END);
        fails("n1", Layer.CACHE, 660, 1200);
        events.add(new Event.Answer(new Span(800, 800), 0, 0));
        assertNoViolation();
    }

    @Test
    void databaseThatChangesItsLeaderStillGetsAnIncident() {
        events.add(new Event.DependsOn(new Span(0, 0), "n1", List.of("n4", "n2")));
        fails("n1", Layer.PROBE, 743, 801);
        fails("n1", Layer.PROXY, 754, 1592);
        fails("n4", Layer.DATABASE, 758, 1590);
        fails("n2", Layer.DATABASE, 790, 1573);
        assertNoViolation();
    }

    @Test
    void acknowledgementOfOneTeamCancelsNoCallOfAnother() {
        row("db", "db-chat", null);
        row("shop", "shop-chat", "shop-oncall");
        dependsOn("n21", "n1");
        fails("n21", Layer.PROBE, 600, END);
        fails("n1", Layer.CACHE, 620, END);
        press(700, 1);
        assertNoViolation();
    }

    @Test
    void silencedCacheHidesNoOutageOfItsSitesAndOtherMachines() {
        List<String> lost = new ArrayList<>(List.of("n2", "n3"));
        for (int i = 1; i <= 5; i++) {
            nodes.add(Node.site("site" + i, "db"));
            dependsOn("site" + i, "n1");
            lost.add("site" + i);
        }
        events.add(new Event.Silence(new Span(500, END), Match.of("alertname", "redis_down")));
        fails("n1", Layer.CACHE, 600, END);
        events.add(new Event.Outage(new Span(700, END), lost, false));
        assertNoViolation();
    }

    @Test
    void flappingCacheDelaysNoPageOfItsSite() {
        for (int from = 600; from < 1000; from += 110) {
            fails("n1", Layer.CACHE, from, from + 60);
        }
        fails("n1", Layer.CACHE, 1040, END);
        fails("n1", Layer.PROBE, 1090, END);
        assertNoViolation();
    }

    @Test
    void silencedWarningAboutExportersHidesNoDeathOfTheirMachines() {
        stop(servers(1, 6), 600);
        events.add(new Event.Press(new Span(700, 700), true, 0, 0));
        die(servers(1, 6), 800);
        assertNoViolation();
    }

    @Test
    void silenceOfStoppedExportersWithoutASeverityHidesNoDeathEither() {
        stop(servers(1, 6), 600);
        events.add(new Event.Press(new Span(700, 700), true, 1, 0));
        die(servers(1, 6), 800);
        assertNoViolation();
    }

    @Test
    void acknowledgedExportersHideNoDeathOfTheirMachines() {
        stop(servers(1, 6), 600);
        press(1100, 0);
        die(servers(1, 6), 1300);
        assertNoViolation();
    }

    @Test
    void silencedOutageHidesNoServerOfAnotherTeam() {
        row("db", "db-chat", null);
        row("shop", "shop-pager", null);
        die(servers(1, 6), 600);
        events.add(new Event.Press(new Span(650, 650), true, 0, 0));
        die(servers(21, 21), 660);
        assertNoViolation();
    }

    @Test
    void acknowledgedExportersHideNoSwitchThatDiesWithOneOfTheirMachines() {
        behindOneSwitch(1, 2);
        stop(servers(1, 6), 600);
        press(1100, 0);
        die(servers(1, 2), 1300);
        assertNoViolation();
    }

    /** The machines make a second outage, while their switch is still a part of the first. */
    @Test
    void acknowledgedExportersHideNoSwitchOfTheOutageThatFollows() {
        row("shop", "shop-pager", null);
        behindOneSwitch(20, 21);
        stop(servers(16, 21), 600);
        die(servers(1, 1), 603);
        events.add(new Event.Answer(new Span(780, 780), 0, 0));
        die(servers(16, 21), 804);
        assertNoViolation();
    }

    @Test
    void teamThatKnowsStoppedExportersAsAWarningIsToldWhenTheyAreCritical() {
        row("shop", "shop-oncall", null);
        stop(servers(17, 22), 600);
        assertNoViolation();
    }

    @Test
    void serversThatHaveJoinedWithoutAMessageAreOnePageWhenTheyDieOverSomeSeconds() {
        stop(servers(1, 6), 100);
        stop(servers(7, 20), 175);
        for (int second = 0; second < 14; second++) {
            die(servers(7 + second, 7 + second), 800 + second);
        }
        assertNoViolation();
        assertThat(NightRun.play(night(), rules).messages.stream()
                        .filter(one ->
                                one.receiver().equals("slack") && one.change() == ChangeKind.FIRED && one.at() >= 800))
                .extracting(one -> one.alert().type())
                .containsExactly(Manual.OUTAGE);
    }

    @Test
    void promiseAboutResponsesCanFail() {
        row("db", "db-oncall", null);
        fails("n1", Layer.CACHE, 600, END);
        fails("n1", Layer.PROBE, 720, END);
        press(700, 0);

        assertThat(kindsAfter(played -> played.messages.removeIf(one -> one.at() > 700)))
                .contains(ThreePromises.NOT_SHOWN);
    }

    @Test
    void promiseAboutTheLastWordCanFail() {
        fails("n1", Layer.PROBE, 600, END);

        assertThat(kindsAfter(played -> played.messages.replaceAll(one -> one.change() != ChangeKind.RESOLVED
                        ? one
                        : new Transcript.Message(
                                900, 900, one.receiver(), one.alert(), one.sent(), one.thread(), true))))
                .contains(ThreePromises.LAST_WORD);
    }

    private static List<String> servers(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(i -> "n" + i).toList();
    }

    private void behindOneSwitch(int first, int last) {
        nodes.replaceAll(node -> servers(first, last).contains(node.name())
                ? new Node(node.name(), node.team(), node.env(), "sw1", null)
                : node);
    }

    /** @param later who is called after five minutes; null for nobody */
    private void row(String team, String receiver, String later) {
        List<Row.Step> steps = later == null ? List.of() : List.of(new Row.Step(List.of(later), 5 * MINUTE, 0));
        rows.add(new Row(Match.of("team", team), null, null, List.of(receiver), steps, Row.DEFAULT_GROUP_WAIT, false));
    }

    private void dependsOn(String node, String upstream) {
        events.add(new Event.DependsOn(new Span(0, 0), node, List.of(upstream)));
    }

    private void fails(String node, Layer layer, int from, int until) {
        events.add(new Event.LayerFault(new Span(from, until), node, layer));
    }

    private void stop(List<String> exporters, int from) {
        exporters.forEach(node -> events.add(new Event.LostExporter(new Span(from, END), node, false)));
    }

    private void die(List<String> servers, int from) {
        events.add(new Event.Outage(new Span(from, END), servers, false));
    }

    private void press(int at, int choice) {
        events.add(new Event.Press(new Span(at, at), false, choice, 0));
    }

    private void assertNoViolation() {
        assertThat(Invariant.violations(night(), NightRun.play(night(), rules))).isEmpty();
    }

    private List<String> kindsAfter(Consumer<Transcript> fault) {
        Transcript played = NightRun.play(night(), rules);
        fault.accept(played);
        return Invariant.violations(night(), played).stream()
                .map(Violation::kind)
                .toList();
    }

    private Night night() {
        events.sort(Comparator.comparing(event -> event.span().from()));
        return new Night(
                0, new Installation(List.of("db", "shop"), nodes, List.of(), rows, List.of(), 2 * END), events);
    }
}
