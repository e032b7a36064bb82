package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettledOwnershipTest {
    private static final String ME = "10.0.0.1:1";
    private static final String OTHER = "10.0.0.2:1";
    private static final String THIRD = "10.0.0.3:1";

    private final PriorityQueue<Due> due = new PriorityQueue<>();
    private final AtomicInteger changes = new AtomicInteger();
    private final List<MemberView> departed = new ArrayList<>();
    private Set<String> alive = Set.of();
    private long nanos = 1;
    private final SettledOwnership ownership = new SettledOwnership(
            ME,
            Duration.ofSeconds(1),
            new MinorityStepDown(() -> alive),
            new WorkSharing(ME, true, () -> true),
            (time, what) -> due.add(new Due(nanos + time.toNanos(), what)),
            () -> nanos);

    private record Due(long at, Runnable what) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return Long.compare(at, other.at);
        }
    }

    @Test
    void firstMemberWaitsASecondForOthers() {
        see(ready(ME));
        assertThat(ownership.ownerOf("main")).isNull();
        pass(Duration.ofMillis(900));
        assertThat(ownership.owns("main")).isFalse();
        pass(Duration.ofMillis(200));
        assertThat(ownership.owns("main")).isTrue();
    }

    @Test
    void joiningMemberDoesNotWaitForOthers() {
        see(ready(OTHER), starting(ME));
        pass(Duration.ofMillis(101));
        assertThat(ownership.ownerOf("main")).isEqualTo(OTHER);
        see(ready(OTHER), ready(ME));
        pass(Duration.ofMillis(101));
        assertThat(Stream.of("a", "b", "c", "d", "e", "f", "g", "h").filter(ownership::owns))
                .isNotEmpty();
    }

    @Test
    void shortChangeOfTheViewMovesNothing() {
        see(ready(ME), ready(OTHER));
        pass(Duration.ofSeconds(2));
        ownership.onChange(changes::incrementAndGet);
        see(ready(ME));
        pass(Duration.ofMillis(50));
        see(ready(ME), ready(OTHER));
        pass(Duration.ofSeconds(5));
        assertThat(changes).hasValue(0);
        assertThat(ownership.ownerOf("main")).isNotNull();
    }

    @Test
    void changeTakesEffectAfterATenthOfASecond() {
        see(ready(ME), ready(OTHER));
        pass(Duration.ofSeconds(2));
        ownership.onChange(changes::incrementAndGet);
        see(ready(ME));
        pass(Duration.ofMillis(99));
        assertThat(changes).hasValue(0);
        pass(Duration.ofMillis(2));
        assertThat(changes).hasValue(1);
        assertThat(ownership.owns("anything")).isTrue();
    }

    @Test
    void viewThatNeverSettlesStillTakesEffect() {
        for (int round = 0; round < 80 && ownership.ownerOf("main") == null; round++) {
            see(
                    round % 2 == 0
                            ? new MemberView[] {ready(OTHER), ready(ME)}
                            : new MemberView[] {ready(THIRD), ready(ME)});
            pass(Duration.ofMillis(50));
        }
        assertThat(ownership.ownerOf("main")).isNotNull();
    }

    @Test
    void shortDifferenceOfRulesMovesNothing() {
        see(ready(ME), ready(OTHER));
        pass(Duration.ofSeconds(2));
        ownership.onChange(changes::incrementAndGet);
        see(ready(ME), with(OTHER, "new", MemberState.READY));
        pass(Duration.ofSeconds(1));
        see(with(ME, "new", MemberState.READY), with(OTHER, "new", MemberState.READY));
        pass(Duration.ofSeconds(5));
        assertThat(changes).hasValue(0);
        see(with(ME, "new", MemberState.READY), with(OTHER, "newer", MemberState.READY));
        pass(Duration.ofSeconds(3));
        assertThat(ownership.owns("anything")).isTrue();
        assertThat(changes).hasValue(1);
    }

    @Test
    void drainingMemberOwnsNothing() {
        see(ready(ME), ready(OTHER));
        pass(Duration.ofSeconds(2));
        see(with(ME, "h", MemberState.DRAINING), ready(OTHER));
        pass(Duration.ofMillis(101));
        assertThat(ownership.owns("anything")).isFalse();
        assertThat(ownership.deliversTo("slack")).isFalse();
        assertThat(ownership.ownerOf("anything")).isEqualTo(OTHER);
    }

    @Test
    void ailingMemberOwnsOnlyWhatNoReadyMemberCan() {
        see(with(ME, "h", MemberState.AILING), ready(OTHER));
        pass(Duration.ofSeconds(2));
        assertThat(ownership.ownerOf("anything")).isEqualTo(OTHER);
        assertThat(ownership.deliversTo("slack")).isFalse();
        see(with(ME, "h", MemberState.AILING));
        pass(Duration.ofSeconds(2));
        assertThat(ownership.owns("anything")).isTrue();
        assertThat(ownership.deliversTo("slack")).isTrue();
    }

    @Test
    void memberThatSeesLessThanHalfIsAMinorityForFiveMinutes() {
        see(ready(ME), ready(OTHER), ready(THIRD));
        pass(Duration.ofSeconds(2));
        ownership.onChange(changes::incrementAndGet);
        see(ready(ME), ready(THIRD));
        assertThat(ownership.minority()).isFalse();
        see(ready(ME));
        assertThat(ownership.minority()).isTrue();
        assertThat(changes).as("reported at once").hasValue(1);
        pass(Duration.ofMinutes(4));
        see(ready(ME));
        assertThat(ownership.minority()).isTrue();
        pass(Duration.ofSeconds(61));
        see(ready(ME));
        assertThat(ownership.minority()).isFalse();
    }

    @Test
    void halfIsNoMinorityIfTheStoreKnowsNothing() {
        see(ready(ME), ready(OTHER));
        see(ready(ME));
        assertThat(ownership.minority()).isFalse();
    }

    @Test
    void halfIsAMinorityWhileTheOthersAreAlive() {
        alive = Set.of("me#1", "other#1");
        see(ready(ME), ready(OTHER));
        see(ready(ME));
        assertThat(ownership.minority()).as("the other may have just died").isFalse();
        pass(Duration.ofSeconds(2));
        see(ready(ME));
        assertThat(ownership.minority()).isTrue();
        assertThat(ownership.owns("anything")).as("it does not step down").isTrue();
        alive = Set.of("me#1");
        see(ready(ME));
        assertThat(ownership.minority()).as("the other is dead").isFalse();
    }

    @Test
    void killedMemberThatStartsAgainLeavesNoMinority() {
        alive = Set.of("me#1", "other#1");
        see(ready(ME), ready(OTHER));
        alive = Set.of("me#1");
        see(ready(ME));
        pass(Duration.ofSeconds(5));
        see(ready(ME));
        alive = Set.of("me#1", "other#2");
        see(ready(ME));
        assertThat(ownership.minority()).as("it has not joined yet").isFalse();
        see(ready(ME), starting(OTHER));
        assertThat(ownership.minority()).isFalse();
    }

    @Test
    void membersThatLeftInGoodOrderDoNotCount() {
        see(ready(ME), ready(OTHER), ready(THIRD));
        departed.add(ready(OTHER).departed(MemberState.LEFT, Instant.EPOCH));
        departed.add(ready(THIRD).departed(MemberState.LEFT, Instant.EPOCH));
        see(ready(ME));
        assertThat(ownership.minority()).isFalse();
    }

    @Test
    void memberThatReachesNobodyKeepsItsClustersUntilAllSetupsAreKnown() {
        Function<Set<String>, MemberSetup> missing =
                routes -> new MemberSetup(Set.of(), Set.of(), Set.of(), Set.of(), false, "key", routes, null);
        Map<String, MemberSetup> setups = Map.of(
                ME, missing.apply(Set.of("default", "routing/teams.csv:3")), OTHER, missing.apply(Set.of("default")));
        List<String> clusters =
                IntStream.range(0, 50).mapToObj(number -> "c" + number).toList();
        ownership.update(
                new MemberTable.View(List.of(ready(ME), ready(OTHER)), List.of(), List.of(), Set.of(), setups));
        pass(Duration.ofSeconds(2));
        assertThat(clusters).map(ownership::ownerOf).containsOnly(OTHER);

        ownership.update(new MemberTable.View(
                List.of(ready(ME), ready(OTHER), ready(THIRD)), List.of(), List.of(), Set.of(), setups));
        pass(Duration.ofSeconds(2));
        assertThat(clusters).map(ownership::ownerOf).containsOnly(ME, OTHER, THIRD);
    }

    @Test
    void outvotedRulesRunOnlyOnceTheClustersHaveMoved() {
        see(ready(ME), ready(OTHER), ready(THIRD));
        pass(Duration.ofSeconds(1));
        CompletableFuture<Void> allowed = ownership.whenRulesMayRun("new");
        see(with(ME, "new", MemberState.READY), ready(OTHER), ready(THIRD));
        pass(Duration.ofMillis(1900));
        assertThat(allowed).isNotDone();
        pass(Duration.ofMillis(200));
        assertThat(allowed).isCompleted();
        assertThat(Stream.of("a", "b", "c", "d", "e", "f", "g", "h")).noneMatch(ownership::owns);
    }

    @Test
    void rulesRunAsSoonAsMostMembersHaveThem() {
        see(ready(ME), ready(OTHER), ready(THIRD));
        pass(Duration.ofSeconds(1));
        CompletableFuture<Void> allowed = ownership.whenRulesMayRun("new");
        pass(Duration.ofMillis(500));
        assertThat(allowed).isNotDone();
        see(with(ME, "new", MemberState.READY), with(OTHER, "new", MemberState.READY), ready(THIRD));
        pass(Duration.ofMillis(100));
        assertThat(allowed).isCompleted();
    }

    @Test
    void rulesThatAllGetAtOnceRunAndTheirRollbackWaits() {
        see(ready(ME), ready(OTHER), ready(THIRD));
        pass(Duration.ofSeconds(1));
        see(Stream.of(ME, OTHER, THIRD)
                .map(place -> with(place, "new", MemberState.READY))
                .toArray(MemberView[]::new));
        CompletableFuture<Void> commit = ownership.whenRulesMayRun("new");
        CompletableFuture<Void> rollback = ownership.whenRulesMayRun("h");
        pass(Duration.ofMillis(100));
        assertThat(commit).isCompleted();
        assertThat(rollback).isNotDone();
    }

    @Test
    void otherApplicationsDoNotCount() {
        ownership.update(new MemberTable.View(
                List.of(ready(ME)),
                List.of(MemberView.foreign(OTHER), MemberView.foreign(THIRD)),
                List.of(),
                Set.of(),
                Map.of()));
        pass(Duration.ofSeconds(2));
        see(ready(ME));
        assertThat(ownership.minority()).isFalse();
        assertThat(Stream.of("a", "b", "c", "d", "e", "f", "g", "h")).allMatch(ownership::owns);
    }

    private void see(MemberView... members) {
        ownership.update(new MemberTable.View(List.of(members), List.of(), departed, Set.of(), Map.of()));
    }

    private void pass(Duration time) {
        long until = nanos + time.toNanos();
        while (!due.isEmpty() && due.peek().at() <= until) {
            Due next = due.poll();
            nanos = next.at();
            next.what().run();
        }
        nanos = until;
    }

    private static MemberView ready(String place) {
        return with(place, "h", MemberState.READY);
    }

    private static MemberView starting(String place) {
        return with(place, "h", MemberState.STARTING);
    }

    private static MemberView with(String place, String hash, MemberState state) {
        return MemberView.of(
                MembershipFixtures.announcement(place, place, "host", "1", hash, state, true, Instant.EPOCH));
    }
}
