package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.at;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.discard;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static io.tocsin.store.SampleTransactions.resolvedBy;
import static io.tocsin.store.SampleTransactions.withRules;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.tocsin.display.RuleInfo;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Reading;
import io.tocsin.model.Resolution;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Sha256;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.silence.Silence;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.kept.AuditLog;
import io.tocsin.store.kept.Diagnostics;
import io.tocsin.store.kept.Note;
import io.tocsin.store.kept.NoteStore;
import io.tocsin.store.kept.RecordStore;
import io.tocsin.store.kept.ServiceIncident;
import io.tocsin.store.kept.UsedLink;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.PagingState;
import io.tocsin.tracking.RecoveryLog;
import io.tocsin.tracking.StateHistory;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract of {@link Store}. */
abstract class StoreContract {
    Store store;

    abstract Store open();

    @BeforeEach
    void openStore() {
        store = open();
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    @Test
    void unknownClusterHasNothingAndEachClaimRaisesTheEpoch() {
        ClusterSnapshot first = store.claim("main");
        assertThat(first.open()).isEmpty();
        assertThat(first.lives()).isEmpty();
        assertThat(first.sources()).isEmpty();
        assertThat(store.claim("main").epoch()).isEqualTo(first.epoch() + 1);
        assertThat(store.clusters()).containsExactly("main");
    }

    @Test
    void retiredClusterIsListedWhileSomethingIsLeftOfIt() {
        long over = store.claim("over").epoch();
        long passed = store.claim("passed").epoch();
        long open = store.claim("open").epoch();
        long seen = store.claim("seen").epoch();
        done(store.commit(SampleTransactions.of("over", over, change(life("over", "n1", 1, 1, AlertState.RESOLVED)))));
        done(store.commit(SampleTransactions.of("open", open, change(life("open", "n1", 1, 1, AlertState.FIRING)))));
        var source = ModelFixtures.seenSource("n1", null, SampleTransactions.T0, false, 60_000, 0);
        done(store.commit(SampleTransactions.sources("seen", seen, List.of(source), List.of())));
        assertThat(store.clusters()).containsExactly("open", "over", "passed", "seen");
        done(store.retire("over", over));
        done(store.retire("open", open));
        done(store.retire("seen", seen));
        done(store.release("passed", passed));
        assertThat(store.clusters())
                .as("a released cluster is listed, a retired one only if something is left")
                .containsExactly("open", "passed", "seen");
        awaitLease("over", new Lease(null, over));
        assertThat(store.claim("over").epoch()).isEqualTo(over + 1);
        assertThat(store.clusters()).containsExactly("open", "over", "passed", "seen");
    }

    /** Where processes share the store, the leases are up to a second old. */
    private void awaitLease(String cluster, Lease lease) {
        await().untilAsserted(() -> assertThat(store.leases().ofClusters()).containsEntry(cluster, lease));
    }

    @Test
    void savedStateIsReplacedAndDeletedByBlockAndRestoredWithTheClaim() {
        long epoch = store.claim("main").epoch();
        Map<Integer, byte[]> blocks = new HashMap<>();
        for (int number = 0; number < 250; number++) {
            blocks.put(number, new byte[] {0, (byte) number});
        }
        done(store.saveState("main", epoch, blocks));
        done(store.saveState("main", epoch, Map.of(1, new byte[0], 2, new byte[] {7})));
        blocks.remove(1);
        blocks.put(2, new byte[] {7});
        assertThat(store.claim("main").state()).containsExactlyInAnyOrderEntriesOf(blocks);
        assertThat(store.claim("other").state()).isEmpty();
    }

    @Test
    void readingsAreReplacedAndDeletedBySeriesAndRestoredWithTheClaim() {
        long epoch = store.claim("main").epoch();
        // as long as a key can be
        Map<String, String> labels = new HashMap<>();
        IntStream.range(0, 20)
                .forEach(number ->
                        labels.put("label" + number, Sha256.hex("" + number).repeat(3)));
        Head head =
                Head.of("main", "n1", T0, Duration.ofHours(2)).labelled(labels).describedBy(Map.of("version", "7"));
        Reading flag = new Metric(head, "deploying", 1);
        Reading quota = new Metric(head, "quota", 100);
        Reading raised = new Metric(head, "quota", 200);
        done(store.commit(SampleTransactions.readings("main", epoch, List.of(flag, quota), List.of())));
        done(store.commit(SampleTransactions.readings("main", epoch, List.of(raised), List.of(flag.key()))));

        assertThat(store.claim("main").readings()).containsExactly(raised);
        assertThat(store.claim("main").readings()).containsExactly(raised);
        assertThat(store.claim("other").readings()).isEmpty();
    }

    @Test
    void formerOwnerSavesNoState() {
        long former = store.claim("main").epoch();
        store.claim("main");
        assertThat(store.saveState("main", former, Map.of(0, new byte[] {1})).toCompletableFuture())
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withCauseInstanceOf(FencedException.class);
        assertThat(store.claim("main").state()).isEmpty();
    }

    @Test
    void stateOfARetiredClusterIsPurged() {
        long retired = store.claim("retired").epoch();
        long released = store.claim("released").epoch();
        done(store.saveState("retired", retired, Map.of(0, new byte[] {1})));
        done(store.saveState("released", released, Map.of(0, new byte[] {1})));
        done(store.retire("retired", retired));
        done(store.release("released", released));
        assertThat(store.purge(T0)).isEqualTo(1);
        assertThat(store.claim("retired").state()).isEmpty();
        assertThat(store.claim("released").state()).hasSize(1);
    }

    @Test
    void committedAlertIsRestored() {
        long epoch = store.claim("main").epoch();
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        StoredAlert over = life("main", "n2", 3, 5, AlertState.RESOLVED);
        done(store.commit(SampleTransactions.of("main", epoch, change(firing, ChangeKind.FIRED), change(over))));

        ClusterSnapshot restored = store.claim("main");
        assertThat(restored.open()).containsExactly(firing);
        assertThat(restored.lives())
                .containsOnly(
                        Map.entry(firing.alert().key(), 1L),
                        Map.entry(over.alert().key(), 3L));
        assertThat(store.history().life(over.alert().id())).contains(over);
        assertThat(store.history().life("nobody")).isEmpty();
    }

    @Test
    void alertWithLongLabelsIsStored() {
        // random, as the database compresses what it indexes
        byte[] random = new byte[3000];
        new Random(1).nextBytes(random);
        String labels = Base64.getEncoder().encodeToString(random);
        long epoch = store.claim("main").epoch();
        StoredAlert one = life("main", "n1{token=" + labels + "1}", 1, 2, AlertState.FIRING);
        StoredAlert other = life("main", "n1{token=" + labels + "2}", 1, 2, AlertState.FIRING);
        done(store.commit(SampleTransactions.of("main", epoch, change(one), change(other))));

        assertThat(store.claim("main").open()).containsExactlyInAnyOrder(one, other);
    }

    @Test
    void claimReturnsAlertsResolvedInTheLastHour() {
        long epoch = store.claim("main").epoch();
        store.claim("other");
        StoredAlert old = life("main", "n1", 1, 5, AlertState.RESOLVED, at(-3601), "m");
        StoredAlert second = life("main", "n1", 3, 5, AlertState.RESOLVED, at(0), "m");
        StoredAlert first = life("main", "n1", 2, 5, AlertState.RESOLVED, at(-3600), "m");
        StoredAlert open = life("main", "n2", 1, 5, AlertState.FIRING, at(0), "m");
        done(store.commit(
                SampleTransactions.of("main", epoch, change(old), change(first), change(second), change(open))));

        assertThat(store.claim("main").fired()).containsExactly(fired(first.alert()), fired(second.alert()));
        assertThat(store.claim("other").fired()).isEmpty();
    }

    @Test
    void claimReturnsTheLastAlertOfAKeyIfItsEscalationWaitsForAReturn() {
        long epoch = store.claim("main").epoch();
        StoredAlert last = interrupted("n1", 2, 0);
        Stream<StoredAlert> lives = Stream.of(
                interrupted("n1", 1, -300),
                last,
                life("main", "n1", 3, 1, AlertState.PENDING, at(200), "m"),
                interrupted("returned", 1, -300),
                life("main", "returned", 2, 2, AlertState.FIRING, at(0), "m"),
                interrupted("taken-over", 1, -300),
                life("main", "taken-over", 2, 5, AlertState.RESOLVED, at(0), "m"));
        done(store.commit(SampleTransactions.of(
                "main", epoch, lives.map(one -> change(one)).toArray(Transaction.Change[]::new))));

        assertThat(store.claim("main").interrupted()).containsExactly(last);
        assertThat(store.history().latestReturn(last.alert().key().id(1))).contains(last);
    }

    @Test
    void claimReturnsTheLastCriticalAlertOfAKeyAlsoWithoutAnEscalation() {
        long epoch = store.claim("main").epoch();
        StoredAlert warning = life("main", "n1", 1, 5, AlertState.RESOLVED, at(0), "m");
        StoredAlert critical = SampleTransactions.withSeverity(
                life("main", "n2", 1, 5, AlertState.RESOLVED, at(0), "m"), Severity.CRITICAL);
        done(store.commit(SampleTransactions.of("main", epoch, change(warning), change(critical))));

        assertThat(store.claim("main").interrupted()).containsExactly(critical);
    }

    @Test
    void claimReturnsTheLastAlertOfAnOutageLongAfterItsEndWithWhatItsResponsesCover() {
        long epoch = store.claim("main").epoch();
        long other = store.claim("other").epoch();
        StoredAlert last = endedOutage("main", 2, -90_000);
        StoredAlert recent = life("main", "n1", 1, 5, AlertState.RESOLVED, at(0), "m");
        done(store.commit(SampleTransactions.of(
                "main", epoch, change(endedOutage("main", 1, -95_000)), change(last), change(recent))));
        done(store.commit(SampleTransactions.of("other", other, change(endedOutage("other", 1, 0)))));

        assertThat(store.claim("main").interrupted()).containsExactly(last);
    }

    @Test
    void claimReturnsAPlaceThatHasEndedUnderASilenceInTheLastDay() {
        long epoch = store.claim("main").epoch();
        String silence = OutageResponse.idOfSilence("s");
        StoredAlert silenced =
                endedAfterAResponse(new AlertKey("main", "nodes_unreachable", "switch sw1"), 1, -80_000, silence);
        Stream<StoredAlert> lives = Stream.of(
                silenced,
                endedAfterAResponse(new AlertKey("main", "nodes_unreachable", "switch sw2"), 1, -90_000, silence),
                endedAfterAResponse(new AlertKey("main", "nodes_silent", "rack r1"), 1, -80_000, "ack ann"),
                life("main", "n1", 1, 5, AlertState.RESOLVED, at(0), "m"));
        done(store.commit(SampleTransactions.of(
                "main", epoch, lives.map(one -> change(one)).toArray(Transaction.Change[]::new))));

        assertThat(store.claim("main").interrupted()).containsExactly(silenced);
    }

    private static StoredAlert endedOutage(String cluster, long number, long second) {
        return endedAfterAResponse(new AlertKey(cluster, "nodes_down", "n1 and others"), number, second, "ack \"ann\"");
    }

    private static StoredAlert endedAfterAResponse(AlertKey key, long number, long second, String responseId) {
        Alert alert = AlertBuilder.of(key, at(second))
                .id(key.id(number))
                .node(null)
                .state(AlertState.RESOLVED)
                .firedAt(at(second))
                .resolution(new Resolution(at(second + 150), "back to normal", null))
                .alert();
        OutageResponse response = new OutageResponse(
                responseId,
                at(second + 20),
                Set.of("n1", "n2"),
                at(second),
                Set.of(new OutageResponse.Routing(Set.of("web:web,600000,0;"), Set.of("web"), Set.of("oncall"))),
                List.of(List.of(LabelMatcher.parse("team=~web|shop"), LabelMatcher.parse("env!=\"a b\""))),
                null);
        return new StoredAlert(
                alert,
                ModelFixtures.tracking(number, List.of(), null, Set.of(), Set.of())
                        .withResponses(List.of(response)),
                List.of());
    }

    private static StoredAlert interrupted(String node, long number, long second) {
        StoredAlert life = life("main", node, number, 5, AlertState.RESOLVED, at(second), "m");
        Instant end = life.alert().resolution().at();
        Episode episode = Episode.of(life.alert().key().id(1))
                .with(new Episode.Interruption(end, 1, end, EscalationSchedule.from(end), Set.of("ann"), Map.of()));
        return AlertBuilder.inEpisode(life, number, episode);
    }

    private static ClusterSnapshot.Fired fired(Alert alert) {
        return new ClusterSnapshot.Fired(
                alert.key(),
                alert.node(),
                alert.firedAt(),
                alert.severity(),
                alert.resolution().at());
    }

    @Test
    void alertsResolvedSinceAnInstantAreFound() {
        long epoch = store.claim("main").epoch();
        long other = store.claim("other").epoch();
        StoredAlert before = life("main", "n1", 1, 5, AlertState.RESOLVED, at(-1), "m");
        StoredAlert since = life("main", "n2", 1, 5, AlertState.RESOLVED, at(0), "m");
        StoredAlert open = life("main", "n3", 1, 5, AlertState.FIRING, at(0), "m");
        StoredAlert elsewhere = life("other", "n2", 1, 5, AlertState.RESOLVED, at(0), "m");
        done(store.commit(SampleTransactions.of("main", epoch, change(before), change(since), change(open))));
        done(store.commit(SampleTransactions.of("other", other, change(elsewhere))));

        assertThat(store.history().endedSince("main", at(150))).containsExactly(since);
    }

    @Test
    void leasesOfClustersAreListed() {
        long one = store.claim("one").epoch();
        store.claim("two");
        long two = store.claim("two").epoch();
        done(store.release("one", one));
        done(store.release("two", two - 1));
        assertThat(store.leases().ofClusters()).containsOnlyKeys("one", "two");
        awaitLease("one", new Lease(null, one));
        assertThat(store.leases().ofClusters().get("two").place()).isNotNull();
        assertThat(store.leases().ofClusters().get("two").epoch()).isEqualTo(two);
        assertThat(store.claim("one").epoch()).isEqualTo(one + 1);
        assertThat(store.leases().ofClusters().get("one").place()).isNotNull();
    }

    @Test
    void transactionOfAnOlderEpochIsFenced() {
        long old = store.claim("main").epoch();
        store.claim("main");
        StoredAlert firing = life("main", "n1", 1, 1, AlertState.FIRING);
        assertThatThrownBy(() -> done(store.commit(SampleTransactions.of("main", old, change(firing)))))
                .isInstanceOf(FencedException.class)
                .hasMessageContaining("main");
        assertThat(store.history().life(firing.alert().id())).isEmpty();
        assertThatThrownBy(() -> done(store.commit(SampleTransactions.of("never claimed", 1))))
                .isInstanceOf(FencedException.class);
    }

    @Test
    void fencedClusterDoesNotAffectAnother() {
        long old = store.claim("one").epoch();
        store.claim("one");
        long other = store.claim("two").epoch();
        StoredAlert firing = life("two", "n1", 1, 1, AlertState.FIRING);
        var fenced =
                store.commit(SampleTransactions.of("one", old, change(life("one", "n1", 1, 1, AlertState.FIRING))));
        done(store.commit(SampleTransactions.of("two", other, change(firing))));
        assertThatThrownBy(() -> done(fenced)).isInstanceOf(FencedException.class);
        assertThat(store.history().life(firing.alert().id())).contains(firing);
    }

    @Test
    void olderRevisionNeverOverwritesANewerOne() {
        long epoch = store.claim("main").epoch();
        StoredAlert newer = life("main", "n1", 1, 7, AlertState.ACKNOWLEDGED);
        done(store.commit(SampleTransactions.of("main", epoch, change(newer))));
        done(store.commit(SampleTransactions.of("main", epoch, change(life("main", "n1", 1, 6, AlertState.FIRING)))));
        assertThat(store.history().life(newer.alert().id())).contains(newer);
    }

    @Test
    void sameTransactionTwiceChangesNothing() {
        long epoch = store.claim("main").epoch();
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        Transaction transaction = SampleTransactions.of(
                "main",
                epoch,
                List.of(change(firing, ChangeKind.FIRED, ChangeKind.ESCALATED)),
                List.of(notification(firing, "slack", ChangeKind.FIRED, true, T0)));
        store.commit(transaction);
        done(store.commit(transaction));
        done(store.commit(transaction));
        assertThat(store.history().transitions(firing.alert().id()))
                .extracting(Transition::kind)
                .containsExactly(ChangeKind.FIRED, ChangeKind.ESCALATED);
        assertThat(store.history().notifications(firing.alert().id())).hasSize(1);
        assertThat(store.outbox().backlog("slack")).isEqualTo(1);
    }

    @Test
    void transitionsAreStoredInOrder() {
        long epoch = store.claim("main").epoch();
        StoredAlert first = life("main", "n1", 1, 1, AlertState.PENDING);
        StoredAlert second = life("main", "n1", 1, 2, AlertState.FIRING);
        Transition escalated = ModelFixtures.transition(
                second.alert().id(),
                2,
                ChangeKind.ESCALATED,
                at(9),
                io.tocsin.tracking.TransitionCause.DEADLINE,
                "level 1",
                "ann",
                List.of("oncall", "a\\b", "x\ny"));
        store.commit(SampleTransactions.of("main", epoch, change(first, ChangeKind.PENDING)));
        done(store.commit(
                SampleTransactions.of("main", epoch, new Transaction.Change(second, List.of(escalated), false))));
        assertThat(store.history().transitions(first.alert().id()))
                .containsExactly(SampleTransactions.transition(first, ChangeKind.PENDING), escalated);
    }

    @Test
    void lapsedAlertIsDeletedAndItsNumberIsReused() {
        long epoch = store.claim("main").epoch();
        StoredAlert pending = life("main", "n1", 1, 1, AlertState.PENDING);
        done(store.commit(SampleTransactions.of("main", epoch, change(pending, ChangeKind.PENDING))));
        done(store.commit(SampleTransactions.of("main", epoch, discard(life("main", "n1", 1, 2, AlertState.PENDING)))));
        assertThat(store.history().life(pending.alert().id())).isEmpty();
        assertThat(store.history().transitions(pending.alert().id())).isEmpty();
        assertThat(store.claim("main").lives()).isEmpty();
    }

    @Test
    void lapseAndNextLifeInOneGroupLeaveTheNextLife() {
        long epoch = store.claim("main").epoch();
        StoredAlert again = life("main", "n1", 1, 1, AlertState.PENDING, at(60), "again");
        store.commit(SampleTransactions.of(
                "main", epoch, change(life("main", "n1", 1, 1, AlertState.PENDING), ChangeKind.PENDING)));
        store.commit(SampleTransactions.of("main", epoch, discard(life("main", "n1", 1, 2, AlertState.PENDING))));
        done(store.commit(SampleTransactions.of("main", epoch, change(again, ChangeKind.PENDING))));
        assertThat(store.history().life(again.alert().id())).contains(again);
        assertThat(store.history().transitions(again.alert().id()))
                .containsExactly(SampleTransactions.transition(again, ChangeKind.PENDING));
    }

    @Test
    void lapseAndNextLifeInOneTransactionLeaveTheNextLife() {
        long epoch = store.claim("main").epoch();
        StoredAlert lapsed = life("main", "n1", 1, 1, AlertState.PENDING);
        done(store.commit(SampleTransactions.of("main", epoch, change(lapsed, ChangeKind.PENDING))));
        StoredAlert again = life("main", "n1", 1, 4, AlertState.FIRING, at(60), "again");
        List<Transition> transitions = List.of(
                SampleTransactions.transition(
                        life("main", "n1", 1, 3, AlertState.PENDING, at(60), "again"), ChangeKind.PENDING),
                SampleTransactions.transition(again, ChangeKind.FIRED));
        Transaction both = SampleTransactions.of(
                "main",
                epoch,
                List.of(
                        discard(life("main", "n1", 1, 2, AlertState.PENDING)),
                        new Transaction.Change(again, transitions, false)),
                List.of(notification(again, "slack", ChangeKind.FIRED, true, T0)));
        done(store.commit(both));
        done(store.commit(both));
        assertThat(store.history().life(again.alert().id())).contains(again);
        assertThat(store.history().transitions(again.alert().id())).containsAll(transitions);
        assertThat(store.history().notifications(again.alert().id())).hasSize(1);
        ClusterSnapshot restored = store.claim("main");
        assertThat(restored.open()).containsExactly(again);
        assertThat(restored.lives()).containsOnly(Map.entry(again.alert().key(), 1L));
    }

    @Test
    void lateDiscardInTheGroupOfTheAlertThatFiredDoesNotTouchIt() {
        long epoch = store.claim("main").epoch();
        StoredAlert firing = life("main", "n1", 1, 3, AlertState.FIRING);
        store.commit(SampleTransactions.of(
                "main",
                epoch,
                change(firing, ChangeKind.FIRED),
                discard(life("main", "n1", 1, 2, AlertState.PENDING))));
        done(store.commit(SampleTransactions.of("main", epoch)));
        assertThat(store.history().life(firing.alert().id())).contains(firing);
        assertThat(store.history().transitions(firing.alert().id())).hasSize(1);
    }

    @Test
    void nextLifeUnderTheIdOfALapsedOneReplacesItThoughItsRevisionIsLower() {
        long epoch = store.claim("main").epoch();
        done(store.commit(SampleTransactions.of("main", epoch, change(life("main", "n1", 1, 3, AlertState.PENDING)))));
        StoredAlert again = life("main", "n1", 1, 1, AlertState.PENDING, at(60), "again");
        done(store.commit(SampleTransactions.of("main", epoch, change(again))));
        assertThat(store.history().life(again.alert().id())).contains(again);
    }

    @Test
    void lateDiscardDoesNotTouchAnAlertThatFired() {
        long epoch = store.claim("main").epoch();
        StoredAlert firing = life("main", "n1", 1, 3, AlertState.FIRING);
        done(store.commit(SampleTransactions.of("main", epoch, change(firing))));
        done(store.commit(SampleTransactions.of("main", epoch, discard(life("main", "n1", 1, 2, AlertState.PENDING)))));
        assertThat(store.history().life(firing.alert().id())).contains(firing);
    }

    @Test
    void livesOutliveTheirAlerts() {
        long epoch = store.claim("main").epoch();
        StoredAlert over = life("main", "n1", 4, 9, AlertState.RESOLVED);
        done(store.commit(SampleTransactions.of(
                "main",
                epoch,
                List.of(change(over, ChangeKind.RESOLVED)),
                List.of(notification(over, "log", ChangeKind.RESOLVED, false, T0)))));
        assertThat(store.purge(at(150).plus(Duration.ofDays(90)))).isZero();
        assertThat(store.purge(at(151).plus(Duration.ofDays(90)))).isEqualTo(3);
        assertThat(store.history().life(over.alert().id())).isEmpty();
        assertThat(store.outbox().backlog("log")).isZero();
        assertThat(store.claim("main").lives())
                .containsOnly(Map.entry(over.alert().key(), 4L));
    }

    @Test
    void alertThatWaitsForTheReportAboutAMaintenanceIsNotPurged() {
        long epoch = store.claim("main").epoch();
        StoredAlert ended = life("main", "n1", 1, 3, AlertState.RESOLVED).reportingTo(Set.of("slack"));
        done(store.commit(SampleTransactions.of("main", epoch, change(ended, ChangeKind.RESOLVED))));
        store.purge(at(0).plus(Duration.ofDays(4000)));
        assertThat(store.claim("main").unreported()).containsExactly(ended);
    }

    @Test
    void openAlertsAreNeverPurged() {
        long epoch = store.claim("main").epoch();
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        done(store.commit(SampleTransactions.of("main", epoch, change(firing))));
        assertThat(store.purge(at(0).plus(Duration.ofDays(4000)))).isZero();
        assertThat(store.claim("main").open()).containsExactly(firing);
    }

    @Test
    void sourcesAreStoredUntilTheyAreDeleted() {
        long epoch = store.claim("main").epoch();
        var node = ModelFixtures.seenSource("n1", null, T0, false, 15_000, 0);
        var check = ModelFixtures.seenSource("n1", "ping", T0, false, 30_000, 0);
        var silent = ModelFixtures.seenSource("n1", null, at(60), true, 15_000, 0);
        done(store.commit(SampleTransactions.sources("main", epoch, List.of(node, check), List.of())));
        done(store.commit(SampleTransactions.sources("main", epoch, List.of(silent), List.of("n1/ping"))));
        assertThat(store.claim("main").sources()).containsExactly(silent);
    }

    @Test
    void claimReturnsTheRecoveryActionsOfAlertsThatEndedLately() {
        long epoch = store.claim("main").epoch();
        StoredAlert over = life("main", "n1", 1, 5, AlertState.RESOLVED);
        StoredAlert restarted = new StoredAlert(
                over.alert(),
                new LifecycleState(
                        1,
                        List.of(),
                        null,
                        Set.of(),
                        Set.of(),
                        Set.of(),
                        RecoveryLog.NONE.with(new RecoveryLog.Attempt(
                                "restart", "restarted", T0, at(5), RecoveryLog.Outcome.DONE, "")),
                        StateHistory.NONE,
                        Set.of(),
                        Map.of(),
                        EscalationSchedule.NONE,
                        List.of(),
                        PagingState.NONE,
                        null,
                        List.of(),
                        GroupState.NONE),
                List.of());
        Transition begins = ModelFixtures.transition(
                over.alert().id(), 4, ChangeKind.ROUTED, T0, TransitionCause.DEADLINE, "begins", "restart", List.of());
        StoredAlert other = life("main", "n2", 1, 5, AlertState.RESOLVED);
        done(store.commit(SampleTransactions.of(
                "main",
                epoch,
                new Transaction.Change(restarted, List.of(begins), false),
                change(other, ChangeKind.ROUTED))));
        assertThat(store.claim("main").recovered()).containsExactly(restarted);
    }

    @Test
    void labelsOfANodeAreStoredWithIt() {
        long epoch = store.claim("main").epoch();
        var labels = Map.of("check node", Map.of("team", "db", "note", "\"ü\""), "series", Map.<String, String>of());
        var labelled = new SeenSource("n1", null, T0, false, 15_000, 0, labels);
        done(store.commit(SampleTransactions.sources("main", epoch, List.of(labelled), List.of())));
        var restored = store.claim("main");
        assertThat(restored.sources()).containsExactly(labelled);
        var plain = ModelFixtures.seenSource("n1", null, T0, false, 15_000, 0);
        done(store.commit(SampleTransactions.sources("main", restored.epoch(), List.of(plain), List.of())));
        assertThat(store.claim("main").sources()).containsExactly(plain);
    }

    @Test
    void sourceStaysTransient() {
        long epoch = store.claim("main").epoch();
        var silent = ModelFixtures.seenSource("n1", null, T0, true, 15_000, 16_383);
        var reporting = ModelFixtures.seenSource("n2", null, T0, false, 15_000, 1);
        done(store.commit(SampleTransactions.sources("main", epoch, List.of(silent, reporting), List.of())));
        assertThat(store.claim("main").sources()).containsExactly(silent, reporting);
    }

    @Test
    void whatFiredAboutAForgottenNodeIsNoRecurrence() {
        long epoch = store.claim("main").epoch();
        StoredAlert gone = life("main", "n1", 1, 2, AlertState.RESOLVED);
        StoredAlert other = life("main", "n2", 1, 2, AlertState.RESOLVED);
        done(store.commit(SampleTransactions.of("main", epoch, change(gone), change(other))));
        Instant forgottenAt = gone.alert().resolution().at();
        done(store.commit(StoreFixtures.transaction(
                "main",
                epoch,
                forgottenAt,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(gone.alert().node()),
                0)));
        assertThat(store.claim("main").fired())
                .extracting(ClusterSnapshot.Fired::node)
                .containsExactly(other.alert().node());
    }

    @Test
    void sourcesAreStoredPerCluster() {
        long one = store.claim("one").epoch();
        long two = store.claim("two").epoch();
        var node = ModelFixtures.seenSource("n1", null, T0, false, 15_000, 0);
        store.commit(SampleTransactions.sources("one", one, List.of(node), List.of()));
        done(store.commit(SampleTransactions.sources("two", two, List.of(node), List.of())));
        done(store.commit(SampleTransactions.sources("one", one, List.of(), List.of("n1"))));
        assertThat(store.claim("one").sources()).isEmpty();
        assertThat(store.claim("two").sources()).containsExactly(node);
    }

    @Test
    void pagesAreNewestFirstWithoutDuplicates() {
        long epoch = store.claim("main").epoch();
        List<String> ids = new ArrayList<>();
        for (int i = 0; i < 25; i++) {
            StoredAlert one = life("main", "n" + i, 1, 1, AlertState.FIRING, at(i / 2), "m");
            ids.add(one.alert().id());
            store.commit(SampleTransactions.of("main", epoch, change(one)));
        }
        done(store.commit(SampleTransactions.of("main", epoch)));
        List<Instant> began = new ArrayList<>();
        List<String> found = new ArrayList<>();
        String cursor = null;
        do {
            History.Page page = store.history().alerts(query(Set.of(), Set.of(), null, null, null, cursor, 10));
            page.alerts().forEach(alert -> {
                began.add(alert.since());
                found.add(alert.id());
            });
            cursor = page.next();
        } while (cursor != null);
        assertThat(found).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(began).isSortedAccordingTo(java.util.Comparator.reverseOrder());
    }

    @Test
    void alertsAreFilteredByTheirFields() {
        long epoch = store.claim("main").epoch();
        long other = store.claim("other").epoch();
        StoredAlert firing = life("main", "n1", 1, 1, AlertState.FIRING);
        StoredAlert over = life("main", "n2", 1, 1, AlertState.RESOLVED);
        StoredAlert elsewhere = life("other", "n1", 1, 1, AlertState.FIRING);
        store.commit(SampleTransactions.of("main", epoch, change(firing), change(over)));
        done(store.commit(SampleTransactions.of("other", other, change(elsewhere))));
        assertThat(store.history()
                        .alerts(query(Set.of(AlertState.FIRING), null, "main", null, null, null, 10))
                        .alerts())
                .containsExactly(firing.alert());
        assertThat(store.history()
                        .alerts(query(Set.of(AlertState.FIRING, AlertState.RESOLVED), null, null, "n2", null, null, 10))
                        .alerts())
                .containsExactly(over.alert());
        assertThat(store.history()
                        .alerts(query(null, Set.of(Severity.CRITICAL), null, null, null, null, 10))
                        .alerts())
                .isEmpty();
        assertThat(store.history()
                        .alerts(query(null, Set.of(Severity.WARNING), null, null, "memory_usage", null, 10))
                        .alerts())
                .hasSize(3);
    }

    @Test
    void invalidCursorAndLimitAreRefused() {
        for (String cursor : List.of("", "!", "bm9uZQ", "eDp5", "ä")) {
            assertThatThrownBy(() -> store.history().alerts(query(null, null, null, null, null, cursor, 10)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageStartingWith("cursor:");
        }
        for (int limit : new int[] {-1, 0, 1001}) {
            assertThatThrownBy(() -> store.history().alerts(query(null, null, null, null, null, null, limit)))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("limit: found " + limit + "; allowed: 1 to 1000");
        }
    }

    private static History.Query query(
            Set<AlertState> states,
            Set<Severity> severities,
            String cluster,
            String node,
            String type,
            String cursor,
            int limit) {
        return new History.Query(states, severities, cluster, node, type, cursor, limit);
    }

    @Test
    void rulesAreKeptPerRuleSet() {
        RuleInfo rule = new RuleInfo(new RuleRef("memory is high", "threshold/memory.drl", 7), "threshold", "", "rule");
        store.saveRules("h1", List.of(rule), Map.of());
        store.saveRules("h1", List.of(rule), Map.of());
        assertThat(store.history().rule("h1", "memory is high")).contains(rule);
        assertThat(store.history().rule("h2", "memory is high")).isEmpty();
        assertThat(store.history().rule("h1", "other")).isEmpty();
    }

    @Test
    void filesOfTheRulesThatWereStoredLastAreKeptWhole() {
        assertThat(store.lastRules()).isEmpty();
        Map<String, String> first = Map.of("threshold/memory.drl", "package rules;\n// ü 💾\n", "limits.csv", "a,b\n");
        Map<String, String> second = Map.of("threshold/memory.drl", "package rules;\n");
        store.saveRules("h2", List.of(), first);
        assertThat(store.lastRules()).isEqualTo(first);
        store.saveRules("h1", List.of(), second);
        assertThat(store.lastRules()).isEqualTo(second);
        store.saveRules("h2", List.of(), first);
        assertThat(store.lastRules()).isEqualTo(first);
    }

    @Test
    void diagnosticsAreNewestFirstAndDeletedAfterTwoWeeks() {
        long epoch = store.claim("main").epoch();
        List<Telemetry> traces = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            traces.add(new DebugTrace(Head.of("main", "n1", at(i), Duration.ZERO), "db", "slow", Map.of()));
        }
        done(store.commit(SampleTransactions.diagnostics("main", epoch, traces)));
        assertThat(TestStores.diagnostics(store, "main", DebugTrace.TYPE, 2))
                .containsExactly(traces.get(4), traces.get(3));
        assertThat(TestStores.diagnostics(store, null, null, 9)).hasSize(5);
        assertThat(TestStores.diagnostics(store, "main", "system_state", 9)).isEmpty();
        assertThat(TestStores.diagnostics(store, "other", DebugTrace.TYPE, 9)).isEmpty();
        assertThat(store.purge(at(3).plus(Duration.ofDays(14)))).isEqualTo(3);
        assertThat(TestStores.diagnostics(store, "main", DebugTrace.TYPE, 9)).hasSize(2);
    }

    @Test
    void diagnosticsAreFilteredAndPaged() {
        long epoch = store.claim("main").epoch();
        List<Telemetry> states = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            Head head = Head.of("main", "n" + i % 2, at(0), Duration.ZERO)
                    .labelled(i == 3 ? Map.of(Diagnostics.ALERT_LABEL, "a-1") : Map.of());
            states.add(new SystemState(head, "s" + i, Map.of()));
        }
        done(store.commit(SampleTransactions.diagnostics("main", epoch, states)));
        List<Telemetry> paged = new ArrayList<>();
        String cursor = null;
        do {
            Diagnostics.Page page =
                    store.history().diagnostics(new Diagnostics.Query(null, null, null, null, cursor, 2));
            page.diagnostics().forEach(one -> {
                paged.add(one.telemetry());
                assertThat(store.history().diagnostic(one.id())).contains(one);
            });
            cursor = page.next();
        } while (cursor != null);
        List<Telemetry> newest = new ArrayList<>(states);
        java.util.Collections.reverse(newest);
        assertThat(paged).isEqualTo(newest);

        var captured = store.history().diagnostics(new Diagnostics.Query(null, null, null, "a-1", null, 9));
        assertThat(captured.diagnostics())
                .extracting(Diagnostics.Entry::telemetry)
                .containsExactly(states.get(3));
        var ofNode = store.history().diagnostics(new Diagnostics.Query("main", "system_state", "n1", null, null, 9));
        assertThat(ofNode.diagnostics()).hasSize(2);
        assertThat(store.history().diagnostic("none")).isEmpty();
        assertThatThrownBy(
                        () -> store.history().diagnostics(new Diagnostics.Query(null, null, null, null, "made up", 9)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("cursor:");
    }

    @Test
    void textSearchIgnoresCase() {
        long epoch = store.claim("main").epoch();
        StoredAlert disk = life("main", "n1/Data", 1, 1, AlertState.FIRING, at(0), "disk 50%_full \"now\" on Größe");
        StoredAlert memory = life("main", "n2", 1, 1, AlertState.FIRING, at(1), "memory at 90 %");
        done(store.commit(SampleTransactions.of("main", epoch, change(disk), change(memory))));
        for (String text : List.of("DISK", "n1/data", "50%_", "\"NOW\"", "GRÖSSE".replace("SS", "ß"), "größe")) {
            assertThat(found(text)).as(text).containsExactly(disk.alert());
        }
        assertThat(found("memory_usage")).containsExactly(memory.alert(), disk.alert());
        assertThat(found("90 %")).containsExactly(memory.alert());
        assertThat(found("5__full")).isEmpty();
        assertThat(found("\"severity\"")).isEmpty();
    }

    @Test
    void matchingAlertsAreCountedWhateverTheLimit() {
        long epoch = store.claim("main").epoch();
        StoredAlert one = life("main", "n1", 1, 1, AlertState.FIRING, at(0), "memory at 90 %");
        StoredAlert other = life("main", "n2", 1, 1, AlertState.FIRING, at(1), "memory at 90 %");
        done(store.commit(SampleTransactions.of("main", epoch, change(one), change(other))));
        History.Query firing = new History.Query(Set.of(AlertState.FIRING), null, "main", null, null, null, 1);
        assertThat(store.history().count(firing)).isEqualTo(2);
        assertThat(store.history().count(new History.Query(null, null, "other", null, null, null, 1)))
                .isZero();
        assertThat(store.history()
                        .count(new History.Query(null, null, null, null, null, null, "memory", null, null, 1)))
                .as("a search reads too much to count")
                .isNull();
    }

    private List<Alert> found(String text) {
        return store.history()
                .alerts(new History.Query(null, null, null, null, null, null, text, null, null, 10))
                .alerts();
    }

    @Test
    void textSearchIsPaged() {
        long epoch = store.claim("main").epoch();
        List<Transaction.Change> changes = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            String message = i % 3 == 0 ? "ä wanted" : "other";
            changes.add(change(life("main", "n" + i, 1, 1, AlertState.FIRING, at(i), message)));
        }
        done(store.commit(SampleTransactions.of("main", epoch, changes, List.of())));
        List<String> subjects = new ArrayList<>();
        String cursor = null;
        do {
            History.Page page = store.history()
                    .alerts(new History.Query(null, null, null, null, null, null, "Ä wanted", null, cursor, 4));
            page.alerts().forEach(alert -> subjects.add(alert.subject()));
            cursor = page.next();
        } while (cursor != null);
        assertThat(subjects).containsExactly("n27", "n24", "n21", "n18", "n15", "n12", "n9", "n6", "n3", "n0");
    }

    @Test
    void alertsAreFoundByKey() {
        long epoch = store.claim("a/b").epoch();
        StoredAlert first = life("a/b", "n1/c", 1, 1, AlertState.RESOLVED);
        StoredAlert second = life("a/b", "n1/c", 2, 1, AlertState.FIRING, at(5), "again");
        StoredAlert other = life("a/b", "n1", 1, 1, AlertState.FIRING);
        done(store.commit(SampleTransactions.of("a/b", epoch, change(first), change(second), change(other))));
        assertThat(ofKey("a/b/memory_usage/n1/c")).containsExactly(second.alert(), first.alert());
        assertThat(ofKey("a/b/memory_usage/n1")).containsExactly(other.alert());
        assertThat(ofKey("a/b/memory_usage")).isEmpty();
        assertThat(ofKey("nonsense")).isEmpty();
    }

    @Test
    void alertsAreFoundByEachBeginningOfTheirId() {
        long epoch = store.claim("main").epoch();
        List<StoredAlert> lives = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            lives.add(life("main", "n" + i / 2, 1 + i % 2, 1, AlertState.RESOLVED, at(i), "over"));
        }
        done(store.commit(SampleTransactions.of(
                "main", epoch, lives.stream().map(one -> change(one)).toList(), List.of())));
        List<String> ids = lives.stream().map(one -> one.alert().id()).toList();
        List<String> prefixes = new ArrayList<>(List.of("%", "_", "ä", "9", "f"));
        for (String id : ids) {
            IntStream.of(1, 2, 6, 13, 14).forEach(length -> prefixes.add(id.substring(0, length)));
        }
        for (String prefix : Set.copyOf(prefixes)) {
            History.Query query = new History.Query(null, null, null, null, null, null, null, prefix, null, 100);
            List<String> expected =
                    ids.stream().filter(id -> id.startsWith(prefix)).toList();
            assertThat(store.history().alerts(query).alerts())
                    .as(prefix)
                    .extracting(Alert::id)
                    .containsExactlyInAnyOrderElementsOf(expected);
            assertThat(store.history().count(query)).as(prefix).isEqualTo(expected.size());
        }
    }

    @Test
    void keyWithManySlashesTakesLittleMemory() {
        assertThat(ofKey("/".repeat(20_000))).isEmpty();
    }

    private List<Alert> ofKey(String key) {
        return store.history()
                .alerts(new History.Query(null, null, null, null, null, key, null, null, null, 10))
                .alerts();
    }

    @Test
    void statisticsAreGroupedByRuleSeverityAndNode() {
        long epoch = store.claim("main").epoch();
        done(store.commit(SampleTransactions.of(
                "main",
                epoch,
                change(withRules(life("main", "n1", 1, 1, AlertState.RESOLVED), "warning")),
                change(withRules(life("main", "n1", 2, 1, AlertState.ACKNOWLEDGED), "warning", "critical")),
                change(withRules(life("main", "n2", 1, 1, AlertState.FIRING), "warning")))));
        History.Stats stats = store.history().stats(T0, T0.plusSeconds(86_400));
        assertThat(stats.all()).isEqualTo(new AlertStatistics(3, 1, 60.0, 120.0));
        assertThat(stats.rules())
                .containsOnly(
                        Map.entry("warning", new AlertStatistics(3, 1, 60.0, 120.0)),
                        Map.entry("critical", new AlertStatistics(1, 0, 60.0, null)));
        assertThat(stats.severities()).containsOnly(Map.entry("warning", new AlertStatistics(3, 1, 60.0, 120.0)));
        assertThat(stats.nodes())
                .containsOnly(
                        Map.entry("n1", new AlertStatistics(2, 1, 60.0, 120.0)),
                        Map.entry("n2", new AlertStatistics(1, 0, null, null)));
        assertThat(store.history().resolvedSince(at(150))).isEqualTo(1);
        assertThat(store.history().resolvedSince(at(151))).isZero();
        assertThat(store.history().stats(at(31), T0.plusSeconds(86_400)).all())
                .isEqualTo(new AlertStatistics(0, 0, null, null));
    }

    @Test
    void statisticsCountAlertsThatFiredInTheirPeriod() {
        long epoch = store.claim("main").epoch();
        StoredAlert early = life("main", "n0", 1, 1, AlertState.FIRING, at(-10), "m");
        StoredAlert firing = life("main", "n1", 1, 1, AlertState.FIRING);
        StoredAlert answered = life("main", "n2", 1, 1, AlertState.ACKNOWLEDGED);
        StoredAlert over = life("main", "n2", 1, 2, AlertState.RESOLVED);
        StoredAlert pending = life("main", "n3", 1, 1, AlertState.PENDING);
        store.commit(SampleTransactions.of(
                "main",
                epoch,
                List.of(change(early), change(firing), change(answered), change(pending)),
                List.of(
                        notification(early, "slack", ChangeKind.FIRED, true, T0),
                        notification(firing, "slack", ChangeKind.FIRED, true, T0))));
        done(store.commit(SampleTransactions.of("main", epoch)));
        // the document of the resolved alert has no acknowledgement
        done(store.commit(SampleTransactions.of("main", epoch, change(over))));
        History.Stats stats = store.history().stats(at(30), T0.plusSeconds(86_400));
        History.Stats before = store.history().stats(T0, at(30));
        assertThat(before.byNode()).containsOnly(Map.entry("n0", 1L));
        assertThat(before.byReceiver()).containsOnly(Map.entry("slack", Map.of("pending", 1L)));
        assertThat(stats.fired()).isEqualTo(2);
        assertThat(stats.meanAckSeconds()).isCloseTo(60, within(1e-6));
        assertThat(stats.meanResolveSeconds()).isCloseTo(120, within(1e-6));
        assertThat(stats.byType()).containsOnly(Map.entry("memory_usage", 2L));
        assertThat(stats.bySeverity()).containsOnly(Map.entry("warning", 2L));
        assertThat(stats.byReceiver()).containsOnly(Map.entry("slack", Map.of("pending", 1L)));
        assertThat(store.history().stats(at(31), T0.plusSeconds(86_400)).meanAckSeconds())
                .isNull();
    }

    @Test
    void statisticsUseTheRulesUnderAnAlertWhenItFired() {
        long epoch = store.claim("main").epoch();
        StoredAlert pending = withRules(life("main", "n0", 1, 1, AlertState.PENDING), "never fired");
        StoredAlert warning = withRules(life("main", "n1", 1, 1, AlertState.PENDING), "too soon");
        StoredAlert both = withRules(life("main", "n2", 1, 1, AlertState.FIRING), "warning", "critical");
        done(store.commit(SampleTransactions.of("main", epoch, change(pending), change(warning), change(both))));
        done(store.commit(SampleTransactions.of(
                "main", epoch, change(withRules(life("main", "n1", 1, 2, AlertState.FIRING), "warning")))));
        // another rule keeps it open later
        done(store.commit(SampleTransactions.of(
                "main", epoch, change(withRules(life("main", "n1", 1, 3, AlertState.RESOLVED), "hysteresis")))));
        assertThat(store.history().stats(T0, T0.plusSeconds(86_400)).byRule())
                .containsOnly(Map.entry("warning", 2L), Map.entry("critical", 1L));
        assertThat(store.history().stats(at(31), T0.plusSeconds(86_400)).byRule())
                .isEmpty();
    }

    @Test
    void alertResolvedByAUserIsMutedUntilItIsClear() {
        long epoch = store.claim("main").epoch();
        StoredAlert muted = resolvedBy(life("main", "n1", 1, 3, AlertState.RESOLVED), "ann");
        StoredAlert normal = life("main", "n2", 1, 3, AlertState.RESOLVED);
        done(store.commit(SampleTransactions.of("main", epoch, change(muted), change(normal))));
        store.claim("other");
        assertThat(store.claim("other").muted()).isEmpty();
        ClusterSnapshot restored = store.claim("main");
        assertThat(restored.muted()).containsExactly(muted);
        assertThat(restored.open()).isEmpty();
        Instant expired = at(1000).plus(Duration.ofDays(90));
        store.purge(expired);
        assertThat(store.claim("main").muted()).containsExactly(muted);
        epoch = store.claim("main").epoch();
        done(store.commit(SampleTransactions.of("main", epoch, change(muted.clear(at(500))))));
        assertThat(store.claim("main").muted()).isEmpty();
        assertThat(store.history().life(muted.alert().id())).contains(muted.clear(at(500)));
        store.purge(expired);
        assertThat(store.history().life(muted.alert().id())).isEmpty();
    }

    @Test
    void stagesCompleteInTheOrderOfTheCalls() {
        long epoch = store.claim("main").epoch();
        List<Integer> completed = java.util.Collections.synchronizedList(new ArrayList<>());
        List<Integer> asked = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            int number = i;
            asked.add(i);
            store.commit(SampleTransactions.of(
                            "main", epoch, change(life("main", "n" + i % 7, 1, i, AlertState.FIRING))))
                    .thenRun(() -> completed.add(number));
        }
        done(store.commit(SampleTransactions.of("main", epoch)));
        assertThat(completed).isEqualTo(asked);
    }

