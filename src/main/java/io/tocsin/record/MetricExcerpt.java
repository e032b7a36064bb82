package io.tocsin.record;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The readings of some metrics in one cluster, as {@code GET /api/v1/clusters/CLUSTER/excerpt} gives them.
 *
 * @param excerpt without alerts, windows and rules, so that any rules can be replayed on it
 * @param known the names of all metrics that the cluster had, whether or not they were asked for
 * @param recorded false if it has only the newest reading of each series
 * @param notes what it lacks beside its gaps, for people
 */
public record MetricExcerpt(Excerpt excerpt, Set<String> known, boolean recorded, List<String> notes) {
    /** Copies the collections. */
    public MetricExcerpt {
        known = Set.copyOf(known);
        notes = List.copyOf(notes);
    }

    /** The document of the API. */
    public JsonObject json() {
        return excerpt.json()
                .put("recorded", recorded)
                .put("known_metrics", new JsonArray(known.stream().sorted().toList()))
                .put("notes", new JsonArray(new ArrayList<>(notes)));
    }

    /**
     * Reads {@link #json}.
     *
     * @throws RecordingException if the recording in it is damaged
     */
    public static MetricExcerpt of(JsonObject json) {
        return new MetricExcerpt(
                Excerpt.fromJson(json),
                ReadingSelection.texts(json.getJsonArray("known_metrics")),
                json.getBoolean("recorded"),
                json.getJsonArray("notes").stream().map(String.class::cast).toList());
    }
}
