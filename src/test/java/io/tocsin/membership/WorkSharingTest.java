package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members on a simulated network, in which a connection to what is cut never ends, as with dropped packets. */
@Slow
class WorkSharingTest {
    private static final List<String> THREE = List.of("10.0.0.1:5701", "10.0.0.2:5701", "10.0.0.3:5701");
    private static final Work PAGERDUTY = Work.receiver("pagerduty");
    private static final Work PROMETHEUS = Work.queries("http://prometheus:9090");
    private static final List<Work> TARGETS = IntStream.range(0, 30)
            .mapToObj(n ->
                    new Work(Work.Kind.TARGET, "node http://web-" + n + ":9100/?key=secret", "web-" + n, "default"))
            .toList();
    private static final List<Work> ALL =
            Stream.concat(Stream.of(PAGERDUTY, PROMETHEUS), TARGETS.stream()).toList();
    private static final String DATABASE = "database";

    private final Map<String, WorkSharing> members = new LinkedHashMap<>();

    /** Each is a member, and the work, database or other member that it does not reach. */
    private final Set<List<Object>> cuts = new HashSet<>();

    private final List<String> problems = new ArrayList<>();
    private Placement placement;
    private int moves;
    private int graceSeconds;
    private int connections;

    @BeforeEach
    void startThree() {
        THREE.forEach(this::start);
        pass(2);
    }

    @Test
    void nothingIsTriedOrMovedWhileAllIsWell() {
        pass(100);
        assertThat(connections).isZero();
        ALL.forEach(work -> assertThat(doers(work)).containsExactly(home(work)));
    }

    @Test
    void receiverMovesAwayFromAMemberThatCannotConnectAndReturnsAfterAMinute() {
        String home = home(PAGERDUTY);
        cut(home, PAGERDUTY);
        pass(12);
        assertThat(doers(PAGERDUTY)).singleElement().isNotEqualTo(home);
        assertThat(blamed()).containsExactly(home);
        assertThat(problemOf(home).text()).contains("cannot reach receiver pagerduty", "others do that work");
        assertThat(graceSeconds).isZero();

        pass(200);
        assertThat(problemOf(home).critical()).isFalse();
        cuts.clear();
        pass(55);
        assertThat(doers(PAGERDUTY)).doesNotContain(home);
        pass(20);
        assertThat(doers(PAGERDUTY)).containsExactly(home);
        assertThat(blamed()).isEmpty();
        pass(10);
        connections = 0;
        pass(60);
        assertThat(connections).isZero();
    }

    @Test
    void workGoesToTheOnlyMemberThatCanDoIt() {
        List<String> ranked = placement.ranking("pagerduty");
        cut(ranked.get(0), PAGERDUTY);
        cut(ranked.get(1), PAGERDUTY);
        pass(16);
        assertThat(doers(PAGERDUTY)).containsExactly(ranked.get(2));
    }

    @Test
    void memberThatLacksTheReceiverDoesNotGetIt() {
        List<String> ranked = placement.ranking("pagerduty");
        members.get(ranked.get(1)).offer("all", List.of());
        cut(ranked.get(0), PAGERDUTY);
        pass(12);
        assertThat(doers(PAGERDUTY)).containsExactly(ranked.get(2));
    }

    @Test
    void memberWithoutTheDatabaseGivesUpItsReceiversAndKeepsItsTargets() {
        String home = home(PAGERDUTY);
        cut(home, DATABASE);
        pass(17);
        assertThat(doers(PAGERDUTY)).singleElement().isNotEqualTo(home);
        TARGETS.forEach(work -> assertThat(doers(work)).containsExactly(home(work)));
        assertThat(blamed()).containsExactly(home);
        assertThat(problemOf(home).text()).contains("cannot reach the database");
    }

    @Test
    void outageForAllMovesNothingAndBlamesNobodyAlsoWhenItComesAndGoes() {
        for (int outage : List.of(200, 20, 7, 3, 20, 1, 11)) {
            THREE.forEach(member -> ALL.forEach(work -> cut(member, work)));
            THREE.forEach(member -> cut(member, DATABASE));
            pass(outage);
            cuts.clear();
            pass(outage);
        }
        assertThat(moves).isZero();
        assertThat(problems).isEmpty();
    }

    @Test
    void deadServerIsNeverGivenGrace() {
        THREE.forEach(member -> cut(member, TARGETS.get(0)));
        pass(100);
        assertThat(graceSeconds).isZero();
    }

