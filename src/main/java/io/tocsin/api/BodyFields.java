package io.tocsin.api;

import io.tocsin.model.Text;
import io.tocsin.serve.CommandKeys;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.RequestParameters;
import io.tocsin.serve.Responses;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Reads and checks the fields of a request's JSON body. Errors name a key as the sender wrote it. */
final class BodyFields {
    private final JsonObject json;
    private final CommandKeys keys;

    private BodyFields(JsonObject json, CommandKeys keys) {
        this.json = json;
        this.keys = keys;
    }

    /**
     * The fields of a command. Keys that it ignores become warnings in its answer.
     *
     * @param example a valid body for the error text
     * @throws HttpFault if the body is not a JSON object, or has a misspelt key
     */
    static BodyFields of(RoutingContext ctx, CommandKeys keys, String example) {
        JsonObject json = object(ctx, example);
        try {
            Responses.warn(ctx, keys.check(json));
        } catch (IllegalArgumentException misspelt) {
            throw HttpFault.invalid(misspelt.getMessage());
        }
        return new BodyFields(json, keys);
    }

    /** The fields of a command on the event bus, whose keys are checked already. */
    static BodyFields of(JsonObject json, CommandKeys keys) {
        return new BodyFields(json, keys);
    }

    /** The same for a log-in and for the format of another program: unknown keys are ignored without a word. */
    static BodyFields lenient(RoutingContext ctx, String example) {
        return new BodyFields(object(ctx, example), CommandKeys.of());
    }

    private static JsonObject object(RoutingContext ctx, String example) {
        Buffer body = RequestBody.of(ctx);
        try {
            if (body.length() > 0 && Json.decodeValue(body) instanceof JsonObject json) {
                return json;
            }
        } catch (DecodeException e) {
            throw HttpFault.invalid("body: is not valid JSON; send " + example);
        }
        throw HttpFault.invalid("body: is not a JSON object; send " + example);
    }

    /** A text that must be present and not blank. */
    String required(String name, int maxLength) {
        String text = optional(name, maxLength);
        if (text == null || text.isBlank()) {
            throw HttpFault.invalid(
                    name + ": " + (text == null ? "is missing" : "is blank") + "; 1 to " + maxLength + " characters");
        }
        return text;
    }

    /** A text; null if it is missing or null. */
    String optional(String key, int maxLength) {
        return Text.clean(raw(key, maxLength));
    }

    /** A text that keeps its line breaks, with spaces for tabs and no white space around it; empty if it is missing or null. */
    String lines(String key, int maxLength) {
        String text = raw(key, maxLength);
        return text == null
                ? ""
                : text.strip().replace("\t", "    ").lines().map(Text::clean).collect(Collectors.joining("\n"));
    }

    private String raw(String key, int maxLength) {
        String name = keys.written(json, key);
        Object value = json.getValue(name);
        if (value == null) {
            return null;
        }
        if (!(value instanceof String text)) {
            throw HttpFault.invalid(name + ": found " + HttpFault.quoted(value.toString()) + "; allowed: text");
        }
        if (text.length() > maxLength) {
            throw HttpFault.invalid(name + ": " + text.length() + " characters; allowed: at most " + maxLength);
        }
        return text;
    }

    /** A list of texts that must have at least one, none of them blank. */
    List<String> texts(String name, int maxCount, int maxLength) {
        Object value = json.getValue(name);
        if (!(value instanceof JsonArray list) || list.isEmpty() || list.size() > maxCount) {
            String found = value instanceof JsonArray list
                    ? "found " + list.size() + " entries"
                    : value == null ? "is missing" : "found " + HttpFault.quoted(value.toString());
            throw HttpFault.invalid(name + ": " + found + "; allowed: a list of 1 to " + maxCount + " texts");
        }
        List<String> texts = new ArrayList<>(list.size());
        for (Object one : list) {
            if (!(one instanceof String text) || text.isBlank() || text.length() > maxLength) {
                throw HttpFault.invalid(name + "[" + texts.size() + "]: found " + HttpFault.quoted(String.valueOf(one))
                        + "; allowed: text of 1 to " + maxLength + " characters");
            }
            texts.add(Text.clean(text));
        }
        return texts;
    }

    /** A text that must be present, unchanged and never quoted in an error. */
    String secret(String name, int maxLength) {
        if (json.getValue(name) instanceof String text && !text.isEmpty() && text.length() <= maxLength) {
            return text;
        }
        throw HttpFault.invalid(name + ": is missing or not text; allowed: 1 to " + maxLength + " characters");
    }

    /** A copy of all fields as they are. */
    JsonObject unchecked() {
        return json.copy();
    }

    /** A duration above zero; null if it is missing or null. */
    Duration duration(String name) {
        String text = optional(name, 64);
        return text == null ? null : RequestParameters.positive(keys.written(json, name), text);
    }
}