    @Test
    void closedStoreRefusesCommits() {
        long epoch = store.claim("main").epoch();
        store.close();
        assertThatThrownBy(() -> done(store.commit(SampleTransactions.of("main", epoch))))
                .isInstanceOf(StoreException.class)
                .hasMessage("the store is closed");
    }

    private static AuditLog.Entry action(String id, Instant at, String actor, String action) {
        return new AuditLog.Entry(id, at, actor, actor != null, action, null, "ok", null, "127.0.0.1", "r" + id, "m1");
    }

    private List<String> actions(String actor, String action, Instant since) {
        return store.audit().entries(new AuditLog.Query(actor, action, since, null, 100)).entries().stream()
                .map(AuditLog.Entry::id)
                .toList();
    }

    @Test
    void auditEntriesAreNewestFirstAndFiltered() {
        AuditLog.Entry full = new AuditLog.Entry(
                "d", at(3), "ann\u0000", true, "ack", "0123-1", "refused", "it is over", "bus", "r1", "m1");
        done(store.audit().append(action("a", at(1), "ann", "login")));
        done(store.audit().append(action("c", at(2), null, "login")));
        done(store.audit().append(action("b", at(2), "bob", "login")));
        done(store.audit().append(full));

        assertThat(actions(null, null, null)).containsExactly("d", "c", "b", "a");
        assertThat(actions("bob", null, null)).containsExactly("b");
        assertThat(actions(null, "login", at(2))).containsExactly("c", "b");
        AuditLog.Entry found = store.audit()
                .entries(new AuditLog.Query(null, "ack", null, null, 1))
                .entries()
                .get(0);
        assertThat(found.at()).isEqualTo(at(3));
        assertThat(List.of(found.target(), found.outcome(), found.detail(), found.client(), found.request()))
                .containsExactly("0123-1", "refused", "it is over", "bus", "r1");
        assertThat(found.verified()).isTrue();
    }

