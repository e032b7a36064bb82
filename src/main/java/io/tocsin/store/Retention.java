package io.tocsin.store;

import io.tocsin.model.Limit;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Deletes what is past its retention, in slices, so that commits are written in between. */
final class Retention {
    /** The most diagnostics that are kept. */
    @Limit("stored traces, analyses and snapshots")
    static final int MOST_DIAGNOSTICS = 100_000;

    /** The most counters that a purge deletes, some seconds' work; the next one goes on. */
    private static final int MOST_COUNTERS = 200_000;

    private static final int SLICE = 500;
    private static final int TIMED_OUT = -1;
    private static final int PAGE = 2000;

    /** Without muted alerts, which keep their finding from opening another alert, and those that wait for a report. */
    private static final String ENDED = """
            (SELECT id FROM alert WHERE resolved_at < ? AND muted <> 1 AND unreported = 0
                ORDER BY resolved_at, id LIMIT ?)""";

    private static final String OLD_RULES = """
            SELECT hash FROM rule_set WHERE saved_at < ?
              AND saved_at < (SELECT MAX(newest.saved_at) FROM rule_set newest)""";

    /** Selects the last id of a page of alerts, and whether any of them refers to a rule set. */
    private static final String REFERS = """
            SELECT MAX(id), MAX(CASE WHEN rule_hash = ? OR because LIKE ? OR other_rules LIKE ? THEN 1 ELSE 0 END)
            FROM (SELECT id, rule_hash, because, other_rules FROM alert WHERE id > ? ORDER BY id LIMIT ?) page""";

    /** Nothing is left of a retired cluster that would need a counter. */
    private static final String RAISE_RETIRED = """
        UPDATE owner SET life_floor = (SELECT MAX(lives) FROM life WHERE life.cluster = owner.cluster)
        WHERE released = ? AND life_floor < (SELECT MAX(lives) FROM life WHERE life.cluster = owner.cluster)\
        """;

    private static final String FLOORS = """
        SELECT cluster, life_floor FROM owner
        WHERE life_floor >= (SELECT MIN(lives) FROM life WHERE life.cluster = owner.cluster)\
        """;

    /**
     * With the condition twice, as the owner may raise a counter meanwhile. The plus keeps SQLite, and the whole key
     * PostgreSQL, from comparing all old counters with the selected ones.
     */
    private static final String COUNTERS = """
        DELETE FROM life WHERE +lives <= ? AND (cluster, alert_type, subject) IN (
            SELECT cluster, alert_type, subject FROM life WHERE cluster = ? AND lives <= ? ORDER BY lives LIMIT ?)\
        """;

    private final RetentionSettings keep;
    private final WriteThread writer;
    private final ReadPool reader;
    private final StoreMeters meters;

    Retention(RetentionSettings keep, WriteThread writer, ReadPool reader, StoreMeters meters) {
        this.keep = keep;
        this.writer = writer;
        this.reader = reader;
        this.meters = meters;
    }

    /** See {@link Store#purge}. */
    int purge(Instant now) {
        Long ended = MicrosColumn.of(now.minus(keep.history()));
        Long diagnosed = MicrosColumn.of(now.minus(keep.diagnostics()));
        return sliced("alert", (c, most) -> alerts(c, ended, most))
                + sliced("diagnostic", (c, most) -> diagnostics(c, "at < ?", diagnosed, most))
                + trimDiagnostics()
                + sliced("audit", expired("audit", "id", "at", now.minus(keep.audit())))
                + sliced("note", (c, most) -> SqlNotes.deleteExpired(c, now.minus(keep.audit()), most))
                + RecordTable.ALL.stream()
                        .mapToInt(table -> records(table, now))
                        .sum()
                + sliced("message", expired("message", "id", "at", now.minus(keep.history())))
                + sliced("duty", (c, most) -> DutyLog.deleteEnded(c, ended, most))
                + probes("probe_recent", now)
                + probes("probe_day", now)
                + ruleSets(ended)
                + sliced("series_state", SeriesStates::deleteRetired)
                + counters();
    }

    /** See {@link Store#trimDiagnostics}. */
    int trimDiagnostics() {
        return sliced("diagnostic", Retention::excessDiagnostics);
    }

    private int probes(String table, Instant now) {
        return sliced(table, (c, most) -> ProbeRows.deleteExpired(c, table, now, most));
    }

    private int records(RecordTable<?> table, Instant now) {
        return sliced(table.name(), expired(table.name(), table.key(), table.expiry(), now.minus(table.kept())));
    }

    private int sliced(String table, Slice slice) {
        return sliced(table, slice, Integer.MAX_VALUE);
    }

    /** Deletes until nothing is left, or at least {@code enough} rows are committed. */
    private int sliced(String table, Slice slice, int enough) {
        int rows = 0;
        int most = SLICE;
        int deleted;
        do {
            deleted = delete(table, slice, most);
            if (deleted == TIMED_OUT) {
                // statements have a short time limit, as commits wait for them
                most = Math.max(1, most / 5);
                deleted = most;
                continue;
            }
            rows += deleted;
        } while (deleted >= most && rows < enough);
        return rows;
    }

