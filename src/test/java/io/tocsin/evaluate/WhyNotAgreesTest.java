package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.parse.RightSide;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.why.Explanation;
import io.tocsin.model.Alert;
import io.tocsin.model.Consequence;
import io.tocsin.model.DeclaredFact;
import io.tocsin.model.Escalation;
import io.tocsin.model.Finding;
import io.tocsin.model.FlapDetection;
import io.tocsin.model.Reading;
import io.tocsin.model.Recovery;
import io.tocsin.model.Route;
import io.tocsin.model.Source;
import io.tocsin.scenario.ScenarioFacts;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.kie.api.event.rule.BeforeMatchFiredEvent;
import org.kie.api.event.rule.DefaultAgendaEventListener;
import org.kie.api.event.rule.DefaultRuleRuntimeEventListener;
import org.kie.api.event.rule.ObjectInsertedEvent;
import org.kie.api.runtime.KieSession;

/** Over any facts, a rule is explained as matching exactly if the engine fires it. */
@Slow
class WhyNotAgreesTest {
    private static final int ROUNDS = 300;
    private static final String UNUSUAL = """
            package rules; import io.tocsin.model.*; import java.util.List; import static io.tocsin.model.Rules.*;
            rule "any pool or very full" when
                $u : ResourceUsage(labels["i"] == "3" || usagePercent > 99, $v : usagePercent, $v >= 50 && $v <= 100)
            then insertLogical(Finding.of("a", $u)); end
            rule "silent checks of a node that is not in the topology" when
                $s : Source(check != null, silent)
                not Topology(nodes contains $s.node)
            then insertLogical(Finding.of("b", $s)); end
            rule "no check passes beside a failing one" when
                $c : HealthCheck(result == CheckResult.FAIL)
                not (HealthCheck(node == $c.node, result == CheckResult.PASS) and Source(node == $c.node, check == null, !silent))
            then insertLogical(Finding.of("c", $c)); end
            rule "average over everything" when
                accumulate(ResourceUsage($p : usagePercent); $average : average($p), $most : max($p); $average > 80)
                $t : Topology(quorum >= 2)
            then insertLogical(Finding.ofCluster("d", $t.cluster()).value($average)); end
            rule "all nodes are silent" when
                Topology($c : cluster)
                forall($s : Source(check == null) Source(this == $s, silent))
            then insertLogical(Finding.ofCluster("e", $c)); end
            rule "either alert or reading" when
                $s : Source(check == null, $n : node)
                (Alert(node == $n, level > 0) or ResourceUsage(node == $n, usagePercent in (95, 97, 100)))
            then insertLogical(Finding.of("f", $n)); end
            rule "exists beside" when
                $s : Source(check == null, $n : node, node matches "n[12]")
                exists HealthCheck(node == $n, !fresh)
            then insertLogical(Finding.of("g", $n)); end
            rule "joined twice" when
                $a : ResourceUsage(resourceType == ResourceType.CPU, $n : node, $x : usagePercent)
                $b : ResourceUsage(resourceType == ResourceType.MEMORY, node == $n, usagePercent > $x)
                accumulate(LatencyMetric(node == $n, latencyMs > 400 + 1, $l : latencyMs); $sum : sum($l), $many : count(1);
                    $many >= 1, $sum > 1000)
            then insertLogical(Finding.of("h", $b)); end
            """;
    private static RuleSet shipped;
    private static RuleSet unusual;

    @BeforeAll
    static void load() throws RuleProblems {
        shipped = RuleSet.load(Path.of("rules"));
        unusual = RuleSet.of(Map.of("threshold/unusual.drl", UNUSUAL));
    }

    @AfterAll
    static void close() {
        shipped.close();
        unusual.close();
    }

    @Test
    @Release
    void shippedRulesAreExplainedAsTheyFire() {
        checkAgreement(shipped);
    }

    @Test
    void rulesOfUnusualShapeAreExplainedAsTheyFire() {
        checkAgreement(unusual);
    }

    private static void checkAgreement(RuleSet rules) {
        Set<String> matched = new TreeSet<>();
        for (int seed = 0; seed < ROUNDS; seed++) {
            checkAgreement(rules, seed, matched);
        }
        ScenarioFacts scenarios = new ScenarioFacts(shipped);
        for (RuleInfo rule : compiled(rules)) {
            if (rules == shipped && !matched.contains(rule.ref().name())) {
                checkInItsScenario(scenarios, rule.ref().name(), matched);
            }
        }
        assertThat(compiled(rules))
                .as("every rule matches in some round")
                .extracting(rule -> rule.ref().name())
                .containsExactlyInAnyOrderElementsOf(matched);
    }

    private static void checkInItsScenario(ScenarioFacts scenarios, String rule, Set<String> matched) {
        for (List<Object> given : scenarios.of(rule)) {
            Engine engine = new Engine(shipped.session(Set.of()));
            boolean holds =
                    shipped.whyNot(rule).explain(engine.fire(given), null).holds();
            assertThat(holds).as(rule).isEqualTo(engine.nodes.containsKey(rule));
            if (holds) {
                matched.add(rule);
            }
            engine.session.dispose();
        }
    }

