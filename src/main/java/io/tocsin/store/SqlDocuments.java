package io.tocsin.store;

import io.tocsin.model.Text;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** Documents in a table with the columns {@code name}, {@code document} and {@code version}. */
final class SqlDocuments implements DocumentStore {
    private static final String ONE = "SELECT document, version FROM %s WHERE name = ?";
    private static final String ALL = "SELECT name, document FROM %s ORDER BY name";

    private static final String CONTAINING = "SELECT name, document FROM %s WHERE REPLACE(document, ?, '') <> document";
    private static final String ADD = """
            INSERT INTO %1$s (name, document, version)
            SELECT ?, ?, 1 WHERE (SELECT COUNT(*) FROM %1$s) < ?
            ON CONFLICT (name) DO NOTHING""";
    private static final String CHANGE =
            "UPDATE %s SET document = ?, version = version + 1 WHERE name = ? AND version = ?";
    private static final String REMOVE = "DELETE FROM %s WHERE name = ? AND version = ?";

    /** Attempts before the update fails because other members keep changing the same document. */
    private static final int MOST_ATTEMPTS = 20;

    private final ReadPool reader;
    private final WriteThread writer;
    private final String table;
    private final String kind;

    /** @param kind what a document is, for messages: {@code check-in} */
    SqlDocuments(String table, String kind, ReadPool reader, WriteThread writer) {
        this.table = table;
        this.kind = kind;
        this.reader = reader;
        this.writer = writer;
    }

    @Override
    public CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change) {
        return writer.run("storing a " + kind, c -> {
            for (int i = 0; i < MOST_ATTEMPTS; i++) {
                Stored before = read(c, name);
                String after = change.apply(before.document);
                if (after == null && before.document == null
                        || write(c, name, before, after, limited ? MOST : Integer.MAX_VALUE) > 0) {
                    return after;
                }
                if (before.document == null && read(c, name).document == null) {
                    return null;
                }
            }
            throw new StoreException(
                    "the " + kind + " " + Text.clean(name) + " is constantly being changed by other members", null);
        });
    }

    @Override
    public String read(String name) {
        return reader.read("reading a " + kind, h -> read(h.getConnection(), name).document);
    }

    private record Stored(String document, long version) {}

    private Stored read(Connection connection, String name) throws SQLException {
        return StatementBatch.first(
                        connection, ONE.formatted(table), row -> new Stored(row.getString(1), row.getLong(2)), name)
                .orElse(new Stored(null, 0));
    }

    private int write(Connection c, String name, Stored before, String after, int most) throws SQLException {
        if (before.document == null) {
            return StatementBatch.update(c, ADD.formatted(table), name, after, most);
        }
        return after == null
                ? StatementBatch.update(c, REMOVE.formatted(table), name, before.version)
                : StatementBatch.update(c, CHANGE.formatted(table), after, name, before.version);
    }

    @Override
    public Map<String, String> all() {
        return documents(ALL);
    }

    @Override
    public Map<String, String> containing(String text) {
        return documents(CONTAINING, text);
    }

    private Map<String, String> documents(String query, Object... arguments) {
        return reader.read("reading the " + kind + "s", h -> {
            Map<String, String> documents = new LinkedHashMap<>();
            h.select(query.formatted(table), arguments)
                    .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                    .forEach(one -> documents.put(one.getKey(), one.getValue()));
            return documents;
        });
    }
}
