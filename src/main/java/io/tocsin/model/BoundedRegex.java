package io.tocsin.model;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A regular expression that a user wrote, in RE2 syntax. Its length and its compiled size are checked before it is compiled,
 * and matching takes time in proportion to the text. Immutable; two are equal if they are written alike.
 * Meant for Tocsin and its rules: the client jar does not bring the library RE2/J that it needs.
 */
public final class BoundedRegex {
    /** The longest expression, and the longest value of any other matcher. */
    @Limit("characters of a matcher's value")
    public static final int MAX_LENGTH = 1000;

    @Limit("characters of a regular expression when its repetitions are written out")
    private static final long MAX_SIZE = 50_000;

    /** Holds one call for each state of the largest expression. */
    private static final long DEEP_STACK_BYTES = 64L << 20;

    /** A larger expression takes hundreds of kilobytes or more, so it stays compiled only while it is used and there is room. */
    private static final int KEPT_SIZE = 2000;

    private final String expression;
    private final int instructions;
    private final Pattern kept;
    private volatile SoftReference<Pattern> large = new SoftReference<>(null);

    private BoundedRegex(Pattern pattern) {
        this.expression = pattern.pattern();
        this.instructions = pattern.programSize();
        this.kept = instructions <= KEPT_SIZE ? pattern : null;
    }

    /** The characters of an expression when its repetitions are written out, without compiling it; 0 if it is too long or too large. */
    public static long size(String expression) {
        long size =
                expression.length() > MAX_LENGTH ? 0 : RegexScan.of(expression).size();
        return size > MAX_SIZE ? 0 : size;
    }

    private Pattern pattern() {
        Pattern pattern = kept == null ? large.get() : kept;
        if (pattern == null) {
            pattern = Pattern.compile(expression, Pattern.DOTALL);
            large = new SoftReference<>(pattern);
        }
        return pattern;
    }

    /**
     * Compiles an expression for whole texts, in which a dot also matches a line break.
     *
     * @throws IllegalArgumentException if it is too long, too large or invalid; the message says what is allowed, and leaves
     *     it to the caller to say where the expression stands
     */
    public static BoundedRegex compile(String expression) {
        if (expression.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(expression.length() + " characters; allowed: at most " + MAX_LENGTH);
        }
        RegexScan scan = RegexScan.of(expression);
        if (scan.foldsForever()) {
            throw new IllegalArgumentException(
                    "(?i) cannot be applied to the characters U+1C80 to U+1C88; allowed: ranges"
                            + " without them, or a range outside of (?i), as in (?i:db)[\\x{80}-\\x{ffff}]");
        }
        if (scan.size() > MAX_SIZE) {
            throw new IllegalArgumentException("the expression is too large; allowed: " + MAX_SIZE
                    + " characters when repetitions such as {100} are written out, so use smaller counts, or + or *");
        }
        try {
            return new BoundedRegex(Pattern.compile(expression, Pattern.DOTALL));
        } catch (PatternSyntaxException fault) {
            throw new IllegalArgumentException(
                    Text.clean(fault.getDescription()) + "; allowed: RE2 expressions", fault);
        }
    }

    /** The size of the compiled expression, which is the most steps that matching takes for one character. */
    public int instructions() {
        return instructions;
    }

    /** Whether the expression matches all of a text. */
    public boolean matches(String text) {
        return withEnoughStack(() -> pattern().matches(text));
    }

    /**
     * The index at which the first group begins when the expression matches all of a text; -1 if it does not match.
     *
     * @throws IndexOutOfBoundsException if it matches and has no group
     */
    public int startOfFirstGroup(String text) {
        return withEnoughStack(() -> {
            Matcher match = pattern().matcher(text);
            return match.matches() ? match.start(1) : -1;
        });
    }

    /** What the groups capture when the expression matches all of a text, by number from 0 and by name; empty if it does not match. */
    public Map<String, String> groups(String text) {
        return withEnoughStack(() -> {
            Matcher match = pattern().matcher(text);
            Map<String, String> groups = new HashMap<>();
            if (match.matches()) {
                for (int i = 0; i <= match.groupCount(); i++) {
                    groups.put(String.valueOf(i), Objects.toString(match.group(i), ""));
                }
                match.pattern().namedGroups().forEach((name, i) -> groups.put(name, groups.get(i.toString())));
            }
            return groups;
        });
    }

    private static <T> T withEnoughStack(Supplier<T> match) {
        try {
            return match.get();
        } catch (StackOverflowError deep) {
            // RE2/J recurses once for each optional part in a row, and (a?){1000}(b?){1000} has thousands
            return CompletableFuture.supplyAsync(
                            match, task -> new Thread(null, task, "tocsin-regex", DEEP_STACK_BYTES).start())
                    .join();
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BoundedRegex regex && toString().equals(regex.toString());
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    /** The expression as it was written. */
    @Override
    public String toString() {
        return expression;
    }
}
