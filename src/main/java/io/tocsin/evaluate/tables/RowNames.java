package io.tocsin.evaluate.tables;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.BoundedRegex;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Text;
import io.tocsin.sources.CounterRate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names by which the rows of all tables select series and alerts, and the metrics that rules ask for, indexed without regard to
 * letter case for {@link SpellingCheck}. Each counts as the value of a label, also a metric and the name of a label. Any thread may
 * read it once it is filled.
 */
public final class RowNames {
    /** The label whose values are nodes. */
    public static final String NODE = "node";

    /** The label whose values are the types of alerts. */
    public static final String TYPE = "alertname";

    /** The label whose values are metrics. */
    public static final String METRIC = "__metric__";

    /** The label whose values are the names of labels. */
    static final String LABEL = "__label__";

    private static final Pattern ALTERNATIVES = Pattern.compile("[\\p{L}\\p{N}_:/@ |-]++");

    /** A larger expression is not worth compiling twice more. */
    private static final int LARGEST_EXPRESSION = 200;

    private final Map<Name, List<RuleRef>> rows = new LinkedHashMap<>();

    /** By metric and label, both in lower case. The metric is empty for the names that any series or alert may have. */
    private final Map<String, Map<String, Values>> index = new HashMap<>();

    enum Form {
        TEXT,
        /** A metric whose rule reads no readings {@code x_per_second}, which are all that a counter has. */
        GAUGE,
        WILDCARDS,
        EXPRESSION
    }

    /** @param metric the metric among whose series a row of a limit table selects by a label; else empty */
    record Name(String metric, String label, String text, Form form) {
        /** {@code the node "MX-1"}. */
        String describe() {
            String what = switch (label) {
                case TYPE -> "type";
                case METRIC -> "metric";
                case LABEL -> "label";
                default -> Text.cut(label, 60);
            };
            return "the " + what + " " + Text.quoted(text, 80) + (metric.isEmpty() ? "" : " of " + metric);
        }

        /** Whether this is a metric, and a value is the name of its rate. */
        boolean hasRate(String value) {
            return label.equals(METRIC) && value.equals(CounterRate.nameOf(text));
        }

        /** Whether a value is the name of its rate, and its rule does not read that. */
        boolean missesRate(String value) {
            return form == Form.GAUGE && hasRate(value);
        }
    }

    /** A name with the tests for the values that it matches. */
    record Wanted(Name name, Predicate<String> asWritten, Predicate<String> inAnyCase) {}

    /** The names for one label: texts by their lower case, and patterns. */
    static final class Values {
        final Map<String, List<Wanted>> texts = new HashMap<>();
        final List<Wanted> patterns = new ArrayList<>();
    }

    /**
     * Adds the metrics that a row or rule asks for. A counter and its rate are one metric.
     *
     * @param readingNames the names of all readings that it takes
     */
    public void addMetrics(List<String> readingNames, RuleRef row) {
        Set<String> rates = readingNames.stream().map(CounterRate::nameOf).collect(Collectors.toSet());
        for (String metric : inOneCase(readingNames.stream().distinct().toArray(String[]::new))) {
            if (!rates.contains(metric)) {
                boolean takesRate = readingNames.contains(CounterRate.nameOf(metric));
                add(new Name("", METRIC, metric, takesRate ? Form.TEXT : Form.GAUGE), row);
            }
        }
    }

    /**
     * Adds the alternatives of a cell, which may have the wildcards of a {@link NodePattern}.
     *
     * @param metric that of a row of a limit table, else empty. Its patterns are compared only with the series of that metric, so that
     *     the default row for {@code batch-*} is nothing to a site that merely has a server {@code BATCH-1}
     */
    void addPatterns(String metric, String label, RuleRef row, String... texts) {
        for (String text : inOneCase(texts)) {
            boolean exact = new NodePattern(text).exact();
            add(new Name(exact ? "" : metric, label, text, exact ? Form.TEXT : Form.WILDCARDS), row);
        }
    }

    /** Adds the label of a matcher and its value; each of several values by itself, so that the right ones hide no wrong one. */
    void addMatcher(String metric, LabelMatcher matcher, RuleRef row) {
        add(new Name(metric, LABEL, matcher.name(), Form.TEXT), row);
        String value = matcher.value();
        if (!matcher.isRegex() || ALTERNATIVES.matcher(value).matches()) {
            for (String text : matcher.isRegex() ? inOneCase(value.split("\\|")) : List.of(value)) {
                add(new Name(metric, matcher.name(), text, Form.TEXT), row);
            }
        } else if (value.length() <= LARGEST_EXPRESSION && BoundedRegex.size(value) <= LARGEST_EXPRESSION) {
            add(new Name(metric, matcher.name(), value, Form.EXPRESSION), row);
        }
    }

    /** Whoever writes {@code prod|PROD} has thought of the letter case. */
    private static List<String> inOneCase(String[] alternatives) {
        Map<String, List<String>> alike = Stream.of(alternatives)
                .collect(Collectors.groupingBy(RowNames::lower, LinkedHashMap::new, Collectors.toList()));
        return alike.values().stream()
                .filter(one -> one.size() == 1)
                .map(one -> one.get(0))
                .toList();
    }

    private void add(Name name, RuleRef row) {
        if (name.text.chars().noneMatch(Character::isLetter)) {
            return;
        }
        if (!rows.containsKey(name)) {
            for (String metric : name.metric.isEmpty() ? List.of("") : ExpectedMetric.readingNames(name.metric)) {
                index(
                        name,
                        index.computeIfAbsent(lower(metric), any -> new HashMap<>())
                                .computeIfAbsent(lower(name.label), any -> new Values()));
            }
        }
        rows.computeIfAbsent(name, any -> new ArrayList<>(1)).add(row);
    }

    private static void index(Name name, Values values) {
        if (name.form == Form.TEXT || name.form == Form.GAUGE) {
            for (String text :
                    name.label.equals(METRIC) ? ExpectedMetric.readingNames(name.text) : List.of(name.text)) {
                values.texts
                        .computeIfAbsent(lower(text), any -> new ArrayList<>(1))
                        .add(new Wanted(name, name.missesRate(text) ? _ -> false : text::equals, any -> true));
            }
        } else if (name.form == Form.WILDCARDS) {
            NodePattern inLowerCase = new NodePattern(lower(name.text));
            values.patterns.add(
                    new Wanted(name, new NodePattern(name.text)::fits, value -> inLowerCase.fits(lower(value))));
        } else {
            try {
                values.patterns.add(new Wanted(
                        name,
                        BoundedRegex.compile(name.text)::matches,
                        BoundedRegex.compile("(?i)" + name.text)::matches));
            } catch (IllegalArgumentException cannotIgnoreCase) {
                // the row works as it is written, and only its spelling stays unchecked
            }
        }
    }

    /** Whether any row selects by nodes. */
    public boolean hasNodes() {
        return of("").containsKey(NODE);
    }

    static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** The names for the series of a metric, or with the empty text for all, by their labels in lower case. */
    Map<String, Values> of(String metric) {
        return index.getOrDefault(lower(metric), Map.of());
    }

    /** In the order of the rows that first have them. */
    Set<Name> all() {
        return rows.keySet();
    }

    List<RuleRef> rowsWith(Name name) {
        return rows.get(name);
    }
}
