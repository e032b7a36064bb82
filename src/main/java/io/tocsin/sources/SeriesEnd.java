package io.tocsin.sources;

import io.tocsin.model.Head;
import io.tocsin.model.Reading;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Says that a healthy source no longer reports some series. It travels as a {@link SystemState}, so recordings keep it and members
 * of earlier releases can read it.
 */
public sealed interface SeriesEnd {
    /** How many healthy scrapes in a row must lack a series. */
    int SCRAPES = 3;

    /** The {@code snapshotType} of its message. */
    String TYPE = "series_ended";

    /** Its cluster, node and time. */
    Head head();

    /** A series with a reading that was received later has not ended: it has returned, or another source reports it too. */
    Instant since();

    /** The same as telemetry. */
    SystemState message();

    /**
     * Series of one node that a collector has seen leave.
     *
     * @param keys the {@linkplain Reading#key keys} of their readings
     */
    record Named(Head head, Instant since, Set<String> keys) implements SeriesEnd {
        @Override
        public SystemState message() {
            return new SystemState(head, TYPE, Map.of("since", since.toEpochMilli(), "series", sorted(keys)));
        }
    }

    /**
     * The series of a target that left before the collector began to watch it, so that it cannot name them. They are all that have
     * the labels of the head and no longer a ttl than it has, with these exceptions.
     *
     * @param present hash codes of the keys of series that are on the page but have given no reading
     * @param dropped names of metrics that are not read, in which {@code *} stands for any characters
     * @param unreadable see {@link ScrapeHealth#unreadable}
     * @param doubted how the names of metrics begin that a failing collector may hide. Such a series has ended only if others of its
     *     metric go on
     */
    record Unseen(
            Head head,
            Instant since,
            Set<Integer> present,
            Set<String> dropped,
            Set<String> unreadable,
            Set<String> doubted)
            implements SeriesEnd {
        @Override
        public SystemState message() {
            return new SystemState(
                    head,
                    TYPE,
                    Map.of(
                            "since", since.toEpochMilli(),
                            "present", sorted(present),
                            "dropped", sorted(dropped),
                            "unreadable", sorted(unreadable),
                            "doubted", sorted(doubted)));
        }
    }

    /** Whether a message has the {@link #TYPE}. */
    static boolean isOne(Telemetry message) {
        return message instanceof SystemState state && state.snapshotType().equals(TYPE);
    }

    /** What a message says; null if it has another type, or names neither series nor a target. */
    static SeriesEnd of(Telemetry message) {
        if (!isOne(message)) {
            return null;
        }
        Map<String, Object> data = ((SystemState) message).stateData();
        Instant since = data.get("since") instanceof Number millis
                ? Instant.ofEpochMilli(millis.longValue())
                : message.receivedAt();
        if (data.containsKey("series")) {
            return new Named(message.head(), since, items(data.get("series"), String.class));
        }
        if (message.labels().isEmpty() || !data.containsKey("present")) {
            return null;
        }
        return new Unseen(
                message.head(),
                since,
                items(data.get("present"), Integer.class),
                items(data.get("dropped"), String.class),
                items(data.get("unreadable"), String.class),
                items(data.get("doubted"), String.class));
    }

    private static <T> List<T> sorted(Set<T> items) {
        return items.stream().sorted().toList();
    }

    private static <T> Set<T> items(Object list, Class<T> type) {
        return list instanceof Collection<?> all
                ? all.stream().filter(type::isInstance).map(type::cast).collect(Collectors.toSet())
                : Set.of();
    }
}
