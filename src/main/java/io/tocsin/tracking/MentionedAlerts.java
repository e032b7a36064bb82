package io.tocsin.tracking;

import io.tocsin.model.Alert;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What the messages about an alert have said of other alerts. A response to one of these messages covers no more than that.
 *
 * @param messages by receiver, when its latest message was planned
 * @param named the other alerts that these messages have named or counted, each with the time of the first one that did
 * @param later for a named alert, the receivers whose first message has left it out, each with the time of the first one that named it, or
 *     {@link #NOT_YET}
 */
public record MentionedAlerts(
        Map<String, Instant> messages, Map<ShownAlert, Instant> named, Map<ShownAlert, Map<String, Instant>> later) {
    /** Stands for the time of a mention that a receiver has not had so far. */
    public static final Instant NOT_YET = Instant.MAX;

    /** Those of an alert whose messages are only about itself. */
    public static final MentionedAlerts NONE = new MentionedAlerts(Map.of(), Map.of(), Map.of());

    /** Bounds what is stored with an alert. A further one counts as not named, so it gets a message of its own. */
    private static final int MOST_NAMED = 5000;

    public MentionedAlerts {
        messages = Map.copyOf(messages);
        named = Map.copyOf(named);
        Map<ShownAlert, Map<String, Instant>> kept = new HashMap<>(later);
        kept.keySet().retainAll(named.keySet());
        kept.replaceAll((alert, times) -> Map.copyOf(times));
        later = Map.copyOf(kept);
    }

    /** The same after some receivers were sent a message that names or counts some alerts. */
    public MentionedAlerts after(Collection<String> receivers, Collection<ShownAlert> alerts, Instant now) {
        Instant at = now.truncatedTo(ChronoUnit.MICROS);
        Map<String, Instant> sent = new HashMap<>(messages);
        receivers.forEach(receiver -> sent.put(receiver, at));
        Map<ShownAlert, Instant> all = new HashMap<>(named);
        alerts.stream().takeWhile(any -> all.size() < MOST_NAMED).forEach(one -> all.putIfAbsent(one, at));
        Map<ShownAlert, Map<String, Instant>> told = new HashMap<>(later);
        for (ShownAlert one : alerts) {
            told.computeIfPresent(one, (alert, before) -> {
                Map<String, Instant> times = new HashMap<>(before);
                receivers.forEach(receiver -> times.replace(receiver, NOT_YET, at));
                return times;
            });
        }
        return new MentionedAlerts(sent, all, told);
    }

    /** The same, but the alerts that meet a condition do not count as named to some receivers until a message to them does so. */
    public MentionedAlerts leavingOut(Collection<String> receivers, Predicate<ShownAlert> isLeftOut) {
        if (receivers.isEmpty()) {
            return this;
        }
        Map<ShownAlert, Map<String, Instant>> told = new HashMap<>(later);
        named.keySet().stream().filter(isLeftOut).forEach(one -> {
            Map<String, Instant> times = new HashMap<>(later.getOrDefault(one, Map.of()));
            receivers.forEach(receiver -> times.put(receiver, NOT_YET));
            told.put(one, times);
        });
        return new MentionedAlerts(messages, named, told);
    }

    /** The same without the alerts that meet a condition, which also gets the time of their first mention. */
    public MentionedAlerts without(BiPredicate<ShownAlert, Instant> outdated) {
        Map<ShownAlert, Instant> rest = new HashMap<>(named);
        return rest.entrySet().removeIf(one -> outdated.test(one.getKey(), one.getValue()))
                ? new MentionedAlerts(messages, rest, later)
                : this;
    }

    /**
     * Whether a message to a receiver has named or counted an alert at its present severity. One from before the alert began was about an
     * earlier one, which the receiver may have been told is over.
     */
    public boolean hasNamed(Alert alert, String receiver) {
        Instant sent = messages.get(receiver);
        return sent != null
                && !sent.isBefore(alert.since().truncatedTo(ChronoUnit.MICROS))
                && ShownAlert.of(alert)
                        .orWorse()
                        .anyMatch(one -> !firstNamed(one, receiver).isAfter(sent));
    }

    /** @param receiver null if it is unknown, and so may be the one that was told last */
    private Instant firstNamed(ShownAlert alert, String receiver) {
        Instant first = named.getOrDefault(alert, NOT_YET);
        Map<String, Instant> times = later.getOrDefault(alert, Map.of());
        return receiver == null
                ? times.values().stream().max(Comparator.naturalOrder()).orElse(first)
                : times.getOrDefault(receiver, first);
    }

    /** The same for any receiver. */
    public boolean hasNamed(Alert alert) {
        return messages.keySet().stream().anyMatch(receiver -> hasNamed(alert, receiver));
    }

    /** Whether there were messages, and all of them went to one receiver. */
    public boolean wentOnlyTo(String receiver) {
        return messages.keySet().equals(Set.of(receiver));
    }

    /**
     * The alerts that somebody was shown.
     *
     * @param receiver by which that person has got the messages; null if that is unknown. Then an alert counts unless the messages to somebody have left it out
     * @param until the time of the last message that counts
     */
    public Set<ShownAlert> shown(String receiver, Instant until) {
        Instant sent = receiver == null ? until : messages.getOrDefault(receiver, Instant.MIN);
        Instant last = sent.isBefore(until) ? sent : until;
        return named.keySet().stream()
                .filter(one -> {
                    Instant at = firstNamed(one, receiver);
                    return !at.equals(NOT_YET) && !at.isAfter(last);
                })
                .collect(Collectors.toSet());
    }

    /** The same with other instants, as after a jump of the clock. */
    public MentionedAlerts moved(UnaryOperator<Instant> move) {
        Map<String, Instant> sent = new HashMap<>(messages);
        sent.replaceAll((receiver, at) -> move.apply(at));
        Map<ShownAlert, Instant> all = new HashMap<>(named);
        all.replaceAll((alert, at) -> move.apply(at));
        Map<ShownAlert, Map<String, Instant>> told = new HashMap<>(later);
        told.replaceAll((alert, before) -> {
            Map<String, Instant> times = new HashMap<>(before);
            times.replaceAll((receiver, at) -> at.equals(NOT_YET) ? at : move.apply(at));
            return times;
        });
        return new MentionedAlerts(sent, all, told);
    }
}
