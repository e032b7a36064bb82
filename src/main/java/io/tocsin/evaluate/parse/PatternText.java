package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the constraints of a pattern stand in the text that {@link DrlRewriter} gets, which has no syntax tree.
 *
 * @param variable the variable of the fact itself; null if it has none
 * @param type the name of its type
 * @param bindings by variable, all that follows its colon in a constraint
 * @param tests the constraints that bind nothing
 * @param constraints all constraints
 * @param inside what stands between its brackets
 */
record PatternText(
        String variable,
        String type,
        Map<String, Section> bindings,
        List<Section> tests,
        List<Section> constraints,
        Section inside) {
    private static final Pattern PATTERN =
            Pattern.compile("(?:(?<![\\w$])([\\w$]++)\\s*+:\\s*+)?(?<![\\w$.])([A-Z]\\w*)\\s*\\(");
    private static final Pattern BINDING = Pattern.compile("\\s*([\\w$]+)\\s*:(?!=)\\s*");

    /** The patterns of a left side, in the order written. */
    static List<PatternText> in(DrlText text, Section left) {
        List<PatternText> found = new ArrayList<>();
        Matcher pattern = PATTERN.matcher(text.code()).region(left.start(), left.end());
        while (pattern.find()) {
            Map<String, Section> bindings = new LinkedHashMap<>();
            List<Section> tests = new ArrayList<>();
            Section inside = new Section(pattern.end(), text.closing(pattern.end() - 1, left.end()));
            List<Section> constraints = AggregateText.parts(text, inside);
            for (Section constraint : constraints) {
                Matcher binding = BINDING.matcher(text.code()).region(constraint.start(), constraint.end());
                if (binding.lookingAt()) {
                    bindings.put(binding.group(1), new Section(binding.end(), constraint.end()));
                } else {
                    tests.add(constraint);
                }
            }
            found.add(new PatternText(pattern.group(1), pattern.group(2), bindings, tests, constraints, inside));
        }
        return found;
    }

    boolean isWindowOrTotal() {
        return type.equals("Window") || type.equals("Total");
    }
}
