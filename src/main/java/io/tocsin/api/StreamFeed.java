package io.tocsin.api;

import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Polls once a second what has no event of its own: cluster states, alert counts, figures of alerts and new readings.
 * Only topics with an open stream are polled, one request of a kind at a time.
 */
final class StreamFeed {

    /** The largest number of different reading filters that are polled. */
    private static final int MAX_FILTERS = 50;

    private static final int MAX_READINGS_PER_EVENT = 500;

    /** The figures that are sent at most a second. */
    private static final int MAX_FIGURES = 500;

    /** Figures are requested twice, in case a request is late. */
    private static final long FIGURES_OVERLAP_MS = 2000;

    private final Queries queries;
    private final StreamHub hub;
    private final StreamMeters meters;
    private final AlertCountFeed counts;
    private final InstantSource clock;
    /** The states of the last answer by cluster, which need not be sent again. */
    private final Map<String, JsonObject> clusters = new HashMap<>();
    /** The position after the last readings, by filter; empty for the first request. */
    private final Map<StreamFilter, String> positions = new HashMap<>();

    private final Set<StreamFilter> requested = new LinkedHashSet<>();
    private JsonObject lastCounts;
    private boolean clustersRequested;

    /** The figures of the last answer by alert, which need not be sent again. */
    private Map<String, JsonObject> figures = Map.of();

    /** Changed figures by alert that are still to be sent. */
    private final Map<String, JsonObject> unsentFigures = new LinkedHashMap<>();

    private boolean figuresRequested;
    /** When the figures of the last answer were requested. */
    private long figuresAtMillis;

    /** Whether a new stream needs all figures that are newer than the stored alerts. */
    private boolean allFigures = true;

    StreamFeed(Queries queries, StreamHub hub, StreamMeters meters, AlertCountFeed counts, InstantSource clock) {
        this.queries = queries;
        this.hub = hub;
        this.meters = meters;
        this.counts = counts;
        this.clock = clock;
    }

    /** A stream was opened; it needs the alert counts. */
    void opened(StreamFilter filter) {
        if (filter.has(StreamTopic.ALERTS)) {
            lastCounts = null;
            counts.invalidate();
            allFigures = true;
        }
    }

    /** An alert changed, and with it the counts. */
    void alertChanged(String id) {
        unsentFigures.remove(id);
        counts.invalidate();
    }

    void poll() {
        Set<StreamFilter> filters = new LinkedHashSet<>();
        boolean alerts = false;
        boolean health = false;
        for (StreamReader reader : hub.readers()) {
            alerts |= reader.filter().has(StreamTopic.ALERTS);
            health |= reader.filter().has(StreamTopic.CLUSTERS);
            if (reader.filter().has(StreamTopic.READINGS)) {
                filters.add(reader.filter().readingsOnly());
            }
        }
        if (alerts) {
            counts.poll(this::sendCounts);
            if (!figuresRequested) {
                figures();
            }
        }
        if (health && !clustersRequested) {
            clusters();
        }
        positions.keySet().retainAll(filters);
        filters.stream()
                .limit(MAX_FILTERS)
                .filter(one -> !requested.contains(one))
                .forEach(this::readings);
        if (filters.size() > MAX_FILTERS) {
            meters.dropped("more than " + MAX_FILTERS + " different sets are read", filters.size() - MAX_FILTERS);
        }
    }

    private void sendCounts(JsonObject now) {
        if (!now.equals(lastCounts)) {
            lastCounts = now;
            hub.publish(StreamTopic.ALERTS, "tally", null, null, null, now);
        }
    }

    private void figures() {

        boolean all = allFigures;
        long now = clock.millis();
        Duration within = all ? null : Duration.ofMillis(Math.max(0, now - figuresAtMillis) + FIGURES_OVERLAP_MS);
        figuresRequested = true;
        allFigures = false;
        queries.ask(Query.changedFigures(within))
                .onComplete(any -> figuresRequested = false)
                .onFailure(any -> allFigures |= all)
                .onSuccess(found -> {
                    figuresAtMillis = now;
                    figures(found, all);
                });
    }

    private void figures(JsonArray found, boolean all) {
        Map<String, JsonObject> known = all ? Map.of() : figures;
        figures = new HashMap<>();
        for (Object one : found) {
            JsonObject alert = (JsonObject) one;
            figures.put(alert.getString("id"), alert);
            if (!alert.equals(known.get(alert.getString("id")))) {
                unsentFigures.put(alert.getString("id"), alert);
            }
        }
        if (all) {
            // waiting figures keep their order, so that each is sent even if streams open often
            unsentFigures.keySet().retainAll(figures.keySet());
        }
        List<JsonObject> next =
                unsentFigures.values().stream().limit(MAX_FIGURES).toList();
        if (!next.isEmpty()) {
            next.forEach(one -> unsentFigures.remove(one.getString("id")));
            hub.sendFigures(next);
        }
    }

    private void clusters() {
        clustersRequested = true;
        queries.ask(Query.clusters())
                .onComplete(any -> clustersRequested = false)
                .onSuccess(all -> {
                    clusters.keySet().retainAll(names(all));
                    all.forEach(one -> cluster((JsonObject) one));
                });
    }

    private static Set<String> names(JsonArray clusters) {
        return clusters.stream()
                .map(one -> ((JsonObject) one).getString("cluster"))
                .collect(Collectors.toSet());
    }

    private void cluster(JsonObject entry) {
        String name = entry.getString("cluster");
        if (!entry.equals(clusters.put(name, entry))) {
            hub.publish(StreamTopic.CLUSTERS, "cluster", name, null, null, entry);
        }
    }

    private void readings(StreamFilter filter) {
        requested.add(filter);
        queries.ask(Query.readingsSince(
                        filter.cluster(), filter.node(), filter.type(), positions.getOrDefault(filter, "")))
                .onComplete(any -> requested.remove(filter))
                .onSuccess(answer -> readings(filter, answer));
    }

    private void readings(StreamFilter filter, JsonObject answer) {
        positions.put(filter, answer.getString("mark"));
        if (answer.getInteger("omitted", 0) > 0) {
            meters.dropped("more came within a second than are told", answer.getInteger("omitted"));
        }
        JsonArray readings = answer.getJsonArray("readings");
        for (int from = 0; from < readings.size(); from += MAX_READINGS_PER_EVENT) {
            int to = Math.min(readings.size(), from + MAX_READINGS_PER_EVENT);
            Buffer data = new JsonArray(readings.getList().subList(from, to)).toBuffer();
            hub.sendReadings(filter, "reading", data);
        }
    }
}
