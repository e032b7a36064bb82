package io.tocsin.it;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** Locks the SQLite file of a store, as another program would: nothing can be written until it is closed. */
public final class StoreLock implements AutoCloseable {
    private final Connection connection;

    private StoreLock(Connection connection) {
        this.connection = connection;
    }

    public static StoreLock on(Path file) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
        try (Statement statement = connection.createStatement()) {
            // longer than a machine that stalls takes for a write
            statement.execute("PRAGMA busy_timeout = 60000");
            statement.execute("BEGIN EXCLUSIVE");
        }
        return new StoreLock(connection);
    }

    public void release() throws SQLException {
        connection.close();
    }

    @Override
    public void close() throws SQLException {
        release();
    }
}
