package io.tocsin.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;

/** Reads the rotas in force without opening the store, also beside a running process and before a migration. */
public final class RotaLookup {
    /** The name of the document of {@link DocumentKind#ON_CALL} with the rotas in force. */
    public static final String ROTAS = "rotas";

    /** What that document is after an upgrade from a version that stored no rotas. */
    public static final String OF_EARLIER_VERSION = "{\"earlier_version\":true}";

    private RotaLookup() {}

    /**
     * The document {@link #ROTAS} as the next start will find it; null if there is none. Blocks.
     *
     * @throws StoreException if the database cannot be read
     */
    public static String read(StoreSettings settings) {
        Database database = Database.of(settings);
        try (Connection connection = database.visitor()) {
            if (connection == null) {
                return null;
            }
            if (has(connection, "oncall")) {
                return first(connection, "SELECT document FROM oncall WHERE name = ?", ROTAS);
            }
            boolean used =
                    has(connection, "rule_set") && first(connection, "SELECT hash FROM rule_set LIMIT 1") != null;
            return used ? OF_EARLIER_VERSION : null;
        } catch (SQLException fault) {
            throw new StoreException(database + " cannot be read (" + SqlErrors.text(fault) + ")", fault);
        }
    }

    private static boolean has(Connection connection, String table) throws SQLException {
        try (ResultSet tables = connection.getMetaData().getTables(null, connection.getSchema(), table, null)) {
            return tables.next();
        }
    }

    private static String first(Connection connection, String query, Object... values) throws SQLException {
        return StatementBatch.first(connection, query, row -> row.getString(1), values)
                .orElse(null);
    }
}