    @Test
    void serverThatComesBackIsNeverGivenGrace() {
        for (int down = 3; down < 30; down++) {
            THREE.forEach(member -> cut(member, TARGETS.get(0)));
            pass(down);
            cuts.clear();
            pass(20);
        }
        assertThat(graceSeconds).isZero();
    }

    @Test
    void queriesLeaveAMemberWhosePortOfTheEventBusIsBlocked() {
        String cut = home(PROMETHEUS);
        THREE.stream().filter(other -> !other.equals(cut)).forEach(other -> cutLink(cut, other));
        pass(20);
        assertThat(doers(PROMETHEUS)).hasSize(1).doesNotContain(cut);
    }

    private void blockPortOf(String member) {
        members.keySet().stream().filter(other -> !other.equals(member)).forEach(other -> cutLink(member, other));
    }

    private List<Work> queriesOfThirtyServers(Set<String> clusters) {
        List<Work> all = IntStream.range(0, 30)
                .mapToObj(n -> Work.queries("http://prometheus-" + n, clusters))
                .toList();
        members.values()
                .forEach(member -> member.offer(
                        "queries",
                        all.stream()
                                .map(work -> new WorkSharing.Offer(work, Future::succeededFuture))
                                .toList()));
        return all;
    }

    private List<String> clustersOfAnotherOwner(int count) {
        String other = THREE.stream()
                .filter(member -> !member.equals(owner()))
                .findFirst()
                .orElseThrow();
        return IntStream.range(0, 1000)
                .mapToObj(n -> "shop" + n)
                .filter(name -> placement.ownerOf(name).equals(other))
                .limit(count)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void queriesGoToTheOwnerOfTheirResultsIfItsPortIsBlocked(int size) {
        THREE.stream().skip(size).forEach(this::kill);
        List<Work> queries = queriesOfThirtyServers(Set.of("default"));
        blockPortOf(owner());
        pass(200);

        queries.forEach(work -> assertThat(doers(work)).containsExactly(owner()));
        assertThat(problems).isEmpty();
    }

    @Test
    void queriesLeaveAnOwnerThatGetsNoneOfTheirResults() {
        List<Work> queries = queriesOfThirtyServers(Set.copyOf(clustersOfAnotherOwner(1)));
        blockPortOf(owner());
        pass(200);

        queries.forEach(work -> assertThat(doers(work)).hasSize(1).doesNotContain(owner()));
        assertThat(problems).isEmpty();
    }

    @Test
    void resultsThatCannotReachTheirOwnerAreCriticalAfterTwoMinutesAtTheOwnerOfTheAlert() {
        Set<String> clusters = new HashSet<>(clustersOfAnotherOwner(2));
        clusters.add("default");
        queriesOfThirtyServers(clusters);
        blockPortOf(owner());
        pass(120);
        assertThat(problems).isEmpty();

        pass(20);
        assertThat(blamed()).containsExactly(owner());
        assertThat(problemOf(owner()).critical()).isTrue();
        assertThat(problemOf(owner()).text())
                .startsWith("nobody takes the results of query server http://prometheus-0 for cluster default");

        cuts.clear();
        pass(90);
        assertThat(blamed()).isEmpty();
    }

    @Test
    void resultsThatAreRefusedForAnotherReasonAreCriticalAtTheirMember() {
        members.get(THREE.get(0)).resultsNotTaken("errors", "the cluster is being restored");
        pass(1);
        assertThat(problemOf(THREE.get(0)))
                .isEqualTo(new ReachProblem(
                        "nobody takes the results of query errors, so it raises no alerts: the cluster is being restored",
                        true));

        members.get(THREE.get(0)).resultsNotTaken("errors", null);
        pass(1);
        assertThat(blamed()).isEmpty();
    }

    @Test
    void receiverStaysAwayFromAMemberThatLosesItsLinksAfterTheDatabase() {
        String cut = home(PAGERDUTY);
        cut(cut, DATABASE);
        pass(20);
        THREE.stream().filter(other -> !other.equals(cut)).forEach(other -> cutLink(cut, other));
        pass(200);
        assertThat(doers(PAGERDUTY)).anyMatch(member -> !member.equals(cut));
    }

    @Test
    void targetsAndQueriesMoveAndOnlyThoseThatAreDeadStay() {
        String cut = home(PROMETHEUS);
        Work dead = TARGETS.stream()
                .filter(work -> home(work).equals(cut))
                .findFirst()
                .orElseThrow();
        THREE.forEach(member -> cut(member, dead));
        TARGETS.forEach(work -> cut(cut, work));
        cut(cut, PROMETHEUS);
        pass(12);
        assertThat(ALL.stream().filter(work -> work != PAGERDUTY && doers(work).contains(cut)))
                .containsExactly(dead);
        ALL.forEach(work -> assertThat(doers(work)).hasSize(1));
        assertThat(blamed()).containsExactly(cut);
        assertThat(problemOf(cut).text()).contains("scrape targets (web-", "query server http://prometheus:9090");
        assertThat(members.get(owner()).awaitsTakeover()).isTrue();
        assertThat(members.get(cut).statement().json().encode()).doesNotContain("secret");
        pass(TakeoverGrace.AFTER_ROUNDS);
        assertThat(members.get(owner()).awaitsTakeover()).isFalse();
    }

    @Test
    void serverThatDiesAfterItsMoveIsNoFaultOfAMember() {
        Work target = TARGETS.get(0);
        cut(home(target), target);
        pass(20);
        THREE.forEach(member -> cut(member, target));
        for (int second = 0; second < 200; second++) {
            pass(1);
            assertThat(doers(target)).isNotEmpty();
        }
        assertThat(blamed()).isEmpty();
    }

    @Test
    void memberWithoutALinkToTheOwnerLosesItsTargetsWhileTheirSilenceProvesNothing() {
        String cut = notOwner();
        cutLink(cut, owner());
        pass(6);
        assertThat(members.get(owner()).awaitsTakeover()).isTrue();
        pass(10);
        TARGETS.forEach(work -> assertThat(doers(work)).singleElement().isNotEqualTo(cut));
        assertThat(doers(PROMETHEUS)).singleElement().isNotIn(cut, owner());
        assertThat(doers(PAGERDUTY)).containsExactly(home(PAGERDUTY));
        assertThat(members.get(owner()).awaitsTakeover()).isTrue();
        pass(100);
        assertThat(graceSeconds).isBetween(15, 25);
    }

    @Test
    void linkThatComesAndGoesMovesTheTargetsOnce() {
        for (int turn = 0; turn < 10; turn++) {
            cutLink(notOwner(), owner());
            pass(20);
            cuts.clear();
            pass(20);
            TARGETS.forEach(work -> assertThat(doers(work)).singleElement().isNotEqualTo(notOwner()));
        }
        assertThat(graceSeconds).isLessThanOrEqualTo(25);
        pass(45);
        ALL.forEach(work -> assertThat(doers(work)).containsExactly(home(work)));
    }

    @Test
    void lostLinksHaveOneReporterWhoseReportArrivesUntilTheyAreStable() {
        List<String> others = THREE.stream().filter(one -> !one.equals(owner())).toList();
        cutLink(others.get(0), others.get(1));
        pass(15);
        assertThat(linkReports()).containsExactly(others.get(0) + " " + Set.of(others.get(1)));

        cutLink(others.get(1), owner());
        pass(16);
        assertThat(linkReports()).containsExactly(owner() + " " + Set.of(others.get(1)));
        cuts.clear();
        pass(50);
        assertThat(linkReports()).containsExactly(owner() + " " + Set.of(others.get(1)));
        pass(15);
        assertThat(linkReports()).isEmpty();
    }

    private List<String> linkReports() {
        return THREE.stream()
                .filter(one ->
                        !members.get(one).linksToReport(Set.of(), placement).isEmpty())
                .map(one -> one + " " + members.get(one).linksToReport(Set.of(), placement))
                .toList();
    }

    @Test
    void shortCutsCannotHideADeadServerForLong() {
        int inARow = 0;
        for (int second = 0; second < 300; second++) {
            cuts.clear();
            if (second % 10 != 0) {
                cutLink(notOwner(), owner());
            }
            pass(1);
            inARow = members.get(owner()).awaitsTakeover() ? inARow + 1 : 0;
            assertThat(inARow).isLessThanOrEqualTo(25);
        }
        assertThat(graceSeconds).isBetween(25, 175);
    }

    @Test
    void ofTwoMembersWithoutALinkTheOwnerScrapesAll() {
        kill(notOwner());
        cutLink(notOwner(), owner());
        pass(16);
        TARGETS.forEach(work -> assertThat(doers(work)).containsExactly(owner()));
        assertThat(doers(PROMETHEUS)).containsExactly(home(PROMETHEUS));
    }

    @Test
    void cutThatBeginsDuringAFailoverIsNoticedAndAKillAloneGivesNoGrace() {
        kill(home(PAGERDUTY));
        String next = home(PAGERDUTY);
        cut(next, PAGERDUTY);
        pass(12);
        assertThat(doers(PAGERDUTY)).singleElement().isNotEqualTo(next);
        assertThat(graceSeconds).isZero();
    }

    @Test
    void workReturnsAtOnceWhenTheLastOtherMemberDies() {
        String home = home(PAGERDUTY);
        cut(home, PAGERDUTY);
        pass(12);
        THREE.stream().filter(member -> !member.equals(home)).forEach(this::kill);
        assertThat(doers(PAGERDUTY)).containsExactly(home);
    }

    @Test
    void membersAreOneObserverAlsoWhileOnlyOneRuns() {
        kill(THREE.get(1));
        kill(THREE.get(2));
        pass(5);
        assertThat(members.get(THREE.get(0)).observer("m1")).isEqualTo("Tocsin");
        assertThat(WorkSharing.ALONE.observer("m1")).isEqualTo("m1");
    }

    @Test
    void statementOfAnotherShapeIsRefused() {
        assertThat(ReachStatement.read(new JsonObject())).isEmpty();
        assertThat(ReachStatement.read(ReachStatement.NONE.json().put("missed", JsonArray.of("web-1"))))
                .isEmpty();
    }

    private void start(String member) {
        WorkSharing sharing = new WorkSharing(member, true, () -> !isCut(member, DATABASE));
        sharing.offer(
                "all",
                ALL.stream()
                        .map(work -> new WorkSharing.Offer(work, () -> connect(member, work)))
                        .toList());
        members.put(member, sharing);
        place();
    }

    private Future<?> connect(String member, Work work) {
        connections++;
        return isCut(member, work) ? Promise.promise().future() : Future.succeededFuture();
    }

    private void kill(String member) {
        members.remove(member);
        place();
    }

    private void place() {
        placement = Placement.of(members.keySet().stream()
                .map(member -> new Placement.Candidate(member, "rules", MemberState.READY, true))
                .toList());
    }

    /** Each second, every member does its work and asks the others. */
    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            members.keySet().forEach(this::round);
            moves += (int) ALL.stream()
                    .filter(work -> !doers(work).equals(List.of(home(work))))
                    .count();
            graceSeconds += members.get(owner()).awaitsTakeover() ? 1 : 0;
            problems.addAll(blamed());
        }
    }

    private void round(String member) {
        WorkSharing sharing = members.get(member);
        ALL.stream()
                .filter(work -> isCut(member, work) && doers(work).contains(member))
                .forEach(sharing::suspect);
        sharing.nextRound(placement);
        for (String other : sharing.asked(placement)) {
            if (!isCut(member, other)) {
                JsonObject sent =
                        new JsonObject(members.get(other).statement().json().encode());
                sharing.heard(other, ReachStatement.read(sent).orElseThrow());
            }
        }
    }

    /** The members that take the work for theirs. */
    private List<String> doers(Work work) {
        return members.keySet().stream()
                .filter(member -> member.equals(members.get(member).memberFor(work, placement)))
                .toList();
    }

    private List<String> blamed() {
        return members.keySet().stream()
                .filter(member -> members.get(member).problem().isPresent())
                .toList();
    }

    private ReachProblem problemOf(String member) {
        return members.get(member).problem().orElseThrow();
    }

    /** Where every release places it. */
    private String home(Work work) {
        String prefix = Map.of(Work.Kind.TARGET, "scrape ", Work.Kind.QUERIES, "query server ")
                .getOrDefault(work.kind(), "");
        return placement.senderOf(prefix + work.key());
    }

    private String owner() {
        return placement.ownerOf("default");
    }

    private String notOwner() {
        return members.keySet().stream()
                .filter(one -> !one.equals(owner()))
                .findFirst()
                .orElseThrow();
    }

    private void cut(String member, Object from) {
        cuts.add(List.of(member, from));
    }

    private void cutLink(String one, String other) {
        cut(one, other);
        cut(other, one);
    }

    private boolean isCut(String member, Object from) {
        return cuts.contains(List.of(member, from));
    }
}
