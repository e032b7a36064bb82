package io.tocsin.cli.rules.replay;

import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects messages from CSV and Prometheus files. Readings without a time to live get one from the interval of their series. */
final class ImportedMessages {
    /** More would not fit into a usual heap. */
    @Limit("readings of a replay from CSV or Prometheus")
    private static final int MAX_MESSAGES = 10_000_000;

    private static final int TTL_INTERVALS = 3;
    private static final Duration MIN_TTL = Duration.ofSeconds(60);
    private static final int MAX_SAMPLED_TIMES = 1000;

    private final List<Telemetry> messages = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, String> unnamed = new HashMap<>();

    void add(Telemetry message, String file) {
        if (messages.size() == MAX_MESSAGES) {
            throw new ReplayFault(file + ": found more than " + MAX_MESSAGES + " readings; replay fewer at a time");
        }
        messages.add(message);
    }

    void note(String note) {
        notes.add(note);
    }

    List<String> notes() {
        return notes;
    }

    /** The files with series that have no name, by the key of the series. */
    Map<String, String> unnamed() {
        return unnamed;
    }

    Set<String> clusters() {
        Set<String> clusters = new TreeSet<>();
        messages.forEach(message -> clusters.add(message.cluster()));
        return clusters;
    }

    /** All messages by time, each reading with a time to live. */
    List<Telemetry> inOrder() {
        messages.sort(Comparator.comparing(Telemetry::timestamp));
        Map<String, List<Instant>> times = new HashMap<>();
        for (Telemetry message : messages) {
            if (message instanceof Reading reading && reading.head().ttl() == null) {
                List<Instant> ofSeries = times.computeIfAbsent(reading.key(), key -> new ArrayList<>());
                if (ofSeries.size() < MAX_SAMPLED_TIMES) {
                    ofSeries.add(reading.timestamp());
                }
            }
        }
        Map<String, Duration> ttls = new HashMap<>();
        times.forEach((key, ofSeries) -> ttls.put(key, ttl(ofSeries)));
        messages.replaceAll(
                message -> message instanceof Reading reading && reading.head().ttl() == null
                        ? withTtl(reading, ttls.get(reading.key()))
                        : message);
        return messages;
    }

    /** The reading with another time to live; null for one from the interval of its series. */
    static Reading withTtl(Reading reading, Duration ttl) {
        Head head = reading.head();
        return reading.with(new Head(
                head.cluster(),
                head.node(),
                head.timestamp(),
                head.receivedAt(),
                head.labels(),
                ttl,
                head.fresh(),
                head.key()));
    }

    /** Three times the median interval. */
    private static Duration ttl(List<Instant> times) {
        if (times.size() < 2) {
            return MIN_TTL;
        }
        long[] intervals = new long[times.size() - 1];
        for (int i = 0; i < intervals.length; i++) {
            intervals[i] = Duration.between(times.get(i), times.get(i + 1)).toMillis();
        }
        Arrays.sort(intervals);
        Duration ttl = Duration.ofMillis(intervals[intervals.length / 2] * TTL_INTERVALS);
        return ttl.compareTo(MIN_TTL) < 0 ? MIN_TTL : ttl;
    }
}
