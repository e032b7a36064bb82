package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import io.tocsin.evaluate.parse.KeepingJoins.Selection;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.Severity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes the rules that {@code .staysWhile(…)} and {@code .clear(…)} stand for, and appends them to their file. Each matches the open
 * alert, as a rule that keeps an alert open does when a person writes it. So checks, {@code why}, restarts and exceptions treat it
 * like any other rule. Its problems are reported in the line of the call.
 *
 * <pre>{@code
 * insertLogical(Finding.of("link_down", $w).warning("no link").staysWhile(Metric(name == "carrier", value == 0)));
 *
 * rule "a card has lost its link (stays)"
 * when
 *     $kept : Alert(alertType == "link_down", this.hasFiredAs(Severity.WARNING), $keptSubject : subject)
 *     $still : Metric(name == "carrier", value == 0, subject == $keptSubject)
 * then
 *     insertLogical(Finding.of("link_down", $still).keepsOpen($kept).warning("no link"));
 * end
 * }</pre>
 *
 * <p>The example leaves out that the rule also goes on holding an alert of a lower severity, without raising it. That happens when
 * somebody edits the finding's severity while its alert is held.
 */
public final class KeepingRules {
    private static final String STAYS_WHILE = "staysWhile";
    static final String ALERT = "$kept : Alert(";
    static final String OR_KEPT_BY = " || this.isRaisedBy(";
    static final String NOT_ABOVE = ".notAbove($kept)";

    private static final Pattern TITLE =
            Pattern.compile("rule\\s*+(?:\"((?:[^\"\\\\\\n]|\\\\.)*+)\"|'([^'\"\\n]*+)'|([\\w$]++))");

    /** The start of the first argument of {@code staysWhile}: a variable, the type, and a bracket or {@code .class}. */
    private static final Pattern FACT =
            Pattern.compile("\\s*+(?:(\\$\\w++)\\s*+:\\s*+)?([A-Z]\\w*+)\\s*+(\\(|\\.\\s*+class\\b)");

    /** What may follow that pattern. */
    private static final Pattern FURTHER = Pattern.compile("(?s)\\s*+(?:and\\b\\s*+(.++))?");

    /** The end of a computed type, as in {@code $program + "_work_stopped"}. */
    private static final Pattern TYPE_ENDING = Pattern.compile("[^?]*\\+\\s*+(\"\\w++\")");

    private static final Pattern TEXTS_AND_LABELS =
            Pattern.compile("(?:\" *+\"|label\\(\\$kept, *+\" *+\"\\)|[+\\s])++");

    private static final String NUMBER = "\\d[\\d_]*+(?:\\.\\d++)?(?:[eE][+-]?\\d{1,3})?";
    private static final Pattern LEVEL =
            Pattern.compile("(?:limit\\s*+\\(\\s*+\\)\\s*+([+-])\\s*+(" + NUMBER + ")|(-?" + NUMBER + "))");
    private static final Pattern COMPARED =
            Pattern.compile("([<>]=?)\\s*+limit\\s*+\\(\\s*+(-?" + NUMBER + ")\\s*+\\)(?=\\s*+[,)])");
    private static final Pattern LIMIT = Pattern.compile("(?<![\\w$.])limit\\s*+\\([^()]*+\\)");

    private final DrlText text;
    private final RuleFunctions functions;
    private final List<RuleProblem> problems;
    private final StringBuilder appended = new StringBuilder();

    /** The name of the rule for which lines are being appended. */
    private String source;

    /** For each appended line, the line of the file that it stands for. */
    private final List<DrlText.Origin> origins = new ArrayList<>();

    /** A call with the rule and the finding that it belongs to. */
    private record Ending(Section call, String title, Section rule, int when, int then, RightSide finding) {
        RightSide.Argument type() {
            return finding.finding().argument(0);
        }
    }

    private KeepingRules(DrlText text, RuleFunctions functions, List<RuleProblem> problems) {
        this.text = text;
        this.functions = functions;
        this.problems = problems;
    }

