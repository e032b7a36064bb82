package io.tocsin.bus;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks names of nodes, components, operations, labels and so on. Names identify series, so an invalid one is
 * rejected, never repaired; only blanks around a name are dropped.
 *
 * @param where the object that contains them
 * @param stored whether Tocsin wrote the object; it is not checked then
 */
record NameChecks(String where, boolean stored) {
    /** The longest name, in characters. */
    @Limit("characters of a name: cluster, node, component, metric, label and so on")
    static final int MAX_NAME = 256;

    @Limit("names in a list, such as the unhealthy nodes of a cluster")
    private static final int MAX_LIST = 10_000;

    @Limit("labels of a message")
    private static final int MAX_LABELS = 64;

    String check(String path, Object value) {
        if (!(value instanceof String name)) {
            throw Fields.wrong(where, path, "a name as text", value);
        }
        if (stored) {
            return name;
        }
        int from = 0;
        while (from < name.length() && isBlank(name.charAt(from))) {
            from++;
        }
        if (from == name.length()) {
            throw Fields.wrong(where, path, "a name that is not blank", name);
        }
        if (name.length() > MAX_NAME) {
            throw new InvalidMessage(where + "." + path + ": expected a name of at most " + MAX_NAME
                    + " characters, found " + name.length());
        }
        if (!Text.isClean(name)) {
            throw Fields.wrong(where, path, "a name without control or invisible characters", name);
        }
        int to = name.length();
        while (isBlank(name.charAt(to - 1))) {
            to--;
        }
        return name.substring(from, to);
    }

    /** Including the blanks that do not break a line. */
    private static boolean isBlank(char c) {
        return c == ' ' || c > 0x7f && (Character.isSpaceChar(c) || Character.isWhitespace(c));
    }

    List<String> list(String field, Object value) {
        if (!(value instanceof List<?> list)) {
            throw Fields.wrong(where, field, "an array of names", value);
        }
        if (!stored && list.size() > MAX_LIST) {
            throw new InvalidMessage(
                    where + "." + field + ": expected at most " + MAX_LIST + " names, found " + list.size());
        }
        List<String> names = new ArrayList<>(list.size());
        for (Object item : list) {
            names.add(check(field + "[" + names.size() + "]", JsonValues.of(item)));
        }
        return names;
    }

    Map<String, String> labels(String field, Object value) {
        if (!(value instanceof Map<?, ?> labels)) {
            throw Fields.wrong(where, field, "an object of names and texts", value);
        }
        if (!stored && labels.size() > MAX_LABELS) {
            throw new InvalidMessage(
                    where + "." + field + ": expected at most " + MAX_LABELS + " labels, found " + labels.size());
        }
        Map<String, String> read = new LinkedHashMap<>();
        labels.forEach((key, label) -> {
            String name = check(field, key);
            Object text = JsonValues.of(label);
            String path = field + "." + Text.cut(name, 40);
            if (text instanceof String string) {
                read.put(name, stored ? Text.shared(string) : label(path, string));
            } else if (text != null) {
                throw Fields.wrong(where, path, "text", text);
            }
        });
        return read;
    }

    /** A label tells series apart, so it is never cut. */
    private String label(String path, String text) {
        if (text.length() > Fields.MAX_TEXT) {
            throw new InvalidMessage(where + "." + path + ": expected a text of at most " + Fields.MAX_TEXT
                    + " characters, found " + text.length());
        }
        String safe = FreeForm.text(where + "." + path, text);
        if (safe.endsWith("…") && !text.endsWith("…")) {
            throw Fields.wrong(where, path, "fewer control and invisible characters", text);
        }
        return safe;
    }
}