    @Test
    void auditEntryIsNeverChanged() {
        done(store.audit().append(action("a", at(1), "ann", "login")));
        done(store.audit().append(action("a", at(1), "bob", "logout")));

        assertThat(actions("ann", "login", null)).containsExactly("a");
        assertThat(actions("bob", null, null)).isEmpty();
    }

    @Test
    void auditEntriesArePaged() {
        for (int i = 0; i < 5; i++) {
            done(store.audit().append(action("a" + i, at(i / 2), "ann", "login")));
        }
        List<String> seen = new ArrayList<>();
        String cursor = null;
        do {
            AuditLog.Page page = store.audit().entries(new AuditLog.Query(null, null, null, cursor, 2));
            page.entries().forEach(one -> seen.add(one.id()));
            cursor = page.next();
        } while (cursor != null);

        assertThat(seen).containsExactly("a4", "a3", "a2", "a1", "a0");
        assertThatThrownBy(() -> store.audit().entries(new AuditLog.Query(null, null, null, "?", 2)))
                .hasMessageContaining("cursor:");
        assertThatThrownBy(() -> store.audit().entries(new AuditLog.Query(null, null, null, null, 0)))
                .hasMessageContaining("limit:");
    }

    @Test
    void auditEntriesAreKeptFor400Days() {
        done(store.audit().append(action("a", at(0), "ann", "login")));
        done(store.audit().append(action("b", at(1), "ann", "login")));

        assertThat(store.purge(at(0).plus(Duration.ofDays(400)))).isZero();
        assertThat(store.purge(at(1).plus(Duration.ofDays(400)))).isEqualTo(1);
        assertThat(actions(null, null, null)).containsExactly("b");
    }

