package io.tocsin.evaluate.checks;

import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.Quotients;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleFunction;
import io.tocsin.evaluate.parse.RuleFunctions;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.model.TimeOfDay;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Warns of code that runs, but not as its author means it, once a label is missing or a divisor is zero. Code that tests for
 * that case anywhere in the same rule or function gets no warning.
 */
public final class SurpriseCheck {
    /** {@code labels["env"]} or {@code $m.labels().get("env")}: the owner, and the name in either form. */
    private static final Pattern LABEL =
            Pattern.compile("(?<![\\w$.])(?:([\\w$]++)\\s*+\\.\\s*+)?labels(?:\\(\\))?\\s*+"
                    + "(?:\\[\\s*+(\"[^\"\\n]*+\")\\s*+]|\\.\\s*+get\\s*+\\(\\s*+(\"[^\"\\n]*+\")\\s*+\\))");

    private static final Pattern NEGATED = Pattern.compile("\\s*+(not\\s++matches)\\b");
    private static final Pattern METHOD = Pattern.compile("\\s*+\\.\\s*+\\w");
    private static final String PATH = "[A-Za-z_$][\\w$]*+(?:\\(\\))?(?:\\.[\\w$]++(?:\\(\\))?)*+";
    private static final Pattern DIVISION =
            Pattern.compile("/\\s*+(?:\\((?:double|float|int|long)\\)\\s*+)?(" + PATH + "|\\()?");
    private static final Pattern VARIABLE = Pattern.compile("(?<![\\w$.])" + PATH);
    private static final Pattern NEVER_ZERO =
            Pattern.compile("(?s).*(?:\\+\\s*+[1-9]|[1-9]\\s*+\\+|\\bMath\\s*\\.\\s*max\\b).*");
    /** Before a name that is compared by itself, unlike the divisor in {@code 5 / value > 1}. */
    private static final String ALONE = "(?<![\\w$.])(?<![*/+)-]\\s{0,20})";

    private static final Pattern WATCH = Pattern.compile("@watch\\b");

    private final DrlText text;
    private final RuleFunctions functions;
    private final int start;
    private final int end;
    private final List<RuleProblem> warnings = new ArrayList<>();

    private SurpriseCheck(DrlText text, RuleFunctions functions, int start, int end) {
        this.text = text;
        this.functions = functions;
        this.start = start;
        this.end = end;
    }

    /** The warnings about a rule; empty if there are none. */
    public static List<RuleProblem> warnings(RuleOutline rule) {
        SurpriseCheck check = new SurpriseCheck(
                rule.text(), rule.functions(), rule.when(), rule.section().end());
        check.checkLabels();
        check.checkDivisions(rule.then());
        check.checkWatch(rule.then());
        rule.right().calls("insertLogical").forEach(call -> check.checkConclusion(rule, call.argument(0)));
        check.checkTimeOfDay(rule);
        check.checkConcludedReadings(rule);
        check.warnings.addAll(Quotients.warningsOfFacts(rule));
        rule.right().calls("insertLogical").stream()
                .filter(call -> call.arguments().size() > 1)
                .forEach(call -> check.add(
                        call.argument(1).at(),
                        "insertLogical with two arguments raises no alert and notifies nobody",
                        "write one insertLogical(…); for each conclusion"));
        return check.warnings;
    }

    /** The warnings about a function; empty if there are none. */
    public static List<RuleProblem> warnings(RuleFunction function, RuleFunctions functions) {
        SurpriseCheck check = new SurpriseCheck(
                function.text(),
                functions,
                function.section().start(),
                function.section().end());
        check.checkLabels();
        check.checkDivisions(check.end);
        return check.warnings;
    }

    private void add(int at, String what, String hint) {
        warnings.add(text.problem(at, what, hint).asWarning());
    }

    private Matcher matcher(Pattern pattern, CharSequence in, int from, int to) {
        return pattern.matcher(in).region(from, to).useTransparentBounds(true);
    }

    private boolean contains(String regex) {
        return Pattern.compile(regex).matcher(resolved(start, end)).find();
    }

    private String resolved(int from, int to) {
        return FactPattern.resolved(text, functions, new DrlText.Section(from, to));
    }

    private void checkLabels() {
        Matcher label = matcher(LABEL, text.uncommented(), start, end);
        while (label.find()) {
            String name = label.group(2) == null ? label.group(3) : label.group(2);
            if (text.code().charAt(label.start()) == ' ' || isTestedForPresence(name)) {
                continue;
            }
            String helper = "label(" + (label.group(1) == null ? "this" : label.group(1)) + ", " + name + ")";
            if (matcher(NEGATED, text.code(), label.end(), end).lookingAt()) {
                add(
                        label.start(),
                        "\"not matches\" skips facts without the label " + name,
                        "write " + helper
                                + " not matches …, which takes a missing label as empty; if skipping is meant,"
                                + " add " + label.group() + " != null");
            } else if (matcher(METHOD, text.code(), label.end(), end).lookingAt()) {
                add(
                        label.start(),
                        "the rule fails and is quarantined at the first fact without the label " + name,
                        "write " + helper + " for " + label.group() + ", which takes a missing label as empty");
            }
        }
    }

