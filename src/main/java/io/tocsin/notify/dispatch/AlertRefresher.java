package io.tocsin.notify.dispatch;

import io.tocsin.bus.AlertJson;
import io.tocsin.model.Alert;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.platform.call.Port;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Gives notifications that have waited, or are repeated, the present figures of their alerts, and what suppresses them by now.
 * The outbox has what was true when the notification was decided.
 */
public final class AlertRefresher {
    /** A notification that is older has waited. */
    public static final Duration LATE = DeliveryPlan.LATE;

    /** The most alerts that an owner answers for at once. */
    private static final int BATCH = 5000;

    /** Without an answer of the owner in this time, the figures of the outbox are sent. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final Queries queries;
    private final Supplier<Instant> now;

    /** Asks the owners of clusters. */
    public AlertRefresher(Port<Queries> owners, Supplier<Instant> now) {
        this.queries = owners.caller(PATIENCE);
        this.now = now;
    }

    /** The same notifications, the late ones with present figures; never fails. */
    Future<List<Notification>> update(List<Notification> notifications) {
        Instant at = now.get();
        Map<String, List<String>> ids = new HashMap<>();
        for (Notification one : notifications) {
            if (DeliveryPlan.needsRefresh(one, at)) {
                ids.computeIfAbsent(one.alert().cluster(), cluster -> new ArrayList<>())
                        .add(one.alertId());
            }
        }
        if (ids.isEmpty()) {
            return Future.succeededFuture(notifications);
        }
        return queries.ask(Query.figures(ids, true))
                .map(figures -> with(notifications, figures))
                .otherwise(notifications);
    }

    /**
     * What suppresses alerts now, by id; without those whose owner does not answer. Never fails.
     *
     * @param ids by cluster
     */
    public Future<Map<String, Suppression>> suppressions(Map<String, List<String>> ids) {
        List<Future<JsonArray>> answers = new ArrayList<>();
        ids.forEach((cluster, all) -> {
            for (int from = 0; from < all.size(); from += BATCH) {
                List<String> some = List.copyOf(all.subList(from, Math.min(from + BATCH, all.size())));
                answers.add(
                        queries.ask(Query.figures(Map.of(cluster, some), true)).otherwise(new JsonArray()));
            }
        });
        return Future.all(answers).map(all -> {
            Map<String, Suppression> found = new HashMap<>();
            answers.stream()
                    .flatMap(answer -> answer.result().stream())
                    .map(JsonObject.class::cast)
                    .filter(one -> one.getJsonObject("suppression") != null)
                    .forEach(one ->
                            found.put(one.getString("id"), AlertJson.suppression(one.getJsonObject("suppression"))));
            return found;
        });
    }

    private static List<Notification> with(List<Notification> notifications, JsonArray figures) {
        Map<String, JsonObject> byId = new HashMap<>();
        figures.forEach(one -> byId.put(((JsonObject) one).getString("id"), (JsonObject) one));
        return notifications.stream()
                .map(one -> byId.containsKey(one.alertId()) ? with(one, byId.get(one.alertId())) : one)
                .toList();
    }

    private static Notification with(Notification notification, JsonObject figures) {
        JsonObject alert = AlertJson.encode(notification.alert());
        AlertJson.update(alert, figures);
        Alert decoded = AlertJson.decode(
                alert.put("suppression", figures.getValue("suppression", alert.getValue("suppression"))));
        Alert present = notification.alert().saying(decoded.symptom());
        return DeliveryPlan.refreshed(notification.with(present), decoded.suppression());
    }
}
