package io.tocsin.monitor.alert;

import io.tocsin.model.AlertKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** A queue with the next deadline of each alert. A deadline that is set again replaces the previous one. */
public final class Deadlines {
    /** @param awaited whether it was {@linkplain #plan planned} before its time */
    private record Entry(Instant at, AlertKey key, boolean awaited) {}

    /** Deadlines of the same instant have a fixed order, which a reload does not change. All keys have the same cluster. */
    private static final Comparator<Entry> ORDER = Comparator.comparing(Entry::at)
            .thenComparing(entry -> entry.key.alertType())
            .thenComparing(entry -> entry.key.subject());

    private final TreeSet<Entry> queue = new TreeSet<>(ORDER);
    private final Map<AlertKey, Entry> byKey = new HashMap<>();

    /** The earlier of two instants, where null means never. */
    public static Instant earliest(Instant a, Instant b) {
        return a == null ? b : b == null || a.isBefore(b) ? a : b;
    }

    /** Sets the deadline of a key; null removes it. */
    public void set(AlertKey key, Instant at) {
        put(key, at, false);
    }

    /**
     * Sets the deadline of a key, unless the one that it has waited for has come and is still to be run. For example, a node fails just as
     * a flapping alert on it becomes calm. The next deadline of that alert is then computed from now on, and so lacks the calm.
     *
     * @param at null for none; one in the past counts as now
     */
    public void plan(AlertKey key, Instant at, Instant now) {
        Entry old = byKey.get(key);
        if (old != null && old.awaited && !old.at.isAfter(now)) {
            put(key, now, true);
        } else if (at != null && !at.isAfter(now)) {
            // overdue deadlines run in the order of the keys, as a reload may restore their facts with other instants
            put(key, now, false);
        } else {
            put(key, at, true);
        }
    }

    private void put(AlertKey key, Instant at, boolean awaited) {
        Entry old = byKey.get(key);
        if (old != null && old.at.equals(at)) {
            return;
        }
        remove(key);
        if (at != null) {
            Entry entry = new Entry(at, key, awaited);
            byKey.put(key, entry);
            queue.add(entry);
        }
    }

    public void remove(AlertKey key) {
        Entry old = byKey.remove(key);
        if (old != null) {
            queue.remove(old);
        }
    }

    /** The earliest deadline; null if there is none. */
    public Instant next() {
        return queue.isEmpty() ? null : queue.first().at;
    }

    /** Removes and returns the keys whose deadline has passed, earliest first. */
    public List<AlertKey> due(Instant now) {
        List<AlertKey> keys = new ArrayList<>();
        while (!queue.isEmpty() && !queue.first().at.isAfter(now)) {
            AlertKey key = queue.first().key;
            remove(key);
            keys.add(key);
        }
        return keys;
    }
}
