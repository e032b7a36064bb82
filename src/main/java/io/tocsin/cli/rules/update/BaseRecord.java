package io.tocsin.cli.rules.update;

import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which version of the default each file comes from. Each folder has its own part in a hidden file, which moves with the folder. Other
 * programs replace files without a word, so a line also has the hash of the file that it was written for, and {@link Bases} judges
 * whether it still holds.
 *
 * @param lines by the name of a file, the line for its last known text, and perhaps one for its text before the last update
 * @param problems for each folder whose record is ignored, a sentence that says why
 */
record BaseRecord(Map<String, List<Line>> lines, List<String> problems) {
    private static final String FILE = ".bases";
    private static final String HEADING = """
            # For "tocsin rules update": the version of the default that each file comes from, the file's own hash, and its name.
            # Keep this file with the folder, also in git. Do not edit it.
            """;
    private static final Pattern LINE =
            Pattern.compile("([0-9a-f]{16}(?:,[0-9a-f]{16})*+)\\s++([0-9a-f]{16})\\s++(\\S++)");

    /**
     * What is known of one text of a file.
     *
     * @param bases the version that it comes from; several, the oldest first, while that is in doubt
     * @param hash that of the text
     */
    record Line(List<String> bases, String hash) {
        private static final String NO_FILE = "0".repeat(16);

        /** For a new default that the folder has not got yet, so that it does not count as deleted once the others are newer. */
        static Line awaiting(String version) {
            return new Line(List.of(version), NO_FILE);
        }

        boolean isAwaited() {
            return hash.equals(NO_FILE);
        }
    }

    static String name(Area area) {
        return area.prefix + FILE;
    }

    static Path place(Installation site, Area area) {
        return site.path(name(area));
    }

    /** Reads the parts of all folders. One that is missing or damaged has no lines. Blocks. */
    static BaseRecord read(Installation site) {
        Map<String, List<Line>> lines = new TreeMap<>();
        List<String> problems = new ArrayList<>();
        for (Area area : site.areas()) {
            Path file = place(site, area);
            try {
                if (!Files.notExists(file)) {
                    lines.putAll(parse(area, DefaultFiles.textOf(Files.readAllBytes(file))));
                }
            } catch (IOException unreadable) {
                problems.add(file + " cannot be read: " + FileErrors.reason(unreadable));
            } catch (IllegalArgumentException damaged) {
                problems.add(file + ":" + damaged.getMessage());
            }
        }
        return new BaseRecord(lines, problems);
    }

    /** No line counts if one is damaged, because after a conflict in git the others may be of either side. */
    private static Map<String, List<Line>> parse(Area area, String text) {
        Map<String, List<Line>> lines = new TreeMap<>();
        List<String> written = text.lines().map(String::strip).toList();
        for (int at = 0; at < written.size(); at++) {
            Matcher line = LINE.matcher(written.get(at));
            if (line.matches()) {
                lines.computeIfAbsent(area.prefix + line.group(3), any -> new ArrayList<>())
                        .add(new Line(List.of(line.group(1).split(",")), line.group(2)));
            } else if (!written.get(at).isEmpty() && !written.get(at).startsWith("#")) {
                throw new IllegalArgumentException(at + 1 + ": is damaged, as this is not two hashes and a name");
            }
        }
        return lines;
    }

    /** The lines of a file, the latest first. */
    List<Line> of(String name) {
        return lines.getOrDefault(name, List.of());
    }

    /** The texts of those of its files that an installation lacks, or has with other lines. Blocks. */
    Map<Path, String> changedFiles(Installation site) {
        BaseRecord stored = read(site);
        Map<Path, String> files = new TreeMap<>();
        for (Area area : site.areas()) {
            if (!text(area).equals(stored.text(area))) {
                files.put(place(site, area), text(area));
            }
        }
        return files;
    }

    private String text(Area area) {
        return new TreeMap<>(lines)
                .entrySet().stream()
                        .filter(file -> Area.of(file.getKey()) == area)
                        .flatMap(file -> file.getValue().stream()
                                .map(line -> String.join(",", line.bases) + " " + line.hash + " "
                                        + file.getKey().substring(area.prefix.length()) + "\n"))
                        .collect(Collectors.joining("", HEADING, ""));
    }
}
