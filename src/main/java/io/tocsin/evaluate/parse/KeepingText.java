package io.tocsin.evaluate.parse;

import io.tocsin.display.RuleInfo;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads back what {@link KeepingRules} has written. */
public final class KeepingText {
    private static final Pattern NAME = Pattern.compile("(?s)(.*) \\((?:stays|clear)(?: \\d++)?\\)");
    private static final Pattern TYPE =
            Pattern.compile(Pattern.quote(KeepingRules.ALERT) + "(?:alertType( == |\\.endsWith\\()\"([^\"]*+)\")?");
    private static final Pattern SEVERITY_GUARD = Pattern.compile(Pattern.quote(KeepingRules.OR_KEPT_BY)
            + "\"(?:[^\"\\\\]|\\\\.)*+\"\\)|" + Pattern.quote(KeepingRules.NOT_ABOVE));

    private KeepingText() {}

    /** The title of the rule that a keeping rule of this name is made of; null if none has such a name. */
    public static String titleIn(String name) {
        Matcher made = NAME.matcher(name);
        return made.matches() ? made.group(1) : null;
    }

    /** Whether Tocsin has made a rule to keep the alerts of a type open. */
    public static boolean keeps(RuleInfo rule, String alertType) {
        return rule.madeOf() != null
                && FactGraph.ownText(rule.text()).contains(KeepingRules.ALERT + "alertType == \"" + alertType + "\"");
    }

    /** Whether Tocsin has made a rule for a finding whose type is computed, and may be this one. */
    public static boolean mayKeep(RuleInfo rule, String alertType) {
        Matcher type = TYPE.matcher(rule.text());
        return rule.madeOf() != null
                && type.find()
                && (type.group(1) == null || type.group(1).startsWith(".") && alertType.endsWith(type.group(2)));
    }

    /**
     * The pattern of a {@code staysWhile} that is joined with its alert by node and labels.
     *
     * @param type the name of its fact type
     * @param constraints as they are written
     */
    public record JoinedByLabels(String type, String constraints) {
        /** Whether the pattern says something of a label or field, so that its author has thought of it. */
        public boolean names(String label) {
            return Pattern.compile("([\\[,]\\s*+\"|where\\s*+==\\s*+\"|(?<![\\w$\".]))" + Pattern.quote(label) + "\\b")
                    .matcher(constraints.replaceAll("(?<![\\w\"])(?:name|metric)\\s*+==", ""))
                    .find();
        }
    }

    /** That pattern of a rule; null if it has none. */
    public static JoinedByLabels joinedByLabels(RuleInfo rule) {
        int join = rule.madeOf() == null ? -1 : FactGraph.ownText(rule.text()).indexOf(KeepingJoins.AGREES);
        if (join < 0) {
            return null;
        }
        return PatternText.in(
                        new DrlText("", rule.text()),
                        new DrlText.Section(0, rule.text().length()))
                .stream()
                .filter(pattern -> pattern.inside().start() <= join
                        && join < pattern.inside().end())
                .map(pattern -> new JoinedByLabels(
                        pattern.type(), rule.text().substring(pattern.inside().start(), join)))
                .findFirst()
                .orElse(null);
    }

    /**
     * The text of a rule without the parts that let it outlast an edit of its severity. They repeat its title, and release 0.3.0 did not
     * write them, so a new title or an upgrade would count as an edit of its conditions.
     */
    public static String comparable(String rule) {
        return SEVERITY_GUARD.matcher(rule).replaceAll("");
    }
}
