package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Change;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.store.AlertSummary.Handling;
import io.tocsin.store.AlertSummary.Wording;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads many alerts for reports. It reads columns, and unpacks only the alerts of the severity info, and those that an earlier version has written last. Every
 * method blocks, and throws {@link StoreException}.
 */
public final class AlertSummaries {
    private static final Logger LOG = LoggerFactory.getLogger(AlertSummaries.class);
    private static final int SLICE = 250;

    /** The most slices that {@link #completeOld} writes at a time: a second or two. */
    private static final int SLICES = 40;

    /** No column says whether an alert with the severity info is a change. */
    private static final String COMPLETE = "summary_revision = revision AND document = '' AND severity <> 'info'";

    /** Each deploy to a fleet leaves a thousand of these, which would take the places of problems. */
    private static final String NOT_REPORTED = "(alert_type <> '" + Change.REPORTED + "' OR severity <> 'info')";

    /** Begins with {@link Rows#ALERT}, of which the last two are null unless the alert has to be unpacked. */
    private static final String SELECT = "SELECT id, CASE WHEN " + COMPLETE + " THEN NULL ELSE document END,"
            + " CASE WHEN " + COMPLETE + " THEN NULL ELSE packed END, cluster, alert_type, subject, node, severity,"
            + " fired_at, resolved_at, state, suppression, suppressed_by, acted_by, acknowledged_at";

    private static final String WORDING = ", message, labels";
    private static final String INCOMPLETE = "SELECT " + Rows.ALERT
            + " FROM alert WHERE id > ? AND (summary_revision IS NULL OR summary_revision <> revision) ORDER BY id LIMIT "
            + SLICE;

    /** Only as it was read, as the owner of the cluster may have written it since. */
    private static final String SUMMARIZE = """
            UPDATE alert SET summary_revision = revision, suppression = ?, suppressed_by = ?,
                acted_by = COALESCE(acted_by, ?), labels = ?
            WHERE id = ? AND revision = ?""";

    private final ReadPool reader;
    private final WriteThread writer;
    private final Rows rows;

    /** The last id that {@link #completeOld} has looked at; null once it has seen all. */
    private String completedUpTo = "";

    AlertSummaries(ReadPool reader, WriteThread writer, Rows rows) {
        this.reader = reader;
        this.writer = writer;
        this.rows = rows;
    }

    /**
     * The alerts that fired in a time, the newest first, without the changes that scripts have reported.
     *
     * @param until the first instant after that time
     * @param worded whether they have their {@link AlertSummary#wording}
     */
    public List<AlertSummary> fired(Instant from, Instant until, boolean worded, int limit) {
        String sql =
                select(worded) + NOT_REPORTED + " AND fired_at >= ? AND fired_at < ? ORDER BY fired_at DESC LIMIT ?";
        return reader.read(
                "reading the alerts of a period",
                h -> StatementBatch.query(
                        h.getConnection(),
                        sql,
                        new SummaryReader(worded),
                        MicrosColumn.of(from),
                        MicrosColumn.of(until),
                        limit));
    }

    /** Those of some alerts that have fired and are stored, in any order. */
    public List<AlertSummary> of(Collection<String> ids, boolean worded) {
        return byIds(select(worded) + "fired_at IS NOT NULL AND ", ids, new SummaryReader(worded));
    }

    /** Those of a few alerts that are stored, whole and by their ids. */
    public Map<String, Alert> whole(Collection<String> ids) {
        Map<String, Alert> alerts = new HashMap<>();
        byIds("SELECT " + Rows.ALERT + " FROM alert WHERE ", ids, rows::alert)
                .forEach(alert -> alerts.put(alert.id(), alert));
        return alerts;
    }

    private static String select(boolean worded) {
        return SELECT + (worded ? WORDING : "") + " FROM alert WHERE ";
    }

    private <T> List<T> byIds(String select, Collection<String> ids, StatementBatch.RowReader<T> rowReader) {
        return reader.read("reading alerts", h -> {
            List<T> found = new ArrayList<>();
            for (List<String> some : OutboxReader.slices(ids)) {
                String sql = select + "id IN (?" + ", ?".repeat(some.size() - 1) + ")";
                found.addAll(StatementBatch.query(h.getConnection(), sql, rowReader, some.toArray()));
            }
            return found;
        });
    }

