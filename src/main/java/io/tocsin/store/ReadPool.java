package io.tocsin.store;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.tocsin.store.StatementBatch.RowReader;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.argument.AbstractArgumentFactory;
import org.jdbi.v3.core.argument.Argument;
import org.jdbi.v3.core.config.ConfigRegistry;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jdbi.v3.core.statement.TemplateEngine;
import org.jdbi.v3.core.statement.UnableToExecuteStatementException;

/** Reads on pooled connections, on the caller's thread or on threads of its own. */
final class ReadPool implements AutoCloseable {
    private static final int THREADS = 2;
    private static final int WAITING = 1000;
    private static final String PROBE = "SELECT cluster FROM owner LIMIT 1";

    private final HikariDataSource pool;
    private final Jdbi jdbi;
    private final Check check;
    private final ThreadPoolExecutor threads;
    private final AtomicBoolean probing = new AtomicBoolean();
    private volatile boolean works = true;

    /** Decides whether a connection may be read from. */
    interface Check {
        void accept(Connection connection) throws SQLException;
    }

    ReadPool(Database database, Check check) {
        this.check = check;
        HikariConfig config = new HikariConfig();
        config.setDataSource(database.readers());
        config.setPoolName("tocsin-store");
        config.setMaximumPoolSize(database.pool());
        config.setMinimumIdle(1);
        config.setConnectionTimeout(5000);
        config.setValidationTimeout(2000);
        // the database was reached a moment ago; if it does not answer now, the first read waits for it instead of the
        // start failing
        config.setInitializationFailTimeout(-1);
        config.setConnectionInitSql(database.readOnly());
        this.pool = new HikariDataSource(config);
        database.openFile()
                .ifPresent(file -> file.onMoved(() -> pool.getHikariPoolMXBean().softEvictConnections()));
        this.jdbi = Jdbi.create(pool);
        // statements have no templates, and "<" means less than
        jdbi.getConfig(SqlStatements.class).setTemplateEngine(TemplateEngine.NOP);
        jdbi.registerArgument(new TextArgument());
        AtomicInteger number = new AtomicInteger();
        this.threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(WAITING),
                task -> WriteThread.daemon(task, "tocsin-store-reader-" + number.incrementAndGet()));
    }

    /**
     * Reads on the caller's thread.
     *
     * @param what what fails if it fails, for the message
     */
    <T> T read(String what, Reading<T> reading) {
        try {
            T result = once(reading);
            works = true;
            return result;
        } catch (StoreException fault) {
            throw fault;
        } catch (RuntimeException | SQLException fault) {
            works = !SqlErrors.unavailable(fault);
            throw StoreException.of(what, fault);
        }
    }

    /** The rows of one query, read on the caller's thread. */
    <T> List<T> list(String what, String sql, RowReader<T> rows, Object... values) {
        return read(what, handle -> list(handle, sql, rows, values));
    }

    /** The same within {@link #read} or {@link #readAsync}. */
    static <T> List<T> list(Handle handle, String sql, RowReader<T> rows, Object... values) {
        return handle.select(sql, values).map((row, context) -> rows.read(row)).list();
    }

    /** The row of a query that has one at most, read on the caller's thread. */
    <T> Optional<T> first(String what, String sql, RowReader<T> rows, Object... values) {
        return list(what, sql, rows, values).stream().findFirst();
    }

    private <T> T once(Reading<T> reading) throws SQLException {
        try {
            return checked(reading);
        } catch (UnableToExecuteStatementException | SQLException fault) {
            if (!SqlErrors.sessionEnded(fault)) {
                throw fault;
            }
        }
        // the server had ended an idle session of the pool, and probably all of them
        pool.getHikariPoolMXBean().softEvictConnections();
        return checked(reading);
    }

    private <T> T checked(Reading<T> reading) throws SQLException {
        try (Handle handle = jdbi.open()) {
            check.accept(handle.getConnection());
            return reading.of(handle);
        }
    }

    /** Reads on a thread of the pool. */
    <T> CompletionStage<T> readAsync(String what, Reading<T> reading) {
        CompletableFuture<T> done = new CompletableFuture<>();
        try {
            threads.execute(() -> {
                try {
                    done.complete(read(what, reading));
                } catch (RuntimeException fault) {
                    done.completeExceptionally(fault);
                }
            });
        } catch (RejectedExecutionException busy) {
            done.completeExceptionally(new StoreException(
                    what + " failed: "
                            + (threads.isShutdown() ? "the store is closed" : WAITING + " reads wait already"),
                    null));
        }
        return done;
    }

    /** Whether the database answered the last read. If not, this starts another one, as there may be no other reads. */
    boolean works() {
        if (!works && probing.compareAndSet(false, true)) {
            readAsync(
                            "probing the database",
                            h -> h.createQuery(PROBE).mapTo(String.class).findFirst())
                    .whenComplete((found, fault) -> probing.set(false));
        }
        return works;
    }

    @Override
    public void close() {
        threads.shutdown();
        try {
            threads.awaitTermination(2, TimeUnit.SECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        pool.close();
    }

    /** Binds text as {@link StatementBatch} stores it. */
    private static final class TextArgument extends AbstractArgumentFactory<String> {
        TextArgument() {
            super(Types.VARCHAR);
        }

        @Override
        protected Argument build(String text, ConfigRegistry config) {
            return (position, statement, context) -> statement.setString(position, StatementBatch.storable(text));
        }
    }

    interface Reading<T> {
        T of(Handle handle) throws SQLException;
    }
}
