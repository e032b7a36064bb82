package io.tocsin.evaluate.parse;

import io.tocsin.evaluate.parse.DrlText.Section;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where the parts of one {@code accumulate} or {@code groupby} stand in a rule file. The syntax tree has these parts too, but
 * not their places.
 *
 * @param text the whole file
 * @param left the left side of its rule
 * @param whole from the keyword to the closing bracket
 * @param source the patterns that it goes over
 * @param results the key of a {@code groupby}, and the functions, each with the variable before it
 * @param arguments what stands between the brackets of each function; none if it has {@code init} and {@code action}
 * @param conditions the conditions after the last function
 */
public record AggregateText(
        DrlText text,
        Section left,
        Section whole,
        Section source,
        List<Section> results,
        List<Section> arguments,
        List<Section> conditions) {
    private static final Pattern KEYWORD = Pattern.compile("(?<![\\w$.])(accumulate|acc|groupby)\\s*\\(");
    private static final Pattern BINDING = Pattern.compile("(?:^|[(,;]|\\band\\b|\\))\\s*([\\w$]+)\\s*:");
    private static final Pattern NAME = Pattern.compile("(?<![\\w$.])[A-Za-z_$][\\w$]*");

    /** The aggregates of a left side in the order written, with those inside others. */
    public static List<AggregateText> in(DrlText text, Section left) {
        List<AggregateText> found = new ArrayList<>();
        Matcher keyword = KEYWORD.matcher(text.code()).region(left.start(), left.end());
        while (keyword.find()) {
            int close = text.closing(keyword.end() - 1, left.end());
            List<Section> parts = parts(text, new Section(keyword.end(), close));
            if (close < left.end() && parts.size() > 1) {
                Section whole = new Section(keyword.start(), close + 1);
                found.add(of(text, left, whole, parts, keyword.group(1).equals("groupby")));
            }
        }
        return found;
    }

    private static AggregateText of(DrlText text, Section left, Section whole, List<Section> parts, boolean grouped) {
        int firstFunction = grouped ? 2 : 1;
        if (text.find("init", parts.get(1).start(), parts.get(1).end())
                == text.skipSpaces(parts.get(1).start(), parts.get(1).end())) {
            return new AggregateText(text, left, whole, parts.get(0), List.of(), List.of(), List.of());
        }
        int end = Math.min(firstFunction + 1, parts.size());
        while (end < parts.size() && text.code().charAt(parts.get(end).start() - 1) == ',') {
            end++;
        }
        List<Section> arguments = new ArrayList<>();
        for (Section function : parts.subList(firstFunction, end)) {
            int open = text.code().toString().indexOf('(', function.start());
            if (open >= 0 && open < function.end()) {
                arguments.add(new Section(open + 1, text.closing(open, function.end())));
            }
        }
        return new AggregateText(
                text, left, whole, parts.get(0), parts.subList(1, end), arguments, parts.subList(end, parts.size()));
    }

    /** Splits at the commas and semicolons that are outside any brackets, and leaves out blank parts. */
    static List<Section> parts(DrlText text, Section all) {
        return parts(text, all, ",;");
    }

    /** The same with other separators. */
    static List<Section> parts(DrlText text, Section all, String separators) {
        List<Section> parts = new ArrayList<>();
        int start = all.start();
        for (int i = start; i <= all.end(); i++) {
            char c = i < all.end() ? text.code().charAt(i) : separators.charAt(0);
            if ("([{".indexOf(c) >= 0) {
                i = Math.min(text.closing(i, all.end()), all.end() - 1);
            } else if (separators.indexOf(c) >= 0) {
                if (text.skipSpaces(start, i) < i) {
                    parts.add(new Section(start, i));
                }
                start = i + 1;
            }
        }
        return parts;
    }

    /** The variables that hold its key and results. */
    Set<String> resultNames() {
        Set<String> names = new HashSet<>();
        for (Section result : results) {
            Matcher binding = BINDING.matcher(code(result));
            if (binding.lookingAt()) {
                names.add(binding.group(1));
            }
        }
        return names;
    }

    /**
     * Whether a condition is about neither a result nor an earlier variable, such as {@code value > 3}. Drools accepts such a
     * condition and never tests it.
     */
    public boolean isWithoutEffect(Section condition) {
        Set<String> names = names(text, condition);
        if (names.stream().anyMatch(resultNames()::contains)) {
            return false;
        }
        Set<String> earlier = bound(text, new Section(left.start(), whole.start()));
        Set<String> inner = bound(text, source);
        return names.contains("this")
                || names.stream().noneMatch(earlier::contains)
                || names.stream().anyMatch(name -> inner.contains(name) && !earlier.contains(name));
    }

    /** The variables that a part of a left side binds. */
    static Set<String> bound(DrlText text, Section part) {
        return BINDING.matcher(text.code().subSequence(part.start(), part.end()))
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }

    /** The names in an expression, without those after a dot. */
    static Set<String> names(DrlText text, Section expression) {
        return NAME.matcher(text.code().subSequence(expression.start(), expression.end()))
                .results()
                .map(found -> found.group())
                .collect(Collectors.toSet());
    }

    /** The code of an expression without what is inside its brackets. */
    public static String outline(DrlText text, Section expression) {
        StringBuilder outline = new StringBuilder();
        for (int i = expression.start(); i < expression.end(); i++) {
            char c = text.code().charAt(i);
            outline.append(c);
            if ("([{".indexOf(c) >= 0) {
                i = text.closing(i, expression.end()) - 1;
            }
        }
        return outline.toString();
    }

    /** A part without comments, the insides of quotes and the spaces around it. */
    String code(Section part) {
        return text.code().subSequence(part.start(), part.end()).toString().strip();
    }
}
