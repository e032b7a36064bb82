package io.tocsin.cli.rules.draft;

import io.tocsin.collect.metrics.DroppedMetrics;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.evaluate.tables.LimitGroup;
import io.tocsin.evaluate.why.ConstraintResult;
import io.tocsin.evaluate.why.MatchCounts;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Alert;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.Limit;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.query.InputAdvice;
import io.tocsin.monitor.query.WhyNotService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a rule matches at the end of a replay, and why that is nothing. It runs the rule's constraints, which may not return. */
final class RuleExplainer {
    /** Each has to be compiled for that. */
    @Limit("rows of a table whose matches try counts")
    private static final int MAX_ROWS = 10;

    private final TriedRules rules;
    private final List<ClusterMonitor> monitors;
    private final List<Alert> givenAlerts;
    private final InputAdvice advice;
    private final PatternLines wording;
    private final DroppedMetrics dropped;
    private final Map<String, WhyNot> ofRows = new HashMap<>();

    /**
     * Compiles what it needs to explain the rows of a table.
     *
     * @param givenAlerts the open or described alerts, which routing rules and bare patterns see beside those of the replay
     * @param known the names of all metrics
     */
    RuleExplainer(
            TriedRules rules,
            List<ClusterMonitor> monitors,
            List<Alert> givenAlerts,
            Set<String> known,
            DroppedMetrics dropped,
            ShortSubjects subjects) {
        this.wording = new PatternLines(subjects);
        this.rules = rules;
        this.monitors = monitors;
        this.givenAlerts = givenAlerts;
        this.dropped = dropped;
        List<Reading> readings = new ArrayList<>();
        List<Reading> withTrend = new ArrayList<>();
        monitors.forEach(monitor -> monitor.session().series().listReadings(readings, withTrend));
        this.advice =
                new InputAdvice(readings, withTrend.stream().map(Reading::key).collect(Collectors.toSet()), known);
        rules.shown().stream()
                .filter(rule -> isRow(rule) && rules.inputsOf(rule).stream().anyMatch(advice::hasSeries))
                .limit(MAX_ROWS)
                .forEach(row -> ofRows.put(
                        row.ref().name(), rules.all().whyNot(row.ref().name())));
    }

    private static boolean isRow(RuleInfo rule) {
        return RuleFolder.isTable(rule.ref().file());
    }

    /** The facts that match a bare pattern, the highest values first. */
    Report.Rule ofPattern(RuleInfo rule) {
        MatchCounts counts = count(rule);
        MatchCounts.Element only = counts.elements().get(0);
        return new Report.Rule(
                null,
                null,
                List.of(wording.ofBare(only)),
                List.copyOf(reasons(rule, counts)),
                null,
                listed(only.matching()),
                Math.max(0, only.matching().size() - Report.MAX_LISTED));
    }

    private static List<Map<String, Object>> listed(List<Object> facts) {
        return facts.stream()
                .sorted(Comparator.comparingDouble(fact -> fact instanceof Reading reading ? -reading.figure() : 0))
                .limit(Report.MAX_LISTED)
                .map(PatternLines::fields)
                .toList();
    }

