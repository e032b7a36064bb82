package io.tocsin.monitor.query;

import io.tocsin.bus.AlertJson;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.simulate.RouteSetting;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Names the rows and rules that route an open alert at present, for its affected teams too, and those behind its next escalation. */
final class RoutingReasons {
    private RoutingReasons() {}

    /** What routes to some names: a row or rule, and the {@link RouteSetting} that adds them to it, which is empty if none does. */
    private record Origin(String rule, String setting) {}

    /**
     * {@code [{kind, to, rule, setting, delayed_until}]}, rows first; empty if the alert is not open. A row that says {@code nobody} has no
     * names.
     */
    static JsonArray of(ClusterMonitor monitor, String alertId) {
        StoredAlert life = monitor.registry().life(alertId);
        if (life == null) {
            return new JsonArray();
        }
        Map<Origin, Set<String>> routes = new LinkedHashMap<>();
        monitor.session().concluded().rows(alertId).forEach(row -> routes.put(new Origin(row, ""), Set.of()));
        routes.putAll(routesOf(monitor, alertId));
        for (String consequenceId : monitor.routing().affectedRoutes(alertId).keySet()) {
            routesOf(monitor, consequenceId).forEach(routes::putIfAbsent);
        }
        Map<String, Set<String>> escalations = new TreeMap<>();
        monitor.routing().nextEscalations(alertId, monitor.now()).forEach((escalation, rule) -> {
            if (life.alert().nextEscalationAt() != null) {
                add(escalations, rule, escalation.to());
            }
        });
        List<JsonObject> reasons = new ArrayList<>();
        Map<String, Instant> delayed = monitor.routing().delayedUntil(life);
        routes.forEach((origin, to) -> {
            JsonObject reason = reason("route", to, origin.rule, monitor)
                    .put("delayed_until", Objects.toString(delayed.get(origin.rule), null));
            reasons.add(origin.setting.isEmpty() ? reason : reason.put("setting", origin.setting));
        });
        escalations.forEach((rule, to) -> reasons.add(reason("escalation", to, rule, monitor)));
        return new JsonArray(reasons);
    }

    private static Map<Origin, Set<String>> routesOf(ClusterMonitor monitor, String alertId) {
        Map<Origin, Set<String>> routes =
                new TreeMap<>(Comparator.comparing(Origin::rule).thenComparing(Origin::setting));
        monitor.session().concluded().eachRoute(alertId, (route, rule) -> {
            String setting =
                    RouteSetting.of(monitor, alertId, rule, route.receiver()).orElse("");
            add(routes, new Origin(rule, setting), List.of(route.receiver()));
        });
        return routes;
    }

    /** {@code [{id, to}]}: for each open alert, the names that it has reached, is routed to, or escalates to next. */
    static JsonArray recipients(Collection<ClusterMonitor> monitors) {
        JsonArray all = new JsonArray();
        for (ClusterMonitor monitor : monitors) {
            for (StoredAlert life : monitor.registry().openLives()) {
                String id = life.alert().id();
                Set<String> to = new TreeSet<>(life.tracking().heard());
                to.addAll(life.tracking().escalatedTo());
                monitor.session().concluded().eachRoute(id, (route, rule) -> to.add(route.receiver()));
                if (life.alert().nextEscalationAt() != null) {
                    monitor.routing()
                            .nextEscalations(id, monitor.now())
                            .keySet()
                            .forEach(next -> to.addAll(next.to()));
                }
                all.add(new JsonObject().put("id", id).put("to", new JsonArray(List.copyOf(to))));
            }
        }
        return all;
    }

    private static <K> void add(Map<K, Set<String>> byOrigin, K origin, List<String> names) {
        byOrigin.computeIfAbsent(origin, any -> new TreeSet<>()).addAll(names);
    }

    private static JsonObject reason(String kind, Set<String> to, String rule, ClusterMonitor monitor) {
        return new JsonObject()
                .put("kind", kind)
                .put("to", new JsonArray(List.copyOf(to)))
                .put("rule", AlertJson.rule(monitor.session().rules().ref(rule)));
    }
}
