package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.ABOUT;
import static io.tocsin.platform.settings.Key.Attribute.DEFAULT;
import static io.tocsin.platform.settings.Key.Attribute.ENTRY;
import static io.tocsin.platform.settings.Key.Attribute.EXAMPLE;
import static io.tocsin.platform.settings.Key.Attribute.REQUIRED;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Writes every declared key as a configuration file for a new installation, which {@code config reference} prints. */
public final class ConfigReference {
    private static final String HEAD = """
            # yaml-language-server: $schema=tocsin.schema.json
            #
            # Tocsin's configuration: every key with its meaning, default and environment variable.
            #
            #   Precedence:   --set a.b=c, then TOCSIN__A__B=c, then this file, then the default.
            #   Variables:    NAME is the name of an entry, with _ for -.
            #   Durations:    250ms, 30s, 10m, 2h, 1d, or a sequence such as 1h30m.
            #   Lists:        [a, b] here; a,b in --set and in a variable.
            #   Secrets:      as KEY, or as KEY_file with the name of a file that contains nothing else; never both.
            #   Addresses:    Tocsin sends to https://, and to http:// on loopback or with allow_http; probes and scraping take both.
            #   Paths:        relative to the working directory.
            #   Validation:   ./tocsin check reports every mistake with line and column; unknown keys are mistakes.
            #   Changes:      a saved file without mistakes takes effect within seconds where "Needs no restart" stands; the
            #                 log names the other keys that have changed. See ./tocsin help configuration.
            #
            # Keys without a # show their default, unless their comment names another. The others show an example.
            # ./tocsin config reference prints this text, which is a valid configuration.
            """;

    private static final int COMMENT_COLUMN = 32;
    private static final int VARIABLE_COLUMN = 92;
    private static final int WIDTH = 120;

    private final StringBuilder out = new StringBuilder(HEAD);

    private ConfigReference() {}

    /** The text of the file, for the declaration of the top level. */
    public static String text(Key root) {
        ConfigReference reference = new ConfigReference();
        reference.keys(root.documented().toList(), "", "");
        return reference.out.toString();
    }

    /** @param indent the beginning of its lines, with a # within what is commented out */
    private void key(Key key, String indent, String path) {
        boolean live = !indent.contains("#");
        if (indent.isEmpty() || live && key.has(ENTRY)) {
            out.append('\n');
        }
        if (key.keys().isEmpty() || key.has(EXAMPLE)) {
            YamlNode value = key.attributes().get(key.has(EXAMPLE) ? EXAMPLE : DEFAULT);
            boolean set = !live || key.has(DEFAULT) && !key.has(EXAMPLE);
            // a map has a variable for each of its names
            String below = value instanceof YamlNode.Mapping map
                    ? "." + map.entries().keySet().iterator().next().replaceFirst("^\\d.*", "name")
                    : "";
            row(
                    indent + (set ? "" : "# ") + key.name() + ": " + (value == null ? "\"…\"" : flow(value)),
                    key.description(),
                    key.keys().isEmpty() ? ConfigVariables.name(path + below) : "");
        } else if (live && (indent.isEmpty() || key.has(ENTRY))) {
            wrapped(key.description(), WIDTH - indent.length() - 2, WIDTH - indent.length() - 2)
                    .forEach(
                            line -> out.append(indent).append("# ").append(line).append('\n'));
            row(indent + key.name() + ":", "", "");
            below(key, indent + "  ", path);
        } else {
            // an empty section would lack what it requires
            String own =
                    live && key.keys().values().stream().anyMatch(one -> one.has(REQUIRED)) ? indent + "# " : indent;
            row(own + key.name() + ":", key.description(), "");
            below(key, own + "  ", path);
        }
    }

    private void below(Key section, String indent, String path) {
        String entry = indent.contains("#") ? indent : indent + "# ";
        if (!section.has(ENTRY)) {
            keys(section.keys().values(), indent, path);
        } else if (section.kinds().isEmpty()) {
            row(entry + section.get(ENTRY) + ":", "any name", "");
            keys(section.keys().values(), entry + "  ", path + ".name");
        }
        List<Key> shown = new ArrayList<>();
        for (Key kind : section.kinds().values()) {
            List<Key> fresh = new ArrayList<>(shown.isEmpty() ? section.keys().values() : List.of());
            kind.keys().values().stream().filter(key -> !shown.contains(key)).forEach(fresh::add);
            String again = kind.keys().values().stream()
                    .filter(shown::contains)
                    .map(Key::name)
                    .collect(Collectors.joining(", "));
            row(entry + kind.name() + ":", kind.get(ABOUT) + (again.isEmpty() ? "" : "; as above: " + again), "");
            keys(fresh, entry + "  ", path + ".name");
            shown.addAll(fresh);
        }
    }

    private void keys(Collection<Key> keys, String indent, String path) {
        keys.forEach(key -> key(key, indent, path.isEmpty() ? key.name() : path + "." + key.name()));
    }

    /** A line with a comment, which goes on below it, and a variable at its end. */
    private void row(String start, String comment, String variable) {
        if (comment.isEmpty()) {
            out.append(start).append('\n');
            return;
        }
        String first = padded(start, COMMENT_COLUMN) + "# ";
        int end = variable.isEmpty() ? WIDTH : VARIABLE_COLUMN - 2;
        List<String> lines = wrapped(comment, end - first.length(), end - COMMENT_COLUMN - 2);
        out.append((padded(first + lines.get(0), VARIABLE_COLUMN) + variable).stripTrailing())
                .append('\n');
        lines.stream()
                .skip(1)
                .forEach(line -> out.append(" ".repeat(COMMENT_COLUMN))
                        .append("# ")
                        .append(line)
                        .append('\n'));
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(Math.max(1, width - text.length()));
    }

    private static List<String> wrapped(String text, int firstWidth, int width) {
        List<String> lines = new ArrayList<>(List.of(""));
        for (String word : text.split(" ")) {
            int last = lines.size() - 1;
            String longer = (lines.get(last) + " " + word).strip();
            if (longer.length() <= (last == 0 ? firstWidth : width)) {
                lines.set(last, longer);
            } else {
                lines.add(word);
            }
        }
        return lines;
    }

    /** A value as YAML on one line. */
    static String flow(YamlNode node) {
        if (node instanceof YamlNode.Sequence list) {
            return list.items().stream().map(ConfigReference::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        if (node instanceof YamlNode.Mapping map) {
            return map.entries().keySet().stream()
                    .map(name -> name + ": " + flow(map.get(name)))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        String text = ((YamlNode.Scalar) node).text();
        return text.matches("[\\w/.-]([\\w/.*=%@|<>-]| [\\w<])*+")
                ? text
                : text.contains("\"") ? "'" + text + "'" : '"' + text + '"';
    }
}
