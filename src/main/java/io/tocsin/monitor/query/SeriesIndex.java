package io.tocsin.monitor.query;

import io.tocsin.evaluate.rules.InputSelector;
import io.tocsin.model.Reading;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The newest readings of some series, grouped by a field when it is first asked for. Thousands of rows of a table thus share one
 * pass over the readings. Belongs to one thread.
 */
final class SeriesIndex {
    private final List<Reading> readings;
    private final Map<Class<?>, SeriesIndex> byType = new HashMap<>();
    private final Map<String, Map<String, SeriesIndex>> byField = new HashMap<>();
    private Map<Class<?>, List<Reading>> byClass;
    private Summary summary;

    /**
     * What is known of some series.
     *
     * @param lastSeen when the last of them reported; null if there are none
     * @param fresh whether any is within its time to live
     */
    record Summary(int series, Set<String> clusters, Instant lastSeen, boolean fresh) {}

    SeriesIndex(List<Reading> readings) {
        this.readings = readings;
    }

    List<Reading> readings() {
        return readings;
    }

    SeriesIndex ofType(Class<?> type) {
        if (byClass == null) {
            byClass = readings.stream()
                    .collect(Collectors.groupingBy(Object::getClass, LinkedHashMap::new, Collectors.toList()));
        }
        return byType.computeIfAbsent(type, _ -> {
            List<Reading> ofType = new ArrayList<>();
            byClass.keySet().stream().filter(type::isAssignableFrom).forEach(one -> ofType.addAll(byClass.get(one)));
            return new SeriesIndex(ofType);
        });
    }

    /** The series by their value in the field of a selector; without those that have none. */
    Map<String, SeriesIndex> by(InputSelector selector) {
        return byField.computeIfAbsent(selector.field() + " " + selector.label(), any -> {
            Map<String, SeriesIndex> groups = new HashMap<>();
            for (Reading reading : readings) {
                String value = selector.valueOf(reading);
                if (value != null) {
                    groups.computeIfAbsent(value, first -> new SeriesIndex(new ArrayList<>(1)))
                            .readings
                            .add(reading);
                }
            }
            return groups;
        });
    }

    /** Of several groups together. */
    static Summary summary(List<SeriesIndex> groups) {
        int series = 0;
        Set<String> clusters = new HashSet<>();
        Instant last = null;
        boolean fresh = false;
        for (SeriesIndex group : groups) {
            Summary one = group.summary();
            series += one.series();
            clusters.addAll(one.clusters());
            last = later(last, one.lastSeen());
            fresh |= one.fresh();
        }
        return new Summary(series, clusters, last, fresh);
    }

    private Summary summary() {
        if (summary == null) {
            Set<String> clusters = new HashSet<>();
            Instant last = null;
            boolean fresh = false;
            for (Reading reading : readings) {
                clusters.add(reading.cluster());
                last = later(last, reading.receivedAt());
                fresh |= reading.fresh();
            }
            summary = new Summary(readings.size(), clusters, last, fresh);
        }
        return summary;
    }

    /** The later of two instants, which may be null. */
    static Instant later(Instant one, Instant other) {
        return one == null || other != null && other.isAfter(one) ? other : one;
    }
}
