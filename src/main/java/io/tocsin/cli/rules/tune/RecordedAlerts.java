package io.tocsin.cli.rules.tune;

import io.tocsin.bus.AlertJson;
import io.tocsin.model.Alert;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Text;
import io.tocsin.record.Excerpt;
import io.tocsin.record.RecordedSettings;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingException;
import io.tocsin.replay.Replays;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fetches past alerts with their verdicts and readings from any member. Blocks. */
public final class RecordedAlerts {
    /** Tocsin itself concludes these, in the form of the alerts of other systems. */
    private static final Set<String> OWN_TYPES =
            Set.of("checkin", "query_server_failed", "query_failed", "query_empty");

    private final Function<String, String> api;

    /** Readings that have come with those of another alert, by the id of their own. */
    private final Map<String, JsonObject> fetched = new HashMap<>();

    /** @param api gets the JSON at a path of the API */
    public RecordedAlerts(Function<String, String> api) {
        this.api = api;
    }

    private JsonObject get(String path) {
        return new JsonObject(api.apply(path));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private static String path(String alertId) {
        return "/api/v1/alerts/" + encoded(alertId);
    }

    private static Stream<JsonObject> objects(JsonObject json, String list) {
        return json.getJsonArray(list, new JsonArray()).stream().map(JsonObject.class::cast);
    }

    /** An alert by its whole id. */
    public MarkedAlert alert(String id) {
        return marked(AlertJson.decode(get(path(id))), get(path(id) + "/notes").getString("verdict"));
    }

    private static MarkedAlert marked(Alert alert, String verdict) {
        return new MarkedAlert(alert, verdict != null, "noise".equals(verdict));
    }

    /** The alerts of a type that began at an instant or later and have fired, newest first. */
    List<MarkedAlert> ofType(String alertType, Instant since) {
        String filter = "?limit=1000&alert_type=" + encoded(alertType);
        Map<String, String> verdicts = new HashMap<>();
        for (JsonObject page = page("/api/v1/notes" + filter, null);
                page != null;
                page = page("/api/v1/notes" + filter, page)) {
            // newest first; a note without a verdict leaves null, which an older one replaces
            objects(page, "notes")
                    .forEach(note -> verdicts.putIfAbsent(note.getString("alert_id"), note.getString("verdict")));
        }
        List<MarkedAlert> alerts = new ArrayList<>();
        for (JsonObject page = page("/api/v1/alerts" + filter, null);
                page != null;
                page = page("/api/v1/alerts" + filter, page)) {
            for (Alert alert : objects(page, "alerts").map(AlertJson::decode).toList()) {
                if (alert.since().isBefore(since)) {
                    return alerts;
                }
                if (alert.firedAt() != null) {
                    alerts.add(marked(alert, verdicts.get(alert.id())));
                }
            }
        }
        return alerts;
    }

    /** The first page of a list, or the one after another; null after the last. */
    private JsonObject page(String path, JsonObject before) {
        if (before == null) {
            return get(path);
        }
        String cursor = before.getString("next_cursor");
        return cursor == null ? null : get(path + "&cursor=" + encoded(cursor));
    }

    /** The hash of the rules that the member has in force. */
    String ruleHash() {
        return get("/api/v1/rules").getString("rule_hash");
    }

    /**
     * Checks that Tocsin has evaluated an alert itself.
     *
     * @throws CannotReplay if it has only passed on what another system had concluded
     */
    void requireEvaluatedHere(Alert alert) {
        boolean external = objects(get(path(alert.id()) + "/why"), "because")
                .flatMap(because -> objects(because, "facts"))
                .anyMatch(fact -> ExternalAlert.TYPE.equals(fact.getValue("type")));
        if (external && !OWN_TYPES.contains(alert.alertType())) {
            throw new CannotReplay(
                    alert.alertType() + " is evaluated by another system, such as Prometheus. Tocsin does not have"
                            + " the readings behind it, so only its routing and escalation can be replayed, with ./tocsin replay. Let"
                            + " Tocsin run its query with collect.queries to get them; see ./tocsin help guides/queries");
        }
    }

    /**
     * The readings behind an alert.
     *
     * @param before how much of the time before it began; null for the usual
     * @throws CannotReplay if they cannot be read
     */
    Excerpt readings(Alert alert, Duration before) {
        return excerpt(
                get(path(alert.id()) + "/readings" + (before == null ? "" : "?before=" + Text.duration(before))));
    }

    /**
     * The usual readings behind the first of some alerts. Those of the next ones are fetched with them as far as the member finds them in
     * the same pass over its recording, and kept for the next calls.
     *
     * @throws CannotReplay if they cannot be read
     */
    Excerpt readingsOfFirst(List<MarkedAlert> alerts) {
        String id = alerts.getFirst().alert().id();
        if (!fetched.containsKey(id)) {
            String also = alerts.stream()
                    .skip(1)
                    .map(next -> next.alert().id())
                    .filter(next -> !fetched.containsKey(next))
                    .limit(Replays.MAX_ALSO)
                    .map(next -> "also=" + encoded(next))
                    .collect(Collectors.joining("&"));
            JsonObject answer = get(path(id) + "/readings" + (also.isEmpty() ? "" : "?" + also));
            objects(answer, "also").forEach(other -> fetched.put(other.getString("alert_id"), other));
            return excerpt(answer);
        }
        return excerpt(fetched.remove(id));
    }

    private static Excerpt excerpt(JsonObject json) {
        try {
            return Excerpt.fromJson(json);
        } catch (RecordingException damaged) {
            throw new CannotReplay("its readings cannot be read: " + damaged.getMessage());
        }
    }

    /** The rule files that were in force at an instant, by name; empty if the recording does not have them. */
    static Map<String, String> rulesAt(Excerpt excerpt, Instant at) {
        RecordedSettings settings = null;
        for (RecordingEntry entry : excerpt.entries()) {
            if (entry.at().isAfter(at)) {
                break;
            } else if (entry instanceof RecordingEntry.Opened opened) {
                settings = opened.detail() == null ? null : opened.detail().settings();
            } else if (entry instanceof RecordingEntry.Reconfigured change) {
                settings = change.settings();
            }
        }
        return settings == null ? Map.of() : settings.ruleFiles();
    }
}
