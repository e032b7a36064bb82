package io.tocsin.config;

import io.tocsin.platform.settings.ProblemCollector;
import io.tocsin.platform.settings.SettingPlace;
import io.tocsin.platform.settings.YamlNode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Applies the environment and {@code --set} to the keys of the file. */
final class OverrideLayers {
    private static final String PREFIX = "TOCSIN__";

    private final YamlNode.Mapping root;
    private final ProblemCollector report;

    OverrideLayers(YamlNode.Mapping root, ProblemCollector report) {
        this.root = root;
        this.report = report;
    }

    /**
     * Applies variables such as {@code TOCSIN__A__B=c}: {@code __} separates keys, case is ignored, and {@code _} also
     * matches {@code -}.
     */
    void environment(Map<String, String> variables) {
        new TreeMap<>(variables).forEach((name, value) -> {
            if (name.toUpperCase(Locale.ROOT).startsWith(PREFIX)) {
                put(
                        SettingPlace.variable(name),
                        List.of(name.substring(PREFIX.length()).split("__", -1)),
                        value,
                        true);
            }
        });
    }

    /** Applies {@code a.b=c}. */
    void commandLine(Map<String, String> sets) {
        sets.forEach((key, value) -> put(SettingPlace.set(key), Arrays.asList(key.split("\\.", -1)), value, false));
    }

    private void put(SettingPlace place, List<String> path, String value, boolean ignoreCase) {
        if (path.stream().anyMatch(String::isBlank)) {
            report.problem(
                    place, "", "is not a key; write words with " + (ignoreCase ? "__" : "a dot") + " between them");
            return;
        }
        YamlNode.Mapping at = root;
        String full = "";
        int next = 0;
        while (true) {
            int end = ignoreCase ? next + 1 : endOfKey(at, path, next);
            String word = String.join(".", path.subList(next, end));
            String key = ignoreCase ? matching(at, word) : word;
            if (end == path.size()) {
                at.entries().put(key, new YamlNode.Entry(place, new YamlNode.Scalar(place, value, value)));
                return;
            }
            full = full.isEmpty() ? key : full + "." + key;
            at = childOf(at, key, full, place);
            next = end;
        }
    }

    /** Where the key ends that begins with a word: names can contain dots, and the longest that is present counts. */
    private static int endOfKey(YamlNode.Mapping at, List<String> path, int from) {
        int end = path.size();
        while (end > from + 1 && !at.entries().containsKey(String.join(".", path.subList(from, end)))) {
            end--;
        }
        return end;
    }

    private YamlNode.Mapping childOf(YamlNode.Mapping at, String key, String full, SettingPlace place) {
        YamlNode present = at.get(key);
        if (present instanceof YamlNode.Mapping branch) {
            return branch;
        }
        if (present != null && !(present instanceof YamlNode.Scalar leaf && leaf.text() == null)) {
            report.problem(at.place(key), full, "expected keys below it, as " + place.text() + " sets one");
        }
        YamlNode.Mapping fresh = new YamlNode.Mapping(place);
        at.entries().put(key, new YamlNode.Entry(place, fresh));
        return fresh;
    }

    private static String matching(YamlNode.Mapping at, String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        return at.entries().keySet().stream()
                .filter(key -> key.toLowerCase(Locale.ROOT).replace('-', '_').equals(lower.replace('-', '_')))
                .findFirst()
                .orElse(lower);
    }
}
