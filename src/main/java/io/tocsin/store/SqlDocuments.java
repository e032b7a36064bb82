package io.tocsin.store;

import io.tocsin.model.Text;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * The documents of one kind, in the table {@code document} or in the kind's own. A write succeeds only if the row is still as it
 * was read. It compares the text too, because the version begins again when a document is removed and added.
 */
final class SqlDocuments implements DocumentStore {
    // %1$s is the table, and %2$s the condition for the rows of the kind
    private static final String ONE = "SELECT document, version FROM %1$s WHERE %2$s AND name = ?";
    private static final String ALL = "SELECT name, document FROM %1$s WHERE %2$s ORDER BY name";
    private static final String CONTAINING =
            "SELECT name, document FROM %1$s WHERE %2$s AND REPLACE(document, ?, '') <> document";
    private static final String AS_READ = " WHERE %2$s AND name = ? AND version = ? AND document = ?";
    private static final String CHANGE = "UPDATE %1$s SET document = ?, version = version + 1" + AS_READ;
    private static final String REMOVE = "DELETE FROM %1$s" + AS_READ;

    // %3$s and %4$s are the column of the kind and its value, where the table has one
    private static final String ADD = """
            INSERT INTO %1$s (%3$s name, document, version)
            SELECT %4$s ?, ?, 1 WHERE (SELECT COUNT(*) FROM %1$s WHERE %2$s) < ?
            ON CONFLICT (%3$s name) DO NOTHING""";

    private static final String RESTORE = """
            INSERT INTO %1$s (%3$s name, document, version) VALUES (%4$s ?, ?, ?)
            ON CONFLICT (%3$s name) DO UPDATE SET document = excluded.document, version = excluded.version
            WHERE excluded.version > %1$s.version""";
    private static final String REMOVE_AGAIN = "DELETE FROM %1$s WHERE %2$s AND name = ? AND version < ?";

    /** Attempts before the update fails because other members keep changing the same document. */
    private static final int MOST_ATTEMPTS = 20;

    private final ReadPool reader;
    private final WriteThread writer;
    private final Rewinds rewinds;
    private final DocumentKind kind;

    SqlDocuments(DocumentKind kind, ReadPool reader, WriteThread writer, Rewinds rewinds) {
        this.rewinds = rewinds;
        this.kind = kind;
        this.reader = reader;
        this.writer = writer;
    }

    @Override
    public DocumentKind kind() {
        return kind;
    }

    /** The name of a kind has only letters, digits and underscores, so it can stand in a statement. */
    private String sql(String template) {
        String literal = "'" + kind.name() + "'";
        return kind.hasOwnTable()
                ? template.formatted(kind.name(), "1 = 1", "", "")
                : template.formatted("document", "kind = " + literal, "kind,", literal + ",");
    }

    @Override
    public CompletionStage<String> update(String name, boolean limited, UnaryOperator<String> change) {
        CompletableFuture<String> done = new CompletableFuture<>();
        store(name, limited, change).whenComplete((stored, fault) -> {
            if (fault == null) {
                repeatIfLost(name, stored);
                done.complete(stored.document);
            } else {
                done.completeExceptionally(fault);
            }
        });
        return done;
    }

    /** A check-in that the database loses would page about a job that has run. */
    private void repeatIfLost(String name, Stored stored) {
        if (kind.equals(DocumentKind.CHECK_INS)) {
            rewinds.repeatIfLost(c -> stored.document == null
                    ? StatementBatch.update(c, sql(REMOVE_AGAIN), name, stored.version)
                    : StatementBatch.update(c, sql(RESTORE), name, stored.document, stored.version));
        }
    }

    private CompletionStage<Stored> store(String name, boolean limited, UnaryOperator<String> change) {
        return writer.run("storing a " + kind.noun(), c -> {
            for (int i = 0; i < MOST_ATTEMPTS; i++) {
                Stored before = read(c, name);
                String after = change.apply(before.document);
                if (after == null && before.document == null
                        || write(c, name, before, after, limited ? MOST : Integer.MAX_VALUE) > 0) {
                    return new Stored(after, before.version + 1);
                }
                if (before.document == null && read(c, name).document == null) {
                    return before;
                }
            }
            throw new StoreException(
                    "the " + kind.noun() + " " + Text.clean(name) + " is constantly being changed by other members",
                    null);
        });
    }

    @Override
    public String read(String name) {
        return reader.read("reading a " + kind.noun(), h -> read(h.getConnection(), name).document);
    }

    private record Stored(String document, long version) {}

    private Stored read(Connection connection, String name) throws SQLException {
        return StatementBatch.first(connection, sql(ONE), row -> new Stored(row.getString(1), row.getLong(2)), name)
                .orElse(new Stored(null, 0));
    }

    private int write(Connection c, String name, Stored before, String after, int most) throws SQLException {
        if (before.document == null) {
            return StatementBatch.update(c, sql(ADD), name, after, most);
        }
        return after == null
                ? StatementBatch.update(c, sql(REMOVE), name, before.version, before.document)
                : StatementBatch.update(c, sql(CHANGE), after, name, before.version, before.document);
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
        return reader.read("reading the " + kind.noun() + "s", h -> {
            Map<String, String> documents = new LinkedHashMap<>();
            h.select(sql(query), arguments)
                    .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
                    .forEach(one -> documents.put(one.getKey(), one.getValue()));
            return documents;
        });
    }
}
