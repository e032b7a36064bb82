package io.tocsin.labels;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A condition on one label of an alert, with the meaning that Alertmanager gives it. A label that an alert lacks has the
 * empty value.
 *
 * @param name name of the label, such as {@code node}
 * @param value the value, or an RE2 expression for the whole value
 * @param isRegex whether {@code value} is an expression
 * @param isEqual whether the label has to match; otherwise it must not
 */
public record LabelMatcher(String name, String value, boolean isRegex, boolean isEqual) {
    /** The name under which matchers see the id of an alert. Prometheus reserves such names, so no label has it. */
    public static final String ALERT_ID = "__alert_id__";

    /** The name under which matchers see the severity of an alert, also if it has a label {@code severity} of its own. */
    public static final String SEVERITY = "__severity__";

    /** The most alerts that a command or a matcher names by their ids. */
    @Limit("alert ids in one command")
    public static final int MAX_ALERTS = 1000;

    private static final Pattern PLAIN_NAME = Pattern.compile("[^\\s=!~\"{},]++");
    private static final Pattern TEXT = Pattern.compile(
            "\\s*+(" + PLAIN_NAME + "|\"(?:[^\"\\\\]|\\\\.)++\")\\s*+(=~|!~|!=|=)\\s*+((?:.*\\S)?)\\s*+",
            Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\([\\\\\"n])");

    /** {@code name=value}. */
    public static LabelMatcher equal(String name, String value) {
        return new LabelMatcher(name, value, false, true);
    }

    /** Matches the alerts with these ids, and no later ones about the same subjects. */
    public static LabelMatcher ofAlerts(List<String> ids) {
        return new LabelMatcher(ALERT_ID, String.join("|", ids), true, true);
    }

    /**
     * Reads {@code node=n3}, {@code node!="n3"}, {@code node=~"n3|n4"} or {@code node!~n.*}; quotes are optional. A name
     * needs them if it has white space or one of {@code =!~",} or a brace: {@code "disk name"=sda}. Takes time in
     * proportion to the text, whose length is limited only when the matcher is compiled.
     *
     * @throws IllegalArgumentException if it is none of them
     */
    public static LabelMatcher parse(String text) {
        Matcher parts = TEXT.matcher(text);
        String value = parts.matches() ? parts.group(3) : null;
        boolean quoted = value != null && value.startsWith("\"");
        if (value == null || quoted && (value.length() < 2 || !value.endsWith("\""))) {
            throw new IllegalArgumentException("found " + Text.quoted(text, 80)
                    + "; allowed: name=value, name!=value, name=~expression and name!~expression");
        }
        String operator = parts.group(2);
        String name = parts.group(1);
        return new LabelMatcher(
                name.startsWith("\"") ? unquoted(name) : name,
                quoted ? unquoted(value) : value,
                operator.endsWith("~"),
                !operator.startsWith("!"));
    }

    private static String unquoted(String text) {
        return ESCAPE.matcher(text.substring(1, text.length() - 1))
                .replaceAll(found -> found.group(1).equals("n") ? "\n" : Matcher.quoteReplacement(found.group(1)));
    }

    /** The form that {@link #parse} reads: {@code node=~"n3|n4"}. */
    @Override
    public String toString() {
        String operator = isRegex ? isEqual ? "=~" : "!~" : isEqual ? "=" : "!=";
        return (PLAIN_NAME.matcher(name).matches() ? name : quoted(name)) + operator + quoted(value);
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
