package io.tocsin.platform.call;

import io.tocsin.model.Text;
import io.vertx.core.json.JsonObject;

/** Reads the fields that the JSON of requests for silences and overrides have in common. */
public final class RequestFields {
    private RequestFields() {}

    /**
     * A text of a request; empty if it may be missing and is.
     *
     * @param max the most characters that it may have
     * @throws IllegalArgumentException naming the field, what was found and what is allowed
     */
    public static String text(JsonObject body, String field, int max, boolean required) {
        Object value = body.getValue(field);
        if (value == null && !required) {
            return "";
        }
        if (!(value instanceof String text) || required && text.isBlank() || text.length() > max) {
            throw new IllegalArgumentException(field + ": expected " + (required ? "1" : "0") + " to " + max
                    + " characters, found " + found(value));
        }
        return Text.clean(text);
    }

    /** A value as an error message quotes it. */
    public static String found(Object value) {
        return value == null ? "nothing" : Text.quoted(value.toString(), 40);
    }
}
