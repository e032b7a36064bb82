package io.tocsin.cli.run.importer;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects what is not translated, or works differently in Tocsin. A text that holds for several lines is kept once. */
public final class Notes {
    private final Map<String, Set<Integer>> lines = new LinkedHashMap<>();

    /** Adds a note; its text must not repeat a value that can be a secret. */
    public void add(int line, String text) {
        lines.computeIfAbsent(text, any -> new TreeSet<>()).add(line);
    }

    /** Adds a note about a value, after its key. */
    public void add(SourceNode about, String text) {
        add(about.line(), about.key() + ": " + text);
    }

    /** Adds a note for each key of a mapping that no one has asked for. */
    public void addUnread(SourceNode mapping) {
        mapping.unread().forEach(value -> add(value, "is not translated; Tocsin has no such setting"));
    }

    /** The notes in the order of the file. */
    public List<ImportResult.Note> all() {
        return lines.entrySet().stream()
                .map(note -> new ImportResult.Note(List.copyOf(note.getValue()), note.getKey()))
                .sorted(Comparator.comparing(note -> note.lines().get(0)))
                .toList();
    }
}
