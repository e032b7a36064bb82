package io.tocsin.cli.run.importer;

import io.tocsin.model.Text;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates Go templates into the Mustache of {@code title} and {@code text}. Those word a message about one alert, so common
 * labels are its labels, and a range over the alerts is written once. Understands fields, {@code if}, {@code range} and
 * {@code template}; functions that only change the case or the escaping are left out.
 */
final class GoTemplates {
    private static final Pattern OPENS = Pattern.compile("(?s)(if|range|with|define|block)\\b\\s*+(.*)");
    private static final Pattern VARIABLES = Pattern.compile("(?:(\\$\\w+) ?, ?)?(\\$\\w+) ?:= ?(\\S+)");
    private static final Pattern CALL = Pattern.compile("template\\s+\"([^\"]+)\"\\s*[.$]?");
    private static final Pattern SPELLING =
            Pattern.compile(" ?\\| ?(toUpper|toLower|title|safeHtml|html|trimSpace)\\b|^(toUpper|toLower|title) ");
    private static final Pattern LABEL = Pattern.compile("\\.(?:Common|Group)?Labels\\.(\\w+)");
    private static final Pattern ANNOTATION = Pattern.compile("\\.(?:Common)?Annotations\\.(\\w+)");
    private static final Pattern COMPARISON = Pattern.compile("(eq|ne) (\\S+) \"([\\w-]*)\"");
    private static final Pattern BUILT_IN = Pattern.compile("__subject|\\w+\\.default\\.\\w+");
    private static final int MAX_DEPTH = 50;
    private static final int MAX_PARTS = 10_000;
    private static final int MAX_CHARACTERS = 1_000_000;

    private static final Map<String, String> FIELDS = Map.ofEntries(
            Map.entry(".Status", "status"),
            Map.entry(".Receiver", "receiver"),
            Map.entry(".ExternalURL", "page"),
            Map.entry(".GeneratorURL", "generator_url"),
            Map.entry(".StartsAt", "since"),
            Map.entry(".EndsAt", "resolved_at"),
            Map.entry(".Fingerprint", "id"),
            Map.entry(".Name", "name"),
            Map.entry(".Value", "value"),
            Map.entry(".Alerts | len", "count"),
            Map.entry(".Alerts.Firing | len", "count"),
            Map.entry("len .Alerts", "count"),
            Map.entry("len .Alerts.Firing", "count"));

    private final Map<String, List<Part>> defined = new HashMap<>();

    /** What a template does that Mustache and Tocsin's fields cannot. */
    static final class UntranslatableException extends Exception {
        private static final long serialVersionUID = 1;

        /** Texts in quotes are left out, as a template can contain a secret. */
        private UntranslatableException(String action) {
            super("{{ " + Text.cut(action.replaceAll("(?s)\"[^\"]*\"|`[^`]*`", "\"…\""), 60) + " }}");
        }
    }

    /** What a translation may still use up, as templates can call each other many times. */
    private static final class Budget {
        private int parts = MAX_PARTS;
        private long characters = MAX_CHARACTERS;
    }

    private sealed interface Part {}

    private record Literal(String text) implements Part {}

    private record Action(String code) implements Part {}

    private record Block(String keyword, String argument, List<Part> body, List<Part> otherwise) implements Part {}

    /** A section of Mustache; a null name stands for a condition that always holds. */
    private record Section(String name, boolean inverted) {
        String around(String text) {
            return name == null || text.isEmpty()
                    ? text
                    : "{{" + (inverted ? "^" : "#") + name + "}}" + text + "{{/" + name + "}}";
        }

        Section opposite() {
            return new Section(name, !inverted);
        }
    }

    /**
     * Reads the definitions in the files that {@code templates} names.
     *
     * @param folder that of Alertmanager's file; a file that is not at its absolute place is looked for there, too
     */
    GoTemplates(SourceNode globs, Path folder, Notes notes) {
        for (SourceNode glob : globs.items()) {
            try {
                Path pattern = folder.resolve(glob.text());
                Set<Path> files = files(pattern.getParent(), pattern);
                if (files.isEmpty()) {
                    files.addAll(files(folder, pattern));
                    files.addAll(files(folder.resolve(pattern.getParent().getFileName()), pattern));
                }
                if (files.isEmpty()) {
                    notes.add(glob, "no file here matches " + glob.text());
                }
                for (Path file : files) {
                    define(SourceNode.content(file));
                }
            } catch (IOException | IllegalArgumentException | UntranslatableException fault) {
                notes.add(glob, "a file of " + glob.text() + " cannot be read as Go templates");
            }
        }
    }

