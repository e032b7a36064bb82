package io.tocsin.store;

import io.tocsin.FreePorts;
import io.tocsin.OtherPrograms;
import io.tocsin.platform.secret.Secret;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A real PostgreSQL server. Most tests share one, which is started when the first of them asks for a database and stopped
 * with this process; a test that kills its server starts one of its own.
 */
public final class PostgresServer implements AutoCloseable {
    /** The superuser; the server accepts any password. */
    public static final String USER = "postgres";

    private static final String TEMPLATE = "tocsin_template";
    private static final AtomicInteger NUMBER = new AtomicInteger();

    /**
     * Ends what a test has left open, too, as it may hold locks. Deleting few rows takes a seventh of the time of {@code
     * TRUNCATE}, which creates new files. A replica does not check foreign keys, so the order of the tables does not matter.
     */
    private static final String EMPTY = """
            SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity
            WHERE datname = current_database() AND pid <> pg_backend_pid();
            DO $$ DECLARE name text; BEGIN
                SET LOCAL session_replication_role = replica;
                FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = 'public' AND tablename <> 'schema_history'
                LOOP EXECUTE 'DELETE FROM ' || quote_ident(name); END LOOP;
            END $$""";

    /** The databases of {@link #database(Path)}, by directory. */
    private static final Map<Path, PostgresSettings> IN_USE = new HashMap<>();

    private static PostgresServer shared;

    private final Path folder;
    private final int port;
    private EmbeddedPostgres running;

    private PostgresServer(Path folder, int port) {
        OtherPrograms.need("PostgreSQL");
        this.folder = folder;
        this.port = port;
        start();
    }

    /** Starts another server with its data in a folder. */
    public static PostgresServer in(Path folder) {
        return new PostgresServer(folder.resolve("postgres"), FreePorts.free());
    }

    /** An empty database of the shared server. */
    public static PostgresSettings emptyDatabase() {
        return shared().create("TEMPLATE template0");
    }

    /** An empty database of the shared server; {@code how} is the end of the statement that creates it. */
    static PostgresSettings emptyDatabase(String how) {
        return shared().create(how);
    }

    /** A database of the shared server with Tocsin's schema. */
    public static PostgresSettings database() {
        return shared().create("TEMPLATE " + TEMPLATE);
    }

    /**
     * A database of the shared server with Tocsin's schema and without rows, for the tests that use a directory. Creating a
     * database takes the server a third of a second, so one is emptied and used again when its directory is deleted.
     */
    public static synchronized PostgresSettings database(Path data) {
        PostgresSettings known = IN_USE.get(data);
        if (known != null) {
            return known;
        }
        try {
            Files.createDirectories(data);
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
        PostgresSettings free = unused().filter(PostgresServer::empty).orElseGet(PostgresServer::database);
        IN_USE.put(data, free);
        return free;
    }

    private static Optional<PostgresSettings> unused() {
        Optional<Path> deleted =
                IN_USE.keySet().stream().filter(Files::notExists).findFirst();
        return deleted.map(IN_USE::remove);
    }

    /** Deletes all rows; returns false if a test has left another schema. */
    private static boolean empty(PostgresSettings database) {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(EMPTY);
            return Schema.isCurrent(connection);
        } catch (SQLException fault) {
            throw new IllegalStateException(EMPTY, fault);
        }
    }

    private static synchronized PostgresServer shared() {
        if (shared == null) {
            try {
                PostgresServer server = in(Files.createTempDirectory("tocsin-postgres"));
                // an orderly shutdown would first write all test data to the disk
                Runtime.getRuntime().addShutdownHook(new Thread(server::forget));
                server.execute("CREATE DATABASE " + TEMPLATE, "postgres");
                new Postgres(server.settings(TEMPLATE)).prepare();
                // a template is copied only while no session uses it
                server.execute(
                        "SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = '" + TEMPLATE
                                + "'",
                        "postgres");
                shared = server;
            } catch (IOException fault) {
                throw new UncheckedIOException(fault);
            }
        }
        return shared;
    }

    /** Another database of this server; {@code how} is the end of the statement that creates it. */
    public PostgresSettings create(String how) {
        String name = "tocsin_" + NUMBER.incrementAndGet();
        execute("CREATE DATABASE " + name + " " + how, "postgres");
        return settings(name);
    }

    private PostgresSettings settings(String database) {
        return new PostgresSettings(
                "127.0.0.1",
                port,
                database,
                USER,
                Secret.of("any"),
                PostgresSettings.Tls.PREFER,
                null,
                4,
                Duration.ofSeconds(10));
    }

    private void execute(String sql, String database) {
        execute(sql, settings(database));
    }

    /** Executes a statement as the superuser. */
    static void execute(String sql, PostgresSettings database) {
        try (Connection connection = connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException fault) {
            throw new IllegalStateException(sql, fault);
        }
    }

    /** Makes the shared server check the password of a role. */
    static void askForPassword(String role) {
        try {
            Path rules = shared().folder.resolve("pg_hba.conf");
            Files.writeString(rules, "host all " + role + " 127.0.0.1/32 scram-sha-256\n" + Files.readString(rules));
            shared().execute("SELECT pg_reload_conf()", "postgres");
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** A plain connection to a database of a server on this host. */
    public static Connection connect(PostgresSettings settings) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + settings.port() + "/" + settings.database(), USER, "any");
    }

    /** Starts the server, again with the same data. */
    public void start() {
        try {
            if (running != null) {
                running.close();
            }
            running = EmbeddedPostgres.builder()
                    .setPort(port)
                    .setDataDirectory(folder)
                    .setCleanDataDirectory(false)
                    .setPGStartupWait(Duration.ofSeconds(60))
                    .start();
        } catch (IOException fault) {
            throw new UncheckedIOException("the PostgreSQL server for the tests does not start", fault);
        }
    }

    /** Whether it was started and not killed since. */
    public boolean runs() {
        return Files.exists(folder.resolve("postmaster.pid"));
    }

    /** Stops the server at once, as {@code pg_ctl stop -m immediate} does: connections break, and nothing more is written. */
    public void kill() {
        if (!runs()) {
            return;
        }
        try {
            String pid =
                    Files.readAllLines(folder.resolve("postmaster.pid")).get(0).strip();
            ProcessHandle server = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
            new ProcessBuilder("kill", "-QUIT", pid).inheritIO().start().waitFor(60, TimeUnit.SECONDS);
            server.onExit().get(60, TimeUnit.SECONDS);
        } catch (NoSuchFileException ended) {
            return;
        } catch (Exception fault) {
            throw new IllegalStateException("the PostgreSQL server for the tests does not stop", fault);
        }
    }

    /** Deleting its tens of thousands of files takes ten seconds, for which the build need not wait. */
    private void forget() {
        kill();
        try {
            new ProcessBuilder("rm", "-rf", folder.getParent().toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    @Override
    public void close() throws IOException {
        running.close();
        // that gives up after five seconds, and a server that still writes would hinder the deletion of its folder
        kill();
    }
}
