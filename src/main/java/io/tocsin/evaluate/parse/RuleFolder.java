package io.tocsin.evaluate.parse;

import io.tocsin.model.Limit;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The texts of the rule files below a folder. Files that cannot be read are reported, and the others are read nevertheless.
 *
 * @param texts each text by its name below the folder, with {@code \n} as line end and without a byte order mark
 * @param problems the files that are too large, have another encoding or cannot be read
 * @param warnings the files that look like rules and are not read, such as spreadsheets
 */
public record RuleFolder(Map<String, String> texts, List<RuleProblem> problems, List<RuleProblem> warnings) {
    @Limit("bytes of a file with rules")
    private static final long LARGEST_FILE = 1 << 20;

    private static final Pattern DRAFT = Pattern.compile("\\s*(?://|#)\\s*draft:.*");

    @Limit("bytes of a limit table")
    private static final long LARGEST_TABLE = 4 << 20;

    /**
     * Reads a folder. Blocks.
     *
     * @param alone whether folders below it are left out
     */
    public static RuleFolder read(Path folder, boolean alone) {
        RuleFolderListing listing = RuleFolderListing.of(folder, alone, ".drl", ".csv");
        RuleFolder read = new RuleFolder(
                new TreeMap<>(),
                new ArrayList<>(listing.problems()),
                UnreadFiles.warnings(folder, alone, listing.files().keySet()));
        listing.files().forEach(read::add);
        if (read.texts.isEmpty() && read.problems.isEmpty()) {
            read.problems.add(
                    RuleProblem.error(".", 1, 1, "contains no rule file", "rules.path names a folder with .drl files"));
        }
        return read;
    }

    /**
     * Whether a rule file is a draft: its first line says so, {@code // draft: …}. Drafts are checked and tested like other
     * files, but no running member takes them up.
     */
    public static boolean isDraft(String text) {
        return DRAFT.matcher(text).lookingAt();
    }

    /** Reads one file as if a folder had it under a name. Blocks. */
    public static RuleFolder ofFile(String name, Path file) {
        RuleFolder read = new RuleFolder(new TreeMap<>(), new ArrayList<>(), List.of());
        read.add(name, file);
        return read;
    }

    /** The same without the drafts. */
    public RuleFolder withoutDrafts() {
        Map<String, String> rest = new TreeMap<>(texts);
        rest.values().removeIf(RuleFolder::isDraft);
        return new RuleFolder(rest, problems, warnings);
    }

    /** The names of the drafts. */
    public List<String> drafts() {
        return texts.entrySet().stream()
                .filter(file -> isDraft(file.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether a file of this name holds rules. */
    public static boolean isRules(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".drl") || isTable(name);
    }

    /** Whether a file of this name is a table, of limits or of routes. */
    public static boolean isTable(String name) {
        return name.toLowerCase(Locale.ROOT).endsWith(".csv");
    }

    private void add(String name, Path path) {
        try {
            long size = Files.size(path);
            long largest = isTable(name) ? LARGEST_TABLE : LARGEST_FILE;
            if (size > largest) {
                problems.add(RuleProblem.error(
                        name, 1, 1, "the file has " + size + " bytes", "at most " + largest + " are allowed"));
            } else {
                texts.put(name, normal(FileText.decode(Files.readAllBytes(path))));
            }
        } catch (FileText.UnknownEncodingException fault) {
            problems.add(RuleProblem.error(
                    name, fault.line(), fault.column(), "the file is " + fault.what(), "save it as UTF-8"));
        } catch (IOException fault) {
            problems.add(RuleProblem.error(
                    name, 1, 1, "cannot be read", "check that it exists and that this user may read it"));
        }
    }

    /** The text without a byte order mark and with {@code \n} as line end, so that all tools count the same lines. */
    public static String normal(String text) {
        String unmarked = text.startsWith("\ufeff") ? text.substring(1) : text;
        return unmarked.replace("\r\n", "\n").replace('\r', '\n');
    }
}
