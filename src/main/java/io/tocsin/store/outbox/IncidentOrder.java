package io.tocsin.store.outbox;

import io.tocsin.model.BoundedMap;
import io.tocsin.store.outbox.QueuedAlert.Entry;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Orders the events of different alerts in one incident, for the {@link DeliveryQueue} of a receiver that keeps incidents. There, a
 * trigger that arrives after the resolve opens a second incident that nothing closes.
 *
 * <ul>
 *   <li>A resolve or acknowledgement waits for the triggers of its incident that are being sent.
 *   <li>A resolve makes the earlier triggers of its incident obsolete that wait, also for a retry.
 *   <li>A trigger waits only for the answer to a resolve that is on its way, which could otherwise close its incident. It never
 *       waits for a retry. Once it is accepted, an earlier resolve that still waits is obsolete.
 * </ul>
 */
final class IncidentOrder {
    /** The rows that wait, by the id of their incident. */
    private final Map<String, Set<Row>> triggers = new HashMap<>();

    private final Map<String, Set<Row>> resolves = new HashMap<>();

    /** The obsolete rows that the database still has as waiting, by the id of their incident. */
    private final Map<String, Set<Row>> obsolete = new HashMap<>();

    /** The acknowledgements and resolves that wait, by the id of their incident. */
    private final Map<String, Set<Row>> answers = new HashMap<>();

    /** The incidents of which the receiver has accepted a trigger, and no resolve since. One that is forgotten counts as not open. */
    private final Set<String> open = Collections.newSetFromMap(BoundedMap.lastAdded(DeliveryQueue.WINDOW));

    private final Map<QueuedAlert, List<Row>> listed = new HashMap<>();

    /** The incidents with a resolve whose rows have changed since {@link #dropEndedTriggers}. */
    private final Set<String> changed = new HashSet<>();

    /** An entry of an alert, with the incident that it is about. */
    private record Row(String incident, QueuedAlert alert, Entry entry) {
        Notification notification() {
            return entry.row.notification();
        }
    }

    /** Has to follow each change of an alert. */
    void changed(QueuedAlert alert) {
        for (Row row : listed.getOrDefault(alert, List.of())) {
            for (Map<String, Set<Row>> in : List.of(triggers, resolves, obsolete, answers)) {
                in.computeIfPresent(row.incident, (any, rows) -> rows.remove(row) && rows.isEmpty() ? null : rows);
            }
        }
        List<Row> rows = new ArrayList<>(0);
        for (Entry entry : alert.entries) {
            Map<String, Set<Row>> in = mapOf(entry);
            if (in != null) {
                Row row = new Row(entry.row.notification().alert().incidentId(), alert, entry);
                in.computeIfAbsent(row.incident, any -> new LinkedHashSet<>()).add(row);
                if (in != obsolete && !DeliveryPlan.callsForAction(entry.row.change())) {
                    answers.computeIfAbsent(row.incident, any -> new LinkedHashSet<>())
                            .add(row);
                }
                rows.add(row);
                if (resolves.containsKey(row.incident)) {
                    changed.add(row.incident);
                }
            }
        }
        listed.compute(alert, (any, former) -> rows.isEmpty() ? null : rows);
    }

    /** Null if the entry has no bearing on other alerts. */
    private Map<String, Set<Row>> mapOf(Entry entry) {
        Notification n = entry.row.notification();
        if (n == null || n.alert().incidentId() == null) {
            return null;
        }
        if (entry.obsolete != null) {
            return entry.unsettled() ? obsolete : null;
        }
        if (!entry.row.waits()) {
            return null;
        }
        return n.change() == ChangeKind.RESOLVED ? resolves : DeliveryPlan.triggers(n) ? triggers : answers;
    }