    private static Set<Path> files(Path folder, Path pattern) throws IOException {
        Set<Path> files = new TreeSet<>();
        if (Files.isDirectory(folder)) {
            try (DirectoryStream<Path> found =
                    Files.newDirectoryStream(folder, String.valueOf(pattern.getFileName()))) {
                found.forEach(files::add);
            }
        }
        files.removeIf(file -> !Files.isRegularFile(file));
        return files;
    }

    private void define(String file) throws UntranslatableException {
        for (Part part : parse(file)) {
            if (part instanceof Block block && block.keyword.equals("define")) {
                defined.put(block.argument.replace("\"", ""), block.body);
            }
        }
    }

    /** Whether a file defines this template, which may replace one of Alertmanager's own. */
    boolean defines(String name) {
        return defined.containsKey(name);
    }

    /**
     * Translates a template.
     *
     * @param builtIn the field that stands for Alertmanager's own templates: {@code title} or {@code text}
     */
    String translate(String template, String builtIn) throws UntranslatableException {
        String text = write(parse(template), builtIn, 0, new Budget());
        return text.lines()
                .map(String::strip)
                .collect(Collectors.joining("\n"))
                .replaceAll("\n{3,}", "\n\n")
                .strip();
    }

    private static List<Part> parse(String template) throws UntranslatableException {
        List<Part> flat = new ArrayList<>();
        int from = 0;
        boolean trim = false;
        while (true) {
            int open = template.indexOf("{{", from);
            int close = open < 0 ? -1 : template.indexOf("}}", open + 2);
            if (close < 0) {
                break;
            }
            String before = template.substring(from, open);
            before = trim ? before.stripLeading() : before;
            String code = template.substring(open + 2, close).replaceAll("\\s+", " ");
            boolean trimBefore = code.startsWith("- ");
            code = code.substring(trimBefore ? 1 : 0);
            trim = code.endsWith(" -");
            code = code.substring(0, code.length() - (trim ? 1 : 0)).strip();
            flat.add(new Literal(trimBefore ? before.stripTrailing() : before));
            if (!code.startsWith("/*")) {
                flat.add(new Action(code));
            }
            from = close + 2;
        }
        flat.add(new Literal(trim ? template.substring(from).stripLeading() : template.substring(from)));
        flat.add(new Action("end"));
        return block("", "", flat.iterator(), 0).body;
    }

    /** Reads up to the {@code end} of a block. */
    private static Block block(String keyword, String argument, Iterator<Part> parts, int depth)
            throws UntranslatableException {
        Block block = new Block(keyword, argument, new ArrayList<>(), new ArrayList<>());
        List<Part> into = block.body;
        while (parts.hasNext() && depth < MAX_DEPTH) {
            Part part = parts.next();
            String code = part instanceof Action action ? action.code : "";
            boolean chained = code.startsWith("else ");
            Matcher opens = OPENS.matcher(chained ? code.substring("else ".length()) : code);
            if (code.equals("end")) {
                return block;
            } else if (code.equals("else")) {
                into = block.otherwise;
            } else if (!opens.matches()) {
                into.add(part);
            } else if (chained) {
                block.otherwise.add(block(opens.group(1), opens.group(2), parts, depth + 1));
                return block;
            } else {
                into.add(block(opens.group(1), opens.group(2), parts, depth + 1));
            }
        }
        throw new UntranslatableException((keyword + " " + argument).strip());
    }

    private String write(List<Part> parts, String builtIn, int depth, Budget left) throws UntranslatableException {
        StringBuilder text = new StringBuilder();
        for (Part part : parts) {
            if (depth > MAX_DEPTH || left.parts-- <= 0 || left.characters < 0) {
                throw new UntranslatableException("template");
            }
            if (part instanceof Literal literal) {
                left.characters -= literal.text.length();
                text.append(literal.text);
            } else if (part instanceof Block written) {
                Block block = withoutVariables(written);
                Section section = section(block);
                text.append(section.around(write(block.body, builtIn, depth + 1, left)));
                if (section.name != null) {
                    text.append(section.opposite().around(write(block.otherwise, builtIn, depth + 1, left)));
                }
            } else if (part instanceof Action action) {
                Matcher call = CALL.matcher(action.code);
                if (!call.matches()) {
                    text.append(value(action.code));
                } else if (defines(call.group(1))) {
                    text.append(write(defined.get(call.group(1)), builtIn, depth + 1, left));
                } else if (BUILT_IN.matcher(call.group(1)).matches()) {
                    text.append("{{").append(builtIn).append("}}");
                } else {
                    throw new UntranslatableException("template " + call.group(1));
                }
            }
        }
        return text.toString();
    }

