package io.tocsin.cli.rules.draft;

import io.tocsin.cli.command.ServiceFiles;
import io.tocsin.cli.output.Exit;
import io.tocsin.evaluate.earlier.DefaultFacts;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.RuleFunction;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.parse.RuleSymbols;
import io.tocsin.model.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What is tried, in its place among the rules of the site.
 *
 * @param name its name below the rules folder, where it is or would be
 * @param file null for a bare pattern
 * @param site the texts of the active files by name
 * @param active whether it is one of these itself, so that a running Tocsin loads each save
 */
record Draft(String name, String text, Path file, Path folder, Map<String, String> site, boolean active) {
    private static final String PATTERN_FILE = "(pattern).drl";

    /** With {@code exists}, any number of facts make one match, and the route is of no alert. */
    private static final String AROUND_PATTERN = """
            package rules;
            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;
            /** The pattern of the command try. Runbook: none, it raises nothing */
            rule "(pattern)"
            when exists
            %s
            then
                insertLogical(new Route("none", "log"));
            end
            """;

    private static final int PATTERN_LINE = 7;
    private static final Pattern BEGINS_PATTERN = Pattern.compile("\\s*+(\\$\\w++\\s*+:)?\\s*+[A-Z]\\w*+\\s*+\\(");

    /** The facts that other rules conclude, or that depend on what they read. */
    private static final Pattern OF_OTHER_RULES =
            Pattern.compile("\\b(?:Alert|Recurrence|RecentEvent|ClusterHealth|NamedMetrics)\\s*+\\(");

    /** Whether an argument is a pattern, as opposed to the name of a file. */
    static boolean isPattern(String argument) {
        return !RuleFolder.isRules(argument) && BEGINS_PATTERN.matcher(argument).lookingAt();
    }

    /**
     * Reads a file or a pattern, and the rules folder.
     *
     * @throws Exit if either cannot be read
     */
    static Draft read(String argument, Path folder) {
        if (!Files.isDirectory(folder)) {
            throw Exit.failure(folder + ": no such rules folder; set it with --rules, or let tocsin init write one");
        }
        Map<String, String> site = texts(RuleFolder.read(folder, false).withoutDrafts(), folder + "/");
        if (isPattern(argument)) {
            String unbound = Pattern.compile("^\\s*+\\$\\w++\\s*+:")
                    .matcher(argument)
                    .replaceFirst(found -> " ".repeat(found.end()));
            return new Draft(
                    PATTERN_FILE, AROUND_PATTERN.formatted(unbound.replaceAll("\\R", " ")), null, folder, site, false);
        }
        Path file = fileOf(argument);
        if (!Files.isRegularFile(file)) {
            throw Exit.failure(file + ": no such file");
        }
        String text = texts(RuleFolder.ofFile(file.toString(), file), "").get(file.toString());
        Optional<String> same = site.keySet().stream()
                .filter(name -> isSame(folder.resolve(name), file))
                .findFirst();
        return new Draft(
                same.orElseGet(() -> nameOf(file, text, folder, site)), text, file, folder, site, same.isPresent());
    }

    /** The file that an argument names, which need not exist. */
    static Path fileOf(String argument) {
        if (!RuleFolder.isRules(argument)) {
            throw Exit.failure("found " + Text.quoted(argument, 80)
                    + "; allowed: a .drl file, a .csv table, or a pattern such as 'Metric(name == \""
                    + (argument.matches("[\\w:]{1,80}") ? argument : "node_load1") + "\")'");
        }
        return ServiceFiles.ofCaller(Path.of(argument));
    }

    private static Map<String, String> texts(RuleFolder read, String prefix) {
        if (!read.problems().isEmpty()) {
            throw Exit.failure(
                    read.problems().stream().map(problem -> prefix + problem).toList());
        }
        return read.texts();
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException beingSaved) {
            return one.toAbsolutePath()
                    .normalize()
                    .equals(other.toAbsolutePath().normalize());
        }
    }

    private static String nameOf(Path file, String text, Path folder, Map<String, String> site) {
        Path full = file.toAbsolutePath().normalize();
        Path root = folder.toAbsolutePath().normalize();
        if (full.startsWith(root)) {
            return root.relativize(full).toString();
        }
        List<String> alike = site.keySet().stream()
                .filter(name -> Path.of(name).endsWith(full.getFileName()))
                .toList();
        if (alike.size() < 2) {
            return alike.isEmpty() ? "site/" + full.getFileName() : alike.get(0);
        }
        return alike.stream()
                .filter(full::endsWith)
                .max(Comparator.comparingInt(String::length))
                .or(() -> alike.stream()
                        .filter(name -> sharesRule(text, site.get(name)))
                        .findFirst())
                .orElseThrow(() -> Exit.failure(file + ": could replace " + String.join(" or ", alike)
                        + "; put it into a folder of the same name, as in drafts/" + alike.get(0) + ", or rename it"));
    }

    /** Titles are unique in a folder, so a file with one of another file can only be a copy of that. */
    private static boolean sharesRule(String text, String other) {
        return text.lines().filter(line -> line.startsWith("rule ")).anyMatch(other::contains);
    }

    boolean isPattern() {
        return file == null;
    }

    /** Whether it is a pattern that means the same without the files of the site, if it compiles without them. */
    boolean mayStandAlone() {
        return isPattern() && !OF_OTHER_RULES.matcher(text).find() && !namesFunctionOfSite() && !namesDefaultFact();
    }

    /** Such a pattern compiles with the built-in copy of that fact, but the rules of the site may conclude further ones. */
    private boolean namesDefaultFact() {
        return !new DefaultFacts(Map.of(name, text)).warnings().isEmpty();
    }

    /** A function of the site may take the place of a helper or field, and the pattern would also compile without that function. */
    private boolean namesFunctionOfSite() {
        DrlText own = new DrlText(name, text);
        return site.entrySet().stream()
                .filter(file ->
                        !RuleFolder.isTable(file.getKey()) && file.getValue().contains("function"))
                .flatMap(file -> RuleFunction.in(new DrlText(file.getKey(), file.getValue())).stream())
                .anyMatch(
                        function -> RuleSymbols.helpers().contains(function.name()) && text.contains(function.name()));
    }

    /** Whether it takes the place of another file. */
    boolean replaces() {
        return !active && site.containsKey(name);
    }

    /** The texts of all files with it. */
    Map<String, String> texts() {
        Map<String, String> all = new TreeMap<>(site);
        all.put(name, text);
        return all;
    }

    /** A file of the rules as the caller would open it. */
    String pathOf(String ruleFile) {
        return !ruleFile.equals(name) ? folder + "/" + ruleFile : isPattern() ? "pattern" : file.toString();
    }

    /** A problem in the form of {@code check}. */
    String located(RuleProblem problem) {
        if (isPattern() && problem.file().equals(name)) {
            return "pattern" + (problem.line() == PATTERN_LINE ? ", column " + problem.column() : "") + ": "
                    + problem.text();
        }
        return pathOf(problem.file()) + ":" + problem.line() + ":" + problem.column() + ": " + problem.text();
    }
}
