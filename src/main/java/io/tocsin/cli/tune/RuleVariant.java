package io.tocsin.cli.tune;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The rules in force with another hold or limit.
 *
 * @param kind {@code hold} or {@code limit}
 * @param value the new value as written
 * @param former the values that it replaces, such as {@code 2m and 5m}
 */
record RuleVariant(String kind, String value, String former, List<LineEdit> edits) {
    /** {@code hold 5m instead of 30s}. */
    String title() {
        return kind + " " + value + " instead of " + former;
    }

    /** The texts of all rule files after the edits. */
    Map<String, String> applyTo(Map<String, String> texts) {
        Map<String, String> edited = new TreeMap<>(texts);
        for (LineEdit edit : edits) {
            String[] lines = edited.get(edit.file()).split("\n", -1);
            lines[edit.line() - 1] = edit.after();
            edited.put(edit.file(), String.join("\n", lines));
        }
        return edited;
    }
}
