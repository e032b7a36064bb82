package io.tocsin.store;

import io.tocsin.model.Reading;
import io.tocsin.model.Sha256;
import io.tocsin.model.Text;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes and reads {@link ClusterSnapshot#readings}. A row is found by the hash of its key, which may be too long for an index. */
final class ReadingRows {
    private static final Logger LOG = LoggerFactory.getLogger(ReadingRows.class);
    private static final StoredAlertJson JSON = new StoredAlertJson();

    private static final String SAVE = """
            INSERT INTO lasting_reading (cluster, series, document) VALUES (?, ?, ?)
            ON CONFLICT (cluster, series) DO UPDATE SET document = excluded.document""";
    private static final String DELETE = "DELETE FROM lasting_reading WHERE cluster = ? AND series = ?";
    private static final String DELETE_ALL = "DELETE FROM lasting_reading WHERE cluster = ?";
    private static final String DELETE_OUTDATED =
            DELETE_ALL + " AND EXISTS (SELECT 1 FROM owner WHERE cluster = ? AND readings_epoch <> epoch - 1)";
    private static final String CLAIM = "UPDATE owner SET readings_epoch = epoch WHERE cluster = ?";
    private static final String READ = "SELECT series, document FROM lasting_reading WHERE cluster = ?";

    private ReadingRows() {}

    /** A row that is not decoded yet. */
    record Row(String series, String document) {}

    /** See {@link CoalescedWrites#readings}. */
    static void write(Connection connection, Map<CoalescedWrites.SeriesName, Reading> readings) throws SQLException {
        try (StatementBatch saved = new StatementBatch(connection, SAVE);
                StatementBatch deleted = new StatementBatch(connection, DELETE)) {
            for (Map.Entry<CoalescedWrites.SeriesName, Reading> one : readings.entrySet()) {
                String series = Sha256.hex(one.getKey().key());
                if (one.getValue() == null) {
                    deleted.add(one.getKey().cluster(), series);
                } else {
                    saved.add(one.getKey().cluster(), series, JSON.telemetry(one.getValue()));
                }
            }
            saved.execute();
            deleted.execute();
        }
    }

    /**
     * Takes the readings of a cluster over, in the transaction that has raised its epoch. They are deleted if the owner before was of
     * a version that does not store them: a flag that was withdrawn in its time would hold alerts back again.
     */
    static void claim(Connection connection, String cluster) throws SQLException {
        StatementBatch.update(connection, DELETE_OUTDATED, cluster, cluster);
        StatementBatch.update(connection, CLAIM, cluster);
    }

    /** Deletes the readings of a cluster, whose owner is about to store all that it has. */
    static void beginAnew(Connection connection, String cluster) throws SQLException {
        StatementBatch.update(connection, DELETE_ALL, cluster);
        StatementBatch.update(connection, CLAIM, cluster);
    }

    static List<Row> read(Connection connection, String cluster) throws SQLException {
        return StatementBatch.query(connection, READ, row -> new Row(row.getString(1), row.getString(2)), cluster);
    }

    /** The readings in some rows, the oldest first. A damaged row is left out, as it must not keep the cluster from being monitored. */
    static List<Reading> decode(String cluster, List<Row> rows) {
        List<Reading> readings = new ArrayList<>();
        String fault = null;
        for (Row row : rows) {
            try {
                // no later reading would replace one that is stored under another key
                if (JSON.telemetry(row.document) instanceof Reading reading
                        && Sha256.hex(reading.key()).equals(row.series)) {
                    readings.add(reading);
                } else {
                    fault = "it is of another series than its row";
                }
            } catch (IllegalArgumentException damaged) {
                fault = damaged.getMessage();
            }
        }
        if (fault != null) {
            LOG.warn(
                    "cluster {} goes on without {} of its stored readings, such as this one: {}",
                    Text.clean(cluster),
                    rows.size() - readings.size(),
                    fault);
        }
        readings.sort(Comparator.comparing(Reading::receivedAt).thenComparing(Reading::key));
        return readings;
    }
}
