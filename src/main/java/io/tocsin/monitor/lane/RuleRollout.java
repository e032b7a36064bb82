package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.monitor.port.RuleChange;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * The progress of a rule change through the clusters of one lane.
 *
 * <p>Timer: {@code tocsin_rules_pause_seconds}, how long a cluster was not evaluated.
 */
final class RuleRollout {
    private final Deque<String> remaining;
    private final MeterRegistry registry;
    private int changed;
    private int failed;
    private long longestPauseNanos;

    RuleRollout(Collection<String> clusters, MeterRegistry registry) {
        this.remaining = new ArrayDeque<>(clusters);
        this.registry = registry;
    }

    /** Takes the next cluster; null if none remains. */
    String nextCluster() {
        return remaining.poll();
    }

    void changed(long pauseNanos) {
        changed++;
        longestPauseNanos = Math.max(longestPauseNanos, pauseNanos);
        registry.timer("tocsin_rules_pause").record(pauseNanos, TimeUnit.NANOSECONDS);
    }

    /** Counts a cluster whose monitor failed during the change; it is restored from the store under the new rules. */
    void failed() {
        failed++;
    }

    RuleChange result() {
        return new RuleChange(changed, failed, longestPauseNanos / 1e6);
    }
}
