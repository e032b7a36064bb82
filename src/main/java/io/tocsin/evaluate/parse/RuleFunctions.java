package io.tocsin.evaluate.parse;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The functions of all rule files, which share one name space. A <em>constant</em> is a function without parameters that
 * returns a literal. Checks and left sides take its value for its call, so that it behaves like the number or text itself.
 */
public final class RuleFunctions {
    private static final Pattern CALL = Pattern.compile("(?<![\\w$])([a-z][\\w$]*+)\\s*+\\((\\s*+\\))?");

    private final List<RuleFunction> all = new ArrayList<>();
    /** Of two functions with one name, the first. */
    private final Map<String, RuleFunction> byName = new LinkedHashMap<>();

    private final Map<String, String> constants = new HashMap<>();
    private final Map<String, Set<String>> callees = new HashMap<>();

    private final Set<String> filesWithMarks = new HashSet<>();
    private final DeclaredTypes declared;

    /** Collects the functions of these files. One with a reserved name cannot be called. */
    public RuleFunctions(Collection<DrlText> files) {
        declared = new DeclaredTypes(files);
        files.forEach(file -> all.addAll(RuleFunction.in(file)));
        all.stream()
                .filter(one -> !one.name().isEmpty() && !RuleSymbols.isReserved(one.name()))
                .forEach(one -> byName.putIfAbsent(one.name(), one));
        byName.forEach((name, one) -> {
            constants.put(name, one.constant());
            callees.put(name, called(one.text(), one.parameters(), one.section().end()));
        });
        files.stream().filter(file -> LimitMarks.areIn(file, this)).forEach(file -> filesWithMarks.add(file.file()));
    }

    /** Whether {@code limit} is the {@linkplain LimitMarks mark of a limit} in a file, and so no function. */
    boolean marksLimits(String file) {
        return filesWithMarks.contains(file);
    }

    /** The fact types that the same files declare. */
    public DeclaredTypes declared() {
        return declared;
    }

    /** Every function as written, also those with errors. */
    public List<RuleFunction> all() {
        return all;
    }

    /** The function of a name; null if there is none. */
    public RuleFunction get(String name) {
        return byName.get(name);
    }

    /** The names of the functions and of the helpers. */
    public TreeSet<String> withHelpers() {
        TreeSet<String> names = new TreeSet<>(RuleSymbols.helpers());
        names.addAll(byName.keySet());
        return names;
    }

    /** The functions that a function calls itself. */
    public Set<String> callees(String name) {
        return callees.getOrDefault(name, Set.of());
    }

    /** The functions that some code calls, and those that these call in turn, nearest first. */
    public List<RuleFunction> usedBy(DrlText text, int from, int to) {
        Set<String> used = called(text, from, to);
        Deque<String> open = new ArrayDeque<>(used);
        while (!open.isEmpty()) {
            callees(open.poll()).stream().filter(used::add).forEach(open::add);
        }
        return used.stream().map(byName::get).toList();
    }

    /** The names of the functions that some code calls itself. */
    public Set<String> called(DrlText text, int from, int to) {
        Set<String> names = new LinkedHashSet<>();
        calls(text, from, to).forEach(call -> names.add(call.group(1)));
        return names;
    }

    private List<MatchResult> calls(DrlText text, int from, int to) {
        if (byName.isEmpty()) {
            return List.of();
        }
        return CALL.matcher(text.code())
                .region(from, to)
                .useTransparentBounds(true)
                .results()
                .filter(call -> byName.containsKey(call.group(1)) && !isMethod(text, call.start()))
                .filter(call -> !(call.group(1).equals(LimitMarks.NAME) && marksLimits(text.file())))
                .toList();
    }

    private static boolean isMethod(DrlText text, int name) {
        int before = name - 1;
        while (before >= 0 && Character.isWhitespace(text.code().charAt(before))) {
            before--;
        }
        return before >= 0 && text.code().charAt(before) == '.';
    }

    /** The value of the constant that some code calls, if it is that call and nothing else; else the code. */
    String resolved(String code) {
        String value = !constants.isEmpty() && code.endsWith(")")
                ? constants.get(code.replaceFirst("(?<!\\s)\\s*+\\(\\s*+\\)$", ""))
                : null;
        return value == null ? code : value;
    }

    /** The edits that put the values of constants in place of their calls. The lines stay the same. */
    public List<TextEdit> inlining(DrlText text, int from, int to) {
        List<TextEdit> edits = new ArrayList<>();
        for (MatchResult call : calls(text, from, to)) {
            String value = constants.get(call.group(1));
            int next = text.skipSpaces(call.end(), to);
            boolean owner = next < to && text.code().charAt(next) == '.';
            if (value != null
                    && call.group(2) != null
                    && !owner
                    && !call.group().contains("\n")) {
                // two minus signs in a row would be one operator
                boolean apart =
                        value.startsWith("-") && call.start() > 0 && text.code().charAt(call.start() - 1) == '-';
                edits.add(new TextEdit(call.start(), call.end(), apart ? " " + value : value));
            }
        }
        return edits;
    }

    /** A part of a text with the values of constants in place of their calls. */
    public String inlined(DrlText text, int from, int to) {
        return TextEdit.apply(text.text(), from, to, inlining(text, from, to));
    }
}