    /** A range over labels or alerts that names its variables, as the same range without them. */
    private static Block withoutVariables(Block block) {
        Matcher range = VARIABLES.matcher(block.argument);
        if (!block.keyword.equals("range") || !range.matches()) {
            return block;
        }
        String item = Pattern.quote(range.group(2));
        if (range.group(1) == null || !range.group(3).endsWith("Labels")) {
            return new Block("range", range.group(3), replaced(block.body, item + "\\.", "."), block.otherwise);
        }
        List<Part> body = replaced(block.body, Pattern.quote(range.group(1)) + "\\b", ".Name");
        return new Block(
                "range", range.group(3) + ".SortedPairs", replaced(body, item + "\\b", ".Value"), block.otherwise);
    }

    private static List<Part> replaced(List<Part> parts, String variable, String field) {
        List<Part> all = new ArrayList<>();
        for (Part part : parts) {
            if (part instanceof Block block) {
                all.add(new Block(
                        block.keyword,
                        block.argument.replaceAll(variable, field),
                        replaced(block.body, variable, field),
                        replaced(block.otherwise, variable, field)));
            } else {
                all.add(part instanceof Action action ? new Action(action.code.replaceAll(variable, field)) : part);
            }
        }
        return all;
    }

    private static String value(String code) throws UntranslatableException {
        if (code.equals("\"\\n\"")) {
            return "\n";
        }
        String field = field(SPELLING.matcher(code).replaceAll(""));
        if (field == null) {
            throw new UntranslatableException(code);
        }
        return "{{" + field + "}}";
    }

    /** Tocsin's name of a field; null if it has none. */
    private static String field(String code) {
        String path = code.replace("(index .Alerts 0)", "").replace("$.", ".");
        Matcher label = LABEL.matcher(path);
        Matcher annotation = ANNOTATION.matcher(path);
        if (label.matches()) {
            return "labels." + label.group(1);
        }
        if (!annotation.matches()) {
            return FIELDS.get(path);
        }
        // Tocsin's own alerts have a runbook too
        return annotation.group(1).equals("runbook_url") ? "runbook_url" : "annotations." + annotation.group(1);
    }

    private static Section section(Block block) throws UntranslatableException {
        Section section = switch (block.keyword) {
            case "if" -> condition(block.argument);
            case "range" ->
                block.argument.matches("\\.(Common)?Labels\\.SortedPairs")
                        ? new Section("labels", false)
                        : block.argument.matches("\\.(Common)?Annotations\\.SortedPairs")
                                ? new Section("annotations", false)
                                : alerts(block.argument);
            default -> null;
        };
        if (section == null) {
            throw new UntranslatableException(block.keyword + " " + block.argument);
        }
        return section;
    }

    private static Section alerts(String list) {
        return switch (list) {
            case ".Alerts" -> new Section(null, false);
            case ".Alerts.Firing" -> new Section("resolved", true);
            case ".Alerts.Resolved" -> new Section("resolved", false);
            default -> null;
        };
    }

    /** Null if the field is unknown, or cannot be compared with a text. */
    private static Section equality(String field, String value) {
        if (field != null && value.isEmpty()) {
            return new Section(field, true);
        }
        return field != null && field.startsWith("labels.") ? new Section(field + "=" + value, false) : null;
    }

    private static Section condition(String code) {
        Section alerts = alerts(code.replaceFirst("^gt \\(len (\\S+)\\) 0$", "$1"));
        Matcher comparison = COMPARISON.matcher(code);
        if (alerts != null || !comparison.matches()) {
            String field = field(code);
            return field == null ? alerts : new Section(field, false);
        }
        String field = field(comparison.group(2));
        Section equal = switch (field + "=" + comparison.group(3)) {
            case "status=firing" -> new Section("resolved", true);
            case "status=resolved" -> new Section("resolved", false);
            default -> equality(field, comparison.group(3));
        };
        return equal == null || comparison.group(1).equals("eq") ? equal : equal.opposite();
    }
}
