package io.tocsin.store;

import io.tocsin.display.RuleInfo;
import io.tocsin.model.Alert;
import io.tocsin.model.RuleRef;
import io.tocsin.store.kept.Diagnostics;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The history in SQL; in degraded mode combined with the {@link Overlay}. */
final class SqlHistory implements History {
    /** A text search reads this many rows at a time, and at most {@link #MOST_ROUNDS} times for one page. */
    private static final int SEARCHED = 500;

    private static final int MOST_ROUNDS = 20;

    private static final int LONGEST_PAGE = 1000;

    /** The most slashes of a key for which the index of subjects is used: there are 15 ways to split it then. */
    private static final int MOST_SLASHES = 6;

    /** The hash in an id, up to its last character that can end a range; see {@link #idPrefix}. */
    private static final Pattern RANGE_OF_IDS = Pattern.compile("([0-9a-f]*)([0-8bce])");

    /** What a text search looks through: a document has all of it, a packed alert has columns. */
    private static final String SEARCHED_TEXT = "LOWER(document || alert_type || ' ' || subject || ' '"
            + " || COALESCE(node, '') || ' ' || COALESCE(message, ''))";

    private static final String LIVES = "SELECT " + Rows.LIFE + " FROM alert WHERE ";

    private final ReadPool reader;
    private final DegradedMode degradedMode;
    private final Rows rows;
    private final SqlDiagnostics diagnostics;
    private final SqlStats stats;

    SqlHistory(ReadPool reader, DegradedMode degradedMode, Rows rows) {
        this.reader = reader;
        this.degradedMode = degradedMode;
        this.rows = rows;
        this.diagnostics = new SqlDiagnostics(reader);
        this.stats = new SqlStats(reader, rows);
    }

    @Override
    public Page alerts(Query query) {
        return combined(() -> stored(query), (overlay, stored) -> overlay.page(query, stored));
    }

    /**
     * What the database has, combined with the overlay. It is read again if degraded mode has ended meanwhile: what the
     * overlay had may have been written after the first answer.
     */
    private <T> T combined(Supplier<T> reading, BiFunction<Overlay, T, T> combination) {
        boolean incomplete = degradedMode.servesFromMemory();
        T stored = reading.get();
        return degradedMode
                .overlaid(overlay -> combination.apply(overlay, stored))
                .orElseGet(() -> incomplete ? reading.get() : stored);
    }

    private Page stored(Query query) {
        int limit = PageCursor.limit(query.limit());
        if (query.text() == null) {
            return rows(query, PageCursor.of(query.cursor()), limit);
        }
        TextFilter filter = new TextFilter(query.text());
        List<Alert> found = new ArrayList<>();
        String next = query.cursor();
        int rounds = 0;
        do {
            Page page = rows(query, PageCursor.of(next), Math.max(limit, SEARCHED));
            page.alerts().stream().filter(filter::matches).forEach(found::add);
            next = page.next();
        } while (next != null && found.size() <= limit && ++rounds < MOST_ROUNDS);
        return PageCursor.page(found, limit, next);
    }

    @Override
    public Long count(Query query) {
        if (query.text() != null) {
            return null;
        }
        if (degradedMode.overlaid(overlay -> true).isPresent()) {
            return countPages(query);
        }
        ConditionalQuery select = new ConditionalQuery("SELECT COUNT(*) FROM (SELECT 1 AS one FROM alert");
        filter(select, query);
        return select.list(reader, "counting alerts", " LIMIT ?) matching", Integer.MAX_VALUE, row -> row.getLong(1))
                .get(0);
    }

    /** The number with the alerts that the database does not have yet. */
    private long countPages(Query query) {
        long count = 0;
        String cursor = null;
        do {
            Page page = alerts(new Query(
                    query.states(),
                    query.severities(),
                    query.cluster(),
                    query.node(),
                    query.alertType(),
                    query.key(),
                    null,
                    query.idPrefix(),
                    cursor,
                    LONGEST_PAGE));
            count += page.alerts().size();
            cursor = page.next();
        } while (cursor != null);
        return count;
    }

    private static void filter(ConditionalQuery select, Query query) {
        select.in("state", query.states());
        select.in("severity", query.severities());
        select.equal("cluster", query.cluster());
        select.equal("node", query.node());
        select.equal("alert_type", query.alertType());
        if (query.key() != null) {
            key(select, query.key());
        }
        if (query.idPrefix() != null) {
            idPrefix(select, query.idPrefix());
        }
    }

    /**
     * The range lets the database use the primary key. A PostgreSQL database may have the collation of any language, so the range
     * does not end in 9, or in a letter that some sort differently if it is doubled: "aa" in Danish, "dd" and "ff" in Welsh.
     */
    private static void idPrefix(ConditionalQuery select, String prefix) {
        select.and("SUBSTR(id, 1, ?) = ?", prefix.length(), prefix);
        Matcher bound = RANGE_OF_IDS.matcher(prefix);
        if (bound.lookingAt()) {
            select.and(
                    "id >= ? AND id < ?",
                    bound.group(),
                    bound.group(1) + (char) (bound.group(2).charAt(0) + 1));
        }
    }

