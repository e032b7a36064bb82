package io.tocsin.bus;

import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts values to JSON types: a {@link JsonObject} that was never text can contain others. Internal: not for rules
 * or other applications, as any version may change it.
 */
public final class JsonValues {
    private JsonValues() {}

    /** The value as a string, number, boolean, map, list or null if it has such a form, otherwise unchanged. */
    static Object of(Object value) {
        if (value == null || value instanceof String || value instanceof Number || value instanceof Boolean) {
            return value;
        }
        if (value instanceof JsonObject object) {
            return object.getMap();
        }
        if (value instanceof JsonArray array) {
            return array.getList();
        }
        if (value instanceof Wire word) {
            return word.wire();
        }
        return value instanceof CharSequence || value instanceof Instant || value instanceof Enum
                ? value.toString()
                : value;
    }

    /** A copy with names as text. */
    static Map<String, Object> map(Map<?, ?> map) {
        Map<String, Object> copy = new LinkedHashMap<>();
        map.forEach((name, value) ->
                copy.put(String.valueOf(name), value instanceof String text ? Text.shared(text) : of(value)));
        return copy;
    }

    /** A short description of a value for an error, safe to print. */
    public static String found(Object value) {
        if (value == null) {
            return "nothing";
        }
        if (value instanceof String text) {
            // cutting first avoids cleaning a long text
            return '"' + Text.cut(Text.clean(Text.cut(text, 41)), 40) + '"';
        }
        if (value instanceof Map) {
            return "an object";
        }
        if (value instanceof List) {
            return "an array";
        }
        return value instanceof Number || value instanceof Boolean
                ? Text.cut(value.toString(), 40)
                : "a " + value.getClass().getSimpleName();
    }

    /** Stored labels, whose values are shared with equal ones. */
    public static Map<String, String> labels(Map<?, ?> json) {
        Map<String, String> labels = new HashMap<>();
        json.forEach((name, value) -> labels.put(name.toString(), Text.shared(String.valueOf(value))));
        return Map.copyOf(labels);
    }
}
