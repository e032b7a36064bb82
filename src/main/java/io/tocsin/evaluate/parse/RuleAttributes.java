package io.tocsin.evaluate.parse;

import io.tocsin.display.RuleInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.drools.drl.ast.descr.AttributeDescr;

/**
 * What stands between the name of a rule and {@code when}. Of the attributes, {@code enabled} and {@code dialect "java"} are
 * allowed. Annotations never reach the compiler, so those that mean something to Drools are refused.
 */
public final class RuleAttributes {
    private static final Pattern DISABLED = Pattern.compile("(?<![\\w$-])enabled\\s+false\\b");
    /** In lower case; with those that an author would expect to have an effect. */
    private static final Set<String> EFFECTIVE = Set.of(("propagation all direct eager activationlistener unit watch"
                    + " defeasible defeater defeats strict role timestamp duration expires salience timer enabled disabled")
            .split(" "));

    /** For the annotations whose value is checked. */
    private static final Map<String, String> EXAMPLES =
            Map.of(RuleMarks.WAIT_AFTER_CAUSE, "@wait_after_cause(5m)", RuleMarks.OUTAGE_SIZE, "@outage_size(3)");

    private RuleAttributes() {}

    /** Whether a rule says {@code enabled false}. */
    public static boolean isDisabled(RuleInfo rule) {
        if (!rule.text().contains("enabled") || RuleFolder.isTable(rule.ref().file())) {
            return false;
        }
        DrlText text = new DrlText("", rule.text());
        int when = text.find("when", 0, rule.text().length());
        return isDisabled(text, 0, Math.max(0, when));
    }

    static boolean isDisabled(DrlText text, int rule, int when) {
        return DISABLED.matcher(text.code()).region(rule, when).find();
    }

    /** The annotations of a rule by their names in lower case, each with what stands in its parentheses, or else an empty text. */
    public static Map<String, String> annotations(RuleInfo rule) {
        if (!rule.text().contains("@") || RuleFolder.isTable(rule.ref().file())) {
            return Map.of();
        }
        DrlText text = new DrlText("", FactGraph.ownText(rule.text()));
        return text.annotations(new DrlText.Section(0, rule.text().length())).stream()
                .collect(Collectors.toMap(
                        annotation -> name(text, annotation).toLowerCase(Locale.ROOT),
                        annotation -> value(text, annotation),
                        (first, second) -> second));
    }

    /** Without quotes, so {@code @wait_after_cause("5m")} is the same as {@code @wait_after_cause(5m)}. */
    private static String value(DrlText text, DrlText.Section annotation) {
        String written = text.text().substring(annotation.start(), annotation.end());
        int open = written.indexOf('(');
        return open < 0
                ? ""
                : written.substring(open + 1, written.length() - 1)
                        .replace("\"", "")
                        .strip();
    }

    private static String name(DrlText text, DrlText.Section annotation) {
        return text.text()
                .substring(annotation.start() + 1, annotation.end())
                .replaceFirst("(?s)(?<!\\s)\\s*+\\(.*", "")
                .replaceFirst("(?m)^.*\\.", "");
    }

    /** Whether an attribute changes nothing. */
    public static boolean isDefault(AttributeDescr attribute) {
        return attribute.getName().equals("dialect") && "java".equals(attribute.getValue());
    }

    /** What is wrong with the attributes and annotations of a rule; empty if nothing is. */
    public static List<RuleProblem> problems(RuleOutline rule) {
        List<String> words = new ArrayList<>();
        rule.tree().getAttributes().forEach((name, attribute) -> {
            boolean constant = name.equals("enabled") && attribute.getValue().matches("true|false");
            if (!constant && !isDefault(attribute)) {
                words.add(name);
            }
        });
        if (rule.tree().getParentName() != null) {
            words.add("extends");
        }
        List<RuleProblem> problems = new ArrayList<>();
        for (String word : words) {
            // the attributes of the file are copied into its rules, and reported where they stand
            int at = rule.text().find(word, rule.section().start(), rule.when());
            if (at >= 0) {
                String what = word.equals("enabled") ? "\"enabled\" with an expression" : "\"" + word + "\"";
                problems.add(rule.problem(at, what + " is not allowed", Alternatives.to(word)));
            }
        }
        Matcher enabled = Pattern.compile("(?<![\\w$-])enabled\\b")
                .matcher(rule.text().code())
                .region(rule.section().start(), rule.when());
        if (enabled.find() && enabled.find()) {
            problems.add(rule.problem(enabled.start(), "\"enabled\" is written twice", "leave one out"));
        }
        for (DrlText.Section annotation : rule.text().annotations(rule.section())) {
            String name = name(rule.text(), annotation);
            if (EFFECTIVE.contains(name.toLowerCase(Locale.ROOT))) {
                problems.add(rule.problem(
                        annotation.start() + 1,
                        "\"" + name + "\" is not allowed, as annotations have no effect here",
                        Alternatives.toAnnotation(name.toLowerCase(Locale.ROOT))));
            } else if (EXAMPLES.get(name.toLowerCase(Locale.ROOT)) instanceof String example) {
                try {
                    RuleMarks.of(Map.of(name.toLowerCase(Locale.ROOT), value(rule.text(), annotation)));
                } catch (IllegalArgumentException wrong) {
                    problems.add(rule.problem(
                            annotation.start() + 1, "@" + name + ": " + wrong.getMessage(), "for example, " + example));
                }
            }
        }
        return problems;
    }
}
