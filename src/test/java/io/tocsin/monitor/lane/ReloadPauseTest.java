package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.tracking.ChangeKind;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * How long a cluster is not evaluated while its rules change, and that the change causes only the notifications it should.
 * {@code mvn -B test -Dtest=ReloadPauseTest -Dtocsin.figures=true} measures with 500 rules, 10 thousand series and as many
 * open alerts, and prints the result.
 */
@Slow
class ReloadPauseTest {
    private static final boolean FIGURES = Boolean.getBoolean("tocsin.figures");
    private static final int RULES = FIGURES ? 500 : 20;
    private static final int SERIES = FIGURES ? 10_000 : 1_000;
    private static final int NODES = SERIES / RULES;
    private static final int MAX_MS = 300;
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String RULE = """
            rule "figure %1$d is high"
            when
                $m : Metric(name == "figure_%1$d", value > %2$d)
            then
                insertLogical(Finding.of("figure_%1$d_high", $m).critical("figure at " + fig($m.value())).value($m.value()).max(%2$d).holdFor("5s").quietFor("15s"));
            end
            """;
    private static final String PEOPLE = RuleTexts.LOG_RECEIVES_ALL + """
            rule "nobody answers"
            when
                $a : Alert(severity == Severity.CRITICAL, state == AlertState.FIRING)
            then
                insertLogical(new Escalation($a.id(), $a.level() + 1, minutes(15), List.of("slack"), "nobody answers"));
            end
            """;

    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private record Pause(double wall, double cpu) {}

    private final List<Pause> pauses = new ArrayList<>();
    private Instant now = START;
    private ClusterSimulator cluster;

    /** Rules with a limit of 50, except the first {@code milder} ones, whose limit is 90. */
    private static RuleSet rulesWith(int milder) throws Exception {
        Map<String, String> texts = new TreeMap<>();
        for (int i = 0; i < RULES; i++) {
            texts.merge(
                    "threshold/part_" + i / 20 + ".drl",
                    MonitorFixture.HEADER + RULE.formatted(i, i < milder ? 90 : 50),
                    (all, more) -> all + more.substring(MonitorFixture.HEADER.length()));
        }
        texts.put("routing/people.drl", MonitorFixture.HEADER + PEOPLE);
        return RuleSet.of(texts);
    }

    private ClusterMonitor monitor() {
        return cluster.monitor();
    }

    private void sendToEverySeries(double value) {
        List<Telemetry> batch = new ArrayList<>(SERIES);
        for (int i = 0; i < SERIES; i++) {
            batch.add(figure(i % NODES, i / NODES, now, value));
        }
        monitor().put(batch, now);
        cluster.commit();
    }

    /** Changes the rules as a lane does, and measures the pause. */
    private Step changeTo(RuleSet rules) {
        if (FIGURES) {
            RuleChangeWarmup.of(List.of(monitor())).ifPresent(warmup -> warmup.run(rules));
        }
        now = now.plusMillis(100);
        long cpuNanos = THREADS.getCurrentThreadCpuTime();
        long startNanos = System.nanoTime();
        monitor().reload(rules, now);
        Step step = cluster.commit();
        pauses.add(new Pause(
                (System.nanoTime() - startNanos) / 1e6, (THREADS.getCurrentThreadCpuTime() - cpuNanos) / 1e6));
        return step;
    }

    /** Runs new rules in a session of their own, as a reload does before the lanes get them. */
    private static void warmUp(RuleSet rules) {
        rules.prepare();
        try (ClusterSimulator trial = new ClusterSimulator(rules)) {
            trial.open(settings(), START);
            for (int second = 0; second < 600; second++) {
                Instant at = START.plusSeconds(second);
                trial.monitor().put(List.of(figure(0, second % RULES, at, second % 2 == 0 ? 70 : 20)), at);
                trial.commit();
            }
        }
    }

    private static Metric figure(int node, int rule, Instant at, double value) {
        Head head = new Head("default", "node-" + node, at, at, Map.of(), Duration.ofHours(1), true, null);
        return new Metric(head, "figure_" + rule, value);
    }

    private static MonitorSettings settings() {
        var session = EvaluateFixtures.sessionSettings(
                "default", null, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(1_000_000));
        return new MonitorSettings(session, Set.of("log", "slack"));
    }

    private static String notifications(Step step) {
        return step.transaction().notifications().stream()
                .collect(Collectors.groupingBy(
                        one -> one.receiver() + " " + one.change(), TreeMap::new, Collectors.counting()))
                .toString();
    }

    @Test
    void ruleChangeNotifiesOnlyOfAlertsThatItEnds() throws Exception {
        try (RuleSet first = rulesWith(0);
                RuleSet same = rulesWith(0);
                RuleSet one = rulesWith(1);
                RuleSet all = rulesWith(RULES)) {
            if (FIGURES) {
                List.of(same, one, all).forEach(ReloadPauseTest::warmUp);
            }
            cluster = new ClusterSimulator(first);
            cluster.open(settings(), START);
            cluster.commit();
            for (int round = 0; round < 6; round++) {
                sendToEverySeries(70 + round);
                now = now.plusSeconds(1);
            }
            monitor().advance(now);
            cluster.commit();
            assertThat(monitor().openAlerts()).hasSize(SERIES).allMatch(alert -> alert.state() == AlertState.FIRING);

            for (int i = 0; i < 10; i++) {
                assertThat(changeTo(i % 2 == 0 ? same : first).transaction().isEmpty())
                        .as("nothing changed")
                        .isTrue();
            }
            assertThat(monitor().session().readings()).hasSize(SERIES);

            Step step = changeTo(one);
            assertThat(notifications(step)).isEqualTo("{log RESOLVED=" + NODES + "}");
            assertThat(step.changes())
                    .allMatch(change -> change.alert().alertType().equals("figure_0_high"));
            assertThat(monitor().openAlerts()).hasSize(SERIES - NODES).noneMatch(Alert::stale);

            now = START.plusSeconds(6 + 15 * 60);
            monitor().advance(now);
            assertThat(cluster.commit().changes())
                    .allMatch(change -> change.transition().kind() == ChangeKind.ESCALATED);

            step = changeTo(all);
            assertThat(notifications(step))
                    .isEqualTo("{log RESOLVED=" + (SERIES - NODES) + ", slack RESOLVED=" + (SERIES - NODES) + "}");
            assertThat(monitor().openAlerts()).isEmpty();
            printFigures();
        } finally {
            cluster.close();
        }
    }

    private void printFigures() {
        if (FIGURES) {
            System.out.printf(Locale.ROOT, "%d rules, %d series, %d open alerts%n", RULES, SERIES, SERIES);
            print("first reload of the process", pauses.get(0));
            List<Pause> later = new ArrayList<>(pauses.subList(1, 10));
            later.sort(Comparator.comparing(Pause::cpu));
            print("later ones, median", later.get(4));
            print("later ones, longest", later.get(8));
            print(NODES + " alerts end", pauses.get(10));
            print(SERIES - NODES + " alerts end", pauses.get(11));
            // CPU time, since other processes delay the wall clock
            assertThat(pauses.subList(0, 11)).allMatch(pause -> pause.cpu() < MAX_MS);
        }
    }

    private static void print(String what, Pause pause) {
        System.out.printf(Locale.ROOT, "%-30s %6.0f ms, %6.0f ms of them on a core%n", what, pause.wall(), pause.cpu());
    }
}
