package io.tocsin.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Takes and releases leases in SQL. A claim has two steps: any connection reads whether it is allowed, then the writer takes
 * the lease on condition that nothing has changed since. So one of two racing processes wins, and a holder that was taken
 * for dead either stops the claim by its next heartbeat or is fenced.
 */
final class LeaseClaims {
    /** What a lease is on. */
    enum Kind {
        CLUSTER(
                "cluster",
                "owner",
                "INSERT INTO owner (cluster, epoch, beat, released, holder) VALUES (?, 1, 0, 0, ?)"),
        RECEIVER("receiver", "sender", "INSERT INTO sender (receiver, epoch, released, holder) VALUES (?, 1, 0, ?)");

        private final String read;
        private final String all;
        private final String take;
        private final String takeIfUnchanged;
        private final String release;
        private final String releaseOwn;
        private final String add;
        private final String restore;

        Kind(String key, String table, String insert) {
            this.read = "SELECT epoch, holder, released FROM " + table + " WHERE " + key + " = ?";
            this.all = "SELECT " + key + ", epoch, CASE WHEN released = 0 THEN holder END FROM " + table;
            String raised = insert + " ON CONFLICT (" + key + ") DO UPDATE SET epoch = " + table
                    + ".epoch + 1, released = 0, holder = excluded.holder";
            this.take = raised + " RETURNING epoch";
            this.takeIfUnchanged =
                    raised + " WHERE " + table + ".holder = excluded.holder OR " + table + ".epoch = ? RETURNING epoch";
            this.release = "UPDATE " + table + " SET released = ? WHERE " + key + " = ? AND epoch = ?";
            this.add = insert + " ON CONFLICT (" + key + ") DO NOTHING";
            this.restore =
                    "UPDATE " + table + " SET epoch = ?, holder = ?, released = ? WHERE " + key + " = ? AND epoch <= ?";
            this.releaseOwn =
                    "UPDATE " + table + " SET released = 1 WHERE " + key + " = ? AND holder = ? AND released = 0";
        }

        /** Selects name, epoch and holder of every lease; the holder is null if the lease was released. */
        String all() {
            return all;
        }
    }

    /**
     * Why a claim is allowed.
     *
     * @param epoch the current epoch of the lease; 0 if it was never taken
     * @param dead the process that holds the lease and is taken for dead; null if the lease is free
     * @param beat where the heartbeat of that process stands still; -1 if it has none
     */
    record Permit(long epoch, String dead, long beat) {}

    // values of the column "released"
    private static final int HELD = 0;
    private static final int RELEASED = 1;
    static final int RETIRED = 2;

    // changes nothing, but makes a heartbeat wait until the claim is done; the holder is fenced by then
    private static final String LOCK_HEARTBEAT = "UPDATE holder SET beat = beat WHERE name = ? AND beat = ?";
    private static final String HAS_HEARTBEAT = "SELECT 1 FROM holder WHERE name = ?";

    private final SharedStoreMode mode;
    private final PeerLiveness peers;

    LeaseClaims(Leases leases) {
        this.mode = leases.mode;
        this.peers = leases.peers;
    }

    /**
     * Reads whether this process can take a lease.
     *
     * @throws LeaseHeldException if another live process holds it
     */
    Permit permit(Handle handle, Kind kind, String name) {
        return handle.select(kind.read, name)
                .map((row, context) -> permit(row, kind, name))
                .findOne()
                .orElse(new Permit(0, null, -1));
    }

    private Permit permit(ResultSet row, Kind kind, String name) throws SQLException {
        String holder = row.getString(2);
        boolean free = holder == null
                || row.getInt(3) != HELD
                || holder.equals(mode.self().name());
        if (!free && peers.beat(holder) >= 0 && !peers.dead(holder)) {
            throw new LeaseHeldException(kind, name, holder);
        }
        return free ? new Permit(row.getLong(1), null, -1) : new Permit(row.getLong(1), holder, peers.beat(holder));
    }

    /**
     * Takes a lease and returns its new epoch.
     *
     * @param permit as read before; null if no other process uses the store
     * @throws LeaseHeldException if another process was faster, or the holder lives after all
     */
    long take(Connection connection, Kind kind, String name, Permit permit) throws SQLException {
        try {
            if (mode.alone()) {
                return epoch(connection, kind.take, name, mode.self().name()).orElseThrow();
            }
            if (permit.dead != null) {
                refuseIfAlive(connection, kind, name, permit);
            }
            return epoch(connection, kind.takeIfUnchanged, name, mode.self().name(), permit.epoch)
                    .orElseThrow(() -> new LeaseHeldException(kind, name, null));
        } catch (SQLException fault) {
            if (!mode.alone() && permit.dead != null && SqlErrors.locked(fault)) {
                // a transaction of the holder is still open; the server ends it soon
                throw new LeaseHeldException(kind, name, permit.dead);
            }
            throw fault;
        }
    }

    private static void refuseIfAlive(Connection connection, Kind kind, String name, Permit permit)
            throws SQLException {
        if (StatementBatch.update(connection, LOCK_HEARTBEAT, permit.dead, permit.beat) != 1
                && StatementBatch.first(connection, HAS_HEARTBEAT, row -> true, permit.dead)
                        .isPresent()) {
            throw new LeaseHeldException(kind, name, permit.dead);
        }
    }

    private static Optional<Long> epoch(Connection connection, String sql, Object... values) throws SQLException {
        return StatementBatch.first(connection, sql, row -> row.getLong(1), values);
    }

    /** Releases a lease, for good if it is retired; does nothing if the epoch has changed. */
    static int release(Connection connection, Kind kind, String name, long epoch, boolean retired) throws SQLException {
        return StatementBatch.update(connection, kind.release, retired ? RETIRED : RELEASED, name, epoch);
    }

    /**
     * Sets a lease that the database has lost, unless it has a later epoch by now.
     *
     * @param holder null for a released one
     */
    static void restore(Connection connection, Kind kind, String name, long epoch, String holder) throws SQLException {
        StatementBatch.update(connection, kind.add, name, holder);
        StatementBatch.update(connection, kind.restore, epoch, holder, holder == null ? RELEASED : HELD, name, epoch);
    }

    /** Releases a lease if this process holds it, at any epoch: a failed claim may have taken it at an unknown one. */
    int releaseOwn(Connection connection, Kind kind, String name) throws SQLException {
        return StatementBatch.update(
                connection, kind.releaseOwn, name, mode.self().name());
    }
}
