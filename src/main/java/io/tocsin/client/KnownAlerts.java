package io.tocsin.client;

import io.tocsin.model.BoundedMap;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The alerts as the application knows them. Merges published changes with answers to queries, which overtake each other, and reports
 * each change once. Thread-safe.
 *
 * <p>Tocsin commits a change before it publishes it. So an answer is at least as new as everything that arrived before the query was
 * sent, which a {@link #mark} records, and replaces it even with a lower revision, as after the restore of a backup. The exception is
 * a degraded change, which is published first. In all other cases the later {@link Version} counts.
 */
final class KnownAlerts {
    /** An end is remembered so that an older message cannot open the alert again. The next catch-up would correct that. */
    private static final int MAX_ENDED = 50_000;

    private final Consumer<JsonObject> changed;
    private final Map<String, Known> open = new HashMap<>();
    private final Map<String, Known> ended = BoundedMap.lastAdded(MAX_ENDED);
    private long received;

    /**
     * @param document null if the alert has ended
     * @param number the count of received documents when this one came
     */
    private record Known(JsonObject document, Version version, boolean degraded, long number) {}

    /** The place of a document in the history of its id. */
    private record Version(long revision, Instant updatedAt, boolean fired) {
        static Version of(JsonObject alert) {
            return new Version(
                    alert.getLong("revision"),
                    Instant.parse(alert.getString("updated_at")).truncatedTo(ChronoUnit.MILLIS),
                    alert.getValue("fired_at") != null);
        }

        /** The id of an alert that never fired is used again, from revision 1 on, so there the time counts first. */
        boolean isAfter(Version other) {
            if (updatedAt.isAfter(other.updatedAt)) {
                return true;
            }
            return fired
                    ? !other.fired || revision > other.revision
                    : !other.fired && updatedAt.equals(other.updatedAt) && revision > other.revision;
        }
    }

    /** @param changed gets a copy of each new document, in order; it must not block */
    KnownAlerts(Consumer<JsonObject> changed) {
        this.changed = changed;
    }

    /** Call it before a query is sent, and pass the result with its answer. */
    synchronized long mark() {
        return received;
    }

    /** Takes a published change. */
    synchronized void published(JsonObject alert) {
        Known known = find(alert.getString("id"));
        if (known == null || Version.of(alert).isAfter(known.version())) {
            put(alert, known);
        }
    }

    /**
     * Takes an alert of a page of open ones.
     *
     * @return false if only its owner can tell whether it is open: it has published an end that the store does not have
     */
    synchronized boolean listed(JsonObject alert, long mark) {
        Known known = find(alert.getString("id"));
        if (known == null || known.number() <= mark && !known.degraded() || isAsNew(alert, known)) {
            put(alert, known);
            return true;
        }
        return known.document() != null || !known.degraded();
    }

    /** Takes an alert that was asked for by its id, so that it is certain whether it is open. */
    synchronized void lookedUp(JsonObject alert, long mark) {
        Known known = find(alert.getString("id"));
        if (known == null
                || known.number() <= mark && (!known.degraded() || isOpen(alert) != (known.document() != null))
                || isAsNew(alert, known)) {
            put(alert, known);
        }
    }

    private static boolean isAsNew(JsonObject alert, Known known) {
        Version version = Version.of(alert);
        return version.isAfter(known.version())
                || version.equals(known.version()) && isOpen(alert) == (known.document() != null);
    }

    /** Ends an alert of which Tocsin has no record, unless it was published again after the query was sent. */
    synchronized void unknown(String id, long mark) {
        Known known = open.get(id);
        if (known != null && known.number() <= mark) {
            String because = known.version().fired()
                    ? "Tocsin has no record of this alert any more; the problem may persist"
                    : "it ended before it fired";
            JsonObject end = known.document()
                    .copy()
                    .put("state", "resolved")
                    .put("resolved_at", known.document().getString("updated_at"))
                    .put("resolved_because", because)
                    .put("degraded", false)
                    .put("unknown", true);
            put(end, known);
        }
    }

    /** The alerts that were open at a mark and are not among these. */
    synchronized List<String> openExcept(Set<String> listed, long mark) {
        return open.entrySet().stream()
                .filter(one -> one.getValue().number() <= mark && !listed.contains(one.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Copies of the open alerts. */
    synchronized List<JsonObject> open() {
        return open.values().stream().map(known -> known.document().copy()).toList();
    }

    private Known find(String id) {
        Known known = open.get(id);
        return known == null ? ended.get(id) : known;
    }

    private void put(JsonObject alert, Known before) {
        String id = alert.getString("id");
        boolean isOpen = isOpen(alert);
        Known now =
                new Known(isOpen ? alert : null, Version.of(alert), alert.getBoolean("degraded", false), ++received);
        (isOpen ? ended : open).remove(id);
        (isOpen ? open : ended).put(id, now);
        if (before == null || isOpen != (before.document() != null) || isOpen && differs(now, before)) {
            changed.accept(alert.copy());
        }
    }

    private static boolean differs(Known one, Known other) {
        return !one.version().equals(other.version());
    }

    private static boolean isOpen(JsonObject alert) {
        return !"resolved".equals(alert.getString("state"));
    }
}
