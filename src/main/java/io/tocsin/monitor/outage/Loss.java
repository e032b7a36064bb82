package io.tocsin.monitor.outage;

import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.Comparator;

/**
 * A node that is lost, or is about to be.
 *
 * @param lastHeard when it was last heard, which tells when it died however long its readings live
 * @param life its alert {@code node_failure}, or else {@code node_silent}; if neither has fired, the alert about its failing check
 * @param suspected whether only such a check says so
 */
record Loss(String node, Instant lastHeard, StoredAlert life, boolean suspected) {
    static final Comparator<Loss> EARLIEST_FIRST =
            Comparator.comparing(Loss::lastHeard).thenComparing(Loss::node);

    /** Whether it is more than suspected, and does not wait for a reading after the end of a cause. */
    boolean isConfirmed() {
        return !suspected
                && (life.alert().suppression() == null
                        || !life.alert().suppression().awaitsReading());
    }
}
