package io.tocsin.evaluate.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.kie.api.runtime.KieSession;

/** Replaced rules are unloaded, with their classes and threads. */
@Isolated
@Slow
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
        var settings = EvaluateFixtures.sessionSettings(
                "default", null, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(1000));
        List<WeakReference<ClassLoader>> replaced = new ArrayList<>();
        try (RuleSession session = new RuleSession(current, settings, Set.of(), NOW)) {
            for (int i = 0; i < 500; i++) {
                Head head = new Head("default", "n" + i, NOW, NOW, Map.of(), null, true, null);
                session.put(new Metric(head, "m", 100));
            }
            session.fire();
            assertThat(session.view().conclusions().drainKeys()).hasSize(500);
            Set<Thread> before = Thread.getAllStackTraces().keySet();
            for (int i = 1; i <= RELOADS; i++) {
                RuleSet next = rules(i);
                replaced.add(classes(current));
                session.reload(next);
                session.fire();
                assertThat(session.view().conclusions().drainKeys()).isEmpty();
                current.close();
                current = next;
            }
            current = null;
            await().pollInterval(Duration.ofMillis(200)).until(() -> {
                System.gc();
                return replaced.stream().allMatch(one -> one.get() == null);
            });
            assertThat(session.view().size()).isEqualTo(500);
            assertThat(Thread.getAllStackTraces().keySet().stream().filter(one -> !before.contains(one)))
                    .noneMatch(one ->
                            one.getName().contains("ools") || one.getName().contains("rule"));
            session.view().rules().close();
        }
    }

    @Test
    void editedTableKeepsTheCompiledRulesAfterTheFormerSetIsClosed() throws Exception {
        String table =
                "metric,node,direction,limit,clear,hold,severity,runbook\nm,*,max,%d,,0s,info,https://example.org\n";
        RuleSet former = RuleSet.of(Map.of("a.drl", RULES.formatted(0), "a.csv", table.formatted(200)));
        var settings = EvaluateFixtures.sessionSettings(
                "default", null, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(1000));
        try (RuleSet edited = former.edited(Map.of("a.drl", RULES.formatted(0), "a.csv", table.formatted(50)));
                RuleSession session = new RuleSession(former, settings, Set.of(), NOW)) {
            session.put(new Metric(new Head("default", "n1", NOW, NOW, Map.of(), null, true, null), "m", 100));
            session.fire();
            assertThat(session.view().conclusions().drainKeys())
                    .singleElement()
                    .asString()
                    .contains("figure_high");
            Object network = network(former);

            session.reload(edited);
            former.close();
            former.close();
            session.fire();
            assertThat(session.view().conclusions().drainKeys())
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
