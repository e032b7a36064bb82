package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.store.outbox.DeliveryPriority;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.Notification.Attempt;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Answers {@link Outbox#failedPage} from stored rows, so that every member gives the same answer, also after a restart. While the store is
 * unavailable, it judges what this member has tried to send since.
 */
final class FailedPages {
    @Limit("undelivered critical alerts that the watchdog looks at, the oldest first")
    private static final int MOST_ALERTS = 1000;

    /** The urgency 0 is that of a critical alert: a receiver that has taken only the earlier warning has woken nobody. */
    private static final String UNTAKEN = """
            SELECT a.id, COALESCE(a.fired_at, a.began_at) AS since FROM alert a
            WHERE a.state = 'firing' AND a.severity = 'critical' AND COALESCE(a.suppression, 'flapping') = 'flapping'
              AND EXISTS (SELECT 1 FROM notification n
                WHERE n.alert_id = a.id AND n.state IN ('pending', 'failed') AND n.tried > 0)
              AND NOT EXISTS (SELECT 1 FROM notification n
                WHERE n.alert_id = a.id AND n.state = 'sent' AND n.urgency = 0 AND n.receiver NOT IN (''%s))
            ORDER BY since, a.id LIMIT %d""";

    /** The end of an open alert means that its receiver was removed. */
    private static final String UNSENT = """
            SELECT n.receiver, n.urgency, n.attempts,
              CASE WHEN n.tried = 0 THEN COALESCE(n.next_attempt_at, n.created_at) ELSE n.created_at END
            FROM notification n WHERE n.alert_id = ? AND n.state IN ('pending', 'failed')
              AND NOT EXISTS (SELECT 1 FROM notification later WHERE later.alert_id = n.alert_id
                AND later.receiver = n.receiver AND later.revision >= n.revision AND later.change_kind = 'resolved')""";

    private static final String DELIVERED =
            "SELECT receiver, MAX(at) FROM message WHERE at >= ? AND outcome <> 'failed' GROUP BY receiver";

    private static final String ALERT = "SELECT " + Rows.ALERT + " FROM alert WHERE id = ?";

    private final StoredAlertJson json = new StoredAlertJson();
    private final Rows rows;

    private record Untaken(String alertId, long firedAtMicros) {}

    /** A notification that waits or was given up. It is a page if it asks for a response to a critical alert. */
    private record Unsent(String receiver, boolean isPage, List<Attempt> attempts, Instant due) {
        boolean reachedSome() {
            return attempts.stream().anyMatch(one -> one.progress().containsKey(Attempt.PARTLY_DELIVERED));
        }

        Stream<Instant> failures() {
            return attempts.stream()
                    .filter(one -> one.gaveUp() || one.outcome().equals("retry"))
                    .map(Attempt::at);
        }
    }

    FailedPages(Rows rows) {
        this.rows = rows;
    }

    Optional<Outbox.FailedPage> first(Handle handle, Instant since, Set<String> logs) {
        List<Untaken> alerts = ReadPool.list(
                handle,
                UNTAKEN.formatted(", ?".repeat(logs.size()), MOST_ALERTS),
                row -> new Untaken(row.getString(1), row.getLong(2)),
                logs.toArray());
        if (alerts.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Instant> delivered = ReadPool.list(
                        handle,
                        DELIVERED,
                        row -> Map.entry(row.getString(1), Rows.instant(row, 2)),
                        alerts.get(0).firedAtMicros)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        for (Untaken alert : alerts) {
            List<String> receivers =
                    failing(ReadPool.list(handle, UNSENT, this::unsent, alert.alertId), delivered, since);
            if (!receivers.isEmpty()
                    && ReadPool.list(handle, ALERT, rows::alert, alert.alertId).stream()
                            .anyMatch(one -> !one.escalationPaused())) {
                return Optional.of(new Outbox.FailedPage(alert.alertId, receivers));
            }
        }
        return Optional.empty();
    }

    /** The same among the alerts that have turned critical during an outage of the store. */
    static Optional<Outbox.FailedPage> firstUnstored(Overlay overlay, Instant since, Set<String> logs) {
        for (Alert alert : overlay.turnedCritical(MOST_ALERTS)) {
            List<Unsent> unsent = new ArrayList<>();
            boolean taken = false;
            for (Notification n : overlay.notifications(alert.id(), List.of())) {
                boolean isPage = DeliveryPriority.of(n) == 0;
                taken |= isPage && n.state() == NotificationState.SENT && !logs.contains(n.receiver());
                if (n.state() == NotificationState.PENDING || n.state() == NotificationState.FAILED) {
                    Instant due =
                            n.attempts().isEmpty() && n.nextAttemptAt() != null ? n.nextAttemptAt() : n.createdAt();
                    unsent.add(new Unsent(n.receiver(), isPage, n.attempts(), due));
                }
            }
            List<String> receivers = taken ? List.of() : failing(unsent, Map.of(), since);
            if (!receivers.isEmpty()) {
                return Optional.of(new Outbox.FailedPage(alert.id(), receivers));
            }
        }
        return Optional.empty();
    }

    private Unsent unsent(ResultSet row) throws SQLException {
        String attempts = row.getString(3);
        return new Unsent(
                row.getString(1),
                row.getInt(2) == 0,
                attempts == null ? List.of() : json.attempts(attempts),
                Rows.instant(row, 4));
    }

    /**
     * The receivers at which the page of one alert has failed since an instant. Notifications are sent in order, so the failures of an
     * earlier warning count for the page that is due behind it.
     *
     * @param delivered when each receiver last accepted any message
     */
    private static List<String> failing(List<Unsent> unsent, Map<String, Instant> delivered, Instant since) {
        if (unsent.stream().anyMatch(one -> one.isPage && one.reachedSome())) {
            return List.of();
        }
        Set<String> paged = unsent.stream()
                .filter(one -> one.isPage && !one.due.isAfter(since))
                .map(Unsent::receiver)
                .collect(Collectors.toSet());
        List<Unsent> tried = unsent.stream()
                .filter(one -> paged.contains(one.receiver) && !one.attempts.isEmpty())
                .toList();
        Instant worked = tried.stream()
                .map(one -> delivered.get(one.receiver))
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(Instant.MIN);
        return tried.stream()
                .filter(one -> one.failures().anyMatch(at -> at.isAfter(worked) && !at.isAfter(since)))
                .map(Unsent::receiver)
                .distinct()
                .sorted()
                .toList();
    }
}
