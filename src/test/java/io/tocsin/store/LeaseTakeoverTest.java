package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.OwnThread;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** When a process can take over the leases of another one. */
@Execution(ExecutionMode.CONCURRENT)
class LeaseTakeoverTest {
    private static final Duration SETTLE = SharedStoreMode.SETTLE;

    /** {@link OnPostgresTest} sets the other kind. */
    TestDatabase backing = TestDatabase.SQLITE;

    @TempDir
    Path dir;

    private PeerProcess a;
    private PeerProcess b;

    @BeforeEach
    void open() {
        a = peer("a:1");
        b = peer("b:2");
        b.tick();
    }

    @AfterEach
    void close() {
        a.close();
        b.close();
    }

    private PeerProcess peer(String place) {
        return new PeerProcess(place, backing, dir, SETTLE);
    }

    private long count(String sql) throws SQLException {
        try (Connection connection = backing.connect(dir);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = backing.connect(dir);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void clusterIsTakenOverAfterTheHeartbeatStoodStillForTheSettleTime() {
        long epoch = a.claim("main");
        StoredAlert firing = life("main", "n1", 1, 1, AlertState.FIRING);
        done(a.store.commit(SampleTransactions.of("main", epoch, change(firing, ChangeKind.FIRED))));
        b.tick();
        b.runFor(SETTLE.minusMillis(250));
        assertThatThrownBy(() -> b.claim("main"))
                .isInstanceOf(LeaseHeldException.class)
                .hasMessage("cluster main is held by a:1");
        b.runFor(Duration.ofMillis(250));
        ClusterSnapshot taken = b.store.claim("main");
        assertThat(taken.epoch()).isEqualTo(epoch + 1);
        assertThat(taken.open()).containsExactly(firing);
    }

    @Test
    void clusterOfALiveProcessIsNeverTakenOver() {
        a.claim("main");
        for (int i = 0; i < 20; i++) {
            a.tick();
            b.runFor(Duration.ofMillis(500));
            assertThatThrownBy(() -> b.claim("main")).isInstanceOf(LeaseHeldException.class);
        }
    }

    @Test
    void releasedClusterIsClaimedAtOnce() {
        long epoch = a.claim("main");
        done(a.store.release("main", epoch));
        assertThat(b.claim("main")).isEqualTo(epoch + 1);
        assertThatThrownBy(() -> a.claim("main")).isInstanceOf(LeaseHeldException.class);
    }

    @Test
    void releaseWithAnOldEpochDoesNothing() {
        long old = a.claim("main");
        a.claim("main");
        done(a.store.release("main", old));
        assertThatThrownBy(() -> b.claim("main")).isInstanceOf(LeaseHeldException.class);
    }

    @Test
    void releaseWithoutAnEpochIsOfTheOwnLeaseOnly() throws SQLException {
        a.claim("main");
        execute("UPDATE owner SET epoch = epoch + 1");
        done(a.store.release("main"));
        b.claim("main");
        done(a.store.release("main"));
        assertThatThrownBy(() -> a.claim("main")).isInstanceOf(LeaseHeldException.class);
    }

    private Reading storeFlag() {
        Reading flag = new Metric(Head.of("main", "n1", SampleTransactions.T0, Duration.ofHours(2)), "deploying", 1);
        done(a.store.commit(SampleTransactions.readings("main", a.claim("main"), List.of(flag), List.of())));
        return flag;
    }

    @Test
    void readingsAreDiscardedAfterAnOwnerThatDoesNotStoreThem() throws SQLException {
        Reading flag = storeFlag();
        assertThat(a.store.claim("main").readings()).containsExactly(flag);

        // all that the claim of such a version changes
        execute("UPDATE owner SET epoch = epoch + 1");

        assertThat(a.store.claim("main").readings()).isEmpty();
    }

    @Test
    void damagedReadingDoesNotKeepAClusterFromBeingClaimed() throws SQLException {
        Reading flag = storeFlag();
        execute("INSERT INTO lasting_reading (cluster, series, document) VALUES ('main', 'x', '{')");

        assertThat(a.store.claim("main").readings()).containsExactly(flag);
    }

    @Test
    void ownerReplacesTheReadingsWhenItStoresAllAgain() {
        Reading quota = new Metric(storeFlag().head().labelled(Map.of()), "quota", 5);
        ClusterSnapshot held = a.store.claim("main").withReadings(List.of(quota));

        done(a.store.storeAgain("main", held, stored -> SampleTransactions.of("main", held.epoch())));

        assertThat(a.store.claim("main").readings()).containsExactly(quota);
    }

    @Test
    void sameProcessClaimsAgainAtOnce() {
        long epoch = a.claim("main");
        assertThat(a.claim("main")).isEqualTo(epoch + 1);
        a.advance(Duration.ofHours(1));
        assertThat(a.claim("main")).isEqualTo(epoch + 2);
    }

    @Test
    void orderlyExitReleasesAllLeases() {
        long epoch = a.claim("main");
        a.close();
        // on a busy machine its last write comes after the return
        await().until(() -> {
            b.tick();
            return b.claim("main") > epoch;
        });
    }

    @Test
    void restartedProcessIsAnotherHolder() {
        a.claim("main");
        try (PeerProcess again = peer("a:1")) {
            assertThatThrownBy(() -> again.claim("main")).isInstanceOf(LeaseHeldException.class);
            again.runFor(SETTLE);
            assertThat(again.claim("main")).isEqualTo(2);
        }
    }

    @Test
    void oneOfTwoRacingClaimsWins() throws Exception {
        for (int i = 0; i < 20; i++) {
            a.claim("c" + i);
        }
        try (PeerProcess c = peer("c:3")) {
            b.runFor(SETTLE.plus(SETTLE));
            c.runFor(SETTLE);
            CyclicBarrier start = new CyclicBarrier(2);
            for (int i = 0; i < 20; i++) {
                String cluster = "c" + i;
                List<CompletableFuture<Boolean>> racers = Stream.of(b, c)
                        .map(racer -> OwnThread.supply(() -> wins(racer, cluster, start)))
                        .toList();
                assertThat(racers.stream().filter(CompletableFuture::join)).hasSize(1);
                assertThat(count("SELECT epoch FROM owner WHERE cluster = '" + cluster + "'"))
                        .isEqualTo(2);
            }
        }
    }

    private static boolean wins(PeerProcess racer, String cluster, CyclicBarrier start) {
        try {
            start.await();
            racer.claim(cluster);
            return true;
        } catch (LeaseHeldException slower) {
            return false;
        } catch (Exception broken) {
            throw new AssertionError(broken);
        }
    }

    @Test
    void holderThatThawsBeforeTheClaimKeepsItsCluster() {
        long epoch = a.claim("main");
        b.runFor(SETTLE.plus(SETTLE));
        a.tick();
        assertThatThrownBy(() -> b.claim("main")).isInstanceOf(LeaseHeldException.class);
        done(a.store.commit(SampleTransactions.of("main", epoch)));
    }

    @Test
    void holderThatThawsAfterTheClaimIsFenced() {
        long epoch = a.claim("main");
        b.runFor(SETTLE.plus(SETTLE));
        b.claim("main");
        a.tick();
        StoredAlert late = life("main", "n1", 1, 1, AlertState.FIRING);
        assertThatThrownBy(() -> done(a.store.commit(SampleTransactions.of("main", epoch, change(late)))))
                .isInstanceOf(FencedException.class);
        assertThat(b.store.history().life(late.alert().id())).isEmpty();
        assertThatThrownBy(() -> a.claim("main")).isInstanceOf(LeaseHeldException.class);
    }

    @Test
    void timeWithoutReadingHeartbeatsDoesNotCount() {
        a.claim("main");
        b.tick();
        b.advance(Duration.ofMinutes(1));
        assertThatThrownBy(() -> b.claim("main")).isInstanceOf(LeaseHeldException.class);
        b.tick();
        assertThatThrownBy(() -> b.claim("main")).isInstanceOf(LeaseHeldException.class);
        b.runFor(Duration.ofMillis(500));
        assertThat(b.claim("main")).isEqualTo(2);
    }

    @Test
    void heartbeatOfADeadProcessIsKeptForADay() throws SQLException {
        a.claim("main");
        b.runFor(SETTLE);
        b.now.set(T0.plus(Heartbeat.KEPT));
        b.tick();
        assertThat(count("SELECT COUNT(*) FROM holder")).isEqualTo(2);
        b.now.set(T0.plus(Heartbeat.KEPT).plusSeconds(1));
        b.tick();
        assertThat(count("SELECT COUNT(*) FROM holder")).isEqualTo(1);
        b.tick();
        assertThat(b.claim("main")).isEqualTo(2);
        a.tick();
        assertThat(count("SELECT COUNT(*) FROM holder")).isEqualTo(2);
        assertThatThrownBy(() -> done(a.store.commit(SampleTransactions.of("main", 1))))
                .isInstanceOf(FencedException.class);
    }

    @Test
    void heartbeatOfALiveProcessIsKeptWhateverItsClockSays() throws SQLException {
        a.now.set(T0.minus(Duration.ofDays(400)));
        for (int i = 0; i < 10; i++) {
            a.tick();
            b.runFor(Duration.ofMillis(250));
        }
        assertThat(count("SELECT COUNT(*) FROM holder")).isEqualTo(2);
    }

    @Test
    void leasesAreVisibleToOtherProcesses() {
        a.claim("main");
        b.claim("other");
        a.runFor(SETTLE);
        b.runFor(SETTLE);
        await().untilAsserted(() -> {
            // reads the leases again, unless an earlier reading is under way
            b.tick();
            assertThat(b.store.leases().ofClusters())
                    .containsEntry("main", new Lease("a:1", 1))
                    .containsEntry("other", new Lease("b:2", 1));
        });
        b.runFor(SETTLE);
        assertThat(b.store.leases().ofClusters()).containsEntry("main", new Lease(null, 1));
    }

    @Test
    void openTransactionOfAFrozenOwnerBlocksTheTakeoverOnlyBriefly() throws SQLException {
        Assumptions.assumeTrue(backing == TestDatabase.POSTGRESQL, "SQLite has no second process");
        long epoch = a.claim("main");
        b.runFor(SETTLE);
        try (Connection other = backing.lockedByAnother(dir)) {
            assertThatThrownBy(() -> b.claim("main")).isInstanceOf(LeaseHeldException.class);
            assertThat(b.store.reachable()).as("a lock is no outage").isTrue();
            other.rollback();
        }
        try (Connection frozen = Database.of(backing.settings(dir)).writer()) {
            assertThat(StatementBatch.update(frozen, GroupWriter.FENCE, "main", epoch))
                    .isEqualTo(1);
            // this session never ends its transaction
            await().until(() -> b.claim("main") > epoch);
            assertThatThrownBy(frozen::commit).isInstanceOf(SQLException.class);
        }
    }

    private Notification notify(long epoch, long revision, AlertState state, ChangeKind kind) {
        StoredAlert life = life("main", "n1", 1, revision, state);
        Notification one = notification(life, "slack", kind, revision == 1, T0);
        done(a.store.commit(SampleTransactions.of("main", epoch, List.of(change(life, kind)), List.of(one))));
        return one;
    }

    private static List<Notification> due(PeerProcess peer) {
        return done(peer.store.outbox().due("slack", T0, 10, Set.of()));
    }

    private static void sent(PeerProcess peer, Notification notification) {
        var attempt = new Notification.Attempt(T0, 1, "sent", "ok");
        done(peer.store.outbox().record(notification, attempt, NotificationState.SENT, null, null));
    }

    @Test
    void receiverIsTakenOverLikeACluster() {
        done(a.store.outbox().acquire("slack"));
        assertThatThrownBy(() -> done(b.store.outbox().acquire("slack")))
                .isInstanceOf(LeaseHeldException.class)
                .hasMessageContaining("receiver slack is held by a:1");
        done(b.store.outbox().acquire("log"));
        b.runFor(SETTLE);
        done(b.store.outbox().acquire("slack"));
        assertThatThrownBy(() -> due(a)).hasMessageContaining("receiver slack");
        done(b.store.outbox().release("slack"));
        a.tick();
        done(a.store.outbox().acquire("slack"));
    }

    @Test
    void receiverIsReleasedAfterAFailedAttemptThatTookIt() throws SQLException {
        done(a.store.outbox().acquire("slack"));
        execute("ALTER TABLE notification RENAME TO away");
        assertThatThrownBy(() -> done(a.store.outbox().acquire("slack"))).isInstanceOf(StoreException.class);
        execute("ALTER TABLE away RENAME TO notification");
        assertThat(count("SELECT epoch FROM sender WHERE receiver = 'slack'")).isEqualTo(2);
        // a missing table may count as an outage, which ends by itself
        await().ignoreExceptionsInstanceOf(StoreException.class).until(() -> {
            done(a.store.outbox().release("slack"));
            return true;
        });
        done(b.store.outbox().acquire("slack"));
        done(a.store.outbox().release("slack"));
        assertThat(done(b.store.outbox().holdsLease("slack"))).isTrue();
        assertThatThrownBy(() -> done(a.store.outbox().acquire("slack"))).isInstanceOf(LeaseHeldException.class);
    }

    @Test
    void frozenSenderNoticesTheTakeoverBeforeItSends() {
        long epoch = a.claim("main");
        done(a.store.outbox().acquire("slack"));
        notify(epoch, 1, AlertState.FIRING, ChangeKind.FIRED);
        due(a);
        assertThat(done(a.store.outbox().holdsLease("slack"))).isTrue();
        assertThat(done(b.store.outbox().holdsLease("slack"))).isFalse();
        b.runFor(SETTLE);
        done(b.store.outbox().acquire("slack"));
        assertThat(done(a.store.outbox().holdsLease("slack"))).isFalse();
        assertThat(done(b.store.outbox().holdsLease("slack"))).isTrue();
        done(b.store.outbox().release("slack"));
        assertThat(done(b.store.outbox().holdsLease("slack"))).isFalse();
    }

    @Test
    void notificationThatADeadSenderMayHaveSentIsSentAgain() {
        long epoch = a.claim("main");
        done(a.store.outbox().acquire("slack"));
        notify(epoch, 1, AlertState.FIRING, ChangeKind.FIRED);
        // a sends, and dies before it records that
        Notification told = due(a).get(0);
        b.runFor(SETTLE);
        done(b.store.outbox().acquire("slack"));
        assertThat(due(b)).singleElement().matches(n -> n.alertId().equals(told.alertId()) && n.first());
        notify(epoch, 2, AlertState.RESOLVED, ChangeKind.RESOLVED);
        assertThat(due(b)).singleElement().matches(n -> n.revision() == 2 && !n.first());
    }

    @Test
    void escalationOfAnAlertWhoseFirstNotificationWasNotReadIsTheFirst() {
        done(b.store.outbox().acquire("slack"));
        long epoch = a.claim("main");
        notify(epoch, 1, AlertState.FIRING, ChangeKind.FIRED);
        done(a.store.release("main", epoch));
        StoredAlert life = life("main", "n1", 1, 2, AlertState.FIRING);
        done(b.store.commit(SampleTransactions.of(
                "main",
                b.claim("main"),
                List.of(change(life, ChangeKind.ESCALATED)),
                List.of(notification(life, "slack", ChangeKind.ESCALATED, false, T0)))));
        assertThat(due(b)).singleElement().matches(n -> n.revision() == 2 && n.first());
    }

    @Test
    void currentStateIsSentAfterALateSender() {
        long epoch = a.claim("main");
        done(a.store.outbox().acquire("slack"));
        notify(epoch, 1, AlertState.FIRING, ChangeKind.FIRED);
        Notification old = due(a).get(0);
        b.runFor(SETTLE);
        done(b.store.outbox().acquire("slack"));
        notify(epoch, 2, AlertState.RESOLVED, ChangeKind.RESOLVED);
        sent(b, due(b).get(0));
        assertThat(due(b)).isEmpty();

        assertThatThrownBy(() -> sent(a, old)).isInstanceOf(FencedException.class);
        assertThat(due(b)).singleElement().matches(n -> n.revision() == 2 && !n.first());
        sent(b, due(b).get(0));
        assertThat(due(b)).isEmpty();
        assertThatThrownBy(() -> done(a.store.outbox().acquire("slack"))).isInstanceOf(LeaseHeldException.class);
    }

    @Test
    void currentStateInFlightIsSentOnceMoreAfterALateSender() {
        long epoch = a.claim("main");
        done(a.store.outbox().acquire("slack"));
        notify(epoch, 1, AlertState.FIRING, ChangeKind.FIRED);
        Notification old = due(a).get(0);
        b.runFor(SETTLE);
        done(b.store.outbox().acquire("slack"));
        notify(epoch, 2, AlertState.RESOLVED, ChangeKind.RESOLVED);
        Notification current = due(b).get(0);
        assertThatThrownBy(() -> sent(a, old)).isInstanceOf(FencedException.class);
        sent(b, current);
        assertThat(due(b)).singleElement().matches(n -> n.revision() == 2);
        sent(b, due(b).get(0));
        assertThat(due(b)).isEmpty();
    }

    @Test
    void heartbeatIsWrittenPeriodically() throws SQLException {
        Assumptions.assumeTrue(backing == TestDatabase.POSTGRESQL, "SQLite has no second process");
        // with this settle time the other process never takes one for dead, so it claims only what is released
        try (SqlStore other = itself("d:4", Duration.ofDays(1))) {
            try (SqlStore mine = itself("c:3", SETTLE)) {
                mine.claim("main");
                assertThatThrownBy(() -> other.claim("main")).isInstanceOf(LeaseHeldException.class);
                await().untilAsserted(() ->
                        assertThat(other.leases().ofClusters()).containsEntry("main", new Lease("c:3", 1)));
                long before = beat("c:3");
                await().until(() -> beat("c:3") > before + 3);
            }
            await().ignoreExceptionsInstanceOf(LeaseHeldException.class)
                    .until(() -> other.claim("main").epoch() > 1);
        }
    }

    private long beat(String place) throws SQLException {
        return count("SELECT MAX(beat) FROM holder WHERE place = '" + place + "'");
    }

    private SqlStore itself(String place, Duration settle) {
        return SqlStore.shared(
                backing.settings(dir),
                new SimpleMeterRegistry(),
                Clock.systemUTC(),
                new SharedStoreMode(LeaseHolder.of(place), SharedStoreMode.EVERY, settle, System::nanoTime));
    }

    @Test
    void processThatDoesNotShareTheStoreWritesNothingWhileIdle() throws Exception {
        Assumptions.assumeTrue(backing == TestDatabase.SQLITE, "only SQLite is for one process");
        Path own = dir.resolve("own");
        try (SqlStore store = backing.open(own)) {
            store.claim("main");
            try (Connection other = backing.connect(own);
                    Statement statement = other.createStatement()) {
                long before = version(statement);
                await().during(Duration.ofMillis(700)).until(() -> version(statement) == before);
            }
        }
    }

    private static long version(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("PRAGMA data_version")) {
            row.next();
            return row.getLong(1);
        }
    }
}
