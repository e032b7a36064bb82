package io.tocsin.collect;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.membership.WorkSharing;
import io.tocsin.model.HealthCheck;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.BodyLimit;
import io.tocsin.sources.HeapBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What all collectors of this process share.
 *
 * @param cluster the monitored cluster that this host belongs to
 * @param node this host as a monitored node; failures of collectors are reported there
 * @param clock the time, and the timers of collectors
 * @param registry counts what is collected, dropped and failed
 * @param bodyBytes the bytes of all bodies that are being read or decoded, at most {@link BodyLimit#MOST_HELD}
 * @param overload counts what this process was too slow for
 * @param sharing moves targets and queries to a member that reaches them
 * @param budget for what is kept of all input; takes note of refusals
 */
public record CollectorContext(
        String cluster,
        String node,
        TimerClock clock,
        MeterRegistry registry,
        AtomicLong bodyBytes,
        OverloadAlert overload,
        WorkSharing sharing,
        HeapBudget budget) {

    /** Without bodies yet, and without other members. */
    public CollectorContext(String cluster, String node, TimerClock clock, MeterRegistry registry) {
        this(
                cluster,
                node,
                clock,
                registry,
                new AtomicLong(),
                new OverloadAlert(),
                WorkSharing.ALONE,
                HeapBudget.unlimited());
    }

    /** Who observes nodes from here: this host, or all members as one. */
    public String observer() {
        return sharing.observer(node);
    }

    /** Notes that Tocsin, and not the target, was too slow for a source with this interval. */
    public void overloaded(Duration interval) {
        overload.skipped(interval, clock.nanos());
    }

    /** The same check, which lasts longer while this process is overloaded. It says by how much, as its source must not keep that time. */
    public HealthCheck stretched(HealthCheck check) {
        Duration margin = overload.margin(clock.nanos());
        if (margin.isZero()) {
            return check;
        }
        Map<String, Object> details = new LinkedHashMap<>(check.details());
        details.put(HealthCheck.OVERLOAD_MARGIN, margin.toSeconds());
        return new HealthCheck(
                check.head().lasting(check.head().ttl().plus(margin)),
                check.checkName(),
                check.result(),
                check.durationMs(),
                details,
                check.error());
    }

    /** The current time. */
    public Instant now() {
        return clock.instant();
    }
}
