package io.tocsin.monitor.query;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.declared.ConcludedFact;
import io.tocsin.evaluate.why.ValueText;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Reading;
import io.tocsin.model.Statistics;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What open alerts say at present. An alert is stored and published when it changes, not with every reading, so its figures
 * are newer here.
 */
final class PresentFigures {
    /** Enough for a page of alerts or a digest of notifications. */
    private static final int MAX_ALERTS = 5000;

    /** As many as a reason keeps of its readings. */
    private static final int MAX_CONCLUDED = 16;

    private PresentFigures() {}

    /**
     * Answers a query for alerts, {@code known: {CLUSTER: [ID, …]}}, or for those whose figures have changed lately,
     * {@code since_ms}; with neither, for all alerts whose figures are newer than what is stored of them. With
     * {@code suppression: true} the answer also tells what suppresses each alert.
     */
    static JsonArray of(Map<String, ClusterMonitor> monitors, JsonObject query) {
        List<Alert> alerts = new ArrayList<>();
        JsonObject known = query.getJsonObject("known");
        if (known != null) {
            known.forEach(cluster -> {
                ClusterMonitor monitor = monitors.get(cluster.getKey());
                if (monitor != null) {
                    ((JsonArray) cluster.getValue()).forEach(id -> add(monitor, (String) id, alerts));
                }
            });
        } else {
            Long age = query.getLong("since_ms");
            for (ClusterMonitor monitor : monitors.values()) {
                alerts.addAll(monitor.registry()
                        .withUnstoredFigures(age == null ? null : monitor.now().minus(Duration.ofMillis(age))));
            }
        }
        boolean suppression = query.getBoolean("suppression", false);
        return new JsonArray(alerts.stream()
                .limit(MAX_ALERTS)
                .map(alert -> suppression
                        ? AlertJson.figures(alert).put("suppression", AlertJson.suppression(alert.suppression()))
                        : AlertJson.figures(alert))
                .toList());
    }

    /**
     * The receivers and the message of each open alert, {@code [{id, receivers, message}]}, without pending ones.
     * One that is silenced also has {@code silenced_by: [{kind, id}]}.
     */
    static JsonArray receivers(Collection<ClusterMonitor> monitors) {
        JsonArray all = new JsonArray();
        for (ClusterMonitor monitor : monitors) {
            for (Alert alert : monitor.openAlerts()) {
                if (alert.state() != AlertState.PENDING) {
                    List<String> receivers = List.copyOf(monitor.recipients()
                            .of(alert, monitor.session().concluded().routes(alert.id()), monitor.now())
                            .keySet());
                    JsonObject one = new JsonObject()
                            .put("id", alert.id())
                            .put("receivers", new JsonArray(receivers))
                            .put("message", alert.message());
                    List<JsonObject> silences = monitor.suppressions().silences().all(alert, monitor.now()).stream()
                            .map(silence -> new JsonObject()
                                    .put("kind", silence.kind().wire())
                                    .put("id", silence.id()))
                            .toList();
                    all.add(silences.isEmpty() ? one : one.put("silenced_by", new JsonArray(silences)));
                }
            }
        }
        return all;
    }

    /**
     * What the rules under an open alert match at present: the rule, the severity and the facts with their newest values; empty
     * if the alert is not open.
     */
    static JsonArray facts(ClusterMonitor monitor, String alertId) {
        StoredAlert life = monitor.registry().life(alertId);
        JsonArray reasons = new JsonArray();
        for (StoredFinding because : life == null ? List.<StoredFinding>of() : life.because()) {
            JsonArray facts = new JsonArray();
            because.facts().forEach(fact -> facts.add(AlertJson.fact(newest(monitor, fact))));
            reasons.add(new JsonObject()
                    .put("rule", because.rule().name())
                    .put("severity", because.severity().wire())
                    .put("facts", facts)
                    .put("concluded", concluded(monitor.session(), life, because)));
        }
        return reasons;
    }

    /** The declared facts under a reason, each with the rules that conclude it. They are not stored, so only the owner knows them. */
    private static JsonArray concluded(SessionView session, StoredAlert life, StoredFinding because) {
        JsonArray all = new JsonArray();
        session.conclusions().declaredUnder(life.alert().key(), because.rule().name()).stream()
                .limit(MAX_CONCLUDED)
                .forEach(fact -> {
                    JsonArray rules = new JsonArray();
                    ConcludedFact.rulesOf(fact).stream()
                            .map(session.rules()::ref)
                            .forEach(rule -> rules.add(
                                    JsonObject.of("name", rule.name(), "file", rule.file(), "line", rule.line())));
                    all.add(JsonObject.of("fact", ValueText.text(fact), "rules", rules));
                });
        return all;
    }

    private static Object newest(ClusterMonitor monitor, Object fact) {
        if (fact instanceof Statistics statistics) {
            return Objects.requireNonNullElse(
                    monitor.session().lookup().windows().present(statistics), statistics);
        }
        Reading newest =
                fact instanceof Reading reading ? monitor.session().lookup().reading(reading.key()) : null;
        return newest == null ? fact : newest;
    }

    private static void add(ClusterMonitor monitor, String id, List<Alert> alerts) {
        StoredAlert life = monitor.registry().life(id);
        if (life != null) {
            alerts.add(life.alert());
        }
    }
}