    /** The rules without the rows of tables, which the engine does not run as rules of their own. */
    private static List<RuleInfo> compiled(RuleSet rules) {
        return rules.rules().stream()
                .filter(rule -> rules.limitGroup(rule.ref().name()) == null)
                .toList();
    }

    private static void checkAgreement(RuleSet rules, int seed, Set<String> matched) {
        Engine engine = new Engine(rules.session(Set.of()));
        List<Object> facts = engine.fire(new RandomFacts(seed).list());
        matched.addAll(engine.nodes.keySet());
        for (RuleInfo rule : compiled(rules)) {
            String name = rule.ref().name();
            Explanation any = rules.whyNot(name).explain(facts, null);
            assertThat(any.complete()).isTrue();
            assertThat(any.holds()).as("seed %s: %s", seed, name).isEqualTo(engine.nodes.containsKey(name));
            String node = RandomFacts.NODES.get(seed % RandomFacts.NODES.size());
            Set<String> nodes = engine.nodes.getOrDefault(name, new HashSet<>());
            assertThat(rules.whyNot(name).explain(facts, node).holds())
                    .as("seed %s: %s on %s", seed, name, node)
                    .isEqualTo(nodes.contains(node) || nodes.contains(null));
        }
        engine.session.dispose();
    }

    /** Records which rules the engine fires, and about which nodes. */
    private static final class Engine {
        private final KieSession session;
        private final Map<String, Set<String>> nodes = new HashMap<>();
        private final Map<String, String> nodeOfAlert = new HashMap<>();
        private String firing;

        private Engine(KieSession session) {
            this.session = session;
            session.addEventListener(new DefaultAgendaEventListener() {
                @Override
                public void beforeMatchFired(BeforeMatchFiredEvent event) {
                    firing = event.getMatch().getRule().getName();
                    about(event.getMatch().getObjects());
                    // the engine reports no insertion of a consequence that another rule has concluded already
                    if (event.getMatch().getDeclarationIds().containsAll(List.of("$a", "$cause"))
                            && !isOnlyAboutFacts(firing)) {
                        nodes.get(firing).add(((Alert) event.getMatch().getDeclarationValue("$a")).node());
                    }
                }
            });
            session.addEventListener(new DefaultRuleRuntimeEventListener() {
                @Override
                public void objectInserted(ObjectInsertedEvent event) {
                    if (event.getObject() instanceof Alert alert) {
                        nodeOfAlert.put(alert.id(), alert.node());
                    }
                }
            });
        }

        private void about(List<Object> match) {
            Set<String> about = nodes.computeIfAbsent(firing, rule -> new HashSet<>());
            if (match.isEmpty()) {
                about.add(null);
            } else if (isOnlyAboutFacts(firing)) {
                about.add(shipped.whyNot(firing).explain(List.of(), null).aboutNode() ? firstNode(match) : null);
            }
        }

        /** The conclusion of such a rule need not name a node, so it is about that of its first fact. */
        private static boolean isOnlyAboutFacts(String rule) {
            return shipped.rule(rule) != null
                    && (RightSide.of(shipped.drl(rule)).calls().stream()
                                    .anyMatch(call -> !shipped.graph()
                                            .concluding(call.name().replace("new ", ""))
                                            .isEmpty())
                            || shipped.whyNot(rule).factTypes().stream().allMatch(DeclaredFact::isDeclared));
        }

        private static String firstNode(List<Object> match) {
            for (Object fact : match) {
                if (fact instanceof Alert alert) {
                    return alert.node();
                }
                if (fact instanceof Reading reading) {
                    return reading.node();
                }
                if (fact instanceof Source source) {
                    return source.node();
                }
                if (fact instanceof DeclaredFact declared && DeclaredFact.nodeOf(declared) != null) {
                    return DeclaredFact.nodeOf(declared);
                }
            }
            return null;
        }

        /** Fires to rest; all facts then, with the conclusions. */
        private List<Object> fire(List<Object> given) {
            given.forEach(session::insert);
            session.addEventListener(new DefaultRuleRuntimeEventListener() {
                @Override
                public void objectInserted(ObjectInsertedEvent event) {
                    Object conclusion = event.getObject();
                    Set<String> about = nodes.computeIfAbsent(firing, rule -> new HashSet<>());
                    if (conclusion instanceof Finding finding) {
                        about.add(finding.node());
                    } else if (conclusion instanceof Escalation order) {
                        about.add(nodeOfAlert.get(order.alertId()));
                    } else if (conclusion instanceof Route route) {
                        about.add(nodeOfAlert.get(route.alertId()));
                    } else if (conclusion instanceof FlapDetection detection) {
                        about.add(nodeOfAlert.get(detection.alertId()));
                    } else if (conclusion instanceof Consequence link) {
                        about.add(nodeOfAlert.get(link.alertId()));
                    } else if (conclusion instanceof Recovery recovery) {
                        about.add(nodeOfAlert.get(recovery.alertId()));
                    } else if (!(conclusion instanceof DeclaredFact)) {
                        about.add(null);
                    }
                }
            });
            session.fireAllRules();
            return List.copyOf(session.getObjects());
        }
    }
}