    /** A file with the rules that its findings ask for. A call with an error is added to the problems, and gives no rule. */
    static DrlText appendedTo(DrlText file, RuleFunctions functions, List<RuleProblem> problems) {
        KeepingRules rules = new KeepingRules(file, functions, problems);
        file.rules().forEach(rules::addThoseOf);
        return rules.origins.isEmpty() ? file : file.appended(rules.appended.toString(), rules.origins);
    }

    private void addThoseOf(Section rule) {
        List<Section> calls = text.endings(rule);
        Matcher title = TITLE.matcher(text.uncommented()).region(rule.start(), rule.end());
        if (calls.isEmpty() || !title.lookingAt()) {
            return;
        }
        int when = text.find("when", rule.start(), rule.end());
        int then = text.find("then", rule.start(), rule.end());
        if (when < 0 || when > then || RuleAttributes.isDisabled(text, rule.start(), when)) {
            return;
        }
        String name =
                title.group(1) != null ? title.group(1) : title.group(2) != null ? title.group(2) : title.group(3);
        List<RightSide> conclusions =
                RightSide.of(text, then, rule.end(), functions).conclusions();
        int stays = 0;
        int clears = 0;
        for (Section call : calls) {
            RightSide finding = conclusions.stream()
                    .filter(one -> one.calls().get(0).at() < call.start())
                    .reduce((earlier, later) -> later)
                    .filter(one -> one.finding() != null)
                    .orElse(null);
            Ending ending = new Ending(call, name, rule, when, then, finding);
            if (finding == null) {
                report(call.start() + 1, "only a finding can say when it ends", "write this after Finding.of(…)");
            } else if (written(call).startsWith(STAYS_WHILE, 1)) {
                addStays(ending, name + " (stays" + (++stays == 1 ? "" : " " + stays) + ")");
            } else {
                addClear(ending, name + " (clear" + (++clears == 1 ? "" : " " + clears) + ")");
            }
        }
    }

    private void addStays(Ending ending, String name) {
        int open = text.text().indexOf('(', ending.call.start()) + 1;
        DrlText arguments = new DrlText("", text.text().substring(open, ending.call.end() - 1));
        int length = arguments.text().length();
        Matcher fact = FACT.matcher(arguments.code());
        boolean named = fact.lookingAt();
        boolean constrained = named && fact.group(3).equals("(");
        int end = !named ? 0 : constrained ? arguments.closing(fact.end() - 1, length) + 1 : fact.end();
        int comma = firstComma(arguments, end);
        Matcher further = FURTHER.matcher(arguments.code()).region(Math.min(end, comma), comma);
        if (!named || !further.matches()) {
            report(
                    open,
                    "staysWhile takes a pattern, further ones after \"and\", and then a message if you like",
                    "write it as in .staysWhile(Metric(name == \"workers\", value == 0))");
            return;
        }
        Class<?> type = functions.declared().factType(fact.group(2));
        Section inside = new Section(fact.end(), constrained ? end - 1 : end);
        List<String> joins = type == null
                ? List.of()
                : KeepingJoins.of(type, Selection.of(fact.group(2), arguments, inside, functions), selection(ending));
        if (joins == null) {
            report(
                    open + fact.start(2),
                    fact.group(2) + " has no subject, so it is not clear which alert it keeps open",
                    "name a reading, a window, a total, a trend, a source or a declared fact");
            return;
        }
        if (joins.equals(List.of(KeepingJoins.AGREES)) && DeclaredFact.isDeclared(type)) {
            joins = KeepingJoins.withSameLabels(labelsOfOwnSeries(ending, fact.group(2)));
        }
        String variable = fact.group(1) == null ? "$still" : fact.group(1);
        String own = arguments
                .uncommented()
                .subSequence(inside.start(), inside.end())
                .toString();
        String about = type == null || DeclaredFact.isDeclared(type) ? "$kept.node()" : variable;
        int line = text.line(ending.call.start());
        begin(ending, name);
        add("when\n    " + openAlert(ending, name) + KeepingJoins.bindings(joins) + ")", line);
        String separator = own.isBlank() || joins.isEmpty() ? "" : ", ";
        String constraints = own.stripTrailing() + separator + String.join(", ", joins);
        addCopy("    " + variable + " : " + fact.group(2) + "(", constraints + ")", open + fact.end());
        if (further.group(1) != null) {
            addCopy("    ", arguments.uncommented().subSequence(further.start(1), comma), open + further.start(1));
        }
        String message = arguments.compact(new Section(Math.min(comma + 1, length), length));
        add("then\n    insertLogical(" + keepingFinding(ending, about, message) + notAbove(ending) + ");\nend", line);
    }

