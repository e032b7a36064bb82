package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.DEFAULT;
import static io.tocsin.platform.settings.Key.Attribute.ENTRY;
import static io.tocsin.platform.settings.Key.Attribute.NAMES;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Text;
import io.tocsin.platform.secret.Secret;
import io.tocsin.recipients.DerivedReceiverName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * One level of the configuration with the declaration of its keys. Each key is read once, when it is first asked for; {@link
 * #close} reports those that are set and were never asked for.
 */
public final class ConfigSection implements AutoCloseable {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");
    private static final Pattern ANY_LETTERS = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N}_.-]{0,63}");

    private final String path;
    private final String name;
    private final YamlNode.Mapping written;
    private final ProblemCollector report;
    private final Map<String, Key> keys;
    private final Map<String, Object> values = new HashMap<>();
    private final Map<String, ConfigSection> sections = new LinkedHashMap<>();
    private final Set<String> used = new LinkedHashSet<>();
    private final Map<String, Function<String, ?>> parsers = new HashMap<>();
    private final Key declaration;

    /**
     * The top level.
     *
     * @param root its declaration; {@link Key#COMMON} is enough for sections to which no kind adds keys
     */
    public ConfigSection(Key root, YamlNode.Mapping written, ProblemCollector report) {
        this("", "", root, written, report);
    }

    /** @param path the dotted key */
    ConfigSection(String path, String name, Key declaration, YamlNode.Mapping written, ProblemCollector report) {
        this.path = path;
        this.name = name;
        this.declaration = declaration;
        this.keys = new LinkedHashMap<>(declaration.keys());
        this.written = written;
        this.report = report;
    }

    /** The last word of its key, such as the name of a receiver. */
    public String name() {
        return name;
    }

    /** The declared keys. */
    public Collection<Key> keys() {
        return keys.values();
    }

    /** The values that the key {@code type} of this entry can have. */
    Set<String> kinds() {
        return declaration.kinds().keySet();
    }

    /** Adds the keys of a kind of entry, such as those of the receivers of a type. */
    public void ofKind(String kind) {
        keys.putAll(declaration.kinds().get(kind).keys());
    }

    /** Changes the declaration of a key that is not read yet, for what follows from other keys; nothing for null. */
    public ConfigSection declare(String key, Key.Attribute attribute, Object value) {
        if (value != null) {
            keys.put(
                    key,
                    declared(key)
                            .with(attribute, value instanceof Duration time ? Text.duration(time) : value.toString()));
        }
        return this;
    }

    /**
     * Sets how the text of a key that is not read yet becomes its value, instead of its declared type.
     *
     * @param parser is called for each item of a list. It refuses a text with an {@link IllegalArgumentException} that says what
     *     is wrong and what is allowed, and that does not repeat a secret
     */
    public ConfigSection parsedBy(String key, Function<String, ?> parser) {
        parsers.put(declared(key).name(), parser);
        return this;
    }

    Function<String, ?> parser(Key key) {
        return parsers.getOrDefault(key.name(), key.type()::parse);
    }

    /** Sets the default of a key that is not read yet; nothing for null. */
    public ConfigSection byDefault(String key, Object value) {
        return declare(key, DEFAULT, value);
    }

    /** The record whose components are the keys of this section, see {@link RecordBuilder}. */
    public <R> R build(Class<R> type) {
        return new RecordBuilder(this).build(type);
    }

    /** Begins to build a record with a component that is not simply the value of a key. */
    public RecordBuilder with(String component, Object value) {
        return new RecordBuilder(this).with(component, value);
    }

    /** The value of a key in the class of its {@link ValueType}: the default if it is not set or invalid, else null. */
    @SuppressWarnings("unchecked")
    public <T> T value(String key) {
        return (T) value(declared(key));
    }

    /** The same for a key whose name users have chosen. */
    Object value(Key key) {
        if (!values.containsKey(key.name())) {
            key.names().forEach(used::add);
            values.put(key.name(), new ValueReader(this, key).read());
        }
        return values.get(key.name());
    }

    /** The {@linkplain #value(String) value} of a key that is a text; null if it has neither a value nor a default. */
    public String text(String key) {
        return value(key);
    }

    /** The same as {@link #text}, but the key is not listed among those in force unless it is set. */
    public String optional(String key) {
        return has(key) ? text(key) : null;
    }

    /** The {@linkplain #value(String) value} of a key that is a list of texts; empty if it has neither a value nor a default. */
    public List<String> list(String key) {
        return value(key);
    }

    /** The {@linkplain #value(String) value} of a secret key, also if {@code KEY_file} gives it; null if it is not set. */
    public Secret secret(String key) {
        return value(key);
    }

    /** The level below a key; empty if nothing is set there. */
    public ConfigSection section(String key) {
        return sections.computeIfAbsent(
                key, any -> new ConfigSection(full(key), key, declared(key), mapping(key), report));
    }

    /** The same for a level whose values and problems another collector receives. */
    public ConfigSection section(String key, ProblemCollector other) {
        return new ConfigSection(full(key), key, declared(key), mapping(key), other);
    }

    /** What a function makes of each named entry below a key, in the order of the file; nulls are left out. */
    public <T> List<T> entries(String key, Function<ConfigSection, T> read) {
        return section(key).entries().values().stream()
                .map(read)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The named entries of this level, in the order of the file. */
    public Map<String, ConfigSection> entries() {
        List<String> names = List.copyOf(written.entries().keySet());
        for (int i = 0; i < names.size(); i++) {
            String next = names.get(i);
            ConfigSection entry = sections.computeIfAbsent(
                    next, any -> new ConfigSection(full(next), next, declaration, mapping(next), report));
            List<String> stray = isSet(next) ? List.of() : valuesAfter(next, names.subList(i + 1, names.size()));
            if (!stray.isEmpty()) {
                wrongForm(next, "has no keys; indent " + String.join(", ", stray) + " below it");
                i += stray.size();
            }
            if (declaration.has(ENTRY) && !"any".equals(declaration.get(NAMES))) {
                entry.checkName(declaration.has(NAMES) ? ANY_LETTERS : NAME);
            }
        }
        used.addAll(names);
        return sections;
    }

    /** The keys with values that follow a key in the file, on its level. */
    private List<String> valuesAfter(String key, List<String> following) {
        return following.stream()
                .takeWhile(next -> isSet(next)
                        && !(node(next) instanceof YamlNode.Mapping)
                        && place(next).line() > place(key).line())
                .toList();
    }

    /** Reports this entry if its name cannot be shown, used in a route or set from outside the file. */
    private void checkName(Pattern allowed) {
        if (path.startsWith("receivers.") && DerivedReceiverName.of(name).isPresent()) {
            return;
        }
        String variable = ConfigVariables.in(name);
        if (variable != null) {
            problem(ConfigVariables.refusal(variable, ""));
        } else if (!allowed.matcher(name).matches()) {
            problem("is not a valid name; allowed: 1 to 64 "
                    + (ANY_LETTERS.matcher(name).matches() ? "letters a to z" : "letters")
                    + ", digits, _, - and ., beginning with a letter or digit");
        }
    }

    /** The entries of a list of keys, numbered from 1 in problems. */
    public List<ConfigSection> items(String key) {
        used.add(key);
        List<ConfigSection> items = new ArrayList<>();
        if (node(key) instanceof YamlNode.Sequence list) {
            int number = 0;
            for (YamlNode item : list.items()) {
                String numbered = key + "." + ++number;
                if (item instanceof YamlNode.Mapping below) {
                    items.add(new ConfigSection(full(numbered), key, declared(key), below, report));
                } else {
                    problem(item.place(), numbered, "expected keys, such as {people: [ann, bob]}");
                }
            }
        } else if (has(key)) {
            wrongForm(key, "expected a list, each entry with keys of its own");
        }
        return items;
    }

    /** What a parser makes of the text of a key; null for null, and after reporting its {@link IllegalArgumentException}. */
    public <T> T parsed(String key, String text, Function<String, T> parser) {
        try {
            return text == null ? null : parser.apply(text);
        } catch (IllegalArgumentException invalid) {
            problem(key, invalid.getMessage());
            return null;
        }
    }

    /** Reports values that a list contains more than once. */
    public void checkDistinct(String key, List<String> all) {
        List<String> repeated = new ArrayList<>(all);
        new HashSet<>(all).forEach(repeated::remove);
        if (!repeated.isEmpty()) {
            problem(key, "lists " + String.join(", ", repeated) + " more than once");
        }
    }

    /** Whether a key is set under one of its names. */
    public boolean has(String key) {
        return isSet(written(key));
    }

    /** Whether the value of a key is allowed, so that checks across keys can rely on it. */
    public boolean isValid(String key) {
        value(key);
        return !report.hasProblem(full(written(key)));
    }

    /** Whether there is a value under exactly this name. */
    boolean isSet(String key) {
        return node(key) != null && !(node(key) instanceof YamlNode.Scalar leaf && leaf.text() == null);
    }

    /** The name under which a key is set; its own if it is not. */
    String written(Key key) {
        return key.names().filter(this::isSet).findFirst().orElse(key.name());
    }

    private String written(String key) {
        return keys.containsKey(key) ? written(keys.get(key)) : key;
    }

    /** What is written under a name; null for nothing. */
    public YamlNode node(String key) {
        return written.get(key);
    }

    /** Where a name was written; the place of its section if it is not set. */
    public SettingPlace place(String key) {
        return written.place(key);
    }

    /** The place of a line, from 1, of the template of a key. */
    public SettingPlace line(String key, int number) {
        if (isSet(key + Key.FILE) && node(key + Key.FILE) instanceof YamlNode.Scalar file) {
            return SettingPlace.file(file.text().strip(), number, 1);
        }
        // a block begins below its indicator
        return isSet(key) && node(key) instanceof YamlNode.Scalar leaf
                ? leaf.place().below(leaf.text().contains("\n") ? number : number - 1)
                : place(key);
    }

    /** Where each name that is set was written, in the order of the file. */
    Map<String, SettingPlace> places() {
        Map<String, SettingPlace> places = new LinkedHashMap<>();
        written.entries().keySet().stream().filter(this::isSet).forEach(key -> places.put(key, place(key)));
        return places;
    }

    /** The dotted key. */
    String full(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    /** Reports a problem with a key, under the name that is written. */
    public void problem(String key, String what) {
        problem(place(written(key)), key, what);
    }

    /** The same for a place within its value. */
    public void problem(SettingPlace place, String key, String what) {
        used.add(written(key));
        report.problem(place, full(written(key)), what);
    }

    /** Reports a problem with this level as a whole. */
    public void problem(String what) {
        report.problem(written.place(), path, what);
    }

    /** Reports a value of the wrong form; what follows from that is not reported. */
    void wrongForm(String key, String what) {
        report.wrongForm(place(key), full(key), what);
    }

    /** Reports a value that is allowed but probably not intended. */
    public void warning(String key, String what) {
        report.warning(place(written(key)), full(written(key)), what);
    }

    /** The same for this level as a whole. */
    public void warning(String what) {
        report.warning(written.place(), path, what);
    }

    /** Records the value in force as it may be shown. */
    public void show(String key, Object value) {
        report.value(full(key), Objects.toString(value, ""), isSet(key) ? place(key) : SettingPlace.NOWHERE);
    }

    /** Accepts whatever keys are not read, as a problem keeps them from being checked. */
    public void skipRest() {
        used.addAll(written.entries().keySet());
    }

    /** Reports every unknown key of this level and of those below it. */
    @Override
    public void close() {
        sections.values().forEach(ConfigSection::close);
        List<String> declared = keys().stream().flatMap(Key::names).toList();
        written.entries().forEach((key, entry) -> {
            // a declared key is unknown where others have excluded it
            boolean excluded = declared.contains(key);
            if (!used.contains(key) && (isSet(key) || !excluded)) {
                Set<String> known = new LinkedHashSet<>(excluded ? List.of() : declared);
                known.addAll(used);
                report.problem(entry.key(), full(key), "unknown key" + hint(key, entry, known));
            }
        });
    }

    /** The manual names keys with dots, as {@code --set} takes them, but in a file each part is a level. */
    private static String hint(String key, YamlNode.Entry entry, Set<String> known) {
        String[] parts = key.split("\\.");
        if (parts.length < 2 || !known.contains(parts[0]) || entry.key().inline()) {
            return DidYouMean.hint(key, known);
        }
        // any other value may be a secret
        String value = entry.value().plain() instanceof Boolean flag ? flag.toString() : "…";
        return "; a dot stands for a level, so indent " + parts[1] + " below " + parts[0] + ", or write "
                + Text.cut(String.join(": {", parts) + ": " + value + "}".repeat(parts.length - 1), 200);
    }

    /** The declaration of a key. */
    public Key declared(String key) {
        return Objects.requireNonNull(keys.get(key), () -> "keys.yaml does not declare " + full(key));
    }

    /** The mapping below a key, with the place of the key; empty if there is none. */
    private YamlNode.Mapping mapping(String key) {
        used.add(key);
        YamlNode node = node(key);
        if (node instanceof YamlNode.Mapping below) {
            return new YamlNode.Mapping(place(key), below.entries());
        }
        String joined = isSet(key)
                        && node instanceof YamlNode.Scalar leaf
                        && leaf.place().line() > place(key).line()
                ? YamlReader.keyWithoutBlank(leaf.text())
                : null;
        if (joined != null) {
            report.wrongForm(node.place(), full(key), "write a blank after " + joined);
        } else if (isSet(key)) {
            wrongForm(
                    key, "expected keys below it, found " + (node instanceof YamlNode.Sequence ? "a list" : "a value"));
        }
        return new YamlNode.Mapping(place(key));
    }
}
