package io.tocsin.collect.probe;

import io.tocsin.model.BoundedRegex;
import io.tocsin.model.Limit;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Searches a response for the regular expression of an HTTP probe, with a bound on the work. The expression has Java's syntax,
 * whose matcher backtracks and can take for ever. When that has read too much, RE2 looks for the last match in linear time. RE2
 * reads some expressions differently, such as {@code [a&&b]} or a dot before a carriage return, so its match counts only if Java's
 * matcher finds one from there too.
 */
final class BodySearch {
    @Limit("steps of the search for a probe's regular expression")
    private static final int MOST_STEPS = 200_000_000;

    private static final Set<String> LEADING_FLAGS = Set.of("", "(?i)", "(?s)", "(?is)", "(?si)");

    /** The result of a search. */
    enum Result {
        FOUND,
        NOT_FOUND,
        /** The search was given up, and RE2 does not accept the expression, or its match could not be confirmed. */
        TOO_COSTLY
    }

    private final Pattern wanted;

    BodySearch(String expression) {
        this.wanted = Pattern.compile(withoutLeadingWildcard(expression), Pattern.UNICODE_CASE);
    }

    /**
     * Turns {@code (?i).*error} into {@code (?i)error}. Both occur in the same pages, but on a healthy page the first reads the rest of
     * the line again from each character. The possessive {@code .*+} stays, as it does change what is found.
     */
    private static String withoutLeadingWildcard(String expression) {
        int wildcard = expression.indexOf(".*");
        if (wildcard < 0 || !LEADING_FLAGS.contains(expression.substring(0, wildcard))) {
            return expression;
        }
        String rest = expression.substring(wildcard + (expression.startsWith(".*?", wildcard) ? 3 : 2));
        boolean quantified = !rest.isEmpty() && "+*?{".indexOf(rest.charAt(0)) >= 0;
        return quantified ? expression : expression.substring(0, wildcard) + rest;
    }

    /** Whether the expression matches a part of the body. Can take a second, so it must not run on an event loop. */
    Result in(String body) {
        try {
            return wanted.matcher(new CountedText(body)).find() ? Result.FOUND : Result.NOT_FOUND;
        } catch (TooManySteps | StackOverflowError costly) {
            // a repeated group such as (a|b)* recurses once for each repetition
            return inLinearTime(body);
        }
    }

    private Result inLinearTime(String body) {
        BoundedRegex whole;
        try {
            whole = BoundedRegex.compile(".*((?-s:" + wanted.pattern() + ")).*");
        } catch (IllegalArgumentException notRe2) {
            return Result.TOO_COSTLY;
        }
        // RE2 may run each of its instructions for each character
        if (body.length() > ResponseBody.BEGINNING_BYTES && (long) body.length() * whole.instructions() > MOST_STEPS) {
            return Result.TOO_COSTLY;
        }
        int start = whole.startOfFirstGroup(body);
        return start < 0 ? Result.NOT_FOUND : confirmed(body, start);
    }

    private Result confirmed(String body, int start) {
        try {
            return wanted.matcher(new CountedText(body)).find(start) ? Result.FOUND : Result.TOO_COSTLY;
        } catch (TooManySteps | StackOverflowError costly) {
            return Result.TOO_COSTLY;
        }
    }

    private static final class TooManySteps extends RuntimeException {
        TooManySteps() {
            super(null, null, false, false);
        }
    }

    /** Counts each character that is read as a step, so that the limit is the same on every machine. */
    private static final class CountedText implements CharSequence {
        private final String text;
        private int steps;

        CountedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++steps > MOST_STEPS) {
                throw new TooManySteps();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
