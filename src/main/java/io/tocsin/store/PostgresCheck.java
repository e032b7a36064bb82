package io.tocsin.store;

import io.tocsin.model.Text;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Checks whether a PostgreSQL database can be used, and says what to do if not. */
final class PostgresCheck {
    private static final int MOST_NAMED = 3;
    private static final String ABOUT = """
            SELECT current_setting('server_version_num')::int / 10000, current_setting('server_version'),
                current_setting('server_encoding'), pg_is_in_recovery(),
                current_setting('default_transaction_read_only'), current_schema(),
                current_schema() IS NOT NULL AND has_schema_privilege(current_schema(), 'CREATE')""";

    /** The tables and views of the schema, except those of extensions. */
    private static final String TABLES = """
            SELECT c.relname FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
            WHERE n.nspname = current_schema() AND c.relkind IN ('r', 'p', 'v', 'm', 'f')
              AND NOT EXISTS (SELECT 1 FROM pg_catalog.pg_depend d
                WHERE d.classid = 'pg_catalog.pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e')
            ORDER BY c.relname""";

    private static final String BEGINNING =
            "SELECT script FROM " + Schema.HISTORY + " WHERE version IS NOT NULL ORDER BY installed_rank LIMIT 1";

    private final PostgresSettings settings;
    private final String url;

    PostgresCheck(PostgresSettings settings) {
        this.settings = settings;
        this.url = settings.url();
    }

    /**
     * Checks an open database; returns whether it is empty.
     *
     * @throws StoreException if it cannot be used
     */
    boolean usable(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            about(statement);
            List<String> tables = tables(statement);
            if (!tables.isEmpty() && !areTocsins(statement, tables)) {
                String named = String.join(", ", tables.subList(0, Math.min(MOST_NAMED, tables.size())));
                throw refusal(
                        "is not Tocsin's: it contains " + Text.clean(Text.cut(named, 200))
                                + (tables.size() > MOST_NAMED ? " and " + (tables.size() - MOST_NAMED) + " more" : ""),
                        "set store.url to an empty database",
                        null);
            }
            return tables.isEmpty();
        }
    }

    /**
     * Checks that two connections have a session each. A pooler that assigns sessions by transaction would apply the settings of
     * one connection to another.
     */
    void ownSession(Connection one, Connection other) throws SQLException {
        int session = session(one);
        other.setAutoCommit(false);
        if (session(other) == session) {
            throw refusal(
                    "is behind a pooler that shares sessions between transactions",
                    "set pool_mode to session there, for this database or user",
                    null);
        }
        other.rollback();
    }

    private static int session(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet id = statement.executeQuery("SELECT pg_backend_pid()")) {
            id.next();
            return id.getInt(1);
        }
    }

    private void about(Statement statement) throws SQLException {
        try (ResultSet found = statement.executeQuery(ABOUT)) {
            found.next();
            if (found.getInt(1) < Postgres.OLDEST) {
                throw refusal(
                        "is PostgreSQL " + Text.clean(found.getString(2)),
                        "use version " + Postgres.OLDEST + " or newer",
                        null);
            }
            if (!"UTF8".equals(found.getString(3))) {
                throw refusal(
                        "is encoded in " + Text.clean(found.getString(3)),
                        "create it with TEMPLATE template0 ENCODING 'UTF8'",
                        null);
            }
            if (found.getBoolean(4)) {
                throw refusal("is a standby, which cannot be written", "set store.url to the primary", null);
            }
            if ("on".equals(found.getString(5))) {
                throw refusal("is set to read-only", "set default_transaction_read_only to off", null);
            }
            if (!found.getBoolean(7)) {
                String schema = found.getString(6);
                throw refusal(
                        settings.user() + " may not create tables in "
                                + (schema == null ? "any schema" : "schema " + Text.clean(schema)),
                        "make that role the owner of the database",
                        null);
            }
        }
    }

    private static List<String> tables(Statement statement) throws SQLException {
        List<String> tables = new ArrayList<>();
        try (ResultSet row = statement.executeQuery(TABLES)) {
            while (row.next()) {
                tables.add(row.getString(1));
            }
        }
        return tables;
    }

    private static boolean areTocsins(Statement statement, List<String> tables) throws SQLException {
        if (!tables.contains(Schema.HISTORY)) {
            return false;
        }
        try (ResultSet first = statement.executeQuery(BEGINNING)) {
            // without a row, another member runs the first script, whose tables appear before its row
            return first.next() ? Schema.BEGINNING.equals(first.getString(1)) : Schema.FIRST_TABLES.containsAll(tables);
        }
    }

    /** The exception for a failed connection, with what to do. */
    StoreException refused(SQLException fault) {
        String state = fault.getSQLState() == null ? "" : fault.getSQLState();
        String text = SqlErrors.text(fault);
        String lower = text.toLowerCase(Locale.ROOT);
        return switch (state) {
            case "28P01" ->
                refusal(
                        "does not accept the password of " + settings.user(),
                        "check store.password, or the file that store.password_file names",
                        fault);
            case "3D000" ->
                refusal(
                        "does not exist: the server has no database " + settings.database(),
                        "create it, CREATE DATABASE " + settings.database() + " OWNER " + settings.user(),
                        fault);
            case "28000" ->
                refusal(
                        "refuses the login of " + settings.user() + " (" + text + ")",
                        "check the role and its lines in pg_hba.conf",
                        fault);
            case "42501" ->
                refusal(
                        "does not give " + settings.user() + " the necessary privileges (" + text + ")",
                        "make that role the owner of the database",
                        fault);
            case "53300" ->
                refusal(
                        "accepts no more connections (" + text + ")",
                        "raise max_connections, or lower store.pool; this member needs " + (settings.pool() + 1),
                        fault);
            case "57P03" -> refusal("is starting up (" + text + ")", "try again in a moment", fault);
            default -> {
                if (lower.contains("ssl") || lower.contains("certificate") || lower.contains("could not be verified")) {
                    yield encrypted(lower, text, fault);
                }
                if (lower.contains("password") && settings.password() == null) {
                    yield refusal("asks for a password", "set store.password_file, or store.password", fault);
                }
                if (lower.contains("startup parameter")) {
                    yield refusal(
                            "is behind a pooler that refuses a connection (" + text + ")",
                            "add the parameter to ignore_startup_parameters of PgBouncer",
                            fault);
                }
                yield state.startsWith("08") || state.isEmpty()
                        ? refusal("cannot be reached (" + text + ")", "check host and port, and that it runs", fault)
                        : refusal("cannot be opened (" + text + ")", "check the server and its log", fault);
            }
        };
    }

    private StoreException encrypted(String lower, String text, SQLException fault) {
        return lower.contains("does not support ssl")
                ? refusal("offers no TLS", "turn ssl on there, or set store.tls to prefer", fault)
                : refusal(
                        "and this member do not agree on TLS (" + text + ")",
                        "check store.tls and store.tls_root_cert",
                        fault);
    }

    private StoreException refusal(String what, String hint, SQLException fault) {
        return new StoreException(url + " " + what + ": " + hint, fault);
    }
}