    /** The fields of a declared fact into which all rules of this file that conclude it copy that label of the finding's own metric. */
    private List<String> labelsOfOwnSeries(Ending ending, String type) {
        Selection found = ending.finding.first(".subject", ".label") == null ? selection(ending) : Selection.NONE;
        List<String> fields = functions.declared().declaration(type).fields();
        List<String> copied = new ArrayList<>(fields);
        boolean concluded = false;
        for (Section rule : text.rules()) {
            int when = text.find("when", rule.start(), rule.end());
            int then = text.find("then", rule.start(), rule.end());
            if (when < 0 || when > then) {
                continue;
            }
            for (RightSide.Call call :
                    RightSide.of(text, then, rule.end(), functions).calls("new " + type)) {
                concluded = true;
                List<PatternText> patterns = PatternText.in(text, new Section(when, then));
                boolean own = patterns.stream()
                        .allMatch(one -> found.hasSeriesOf(Selection.of(one.type(), text, one.inside(), functions)));
                copied.removeIf(field -> !own
                        || !field.equals(FieldValue.labelIn(
                                unbound(call.argument(fields.indexOf(field)).written(), patterns))));
            }
        }
        return concluded ? copied : List.of();
    }

    private String unbound(String code, List<PatternText> patterns) {
        return patterns.stream()
                .filter(pattern -> pattern.bindings().containsKey(code))
                .map(pattern -> text.compact(pattern.bindings().get(code)))
                .findFirst()
                .orElse(code);
    }

    /** The first comma outside of brackets from an offset on; the end if there is none. */
    private static int firstComma(DrlText arguments, int from) {
        int length = arguments.text().length();
        int at = from;
        while (at < length && arguments.code().charAt(at) != ',') {
            at = "([".indexOf(arguments.code().charAt(at)) >= 0 ? arguments.closing(at, length) + 1 : at + 1;
        }
        return Math.min(at, length);
    }

    /** What the pattern selects that a finding is about. */
    private Selection selection(Ending ending) {
        String about = ending.finding.finding().argument(1).code();
        RightSide.Call subject = ending.finding.first(".subject");
        return PatternText.in(text, new Section(ending.when, ending.then)).stream()
                .filter(pattern -> subject == null
                        ? about.equals(pattern.variable())
                        : givesSubject(pattern, subject.argument(0).code()))
                .map(pattern -> declaresSubject(pattern)
                        ? Selection.BORROWED
                        : Selection.of(pattern.type(), text, pattern.inside(), functions))
                .findFirst()
                .orElse(
                        subject != null || about.matches("[\\w$]+\\.(?!node|cluster)\\w+\\(\\)")
                                ? Selection.BORROWED
                                : Selection.NONE);
    }

    private boolean declaresSubject(PatternText pattern) {
        FactDeclaration fact = functions.declared().declaration(pattern.type());
        return fact != null && fact.fields().contains("subject");
    }

    private boolean givesSubject(PatternText pattern, String code) {
        Section bound = pattern.bindings().get(code);
        return bound == null
                ? code.equals(pattern.variable() + ".subject()")
                : text.compact(bound).equals("subject");
    }

    /** @param message the one that the author has given for this time; empty if there is none */
    private String keepingFinding(Ending ending, String about, String message) {
        RightSide finding = ending.finding;
        Severity severity = finding.severity();
        String words = message.isEmpty() ? sameMessage(finding) : message;
        String type = ending.type().literal() == null
                ? "$kept.alertType()"
                : ending.type().code();
        return "Finding.of(" + type + ", " + about + ")"
                + (severity == null
                        ? ".keepsOpen($kept, " + words + ")"
                        : ".keepsOpen($kept)." + severity.wire() + "(" + words + ")")
                + finding.calls(".quietFor", ".runbook", ".work").stream()
                        .filter(call -> call.argument(0).literal() != null)
                        .map(call -> call.name() + "(" + call.argument(0).code() + ")")
                        .collect(Collectors.joining());
    }