    private Optional<Note> note(String id, StoredAlert on, long second, Note.Verdict verdict, String message) {
        Note note = new Note(id, on.alert().id(), on.alert().key(), at(second), "ann", verdict, message);
        return done(store.notes().add(note));
    }

    @Test
    void verdictWrittenLastCountsThoughAClockIsBehind() {
        StoredAlert alert = life("main", "n1", 1, 1, AlertState.RESOLVED);
        String id = alert.alert().id();
        note("c", alert, 60, Note.Verdict.REAL, "");
        note("b", alert, 10, Note.Verdict.NOISE, "");
        note("a", alert, 10, null, "two\nlines");

        assertThat(store.notes().of(id)).extracting(Note::id).containsExactly("c", "b", "a");
        assertThat(store.notes().verdicts(at(0))).isEqualTo(Map.of(id, Note.Verdict.NOISE));
        assertThat(store.notes().verdicts(at(61))).isEmpty();
        NoteStore.Page first = store.notes().page(new NoteStore.Query(null, null, null, 2));
        assertThat(first.notes()).extracting(Note::message).containsExactly("two\nlines", "");
        assertThat(store.notes()
                        .page(new NoteStore.Query(null, null, first.next(), 2))
                        .notes())
                .extracting(Note::id)
                .containsExactly("c");
        done(store.notes().remove("b"));
        assertThat(store.notes().verdicts(at(0))).isEqualTo(Map.of(id, Note.Verdict.REAL));
    }

