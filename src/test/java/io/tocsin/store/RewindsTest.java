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
import io.tocsin.Slow;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.silence.Silence;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members notice a database that has gone back in an order that the test sets, as they write heartbeats only when told to. */
@Slow
class RewindsTest {
    private static final String EACH_TABLE = """
            DO $$ DECLARE name text; BEGIN
                SET LOCAL session_replication_role = replica;
                FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'public'
                LOOP EXECUTE replace('%s', '@', name); END LOOP;
            END $$""";

    private static final StoredAlert FIRING = life("main", "n1", 1, 1, AlertState.FIRING);
    private static final StoredAlert RESOLVED = life("main", "n1", 1, 2, AlertState.RESOLVED);

    @TempDir
    Path dir;

    private final PostgresSettings database = PostgresServer.database();
    private final AtomicLong nanos = new AtomicLong();
    private final List<SqlStore> members = new ArrayList<>();

    @AfterEach
    void close() {
        members.forEach(SqlStore::close);
    }

    private SqlStore member(String name) throws IOException {
        return member(name, database);
    }

    private SqlStore member(String name, PostgresSettings where) throws IOException {
        SqlStore store = SqlStore.shared(
                StoreSettings.of(where, Files.createDirectories(dir.resolve(name)), Duration.ofHours(1)),
                new SimpleMeterRegistry(),
                Clock.fixed(T0, ZoneOffset.UTC),
                new SharedStoreMode(LeaseHolder.of(name), Duration.ofDays(1), SharedStoreMode.SETTLE, nanos::get));
        members.add(store);
        write(store);
        done(store.leases().refresh());
        return store;
    }

    private static void write(SqlStore store) {
        await().untilAsserted(() -> done(store.release("none", 0)));
    }

    private void beginLag() {
        PostgresServer.execute(
                "CREATE SCHEMA replica; " + EACH_TABLE.formatted("CREATE TABLE replica.@ AS TABLE @"), database);
    }

    private void goBack() {
        PostgresServer.execute(EACH_TABLE.formatted("DELETE FROM @; INSERT INTO @ TABLE replica.@"), database);
        endSessions();
    }

    private void endSessions() {
        PostgresServer.execute("""
                SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
                WHERE datname = current_database() AND pid <> pg_backend_pid()""", database);
    }

    private static Transaction paging(long epoch, StoredAlert life) {
        ChangeKind kind = life.alert().open() ? ChangeKind.FIRED : ChangeKind.RESOLVED;
        return SampleTransactions.of(
                "main",
                epoch,
                List.of(change(life, kind)),
                List.of(notification(life, "pager", kind, life.alert().open(), T0)));
    }

