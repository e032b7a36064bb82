package io.tocsin.evaluate;

import io.tocsin.model.Reading;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The series of a session by key, in the order of their first appearance. Sources report their series in the same order again
 * and again, so the series that followed the last time is tried before the key is looked up: one object that is needed anyway,
 * instead of a search in a large table.
 */
public final class SeriesMap {
    private final Map<String, Series> series = new LinkedHashMap<>();
    private final List<String> removed = new ArrayList<>();

    /** Null while changes are not tracked. */
    private List<Series> changed;

    private Series last;

    Series get(String key) {
        return series.get(key);
    }

    /** The series of a reading that comes in; null if there is none yet. */
    Series ofNextReading(String key) {
        Series next = last == null ? null : last.successor;
        if (next == null || next.isRemoved() || !next.key.equals(key)) {
            next = series.get(key);
            if (last != null) {
                last.successor = next;
            }
        }
        last = next;
        return next;
    }

    void add(Series one) {
        series.put(one.key, one);
    }

    void remove(Series one) {
        series.remove(one.key);
        one.markRemoved();
        one.successor = null;
        removed.add(one.key);
    }

    /** Continues a series under a key that no other has. */
    void rename(Series one, String key) {
        series.remove(one.key);
        removed.add(one.key);
        one.key = key;
        add(one);
    }

    /** Notes that a series has another reading. */
    void markChanged(Series one) {
        if (changed != null && !one.changed) {
            one.changed = true;
            changed.add(one);
        }
    }

    /** The newest reading of each series that has another one since the last call; null at the first call, which starts the tracking. */
    public List<Reading> drainChanged() {
        List<Series> drained = changed;
        changed = new ArrayList<>();
        if (drained == null) {
            return null;
        }
        drained.forEach(one -> one.changed = false);
        return drained.stream()
                .filter(one -> !one.isRemoved())
                .map(Series::newest)
                .toList();
    }

    /** Ends the tracking for {@link #drainChanged}. */
    public void stopTrackingChanges() {
        if (changed != null) {
            drainChanged();
            changed = null;
        }
    }

    /** The keys of the series that were removed since the last call. */
    public List<String> drainRemoved() {
        if (removed.isEmpty()) {
            return List.of();
        }
        List<String> keys = List.copyOf(removed);
        removed.clear();
        return keys;
    }

    /** Adds the newest reading of each series to a list, and to a second one if the series has a warm and fresh trend. */
    public void listReadings(List<Reading> all, List<Reading> withTrend) {
        for (Series one : series.values()) {
            all.add(one.newest());
            if (one.trend != null && one.trend.isFresh()) {
                withTrend.add(one.reading);
            }
        }
    }

    Collection<Series> all() {
        return series.values();
    }

    int size() {
        return series.size();
    }
}
