package io.tocsin.tracking.json;

import io.tocsin.bus.Choices;
import io.tocsin.bus.Fields;
import io.tocsin.bus.Times;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Severity;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.ShownAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The stored form of the responses to an outage, within that of an alert's tracking. Earlier releases ignore it. */
final class OutageResponseJson {
    /** Gives the same text for the same alerts. */
    static final Comparator<ShownAlert> BY_NAME = Comparator.comparing(ShownAlert::type)
            .thenComparing(ShownAlert::subject)
            .thenComparing(ShownAlert::severity);

    private static final String KEY = "responses";
    private static final Choices<Severity> SEVERITY = Choices.of(Severity.values());

    private OutageResponseJson() {}

    /** Adds them to the stored form of the tracking, unless there are none. */
    static void write(List<OutageResponse> responses, JsonObject tracking) {
        if (!responses.isEmpty()) {
            tracking.put(
                    KEY,
                    new JsonArray(
                            responses.stream().map(OutageResponseJson::json).toList()));
        }
    }

    static JsonObject json(OutageResponse response) {
        List<JsonObject> routings = response.routings().stream()
                .map(one -> JsonObject.of("rows", sorted(one.rows()))
                        .put("receivers", sorted(one.receivers()))
                        .put("escalated_to", sorted(one.escalatedTo())))
                .sorted(Comparator.comparing(JsonObject::encode))
                .toList();
        List<List<String>> matchers = response.matchers().stream()
                .map(all -> all.stream().map(LabelMatcher::toString).toList())
                .toList();
        return JsonObject.of("id", response.id(), "nodes", sorted(response.nodes()))
                .put("as_of", Times.text(response.asOf()))
                .put("wave", Times.text(response.wave()))
                .put("routings", routings)
                .put("matchers", matchers)
                .put(
                        "shown",
                        response.shown() == null
                                ? null
                                : response.shown().stream()
                                        .sorted(BY_NAME)
                                        .map(OutageResponseJson::json)
                                        .toList());
    }

    static JsonObject json(ShownAlert alert) {
        return JsonObject.of(
                "type",
                alert.type(),
                "subject",
                alert.subject(),
                "severity",
                alert.severity().wire());
    }

    static ShownAlert shown(Fields f) {
        return new ShownAlert((String) f.get("type"), (String) f.get("subject"), f.choice("severity", SEVERITY));
    }

    private static List<String> sorted(Collection<String> texts) {
        return texts.stream().sorted().toList();
    }

    static List<OutageResponse> read(Fields tracking) {
        return tracking.get(KEY) == null
                ? List.of()
                : tracking.objects(KEY).stream()
                        .map(OutageResponseJson::response)
                        .toList();
    }

    static OutageResponse response(Fields f) {
        Set<OutageResponse.Routing> routings = f.objects("routings").stream()
                .map(one -> new OutageResponse.Routing(
                        texts(one, "rows"), texts(one, "receivers"), texts(one, "escalated_to")))
                .collect(Collectors.toSet());
        List<List<LabelMatcher>> matchers = ((List<?>) f.get("matchers"))
                .stream()
                        .map(all -> ((List<?>) all)
                                .stream()
                                        .map(one -> LabelMatcher.parse((String) one))
                                        .toList())
                        .toList();
        return new OutageResponse(
                (String) f.get("id"),
                f.time("as_of"),
                texts(f, "nodes"),
                f.time("wave"),
                routings,
                matchers,
                f.get("shown") == null
                        ? null
                        : f.objects("shown").stream()
                                .map(OutageResponseJson::shown)
                                .collect(Collectors.toSet()));
    }

    private static Set<String> texts(Fields f, String field) {
        return ((List<?>) f.get(field)).stream().map(String.class::cast).collect(Collectors.toSet());
    }
}
