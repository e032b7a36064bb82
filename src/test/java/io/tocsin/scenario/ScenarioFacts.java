package io.tocsin.scenario;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.oncall.Recipients;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Facts for the default rules that random facts do not reach, because they need certain metrics and labels. */
public final class ScenarioFacts {
    private final RuleSet rules;

    /** By the rules of the file that was played last, as tests ask for the rules of a file in a row. */
    private final Map<String, List<List<Object>>> moments = new HashMap<>();

    /** For these default rules. */
    public ScenarioFacts(RuleSet rules) {
        this.rules = rules;
    }

    /** The facts that a rule can see at each expectation of its scenario, when only the scenario's readings are played. */
    public synchronized List<List<Object>> of(String rule) {
        if (!moments.containsKey(rule)) {
            play(rules.rule(rule).ref().file());
        }
        return moments.get(rule).stream().distinct().toList();
    }

    private void play(String file) {
        moments.clear();
        rules.rules().stream()
                .filter(rule -> rule.ref().file().equals(file))
                .forEach(rule -> moments.put(rule.ref().name(), new ArrayList<>()));
        for (Scenario.Case one : scenario(file).cases()) {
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
                        simulator.scrape(scrape, Conversion.shipped());
                    } else if (timed.action() instanceof Scenario.Expect) {
                        simulator.monitors().forEach(this::note);
                    }
                }
            }
        }
    }

    private void note(ClusterMonitor monitor) {
        moments.forEach((rule, own) ->
                own.add(monitor.session().lookup().facts(rules.whyNot(rule).factTypes(), 1000)));
    }

    private static Scenario scenario(String ruleFile) {
        try {
            return ScenarioReader.read(Path.of("rules", ScenarioFile.beside(ruleFile)));
        } catch (ScenarioFault fault) {
            throw new AssertionError(fault);
        }
    }
}
