package io.tocsin.store;

import io.tocsin.model.AlertState;
import io.tocsin.model.Reading;
import io.tocsin.tracking.StoredAlert;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the stored alerts, sources and readings of a cluster equal to those that its owner holds; see {@link Store#storeAgain}. */
final class ClusterRewrite {
    /** Alerts that are encoded between two statements, as the server ends a transaction that is idle for a second. */
    private static final int SLICE = 200;

    private static final String OPEN =
            "SELECT id, state FROM alert WHERE cluster = ? AND state IN ('pending', 'firing', 'acknowledged')";
    private static final String ONE = "SELECT " + Rows.LIFE + " FROM alert WHERE id = ?";
    private static final String SOURCES = "SELECT name FROM source WHERE cluster = ?";
    private static final String UNMUTE = "UPDATE alert SET muted = 0 WHERE cluster = ? AND muted = 1";
    private static final String REPORTED = "UPDATE alert SET unreported = 0 WHERE cluster = ? AND unreported = 1";
    private static final String KEEP_STATE = "UPDATE owner SET state_epoch = epoch WHERE cluster = ?";

    // what was due may have been sent, so the end of the alert still has to follow it
    private static final String CANCEL = """
            UPDATE notification SET state = 'skipped', state_detail = ?, spared = 0,
                unsure = CASE WHEN next_attempt_at <= ? THEN 1 ELSE unsure END, next_attempt_at = NULL
            WHERE alert_id = ? AND state = 'pending' AND change_kind NOT IN ('acknowledged', 'resolved')""";

    private final CoalescedWriter writer = new CoalescedWriter();
    private final Rows rows = new Rows();
    private final String cluster;
    private final ClusterSnapshot held;
    private final Function<StoredAlert, Transaction> end;
    private final Function<Transaction, List<byte[]>> packer;
    private final Instant now;

    ClusterRewrite(
            String cluster,
            ClusterSnapshot held,
            Function<StoredAlert, Transaction> end,
            Function<Transaction, List<byte[]>> packer,
            Instant now) {
        this.cluster = cluster;
        this.held = held;
        this.end = end;
        this.packer = packer;
        this.now = now;
    }

    /** Writes in the open transaction; returns false if the cluster has another owner. */
    boolean write(Connection connection) throws SQLException {
        if (StatementBatch.update(connection, GroupWriter.FENCE, cluster, held.epoch()) == 0) {
            return false;
        }
        for (String statement : List.of(UNMUTE, REPORTED, KEEP_STATE)) {
            StatementBatch.update(connection, statement, cluster);
        }
        endWhatIsOver(connection);
        List<Transaction.Change> all = Stream.of(held.open(), held.muted(), held.unreported())
                .flatMap(List::stream)
                .map(life -> new Transaction.Change(life, List.of(), false))
                .toList();
        for (int from = 0; from < all.size(); from += SLICE) {
            List<Transaction.Change> some = all.subList(from, Math.min(all.size(), from + SLICE));
            write(
                    connection,
                    new Transaction(
                            cluster,
                            held.epoch(),
                            now,
                            some,
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            0,
                            List.of(),
                            List.of()));
        }
        writeSourcesAndNumbers(connection);
        writeReadings(connection);
        return true;
    }

    /** Ends the stored alerts that are no longer open, and cancels what would call people about those and about acknowledged ones. */
    private void endWhatIsOver(Connection connection) throws SQLException {
        Map<String, AlertState> present = new HashMap<>();
        held.open().forEach(life -> present.put(life.alert().id(), life.alert().state()));
        Map<String, AlertState> stored = new TreeMap<>();
        StatementBatch.each(
                connection,
                OPEN,
                row -> stored.put(row.getString(1), Rows.constant(AlertState.class, row.getString(2))),
                cluster);
        for (Map.Entry<String, AlertState> alert : stored.entrySet()) {
            String id = alert.getKey();
            if (!present.containsKey(id)) {
                StatementBatch.update(connection, CANCEL, "the alert has ended", MicrosColumn.of(now), id);
                StoredAlert life = rows.life(StatementBatch.first(connection, ONE, Rows.StoredLife::new, id)
                        .orElseThrow());
                write(connection, end.apply(life));
            } else if (present.get(id) == AlertState.ACKNOWLEDGED && alert.getValue() == AlertState.FIRING) {
                StatementBatch.update(connection, CANCEL, "the alert is acknowledged", MicrosColumn.of(now), id);
            }
        }
    }

    private void writeSourcesAndNumbers(Connection connection) throws SQLException {
        CoalescedWrites writes = new CoalescedWrites();
        StatementBatch.each(
                connection,
                SOURCES,
                row -> writes.sources.put(new CoalescedWrites.SourceName(cluster, row.getString(1)), null),
                cluster);
        held.sources()
                .forEach(source -> writes.sources.put(new CoalescedWrites.SourceName(cluster, source.name()), source));
        writes.lives.putAll(held.lives());
        writes.lifeFloors.put(cluster, held.lifeFloor());
        writer.write(connection, writes);
    }

    private void writeReadings(Connection connection) throws SQLException {
        ReadingRows.beginAnew(connection, cluster);
        Map<CoalescedWrites.SeriesName, Reading> readings = new HashMap<>();
        held.readings().forEach(one -> readings.put(new CoalescedWrites.SeriesName(cluster, one.key()), one));
        ReadingRows.write(connection, readings);
    }

    private void write(Connection connection, Transaction transaction) throws SQLException {
        CoalescedWrites writes = new CoalescedWrites();
        writes.add(WriteRequest.Commit.unqueued(transaction, packer.apply(transaction)));
        writer.write(connection, writes);
    }
}
