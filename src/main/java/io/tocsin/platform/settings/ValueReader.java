package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.DEFAULT;
import static io.tocsin.platform.settings.Key.Attribute.DISTINCT;
import static io.tocsin.platform.settings.Key.Attribute.INVALID;
import static io.tocsin.platform.settings.Key.Attribute.LIST;
import static io.tocsin.platform.settings.Key.Attribute.MAX;
import static io.tocsin.platform.settings.Key.Attribute.MIN;
import static io.tocsin.platform.settings.Key.Attribute.NONEMPTY;
import static io.tocsin.platform.settings.Key.Attribute.PATTERN;
import static io.tocsin.platform.settings.Key.Attribute.REQUIRED;
import static io.tocsin.platform.settings.Key.Attribute.SECRET;
import static io.tocsin.platform.settings.Key.Attribute.SYNONYM;
import static io.tocsin.platform.settings.Key.Attribute.WORDS;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.files.FileText;
import io.tocsin.platform.secret.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the value of one key as it is declared, and records what is in force. An invalid value is reported and gives the
 * default, so that reading goes on and finds the next problem.
 */
final class ValueReader {
    private static final String HIDDEN = "***";

    /** Their own errors say more about a blank value. */
    private static final Set<ValueType> NOT_TEXTS = Set.of(ValueType.FLAG, ValueType.NUMBER, ValueType.DURATION);

    private final ConfigSection section;
    private final Key key;
    private final ValueType type;

    /** The name under which the key is set; its own if it is not. */
    private final String name;

    ValueReader(ConfigSection section, Key key) {
        this.section = section;
        this.key = key;
        this.type = key.type();
        this.name = section.written(key);
    }

    /** The value; without one null, or an empty list or map. A secret text is a {@link Secret}. */
    Object read() {
        if (key.names().filter(section::isSet).count() > 1) {
            if (!key.has(SYNONYM)) {
                return refuse("set either " + name + " or " + key.alternative() + ", not both");
            }
            section.problem(
                    section.place(key.alternative()),
                    key.alternative(),
                    "means the same as " + name + "; write one of them");
        }
        return switch (type) {
            case MAP -> map();
            case JSON -> json();
            case HEADERS -> HeadersReader.read(section);
            case TEMPLATE -> template();
            default -> key.has(LIST) || type == ValueType.COMMAND ? list() : key.has(SECRET) ? secret() : single();
        };
    }

    private Object single() {
        if (key.has(REQUIRED) && !key.has(DEFAULT) && !section.isSet(name)) {
            return refuse("is missing; " + key.get(REQUIRED));
        }
        String text = spelled(line());
        Object value = text == null ? null : checked(text);
        if (value == null && key.has(DEFAULT)) {
            text = key.get(DEFAULT);
            value = section.parser(key).apply(text);
        }
        section.show(
                name,
                type == ValueType.DATABASE ? HIDDEN : value instanceof Duration time ? Text.duration(time) : text);
        return value;
    }

    /** A text whose closed words are in their declared letter case: {@code slack} for {@code SLACK}; null for null. */
    private String spelled(String text) {
        List<String> words = new ArrayList<>(type == ValueType.FLAG ? List.of("true", "false") : key.choices());
        words.addAll(key.list(WORDS));
        words.addAll(key.name().equals("type") ? section.kinds() : Set.of());
        return text == null || words.isEmpty()
                ? text
                : Stream.of(text.split(" "))
                        .map(found -> words.stream()
                                .filter(found::equalsIgnoreCase)
                                .findFirst()
                                .orElse(found))
                        .collect(Collectors.joining(" "));
    }

    /** Null, after reporting why, if the text is not allowed. */
    private Object checked(String text) {
        if (key.has(PATTERN) && !text.matches(key.get(PATTERN))
                || !key.choices().isEmpty() && !key.choices().contains(text)) {
            return refuse(invalid(text, "unknown " + name + " {value}{hint}"));
        }
        try {
            Object value = section.parser(key).apply(text);
            return key.has(MIN) && !text.equals(key.get(DEFAULT)) ? inRange(value) : value;
        } catch (IllegalArgumentException wrong) {
            return refuse(
                    type == ValueType.NUMBER
                            ? Text.quoted(text, 40) + " is not a whole number; allowed: " + key.range()
                            : key.has(INVALID) ? invalid(text, null) : wrong.getMessage());
        }
    }

