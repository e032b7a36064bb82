package io.tocsin.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The stored history of probes: for each probe one row with its latest results, and one with the sums of each day. The content of a
 * row is its writer's business. All methods block, and throw a {@link StoreException} if the store is unavailable.
 */
public final class ProbeRows {
    /** How long the rows are kept after the end of their day. */
    public static final Duration KEPT = Duration.ofDays(30);

    private static final Comparator<Row> BY_KEY =
            Comparator.comparing(Row::probe).thenComparingLong(Row::day);
    private static final String WRITE_RECENT = """
            INSERT INTO probe_recent (probe, day, state) VALUES (?, ?, ?)
            ON CONFLICT (probe) DO UPDATE SET day = excluded.day, state = excluded.state""";
    private static final String WRITE_DAY = """
            INSERT INTO probe_day (probe, day, state) VALUES (?, ?, ?)
            ON CONFLICT (probe, day) DO UPDATE SET state = excluded.state""";

    private final ReadPool reader;
    private final WriteThread writer;
    private final DiskReserve reserve;

    /**
     * One row.
     *
     * @param day as {@link #dayOf} counts; for the latest results, the day of the newest
     */
    public record Row(String probe, long day, byte[] state) {}

    ProbeRows(ReadPool reader, WriteThread writer, DiskReserve reserve) {
        this.reader = reader;
        this.writer = writer;
        this.reserve = reserve;
    }

    /** The day of an instant in milliseconds, both counted from 1970 in UTC. */
    public static long dayOf(long millis) {
        return Math.floorDiv(millis, Duration.ofDays(1).toMillis());
    }

    /** The rows with the latest results of some hundred probes at most. */
    public List<Row> recent(Collection<String> probes) {
        return read("probe_recent", probes, 0);
    }

    /** Their rows with sums, from a day on. */
    public List<Row> days(Collection<String> probes, long from) {
        return read("probe_day", probes, from);
    }

    private List<Row> read(String table, Collection<String> probes, long from) {
        if (probes.isEmpty()) {
            return List.of();
        }
        String sql = "SELECT probe, day, state FROM %s WHERE probe IN (?%s) AND day >= ?"
                .formatted(table, ", ?".repeat(probes.size() - 1));
        List<Object> values = new ArrayList<>(probes);
        values.add(from);
        return reader.read(
                "reading the history of probes",
                handle -> StatementBatch.query(
                        handle.getConnection(),
                        sql,
                        row -> new Row(row.getString(1), row.getLong(2), row.getBytes(3)),
                        values.toArray()));
    }

    /** Replaces rows of both kinds in one transaction. Commits wait for it, so keep it small. */
    public void write(List<Row> recent, List<Row> days) {
        String what = "storing the history of probes";
        BlockingResult.of(
                writer.run(what, connection -> {
                    reserve.require();
                    return write(connection, WRITE_RECENT, recent) + write(connection, WRITE_DAY, days);
                }),
                what);
    }

    private static int write(Connection connection, String sql, List<Row> rows) throws SQLException {
        try (StatementBatch batch = new StatementBatch(connection, sql)) {
            // in the order of the keys, so that two members cannot deadlock
            for (Row row : rows.stream().sorted(BY_KEY).toList()) {
                batch.add(row.probe(), row.day(), row.state());
            }
            return batch.execute();
        }
    }

    /** Deletes some rows of one of the two tables that are past {@link #KEPT}; returns their number. */
    static int deleteExpired(Connection connection, String table, Instant now, int most) throws SQLException {
        return StatementBatch.update(
                connection,
                "DELETE FROM %1$s WHERE (probe, day) IN (SELECT probe, day FROM %1$s WHERE day < ? LIMIT ?)"
                        .formatted(table),
                dayOf(now.minus(KEPT).toEpochMilli()),
                most);
    }
}
