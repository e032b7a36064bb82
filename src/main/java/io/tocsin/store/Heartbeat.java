package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the heartbeat of this process, one row for all its leases, and reads those of the others. Both run on the write
 * thread ahead of its queue, so that a process that cannot write does not look alive.
 */
final class Heartbeat implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Heartbeat.class);

    /** How long the row of a dead process is kept. */
    static final Duration KEPT = Duration.ofDays(1);

    // a member of 0.4.0 takes a row without reads_packed for one of 0.1.0
    private static final String BEAT = """
        INSERT INTO holder (name, place, beat, at, reads_packed, schema_version) VALUES (?, ?, 1, ?, 1, ?)
        ON CONFLICT (name) DO UPDATE SET beat = holder.beat + 1, at = excluded.at\
        """;
    private static final String READ = "SELECT name, beat, at, schema_version FROM holder";
    private static final String DELETE_DEAD = "DELETE FROM holder WHERE name = ? AND beat = ?";
    private static final String DELETE_OWN = "DELETE FROM holder WHERE name = ?";

    /** The leases are read with every fourth heartbeat: they only inform users. */
    private static final int BEATS_PER_REFRESH = 4;

    private final Leases leases;
    private final SharedStoreMode mode;
    private final PeerLiveness peers;
    private final WriteThread writer;
    private final Outage outage;
    private final Clock clock;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(task -> WriteThread.daemon(task, "tocsin-store-beat"));
    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    private int beats;

    Heartbeat(Leases leases, WriteThread writer, Outage outage, Clock clock) {
        this.leases = leases;
        this.mode = leases.mode;
        this.peers = leases.peers;
        this.writer = writer;
        this.outage = outage;
        this.clock = clock;
    }

    /** Begins, with the first heartbeat ahead of all other writes. */
    void start() {
        if (mode.alone()) {
            return;
        }
        beat();
        timer.scheduleWithFixedDelay(
                this::beatAgain, mode.every().toMillis(), mode.every().toMillis(), TimeUnit.MILLISECONDS);
    }

    private void beatAgain() {
        try {
            beat();
        } catch (RuntimeException unexpected) {
            // an exception would cancel the schedule, and other processes would take this one for dead
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ the heartbeat is not written: {}",
                    Text.clean(unexpected.toString()),
                    unexpected);
        }
    }

    /** One heartbeat, unless the last one is not written yet or the store is unavailable. */
    synchronized CompletableFuture<?> beat() {
        if (last.isDone() && !outage.ongoing()) {
            if (beats++ % BEATS_PER_REFRESH == 0) {
                leases.refresh();
            }
            last = writer.runNext("writing the heartbeat", this::writeAndRead);
        }
        return last;
    }

    private Void writeAndRead(Connection connection) throws SQLException {
        Instant now = clock.instant();
        StatementBatch.update(
                connection, BEAT, mode.self().name(), mode.self().place(), MicrosColumn.of(now), Schema.VERSION);
        long begun = peers.now();
        List<PeerLiveness.Row> rows = new ArrayList<>();
        List<PeerLiveness.Row> old = new ArrayList<>();
        Map<String, Integer> schemas = new HashMap<>();
        try (PreparedStatement select = connection.prepareStatement(READ);
                ResultSet row = select.executeQuery()) {
            while (row.next()) {
                rows.add(new PeerLiveness.Row(row.getString(1), row.getLong(2)));
                schemas.put(row.getString(1), row.getInt(4));
                if (Rows.instant(row, 3).isBefore(now.minus(KEPT))) {
                    old.add(rows.get(rows.size() - 1));
                }
            }
        }
        leases.schemas = schemas;
        peers.observed(rows, begun);
        for (PeerLiveness.Row row : old) {
            // the clock of a live process may be wrong by a day
            if (peers.dead(row.name())) {
                StatementBatch.update(connection, DELETE_DEAD, row.name(), row.beat());
            }
        }
        return null;
    }

    /** Stops, and deletes the heartbeat after all queued writes, so that other processes need not wait for the settle time. */
    @Override
    public void close() {
        timer.shutdownNow();
        if (!mode.alone()) {
            writer.run(
                    "deleting the heartbeat",
                    c -> StatementBatch.update(c, DELETE_OWN, mode.self().name()));
        }
    }
}
