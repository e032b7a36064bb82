package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.store.outbox.OutboxRow;
import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.store.outbox.OutboxRow.Key;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the rows that a {@link DeliveryPlan} decides by. */
final class OutboxReader {
    private static final Logger LOG = LoggerFactory.getLogger(OutboxReader.class);
    /** The most alerts whose notifications are read by one statement. */
    static final int ALERTS = 500;
    /** How long after the end of an alert a receiver that refused that notification may still get it. */
    private static final Duration ENDED = Duration.ofDays(1);

    private static final String EPOCH = "SELECT epoch FROM sender WHERE receiver = ?";
    private static final String WAITING = """
            SELECT n.alert_id, n.revision FROM notification n
            WHERE n.receiver = ? AND n.state = 'pending' AND n.superseded_by IS NULL
            ORDER BY n.urgency, n.next_attempt_at, n.alert_id, n.revision LIMIT ?""";

    /** With {@link #HEAD}, the columns of an {@link OutboxRow}. */
    private static final String FATE = ", n.tried, n.unsure, n.urgency, n.superseded_by";

    private static final String HEAD = "n.alert_id, n.revision, n.change_kind, n.reason, n.detail, n.is_first, n.state";
    private static final String OF_ALERTS =
            "SELECT " + Rows.NOTIFICATION + FATE + " FROM notification n WHERE n.receiver = ? AND n.alert_id IN (?";

    /**
     * Finished rows after the last that was sent, acknowledgements and falls of the severity apart. What came before them is
     * known from {@link Notification#first}.
     */
    private static final String EXCEPTIONS = "SELECT " + HEAD + FATE + " " + """
            FROM alert a JOIN notification n ON n.alert_id = a.id AND n.receiver = ? AND n.state <> 'pending'
            WHERE (a.state IN ('firing', 'acknowledged') OR a.resolved_at > ? AND EXISTS (SELECT 1 FROM notification late
                WHERE late.alert_id = n.alert_id AND late.receiver = n.receiver AND late.state IN ('pending', 'failed')))
              AND NOT EXISTS (SELECT 1 FROM notification plain
                WHERE plain.alert_id = n.alert_id AND plain.receiver = n.receiver AND plain.revision >= n.revision
                  AND plain.state = 'sent' AND plain.change_kind NOT IN ('acknowledged', 'fell'))
            ORDER BY n.alert_id, n.revision""";

    /** What may have arrived of open alerts that have not left the receiver since, and the ends that wait. */
    private static final String UNCLOSED = """
            SELECT %1$s FROM alert a JOIN notification n ON n.alert_id = a.id AND n.receiver = ?
            WHERE a.state IN ('firing', 'acknowledged')
              AND (n.state = 'sent' OR n.state <> 'failed' AND n.tried + n.unsure > 0)
              AND NOT EXISTS (SELECT 1 FROM notification later WHERE later.alert_id = n.alert_id
                AND later.receiver = n.receiver AND later.revision >= n.revision AND later.change_kind = 'resolved')
            UNION ALL
            SELECT %1$s FROM notification n
            WHERE n.receiver = ? AND n.state = 'pending' AND n.superseded_by IS NULL AND n.change_kind = 'resolved'""".formatted(Rows.NOTIFICATION);

    private static final String SENT = """
            SELECT alert_id, revision, attempts FROM notification
            WHERE receiver = ? AND state = 'sent' AND tried > 0 AND alert_id IN (?""";
    private static final String NORMAL =
            "SELECT id, normal_since FROM alert WHERE normal_since IS NOT NULL AND id IN (?";
    private static final String BACKLOG =
            "SELECT COUNT(*) FROM notification WHERE receiver = ? AND state = 'pending' AND superseded_by IS NULL";
    private static final String WITH_BACKLOG =
            "SELECT DISTINCT receiver FROM notification WHERE state = 'pending' AND superseded_by IS NULL";
    private static final String WITH_REFUSALS = """
            SELECT DISTINCT n.receiver FROM alert a JOIN notification n ON n.alert_id = a.id
            WHERE a.state IN ('firing', 'acknowledged') AND n.state = 'failed'""";
    private static final String OLDEST =
            "SELECT MIN(created_at) FROM notification WHERE receiver = ? AND state = 'pending' AND superseded_by IS NULL";