    Report.Rule of(RuleInfo rule, String place, AlertLines lines) {
        String name = rule.ref().name();
        if (rules.all().isRouteRow(rule)) {
            int fitting = (int) givenAlerts.stream()
                    .filter(alert -> rules.all().routes().matching(alert).stream()
                            .anyMatch(row -> row.rule().name().equals(name)))
                    .count();
            Report.Element row = new Report.Element(
                    rule.text().strip(),
                    fitting,
                    "fits " + fitting + " of " + Text.counted(givenAlerts.size(), "alert"),
                    List.of());
            return new Report.Rule(name, place, List.of(row), List.of(), null, List.of(), 0);
        }
        MatchCounts counts = count(rule);
        LimitGroup group = rules.all().limitGroup(name);
        AbsenceLines absence =
                group != null && group.absence() && !counts.elements().isEmpty()
                        ? new AbsenceLines(rules.inputsOf(rule).get(0).text(), counts)
                        : null;
        List<Report.Element> patterns =
                new ArrayList<>(absence == null ? wording.of(counts) : List.of(absence.element()));
        Set<String> reasons = reasons(rule, counts);
        for (RuleInfo keeper : rules.keepersOf(rule)) {
            MatchCounts kept = count(keeper);
            patterns.addAll(wording.ofKeeper(kept));
            reasons.addAll(aboutInputs(keeper));
        }
        List<Report.Raised> alerts = lines.of(name);
        boolean raises = !alerts.isEmpty()
                || isRow(rule)
                || FactGraph.ownText(rule.text()).contains("Finding");
        if (rules.all().rule(name) == null) {
            reasons.add("the rule says enabled false");
        } else if (raises && alerts.isEmpty() && counts.holds()) {
            monitors.stream()
                    .map(monitor -> WhyNotService.explain(name, null, monitor))
                    .filter(answer -> answer.getBoolean("holds"))
                    .findFirst()
                    .ifPresent(answer -> reasons.add(answer.getString("says")));
        }
        if (raises && alerts.isEmpty() && reasons.isEmpty()) {
            counts.elements().stream()
                    .filter(one -> one.result() == ConstraintResult.FAILS)
                    .findFirst()
                    .map(one -> absence == null ? unmet(one) : absence.unmet())
                    .ifPresent(reasons::add);
        }
        List<Object> facts = raises ? List.of() : concluded(name);
        return new Report.Rule(
                name,
                place,
                patterns,
                List.copyOf(reasons),
                raises ? alerts : null,
                listed(facts),
                Math.max(0, lines.count(name) + facts.size() - Report.MAX_LISTED));
    }

    /** Words the generated patterns of an {@code absent} row: its nodes, their readings, and their scrapes that go unread. */
    private record AbsenceLines(String series, MatchCounts counts) {
        Report.Element element() {
            List<Report.Constraint> lines = new ArrayList<>();
            lines.add(new Report.Constraint("arrives", nodes(1), "from " + Text.counted(nodes(1), "node")));
            if (nodes(2) > 0) {
                lines.add(new Report.Constraint(
                        "is not expected",
                        nodes(2),
                        "from " + Text.counted(nodes(2), "node") + " whose scraped pages go unread"));
            }
            return new Report.Element(series, nodes(0), Text.counted(nodes(0), "known node"), lines);
        }

        String unmet() {
            return nodes(0) == 0
                    ? "no known node fits the row"
                    : "the metric arrives from every node that it is expected from";
        }

        private int nodes(int pattern) {
            return (int) counts.elements().get(pattern).matching().stream()
                    .map(fact -> fact instanceof Source source ? source.node() : ((Reading) fact).node())
                    .distinct()
                    .count();
        }
    }

    private static String unmet(MatchCounts.Element element) {
        return element.filters().stream()
                .filter(one -> one.tested() > 0 && one.passed() == 0)
                .findFirst()
                .map(one -> "nothing meets " + one.text())
                .orElse(element.text() + " does not hold");
    }

    /** The declared facts of the types that a rule concludes. */
    private List<Object> concluded(String rule) {
        return monitors.stream()
                .flatMap(monitor -> facts(monitor, List.of(DeclaredFact.class)).stream())
                .filter(fact -> rules.all().graph().concluding(fact.getClass().getSimpleName()).stream()
                        .anyMatch(one -> one.ref().name().equals(rule)))
                .toList();
    }

    private static List<Object> facts(ClusterMonitor monitor, List<Class<?>> types) {
        return monitor.session().lookup().facts(types, Integer.MAX_VALUE);
    }

