package io.tocsin.monitor.query;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Limit;
import io.tocsin.model.Route;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.port.NotifiedAlert;
import io.tocsin.platform.json.JsonBinder;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers {@link io.tocsin.monitor.port.Query#notified}: the alerts that a message names, and the others that its receiver knows. */
final class NotifiedAlerts {
    @Limit("alerts of a lane that one press on a message about several acknowledges or lists")
    private static final int MOST = 10_000;

    private NotifiedAlerts() {}

    /** @param namedAs as in {@link NotifiedAlert} */
    private record Found(ClusterMonitor monitor, StoredAlert life, String namedAs) {}

    static JsonArray of(Collection<ClusterMonitor> monitors, JsonObject query) {
        String receiver = query.getString("receiver");
        List<String> ids = texts(query.getJsonArray("alert_ids"));
        Set<String> types = new HashSet<>(texts(query.getJsonArray("alert_types")));
        List<Found> found = new ArrayList<>();
        for (ClusterMonitor monitor : monitors) {
            for (StoredAlert life : monitor.registry().openLives()) {
                if (life.alert().state() == AlertState.PENDING) {
                    continue;
                }
                String namedAs = ids.stream().filter(life::follows).findFirst().orElse(null);
                if (namedAs != null) {
                    types.add(life.alert().alertType());
                }
                if (namedAs != null || life.tracking().heard().contains(receiver)) {
                    found.add(new Found(monitor, life, namedAs));
                }
            }
        }
        return JsonBinder.toJsonArray(found.stream()
                .sorted(Comparator.comparing((Found one) -> one.namedAs == null)
                        .thenComparing(one -> !types.contains(one.life.alert().alertType()))
                        .thenComparing(one -> one.life.alert().acknowledged()))
                .limit(MOST)
                .map(one -> describe(one, receiver))
                .toList());
    }

    private static List<String> texts(JsonArray array) {
        return array.stream().map(String.class::cast).toList();
    }

    /** A receiver that only an escalation has reached has no route, so the groups of the alert's own routes count for it. */
    private static NotifiedAlert describe(Found found, String receiver) {
        ClusterMonitor monitor = found.monitor;
        Alert alert = found.life.alert();
        Set<Route> all = monitor.session().concluded().grouped(alert.id());
        List<Route> own = monitor.recipients().grouped(alert, all, monitor.now()).stream()
                .filter(route -> route.receiver().equals(receiver))
                .toList();
        Collection<Route> routes = own.isEmpty() ? all : own;
        return NotifiedAlert.of(
                found.life,
                receiver,
                found.namedAs,
                routes.stream().map(Route::group).distinct().sorted().collect(Collectors.joining()),
                routes.stream().map(Route::grouping).max(Duration::compareTo).orElse(Duration.ZERO));
    }
}
