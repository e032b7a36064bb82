package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.model.Text;
import io.tocsin.tracking.StoredAlert;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What calls and SMS need on every member, as the provider's requests reach any of them. It reads columns, and so no more than a
 * few bytes for each alert of a storm. The reading methods block, and throw {@link StoreException}.
 */
public final class PhoneStore {
    private static final String WAITING = """
            SELECT n.alert_id, a.state, a.severity, MAX(n.revision), MIN(COALESCE(n.next_attempt_at, n.created_at)) AS due,
                a.cluster, MAX(n.created_at)
            FROM notification n JOIN alert a ON a.id = n.alert_id
            WHERE n.receiver = ? AND n.state = 'pending' AND n.superseded_by IS NULL
            GROUP BY n.alert_id, a.state, a.severity, a.cluster ORDER BY MIN(n.urgency), due, n.alert_id LIMIT ?""";
    private static final String STATES = "SELECT id, state, severity FROM alert WHERE id IN (?";
    private static final String NOTIFIED =
            "SELECT DISTINCT receiver FROM notification WHERE alert_id = ? AND state = 'sent'";

    private final ReadPool reader;
    private final DocumentStore logs;
    private final History history;
    private final Outbox outbox;
    private final MessageLog messages;
    private final DegradedMode degradedMode;

    PhoneStore(
            DocumentStore logs,
            ReadPool reader,
            History history,
            Outbox outbox,
            MessageLog messages,
            DegradedMode degradedMode) {
        this.messages = messages;
        this.outbox = outbox;
        this.degradedMode = degradedMode;
        this.reader = reader;
        this.logs = logs;
        this.history = history;
    }

    /** False while the store is known to be away, or to lack what was decided meanwhile. Never blocks. */
    public boolean upToDate() {
        return !degradedMode.servesFromMemory();
    }

    /** A document for each receiver. */
    public DocumentStore logs() {
        return logs;
    }

    /** The outbox, in which the notifications of an SMS that fails late are {@linkplain Outbox#reopen reopened}. */
    public Outbox outbox() {
        return outbox;
    }

    /** Takes each call and SMS that the provider has accepted. */
    public MessageLog messages() {
        return messages;
    }

    /** The alerts with a notification that waits for a receiver or is being sent, due or not; the most urgent first. */
    public List<Waiting> waiting(String receiver, int limit) {
        return reader.list(
                "reading the alerts that wait for " + Text.clean(receiver),
                WAITING,
                row -> new Waiting(
                        row.getString(1),
                        row.getString(6),
                        row.getLong(4),
                        Rows.instant(row, 7),
                        Rows.instant(row, 5),
                        present(row),
                        null),
                receiver,
                limit);
    }

    /** The state of some alerts by id; without those that are not stored. */
    public Map<String, Present> states(Collection<String> alertIds) {

        return reader.read("reading the states of alerts", h -> {
            Map<String, Present> states = new HashMap<>();
            for (List<String> some : OutboxReader.slices(alertIds)) {
                StatementBatch.each(
                        h.getConnection(),
                        STATES + ", ?".repeat(some.size() - 1) + ")",
                        row -> states.put(row.getString(1), present(row)),
                        some.toArray());
            }
            return states;
        });
    }

    private static Present present(ResultSet row) throws SQLException {
        return new Present(
                Rows.constant(AlertState.class, row.getString(2)), Rows.constant(Severity.class, row.getString(3)));
    }

    /** The receivers that have accepted a notification of an alert. */
    public List<String> notified(String alertId) {
        return reader.list("reading the receivers of an alert", NOTIFIED, row -> row.getString(1), alertId);
    }

    /** A stored alert. */
    public Optional<Alert> alert(String alertId) {
        return history.life(alertId).map(StoredAlert::alert);
    }

    /** The same, or the alert that has taken over its escalation. */
    public Optional<Alert> latestReturn(String alertId) {
        return history.latestReturn(alertId).map(StoredAlert::alert);
    }

    /** The state and the severity of an alert now. */
    public record Present(AlertState state, Severity severity) {
        /** Whether it is open and nobody has acknowledged it. */
        public boolean unanswered() {
            return state == AlertState.FIRING;
        }
    }

    /**
     * An alert of which a receiver is still to be notified.
     *
     * @param revision of its latest notification that waits
     * @param createdAt when that one was decided
     * @param due when the first of them is due
     * @param suppression what suppresses the alert by now; null if nothing does or its owner was not asked, as in what the store reads
     */
    public record Waiting(
            String alertId,
            String cluster,
            long revision,
            Instant createdAt,
            Instant due,
            Present present,
            Suppression suppression) {
        /** The same with what its owner has said; null for nothing. */
        public Waiting suppressed(Suppression by) {
            return new Waiting(alertId, cluster, revision, createdAt, due, present, by);
        }

        /** Whether a silence or a maintenance suppresses it. */
        public boolean silenced() {
            return suppression != null
                    && (suppression.kind() == Suppression.Kind.SILENCE
                            || suppression.kind() == Suppression.Kind.MAINTENANCE);
        }

        /** Whether a call that has named it still needs an answer. */
        public boolean unanswered() {
            return present.unanswered() && !silenced();
        }

        /** Whether it is unanswered, no consequence of another alert, and due at an instant. */
        public boolean asksAt(Instant at) {
            return unanswered() && (suppression == null || !suppression.isByAlert()) && !due.isAfter(at);
        }
    }
}