    private Object inRange(Object value) {
        if (value instanceof Integer number) {
            return number < Integer.parseInt(key.get(MIN)) || key.has(MAX) && number > Integer.parseInt(key.get(MAX))
                    ? refuse(number + " is out of range; allowed: " + key.range())
                    : number;
        }
        Duration time = (Duration) value;
        if (time.compareTo(Text.duration(key.get(MIN))) < 0) {
            return refuse(Text.duration(time) + " is too short; allowed: " + key.get(MIN) + " or more");
        }
        return key.has(MAX) && time.compareTo(Text.duration(key.get(MAX))) > 0
                ? refuse(Text.duration(time) + " is too long; allowed: " + key.range())
                : time;
    }

    /** The declared error for a text, else the usual one. */
    private String invalid(String text, String usual) {
        return (key.has(INVALID) ? key.get(INVALID) : usual)
                .replace("{length}", String.valueOf(text.length()))
                .replace("{allowed}", String.join(", ", key.choices()))
                .replace("{hint}", DidYouMean.hint(text, key.choices()))
                .replace("{value}", key.has(SECRET) ? HIDDEN : Text.cut(text, 80));
    }

    private List<Object> list() {
        boolean orOne = "or_one".equals(key.get(LIST))
                && section.node(name) instanceof YamlNode.Scalar leaf
                && !leaf.place().inline();
        List<String> texts =
                orOne ? Stream.ofNullable(line()).toList() : section.isSet(name) ? items() : key.list(DEFAULT);
        section.show(name, orOne ? String.join("", texts) : texts);
        if (type != ValueType.COMMAND && texts.stream().anyMatch(text -> hasVariable(ConfigVariables.in(text)))) {
            return key.list(DEFAULT).stream().<Object>map(section.parser(key)).toList();
        }
        if (texts.isEmpty() && key.has(REQUIRED)) {
            refuse("is missing; " + key.get(REQUIRED));
        } else if (texts.isEmpty() && key.has(NONEMPTY) && (type != ValueType.COMMAND || section.isSet(name))) {
            refuse("is empty; " + key.get(NONEMPTY));
        }
        if (key.has(DISTINCT)) {
            section.checkDistinct(name, texts);
        }
        return texts.stream()
                .map(this::spelled)
                .map(this::checked)
                .filter(Objects::nonNull)
                .toList();
    }

    /** A list, or one word in its place; outside the file one text with commas. */
    private List<String> items() {
        if (section.node(name) instanceof YamlNode.Sequence list) {
            List<String> texts = new ArrayList<>();
            for (YamlNode item : list.items()) {
                String text = item instanceof YamlNode.Scalar leaf ? leaf.text() : null;
                boolean argument = type == ValueType.COMMAND && !texts.isEmpty();
                if (text != null && (argument || !text.isBlank())) {
                    // a block ends with a line end
                    texts.add(argument ? text.replaceFirst("(?<!\n)\n+$", "") : text.trim());
                } else {
                    section.problem(item.place(), name, "expected a list of plain values");
                }
            }
            return texts;
        }
        // in the file, blanks or commas probably mean several values
        if (section.node(name) instanceof YamlNode.Scalar leaf
                && (leaf.place().inline() || leaf.text().matches("[^\\s,]+"))) {
            return Stream.of(leaf.text().split(","))
                    .filter(part -> !part.isBlank())
                    .map(String::trim)
                    .toList();
        }
        section.wrongForm(name, "expected a list, such as [a, b]");
        return key.list(DEFAULT);
    }

    private Map<String, Object> map() {
        Map<String, Object> values = new LinkedHashMap<>();
        ConfigSection below = section.section(name);
        for (String written : below.places().keySet()) {
            Key each = key.has(SECRET) ? Key.secret(written, "write the text") : Key.text(written);
            Object value = below.value(each);
            if (key.has(PATTERN) && !written.matches(key.get(PATTERN))) {
                below.problem(written, key.get(INVALID));
            } else if (value != null) {
                values.put(each.name(), value);
            }
        }
        return values;
    }

    private Object json() {
        YamlNode written = section.node(name);
        if (written instanceof YamlNode.Mapping || key.has(LIST) && written instanceof YamlNode.Sequence) {
            section.show(name, HIDDEN);
            return typed(written);
        }
        if (section.isSet(name)) {
            section.wrongForm(name, "expected keys below it, such as {project: OPS}");
        }
        return Map.of();
    }

