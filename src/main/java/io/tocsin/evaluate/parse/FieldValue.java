package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a rule puts into one field of a declared fact, as far as its text shows that.
 *
 * @param rule the rule that concludes the fact
 * @param argument the argument of {@code new}
 */
public record FieldValue(RuleOutline rule, RightSide.Argument argument) {
    private static final Pattern FIGURE = Pattern.compile("(?:fig|as(?:Size|DecimalSize|Duration|Percent)|ratio"
            + "|count|sum|average|min|max|[\\w$]++\\.ageText)\\s*+\\(");
    private static final Pattern CONVERSION =
            Pattern.compile("(?:(?:String|Double|Math)\\.\\w++|\" *+\"\\.formatted)?\\(");
    private static final Pattern ACCESS = Pattern.compile("([\\w$]++)\\.(\\w++)\\(\\)");
    private static final Pattern LABEL = Pattern.compile(
            "(?:label\\([\\w$]++, ?|(?:[\\w$]++\\.)?labels(?:\\(\\))?(?:\\[|\\.get\\())\"(\\w++)\"[\\])]");

    /** The values that the enabled rules give to a field. */
    public static List<FieldValue> of(FactDeclaration fact, String field, FactGraph graph) {
        int index = fact.fields().indexOf(field);
        return graph.concluding(fact.name()).stream()
                .filter(rule -> index >= 0 && !RuleAttributes.isDisabled(rule.info()))
                .flatMap(rule -> rule.right().calls("new " + fact.name()).stream()
                        .map(call -> new FieldValue(rule, call.argument(index))))
                .toList();
    }

    /** The name of the label whose value it is; null if it is anything else. */
    public String label() {
        return labelIn(unbound(argument.written()));
    }

    /** The same for some code. */
    static String labelIn(String code) {
        Matcher label = LABEL.matcher(code);
        return label.matches() ? label.group(1) : null;
    }

    /** Whether it is just the field {@code fresh} of a matched fact. */
    boolean isFreshness() {
        return unbound(argument.written()).matches("fresh|[\\w$]++\\.fresh\\(\\)");
    }

    /** Whether it is just the opposite of that. */
    boolean isSilence() {
        String code = unbound(argument.written());
        return code.startsWith("!") && unbound(code.substring(1).strip()).matches("fresh|[\\w$]++\\.fresh\\(\\)");
    }

    /** Whether it contains a measured number, as {@code "lags by " + fig($v)} does, and {@code $v > 5 ? "high" : "low"} does not. */
    public boolean containsFigure() {
        return containsFigure(
                new Section(argument.at(), argument.at() + argument.written().length()));
    }

    private boolean containsFigure(Section expression) {
        DrlText text = rule.text();
        List<Section> choices = AggregateText.parts(text, expression, "?:");
        boolean condition = choices.size() == 1
                && AggregateText.parts(text, expression, "<>=").size() > 1;
        List<Section> operands = choices.size() > 1 ? choices : AggregateText.parts(text, expression, "+-*/");
        if (condition || operands.size() != 1) {
            return !condition && operands.stream().anyMatch(this::containsFigure);
        }
        Matcher conversion = CONVERSION
                .matcher(text.code())
                .region(text.skipSpaces(expression.start(), expression.end()), expression.end());
        if (conversion.lookingAt()) {
            Section inside = new Section(conversion.end(), text.closing(conversion.end() - 1, expression.end()));
            return AggregateText.parts(text, inside).stream().anyMatch(this::containsFigure);
        }
        String code = text.code(expression).strip();
        return FIGURE.matcher(unbound(code)).lookingAt() || isDecimal(code);
    }

    /** A whole number may be a name, such as that of a shard. */
    private boolean isDecimal(String code) {
        Matcher access = ACCESS.matcher(code);
        Class<?> type = rule.variableTypes().get(code);
        for (FactPattern pattern : rule.patterns()) {
            if (access.matches()
                    && pattern.type() != null
                    && access.group(1).equals(pattern.tree().getIdentifier())) {
                type = FactTypes.fieldType(pattern.type(), access.group(2));
            }
        }
        return type == double.class || type == Double.class;
    }

    /** What the left side binds to a variable; any other code as it is. */
    private String unbound(String code) {
        DrlText text = rule.text();
        Matcher binding = Pattern.compile("(?<![\\w$])" + Pattern.quote(code) + "\\s*+:")
                .matcher(text.code())
                .region(rule.when(), rule.then());
        return rule.variables().contains(code) && binding.find()
                ? AggregateText.parts(text, new Section(binding.end(), rule.then()), ",;)").stream()
                        .findFirst()
                        .map(text::compact)
                        .orElse(code)
                : code;
    }
}
