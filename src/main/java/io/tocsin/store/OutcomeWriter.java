package io.tocsin.store;

import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.store.outbox.OutboxRow;
import io.tocsin.store.outbox.Outcome;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes the outcomes of delivery attempts, and marks notifications as superseded or as possibly sent. The column
 * {@code unsure} is 0 for a notification that was sent only if its attempts say so, 1 if another process may have sent it, and
 * 2 if it must be sent once more, as an older state may reach the receiver after it.
 */
final class OutcomeWriter {
    /** The most notifications that are marked in one database transaction. */
    static final int SLICE = 1000;

    private static final String ATTEMPTS =
            "SELECT attempts, unsure FROM notification WHERE alert_id = ? AND receiver = ? AND revision = ?";
    // an attempted notification is finished before a later one is sent, so none supersedes it
    private static final String ATTEMPTED = """
        UPDATE notification SET state = ?, state_detail = ?, next_attempt_at = ?, attempts = ?, tried = ?,
            superseded_by = NULL, unsure = ?, spared = ?
        WHERE alert_id = ? AND receiver = ? AND revision = ?\
        """;
    // matches only if the row has not changed since the sender read it
    private static final String ATTEMPTED_IF_UNCHANGED = """
        UPDATE notification SET state = ?, state_detail = ?, next_attempt_at = ?, attempts = ?, tried = ?,
            superseded_by = NULL, spared = ?
        WHERE alert_id = ? AND receiver = ? AND revision = ? AND tried = ? AND unsure < 2\
        """;
    private static final String SET_STATE = """
        UPDATE notification SET state = ?, state_detail = ?, next_attempt_at = ?, spared = ?
        WHERE alert_id = ? AND receiver = ? AND revision = ?\
        """;
    private static final String SUPERSEDED = """
            SELECT n.alert_id, n.revision, n.superseded_by, later.change_kind
            FROM notification n JOIN notification later
                ON later.alert_id = n.alert_id AND later.receiver = n.receiver AND later.revision = n.superseded_by
            WHERE n.receiver = ? AND n.state = 'pending' AND n.superseded_by IS NOT NULL LIMIT ?""";
    private static final String SKIP = """
        UPDATE notification SET state = 'skipped', state_detail = ?, next_attempt_at = NULL, spared = 0
        WHERE alert_id = ? AND receiver = ? AND revision = ?\
        """;
    /** Excludes {@link DeliveryPlan#OUTLAST_A_FALL} if the severity fell. Parameter: 1 if it fell, else 0. */
    static final String SUPERSEDABLE = DeliveryPlan.OUTLAST_A_FALL.stream()
            .map(kind -> "'" + kind.wire() + "'")
            .collect(Collectors.joining(", ", " AND (? = 0 OR change_kind NOT IN (", "))"));

    private static final String SKIP_OLDER = """
            UPDATE notification SET state = 'skipped', state_detail = ?, next_attempt_at = NULL, spared = 0
            WHERE alert_id = ? AND receiver = ? AND revision < ? AND state = 'pending'\
            """ + SUPERSEDABLE;

    // one that waits may be on its way to the receiver right now, before the old state: 2 sends it once more
    private static final String REPEAT_NEWEST = """
            UPDATE notification SET
                unsure = CASE WHEN state = 'pending' THEN 2 ELSE 1 END,
                next_attempt_at = CASE WHEN state = 'pending' THEN next_attempt_at ELSE created_at END,
                state = 'pending', state_detail = NULL, superseded_by = NULL
            WHERE alert_id = ? AND receiver = ? AND revision > ? AND revision =
                (SELECT MAX(newest.revision) FROM notification newest WHERE newest.alert_id = ? AND newest.receiver = ?)""";
    private static final String UNSURE_IF_SURE = """
            UPDATE notification SET unsure = 1
            WHERE alert_id = ? AND receiver = ? AND revision = ? AND unsure = 0""";

    // what was planned for later was not sent before its time, nor while it waited for the end of a quiet time
    // that had begun a second before: see QuietWait
    private static final String SELECT_SURE = """
            SELECT alert_id, revision FROM notification
            WHERE receiver = ? AND state = 'pending' AND unsure <> 1
              AND NOT (unsure = 0 AND tried = 0 AND created_at <= ? AND (COALESCE(next_attempt_at, 0) > ?
                OR COALESCE(next_attempt_at, 0) > created_at AND change_kind NOT IN ('acknowledged', 'resolved') AND EXISTS (SELECT 1 FROM alert
                  WHERE alert.id = notification.alert_id AND alert.normal_since + 1000000 < notification.next_attempt_at)))
              AND\s""";
    private static final String UNSURE =
            "UPDATE notification SET unsure = 1 WHERE alert_id = ? AND receiver = ? AND revision = ?";

    /** Clocks of members differ by less. */
    private static final Duration CLOCKS = Duration.ofMinutes(1);

