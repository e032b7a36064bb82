package io.tocsin.collect.webhook;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * A parsed body, in which JSON pointers (RFC 6901) find values. A pointer also leads into a text that is JSON itself, so
 * {@code /Message/AlarmName} finds the name of an alarm in a notification of SNS, and into a {@link ResourceName}. Not thread-safe.
 */
final class JsonBody {
    /** SNS and Azure send 256 KB at most, which escapes can double. */
    @Limit("bytes of a body that is posted to an incoming webhook")
    static final int MOST_BYTES = 1024 * 1024;

    @Limit("levels of arrays and objects of a body that is posted to an incoming webhook")
    private static final int MOST_LEVELS = 64;

    private static final int LONGEST_NUMBER = 100;
    private static final int NAMES_SHOWN = 8;

    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MOST_LEVELS)
                            .maxNumberLength(LONGEST_NUMBER)
                            .maxNameLength(MOST_BYTES)
                            .build())
                    // a sender that fills in a template leaves the line breaks of a description as they are
                    .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
                    .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                    .build())
            // numbers read as they were written
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private final JsonNode root;

    /** The texts into which a pointer has led, parsed; a missing node for one that has no parts. */
    private final Map<JsonNode, JsonNode> inner = new IdentityHashMap<>();

    private JsonBody(JsonNode root) {
        this.root = root;
    }

    /**
     * Parses a body, whatever its content type says. Blocks for some milliseconds.
     *
     * @param withoutSecret is applied to its text first, as a sender may quote the address to which it posts
     * @throws UnfitBodyException if it is not one JSON value within the limits
     */
    static JsonBody of(byte[] bytes, UnaryOperator<String> withoutSecret) {
        if (bytes.length > MOST_BYTES) {
            throw tooLarge();
        }
        return new JsonBody(parse(withoutSecret.apply(decode(bytes))));
    }

    static UnfitBodyException tooLarge() {
        return new UnfitBodyException("the body is larger than " + (MOST_BYTES >> 20) + " MiB");
    }

    /** An umlaut in Latin-1 must not cost a page. */
    private static String decode(byte[] bytes) {
        try {
            return FileText.decode(bytes);
        } catch (FileText.UnknownEncodingException notUtf8) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private static JsonNode parse(String text) {
        try (JsonParser parser = MAPPER.createParser(text)) {
            JsonNode value = MAPPER.readTree(parser);
            if (value == null) {
                throw new UnfitBodyException("the body is empty; expected JSON");
            }
            if (parser.nextToken() != null) {
                throw new UnfitBodyException("the body goes on after its JSON" + at(parser.currentTokenLocation())
                        + "; expected one alert in each request");
            }
            return value;
        } catch (StreamConstraintsException beyond) {
            throw new UnfitBodyException("the body has more than " + MOST_LEVELS
                    + " levels of arrays and objects, or a number of more than " + LONGEST_NUMBER + " characters");
        } catch (JsonProcessingException broken) {
            throw new UnfitBodyException("the body is not JSON" + at(broken.getLocation()) + "; it begins with "
                    + Text.quoted(text.strip(), 40));
        } catch (NumberFormatException beyond) {
            throw new UnfitBodyException("the body has a number with too large an exponent");
        } catch (IOException impossible) {
            throw new UncheckedIOException("reading from memory failed", impossible);
        }
    }

    private static String at(JsonLocation place) {
        return place == null ? "" : " in line " + place.getLineNr() + ", column " + place.getColumnNr();
    }

    /** The text, number or truth value at a pointer, without blanks around it; null for anything else, and for a blank text. */
    String text(String pointer) {
        return text(nodeAt(pointer));
    }

    /**
     * As {@link #text}, but an object or array gives its values: {@code disk=C, host=a}. Clouds write a dimension as {@code {"name":
     * "disk", "value": "C"}}, which reads the same. Deeper levels are left out.
     */
    String listing(String pointer) {
        JsonNode node = nodeAt(pointer);
        List<String> items = new ArrayList<>();
        if (node.isArray()) {
            node.forEach(item ->
                    items.add(item.isObject() ? pair(text(item.path("name")), item.path("value")) : text(item)));
        } else {
            node.properties().forEach(one -> items.add(pair(one.getKey(), one.getValue())));
        }
        items.removeIf(Objects::isNull);
        return items.isEmpty() ? text(node) : String.join(", ", items);
    }

    private static String pair(String name, JsonNode value) {
        return name == null || text(value) == null ? null : name + "=" + text(value);
    }

    private JsonNode nodeAt(String pointer) {
        JsonNode node = root;
        for (JsonPointer rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
            node = child(node, rest);
        }
        return node;
    }

    private static String text(JsonNode node) {
        String text = node.isValueNode() && !node.isNull() ? FileText.value(node.asText()) : "";
        return text.isEmpty() ? null : text;
    }

    private JsonNode child(JsonNode parent, JsonPointer next) {
        JsonNode node = opened(parent);
        return node.isArray() ? node.path(next.getMatchingIndex()) : node.path(next.getMatchingProperty());
    }

    private JsonNode opened(JsonNode node) {
        return !node.isTextual()
                ? node
                : inner.computeIfAbsent(node, text -> {
                    try {
                        return parse(text.asText());
                    } catch (UnfitBodyException plainText) {
                        return ResourceName.parts(text.asText());
                    }
                });
    }

    /** Where a pointer that finds no {@link #text} goes astray: {@code /incident has id, title}. */
    String whyNothingAt(String pointer) {
        JsonNode node = root;
        JsonPointer rest = JsonPointer.compile(pointer);
        while (!rest.matches() && !child(node, rest).isMissingNode()) {
            node = child(node, rest);
            rest = rest.tail();
        }
        String passed = pointer.substring(0, pointer.length() - rest.toString().length());
        return (passed.isEmpty() ? "the body" : passed) + " " + described(node);
    }

    private String described(JsonNode found) {
        JsonNode node = opened(found).isContainerNode() ? opened(found) : found;
        if (node.isArray()) {
            return "is a list of " + Text.counted(node.size(), "item");
        }
        if (node.isObject() && !node.isEmpty()) {
            List<String> names = node.properties().stream()
                    .limit(NAMES_SHOWN)
                    .map(one -> Text.clean(Text.cut(one.getKey(), 30)))
                    .toList();
            return "has " + String.join(", ", names) + (node.size() > NAMES_SHOWN ? ", …" : "");
        }
        return node.isNull() || node.asText().isBlank() ? "is empty" : "is " + Text.quoted(node.asText(), 100);
    }
}
