package io.tocsin.monitor.evidence;

import io.tocsin.evaluate.FactLookup;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Posting;
import io.tocsin.model.Reading;
import io.tocsin.monitor.alert.Deadlines;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Makes one series of what several monitoring systems say of the same alert, such as a pair of Prometheus servers. The alert
 * fires as long as it has a sender. A sender leaves it only on evidence:
 *
 * <ul>
 *   <li>it ends the alert;
 *   <li>it is heard for the alert's time to live without repeating it, as after a restart;
 *   <li>another sender has left since its last repetition, and the next one is overdue.
 * </ul>
 *
 * <p>A sender that is merely silent stays. The fact names the senders, so they are stored and replicated with it.
 */
public final class AlertSenders {
    @Limit("senders of one posted alert")
    private static final int MAX_SENDERS = 8;

    /** Prometheus repeats an alert up to so often within its time to live; a longer gap counts as one repetition. */
    private static final int REPETITIONS = 4;

    private static final Duration COUNT_EVERY = Duration.ofSeconds(1);

    /** What is known of one sender of one alert. */
    private static final class Sender {
        private boolean late;

        /** Whether it has not repeated the alert to this monitor. */
        private boolean restored;

        private Duration ttl;
        private Instant repeatedAt;

        /** For how long it was heard without repeating the alert, up to {@link #countedAt}. */
        private Duration missed = Duration.ZERO;

        private Instant countedAt;

        /** It leaves a time to live after this instant unless it repeats the alert; null if nothing speaks against it. */
        private Instant doubtedFrom;

        boolean hasMissedARepetition() {
            return restored ? !missed.isZero() : missed.compareTo(ttl.dividedBy(REPETITIONS)) >= 0;
        }

        boolean isUnrepeated() {
            return missed.compareTo(ttl) >= 0;
        }
    }

    private final FactLookup lookup;
    private final Instant begin;

    /** By the key of a series, its senders by name. */
    private final Map<String, Map<String, Sender>> alerts = new LinkedHashMap<>();

    /** The keys of the series that have a doubted sender, and of some that had one. */
    private final Set<String> doubted = new LinkedHashSet<>();

    /** When senders were last heard, if that is not counted yet. */
    private final Map<String, Instant> heard = new HashMap<>();

    private Instant countedAt;
    private Instant listeningSince;
    private Instant nextDue;

    public AlertSenders(FactLookup lookup, Instant now) {
        this.lookup = lookup;
        this.begin = now;
        this.countedAt = now;
        this.listeningSince = now;
    }

    /** Continues with the senders of a stored reading; each has its time to live to repeat the alert. */
    public void restore(Reading stored) {
        for (Posting.Sender one : Posting.sendersOf(stored)) {
            if (!alerts.getOrDefault(stored.key(), Map.of()).containsKey(one.name())) {
                add(stored, one, begin).restored = true;
            }
        }
    }

    /** Notes that no repetition could arrive before an instant. */
    public void listenFrom(Instant at) {
        listeningSince = at;
    }

    /** What a message makes of its series; null if it changes nothing there. */
    public Reading present(ExternalAlert message, Instant now) {
        boolean isReplicated = message.receivedAt().isBefore(begin);
        if (message.posting() != null && !isReplicated) {
            heard.put(message.repeatedBy(), now);
        }
        if (!lookup.contains(message.key())) {
            alerts.remove(message.key());
        }
        if (message.ended()) {
            return end(message, now);
        }
        for (Posting.Sender one : Posting.sendersOf(message)) {
            if (one.name().equals(message.repeatedBy())) {
                add(message, one, now).restored = isReplicated;
            }
        }
        restore(message);
        return alerts.containsKey(message.key()) ? repetition(message) : message;
    }

