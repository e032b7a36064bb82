package io.tocsin.evaluate.parse;

import io.tocsin.model.HealthCheck;
import io.tocsin.model.Statistics;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What to write instead of the parts of DRL that rules may not use. docs/reference/drools.md gives the reasons. */
public final class Alternatives {
    /** The operators that compare the times of events. */
    static final String TEMPORAL =
            "after before coincides during finishes finishedby includes meets metby overlaps overlappedby starts startedby";

    private static final Pattern GETTER = Pattern.compile("(?:get|is)([A-Z])(\\w*)");
    private static final Map<String, String> BY_WORD = new HashMap<>();

    static {
        add("declare", "begin the declaration on a line of its own, outside of any rule");
        add(
                "global",
                "write a constant as a function, which every file can call: function double maxDepth() { return 100; }");
        add(
                "query",
                "declare a fact and let one rule conclude it, or put a shared condition into a function that returns boolean; ./tocsin why-not and the HTTP API show facts");
        add(
                "extends",
                "declare a fact, let one rule conclude it from the patterns that both share, and match it in both");
        add("/", "write a pattern with the type of the fact: $m : Metric(name == \"queue_depth\", value > 100)");
        add("unit", "leave it out; all rules see all facts of their cluster");
        add("accumulate", "use the built-in functions, such as sum, count, min, max, average and collectList");
        add(
                "salience",
                "leave it out, as rules have no order: of two findings about one subject the more severe one wins, and"
                        + " not Alert(…) lets one alert exclude another");
        add(
                "agenda-group ruleflow-group auto-focus",
                "leave it out, as all rules are always active; a rule can build on another by matching its Alert");
        add(
                "activation-group",
                "write left sides that exclude one another, or give the findings one type: the most severe one wins");
        add("no-loop lock-on-active refract direct", "leave it out; rules change no facts, so none triggers itself");
        add(
                "timer duration",
                "delay an alert with .holdFor(\"5m\") on its finding, and repeat a notification with an Escalation");
        add(
                "calendars date-effective date-expires",
                "match TimeOfDay(within(hour, 8, 18)) for hours and days, and use a silence for a period");
        add("dialect", "leave it out and write the right side in Java: $m.value() for $m.value");
        add(
                "enabled",
                "write enabled false or enabled true below the name of a rule; a condition belongs in its left side");
        add(
                "eval",
                "write a constraint instead of eval, in the last pattern that it needs: Metric(value > $limit * 2)");
        add(
                "from",
                "match a fact, and test its lists and maps in a constraint: nodes contains $n, labels[\"env\"] == \"prod\"");
        add("collect", "write accumulate($m : Metric(…); $all : collectList($m))");
        add("entry-point", "leave out from entry-point, and tell sources apart by name or by a label");
        add("over window", window("queue_depth", "5m", "mean > 100"));
        add(
                TEMPORAL,
                "for something that follows an event, match RecentEvent(metric == \"deployed\", over == \"10m\"); for an end"
                        + " that does not come, OverdueEvent(metric == \"backup_started\", until == \"backup_done\", over =="
                        + " \"30m\"); see ./tocsin help guides/time");
        add(
                "if else switch",
                "write one rule for each case, or choose a value with a ? b : c, as in .severity($m.value() > 95 ?"
                        + " Severity.CRITICAL : Severity.WARNING, \"…\")");
        add("do break", "write one rule for each consequence, or several insertLogical(…); in one right side");
        add("drools kcontext", "write insertLogical(…); without drools or kcontext, and the rule's name as a text");
        add("try throw return", "leave it out; a rule that throws is quarantined and reported");
        add("import package", "move it to the top of the file");
        add("function", "begin the function on a line of its own, outside of any rule");
    }

    private Alternatives() {}

    private static void add(String words, String hint) {
        for (String word : words.split(" ")) {
            BY_WORD.put(word, hint);
        }
    }

    private static String window(String metric, String period, String condition) {
        return "match a Window instead: $w : Window(metric == \"" + metric + "\", over == \"" + period + "\", "
                + condition
                + "); it also has the count, minimum, maximum and increase, and a Total adds up several series";
    }

    /** What to write instead of a pattern with {@code over window:time(…)}: the window of the same metric and period. */
    public static String toWindow(FactPattern pattern) {
        String period = pattern.tree().getBehaviors().stream()
                .filter(window -> "time".equals(window.getSubType()))
                .flatMap(window -> window.getParameters().stream())
                .findFirst()
                .orElse("5m")
                .strip();
        if (pattern.type() == HealthCheck.class) {
            return window(Statistics.HEALTH_CHECK, period, "failures >= 3");
        }
        String metric = pattern.comparisons("name")
                .map(FactPattern.Comparison::literal)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse("queue_depth");
        String condition = pattern.comparisons("value")
                .filter(one -> one.numeric() && one.operator().matches("[<>]=?"))
                .map(one ->
                        (one.operator().startsWith(">") ? "maximum " : "minimum ") + one.operator() + " " + one.value())
                .findFirst()
                .orElse("mean > 100");
        return window(metric, period, condition);
    }

    /** What to write instead of a keyword or attribute. */
    public static String to(String word) {
        return to(word, "leave it out");
    }

    /** The same, or another hint if the word is none of DRL. */
    static String to(String word, String otherwise) {
        return BY_WORD.getOrDefault(word, otherwise);
    }

    /** What to write instead of an annotation, whose name is in lower case. */
    static String toAnnotation(String name) {
        return switch (name) {
            case "enabled", "disabled" -> "write enabled false, without @";
            case "salience", "timer", "duration" -> to(name);
            case "role", "timestamp", "expires" ->
                "leave it out; a reading is fresh for its ttl, so match fresh, or a RecentEvent for another period";
            default -> "leave it out; every rule is evaluated whenever one of its facts changes";
        };
    }

    /** The end of the hint for an unknown fact type: how to do without it. */
    public static String toFact(String type) {
        return switch (type) {
            case "Finding" -> "; to build on a finding, match its Alert(alertType == \"…\")";
            case "Route", "Escalation", "Recovery", "Consequence" ->
                "; rules cannot match these conclusions, so match the Alert";
            default -> "; send data of your own as a Metric with labels, or declare a fact that a rule concludes";
        };
    }

    /** The field that a getter such as {@code getValue} stands for; null if the name is none of a getter. */
    public static String fieldOfGetter(String name) {
        Matcher getter = GETTER.matcher(name);
        return getter.matches() ? Character.toLowerCase(getter.group(1).charAt(0)) + getter.group(2) : null;
    }
}
