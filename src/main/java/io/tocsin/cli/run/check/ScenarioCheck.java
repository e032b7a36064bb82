package io.tocsin.cli.run.check;

import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.scenario.Scenario;
import io.tocsin.scenario.ScenarioFault;
import io.tocsin.scenario.ScenarioFile;
import io.tocsin.scenario.ScenarioReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Checks that a rule file has a scenario, and that the scenario has a case in which the rules do not fire. */
final class ScenarioCheck {
    private final Path folder;
    private final String rules;
    private final boolean optional;
    private final Set<String> alertTypes = new TreeSet<>();
    private final Set<String> receivers = new TreeSet<>();

    /** Checks the scenario of one file of a folder. */
    ScenarioCheck(Path folder, String rules) {
        this(folder, rules, false);
    }

    private ScenarioCheck(Path folder, String rules, boolean optional) {
        this.folder = folder;
        this.rules = rules;
        this.optional = optional;
    }

    /** For a file that raises no alerts, such as a table of routes: it needs neither a scenario nor a case in which nothing happens. */
    static ScenarioCheck optional(Path folder, String table) {
        return new ScenarioCheck(folder, table, true);
    }

    /** Adds a rule of the file, in DRL. */
    void add(String drl) {
        RightSide right = RightSide.of(drl);
        alertTypes.addAll(right.alertTypes());
        receivers.addAll(right.receivers());
    }

    /** The errors of the scenario. */
    List<RuleProblem> problems() {
        RuleProblem missing = ScenarioFile.missing(folder, rules);
        if (missing != null) {
            return !optional && Files.isRegularFile(folder.resolve(rules)) ? List.of(missing) : List.of();
        }
        String file = ScenarioFile.beside(rules);
        List<RuleProblem> problems = new ArrayList<>();
        try {
            Scenario scenario = ScenarioReader.read(folder.resolve(file));
            scenario.uselessKeys()
                    .forEach(at -> problems.add(new RuleProblem(
                            file,
                            at.line(),
                            at.column(),
                            "defaults has no effect, as there is only one set of defaults",
                            "remove it",
                            true)));
            for (Scenario.Case one : scenario.cases()) {
                if (expectedLists(one).findAny().isEmpty()
                        && firing(one).findAny().isEmpty()) {
                    String what = "case \"" + one.name() + "\" expects nothing, so it proves nothing";
                    problems.add(RuleProblem.error(file, 1, 1, what, "add expect:"));
                }
            }
            if (!optional && scenario.cases().stream().noneMatch(this::staysSilent)) {
                problems.add(RuleProblem.error(
                        file,
                        1,
                        1,
                        "no case in which the rules do not fire",
                        "add one that comes near the limit and expects {alerts: [], notifications: []}"));
            }
        } catch (ScenarioFault fault) {
            fault.problems().stream()
                    .map(one -> RuleProblem.error(
                            file, one.line(), one.column(), one.what().split("\n", 2)[0], one.hint()))
                    .forEach(problems::add);
        }
        return problems;
    }

    /** Whether a case expects nothing of these rules, or at some moment nothing at all. */
    private boolean staysSilent(Scenario.Case one) {
        return firing(one).anyMatch(firing -> anyOf(alertTypes, firing.doesNotFire(), "alert_type"))
                || expectsOnlyOthers(one)
                || expectations(one)
                        .anyMatch(expect -> lists(expect).findAny().isPresent()
                                && lists(expect).allMatch(List::isEmpty));
    }

    /** Whether a case lists what happens, and nothing in the list comes from these rules. */
    private boolean expectsOnlyOthers(Scenario.Case one) {
        boolean listed = expectations(one)
                .anyMatch(expect -> alertTypes.isEmpty() ? expect.notifications() != null : expect.alerts() != null);
        return listed
                && !(alertTypes.isEmpty() && receivers.isEmpty())
                && expectations(one)
                        .noneMatch(expect -> anyOf(alertTypes, expect.alerts(), "alert_type")
                                || anyOf(receivers, expect.notifications(), "receiver")
                                || anyOf(receivers, expect.delivered(), "receiver"));
    }

    private static boolean anyOf(Set<String> names, List<Map<String, Object>> expected, String field) {
        return expected != null
                && expected.stream().anyMatch(entry -> names.contains(String.valueOf(entry.get(field))));
    }

    private static Stream<Scenario.Expect> expectations(Scenario.Case one) {
        return one.timeline().stream()
                .map(Scenario.TimedAction::action)
                .filter(Scenario.Expect.class::isInstance)
                .map(Scenario.Expect.class::cast);
    }

    private static Stream<Scenario.Firing> firing(Scenario.Case one) {
        return expectations(one).map(Scenario.Expect::firing).filter(Objects::nonNull);
    }

    private static Stream<List<?>> expectedLists(Scenario.Case one) {
        return expectations(one).flatMap(ScenarioCheck::lists);
    }

    private static Stream<List<?>> lists(Scenario.Expect expect) {
        return Stream.<List<?>>of(
                        expect.alerts(),
                        expect.notifications(),
                        expect.delivered(),
                        expect.escalations(),
                        expect.recoveries())
                .filter(Objects::nonNull);
    }
}
