package io.tocsin.store;

import io.tocsin.model.AlertState;
import io.tocsin.model.Limit;
import io.tocsin.tracking.Notification;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Keeps what this process has committed lately, to write it again if the database loses it. Thread-safe. */
final class RecentWrites {
    @Limit("rows that a member keeps in case PostgreSQL loses them")
    private static final int MOST_ROWS = 20_000;

    private static final Duration KEPT = Duration.ofHours(1);

    // a sender that is gone may have sent what is due, so the end of its alert has to be sent too
    private static final String UNSURE = """
            UPDATE notification SET unsure = 1
            WHERE alert_id = ? AND receiver = ? AND revision = ? AND unsure = 0 AND next_attempt_at <= ?""";

    private final LongSupplier nanos;
    private final Clock clock;
    private final CoalescedWriter writer = new CoalescedWriter();
    private final Deque<Entry> entries = new ArrayDeque<>();
    private int rows;

    /**
     * One write.
     *
     * @param count that of its transaction; see {@link WriteCounter}
     * @param cluster null if it belongs to none
     */
    private record Entry(long count, long nanos, int rows, String cluster, WriteRequest.Step<?> again) {}

    RecentWrites(LongSupplier nanos, Clock clock) {
        this.nanos = nanos;
        this.clock = clock;
    }

    /**
     * Keeps the fired alerts and the notifications of a commit. Their revisions make it safe to write them after those of a later
     * owner. That is not so for sources, readings and pending alerts, which {@link ClusterRewrite} stores instead.
     */
    void add(long count, WriteRequest.Commit commit) {
        Transaction all = commit.transaction();
        List<Integer> fired = IntStream.range(0, all.changes().size())
                .filter(i -> !all.changes().get(i).discarded())
                .filter(i -> all.changes().get(i).life().alert().state() != AlertState.PENDING)
                .boxed()
                .toList();
        Transaction part = new Transaction(
                all.cluster(),
                all.epoch(),
                all.at(),
                fired.stream().map(all.changes()::get).toList(),
                all.notifications(),
                List.of(),
                List.of(),
                List.of(),
                all.forgotten(),
                all.lifeFloor(),
                List.of(),
                List.of());
        if (!part.isEmpty()) {
            List<byte[]> packed = commit.packed() == null
                    ? null
                    : fired.stream().map(commit.packed()::get).toList();
            WriteRequest.Commit kept = WriteRequest.Commit.unqueued(part, packed);
            add(new Entry(count, nanos.getAsLong(), kept.rows(), all.cluster(), c -> write(c, kept)));
        }
    }

    /** Keeps the write of one row, which must leave a later state of that row as it is. */
    void add(long count, WriteRequest.Step<?> again) {
        add(new Entry(count, nanos.getAsLong(), 1, null, again));
    }

    private synchronized void add(Entry entry) {
        entries.add(entry);
        rows += entry.rows;
        dropOld();
    }

    /** Drops the oldest writes, until those that are left are recent and within the limit. */
    synchronized void dropOld() {
        while (!entries.isEmpty() && (rows > MOST_ROWS || nanos.getAsLong() - entries.peek().nanos > KEPT.toNanos())) {
            rows -= entries.remove().rows;
        }
    }

    /** The writes after a count in their order, without those of some clusters. */
    synchronized List<WriteRequest.Step<?>> after(long count, Set<String> exceptClusters) {
        return entries.stream()
                .filter(entry ->
                        entry.count > count && (entry.cluster == null || !exceptClusters.contains(entry.cluster)))
                .<WriteRequest.Step<?>>map(Entry::again)
                .toList();
    }

    private int write(Connection connection, WriteRequest.Commit commit) throws SQLException {
        CoalescedWrites writes = new CoalescedWrites();
        writes.add(commit);
        writer.write(connection, writes);
        try (StatementBatch unsure = new StatementBatch(connection, UNSURE)) {
            for (Notification n : writes.notifications) {
                unsure.add(n.alertId(), n.receiver(), n.revision(), MicrosColumn.of(clock.instant()));
            }
            return unsure.execute();
        }
    }
}