    /** The longest delay after a failed attempt. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(5);

    private static final String DUE_NOW = """
            UPDATE notification
            SET next_attempt_at = ? + CASE WHEN tried = 0 AND next_attempt_at > created_at THEN next_attempt_at - created_at ELSE 0 END,
                created_at = CASE WHEN tried = 0 AND next_attempt_at > created_at THEN ? ELSE created_at END
            WHERE receiver = ? AND state = 'pending' AND superseded_by IS NULL AND next_attempt_at > ?
              AND CASE WHEN tried = 0 THEN created_at > ? ELSE next_attempt_at > ? END AND NOT (change_kind = 'resolved' AND is_first = 1)""";

    private static final String WAIT_AGAIN = """
            UPDATE notification SET state = 'pending', state_detail = NULL, next_attempt_at = ?
            WHERE alert_id = ? AND receiver = ? AND revision = ? AND state = 'failed' AND tried > 0""";

    private static final String REOPEN = """
            UPDATE notification SET state = 'pending', next_attempt_at = ?
            WHERE alert_id = ? AND receiver = ? AND revision = ? AND state = 'sent'""";

    private final StoredAlertJson json = new StoredAlertJson();

    /** Writes outcomes, also those without an attempt that only set a state. */
    void write(Connection connection, List<WriteRequest.Delivery> deliveries) throws SQLException {
        boolean unchanged = deliveries.isEmpty() || writeTogether(connection, deliveries);
        for (WriteRequest.Delivery delivery : deliveries) {
            Outcome outcome = delivery.outcome();
            if (outcome.attempt() != null && (delivery.fromMemory() || !unchanged)) {
                writeAttempt(connection, outcome); // writing one twice changes nothing
                if (delivery.fromMemory() && outcome.state() == NotificationState.SENT) {
                    skipOlder(connection, outcome.notification());
                }
            } else if (delivery.fromMemory()) {
                StatementBatch.update(connection, SET_STATE, state(outcome));
            }
        }
    }

    /** Writes the outcomes of notifications that were read from the database; returns false if a row had changed since. */
    private boolean writeTogether(Connection connection, List<WriteRequest.Delivery> deliveries) throws SQLException {
        int attempts = 0;
        try (StatementBatch attempted = new StatementBatch(connection, ATTEMPTED_IF_UNCHANGED);
                StatementBatch states = new StatementBatch(connection, SET_STATE)) {
            for (WriteRequest.Delivery delivery : deliveries) {
                Outcome outcome = delivery.outcome();
                Notification n = outcome.notification();
                if (delivery.fromMemory()) {
                    continue;
                }
                if (outcome.attempt() == null) {
                    states.add(state(outcome));
                    continue;
                }
                List<Notification.Attempt> all = new ArrayList<>(n.attempts());
                all.add(outcome.attempt());
                attempted.add(
                        outcome.state().wire(),
                        outcome.detail(),
                        MicrosColumn.of(outcome.due()),
                        json.attempts(all),
                        all.size(),
                        spared(n),
                        n.alertId(),
                        n.receiver(),
                        n.revision(),
                        all.size() - 1);
                attempts++;
            }
            states.execute();
            return attempted.execute() == attempts;
        }
    }

    /** The parameters of {@link #SET_STATE}. */
    private static Object[] state(Outcome outcome) {
        Notification n = outcome.notification();
        Long due = MicrosColumn.of(outcome.due());
        return new Object[] {
            outcome.state().wire(), outcome.detail(), due, spared(n), n.alertId(), n.receiver(), n.revision()
        };
    }

    private static int spared(Notification n) {
        return n.spared() ? 1 : 0;
    }

    private void writeAttempt(Connection connection, Outcome outcome) throws SQLException {
        Notification n = outcome.notification();
        StoredAttempts stored = StatementBatch.first(
                        connection, ATTEMPTS, this::storedAttempts, n.alertId(), n.receiver(), n.revision())
                .orElse(new StoredAttempts(List.of(), 0));
        List<Notification.Attempt> attempts = outcome.attemptsAfter(stored.attempts);
        boolean repeat = stored.unsure == 2 && outcome.state() == NotificationState.SENT;
        StatementBatch.update(
                connection,
                ATTEMPTED,
                (repeat ? NotificationState.PENDING : outcome.state()).wire(),
                outcome.detail(),
                MicrosColumn.of(repeat ? n.createdAt() : outcome.due()),
                json.attempts(attempts),
                attempts.size(),
                Math.min(stored.unsure, 1),
                spared(n),
                n.alertId(),
                n.receiver(),
                n.revision());
    }

    /** Skips what a notification supersedes that was sent while the database could not be read. */
    private static void skipOlder(Connection connection, Notification sent) throws SQLException {
        if (DeliveryPlan.standsForOtherChanges(sent.reason())) {
            String why = DeliveryPlan.supersededBy(sent.revision(), sent.change());
            int fell = sent.change() == ChangeKind.FELL ? 1 : 0;
            StatementBatch.update(connection, SKIP_OLDER, why, sent.alertId(), sent.receiver(), sent.revision(), fell);
        }
    }

