package io.tocsin.cli.rules.tune;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes edits as a diff of the files in a rules folder, with the line ends and byte order marks that they have on disk. */
public final class RuleFileDiff {
    private static final int CONTEXT = 3;
    private static final String BYTE_ORDER_MARK = "\ufeff";

    private final Path folder;

    /** {@code patch} refuses names that are absolute or lead upwards, and ends a name at a space. */
    private final boolean namesFolder;

    public RuleFileDiff(Path folder) {
        this.folder = folder.normalize();
        this.namesFolder = !folder.isAbsolute()
                && !this.folder.startsWith("..")
                && !folder.toString().contains(" ");
    }

    /** The command that applies the diff in the working directory. */
    public String patchCommand() {
        return namesFolder ? "patch -p0" : "patch -p0 -d '" + folder.toString().replace("'", "'\\''") + "'";
    }

    /**
     * The unified diff of some files.
     *
     * @param edited their new texts by name
     * @param texts the rule files as they were loaded, which are shown if a file on disk is not UTF-8 or has changed since
     */
    List<String> of(Map<String, String> edited, Map<String, String> texts) {
        List<String> diff = new ArrayList<>();
        new TreeMap<>(edited).forEach((file, text) -> {
            String loaded = texts.getOrDefault(file, "");
            String onDisk = read(file);
            String before =
                    onDisk.replace(BYTE_ORDER_MARK, "").replace("\r\n", "\n").equals(loaded) ? onDisk : loaded;
            String after = (before.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "")
                    + (before.contains("\r\n") ? text.replace("\n", "\r\n") : text);
            String name = (namesFolder ? folder.resolve(file).toString() : file) + (file.contains(" ") ? "\t" : "");
            diff.add("--- " + (before.isEmpty() ? "/dev/null" : name));
            diff.add("+++ " + name);
            addHunk(lines(before), lines(after), diff);
        });
        return diff;
    }

    /** The lines with their ends. */
    private static List<String> lines(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)"));
    }

    /** Adds one hunk from the first line that differs to the last. */
    private static void addHunk(List<String> before, List<String> after, List<String> diff) {
        int shorter = Math.min(before.size(), after.size());
        int head = 0;
        while (head < shorter && before.get(head).equals(after.get(head))) {
            head++;
        }
        int tail = 0;
        while (head + tail < shorter
                && before.get(before.size() - 1 - tail).equals(after.get(after.size() - 1 - tail))) {
            tail++;
        }
        int from = Math.max(0, head - CONTEXT);
        int unshown = Math.max(0, tail - CONTEXT);
        diff.add("@@ -" + (before.isEmpty() ? 0 : from + 1) + "," + (before.size() - unshown - from) + " +" + (from + 1)
                + "," + (after.size() - unshown - from) + " @@");
        addLines(" ", before.subList(from, head), diff);
        addLines("-", before.subList(head, before.size() - tail), diff);
        addLines("+", after.subList(head, after.size() - tail), diff);
        addLines(" ", before.subList(before.size() - tail, before.size() - unshown), diff);
    }

    private static void addLines(String sign, List<String> lines, List<String> diff) {
        for (String line : lines) {
            diff.add(sign + line.replace("\n", ""));
            if (!line.endsWith("\n")) {
                diff.add("\\ No newline at end of file");
            }
        }
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException notUtf8OrGone) {
            return "";
        }
    }
}
