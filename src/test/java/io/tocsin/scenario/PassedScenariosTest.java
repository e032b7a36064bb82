package io.tocsin.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.metrics.Conversion;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A reload runs a scenario again only if its result can have changed. */
class PassedScenariosTest {
    private static final String DEFAULT = "threshold/limits.scenario.yaml";
    private static final String OWN = "site/queue.scenario.yaml";
    private static final String LIMITS = "threshold/limits.csv";
    private static final String TABLE = """
            alert,severity,metric,node,direction,limit,clear,hold,runbook
            queue_long,warning,queue,*,max,100,,0s,none: a test
            spool_long,warning,spool,*,max,200,,0s,none: a test
            """;
    private static final String SCENARIO = """
            cases:
            - name: 150 fires
              timeline:
              - at: 0s
                send: {type: metric, node: n1, name: queue, value: 150}
              - at: 1s
                expect: {alerts: [{alert_type: queue_long, state: firing}]}
            """;

    private final PassedScenarios passed = new PassedScenarios();
    private final CaseThreads threads = new CaseThreads(Duration.ofMinutes(1));

    @TempDir
    private Path rules;

    private ReloadScenarios.Result last;

    @BeforeEach
    void passOnce() throws Exception {
        write(LIMITS, TABLE);
        write(DEFAULT, SCENARIO);
        write(OWN, SCENARIO);
        assertThat(runs(DEFAULT)).isTrue();
        assertThat(runs(OWN)).isTrue();
        assertThat(last.problems()).isEmpty();
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(rules.resolve(name).getParent());
        Files.writeString(rules.resolve(name), text);
    }

    /** A case that runs asks on its own thread whether to give way. */
    private boolean runs(String scenario) throws Exception {
        Thread caller = Thread.currentThread();
        AtomicBoolean played = new AtomicBoolean();
        try (RuleSet set = RuleSet.load(rules)) {
            last = new ReloadScenarios(Duration.ofMinutes(1), threads, Set.of(), Conversion::shipped, passed)
                    .run(set, rules, all -> List.of(scenario), () -> {
                        played.compareAndSet(false, Thread.currentThread() != caller);
                        return false;
                    });
        }
        return played.get();
    }

    @Test
    void nothingRunsIfNothingHasChangedAndTheCasesStillCount() throws Exception {
        assertThat(runs(DEFAULT)).isFalse();
        assertThat(runs(OWN)).isFalse();
        assertThat(last.cases()).containsExactly(new ReloadScenarios.Case(OWN, "150 fires", 2, true));
    }

    @Test
    void editedScenarioRunsAndAFailureIsNotRemembered() throws Exception {
        write(OWN, SCENARIO.replace("value: 150", "value: 50"));
        assertThat(runs(OWN)).isTrue();
        assertThat(runs(OWN)).isTrue();
        assertThat(last.problems()).extracting(RuleProblem::file).containsExactly(OWN);
    }

    @Test
    void rowConcernsOnlyTheDefaultScenariosThatSendItsMetric() throws Exception {
        write(LIMITS, TABLE.replace("200", "300"));
        assertThat(runs(DEFAULT)).isFalse();

        write(LIMITS, TABLE.replace("100", "160"));
        assertThat(runs(DEFAULT)).isTrue();
        assertThat(last.problems()).extracting(RuleProblem::file).containsExactly(DEFAULT);
    }

    @Test
    void tableOfRoutesConcernsOnlyTheSitesScenarios() throws Exception {
        write("routing/teams.csv", "labels,receivers\nteam=db,oncall\n");
        assertThat(runs(DEFAULT)).isFalse();
        assertThat(runs(OWN)).isTrue();
    }

    @Test
    void ruleInDrlConcernsEveryScenario() throws Exception {
        write("most.drl", "function double most() { return 60; }");
        assertThat(runs(DEFAULT)).isTrue();
    }

    @Test
    void routesCannotFailADefaultScenarioUnlessTheSiteHasEditedTheRoutingInDrl() throws Exception {
        Map<String, String> texts = new TreeMap<>(ShippedRules.texts());
        Map<String, String> routes = Map.of("routing/teams.csv", "labels,receivers\nteam=db,chat\n");
        assertThat(sparesDefaults(texts, routes)).isTrue();
        assertThat(sparesDefaults(texts, Map.of("own.csv", TABLE))).isFalse();

        texts.computeIfPresent("routing/slack.drl", (name, text) -> text + "\n");
        assertThat(sparesDefaults(texts, routes)).isFalse();
    }

    private static boolean sparesDefaults(Map<String, String> texts, Map<String, String> added) throws Exception {
        Map<String, String> edited = new TreeMap<>(texts);
        edited.putAll(added);
        try (RuleSet before = RuleSet.of(texts);
                RuleSet after = RuleSet.of(edited)) {
            return ReloadScenarios.sparesDefaults(before, after);
        }
    }
}
