package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.store.kept.Note;
import io.tocsin.store.kept.NoteStore;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The notes on alerts in SQL. */
final class SqlNotes implements NoteStore {
    /** Later on, the same words are news: "still waiting for the vendor". */
    private static final Duration RETRIED_WITHIN = Duration.ofMinutes(10);

    private static final String COLUMNS = "id, alert_id, cluster, alert_type, subject, at, author, verdict, message";
    private static final String SELECT = "SELECT " + COLUMNS + " FROM note";
    private static final String OF_KEY = " WHERE cluster = ? AND alert_type = ? AND subject = ?";
    private static final String INSERT =
            "INSERT INTO note (" + COLUMNS + ", life) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
    private static final String LAST = SELECT + " WHERE alert_id = ? ORDER BY at DESC, id DESC LIMIT 1";
    private static final String PREVIOUS = SELECT + OF_KEY
            + " AND life < ? ORDER BY CASE WHEN message = '' THEN 1 ELSE 0 END, at DESC, id DESC LIMIT 1";
    private static final String VERDICTS =
            "SELECT alert_id, verdict FROM note WHERE at >= ? AND verdict IS NOT NULL ORDER BY at, id";
    private static final String EXPIRED = """
            DELETE FROM note WHERE id IN (SELECT id FROM note WHERE at < ?
                AND NOT EXISTS (SELECT 1 FROM alert WHERE alert.id = note.alert_id) ORDER BY at LIMIT ?)""";

    private final ReadPool reader;
    private final WriteThread writer;

    SqlNotes(ReadPool reader, WriteThread writer) {
        this.reader = reader;
        this.writer = writer;
    }

    @Override
    public CompletionStage<Optional<Note>> add(Note note) {
        AlertKey key = note.key();
        return writer.run("storing a note", c -> {
            Optional<Note> repeated = StatementBatch.first(c, LAST, SqlNotes::note, note.alertId())
                    .filter(other -> other.author().equals(note.author())
                            && other.verdict() == note.verdict()
                            && other.message().equals(note.message())
                            && other.at().plus(RETRIED_WITHIN).isAfter(note.at()));
            if (repeated.isPresent()) {
                return repeated;
            }
            if (number(c, "SELECT COUNT(*) FROM note WHERE alert_id = ?", note.alertId()) >= MOST_PER_ALERT) {
                return Optional.empty();
            }
            long last = number(c, "SELECT MAX(at) FROM note" + OF_KEY, key.cluster(), key.alertType(), key.subject());
            long at = Math.max(MicrosColumn.of(note.at()), last + 1);
            StatementBatch.update(
                    c,
                    INSERT,
                    note.id(),
                    note.alertId(),
                    key.cluster(),
                    key.alertType(),
                    key.subject(),
                    at,
                    note.author(),
                    note.verdict() == null ? null : note.verdict().wire(),
                    note.message(),
                    life(note.alertId()));
            return Optional.of(new Note(
                    note.id(),
                    note.alertId(),
                    key,
                    MicrosColumn.at(at),
                    note.author(),
                    note.verdict(),
                    note.message()));
        });
    }

    @Override
    public CompletionStage<Void> remove(String id) {
        return writer.run("deleting a note", c -> {
            StatementBatch.update(c, "DELETE FROM note WHERE id = ?", id);
            return null;
        });
    }

    @Override
    public Optional<Note> find(String id) {
        return reader.first("reading a note", SELECT + " WHERE id = ?", SqlNotes::note, id);
    }

    @Override
    public List<Note> of(String alertId) {
        return reader.list("reading notes", SELECT + " WHERE alert_id = ? ORDER BY at, id", SqlNotes::note, alertId);
    }

    @Override
    public Optional<Note> previous(Alert alert) {
        return reader.first(
                "reading notes",
                PREVIOUS,
                SqlNotes::note,
                alert.cluster(),
                alert.alertType(),
                alert.subject(),
                life(alert.id()));
    }

    @Override
    public Map<String, Note.Verdict> verdicts(Instant since) {
        Map<String, Note.Verdict> verdicts = new HashMap<>();
        reader.list(
                        "reading verdicts",
                        VERDICTS,
                        row -> Map.entry(row.getString(1), verdict(row.getString(2))),
                        MicrosColumn.of(since))
                .forEach(one -> verdicts.put(one.getKey(), one.getValue()));
        return verdicts;
    }

    @Override
    public Page page(Query query) {
        int limit = PageCursor.limit(query.limit());
        ConditionalQuery select = new ConditionalQuery(SELECT);
        select.equal("alert_type", query.alertType());
        if (query.since() != null) {
            select.and("at >= ?", MicrosColumn.of(query.since()));
        }
        PageCursor cursor = PageCursor.of(query.cursor());
        if (cursor != null) {
            select.and("(at, id) < (?, ?)", cursor.micros(), cursor.id());
        }
        List<Note> found =
                select.list(reader, "reading notes", " ORDER BY at DESC, id DESC LIMIT ?", limit + 1, SqlNotes::note);
        if (found.size() <= limit) {
            return new Page(found, null);
        }
        Note last = found.get(limit - 1);
        return new Page(
                List.copyOf(found.subList(0, limit)), new PageCursor(MicrosColumn.of(last.at()), last.id()).text());
    }

    /** Deletes at most so many of the notes that were written before an instant and whose alerts are no longer stored. */
    static int deleteExpired(Connection connection, Instant before, int most) throws SQLException {
        return StatementBatch.update(connection, EXPIRED, MicrosColumn.of(before), most);
    }

    /** The number at the end of an alert's id; see {@link AlertKey#id}. */
    private static long life(String alertId) {
        return Long.parseLong(alertId.substring(alertId.lastIndexOf('-') + 1));
    }

    private static long number(Connection connection, String sql, Object... values) throws SQLException {
        return StatementBatch.first(connection, sql, row -> row.getLong(1), values)
                .orElse(0L);
    }

    private static Note.Verdict verdict(String wire) {
        return wire == null ? null : Rows.constant(Note.Verdict.class, wire);
    }

    private static Note note(ResultSet row) throws SQLException {
        return new Note(
                row.getString(1),
                row.getString(2),
                new AlertKey(row.getString(3), row.getString(4), row.getString(5)),
                Rows.instant(row, 6),
                row.getString(7),
                verdict(row.getString(8)),
                row.getString(9));
    }
}
