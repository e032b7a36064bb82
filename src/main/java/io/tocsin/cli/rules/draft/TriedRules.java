package io.tocsin.cli.rules.draft;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.evaluate.rules.RuleInputs;
import io.tocsin.evaluate.tables.LimitGroup;
import io.tocsin.model.Alert;
import io.tocsin.model.LostNode;
import io.tocsin.model.Outage;
import io.tocsin.model.Severity;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of a rule set that has to run for a draft, and the readings that it needs.
 *
 * @param all with every rule of the site; whoever has compiled it closes it
 * @param shown the rules that the answer is about: the draft's own, and those that it changes by a function, fact or exception
 * @param running their names with those of the rules that they build on
 * @param inputs the series that each rule asks for
 */
record TriedRules(RuleSet all, List<RuleInfo> shown, Set<String> running, Map<String, List<RuleInput>> inputs) {
    /**
     * Chooses among some rules.
     *
     * @param other the same rules with the other version of the file, or else the same object
     */
    static TriedRules of(RuleSet all, String file, RuleSet other) {
        List<ExceptionRow> exceptions = Stream.of(all, other)
                .flatMap(set -> set.exceptions().rows().stream())
                .filter(row -> row.place().startsWith(file + ":"))
                .toList();
        List<RuleInfo> rules = all.rules();
        List<RuleInfo> shown = rules.stream()
                .filter(rule -> rule.ref().file().equals(file)
                        || differs(rule, other)
                        || exceptions.stream().anyMatch(row -> concerns(row, rule, all)))
                .sorted(Comparator.comparing(rule -> !differs(rule, other)))
                .toList();
        Set<String> running = new HashSet<>();
        shown.forEach(rule -> running.add(rule.ref().name()));
        for (RuleInfo rule : shown) {
            if (rule.madeOf() == null
                    && !all.isRouting(rule)
                    && rule.text().matches("(?s).*\\b(Alert|Recurrence|RecentEvent|ClusterHealth)\\s*\\(.*")) {
                rules.stream()
                        .filter(one -> feeds(one, rule, all))
                        .forEach(one -> running.add(one.ref().name()));
            }
        }
        List.copyOf(running).forEach(name -> running.addAll(all.graph().namesBehind(name)));
        return new TriedRules(
                all,
                shown.stream().filter(rule -> rule.madeOf() == null).toList(),
                running,
                RuleInputs.of(new RuleFiles(new TreeMap<>(all.texts())), running::contains));
    }

    private static boolean differs(RuleInfo rule, RuleSet other) {
        RuleInfo same = other.written(rule.ref().name());
        return same == null || !same.text().equals(rule.text());
    }

    private static boolean concerns(ExceptionRow row, RuleInfo rule, RuleSet all) {
        return alertTypes(rule, all).stream()
                .anyMatch(type -> Stream.of(Severity.values())
                        .anyMatch(severity -> row.selector().selects(type, severity)));
    }

    /** Whether one rule raises an alert that another names, or derives the health that it matches. */
    private static boolean feeds(RuleInfo one, RuleInfo reader, RuleSet all) {
        return alertTypes(one, all).stream().anyMatch(type -> reader.text().contains('"' + type + '"'))
                || reader.text().contains("ClusterHealth") && one.text().contains("clusterHealth(");
    }

    /** The types of the alerts of a rule or row, as far as they are written as text. */
    static Set<String> alertTypes(RuleInfo rule, RuleSet all) {
        LimitGroup group = all.limitGroup(rule.ref().name());
        return group != null
                ? Set.of(group.alertType())
                : all.isRouteRow(rule)
                        ? Set.of()
                        : RightSide.of(FactGraph.ownText(rule.text())).alertTypes();
    }

    /** Whether it is about who is notified, and raises nothing. */
    boolean onlyRoutes() {
        return shown.stream().allMatch(all::isRouting);
    }

    /** The rules to replay. */
    RuleSet narrowed() {
        return all.only(running);
    }

    /** The rules that route and escalate, with those that they build on. */
    RuleSet routing() {
        return all.only(all.rules().stream()
                .filter(all::isRouting)
                .map(rule -> rule.ref().name())
                .flatMap(name -> Stream.concat(Stream.of(name), all.graph().namesBehind(name).stream()))
                .collect(Collectors.toSet()));
    }

    /** The rules that Tocsin has made of the {@code staysWhile} of a rule. */
    List<RuleInfo> keepersOf(RuleInfo rule) {
        return running.stream()
                .sorted()
                .filter(name -> name.startsWith(rule.ref().name() + " (stays"))
                .map(all::written)
                .toList();
    }

    List<RuleInput> inputsOf(RuleInfo rule) {
        return inputs.getOrDefault(rule.ref().name(), List.of());
    }

    private Stream<RuleInput> allInputs() {
        return running.stream().flatMap(name -> inputs.getOrDefault(name, List.of()).stream());
    }

    /** Whether a rule in DRL that runs has a pattern of a type. */
    boolean matches(Class<?> type) {
        return running.stream()
                .filter(name -> !RuleFolder.isTable(all.ref(name).file()))
                .anyMatch(name -> all.whyNot(name).factTypes().contains(type));
    }

    /** Whether a rule that runs, other than a route or a {@code staysWhile}, matches what the alerts of all rules decide. */
    boolean dependsOnOtherAlerts() {
        return matches(Outage.class)
                || narrowed().eventSpecs().stream()
                        .anyMatch(spec -> spec.metrics().isEmpty())
                || matches(LostNode.class)
                || running.stream()
                        .filter(name -> !RuleFolder.isTable(all.ref(name).file()))
                        .map(all::written)
                        .filter(rule -> rule.madeOf() == null && !all.isRouting(rule))
                        .anyMatch(rule ->
                                all.whyNot(rule.ref().name()).factTypes().contains(Alert.class));
    }

    /** The readings that the running rules need. */
    NeededReadings needs() {
        return NeededReadings.of(
                allInputs().toList(),
                running.stream().flatMap(name -> all.windowNeeds(name).stream()),
                narrowed().eventSpecs().stream(),
                this::matches);
    }
}
