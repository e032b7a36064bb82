package io.tocsin.cli.output;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.model.Text;
import io.tocsin.platform.json.JsonBinder;
import java.util.ArrayList;
import java.util.List;

/** Reads and writes JSON. */
public final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    /** Reads a text as a tree, and throws if it is not JSON. */
    public static JsonNode parse(String text) throws JsonProcessingException {
        return MAPPER.readTree(text);
    }

    /**
     * Reads a response as the record that its route has written. Its texts may have control characters.
     *
     * @throws Exit if it does not fit
     */
    public static <T> T bind(JsonNode response, Class<T> type) {
        try {
            return JsonBinder.fromJson(response, type);
        } catch (IllegalArgumentException misfit) {
            throw Exit.failure("the response has an unknown form (" + Text.clean(misfit.getMessage())
                    + "); does the member run another version of Tocsin?");
        }
    }

    /** A new, empty object. */
    public static ObjectNode object() {
        return MAPPER.createObjectNode();
    }

    /** A new array with these values. */
    public static ArrayNode array(List<? extends JsonNode> values) {
        return MAPPER.createArrayNode().addAll(values);
    }

    /** Adds a field unless its value is null. */
    public static void putIfSet(ObjectNode object, String field, String value) {
        if (value != null) {
            object.put(field, value);
        }
    }

    /** Indented, for people and files. */
    public static String pretty(JsonNode node) {
        return node.toPrettyString();
    }

    /** On one line, for streams. */
    public static String line(JsonNode node) {
        return node.toString();
    }

    /** The values of an array as text without control characters. */
    public static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(value -> texts.add(Text.clean(value.asText())));
        return texts;
    }

    /** The same field of several objects, as {@link #text} returns it. */
    public static List<String> texts(Iterable<JsonNode> objects, String field) {
        List<String> texts = new ArrayList<>();
        objects.forEach(object -> texts.add(text(object, field)));
        return texts;
    }

    /** A field for a table; a dash if it is missing or null. */
    public static String cell(JsonNode node, String field) {
        return node.hasNonNull(field) ? text(node, field) : "-";
    }

    /** A field as text without control characters; empty if it is missing or null. */
    public static String text(JsonNode node, String field) {
        JsonNode value = node.path(field);
        if (value.isMissingNode() || value.isNull()) {
            return "";
        }
        return Text.clean(value.isValueNode() ? value.asText() : value.toString());
    }
}
