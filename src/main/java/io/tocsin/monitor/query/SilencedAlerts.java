package io.tocsin.monitor.query;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.LabelMatcher;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.silence.MatcherSet;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the open alerts that silences match. Pending alerts do not count, as they may never be announced. */
final class SilencedAlerts {
    private SilencedAlerts() {}

    /**
     * With {@code matchers} in the query, {@code [{alerts, open}]}: how many alerts they match, of how many open ones. Without,
     * {@code [{id, alerts}]} for each silence and maintenance window that suppresses some.
     */
    static JsonArray of(Collection<ClusterMonitor> monitors, JsonObject query) {
        JsonArray given = query.getJsonArray("matchers");
        List<Alert> open = monitors.stream()
                .flatMap(monitor -> monitor.openAlerts().stream())
                .filter(alert -> alert.state() != AlertState.PENDING)
                .toList();
        if (given != null) {
            MatcherSet matchers = MatcherSet.of(given.stream()
                    .map(Object::toString)
                    .map(LabelMatcher::parse)
                    .toList());
            List<String> ids = open.stream()
                    .filter(alert -> alert.perLabelSet().stream().allMatch(matchers::matches))
                    .map(Alert::id)
                    .toList();
            JsonObject counts =
                    new JsonObject().put("alerts", (long) ids.size()).put("open", open.size());
            Integer listed = query.getInteger("listed");
            if (listed != null) {
                counts.put(
                                "alert_ids",
                                new JsonArray(
                                        ids.stream().sorted().limit(listed).toList()))
                        .mergeIn(CoveredNodes.of(monitors, matchers, listed));
            }
            return JsonArray.of(counts);
        }
        Map<String, Long> counts = new TreeMap<>();
        for (ClusterMonitor monitor : monitors) {
            for (Alert alert : monitor.openAlerts()) {
                if (alert.state() != AlertState.PENDING) {
                    monitor.registry()
                            .silences()
                            .ids(alert, monitor.now())
                            .forEach(id -> counts.merge(id, 1L, Long::sum));
                }
            }
        }
        JsonArray result = new JsonArray();
        counts.forEach((id, alerts) -> result.add(new JsonObject().put("id", id).put("alerts", alerts)));
        return result;
    }
}
