package io.tocsin.store;

import io.tocsin.tracking.NotificationState;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Statistics of a time window, in SQL. */
final class SqlStats {
    private static final String FIRED = " FROM alert WHERE fired_at >= ? AND fired_at < ?";
    private static final String SUMS = "COUNT(*), COUNT(acknowledged_at), SUM(acknowledged_at - fired_at),"
            + " COUNT(resolved_at), SUM(resolved_at - fired_at)";

    private static final String WITHOUT_RULES =
            "SELECT " + Rows.ALERT + ", acknowledged_at, resolved_at, fired_at" + FIRED + " AND fired_by IS NULL";
    private static final String NOTIFICATIONS = """
            SELECT receiver, notification.state, COUNT(*), SUM(spared) FROM alert JOIN notification ON alert_id = id
            WHERE fired_at >= ? AND fired_at < ? GROUP BY receiver, notification.state""";

    private final ReadPool reader;
    private final Rows rows;

    SqlStats(ReadPool reader, Rows rows) {
        this.reader = reader;
        this.rows = rows;
    }

    History.Stats within(Instant since, Instant until) {
        Object[] period = {MicrosColumn.of(since), MicrosColumn.of(until)};
        return reader.read("reading statistics", h -> {
            Groups groups = groups(h.getConnection(), period);
            StatementBatch.each(h.getConnection(), NOTIFICATIONS, groups::addNotifications, period);
            return new History.Stats(
                    groups.all.statistics(),
                    statistics(groups.rules),
                    Collections.unmodifiableMap(groups.types),
                    statistics(groups.severities),
                    statistics(groups.nodes),
                    Collections.unmodifiableMap(groups.byReceiver),
                    Collections.unmodifiableMap(groups.suppressed),
                    Collections.unmodifiableMap(groups.grouped));
        });
    }

    private static void sums(ResultSet row, int column, AlertStatistics.Sums sums) throws SQLException {
        sums.add(
                row.getLong(column),
                row.getLong(column + 1),
                row.getDouble(column + 2),
                row.getLong(column + 3),
                row.getDouble(column + 4));
    }

    /** All sums of one pass through the alerts, as a pass takes long. */
    private static final class Groups {
        private final AlertStatistics.Sums all = new AlertStatistics.Sums();
        private final Map<String, AlertStatistics.Sums> rules = new TreeMap<>();
        private final Map<String, Long> types = new TreeMap<>();
        private final Map<String, AlertStatistics.Sums> severities = new TreeMap<>();
        private final Map<String, AlertStatistics.Sums> nodes = new TreeMap<>();
        private final Map<String, Map<String, Long>> byReceiver = new TreeMap<>();
        private final Map<String, Long> suppressed = new TreeMap<>();
        private final Map<String, Long> grouped = new TreeMap<>();
        private boolean withoutRules;

        private void add(ResultSet row) throws SQLException {
            sums(row, 5, all);
            sums(row, 5, of(severities, row.getString(1)));
            String node = row.getString(2);
            if (node != null) {
                sums(row, 5, of(nodes, node));
            }
            types.merge(row.getString(3), row.getLong(5), Long::sum);
            String firedBy = row.getString(4);
            if (firedBy == null) {
                withoutRules = true;
            } else {
                for (String rule : NameColumn.split(firedBy)) {
                    sums(row, 5, of(rules, rule));
                }
            }
        }

        private void addNotifications(ResultSet row) throws SQLException {
            String receiver = row.getString(1);
            NotificationState state = Rows.constant(NotificationState.class, row.getString(2));
            byReceiver.computeIfAbsent(receiver, any -> new TreeMap<>()).put(state.wire(), row.getLong(3));
            long spared = row.getLong(4);
            if (spared > 0 && state == NotificationState.SKIPPED) {
                suppressed.put(receiver, spared);
            } else if (spared > 0 && state == NotificationState.SENT) {
                grouped.put(receiver, spared);
            }
        }

        private static AlertStatistics.Sums of(Map<String, AlertStatistics.Sums> sums, String name) {
            return sums.computeIfAbsent(name, any -> new AlertStatistics.Sums());
        }
    }

    private Groups groups(Connection connection, Object[] period) throws SQLException {
        Groups groups = new Groups();
        String by = "severity, node, alert_type, fired_by";
        StatementBatch.each(connection, "SELECT " + by + ", " + SUMS + FIRED + " GROUP BY " + by, groups::add, period);
        if (groups.withoutRules) {
            // alerts that are older than the column fired_by have their rules in the document only
            StatementBatch.each(connection, WITHOUT_RULES, row -> addRules(row, groups), period);
        }
        return groups;
    }

    private void addRules(ResultSet row, Groups groups) throws SQLException {
        for (String rule : NameColumn.rules(rows.alert(row))) {
            Groups.of(groups.rules, rule).add(row.getLong(6), number(row, 4), number(row, 5));
        }
    }

    private static Long number(ResultSet row, int column) throws SQLException {
        long number = row.getLong(column);
        return row.wasNull() ? null : number;
    }

    private static Map<String, AlertStatistics> statistics(Map<String, AlertStatistics.Sums> sums) {
        Map<String, AlertStatistics> statistics = new TreeMap<>();
        sums.forEach((name, sum) -> statistics.put(name, sum.statistics()));
        return Collections.unmodifiableMap(statistics);
    }
}
