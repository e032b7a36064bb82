package io.tocsin.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Who has been on call. Rotas change and overrides expire, so reports read this record instead of computing the past. */
public final class DutyLog {
    /** In place of a rota, in the row that spans the recorded time. */
    private static final String SPAN = "";

    private static final String SELECT = "SELECT rota, person, starts_at, ends_at FROM duty WHERE ";
    private static final String INSERT =
            "INSERT INTO duty (rota, person, starts_at, ends_at) VALUES (?, ?, ?, ?) ON CONFLICT (rota, starts_at) DO NOTHING";
    private static final String EXTEND = "UPDATE duty SET ends_at = ? WHERE rota = ? AND person = ? AND ends_at = ?";

    private final ReadPool reader;
    private final WriteThread writer;

    /**
     * A time in which a person was on call in a rota.
     *
     * @param to the first instant after it
     */
    public record Entry(String rota, String person, Instant from, Instant to) {}

    /**
     * What is recorded of a time.
     *
     * @param since when the record begins; null if it has not begun
     * @param until how far it has got; null likewise
     * @param entries those that overlap the time, not cut to it
     */
    public record Recorded(Instant since, Instant until, List<Entry> entries) {}

    DutyLog(ReadPool reader, WriteThread writer) {
        this.reader = reader;
        this.writer = writer;
    }

    /** What is recorded of a time. Blocks. */
    public Recorded within(Instant from, Instant until) {
        List<Entry> rows = reader.list(
                "reading who was on call",
                SELECT + "rota = ? OR ends_at > ? AND starts_at < ? ORDER BY starts_at",
                DutyLog::entry,
                SPAN,
                MicrosColumn.of(from),
                MicrosColumn.of(until));
        Optional<Entry> span =
                rows.stream().filter(one -> one.rota.equals(SPAN)).reduce(DutyLog::later);
        return new Recorded(
                span.map(Entry::from).orElse(null),
                span.map(Entry::to).orElse(null),
                rows.stream().filter(one -> !one.rota.equals(SPAN)).toList());
    }

    /** Two members that begin the record at the same moment write a span each; only one of them is ever extended. */
    private static Entry later(Entry one, Entry other) {
        return other.to.isAfter(one.to) ? other : one;
    }

    private static Entry entry(ResultSet row) throws SQLException {
        return new Entry(row.getString(1), row.getString(2), Rows.instant(row, 3), Rows.instant(row, 4));
    }

    /** Begins the record. Never blocks. */
    public CompletionStage<?> begin(Instant now) {
        Long at = MicrosColumn.of(now);
        return writer.run("storing who was on call", c -> StatementBatch.update(c, INSERT, SPAN, SPAN, at, at));
    }

    /**
     * Appends a time to the record, unless another member has done so. Never blocks.
     *
     * @param from {@link Recorded#until} as it was read
     * @param entries all duties between the two instants, cut to them, the earliest of each rota first
     */
    public CompletionStage<Boolean> append(Instant from, Instant to, List<Entry> entries) {
        return writer.run("storing who was on call", connection -> {
            if (!extend(connection, new Entry(SPAN, SPAN, from, to))) {
                return false;
            }
            for (Entry one : entries) {
                if (!extend(connection, one)) {
                    StatementBatch.update(
                            connection,
                            INSERT,
                            one.rota,
                            one.person,
                            MicrosColumn.of(one.from),
                            MicrosColumn.of(one.to));
                }
            }
            return true;
        });
    }

    private static boolean extend(Connection connection, Entry by) throws SQLException {
        return StatementBatch.update(
                        connection, EXTEND, MicrosColumn.of(by.to), by.rota, by.person, MicrosColumn.of(by.from))
                > 0;
    }

    /** Deletes what is recorded after an instant, as a clock that was ahead has written it. Never blocks. */
    public CompletionStage<?> rewind(Instant now) {
        Long at = MicrosColumn.of(now);
        return writer.run("correcting who was on call", c -> {
            StatementBatch.update(c, "DELETE FROM duty WHERE starts_at >= ?", at);
            return StatementBatch.update(c, "UPDATE duty SET ends_at = ? WHERE ends_at > ?", at, at);
        });
    }

    /** Deletes some of the duties that ended before an instant; returns their number. */
    static int deleteEnded(Connection connection, Long before, int most) throws SQLException {
        return StatementBatch.update(
                connection,
                "DELETE FROM duty WHERE (rota, starts_at) IN"
                        + " (SELECT rota, starts_at FROM duty WHERE ends_at < ? AND rota <> ? LIMIT ?)",
                before,
                SPAN,
                most);
    }
}
