package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The limits that the rules of one file mark for exceptions. {@code limit(85)} marks the limit for the type and severity of its
 * rule's finding, and {@code limit()} refers to it in any rule with such a finding. Both become calls of {@link MarkedLimits}.
 * In a rule that keeps an alert open, {@code limit() - 5} is a clearing level, and becomes one call.
 */
public final class LimitMarks {
    static final String NAME = "limit";

    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d[\\d_]*(\\.\\d+)?([eE][+-]?\\d{1,3})?[dDL]?");
    private static final Pattern ABOUT = Pattern.compile("([\\w$]+)((?:\\.\\w+\\(\\))?)");
    private static final Pattern COMPILED = Pattern.compile(
            "MarkedLimits\\.(marked|inForce|below|above)\\(([^,]+), \"[^\"]*\", [\\w.]+, [\\w$.]+(?:\\(\\))?(?:, ([^,()]+))?\\)");

    /** What follows {@code limit()} in a clearing level. In {@code limit() - 5 * $cores}, the number is no distance. */
    private static final Pattern DISTANCE = Pattern.compile("\\s*([+-])\\s*(" + NUMBER + ")(?=\\s*[,)&|<>=])");

    /** The characters that may precede a clearing level. In {@code 2 * limit() - 5}, there is none. */
    private static final String BEFORE_LEVEL = "<>=(,&|";

    private final List<Use> uses = new ArrayList<>();
    private final List<RuleProblem> problems = new ArrayList<>();

    /** The marked number by type and severity. */
    private final Map<List<Object>, RightSide.Argument> numbers = new HashMap<>();

    /** A rule that marks a limit or refers to one. */
    private record Use(
            RuleOutline rule, RightSide finding, String alertType, Severity severity, List<RightSide.Call> calls) {
        List<Object> level() {
            return List.of(alertType, severity);
        }
    }

    /** Finds the calls of {@code limit(…)} in the rules of a file. */
    public LimitMarks(RuleFile file, RuleFunctions functions) {
        if (functions.marksLimits(file.name())) {
            // the mark of a disabled rule counts only if there is no other
            file.rules().stream()
                    .sorted(Comparator.comparing(rule -> RuleAttributes.isDisabled(rule.info())))
                    .forEach(this::read);
            // the mark may be in a rule that cannot be read, whose error says enough
            if (file.problems().isEmpty() && problems.isEmpty()) {
                uses.forEach(this::check);
            }
        }
    }

    /**
     * Whether {@code limit} is a mark in a file. A folder may have a function of that name from a release without marks. No function
     * can be called both with and without an argument, so a file that does both means the mark nevertheless.
     */
    static boolean areIn(DrlText text, RuleFunctions functions) {
        if (!text.text().contains(NAME)) {
            return false;
        }
        List<RightSide.Call> calls =
                RightSide.of(text, 0, text.text().length(), functions).calls(NAME);
        long forms = calls.stream().map(LimitMarks::hasNumber).distinct().count();
        return forms > (functions.get(NAME) == null ? 0 : 1);
    }

    private static boolean hasNumber(RightSide.Call call) {
        return !call.argument(0).code().isEmpty();
    }

    private void read(RuleOutline rule) {
        List<RightSide.Call> calls =
                RightSide.of(rule.text(), rule.when(), rule.section().end(), rule.functions()).calls(NAME).stream()
                        .filter(call -> hasNumber(call) || !isField(rule, call))
                        .toList();
        if (calls.isEmpty()) {
            return;
        }
        RightSide finding =
                rule.right().findings().size() == 1 ? rule.right().findings().get(0) : null;
        if (finding == null || finding.alertTypes().isEmpty() || finding.severity() == null) {
            problems.add(rule.problem(
                    calls.get(0).at(),
                    "it is not clear which alert this limit belongs to",
                    "conclude one Finding, with its type in quotes and with .info, .warning or .critical"));
            return;
        }
        Use use = new Use(rule, finding, finding.alertTypes().iterator().next(), finding.severity(), calls);
        uses.add(use);
        calls.stream().filter(LimitMarks::hasNumber).forEach(call -> mark(use, call));
    }

    /** Whether a call stands in the pattern of a fact that has a field of this name. */
    private static boolean isField(RuleOutline rule, RightSide.Call call) {
        return rule.patterns().stream()
                .filter(pattern -> pattern.type() != null && contains(pattern, call.at()))
                .anyMatch(pattern -> FactTypes.fields(pattern.type()).contains(NAME));
    }

    private static boolean contains(FactPattern pattern, int at) {
        return pattern.tree().getStartCharacter() <= at && at < pattern.tree().getEndCharacter();
    }

    private void mark(Use use, RightSide.Call call) {
        RightSide.Argument number = call.argument(0);
        RightSide.Argument first = numbers.putIfAbsent(use.level(), number);
        if (call.arguments().size() > 1 || value(number) == null) {
            problems.add(use.rule.problem(number.at(), "limit takes one number", "write it as in limit(85)"));
        } else if (first != null
                && !value(number).equals(value(first))
                && !RuleAttributes.isDisabled(use.rule.info())) {
            problems.add(use.rule.problem(
                    call.at(),
                    name(use) + " has the limit " + first.written() + " already, in line "
                            + use.rule.text().line(first.at()),
                    "write limit() for that one, a distance such as limit() - 5, or a number without the mark"));
        }
    }

