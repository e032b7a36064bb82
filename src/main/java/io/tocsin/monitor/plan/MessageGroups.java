package io.tocsin.monitor.plan;

import io.tocsin.model.Route;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.GroupKey;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides when receivers of messages are notified of the alerts of one type that fire shortly after one another: of the first one
 * at once, of the others together at the end of the time that the route names, and of their ends likewise. For one cluster.
 */
public final class MessageGroups {
    private final Set<String> incidentReceivers;
    private final Set<String> updatingReceivers;

    /** The next common message, by receiver, alert type and group. */
    private final ExpiringMap<List<String>, Batch> batches = new ExpiringMap<>(Batch::over);

    /** The open alerts that receivers were notified of, by receiver, alert type and group. */
    private final Map<List<String>, Announced> announced = new HashMap<>();

    /** {@link Route#group} of the announced alerts that have one, by receiver and alert. */
    private final Map<List<String>, String> groups = new HashMap<>();

    /** When the last alert of a group fired or ended, when receivers are notified of those that wait, and whether any does. */
    private record Batch(Instant last, Instant due, boolean waits, Instant over) {
        Batch(Instant last, Duration within, Instant due, boolean waits) {
            this(last, due, waits, due.isAfter(last.plus(within)) ? due : last.plus(within));
        }
    }

    /** Open alerts, and how long the end of one waits for that of the others. */
    private record Announced(Duration within, Set<String> alerts) {}

    /**
     * Without groups.
     *
     * @param incidentReceivers the names of the receivers that keep incidents; see {@link SharedIncidents}
     * @param updatingReceivers the names of the receivers that show each alert in one place and change it there, so that it
     *     waits for no other
     */
    public MessageGroups(Set<String> incidentReceivers, Set<String> updatingReceivers) {
        this.incidentReceivers = incidentReceivers;
        this.updatingReceivers = updatingReceivers;
    }

    /**
     * The same notification, due when its group is.
     *
     * @param grouped the routes of its alert that group
     */
    public Notification plan(Notification one, Set<Route> grouped) {
        if (one.state() == NotificationState.SKIPPED && !one.alert().open()) {
            leave(one, endKey(one));
        }
        if (one.state() != NotificationState.PENDING || incidentReceivers.contains(one.receiver())) {
            return one;
        }
        if (one.reason() == ChangeReason.MAINTENANCE_OVER) {
            // it shares a message with the alerts that ended meanwhile
            return notBefore(one, UnannouncedEnds.summaryAt(one.createdAt()));
        }
        if (one.reason() == ChangeReason.RELEASED || updatingReceivers.contains(one.receiver())) {
            return one;
        }
        if (one.change() == ChangeKind.RESOLVED) {
            return end(one);
        }
        return one.change() != ChangeKind.FIRED
                ? one
                : grouped.stream()
                        .filter(route -> route.receiver().equals(one.receiver()))
                        .min(Comparator.comparing(Route::grouping).thenComparing(Route::group))
                        .map(route -> inBatch(one, route))
                        .orElse(one);
    }

    /** How many types of alerts it remembers something of, for each receiver. */
    public int size() {
        return batches.size() + announced.size() + groups.size();
    }

    private static List<String> key(Notification one, String group) {
        return List.of(one.receiver(), GroupKey.of(one.alert(), group));
    }

    /** The end of an alert waits for that of others while they are open. */
    private Notification end(Notification ended) {
        Notification one = marked(ended, groups.getOrDefault(List.of(ended.receiver(), ended.alertId()), ""));
        List<String> key = endKey(one);
        Announced told = leave(one, key);
        if (told == null) {
            return one;
        }
        Instant now = one.createdAt();
        Batch before = batches.get(key);
        boolean last = told.alerts.isEmpty();
        if (before != null && before.waits && before.due.isAfter(now)) {
            return notBefore(one, before.due);
        }
        if (last) {
            return one;
        }
        Instant due = now.plus(told.within);
        batches.put(key, new Batch(now, told.within, due, true), now);
        return notBefore(one, due);
    }

    private List<String> endKey(Notification one) {
        return key(one, groups.getOrDefault(List.of(one.receiver(), one.alertId()), ""));
    }

    /** Takes an alert that is over out of its group, and returns the rest; null if it was in none. */
    private Announced leave(Notification one, List<String> key) {
        groups.remove(List.of(one.receiver(), one.alertId()));
        Announced told = announced.get(key);
        if (told == null || !told.alerts.remove(one.alertId())) {
            return null;
        }
        if (told.alerts.isEmpty()) {
            announced.remove(key);
        }
        return told;
    }

    private Notification inBatch(Notification one, Route route) {
        Duration within = route.grouping();
        Instant now = one.createdAt();
        String present = WebhookAlert.group(one.alert(), route.group());
        String group =
                present.isEmpty() ? "" : groups.computeIfAbsent(List.of(one.receiver(), one.alertId()), any -> present);
        List<String> key = key(one, group);
        announced
                .computeIfAbsent(key, any -> new Announced(within, new HashSet<>()))
                .alerts
                .add(one.alertId());
        Batch before = batches.get(key);
        if (before == null || before.last.plus(within).isBefore(now)) {
            batches.put(key, new Batch(now, within, now.plus(within), false), now);
            return marked(one, group);
        }
        if (GroupKey.spansTypes(group) && !before.waits && before.last.equals(now)) {
            // what fires together with the first alert of a host is in its message
            return marked(one, group);
        }
        // a row with a longer group_wait may have begun the batch
        Instant latest = now.plus(within);
        Instant due = before.due.isAfter(now) && before.due.isBefore(latest) ? before.due : latest;
        batches.put(key, new Batch(now, within, due, true), now);
        return notBefore(marked(one, group), due);
    }

    private static Notification marked(Notification one, String group) {
        return GroupKey.spansTypes(group) ? one.stating(Circumstance.of(Circumstance.Kind.ANY_TYPE)) : one;
    }

    /** A notification may wait for an acknowledgement, or for the end of quiet hours, longer than for others. */
    private static Notification notBefore(Notification one, Instant due) {
        return one.nextAttemptAt().isAfter(due) ? one : one.planned(one.state(), null, one.detail(), due);
    }
}