    private boolean isTestedForPresence(String name) {
        String quoted = Pattern.quote(name);
        return contains(quoted + "\\s*[\\])]\\s*(?:[!=]=\\s*null|==|matches\\b|in\\b)|containsKey\\s*\\(\\s*" + quoted);
    }

    private void checkDivisions(int to) {
        Matcher division = matcher(DIVISION, text.code(), start, to);
        while (division.find()) {
            if (division.group(1) == null) {
                continue;
            }
            int last = division.end();
            if (division.group(1).equals("(")) {
                last = Math.min(to, text.closing(division.start(1), to) + 1);
            } else if (last < to && text.code().charAt(last) == '(') {
                last = Math.min(to, text.closing(last, to) + 1);
            }
            String divisor = text.compact(new DrlText.Section(division.start(1), last));
            if (mayBeZero(divisor)) {
                add(
                        division.start(),
                        "if " + divisor + " is 0, the quotient is infinite and above every limit",
                        "write ratio(…, " + divisor + "), which crosses no limit then, or add " + divisor + " > 0");
            }
        }
    }

    private boolean mayBeZero(String divisor) {
        DrlText own = new DrlText("", divisor);
        String inlined = functions.inlined(own, 0, divisor.length());
        List<String> names =
                VARIABLE.matcher(inlined).results().map(MatchResult::group).toList();
        return !names.isEmpty()
                && !NEVER_ZERO.matcher(inlined).matches()
                && !isTestedForZero(inlined)
                && !(names.size() == 1 && isTestedForZero(names.get(0)));
    }

    /** Whether an expression, or the field that it is bound to, is compared with zero or must be above a number. */
    private boolean isTestedForZero(String expression) {
        String quoted = ALONE + Pattern.quote(expression);
        String test = "\\s*(?:>\\s*\\d|>=\\s*(?:[1-9]|0\\.\\d*[1-9])|(?:[!=]=|<=)\\s*0)";
        if (contains(quoted + test) || contains("\\d\\s*<\\s*" + quoted + "(?![\\w$])")) {
            return true;
        }
        Matcher bound = matcher(
                Pattern.compile("(?<![\\w$.])" + Pattern.quote(expression) + "\\s*:\\s*(\\w+)"),
                text.code(),
                start,
                end);
        if (!bound.find()) {
            return false;
        }
        int open = bound.start();
        while (open > start && (text.code().charAt(open) != '(' || text.closing(open, end) < bound.start())) {
            open--;
        }
        String pattern = resolved(open, text.closing(open, end));
        return Pattern.compile(ALONE + bound.group(1) + test).matcher(pattern).find();
    }

    private void checkConclusion(RuleOutline rule, RightSide.Argument conclusion) {
        boolean matched = rule.variables().contains(conclusion.written());
        if (matched || rule.isText(conclusion)) {
            add(
                    conclusion.at(),
                    "insertLogical of " + (matched ? conclusion.written() + ", which the rule has matched," : "a text")
                            + " does nothing",
                    "declare a fact, and conclude it as in insertLogical(new Overloaded($n));");
        }
    }

    private void checkConcludedReadings(RuleOutline rule) {
        for (RightSide.Call call : rule.right().calls()) {
            Class<?> type =
                    call.name().startsWith("new ") ? FactTypes.type(call.name().substring("new ".length())) : null;
            // the health of a cluster is the one reading that rules are meant to conclude
            if (type != null && Reading.class.isAssignableFrom(type) && type != ClusterHealth.class) {
                add(
                        call.at(),
                        "patterns and tables see a " + type.getSimpleName()
                                + " that a rule concludes, but windows, totals and trends do not",
                        "declare a fact of your own and conclude that; see ./tocsin help guides/own-facts");
            }
        }
    }

    private void checkTimeOfDay(RuleOutline rule) {
        boolean critical = rule.right().findings().stream()
                .anyMatch(one -> one.severity() == Severity.CRITICAL
                        || one.calls(".severity").stream()
                                .anyMatch(call -> call.argument(0).code().contains("CRITICAL")));
        if (critical) {
            rule.patterns().stream()
                    .filter(pattern -> pattern.type() == TimeOfDay.class)
                    .findFirst()
                    .ifPresent(
                            pattern -> add(
                                    pattern.at(),
                                    "with TimeOfDay, a critical alert can count as back to normal when the hours end",
                                    "to page only at certain hours, write routing rows with hours instead; see ./tocsin help guides/route-to-a-team#page-only-by-day"));
        }
    }

    private void checkWatch(int to) {
        Matcher watch = matcher(WATCH, text.code(), start, to);
        while (watch.find()) {
            add(watch.start(), "@watch can keep a pattern from seeing a new reading", "leave it out");
        }
    }
}
