package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.at;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.model.AlertState;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Alerts that version 7 of the schema stored as text are read as they are, and packed in the background. */
@Execution(ExecutionMode.CONCURRENT)
class EarlierAlertPackerTest {
    /** More than one slice. */
    private static final int ALERTS = 600;

    /** {@link OnPostgresTest} sets the other kind. */
    TestDatabase backing = TestDatabase.SQLITE;

    @TempDir
    Path data;

    private static List<StoredAlert> lives(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> life("main", "n" + i, 1, 2, i % 2 == 0 ? AlertState.FIRING : AlertState.RESOLVED))
                .toList();
    }

    private static void write(Store store, List<StoredAlert> lives) {
        List<Notification> notifications = new ArrayList<>();
        lives.forEach(one -> notifications.add(notification(one, "slack", ChangeKind.FIRED, true, T0)));
        done(store.commit(SampleTransactions.of(
                "main",
                store.claim("main").epoch(),
                lives.stream().map(one -> change(one, ChangeKind.FIRED)).toList(),
                notifications)));
    }

    private long count(String rows) throws SQLException {
        try (Connection connection = backing.connect(data);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM " + rows)) {
            row.next();
            return row.getLong(1);
        }
    }

    private static void assertRead(Store store, List<StoredAlert> lives) {
        assertThat(store.claim("main").open())
                .containsExactlyInAnyOrderElementsOf(
                        lives.stream().filter(one -> one.alert().open()).toList());
        for (StoredAlert one : List.of(lives.get(0), lives.get(lives.size() - 1))) {
            assertThat(store.history().life(one.alert().id())).contains(one);
            assertThat(store.history().notifications(one.alert().id()))
                    .extracting(Notification::alert)
                    .containsExactly(one.alert());
        }
        History.Query search = new History.Query(null, null, null, null, null, null, "memory AT 90", null, null, 1000);
        assertThat(store.history().alerts(search).alerts()).hasSameSizeAs(lives);
        assertThat(store.history().stats(T0, T0.plusSeconds(86_400)).byReceiver())
                .isEqualTo(Map.of("slack", Map.of("sent", lives.size() - 1L, "pending", 1L)));
    }

    @Test
    @Slow
    void onlyADatabaseThatWasUsedHasRotasOfAnEarlierVersion() throws SQLException {
        try (Store store = backing.open(data)) {
            store.saveRules("aaaaaaaaaaaa", List.of(), Map.of());
            assertThat(store.documents(DocumentKind.ON_CALL).read(RotaLookup.ROTAS))
                    .isNull();
        }
        try (Connection connection = backing.connect(data)) {
            Version7.restore(connection);
        }
        assertThat(RotaLookup.read(backing.settings(data))).isEqualTo(RotaLookup.OF_EARLIER_VERSION);
        try (Store store = backing.open(data)) {
            assertThat(store.documents(DocumentKind.ON_CALL).read(RotaLookup.ROTAS))
                    .isEqualTo(RotaLookup.OF_EARLIER_VERSION);
            done(store.documents(DocumentKind.ON_CALL).update(RotaLookup.ROTAS, before -> "{}"));
            assertThat(RotaLookup.read(backing.settings(data))).isEqualTo("{}");
        }
    }

    @Test
    @Slow
    void databaseOfVersion7IsReadAndThenPacked() throws SQLException {
        List<StoredAlert> lives = lives(0, ALERTS);
        try (Store store = backing.open(data)) {
            write(store, lives);
        }
        try (Connection connection = backing.connect(data);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE notification SET state = 'sent', next_attempt_at = NULL WHERE alert_id <> '"
                    + lives.get(0).alert().id() + "'");
            Version7.restore(connection);
        }
        try (Store store = backing.open(data)) {
            assertRead(store, lives);
            assertThat(store.silences().all()).isEmpty();
            assertThat(store.takeovers().all()).isEmpty();
            assertThat(store.packOldAlerts()).isEqualTo(ALERTS);
            assertThat(count("alert WHERE document <> '' OR because <> ''")).isZero();
            assertThat(count("notification WHERE document <> ''"))
                    .as("what waits keeps its copy")
                    .isEqualTo(1);
            assertRead(store, lives);
            assertThat(store.packOldAlerts()).isZero();
        }
    }

    @Test
    @Slow
    void conversionThatWasInterruptedGoesOn() throws SQLException {
        List<StoredAlert> texts = lives(0, 300);
        try (Store store = backing.open(data)) {
            write(store, texts);
        }
        try (Connection connection = backing.connect(data)) {
            Version7.writeTexts(connection);
        }
        try (Store store = backing.open(data)) {
            write(store, lives(300, ALERTS));
        }
        try (Store store = backing.open(data)) {
            // after the first heartbeat, which tells that no earlier version runs
            store.claim("main");
            assertThat(store.packOldAlerts()).isEqualTo(300);
            assertThat(count("alert WHERE document <> ''")).isZero();
            assertThat(store.history().life(texts.get(7).alert().id())).contains(texts.get(7));
        }
    }

    @Test
    @Slow
    void unreadableAlertIsLeftAsItIs() throws SQLException {
        List<StoredAlert> lives = lives(0, 3);
        try (Store store = backing.open(data)) {
            write(store, lives);
            try (Connection connection = backing.connect(data);
                    Statement statement = connection.createStatement()) {
                Version7.writeTexts(connection);
                statement.execute("UPDATE alert SET document = '{' WHERE id = '"
                        + lives.get(1).alert().id() + "'");
            }
            assertThat(store.packOldAlerts()).isEqualTo(2);
            assertThat(count("alert WHERE document = '{'")).isEqualTo(1);
        }
    }

    @Test
    void waitingNotificationTellsTheChangeThoughTheAlertWentOn() {
        StoredAlert fired = life("main", "n1", 1, 2, AlertState.FIRING);
        StoredAlert answered = life("main", "n1", 1, 3, AlertState.ACKNOWLEDGED);
        try (Store store = backing.open(data)) {
            done(store.outbox().acquire("slack"));
            write(store, List.of(fired));
            done(store.commit(SampleTransactions.of(
                    "main", store.claim("main").epoch(), change(answered, ChangeKind.ACKNOWLEDGED))));
            Notification due =
                    done(store.outbox().due("slack", at(60), 10, Set.of())).get(0);
            assertThat(due.alert()).isEqualTo(fired.alert());

            Notification.Attempt attempt = new Notification.Attempt(at(60), 3, "sent", "ok");
            done(store.outbox().record(due, attempt, NotificationState.SENT, null, null));
            Notification sent =
                    store.history().notifications(fired.alert().id()).get(0);
            assertThat(sent.state()).isEqualTo(NotificationState.SENT);
            assertThat(sent.revision()).isEqualTo(2);
        }
    }

    @Test
    void changesInOneGroupKeepWhatEachNotificationTells() {
        StoredAlert fired = life("main", "n1", 1, 2, AlertState.FIRING);
        StoredAlert answered = life("main", "n1", 1, 3, AlertState.ACKNOWLEDGED);
        try (Store store = backing.open(data)) {
            done(store.commit(SampleTransactions.of(
                    "main",
                    store.claim("main").epoch(),
                    List.of(change(fired, ChangeKind.FIRED), change(answered, ChangeKind.ACKNOWLEDGED)),
                    List.of(
                            notification(fired, "slack", ChangeKind.FIRED, true, T0),
                            notification(answered, "log", ChangeKind.ACKNOWLEDGED, true, T0)))));
            assertThat(store.history().notifications(fired.alert().id()))
                    .extracting(Notification::alert)
                    .containsExactly(fired.alert(), answered.alert());
        }
    }
}
