package io.tocsin.platform.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The declaration of a key of the configuration, or of a section with its keys, from the resource {@code keys.yaml}.
 *
 * @param name as users write it
 * @param attributes as declared
 * @param keys the keys of a section or of each of its entries, in the order of the reference; empty for a value
 * @param kinds further keys of an entry, by its type
 */
public record Key(String name, Map<Attribute, YamlNode> attributes, Map<String, Key> keys, Map<String, Key> kinds) {
    /** Follows the name of a key whose value is in a file. */
    public static final String FILE = "_file";

    private static final YamlNode.Mapping DECLARATIONS = read(Key.class.getResource("/io/tocsin/config/keys.yaml"));

    /** The top level of the configuration, without the keys that kinds bring; {@link KindKeys} adds those. */
    public static final Key COMMON = new Key("", Map.of(), keys(DECLARATIONS.get("configuration")), Map.of());

    /** What is declared of a key; the head of {@code keys.yaml} explains each. */
    public enum Attribute {
        ABOUT,
        TYPE,
        LIST,
        SECRET,
        DEFAULT,
        OTHERWISE,
        EXAMPLE,
        MIN,
        MAX,
        ONE_OF,
        WORDS,
        PATTERN,
        INVALID,
        REQUIRED,
        NONEMPTY,
        DISTINCT,
        SYNONYM,
        FIELD,
        SKIPPABLE,
        RELOAD,
        KEYS,
        INCLUDE,
        ENTRY,
        NAMES,
        INTERNAL,
        KINDS,
        BY_LABEL
    }

    /** The content of a resource that declares keys. */
    static YamlNode.Mapping read(URL resource) {
        try (InputStream file = resource.openStream()) {
            return (YamlNode.Mapping)
                    YamlReader.read(resource.getPath(), file.readAllBytes(), (place, path, what, hint) -> {
                        throw new IllegalStateException(place.text() + ": " + what);
                    });
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    /** The keys that a mapping declares; none for null. */
    static Map<String, Key> keys(YamlNode declared) {
        Map<String, Key> keys = new LinkedHashMap<>();
        if (declared instanceof YamlNode.Mapping all) {
            all.entries().forEach((name, entry) -> keys.put(name, of(name, (YamlNode.Mapping) entry.value())));
        }
        return keys;
    }

    private static Key of(String name, YamlNode.Mapping declared) {
        Map<Attribute, YamlNode> attributes = new EnumMap<>(Attribute.class);
        declared.entries()
                .forEach((word, entry) ->
                        attributes.put(Attribute.valueOf(word.toUpperCase(Locale.ROOT)), entry.value()));
        Key key = new Key(name, attributes, keys(declared.get("keys")), keys(declared.get("kinds")));
        YamlNode.Mapping shared = (YamlNode.Mapping) DECLARATIONS.get("shared");
        key.list(Attribute.INCLUDE).forEach(group -> key.keys.putAll(keys(shared.get(group))));
        return key;
    }

    /** An optional text whose name users have chosen. */
    static Key text(String name) {
        return new Key(name, Map.of(), Map.of(), Map.of());
    }

    /**
     * A secret whose name users have chosen.
     *
     * @param written the name, or that for a file
     * @param required what to write
     */
    static Key secret(String written, String required) {
        return text(written.replaceFirst(FILE + "$", ""))
                .with(Attribute.SECRET, "true")
                .with(Attribute.REQUIRED, required);
    }

    boolean has(Attribute attribute) {
        return attributes.containsKey(attribute);
    }

    /** The text of an attribute; null if it is not declared, or not one value. */
    String get(Attribute attribute) {
        return attributes.get(attribute) instanceof YamlNode.Scalar one ? one.text() : null;
    }

    /** The texts of an attribute; empty if it is not declared as a list. */
    public List<String> list(Attribute attribute) {
        return attributes.get(attribute) instanceof YamlNode.Sequence list
                ? list.items().stream()
                        .map(item -> ((YamlNode.Scalar) item).text())
                        .toList()
                : List.of();
    }

    /** This key with another value of an attribute. */
    Key with(Attribute attribute, String text) {
        Map<Attribute, YamlNode> changed = new EnumMap<>(Attribute.class);
        changed.putAll(attributes);
        changed.put(attribute, new YamlNode.Scalar(SettingPlace.NOWHERE, text, text));
        return new Key(name, changed, keys, kinds);
    }

    /** The keys of this section that users write. */
    Stream<Key> documented() {
        return keys.values().stream().filter(key -> !key.has(Attribute.INTERNAL));
    }

    ValueType type() {
        return has(Attribute.TYPE) ? ValueType.valueOf(get(Attribute.TYPE).toUpperCase(Locale.ROOT)) : ValueType.TEXT;
    }

    /** The allowed values; empty if they are not enumerated. */
    public List<String> choices() {
        return list(Attribute.ONE_OF);
    }

    /** The other name under which it can be set, its synonym or that for a file; null for none. */
    String alternative() {
        boolean file = has(Attribute.SECRET) && type() != ValueType.MAP || type() == ValueType.TEMPLATE;
        return file ? name + FILE : get(Attribute.SYNONYM);
    }

    /** The names under which it can be set. */
    Stream<String> names() {
        return Stream.concat(Stream.of(name), Stream.ofNullable(alternative()));
    }

    /** Its meaning and what is allowed, for people. */
    List<String> meaning() {
        List<String> parts = new ArrayList<>(List.of(get(Attribute.ABOUT)));
        if (has(Attribute.MIN)) {
            parts.add(range());
        } else if (!choices().isEmpty()) {
            parts.add("one of " + String.join(", ", choices()));
        }
        if (has(Attribute.REQUIRED)) {
            parts.add("required");
        }
        if (alternative() != null) {
            parts.add((has(Attribute.SECRET) ? "a secret, also as " : "also as ") + alternative());
        }
        return parts;
    }

    /** Its meaning, what is allowed and its default, for people. */
    String description() {
        List<String> parts = meaning();
        if (has(Attribute.OTHERWISE)) {
            parts.add("default: " + get(Attribute.OTHERWISE));
        } else if (has(Attribute.EXAMPLE) && has(Attribute.DEFAULT) && !"".equals(get(Attribute.DEFAULT))) {
            parts.add("default: " + ConfigReference.flow(attributes.get(Attribute.DEFAULT)));
        }
        String all = String.join("; ", parts);
        return !has(Attribute.RELOAD) ? all : all + (all.endsWith(".") ? " Needs" : "; needs") + " no restart.";
    }

    /** The allowed numbers or durations in words. */
    String range() {
        return get(Attribute.MIN) + (has(Attribute.MAX) ? " to " + get(Attribute.MAX) : " or more");
    }

    /** The names of the keys at any depth below this one, in kinds too, whose value is a program with its arguments. */
    public Stream<String> commands() {
        return Stream.concat(keys.values().stream(), kinds.values().stream())
                .flatMap(key -> key.type() == ValueType.COMMAND ? key.names() : key.commands());
    }

    /** The dotted keys below this one that have an attribute; keys within named entries are not among them. */
    public Stream<String> paths(Attribute attribute) {
        return keys.values().stream()
                .flatMap(key -> Stream.concat(
                        key.has(attribute) ? Stream.of(key.name) : Stream.empty(),
                        key.has(Attribute.ENTRY)
                                ? Stream.empty()
                                : key.paths(attribute).map(below -> key.name + "." + below)));
    }
}
