package io.tocsin.evaluate.parse;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.Statistics;
import io.tocsin.model.Text;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Total;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The windows or totals that a pattern names. The texts are as the rule writes them, since its constraints compare them, and
 * empty where it leaves one out.
 *
 * @param total whether it names totals; otherwise windows
 * @param metric the metric
 * @param where label matchers: {@code code=~5.., method!=GET}
 * @param by names of labels, with commas between them
 * @param over the period
 */
public record WindowSpec(boolean total, String metric, String where, String by, String over) {
    @Limit("days of the period of a window, total, event or recurrence")
    private static final int MAX_DAYS = 30;

    private static final Pattern LABEL_NAME = Pattern.compile("[^\\s=!~\"'{}(),]+");

    /** The one that a fact belongs to. */
    public static WindowSpec of(Statistics fact) {
        String by = fact instanceof Total total ? total.by() : "";
        return new WindowSpec(fact instanceof Total, fact.metric(), fact.where(), by, fact.over());
    }

    /**
     * The period in milliseconds; 0 for a total of the present.
     *
     * @throws IllegalArgumentException if it is no duration from one minute to 30 days
     */
    public long periodMillis() {
        return total && over.isEmpty() ? 0 : millisOf(over);
    }

    /** The same for any period that a rule names. */
    static long millisOf(String over) {
        Duration period = Text.duration(over);
        if (period.compareTo(Duration.ofMinutes(1)) < 0 || period.compareTo(Duration.ofDays(MAX_DAYS)) > 0) {
            throw new IllegalArgumentException(
                    "found the period " + Text.quoted(over, 40) + "; allowed: 1m to " + MAX_DAYS + "d");
        }
        return period.toMillis();
    }

    /**
     * The matchers, which are written as in a table of routes.
     *
     * @throws IllegalArgumentException if one cannot be read
     */
    public List<LabelMatcher> matchers() {
        return MatcherList.parse(where);
    }

    /**
     * Tests whether a series of the metric satisfies all matchers.
     *
     * @throws IllegalArgumentException if a matcher or its expression is invalid
     */
    public Predicate<Reading> selector() {
        Predicate<UnaryOperator<String>> fit = MatcherList.compile(matchers());
        return reading -> fit.test(name -> label(reading, name));
    }

    /**
     * The names in {@link #by}, sorted.
     *
     * @throws IllegalArgumentException if one is no name of a label
     */
    public List<String> groupLabels() {
        List<String> names = by.isBlank()
                ? List.of()
                : Stream.of(by.split(",", -1))
                        .map(String::strip)
                        .sorted()
                        .distinct()
                        .toList();
        if (!names.stream().allMatch(LABEL_NAME.asMatchPredicate())) {
            throw new IllegalArgumentException("found " + Text.quoted(by, 80)
                    + "; allowed: names of labels with commas between them, such as \"service, region\"");
        }
        return names;
    }

    /** Equal for two that select and group the same series, whatever their periods and spelling are. */
    public Object family() {
        return List.of(total, metric, Set.copyOf(matchers()), groupLabels());
    }

    /**
     * A label as {@link #where} and {@link #by} see it: {@code node}, {@code cluster}, {@code check} and {@code operation} are
     * fields of the reading where it has no such label, and {@code component} is that of a probe. Empty if it has none.
     */
    public static String label(Reading reading, String name) {
        String value = Rules.label(reading, name);
        if (value.isEmpty() && name.equals("check") && reading instanceof HealthCheck check) {
            return check.checkName();
        }
        if (value.isEmpty() && name.equals(HealthCheck.COMPONENT) && reading instanceof HealthCheck check) {
            return check.details().get(HealthCheck.COMPONENT) instanceof String component ? component : "";
        }
        if (value.isEmpty() && name.equals("operation")) {
            return reading instanceof LatencyMetric latency
                    ? latency.operation()
                    : reading instanceof ThroughputMetric throughput ? throughput.operation() : "";
        }
        return value;
    }

    /** For people: {@code total of http_requests_per_second by service over 1h}. */
    @Override
    public String toString() {
        return (total ? "total of " : "window of ")
                + metric
                + (where.isEmpty() ? "" : " where " + where)
                + (by.isEmpty() ? "" : " by " + by)
                + (over.isEmpty() ? "" : " over " + over);
    }
}