    private int delete(String table, Slice slice, int most) {
        int deleted =
                BlockingResult.of(writer.run("deleting expired rows", c -> deleteInTime(c, slice, most)), "purge");
        meters.purged(table, Math.max(0, deleted));
        return deleted;
    }

    /** Deletes a slice; returns {@link #TIMED_OUT} if a smaller one may succeed, so that this one is not repeated. */
    private static int deleteInTime(Connection connection, Slice slice, int most) throws SQLException {
        // a rollback of the whole transaction would undo its WriteCounter, as if the database had gone back
        Savepoint before = connection.setSavepoint();
        try {
            return slice.delete(connection, most);
        } catch (SQLException fault) {
            if (most == 1 || !SqlErrors.timedOut(fault)) {
                throw fault;
            }
            connection.rollback(before);
            return TIMED_OUT;
        }
    }

    /** Deletes the counters that no owner of a cluster needs. */
    private int counters() {
        String what = "deleting counters of retired clusters";
        BlockingResult.of(writer.run(what, c -> StatementBatch.update(c, RAISE_RETIRED, LeaseClaims.RETIRED)), what);
        List<Map.Entry<String, Long>> floors = reader.list(
                "reading which counters are needed", FLOORS, row -> Map.entry(row.getString(1), row.getLong(2)));
        int rows = 0;
        for (Map.Entry<String, Long> one : floors) {
            Slice old =
                    (c, most) -> StatementBatch.update(c, COUNTERS, one.getValue(), one.getKey(), one.getValue(), most);
            rows += rows < MOST_COUNTERS ? sliced("life", old, MOST_COUNTERS - rows) : 0;
        }
        return rows;
    }

    /** No index covers the references of alerts, so a reader goes through all alerts by pages. */
    private int ruleSets(Long before) {
        List<String> old = reader.list("reading old rule sets", OLD_RULES, row -> row.getString(1), before);
        int rows = 0;
        for (String hash : old) {
            if (!referredTo(hash)) {
                // with the condition on saved_at, as it may have been saved again since
                rows += delete(
                        "rule_set",
                        (c, most) -> StatementBatch.update(
                                c, "DELETE FROM rule_set WHERE hash = ? AND saved_at < ?", hash, before),
                        1);
            }
        }
        return rows;
    }

    private boolean referredTo(String hash) {
        Page page = new Page("", false);
        while (page.last != null && !page.refers) {
            Object[] values = {hash, "%\"" + hash + "\"%", "%" + hash + "\n%", page.last, PAGE};
            page = reader.list("reading which rules alerts refer to", REFERS, Page::of, values)
                    .get(0);
        }
        return page.refers;
    }

    private static int alerts(Connection connection, Long ended, int most) throws SQLException {
        int rows =
                StatementBatch.update(connection, "DELETE FROM notification WHERE alert_id IN " + ENDED, ended, most);
        rows += StatementBatch.update(connection, "DELETE FROM transition WHERE alert_id IN " + ENDED, ended, most);
        return rows + StatementBatch.update(connection, "DELETE FROM alert WHERE id IN " + ENDED, ended, most);
    }

    private static Slice expired(String table, String key, String column, Instant before) {
        String delete = "DELETE FROM " + table + " WHERE " + key + " IN (SELECT " + key + " FROM " + table + " WHERE "
                + column + " < ? ORDER BY " + column + " LIMIT ?)";
        return (connection, most) -> StatementBatch.update(connection, delete, MicrosColumn.of(before), most);
    }

    private static int excessDiagnostics(Connection connection, int most) throws SQLException {
        return diagnostics(
                connection,
                "(at, epoch, seq) <= (SELECT at, epoch, seq FROM diagnostic"
                        + " ORDER BY at DESC, epoch DESC, seq DESC LIMIT 1 OFFSET ?)",
                (long) MOST_DIAGNOSTICS,
                most);
    }

    private static int diagnostics(Connection connection, String condition, Long bound, int most) throws SQLException {
        return StatementBatch.update(
                connection,
                "DELETE FROM diagnostic WHERE (cluster, epoch, seq) IN (SELECT cluster, epoch, seq FROM diagnostic WHERE "
                        + condition + " ORDER BY at, epoch, seq LIMIT ?)",
                bound,
                most);
    }

    /** A page of alerts up to the id {@code last}, which is null after the last page. */
    private record Page(String last, boolean refers) {
        static Page of(ResultSet row) throws SQLException {
            return new Page(row.getString(1), row.getInt(2) == 1);
        }
    }

    /** Deletes at most {@code most} entries with their dependent rows; returns the number of rows. */
    private interface Slice {
        int delete(Connection connection, int most) throws SQLException;
    }
}
