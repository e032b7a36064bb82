package io.tocsin.api.alertmanager;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.silence.MatcherSet;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Silences and maintenance windows as Alertmanager's silences, and back. */
public final class SilenceDocument {
    private static final String MAINTENANCE = "maintenance";

    private SilenceDocument() {}

    /** The id of a maintenance window, whose name need not be a UUID. */
    static String ofWindow(String name) {
        return UUID.nameUUIDFromBytes((MAINTENANCE + " " + name).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** The id under which clients of Alertmanager know a silence or maintenance window of Tocsin. */
    public static String id(JsonObject silence) {
        return MAINTENANCE.equals(silence.getString("kind"))
                ? ofWindow(silence.getString("id"))
                : silence.getString("id");
    }

    /** A {@code gettableSilence}. */
    public static JsonObject of(JsonObject silence) {
        JsonArray matchers = new JsonArray();
        for (LabelMatcher matcher : matchers(silence)) {
            matchers.add(new JsonObject()
                    .put("name", matcher.name())
                    .put("value", matcher.value())
                    .put("isRegex", matcher.isRegex())
                    .put("isEqual", matcher.isEqual()));
        }
        String updated = silence.getString("updated_at");
        String author = silence.getString("created_by");
        return new JsonObject()
                .put("id", id(silence))
                .put("status", new JsonObject().put("state", silence.getString("state")))
                .put("updatedAt", updated == null ? silence.getString("starts_at") : updated)
                .put("matchers", matchers)
                .put("startsAt", silence.getString("starts_at"))
                .put("endsAt", silence.getString("ends_at"))
                .put("createdBy", author == null ? "configuration" : author)
                .put("comment", silence.getString("comment"))
                .put("annotations", new JsonObject());
    }

    /**
     * Those silences that a request asks for.
     *
     * @throws IllegalArgumentException naming the parameter that is wrong, with what is allowed
     */
    public static JsonArray wanted(JsonArray silences, MultiMap parameters) {
        List<LabelMatcher> filter = AlertQuery.list(parameters, "filter");
        Set<String> states = new HashSet<>();
        for (String state : List.of("active", "pending", "expired")) {
            if (AlertQuery.flag(parameters, state)) {
                states.add(state);
            }
        }
        JsonArray wanted = new JsonArray();
        for (Object one : silences) {
            JsonObject silence = (JsonObject) one;
            if (states.contains(silence.getString("state")) && matchers(silence).containsAll(filter)) {
                wanted.add(of(silence));
            }
        }
        return wanted;
    }

    private static List<LabelMatcher> matchers(JsonObject silence) {
        return silence.getJsonArray("matchers").stream()
                .map(text -> LabelMatcher.parse(text.toString()))
                .toList();
    }

    /**
     * The request to create the silence that a {@code postableSilence} describes. Its sender has no field to confirm a
     * silence of every alert, so the matchers do: one requires an {@code alertname}, or each requires its label.
     *
     * @throws IllegalArgumentException if the matchers are invalid; the rest is checked with the request
     */
    public static JsonObject request(JsonObject posted) {
        List<LabelMatcher> matchers = posted.getValue("matchers") instanceof JsonArray given
                ? given.stream().map(SilenceDocument::matcher).toList()
                : List.of();
        List<String> required = requiredLabels(matchers);
        return new JsonObject()
                .put(
                        "matchers",
                        new JsonArray(
                                matchers.stream().map(LabelMatcher::toString).toList()))
                .put("starts_at", posted.getValue("startsAt"))
                .put("ends_at", posted.getValue("endsAt"))
                .put("created_by", posted.getValue("createdBy"))
                .put("comment", posted.getValue("comment"))
                .put("all", required.contains("alertname") || required.size() == matchers.size());
    }

    private static List<String> requiredLabels(List<LabelMatcher> matchers) {
        try {
            return MatcherSet.of(matchers).requiredLabels();
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException("matchers: " + invalid.getMessage(), invalid);
        }
    }

    private static LabelMatcher matcher(Object one) {
        if (one instanceof JsonObject matcher
                && matcher.getValue("name") instanceof String name
                && !name.isEmpty()
                && matcher.getValue("value") instanceof String value
                && matcher.getValue("isRegex", false) instanceof Boolean isRegex
                && matcher.getValue("isEqual", true) instanceof Boolean isEqual) {
            return new LabelMatcher(name, value, isRegex, isEqual);
        }
        throw new IllegalArgumentException(
                "matchers: expected objects such as {\"name\": \"node\", \"value\": \"n3\", \"isRegex\": false}");
    }

    /** An error about a request to Tocsin, with the names that Alertmanager's clients use. */
    public static String error(String text) {
        return text.replace("or until", "or endsAt")
                .replace("--all, in JSON \"all\": true", "a further matcher alertname=~\".+\"")
                .replace("starts_at", "startsAt")
                .replace("ends_at", "endsAt")
                .replace("created_by", "createdBy");
    }
}