    @Test
    void previousNoteIsTheLastTextOnAnEarlierAlertOfTheKey() {
        StoredAlert ninth = life("main", "n1", 9, 1, AlertState.RESOLVED);
        StoredAlert tenth = life("main", "n1", 10, 1, AlertState.FIRING);
        note("old", ninth, 1, null, "first guess");
        note("text", ninth, 2, null, "the backup");
        note("bare", ninth, 3, Note.Verdict.NOISE, "");
        note("own", tenth, 4, null, "again");
        note("other", life("main", "n2", 1, 1, AlertState.FIRING), 5, null, "another node");

        assertThat(store.notes().previous(tenth.alert())).map(Note::id).contains("text");
        assertThat(store.notes().previous(ninth.alert())).isEmpty();
    }

    @Test
    void noteOutlivesItsAlertUntilTheAuditLogEndsAndStaysWithAnOpenOne() {
        long epoch = store.claim("main").epoch();
        StoredAlert ended = life("main", "n1", 1, 1, AlertState.RESOLVED);
        StoredAlert open = life("main", "n2", 1, 1, AlertState.FIRING);
        done(store.commit(SampleTransactions.of("main", epoch, change(ended), change(open))));
        note("ended", ended, 0, null, "renewed by hand");
        note("open", open, 0, null, "known");

        store.purge(at(0).plus(Duration.ofDays(399)));
        assertThat(store.history().life(ended.alert().id())).isEmpty();
        assertThat(store.notes().find("ended")).isPresent();
        store.purge(at(0).plus(Duration.ofDays(401)));
        assertThat(store.notes().find("ended")).isEmpty();
        assertThat(store.notes().find("open")).isPresent();
    }