    /**
     * The finding's own message, if that is made of texts and of labels that the alert has too. Any other needs the variables of a
     * rule that no longer matches, so the alert then keeps what it has said last.
     */
    private static String sameMessage(RightSide finding) {
        RightSide.Call worded = finding.first(".info", ".warning", ".critical");
        String about = "label(" + finding.finding().argument(1).code() + ",";
        DrlText words =
                new DrlText("", worded == null ? "" : worded.argument(0).code().replace(about, "label($kept,"));
        return TEXTS_AND_LABELS.matcher(words.code()).matches()
                ? words.compact(new Section(0, words.text().length()))
                : "$kept.message()";
    }

    /** The pattern of the alert that has fired, without its closing bracket. A computed type is known only by its rule. */
    private static String openAlert(Ending ending, String name) {
        Matcher end = TYPE_ENDING.matcher(ending.type().code());
        String type = ending.type().literal() != null
                ? "alertType == " + ending.type().code()
                : (end.matches() ? "alertType.endsWith(" + end.group(1) + "), " : "") + "this.isRaisedBy(\""
                        + ending.title + "\")";
        Severity severity = ending.finding.severity();
        return ALERT + type + ", this.hasFiredAs(Severity." + (severity == null ? Severity.INFO : severity).name() + ")"
                + (severity == null ? "" : OR_KEPT_BY + '"' + name + "\")");
    }

    private static String notAbove(Ending ending) {
        return ending.finding.severity() == null ? "" : NOT_ABOVE;
    }

    private void addClear(Ending ending, String name) {
        List<MatchResult> marks = COMPARED.matcher(text.code())
                .region(ending.when, ending.then)
                .results()
                .toList();
        String figure = marks.size() == 1 ? figureBefore(marks.get(0).start(), ending.when) : null;
        String subject = subject(ending);
        if (figure == null || subject == null) {
            report(
                    ending.call.start() + 1,
                    "clear needs one comparison with a marked limit, and a finding about a series",
                    "write them as in usagePercent > limit(85) and Finding.of(type, $fact), or use .staysWhile(…)");
            return;
        }
        MatchResult mark = marks.get(0);
        String level = level(ending, mark);
        if (level == null) {
            return;
        }
        // within the limit only, so that the alert has one reason at a time
        String within =
                (mark.group(1).startsWith(">") ? "<" : ">") + (mark.group(1).endsWith("=") ? "" : "=");
        List<TextEdit> edits = new ArrayList<>();
        edits.add(new TextEdit(
                mark.start(), mark.end(), mark.group(1) + " " + level + ", " + figure + " " + within + " limit()"));
        int close = text.closing(
                text.text().indexOf('(', ending.finding.calls().get(0).at()), ending.rule.end());
        int start = ending.finding.calls().get(0).at();
        for (RightSide.Call hold : ending.finding.calls(".holdFor")) {
            int end = text.closing(text.text().indexOf('(', hold.at()), close) + 1;
            edits.add(new TextEdit(hold.at(), end, ""));
        }
        for (RightSide.Call shown : ending.finding.calls(".max", ".min")) {
            RightSide.Argument limit = shown.argument(0);
            if (LIMIT.matcher(limit.code()).matches() || limit.code().equals(mark.group(2))) {
                edits.add(new TextEdit(limit.at(), limit.at() + limit.written().length(), level));
            }
        }
        edits.add(new TextEdit(close, close, notAbove(ending)));
        begin(ending, name);
        addCopy("", edited(ending.when, ending.then, edits), ending.when);
        add("    " + openAlert(ending, name) + ", subject == " + subject + ")\nthen", text.line(ending.call.start()));
        addCopy("    ", edited(start, Math.min(close + 1, ending.rule.end()), edits) + ";", start);
        add("end", text.line(ending.call.start()));
    }

    private String edited(int from, int to, List<TextEdit> edits) {
        return TextEdit.apply(
                text.uncommented(),
                from,
                to,
                edits.stream()
                        .filter(edit -> edit.from() >= from && edit.to() <= to)
                        .toList());
    }

