package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Hides ended series from the patterns that do not ask for them. The last reading of such a series stays a fact, so that a rule on
 * {@code !fresh} or {@code ended} notices it. Every pattern that looks at neither field gets one more constraint.
 */
public final class EndedPatterns {
    /** The constraint that is added. */
    public static final String NOT_ENDED = "!ended";

    /** The types of the readings that exporters give. */
    private static final Set<String> TYPES =
            Set.of("Reading", "Metric", "ResourceUsage", "LatencyMetric", "ThroughputMetric", "HealthCheck");

    private static final String FIELD = "(?:fresh|ended)\\b";
    private static final Pattern OWN_FIELD = Pattern.compile("(?<![\\w$.])(?:this\\.|head\\.)*" + FIELD);
    private static final Pattern ANY_FIELD = Pattern.compile("\\." + FIELD);

    /** The field {@code ended}, with a group for each way to negate it. */
    private static final Pattern ENDED = Pattern.compile(
            "(!\\s*+)?(?<![\\w$.])(?:[\\w$]++\\.)?ended\\b(?:\\(\\))?(\\s*+(?:==\\s*+false|!=\\s*+true))?");

    private EndedPatterns() {}

    /** Whether the text of a rule, with its functions, asks for series that have ended. */
    static boolean asksForEnded(String rule) {
        return rule.contains("ended")
                && ENDED.matcher(new DrlText("", rule).code())
                        .results()
                        .anyMatch(use -> use.group(1) == null && use.group(2) == null);
    }

    /** The constraints to add to the left side of a rule. */
    public static List<TextEdit> completions(RuleOutline rule) {
        List<TextEdit> edits = new ArrayList<>();
        // any fact of the rule may be passed to such a function
        if (rule.when() < 0
                || rule.usedFunctions().stream()
                        .anyMatch(
                                one -> looksAtEitherField(one, rule.functions().declared()))) {
            return edits;
        }
        for (PatternText pattern : PatternText.in(rule.text(), new Section(rule.when(), rule.then()))) {
            int end = pattern.inside().end();
            String inside = rule.text()
                    .code()
                    .subSequence(pattern.inside().start(), end)
                    .toString();
            if (TYPES.contains(pattern.type())
                    && !OWN_FIELD.matcher(inside).find()
                    && !isAskedElsewhere(pattern.variable(), rule)) {
                edits.add(new TextEdit(end, end, inside.isBlank() ? NOT_ENDED : ", " + NOT_ENDED));
            }
        }
        return edits;
    }

    private static boolean looksAtEitherField(RuleFunction function, DeclaredTypes declared) {
        String code = function.text().code(function.section());
        return ANY_FIELD.matcher(code).find()
                && ANY_FIELD
                        .matcher(StaleReadings.withFieldsByMeaning(code, declared, (fact, field) -> "other"))
                        .find();
    }

    /** A rule may also pass the field on in a declared fact, for another rule to ask. */
    private static boolean isAskedElsewhere(String variable, RuleOutline rule) {
        return variable != null
                && Pattern.compile("(?<![\\w$])" + Pattern.quote(variable) + "\\." + FIELD)
                        .matcher(rule.text().code())
                        .region(
                                rule.when(),
                                rule.concludedFacts().isEmpty()
                                        ? rule.then()
                                        : rule.section().end())
                        .find();
    }
}
