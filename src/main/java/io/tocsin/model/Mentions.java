package io.tocsin.model;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * What the messages about an alert have said of other alerts. A response to one of these messages covers no more than that.
 *
 * @param messages by receiver, when its latest message was planned
 * @param named the other alerts that these messages have named or counted, each with the time of the first one that did
 */
public record Mentions(Map<String, Instant> messages, Map<ShownAlert, Instant> named) {
    /** Those of an alert whose messages are only about itself. */
    public static final Mentions NONE = new Mentions(Map.of(), Map.of());

    /** Bounds what is stored with an alert. A further one counts as not named, so it gets a message of its own. */
    private static final int MOST_NAMED = 5000;

    public Mentions {
        messages = Map.copyOf(messages);
        named = Map.copyOf(named);
    }

    /** The same after some receivers were sent a message that names or counts some alerts. */
    public Mentions after(Collection<String> receivers, Collection<ShownAlert> alerts, Instant now) {
        Instant at = now.truncatedTo(ChronoUnit.MICROS);
        Map<String, Instant> sent = new HashMap<>(messages);
        receivers.forEach(receiver -> sent.put(receiver, at));
        Map<ShownAlert, Instant> all = new HashMap<>(named);
        alerts.stream().takeWhile(any -> all.size() < MOST_NAMED).forEach(one -> all.putIfAbsent(one, at));
        return new Mentions(sent, all);
    }

    /** The same without the alerts that meet a condition, which also gets the time of their first mention. */
    public Mentions without(BiPredicate<ShownAlert, Instant> outdated) {
        Map<ShownAlert, Instant> rest = new HashMap<>(named);
        return rest.entrySet().removeIf(one -> outdated.test(one.getKey(), one.getValue()))
                ? new Mentions(messages, rest)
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
                && ShownAlert.of(alert).orWorse().map(named::get).anyMatch(at -> at != null && !at.isAfter(sent));
    }

    /** The same for any receiver. */
    public boolean hasNamed(Alert alert) {
        return messages.keySet().stream().anyMatch(receiver -> hasNamed(alert, receiver));
    }

    /**
     * The alerts that somebody was shown.
     *
     * @param receiver by which that person has got the messages; null for any
     * @param until the time of the last message that counts
     */
    public Set<ShownAlert> shown(String receiver, Instant until) {
        Instant sent = receiver == null ? until : messages.getOrDefault(receiver, Instant.MIN);
        return named.entrySet().stream()
                .filter(one -> !one.getValue().isAfter(sent) && !one.getValue().isAfter(until))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The same with other instants, as after a jump of the clock. */
    public Mentions moved(UnaryOperator<Instant> move) {
        Map<String, Instant> sent = new HashMap<>(messages);
        sent.replaceAll((receiver, at) -> move.apply(at));
        Map<ShownAlert, Instant> all = new HashMap<>(named);
        all.replaceAll((alert, at) -> move.apply(at));
        return new Mentions(sent, all);
    }
}
