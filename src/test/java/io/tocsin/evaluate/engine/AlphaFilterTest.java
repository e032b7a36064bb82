package io.tocsin.evaluate.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.PutResult;
import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.AlertKey;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Statistics;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.drools.base.base.ValueResolver;
import org.drools.modelcompiler.constraints.LambdaConstraint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.kie.api.runtime.KieSession;

/** A session whose engine gets only some readings concludes the same as one that begins with the newest ones. */
@Isolated("switches the filter of this process off")
class AlphaFilterTest {
    private static final Instant T0 = Instant.parse("2026-01-05T00:00:00Z");
    private static final String RULES = """
            package rules;
            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;

            rule "literal and figure"
            when
                $m : Metric(name == "queue", value > 60)
            then
                insertLogical(Finding.of("queue_long", $m).warning("long").value($m.value()));
            end

            rule "one of several names"
            when
                $m : Metric(name in ("queue",
                    "limit"), value > 80)
            then
                insertLogical(Finding.of("very_high", $m).warning("high").value($m.value()));
            end

            rule "the ending of a name"
            when
                $m : Metric(name.endsWith("it"), value < 20)
            then
                insertLogical(Finding.of("low", $m).warning("low").value($m.value()));
            end

            rule "two figures compared"
            when
                $m : Metric(name == "queue", $v : value)
                $o : Metric(name == "limit", node == $m.node, value < $v)
            then
                insertLogical(Finding.of("queue_beyond", $m).warning("beyond " + fig($o.value())));
            end

            rule "some are ill and none is well"
            when
                $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
                not ComponentHealth(component == $c.component, node != $c.node, status == HealthStatus.HEALTHY)
            then
                insertLogical(Finding.of("all_ill", $c).warning("all"));
            end

            rule "many are high"
            when
                $u : ResourceUsage(resourceType == ResourceType.CPU, usagePercent > 50)
                accumulate(ResourceUsage(resourceType == ResourceType.CPU, usagePercent > 70); $n : count(); $n > 2)
            then
                insertLogical(Finding.of("many_high", $u).warning("many").value($u.usagePercent()));
            end

            rule "one thing or another"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY || usagePercent > 95, node != "n1", usagePercent > 30)
            then
                insertLogical(Finding.of("odd", $u).warning("odd").value($u.usagePercent()));
            end
            """;

    private static final Map<String, String> OF_WINDOWS_AND_ROWS =
            Map.of("site/windows.drl", """
            package rules;
            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;

            rule "a window is high, and no other is low"
            when
                $w : Window(metric == "queue", over == "1m", mean > limit(60))
                not Window(metric == "limit", over == "1m", value < 20, node == $w.node)
            then
                insertLogical(Finding.of("queue_high", $w).warning("high").value($w.mean()));
            end

            rule "fails"
            when
                $m : Metric(name == "broken")
            then
                insertLogical(Finding.of("broken", $m).warning($m.labels().get("none").trim()));
            end

            rule "a total is high"
            when
                $t : Total(metric == "other", sum > 220)
            then
                insertLogical(Finding.of("sum_high", $t).warning("high").value($t.sum()));
            end
            """, "site/limits.csv", """
            metric,node,direction,limit,window,severity,alert,clear,hold,runbook
            other,n1,max,40,,warning,other_high,,,none: a test
            other,*,max,70,,warning,other_high,,,none: a test
            cpu_usage,*,min,20,,warning,cpu_idle,,,none: a test
            limit,*,max,60,mean over 1m,warning,limit_high,,,none: a test
            """, "site/exceptions.csv", """
            alert,severity,node,labels,limit,hold,becomes
            queue_high,warning,n2,,30,,
            other_high,warning,n3,,20,,
            limit_high,warning,n0,,35,,
            queue_high,warning,n4,env=prod,30,,
            """);

    private final RuleSet rules = rules();