    /** Sends what is due a minute later. */
    private List<Notification> send(SqlStore store) {
        nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        List<Notification> due = done(store.outbox().due("pager", T0, 100, Set.of()));
        Notification.Attempt attempt = new Notification.Attempt(T0, 5, "sent", "ok");
        due.forEach(n -> done(store.outbox().record(n, attempt, NotificationState.SENT, null, null)));
        return due;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sentPageIsNotRepeatedAndUnsentOneIsNotLost(boolean ownerIsLate) throws IOException {
        SqlStore owner = member("owner");
        SqlStore sender = member("sender");
        beginLag();
        long epoch = owner.claim("main").epoch();
        done(sender.outbox().acquire("pager"));
        done(owner.commit(paging(epoch, FIRING)));
        assertThat(send(sender)).hasSize(1);
        done(owner.commit(paging(epoch, life("main", "n2", 1, 1, AlertState.FIRING))));

        goBack();
        if (ownerIsLate) {
            write(sender);
            assertThat(send(sender)).isEmpty();
        }
        write(owner);
        write(sender);

        assertThat(send(sender)).extracting(n -> n.alert().subject()).containsExactly("n2");
        done(owner.commit(paging(epoch, RESOLVED)));
        assertThat(send(sender)).singleElement().matches(n -> n.change() == ChangeKind.RESOLVED && !n.first());
        assertThat(owner.history().transitions(FIRING.alert().id())).hasSize(2);
    }

    @Test
    void alertThatReusesTheIdOfALostOnePages() throws IOException {
        SqlStore gone = member("gone");
        SqlStore left = member("left");
        done(left.outbox().acquire("pager"));
        beginLag();
        long lost = gone.claim("main").epoch();
        done(gone.commit(paging(lost, FIRING)));
        done(left.leases().refresh());
        assertThat(send(left)).hasSize(1);
        gone.close();

        goBack();
        write(left);
        long epoch = await().until(
                        () -> {
                            nanos.addAndGet(SharedStoreMode.SETTLE.toNanos());
                            done(left.heartbeat());
                            return left.claim("main");
                        },
                        Objects::nonNull)
                .epoch();
        Notification again = new Notification(
                FIRING.alert(),
                "pager",
                ChangeKind.FIRED,
                "again",
                true,
                at(1),
                NotificationState.PENDING,
                null,
                T0,
                List.of());
        done(left.commit(SampleTransactions.of("main", epoch, List.of(change(FIRING)), List.of(again))));

        assertThat(epoch).isGreaterThan(lost);
        assertThat(send(left)).hasSize(1);
    }

    @Test
    void ownerCancelsTheTriggerOfAnAlertThatAFormerOwnerHasEnded() throws IOException {
        SqlStore former = member("former");
        SqlStore owner = member("owner");
        long first = former.claim("main").epoch();
        done(former.commit(paging(first, FIRING)));
        beginLag();
        done(former.commit(paging(first, RESOLVED)));
        done(former.outbox().acquire("pager"));
        send(former);
        done(former.outbox().release("pager"));
        done(former.release("main", first));
        ClusterSnapshot held = owner.claim("main");
        done(owner.outbox().acquire("pager"));

        goBack();
        write(owner);

        assertThat(done(owner.outbox().due("pager", T0, 100, Set.of()))).isEmpty();
        assertThat(owner.rewinds().takeRequestForState("main", held.epoch())).isTrue();
        done(owner.storeAgain("main", held, stored -> SampleTransactions.of("main", held.epoch(), change(RESOLVED))));
        assertThat(send(owner)).isEmpty();
        assertThatThrownBy(() -> done(former.commit(paging(first, FIRING)))).isInstanceOf(FencedException.class);
        assertThat(owner.claim("main").open()).isEmpty();
    }

    @Test
    void epochThatWasGivenOutTwiceIsFenced() throws IOException {
        SqlStore one = member("one");
        beginLag();
        long epoch = one.claim("main").epoch();
        done(one.commit(paging(epoch, FIRING)));
        goBack();
        SqlStore started = member("started");
        assertThat(started.claim("main").epoch()).isEqualTo(epoch);

        write(one);

        for (SqlStore member : members) {
            assertThatThrownBy(() -> done(member.commit(paging(epoch, RESOLVED))))
                    .isInstanceOf(FencedException.class);
        }
        assertThat(started.claim("main").open()).hasSize(1);
    }

    @Test
    void silencesAndCheckInsAreNeverReadInTheirOldState() throws IOException {
        SqlStore gone = member("gone");
        SqlStore left = member("left");
        Silence ended =
                ModelFixtures.silence("ended", List.of(LabelMatcher.parse("node=n1")), T0, at(60), "ann", "disks", T0);
        Silence added = ModelFixtures.silence("added", ended.matchers(), T0, at(60), "ann", "disks", T0);
        done(gone.silences().save(ended));
        beginLag();
        done(gone.silences().save(added));
        done(gone.silences().save(ended.endedBy(null, at(1))));
        List<Silence> silences = left.silences().all();
        done(left.documents(DocumentKind.CHECK_INS).update("backup", any -> "has run"));

        for (int times = 0; times < 2; times++) {
            goBack();
            assertThatThrownBy(left.silences()::all).isInstanceOf(StoreException.class);
            write(left);
            assertThat(left.silences().all()).isEqualTo(silences);
            assertThat(left.documents(DocumentKind.CHECK_INS).read("backup")).isEqualTo("has run");
        }
        assertThat(left.rewinds().problem()).isPresent();
        nanos.addAndGet(Duration.ofHours(1).toNanos());
        assertThat(left.rewinds().problem()).isEmpty();
    }

    @Test
    void refusedWriteIsReportedAndTheOthersAreStoredAgain() throws IOException {
        SqlStore store = member("one");
        long epoch = store.claim("main").epoch();
        beginLag();
        for (String node : List.of("n1", "n2", "n3")) {
            done(store.commit(paging(epoch, life("main", node, 1, 1, AlertState.FIRING))));
        }
        Silence silence =
                ModelFixtures.silence("s", List.of(LabelMatcher.parse("node=n9")), T0, at(60), "ann", "disks", T0);
        done(store.silences().save(silence));
        PostgresServer.execute("ALTER TABLE alert ADD CHECK (subject <> 'n2') NOT VALID", database);

        goBack();
        write(store);

        SqlStore other = member("other");
        done(other.outbox().acquire("pager"));
        assertThat(send(other)).extracting(n -> n.alert().subject()).containsExactlyInAnyOrder("n1", "n3");
        assertThat(other.silences().all()).containsExactly(silence);
        assertThat(store.rewinds().problem().orElseThrow()).contains("has refused 1 write ");
    }

    @Test
    void lossWhileDownIsReportedOnceAndNothingElseIs() throws IOException {
        SqlStore store = member("one");
        beginLag();
        endSessions();
        write(store);
        assertThat(store.rewinds().problem()).isEmpty();
        store.close();
        assertThat(problemAtStart("one", database)).isEmpty();

        goBack();

        Files.copy(
                dir.resolve("one/store-writes"),
                Files.createDirectory(dir.resolve("clone")).resolve("store-writes"));
        assertThat(problemAtStart("clone", database)).isEmpty();
        assertThat(problemAtStart("one", database)).contains("while this member was down");
        assertThat(problemAtStart("one", database)).isEmpty();
        assertThat(problemAtStart("one", PostgresServer.database())).isEmpty();
        Files.write(dir.resolve("one/store-writes"), new byte[] {-1, 0, '\n'});
        assertThat(problemAtStart("one", database)).isEmpty();
    }

    private String problemAtStart(String name, PostgresSettings where) throws IOException {
        try (SqlStore store = member(name, where)) {
            return store.rewinds().problem().orElse("");
        }
    }
}
