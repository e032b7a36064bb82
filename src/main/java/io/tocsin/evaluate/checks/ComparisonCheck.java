package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Finds comparisons between different types. The compiler converts such values silently, and the rule never matches. */
final class ComparisonCheck {
    private static final Pattern CONSTANT = Pattern.compile("([A-Z]\\w*)\\s*\\.\\s*([A-Z][A-Z0-9_]*)");
    private static final Pattern ARITHMETIC =
            Pattern.compile("[*/+-]\\s*\\d+\\s*[<>]=?\\s*(\\$\\w+)(?![\\w$]|\\s*[.(])");

    private final RuleOutline rule;
    private final Class<?> fact;
    private final FactPattern.Comparison comparison;
    private final Class<?> type;

    private ComparisonCheck(RuleOutline rule, Class<?> fact, FactPattern.Comparison comparison, Class<?> type) {
        this.rule = rule;
        this.fact = fact;
        this.comparison = comparison;
        this.type = type;
    }

    /** The error in a comparison of a field of a fact type; null if there is none, or if the types are not plain to see. */
    static RuleProblem problem(RuleOutline rule, Class<?> fact, FactPattern.Comparison comparison) {
        Class<?> type = FactTypes.fieldType(fact, comparison.field());
        return type == null ? null : new ComparisonCheck(rule, fact, comparison, type).problem();
    }

    /** The first variable of a left side in arithmetic that is no number; null if there is none. */
    static RuleProblem arithmeticWithoutNumber(RuleOutline rule) {
        Map<String, Class<?>> types = rule.variableTypes();
        Matcher arithmetic = ARITHMETIC.matcher(rule.text().code()).region(rule.when(), rule.then());
        while (arithmetic.find()) {
            String variable = arithmetic.group(1);
            Class<?> type = types.get(variable);
            if (type == String.class || type != null && Collection.class.isAssignableFrom(type)) {
                return rule.problem(
                        arithmetic.start(1),
                        variable + " is " + described(type) + ", not a number",
                        "bind a field that is a number");
            }
        }
        return null;
    }

    private RuleProblem problem() {
        String field = comparison.field();
        String value = comparison.value();
        switch (comparison.operator()) {
            case "":
                return described(type).equals("true or false")
                        ? null
                        : rule.problem(
                                comparison.at(),
                                field + " is " + described(type) + ", not true or false",
                                "compare it: " + field + " …");
            case "matches":
                return invalidRegex();
            case "in":
                return null;
            default:
        }
        if (type.isEnum() && value.matches("[A-Z][A-Z0-9_]*")) {
            return atValue(value + " stands alone", hint());
        }
        String found = describedValue();
        if (found == null || found.equals(described(type)) || found.equals("null") && !type.isPrimitive()) {
            return null;
        }
        if (found.equals("null")) {
            return atValue(field + " is never null", "leave the comparison out");
        }
        return comparison.literal() != null || comparison.numeric()
                ? atValue(
                        field + " is " + described(type) + ", but it is compared with " + found.replace("a ", "the ")
                                + " " + value,
                        hint())
                : atValue(
                        "can never match: " + field + " is " + described(type) + ", " + value + " is " + found, hint());
    }

    private RuleProblem atValue(String what, String hint) {
        return rule.problem(comparison.valueAt(), what, hint);
    }

    private RuleProblem invalidRegex() {
        try {
            if (comparison.literal() != null) {
                Pattern.compile(comparison.literal().replace("\\\\", "\\"));
            }
            return null;
        } catch (PatternSyntaxException invalid) {
            return atValue(
                    "invalid regular expression: " + RuleProblem.firstLine(invalid.getDescription()),
                    "write \\\\ before a character that is meant literally");
        }
    }

    /** How to write the comparison. */
    private String hint() {
        String field = comparison.field();
        if (type.isEnum()) {
            String word = comparison.value().replace("\"", "").toUpperCase(Locale.ROOT);
            TreeSet<String> constants = FactTypes.constants(type);
            return FactTypes.nearest(word.substring(word.lastIndexOf('.') + 1), constants)
                            .map(near -> "write " + type.getSimpleName() + "." + near + "; ")
                            .orElse("")
                    + "there are " + String.join(", ", constants);
        }
        boolean text = comparison.literal() != null;
        return switch (described(type)) {
            case "a list" -> "write " + field + " contains " + comparison.value();
            case "a number" -> text ? "write the number without quotes" : "compare it with a number";
            case "a text" -> comparison.numeric() ? "write it in quotes: \"" + comparison.value() + "\"" : "";
            case "true or false" -> "write " + field + " or !" + field;
            case "an instant" -> "rules cannot read the clock; use fresh or silent";
            default -> "";
        };
    }

    /** The type of the value that the field is compared with, in words; null if it is not plain to see. */
    private String describedValue() {
        String value = comparison.value();
        if (comparison.literal() != null) {
            return "a text";
        }
        if (comparison.numeric()) {
            return "a number";
        }
        if (value.equals("true") || value.equals("false")) {
            return "true or false";
        }
        if (value.equals("null")) {
            return "null";
        }
        Matcher constant = CONSTANT.matcher(value);
        Class<?> found = constant.matches()
                ? FactTypes.modelClass(constant.group(1))
                : value.startsWith("$") ? rule.variableTypes().get(value) : FactTypes.fieldType(fact, value);
        return found == null ? null : described(found);
    }

    private static String described(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) {
            return "true or false";
        }
        if (type.isPrimitive() || Number.class.isAssignableFrom(type)) {
            return "a number";
        }
        if (type == String.class) {
            return "a text";
        }
        if (type == Instant.class) {
            return "an instant";
        }
        if (Collection.class.isAssignableFrom(type)) {
            return "a list";
        }
        return Map.class.isAssignableFrom(type) ? "a map" : "a " + type.getSimpleName();
    }
}
