package io.tocsin.cli.rules.tune;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Severity;
import io.tocsin.monitor.simulate.Delivery;
import io.tocsin.replay.ReplayOutcome;
import io.tocsin.replay.ReplayedAlert;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * How one problem has fired in a replay, which may have been as several alerts.
 *
 * @param at when it first fired
 * @param worst its highest severity
 * @param worstAt when it first had that severity
 * @param notified when each receiver first heard of it, other than by a message that wakes nobody
 * @param reasons why it fired
 */
record Firing(Instant at, Severity worst, Instant worstAt, Map<String, Instant> notified, List<StoredFinding> reasons) {
    /** The changes that call for somebody's attention. */
    private static final Set<ChangeKind> CALLS =
            Set.of(ChangeKind.FIRED, ChangeKind.RAISED, ChangeKind.ESCALATED, ChangeKind.ACK_EXPIRED);

    /** Of the alerts of a key that were firing between two instants; null if there is none. */
    static Firing in(ReplayOutcome outcome, AlertKey key, Instant from, Instant to) {
        List<ReplayedAlert> alerts = outcome.alerts().stream()
                .filter(one -> one.key().equals(key))
                .filter(one ->
                        !one.firedAt().isAfter(to) && one.end(Instant.MAX).isAfter(from))
                .toList();
        if (alerts.isEmpty()) {
            return null;
        }
        Instant at = alerts.stream()
                .map(ReplayedAlert::firedAt)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        Severity worst = alerts.stream()
                .map(ReplayedAlert::worst)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Instant worstAt = alerts.stream()
                .flatMap(one -> one.changes().stream())
                .filter(change -> change.severity() == worst
                        && CALLS.contains(change.transition().kind()))
                .map(change -> change.transition().at())
                .min(Comparator.naturalOrder())
                .orElse(at);
        Map<String, Instant> notified = new TreeMap<>();
        for (ReplayedAlert alert : alerts) {
            for (Delivery delivery : alert.accepted()) {
                Notification one = delivery.notification();
                if (isPage(one)) {
                    notified.putIfAbsent(one.receiver(), delivery.at());
                }
            }
        }
        return new Firing(
                at,
                worst,
                worstAt,
                notified,
                alerts.stream().flatMap(one -> one.reasons().stream()).toList());
    }

    /** Whether a notification calls for somebody's attention. */
    static boolean isPage(Notification one) {
        return !one.isQuiet() && (CALLS.contains(one.change()) || one.first() && one.change() != ChangeKind.RESOLVED);
    }

    /** The zone in which times are shown: UTC by that name, and not as Z. */
    static ZoneId named(ZoneId zone) {
        return zone.normalized().equals(ZoneOffset.UTC) ? ZoneId.of("UTC") : zone;
    }

    /** What is missing from this in the result of other rules, which may be null; null if nothing is. */
    String lossIn(Firing other) {
        if (other == null) {
            return "would not fire";
        }
        if (other.worst.compareTo(worst) < 0) {
            return "would not become " + worst.wire();
        }
        List<String> missed = notified.keySet().stream()
                .filter(receiver -> !other.notified.containsKey(receiver))
                .toList();
        return missed.isEmpty() ? null : "would not reach " + String.join(", ", missed);
    }

    /** The longest that its firing, its highest severity or a receiver's first notification comes later; there must be no loss. */
    Duration delayIn(Firing other) {
        long millis = Math.max(
                Duration.between(at, other.at).toMillis(),
                Duration.between(worstAt, other.worstAt).toMillis());
        for (Map.Entry<String, Instant> first : notified.entrySet()) {
            millis = Math.max(
                    millis,
                    Duration.between(first.getValue(), other.notified.get(first.getKey()))
                            .toMillis());
        }
        return Duration.ofSeconds(Math.round(Math.max(0, millis) / 1000.0));
    }
}