    @Test
    void sameWordsAreOneNoteInARetryAndTwoAfterAnHour() {
        StoredAlert alert = life("main", "n1", 1, 1, AlertState.FIRING);
        note("first", alert, 0, null, "still waiting");

        assertThat(note("retry", alert, 20, null, "still waiting").map(Note::id))
                .contains("first");
        assertThat(note("later", alert, 3600, null, "still waiting").map(Note::id))
                .contains("later");
    }

    @Test
    void notesOnAnAlertAreLimited() {
        StoredAlert alert = life("main", "n1", 1, 1, AlertState.FIRING);
        for (int i = 0; i < NoteStore.MOST_PER_ALERT; i++) {
            assertThat(note("n" + i, alert, i, null, "text " + i)).isPresent();
        }
        assertThat(note("more", alert, 0, null, "text")).isEmpty();
    }

    private static Silence silence(String id, long endsAt, long updatedAt) {
        List<LabelMatcher> matchers =
                List.of(LabelMatcher.equal("node", "a \"b\"\\\n\r"), LabelMatcher.parse("severity!~warning|info"));
        return ModelFixtures.silence(id, matchers, at(0), at(endsAt), "ann", "new disks", at(updatedAt));
    }

    @Test
    void silencesAreStoredAndTheLatestChangeCounts() {
        Silence one = silence("one", 60, 0);
        done(store.silences().save(one));
        done(store.silences().save(silence("two", 30, 0)));
        assertThat(store.silences().all()).containsExactly(silence("two", 30, 0), one);
        Silence edited = one.editedTo(silence("next", 90, 5));
        done(store.silences().save(edited));
        assertThat(store.silences().find("one")).contains(edited);
        Silence ended = edited.endedBy("bob", at(10));
        done(store.silences().save(ended));
        done(store.silences().save(one));
        assertThat(store.silences().all()).containsExactly(ended, silence("two", 30, 0));
    }

