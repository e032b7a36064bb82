package io.tocsin.store;

import static io.tocsin.store.LeaseClaims.Kind.CLUSTER;
import static io.tocsin.store.LeaseClaims.Kind.RECEIVER;

import io.tocsin.store.LeaseClaims.Kind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The leases on clusters and receivers, and the processes that share the store, as this process last read them: about a
 * second old where it shares the store, current where it is alone. No method blocks.
 */
public final class Leases {
    final SharedStoreMode mode;
    final PeerLiveness peers;
    private final ReadPool reader;
    private final Map<Kind, Map<String, Row>> rows = new EnumMap<>(Kind.class);

    private volatile CompletionStage<?> reading = CompletableFuture.completedFuture(null);

    /** The version of the schema that each process with a heartbeat knows, by its name. */
    volatile Map<String, Integer> schemas = Map.of();

    /** A lease; {@code holder} is null if it was released. */
    private record Row(String name, long epoch, String holder) {
        Row(ResultSet row) throws SQLException {
            this(row.getString(1), row.getLong(2), row.getString(3));
        }

        /** Whether it is a later state of the lease: epochs rise, and a release ends one. */
        boolean isAfter(Row other) {
            return epoch > other.epoch || epoch == other.epoch && holder == null && other.holder != null;
        }
    }

    Leases(SharedStoreMode mode, ReadPool reader) {
        this.mode = mode;
        this.peers = new PeerLiveness(mode);
        this.reader = reader;
        for (Kind kind : Kind.values()) {
            rows.put(kind, new ConcurrentHashMap<>());
        }
    }

    /** The lease on each cluster that was ever claimed. */
    public Map<String, Lease> ofClusters() {
        return all(CLUSTER);
    }

    /** The lease on each receiver that was ever acquired. */
    public Map<String, Lease> ofReceivers() {
        return all(RECEIVER);
    }

    private Map<String, Lease> all(Kind kind) {
        return rows.get(kind).values().stream().collect(Collectors.toMap(Row::name, this::lease));
    }

    private Lease lease(Row row) {
        boolean free = row.holder == null
                || peers.dead(row.holder) && !row.holder.equals(mode.self().name());
        return new Lease(free ? null : LeaseHolder.place(row.holder), row.epoch);
    }

    /** Whether another live process holds a cluster. If so the leases are read again, so that a later call is up to date. */
    public boolean heldByAnother(String cluster) {
        Row row = rows.get(CLUSTER).get(cluster);
        boolean held = row != null
                && row.holder != null
                && !row.holder.equals(mode.self().name())
                && peers.beat(row.holder) >= 0
                && !peers.dead(row.holder);
        if (held) {
            refresh();
        }
        return held;
    }

    /** The epoch at which this process holds a cluster, as far as it knows; 0 if it does not. */
    long epochHeld(String cluster) {
        Row row = rows.get(CLUSTER).get(cluster);
        return row != null && mode.self().name().equals(row.holder) ? row.epoch : 0;
    }

    /**
     * Whether a cluster was claimed after it had this epoch. An owner that has nothing to write learns of a takeover only
     * here, not by a {@link FencedException}.
     */
    public boolean claimedSince(String cluster, long epoch) {
        Row row = rows.get(CLUSTER).get(cluster);
        return row != null && row.epoch > epoch;
    }

    /** The processes that share the store, with the age of their heartbeats; empty where this process is alone. */
    public List<ProcessLiveness> processes() {
        return mode.alone() ? List.of() : peers.processes(mode.self().name());
    }

    /**
     * The names of the live processes that share the store, including this one; each start of a process has a new name.
     * Empty if unknown, because the store is unavailable or slow.
     */
    public Set<String> liveProcesses() {
        return peers.live();
    }

    /**
     * The places of the processes that do not know a version of the schema, sorted. One that was killed does not count.
     *
     * @param present places that count although their heartbeat stands still, as their process may only be frozen
     */
    List<String> olderThan(int version, Collection<String> present) {
        Set<String> older = new TreeSet<>();
        Set<String> upgraded = new HashSet<>();
        schemas.forEach((name, known) -> {
            String place = LeaseHolder.place(name);
            if (known >= version) {
                upgraded.add(place);
            } else if (!peers.dead(name) || present.contains(place)) {
                older.add(place);
            }
        });
        older.removeAll(upgraded);
        return List.copyOf(older);
    }

    /** Reads the leases again, unless that is under way. */
    CompletionStage<?> refresh() {
        if (reading.toCompletableFuture().isDone()) {
            reading = reader.readAsync("reading the leases", this::read)
                    .thenAccept(all -> all.forEach((kind, found) -> found.forEach(row -> put(kind, row))));
        }
        return reading;
    }

    private Map<Kind, List<Row>> read(Handle handle) {
        Map<Kind, List<Row>> all = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            all.put(kind, ReadPool.list(handle, kind.all(), Row::new));
        }
        return all;
    }

    /** A result that was read before a claim of this process and arrives after it must not replace the claim. */
    private void put(Kind kind, Row row) {
        rows.get(kind).merge(row.name, row, (before, now) -> before.isAfter(now) ? before : now);
    }

    /** The epochs of the clusters that this process holds, as far as it knows. */
    Map<String, Long> heldClusters() {
        return rows.get(CLUSTER).values().stream()
                .filter(row -> mode.self().name().equals(row.holder))
                .collect(Collectors.toMap(Row::name, Row::epoch));
    }

    /**
     * Writes the leases that this process has seen to a database that has gone back. Owners so keep their clusters, former owners stay
     * fenced, and the next claim gets an epoch that was never used.
     *
     * @return the clusters that were claimed since this process last read them, whose owners may not know what it has written
     */
    Set<String> restore(Connection connection) throws SQLException {
        Set<String> takenOver = restore(connection, CLUSTER);
        restore(connection, RECEIVER);
        return takenOver;
    }

    private Set<String> restore(Connection connection, Kind kind) throws SQLException {
        Map<String, Row> stored = new HashMap<>();
        StatementBatch.query(connection, kind.all(), Row::new).forEach(row -> stored.put(row.name, row));
        Set<String> takenOver = new HashSet<>();
        // sorted, so that two members cannot deadlock
        for (Row seen : new TreeMap<>(rows.get(kind)).values()) {
            Row found = stored.get(seen.name);
            if (found == null || seen.epoch > found.epoch) {
                LeaseClaims.restore(connection, kind, seen.name, seen.epoch, seen.holder);
            } else if (found.epoch > seen.epoch) {
                takenOver.add(seen.name);
            } else if (found.holder != null && !found.holder.equals(seen.holder)) {
                // a member that has just started may have got the same epoch again, so both holders are fenced
                LeaseClaims.restore(connection, kind, seen.name, seen.epoch + 1, null);
            }
        }
        return takenOver;
    }

    /** This process has taken a lease. */
    void claimed(Kind kind, String name, long epoch) {
        put(kind, new Row(name, epoch, mode.self().name()));
    }

    /** This process has released a lease. */
    void released(Kind kind, String name, long epoch) {
        rows.get(kind).computeIfPresent(name, (any, row) -> row.epoch == epoch ? new Row(name, epoch, null) : row);
    }
}
