package io.tocsin.store;

import io.tocsin.store.kept.Diagnostics;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Stored diagnostics in SQL. */
final class SqlDiagnostics {
    private static final String COLUMNS = "SELECT at, epoch, seq, cluster, document FROM diagnostic";

    private final ReadPool reader;
    private final StoredAlertJson json = new StoredAlertJson();

    SqlDiagnostics(ReadPool reader) {
        this.reader = reader;
    }

    Diagnostics.Page page(Diagnostics.Query query) {
        ConditionalQuery select = new ConditionalQuery(COLUMNS);
        select.equal("cluster", query.cluster());
        select.equal("type", query.type());
        select.equal("node", query.node());
        select.equal("alert_id", query.alertId());
        if (query.cursor() != null) {
            select.and("(at, epoch, seq, cluster) < (?, ?, ?, ?)", key(query.cursor()));
        }
        int limit = query.limit();
        String order = " ORDER BY at DESC, epoch DESC, seq DESC, cluster DESC LIMIT ?";
        List<Diagnostics.Entry> found = select.list(reader, "reading diagnostics", order, limit + 1, this::entry);
        if (found.size() <= limit) {
            return new Diagnostics.Page(List.copyOf(found), null);
        }
        List<Diagnostics.Entry> page = List.copyOf(found.subList(0, limit));
        return new Diagnostics.Page(page, page.get(limit - 1).id());
    }

    Optional<Diagnostics.Entry> one(String id) {
        Object[] key;
        try {
            key = key(id);
        } catch (IllegalArgumentException none) {
            return Optional.empty();
        }
        String sql = COLUMNS + " WHERE at = ? AND epoch = ? AND seq = ? AND cluster = ?";
        return reader.first("reading a diagnostic", sql, this::entry, key);
    }

    /** Its id is also the cursor of the place after it. */
    private Diagnostics.Entry entry(ResultSet row) throws SQLException {
        PageCursor id = new PageCursor(row.getLong(1), row.getLong(2) + ":" + row.getLong(3) + ":" + row.getString(4));
        return new Diagnostics.Entry(id.text(), Rows.instant(row, 1), json.telemetry(row.getString(5)));
    }

    /** The columns {@code at}, {@code epoch}, {@code seq} and {@code cluster} in an id. */
    private static Object[] key(String id) {
        PageCursor cursor = PageCursor.of(id);
        String[] rest = cursor.id().split(":", 3);
        try {
            return new Object[] {cursor.micros(), Long.parseLong(rest[0]), Long.parseLong(rest[1]), rest[2]};
        } catch (NumberFormatException | IndexOutOfBoundsException unreadable) {
            throw PageCursor.invalid(id, unreadable);
        }
    }
}
