package io.tocsin.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.model.FileText;
import io.tocsin.model.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A copy of the configuration file that was last in force. It is in the data folder only while an edit is refused, for a start in
 * that time.
 *
 * <p>The copy has no secrets. Of one that is written in the file it has the length and a salted hash, by which it is found in the
 * edited file, even if that is no valid YAML. Only values that {@code check --show} prints are copied as they are.
 */
final class LastInForce {
    static final String NAME = "configuration-in-force.json";

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9}(ms|[smhdw]))+");
    private static final String LENGTH = "length";

    private final Supplier<JsonNode> keys;
    private final boolean empty;

    private LastInForce(Supplier<JsonNode> keys, boolean empty) {
        this.keys = keys;
        this.empty = empty;
    }

    /** @param shown by dotted key, the values of the file as they may be shown */
    static LastInForce of(YamlNode.Mapping file, Map<String, String> shown) {
        return new LastInForce(() -> json("", file, shown), file.entries().isEmpty());
    }

    /** Whether the file has no keys. */
    boolean isEmpty() {
        return empty;
    }

    private static JsonNode json(String key, YamlNode node, Map<String, String> shown) {
        String above = key.isEmpty() ? "" : key + ".";
        if (node instanceof YamlNode.Mapping mapping) {
            ObjectNode json = NODES.objectNode();
            mapping.entries().forEach((name, entry) -> json.set(name, json(above + name, entry.value(), shown)));
            return json;
        }
        if (node instanceof YamlNode.Sequence list) {
            ArrayNode json = NODES.arrayNode();
            for (YamlNode item : list.items()) {
                json.add(json(item instanceof YamlNode.Mapping ? above + (json.size() + 1) : key, item, shown));
            }
            return json;
        }
        String text = ((YamlNode.Scalar) node).text();
        if (text == null || text.isBlank() || isPublic(text.strip(), shown.get(key))) {
            return text == null ? NODES.nullNode() : NODES.textNode(text);
        }
        String salt = UUID.randomUUID().toString();
        return NODES.objectNode()
                .put(LENGTH, text.strip().length())
                .put("salt", salt)
                .put("sha256", hash(salt, text.strip()));
    }

    private static boolean isPublic(String text, String shown) {
        if (shown == null || shown.equals("***")) {
            return false;
        }
        // durations are shown in another unit, templates by their length
        return shown.contains(text) || DURATION.matcher(text).matches() || shown.matches("\\d+ characters");
    }

    private static String hash(String salt, String text) {
        return Sha256.hex(salt + text);
    }

    /**
     * The content of the copy.
     *
     * @param waiting the hash of a file without mistakes that a start must not take; empty for none
     */
    String document(ConfigSource source, String waiting) {
        ObjectNode document = NODES.objectNode().put("file", name(source)).put("waiting", waiting);
        return document.set("keys", keys.get()).toPrettyString();
    }

    static Path place(ConfigSource source) {
        return source.data().toAbsolutePath().resolve(NAME);
    }

    private static String name(ConfigSource source) {
        return source.file() == null
                ? ""
                : source.file().toAbsolutePath().normalize().toString();
    }

    /**
     * A copy that was read.
     *
     * @param keys with an empty list for each secret that the file no longer has, which is a mistake in its key
     * @param waiting see {@link #document}
     */
    record Saved(LastInForce copy, YamlNode.Mapping keys, String waiting) {}

    /** The copy of this source's file; empty if there is none, or it cannot be read. */
    static Optional<Saved> read(ConfigSource source) {
        if (source.file() == null || !Files.exists(place(source))) {
            return Optional.empty();
        }
        try {
            JsonNode document = new ObjectMapper().readTree(place(source).toFile());
            JsonNode keys = document.path("keys");
            ConfigPlace place = ConfigPlace.file(source.data().resolve(NAME).toString());
            return document.path("file").asText().equals(name(source))
                            && node(keys, place, edited(source.file())) instanceof YamlNode.Mapping tree
                    ? Optional.of(new Saved(
                            new LastInForce(() -> keys, keys.isEmpty()),
                            tree,
                            document.path("waiting").asText()))
                    : Optional.empty();
        } catch (IOException unreadable) {
            // the start goes on as without a copy, and names the mistakes of the file
            return Optional.empty();
        }
    }

    /** The same mistake of a copy; in plain words if a secret is missing, as no other value has the wrong form. */
    static ConfigProblem explained(ConfigProblem problem) {
        return problem.what().startsWith("expected ") && problem.place().text().endsWith(NAME)
                ? new ConfigProblem(problem.place(), problem.key(), "is not copied, and the file no longer has it")
                : problem;
    }

    private static String edited(Path file) {
        try {
            byte[] content = YamlReader.bytes(file);
            try {
                return FileText.decode(content);
            } catch (FileText.UnknownEncodingException cutOrMixed) {
                return new String(content, StandardCharsets.UTF_8);
            }
        } catch (IOException gone) {
            return "";
        }
    }

    private static YamlNode node(JsonNode json, ConfigPlace place, String edited) {
        if (json.path(LENGTH).isInt()) {
            String secret = find(json, edited);
            return secret == null
                    ? new YamlNode.Sequence(place, List.of())
                    : new YamlNode.Scalar(place, secret, secret);
        }
        if (json.isObject()) {
            YamlNode.Mapping mapping = new YamlNode.Mapping(place);
            json.properties()
                    .forEach(key -> mapping.entries()
                            .put(key.getKey(), new YamlNode.Entry(place, node(key.getValue(), place, edited))));
            return mapping;
        }
        if (json.isArray()) {
            List<YamlNode> items = new ArrayList<>();
            json.forEach(item -> items.add(node(item, place, edited)));
            return new YamlNode.Sequence(place, items);
        }
        return new YamlNode.Scalar(place, json.textValue(), json.textValue());
    }

    /** The text with a length and a hash, where a word of the edited file begins; null if there is none. */
    private static String find(JsonNode secret, String edited) {
        int length = Math.max(1, secret.path(LENGTH).asInt());
        String salt = secret.path("salt").asText();
        String wanted = secret.path("sha256").asText();
        for (int at = 0; at + length <= edited.length(); at++) {
            boolean begins = !Character.isWhitespace(edited.charAt(at))
                    && (at == 0 || !Character.isLetterOrDigit(edited.charAt(at - 1)));
            if (begins && hash(salt, edited.substring(at, at + length)).equals(wanted)) {
                return edited.substring(at, at + length);
            }
        }
        return null;
    }
}
