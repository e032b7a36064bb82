package io.tocsin.evaluate.rules;

import io.tocsin.evaluate.cache.TextDigest;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.RuleFunctions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Says when the check of a file has the same result as before. Files share their functions and declarations, so the key of a file covers
 * its name, its text, and the files of all definitions whose names it contains, or that these contain in turn.
 */
final class FileKeys {
    private record Definition(String written, String file) {}

    private final Map<String, List<Definition>> definitions = new TreeMap<>();
    private final Map<String, String> digests = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    private final String allNames;

    FileKeys(List<DrlText> files, RuleFunctions functions) {
        files.forEach(file -> digests.put(file.file(), TextDigest.of(Map.of(file.file(), file.text()))));
        functions.all().forEach(one -> define(one.name(), one.written(), one.text()));
        functions.declared().all().forEach(one -> define(one.name(), one.written(), one.text()));
        files.forEach(file -> keys.put(file.file(), key(file)));
        allNames = functions.withHelpers() + " " + functions.declared().names() + " " + definitions.keySet();
    }

    private void define(String name, String written, DrlText file) {
        definitions.computeIfAbsent(name, any -> new ArrayList<>()).add(new Definition(written, file.file()));
    }

    private String key(DrlText file) {
        Map<String, String> used = new TreeMap<>();
        Set<String> open = new HashSet<>(definitions.keySet());
        Deque<String> unread = new ArrayDeque<>(List.of(file.text()));
        while (!unread.isEmpty()) {
            for (String name : open.stream().filter(unread.poll()::contains).toList()) {
                open.remove(name);
                for (Definition one : definitions.get(name)) {
                    used.put(one.file, digests.get(one.file));
                    unread.add(one.written);
                }
            }
        }
        used.put("", digests.get(file.file()));
        return TextDigest.of(used);
    }

    /** The key of a file without any problem. */
    String of(String file) {
        return keys.get(file);
    }

    /** The key of a file with a problem, whose hint may suggest any name. */
    String withAllNames(String file) {
        return TextDigest.of(Map.of(of(file), allNames));
    }

    /** What a function gives for either key of a file; null if nothing. */
    <T> T find(String file, Function<String, T> byKey) {
        T found = byKey.apply(of(file));
        return found != null ? found : byKey.apply(withAllNames(file));
    }
}