    /** Keeps equal names and labels once, as thousands of rows repeat them. */
    private final class SummaryReader implements StatementBatch.RowReader<AlertSummary> {
        private final boolean worded;
        private final Map<String, String> names = new HashMap<>();
        private final Map<String, Map<String, String>> labels = new HashMap<>();

        SummaryReader(boolean worded) {
            this.worded = worded;
        }

        @Override
        public AlertSummary read(ResultSet row) throws SQLException {
            Alert unpacked = row.getString(2) == null ? null : rows.alert(row);
            return new AlertSummary(
                    row.getString(1),
                    new AlertKey(name(row, 4), name(row, 5), name(row, 6)),
                    name(row, 7),
                    Rows.constant(Severity.class, row.getString(8)),
                    Rows.instant(row, 9),
                    Rows.instant(row, 10),
                    unpacked == null ? handling(row) : handling(unpacked, name(row, 14)),
                    !worded
                            ? null
                            : unpacked == null ? wording(row) : new Wording(unpacked.message(), unpacked.labels()),
                    unpacked != null && unpacked.change(),
                    Rows.instant(row, 15));
        }

        private String name(ResultSet row, int column) throws SQLException {
            String name = row.getString(column);
            return name == null ? null : names.computeIfAbsent(name, same -> same);
        }

        private Handling handling(ResultSet row) throws SQLException {
            String kind = row.getString(12);
            return new Handling(
                    Rows.constant(AlertState.class, row.getString(11)),
                    kind == null ? null : Rows.constant(Suppression.Kind.class, kind),
                    name(row, 13),
                    name(row, 14));
        }

        private Handling handling(Alert alert, String actedEarlier) {
            Handling now = Handling.of(alert);
            return actedEarlier == null
                    ? now
                    : new Handling(now.state(), now.suppression(), now.suppressedBy(), actedEarlier);
        }

        private Wording wording(ResultSet row) throws SQLException {
            return new Wording(row.getString(16), labels.computeIfAbsent(row.getString(17), AlertSummaries::labels));
        }
    }

    /** The value of the column {@code labels}. */
    static String labelsColumn(Alert alert) {
        List<String> texts = new ArrayList<>();
        new TreeMap<>(alert.labels()).forEach((name, value) -> texts.addAll(List.of(name, value)));
        return NameColumn.joined(texts);
    }

    private static Map<String, String> labels(String column) {
        List<String> texts = NameColumn.split(column);
        Map<String, String> labels = new HashMap<>();
        for (int i = 0; i + 1 < texts.size(); i += 2) {
            labels.put(texts.get(i), texts.get(i + 1));
        }
        return Map.copyOf(labels);
    }

    /**
     * Writes the summary columns of some of the alerts that an earlier version has stored, so that reports need not unpack them.
     * Cheap enough for every minute. Returns their number; 0 once this process has looked at all alerts.
     */
    synchronized int completeOld() {
        int all = 0;
        for (int slice = 0; slice < SLICES && completedUpTo != null; slice++) {
            List<Stored> stored =
                    reader.list("reading alerts of an earlier version", INCOMPLETE, this::stored, completedUpTo);
            if (!stored.isEmpty()) {
                String what = "completing alerts of an earlier version";
                all += BlockingResult.of(writer.run(what, c -> summarize(c, stored)), what);
            }
            completedUpTo = stored.size() < SLICE ? null : stored.get(SLICE - 1).id;
        }
        return all;
    }

    /** @param alert null if it cannot be read */
    private record Stored(String id, Alert alert) {}

    private Stored stored(ResultSet row) throws SQLException {
        try {
            return new Stored(row.getString(1), rows.alert(row));
        } catch (StoreException unreadable) {
            LOG.warn("left as it is: {}", unreadable.getMessage());
            return new Stored(row.getString(1), null);
        }
    }

    private static int summarize(Connection connection, List<Stored> stored) throws SQLException {
        try (StatementBatch batch = new StatementBatch(connection, SUMMARIZE)) {
            for (Stored one : stored) {
                if (one.alert != null) {
                    Handling handling = Handling.of(one.alert);
                    batch.add(
                            handling.suppression() == null
                                    ? null
                                    : handling.suppression().wire(),
                            handling.suppressedBy(),
                            handling.actedBy(),
                            labelsColumn(one.alert),
                            one.id,
                            one.alert.revision());
                }
            }
            return batch.execute();
        }
    }
}
