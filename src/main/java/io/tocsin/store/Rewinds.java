package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.outbox.Outcome;
import io.tocsin.tracking.Notification;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that PostgreSQL has gone back in time, as it does when a lagging replica is promoted, and stores again what this process
 * knows. With SQLite it does nothing.
 *
 * <ol>
 *   <li>Each transaction begins with the {@link WriteCounter}, which tells whether the database has lost an earlier one.
 *   <li>If so, one transaction first restores the leases, the {@link RecentWrites}, the {@link RecentOutcomes}, and the silences and
 *       overrides. Until it has committed, reads fail and writes wait, as they do in an outage.
 *   <li>Each owner then {@linkplain Store#storeAgain stores its whole state}, which covers what former owners had written.
 * </ol>
 */
public final class Rewinds {
    private static final Logger LOG = LoggerFactory.getLogger(SqlStore.class);

    private static final Duration REPORTED_FOR = Duration.ofHours(1);

    /** By then the other members have stored what they know too, as they try every five seconds. */
    private static final Duration OTHERS_WITHIN = Duration.ofSeconds(10);

    /** The state of PostgreSQL for an object that is in use, which counts as a temporary fault. */
    private static final String NOT_YET = "55006";

    /** Null for SQLite. */
    private final WriteCounter counter;

    private final LongSupplier nanos;
    private final RecentWrites writes;
    private final RecentOutcomes outcomes = new RecentOutcomes();
    private final List<WriteRequest.Step<?>> records = new CopyOnWriteArrayList<>();

    /** The sessions of readers that have seen all that this process had written when they began. */
    private final Set<Connection> checked = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /** The epochs of the clusters whose owners have yet to store their state. */
    private final Map<String, Long> incomplete = new ConcurrentHashMap<>();

    private final AtomicBoolean outcomesDue = new AtomicBoolean();

    /** Null unless the database has gone back. */
    private volatile Noticed noticed;

    /** The count of the open transaction. */
    private long begun;

    private record Noticed(String problem, long nanos) {}

    Rewinds(WriteCounter counter, LongSupplier nanos, Clock clock) {
        this.counter = counter;
        this.nanos = nanos;
        this.writes = new RecentWrites(nanos, clock);
    }

    /** For an hour after the database has gone back, says so and what to check. Never blocks. */
    public Optional<String> problem() {
        return noticedWithin(REPORTED_FOR) ? Optional.of(noticed.problem) : Optional.empty();
    }

    private boolean noticedWithin(Duration time) {
        return noticed != null && nanos.getAsLong() - noticed.nanos < time.toNanos();
    }

    /** Whether the owner of a cluster has to call {@link Store#storeAgain}. Says so once, and again if that fails. Never blocks. */
    public boolean takeRequestForState(String cluster, long epoch) {
        return incomplete.remove(cluster, epoch);
    }

    void requestState(String cluster, long epoch) {
        incomplete.merge(cluster, epoch, Math::max);
    }

    /** Begins a transaction of the write thread, after another one that restores what the database has lost. */
    void begin(Connection connection, Leases leases) throws SQLException {
        if (counter == null) {
            return;
        }
        if (counter.confirmed() == 0) {
            compareWithLastRun(connection);
        }
        begun = counter.add(connection, 1);
        if (begun <= counter.confirmed()) {
            connection.rollback();
            restore(connection, leases);
            begun = counter.add(connection, 1);
        }
    }

    private void compareWithLastRun(Connection connection) throws SQLException {
        WriteCounter.Stored stored = counter.stored(connection);
        if (counter.lostBeforeStart(stored)) {
            report(
                    stored,
                    " while this member was down. Check the incidents, acknowledgements and silences since then");
        }
        WriteCounter.deleteOld(connection);
    }

    private void restore(Connection connection, Leases leases) throws SQLException {
        WriteCounter.Stored stored = counter.stored(connection);
        report(
                stored,
                ". This member stores its alerts and silences again. If a member has stopped since then, check the open incidents");
        counter.add(connection, counter.confirmed() - stored.count());
        Set<String> takenOver = leases.restore(connection);
        List<WriteRequest.Step<?>> steps = new ArrayList<>(writes.after(stored.count(), takenOver));
        steps.add(outcomes::writeAgain);
        // last, as all members write these rows and wait for one another from here on
        steps.addAll(records);
        List<String> refusals = new ArrayList<>();
        runExceptRefused(connection, steps, refusals);
        if (!refusals.isEmpty()) {
            LOG.error(LogFamily.FAILURE, "❌ a lost write cannot be stored again: {}", refusals.get(0));
            report(
                    stored,
                    ", and has refused " + Text.counted(refusals.size(), "write")
                            + " that this member repeated. The log says why. Check the silences, overrides and open incidents");
        }
        // before the commit, whose answer may get lost
        leases.heldClusters().forEach(this::requestState);
        noticed = new Noticed(noticed.problem, nanos.getAsLong());
        outcomesDue.set(true);
        connection.commit();
    }

    /**
     * Runs the steps in their order, without those that the database refuses for good, whose errors it adds to {@code refusals}. It
     * finds them by bisection, because a savepoint for each of thousands of steps would slow PostgreSQL down.
     */
    private static void runExceptRefused(Connection connection, List<WriteRequest.Step<?>> steps, List<String> refusals)
            throws SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            for (WriteRequest.Step<?> step : steps) {
                step.run(connection);
            }
        } catch (SQLException | RuntimeException fault) {
            if (SqlErrors.unavailable(fault)) {
                throw fault;
            }
            connection.rollback(before);
            if (steps.size() == 1) {
                refusals.add(SqlErrors.text(fault));
            } else {
                int half = steps.size() / 2;
                runExceptRefused(connection, steps.subList(0, half), refusals);
                runExceptRefused(connection, steps.subList(half, steps.size()), refusals);
            }
        }
        connection.releaseSavepoint(before);
    }

    private void report(WriteCounter.Stored stored, String advice) {
        String problem = "the database has gone back to "
                + (stored.at() == null ? "a time before this member started" : stored.at()) + advice
                + "; see ./tocsin help reference/postgresql#a-database-that-goes-back";
        if (noticed == null || !noticed.problem.equals(problem)) {
            LOG.error(LogFamily.FAILURE, "❌ {}", problem);
        }
        noticed = new Noticed(problem, nanos.getAsLong());
    }

    /** The transaction of the write thread has committed these requests, and perhaps a task. */
    void committed(List<WriteRequest> requests) {
        if (counter == null) {
            return;
        }
        counter.confirm(begun);
        for (WriteRequest request : requests) {
            if (request instanceof WriteRequest.Commit commit) {
                writes.add(begun, commit);
            }
        }
    }

    /** A task has committed; the step repeats its write if the database loses that. */
    void repeatIfLost(WriteRequest.Step<?> again) {
        if (counter != null) {
            writes.add(counter.confirmed(), again);
        }
    }

    /** Has a step run whenever the database has gone back; returns false if it never does. */
    boolean onRewind(WriteRequest.Step<?> step) {
        return counter != null && records.add(step);
    }

    /** Remembers what has become of a notification. */
    void remember(Outcome outcome) {
        if (counter != null) {
            outcomes.add(outcome);
        }
    }

    /** The outcome of a notification that waits only because the database has gone back. */
    Optional<Outcome> lostOutcome(Notification waiting) {
        return noticed == null ? Optional.empty() : outcomes.of(waiting);
    }

    /** Whether the outbox may still hold notifications that an owner is about to cancel. */
    boolean outboxUnsettled() {
        return outcomesDue.get() && noticedWithin(OTHERS_WITHIN);
    }

    /** Once after each rewind, writes the outcomes of the notifications that other members have stored again. */
    CompletionStage<?> settleOutbox(WriteThread writer) {
        return outcomesDue.get()
                ? writer.run("storing sent notifications again", c -> outcomesDue.get() ? outcomes.writeAgain(c) : 0)
                        // a failure must not hold pages back, and lostOutcome keeps those rows from being sent
                        .handle((rows, fault) -> outcomesDue.getAndSet(noticedWithin(OTHERS_WITHIN)))
                : CompletableFuture.completedStage(null);
    }

    /** Refuses the session of a reader while the database lacks something that this process has written. */
    void checkReader(Connection pooled) throws SQLException {
        if (counter == null || checked.contains(pooled.unwrap(Connection.class))) {
            return;
        }
        long written = counter.confirmed();
        if (counter.stored(pooled).count() < written) {
            throw new SQLException("the database has gone back, and what it has lost is not stored again yet", NOT_YET);
        }
        checked.add(pooled.unwrap(Connection.class));
    }

    /** Saves what the next start compares, and frees the memory of old writes. Blocks. */
    void upkeep() {
        if (counter != null) {
            counter.save();
            writes.dropOld();
        }
    }
}
