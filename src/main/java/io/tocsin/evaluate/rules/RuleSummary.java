package io.tocsin.evaluate.rules;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.checks.ConflictCheck;
import io.tocsin.evaluate.parse.EventPattern;
import io.tocsin.evaluate.parse.EventSpec;
import io.tocsin.evaluate.parse.FactPattern;
import io.tocsin.evaluate.parse.FactPattern.Comparison;
import io.tocsin.evaluate.parse.LimitMarks;
import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.evaluate.parse.RuleOutline;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowPattern;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.tables.ExternalReference;
import io.tocsin.evaluate.tables.RaisedAlert;
import io.tocsin.model.Source;
import io.tocsin.model.Trend;
import io.tocsin.sources.CounterRate;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that is needed of a rule in DRL once it has been checked, without its syntax tree.
 *
 * @param info without the rules that it builds on
 */
record RuleSummary(
        RuleInfo info,
        boolean enabled,
        List<PatternSummary> patterns,
        Needs needs,
        Names names,
        List<RaisedAlert.OfRule> raised,
        ConflictCheck.Claims claims) {
    private static final Pattern DETAILS = Pattern.compile("\\bdetails\\b");

    /**
     * What its left side asks for beyond the values of readings.
     *
     * @param details whether it mentions the {@code details} of a health check
     * @param trends the metrics that it needs a {@code Trend} of; {@code *} stands for all
     * @param windows empty if it is disabled or its file has an error, as is the next
     */
    record Needs(boolean details, List<String> trends, List<WindowNeeds> windows, List<EventSpec> events) {}

    /**
     * What it names, as far as that is written as text.
     *
     * @param addressees see {@link RoutedNames#needed}
     */
    record Names(
            Set<String> alertTypes,
            Set<String> actions,
            List<ExternalReference> references,
            List<ExternalReference> addressees) {}

    /** @param sound whether its file is without errors */
    static RuleSummary of(RuleOutline rule, LimitMarks marks, boolean sound) {
        boolean enabled = !RuleAttributes.isDisabled(rule.info());
        return new RuleSummary(
                rule.info(),
                enabled,
                IntStream.range(0, rule.patterns().size())
                        .mapToObj(index -> PatternSummary.of(rule, index))
                        .toList(),
                needs(rule, sound && enabled ? rule.patterns() : List.of()),
                new Names(
                        rule.right().alertTypes(),
                        rule.right().actions(),
                        RoutedNames.references(rule).toList(),
                        RoutedNames.needed(rule).toList()),
                enabled ? RaisedAlert.of(rule, marks) : List.of(),
                ConflictCheck.Claims.of(rule));
    }

    private static Needs needs(RuleOutline rule, List<FactPattern> running) {
        return new Needs(
                DETAILS.matcher(rule.text().code())
                        .region(rule.when(), rule.then())
                        .find(),
                rule.patterns().stream()
                        .filter(pattern -> pattern.type() == Trend.class)
                        .map(RuleSummary::trendMetric)
                        .toList(),
                running.stream()
                        .filter(WindowPattern::is)
                        .map(pattern -> new WindowPattern(pattern, rule.text()).needs(rule.patterns()))
                        .toList(),
                running.stream()
                        .filter(EventPattern::is)
                        .map(pattern -> new EventPattern(pattern, rule.text()).spec())
                        .toList());
    }

    private static String trendMetric(FactPattern trend) {
        return trend.constraints().stream()
                .filter(constraint -> !constraint.alternatives())
                .flatMap(constraint -> constraint.comparisons().stream())
                .filter(one -> one.field().equals("metric") && one.operator().equals("==") && one.literal() != null)
                .map(Comparison::literal)
                .findFirst()
                .orElse("*");
    }

    /**
     * The names of the readings that its patterns ask for by their metric.
     *
     * @param ofCounters the windows that take the rate of their metric for any rule, and therefore for all
     */
    List<String> readingNames(Set<WindowSpec> ofCounters) {
        return Stream.concat(
                        patterns.stream()
                                // the name of a source is that of its node
                                .filter(pattern -> !pattern.is(Source.class))
                                .flatMap(PatternSummary::inputs)
                                .flatMap(input -> ReadMetrics.literals(input, InputSelector.Operator.EQUALS).stream()),
                        needs.windows().stream()
                                .map(WindowNeeds::spec)
                                .filter(ofCounters::contains)
                                .map(spec -> CounterRate.nameOf(spec.metric())))
                .toList();
    }

    String name() {
        return info.ref().name();
    }
}
