package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.model.AlertState;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** What earlier versions stored as sentences only has the same meaning after the upgrade. */
@ParameterizedClass
@Execution(ExecutionMode.CONCURRENT)
@EnumSource
@Slow
class ReasonMigrationTest {
    private static final String DIGEST = """
        [{"at":"2026-03-01T10:00:0%sZ","took_ms":12,"outcome":"sent","detail":"ok, in a digest of 2"}]\
        """;

    @Parameter
    TestDatabase backing;

    @TempDir
    Path data;

    private final List<StoredAlert> lives = IntStream.range(0, 9)
            .mapToObj(i -> life("main", "n" + i, 1, 2, AlertState.FIRING))
            .toList();

    private void write() {
        try (Store store = backing.open(data)) {
            done(store.commit(SampleTransactions.of(
                    "main",
                    store.claim("main").epoch(),
                    lives.stream().map(one -> change(one, ChangeKind.FIRED)).toList(),
                    lives.stream()
                            .map(one -> notification(one, "slack", ChangeKind.FIRED, true, T0))
                            .toList())));
        }
    }

    /** Sets what became of the notification of an alert. */
    private static void became(
            Connection connection, StoredAlert life, String state, String detail, String why, String tried)
            throws SQLException {
        try (PreparedStatement update = connection.prepareStatement(
                "UPDATE notification SET state = ?, detail = ?, state_detail = ?, attempts = ? WHERE alert_id = ?")) {
            update.setString(1, state);
            update.setString(2, detail);
            update.setString(3, why);
            update.setString(4, tried);
            update.setString(5, life.alert().id());
            update.executeUpdate();
        }
    }

    @Test
    void storedSentencesKeepTheirMeaning() throws SQLException {
        write();
        try (Connection connection = backing.connect(data)) {
            became(connection, lives.get(0), "pending", "now the cause of 2 alerts: a, b", null, null);
            became(connection, lives.get(1), "pending", "silence by ann is over; the alert still stands", null, null);
            became(connection, lives.get(2), "pending", "maintenance x is over; the alert still stands", null, null);
            became(connection, lives.get(3), "pending", "during maintenance x: back to normal", null, null);
            became(connection, lives.get(4), "skipped", "high", "suppressed: silenced by ann", null);
            became(connection, lives.get(5), "skipped", "high", "superseded by revision 3 (resolved)", null);
            became(connection, lives.get(6), "sent", "high", null, DIGEST.formatted(1));
            became(connection, lives.get(7), "sent", "high", null, DIGEST.formatted(1));
            became(connection, lives.get(8), "sent", "high (2 alerts in this incident, also n1)", null, null);
            Version7.restore(connection);
        }
        Map<String, ChangeReason> reasons = new HashMap<>();
        try (Store store = backing.open(data)) {
            for (StoredAlert one : lives) {
                Notification stored =
                        store.history().notifications(one.alert().id()).get(0);
                reasons.put(one.alert().subject(), stored.reason());
            }
            assertThat(store.history().stats(T0, T0.plusSeconds(86_400)).suppressed())
                    .isEqualTo(Map.of("slack", 1L));
            assertThat(store.history().stats(T0, T0.plusSeconds(86_400)).grouped())
                    .isEqualTo(Map.of("slack", 2L));
        }
        reasons.values().removeIf(Objects::isNull);
        assertThat(reasons)
                .isEqualTo(Map.of(
                        "n0", ChangeReason.CONSEQUENCES,
                        "n1", ChangeReason.RELEASED,
                        "n2", ChangeReason.MAINTENANCE_OVER,
                        "n3", ChangeReason.DURING_MAINTENANCE));
    }
}
