package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.ABOUT;
import static io.tocsin.platform.settings.Key.Attribute.DEFAULT;
import static io.tocsin.platform.settings.Key.Attribute.ENTRY;
import static io.tocsin.platform.settings.Key.Attribute.EXAMPLE;
import static io.tocsin.platform.settings.Key.Attribute.OTHERWISE;
import static io.tocsin.platform.settings.Key.Attribute.RELOAD;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes every declared key as the page {@code docs/reference/configuration.md}, with a heading for each section. */
public final class ConfigPage {
    private static final String HEAD = """
            <!-- Written from keys.yaml by: ./tocsin config reference --markdown > docs/reference/configuration.md -->
            # Configuration keys

            This page lists every key of `config/tocsin.yaml`. [Configuration](../configuration.md) explains how you change them,
            and `./tocsin config reference` prints the same keys as YAML.

            * A dot in a key stands for one level of indentation. `NAME` stands for a name that you choose.
            * Each key is also an environment variable: `http.port` is `TOCSIN__HTTP__PORT`. Write `_` for a `-` in a name.
            * Write a duration as `250ms`, `30s`, `10m`, `2h` or `1d`, or as a sequence such as `1h30m`.
            * Write a list as `[a, b]` in the file, and as `a,b` in a variable or after `--set`.
            * Give a secret either as `KEY` or as `KEY_file`, which names a file that contains nothing else.
            * Paths are relative to the working directory.
            * Tocsin sends to `https://` addresses, and to `http://` only on loopback or with `allow_http`. Probes and scraping
              accept both.
            * A change needs a restart, unless the key or its section says otherwise.
            """;

    /** The command that prints a page of the manual, or a word that Markdown would take for markup or a link. */
    private static final Pattern SPECIAL = Pattern.compile(
            "\\./tocsin help ([\\w/-]++)(?:\\.md)?+((?:#[\\w-]++)?)|(?<![^\\s\"])[^\\s\"]*(?:[*<{]|://)[^\\s\",;]*+");

    private final StringBuilder body = new StringBuilder();
    private final List<String> contents = new ArrayList<>();

    private ConfigPage() {}

    /** The Markdown of the page, for the declaration of the top level. */
    public static String text(Key root) {
        ConfigPage page = new ConfigPage();
        page.body.append("\n## Top level\n");
        page.table(root.documented().filter(key -> key.keys().isEmpty()).toList());
        root.documented().filter(key -> !key.keys().isEmpty()).forEach(key -> page.section(key, key.name()));
        return HEAD + "\nSections: [top level](#top-level),\n" + String.join(",\n", page.contents) + ".\n" + page.body;
    }

    private void section(Key section, String path) {
        boolean top = !path.contains(".");
        contents.add("[`" + path + "`](#" + path.replace(".", "") + ")");
        body.append(top ? "\n## `" : "\n### `")
                .append(path)
                .append("`\n\n")
                .append(sentence(section.get(ABOUT)) + (section.has(RELOAD) ? " Needs no restart." : ""))
                .append('\n');
        if (section.has(ENTRY)) {
            body.append("\nThese keys stand below `%s.NAME`, for example `%s.%s`.\n"
                    .formatted(path, path, section.get(ENTRY)));
        }
        List<Key> parts = section.documented()
                .filter(key -> top && !section.has(ENTRY) && !key.keys().isEmpty())
                .toList();
        table(section.documented().filter(key -> !parts.contains(key)).toList());
        parts.forEach(part -> section(part, path + "." + part.name()));
        section.kinds().values().stream().filter(kind -> !kind.keys().isEmpty()).forEach(this::kind);
    }

    private void kind(Key kind) {
        contents.add("[`type: %s`](#type-%s)".formatted(kind.name(), kind.name()));
        body.append("\n### `type: %s`\n\n%s\n".formatted(kind.name(), sentence(kind.get(ABOUT))));
        table(kind.keys().values());
    }

    private void table(Collection<Key> keys) {
        if (!keys.isEmpty()) {
            body.append("\n| Key | Meaning | Default | Example |\n|---|---|---|---|\n");
            keys.forEach(key -> rows(key, key.name()));
        }
    }

    private void rows(Key key, String name) {
        List<String> cells = List.of("`" + name + "`", meaning(key), byDefault(key), code(key, EXAMPLE));
        cells.forEach(cell -> body.append("| ").append(cell.replace("|", "\\|")).append(cell.isEmpty() ? "" : " "));
        body.append("|\n");
        // a list of entries shows their keys in its example
        if (!key.has(EXAMPLE)) {
            key.documented().forEach(below -> rows(below, name + "." + below.name()));
        }
    }

    private static String meaning(Key key) {
        return prose(String.join("; ", key.meaning())) + (key.has(RELOAD) ? "; needs no restart" : "");
    }

    private static String byDefault(Key key) {
        return key.has(OTHERWISE) ? prose(key.get(OTHERWISE)) : code(key, DEFAULT);
    }

    private static String code(Key key, Key.Attribute attribute) {
        return key.has(attribute) && !"".equals(key.get(attribute))
                ? "`" + ConfigReference.flow(key.attributes().get(attribute)) + "`"
                : "";
    }

    private static String sentence(String text) {
        return prose(Character.toUpperCase(text.charAt(0)) + text.substring(1)) + (text.endsWith(".") ? "" : ".");
    }

    private static String prose(String text) {
        return SPECIAL.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null
                                ? "`" + found.group() + "`"
                                : "[%1$s.md%2$s](../%1$s.md%2$s)".formatted(found.group(1), found.group(2))));
    }
}
