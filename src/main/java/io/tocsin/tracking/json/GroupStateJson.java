package io.tocsin.tracking.json;

import io.tocsin.bus.Fields;
import io.tocsin.bus.Times;
import io.tocsin.tracking.GroupState;
import io.tocsin.tracking.LifecycleState;
import io.tocsin.tracking.MentionedAlerts;
import io.tocsin.tracking.ShownAlert;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The stored form of a {@link GroupState}, within that of the {@link LifecycleState} of an alert. */
final class GroupStateJson {
    private static final String STATE = "group";

    private GroupStateJson() {}

    /** Adds a state to the stored form of the tracking, unless it says nothing. Earlier releases ignore it. */
    static void write(GroupState state, JsonObject tracking) {
        if (state.equals(GroupState.NONE)) {
            return;
        }
        JsonObject messages = new JsonObject();
        new TreeMap<>(state.mentions().messages()).forEach((receiver, at) -> messages.put(receiver, Times.text(at)));
        List<JsonObject> named = state.mentions().named().entrySet().stream()
                .sorted(Map.Entry.comparingByKey(OutageResponseJson.BY_NAME))
                .map(one -> mention(one.getKey(), state.mentions()))
                .toList();
        JsonObject json = JsonObject.of(
                        "messages", messages, "named", named, "paused", state.paused(), "overdue", state.overdue())
                .put("unnamed_since", Times.text(state.unnamedSince()));
        if (state.waitAfter() != null) {
            json.put("wait_after", Times.text(state.waitAfter()));
        }
        if (state.response() != null) {
            json.put("response", OutageResponseJson.json(state.response()));
        }
        if (state.cover() != null) {
            json.put("covered_by", state.cover().alertId())
                    .put("until_repair", state.cover().untilRepair());
        }
        if (state.repair() != null) {
            json.put(
                    "repair",
                    JsonObject.of(
                            "counted",
                            Times.text(state.repair().counted()),
                            "until",
                            Times.text(state.repair().until()),
                            "readings",
                            state.repair().readings()));
        }
        if (!state.awaitedBy().isEmpty()) {
            json.put("awaited_by", List.copyOf(new TreeSet<>(state.awaitedBy())));
        }
        tracking.put(STATE, json);
    }

    private static JsonObject mention(ShownAlert alert, MentionedAlerts mentions) {
        JsonObject json = OutageResponseJson.json(alert)
                .put("at", Times.text(mentions.named().get(alert)));
        if (mentions.later().containsKey(alert)) {
            JsonObject later = new JsonObject();
            new TreeMap<>(mentions.later().get(alert))
                    .forEach((receiver, at) ->
                            later.put(receiver, at.equals(MentionedAlerts.NOT_YET) ? null : Times.text(at)));
            json.put("later", later);
        }
        return json;
    }

    /** The times of an object by receiver, in which null stands for {@link MentionedAlerts#NOT_YET}. */
    private static Map<String, Instant> times(Object json) {
        Map<String, Instant> times = new HashMap<>();
        ((Map<?, ?>) json)
                .forEach((receiver, at) -> times.put(
                        (String) receiver, at == null ? MentionedAlerts.NOT_YET : Instant.parse((String) at)));
        return times;
    }

    static GroupState state(Fields tracking) {
        if (tracking.get(STATE) == null) {
            return GroupState.NONE;
        }
        Fields f = tracking.object(STATE);
        Map<ShownAlert, Instant> named = new HashMap<>();
        Map<ShownAlert, Map<String, Instant>> later = new HashMap<>();
        for (Fields one : f.objects("named")) {
            named.put(OutageResponseJson.shown(one), one.time("at"));
            if (one.get("later") != null) {
                later.put(OutageResponseJson.shown(one), times(one.get("later")));
            }
        }
        return new GroupState(
                new MentionedAlerts(times(f.get("messages")), named, later),
                f.get("response") == null ? null : OutageResponseJson.response(f.object("response")),
                f.get("covered_by") == null ? null : new GroupState.Cover(f.text("covered_by"), f.flag("until_repair")),
                f.flag("paused"),
                f.time("unnamed_since"),
                f.flag("overdue"),
                f.duration("wait_after", null),
                f.get("repair") == null ? null : repair(f.object("repair")),
                f.get("awaited_by") == null ? Set.of() : Set.copyOf(f.names("awaited_by")));
    }

    private static GroupState.Repair repair(Fields f) {
        return new GroupState.Repair(
                f.time("counted"), f.time("until"), f.required("readings").intValue());
    }
}
