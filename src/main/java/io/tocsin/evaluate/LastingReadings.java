package io.tocsin.evaluate;

import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Decides which readings of a session are stored, so that they outlast a restart: those that a rule reads and whose time to live is above
 * {@link #SHORT_TTL}, such as a flag or a daily quota. Their senders will not repeat them soon.
 *
 * <p>What is stored of a series is always its newest reading. So a reading with a short time to live is stored too if it replaces a long
 * one, and the one after it deletes the row.
 */
public final class LastingReadings {
    /** A reading with a time to live up to this is repeated soon enough after a restart. */
    public static final Duration SHORT_TTL = Duration.ofMinutes(5);

    @Limit("stored readings of a monitored cluster")
    private static final int MOST = 20_000;

    /** A flood of one metric leaves room for a flag. */
    @Limit("stored readings of one metric")
    private static final int MOST_OF_A_KIND = 10_000;

    private static final String ALL_KINDS = "all readings";

    private final Function<String, Series> series;

    /** By key, what the store has after the next {@link #drain}. */
    private final Map<String, Stored> stored = new LinkedHashMap<>();

    private final Map<String, Integer> countByKind = new HashMap<>();

    /** The keys of the series that may differ from {@link #stored}. */
    private Set<String> touched = new LinkedHashSet<>();

    /** The keys that have changed in {@link #stored} since the last {@link #drain}, and whether the store has a reading of each. */
    private Map<String, Boolean> unwritten = new LinkedHashMap<>();

    private boolean limitsChanged;

    private record Stored(Reading reading, boolean isLong) {}

    /**
     * What a step changes in the store.
     *
     * @param stored the readings to write, one for each series
     * @param gone the keys of the series whose readings are deleted
     */
    public record Changes(List<Reading> stored, List<String> gone) {
        /** Leaves the store as it is. */
        public static final Changes NONE = new Changes(List.of(), List.of());
    }

    /** @param series finds a series by its key; null if there is none */
    LastingReadings(Function<String, Series> series) {
        this.series = series;
    }

    /** Notes a reading that the store has. It is deleted unless its series is restored. */
    void restore(Reading reading, boolean isLong) {
        put(reading, isLong);
        touched.add(reading.key());
    }

    /** Notes that a series has another reading, is read by other rules, or is about to lose its key. */
    void touch(Series one) {
        if (one.isStored || one.hasLongTtl && !one.unread) {
            touched.add(one.key);
        }
    }

    private void review() {
        if (!touched.isEmpty()) {
            touched.forEach(this::review);
            // a set that is only cleared keeps the capacity of a flood, and so does each walk through it
            touched = new LinkedHashSet<>();
        }
    }

    private void review(String key) {
        Series one = series.apply(key);
        Stored before = stored.get(key);
        boolean stores = one != null && isToBeStored(one, before);
        if (one != null) {
            one.isStored = stores;
        }
        if (stores && (before == null || !isSame(before.reading, one.reading))) {
            unwritten.putIfAbsent(key, before != null);
            put(one.reading, one.hasLongTtl);
        } else if (!stores && before != null) {
            // otherwise series that come and go would pile up here during an outage of the store
            if (!unwritten.remove(key, false)) {
                unwritten.put(key, true);
            }
            count(stored.remove(key).reading, -1);
        }
    }

    /** A stale reading begins no row: one that was restored with the reasons of an alert may not be the newest of its series. */
    private boolean isToBeStored(Series one, Stored before) {
        if (one.unread || one.reading.ended()) {
            return false;
        }
        if (before != null) {
            return one.hasLongTtl || before.isLong || isSame(before.reading, one.reading);
        }
        return one.hasLongTtl
                && one.fresh
                && stored.size() < MOST
                && countByKind.getOrDefault(one.reading.kind(), 0) < MOST_OF_A_KIND;
    }

    /** Whether a reading is fresh follows from its age, so that needs no write. */
    private static boolean isSame(Reading before, Reading now) {
        return before.receivedAt().equals(now.receivedAt())
                && before.equals(now.with(now.head().fresh(before.fresh())));
    }

    private void put(Reading reading, boolean isLong) {
        if (stored.put(reading.key(), new Stored(reading, isLong)) == null) {
            count(reading, 1);
        }
    }

    private void count(Reading reading, int more) {
        int ofKind = countByKind.merge(reading.kind(), more, Integer::sum);
        countByKind.remove(reading.kind(), 0);
        int removed = more < 0 ? 1 : 0;
        limitsChanged |= ofKind + removed == MOST_OF_A_KIND || stored.size() + removed == MOST;
    }

    /** Whether {@link #drain} has anything to return. */
    public boolean hasChanges() {
        review();
        return !unwritten.isEmpty();
    }

    /** What has changed since the last call. */
    public Changes drain() {
        if (!hasChanges()) {
            return Changes.NONE;
        }
        List<Reading> changed = new ArrayList<>();
        List<String> gone = new ArrayList<>();
        for (String key : unwritten.keySet()) {
            Stored one = stored.get(key);
            if (one == null) {
                gone.add(key);
            } else {
                changed.add(one.reading);
            }
        }
        unwritten = new LinkedHashMap<>();
        return new Changes(changed, gone);
    }

    /** All that the store has after the next {@link #drain}. */
    public List<Reading> all() {
        review();
        return stored.values().stream().map(Stored::reading).toList();
    }

    /** Has all readings written again, as a jump of the clock has moved their times, and also what was waiting before the jump. */
    public void succeed(LastingReadings former) {
        former.unwritten.keySet().forEach(key -> unwritten.put(key, true));
        stored.keySet().forEach(key -> unwritten.put(key, true));
    }

    /** A message for each limit that is reached, by the readings that it applies to; null if they are as at the last call. */
    public Map<String, String> drainReachedLimits() {
        review();
        if (!limitsChanged) {
            return null;
        }
        limitsChanged = false;
        Map<String, String> messages = new TreeMap<>();
        countByKind.forEach((kind, count) -> {
            if (count >= MOST_OF_A_KIND) {
                messages.put(kind, message(MOST_OF_A_KIND + " readings of " + kind));
            }
        });
        if (stored.size() >= MOST) {
            messages.put(ALL_KINDS, message(MOST + " readings"));
        }
        return messages;
    }

    private static String message(String readings) {
        return readings + " with a ttl above " + SHORT_TTL.toMinutes()
                + " minutes are stored, which is the limit, so a restart forgets any further ones;"
                + " send them more often with a shorter ttl, or with fewer labels";
    }
}