    @Test
    void onlySilencesThatHaveNotEndedCountTowardsTheirLimit() {
        assertThat(done(store.silences().addWithin(silence("one", 30, 0), 2, at(0))))
                .isTrue();
        assertThat(done(store.silences().addWithin(silence("two", 60, 0), 2, at(0))))
                .isTrue();
        assertThat(done(store.silences().addWithin(silence("early", 90, 0), 2, at(29))))
                .isFalse();
        assertThat(done(store.silences().addWithin(silence("late", 90, 0), 2, at(30))))
                .isTrue();
        assertThat(store.silences().all()).extracting(Silence::id).containsExactly("one", "two", "late");
    }

    @Test
    void severalRecordsAreStoredTogetherOrNotAtAll() {
        List<Silence> both = List.of(silence("one", 30, 0), silence("two", 60, 0));
        assertThat(done(store.silences().saveAllIf(both, List::isEmpty))).isTrue();
        List<Silence> changed = List.of(silence("one", 40, 1), silence("three", 90, 0));
        assertThat(done(store.silences().saveAllIf(changed, List::isEmpty))).isFalse();
        // the second cannot be stored, after the first has been
        Silence broken = ModelFixtures.silence("four", both.get(0).matchers(), at(0), at(90), null, "", at(0));
        assertThatThrownBy(() -> done(store.silences().saveAllIf(List.of(changed.get(0), broken), any -> true)))
                .isInstanceOf(RuntimeException.class);
        assertThat(store.silences().all()).isEqualTo(both);
    }

