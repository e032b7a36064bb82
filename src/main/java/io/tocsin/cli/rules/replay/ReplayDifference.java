package io.tocsin.cli.rules.replay;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Wire;
import io.tocsin.monitor.simulate.Delivery;
import io.tocsin.replay.ReplayOutcome;
import io.tocsin.replay.ReplayedAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Compares the alerts of two rule sets over the same input. */
public final class ReplayDifference {
    private static final Duration TOLERANCE = Duration.ofSeconds(1);

    /** How an alert differs under the new rules. */
    public enum Change implements Wire {
        /** It exists only under the new rules. */
        NEW,
        /** It exists only under the old rules. */
        GONE,
        /** It fires earlier. */
        EARLIER,
        /** It fires later. */
        LATER,
        /** It fires for longer. */
        LONGER,
        /** It fires for less time. */
        SHORTER,
        /** Its highest severity is higher. */
        WORSE,
        /** Its highest severity is lower. */
        MILDER,
        /** It escalates more often. */
        ESCALATES_MORE,
        /** It escalates less often. */
        ESCALATES_LESS,
        /** It notifies other receivers, or more or less often. */
        TOLD_OTHERWISE;

        /** For people. */
        public String text() {
            return this == TOLD_OTHERWISE ? "notifies differently" : wire().replace('_', ' ');
        }
    }

    /**
     * An alert under both rule sets.
     *
     * @param before under the old rules; null if it exists only under the new ones
     * @param after under the new rules; null if it exists only under the old ones
     * @param changes how it differs; empty if it does not
     */
    public record Pair(AlertKey key, ReplayedAlert before, ReplayedAlert after, Set<Change> changes) {
        /** The alert under the new rules, else the one under the old rules. */
        public ReplayedAlert newest() {
            return after != null ? after : before;
        }

        boolean same() {
            return changes.isEmpty();
        }
    }

    private final Instant begin;
    private final Instant end;
    private final List<Pair> pairs = new ArrayList<>();

    private ReplayDifference(ReplayOutcome after) {
        this.begin = after.begin();
        this.end = after.end();
    }

    /**
     * Compares two outcomes.
     *
     * @param before null for none: then every alert is a pair without changes
     */
    public static ReplayDifference between(ReplayOutcome before, ReplayOutcome after) {
        ReplayDifference difference = new ReplayDifference(after);
        if (before == null) {
            after.alerts().forEach(alert -> difference.pairs.add(new Pair(alert.key(), null, alert, Set.of())));
        } else {
            Map<AlertKey, List<ReplayedAlert>> old = byKey(before.alerts());
            Map<AlertKey, List<ReplayedAlert>> current = byKey(after.alerts());
            old.forEach((key, alerts) -> difference.match(key, alerts, current.getOrDefault(key, List.of())));
            current.forEach((key, alerts) -> {
                if (!old.containsKey(key)) {
                    difference.match(key, List.of(), alerts);
                }
            });
        }
        difference.pairs.sort(Comparator.comparing((Pair pair) -> pair.newest().firedAt())
                .thenComparing(pair -> pair.key().toString()));
        return difference;
    }

    private static Map<AlertKey, List<ReplayedAlert>> byKey(List<ReplayedAlert> alerts) {
        Map<AlertKey, List<ReplayedAlert>> byKey = new LinkedHashMap<>();
        alerts.stream()
                .sorted(Comparator.comparing(ReplayedAlert::firedAt))
                .forEach(alert -> byKey.computeIfAbsent(alert.key(), key -> new ArrayList<>())
                        .add(alert));
        return byKey;
    }

    /** Pairs the alerts of a key that overlap, from the beginning of their condition to their resolution. */
    private void match(AlertKey key, List<ReplayedAlert> before, List<ReplayedAlert> after) {
        int i = 0;
        int j = 0;
        while (i < before.size() || j < after.size()) {
            ReplayedAlert old = i < before.size() ? before.get(i) : null;
            ReplayedAlert current = j < after.size() ? after.get(j) : null;
            if (old != null && current != null && overlap(old, current)) {
                pairs.add(new Pair(key, old, current, changes(old, current)));
                i++;
                j++;
            } else if (current == null || old != null && old.since().isBefore(current.since())) {
                pairs.add(new Pair(key, old, null, EnumSet.of(Change.GONE)));
                i++;
            } else {
                pairs.add(new Pair(key, null, current, EnumSet.of(Change.NEW)));
                j++;
            }
        }
    }

    private boolean overlap(ReplayedAlert a, ReplayedAlert b) {
        return !a.since().isAfter(b.end(end)) && !b.since().isAfter(a.end(end));
    }

    private Set<Change> changes(ReplayedAlert old, ReplayedAlert current) {
        Set<Change> changes = EnumSet.noneOf(Change.class);
        add(changes, Duration.between(old.firedAt(), current.firedAt()), Change.EARLIER, Change.LATER);
        add(changes, current.firing(begin, end).minus(old.firing(begin, end)), Change.SHORTER, Change.LONGER);
        int worse = current.worst().compareTo(old.worst());
        if (worse != 0) {
            changes.add(worse > 0 ? Change.WORSE : Change.MILDER);
        }
        if (current.escalations() != old.escalations()) {
            changes.add(current.escalations() > old.escalations() ? Change.ESCALATES_MORE : Change.ESCALATES_LESS);
        }
        if (!notified(old).equals(notified(current))) {
            changes.add(Change.TOLD_OTHERWISE);
        }
        return changes;
    }

    private static List<String> notified(ReplayedAlert alert) {
        return alert.delivered().stream()
                .map(Delivery::notification)
                .map(one -> one.receiver() + " " + one.change())
                .sorted()
                .toList();
    }

    private static void add(Set<Change> changes, Duration difference, Change less, Change more) {
        if (difference.abs().compareTo(TOLERANCE) >= 0) {
            changes.add(difference.isNegative() ? less : more);
        }
    }

    /** Every alert, by the time at which it fired. */
    public List<Pair> pairs() {
        return pairs;
    }

    /** How many alerts differ in each way; one may differ in several. */
    Map<Change, Long> counts() {
        Map<Change, Long> counts = new EnumMap<>(Change.class);
        pairs.forEach(pair -> pair.changes().forEach(change -> counts.merge(change, 1L, Long::sum)));
        return counts;
    }

    long same() {
        return pairs.stream().filter(Pair::same).count();
    }
}
