package io.tocsin.bench.load;

import io.tocsin.bench.process.BenchFault;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.sqlite.SQLiteDataSource;

/**
 * Copies the stored alerts of a storm with SQLite alone: the share of the storm's time that SQLite and the disk need.
 */
final class DiskBaseline {
    /** Alerts in a transaction: about as many as the store writes in one during a storm. */
    private static final int GROUP = 5000;

    /** Those of the store's write connection. */
    private static final List<String> SETTINGS =
            List.of("journal_mode = WAL", "synchronous = FULL", "cache_size = -64000", "wal_autocheckpoint = 2560");

    private DiskBaseline() {}

    /**
     * Copies all tables into a new database beside the old one, with the same indexes and as durably. Returns the number of
     * alerts a second. Blocks.
     *
     * @throws BenchFault if the database cannot be read or copied
     */
    static double perSec(Path database) {
        try (Connection connection = open(database.resolveSibling("copy.db"));
                Statement statement = connection.createStatement()) {
            statement.execute("ATTACH '" + database.toString().replace("'", "''") + "' AS storm");
            statement.execute("PRAGMA main.page_size = " + number(statement, "PRAGMA storm.page_size"));
            for (String setting : SETTINGS) {
                statement.execute("PRAGMA " + setting);
            }
            for (String definition : texts(statement, "sql", "sql IS NOT NULL ORDER BY type DESC")) {
                statement.execute(definition);
            }
            List<String> tables = texts(statement, "name", "type = 'table'");
            connection.setAutoCommit(false);
            long alerts = number(statement, "SELECT COUNT(*) FROM storm.alert");
            long begin = System.nanoTime();
            long groups = Math.max(1, alerts / GROUP);
            for (long i = 0; i < groups; i++) {
                for (String table : tables) {
                    copy(statement, table, i, groups);
                }
                connection.commit();
            }
            return alerts * 1e9 / (System.nanoTime() - begin);
        } catch (SQLException fault) {
            throw new BenchFault("copying " + database + ": " + fault.getMessage());
        }
    }

    /** Copies one of several groups of a table, by ranges of row ids. */
    private static void copy(Statement statement, String table, long group, long groups) throws SQLException {
        long first = number(statement, "SELECT MIN(rowid) FROM storm." + table);
        long rows = number(statement, "SELECT MAX(rowid) FROM storm." + table) - first + 1;
        statement.execute("INSERT INTO main." + table + " SELECT * FROM storm." + table + " WHERE rowid >= "
                + (first + rows * group / groups) + " AND rowid < " + (first + rows * (group + 1) / groups));
    }

    /**
     * The bytes that a database needs for its tables and indexes, without free pages.
     *
     * @throws BenchFault if the database cannot be read
     */
    static long usedBytes(Path database) {
        try (Connection connection = open(database);
                Statement statement = connection.createStatement()) {
            return number(statement, "PRAGMA page_size")
                    * (number(statement, "PRAGMA page_count") - number(statement, "PRAGMA freelist_count"));
        } catch (SQLException fault) {
            throw new BenchFault("reading " + database + ": " + fault.getMessage());
        }
    }

    private static Connection open(Path database) throws SQLException {
        SQLiteDataSource source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + database.toAbsolutePath());
        return source.getConnection();
    }

    /** A column of the schema, without SQLite's own tables. */
    private static List<String> texts(Statement statement, String column, String condition) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (ResultSet found = statement.executeQuery(
                "SELECT " + column + " FROM storm.sqlite_master WHERE name NOT LIKE 'sqlite_%' AND " + condition)) {
            while (found.next()) {
                texts.add(found.getString(1));
            }
        }
        return texts;
    }

    /** The first column of the first row; 0 if it is null. */
    private static long number(Statement statement, String query) throws SQLException {
        try (ResultSet found = statement.executeQuery(query)) {
            return found.next() ? found.getLong(1) : 0;
        }
    }
}
