package io.tocsin.platform.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A node of a YAML file with its place. */
public sealed interface YamlNode {
    /** Where the value begins. */
    SettingPlace place();

    /** The node as maps, lists and plain values. */
    Object plain();

    /**
     * A value with the place of its key.
     *
     * @param key the place of the key
     * @param value the value
     */
    record Entry(SettingPlace key, YamlNode value) {}

    /** Keys with their values, in the order of the file. */
    record Mapping(SettingPlace place, Map<String, Entry> entries) implements YamlNode {
        /** An empty mapping. */
        public Mapping(SettingPlace place) {
            this(place, new LinkedHashMap<>());
        }

        @Override
        public Map<String, Object> plain() {
            Map<String, Object> plain = new LinkedHashMap<>();
            entries.forEach((key, entry) -> plain.put(key, entry.value().plain()));
            return plain;
        }

        /** The value of a key; null if it is missing. */
        public YamlNode get(String key) {
            Entry entry = entries.get(key);
            return entry == null ? null : entry.value();
        }

        /** The place of a key; that of the mapping if the key is missing. */
        public SettingPlace place(String key) {
            Entry entry = entries.get(key);
            return entry == null ? place : entry.key();
        }
    }

    /** A list. */
    record Sequence(SettingPlace place, List<YamlNode> items) implements YamlNode {
        @Override
        public List<Object> plain() {
            List<Object> plain = new ArrayList<>();
            items.forEach(item -> plain.add(item.plain()));
            return plain;
        }
    }

    /**
     * A single value.
     *
     * @param text as written; null for an empty value
     * @param plain a text, number or boolean; null for an empty value
     */
    record Scalar(SettingPlace place, String text, Object plain) implements YamlNode {}
}
