package io.tocsin.cli.rules.draft;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.model.Reading;
import io.tocsin.replay.ReplayedAlert;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Proposes the series for a case in which a rule stays quiet. Each proposal feeds every pattern that the rule needs. */
final class QuietSeries {
    private final List<RuleInput> inputs;
    private final List<WindowNeeds> windows;
    private final List<String> groupLabels;
    private final List<ReplayedAlert> fired;

    /** @param fired the alerts of the type that has to stay quiet */
    QuietSeries(TriedRules rules, RuleInfo rule, List<ReplayedAlert> fired) {
        this.inputs = rules.inputsOf(rule);
        this.windows = rules.all().windowNeeds(rule.ref().name());
        this.groupLabels = windows.stream()
                .flatMap(one -> one.spec().groupLabels().stream())
                .distinct()
                .toList();
        this.fired = fired;
    }

    /** The keys of the series of some groups of a total, of some nodes, of some parts of a node such as a disk, and of all. */
    Stream<Set<String>> among(Collection<Reading> all, int attempts) {
        List<Reading> read = all.stream().filter(isRead()).toList();
        Collection<Set<String>> byPattern = inputs.stream()
                .filter(input -> input.pattern() >= 0)
                .collect(Collectors.groupingBy(
                        RuleInput::pattern,
                        Collectors.flatMapping(
                                input -> read.stream().filter(input::fits).map(Reading::key), Collectors.toSet())))
                .values();
        List<String> ofParts =
                Stream.concat(Stream.of("node"), sharedLabels(read)).toList();
        return Stream.concat(
                        Stream.of(groupLabels, List.of("node"), ofParts)
                                .filter(labels -> !labels.isEmpty())
                                .flatMap(labels -> groups(read, labels)
                                        .filter(group -> feeds(keys(group.getValue().stream()), byPattern))
                                        .limit(attempts)
                                        .map(group -> keys(all.stream()
                                                .filter(one ->
                                                        values(one, labels).equals(group.getKey()))))),
                        Stream.of(keys(all.stream())).filter(keys -> !read.isEmpty() && feeds(keys, byPattern)))
                .distinct();
    }

    /** An input leaves out the matchers with an expression, so those of the windows are tested as well. */
    private Predicate<Reading> isRead() {
        Predicate<Reading> windowed =
                windows.stream().map(WindowNeeds::ofMetric).reduce(any -> false, Predicate::or);
        Predicate<Reading> selected = windows.stream()
                .map(one -> one.ofMetric().and(one.spec().selector()))
                .reduce(any -> false, Predicate::or);
        return selected.or(windowed.negate()
                .and(one -> inputs.isEmpty() || inputs.stream().anyMatch(input -> input.fits(one))));
    }

    /** Series by their values of some labels. Those without an alert come first. */
    private Stream<Map.Entry<List<String>, List<Reading>>> groups(List<Reading> series, List<String> labels) {
        Set<List<String>> alerting = fired.stream()
                .map(ReplayedAlert::last)
                .map(alert -> labels.stream()
                        .map(label -> Objects.toString(
                                label.equals("node")
                                        ? alert.node()
                                        : alert.labels().get(label),
                                ""))
                        .toList())
                .collect(Collectors.toSet());
        return series.stream()
                .collect(Collectors.groupingBy(one -> values(one, labels), LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .sorted(Comparator.comparing(group -> alerting.contains(group.getKey())));
    }

    private static Stream<String> sharedLabels(List<Reading> series) {
        return series.stream()
                .limit(1)
                .flatMap(first -> first.labels().keySet().stream())
                .filter(label -> series.stream().allMatch(one -> one.labels().containsKey(label)));
    }

    private static boolean feeds(Set<String> keys, Collection<Set<String>> byPattern) {
        return byPattern.stream().allMatch(ofPattern -> keys.stream().anyMatch(ofPattern::contains));
    }

    private static List<String> values(Reading series, List<String> labels) {
        return labels.stream().map(label -> WindowSpec.label(series, label)).toList();
    }

    private static Set<String> keys(Stream<Reading> series) {
        return series.map(Reading::key).collect(Collectors.toSet());
    }
}
