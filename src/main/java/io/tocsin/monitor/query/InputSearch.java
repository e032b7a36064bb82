package io.tocsin.monitor.query;

import io.tocsin.evaluate.rules.InputSelector;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the series of the inputs of rules among some readings, and for an input without any, what may have been meant. */
final class InputSearch {
    /** Each comparison takes some microseconds. */
    @Limit("names that one request compares with unseen inputs of rules, for each lane")
    private static final int MOST_COMPARISONS = 300_000;

    private static final int LONGEST_NAME = 200;

    private final SeriesIndex all;
    private final Set<String> withTrend;
    private final Map<Unseen, Result> missing = new HashMap<>();
    private int comparisonsLeft = MOST_COMPARISONS;

    /** What many rows of a table may lack alike: the selectors up to the first one that no series satisfies. */
    private record Unseen(Class<?> type, List<InputSelector> selectors) {}

    /**
     * What was found for an input.
     *
     * @param seen whether the rule gets facts for it
     * @param satisfied how many of its selectors, from the first on, some series satisfies
     * @param similar a name that was seen, instead of the one in the next selector; null for none
     * @param hint for people: why it is not seen; null if nothing is known
     */
    record Result(SeriesIndex.Summary found, boolean seen, int satisfied, String similar, String hint) {}

    /** @param withTrend the keys of the series whose trend is warm */
    InputSearch(List<Reading> readings, Set<String> withTrend) {
        this.all = new SeriesIndex(readings);
        this.withTrend = withTrend;
    }

    Result find(RuleInput input) {
        List<SeriesIndex> groups = List.of(all.ofType(input.type()));
        int satisfied = 0;
        for (InputSelector selector : input.selectors()) {
            List<SeriesIndex> left = groups.stream()
                    .flatMap(group -> selector.select(group.by(selector)).stream())
                    .toList();
            if (left.isEmpty()) {
                int next = satisfied;
                List<SeriesIndex> nearest = groups;
                return missing.computeIfAbsent(
                        new Unseen(input.type(), input.selectors().subList(0, next + 1)),
                        _ -> missing(input, next, nearest));
            }
            groups = left;
            satisfied++;
        }
        SeriesIndex.Summary found = SeriesIndex.summary(groups);
        boolean cold = input.trend()
                && found.fresh()
                && groups.stream()
                        .flatMap(group -> group.readings().stream())
                        .noneMatch(reading -> withTrend.contains(reading.key()));
        String hint = cold ? "its readings arrive, but a trend needs at least 15 minutes of them" : null;
        return new Result(found, found.series() > 0 && !cold, satisfied, null, hint);
    }

    /** @param groups the series that satisfy the selectors before the one that none satisfies */
    private Result missing(RuleInput input, int satisfied, List<SeriesIndex> groups) {
        InputSelector selector = input.selectors().get(satisfied);
        String similar = null;
        String hint = otherType(input, selector).orElse(null);
        if (hint == null && selector.canBeMisspelled()) {
            List<Set<String>> values =
                    groups.stream().map(group -> group.by(selector).keySet()).toList();
            similar = selector.label() != null && values.stream().allMatch(Set::isEmpty)
                    ? similar(List.of(selector.label()), List.of(labelNames(groups)))
                    : similar(selector.values(), values);
            hint = similar == null ? null : "did you mean " + similar + "?";
        }
        if (hint == null && satisfied > 0 && selector.field().equals("node")) {
            hint = "only other nodes send it";
        }
        return new Result(SeriesIndex.summary(List.of()), false, satisfied, similar, hint);
    }

    /** {@code Metric(name == "memory_usage")} asks for a name that tables know, but that has a type of its own. */
    private Optional<String> otherType(RuleInput input, InputSelector selector) {
        if (input.type() != Metric.class || !selector.field().equals("name")) {
            return Optional.empty();
        }
        InputSelector anyType = new InputSelector("metric", null, selector.operator(), selector.values());
        return anyType.select(all.ofType(Reading.class).by(anyType)).stream()
                .map(group -> group.readings().get(0))
                .filter(reading -> !(reading instanceof Metric))
                .findFirst()
                .map(reading -> "it arrives as " + reading.getClass().getSimpleName() + ", not as Metric");
    }

    private Set<String> labelNames(List<SeriesIndex> groups) {
        Set<String> names = new TreeSet<>();
        for (SeriesIndex group : groups) {
            if (spend(group.readings().size())) {
                group.readings().forEach(one -> names.addAll(one.labels().keySet()));
            }
        }
        return names;
    }

    private String similar(List<String> wanted, List<Set<String>> seen) {
        if (!spend(wanted.size() * seen.stream().mapToLong(Set::size).sum())) {
            return null;
        }
        List<String> names = seen.stream()
                .flatMap(Set::stream)
                .filter(name -> name.length() <= LONGEST_NAME)
                .toList();
        return wanted.stream()
                .flatMap(one ->
                        rateOf(one, names).or(() -> DidYouMean.of(one, names)).or(() -> extended(one, names)).stream())
                .findFirst()
                .map(Text::clean)
                .orElse(null);
    }

    /** The name under which the readings of a counter arrive, if there are some. */
    static Optional<String> rateOf(String counter, Collection<String> names) {
        return Optional.of(counter.replaceFirst("_total$", "") + "_per_second").filter(names::contains);
    }

    /** The shortest name that differs in case, or by a prefix or suffix such as {@code _total}. */
    static Optional<String> extended(String wanted, Collection<String> names) {
        String one = "_" + wanted.toLowerCase(Locale.ROOT) + "_";
        return names.stream()
                .filter(name -> {
                    String other = "_" + name.toLowerCase(Locale.ROOT).replace('.', '_') + "_";
                    return other.contains(one) || name.contains("_") && one.contains(other);
                })
                .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    }

    private boolean spend(long comparisons) {
        if (comparisons > comparisonsLeft) {
            return false;
        }
        comparisonsLeft -= (int) comparisons;
        return true;
    }
}