    private Sender add(Reading message, Posting.Sender told, Instant now) {
        Map<String, Sender> senders = alerts.computeIfAbsent(message.key(), any -> new TreeMap<>());
        Sender before = senders.remove(told.name());
        if (senders.size() >= MAX_SENDERS) {
            senders.remove(Collections.min(senders.keySet(), Comparator.comparing(one -> senders.get(one).repeatedAt)));
        }
        Sender sender = new Sender();
        sender.late = told.late() || before != null && before.late;
        sender.ttl = message.head().ttl();
        sender.repeatedAt = message.receivedAt();
        sender.countedAt = now;
        senders.put(told.name(), sender);
        if (told.doubted()) {
            doubt(message.key(), sender, sender.repeatedAt);
        }
        return sender;
    }

    /** The series follows one sender while that repeats the alert, so that its text and its source do not change in turns. */
    private Reading repetition(ExternalAlert message) {
        List<Posting.Sender> senders = named(alerts.get(message.key()));
        boolean followsAnother = lookup.reading(message.key()) instanceof ExternalAlert fact
                && fact.fresh()
                && Posting.sendersOf(fact).equals(senders)
                && !fact.repeatedBy().equals(message.repeatedBy())
                && message.receivedAt()
                        .isBefore(fact.receivedAt().plus(fact.head().ttl().dividedBy(2)));
        return followsAnother
                ? null
                : message.posting() == null
                        ? message
                        : message.posted(
                                message.head(), false, message.posting().with(senders));
    }

    private static List<Posting.Sender> named(Map<String, Sender> senders) {
        List<Posting.Sender> named = new ArrayList<>(senders.size());
        senders.forEach((name, one) -> named.add(new Posting.Sender(name, one.late, one.doubtedFrom != null)));
        return named;
    }

    private Reading end(ExternalAlert message, Instant now) {
        Map<String, Sender> senders = alerts.get(message.key());
        List<Posting.Sender> told = Posting.sendersOf(message);
        if (senders == null || told.isEmpty() || message.repeatedBy().isEmpty() && !senders.containsKey("")) {
            alerts.remove(message.key());
            return message;
        }
        // a sender without a name may be any
        Sender sender = senders.getOrDefault(message.repeatedBy(), senders.get(""));
        if (sender == null || sender.repeatedAt.isAfter(message.receivedAt())) {
            return null;
        }
        if (told.get(0).doubted() && sender.late) {
            sender.missed = Duration.ZERO;
            sender.countedAt = now;
            return null;
        }
        // after a restart no repetition is known to compare it with, but the stored alert says that this clock was
        // right
        if (told.get(0).doubted() && !(sender.restored && hasSameStart(message))) {
            doubt(message.key(), sender, now);
            return null;
        }
        return leave(message.key(), one -> one == sender, now);
    }

    private boolean hasSameStart(ExternalAlert message) {
        return lookup.reading(message.key()) instanceof ExternalAlert fact
                && fact.posting() != null
                && Objects.equals(fact.posting().startsAt(), message.posting().startsAt());
    }

    private void doubt(String key, Sender sender, Instant from) {
        if (sender.doubtedFrom == null) {
            sender.doubtedFrom = from;
            doubted.add(key);
            nextDue = Deadlines.earliest(nextDue, dueAt(sender));
        }
    }

    /** When a doubted sender leaves; null for another one. */
    private Instant dueAt(Sender sender) {
        return sender.doubtedFrom == null
                ? null
                : Collections.max(List.of(sender.doubtedFrom, listeningSince)).plus(sender.ttl);
    }

    private boolean isDue(Sender sender, Instant now) {
        return sender.doubtedFrom != null && !dueAt(sender).isAfter(now);
    }

