package io.tocsin.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Reads the names of the known nodes without opening the store, also beside a running process. */
public final class NodeLookup {
    private NodeLookup() {}

    /**
     * The nodes of all clusters; none if there is no database yet. Blocks.
     *
     * @throws StoreException if the database cannot be read
     */
    public static List<String> read(StoreSettings settings) {
        Database database = Database.of(settings);
        try (Connection connection = database.visitor()) {
            return connection == null
                    ? List.of()
                    : StatementBatch.query(connection, "SELECT DISTINCT node FROM source", row -> row.getString(1));
        } catch (SQLException fault) {
            throw new StoreException(database + " cannot be read (" + SqlErrors.text(fault) + ")", fault);
        }
    }
}
