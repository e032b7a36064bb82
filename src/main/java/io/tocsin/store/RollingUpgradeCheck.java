package io.tocsin.store;

import io.tocsin.model.Text;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Refuses to migrate a PostgreSQL database on which a member runs that is too old to work beside this version. It is the new member
 * that does not start, before it has written anything, so the running ones go on alerting and can still restart. After the migration
 * the old release refuses the database by itself, and no member of this version is ever refused again.
 */
final class RollingUpgradeCheck {
    /** The oldest release whose members can run beside this version. */
    static final String OLDEST_RELEASE = "0.4.0";

    /** The version of the schema of {@link #OLDEST_RELEASE}. */
    static final int OLDEST_SCHEMA = 32;

    // the schema is not migrated yet, so it may lack the table or the column
    private static final String HAS_HEARTBEATS = "SELECT 1 WHERE to_regclass('holder') IS NOT NULL";
    private static final String OLD_HEARTBEATS = "SELECT name, beat FROM holder"
            + " WHERE COALESCE(CAST(to_jsonb(holder) ->> 'schema_version' AS BIGINT), 0) < " + OLDEST_SCHEMA;

    /** Twice the time after which members take a silent one for dead. */
    private static final String WAIT = "SELECT pg_sleep(" + 2 * SharedStoreMode.SETTLE.toSeconds() + ")";

    private RollingUpgradeCheck() {}

    /**
     * Watches the heartbeats of such members, if there are any. One that stands still is that of a killed process, and does not count.
     *
     * @param connection commits automatically
     * @param database its name in messages
     * @throws StoreException if one of them runs, with the version to pass through
     */
    static void refuseBesideOldMembers(Connection connection, String database) throws SQLException {
        if (StatementBatch.query(connection, HAS_HEARTBEATS, _ -> true).isEmpty()) {
            return;
        }
        List<PeerLiveness.Row> before = oldHeartbeats(connection);
        if (before.isEmpty()) {
            return;
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute(WAIT);
        }
        List<String> running = oldHeartbeats(connection).stream()
                .filter(heartbeat -> !before.contains(heartbeat))
                .map(heartbeat -> Text.clean(LeaseHolder.place(heartbeat.name())))
                .sorted()
                .toList();
        if (!running.isEmpty()) {
            throw new StoreException(
                    database + " is in use by a release before " + OLDEST_RELEASE + ", on " + String.join(", ", running)
                            + ", beside which this version cannot run; nothing was changed: upgrade all members to "
                            + OLDEST_RELEASE + " first, or stop them all before you start this version",
                    null);
        }
    }

    private static List<PeerLiveness.Row> oldHeartbeats(Connection connection) throws SQLException {
        return StatementBatch.query(
                connection, OLD_HEARTBEATS, row -> new PeerLiveness.Row(row.getString(1), row.getLong(2)));
    }
}
