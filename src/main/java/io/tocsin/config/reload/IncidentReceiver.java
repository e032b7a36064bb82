package io.tocsin.config.reload;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What is stored about a receiver that keeps incidents, for each key that it has had. Members of earlier releases read and write
 * the same JSON.
 *
 * @param key a hash of its key
 * @param from since when the name has had this key; null if it has had no other
 * @param personal whether it notified a person who can be on call
 * @param members {@code host:port} of the members that have it
 * @param unclosed the text of the alert about incidents that no one can close; empty if there are none, null until that is known
 * @param since when it was found that no member has it; null before
 */
record IncidentReceiver(
        String name, String key, Instant from, boolean personal, Set<String> members, String unclosed, Instant since) {

    /** The entries of a document by their ids, in order; none for null. */
    static Map<String, IncidentReceiver> read(String document) {
        Map<String, IncidentReceiver> entries = new TreeMap<>();
        if (document != null) {
            new JsonObject(document).forEach(one -> entries.put(one.getKey(), of((JsonObject) one.getValue())));
        }
        return entries;
    }

    private static IncidentReceiver of(JsonObject json) {
        return new IncidentReceiver(
                json.getString("name"),
                json.getString("key"),
                json.getInstant("from"),
                json.getBoolean("personal"),
                json.getJsonArray("members").stream().map(String.class::cast).collect(Collectors.toSet()),
                json.getString("unclosed"),
                json.getInstant("since"));
    }

    /** The document with these entries. */
    static String write(Map<String, IncidentReceiver> entries) {
        JsonObject document = new JsonObject();
        entries.forEach((id, entry) -> document.put(id, entry.json()));
        return document.encode();
    }

    private JsonObject json() {
        JsonObject json = JsonObject.of("name", name, "key", key, "from", from == null ? null : from.toString())
                .put("personal", personal)
                .put("members", new JsonArray(List.copyOf(new TreeSet<>(members))));
        // earlier releases ask whether these keys are present
        if (unclosed != null) {
            json.put("unclosed", unclosed);
        }
        return since == null ? json : json.put("since", since.toString());
    }

    boolean hasUnclosed() {
        return unclosed != null && !unclosed.isEmpty();
    }

    IncidentReceiver without(String member) {
        Set<String> others = members.stream().filter(one -> !one.equals(member)).collect(Collectors.toSet());
        return new IncidentReceiver(name, key, from, personal, others, unclosed, since);
    }

    IncidentReceiver abandoned(String unclosedText, Instant at) {
        return new IncidentReceiver(name, key, from, personal, members, unclosedText, at);
    }
}