    /**
     * Makes the newest notification of an alert wait again after a process without the lease has sent an older one: the
     * current state must reach the receiver last. Does nothing if the newest one is what was sent.
     */
    void repeatCurrent(Connection connection, WriteRequest.Delivery late) throws SQLException {
        if (late.outcome().attempt() != null) {
            Notification n = late.outcome().notification();
            // the revision of an unstored notification may belong to another one in the database
            long sent = late.fromMemory() ? -1 : n.revision();
            StatementBatch.update(connection, UNSURE_IF_SURE, n.alertId(), n.receiver(), sent);
            StatementBatch.update(
                    connection, REPEAT_NEWEST, n.alertId(), n.receiver(), sent, n.alertId(), n.receiver());
        }
    }

    private record StoredAttempts(List<Notification.Attempt> attempts, int unsure) {}

    private StoredAttempts storedAttempts(ResultSet row) throws SQLException {
        String text = row.getString(1);
        return new StoredAttempts(text == null ? List.of() : json.attempts(text), row.getInt(2));
    }

    /** Marks notifications as skipped, for the reasons that they have. */
    static int skip(Connection connection, List<Outcome> skipped) throws SQLException {
        try (StatementBatch skip = new StatementBatch(connection, SKIP)) {
            for (Outcome outcome : skipped) {
                Notification n = outcome.notification();
                skip.add(outcome.detail(), n.alertId(), n.receiver(), n.revision());
            }
            return skip.execute();
        }
    }

    /**
     * Marks up to {@link #SLICE} superseded notifications of a receiver as skipped, whose last sender did not. Returns their
     * number; if it is {@link #SLICE} there may be more.
     */
    static int skipSuperseded(Connection connection, String receiver) throws SQLException {
        try (StatementBatch skip = new StatementBatch(connection, SKIP)) {
            StatementBatch.RowVisitor mark = row -> {
                String why =
                        DeliveryPlan.supersededBy(row.getLong(3), Rows.constant(ChangeKind.class, row.getString(4)));
                skip.add(why, row.getString(1), receiver, row.getLong(2));
            };
            StatementBatch.each(connection, SUPERSEDED, mark, receiver, SLICE);
            return skip.execute();
        }
    }

    /**
     * Marks waiting notifications of a receiver as possibly sent by its last holder, unless they are planned for later. Returns
     * their number; if it is at least {@link #SLICE} there may be more.
     *
     * @param alone whether the last holder had the clock of this process
     */
    static int markUnsure(Connection connection, String receiver, Instant now, boolean alone) throws SQLException {
        Instant reached = alone ? now : now.plus(CLOCKS);
        // two statements, as each has an index of its own
        int waiting = markUnsure(connection, receiver, now, reached, "superseded_by IS NULL");
        return waiting < SLICE
                ? waiting + markUnsure(connection, receiver, now, reached, "superseded_by IS NOT NULL")
                : waiting;
    }

    private static int markUnsure(
            Connection connection, String receiver, Instant now, Instant reached, String condition)
            throws SQLException {
        try (StatementBatch unsure = new StatementBatch(connection, UNSURE)) {
            String sql = SELECT_SURE + condition + " LIMIT " + SLICE;
            StatementBatch.RowVisitor mark = row -> unsure.add(row.getString(1), receiver, row.getLong(2));
            StatementBatch.each(connection, sql, mark, receiver, MicrosColumn.of(now), MicrosColumn.of(reached));
            return unsure.execute();
        }
    }

    /**
     * Makes the waiting notifications of a receiver due that were written by a clock ahead of the present one, as after it
     * was set back. One with a planned delay counts as created now, so "call after 5m" still waits for five minutes.
     * The ends of alerts that the receiver was not notified of wait for the end of a maintenance.
     */
    static int makeDue(Connection connection, String receiver, Instant now) throws SQLException {
        Long at = MicrosColumn.of(now);
        return StatementBatch.update(
                connection, DUE_NOW, at, at, receiver, at, at, MicrosColumn.of(now.plus(MAX_DELAY)));
    }

    /** Makes notifications that were given up wait again. */
    static void waitAgain(Connection connection, String receiver, List<OutboxRow.Key> refused, Instant now)
            throws SQLException {
        try (StatementBatch again = new StatementBatch(connection, WAIT_AGAIN)) {
            for (OutboxRow.Key key : refused) {
                again.add(MicrosColumn.of(now), key.alertId(), receiver, key.revision());
            }
            again.execute();
        }
    }

    /** Makes sent notifications wait again; returns how many. */
    static int reopen(Connection connection, String receiver, List<OutboxRow.Key> sent, Instant now)
            throws SQLException {
        try (StatementBatch again = new StatementBatch(connection, REOPEN)) {
            for (OutboxRow.Key key : sent) {
                again.add(MicrosColumn.of(now), key.alertId(), receiver, key.revision());
            }
            return again.execute();
        }
    }

    /** Marks a notification as failed without an attempt. */
    static int giveUp(Connection connection, String alertId, String receiver, long revision, String why)
            throws SQLException {
        return StatementBatch.update(
                connection, SET_STATE, NotificationState.FAILED.wire(), why, null, 0, alertId, receiver, revision);
    }
}
