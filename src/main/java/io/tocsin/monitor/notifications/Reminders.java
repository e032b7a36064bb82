package io.tocsin.monitor.notifications;

import io.tocsin.model.AlertState;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.plan.Audience;
import io.tocsin.monitor.plan.Audiences;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Decides when a receiver that a person wants repeated, such as {@code call every 10m}, is notified again. When it is due for one
 * alert, it is reminded of all that it knows, so that a person is reminded once in an interval, however many alerts there are. If
 * the person is no longer on call by then, the one who is gets the reminder.
 *
 * <p>The reminder of an alert that flaps waits for its next return. It also waits for the end of the interval in which the receiver
 * was last reminded, or a thousand alerts that return one after the other would be a thousand calls.
 */
final class Reminders {
    /** How often a reminder is looked at that cannot be sent: the readings under its alert are normal, or no one is there for it. */
    private static final Duration WHILE_HELD = Duration.ofMinutes(1);

    private final Function<StoredAlert, Set<String>> routes;
    /** No reminder is due before; null if none is planned. */
    private Instant next;

    /** By receiver, when the interval of its last reminder ends. */
    private final Map<String, Instant> intervalEnds = new HashMap<>();

    /** @param routes the names that the rules route an alert to */
    Reminders(Function<StoredAlert, Set<String>> routes) {
        this.routes = routes;
    }

    /**
     * The reminder of one receiver of one alert.
     *
     * @param to the receiver itself, or those that take its place; empty while the reminder cannot be sent
     * @param every null if others take its place
     */
    private record Planned(StoredAlert life, String receiver, Instant at, Set<String> to, Duration every) {}

    /** Takes note of the reminders that are planned for an alert. */
    void planned(StoredAlert life) {
        life.tracking()
                .reminders()
                .keySet()
                .forEach(receiver -> next = Deadlines.earliest(next, dueAt(life, receiver)));
    }

    private Instant dueAt(StoredAlert life, String receiver) {
        Instant at = life.tracking().reminders().get(receiver);
        Instant end = life.phase().flaps() ? intervalEnds.get(receiver) : null;
        return end != null && end.isAfter(at) ? end : at;
    }

    /** When {@link #due} has to be called next; null if never. */
    Instant nextDue() {
        return next;
    }

    /** The reminders to send now, by the id of their alert; the caller carries them out. */
    Map<String, Signal.Remind> due(Collection<StoredAlert> open, Recipients recipients, Instant now) {
        if (next == null || next.isAfter(now)) {
            return Map.of();
        }
        List<Planned> wanted = open.stream()
                .filter(life -> !life.tracking().reminders().isEmpty()
                        && life.alert().state() == AlertState.FIRING
                        && life.phase().mayEscalate(life.alert().severity()))
                .flatMap(life -> wanted(life, recipients, now).stream())
                .toList();
        Set<String> dueReceivers = new HashSet<>();
        wanted.stream()
                .filter(one -> !one.to.isEmpty() && !one.at.isAfter(now))
                .forEach(one -> dueReceivers.add(one.receiver));
        Map<String, Signal.Remind> due = new TreeMap<>();
        Instant lookAgain = now.plus(WHILE_HELD);
        next = null;
        intervalEnds.values().removeIf(end -> !end.isAfter(now));
        for (Planned one : wanted) {
            Instant again = one.every == null ? null : now.plus(one.every);
            if (one.to.isEmpty()) {
                // not sooner, or each of the alerts of a storm that is over would have all of them looked at
                next = Deadlines.earliest(next, one.at.isAfter(lookAgain) ? one.at : lookAgain);
            } else if (dueReceivers.contains(one.receiver) && (again == null || one.at.isBefore(again))) {
                due.compute(one.life.alert().id(), (id, others) -> with(others, one, again));
                intervalEnds.compute(one.receiver, (any, before) -> again);
                next = Deadlines.earliest(next, again);
            } else {
                // also if the receiver's last notification of the alert is not due yet, or due just now
                next = Deadlines.earliest(next, one.at);
            }
        }
        return due;
    }

    /**
     * The signal with one more reminder.
     *
     * @param others that of the alert's other receivers; null if there is none
     * @param again when the receiver is due the next time; null for never
     */
    private static Signal.Remind with(Signal.Remind others, Planned one, Instant again) {
        Set<String> to = new TreeSet<>(others == null ? List.of() : others.to());
        to.addAll(one.to);
        Map<String, Instant> reminders =
                new HashMap<>(others == null ? one.life.tracking().reminders() : others.reminders());
        reminders.compute(one.receiver, (any, before) -> again);
        return new Signal.Remind(List.copyOf(to), reminders);
    }

    /** The reminders of an alert, without those that people no longer want. */
    private List<Planned> wanted(StoredAlert life, Recipients recipients, Instant now) {
        Map<String, Duration> intervals = new HashMap<>();
        Set<String> present = new HashSet<>();
        Set<String> names = new HashSet<>();
        Set<String> escalating = new HashSet<>();
        for (Audience audience : new Audiences(life, routes.apply(life), recipients, now).waiting()) {
            Audience people = audience.people();
            names.addAll(people.names());
            people.intervals().forEach(intervals::putIfAbsent);
            present.addAll(people.receivers());
            if (life.phase().mayEscalate(audience.severity())) {
                escalating.addAll(people.receivers());
            }
        }
        boolean normal = life.tracking().isNormal();
        List<Planned> wanted = new ArrayList<>();
        life.tracking().reminders().keySet().forEach(receiver -> {
            Instant at = dueAt(life, receiver);
            Duration every = intervals.get(receiver);
            if (every != null) {
                boolean held = normal || !escalating.contains(receiver);
                wanted.add(new Planned(life, receiver, at, held ? Set.of() : Set.of(receiver), every));
                return;
            }
            Set<String> addressed = new HashSet<>(escalating);
            if (!names.isEmpty() && !present.contains(receiver)) {
                addressed.removeIf(one -> !recipients.isPersonal(one) || needsNoReminder(life, one, intervals));
                wanted.add(new Planned(life, receiver, at, normal ? Set.of() : addressed, null));
            }
        });
        return wanted;
    }

    /** Whether a receiver knows the alert, and either wants no reminders or has its own. */
    private static boolean needsNoReminder(StoredAlert life, String receiver, Map<String, Duration> intervals) {
        return life.tracking().heard().contains(receiver)
                && (!intervals.containsKey(receiver)
                        || life.tracking().reminders().containsKey(receiver));
    }
}
