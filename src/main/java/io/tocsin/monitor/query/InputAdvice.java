package io.tocsin.monitor.query;

import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.rules.InputSelector;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.DidYouMean;
import io.tocsin.model.Reading;
import io.tocsin.model.Text;
import io.tocsin.sources.CounterRate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says in a sentence why an input of a rule finds no series among some readings, or not all that its author expects. For one thread. */
public final class InputAdvice {
    private static final int MOST_NAMES = 3;
    private static final int MOST_VALUES = 8;

    private final List<Reading> readings;
    private final Set<String> known;
    private final InputSearch search;

    /**
     * For the newest readings of all clusters.
     *
     * @param withTrend the keys of the series whose trend is warm
     * @param known the names of all metrics, also of those that are not among the readings
     */
    public InputAdvice(List<Reading> readings, Set<String> withTrend, Set<String> known) {
        this.readings = readings;
        this.known = known;
        this.search = new InputSearch(readings, withTrend);
    }

    /** Whether any series fits an input. */
    public boolean hasSeries(RuleInput input) {
        return search.find(input).found().series() > 0;
    }

    /** Whether each pattern that a rule needs has series, but no cluster has those of all. */
    public boolean areApart(List<RuleInput> inputs) {
        Map<Integer, Set<String>> clusters = new HashMap<>();
        inputs.stream()
                .filter(input -> input.pattern() >= 0)
                .forEach(input -> clusters.computeIfAbsent(input.pattern(), any -> new HashSet<>())
                        .addAll(search.find(input).found().clusters()));
        return !clusters.containsValue(Set.of()) && RuleInputReport.haveNothingInCommon(clusters.values());
    }

    /** What is wrong with an input; empty if nothing is. */
    public Optional<String> about(RuleInput input) {
        InputSearch.Result result = search.find(input);
        SeriesIndex.Summary found = result.found();
        if (found.series() == 0) {
            return Optional.of(missing(input, result) + (input.negated() ? " (so its \"not\" always holds)" : ""));
        }
        if (!found.fresh()) {
            return Optional.of("all series of " + input.text() + " have stopped reporting");
        }
        if (input.summed() && found.clusters().size() > 1) {
            return Optional.of(RuleInputReport.stopsAtCluster(input.text(), new TreeSet<>(found.clusters())));
        }
        return Optional.ofNullable(result.hint()).map(hint -> input.text() + ": " + hint);
    }

    /** The first matcher of a window or total that leaves none of its metric's series, with the values that they have. */
    public Optional<String> aboutMatchers(WindowNeeds needs) {
        List<Reading> left = seriesOf(needs).toList();
        for (LabelMatcher matcher : needs.spec().matchers()) {
            Predicate<UnaryOperator<String>> fits = MatcherList.compile(List.of(matcher));
            List<Reading> fitting = left.stream()
                    .filter(one -> fits.test(name -> WindowSpec.label(one, name)))
                    .toList();
            if (fitting.isEmpty() && !left.isEmpty()) {
                String values = valuesOf(matcher.name(), left);
                return Optional.of(
                        values.isEmpty() ? noLabel(matcher.name(), left) : "no series has " + matcher + values);
            }
            left = fitting;
        }
        return Optional.empty();
    }

    /** A sentence for each label by which a total groups, although none of its series has it. */
    public List<String> aboutGroups(WindowNeeds needs) {
        List<Reading> series = seriesOf(needs).filter(needs.spec().selector()).toList();
        return needs.spec().groupLabels().stream()
                .filter(label -> !series.isEmpty() && valuesOf(label, series).isEmpty())
                .map(label -> "the total is not split by " + label + ", as " + noLabel(label, series))
                .toList();
    }

    private Stream<Reading> seriesOf(WindowNeeds needs) {
        return readings.stream().filter(needs.ofMetric());
    }

    private static String valuesOf(String label, List<Reading> series) {
        return some(series.stream().map(one -> WindowSpec.label(one, label)).filter(value -> !value.isEmpty()));
    }

    private static String noLabel(String label, List<Reading> series) {
        return "no series has the label " + label
                + some(series.stream().flatMap(one -> one.labels().keySet().stream()));
    }

    private String missing(RuleInput input, InputSearch.Result result) {
        if (input.selectors().isEmpty()) {
            return "nothing sends " + input.text();
        }
        InputSelector selector = input.selectors().get(result.satisfied());
        String wanted = (selector.operator() == InputSelector.Operator.EQUALS ? "" : "like ")
                + selector.values().get(0);
        String hint = result.hint() == null ? "" : "; " + result.hint();
        if (Set.of("name", "metric").contains(selector.field())) {
            return "there is no metric " + wanted
                    + (result.similar() == null && !hint.isEmpty()
                            ? hint
                            : nearest(selector.values().get(0)));
        }
        List<SeriesIndex> groups = List.of(new SeriesIndex(readings).ofType(input.type()));
        for (InputSelector met : input.selectors().subList(0, result.satisfied())) {
            groups = groups.stream()
                    .flatMap(group -> met.select(group.by(met)).stream())
                    .toList();
        }
        List<Reading> others =
                groups.stream().flatMap(group -> group.readings().stream()).toList();
        String values = some(others.stream().map(selector::valueOf));
        if (selector.label() != null && values.isEmpty()) {
            return noLabel(selector.label(), others) + hint;
        }
        return "no series has the " + Objects.requireNonNullElse(selector.label(), selector.field()) + " " + wanted
                + values + hint;
    }

    private static String some(Stream<String> values) {
        List<String> all = values.filter(Objects::nonNull).distinct().sorted().toList();
        return all.isEmpty()
                ? ""
                : all.stream()
                        .limit(MOST_VALUES)
                        .map(value -> Text.cut(value, 60))
                        .collect(Collectors.joining(
                                ", ",
                                "; they have ",
                                all.size() > MOST_VALUES ? " and " + (all.size() - MOST_VALUES) + " more" : ""));
    }

    private String nearest(String metric) {
        Set<String> others = new TreeSet<>(known);
        if (others.remove(metric)) {
            return " any more";
        }
        if (metric.equals("up")) {
            return "; that of a target arrives as a HealthCheck";
        }
        Optional<String> rate = InputSearch.rateOf(metric, others);
        if (rate.isPresent()) {
            return "; it is a counter, which arrives as its rate " + rate.get();
        }
        List<String> near = new ArrayList<>();
        for (int i = 0; i < MOST_NAMES; i++) {
            DidYouMean.of(metric, others)
                    .or(() -> InputSearch.extended(metric, others))
                    .or(() -> DidYouMean.of(CounterRate.nameOf(metric), others)
                            .filter(any -> CounterRate.isCounter(metric)))
                    .filter(others::remove)
                    .ifPresent(near::add);
        }
        return near.isEmpty()
                ? ", and none with a similar name among " + known.size()
                : "; did you mean " + String.join(" or ", near) + "?";
    }
}
