package io.tocsin.cli.rules.template;

import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.platform.files.FileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A rule file and its scenario to be written from a template.
 *
 * @param kind the template
 * @param name the name of the file and of the alert type
 * @param rule the path of the rule file
 * @param scenario the path of its scenario
 */
public record NewRule(RuleKind kind, String name, Path rule, Path scenario) {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9]*(_[a-z0-9]+)*+");
    private static final int LONGEST = 40;

    /** The first line of a new rule, see {@link io.tocsin.evaluate.parse.RuleFolder#isDraft}. */
    static final String DRAFT = "// draft: set the numbers of the rule and its scenario, then delete this line\n";

    /** A rule in the family of its kind, below a folder of rules. */
    public static NewRule in(Path rules, RuleKind kind, String name) {
        Path folder = rules.resolve(kind.family());
        return new NewRule(kind, name, folder.resolve(name + ".drl"), folder.resolve(name + ".scenario.yaml"));
    }

    /** Why a name is invalid, with what is allowed; null if it is valid. */
    public static String wrong(String name) {
        if (isValid(name)) {
            return null;
        }
        String near =
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "_").replaceAll("^[_0-9]+|_+$", "");
        return "is not a valid rule name: lower-case letters, digits and _ between them, a letter first, at most "
                + LONGEST + ", such as queue_length" + (isValid(near) ? "; did you mean " + near + "?" : "");
    }

    private static boolean isValid(String name) {
        return NAME.matcher(name).matches() && name.length() <= LONGEST;
    }

    /**
     * Why the name is taken; null if it is free. Neither file may exist. A rule that raises alerts also needs a name that no file
     * of another family has, and a type that no other rule raises, which would be the same alerts. A route, an escalation or a
     * recovery has the name of the alerts that it concerns, so it may share it.
     */
    public String taken(Path rules) throws IOException {
        for (Path own : List.of(scenario, rule)) {
            if (Files.exists(own)) {
                return own + " already exists";
            }
        }
        if (!RightSide.of(kind.rule(name)).alertTypes().contains(name)) {
            return null;
        }
        try (Stream<Path> files = Files.walk(rules)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".drl"))
                    .sorted()
                    .toList()) {
                if (file.getFileName().toString().equals(name + ".drl")) {
                    return file + " already exists";
                }
                if (RightSide.of(text(file)).alertTypes().contains(name)) {
                    return "a rule in " + file + " concludes alerts of the type " + name + " already";
                }
            }
        }
        return null;
    }

    /** The text of a rule file; bytes that are not valid are replaced, since {@code check} reports them. */
    private static String text(Path file) throws IOException {
        return FileText.beginning(Files.readAllBytes(file));
    }

    /** Writes both files, the rule as a draft; throws if one exists. */
    public void write() throws IOException {
        Files.createDirectories(rule.getParent());
        Files.writeString(rule, DRAFT + kind.rule(name), StandardOpenOption.CREATE_NEW);
        Files.writeString(scenario, kind.scenario(name), StandardOpenOption.CREATE_NEW);
    }
}
