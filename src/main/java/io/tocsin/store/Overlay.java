package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The changes that are not in the database yet, and their combination with what it has; guarded by the {@link DegradedMode}
 * that owns it.
 */
final class Overlay {
    private static final int MOST_NAMED = 5;

    /** How many resolved alerts are kept; the one that was resolved first goes first. */
    private static final int MOST_RESOLVED = 100_000;

    private final DeliveryQueues queues;
    private final Map<String, Unsaved> alerts = new HashMap<>();
    private final ArrayDeque<String> resolved = new ArrayDeque<>();

    /**
     * The latest state of an alert, and its transitions since degraded mode began.
     *
     * @param life null if the alert was pending and has lapsed: the database may hold it still
     */
    private record Unsaved(StoredAlert life, List<Transition> transitions) {
        static final Unsaved LAPSED = new Unsaved(null, List.of());
    }

    Overlay(DeliveryQueues queues) {
        this.queues = queues;
    }

    /** Takes a transaction in; again without harm. */
    void add(Transaction transaction) {
        transaction.changes().forEach(this::add);
    }

    private void add(Transaction.Change change) {
        Alert alert = change.life().alert();
        Unsaved before = alerts.getOrDefault(alert.id(), Unsaved.LAPSED);
        Alert known = before.life == null ? null : before.life.alert();
        if (change.discarded()) {
            if (known == null || known.state() == AlertState.PENDING) {
                alerts.put(alert.id(), Unsaved.LAPSED);
            }
            return;
        }
        List<Transition> transitions = known == null ? new ArrayList<>(2) : before.transitions;
        for (Transition one : change.transitions()) {
            boolean newer = transitions.isEmpty()
                    || one.revision() > transitions.get(transitions.size() - 1).revision();
            if (newer || !transitions.contains(one)) {
                transitions.add(one);
            }
        }
        if (known == null || CoalescedWrites.replaces(alert, known)) {
            alerts.put(alert.id(), new Unsaved(change.life(), transitions));
            if (!alert.open() && (known == null || known.open())) {
                resolved.add(alert.id());
            }
        }
        if (resolved.size() > MOST_RESOLVED) {
            alerts.remove(resolved.poll());
        }
    }

    /** What was sent of a cluster, in words. */
    String sentOf(String cluster) {
        List<String> sent = queues.sentUnstored(cluster).stream()
                .sorted(Comparator.comparing(Notification::createdAt).thenComparing(Notification::receiver))
                .map(n -> n.alertId() + " " + n.change().wire() + " to " + n.receiver())
                .toList();
        if (sent.isEmpty()) {
            return "nothing";
        }
        String named = String.join(", ", sent.subList(0, Math.min(MOST_NAMED, sent.size())));
        return sent.size() <= MOST_NAMED ? named : named + " and " + (sent.size() - MOST_NAMED) + " more";
    }

    /** The oldest of the alerts that have fired or risen since degraded mode began, and are critical, unanswered and unsuppressed. */
    List<Alert> turnedCritical(int most) {
        return alerts.values().stream()
                .filter(one -> one.transitions.stream()
                        .anyMatch(change -> change.kind() == ChangeKind.FIRED || change.kind() == ChangeKind.RAISED))
                .map(one -> one.life.alert())
                .filter(alert -> alert.state() == AlertState.FIRING && alert.severity() == Severity.CRITICAL)
                .filter(alert -> alert.suppression() == null && !alert.escalationPaused())
                .sorted(Comparator.comparing(Alert::since).thenComparing(Alert::id))
                .limit(most)
                .toList();
    }

    /** Whether the stored state of an alert is out of date. */
    boolean covers(String alertId) {
        return alerts.containsKey(alertId);
    }

    Optional<StoredAlert> life(String alertId) {
        return Optional.ofNullable(alerts.get(alertId))
                .map(Unsaved::life)
                .map(life -> new StoredAlert(life.alert().asDegraded(), life.tracking(), life.because()));
    }

    /**
     * A page of alerts, stored or not.
     *
     * @param stored what the database has of the page, with alerts that have changed since
     */
    History.Page page(History.Query query, History.Page stored) {
        PageCursor begin = PageCursor.of(query.cursor());
        PageCursor end = PageCursor.of(stored.next());
        Stream<Alert> unsaved = alerts.values().stream()
                .filter(one -> one.life != null)
                .map(one -> one.life.alert())
                .filter(alert -> matches(alert, query))
                .filter(alert -> begin == null || PageCursor.after(alert).compareTo(begin) < 0)
                .filter(alert -> end == null || PageCursor.after(alert).compareTo(end) >= 0);
        List<Alert> newest = Stream.concat(stored.alerts().stream().filter(alert -> !covers(alert.id())), unsaved)
                .sorted(Comparator.comparing(PageCursor::after).reversed())
                .limit(query.limit() + 1L)
                .map(alert -> covers(alert.id()) ? alert.asDegraded() : alert)
                .toList();
        return PageCursor.page(newest, query.limit(), stored.next());
    }

    private static boolean matches(Alert alert, History.Query query) {
        return any(query.states(), alert.state())
                && any(query.severities(), alert.severity())
                && is(query.cluster(), alert.cluster())
                && is(query.node(), alert.node())
                && is(query.alertType(), alert.alertType())
                && is(query.key(), alert.key().toString())
                && (query.idPrefix() == null || alert.id().startsWith(query.idPrefix()))
                && (query.text() == null || new TextFilter(query.text()).matches(alert));
    }

    private static <T> boolean any(Set<T> wanted, T found) {
        return wanted == null || wanted.isEmpty() || wanted.contains(found);
    }

    private static boolean is(String wanted, String found) {
        return wanted == null || wanted.equals(found);
    }

    /** The transitions of an alert: those of the database and what came after them. */
    List<Transition> transitions(String alertId, List<Transition> stored) {
        long last = stored.stream().mapToLong(Transition::revision).max().orElse(-1);
        List<Transition> unsaved = alerts.getOrDefault(alertId, Unsaved.LAPSED).transitions;
        return Stream.concat(stored.stream(), unsaved.stream().filter(one -> one.revision() > last))
                .toList();
    }

    /** The notifications of an alert, as they stand by now. */
    List<Notification> notifications(String alertId, List<Notification> stored) {
        Map<String, Notification> all = new LinkedHashMap<>();
        stored.forEach(n -> all.put(n.revision() + " " + n.receiver(), n));
        queues.of(alertId).forEach(n -> all.put(n.revision() + " " + n.receiver(), n));
        return all.values().stream()
                .sorted(Comparator.comparingLong(Notification::revision).thenComparing(Notification::receiver))
                .toList();
    }
}
