package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.at;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.AlertState;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.Head;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Telemetry;
import io.tocsin.silence.Silence;
import io.tocsin.store.kept.AuditLog;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
class SqlStoreTest {
    /** {@link OnPostgresTest} sets the other kind. */
    TestDatabase backing = TestDatabase.SQLITE;

    @TempDir
    Path data;

    @Test
    void databaseOfVersion7IsMigrated() throws SQLException {
        backing.open(data).close();
        try (Connection connection = backing.connect(data)) {
            Version7.restore(connection);
        }
        try (Store store = backing.open(data)) {
            assertThat(store.lastRules()).isEmpty();
            store.saveRules("h1", List.of(), Map.of("memory.drl", "package rules;"));
            assertThat(store.lastRules()).containsOnlyKeys("memory.drl");
            assertThat(store.documents(DocumentKind.CHECK_INS).all()).isEmpty();
            assertThat(store.usedLinks().find("a")).isEmpty();
        }
    }

    @Test
    void entriesAreKeptAsLongAsConfigured() {
        RetentionSettings keep = new RetentionSettings(Duration.ofDays(120), Duration.ofDays(1), Duration.ofDays(800));
        StoreSettings usual = backing.settings(data);
        StoreSettings settings =
                new StoreSettings(usual.url(), usual.data(), usual.degradedAfter(), usual.server(), keep);
        try (Store store = SqlStore.open(settings, new SimpleMeterRegistry(), Clock.fixed(T0, ZoneOffset.UTC))) {
            long epoch = store.claim("main").epoch();
            StoredAlert over = life("main", "n1", 1, 2, AlertState.RESOLVED);
            Telemetry trace = new DebugTrace(Head.of("main", "n1", at(0), Duration.ZERO), "db", "slow", Map.of());
            done(store.commit(SampleTransactions.of("main", epoch, change(over))));
            done(store.commit(SampleTransactions.diagnostics("main", epoch, List.of(trace))));
            done(store.audit()
                    .append(new AuditLog.Entry("a", at(0), "ann", true, "ack", null, "ok", null, null, null, "m1")));

            assertThat(store.purge(at(1).plus(keep.diagnostics()))).as("trace").isEqualTo(1);
            assertThat(store.purge(at(-1).plus(keep.history()))).isZero();
            assertThat(store.purge(at(200).plus(keep.history()))).as("alert").isEqualTo(1);
            assertThat(store.purge(at(-1).plus(keep.audit()))).isZero();
            assertThat(store.purge(at(1).plus(keep.audit())))
                    .as("entry of the audit log")
                    .isEqualTo(1);
        }
    }

    @Test
    void unreadableSilenceIsLeftOut() throws SQLException {
        List<LabelMatcher> matchers = List.of(LabelMatcher.equal("node", "n1"));
        Silence first = ModelFixtures.silence("first", matchers, at(0), at(60), "ann", "", at(0));
        Silence second = ModelFixtures.silence("second", matchers, at(0), at(60), "ann", "", at(0));
        try (Store store = backing.open(data)) {
            done(store.silences().save(first));
            done(store.silences().save(second));
        }
        try (Connection connection = backing.connect(data);
                Statement change = connection.createStatement()) {
            change.execute("UPDATE silence SET matchers = 'node' WHERE id = 'first'");
        }
        try (Store store = backing.open(data)) {
            assertThat(store.silences().all()).containsExactly(second);
        }
    }

    @Test
    void queriesWithAZeroCharacterFindTheStoredText() {
        try (Store store = backing.open(data)) {
            long epoch = store.claim("main").epoch();
            StoredAlert odd = life("main", "n\0", 1, 2, AlertState.FIRING);
            done(store.commit(SampleTransactions.of("main", epoch, change(odd))));
            assertThat(store.history().life("\0")).isEmpty();
            assertThat(store.history().life(odd.alert().id())).isPresent();
            assertThat(store.history()
                            .alerts(new History.Query(Set.of(), null, "main", "n\0", null, null, 9))
                            .alerts())
                    .hasSize(1);
            assertThat(store.audit()
                            .entries(new AuditLog.Query("\0", null, null, null, 9))
                            .entries())
                    .isEmpty();
        }
    }

    @Test
    void storeWithAnUnreadableEntryIsReachable() throws SQLException {
        try (Store store = backing.open(data)) {
            Telemetry trace = new DebugTrace(Head.of("main", "n1", at(0), Duration.ZERO), "db", "slow", Map.of());
            done(store.commit(
                    SampleTransactions.diagnostics("main", store.claim("main").epoch(), List.of(trace))));
            try (Connection connection = backing.connect(data);
                    Statement change = connection.createStatement()) {
                change.execute("UPDATE diagnostic SET document = '{'");
            }
            assertThatThrownBy(() -> TestStores.diagnostics(store, "main", DebugTrace.TYPE, 9))
                    .isInstanceOf(StoreException.class);
            assertThat(store.reachable()).isTrue();
        }
    }

    @Test
    void acknowledgedAlertIsRememberedAfterATakeoverUntilItsEnd() throws SQLException {
        StoredAlert open = life("main", "n1", 1, 2, AlertState.ACKNOWLEDGED);
        StoredAlert over = life("main", "n2", 1, 2, AlertState.RESOLVED);
        try (Store store = backing.open(data)) {
            done(store.outbox().acquire("slack"));
            done(store.commit(SampleTransactions.of(
                    "main",
                    store.claim("main").epoch(),
                    List.of(change(open), change(over)),
                    Stream.of(open, over)
                            .map(life -> notification(life, "slack", ChangeKind.ACKNOWLEDGED, true, T0))
                            .toList())));
            Notification.Attempt sent = new Notification.Attempt(at(1), 1, "sent", "");
            for (Notification one : done(store.outbox().due("slack", at(1), 9, Set.of()))) {
                done(store.outbox().record(one, sent, NotificationState.SENT, null, null));
            }
        }
        try (Connection connection = backing.connect(data);
                Handle handle = Jdbi.create(connection).open()) {
            assertThat(new OutboxReader(new Rows(), null).exceptions(handle, "slack", at(9)))
                    .containsOnlyKeys(open.alert().id());
        }
    }

    @Nested
    class AsStore extends StoreContract {
        @Override
        Store open() {
            return backing.open(data);
        }
    }

    @Nested
    class AsOutbox extends OutboxContract {
        @Override
        Store open() {
            return backing.open(data);
        }
    }
}
