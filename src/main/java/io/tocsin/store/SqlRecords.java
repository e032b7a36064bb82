package io.tocsin.store;

import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.kept.RecordStore;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records in a {@link RecordTable}. */
final class SqlRecords<T> implements RecordStore<T> {
    private static final Logger LOG = LoggerFactory.getLogger(SqlRecords.class);

    /**
     * The key of a row that is inserted and deleted in one transaction. Another member that inserts it waits until that has
     * ended, so it is a lock that works on every kind of database.
     */
    private static final String LOCK_KEY = "";

    private final RecordTable<T> table;
    private final ReadPool reader;
    private final WriteThread writer;
    private final String select;
    private final String byKey;

    /** Ends where the action for a key that is taken follows. */
    private final String insert;

    /** The keys of records that cannot be read, each of which is logged once. */
    private final Set<String> unreadable = ConcurrentHashMap.newKeySet();

    /** The records that were read last, by key; null unless they are {@linkplain #restoredBy restored}. */
    private volatile Map<Object, T> known;

    SqlRecords(RecordTable<T> table, ReadPool reader, WriteThread writer) {
        this.table = table;
        this.reader = reader;
        this.writer = writer;
        String columns = String.join(", ", table.columns());
        this.select = "SELECT " + columns + " FROM " + table.name();
        this.byKey = " WHERE " + table.key() + " = ?";
        this.insert = "INSERT INTO %s (%s) VALUES (?%s) ON CONFLICT (%s) DO "
                .formatted(table.name(), columns, ", ?".repeat(table.columns().size() - 1), table.key());
    }

    /**
     * Has the records that this member has read or saved stored again if the database goes back. That suits a table with {@code
     * updated_at} whose records end but are not removed.
     */
    SqlRecords<T> restoredBy(Rewinds rewinds) {
        if (rewinds.onRewind(this::saveKnown)) {
            known = new ConcurrentSkipListMap<>();
        }
        return this;
    }

    private int saveKnown(Connection connection) throws SQLException {
        try (StatementBatch batch = new StatementBatch(connection, upsert())) {
            // in the order of the keys, so that two members cannot deadlock
            for (T record : known.values()) {
                batch.add(table.values().apply(record).toArray());
            }
            return batch.execute();
        }
    }

    private Object key(T record) {
        return table.values().apply(record).get(0);
    }

    private void remember(T record) {
        if (known != null) {
            known.put(key(record), record);
        }
    }

    private boolean rememberIf(boolean stored, List<T> records) {
        if (stored) {
            records.forEach(this::remember);
        }
        return stored;
    }

    @Override
    public CompletionStage<Void> save(T record) {
        return write("storing", upsert(), table.values().apply(record).toArray())
                .thenRun(() -> remember(record));
    }

    private String upsert() {
        String update = table.columns().stream()
                .skip(1)
                .map(column -> column + " = excluded." + column)
                .collect(Collectors.joining(", ", "UPDATE SET ", ""));
        String unlessOlder = table.columns().contains("updated_at")
                ? " WHERE excluded.updated_at >= " + table.name() + ".updated_at"
                : "";
        return insert + update + unlessOlder;
    }

    @Override
    public CompletionStage<Boolean> saveAllIf(List<T> records, Predicate<List<T>> condition) {
        return writer.run("storing " + table.kind() + "s", c -> {
                    lock(c, records.get(0));
                    List<Optional<T>> stored = StatementBatch.query(c, select, this::valid);
                    if (!condition.test(
                            stored.stream().flatMap(Optional::stream).toList())) {
                        return false;
                    }
                    for (T record : records) {
                        StatementBatch.update(
                                c, upsert(), table.values().apply(record).toArray());
                    }
                    return true;
                })
                .thenApply(stored -> rememberIf(stored, records));
    }

    /** Holds the lock of {@link #LOCK_KEY} until the transaction ends; any record fills the other columns. */
    private void lock(Connection connection, T any) throws SQLException {
        Object[] lock = table.values().apply(any).toArray();
        lock[0] = LOCK_KEY;
        StatementBatch.update(connection, insert + "NOTHING", lock);
        StatementBatch.update(connection, "DELETE FROM " + table.name() + byKey, LOCK_KEY);
    }

    @Override
    public CompletionStage<Optional<T>> add(T record) {
        Object[] values = table.values().apply(record).toArray();
        return writer.run(
                "storing a " + table.kind(),
                c -> StatementBatch.update(c, insert + "NOTHING", values) > 0 ? Optional.empty() : find(c, values[0]));
    }

    @Override
    public CompletionStage<Boolean> addWithin(T record, int most, Instant now) {
        Object[] values = table.values().apply(record).toArray();
        String count = "SELECT count(*) FROM " + table.name() + " WHERE " + table.expiry() + " > ?";
        return writer.run("storing a " + table.kind(), c -> {
                    lock(c, record);
                    long present = StatementBatch.first(c, count, row -> row.getLong(1), MicrosColumn.of(now))
                            .orElseThrow();
                    return present < most && StatementBatch.update(c, insert + "NOTHING", values) > 0;
                })
                .thenApply(stored -> rememberIf(stored, List.of(record)));
    }

    @Override
    public CompletionStage<Void> remove(String key) {
        return write("deleting", "DELETE FROM " + table.name() + byKey, key);
    }

    private CompletionStage<Void> write(String doing, String sql, Object... values) {
        return writer.run(doing + " a " + table.kind(), c -> StatementBatch.update(c, sql, values))
                .thenAccept(rows -> {});
    }

    @Override
    public Optional<T> find(String key) {
        return reader.read("reading a " + table.kind(), h -> find(h.getConnection(), key));
    }

    @Override
    public CompletionStage<Optional<T>> findAsync(String key) {
        return reader.readAsync("reading a " + table.kind(), h -> find(h.getConnection(), key));
    }

    private Optional<T> find(Connection connection, Object key) throws SQLException {
        Optional<T> found = StatementBatch.first(connection, select + byKey, table.reader(), key);
        found.ifPresent(this::remember);
        return found;
    }

    @Override
    public List<T> all() {
        String sql = select + " ORDER BY " + table.order() + ", " + table.key();
        Set<Object> deleted = known == null ? null : new HashSet<>(known.keySet());
        List<Optional<T>> rows = reader.list("reading the " + table.kind() + "s", sql, this::valid);
        List<T> all = rows.stream().flatMap(Optional::stream).toList();
        if (deleted != null) {
            for (T record : all) {
                deleted.remove(key(record));
                remember(record);
            }
            deleted.forEach(known::remove);
        }
        return all;
    }

    /** Empty for a row that is no valid record, so that the others stay in force. */
    private Optional<T> valid(ResultSet row) throws SQLException {
        try {
            return Optional.of(table.reader().read(row));
        } catch (IllegalArgumentException invalid) {
            String key = row.getString(1);
            if (unreadable.add(key)) {
                LOG.error(
                        LogFamily.FAILURE,
                        "❌ the stored {} {} is ignored: {}",
                        table.kind(),
                        key,
                        invalid.getMessage());
            }
            return Optional.empty();
        }
    }
}
