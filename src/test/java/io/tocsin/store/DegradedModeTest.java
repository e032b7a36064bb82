package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.at;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Degraded mode while another session locks the database for longer than the grace period of 5 s. */
@Execution(ExecutionMode.CONCURRENT)
@Slow
class DegradedModeTest {
    private static final History.Query ALL = new History.Query(Set.of(), null, null, null, null, null, 100);

    /** {@link OnPostgresTest} sets the other kind. */
    TestDatabase backing = TestDatabase.SQLITE;

    @TempDir
    Path dir;

    private final AtomicReference<Instant> now = new AtomicReference<>(T0);
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<String> published = Collections.synchronizedList(new ArrayList<>());
    private SqlStore store;
    private Connection lock;
    private long epoch;

    @BeforeEach
    void open() {
        store = SqlStore.open(backing.settings(dir), registry, clock());
        epoch = store.claim("main").epoch();
        done(store.outbox().acquire("slack"));
        done(store.outbox().acquire("pagerduty"));
    }

    @AfterEach
    void close() throws SQLException {
        if (lock != null) {
            lock.close();
        }
        store.close();
    }

    private Clock clock() {
        return new Clock() {
            @Override
            public ZoneId getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }

            @Override
            public Instant instant() {
                return now.get();
            }
        };
    }

    private void lock() throws SQLException {
        lock = backing.lockedByAnother(dir);
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = lock.createStatement()) {
            statement.execute(sql);
        }
    }

    private void unlock() throws SQLException {
        lock.commit();
        lock.close();
    }

    private CompletionStage<Void> commit(StoredAlert life, ChangeKind kind, boolean first, String... receivers) {
        List<Notification> notifications = List.of(receivers).stream()
                .map(receiver -> notification(life, receiver, kind, first, T0))
                .toList();
        String name = life.alert().subject() + " " + kind.wire();
        return store.commit(
                SampleTransactions.of("main", epoch, List.of(change(life, kind)), notifications),
                () -> published.add(name));
    }

    private static StoredAlert n1(long revision, AlertState state) {
        return life("main", "n1", 1, revision, state);
    }

    private void outageOf(long seconds) {
        await().until(() -> !store.reachable());
        now.set(at(seconds));
    }

    private void endOutage() throws SQLException {
        unlock();
        await().until(() -> store.reachable()
                && gauge() == 0
                && !store.history().life("nobody").isPresent());
    }

    private double gauge() {
        return registry.get("tocsin_store_degraded").gauge().value();
    }

    private List<Notification> due(String receiver) {
        return done(store.outbox().due(receiver, now.get(), 100, Set.of()));
    }

    private void send(Notification notification) {
        done(store.outbox()
                .record(
                        notification,
                        new Notification.Attempt(now.get(), 7, "sent", "ok"),
                        NotificationState.SENT,
                        null,
                        null));
    }

    @Test
    void transactionsOfAnOutageArePublishedAfterTheGracePeriodAndWrittenLater() throws Exception {
        lock();
        StoredAlert firing = n1(2, AlertState.FIRING);
        String id = firing.alert().id();
        CompletionStage<Void> fired = commit(firing, ChangeKind.FIRED, true, "slack", "pagerduty");
        outageOf(4);
        await().during(Duration.ofMillis(400)).until(() -> published.isEmpty() && gauge() == 0);
        now.set(at(5));
        await().until(() -> published.equals(List.of("n1 fired")) && gauge() == 1);

        assertThat(store.history().life(id)).get().matches(life -> life.alert().degraded());
        assertThat(store.history().alerts(ALL).alerts()).singleElement().matches(Alert::degraded);
        assertThat(store.outbox().nextDue("slack")).contains(T0);
        assertThat(store.outbox().backlog("slack")).isEqualTo(1);
        assertThat(due("slack"))
                .singleElement()
                .matches(n -> n.first() && n.alert().degraded());
        send(due("slack").get(0));
        assertThat(due("slack")).isEmpty();
        CompletionStage<Void> resolved =
                commit(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, false, "slack", "pagerduty");
        await().until(() -> published.equals(List.of("n1 fired", "n1 resolved")));
        assertThat(due("slack")).singleElement().matches(n -> n.revision() == 3 && !n.first());
        send(due("slack").get(0));
        assertThat(fired.toCompletableFuture()).isNotDone();

        unlock();
        done(fired);
        done(resolved);
        await().until(() -> gauge() == 0
                && store.history()
                        .life(id)
                        .filter(life -> life.alert().degraded())
                        .isEmpty());
        assertThat(store.history().transitions(id))
                .extracting(Transition::kind)
                .containsExactly(ChangeKind.FIRED, ChangeKind.RESOLVED);
        assertThat(due("slack")).isEmpty();
        assertThat(due("pagerduty")).singleElement().matches(n -> n.revision() == 3 && n.first());
        assertThat(store.history().notifications(id).stream()
                        .filter(n -> n.receiver().equals("slack")))
                .allMatch(
                        n -> n.state() == NotificationState.SENT && n.attempts().size() == 1)
                .hasSize(2);
        assertThat(registry.get("tocsin_store_degraded_sent").counter().count()).isEqualTo(2);
        assertThat(published).hasSize(2);
    }

    @Test
    void pageThatFailsDuringTheOutageIsFoundUntilAReceiverTakesIt() throws Exception {
        lock();
        StoredAlert firing = SampleTransactions.withSeverity(n1(2, AlertState.FIRING), Severity.CRITICAL);
        commit(firing, ChangeKind.FIRED, true, "log", "pagerduty", "slack");
        outageOf(6);
        await().until(() -> published.size() == 1);
        send(due("log").get(0));
        var refused = new Notification.Attempt(at(6), 7, "retry", "500");
        done(store.outbox().record(due("pagerduty").get(0), refused, NotificationState.PENDING, null, at(9)));

        assertThat(store.outbox().failedPage(at(5), Set.of("log"))).isCompletedExceptionally();
        assertThat(done(store.outbox().failedPage(at(6), Set.of("log"))))
                .contains(new Outbox.FailedPage(firing.alert().id(), List.of("pagerduty")));
        send(due("slack").get(0));
        assertThat(store.outbox().failedPage(at(6), Set.of("log"))).isCompletedExceptionally();
        endOutage();
    }

    @Test
    void resolutionOfAnAlertSentBeforeTheOutageIsSent() throws Exception {
        done(commit(n1(2, AlertState.FIRING), ChangeKind.FIRED, true, "slack"));
        send(due("slack").get(0));
        lock();
        commit(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, false, "slack");
        outageOf(6);
        await().until(() -> published.size() == 1);
        assertThat(due("slack")).singleElement().matches(n -> n.revision() == 3 && !n.first());
        commit(n1(4, AlertState.RESOLVED), ChangeKind.RESOLVED, false, "slack");
        assertThat(due("slack")).singleElement().matches(n -> n.revision() == 4 && !n.first());
        assertThat(store.history()
                        .notifications(n1(4, AlertState.RESOLVED).alert().id()))
                .extracting(Notification::state)
                .containsExactly(NotificationState.SENT, NotificationState.SKIPPED, NotificationState.PENDING);
        endOutage();
        assertThat(due("slack"))
                .singleElement()
                .matches(n -> n.revision() == 4 && !n.alert().degraded());
    }

    @Test
    void notificationsFromBeforeTheOutageAreSentInOrder() throws Exception {
        done(commit(n1(2, AlertState.FIRING), ChangeKind.FIRED, true, "slack"));
        Notification first = due("slack").get(0);
        var refused = new Notification.Attempt(T0, 7, "retry", "500");
        done(store.outbox().record(first, refused, NotificationState.PENDING, null, at(3)));
        lock();
        commit(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, false, "slack");
        outageOf(6);
        await().until(() -> published.size() == 1);
        assertThat(due("slack"))
                .singleElement()
                .matches(n -> n.revision() == 2 && n.first() && n.alert().degraded());
        send(due("slack").get(0));
        assertThat(due("slack")).singleElement().matches(n -> n.revision() == 3 && !n.first());
        endOutage();
        await().untilAsserted(() -> assertThat(
                        store.history().notifications(first.alertId()).get(0).attempts())
                .extracting(Notification.Attempt::outcome)
                .containsExactly("retry", "sent"));
        assertThat(due("slack")).singleElement().matches(n -> n.revision() == 3 && !n.first());
    }

    @Test
    void outcomeRecordedDuringTheOutageCountsAndNothingIsSentAgain() throws Exception {
        done(commit(n1(2, AlertState.FIRING), ChangeKind.FIRED, true, "slack"));
        Notification sending = due("slack").get(0);
        lock();
        CompletionStage<Void> recorded = store.outbox()
                .record(sending, new Notification.Attempt(T0, 7, "sent", "ok"), NotificationState.SENT, null, null);
        outageOf(6);
        done(recorded);
        assertThat(due("slack")).isEmpty();
        endOutage();
        assertThat(due("slack")).isEmpty();
        assertThat(store.history().notifications(sending.alertId()))
                .singleElement()
                .matches(
                        n -> n.state() == NotificationState.SENT && n.attempts().size() == 1);
    }

    @Test
    void claimFailsAtOnceDuringAnOutage() throws Exception {
        lock();
        CompletionStage<Void> commit = store.commit(SampleTransactions.of("main", epoch));
        CompletableFuture<ClusterSnapshot> waits = OwnThread.supply(() -> store.claim("new"));
        outageOf(0);
        assertThatThrownBy(waits::join).hasMessageContaining("taking cluster new over failed");
        assertThatThrownBy(() -> store.claim("new"))
                .isInstanceOf(StoreException.class)
                .hasMessage("taking cluster new over failed: the store is unavailable");
        endOutage();
        done(commit);
        assertThat(store.claim("new").epoch()).isEqualTo(1);
    }

    @Test
    void ownerThatLostItsClusterDuringTheOutageIsFenced() throws Exception {
        lock();
        CompletionStage<Void> fired = commit(n1(2, AlertState.FIRING), ChangeKind.FIRED, true, "slack");
        outageOf(6);
        await().until(() -> published.size() == 1);
        send(due("slack").get(0));
        execute("UPDATE owner SET epoch = epoch + 1");
        unlock();
        assertThatThrownBy(() -> done(fired)).isInstanceOf(FencedException.class);
        await().until(() -> store.history().alerts(ALL).alerts().isEmpty());
        assertThat(due("slack")).isEmpty();
    }

    @Test
    void storedStateIsSentAfterThatOfAFencedOwner() throws Exception {
        done(commit(n1(2, AlertState.FIRING), ChangeKind.FIRED, true, "slack"));
        send(due("slack").get(0));
        lock();
        CompletionStage<Void> resolved = commit(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, false, "slack");
        outageOf(6);
        await().until(() -> published.size() == 1);
        send(due("slack").get(0));
        execute("UPDATE owner SET epoch = epoch + 1");
        unlock();
        assertThatThrownBy(() -> done(resolved)).isInstanceOf(FencedException.class);
        await().until(() -> gauge() == 0 && store.outbox().backlog("slack") == 1);
        assertThat(due("slack"))
                .singleElement()
                .matches(n -> n.revision() == 2 && n.alert().state() == AlertState.FIRING);
    }

    @Test
    void alertThatLapsedDuringTheOutageIsDeleted() throws Exception {
        StoredAlert pending = n1(1, AlertState.PENDING);
        done(store.commit(SampleTransactions.of("main", epoch, change(pending, ChangeKind.PENDING))));
        lock();
        store.commit(
                SampleTransactions.of("main", epoch, SampleTransactions.discard(n1(2, AlertState.PENDING))),
                () -> published.add("lapsed"));
        outageOf(6);
        await().until(() -> published.size() == 1);
        assertThat(store.history().alerts(ALL).alerts()).isEmpty();
        assertThat(store.history().life(pending.alert().id())).isEmpty();
    }

    @Test
    void pagesContainStoredAndUnstoredAlerts() throws Exception {
        for (int i = 0; i < 4; i++) {
            done(store.commit(SampleTransactions.of("main", epoch, change(began("s" + i, 10 * i, AlertState.FIRING)))));
        }
        lock();
        store.commit(
                SampleTransactions.of(
                        "main",
                        epoch,
                        change(began("s1", 10, AlertState.RESOLVED)),
                        change(began("u0", 5, AlertState.FIRING)),
                        change(began("u1", 25, AlertState.FIRING))),
                () -> published.add("three"));
        outageOf(6);
        await().until(() -> published.size() == 1);
        for (int limit = 1; limit < 8; limit++) {
            List<String> subjects = new ArrayList<>();
            String cursor = null;
            do {
                History.Page page =
                        store.history().alerts(new History.Query(Set.of(), null, null, null, null, cursor, limit));
                page.alerts().forEach(alert -> subjects.add(alert.subject() + (alert.degraded() ? "*" : "")));
                cursor = page.next();
            } while (cursor != null);
            assertThat(subjects).as("pages of " + limit).containsExactly("s3", "u1*", "s2", "s1*", "u0*", "s0");
        }
        var firing = new History.Query(Set.of(AlertState.FIRING), null, null, null, null, null, 10);
        assertThat(store.history().alerts(firing).alerts())
                .extracting(Alert::subject)
                .containsExactly("s3", "u1", "s2", "u0", "s0");
    }

    @Test
    void allPagesOfUnstoredAlertsAreReturned() throws Exception {
        lock();
        List<Transaction.Change> changes = IntStream.range(0, 7)
                .mapToObj(i -> change(began("u" + i, i, AlertState.FIRING)))
                .toList();
        store.commit(SampleTransactions.of("main", epoch, changes, List.of()), () -> published.add("seven"));
        outageOf(6);
        await().until(() -> published.size() == 1);
        assertThat(subjects(3)).containsExactly("u6", "u5", "u4", "u3", "u2", "u1", "u0");
    }

    @Test
    void allPagesAreReturnedIfStoredAlertsOfAPageHaveChanged() throws Exception {
        List<Transaction.Change> stored = IntStream.range(0, 4)
                .mapToObj(i -> change(began("s" + i, i, AlertState.FIRING)))
                .toList();
        done(store.commit(SampleTransactions.of("main", epoch, stored, List.of())));
        lock();
        List<Transaction.Change> changes = Stream.concat(
                        IntStream.range(0, 4).mapToObj(i -> change(began("s" + i, i, AlertState.RESOLVED))),
                        IntStream.range(0, 3).mapToObj(i -> change(began("u" + i, 10 + i, AlertState.FIRING))))
                .toList();
        store.commit(SampleTransactions.of("main", epoch, changes, List.of()), () -> published.add("seven"));
        outageOf(6);
        await().until(() -> published.size() == 1);
        for (int limit = 1; limit < 8; limit++) {
            assertThat(subjects(limit))
                    .as("pages of " + limit)
                    .containsExactly("u2", "u1", "u0", "s3", "s2", "s1", "s0");
        }
    }

    @Test
    void alertOfAnOutageIsFoundWhileTheOutageEnds() throws Exception {
        // so many that it ends while they are read
        List<Transaction.Change> stored = IntStream.range(0, 900)
                .mapToObj(i -> change(began("s" + i, i, AlertState.FIRING)))
                .toList();
        done(store.commit(SampleTransactions.of("main", epoch, stored, List.of())));
        lock();
        StoredAlert firing = n1(2, AlertState.FIRING);
        commit(firing, ChangeKind.FIRED, true, "slack");
        outageOf(6);
        await().until(() -> published.size() == 1);
        AtomicBoolean over = new AtomicBoolean();
        CompletableFuture<Boolean> found = OwnThread.supply(() -> {
            boolean always = true;
            while (always && !over.get()) {
                always = subjects(1000).contains("n1");
            }
            return always;
        });
        unlock();
        String id = firing.alert().id();
        await().until(() -> !store.history().life(id).orElseThrow().alert().degraded());
        over.set(true);
        assertThat(found.get(60, TimeUnit.SECONDS)).isTrue();
    }

    /** The subjects of all alerts, read in pages. */
    private List<String> subjects(int limit) {
        List<String> subjects = new ArrayList<>();
        String cursor = null;
        do {
            History.Page page =
                    store.history().alerts(new History.Query(Set.of(), null, null, null, null, cursor, limit));
            page.alerts().forEach(alert -> subjects.add(alert.subject()));
            cursor = page.next();
        } while (cursor != null);
        return subjects;
    }

    private static StoredAlert began(String subject, long seconds, AlertState state) {
        return life("main", subject, 1, state == AlertState.FIRING ? 2 : 3, state, at(seconds), "m");
    }

    @Test
    void escalationGoesOutHoweverManyTransactionsWait() throws Exception {
        lock();
        for (int i = 0; i < WriteQueue.CAPACITY; i++) {
            assertThat(store.full()).as("after " + i).isEqualTo(i >= 8000);
            store.commit(
                    SampleTransactions.of("main", epoch, change(n1(i, AlertState.FIRING))), () -> published.add("one"));
        }
        outageOf(6);
        await().until(() -> published.size() == WriteQueue.CAPACITY);

        StoredAlert last = n1(WriteQueue.CAPACITY + 1, AlertState.FIRING);
        commit(n1(WriteQueue.CAPACITY, AlertState.FIRING), ChangeKind.ESCALATED, false, "pagerduty");
        CompletionStage<Void> escalated = commit(last, ChangeKind.ESCALATED, false, "slack");

        await().until(() -> published.size() == WriteQueue.CAPACITY + 2);
        assertThat(due("slack"))
                .extracting(Notification::alert)
                .containsExactly(last.alert().asDegraded());
        assertThat(registry.get("tocsin_store_queue").gauge().value()).isEqualTo(WriteQueue.CAPACITY);
        endOutage();
        done(escalated);
        await().untilAsserted(() -> assertThat(store.full()).isFalse());
        assertThat(store.history().life(last.alert().id())).contains(last);
        assertThat(store.history().transitions(last.alert().id())).hasSize(2);
        assertThat(store.history().notifications(last.alert().id())).hasSize(2);
    }

    @Test
    void storeClosedDuringAnOutageLosesWhatItCouldNotWrite() throws Exception {
        lock();
        CompletionStage<Void> fired = commit(n1(2, AlertState.FIRING), ChangeKind.FIRED, true, "slack");
        outageOf(6);
        await().until(() -> published.size() == 1);
        store.close();
        assertThatThrownBy(() -> done(fired)).hasMessageContaining("closed");
        unlock();
        store = SqlStore.open(backing.settings(dir), new SimpleMeterRegistry(), clock());
        assertThat(store.history().alerts(ALL).alerts()).isEmpty();
    }
}
