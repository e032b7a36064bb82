package io.tocsin.evaluate.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.drools.core.common.ReteEvaluator;
import org.drools.model.functions.IntrospectableLambda;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.kie.api.runtime.KieSession;

/** Replaced rules are unloaded, with their classes and threads. */
@Isolated
class RuleSetDisposalTest {
    private static final int RELOADS = 3;
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String RULES = """
            package rules; import io.tocsin.model.*; import static io.tocsin.model.Rules.*;
            rule "figure is high"
            when
                $m : Metric(value > %d)
            then
                insertLogical(Finding.of("figure_high", $m).warning("at " + fig($m.value())));
            end
            """;

    private static RuleSet rules(int limit) throws Exception {
        return RuleSet.of(Map.of("a.drl", RULES.formatted(limit)));
    }

    private static WeakReference<ClassLoader> classes(RuleSet current) {
        KieSession session = current.session(Set.of());
        try {
            return new WeakReference<>(
                    ((ReteEvaluator) session).getKnowledgeBase().getRootClassLoader());
        } finally {
            session.dispose();
        }
    }

    @Test
    void replacedRulesAreUnloaded() throws Exception {
        RuleSet current = rules(0);
        var settings = new SessionSettings(
                "default", null, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(1000));
        List<WeakReference<ClassLoader>> replaced = new ArrayList<>();
        try (RuleSession session = new RuleSession(current, settings, Set.of(), NOW)) {
            for (int i = 0; i < 500; i++) {
                Head head = new Head("default", "n" + i, NOW, NOW, Map.of(), null, true, null);
                session.put(new Metric(head, "m", 100));
            }
            session.fire();
            assertThat(session.conclusions().drainKeys()).hasSize(500);
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            for (int i = 1; i <= RELOADS; i++) {
                RuleSet next = rules(i);
                replaced.add(classes(current));
                session.reload(next);
                session.fire();
                assertThat(session.conclusions().drainKeys()).isEmpty();
                current.close();
                current = next;
            }
            current = null;
            await().pollInterval(Duration.ofMillis(200)).until(() -> {
                System.gc();
                return replaced.stream().allMatch(one -> one.get() == null);
            });
            assertThat(session.size()).isEqualTo(500);
            assertThat(Thread.getAllStackTraces().keySet().stream().filter(one -> !before.contains(one)))
                    .noneMatch(one ->
                            one.getName().contains("ools") || one.getName().contains("rule"));
            session.rules().close();
        }
    }

    @Test
    void classesOfAReplacedRuleAreUnloadedWhileOthersStay() throws Exception {
        String other = RULES.formatted(7).replace("figure is high", "figure is above seven");
        List<WeakReference<ClassLoader>> replaced = new ArrayList<>();
        List<RuleModule> inUse = List.of();
        for (int limit = 11; limit <= 13; limit++) {
            Map<String, String> texts = Map.of("a.drl", RULES.formatted(limit), "b.drl", other);
            inUse = edit(texts, inUse, replaced);
        }
        await().pollInterval(Duration.ofMillis(200)).until(() -> {
            System.gc();
            return replaced.get(1).get() == null;
        });
        assertThat(inUse).as("the first with the other rule, and the last").hasSize(2);
    }

    /** Compiles and runs an edit, notes the loader of the rule that has changed, and returns the modules that are then in use. */
    private static List<RuleModule> edit(
            Map<String, String> texts, List<RuleModule> inUse, List<WeakReference<ClassLoader>> loaders) {
        RuleCompiler.Result result = CompiledRuleCache.compile(new RuleFiles(texts).compilable(), inUse, null, null);
        KieSession session = RuleBases.of(result, Set.of()).newKieSession();
        session.insert(new Metric(Head.of("default", "n1", NOW, Duration.ofHours(1)), "m", 100));
        assertThat(session.fireAllRules()).isEqualTo(2);
        session.dispose();
        var rightSide = (IntrospectableLambda) RuleCompiler.rules(result)
                .get("figure is high")
                .getDefaultConsequence()
                .getBlock();
        ClassLoader loader = rightSide.getLambda().getClass().getClassLoader();
        assertThat(loader).isNotSameAs(RuleSet.class.getClassLoader());
        loaders.add(new WeakReference<>(loader));
        return result.modules();
    }

    @Test
    void editedTableKeepsTheCompiledRulesAfterTheFormerSetIsClosed() throws Exception {
        String table =
                "metric,node,direction,limit,clear,hold,severity,runbook\nm,*,max,%d,,0s,info,https://example.org\n";
        RuleSet former = RuleSet.of(Map.of("a.drl", RULES.formatted(0), "a.csv", table.formatted(200)));
        var settings = new SessionSettings(
                "default", null, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(1000));
        try (RuleSet edited = former.edited(Map.of("a.drl", RULES.formatted(0), "a.csv", table.formatted(50)));
                RuleSession session = new RuleSession(former, settings, Set.of(), NOW)) {
            session.put(new Metric(new Head("default", "n1", NOW, NOW, Map.of(), null, true, null), "m", 100));
            session.fire();
            assertThat(session.conclusions().drainKeys())
                    .singleElement()
                    .asString()
                    .contains("figure_high");
            Object network = network(former);

            session.reload(edited);
            former.close();
            former.close();
            session.fire();
            assertThat(session.conclusions().drainKeys())
                    .singleElement()
                    .asString()
                    .contains("m_high");
            assertThat(network(edited)).isSameAs(network);
        }
    }

    private static Object network(RuleSet rules) {
        KieSession session = rules.session(Set.of());
        try {
            return session.getKieBase();
        } finally {
            session.dispose();
        }
    }
}
