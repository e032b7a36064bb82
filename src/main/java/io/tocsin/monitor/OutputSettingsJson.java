package io.tocsin.monitor;

import io.tocsin.monitor.plan.RemovedReceiver;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@link OutputSettings} in a recording. The program or host that a recovery action calls is left out. */
public final class OutputSettingsJson {
    private OutputSettingsJson() {}

    /** The JSON of some settings. */
    public static String write(OutputSettings outputs) {
        JsonObject recovery = new JsonObject();
        outputs.recovery()
                .forEach((name, action) -> recovery.put(
                        name,
                        JsonObject.of(
                                "text", action.text(),
                                "nodes", new JsonArray(action.nodes()),
                                "timeout_ms", action.timeout().toMillis(),
                                "dry_run", action.dryRun())));
        JsonObject removed = new JsonObject();
        outputs.removed()
                .forEach((name, receiver) -> removed.put(
                        name,
                        JsonObject.of(
                                "keeps_incidents", receiver.keepsIncidents(),
                                "personal", receiver.personal(),
                                "same_incidents", array(receiver.sameIncidents()))));
        return JsonObject.of(
                        "recovery",
                        recovery,
                        "updating",
                        array(outputs.updatingReceivers()),
                        "incidents",
                        array(outputs.incidentReceivers()),
                        "removed",
                        removed)
                .encode();
    }

    /** What {@link #write} has written; each action has its name for a target. */
    public static OutputSettings read(String text) {
        JsonObject json = new JsonObject(text);
        Map<String, RecoveryAction> recovery = new HashMap<>();
        for (String name : json.getJsonObject("recovery").fieldNames()) {
            JsonObject action = json.getJsonObject("recovery").getJsonObject(name);
            recovery.put(
                    name,
                    new RecoveryAction(
                            name,
                            action.getString("text"),
                            name,
                            names(action, "nodes"),
                            Duration.ofMillis(action.getLong("timeout_ms")),
                            action.getBoolean("dry_run")));
        }
        Map<String, RemovedReceiver> removed = new HashMap<>();
        for (String name : json.getJsonObject("removed").fieldNames()) {
            JsonObject receiver = json.getJsonObject("removed").getJsonObject(name);
            removed.put(
                    name,
                    new RemovedReceiver(
                            receiver.getBoolean("keeps_incidents"),
                            receiver.getBoolean("personal"),
                            Set.copyOf(names(receiver, "same_incidents"))));
        }
        return new OutputSettings(
                recovery, Set.copyOf(names(json, "updating")), Set.copyOf(names(json, "incidents")), removed);
    }

    private static JsonArray array(Set<String> names) {
        return new JsonArray(names.stream().sorted().toList());
    }

    private static List<String> names(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(String.class::cast).toList();
    }
}