    /** A variable, {@code --set} and the copy of the last configuration have only texts, in which 8080 stands for a number. */
    private static Object typed(YamlNode node) {
        if (node instanceof YamlNode.Mapping keys) {
            Map<String, Object> values = new LinkedHashMap<>();
            keys.entries().forEach((name, entry) -> values.put(name, typed(entry.value())));
            return values;
        }
        if (node instanceof YamlNode.Sequence list) {
            return list.items().stream().map(ValueReader::typed).toList();
        }
        if (node.place().line() > 0 || !(node.plain() instanceof String text)) {
            return node.plain();
        }
        if (text.matches("0|-?[1-9]\\d{0,17}")) {
            return Long.valueOf(text);
        }
        if (text.matches("-?(0|[1-9]\\d{0,8})\\.\\d{1,6}")) {
            return Double.valueOf(text);
        }
        return text.matches("true|false") ? Boolean.valueOf(text) : text;
    }

    private Object template() {
        if (name.equals(key.name())) {
            if (raw() == null || !(section.node(name) instanceof YamlNode.Scalar leaf)) {
                return null;
            }
            section.show(name, leaf.text().length() + " characters");
            return leaf.text();
        }
        try {
            String file = fileName();
            return file == null ? null : FileText.decode(YamlReader.bytes(Path.of(file)));
        } catch (YamlReader.TooLargeException fault) {
            return refuse("names a file that " + fault.getMessage());
        } catch (IOException | IllegalArgumentException fault) {
            return refuse("names a file that cannot be read as UTF-8 text");
        }
    }

    private Object secret() {
        String hint = key.has(REQUIRED) ? key.get(REQUIRED) : "write it, or leave the key out";
        if (!section.isSet(name)) {
            return key.has(REQUIRED)
                    ? refuse("is missing; " + hint + ", or name a file in " + key.alternative())
                    : null;
        }
        String text;
        if (name.equals(key.name())) {
            text = spelled(raw());
            section.show(name, HIDDEN);
        } else {
            text = secretInFile(fileName());
        }
        Object value = text == null ? null : text.isEmpty() ? refuse("is empty; " + hint) : checked(text);
        return value instanceof String plain ? Secret.of(plain) : value;
    }

    /** The problem does not repeat the file name, as it can be the secret itself, written to the wrong key. */
    private String secretInFile(String file) {
        String wrong;
        try {
            String text = file == null ? null : FileText.value(Files.readAllBytes(Path.of(file)));
            if (text == null || !text.isEmpty()) {
                return text;
            }
            wrong = "names an empty file";
        } catch (NoSuchFileException e) {
            wrong = "names a file that does not exist";
        } catch (FileText.UnknownEncodingException e) {
            wrong = "names a file that is not UTF-8 text";
        } catch (IOException | IllegalArgumentException e) {
            wrong = "names a file that cannot be read";
        }
        return refuse(wrong + "; it must contain only the secret");
    }

    private String fileName() {
        return (String) new ValueReader(section, Key.text(name)).read();
    }

    /** The same as {@link #raw} for a value that is one line. */
    private String line() {
        String text = raw();
        if (text != null && type == ValueType.PHONE) {
            text = Text.withoutFormatting(text).strip();
        }
        if (text == null || NOT_TEXTS.contains(type) || !text.isBlank() && Text.isClean(oneLine(text))) {
            return text;
        }
        return refuse(text.isBlank() ? "has no value; write one or leave the key out" : "contains control characters");
    }

    private String oneLine(String text) {
        return type == ValueType.LINES ? text.replaceAll("[\\t\\r\\n]", " ") : text;
    }

    /** The text without blanks around it; null if it is not set, and, after reporting it, for a list, keys or a variable. */
    private String raw() {
        YamlNode node = section.node(name);
        if (node instanceof YamlNode.Sequence || node instanceof YamlNode.Mapping) {
            section.wrongForm(
                    name,
                    "expected one value, found " + (node instanceof YamlNode.Sequence ? "a list" : "keys below it"));
        }
        String text = node instanceof YamlNode.Scalar leaf && leaf.text() != null ? FileText.value(leaf.text()) : null;
        boolean secret = key.has(SECRET) || type == ValueType.TEMPLATE || type == ValueType.DATABASE;
        return hasVariable(secret ? ConfigVariables.inSecret(text) : ConfigVariables.in(text)) ? null : text;
    }

    private boolean hasVariable(String variable) {
        if (variable != null) {
            refuse(ConfigVariables.refusal(variable, section.place(name).inline() ? "" : section.full(name)));
        }
        return variable != null;
    }

    /** Reports a problem with the value; returns null. */
    private <T> T refuse(String what) {
        section.problem(section.place(name), name, what);
        return null;
    }
}
