package io.tocsin.cli.run.importer.promql;

import io.tocsin.cli.run.importer.promql.Expression.Aggregation;
import io.tocsin.cli.run.importer.promql.Expression.Binary;
import io.tocsin.cli.run.importer.promql.Expression.Call;
import io.tocsin.cli.run.importer.promql.Expression.Constant;
import io.tocsin.cli.run.importer.promql.Expression.Matching;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.cli.run.importer.promql.Expression.Side;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.BoundedRegex;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads an expression by recursive descent. Whatever it does not know is {@link Untranslatable}, be it valid PromQL or not. */
public final class PromqlParser {
    /** This bounds the depth too, and with it every recursion over the tree. */
    @Limit("operands and parentheses of an imported expression")
    public static final int MOST_OPERANDS = 200;

    private static final Pattern SPACE = Pattern.compile("(?:\\s++|#[^\\n]*+)*+");
    private static final Pattern TOKEN =
            Pattern.compile("[a-zA-Z_:][\\w:]*+|\\.?\\d(?:[eE][+-]\\d|[\\w.])*+|[=!<>][=~]?"
                    + "|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'(?:[^'\\\\\\n]++|\\\\.)*+'|`[^`]*+`|\\S");
    private static final Pattern NAME = Pattern.compile("[a-zA-Z_:][\\w:]*+");
    private static final Pattern NUMBER = Pattern.compile("(?:\\d++\\.?\\d*+|\\.\\d++)(?:[eE][+-]?\\d++)?");
    private static final Pattern DURATION = Pattern.compile("\\G(\\d{1,9}+)(ms|[smhdwy])");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)");

    private static final Map<String, Duration> UNITS = Map.of(
            "ms", Duration.ofMillis(1),
            "s", Duration.ofSeconds(1),
            "m", Duration.ofMinutes(1),
            "h", Duration.ofHours(1),
            "d", Duration.ofDays(1),
            "w", Duration.ofDays(7),
            "y", Duration.ofDays(365));
    private static final Set<String> AGGREGATIONS = Set.of("sum", "count", "avg", "min", "max");
    private static final Set<String> REFUSED = Set.of("or", "offset", "bool", "atan2", "%", "@");

    private final String text;
    private int end;
    private int operands;

    /** Empty at the end of the text. */
    private String next = "";

    private PromqlParser(String text) {
        this.text = text;
        take();
    }

    /** @throws Untranslatable if the text is no expression of the subset */
    public static Expression parse(String text) {
        PromqlParser parser = new PromqlParser(text);
        Expression whole = parser.expression(0);
        parser.expect("");
        return whole;
    }

    /**
     * A duration as Prometheus writes it, such as {@code 1h30m} or {@code 2w}.
     *
     * @throws Untranslatable for any other text
     */
    public static Duration duration(String text) {
        Duration sum = Duration.ZERO;
        int read = text.equals("0") ? 1 : 0;
        for (Matcher part = DURATION.matcher(text); part.find() && read < 40; read = part.end()) {
            sum = sum.plus(UNITS.get(part.group(2)).multipliedBy(Long.parseLong(part.group(1))));
        }
        if (read == 0 || read < text.length()) {
            throw new Untranslatable(Text.quoted(text, 40) + " is no duration such as 5m");
        }
        return sum;
    }

    private Expression expression(int above) {
        Expression left = operand();
        for (Operator operator = operator(); operator != null && operator.precedence() > above; operator = operator()) {
            take();
            Matching matching = matching();
            Expression right = expression(operator.precedence() - (operator == Operator.POWER ? 1 : 0));
            left = binary(operator, left, right, matching);
        }
        return left;
    }

    private Operator operator() {
        return Arrays.stream(Operator.values())
                .filter(one -> one.sign().equalsIgnoreCase(next))
                .findFirst()
                .orElse(null);
    }

    private static Expression binary(Operator operator, Expression left, Expression right, Matching matching) {
        boolean withScalar = left.isScalar() || right.isScalar();
        if (withScalar && (operator.isOfSets() || !matching.equals(Matching.PLAIN))
                || operator.isComparison() && left.isScalar() && right.isScalar()
                || operator.isOfSets() && matching.many() != Side.NEITHER) {
            throw new Untranslatable("its " + operator.sign() + " does not fit its operands");
        }
        if (left instanceof Constant(double a) && right instanceof Constant(double b)) {
            return constant(operator.apply(a, b));
        }
        if (operator == Operator.POWER) {
            throw new Untranslatable("it uses ^ on a series");
        }
        return operator.isComparison() && left.isScalar()
                ? new Binary(operator.mirrored(), right, left, matching)
                : new Binary(operator, left, right, matching);
    }

    private static Constant constant(double value) {
        if (!Double.isFinite(value)) {
            throw new Untranslatable("it has a number that is not finite");
        }
        return new Constant(value);
    }

    private Matching matching() {
        Grouping on = grouping("on", "ignoring");
        if (on == null) {
            return Matching.PLAIN;
        }
        Side many = skip("group_left") ? Side.LEFT : skip("group_right") ? Side.RIGHT : Side.NEITHER;
        return new Matching(on, many, many != Side.NEITHER && skip("(") ? list(this::label, ")") : List.of());
    }

    /** Null if neither word follows. */
    private Grouping grouping(String only, String except) {
        boolean isOnly = skip(only);
        if (!isOnly && !skip(except)) {
            return null;
        }
        expect("(");
        return new Grouping(isOnly, list(this::label, ")"));
    }

    private Expression operand() {
        if (++operands > MOST_OPERANDS) {
            throw new Untranslatable("it has more than " + MOST_OPERANDS + " operands and parentheses");
        }
        if (skip("(")) {
            Expression inner = expression(0);
            expect(")");
            return inner;
        }
        if (next.equals("-") || next.equals("+")) {
            boolean negative = take().equals("-");
            Expression signed = expression(Operator.TIMES.precedence());
            return negative ? binary(Operator.TIMES, new Constant(-1), signed, Matching.PLAIN) : signed;
        }
        if (NUMBER.matcher(next).matches()) {
            // Prometheus reads 010 as 8
            if (next.length() > 1 && next.startsWith("0") && next.chars().allMatch(Character::isDigit)) {
                throw unexpected();
            }
            return constant(Double.parseDouble(take()));
        }
        if (next.equals("{")) {
            throw new Untranslatable("it selects series without the name of a metric");
        }
        if (Set.of("inf", "nan").contains(next.toLowerCase(Locale.ROOT))) {
            return constant(Double.NaN);
        }
        return named(name());
    }

    private Expression named(String name) {
        Grouping before = grouping("by", "without");
        if (!skip("(")) {
            return selector(name);
        }
        String function = name.toLowerCase(Locale.ROOT);
        if (!AGGREGATIONS.contains(function)) {
            if (before != null || !Functions.isKnown(name)) {
                throw new Untranslatable("it uses " + Text.cut(name, 40));
            }
            return new Call(name, list(() -> expression(0), ")"));
        }
        Expression of = expression(0);
        expect(")");
        Grouping grouping = before == null ? grouping("by", "without") : before;
        return new Aggregation(function, grouping == null ? Grouping.NONE : grouping, of);
    }

    private Selector selector(String metric) {
        List<LabelMatcher> matchers = skip("{") ? list(this::matcher, "}") : List.of();
        Duration range = null;
        if (skip("[")) {
            range = duration(take());
            expect("]");
        }
        return new Selector(metric, matchers, range);
    }

    private LabelMatcher matcher() {
        String name = label();
        if (!Set.of("=", "!=", "=~", "!~").contains(next)) {
            throw unexpected();
        }
        String operator = take();
        LabelMatcher matcher = new LabelMatcher(name, string(), operator.endsWith("~"), !operator.startsWith("!"));
        try {
            if (matcher.isRegex()) {
                BoundedRegex.compile(matcher.value());
            }
        } catch (IllegalArgumentException refused) {
            throw new Untranslatable("Tocsin refuses its expression for " + name + ": " + refused.getMessage());
        }
        if (!Text.isClean(matcher.value()) || matcher.value().length() > BoundedRegex.MAX_LENGTH) {
            throw new Untranslatable("its value for " + name + " is too long, or has a control character");
        }
        return matcher;
    }

    private String string() {
        if (next.length() < 2 || "\"'`".indexOf(next.charAt(0)) < 0) {
            throw unexpected();
        }
        String quoted = take();
        String inner = quoted.substring(1, quoted.length() - 1);
        return quoted.startsWith("`")
                ? inner
                : ESCAPE.matcher(inner).replaceAll(escape -> {
                    if (!"\\\"'".contains(escape.group(1))) {
                        throw new Untranslatable("it has the escape " + Text.clean(escape.group()) + " in a text");
                    }
                    return Matcher.quoteReplacement(escape.group(1));
                });
    }

    private String label() {
        String name = name();
        if (name.startsWith("__")) {
            throw new Untranslatable("it uses the label " + Text.cut(name, 40));
        }
        return name;
    }

    private String name() {
        if (!NAME.matcher(next).matches() || REFUSED.contains(next.toLowerCase(Locale.ROOT))) {
            throw unexpected();
        }
        return take();
    }

    /** The items up to a closing bracket, with commas between them, and perhaps one after the last. */
    private <T> List<T> list(Supplier<T> item, String closing) {
        List<T> items = new ArrayList<>();
        while (!skip(closing)) {
            items.add(item.get());
            if (!next.equals(closing)) {
                expect(",");
            }
        }
        return List.copyOf(items);
    }

    private void expect(String token) {
        if (!skip(token)) {
            throw unexpected();
        }
    }

    private boolean skip(String token) {
        boolean found = next.equalsIgnoreCase(token);
        if (found) {
            take();
        }
        return found;
    }

    private String take() {
        String taken = next;
        Matcher space = SPACE.matcher(text).region(end, text.length());
        Matcher token = TOKEN.matcher(text).region(space.lookingAt() ? space.end() : end, text.length());
        boolean found = token.lookingAt();
        next = found ? token.group() : "";
        end = found ? token.end() : text.length();
        return taken;
    }

    private Untranslatable unexpected() {
        if (REFUSED.contains(next.toLowerCase(Locale.ROOT))) {
            return new Untranslatable("it uses " + next.toLowerCase(Locale.ROOT));
        }
        if (next.equals("[") || next.startsWith(":")) {
            return new Untranslatable("it has a subquery");
        }
        return new Untranslatable(
                next.isEmpty()
                        ? "its expression ends too early"
                        : "its expression has an unexpected " + Text.quoted(next, 40) + " at character "
                                + (end - next.length() + 1));
    }
}
