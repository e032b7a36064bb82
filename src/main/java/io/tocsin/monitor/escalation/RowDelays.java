package io.tocsin.monitor.escalation;

import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowSchedules;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.AlertState;
import io.tocsin.model.Text;
import io.tocsin.monitor.plan.UnannouncedEnds;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Applies the column {@code delay}: while a row {@linkplain EscalationSchedule.Row#waits waits}, its receivers are not among the routes of the
 * alert. Nothing is queued for them meanwhile, so nothing has to be taken back if the alert ends or is suppressed. The log does not
 * wait, and neither does a receiver that knows the alert already.
 */
public final class RowDelays {
    private final SessionView session;
    private final Supplier<Recipients> recipients;

    public RowDelays(SessionView session, Supplier<Recipients> recipients) {
        this.session = session;
        this.recipients = recipients;
    }

    /** The names that the rules and rows route an alert to, without those that still wait. */
    public Set<String> routes(StoredAlert life) {
        String id = life.alert().id();
        Set<String> waiting = new HashSet<>();
        for (RowTarget row : session.concluded().targets(id)) {
            if (waits(row, life)) {
                waiting.add(row.rule());
            }
        }
        if (waiting.isEmpty()) {
            return session.concluded().routes(id);
        }
        Set<String> names = new HashSet<>();
        session.concluded().eachRoute(id, (route, rule) -> {
            if (!waiting.contains(rule) || route.receiver().equals(RowRouting.LOG) || knows(route.receiver(), life)) {
                names.add(route.receiver());
            }
        });
        return names;
    }

    /**
     * Whether the delay of a row still holds an alert back. A row that the schedule does not have yet is judged by the age of the alert, as
     * after its receiver was renamed.
     */
    public boolean waits(RowTarget row, StoredAlert life) {
        if (row.delay().isZero()) {
            return false;
        }
        EscalationSchedule.Row progress = life.tracking().schedule().row(row.key());
        if (progress != null) {
            return progress.waits();
        }
        Instant fired = life.alert().firedAt();
        return fired == null
                || RowSchedules.delayEnd(fired, life.firstFailure(), row.delay())
                        .isAfter(session.now());
    }

    private boolean knows(String name, StoredAlert life) {
        Set<String> heard = life.tracking().heard();
        return heard.contains(name)
                || !Collections.disjoint(heard, recipients.get().withoutPeople(life.alert(), List.of(name)));
    }

    /** When the delay of each row ends that holds receivers back, by the name of the row. */
    public Map<String, Instant> until(StoredAlert life) {
        Map<String, Instant> until = new HashMap<>();
        Set<String> notified = routes(life);
        for (RowTarget row : session.concluded().targets(life.alert().id())) {
            EscalationSchedule.Row progress = life.tracking().schedule().row(row.key());
            if (progress != null && progress.waits() && !notified.containsAll(row.receivers())) {
                until.put(row.rule(), progress.since());
            }
        }
        return until;
    }

    /** Whether an alert has receivers that wait, and no other one but the log. */
    public boolean holdsAll(StoredAlert life) {
        Set<String> routes = routes(life);
        return routes.stream().allMatch(RowRouting.LOG::equals)
                && !routes.equals(session.concluded().routes(life.alert().id()));
    }

    /** The receivers in the rows of an alert that have a delay, whether it is over or not. */
    public Set<String> delayedNames(String alertId) {
        return session.concluded().targets(alertId).stream()
                .filter(row -> !row.delay().isZero())
                .flatMap(row -> row.receivers().stream())
                .collect(Collectors.toSet());
    }

    /** What the history of an alert says when a new schedule ends delays; null if no one is notified because of that. */
    public String ended(StoredAlert before, StoredAlert after) {
        if (after.alert().state() != AlertState.FIRING
                || !after.phase().mayNotifyChanges()
                || before.tracking().schedule().delayEnd() == null) {
            return null;
        }
        Set<String> released = new HashSet<>(routes(after));
        released.removeAll(routes(before));
        List<String> parts = session.concluded().targets(after.alert().id()).stream()
                .filter(row -> !row.delay().isZero() && !waits(row, after))
                .filter(row -> !Collections.disjoint(row.receivers(), released))
                .map(row -> "the delay of " + Text.duration(row.delay()) + " is over for "
                        + String.join(", ", row.receivers()))
                .distinct()
                .toList();
        return parts.isEmpty() ? null : String.join("; ", parts);
    }

    /** The skipped notifications that tell the history who was not notified of an alert because it has ended during a delay. */
    public List<Notification> skipped(StoredAlert resolved, Instant now) {
        if (resolved.alert().suppression() != null
                || resolved.tracking().schedule().delayEnd() == null) {
            return List.of();
        }
        Set<String> names = new HashSet<>();
        resolved.tracking().schedule().rows().stream()
                .filter(EscalationSchedule.Row::waits)
                .forEach(row -> names.addAll(row.names()));
        Set<String> receivers =
                new TreeSet<>(recipients.get().of(resolved.alert(), names, now).keySet());
        receivers.removeAll(resolved.tracking().heard());
        return UnannouncedEnds.duringDelay(resolved.alert(), receivers, now);
    }
}
