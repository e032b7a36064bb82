package io.tocsin.store;

import io.tocsin.store.outbox.Outcome;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A write that waits in the {@link WriteQueue}. */
sealed interface WriteRequest {
    /** Completes after the commit. */
    CompletableFuture<?> done();

    /** The approximate number of rows that it writes. */
    int rows();

    /**
     * A transaction of a cluster's owner.
     *
     * @param packed the life of each of its changes as {@link PackedLife}, null for a discarded one; null to pack them on the write thread
     * @param diagnostic the number of its first diagnostic; identifies a diagnostic within its epoch, however often it is
     *     written
     * @param degraded see {@link Store#commit(Transaction, Runnable)}
     */
    record Commit(
            Transaction transaction,
            List<byte[]> packed,
            long diagnostic,
            Runnable degraded,
            CompletableFuture<Void> done)
            implements WriteRequest {

        /** One without diagnostics that is written within another request, so that nobody waits for it. */
        static Commit unqueued(Transaction transaction, List<byte[]> packed) {
            return new Commit(transaction, packed, 0, () -> {}, new CompletableFuture<>());
        }

        /** The owner that it must be written for. */
        Owner owner() {
            return new Owner(transaction.cluster(), transaction.epoch());
        }

        @Override
        public int rows() {
            int rows = 1 + transaction.notifications().size();
            for (Transaction.Change change : transaction.changes()) {
                rows += 2 + change.transitions().size();
            }
            return rows
                    + transaction.sources().size()
                    + transaction.gone().size()
                    + transaction.readings().size()
                    + transaction.goneSeries().size()
                    + transaction.diagnostics().size();
        }
    }

    /** The owner of a cluster at one epoch. */
    record Owner(String cluster, long epoch) implements Comparable<Owner> {
        private static final Comparator<Owner> ORDER =
                Comparator.comparing(Owner::cluster).thenComparingLong(Owner::epoch);

        @Override
        public int compareTo(Owner other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * The outcome of a delivery attempt; see {@link Outbox#record}.
     *
     * @param fromMemory whether the notification was not read from the database, which may hold older ones that wait
     * @param epoch at which this process holds the receiver; -1 if it does not
     */
    record Delivery(Outcome outcome, boolean fromMemory, long epoch, CompletableFuture<Void> done)
            implements WriteRequest {
        String receiver() {
            return outcome.notification().receiver();
        }

        @Override
        public int rows() {
            return 1;
        }
    }

    /**
     * Any other write, in a database transaction of its own. It fails during an outage, and if its commit fails.
     *
     * @param what what fails if it fails, for the message
     * @param next whether it is written before all that waits
     */
    record Task<T>(String what, Step<T> step, boolean next, CompletableFuture<T> done) implements WriteRequest {
        @Override
        public int rows() {
            return 1;
        }
    }

    /** Runs on the writer's connection, and again if the server aborted it; the write thread commits. */
    interface Step<T> {
        T run(Connection connection) throws SQLException;
    }
}