    /** Marks the triggers that a resolve has made obsolete, and returns their alerts. */
    Set<QueuedAlert> dropEndedTriggers() {
        Set<QueuedAlert> marked = new LinkedHashSet<>();
        for (String incident : changed) {
            for (Row resolve : resolves.getOrDefault(incident, Set.of())) {
                for (Row trigger : triggers.getOrDefault(incident, Set.of())) {
                    if (ends(resolve, trigger)) {
                        trigger.entry.obsolete = "the incident has ended";
                        marked.add(trigger.alert);
                    }
                }
            }
        }
        changed.clear();
        return marked;
    }

    /** The events of an alert that has an incident to itself are in order anyway, and leave a record of it at the service. */
    private static boolean ends(Row resolve, Row trigger) {
        Notification end = resolve.notification();
        return resolve.alert == trigger.alert
                ? end.alert().incident() != null && trigger.entry.row.revision() < end.revision()
                : !follows(trigger.notification(), trigger.alert, end);
    }

    /** Whether a trigger was decided after a resolve. At the same instant it was, unless its alert has ended too. */
    private static boolean follows(Notification trigger, QueuedAlert itsAlert, Notification resolve) {
        int order = trigger.createdAt().compareTo(resolve.createdAt());
        return order > 0 || order == 0 && !hasEnded(itsAlert);
    }

    private static boolean hasEnded(QueuedAlert alert) {
        return alert.over || alert.entries.stream().anyMatch(entry -> entry.row.change() == ChangeKind.RESOLVED);
    }

    /** Marks the resolves that would close the incident of a later trigger which the receiver has accepted, and returns their alerts. */
    Set<QueuedAlert> accepted(Notification sent, QueuedAlert itsAlert) {
        if (DeliveryPlan.triggers(sent)) {
            open.add(sent.alert().incidentId());
        } else if (sent.change() == ChangeKind.RESOLVED) {
            open.remove(sent.alert().incidentId());
        }
        Set<QueuedAlert> marked = new LinkedHashSet<>();
        for (Row resolve : resolves.getOrDefault(sent.alert().incidentId(), Set.of())) {
            if (DeliveryPlan.triggers(sent) && follows(sent, itsAlert, resolve.notification())) {
                resolve.entry.obsolete = "the incident goes on for another alert";
                marked.add(resolve.alert);
            }
        }
        return marked;
    }

    /** Whether the incident of a notification is known to be open at the receiver. */
    boolean isOpen(Notification n) {
        return open.contains(n.alert().incidentId());
    }

    /** Whether an acknowledgement or resolve waits that was decided between two triggers of its incident, or with one of them. */
    boolean isAnsweredBetween(Notification one, Notification other) {
        return answers.getOrDefault(one.alert().incidentId(), Set.of()).stream()
                .map(answer -> answer.notification().createdAt())
                .anyMatch(at -> Integer.signum(one.createdAt().compareTo(at))
                        != Integer.signum(other.createdAt().compareTo(at)));
    }

    /** The incidents for which a trigger or a resolve may be on its way. */
    static final class UnderWay {
        private final Set<String> triggering = new HashSet<>();
        private final Set<String> resolving = new HashSet<>();

        /** Adds what was handed out for an alert. */
        void add(QueuedAlert alert) {
            alert.waiting().filter(entry -> entry.handedOut).forEach(entry -> {
                Notification n = entry.row.notification();
                if (DeliveryPlan.triggers(n)) {
                    triggering.add(n.alert().incidentId());
                } else if (n.change() == ChangeKind.RESOLVED) {
                    resolving.add(n.alert().incidentId());
                }
            });
        }
    }

    /**
     * Whether a notification that is due has to wait for another event of its incident.
     *
     * @param underWay the events that are being sent
     * @param databaseWorks if so, it also waits until obsolete rows are stored as skipped, or a restart would send them after it
     */
    boolean holdsBack(Notification n, UnderWay underWay, boolean databaseWorks) {
        String incident = n.alert().incidentId();
        if (incident == null) {
            return false;
        }
        return DeliveryPlan.triggers(n)
                ? underWay.resolving.contains(incident)
                : underWay.triggering.contains(incident) || databaseWorks && obsolete.containsKey(incident);
    }
}
