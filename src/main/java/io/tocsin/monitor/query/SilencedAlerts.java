package io.tocsin.monitor.query;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.silence.MatcherSet;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts the open alerts that silences match, themselves or through all of their nodes. Pending alerts do not count, as they may never be announced. */
final class SilencedAlerts {
    private SilencedAlerts() {}

    /**
     * With {@code matchers} in the query, {@code [{alerts, open}]}: how many alerts they match, of how many open ones. Without,
     * {@code [{id, alerts}]} for each silence and maintenance window that suppresses some.
     */
    static JsonArray of(Collection<ClusterMonitor> monitors, JsonObject query) {
        JsonArray given = query.getJsonArray("matchers");
        if (given != null) {
            List<LabelMatcher> matchers = given.stream()
                    .map(Object::toString)
                    .map(LabelMatcher::parse)
                    .toList();
            SilenceIndex planned = SilenceIndex.of(List.of(new Silence(
                    "preview",
                    matchers,
                    Instant.EPOCH,
                    Instant.MAX,
                    "",
                    "",
                    Instant.EPOCH,
                    List.of(),
                    Instant.EPOCH,
                    null)));
            List<String> ids = monitors.stream()
                    .flatMap(monitor -> fired(monitor)
                            .filter(alert -> monitor.suppressions().silence(alert, planned, monitor.now()) != null))
                    .map(Alert::id)
                    .toList();
            long open = monitors.stream().flatMap(SilencedAlerts::fired).count();
            JsonObject counts =
                    new JsonObject().put("alerts", (long) ids.size()).put("open", open);
            Integer listed = query.getInteger("listed");
            if (listed != null) {
                counts.put(
                                "alert_ids",
                                new JsonArray(
                                        ids.stream().sorted().limit(listed).toList()))
                        .mergeIn(CoveredNodes.of(monitors, MatcherSet.of(matchers), listed));
            }
            return JsonArray.of(counts);
        }
        Map<String, Long> counts = new TreeMap<>();
        for (ClusterMonitor monitor : monitors) {
            fired(monitor).flatMap(alert -> silencesOf(alert, monitor)).forEach(id -> counts.merge(id, 1L, Long::sum));
        }
        JsonArray result = new JsonArray();
        counts.forEach((id, alerts) -> result.add(new JsonObject().put("id", id).put("alerts", alerts)));
        return result;
    }

    private static Stream<Alert> fired(ClusterMonitor monitor) {
        return monitor.openAlerts().stream().filter(alert -> alert.state() != AlertState.PENDING);
    }

    /** An alert that is silenced only through its nodes counts for the silence that it names. */
    private static Stream<String> silencesOf(Alert alert, ClusterMonitor monitor) {
        SilenceIndex inForce = monitor.suppressions().silences();
        Set<String> own = inForce.ids(alert, monitor.now());
        return own.isEmpty() && alert.node() == null
                ? Stream.ofNullable(monitor.suppressions().silence(alert, inForce, monitor.now()))
                        .map(Suppression::id)
                : own.stream();
    }
}
