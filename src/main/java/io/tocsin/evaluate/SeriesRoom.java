package io.tocsin.evaluate;

import io.tocsin.model.CheckResult;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.sources.HeapBudget;
import io.tocsin.sources.HeapEstimate;
import io.tocsin.sources.HeapShares;
import java.util.Objects;

/**
 * Decides whether a session has room for a series, and counts what its series hold. Readings that tell of a fault have {@link HeapShares}
 * of their own, with the reserve, so no flood of other readings keeps them out, not even one of the same name and sender.
 */
final class SeriesRoom {
    /** A name that holds less may take the last places. */
    private static final long SMALL_SHARE = 8 << 20;

    /** A series may always grow by so many bytes, as the text of an alert has its present value. */
    private static final int SMALL_GROWTH = 1024;

    /** No default rule pages for a resource below it. */
    private static final double NEARLY_USED_UP = 85;

    private final SeriesLimit limit;
    private final HeapBudget budget;
    private final HeapShares ordinary;
    private final HeapShares urgent;

    SeriesRoom(SeriesLimit limit) {
        this.limit = limit;
        this.budget = limit.budget().part();
        this.ordinary = new HeapShares(budget, false);
        this.urgent = new HeapShares(budget, true);
    }

    /** Takes the place of a new series; false if there is no room for it. Its bytes count once it is {@linkplain #add added}. */
    boolean begin(Reading first) {
        return begin(first, false) || refuse(first);
    }

    /** The same for a stored reading. One that tells of a fault was accepted before, and needs only a place. */
    boolean restore(Reading stored) {
        return begin(stored, isUrgent(stored));
    }

    private boolean begin(Reading reading, boolean anySize) {
        boolean isUrgent = isUrgent(reading);
        long free = Math.max(SMALL_SHARE, limit.leftAsBytes(isUrgent));
        return (anySize || shares(reading).admit(reading.kind(), sender(reading), HeapEstimate.of(reading), free))
                && limit.acquire(isUrgent);
    }

    /** Whether a series may go on with its next reading; not if that is much larger, and there is no room for it. */
    boolean admits(Reading last, Reading next) {
        long growth = isFigureWithSameLabels(last, next) ? 0 : HeapEstimate.of(next) - HeapEstimate.of(last);
        return growth <= SMALL_GROWTH
                || shares(next).admit(next.kind(), sender(next), growth, Long.MAX_VALUE)
                || refuse(next);
    }

    /** Labels that distinguish series are part of the key, which differs only if a target was relabelled. */
    private static boolean isFigureWithSameLabels(Reading last, Reading next) {
        return HeapEstimate.isFigure(next)
                && last.key().length() == next.key().length()
                && last.labels().size() == next.labels().size()
                && (last.labels() == next.labels()
                        || next.head().infoLabels().isEmpty()
                                && last.head().infoLabels().isEmpty());
    }

    /** Counts the bytes of a series. */
    void add(Reading first) {
        shares(first).add(first.kind(), sender(first), HeapEstimate.of(first));
    }

    /** Counts the next reading of a series in place of its last one. */
    void renew(Reading last, Reading next) {
        boolean same = isUrgent(last) == isUrgent(next)
                && (isFigureWithSameLabels(last, next)
                        || HeapEstimate.of(last) == HeapEstimate.of(next)
                                && Objects.equals(sender(last), sender(next)));
        if (!same) {
            remove(last);
            add(next);
        }
    }

    /** Gives the bytes of a series back. */
    void remove(Reading last) {
        shares(last).add(last.kind(), sender(last), -HeapEstimate.of(last));
    }

    /** Gives the bytes of all series back. */
    void close() {
        budget.releaseAll();
    }

    private HeapShares shares(Reading reading) {
        return isUrgent(reading) ? urgent : ordinary;
    }

    private static String sender(Reading reading) {
        return reading instanceof ExternalAlert alert && alert.repeatedBy() != null
                ? alert.repeatedBy()
                : reading.node();
    }

    private static boolean isUrgent(Reading reading) {
        if (reading instanceof ResourceUsage usage) {
            return usage.usagePercent() >= NEARLY_USED_UP;
        }
        return reading instanceof ExternalAlert alert && alert.severity() == Severity.CRITICAL
                || reading instanceof MetricAlert crossed && crossed.severity() == Severity.CRITICAL
                || reading instanceof HealthCheck check && check.result() != CheckResult.PASS
                || reading instanceof ComponentHealth health && health.status() != HealthStatus.HEALTHY
                || reading instanceof ClusterHealth;
    }

    private boolean refuse(Reading reading) {
        boolean critical = reading instanceof ExternalAlert && isUrgent(reading);
        budget.refused(reading.kind() + (critical ? " critical" : ""), () -> {
            String sender = sender(reading);
            String what = reading instanceof ExternalAlert alert
                    ? (critical ? "new critical alerts " : "new alerts ") + alert.alertType()
                    : "new series of " + reading.kind().strip();
            return new HeapBudget.Refusal(
                    what + (sender == null || sender.isEmpty() ? "" : " from " + sender), null, critical);
        });
        return false;
    }
}