    private MatchCounts count(RuleInfo rule) {
        WhyNot whyNot = isRow(rule)
                ? ofRows.get(rule.ref().name())
                : rules.all().whyNot(rule.ref().name());
        if (whyNot == null) {
            return new MatchCounts(List.of(), false, true);
        }
        Map<String, List<Object>> byCluster = new TreeMap<>();
        monitors.forEach(
                monitor -> byCluster.put(monitor.cluster(), new ArrayList<>(facts(monitor, whyNot.factTypes()))));
        if (rules.all().isRouting(rule)) {
            givenAlerts.forEach(alert -> byCluster
                    .computeIfAbsent(alert.cluster(), any -> new ArrayList<>())
                    .add(alert));
        }
        return byCluster.values().stream()
                .map(whyNot::count)
                .reduce(MatchCounts::plus)
                .orElseGet(() -> whyNot.count(List.of()));
    }

    private Set<String> aboutInputs(RuleInfo rule) {
        Set<String> reasons = new LinkedHashSet<>();
        List<RuleInput> inputs = rules.inputsOf(rule);
        inputs.forEach(input ->
                advice.about(input).map(said -> whyDropped(input).orElse(said)).ifPresent(reasons::add));
        if (advice.areApart(inputs)) {
            reasons.add("no cluster has the series of all patterns, and a rule sees one cluster at a time");
        }
        return reasons;
    }

    private Set<String> reasons(RuleInfo rule, MatchCounts counts) {
        Set<String> reasons = aboutInputs(rule);
        boolean inputsArrive = rules.inputsOf(rule).stream().allMatch(advice::hasSeries);
        reasons.addAll(PatternLines.unfilled(counts));
        if (reasons.isEmpty()) {
            counts.elements().stream()
                    .filter(one -> one.type() != null
                            && one.selected().isEmpty()
                            && !one.text().startsWith("not "))
                    .flatMap(this::whyNoFacts)
                    .forEach(reasons::add);
        }
        for (WindowNeeds needs : rules.all().windowNeeds(rule.ref().name())) {
            if (inputsArrive) {
                advice.aboutMatchers(needs).ifPresent(reasons::add);
            }
            reasons.addAll(advice.aboutGroups(needs));
        }
        if (reasons.isEmpty() && counts.elements().isEmpty() && isRow(rule)) {
            reasons.add("matches are counted for the first " + MAX_ROWS + " rows only");
        }
        if (!counts.complete()) {
            reasons.add("there are too many combinations of facts to count all, which does not affect the alerts");
        }
        return reasons;
    }

    /** For a pattern whose series all arrive. */
    private Stream<String> whyNoFacts(MatchCounts.Element element) {
        if (element.type() == Alert.class && !rules.onlyRoutes()) {
            return Stream.of(
                    "there is no such alert; of the other rules, try runs only those whose alert type the draft names");
        }
        if (Statistics.class.isAssignableFrom(element.type())) {
            return Stream.of("the metric arrives, but no series has the labels of "
                    + element.text().replaceFirst("^exists ", "") + " and a reading in its period");
        }
        return rules.all().graph().concluding(element.type().getSimpleName()).stream()
                .filter(behind ->
                        rules.shown().stream().noneMatch(shown -> shown.ref().equals(behind.ref())))
                .limit(3)
                .map(behind -> element.type().getSimpleName() + " comes from "
                        + behind.ref().place()
                        + wording.of(count(behind)).stream()
                                .flatMap(one -> one.constraints().stream())
                                .filter(one -> one.matches() == 0)
                                .findFirst()
                                .map(one -> ", which asks for " + one.text() + ": " + one.says())
                                .orElse(", which does not hold"));
    }

    private Optional<String> whyDropped(RuleInput input) {
        return NeededReadings.namesOf(input).stream()
                .filter(any -> !advice.hasSeries(input))
                .flatMap(metric -> dropped.entryFor(metric).stream()
                        .map(entry -> metric + " is dropped before rules see it; remove " + entry
                                + " under drop in config/exporters"))
                .findFirst();
    }
}
