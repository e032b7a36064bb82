package io.tocsin.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A statement that is executed for many rows, some thousands at a time. It is prepared for the first one. */
final class StatementBatch implements AutoCloseable {
    private static final int ROWS = 4000;

    private final Connection connection;
    private final String sql;
    private PreparedStatement statement;
    private int waiting;
    private int changed;

    StatementBatch(Connection connection, String sql) {
        this.connection = connection;
        this.sql = sql;
    }

    /** Adds a row: strings, numbers and nulls in the order of the placeholders. */
    void add(Object... values) throws SQLException {
        if (statement == null) {
            statement = connection.prepareStatement(sql);
        }
        bind(statement, values);
        statement.addBatch();
        if (++waiting == ROWS) {
            flush();
        }
    }

    /** Executes what is left; returns how many rows the statement changed in all. */
    int execute() throws SQLException {
        flush();
        return changed;
    }

    private void flush() throws SQLException {
        if (waiting > 0) {
            waiting = 0;
            for (int count : statement.executeBatch()) {
                changed += Math.max(count, 0);
            }
        }
    }

    @Override
    public void close() throws SQLException {
        if (statement != null) {
            statement.close();
        }
    }

    /** Executes a statement once; returns how many rows it changed. */
    static int update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, values);
            return statement.executeUpdate();
        }
    }

    /** Executes a query; returns all its rows. */
    static <T> List<T> query(Connection connection, String sql, RowReader<T> reader, Object... values)
            throws SQLException {
        List<T> all = new ArrayList<>();
        each(connection, sql, row -> all.add(reader.read(row)), values);
        return all;
    }

    /** Executes a query, and visits its rows without keeping them. */
    static void each(Connection connection, String sql, RowVisitor visitor, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            bind(statement, values);
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    visitor.visit(row);
                }
            }
        }
    }

    /** Executes a query that has one row at most. */
    static <T> Optional<T> first(Connection connection, String sql, RowReader<T> reader, Object... values)
            throws SQLException {
        return query(connection, sql, reader, values).stream().findFirst();
    }

    private static void bind(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i] instanceof String text ? storable(text) : values[i]);
        }
    }

    /** A text without zero characters: PostgreSQL refuses them, and one such row would fail a whole group. */
    static String storable(String text) {
        return text.replace('\0', '\ufffd');
    }

    /** Reads the present row of a result. */
    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Takes the present row of a result. */
    interface RowVisitor {
        void visit(ResultSet row) throws SQLException;
    }
}
