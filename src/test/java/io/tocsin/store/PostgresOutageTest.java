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
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Degraded mode when the server is killed and restarted, and when the network is cut. */
@Slow
class PostgresOutageTest {
    @TempDir
    static Path home;

    private static PostgresServer server;

    @TempDir
    Path dir;

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<Integer> out = Collections.synchronizedList(new ArrayList<>());
    private final List<CompletionStage<Void>> commits = Collections.synchronizedList(new ArrayList<>());
    private PostgresSettings database;

    @BeforeAll
    static void start() {
        server = PostgresServer.in(home);
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @BeforeEach
    void create() {
        if (!server.runs()) {
            // the test before has failed during its outage
            server.start();
        }
        database = server.create("");
    }

    private SqlStore open(PostgresSettings where) {
        return SqlStore.open(
                StoreSettings.of(where, dir.resolve("data"), Duration.ofSeconds(1)), registry, Clock.systemUTC());
    }

    private void fire(SqlStore store, long epoch, int number) {
        StoredAlert firing = life("main", "n" + number, 1, 1, AlertState.FIRING);
        commits.add(store.commit(
                SampleTransactions.of(
                        "main",
                        epoch,
                        List.of(change(firing, ChangeKind.FIRED)),
                        List.of(notification(firing, "slack", ChangeKind.FIRED, true, T0))),
                () -> out.add(number)));
    }

    /** Waits until all is stored. Commits that took seconds on a busy machine have begun an outage, too. */
    private void awaitNoOutage(SqlStore store) {
        commits.forEach(SampleTransactions::done);
        await().until(() -> {
            // refused during an outage, and not done before degraded mode has ended
            done(store.release("none", 0));
            return store.reachable() && !degraded();
        });
        out.clear();
    }

    private boolean degraded() {
        return registry.get("tocsin_store_degraded").gauge().value() == 1;
    }

    /** Sends what is due and records that, as a notifier does. */
    private static int send(SqlStore store, Set<String> sent) {
        List<Notification> due = done(store.outbox().due("slack", T0, 1000, Set.of()));
        List<CompletionStage<Void>> recorded = new ArrayList<>();
        for (Notification n : due) {
            assertThat(sent.add(n.alertId())).as("told once: " + n.alertId()).isTrue();
            recorded.add(store.outbox()
                    .record(n, new Notification.Attempt(T0, 5, "sent", "ok"), NotificationState.SENT, null, null));
        }
        // what is not recorded would be due again
        recorded.forEach(SampleTransactions::done);
        return due.size();
    }

    private SqlStore member(String place, SimpleMeterRegistry meters) {
        return SqlStore.shared(
                StoreSettings.of(database, dir.resolve(place), Duration.ofSeconds(1)),
                meters,
                Clock.systemUTC(),
                SharedStoreMode.withOthers(LeaseHolder.of(place)));
    }

    @Test
    void ownerSendsUnstoredNotificationsItselfAndTheHolderDoesNotRepeatThem() throws Exception {
        try (SqlStore sender = member("sender", new SimpleMeterRegistry());
                SqlStore owner = member("owner", registry)) {
            long epoch = owner.claim("main").epoch();
            done(sender.outbox().acquire("slack"));
            fire(owner, epoch, 1);
            awaitNoOutage(owner);
            assertThat(send(sender, new java.util.HashSet<>())).isEqualTo(1);
            assertThat(owner.outbox().hasUnstored("slack")).isFalse();

            server.kill();
            fire(owner, epoch, 2);
            fire(owner, epoch, 3);
            await().until(() -> owner.outbox().hasUnstored("slack") && out.size() == 2);
            assertThat(sender.outbox().hasUnstored("slack")).isFalse();
            assertThat(done(owner.outbox().holdsLease("slack"))).isTrue();
            Set<String> sent = new java.util.HashSet<>();
            assertThat(send(owner, sent)).isEqualTo(2);
            assertThat(owner.outbox().hasUnstored("slack")).as("all is told").isFalse();
            fire(owner, epoch, 4);
            await().until(() -> owner.outbox().hasUnstored("slack"));

            server.start();
            commits.forEach(SampleTransactions::done);
            assertThat(owner.outbox().hasUnstored("slack"))
                    .as("the rest is the sender's again")
                    .isFalse();
            await().until(sender::reachable);
            await().until(() -> send(sender, sent) == 1);
            assertThat(sent).hasSize(3);
            await().until(() -> sender.outbox().backlog("slack") == 0);
            for (String alert : sent) {
                assertThat(sender.history().notifications(alert))
                        .singleElement()
                        .matches(n -> n.state() == NotificationState.SENT)
                        .matches(n -> n.attempts().size() == 1);
            }
        }
    }

    @Test
    void fallOfTheSeverityDuringAnOutageDoesNotReplaceAnAcknowledgement() throws Exception {
        try (SqlStore sender = member("sender", new SimpleMeterRegistry());
                SqlStore owner = member("owner", registry)) {
            long epoch = owner.claim("main").epoch();
            done(sender.outbox().acquire("slack"));
            fire(owner, epoch, 1);
            done(commits.get(0));
            assertThat(send(sender, new java.util.HashSet<>())).isEqualTo(1);
            StoredAlert acknowledged = life("main", "n1", 1, 2, AlertState.ACKNOWLEDGED);
            follow(owner, epoch, acknowledged, ChangeKind.ACKNOWLEDGED);
            awaitNoOutage(owner);

            server.kill();
            follow(owner, epoch, life("main", "n1", 1, 3, AlertState.ACKNOWLEDGED), ChangeKind.FELL);
            await().until(() -> owner.outbox().hasUnstored("slack"));
            assertThat(send(owner, new java.util.HashSet<>())).isEqualTo(1);

            server.start();
            commits.forEach(SampleTransactions::done);
            await().until(sender::reachable);
            await().until(() -> sender
                    .history()
                    .notifications(acknowledged.alert().id())
                    .stream()
                    .anyMatch(n -> n.change() == ChangeKind.FELL && n.state() == NotificationState.SENT));
            // the sender's outage may end a little later
            await().untilAsserted(() -> assertThat(done(sender.outbox().due("slack", T0, 10, Set.of())))
                    .singleElement()
                    .returns(ChangeKind.ACKNOWLEDGED, Notification::change));
        }
    }

    private void follow(SqlStore store, long epoch, StoredAlert life, ChangeKind kind) {
        Notification notification = notification(life, "slack", kind, false, T0);
        commits.add(store.commit(
                SampleTransactions.of("main", epoch, List.of(change(life, kind)), List.of(notification)), () -> {}));
    }

    @Test
    void serverThatIsKilledUnderLoadAndStartedAgainLosesNothing() throws Exception {
        try (SqlStore store = open(database)) {
            long epoch = store.claim("main").epoch();
            done(store.outbox().acquire("slack"));
            Set<String> sent = new java.util.HashSet<>();
            CountDownLatch under = new CountDownLatch(500);
            Semaphore pace = new Semaphore(1000);
            Thread lane = new Thread(() -> IntStream.range(0, 4000).forEach(i -> {
                pace.acquireUninterruptibly();
                fire(store, epoch, i);
                under.countDown();
            }));
            lane.start();
            under.await();
            server.kill();
            // an idle store would not notice it
            pace.release(500);
            await().until(this::degraded);
            pace.release(500);
            await().until(() -> commits.size() == 2000 && !out.isEmpty());
            assertThat(store.reachable()).isFalse();
            assertThatThrownBy(() -> store.claim("new")).hasMessageContaining("the store is unavailable");
            await().until(() -> out.contains(1999));
            int unrecorded = send(store, sent);
            assertThat(unrecorded).isPositive();
            assertThat(store.history()
                            .life(life("main", "n1999", 1, 1, AlertState.FIRING)
                                    .alert()
                                    .id()))
                    .as("what is not stored can be asked for")
                    .get()
                    .matches(life -> life.alert().degraded());

            server.start();
            pace.release(2000);
            lane.join();
            commits.forEach(SampleTransactions::done);
            await().until(() -> store.reachable() && !degraded());
            await().until(() -> {
                send(store, sent);
                return sent.size() == 4000;
            });
            await().until(() -> store.outbox().backlog("slack") == 0);
            assertThat(store.claim("main").open())
                    .hasSize(4000)
                    .noneMatch(life -> life.alert().degraded());
            assertThat(out).isSorted();
            assertThat(registry.get("tocsin_store_transactions")
                            .tag("outcome", "failed")
                            .counter()
                            .count())
                    .isZero();
        }
    }

    @Test
    void notificationsThatWaitAreSentWhileTheServerIsDown() throws Exception {
        try (SqlStore store = open(database)) {
            long epoch = store.claim("main").epoch();
            done(store.outbox().acquire("slack"));
            Set<String> sent = new java.util.HashSet<>();
            fire(store, epoch, 1);
            commits.forEach(SampleTransactions::done);
            assertThat(send(store, sent)).isEqualTo(1);
            fire(store, epoch, 2);
            awaitNoOutage(store);

            server.kill();
            fire(store, epoch, 3);
            await().until(() -> out.equals(List.of(3)));
            assertThat(send(store, sent))
                    .as("the one that waited, and the new one")
                    .isEqualTo(2);

            server.start();
            commits.forEach(SampleTransactions::done);
            await().until(() -> store.reachable() && !degraded());
            // the pool may need seconds to connect again
            await().until(() -> send(store, sent) == 0);
            assertThat(store.outbox().backlog("slack")).isZero();
        }
    }

    @Test
    void brokenNetworkIsNoticedWithinSecondsAndUsedAgain() throws Exception {
        try (CuttableProxy cable = new CuttableProxy(database.port());
                SqlStore store = open(cable.to(database))) {
            long epoch = store.claim("main").epoch();
            fire(store, epoch, 1);
            awaitNoOutage(store);
            // the operating system would close such a connection after a quarter of an hour
            cable.cut();
            fire(store, epoch, 2);
            await().until(() -> out.equals(List.of(2)));
            assertThat(store.reachable()).isFalse();
            cable.mend();
            commits.forEach(SampleTransactions::done);
            await().until(() -> store.reachable() && !degraded());
            // the pool may need seconds to connect again
            await().untilAsserted(() -> assertThat(store.claim("main").open()).hasSize(2));
        }
    }
}