    private static RuleSet rules() {
        try {
            return RuleSet.of(Map.of("threshold/some.drl", RULES));
        } catch (RuleProblems problems) {
            throw new AssertionError(problems.getMessage(), problems);
        }
    }

    @AfterEach
    void close() {
        rules.close();
    }

    private static RuleSession session(RuleSet rules) {
        SessionSettings settings = EvaluateFixtures.sessionSettings(
                "c", null, Duration.ofMinutes(10), Duration.ofHours(24), new SeriesLimit(Integer.MAX_VALUE));
        return new RuleSession(rules, settings, Set.of(), T0);
    }

    private static Reading draw(Random random, Instant at) {
        Head head = Head.of("c", "n" + random.nextInt(4), at, Duration.ofMinutes(10));
        double figure = random.nextInt(100);
        return switch (random.nextInt(5)) {
            case 0 -> new Metric(head, "queue", figure);
            case 1 -> new Metric(head, random.nextBoolean() ? "limit" : "other", figure);
            case 2 ->
                new ComponentHealth(
                        head, "k" + random.nextInt(2), HealthStatus.values()[random.nextInt(3)], Map.of(), at);
            case 3 -> new ResourceUsage(head, ResourceType.MEMORY, figure, null, null);
            default -> new ResourceUsage(head, ResourceType.CPU, figure, null, null);
        };
    }

