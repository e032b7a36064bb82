package io.tocsin.cli.run.importer;

import io.tocsin.labels.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Draws a text that a regular expression probably matches; the caller tests whether it does. */
public final class RegexExample {
    private static final Pattern REPETITION = Pattern.compile("(?:([*?+])|\\{(\\d{1,3})(?:,\\d*)?})\\??");
    private static final Pattern GROUP_OPTIONS = Pattern.compile("\\?(?:P?<\\w+>|[a-zA-Z-]*:?)");
    private static final Pattern CLASS = Pattern.compile("\\^?]?(?:\\[:\\w+:]|\\\\.|[^]])*+]");
    private static final String CHARACTERS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./: ";
    private static final int MAX_LENGTH = 200;

    private final String expression;
    private final Random random;
    private int at;

    private RegexExample(String expression, Random random) {
        this.expression = expression;
        this.random = random;
    }

    /** An example for a valid RE2 expression. */
    public static String of(String expression, Random random) {
        return new RegexExample(expression, random).alternatives();
    }

    /** Reads up to the end of a group. */
    private String alternatives() {
        List<StringBuilder> all = new ArrayList<>(List.of(new StringBuilder()));
        while (at < expression.length() && expression.charAt(at) != ')') {
            if (expression.charAt(at) == '|') {
                at++;
                all.add(new StringBuilder());
            } else {
                String atom = atom();
                all.get(all.size() - 1).append(atom.repeat(atom.length() > MAX_LENGTH ? 1 : repetitions()));
            }
        }
        at++;
        return all.get(random.nextInt(all.size())).toString();
    }

    private String atom() {
        char c = expression.charAt(at++);
        return switch (c) {
            case '^', '$' -> "";
            case '.' -> "x";
            case '(' -> {
                take(GROUP_OPTIONS);
                yield alternatives();
            }
            case '[' -> {
                Matcher members = take(CLASS);
                yield members == null ? "" : member("[" + members.group());
            }
            case '\\' -> {
                char escaped = at < expression.length() ? expression.charAt(at++) : c;
                yield Character.isLetter(escaped) ? member("\\" + escaped) : String.valueOf(escaped);
            }
            default -> String.valueOf(c);
        };
    }

    /** A character of a class; empty if it has none of the usual ones, or is no class. */
    private String member(String characterClass) {
        try {
            Condition.Term term = Condition.Term.of(new LabelMatcher("any", characterClass, true, true));
            List<String> members = CHARACTERS
                    .chars()
                    .mapToObj(Character::toString)
                    .filter(term::accepts)
                    .toList();
            return members.isEmpty() ? "" : members.get(random.nextInt(members.size()));
        } catch (IllegalArgumentException partOfALongerEscape) {
            return "";
        }
    }

    private int repetitions() {
        Matcher repetition = take(REPETITION);
        if (repetition == null) {
            return 1;
        }
        if (repetition.group(1) == null) {
            return Integer.parseInt(repetition.group(2));
        }
        return random.nextInt(2) + (repetition.group(1).equals("+") ? 1 : 0);
    }

    /** Reads what a pattern finds here; null if it finds nothing. */
    private Matcher take(Pattern pattern) {
        Matcher found = pattern.matcher(expression).region(Math.min(at, expression.length()), expression.length());
        if (!found.lookingAt()) {
            return null;
        }
        at = found.end();
        return found;
    }
}