    /** The newest notification of each receiver in each state. No index leads to them, so only the latest alerts are searched. */
    private static final String LAST_TRIED = """
            SELECT receiver, alert_id, attempts FROM (
              SELECT n.receiver, n.alert_id, n.attempts,
                ROW_NUMBER() OVER (PARTITION BY n.receiver, n.state ORDER BY n.created_at DESC, n.revision DESC) AS place
              FROM notification n WHERE n.tried > 0 AND n.attempts IS NOT NULL AND n.alert_id IN (
                SELECT id FROM alert WHERE fired_at IS NOT NULL ORDER BY fired_at DESC LIMIT 10000)) newest
            WHERE place = 1""";

    private final StoredAlertJson json = new StoredAlertJson();
    private final Rows rows;
    private final Unreadable unreadable;

    /** Called for a notification that cannot be read, so that it does not hold up the rest of its receiver's for ever. */
    interface Unreadable {
        void giveUp(String alertId, String receiver, long revision, String why);
    }

    OutboxReader(Rows rows, Unreadable unreadable) {
        this.rows = rows;
        this.unreadable = unreadable;
    }

    /** The epoch of the receiver's lease; -1 if it was never taken. */
    static long epoch(Handle handle, String receiver) {
        return handle.select(EPOCH, receiver).mapTo(Long.class).findOne().orElse(-1L);
    }

    /** What waits for a receiver, the most urgent first. */
    static List<Key> waiting(Handle handle, String receiver, int limit) {
        return ReadPool.list(handle, WAITING, row -> new Key(row.getString(1), row.getLong(2)), receiver, limit);
    }

    /** All rows of some alerts for a receiver, by alert and revision. */
    Map<String, List<OutboxRow>> ofAlerts(Handle handle, String receiver, Collection<String> alerts) {
        Map<String, List<OutboxRow>> all = new LinkedHashMap<>();
        for (List<String> some : slices(alerts)) {
            String sql = OF_ALERTS + ", ?".repeat(some.size() - 1) + ") ORDER BY n.revision";
            all.putAll(byAlert(
                    handle.select(
                            sql,
                            Stream.concat(Stream.of(receiver), some.stream()).toArray()),
                    receiver));
        }
        return all;
    }

    /** The sent notifications of some alerts whose last attempt passes a test. */
    List<Key> sent(Handle handle, String receiver, Collection<String> alerts, Predicate<Notification.Attempt> last) {
        List<Key> sent = new ArrayList<>();
        for (List<String> some : slices(alerts)) {
            ReadPool.list(
                            handle,
                            SENT + ", ?".repeat(some.size() - 1) + ")",
                            row -> Map.entry(
                                    new Key(row.getString(1), row.getLong(2)), json.attempts(row.getString(3))),
                            Stream.concat(Stream.of(receiver), some.stream()).toArray())
                    .stream()
                    .filter(row -> last.test(row.getValue().get(row.getValue().size() - 1)))
                    .forEach(row -> sent.add(row.getKey()));
        }
        return sent;
    }

    /** See {@link Outbox#unclosed}. */
    List<Notification> unclosed(Handle handle, String receiver) {
        return ReadPool.list(handle, UNCLOSED, rows::notification, receiver, receiver);
    }