    @Test
    void silencesAreKeptFor30DaysAfterTheirEnd() {
        done(store.silences().save(silence("one", 60, 0)));
        done(store.silences().save(silence("two", 61, 0)));
        assertThat(store.purge(at(60).plus(Duration.ofDays(30)))).isZero();
        assertThat(store.purge(at(61).plus(Duration.ofDays(30)))).isOne();
        assertThat(store.silences().all()).extracting(Silence::id).containsExactly("two");
    }

    @Test
    void linkIsUsedOnceUntilItIsReleased() {
        RecordStore<UsedLink> links = store.usedLinks();
        UsedLink first = new UsedLink("a|2|mail", "ack", at(1), at(60));
        assertThat(links.find("a|2|mail")).isEmpty();
        assertThat(done(links.add(first))).isEmpty();
        assertThat(done(links.add(new UsedLink("a|2|mail", "resolve", at(2), at(60)))))
                .contains(first);
        assertThat(links.find("a|2|mail")).contains(first);
        assertThat(done(links.add(new UsedLink("a|3|mail", "ack", at(1), at(61)))))
                .isEmpty();

        done(links.remove("a|2|mail"));
        assertThat(done(links.add(first))).isEmpty();

        assertThat(store.purge(at(60).plus(Duration.ofDays(7)))).isZero();
        assertThat(store.purge(at(61).plus(Duration.ofDays(7)))).isOne();
        assertThat(links.find("a|3|mail")).isPresent();
    }

    @Test
    void incidentIsKeptFor90Days() {
        RecordStore<ServiceIncident> incidents = store.serviceIncidents();
        done(incidents.add(new ServiceIncident("Q1", "a-1", at(1))));
        done(incidents.add(new ServiceIncident("Q1", "a-1", at(2))));
        assertThat(done(incidents.findAsync("Q1"))).contains(new ServiceIncident("Q1", "a-1", at(1)));
        assertThat(done(incidents.findAsync("Q2"))).isEmpty();

        assertThat(store.purge(at(1).plus(Duration.ofDays(90)))).isZero();
        assertThat(store.purge(at(2).plus(Duration.ofDays(90)))).isOne();
    }

    @Test
    void checkInsAreChangedOneAfterTheOther() {
        for (int i = 0; i < 20; i++) {
            store.documents(DocumentKind.CHECK_INS)
                    .update("backup", true, before -> before == null ? "1" : before + "1");
        }
        assertThat(done(store.documents(DocumentKind.CHECK_INS).update("backup", true, before -> before + "2")))
                .isEqualTo("1".repeat(20) + "2");
        done(store.documents(DocumentKind.CHECK_INS).update("clean-up", true, before -> "a"));
        assertThat(store.documents(DocumentKind.CHECK_INS).all())
                .isEqualTo(Map.of("backup", "1".repeat(20) + "2", "clean-up", "a"));

        assertThat(done(store.documents(DocumentKind.CHECK_INS).update("backup", true, before -> null)))
                .isNull();
        assertThat(done(store.documents(DocumentKind.CHECK_INS).update("nothing", true, before -> null)))
                .isNull();
        assertThat(store.documents(DocumentKind.CHECK_INS).all()).isEqualTo(Map.of("clean-up", "a"));
    }

    @Test
    void documentsAreFoundByExactlyTheTextThatTheyContain() {
        List<String> texts = List.of(
                "ann", "Ann", "a_n", "a%", "o'neil", "\"ann\"", "a\\n", "a?", ":ann", "jörg", "jorg", "李雷", "🔔");
        texts.forEach(
                text -> done(store.documents(DocumentKind.CHECK_INS).update(text, true, before -> "{<" + text + ">}")));

        for (String text : texts) {
            assertThat(store.documents(DocumentKind.CHECK_INS).containing("<" + text + ">"))
                    .isEqualTo(Map.of(text, "{<" + text + ">}"));
        }
        assertThat(store.documents(DocumentKind.CHECK_INS).containing("<%>")).isEmpty();
    }

    @Test
    void kindsOfDocumentsDoNotSeeEachOther() {
        DocumentStore notes = store.documents(DocumentKind.of("note", "note"));
        DocumentStore namesake = store.documents(DocumentKind.of("checkin", "check-in of another feature"));
        done(notes.update("it's", before -> "1"));
        done(namesake.update("it's", before -> before == null ? "2" : "seen"));
        done(notes.update("it's", before -> before + "1"));

        assertThat(notes.all()).isEqualTo(Map.of("it's", "11"));
        assertThat(namesake.read("it's")).isEqualTo("2");
        assertThat(notes.containing("2")).isEmpty();
        assertThat(store.documents(DocumentKind.CHECK_INS).all()).isEmpty();

        done(notes.update("it's", before -> null));
        assertThat(notes.all()).isEmpty();
        assertThat(namesake.all()).isEqualTo(Map.of("it's", "2"));
    }

    @Test
    void checkInsBeyondTheLimitAreNotAdded() {
        for (int i = 0; i < DocumentStore.MOST; i++) {
            store.documents(DocumentKind.CHECK_INS).update("job-" + i, true, before -> "a");
        }
        assertThat(done(store.documents(DocumentKind.CHECK_INS).update("one-more", true, before -> "a")))
                .isNull();
        assertThat(done(store.documents(DocumentKind.CHECK_INS).update("job-1", true, before -> before + "b")))
                .isEqualTo("ab");
        assertThat(store.documents(DocumentKind.CHECK_INS).all()).hasSize(DocumentStore.MOST);
        assertThat(done(store.documents(DocumentKind.CHECK_INS).update("configured", false, before -> "a")))
                .isEqualTo("a");
    }

    /** A notification that is not sent because its alert is suppressed is in the history and in no queue. */
    @Test
    void skippedNotificationIsKeptAndNeverDue() {
        long epoch = store.claim("main").epoch();
        StoredAlert life = life("main", "n1", 1, 1, AlertState.FIRING);
        Notification skipped = new Notification(
                        life.alert(),
                        "log",
                        ChangeKind.FIRED,
                        "high",
                        true,
                        T0,
                        NotificationState.SKIPPED,
                        "suppressed: silenced by ann",
                        null,
                        List.of())
                .spared(true);
        done(store.outbox().acquire("log"));
        done(store.commit(
                SampleTransactions.of("main", epoch, List.of(change(life, ChangeKind.FIRED)), List.of(skipped))));
        assertThat(store.outbox().backlog("log")).isZero();
        assertThat(store.outbox()
                        .due("log", at(60), 10, Set.of())
                        .toCompletableFuture()
                        .join())
                .isEmpty();
        assertThat(store.history().notifications(life.alert().id()))
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.state()).isEqualTo(NotificationState.SKIPPED);
                    assertThat(one.stateDetail()).endsWith("silenced by ann");
                });
        assertThat(store.history().stats(T0, T0.plusSeconds(86_400)).suppressed())
                .containsExactly(Map.entry("log", 1L));
        StoredAlert later = life("main", "n1", 1, 2, AlertState.FIRING);
        done(store.commit(SampleTransactions.of(
                "main",
                epoch,
                List.of(change(later, ChangeKind.ROUTED)),
                List.of(notification(later, "log", ChangeKind.FIRED, true, T0)))));
        assertThat(store.outbox()
                        .due("log", at(60), 10, Set.of())
                        .toCompletableFuture()
                        .join())
                .singleElement()
                .satisfies(one -> assertThat(one.first()).isTrue());
    }
}