    /** The findings for some keys. */
    private static Map<String, String> findings(RuleSession session, Set<AlertKey> keys) {
        Map<String, String> findings = new TreeMap<>();
        for (AlertKey key : keys) {
            String texts = session.view().findings(key).stream()
                    .map(one -> one.finding().message() + " " + one.finding().value())
                    .sorted()
                    .collect(Collectors.joining(", "));
            if (!texts.isEmpty()) {
                findings.put(key.toString(), texts);
            }
        }
        return findings;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void concludesTheSameAsASessionWithOnlyTheNewestReadings(long seed) throws Exception {
        compare(rules, seed);
    }

    private static void compare(RuleSet rules, long seed) throws RuleFault {
        Random random = new Random(seed);
        Map<String, Reading> newest = new HashMap<>();
        Set<AlertKey> keys = new HashSet<>();
        int compared = 0;
        try (RuleSession session = session(rules)) {
            for (int step = 1; step <= 400; step++) {
                Instant at = T0.plusMillis(step);
                session.advance(at);
                Reading reading = draw(random, at);
                newest.put(reading.key(), reading);
                assertThat(session.put(reading)).isEqualTo(PutResult.TAKEN);
                session.fire();
                keys.addAll(session.view().conclusions().drainKeys());
                if (step % 10 == 0) {
                    try (RuleSession other = session(rules)) {
                        other.advance(at);
                        newest.values().forEach(other::put);
                        other.fire();
                        keys.addAll(other.view().conclusions().drainKeys());
                        Map<String, String> expected = findings(other, keys);
                        assertThat(findings(session, keys)).as("step " + step).isEqualTo(expected);
                        compared += expected.size();
                    }
                }
            }
        }
        assertThat(compared).isGreaterThan(100);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void windowsTotalsAndRowsConcludeTheSameAsWithoutIt(long seed) throws Exception {
        List<Object> filtered = play(seed);
        System.setProperty(AlphaFilter.SWITCH, "false");
        try {
            assertThat(filtered).isEqualTo(play(seed));
        } finally {
            System.clearProperty(AlphaFilter.SWITCH);
        }
        assertThat(filtered.toString()).contains("queue_high", "sum_high", "other_high", "cpu_idle", "limit_high");
    }

    @Test
    void aFindingEndsThoughItsLimitHasChangedBetweenTheFilterAndTheEngine() throws Exception {
        try (RuleSet rules = RuleSet.of(OF_WINDOWS_AND_ROWS);
                RuleSession session = session(rules)) {
            Head node = Head.of("c", "n4", T0, Duration.ofMinutes(10));
            session.put(new Metric(node, "queue", 50));
            session.put(new Metric(node, "broken", 1));
            // the facts go into a new session, which judges them only after the node has got its label
            session.quarantine(catchThrowableOfType(RuleFault.class, session::fire));
            session.put(new HealthCheck(
                    node.labelled(Map.of("env", "prod")),
                    "node",
                    CheckResult.PASS,
                    null,
                    Map.of(HealthCheck.OBSERVER, "tocsin"),
                    null));
            session.fire();
            Set<AlertKey> keys = new HashSet<>(session.view().conclusions().drainKeys());
            assertThat(findings(session, keys)).hasSize(1);

            Head later = Head.of("c", "n4", T0.plusSeconds(15), Duration.ofMinutes(10));
            session.advance(T0.plusSeconds(15));
            session.put(new Metric(later, "queue", 0));
            session.fire();
            assertThat(findings(session, keys)).isEmpty();
        }
    }

    /** The findings after each step, and the windows and totals that an explanation would see. */
    private static List<Object> play(long seed) throws Exception {
        Random random = new Random(seed);
        Set<AlertKey> keys = new HashSet<>();
        List<Object> steps = new ArrayList<>();
        try (RuleSet rules = RuleSet.of(OF_WINDOWS_AND_ROWS);
                RuleSession session = session(rules)) {
            for (int step = 1; step <= 400; step++) {
                Instant at = T0.plusSeconds(2 * step);
                session.advance(at);
                session.put(draw(random, at));
                session.fire();
                keys.addAll(session.view().conclusions().drainKeys());
                steps.add(findings(session, keys));
                steps.add(Set.copyOf(session.view().lookup().facts(List.of(Statistics.class), 100)));
            }
        }
        return steps;
    }

    @Test
    void lookupShowsTheNewestReadingThoughTheEngineHasAnOlderOne() throws Exception {
        try (RuleSession session = session(rules)) {
            for (int value : new int[] {10, 20}) {
                Instant at = T0.plusSeconds(value);
                session.advance(at);
                session.put(new Metric(Head.of("c", "n", at, Duration.ofMinutes(1)), "queue", value));
                session.fire();
            }
            assertThat(session.view().lookup().facts(List.of(Metric.class), 10))
                    .singleElement()
                    .extracting(one -> ((Metric) one).value())
                    .isEqualTo(20.0);
        }
    }

    private AlphaFilter.AlphaTests tests(Reading reading) {
        KieSession session = rules.session(Set.of());
        try {
            return new AlphaFilter(session.getKieBase()).testsOf(reading, (ValueResolver) session);
        } finally {
            session.dispose();
        }
    }

    @Test
    void onlyConstraintsOnWhatChangesAreTestedWithEachReading() {
        Head head = Head.of("c", "n", T0, Duration.ofMinutes(1));
        assertThat(tests(new Metric(head, "other", 3)))
                .as("no rule is about it")
                .satisfies(tests -> assertThat(tests.always()).isFalse())
                .satisfies(tests -> assertThat(tests.nodes()).isEmpty());
        assertThat(tests(new Metric(head, "queue", 3)).nodes())
                .as("a rule compares each with another fact, unless its series has ended")
                .extracting(node -> ((LambdaConstraint) node.getConstraint())
                        .getPredicateInformation()
                        .getStringConstraint())
                .contains("!ended");
        assertThat(tests(new ResourceUsage(head, ResourceType.DISK, 3, null, null))
                        .nodes())
                .as("one thing or another")
                .hasSize(1);
    }

    @Test
    void switchedOffItPassesEveryReadingOn() throws Exception {
        System.setProperty(AlphaFilter.SWITCH, "false");
        try (RuleSet unfiltered = rules()) {
            assertThat(tests(new Metric(Head.of("c", "n", T0, Duration.ofMinutes(1)), "other", 3))
                            .always())
                    .isTrue();
            compare(unfiltered, 1);
        } finally {
            System.clearProperty(AlphaFilter.SWITCH);
        }
    }
}
