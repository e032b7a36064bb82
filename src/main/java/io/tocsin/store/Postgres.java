package io.tocsin.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ssl.DefaultJavaSSLFactory;

/** A database of a PostgreSQL server, which several processes can share. */
public final class Postgres implements Database {
    /** The oldest supported version of the server. */
    static final int OLDEST = 14;

    /**
     * A writer that is frozen or cut off must not block other processes by its locks: the server ends its statement or its
     * session. Waiting for a lock ends before the server checks for deadlocks.
     */
    private static final String WRITER = "SET statement_timeout = 1000; SET lock_timeout = 500;"
            + " SET idle_in_transaction_session_timeout = 1000;"
            // commits are durable, whatever the server's default is
            + " SELECT set_config('synchronous_commit', 'on', false)"
            + " WHERE current_setting('synchronous_commit') = 'off'";

    private static final String READER =
            "SET default_transaction_read_only = on; SET statement_timeout = 10000; SET lock_timeout = 2000;"
                    + " SET idle_in_transaction_session_timeout = 10000;"
                    // the best plan depends on the size of the backlog
                    + " SET plan_cache_mode = force_custom_plan";

    /** A migration may take long, but must not wait long for a lock, as all other sessions then wait for it. */
    private static final String MIGRATION = "SET statement_timeout = 0; SET lock_timeout = 10000";

    /** A server that was started at the same time as this process answers late. */
    private static final Duration START_PATIENCE = Duration.ofSeconds(10);

    private static final Duration WRITER_PATIENCE = Duration.ofSeconds(4);
    private static final Duration READER_PATIENCE = Duration.ofSeconds(12);
    private static final Duration MIGRATION_PATIENCE = Duration.ofMinutes(10);

    /** Rows fetched at a time, so that the server sees a process that froze while it read a long result as idle. */
    private static final int FETCH = 1000;

    /** The driver's default puts thousands of rows into one statement, which a slow server cannot end within its time limit. */
    private static final int ROWS_PER_INSERT = 32;

    private final PostgresSettings settings;

    Postgres(PostgresSettings settings) {
        this.settings = settings;
    }

    @Override
    public void prepare() {
        PostgresCheck check = new PostgresCheck(settings);
        PGSimpleDataSource source = source("start", START_PATIENCE);
        if (START_PATIENCE.compareTo(settings.connectTimeout()) > 0) {
            limitConnecting(source, START_PATIENCE);
        }
        try (Connection connection = source.getConnection();
                Connection other = source.getConnection()) {
            boolean empty = check.usable(connection);
            check.ownSession(connection, other);
            if (!empty && Schema.isCurrent(connection)) {
                return;
            }
            RollingUpgradeCheck.refuseBesideOldMembers(connection, toString());
        } catch (SQLException fault) {
            throw check.refused(fault);
        }
        // a pooler such as PgBouncer accepts no options when a connection begins
        Schema.migrate(source("schema", MIGRATION_PATIENCE), toString(), MIGRATION);
    }

    @Override
    public Connection writer() throws SQLException {
        Connection connection = source("writer", WRITER_PATIENCE).getConnection();
        try (Statement statement = connection.createStatement()) {
            statement.execute(WRITER);
            // after waiting for a lock, a statement must see what the holder of the lock committed
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException fault) {
            connection.close();
            throw fault;
        }
    }

    /**
     * Opens a connection without the store's time limits, to create and drop databases.
     *
     * @throws StoreException if the server refuses it, with what to do
     */
    public static Connection admin(PostgresSettings server) {
        try {
            return new Postgres(server).source("admin", MIGRATION_PATIENCE).getConnection();
        } catch (SQLException fault) {
            throw new PostgresCheck(server).refused(fault);
        }
    }

    @Override
    public Connection visitor() throws SQLException {
        return readers().getConnection();
    }

    @Override
    public DataSource readers() {
        return source("reader", READER_PATIENCE);
    }

    @Override
    public String readOnly() {
        return READER;
    }

    @Override
    public int pool() {
        return settings.pool();
    }

    @Override
    public Optional<SqliteFile> openFile() {
        return Optional.empty();
    }

    /**
     * Connections for one purpose.
     *
     * @param purpose shown to administrators as a part of the application name
     * @param patience how long the server may be silent before a connection counts as broken
     */
    private PGSimpleDataSource source(String purpose, Duration patience) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        String host = settings.host();
        source.setServerNames(new String[] {host.contains(":") ? "[" + host + "]" : host});
        source.setPortNumbers(new int[] {settings.port()});
        source.setDatabaseName(settings.database());
        source.setUser(settings.user());
        if (settings.password() != null) {
            source.setPassword(settings.password().reveal());
        }
        source.setSslMode(settings.tls().wire());
        if (settings.rootCert() != null) {
            source.setSslRootCert(settings.rootCert().toString());
        } else if (settings.tls() == PostgresSettings.Tls.VERIFY_FULL) {
            source.setSslfactory(DefaultJavaSSLFactory.class.getName());
        }
        source.setGssEncMode("disable");
        source.setApplicationName("tocsin " + purpose);
        limitConnecting(source, settings.connectTimeout());
        source.setSocketTimeout((int) patience.toSeconds());
        source.setTcpKeepAlive(true);
        source.setReWriteBatchedInserts(true);
        source.setReWriteBatchedInsertsSize(ROWS_PER_INSERT);
        source.setDefaultRowFetchSize(FETCH);
        source.setAssumeMinServerVersion(Integer.toString(OLDEST));
        // error details of the server quote values, and so the texts of alerts
        source.setLogServerErrorDetail(false);
        return source;
    }

    private static void limitConnecting(PGSimpleDataSource source, Duration timeout) {
        source.setConnectTimeout((int) timeout.toSeconds());
        source.setSslResponseTimeout((int) timeout.toMillis());
    }

    @Override
    public String toString() {
        return settings.url();
    }
}
