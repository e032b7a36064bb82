package io.tocsin.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.TreeMap;

/** Reads the rules that were last in force without opening the store, also beside a running process and before a migration. */
public final class RuleLookup {
    private RuleLookup() {}

    /**
     * The files of {@link Store#lastRules}, by name; none if there is no database yet. Blocks.
     *
     * @throws StoreException if the database cannot be read
     */
    public static Map<String, String> read(StoreSettings settings) {
        Database database = Database.of(settings);
        Map<String, String> files = new TreeMap<>();
        try (Connection connection = database.visitor()) {
            if (connection != null) {
                StatementBatch.each(
                        connection, SqlStore.LAST_FILES, row -> files.put(row.getString(1), row.getString(2)));
            }
            return files;
        } catch (SQLException fault) {
            throw new StoreException(database + " cannot be read (" + SqlErrors.text(fault) + ")", fault);
        }
    }
}
