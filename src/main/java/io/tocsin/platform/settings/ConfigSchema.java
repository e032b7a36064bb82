package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.DEFAULT;
import static io.tocsin.platform.settings.Key.Attribute.ENTRY;
import static io.tocsin.platform.settings.Key.Attribute.EXAMPLE;
import static io.tocsin.platform.settings.Key.Attribute.LIST;
import static io.tocsin.platform.settings.Key.Attribute.MAX;
import static io.tocsin.platform.settings.Key.Attribute.MIN;
import static io.tocsin.platform.settings.Key.Attribute.PATTERN;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the declared keys as a JSON schema for editors. It requires no key, as the environment can set each, and
 * leaves checks across keys to {@code tocsin check}.
 */
public final class ConfigSchema {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String DURATION = "^\\s*(\\d+(\\.\\d+)?(ms|s|m|h|d))+\\s*$";

    private ConfigSchema() {}

    /** The schema for the declaration of the top level, in draft 7, which editors support best. */
    public static ObjectNode document(Key root) {
        return JSON.createObjectNode()
                .put("$schema", "http://json-schema.org/draft-07/schema#")
                .put("title", "Tocsin's configuration")
                .setAll(section(root.documented()));
    }

    private static ObjectNode section(Stream<Key> keys) {
        ObjectNode section = typed("object", "null").put("additionalProperties", false);
        ObjectNode properties = section.putObject("properties");
        keys.forEach(key -> {
            ObjectNode schema = JSON.createObjectNode()
                    .put("description", key.description())
                    .setAll(value(key));
            if (key.has(DEFAULT)) {
                schema.set(
                        "default",
                        JSON.valueToTree(key.attributes().get(DEFAULT).plain()));
            }
            if (key.has(EXAMPLE)) {
                schema.set(
                        "examples",
                        JSON.valueToTree(List.of(key.attributes().get(EXAMPLE).plain())));
            }
            properties.set(key.name(), schema);
            if (key.alternative() != null) {
                boolean file = key.alternative().endsWith(Key.FILE);
                properties.set(
                        key.alternative(),
                        file
                                ? typed("string", "null").put("description", "a file that contains " + key.name())
                                : schema);
            }
        });
        return section;
    }

    private static ObjectNode value(Key key) {
        if (key.has(ENTRY)) {
            return typed("object", "null").set("additionalProperties", entry(key));
        }
        if (!key.keys().isEmpty()) {
            ObjectNode section = section(key.documented());
            if (key.type() == ValueType.FLAG) {
                section.withArray("type").add("boolean");
            }
            return key.has(LIST) ? typed("array", "null").set("items", section) : section;
        }
        if (key.type() == ValueType.JSON) {
            return key.has(LIST)
                    ? typed("object", "array", "null").set("items", typed("object"))
                    : typed("object", "null");
        }
        if (key.type() == ValueType.MAP || key.type() == ValueType.HEADERS) {
            return typed("object", "null").set("additionalProperties", text());
        }
        ObjectNode one = single(key);
        if (!key.has(LIST) && key.type() != ValueType.COMMAND) {
            return one;
        }
        // a list of one value needs no brackets
        ObjectNode list = one.deepCopy().set("items", one);
        list.withArray("type").add("array");
        return list;
    }

    private static ObjectNode entry(Key key) {
        if (key.kinds().isEmpty()) {
            return section(key.documented());
        }
        ObjectNode entry = JSON.createObjectNode();
        ArrayNode kinds = entry.putArray("anyOf");
        key.kinds().forEach((name, kind) -> {
            ObjectNode one = section(Stream.concat(key.documented(), kind.documented()));
            one.withObject("/properties/type")
                    .remove(List.of("examples"))
                    .putArray("enum")
                    .add(name)
                    .addNull();
            kinds.add(one.put("title", name));
        });
        return entry;
    }

    private static ObjectNode single(Key key) {
        ObjectNode one = switch (key.type()) {
            case FLAG -> typed("boolean", "null");
            case NUMBER -> typed("integer", "null").put("minimum", Integer.parseInt(key.get(MIN)));
            case DURATION -> typed("string", "null").put("pattern", DURATION);
            default -> text();
        };
        if (key.type() == ValueType.NUMBER && key.has(MAX)) {
            one.put("maximum", Integer.parseInt(key.get(MAX)));
        }
        if (key.has(PATTERN)) {
            // the target of a receiver is checked after its label is filled in
            one.put("pattern", "^\\s*(" + key.get(PATTERN) + ")\\s*$|\\{\\{");
        }
        if (!key.choices().isEmpty()) {
            one.putArray("enum")
                    .addAll(JSON.<ArrayNode>valueToTree(key.choices()))
                    .addNull();
        }
        return one;
    }

    /** What YAML makes of a text without quotes; a key without a value is not set. */
    private static ObjectNode text() {
        return typed("string", "number", "boolean", "null");
    }

    private static ObjectNode typed(String... types) {
        return JSON.createObjectNode().set("type", JSON.valueToTree(types));
    }
}
