package io.tocsin.notify;

import io.tocsin.platform.settings.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Gives receivers with the key {@code like} the keys that they lack and the named receiver has. The key stays only where there
 * is no such receiver, or receivers name one another.
 */
public final class ReceiverTemplates {
    private static final String LIKE = "like";
    private static final String TYPE = "type";
    private static final String FILE = "_file";

    private ReceiverTemplates() {}

    /** Adds the inherited keys in the tree of the whole configuration, before it is read. */
    public static void apply(YamlNode.Mapping tree) {
        if (!(tree.get("receivers") instanceof YamlNode.Mapping receivers)) {
            return;
        }
        List<String> names = new ArrayList<>(receivers.entries().keySet());
        // one that is like another is complete once that one is
        while (names.removeIf(name -> completes(receivers, name))) {}
    }

    private static boolean completes(YamlNode.Mapping receivers, String name) {
        if (!(receivers.get(name) instanceof YamlNode.Mapping receiver)
                || !(receiver.get(LIKE) instanceof YamlNode.Scalar like)
                || !(receivers.get(like.text()) instanceof YamlNode.Mapping other)
                || other == receiver
                || other.get(LIKE) != null) {
            return false;
        }
        Map<String, YamlNode.Entry> keys = receiver.entries();
        YamlNode.Entry named = keys.remove(LIKE);
        other.entries().forEach((key, entry) -> {
            String alternative = key.endsWith(FILE) ? key.substring(0, key.length() - FILE.length()) : key + FILE;
            if (!key.equals("alerts") && !key.equals("routed_like") && !keys.containsKey(alternative)) {
                keys.putIfAbsent(key, entry);
            }
        });
        // the other one may be named like its type
        keys.putIfAbsent(TYPE, named);
        return true;
    }
}
