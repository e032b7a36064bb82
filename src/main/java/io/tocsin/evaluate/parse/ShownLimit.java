package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.FactPattern.Comparison;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A limit that a finding shows although its rule compares with another one: {@code .max(85)} beside {@code usagePercent > 88}.
 * It stays behind when the condition is changed. People are shown the limit of the condition.
 *
 * @param rule the rule
 * @param shown the limit as written in the finding
 * @param compared the comparison of the same field in the condition
 */
public record ShownLimit(RuleOutline rule, RightSide.Argument shown, Comparison compared) {
    private static final Pattern NUMBER =
            Pattern.compile("(?<![\\w.$])\\d[\\d_]*(?:\\.\\d+)?(?:[eE][+-]?\\d+)?[dDfFlL]?(?![\\w.])");
    private static final Pattern FIELD = Pattern.compile("(\\$\\w+)\\.(\\w+)\\(\\)");

    /** The limits that the findings of a rule show wrongly. */
    public static List<ShownLimit> of(RuleOutline rule) {
        return rule.right().findings().stream()
                .flatMap(finding -> of(rule, finding).stream())
                .toList();
    }

    /** The limit of a finding; empty if the condition has the shown number, or if it is not certain which one is meant. */
    private static Optional<ShownLimit> of(RuleOutline rule, RightSide finding) {
        RightSide.Call value = finding.first(".value");
        RightSide.Call limit = finding.first(".max", ".min");
        if (value == null || limit == null || keepsAnAlertOpen(rule)) {
            return Optional.empty();
        }
        RightSide.Argument shown = limit.argument(0);
        Matcher field = FIELD.matcher(value.argument(0).code());
        if (!field.matches() || !NUMBER.matcher(shown.code()).matches() || conditionHas(rule, number(shown.code()))) {
            return Optional.empty();
        }
        String beyond = limit.name().equals(".max") ? ">" : "<";
        List<Comparison> compared = rule.patterns().stream()
                .filter(pattern -> field.group(1).equals(pattern.tree().getIdentifier()))
                .flatMap(pattern -> pattern.comparisons(field.group(2)))
                .filter(one -> one.numeric() && one.operator().startsWith(beyond))
                .toList();
        if (compared.size() != 1) {
            return Optional.empty();
        }
        ShownLimit limitBehind = new ShownLimit(rule, shown, compared.get(0));
        return limitBehind.isNextWholeNumber() ? Optional.empty() : Optional.of(limitBehind);
    }

    /** {@code times >= 5} says the same as more than 4, if the field has whole numbers only. */
    private boolean isNextWholeNumber() {
        return compared.operator().endsWith("=")
                && Math.abs(compared.number() - number(shown.code())) == 1
                && rule.patterns().stream()
                        .filter(pattern -> pattern.comparisons(compared.field()).anyMatch(compared::equals))
                        .map(pattern -> FactTypes.fieldType(pattern.type(), compared.field()))
                        .anyMatch(type -> type == int.class || type == long.class);
    }

    /** Such a rule compares with the value at which the alert ends, and shows the limit at which it fired. */
    public static boolean keepsAnAlertOpen(RuleOutline rule) {
        return rule.patterns().stream()
                .anyMatch(pattern -> "Alert".equals(pattern.tree().getObjectType()));
    }

    private static boolean conditionHas(RuleOutline rule, double limit) {
        return NUMBER.matcher(rule.left().code()).results().anyMatch(found -> number(found.group()) == limit);
    }

    private static double number(String code) {
        return Double.parseDouble(code.replace("_", "").replaceAll("[dDfFlL]$", ""));
    }

    /** Puts the limit of the condition into the finding. */
    public TextEdit correction() {
        return new TextEdit(shown.at(), shown.at() + shown.written().length(), compared.value());
    }

    /** Tells the user that the finding shows another limit than the condition has. */
    public RuleProblem problem() {
        return rule.problem(
                        shown.at(),
                        "the finding says limit " + shown.written() + ", but the condition is " + compared.field() + " "
                                + compared.operator() + " " + compared.written(),
                        "write " + compared.written() + "; alerts show that until then")
                .asWarning();
    }
}
