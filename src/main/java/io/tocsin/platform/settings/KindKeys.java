package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.ABOUT;

import java.net.URL;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Adds the keys that kinds of receivers, probes and discovery declare in files of their own to the {@linkplain Key#COMMON common}
 * ones. The head of {@code io/tocsin/config/keys.yaml} describes such a file.
 */
public final class KindKeys {
    private KindKeys() {}

    /**
     * The top level of the configuration with the keys of all kinds.
     *
     * @param files the resource of each kind, in the order in which the reference and error messages list the kinds
     * @throws IllegalStateException if a file names a section or key that does not exist, or declares a key that does
     */
    public static Key root(List<URL> files) {
        Map<String, List<YamlNode.Mapping>> bySection = new LinkedHashMap<>();
        for (URL resource : files) {
            YamlNode.Mapping file = Key.read(resource);
            bySection
                    .computeIfAbsent(text(file, "section"), any -> new ArrayList<>())
                    .add(file);
        }
        Key root = Key.COMMON;
        for (List<YamlNode.Mapping> kinds : bySection.values()) {
            root = changed(root, text(kinds.get(0), "section"), kinds.get(0), section -> with(section, kinds));
        }
        return root;
    }

    /** A section in which the one at a dotted path below it is replaced. */
    private static Key changed(Key section, String path, YamlNode.Mapping file, UnaryOperator<Key> change) {
        if (path.isEmpty()) {
            return change.apply(section);
        }
        String[] steps = path.split("\\.", 2);
        Map<String, Key> keys = new LinkedHashMap<>(section.keys());
        if (!keys.containsKey(steps[0])) {
            throw mistake(file, "section", "there is no section " + steps[0] + "; allowed: " + keys.keySet());
        }
        keys.put(steps[0], changed(keys.get(steps[0]), steps.length == 1 ? "" : steps[1], file, change));
        return new Key(section.name(), section.attributes(), keys, section.kinds());
    }

    private static Key with(Key section, List<YamlNode.Mapping> files) {
        Map<String, Key> keys = section.keys();
        Map<String, Key> kinds = section.kinds();
        List<String> names = new ArrayList<>();
        for (YamlNode.Mapping file : files) {
            String what = file.get("kinds") != null ? "kinds" : "keys";
            Map<String, Key> own = Key.keys(file.get(what));
            if (own.isEmpty()) {
                throw mistake(file, what, "declares nothing; write kinds or keys");
            }
            if (what.equals("kinds")) {
                kinds = inserted(kinds, own, file);
            } else {
                keys = inserted(keys, own, file);
            }
            names.add(own.keySet().iterator().next());
        }
        Map<String, Key> described = new LinkedHashMap<>(keys);
        described.replaceAll((name, key) -> key.keys().isEmpty() ? naming(key, names) : key);
        return naming(new Key(section.name(), section.attributes(), described, kinds), names);
    }

    private static Map<String, Key> inserted(Map<String, Key> present, Map<String, Key> own, YamlNode.Mapping file) {
        String before = text(file, "before");
        if (!before.isEmpty() && !present.containsKey(before)) {
            throw mistake(file, "before", "there is no key " + before + "; allowed: " + present.keySet());
        }
        Map<String, Key> all = new LinkedHashMap<>();
        present.forEach((name, key) -> {
            if (own.containsKey(name)) {
                throw mistake(file, "keys", name + " is declared already; choose another name");
            }
            if (name.equals(before)) {
                all.putAll(own);
            }
            all.put(name, key);
        });
        all.putAll(own);
        return all;
    }

    /** A key whose description has the names of the kinds in the place of {@code {kinds or}} and {@code {kinds and}}. */
    private static Key naming(Key key, List<String> names) {
        String about = key.get(ABOUT);
        return about == null || !about.contains("{kinds ")
                ? key
                : key.with(
                        ABOUT,
                        about.replace("{kinds or}", listed(names, " or "))
                                .replace("{kinds and}", listed(names, " and ")));
    }

    /**
     * Joins the names of kinds for a sentence: {@code http, tcp and dns}.
     *
     * @param names at least one
     * @param beforeLast what stands before the last name, with its blanks
     */
    public static String listed(List<String> names, String beforeLast) {
        int last = names.size() - 1;
        return last == 0 ? names.get(0) : String.join(", ", names.subList(0, last)) + beforeLast + names.get(last);
    }

    private static String text(YamlNode.Mapping file, String key) {
        return file.get(key) instanceof YamlNode.Scalar one ? one.text() : "";
    }

    private static IllegalStateException mistake(YamlNode.Mapping file, String key, String what) {
        return new IllegalStateException(file.place(key).text() + ": " + what);
    }
}
