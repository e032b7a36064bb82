package io.tocsin.store;

import io.tocsin.model.Limit;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.kept.SentMessage;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages that were sent, for reports. They are written together about once a second, so that no delivery waits for them and
 * few commits do. During an outage of the store they wait in memory; a killed process loses those that wait.
 */
public final class MessageLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MessageLog.class);

    @Limit("sent messages that wait to be stored for reports")
    private static final int MOST_WAITING = 20_000;

    private static final int SLICE = 500;
    private static final Executor IN_A_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run);

    private static final String WRITE = """
            INSERT INTO message (id, at, receiver, person, kind, outcome, alerts, version) VALUES (?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (id) DO UPDATE SET outcome = excluded.outcome, alerts = excluded.alerts, version = excluded.version
            WHERE excluded.version > message.version""";
    private static final String PERSONAL = """
            SELECT id, at, receiver, person, kind, outcome, alerts, version FROM message
            WHERE at >= ? AND at < ? AND (person IS NOT NULL OR kind = 'page') ORDER BY at DESC LIMIT ?""";
    private static final String COUNTS = """
            SELECT receiver, COUNT(*), SUM(CASE WHEN outcome = 'failed' THEN 1 ELSE 0 END) FROM message
            WHERE at >= ? AND at < ? GROUP BY receiver""";

    private final ReadPool reader;
    private final WriteThread writer;

    /** Oldest first; guarded by this, like the three fields below. */
    private final List<SentMessage> waiting = new ArrayList<>();

    private boolean scheduled;
    private boolean closed;
    private long dropped;

    /**
     * The messages to one receiver.
     *
     * @param failed how many of them the service has reported as not arrived
     */
    public record Count(long messages, long failed) {}

    MessageLog(ReadPool reader, WriteThread writer) {
        this.reader = reader;
        this.writer = writer;
    }

    /** Stores a message soon. Never blocks; any thread. */
    public synchronized void add(SentMessage message) {
        if (waiting.size() >= MOST_WAITING) {
            if (dropped++ == 0) {
                LOG.warn(
                        LogFamily.FAILURE,
                        "⚠️ reports will miss messages: {} that were sent wait for the store already",
                        MOST_WAITING);
            }
            return;
        }
        waiting.add(message);
        if (!scheduled) {
            scheduled = true;
            IN_A_SECOND.execute(this::writeNext);
        }
    }

    private void writeNext() {
        List<SentMessage> slice;
        synchronized (this) {
            if (closed) {
                return;
            }
            slice = List.copyOf(waiting.subList(0, Math.min(SLICE, waiting.size())));
        }
        write(slice).whenComplete((rows, fault) -> {
            if (written(fault == null ? slice.size() : 0)) {
                writeNext();
            }
        });
    }

    /** Returns whether a whole slice can follow at once; otherwise what is left follows in a second. */
    private synchronized boolean written(int messages) {
        waiting.subList(0, messages).clear();
        if (messages > 0 && waiting.size() >= SLICE) {
            return true;
        }
        scheduled = !waiting.isEmpty();
        if (scheduled) {
            IN_A_SECOND.execute(this::writeNext);
        } else if (dropped > 0) {
            LOG.warn(LogFamily.FAILURE, "⚠️ reports miss {} messages that were sent while the store was away", dropped);
            dropped = 0;
        }
        return false;
    }

    private CompletableFuture<Integer> write(List<SentMessage> messages) {
        return writer.run("storing sent messages", connection -> write(connection, messages));
    }

    private static int write(Connection connection, List<SentMessage> messages) throws SQLException {
        // a statement that the driver has merged from several may change each row only once
        Map<String, SentMessage> latest = new TreeMap<>();
        messages.forEach(one -> latest.merge(one.id(), one, (a, b) -> a.version() > b.version() ? a : b));
        try (StatementBatch batch = new StatementBatch(connection, WRITE)) {
            for (SentMessage one : latest.values()) {
                batch.add(
                        one.id(),
                        MicrosColumn.of(one.at()),
                        one.receiver(),
                        one.person(),
                        one.kind().wire(),
                        one.outcome().wire(),
                        NameColumn.joined(one.alertIds()),
                        one.version());
            }
            return batch.execute();
        }
    }

    /**
     * The messages of a time that went to a person or are pages, the newest first. Blocks.
     *
     * @param until the first instant after that time
     */
    public List<SentMessage> personalAndPages(Instant from, Instant until, int limit) {
        return reader.read(
                "reading sent messages",
                h -> StatementBatch.query(
                        h.getConnection(),
                        PERSONAL,
                        MessageLog::message,
                        MicrosColumn.of(from),
                        MicrosColumn.of(until),
                        limit));
    }

    private static SentMessage message(ResultSet row) throws SQLException {
        return new SentMessage(
                row.getString(1),
                Rows.instant(row, 2),
                row.getString(3),
                row.getString(4),
                Rows.constant(SentMessage.Kind.class, row.getString(5)),
                Rows.constant(SentMessage.Outcome.class, row.getString(6)),
                NameColumn.split(row.getString(7)),
                row.getLong(8));
    }

    /** All messages of a time by their receiver, sorted by its name. Blocks. */
    public Map<String, Count> byReceiver(Instant from, Instant until) {
        Map<String, Count> counts = new TreeMap<>();
        reader.list(
                        "counting sent messages",
                        COUNTS,
                        row -> Map.entry(row.getString(1), new Count(row.getLong(2), row.getLong(3))),
                        MicrosColumn.of(from),
                        MicrosColumn.of(until))
                .forEach(one -> counts.put(one.getKey(), one.getValue()));
        return counts;
    }

    /** Hands what waits to the write thread, which writes it before it ends. */
    @Override
    public void close() {
        List<SentMessage> rest;
        synchronized (this) {
            closed = true;
            rest = List.copyOf(waiting);
        }
        for (int from = 0; from < rest.size(); from += SLICE) {
            List<SentMessage> slice = rest.subList(from, Math.min(from + SLICE, rest.size()));
            write(slice).exceptionally(fault -> {
                LOG.warn(
                        LogFamily.FAILURE,
                        "⚠️ reports will miss {} sent messages: {}",
                        slice.size(),
                        fault.getMessage());
                return 0;
            });
        }
    }
}