    private Page rows(Query query, PageCursor cursor, int limit) {
        ConditionalQuery select = new ConditionalQuery("SELECT " + Rows.ALERT + " FROM alert");
        filter(select, query);
        if (query.text() != null) {
            select.and(SEARCHED_TEXT + " LIKE ? ESCAPE '!'", new TextFilter(query.text()).pattern());
        }
        if (cursor != null) {
            select.and("(began_at, id) < (?, ?)", cursor.micros(), cursor.id());
        }
        List<Alert> alerts = select.list(
                reader, "reading alerts", " ORDER BY began_at DESC, id DESC LIMIT ?", limit + 1, rows::alert);
        return PageCursor.page(alerts, limit, null);
    }

    /** In a key with more than two slashes any two of them may be the separators. */
    private static void key(ConditionalQuery select, String key) {
        long slashes = key.chars().filter(c -> c == '/').count();
        if (slashes < 2 || slashes > MOST_SLASHES) {
            select.and("cluster || '/' || alert_type || '/' || subject = ?", key);
            return;
        }
        List<Object> bound = new ArrayList<>();
        for (int first = key.indexOf('/'); first >= 0; first = key.indexOf('/', first + 1)) {
            for (int second = key.indexOf('/', first + 1); second >= 0; second = key.indexOf('/', second + 1)) {
                bound.add(key.substring(0, first));
                bound.add(key.substring(first + 1, second));
                bound.add(key.substring(second + 1));
            }
        }
        String split = "(cluster = ? AND alert_type = ? AND subject = ?)";
        select.and("(" + split + (" OR " + split).repeat(bound.size() / 3 - 1) + ")", bound.toArray());
    }

    @Override
    public Optional<StoredAlert> life(String alertId) {
        return degradedMode
                .overlaid(overlay -> overlay.covers(alertId) ? overlay.life(alertId) : null)
                .orElseGet(() -> reader.first("reading an alert", LIVES + "id = ?", this::life, alertId));
    }

    private StoredAlert life(ResultSet row) throws SQLException {
        return rows.life(new Rows.StoredLife(row));
    }

    @Override
    public List<StoredAlert> followers(Alert leader, int limit) {
        if (degradedMode.servesFromMemory()) {
            return List.of();
        }
        List<StoredAlert> stored = reader.list(
                "reading grouped alerts",
                LIVES + "cluster = ? AND state IN ('firing', 'acknowledged') AND suppression IS NULL"
                        + " AND suppressed_by = ? LIMIT ?",
                this::life,
                leader.cluster(),
                leader.id(),
                limit);
        // an earlier release leaves these columns as they are
        return stored.stream()
                .filter(one -> leader.id().equals(one.link().leaderId()))
                .toList();
    }

    @Override
    public List<StoredAlert> endedSince(String cluster, Instant since) {
        return reader.list(
                "reading resolved alerts",
                LIVES + "resolved_at >= ? AND cluster = ?",
                this::life,
                MicrosColumn.of(since),
                cluster);
    }

    @Override
    public List<Transition> transitions(String alertId) {
        String sql = "SELECT " + Rows.TRANSITION + " FROM transition WHERE alert_id = ? ORDER BY revision, seq";
        return combined(
                () -> reader.list("reading transitions", sql, rows::transition, alertId),
                (overlay, stored) -> overlay.transitions(alertId, stored));
    }

    @Override
    public List<Notification> notifications(String alertId) {
        String sql = "SELECT " + Rows.NOTIFICATION
                + " FROM notification n WHERE n.alert_id = ? ORDER BY n.revision, n.receiver";
        return combined(
                () -> reader.list("reading notifications", sql, rows::notification, alertId),
                (overlay, stored) -> overlay.notifications(alertId, stored));
    }

    @Override
    public Optional<RuleInfo> rule(String ruleHash, String name) {
        String sql = "SELECT file, line, family, doc, drl FROM rule WHERE hash = ? AND name = ?";
        return reader.first(
                "reading a rule",
                sql,
                row -> new RuleInfo(
                        new RuleRef(name, row.getString(1), row.getInt(2)),
                        row.getString(3),
                        row.getString(4),
                        row.getString(5)),
                ruleHash,
                name);
    }

    @Override
    public Diagnostics.Page diagnostics(Diagnostics.Query query) {
        return diagnostics.page(query);
    }

    @Override
    public Optional<Diagnostics.Entry> diagnostic(String id) {
        return diagnostics.one(id);
    }

    @Override
    public Stats stats(Instant since, Instant until) {
        return stats.within(since, until);
    }

    @Override
    public long resolvedSince(Instant since) {
        String sql = "SELECT COUNT(*) FROM alert WHERE resolved_at >= ?";
        return reader.list("counting alerts", sql, row -> row.getLong(1), MicrosColumn.of(since))
                .get(0);
    }
}
