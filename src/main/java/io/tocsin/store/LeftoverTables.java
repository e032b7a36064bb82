package io.tocsin.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** Finds the tables that {@code pg_restore --clean} has left behind, as the dump of an earlier version does not have them. */
final class LeftoverTables {
    private static final String COLUMNS = """
            SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = current_schema()""";
    private static final Pattern CREATE_TABLE = Pattern.compile("(?m)^CREATE TABLE (\\w+)");
    private static final Pattern ADD_COLUMN = Pattern.compile("(?m)^ALTER TABLE (\\w+) ADD COLUMN (\\w+)");

    private LeftoverTables() {}

    /**
     * The tables that the missing scripts would create, and that exist already. Empty if the other tables have columns of those scripts
     * too: then the history is wrong, and all tables are in use.
     */
    static List<String> of(DataSource database) {
        Map<String, Set<String>> columns = new HashMap<>();
        String missing;
        try (Connection connection = database.getConnection()) {
            StatementBatch.each(
                    connection,
                    COLUMNS,
                    row -> columns.computeIfAbsent(row.getString(1), any -> new HashSet<>())
                            .add(row.getString(2)));
            missing = missingScripts(connection);
        } catch (SQLException | IOException unknown) {
            // also for SQLite, which is restored as a whole file; the caller reports the fault of the migration
            return List.of();
        }
        List<String> tables = CREATE_TABLE
                .matcher(missing)
                .results()
                .map(found -> found.group(1))
                .filter(columns::containsKey)
                .toList();
        tables.forEach(columns::remove);
        boolean inUse = ADD_COLUMN
                .matcher(missing)
                .results()
                .anyMatch(
                        found -> columns.getOrDefault(found.group(1), Set.of()).contains(found.group(2)));
        return inUse ? List.of() : tables;
    }

    private static String missingScripts(Connection connection) throws SQLException, IOException {
        long applied = StatementBatch.first(connection, "SELECT count(*) FROM " + Schema.HISTORY, row -> row.getLong(1))
                .orElseThrow();
        StringBuilder text = new StringBuilder();
        for (String script : Schema.SCRIPTS.stream().skip(applied).toList()) {
            try (InputStream in = Schema.class.getResourceAsStream("/db/migration/" + script.split(" ")[0])) {
                text.append(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        .append('\n');
            }
        }
        return text.toString();
    }
}
