package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A variable that a pattern binds to a calculation, such as {@code $mb : value / 1048576}. Without brackets around the
 * calculation, Drools binds only its first operand; and it cannot bind a calculation that uses another variable at all.
 *
 * @param variable its name
 * @param expression all that follows the colon
 * @param compared whether a comparison follows the calculation, as in {@code $mb : value / 1024 > 5}
 * @param otherVariable whether the calculation uses a variable other than that of its own pattern
 */
public record ComputedBinding(String variable, Section expression, boolean compared, boolean otherVariable) {
    private static final Pattern CALCULATION = Pattern.compile("[^<>=!&|?]*[\\w)\\]\"]\\s*[-+*/%].*", Pattern.DOTALL);
    private static final Pattern COMPARISON =
            Pattern.compile("[<>=!&|?]|\\b(?:in|matches|contains|memberOf|str|soundslike|instanceof)\\b");

    /** Those of a left side that Drools would not compute as they are written. */
    public static List<ComputedBinding> in(DrlText text, Section left) {
        List<ComputedBinding> found = new ArrayList<>();
        Set<String> variables = AggregateText.bound(text, left);
        for (PatternText pattern : PatternText.in(text, left)) {
            pattern.bindings().forEach((variable, expression) -> {
                String outline = AggregateText.outline(text, expression);
                boolean other = AggregateText.names(text, expression).stream()
                        .anyMatch(name -> variables.contains(name)
                                && !name.equals(pattern.variable())
                                && !isField(pattern, name));
                if (CALCULATION.matcher(outline).matches()
                        || other && outline.strip().equals("()")) {
                    found.add(new ComputedBinding(
                            variable, expression, COMPARISON.matcher(outline).find(), other));
                }
            });
        }
        return found;
    }

    private static boolean isField(PatternText pattern, String name) {
        Class<?> type = FactTypes.type(pattern.type());
        return type != null && FactTypes.fieldType(type, name) != null;
    }

    /** Whether brackets around the expression make Drools compute it. */
    boolean needsOnlyBrackets() {
        return !compared && !otherVariable;
    }
}
