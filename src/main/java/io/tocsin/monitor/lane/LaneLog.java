package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.platform.log.LogFamily;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what happens to the monitors of a lane, and counts failures. */
final class LaneLog {
    private static final Logger LOG = LoggerFactory.getLogger(LaneVerticle.class);

    private final int lane;
    private final MeterRegistry registry;
    private final Set<ClusterMonitor> takenOver = Collections.newSetFromMap(new WeakHashMap<>());

    LaneLog(int lane, MeterRegistry registry) {
        this.lane = lane;
        this.registry = registry;
    }

    void opened(ClusterMonitor monitor) {
        LOG.info(
                LogFamily.SUCCESS,
                "★ monitoring cluster {}, {}",
                Text.clean(monitor.cluster()),
                Text.counted(monitor.openAlerts().size(), "open alert"));
        LOG.debug("cluster {}: lane {}, epoch {}", Text.clean(monitor.cluster()), lane, monitor.epoch());
    }

    void failed(String cluster, Throwable failure) {
        registry.counter("tocsin_watch_failures_total").increment();
        LOG.error(
                LogFamily.FAILURE,
                "❌ cluster {} failed on lane {}; restoring it from the store",
                Text.clean(cluster),
                lane,
                failure);
    }

    /** Logs the first of several failures in a row. */
    void notOpened(String cluster, boolean repeated, Throwable failure) {
        registry.counter("tocsin_watch_claims_failed_total").increment();
        if (!repeated) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ cluster {} cannot be restored on lane {}: {}; retrying",
                    Text.clean(cluster),
                    lane,
                    Text.clean(failure.getMessage()));
        }
    }

    void waitsForRelease(String cluster, Throwable held) {
        LOG.info(
                LogFamily.ACTION,
                "📡 cluster {} moves to lane {} once released: {}",
                Text.clean(cluster),
                lane,
                Text.clean(held.getMessage()));
    }

    void released(String cluster, String owner) {
        LOG.info(
                LogFamily.ACTION,
                "📡 cluster {} handed over to {}",
                Text.clean(cluster),
                owner == null ? "its next owner" : Text.clean(owner));
    }

    void notReleased(String cluster, Throwable failure) {
        LOG.warn(
                LogFamily.FAILURE,
                "❌ cluster {} cannot be handed over yet: {}; retrying",
                Text.clean(cluster),
                Text.clean(failure.getMessage()));
    }

    /** Logs the takeover of a monitor's cluster once, however many of its transactions are refused. */
    void takenOver(ClusterMonitor monitor) {
        if (takenOver.add(monitor)) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ cluster {} was taken over by another member; this one no longer monitors it",
                    Text.clean(monitor.cluster()));
        }
    }

    void expiry(String cluster, boolean enabled) {
        LOG.warn(
                LogFamily.HEALTH,
                enabled
                        ? "📈 cluster {} on lane {}: silent sources are reported again"
                        : "📈 cluster {} on lane {}: silent sources are not reported while their readings may not get through to this member",
                Text.clean(cluster),
                lane);
    }

    void paused(Duration duration) {
        LOG.warn(
                LogFamily.HEALTH,
                "📈 lane {} was paused for {}; sources do not count as silent during that time",
                lane,
                Text.duration(duration.truncatedTo(ChronoUnit.SECONDS)));
    }

    void refuses() {
        LOG.warn(
                LogFamily.HEALTH,
                "📈 lane {} refuses telemetry because too much waits for the store; sources do not count as silent meanwhile",
                lane);
    }
}