    /** The left side of the comparison whose operator is at an offset; null if that is not a constraint by itself. */
    private String figureBefore(int operator, int when) {
        int start = operator;
        for (int depth = 0; start > when; start--) {
            char c = text.code().charAt(start - 1);
            if (depth == 0 && "(,;".indexOf(c) >= 0) {
                break;
            }
            depth += ")]".indexOf(c) >= 0 ? 1 : "([".indexOf(c) >= 0 ? -1 : 0;
        }
        Section figure = new Section(start, operator);
        return text.code(figure).matches("(?s).*[|&].*")
                ? null
                : text.compact(figure).replaceFirst("^\\$\\w++ ?: ?", "");
    }

    /** The code that gives the subject of a finding; null if it is about no fact that has one. */
    private String subject(Ending ending) {
        RightSide.Call own = ending.finding.first(".subject");
        if (own != null && !own.argument(0).code().isEmpty()) {
            return own.argument(0).written();
        }
        String about = ending.finding.finding().argument(1).code();
        Matcher bound = Pattern.compile(Pattern.quote(about) + "\\s*+:\\s*+([A-Z]\\w*+)\\s*+\\(")
                .matcher(text.code())
                .region(ending.when, ending.then);
        Class<?> type = !about.isEmpty() && bound.find() ? FactTypes.type(bound.group(1)) : null;
        return type != null && FactTypes.fields(type).contains("subject") ? about + ".subject()" : null;
    }

    /** The clearing level as a distance from the limit, so that it follows exceptions; null after reporting that it is wrong. */
    private String level(Ending ending, MatchResult mark) {
        int open = text.text().indexOf('(', ending.call.start()) + 1;
        String written = text.text().substring(open, ending.call.end() - 1).strip();
        Matcher level = LEVEL.matcher(functions.resolved(written));
        if (!level.matches()) {
            report(open, "clear takes one number", "write it as in .clear(80), or as a distance: .clear(limit() - 5)");
            return null;
        }
        BigDecimal distance = level.group(3) == null
                ? number(level.group(1) + level.group(2))
                : number(level.group(3)).subtract(number(mark.group(2)));
        boolean maximum = mark.group(1).startsWith(">");
        if (distance.signum() == (maximum ? 1 : -1)) {
            report(
                    open,
                    "the alert would be clear at " + written + ", which is " + (maximum ? "above" : "below")
                            + " its limit of " + mark.group(2),
                    "write a number " + (maximum ? "below" : "above") + " the limit, or a distance: .clear(limit() "
                            + (maximum ? "-" : "+") + " 5)");
            return null;
        }
        return "limit() " + (maximum ? "- " : "+ ") + distance.abs().toPlainString();
    }

    private static BigDecimal number(String code) {
        return new BigDecimal(code.replace("_", ""));
    }

    private void begin(Ending ending, String name) {
        source = ending.title.replaceAll("\\\\(.)", "$1");
        RightSide.Call runbook = ending.finding.first(".runbook");
        String named = runbook == null ? null : runbook.argument(0).literal();
        String comment = "/** Keeps the alert open, as its finding asks. Runbook: "
                + (named == null || named.contains("*/") ? "none, the alert keeps its own" : named) + " */";
        add("\n" + comment + "\nrule \"" + name + "\"", text.line(ending.call.start()));
    }

    /** Appends lines that all stand for one line of the file. */
    private void add(String lines, int origin) {
        for (String line : lines.split("\n", -1)) {
            appended.append('\n').append(line);
            origins.add(new DrlText.Origin(origin, 0, source));
        }
    }

    /** Appends code that stands at an offset of the file, after some text, so that an error in it is reported there. */
    private void addCopy(String before, CharSequence code, int from) {
        int line = text.line(from);
        int shift = from - text.offset(line, 1) - before.length();
        for (String one : (before + code).split("\n", -1)) {
            if (!one.isBlank()) {
                appended.append('\n').append(one.stripTrailing());
                origins.add(new DrlText.Origin(line, shift, source));
            }
            line++;
            shift = 0;
        }
    }

    private String written(Section part) {
        return text.text().substring(part.start(), part.end());
    }

    private void report(int at, String what, String hint) {
        problems.add(text.problem(at, what, hint));
    }
}