    /** See {@link Outbox#lastAttempts}. */
    List<Outbox.StoredAttempt> lastAttempts(Handle handle) {
        return ReadPool.list(handle, LAST_TRIED, this::attempts).stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<Outbox.StoredAttempt> attempts(ResultSet row) throws SQLException {
        String receiver = row.getString(1);
        String alertId = row.getString(2);
        return json.attempts(row.getString(3)).stream()
                .map(attempt -> new Outbox.StoredAttempt(receiver, alertId, attempt))
                .toList();
    }

    /** Ids of alerts in as few lists as statements can read. */
    static List<List<String>> slices(Collection<String> alerts) {
        List<String> ids = List.copyOf(alerts);
        return IntStream.iterate(0, from -> from < ids.size(), from -> from + ALERTS)
                .mapToObj(from -> ids.subList(from, Math.min(from + ALERTS, ids.size())))
                .toList();
    }

    /**
     * The finished rows of alerts that the receiver was never notified of, or whose last notification was an acknowledgement or
     * a fall of the severity.
     */
    Map<String, List<OutboxRow>> exceptions(Handle handle, String receiver, Instant now) {
        return byAlert(handle.select(EXCEPTIONS, receiver, MicrosColumn.of(now.minus(ENDED))), receiver);
    }

    private Map<String, List<OutboxRow>> byAlert(Query query, String receiver) {
        Map<String, List<OutboxRow>> all = new LinkedHashMap<>();
        query.map((row, context) -> row(row, receiver))
                .forEach(row -> all.computeIfAbsent(row.key().alertId(), any -> new ArrayList<>(2))
                        .add(row));
        return all;
    }

    private OutboxRow row(ResultSet row, String receiver) throws SQLException {
        Key key = new Key(row.getString("alert_id"), row.getLong("revision"));
        Fate fate = Fate.of(
                Rows.constant(NotificationState.class, row.getString("state")), row.getObject("superseded_by") != null);
        Notification waiting = fate == Fate.WAITS ? notification(row, key, receiver) : null;
        boolean givenUp = fate == Fate.WAITS && waiting == null;
        return new OutboxRow(
                key,
                Rows.constant(ChangeKind.class, row.getString("change_kind")),
                json.reason(row.getString("reason"), row.getString("detail")),
                row.getInt("is_first") == 1,
                row.getInt("urgency"),
                givenUp ? Fate.REFUSED : fate,
                !givenUp && row.getLong("tried") + row.getInt("unsure") > 0,
                waiting);
    }

    /** Null if it cannot be read; it is given up then. */
    private Notification notification(ResultSet row, Key key, String receiver) throws SQLException {
        try {
            return rows.notification(row);
        } catch (RuntimeException fault) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ notification of {} revision {} to {} is given up: {}",
                    Text.clean(key.alertId()),
                    key.revision(),
                    Text.clean(receiver),
                    SqlErrors.text(fault));
            unreadable.giveUp(key.alertId(), receiver, key.revision(), SqlErrors.text(fault));
            return null;
        }
    }

    /** Since when the readings under some alerts, {@link #ALERTS} at most, are normal; without those whose readings are not. */
    static Map<String, Instant> normalSince(Handle handle, List<String> alerts) throws SQLException {
        Map<String, Instant> since = new HashMap<>();
        String sql = NORMAL + ", ?".repeat(alerts.size() - 1) + ")";
        StatementBatch.each(
                handle.getConnection(),
                sql,
                row -> since.put(row.getString(1), Rows.instant(row, 2)),
                alerts.toArray());
        return since;
    }

    static Set<String> receiversWithBacklog(Handle handle) {
        return handle.createQuery(WITH_BACKLOG).mapTo(String.class).set();
    }

    static Set<String> receiversWithRefusals(Handle handle) {
        return handle.createQuery(WITH_REFUSALS).mapTo(String.class).set();
    }

    static long backlog(Handle handle, String receiver) {
        return handle.select(BACKLOG, receiver).mapTo(Long.class).one();
    }

    static Optional<Instant> oldest(Handle handle, String receiver) {
        return handle.select(OLDEST, receiver).mapTo(Long.class).findOne().map(MicrosColumn::at);
    }
}
