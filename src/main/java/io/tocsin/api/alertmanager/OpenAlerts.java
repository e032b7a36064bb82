package io.tocsin.api.alertmanager;

import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Limit;
import io.tocsin.notify.AlertmanagerFingerprint;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the answer to a query for alerts: first {@link #add} each open alert, then the receivers and messages that the
 * owners of the clusters know, then read the alerts or their groups.
 */
public final class OpenAlerts {
    @Limit("alerts in an answer of the Alertmanager API")
    private static final int MAX_ALERTS = 20_000;

    /** The receiver of alerts that no rule routes; {@link StatusDocument} lists it. */
    static final String NO_RECEIVER = "none";

    private final AlertQuery query;
    private final Instant now;

    /** The alerts that match, by id. */
    private final Map<String, JsonObject> found = new HashMap<>();

    /** The fingerprints of all open alerts by id, as a consequence names its cause. */
    private final Map<String, String> fingerprints = new HashMap<>();

    /** The alerts of groups that match the labels. Their status depends on whether their leader is open, which may be added later. */
    private final List<Alert> followers = new ArrayList<>();

    /**
     * For the parameters of a request.
     *
     * @throws IllegalArgumentException naming the parameter that is wrong, with what is allowed
     */
    public OpenAlerts(MultiMap parameters, Instant now) {
        this.query = AlertQuery.of(parameters);
        this.now = now;
    }

    /**
     * Adds an open alert.
     *
     * @throws IllegalArgumentException if too many match
     */
    public void add(Alert alert) {
        SortedMap<String, String> labels = AlertDocument.labels(alert);
        fingerprints.put(alert.id(), AlertmanagerFingerprint.of(labels));
        if (query.labels() != null && !query.labels().matches(alert)) {
            return;
        }
        if (GroupLink.of(alert).follows()) {
            followers.add(alert);
        } else {
            addIfWanted(alert, AlertDocument.of(alert, labels, null, now));
        }
        if (found.size() + followers.size() > MAX_ALERTS) {
            throw new IllegalArgumentException(
                    "filter: more than " + MAX_ALERTS + " alerts match; ask for fewer, such as severity=\"critical\"");
        }
    }

    private void addIfWanted(Alert alert, JsonObject document) {
        if (query.wants(document)) {
            found.put(alert.id(), document);
        }
    }

    /** An alert whose leader has resolved is active, as no other one in the list would stand for it. */
    private void addFollowers() {
        for (Alert alert : followers) {
            String leaderId = GroupLink.of(alert).leaderId();
            String open = fingerprints.containsKey(leaderId) ? leaderId : null;
            addIfWanted(alert, AlertDocument.of(alert, AlertDocument.labels(alert), open, now));
        }
        followers.clear();
    }

    /**
     * Adds the receivers, the present messages, and all that silences each alert.
     *
     * @param present {@code [{id, receivers, message, silenced_by: [{kind, id}]}]}; alerts that it lacks have no receivers,
     *     and only the silence that lasts longest
     */
    public void addPresent(JsonArray present) {
        addFollowers();
        for (Object one : present) {
            JsonObject owned = (JsonObject) one;
            JsonObject alert = found.get(owned.getString("id"));
            if (alert != null) {
                alert.put("receivers", owned.getJsonArray("receivers"));
                alert.getJsonObject("annotations").put("summary", owned.getString("message"));
                JsonObject status = alert.getJsonObject("status");
                JsonArray silences = owned.getJsonArray("silenced_by");
                if (silences != null && !status.getJsonArray("silencedBy").isEmpty()) {
                    status.put(
                            "silencedBy",
                            new JsonArray(silences.stream()
                                    .map(silence -> SilenceDocument.id((JsonObject) silence))
                                    .sorted()
                                    .toList()));
                }
            }
        }
    }

    /** The alerts by fingerprint. */
    public JsonArray alerts() {
        List<JsonObject> all = new ArrayList<>();
        for (JsonObject alert : found.values()) {
            JsonArray receivers = alert.getJsonArray("receivers", new JsonArray());
            if (query.wantsReceivers(receivers)) {
                all.add(complete(alert, receivers));
            }
        }
        all.sort(Comparator.comparing(alert -> alert.getString("fingerprint")));
        return new JsonArray(all);
    }

    private JsonObject complete(JsonObject alert, JsonArray receivers) {
        JsonArray references = new JsonArray();
        receivers.forEach(name -> references.add(new JsonObject().put("name", name)));
        JsonObject status = alert.getJsonObject("status");
        status.put(
                "inhibitedBy",
                new JsonArray(status.getJsonArray("inhibitedBy").stream()
                        .map(id -> fingerprints.getOrDefault(id.toString(), id.toString()))
                        .toList()));
        return alert.put("receivers", references);
    }

    /** The alerts by receiver and type. */
    public JsonArray groups() {
        Map<String, Map<String, JsonArray>> byReceiver = new TreeMap<>();
        for (Object one : alerts()) {
            JsonObject alert = (JsonObject) one;
            List<String> receivers = alert.getJsonArray("receivers").stream()
                    .map(receiver -> ((JsonObject) receiver).getString("name"))
                    .filter(query::wantsReceiver)
                    .toList();
            for (String receiver : alert.getJsonArray("receivers").isEmpty() ? List.of(NO_RECEIVER) : receivers) {
                byReceiver
                        .computeIfAbsent(receiver, any -> new TreeMap<>())
                        .computeIfAbsent(alert.getJsonObject("labels").getString("alertname"), any -> new JsonArray())
                        .add(alert);
            }
        }
        JsonArray groups = new JsonArray();
        byReceiver.forEach((receiver, types) -> types.forEach((type, alerts) -> {
            if (query.muted() || alerts.stream().anyMatch(OpenAlerts::isActive)) {
                groups.add(new JsonObject()
                        .put("labels", new JsonObject().put("alertname", type))
                        .put("routeLabels", new JsonObject())
                        .put("receiver", new JsonObject().put("name", receiver))
                        .put("alerts", alerts));
            }
        }));
        return groups;
    }

    private static boolean isActive(Object alert) {
        return ((JsonObject) alert).getJsonObject("status").getString("state").equals("active");
    }
}
