package io.tocsin.evaluate.parse;

import io.tocsin.display.RuleInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the rules that ask for readings which are not fresh, so that silence is their evidence. The field of a declared fact counts by
 * what it is given, and not by its name: {@code Job(ended)} asks for no such reading, whereas {@code Raid(!seen)} does after
 * {@code new Raid($m.fresh())}.
 */
public final class StaleReadings {
    private static final Pattern NOT_FRESH =
            Pattern.compile("!\\s*(?:(?!this\\b)\\w+\\.)?fresh\\b|\\bfresh\\s*(==\\s*false|!=\\s*true)\\b");
    private static final Pattern FRESH = Pattern.compile("\\.fresh\\b|:\\s*+fresh\\b");
    private static final Pattern OWN_FIELD = Pattern.compile("(?<![\\w$.])(?:this\\.)?([a-z]\\w*+)");

    /** {@code $job : Job(} in a rule, or {@code Job job} in a function. */
    private static final Pattern VARIABLE = Pattern.compile(
            "(?<![\\w$])(?:([\\w$]++)\\s*+:\\s*+([A-Z]\\w*+)\\s*+\\(|([A-Z]\\w*+)\\s++([\\w$]++)\\s*+[,)=:])");

    private StaleReadings() {}

    /** Whether a rule does, or a function that it uses, or an enabled rule that it builds on. */
    public static boolean areAskedBy(RuleInfo rule, FactGraph graph) {
        String own = FactGraph.ownText(rule.text());
        List<RuleOutline> behind = graph.behind(rule.ref().name());
        if (!rule.text().contains("fresh") && !rule.text().contains("ended")) {
            return false;
        }
        if (behind.isEmpty()) {
            return areAskedIn(own);
        }
        DeclaredTypes declared = behind.get(0).functions().declared();
        Stream<String> others = behind.stream()
                .map(RuleOutline::info)
                .filter(other -> !RuleAttributes.isDisabled(other))
                .map(RuleInfo::text);
        return Stream.concat(Stream.of(own), others)
                .map(text -> withFieldsByMeaning(text, declared, (fact, field) -> meaning(fact, field, graph)))
                .anyMatch(StaleReadings::areAskedIn);
    }

    private static boolean areAskedIn(String text) {
        return EndedPatterns.asksForEnded(text)
                || NOT_FRESH.matcher(new DrlText("", text).code()).find();
    }

    private static String meaning(FactDeclaration fact, String field, FactGraph graph) {
        boolean isSilence = FieldValue.of(fact, field, graph).stream().anyMatch(FieldValue::isSilence);
        return isSilence ? "ended" : holdsFreshness(fact, field, graph) ? "fresh" : "other";
    }

    /** A field {@code fresh} may also be computed from that of readings, as in {@code $a.fresh() && $b.fresh()}. */
    private static boolean holdsFreshness(FactDeclaration fact, String field, FactGraph graph) {
        return FieldValue.of(fact, field, graph).stream()
                .anyMatch(value -> value.isFreshness()
                        || field.equals("fresh")
                                && FRESH.matcher(value.rule().info().text()).find());
    }

    /** Some code in which each field of a declared fact has the name of what it means: {@code fresh}, {@code ended} or {@code other}. */
    static String withFieldsByMeaning(
            String code, DeclaredTypes declared, BiFunction<FactDeclaration, String, String> meaning) {
        DrlText text = new DrlText("", code);
        Map<Integer, TextEdit> edits = new TreeMap<>();
        BiConsumer<FactDeclaration, MatchResult> rename = (fact, use) -> {
            if (fact.fields().contains(use.group(1))) {
                String name = meaning.apply(fact, use.group(1));
                edits.put(use.start(1), new TextEdit(use.start(1), use.end(1), name));
            }
        };
        for (PatternText pattern : PatternText.in(text, new DrlText.Section(0, code.length()))) {
            FactDeclaration fact = declared.declaration(pattern.type());
            if (fact != null) {
                OWN_FIELD
                        .matcher(text.code())
                        .region(pattern.inside().start(), pattern.inside().end())
                        .results()
                        .forEach(use -> rename.accept(fact, use));
            }
        }
        for (MatchResult variable : VARIABLE.matcher(text.code()).results().toList()) {
            boolean bound = variable.group(1) != null;
            FactDeclaration fact = declared.declaration(variable.group(bound ? 2 : 3));
            if (fact != null) {
                Pattern.compile("(?<![\\w$.])" + Pattern.quote(variable.group(bound ? 1 : 4)) + "\\.(\\w++)")
                        .matcher(text.code())
                        .results()
                        .forEach(use -> rename.accept(fact, use));
            }
        }
        return TextEdit.apply(text.code(), 0, code.length(), List.copyOf(edits.values()));
    }
}
