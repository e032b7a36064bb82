package io.tocsin.store;

import io.tocsin.model.Limit;
import io.tocsin.store.outbox.Outcome;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Remembers the notifications that this process has sent or skipped, in case the database has them waiting again. Thread-safe. */
final class RecentOutcomes {
    @Limit("sent notifications that a member remembers in case PostgreSQL loses them")
    private static final int MOST = 20_000;

    private static final String FINISH = """
            UPDATE notification SET state = ?, state_detail = ?, next_attempt_at = NULL, attempts = ?, tried = ?, spared = ?
            WHERE alert_id = ? AND receiver = ? AND revision = ? AND created_at = ? AND state = 'pending' AND tried <= ?""";

    private final StoredAlertJson json = new StoredAlertJson();
    private final Map<Key, Finished> finished = new LinkedHashMap<>();

    /** Has the time, as an owner that continues from an older state uses ids and revisions a second time. */
    private record Key(String alertId, String receiver, long revision, long createdMicros) {
        static Key of(Notification n) {
            return new Key(n.alertId(), n.receiver(), n.revision(), MicrosColumn.of(n.createdAt()));
        }
    }

    /**
     * An outcome without its alert, which would take far more memory.
     *
     * @param triedBefore the number of attempts before the outcome; a row that waits with more was reopened on purpose
     */
    private record Finished(
            Key key,
            NotificationState state,
            String detail,
            List<Notification.Attempt> attempts,
            int triedBefore,
            boolean spared) {}

    /** Takes the latest outcome of a notification. One that has failed may well be tried again, so it is not kept. */
    synchronized void add(Outcome outcome) {
        Notification n = outcome.notification();
        Key key = Key.of(n);
        finished.remove(key);
        if (outcome.state() == NotificationState.SENT || outcome.state() == NotificationState.SKIPPED) {
            List<Notification.Attempt> attempts = List.copyOf(outcome.attemptsAfter(n.attempts()));
            finished.put(
                    key,
                    new Finished(
                            key,
                            outcome.state(),
                            outcome.detail(),
                            attempts,
                            n.attempts().size(),
                            n.spared()));
        }
        if (finished.size() > MOST) {
            finished.remove(finished.keySet().iterator().next());
        }
    }

    /** The outcome that a waiting notification has had already. */
    synchronized Optional<Outcome> of(Notification n) {
        return Optional.ofNullable(finished.get(Key.of(n)))
                .filter(one -> n.attempts().size() <= one.triedBefore)
                .map(one -> new Outcome(
                        n,
                        one.attempts.size() > one.triedBefore ? one.attempts.get(one.triedBefore) : null,
                        one.state,
                        one.detail,
                        null));
    }

    private synchronized List<Finished> all() {
        return List.copyOf(finished.values());
    }

    /** Writes the outcomes of the rows that wait again; returns how many there were. */
    int writeAgain(Connection connection) throws SQLException {
        try (StatementBatch batch = new StatementBatch(connection, FINISH)) {
            for (Finished one : all()) {
                batch.add(
                        one.state.wire(),
                        one.detail,
                        one.attempts.isEmpty() ? null : json.attempts(one.attempts),
                        one.attempts.size(),
                        one.spared ? 1 : 0,
                        one.key.alertId,
                        one.key.receiver,
                        one.key.revision,
                        one.key.createdMicros,
                        one.triedBefore);
            }
            return batch.execute();
        }
    }
}
