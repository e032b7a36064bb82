package io.tocsin.monitor.settle;

import io.tocsin.model.Alert;
import io.tocsin.model.Text;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.guard.PageGuard;
import io.tocsin.monitor.likely.AlertGroups;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ClusterCounters;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.List;

/** Releases what the {@link PageGuard} finds, as one group for each route, and keeps a warning open while any such alert is. */
public final class GuardReleases implements AlertFollower {
    private final String cluster;
    private final AlertRegistry alerts;
    private final PageGuard guard;
    private final AlertSuppressor suppressor;
    private final AlertGroups groups;
    private final AlertEvidence evidence;
    private final ClusterCounters counters;

    /** Whether an alert was released, or such an alert has ended, since the warning was last reported. */
    private boolean isOutdated;

    /** For the alerts of one cluster. */
    public GuardReleases(
            String cluster,
            AlertRegistry alerts,
            PageGuard guard,
            AlertSuppressor suppressor,
            AlertGroups groups,
            AlertEvidence evidence,
            ClusterCounters counters) {
        this.cluster = cluster;
        this.alerts = alerts;
        this.guard = guard;
        this.suppressor = suppressor;
        this.groups = groups;
        this.evidence = evidence;
        this.counters = counters;
        if (alerts.openLives().stream().anyMatch(life -> life.link().released())) {
            report();
        }
    }

    @Override
    public void replaced(StoredAlert before, StoredAlert after) {
        isOutdated |= after == null && before != null && before.link().released();
    }

    /** Releases what is overdue; returns whether the rules have to fire. */
    boolean update(Instant now) {
        for (StoredAlert overdue : guard.overdue(now)) {
            StoredAlert life = alerts.life(overdue.alert().id());
            String why = "Tocsin held this alert back for " + Text.duration(PageGuard.PATIENCE) + " without a reason ("
                    + excuse(life) + ")";
            alerts.replaceAndStore(life.with(life.link().asReleased()));
            suppressor.suppress(life.alert().key(), TransitionCause.DEADLINE, now);
            groups.release(
                    alerts.life(life.alert().id()),
                    Text.cut(why, AlertRegistry.LONGEST_NEWS),
                    true,
                    TransitionCause.DEADLINE,
                    now);
            counters.countGuardRelease();
            isOutdated = true;
        }
        boolean reports = isOutdated;
        if (reports) {
            report();
        }
        return reports;
    }

    private static String excuse(StoredAlert life) {
        if (!life.phase().mayNotify()) {
            return life.alert().suppression().text();
        }
        if (life.alert().acknowledged()) {
            return "acknowledged with " + life.tracking().group().cover().alertId();
        }
        return life.link().follows() ? "grouped with " + life.link().leaderId() : "no message was planned";
    }

    private void report() {
        isOutdated = false;
        List<Alert> released = alerts.openLives().stream()
                .filter(life -> life.link().released())
                .sorted(StoredAlert.OLDEST_FIRST)
                .map(StoredAlert::alert)
                .toList();
        evidence.report(InternalFindings.PAGE_HELD_BACK, cluster, InternalFindings.pageHeldBack(cluster, released));
    }
}
