package io.tocsin.scenario;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.oncall.Recipients;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Facts for the default rules that random facts do not reach, because they need certain metrics and labels. */
public final class ScenarioFacts {
    private ScenarioFacts() {}

    /** The facts that a rule can see at each expectation of its scenario, when only the scenario's readings are played. */
    public static List<List<Object>> of(RuleSet rules, String rule) {
        List<List<Object>> moments = new ArrayList<>();
        for (Scenario.Case one : scenario(rules.rule(rule).ref().file()).cases()) {
            try (ScenarioSimulator simulator = new ScenarioSimulator(
                    rules,
                    one.start(),
                    new Recipients(Set.of("log")),
                    Set.of(),
                    one.clusters(),
                    List.of(),
                    Set.of(),
                    (monitor, step) -> {})) {
                for (Scenario.TimedAction timed : one.timeline()) {
                    simulator.advance(timed.at());
                    if (timed.action() instanceof Scenario.Send send) {
                        simulator.send(send);
                    } else if (timed.action() instanceof Scenario.Scrape scrape) {
                        simulator.scrape(scrape);
                    } else if (timed.action() instanceof Scenario.Expect) {
                        simulator
                                .monitors()
                                .forEach(monitor -> moments.add(monitor.session()
                                        .lookup()
                                        .facts(rules.whyNot(rule).factTypes(), 1000)));
                    }
                }
            }
        }
        return moments;
    }

    private static Scenario scenario(String ruleFile) {
        try {
            return ScenarioReader.read(Path.of("rules", ScenarioFile.beside(ruleFile)));
        } catch (ScenarioFault fault) {
            throw new AssertionError(fault);
        }
    }
}
