package io.tocsin.evaluate.parse;

import io.tocsin.model.Severity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The right side of a rule as the calls in it, in the order written. {@code Finding.of("disk_full", $u).holdFor("5m")} are the
 * calls {@code Finding.of} and {@code .holdFor}.
 */
public final class RightSide {
    private static final Pattern CALL = Pattern.compile(
            "(?<![\\w$])" + "(?:new\\s+|\\.\\s*)?[A-Za-z_$][\\w$]*+(?:\\s*\\.\\s*[A-Za-z_$][\\w$]*+)*+\\s*+(?=\\()");

    private static final Pattern DOT = Pattern.compile("(?:(?<!\\s)\\s++)?\\.\\s*");
    private static final Pattern TYPE_ENDING = Pattern.compile("[^?]*\\+\\s*+\"(\\w++)\"");
    private static final Pattern SPACES = Pattern.compile("\\s+");

    private final List<Call> calls;

    private RightSide(List<Call> calls) {
        this.calls = List.copyOf(calls);
    }

    static RightSide of(DrlText text, int from, int to, RuleFunctions functions) {
        List<Call> found = new ArrayList<>();
        Matcher call = CALL.matcher(text.code()).region(from, to);
        call.useTransparentBounds(true);
        while (call.find()) {
            String name = SPACES.matcher(DOT.matcher(call.group().strip()).replaceAll("."))
                    .replaceAll(" ");
            found.add(new Call(name, call.start(), arguments(text, call.end(), to, functions)));
        }
        return new RightSide(found);
    }

    /** The right sides of all rules in a text, which includes the functions that they use. The rules that they build on do not count. */
    public static RightSide of(String drl) {
        DrlText text = new DrlText("", FactGraph.ownText(drl));
        return of(text, 0, text.text().length(), new RuleFunctions(List.of(text)));
    }

    /** The calls of each {@code insertLogical} by themselves. */
    public List<RightSide> conclusions() {
        List<RightSide> conclusions = new ArrayList<>();
        int start = 0;
        for (int i = 1; i <= calls.size(); i++) {
            if (i == calls.size() || calls.get(i).name().equals("insertLogical")) {
                conclusions.add(new RightSide(calls.subList(start, i)));
                start = i;
            }
        }
        return conclusions;
    }

    /** Those of the conclusions that are findings. */
    public List<RightSide> findings() {
        return conclusions().stream().filter(one -> one.finding() != null).toList();
    }

    /** The severity of a finding; null if it is computed. */
    public Severity severity() {
        if (first(".change") != null) {
            return Severity.INFO;
        }
        Call call = first(".info", ".warning", ".critical", ".severity");
        if (call == null && first(".keepsOpen") != null) {
            return null;
        }
        return call == null
                ? Severity.WARNING
                : Severity.ofWord(call.name().substring(1)).orElse(null);
    }

    /** Whether there are findings, and each is about a whole cluster. */
    public boolean findsAboutCluster() {
        return !findings().isEmpty() && findings().stream().allMatch(one -> one.first("Finding.ofCluster") != null);
    }

    /**
     * A call.
     *
     * @param name {@code minutes}, {@code Finding.of}, {@code new Route}, or {@code .holdFor} for a call on what another returned
     * @param at where the name begins
     */
    public record Call(String name, int at, List<Argument> arguments) {
        /** The argument at an index, from 0; an empty one if there are fewer. */
        public Argument argument(int index) {
            return index < arguments.size() ? arguments.get(index) : new Argument("", "", at);
        }
    }

    /**
     * An argument of a call, or a value that a constraint compares with.
     *
     * @param code as written, or the value of the constant that it calls
     * @param written as written, without comments
     * @param at where it begins
     */
    public record Argument(String code, String written, int at) {
        private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"");

        /** The text between the quotes; null if this is no text literal. */
        public String literal() {
            Matcher literal = LITERAL.matcher(code);
            return literal.matches() ? literal.group(1) : null;
        }
    }

    private static List<Argument> arguments(DrlText text, int open, int to, RuleFunctions functions) {
        List<Argument> arguments = new ArrayList<>();
        int end = text.closing(open, to);
        int start = open + 1;
        for (int i = start; i <= end && i < to; i++) {
            char c = text.code().charAt(i);
            if (c == ',' || i == end) {
                int at = text.skipSpaces(start, i);
                String written =
                        text.uncommented().subSequence(at, i).toString().strip();
                arguments.add(new Argument(functions.resolved(written), written, at));
                start = i + 1;
            } else if ("([{".indexOf(c) >= 0) {
                i = text.closing(i, end);
            }
        }
        return arguments;
    }

    /** The calls with one of these names. */
    public List<Call> calls(String... names) {
        return calls.stream()
                .filter(call -> List.of(names).contains(call.name()))
                .toList();
    }

    /** The first call with one of these names; null if there is none. */
    public Call first(String... names) {
        List<Call> found = calls(names);
        return found.isEmpty() ? null : found.get(0);
    }

    /** Every call. */
    public List<Call> calls() {
        return calls;
    }

    /** The call that makes the finding of one {@linkplain #conclusions conclusion}; null if it is something else. */
    public Call finding() {
        return first("Finding.of", "Finding.ofCluster");
    }

    /** The types of the alerts that are raised, as far as they are written as text. */
    public Set<String> alertTypes() {
        return literals(0, "Finding.of", "Finding.ofCluster");
    }

    /** Those, and a pattern for each type that ends in a text: {@code *_work_stopped} for {@code $program + "_work_stopped"}. */
    public Set<String> alertTypePatterns() {
        Set<String> patterns = alertTypes();
        calls("Finding.of", "Finding.ofCluster").stream()
                .map(call -> TYPE_ENDING.matcher(call.argument(0).code()))
                .filter(Matcher::matches)
                .forEach(ending -> patterns.add("*" + ending.group(1)));
        return patterns;
    }

    /** Whether a type is one of the {@link #alertTypePatterns}, or fits one. */
    public boolean raises(String alertType) {
        return alertTypePatterns().stream()
                .anyMatch(
                        type -> type.startsWith("*") ? alertType.endsWith(type.substring(1)) : type.equals(alertType));
    }

    /** The receivers that alerts are routed to, as far as they are written as text. */
    public Set<String> receivers() {
        return literals(1, "new Route");
    }

    /** The recovery actions that are needed, as far as they are written as text. */
    public Set<String> actions() {
        Set<String> actions = new LinkedHashSet<>();
        conclusions().stream()
                .filter(one -> !one.recoversIfConfigured())
                .forEach(one -> actions.addAll(one.literals(1, "new Recovery")));
        return actions;
    }

    /** Whether its recovery actions are tried only if they are configured. */
    public boolean recoversIfConfigured() {
        return first(".ifConfigured") != null;
    }

    /** The names in the steps that are concluded, as far as they are written as text. */
    public List<String> stepNames() {
        return calls(".to").stream()
                .flatMap(to -> to.arguments().stream())
                .map(Argument::literal)
                .filter(name -> name != null && !name.isEmpty())
                .toList();
    }

    /** Whether an escalation is concluded. */
    public boolean escalates() {
        return first("new Escalation", "Escalation.step") != null;
    }

    private Set<String> literals(int index, String... names) {
        Set<String> literals = new LinkedHashSet<>();
        for (Call call : calls(names)) {
            String literal = call.argument(index).literal();
            if (literal != null && !literal.isEmpty()) {
                literals.add(literal.replace("\\\"", "\"").replace("\\\\", "\\"));
            }
        }
        return literals;
    }
}
