package io.tocsin.monitor.guard;

import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.StepBuilder;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the critical alerts that still fail, and have had no {@linkplain Justifications justification} for five minutes in a row while
 * Tocsin ran. It looks only at those that are held back, so a cluster without any costs nothing. Nothing is stored.
 */
public final class PageGuard implements AlertFollower {
    /** How long an alert may be held back without a justification. */
    public static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Duration EVERY = Duration.ofSeconds(30);

    private final AlertRegistry alerts;
    private final Justifications justifications;

    /** The ids of the alerts that are held back. */
    private final Set<String> held = new HashSet<>();

    /** Since when some of them have had no justification. */
    private final Map<String, Look> unjustified = new HashMap<>();

    private Instant nextLook;

    /** Messages are planned when a step ends, so within one step an alert may only seem to have none. */
    private record Look(Instant at, StepBuilder step) {
        boolean isLongBefore(Look later) {
            return step != later.step && !at.plus(PATIENCE).isAfter(later.at);
        }
    }

    /** With the restored alerts. */
    public PageGuard(AlertRegistry alerts, Justifications justifications) {
        this.alerts = alerts;
        this.justifications = justifications;
        alerts.openLives().forEach(life -> replaced(null, life));
    }

    @Override
    public void replaced(StoredAlert before, StoredAlert after) {
        if (after != null && isHeldBack(after)) {
            held.add(after.alert().id());
        } else if (before != null && held.remove(before.alert().id())) {
            unjustified.remove(before.alert().id());
        }
    }

    /** Whether a critical alert fails, and neither a message about itself nor an acknowledgement of its own says that people know. */
    private static boolean isHeldBack(StoredAlert life) {
        if (life.alert().severity() != Severity.CRITICAL
                || life.alert().state() == AlertState.PENDING
                || life.tracking().isNormal()) {
            return false;
        }
        return life.alert().acknowledged()
                ? life.tracking().group().cover() != null
                : !life.phase().mayNotify()
                        || life.link().follows()
                        || life.tracking().heard().stream().allMatch(RowRouting.LOG::equals)
                        || !life.alert().escalationPaused()
                                && !life.tracking().paging().lastWords().values().stream()
                                        .allMatch(word -> word.rings(Severity.CRITICAL));
    }

    /** When {@link #overdue} has to be called next; null while no alert is held back. */
    public Instant nextDeadline() {
        return held.isEmpty() ? null : nextLook;
    }

    /** Tocsin did not run until an instant, so the time before it does not count. */
    public void resumedAt(Instant at) {
        unjustified.clear();
        nextLook = at.plus(EVERY);
    }

    /** The alerts to release now, in the order of their ids. Call it when all else has settled. */
    public List<StoredAlert> overdue(Instant now) {
        if (held.isEmpty()) {
            nextLook = null;
        } else if (nextLook == null) {
            // the notifications of an alert that has just fired are not planned yet
            nextLook = now.plusSeconds(1);
        }
        if (nextLook == null || nextLook.isAfter(now)) {
            return List.of();
        }
        nextLook = now.plus(EVERY);
        Look look = new Look(now, alerts.step());
        Map<String, StoredAlert> due = new TreeMap<>();
        for (String id : List.copyOf(held)) {
            StoredAlert life = alerts.life(id);
            if (life == null || !justifications.isRouted(life) && life.alert().suppression() == null) {
                held.remove(id);
                unjustified.remove(id);
            } else if (justifications.hasOne(life, now)) {
                unjustified.remove(id);
            } else if (unjustified.computeIfAbsent(id, any -> look).isLongBefore(look)) {
                due.put(id, life);
            }
        }
        // the message about a cause that is released stands for its consequences
        List<StoredAlert> released = due.values().stream()
                .filter(life -> !isBelowOneOf(life, due.keySet()))
                .toList();
        due.keySet().forEach(unjustified::remove);
        return released;
    }

    /** Of alerts that hold one another back in a circle, none counts as below the others. */
    private boolean isBelowOneOf(StoredAlert life, Set<String> ids) {
        Set<String> above = new HashSet<>();
        StoredAlert next = life;
        while (next != null
                && Suppression.isConsequence(next.alert())
                && above.add(next.alert().suppression().id())) {
            next = alerts.life(next.alert().suppression().id());
        }
        return !above.contains(life.alert().id()) && above.stream().anyMatch(ids::contains);
    }
}
