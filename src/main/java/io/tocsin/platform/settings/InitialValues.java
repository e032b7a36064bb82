package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.INITIAL;

/**
 * Applies {@code defaults}, the one setting of the shipped file. From 2 on it stands for the {@code initial} values of the declaration,
 * so that the file needs none of the sections that users add, and so that a file without it keeps its behaviour in an upgrade.
 */
public final class InitialValues {
    /** The key that selects the defaults. */
    public static final String KEY = "defaults";

    /** The lowest value that selects the initial values. */
    static final int FIRST_LEVEL = 2;

    private InitialValues() {}

    /** Adds the initial values that the tree does not set, if it asks for them. They get the place of {@link #KEY}. */
    public static void apply(Key root, YamlNode.Mapping tree) {
        if (!areSelected(tree.get(KEY))) {
            return;
        }
        SettingPlace place = tree.place(KEY);
        root.documented()
                .forEach(section -> section.documented()
                        .filter(key -> key.has(INITIAL))
                        .forEach(key -> add(tree, section.name(), key, place)));
    }

    private static boolean areSelected(YamlNode value) {
        try {
            return value instanceof YamlNode.Scalar one
                    && one.text() != null
                    && Integer.parseInt(one.text().strip()) >= FIRST_LEVEL;
        } catch (NumberFormatException mistake) {
            // the reader of the key reports it
            return false;
        }
    }

    private static void add(YamlNode.Mapping tree, String section, Key key, SettingPlace place) {
        if (isUnset(tree.get(section))) {
            tree.entries().put(section, new YamlNode.Entry(place, new YamlNode.Mapping(place)));
        }
        if (tree.get(section) instanceof YamlNode.Mapping keys && isUnset(keys.get(key.name()))) {
            YamlNode value = new YamlNode.Scalar(
                    place, key.get(INITIAL), key.attributes().get(INITIAL).plain());
            keys.entries().put(key.name(), new YamlNode.Entry(place, value));
        }
    }

    private static boolean isUnset(YamlNode node) {
        return node == null || node instanceof YamlNode.Scalar one && one.text() == null;
    }
}
