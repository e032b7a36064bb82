package io.tocsin.collect.metrics;

import io.tocsin.collect.metrics.ExporterSettings.Term;
import io.tocsin.collect.metrics.Operation.Operator;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses an expression of a mapping by recursive descent.
 *
 * <pre>
 * expression = comparison {"or" comparison}
 * comparison = sum [comparator sum]
 * sum        = term {("+" | "-" | "*") term}
 * term       = number | series | "(" expression ")" | "max(" expression {"," expression} ")"
 * </pre>
 */
final class ExpressionParser {
    @Limit("levels of parentheses in an expression of a mapping")
    private static final int DEEPEST = 16;

    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}+(?:\\.\\d{1,18}+)?+");
    private static final Pattern SERIES =
            Pattern.compile("(?:(?<figure>count|highest|rate)\\()?+(?<metric>[a-zA-Z_:][\\w:.]*+)"
                    + "(?:\\{(?<matchers>(?:[^\"{}]|\"(?:[^\"\\\\]|\\\\.)*+\")*+)})?+(?!\\()");
    private static final Pattern SIGN = Pattern.compile("[*+-]");
    private static final Pattern OR = Pattern.compile("or(?![\\w:.])");
    private static final Pattern COMPARATOR = Pattern.compile("[=!]=|[<>]=?");
    private static final Map<String, Operator> COMPARISONS = Map.of(
            "==",
            Operator.EQUAL,
            "!=",
            Operator.UNEQUAL,
            ">",
            Operator.ABOVE,
            ">=",
            Operator.AT_LEAST,
            "<",
            Operator.BELOW,
            "<=",
            Operator.AT_MOST);
    private static final String ALLOWED =
            "allowed: names of metrics, numbers, count(a), highest(a), rate(a), max(a, b) and parentheses,"
                    + " joined by +, -, *, one comparison and or, such as a_bytes{kind=\"x\"} * (b > 0) + (c_bytes or d_bytes?)";

    private final String text;
    private final Function<String, List<LabelMatcher>> matchers;

    /** Where the next token begins. */
    private int at;

    private int depth;

    private ExpressionParser(String text, Function<String, List<LabelMatcher>> matchers) {
        this.text = text;
        this.matchers = matchers;
    }

    /**
     * The expression as a sum of terms.
     *
     * @param matchers reads what stands in braces
     * @throws IllegalArgumentException with what was found and what is allowed
     */
    static List<Term> parse(String text, Function<String, List<LabelMatcher>> matchers) {
        ExpressionParser parser = new ExpressionParser(text.strip(), matchers);
        List<Term> sum = parser.expression();
        if (parser.at < parser.text.length()) {
            throw parser.mistake(parser.at, ALLOWED);
        }
        return sum;
    }

    private List<Term> expression() {
        int start = at;
        List<Term> last = comparison();
        List<List<Term>> choices = new ArrayList<>(List.of(last));
        while (take(OR) != null) {
            if (TermValues.suffice(last, 0)) {
                throw mistake(start, "what stands before or is never missing, so it needs a metric without ?");
            }
            last = comparison();
            choices.add(last);
        }
        return choices.size() == 1 ? last : List.of(operation(start, "", Operator.OR, choices));
    }

    private List<Term> comparison() {
        int start = at;
        List<Term> left = sum();
        Matcher sign = take(COMPARATOR);
        return sign == null ? left : List.of(operation(start, "", COMPARISONS.get(sign.group()), List.of(left, sum())));
    }

    private List<Term> sum() {
        List<Term> sum = new ArrayList<>(List.of(term("")));
        for (Matcher sign = take(SIGN); sign != null; sign = take(SIGN)) {
            sum.add(term(sign.group()));
        }
        return sum;
    }

    private Term term(String sign) {
        int start = at;
        boolean several = take("max(");
        if (several || take("(")) {
            return operation(start, sign, Operator.MAX, enclosed(start, several));
        }
        Matcher number = take(NUMBER);
        if (number != null) {
            return new Term(number.group(), List.of(), sign.equals("-"), true, Term.Figure.NUMBER, sign.equals("*"));
        }
        Matcher series = take(SERIES);
        if (series == null || series.group("figure") != null && !take(")")) {
            throw mistake(start, ALLOWED);
        }
        return new Term(
                series.group("metric"),
                matchers.apply(Objects.toString(series.group("matchers"), "")),
                sign.equals("-"),
                take("?"),
                Term.Figure.valueOf(
                        Objects.toString(series.group("figure"), "sum").toUpperCase(Locale.ROOT)),
                sign.equals("*"));
    }

    private List<List<Term>> enclosed(int start, boolean several) {
        if (++depth > DEEPEST) {
            throw mistake(start, "allowed: " + DEEPEST + " levels of parentheses at most");
        }
        List<List<Term>> operands = new ArrayList<>();
        do {
            operands.add(expression());
        } while (several && take(","));
        if (!take(")")) {
            throw at < text.length() ? mistake(at, ALLOWED) : mistake(start, "its closing parenthesis is missing");
        }
        depth--;
        return operands;
    }

    private Term operation(int start, String sign, Operator operator, List<List<Term>> operands) {
        return new Term(
                text.substring(start, at).strip(),
                List.of(),
                sign.equals("-"),
                false,
                Term.Figure.SUM,
                sign.equals("*"),
                new Operation(operator, operands));
    }

    /** Null if something else comes next. */
    private Matcher take(Pattern token) {
        Matcher next = token.matcher(text).region(at, text.length());
        return next.lookingAt() && take(next.group()) ? next : null;
    }

    private boolean take(String token) {
        if (!text.startsWith(token, at)) {
            return false;
        }
        at += token.length();
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return true;
    }

    private IllegalArgumentException mistake(int from, String hint) {
        return new IllegalArgumentException("found " + Text.quoted(text.substring(from), 40) + "; " + hint);
    }
}