    /** Null if the argument is missing or no number. */
    private static Double value(RightSide.Argument number) {
        return number != null && NUMBER.matcher(number.code()).matches()
                ? Double.valueOf(number.code().replaceAll("[_L]", ""))
                : null;
    }

    private void check(Use use) {
        RightSide.Call first = use.calls.get(0);
        if (!numbers.containsKey(use.level())) {
            problems.add(use.rule.problem(
                    first.at(),
                    "no rule of this file marks a limit for " + name(use),
                    "write the number once, as in usagePercent > limit(85)"));
        } else if (about(use, first.at()) == null) {
            problems.add(
                    use.rule.problem(
                            first.at(),
                            "the limit depends on what the finding is about, which is not known here",
                            "write Finding.of(type, $fact), and compare with the limit in the pattern of $fact or a later one"));
        }
    }

    private static String name(Use use) {
        return use.alertType + " (" + use.severity.wire() + ")";
    }

    /** The code that gives the subject of the finding at an offset of its rule; null if there is none. */
    private static String about(Use use, int at) {
        RightSide.Call finding = use.finding.finding();
        if (finding.name().endsWith("ofCluster")) {
            return "null";
        }
        Matcher about = ABOUT.matcher(finding.argument(1).code());
        if (!about.matches()) {
            return null;
        }
        List<FactPattern> binding = use.rule.patterns().stream()
                .filter(pattern -> about.group(1).equals(pattern.tree().getIdentifier()))
                .toList();
        for (FactPattern pattern : binding) {
            if (contains(pattern, at)) {
                return "this" + about.group(2);
            }
        }
        return binding.isEmpty() || binding.get(0).tree().getStartCharacter() < at ? about.group() : null;
    }

    /** The errors. */
    public List<RuleProblem> problems() {
        return problems;
    }

    /** The limit that a rule marks or refers to; null if it has none. */
    public Double limitOf(RuleOutline rule) {
        Use use = useOf(rule);
        return use == null ? null : value(numbers.get(use.level()));
    }

    private Use useOf(RuleOutline rule) {
        return uses.stream().filter(use -> use.rule == rule).findFirst().orElse(null);
    }

    /** Adds the edits that compile the limits of a rule without errors. They replace the edits inside their brackets. */
    public void compile(RuleOutline rule, List<TextEdit> edits) {
        Use use = useOf(rule);
        if (use == null) {
            return;
        }
        String code = rule.text().code().toString();
        for (RightSide.Call call : use.calls) {
            int end = rule.text()
                            .closing(
                                    code.indexOf('(', call.at()), rule.section().end())
                    + 1;
            Matcher distance = DISTANCE.matcher(code).region(end, rule.section().end());
            if (!hasNumber(call) && distance.lookingAt() && isClearingLevel(rule, code, call.at())) {
                String method = distance.group(1).equals("-") ? "below" : "above";
                replace(use, call.at(), distance.end(), method, ", " + literal(distance.group(2)), edits);
            } else {
                replace(use, call.at(), end, hasNumber(call) ? "marked" : "inForce", "", edits);
            }
        }
        // .max(85) beside limit(85) would show a limit that is not in force
        RightSide.Call shown = use.finding.first(".max", ".min");
        if (shown != null
                && value(shown.argument(0)) != null
                && value(shown.argument(0)).equals(limitOf(rule))) {
            RightSide.Argument number = shown.argument(0);
            replace(use, number.at(), number.at() + number.written().length(), "inForce", "", edits);
        }
    }

    private static boolean isClearingLevel(RuleOutline rule, String code, int at) {
        String before = code.substring(rule.when(), at).stripTrailing();
        return rule.patterns().stream().anyMatch(pattern -> pattern.type() == Alert.class)
                && BEFORE_LEVEL.indexOf(before.charAt(before.length() - 1)) >= 0;
    }

    /** A size in bytes is often too large for the literal of an int. */
    private static String literal(String number) {
        return number.matches("[+-]?[\\d_]{10,}") ? number + "d" : number;
    }

    /** @param more further arguments, each after a comma */
    private void replace(Use use, int from, int to, String method, String more, List<TextEdit> edits) {
        RightSide.Argument number = numbers.get(use.level());
        String written = value(number) == null ? "0" : number.code();
        String call = "MarkedLimits.%s(%s, \"%s\", Severity.%s, %s%s)"
                .formatted(method, literal(written), use.alertType, use.severity.name(), about(use, from), more);
        edits.removeIf(edit -> edit.from() >= from && edit.to() <= to);
        edits.add(new TextEdit(
                from, to, call + use.rule.text().text().substring(from, to).replaceAll("[^\n]", "")));
    }

    /** A compiled constraint with its limits as they were written. */
    public static String asWritten(String constraint) {
        return COMPILED.matcher(constraint).replaceAll(call -> switch (call.group(1)) {
            case "marked" -> NAME + "(" + call.group(2).replace("d", "") + ")";
            case "below" -> NAME + "() - " + call.group(3).replace("d", "");
            case "above" -> NAME + "() + " + call.group(3).replace("d", "");
            default -> NAME + "()";
        });
    }
}
