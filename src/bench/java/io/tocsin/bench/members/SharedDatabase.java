package io.tocsin.bench.members;

import io.tocsin.bench.process.BenchFault;
import io.tocsin.config.Settings;
import io.tocsin.store.Postgres;
import io.tocsin.store.PostgresSettings;
import io.tocsin.store.StoreException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * An empty database for the members of a bench, on the PostgreSQL server of the configuration. Closing drops it, even
 * if it is in use; other databases of the server are not touched.
 */
final class SharedDatabase implements AutoCloseable {
    private static final String NOT_ALLOWED = "42501";

    private final PostgresSettings server;
    private final String name = "tocsin_bench_" + UUID.randomUUID().toString().substring(0, 8);
    private final String version;

    /**
     * Creates the database.
     *
     * @throws BenchFault if it cannot be created, with what to do
     */
    SharedDatabase(Settings settings) {
        server = settings.store().server();
        if (server == null) {
            throw new BenchFault(
                    "several members need PostgreSQL; write postgresql://user:password@host:5432/database");
        }
        try (Connection connection = Postgres.admin(server);
                Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery("SELECT current_setting('server_version')")) {
                row.next();
                version = row.getString(1).split(" ", 2)[0];
            }
            // this collation fits every encoding, whatever the server's default is
            statement.execute(
                    "CREATE DATABASE " + name + " TEMPLATE template0 ENCODING 'UTF8' LC_COLLATE 'C' LC_CTYPE 'C'");
        } catch (StoreException fault) {
            throw new BenchFault(fault.getMessage());
        } catch (SQLException fault) {
            throw new BenchFault(
                    NOT_ALLOWED.equals(fault.getSQLState())
                            ? server.url() + ": " + server.user()
                                    + " may not create databases, and this needs one of its own; type ALTER ROLE \""
                                    + server.user() + "\" CREATEDB there, or name another user"
                            : server.url() + ": no database can be created (" + fault.getMessage() + ")");
        }
    }

    /** The version of the server, such as {@code 17.2}. */
    String version() {
        return version;
    }

    /**
     * The settings of a member's store, as environment variables, as every user of the machine can see command lines.
     */
    Map<String, String> environment() {
        Map<String, String> variables = new HashMap<>();
        String host = server.host().contains(":") ? "[" + server.host() + "]" : server.host();
        variables.put(
                "TOCSIN__STORE__URL",
                "postgresql://" + encoded(server.user()) + "@" + host + ":" + server.port() + "/" + name);
        variables.put("TOCSIN__STORE__TLS", server.tls().wire());
        if (server.password() != null) {
            variables.put("TOCSIN__STORE__PASSWORD", server.password().reveal());
        }
        return variables;
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public void close() {
        try (Connection connection = Postgres.admin(server);
                Statement statement = connection.createStatement()) {
            statement.execute("DROP DATABASE IF EXISTS " + name + " WITH (FORCE)");
        } catch (StoreException | SQLException fault) {
            throw new BenchFault("database " + name + " on " + server.url() + " was not dropped (" + fault.getMessage()
                    + "): type DROP DATABASE " + name);
        }
    }
}
