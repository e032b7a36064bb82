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
import io.tocsin.Slow;
import io.tocsin.model.AlertState;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.Head;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Telemetry;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The write path: groups, retries, limits, several callers. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class WriteThreadTest {
    private static final String EARLIER =
            "an earlier transaction of cluster main could not be stored; the cluster must be claimed again";

    /** Does not fit into a column of microseconds, so an alert that began then cannot be stored. */
    private static final Instant UNSTORABLE = Instant.MAX.minus(Duration.ofDays(1));

    /** {@link OnPostgresTest} sets the other kind. */
    TestDatabase backing = TestDatabase.SQLITE;

    @TempDir
    Path dir;

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private SqlStore store;

    @BeforeEach
    void open() {
        store = backing.open(dir, registry);
        done(store.outbox().acquire("slack"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Connection lockedByAnother() throws SQLException {
        return backing.lockedByAnother(dir);
    }

    @Test
    void commitIsRetriedWhileTheDatabaseIsLocked() throws Exception {
        long epoch = store.claim("main").epoch();
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        CompletionStage<Void> commit;
        try (Connection other = lockedByAnother()) {
            commit = store.commit(SampleTransactions.of("main", epoch, change(firing)));
            await().until(() -> !store.reachable());
            assertThat(commit.toCompletableFuture()).isNotDone();
            assertThat(store.history().life(firing.alert().id())).isEmpty();
            other.rollback();
        }
        done(commit);
        assertThat(store.reachable()).isTrue();
        assertThat(store.history().life(firing.alert().id())).contains(firing);
    }

    @Test
    void diagnosticIsStoredOnceIfItsGroupIsWrittenTwice() throws Exception {
        long epoch = store.claim("main").epoch();
        Telemetry trace = new DebugTrace(Head.of("main", "n1", T0, Duration.ZERO), "db", "slow", Map.of());
        List<WriteRequest> group = List.of(new WriteRequest.Commit(
                SampleTransactions.diagnostics("main", epoch, List.of(trace)),
                null,
                7,
                () -> {},
                new CompletableFuture<>()));
        GroupWriter writer = new GroupWriter();
        try (Connection other = lockedByAnother()) {
            // as if the answer to the first commit were lost
            writer.write(other, group, told -> told);
            writer.write(other, group, told -> told);
        }
        assertThat(TestStores.diagnostics(store, "main", DebugTrace.TYPE, 9)).containsExactly(trace);
    }

    @Test
    void idleStoreNoticesTheEndOfAnOutage() throws Exception {
        try (Connection other = lockedByAnother()) {
            await().until(() -> {
                assertThatThrownBy(() -> done(store.release("main", 1)))
                        .isInstanceOf(StoreException.class)
                        .hasMessageMatching(".*(lock|the store is unavailable).*");
                return !store.reachable();
            });
            other.rollback();
        }
        await().until(store::reachable);
    }

    /** Commits are joined instead, see {@link DegradedModeTest}. */
    @Test
    void fullQueueRefusesOutcomesAtOnceAndCountsThem() throws Exception {
        long epoch = store.claim("main").epoch();
        done(store.outbox().acquire("slack"));
        StoredAlert life = life("main", "n1", 1, 1, AlertState.FIRING);
        Notification sent = notification(life, "slack", ChangeKind.FIRED, true, T0);
        done(store.commit(
                SampleTransactions.of("main", epoch, List.of(change(life, ChangeKind.FIRED)), List.of(sent))));
        List<CompletionStage<Void>> taken = new ArrayList<>();
        try (Connection other = lockedByAnother()) {
            for (int i = 0; i < WriteQueue.CAPACITY; i++) {
                taken.add(record(sent));
            }
            double before = refused();
            assertThatThrownBy(() -> done(record(sent)))
                    .isInstanceOf(StoreException.class)
                    .hasMessage("store queue is full");
            assertThat(refused()).isGreaterThan(before);
            other.rollback();
        }
        taken.forEach(SampleTransactions::done);
        done(record(sent));
    }

    private CompletionStage<Void> record(Notification sent) {
        Notification.Attempt attempt = new Notification.Attempt(T0, 1, "sent", "ok");
        return store.outbox().record(sent, attempt, NotificationState.SENT, null, null);
    }

    private double refused() {
        return registry.get("tocsin_store_transactions")
                .tag("outcome", "refused")
                .counter()
                .count();
    }

    @Test
    void closeDuringAnOutageFailsWhatWaits() throws Exception {
        long epoch = store.claim("main").epoch();
        try (Connection other = lockedByAnother()) {
            CompletionStage<Void> commit = store.commit(SampleTransactions.of("main", epoch));
            await().until(() -> !store.reachable());
            store.close();
            assertThatThrownBy(() -> done(commit))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("closed");
            other.rollback();
        }
    }

    @Test
    void invalidTransactionFailsAloneAndTheOthersAreCommittedInOrder() throws Exception {
        long epoch = store.claim("main").epoch();
        long broken = store.claim("bad").epoch();
        List<Integer> completed = Collections.synchronizedList(new ArrayList<>());
        List<CompletionStage<Void>> bad = new ArrayList<>();
        List<Integer> good = new ArrayList<>();
        try (Connection other = lockedByAnother()) {
            for (int i = 0; i < 300; i++) {
                int number = i;
                if (i % 100 == 50) {
                    StoredAlert one = life("bad", "n" + i, 1, 1, AlertState.FIRING, UNSTORABLE, "m");
                    bad.add(store.commit(SampleTransactions.of("bad", broken, change(one))));
                } else {
                    StoredAlert one = life("main", "n" + i, 1, 1, AlertState.FIRING);
                    CompletionStage<Void> commit = store.commit(SampleTransactions.of("main", epoch, change(one)));
                    good.add(i);
                    commit.thenRun(() -> completed.add(number));
                }
            }
            other.rollback();
        }
        done(store.commit(SampleTransactions.of("main", epoch)));
        assertThat(bad).hasSize(3);
        assertThatThrownBy(() -> done(bad.get(0)))
                .isInstanceOf(StoreException.class)
                .isNotInstanceOf(FencedException.class)
                .hasMessageContaining("long overflow");
        assertThat(completed).isEqualTo(good);
        assertThat(store.claim("main").open()).hasSize(297);
        assertThat(store.reachable()).isTrue();
    }

    @Test
    void transactionsAfterALostOneOfTheSameOwnerFail() throws Exception {
        long epoch = store.claim("main").epoch();
        long other = store.claim("other").epoch();
        List<CompletionStage<Void>> commits = new ArrayList<>();
        List<CompletionStage<Void>> others = new ArrayList<>();
        try (Connection lock = lockedByAnother()) {
            for (int i = 0; i < 20; i++) {
                StoredAlert one = life("main", "n" + i, 1, 1, AlertState.FIRING, i == 7 ? UNSTORABLE : T0, "m");
                commits.add(store.commit(SampleTransactions.of("main", epoch, change(one))));
                others.add(store.commit(SampleTransactions.of(
                        "other", other, change(life("other", "n" + i, 1, 1, AlertState.FIRING)))));
            }
            lock.rollback();
        }
        others.forEach(SampleTransactions::done);
        commits.subList(0, 7).forEach(SampleTransactions::done);
        assertThatThrownBy(() -> done(commits.get(7))).hasMessageContaining("long overflow");
        commits.add(store.commit(SampleTransactions.of("main", epoch)));
        assertThat(commits.subList(8, 21))
                .allSatisfy(commit -> assertThatThrownBy(() -> done(commit))
                        .isInstanceOf(StoreException.class)
                        .isNotInstanceOf(FencedException.class)
                        .hasMessage(EARLIER));
        ClusterSnapshot again = store.claim("main");
        assertThat(again.open()).hasSize(7);
        done(store.commit(SampleTransactions.of("main", again.epoch())));
    }

    @Test
    void rowThatTheSchemaRefusesFailsItsTransactionOnly() {
        long epoch = store.claim("main").epoch();
        long other = store.claim("other").epoch();
        StoredAlert firing = life("main", "n1", 1, 1, AlertState.FIRING);
        var broken = ModelFixtures.seenSource(null, "ping", T0, false, 1, 0);
        CompletionStage<Void> bad =
                store.commit(SampleTransactions.sources("other", other, List.of(broken), List.of()));
        done(store.commit(SampleTransactions.of("main", epoch, change(firing))));
        assertThatThrownBy(() -> done(bad))
                .isInstanceOf(StoreException.class)
                .hasMessageMatching("(?s).*(NOT NULL|not-null).*");
        assertThat(store.history().life(firing.alert().id())).contains(firing);
    }

    @Test
    void twoOwnersWriteAtTheSameTime() throws Exception {
        CountDownLatch start = new CountDownLatch(1);
        List<Thread> owners = new ArrayList<>();
        for (String cluster : List.of("one", "two")) {
            long epoch = store.claim(cluster).epoch();
            Thread owner = new Thread(() -> {
                try {
                    start.await();
                } catch (InterruptedException stopped) {
                    throw new AssertionError(stopped);
                }
                CompletionStage<Void> last = null;
                for (int i = 1; i <= 2000; i++) {
                    last = store.commit(SampleTransactions.of(
                            cluster, epoch, change(life(cluster, "n" + i % 50, 1, i, AlertState.FIRING))));
                }
                done(last);
            });
            owners.add(owner);
            owner.start();
        }
        start.countDown();
        for (Thread owner : owners) {
            owner.join();
        }
        for (String cluster : List.of("one", "two")) {
            assertThat(store.claim(cluster).open())
                    .hasSize(50)
                    .allMatch(life -> life.alert().revision() > 1950);
        }
        double groups = registry.get("tocsin_store_commit").timer().count();
        assertThat(groups).isLessThan(4000);
    }

    @Test
    void unreadableNotificationDoesNotBlockOthers() throws SQLException {
        long epoch = store.claim("main").epoch();
        StoredAlert first = life("main", "n1", 1, 1, AlertState.FIRING);
        tell(epoch, first);
        try (Connection other = backing.connect(dir);
                Statement statement = other.createStatement()) {
            statement.execute("UPDATE notification SET document = '{'");
        }
        done(store.outbox().acquire("slack"));
        StoredAlert second = life("main", "n2", 1, 1, AlertState.FIRING);
        tell(epoch, second);
        assertThat(done(store.outbox().due("slack", T0, 10, Set.of())))
                .extracting(Notification::alertId)
                .containsExactly(second.alert().id());
        await().until(() -> store.outbox().backlog("slack") == 1);
    }

    private void tell(long epoch, StoredAlert life) {
        done(store.commit(SampleTransactions.of(
                "main",
                epoch,
                List.of(change(life)),
                List.of(notification(life, "slack", ChangeKind.FIRED, true, T0)))));
    }

    /** Prints what it measures, of ten times as many with {@code -Dtocsin.figures=true}; the machine decides the figures. */
    @Test
    void thousandsOfNotificationsThroughTheOutbox() {
        long epoch = store.claim("main").epoch();
        int many = Boolean.getBoolean("tocsin.figures") ? 40_000 : 4_000;
        long start = System.nanoTime();
        CompletionStage<Void> last = null;
        for (int i = 0; i < many; ) {
            List<Transaction.Change> changes = new ArrayList<>();
            List<Notification> told = new ArrayList<>();
            for (int j = 0; j < 50; j++, i++) {
                StoredAlert life = life("main", "n" + i, 1, 1, AlertState.FIRING);
                changes.add(change(life, ChangeKind.FIRED));
                told.add(notification(life, "slack", ChangeKind.FIRED, true, T0));
            }
            last = store.commit(SampleTransactions.of("main", epoch, changes, told));
        }
        done(last);
        print("alert, transition and notification written", many, start);
        assertThat(store.outbox().backlog("slack")).isEqualTo(many);

        long takeUp = System.nanoTime();
        done(store.outbox().acquire("slack"));
        print("taken up by a sender", many, takeUp);

        long reads = System.nanoTime();
        for (int i = 0; i < 200; i++) {
            assertThat(done(store.outbox().due("slack", T0, 20, Set.of()))).hasSize(20);
        }
        print("due with a backlog of " + many, 200, reads);

        long marks = System.nanoTime();
        for (int i = 0; i < 20; i++) {
            CompletionStage<Void> mark = null;
            for (Notification n : done(store.outbox().due("slack", T0, many / 40, Set.of()))) {
                mark = store.outbox()
                        .record(n, new Notification.Attempt(T0, 5, "sent", "ok"), NotificationState.SENT, null, null);
            }
            done(mark);
        }
        print("due and sent", many / 2, marks);
        assertThat(store.outbox().backlog("slack")).isEqualTo(many / 2);

        long single = System.nanoTime();
        for (int i = 1; i <= 500; i++) {
            done(store.commit(
                    SampleTransactions.of("main", epoch, change(life("main", "n1", 1, i, AlertState.FIRING)))));
        }
        print("durable commits, one after the other", 500, single);

        long claim = System.nanoTime();
        assertThat(store.claim("main").open()).hasSize(many);
        print("open alerts taken over", many, claim);
    }

    private static void print(String what, int count, long start) {
        double seconds = (System.nanoTime() - start) / 1e9;
        System.out.printf("%s: %.0f a second (%.1f µs each)%n", what, count / seconds, seconds * 1e6 / count);
    }
}
