package io.tocsin.evaluate;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Trend;
import io.tocsin.tracking.StoredFinding;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Open alerts whose supporting readings are missing. Marks an alert for evaluation when one of its series reports again. */
public final class AwaitedEvidence {
    private static final String ANY = "*";
    private static final String SOURCE = "source:";
    private static final String TREND = "trend:";

    /** What is missing: keys of series, with a prefix for trends and sources. */
    private final Map<AlertKey, Set<String>> missing = new HashMap<>();

    private final Map<String, Set<AlertKey>> waiting = new HashMap<>();
    private final Consumer<AlertKey> mark;

    /**
     * Nothing is awaited yet.
     *
     * @param mark marks an alert for evaluation
     */
    AwaitedEvidence(Consumer<AlertKey> mark) {
        this.mark = mark;
    }

    boolean isEmpty() {
        return missing.isEmpty();
    }

    /** Marks a key as soon as one of the series behind its lost reasons reports again. */
    public void await(AlertKey key, List<StoredFinding> lost) {
        Set<String> names = new HashSet<>();
        lost.forEach(because -> names.addAll(names(because)));
        if (names.equals(missing.get(key))) {
            return;
        }
        stop(key);
        missing.put(key, names);
        names.forEach(name ->
                waiting.computeIfAbsent(name, n -> new LinkedHashSet<>(2)).add(key));
    }

    /** Series and trends; sources only if there are neither, and any reading if there is nothing at all. */
    private static Set<String> names(StoredFinding because) {
        List<Object> facts = because.facts();
        Set<String> names = new HashSet<>();
        if (because.counted() != null) {
            names.addAll(because.counted().readings());
            because.counted().trends().forEach(series -> names.add(TREND + series));
        }
        for (Object fact : facts) {
            if (fact instanceof Reading reading) {
                names.add(reading.key());
            } else if (fact instanceof Trend trend) {
                names.add(TREND + trend.key());
            } else if (fact instanceof Statistics statistics) {
                names.add(statistics.key());
            }
        }
        if (names.isEmpty()) {
            for (Object fact : facts) {
                if (fact instanceof Source source) {
                    names.add(SOURCE + source.node());
                }
            }
        }
        return names.isEmpty() ? Set.of(ANY) : names;
    }

    /** Ends {@link #await}. */
    public void stop(AlertKey key) {
        Set<String> names = missing.remove(key);
        if (names == null) {
            return;
        }
        for (String name : names) {
            Set<AlertKey> keys = waiting.get(name);
            if (keys != null && keys.remove(key) && keys.isEmpty()) {
                waiting.remove(name);
            }
        }
    }

    /** Whether an alert waits for the next reading or trend of a series. */
    boolean awaits(String series) {
        return waiting.containsKey(series) || waiting.containsKey(TREND + series);
    }

    /** The alerts that wait for the next reading of a series. */
    Set<AlertKey> waitingFor(String series) {
        return waiting.getOrDefault(series, Set.of());
    }

    void reported(Reading reading) {
        arrived(reading.key());
        String node = SourceTable.reporter(reading);
        if (node != null) {
            arrived(SOURCE + node);
        }
        arrived(ANY);
    }

    /** A trend was updated; the reading alone is no evidence while there are too few for a trend. */
    void trendUpdated(String series) {
        arrived(TREND + series);
    }

    /** A series of a total has reported. */
    void totalUpdated(String key) {
        arrived(key);
    }

    /** A series was removed for want of news, so that waiting for it is pointless. */
    void removed(String series) {
        arrived(series);
        arrived(TREND + series);
    }

    private void arrived(String name) {
        Set<AlertKey> keys = waiting.remove(name);
        if (keys == null) {
            return;
        }
        for (AlertKey key : keys) {
            Set<String> names = missing.get(key);
            names.remove(name);
            if (names.isEmpty()) {
                missing.remove(key);
            }
            mark.accept(key);
        }
    }
}
