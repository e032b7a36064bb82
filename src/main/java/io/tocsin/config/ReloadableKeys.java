package io.tocsin.config;

import io.tocsin.platform.settings.Key;
import java.util.List;
import java.util.Optional;

/** Which keys a reload puts in force, as {@code keys.yaml} declares it. All others need a restart. */
final class ReloadableKeys {
    private static final List<List<String>> SECTIONS = paths(Key.Attribute.RELOAD);

    /** Their entries are added and removed as a whole. */
    private static final List<List<String>> NAMED = paths(Key.Attribute.ENTRY);

    private ReloadableKeys() {}

    private static List<List<String>> paths(Key.Attribute attribute) {
        return Kinds.KEYS.paths(attribute).map(key -> List.of(key.split("\\."))).toList();
    }

    /** The paths of the sections. */
    static List<List<String>> sections() {
        return SECTIONS;
    }

    /** Whether a reload puts the key with this path in force. */
    static boolean includes(List<String> path) {
        return SECTIONS.stream().anyMatch(section -> startsWith(path, section));
    }

    /** The path of the named entry that a reloadable key belongs to, such as {@code [receivers, slack]}. */
    static Optional<List<String>> entry(List<String> path) {
        return NAMED.stream()
                .filter(section -> path.size() > section.size() && startsWith(path, section) && includes(path))
                .map(section -> path.subList(0, section.size() + 1))
                .findFirst();
    }

    private static boolean startsWith(List<String> path, List<String> beginning) {
        return path.size() >= beginning.size()
                && path.subList(0, beginning.size()).equals(beginning);
    }
}
