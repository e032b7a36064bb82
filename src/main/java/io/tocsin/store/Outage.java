package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks whether the database can be written, and logs when an outage begins, when degraded mode begins, and the end of both. */
final class Outage {
    private static final Logger LOG = LoggerFactory.getLogger(SqlStore.class);

    private final String store;
    private final Clock clock;
    private volatile Instant since;
    /** Opens when the present outage ends. */
    private volatile CountDownLatch ended = new CountDownLatch(0);
    /** The beginning of the outage that led to degraded mode; null unless something of that time is still unwritten. */
    private Instant degradedSince;

    /** {@code store} is the database's name in log lines. */
    Outage(String store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    Instant now() {
        return clock.instant();
    }

    boolean ongoing() {
        return since != null;
    }

    /** Whether the outage has lasted at least this long. */
    boolean ongoing(Duration atLeast) {
        Instant start = since;
        Instant now = clock.instant();
        // after the clock was set back it began in the future
        return start != null && (start.isAfter(now) || !now.isBefore(start.plus(atLeast)));
    }

    /** Blocks until there is no outage, but not longer than a time. */
    void awaitEnd(Duration longest) {
        try {
            ended.await(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** A write that began at an instant failed; returns whether the outage is new. */
    boolean begin(Exception fault, Instant begun, int waiting) {
        if (since != null) {
            return false;
        }
        ended = new CountDownLatch(1);
        since = begun;
        LOG.error(
                LogFamily.FAILURE,
                "❌ store {} cannot be written: {}; trying again with {} waiting{}",
                store,
                SqlErrors.text(fault),
                Text.counted(waiting, "transaction"),
                SqlErrors.remedy(fault));
        return true;
    }

    void end() {
        Instant start = since;
        if (start != null) {
            since = null;
            ended.countDown();
            if (degradedSince == null) {
                LOG.info(LogFamily.SUCCESS, "★ store {} can be written again after {}", store, sinceThen(start));
            }
        }
    }

    /** Degraded mode begins. */
    void degraded(int waiting) {
        Instant start = since;
        if (degradedSince == null && start != null) {
            degradedSince = start;
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ store {} unavailable for {}: alerts are sent before they are stored, marked degraded;"
                            + " waiting in memory, and lost if this process ends: {}, at most {}",
                    store,
                    sinceThen(start),
                    Text.counted(waiting, "transaction"),
                    WriteQueue.CAPACITY);
        }
    }

    /** All transactions of degraded mode are written. */
    void reconciled(long written, long sent) {
        if (degradedSince != null) {
            LOG.info(
                    LogFamily.SUCCESS,
                    "✅ store {} available after {}: {} written; notifications that were sent during the"
                            + " outage: {}",
                    store,
                    sinceThen(degradedSince),
                    Text.counted(written, "waiting transaction"),
                    sent);
            degradedSince = null;
        }
    }

    /** Some transactions of degraded mode can never be written. */
    void lost(String cluster, int transactions, String why, String sent) {
        LOG.error(
                LogFamily.FAILURE,
                "❌ store {} has lost {} of cluster {} from the outage ({}); notifications sent of them: {}",
                store,
                Text.counted(transactions, "transaction"),
                Text.clean(cluster),
                Text.clean(why),
                Text.clean(sent));
    }

    private String sinceThen(Instant start) {
        return Text.duration(Duration.between(start, clock.instant()));
    }

    /** The database refuses one request; others can be written. */
    void refused(WriteRequest request, Exception fault) {
        String what = "a transaction";
        if (request instanceof WriteRequest.Commit commit) {
            what = "a transaction of cluster " + commit.owner().cluster();
        } else if (request instanceof WriteRequest.Delivery delivery) {
            what = "the outcome of a notification of "
                    + delivery.outcome().notification().alertId() + " to " + delivery.receiver();
        }
        LOG.error(LogFamily.FAILURE, "❌ store {} refuses {}: {}", store, Text.clean(what), SqlErrors.text(fault));
    }
}
