package io.tocsin.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.config.earlier.HashedSecrets;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.SettingProblem;
import io.tocsin.platform.settings.YamlNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A copy of the configuration file that was last in force. It is saved in a {@link CopyFile} only while an edit is refused, for a
 * start or a backup in that time. It has every value as the file had it, secrets included, but not the content of the files that keys name.
 */
final class LastInForce {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final Supplier<JsonNode> keys;
    private final boolean empty;

    /** The file as it was written; null in the copy of an earlier release. */
    private final String text;

    /** The place of the secrets that the copy of an earlier release lacks; null if this copy was not read. */
    private final SettingPlace lacking;

    private LastInForce(Supplier<JsonNode> keys, boolean empty, String text, SettingPlace lacking) {
        this.keys = keys;
        this.empty = empty;
        this.text = text;
        this.lacking = lacking;
    }

    static LastInForce of(ConfigFile file) {
        return new LastInForce(() -> json(file.keys()), file.keys().entries().isEmpty(), file.text(), null);
    }

    /** The content of a configuration file with these keys. JSON stands in for a text that is not known, as it is valid YAML. */
    String text() {
        return text != null ? text : keys.get().toPrettyString() + "\n";
    }

    /** Whether the file has no keys. */
    boolean isEmpty() {
        return empty;
    }

    private static JsonNode json(YamlNode node) {
        if (node instanceof YamlNode.Mapping mapping) {
            ObjectNode json = NODES.objectNode();
            mapping.entries().forEach((name, entry) -> json.set(name, json(entry.value())));
            return json;
        }
        if (node instanceof YamlNode.Sequence list) {
            ArrayNode json = NODES.arrayNode();
            list.items().forEach(item -> json.add(json(item)));
            return json;
        }
        String text = ((YamlNode.Scalar) node).text();
        return text == null ? NODES.nullNode() : NODES.textNode(text);
    }

    /**
     * The content of the copy.
     *
     * @param waiting the hash of a file without mistakes that a start must not take; empty for none
     */
    String document(ConfigSource source, String waiting) {
        ObjectNode document = NODES.objectNode()
                .put("file", name(source))
                .put("waiting", waiting)
                .put("text", text);
        return document.set("keys", keys.get()).toPrettyString();
    }

    private static String name(ConfigSource source) {
        return source.file() == null
                ? ""
                : source.file().toAbsolutePath().normalize().toString();
    }

    /**
     * A copy that was read.
     *
     * @param keys with an empty list for each {@linkplain HashedSecrets hashed secret} that was not found, which is a mistake in its
     *     key
     * @param waiting see {@link #document}
     */
    record Saved(LastInForce copy, YamlNode.Mapping keys, String waiting) {}

    /** The copy of this source's file; empty if there is none, or it cannot be read. */
    static Optional<Saved> read(ConfigSource source) {
        return source.file() == null
                ? Optional.empty()
                : new CopyFile(source.data()).newest().flatMap(file -> read(source, file));
    }

    private static Optional<Saved> read(ConfigSource source, Path file) {
        JsonNode document;
        try {
            document = new ObjectMapper().readTree(file.toFile());
        } catch (IOException unreadable) {
            // the start goes on as without a copy, and names the mistakes of the file
            return Optional.empty();
        }
        if (!document.path("file").asText().equals(name(source))) {
            return Optional.empty();
        }
        JsonNode keys = new HashedSecrets(source.file()).restored(document.path("keys"));
        SettingPlace lacking = SettingPlace.file(file + " (of an earlier release)");
        LastInForce copy = new LastInForce(
                () -> keys, keys.isEmpty(), document.path("text").textValue(), lacking);
        return copy.node(keys, SettingPlace.file(file.toString())) instanceof YamlNode.Mapping tree
                ? Optional.of(new Saved(copy, tree, document.path("waiting").asText()))
                : Optional.empty();
    }

    /** The same mistake of this copy; in plain words if it is about a secret that the copy lacks. */
    SettingProblem explained(SettingProblem problem) {
        return problem.place().equals(lacking)
                ? new SettingProblem(problem.place(), problem.key(), "is not copied, and the file no longer has it")
                : problem;
    }

    private YamlNode node(JsonNode json, SettingPlace place) {
        if (HashedSecrets.isHashed(json)) {
            return new YamlNode.Sequence(lacking, List.of());
        }
        if (json.isObject()) {
            YamlNode.Mapping mapping = new YamlNode.Mapping(place);
            json.properties().forEach(key -> {
                YamlNode value = node(key.getValue(), place);
                mapping.entries().put(key.getKey(), new YamlNode.Entry(value.place(), value));
            });
            return mapping;
        }
        if (json.isArray()) {
            List<YamlNode> items = new ArrayList<>();
            json.forEach(item -> items.add(node(item, place)));
            return new YamlNode.Sequence(place, items);
        }
        return new YamlNode.Scalar(place, json.textValue(), json.textValue());
    }
}
