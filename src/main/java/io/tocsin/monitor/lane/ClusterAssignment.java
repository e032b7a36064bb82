package io.tocsin.monitor.lane;

import io.tocsin.membership.Ownership;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.port.Command;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Opens and releases the clusters of a lane as ownership changes. Keeps sources from expiring while this process could not
 * receive their telemetry: after a pause, while it refuses telemetry, while it sees only a minority of the members, and while targets
 * move away from a member that cannot scrape them.
 */
final class ClusterAssignment {
    /** Shorter than any shipped source may be silent: those report every 5 s. */
    static final Duration MIN_PAUSE = Duration.ofSeconds(5);

    /** A confirmation takes about twice the lag, as the end of its commit waits in the same queue. */
    private static final Duration MIN_LAG = MIN_PAUSE.dividedBy(2);

    /** How long an empty cluster stays open. Without it, a cluster that sends only traces would open for each of them. */
    private static final Duration KEEP_EMPTY = Duration.ofHours(1);

    /**
     * While the lane loses telemetry, silence counts so many times slower. Some readings still get through, so it cannot simply
     * stop: a dead server has to page.
     */
    private static final int SLOWER_WHILE_LOSING = 4;

    private final int lane;
    private final TelemetryBacklog backlog;
    private final ClusterDirectory directory;
    private final Ownership ownership;
    private final ClusterMonitors monitors;
    private final LaneLog log;
    /** The end of the time that was checked for pauses: when the lane last ran and accepted telemetry, or a pause ended. */
    private Instant lastActive;

    /** When the lane began to refuse telemetry, once that has lasted; else null. */
    private Instant refusesSince;

    /** Whether the lane has refused telemetry since it last accepted any. */
    private boolean refused;

    /** The total length of short refusals that the monitors were not told of yet. */
    private Duration shortRefusals = Duration.ZERO;

    /** When {@link #allowForLag} last told the monitors. */
    private Instant lagAllowedAt = Instant.MIN;

    ClusterAssignment(int lane, LaneVerticle.Services services, ClusterMonitors monitors, TelemetryBacklog backlog) {
        this.backlog = backlog;
        this.lane = lane;
        this.directory = services.directory();
        this.ownership = services.ownership();
        this.monitors = monitors;
        this.log = new LaneLog(lane, services.registry());
    }

    /**
     * Detects that the process was suspended, the lane busy or telemetry refused, and excludes that time from the silence of
     * all sources. Call it often, and before other work.
     *
     * @param refuses whether the lane refuses telemetry at present
     */
    void detectPause(Instant now, boolean refuses) {
        Instant before = lastActive;
        boolean longEnough = before != null && now.isAfter(before.plus(MIN_PAUSE));
        if (refuses && before != null && !longEnough) {
            refused = true;
            return;
        }
        lastActive = now;
        if ((longEnough || refusesSince != null) && !monitors.byCluster().isEmpty()) {
            Duration paused = Duration.between(before, now);
            if (longEnough && !refuses) {
                log.paused(paused);
            } else if (refuses && refusesSince == null) {
                log.refuses();
                refusesSince = before;
            }
            Duration whole = refusesSince == null ? paused : Duration.between(refusesSince, now);
            long nextMs = refuses ? 2 * MIN_PAUSE.toMillis() : 0;
            executeForAll(new Command.Pause(paused.toMillis(), whole.toMillis(), nextMs), now);
        } else if (refused || before != null && !longEnough && backlog.losesTelemetry()) {
            Duration passed = Duration.between(before, now);
            shortRefusals = shortRefusals.plus(refused ? passed : passed.minus(passed.dividedBy(SLOWER_WHILE_LOSING)));
            if (shortRefusals.compareTo(MIN_PAUSE) >= 0) {
                executeForAll(new Command.Pause(shortRefusals), now);
                shortRefusals = Duration.ZERO;
            }
        }
        refused = false;
        refusesSince = refuses ? refusesSince : null;
    }

    /**
     * Protects sources with a short time to live while the lane is behind, because many send nothing until their last batch is
     * confirmed. A pause without length gives each source the default time to live, and does not add up however long the lag lasts.
     * It also lets the monitors catch up, as they expire readings a second at a time after a pause.
     */
    void allowForLag(Instant now, Duration lag) {
        if (lag.compareTo(MIN_LAG) >= 0 && refusesSince == null && now.isAfter(lagAllowedAt.plus(MIN_PAUSE))) {
            lagAllowedAt = now;
            executeForAll(new Command.Pause(Duration.ZERO), now);
        }
    }

    /** The lane's clock has jumped, which is no pause. */
    void clockJumped(Duration by) {
        lagAllowedAt = Instant.MIN;
        lastActive = lastActive == null ? null : lastActive.plus(by);
        refusesSince = refusesSince == null ? null : refusesSince.plus(by);
    }

    private void executeForAll(Command command, Instant now) {
        List.copyOf(monitors.byCluster().keySet()).forEach(cluster -> execute(cluster, command, now));
    }

    /** Closes monitors whose clusters were taken over, moved to another member or are empty, and begins to open others. */
    void update(Instant now) {
        List.copyOf(monitors.byCluster().values()).forEach(monitor -> closeIfObsolete(monitor, now));
        monitors.byCluster().values().forEach(monitors::storeAgainIfLost);
        List.copyOf(monitors.byCluster().values()).forEach(monitors::storeWaitingReadings);
        updateExpiry(now);
        openClusters();
    }

    private void closeIfObsolete(ClusterMonitor monitor, Instant now) {
        String cluster = monitor.cluster();
        if (!ownership.owns(cluster)) {
            monitors.release(cluster, false);
        } else if (!monitors.closeIfTakenOver(cluster) && isEmpty(monitor, now)) {
            directory.remove(cluster);
            monitors.release(cluster, true);
        }
    }

    /** Whether a cluster without configured topology has no state left and has sent nothing for a while. */
    private static boolean isEmpty(ClusterMonitor monitor, Instant now) {
        return now.isAfter(monitor.now().plus(KEEP_EMPTY))
                && monitor.isEmpty()
                && monitor.settings().session().topology() == null;
    }

    private void updateExpiry(Instant now) {
        boolean enabled = !ownership.minority() && !ownership.sharing().awaitsTakeover();
        for (ClusterMonitor monitor : List.copyOf(monitors.byCluster().values())) {
            if (monitor.expiryEnabled() != enabled) {
                execute(monitor.cluster(), new Command.Expiry(enabled), now);
                log.expiry(monitor.cluster(), enabled);
            }
        }
    }

    private void execute(String cluster, Command command, Instant now) {
        monitors.run(cluster, monitor -> monitors.execute(monitor, command, now), monitor -> {});
    }

    private void openClusters() {
        for (String cluster : directory.notMonitored(ownership)) {
            if (directory.laneOf(cluster) == lane && !monitors.waitsForRetry(cluster)) {
                monitors.open(cluster);
            }
        }
        monitors.dueForRetry().forEach(monitors::open);
    }
}
