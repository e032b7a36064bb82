package io.tocsin.cli.tune;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One changed line of a rule file.
 *
 * @param file its name below the rules folder
 * @param line from 1
 * @param before the line without its end
 */
record LineEdit(String file, int line, String before, String after) {
    private static final int CONTEXT = 3;

    /** Whether the text of a file has the line that this edit changes, whatever its line ends are. */
    boolean fits(String text) {
        String[] lines = text.split("\r?\n", -1);
        return line <= lines.length && lines[line - 1].equals(before);
    }

    /**
     * The unified diff of some edits of one file, which keeps its line ends, so that {@code patch} can apply it.
     *
     * @param path the name of the file in the diff
     * @param text its content, which each edit {@link #fits}
     */
    static List<String> diff(String path, String text, List<LineEdit> edits) {
        String[] lines = text.split("\n", -1);
        int count = text.endsWith("\n") ? lines.length - 1 : lines.length;
        TreeMap<Integer, String> changed = new TreeMap<>();
        edits.forEach(edit -> changed.put(edit.line, edit.after + (lines[edit.line - 1].endsWith("\r") ? "\r" : "")));
        List<String> diff = new ArrayList<>(List.of("--- " + path, "+++ " + path));
        for (Integer first = changed.firstKey(); first != null; ) {
            int last = first;
            while (changed.floorKey(last + 2 * CONTEXT + 1) > last) {
                last = changed.floorKey(last + 2 * CONTEXT + 1);
            }
            hunk(lines, Math.max(1, first - CONTEXT), Math.min(count, last + CONTEXT), changed, diff);
            first = changed.higherKey(last);
        }
        return diff;
    }

    private static void hunk(String[] lines, int from, int to, Map<Integer, String> changed, List<String> diff) {
        diff.add("@@ -%1$s +%1$s @@".formatted(from + "," + (to - from + 1)));
        for (int number = from; number <= to; number++) {
            List<String> shown = changed.containsKey(number)
                    ? List.of("-" + lines[number - 1], "+" + changed.get(number))
                    : List.of(" " + lines[number - 1]);
            for (String one : shown) {
                diff.add(one);
                if (number == lines.length) {
                    diff.add("\\ No newline at end of file");
                }
            }
        }
    }
}
