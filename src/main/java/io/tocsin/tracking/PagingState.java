package io.tocsin.tracking;

import io.tocsin.model.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What its receivers have last been told of an alert, and which people it counts on, so that others can take their place when they cannot be reached or go off duty.
 *
 * @param people by the name of a rota or person, who was last notified for that name
 * @param waiting by receiver, the notifications of people that were planned for later
 * @param reported which shared receivers have been told that a person cannot be reached
 * @param passedOver the people for whom others have stood in, as they could not be reached
 * @param lastWords by receiver; read them with {@link LastNotification#of}
 */
public record PagingState(
        Map<String, String> people,
        Map<String, Wait> waiting,
        Set<Report> reported,
        Set<String> passedOver,
        Map<String, LastNotification> lastWords) {
    /** Of an alert that has gone to nobody. */
    public static final PagingState NONE = new PagingState(Map.of(), Map.of(), Set.of(), Set.of(), Map.of());

    public PagingState {
        people = Map.copyOf(people);
        waiting = Map.copyOf(waiting);
        reported = Set.copyOf(reported);
        passedOver = Set.copyOf(passedOver);
        lastWords = Map.copyOf(lastWords);
    }

    /** One that knows the last words only of the {@link #relieved} receivers. */
    public PagingState(
            Map<String, String> people,
            Map<String, Wait> waiting,
            Set<Report> reported,
            Set<String> passedOver,
            Set<String> relieved) {
        this(
                people,
                waiting,
                reported,
                passedOver,
                relieved.stream()
                        .collect(Collectors.toMap(
                                one -> one,
                                any -> new LastNotification(LastNotification.Kind.TAKEN, Severity.CRITICAL))));
    }

    /** The receivers whose last message has said that the alert is acknowledged or silenced. */
    public Set<String> relieved() {
        return lastWords.keySet().stream()
                .filter(one -> lastWords.get(one).isTaken())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether the alert has gone to a person on call, or has tried to. */
    public boolean hasPeople() {
        return !(people.isEmpty() && waiting.isEmpty() && reported.isEmpty() && passedOver.isEmpty());
    }

    /** The same with other {@link #lastWords}. */
    public PagingState withLastWords(Map<String, LastNotification> others) {
        return new PagingState(people, waiting, reported, passedOver, others);
    }

    /**
     * A notification that waits, such as the call of {@code call after 5m}.
     *
     * @param from from when the delay of the contact method counts
     */
    public record Wait(String person, Instant from, Instant due) {
        Wait moved(Duration by) {
            return new Wait(person, from.plus(by), due.plus(by));
        }
    }

    /** A receiver has been told that a person cannot be reached. */
    public record Report(String receiver, String person) {}

    /** The same with further {@link #waiting} notifications, which replace those of the same receivers. */
    public PagingState alsoWaiting(Map<String, Wait> others) {
        Map<String, Wait> all = new HashMap<>(waiting);
        all.putAll(others);
        return new PagingState(people, all, reported, passedOver, lastWords);
    }

    /** The same after the clock has jumped by some time. */
    public PagingState moved(Duration by) {
        Map<String, Wait> moved = new HashMap<>(waiting);
        moved.replaceAll((receiver, wait) -> wait.moved(by));
        return new PagingState(people, moved, reported, passedOver, lastWords);
    }
}
