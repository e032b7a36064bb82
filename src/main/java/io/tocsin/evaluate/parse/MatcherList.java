package io.tocsin.evaluate.parse;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.BoundedRegex;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads several label matchers from one text, with or without braces around them: {@code code=~5.., method!="GET"}. */
public final class MatcherList {
    /** One matcher: it ends at a comma or space that is neither in quotes nor beside its operator. */
    private static final Pattern MATCHER = Pattern.compile("(?:\"(?:[^\"\\\\]|\\\\.)*+\"?"
            + "|(?:(?<!\\s)\\s++)?(?:=~|!~|!=|=)(?:\\s++(?![^\\s,\"=!]++\\s*+[=!]))?|[^\\s,\"])++");

    private MatcherList() {}

    /**
     * The matchers of a text.
     *
     * @throws IllegalArgumentException if one cannot be read, or is probably not meant as it is written
     */
    public static List<LabelMatcher> parse(String text) {
        return text.isEmpty() ? List.of() : parse(text, (matcher, quoted) -> {});
    }

    /**
     * Tests whether labels, given by their names, satisfy all matchers.
     *
     * @throws IllegalArgumentException if an expression is invalid
     */
    public static Predicate<UnaryOperator<String>> compile(List<LabelMatcher> matchers) {
        Predicate<UnaryOperator<String>> all = labels -> true;
        for (LabelMatcher matcher : matchers) {
            Predicate<String> value =
                    matcher.isRegex() ? BoundedRegex.compile(matcher.value())::matches : matcher.value()::equals;
            all = all.and(labels -> value.test(labels.apply(matcher.name())) == matcher.isEqual());
        }
        return all;
    }

    /** Reads them as {@link #parse(String)} does, and shows each matcher to a reviewer, with whether its value is in quotes. */
    public static List<LabelMatcher> parse(String text, BiConsumer<LabelMatcher, Boolean> review) {
        if (text.replaceAll("\"(?:[^\"\\\\]|\\\\.)*+\"", "\"\"").matches(".*[=~]\\s*['‘’“”„].*")) {
            throw new IllegalArgumentException("a value is in single or typographic quotes; write \" or no quotes");
        }
        List<LabelMatcher> matchers = new ArrayList<>();
        Matcher next = MATCHER.matcher(text.replaceFirst("^\\{(.*)}$", "$1"));
        while (next.find()) {
            LabelMatcher matcher = LabelMatcher.parse(next.group());
            boolean quoted = next.group().endsWith("\"");
            if (!matcher.isRegex() && !quoted && matcher.value().matches("[=~].*|(?>.*?[|*]).*")) {
                throw new IllegalArgumentException(next.group() + " compares with the text " + matcher.value()
                        + "; write = before a value and =~ before an expression, or put the text into quotes");
            }
            review.accept(matcher, quoted);
            matchers.add(matcher);
        }
        return matchers;
    }
}
