package io.tocsin.store;

import io.tocsin.bus.JsonValues;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The labels of a node by the source that gives them, as they are stored. */
public final class SourceLabelsJson {
    private SourceLabelsJson() {}

    /** A JSON object of objects; null if there are no sources. */
    public static String write(Map<String, Map<String, String>> bySource) {
        if (bySource.isEmpty()) {
            return null;
        }
        Map<String, Object> json = new TreeMap<>();
        bySource.forEach((source, labels) -> json.put(source, new TreeMap<>(labels)));
        return new JsonObject(json).encode();
    }

    /** Reads what {@link #write} has written. */
    public static Map<String, Map<String, String>> read(String text) {
        Map<String, Map<String, String>> bySource = new HashMap<>();
        if (text != null) {
            JsonObject json = new JsonObject(text);
            json.fieldNames()
                    .forEach(source -> bySource.put(
                            source, JsonValues.labels(json.getJsonObject(source).getMap())));
        }
        return bySource;
    }
}
