package io.tocsin.notify.template;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** What a template writes, as its {@code Content-Type} says: how a value is encoded in it. */
public enum Medium {
    /** A JSON document; values stand between quotation marks. */
    JSON,
    /** {@code a=b&c=d}. */
    FORM,
    /** Plain text. */
    TEXT;

    /** The medium of a body with this value of {@code Content-Type}. */
    public static Medium of(String contentType) {
        String type = contentType.toLowerCase(Locale.ROOT);
        if (type.contains("json")) {
            return JSON;
        }
        return type.contains("x-www-form-urlencoded") ? FORM : TEXT;
    }

    String encode(String value) {
        return switch (this) {
            case JSON -> new String(JsonStringEncoder.getInstance().quoteAsString(value));
            case FORM -> URLEncoder.encode(value, StandardCharsets.UTF_8);
            case TEXT -> value;
        };
    }
}