    /** Removes some senders of an alert, which puts the others in doubt. Returns its next reading; null if none is removed. */
    private Reading leave(String key, Predicate<Sender> which, Instant now) {
        Map<String, Sender> senders = alerts.get(key);
        if (!senders.values().removeIf(which) || !(lookup.reading(key) instanceof ExternalAlert fact)) {
            return null;
        }
        senders.values().forEach(one -> doubt(key, one, one.repeatedAt));
        senders.values().removeIf(one -> isDue(one, now));
        if (senders.isEmpty()) {
            alerts.remove(key);
        }
        Head head = fact.head();
        Duration ttl = senders.values().stream()
                .map(one -> one.ttl)
                .max(Comparator.naturalOrder())
                .orElse(head.ttl());
        Instant at = Collections.max(List.of(now, head.receivedAt()));
        // it is no message of a sender, so it ends the silence of none
        return new ExternalAlert(
                new Head(head.cluster(), head.node(), at, at, head.labels(), ttl, true, key, head.infoLabels()),
                fact.alertType(),
                fact.severity(),
                fact.message(),
                fact.context(),
                "",
                senders.isEmpty(),
                fact.posting() == null
                        ? new Posting(null, true, named(senders), null, null)
                        : new Posting(
                                fact.posting().startsAt(),
                                true,
                                named(senders),
                                fact.posting().sent(),
                                fact.posting().annotations()));
    }

    /** Call it after each batch. Returns the next readings of the alerts whose senders are heard but do not repeat them. */
    public List<Reading> unrepeated(Instant now) {
        if (heard.isEmpty() || now.isBefore(countedAt.plus(COUNT_EVERY))) {
            return List.of();
        }
        countedAt = now;
        // senders without a name cannot be told apart
        heard.remove("");
        List<String> due = new ArrayList<>();
        alerts.keySet().removeIf(key -> !lookup.contains(key));
        alerts.forEach((key, senders) -> senders.forEach((name, sender) -> {
            if (count(sender, heard.get(name))) {
                due.add(key);
            }
        }));
        heard.clear();
        return leave(due, Sender::isUnrepeated, now);
    }

    /** Returns whether the sender has now been heard for too long without repeating the alert. */
    private static boolean count(Sender sender, Instant heardAt) {
        if (heardAt != null && heardAt.isAfter(sender.countedAt)) {
            Duration gap = Duration.between(sender.countedAt, heardAt);
            sender.missed = sender.missed.plus(Collections.min(List.of(gap, sender.ttl.dividedBy(REPETITIONS))));
            sender.countedAt = heardAt;
        }
        return sender.isUnrepeated();
    }

    /**
     * Until when to wait for the senders of a series that have been heard since an instant, but have left out a repetition, as after
     * their restart. They will repeat the alert or leave it, unless they are silent again by then. Empty if there is no such sender.
     */
    public Optional<Instant> undecidedUntil(String key, Instant heardSince) {
        return alerts.getOrDefault(key, Map.of()).values().stream()
                .filter(one -> one.hasMissedARepetition() && !one.countedAt.isBefore(heardSince))
                .map(one -> one.countedAt.plus(one.ttl))
                .max(Comparator.naturalOrder());
    }

    /** When {@link #due} has to be called next; null if no sender is in doubt. */
    public Instant nextDue() {
        return nextDue;
    }

    /** Returns the next readings of the alerts whose doubted senders have not repeated them in time. */
    public List<Reading> due(Instant now) {
        if (nextDue == null || nextDue.isAfter(now)) {
            return List.of();
        }
        doubted.retainAll(alerts.keySet());
        List<Reading> next = leave(List.copyOf(doubted), one -> isDue(one, now), now);
        nextDue = null;
        doubted.removeIf(key -> {
            Instant due = null;
            for (Sender sender : alerts.getOrDefault(key, Map.of()).values()) {
                due = Deadlines.earliest(due, dueAt(sender));
            }
            nextDue = Deadlines.earliest(nextDue, due);
            return due == null;
        });
        return next;
    }

    private List<Reading> leave(List<String> keys, Predicate<Sender> which, Instant now) {
        return keys.stream()
                .distinct()
                .map(key -> leave(key, which, now))
                .filter(Objects::nonNull)
                .toList();
    }
}
