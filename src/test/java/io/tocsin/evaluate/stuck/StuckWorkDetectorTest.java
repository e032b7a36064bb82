package io.tocsin.evaluate.stuck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.it.SlowRegex;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SampleTelemetry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Detection of work that does not return, and of the rule that causes it. */
class StuckWorkDetectorTest {
    private static final String OTHERS = """
            rule "another with the same constraint on metrics"
            when
                $m : Metric(name == "other", node matches "%1$s")
            then
                insertLogical(Finding.of("other", $m).warning("x"));
            end
            rule "another with the same join"
            when
                $c : ComponentHealth($n : node)
                $m : Metric(node == $n, $n matches "%1$s")
            then
                insertLogical(Finding.of("other", $m).warning("x"));
            end
            rule "another with the same right side"
            when
                $m : Metric(name == "other")
            then
                insertLogical(Finding.of("x", $m).warning($m.node().replaceAll("%1$s", "")));
            end
            """;

    private final AtomicLong ticks = new AtomicLong();
    private final WorkTracker tracker = new WorkTracker(ticks::get);
    private double cpuShare = 1;
    private final StuckWorkDetector detector = new StuckWorkDetector(Duration.ofSeconds(10), thread -> cpuShare);

    private void advance(double seconds) {
        ticks.addAndGet((long) (seconds * 1e9));
    }

    private RuleSet rules(String when, String then) throws Exception {
        String rule = "rule \"slow\" when " + when.replace("SLOW", "\"" + SlowRegex.PATTERN + "\"")
                + " then insertLogical(" + then.replace("SLOW", "\"" + SlowRegex.PATTERN + "\"") + "); end\n";
        return RuleSet.of(Map.of("slow.drl", MonitorFixture.HEADER + rule + OTHERS.formatted(SlowRegex.PATTERN)));
    }

    /** Starts a thread that evaluates the batch, and waits until it is in the slow expression or has finished. */
    private Thread works(RuleSet rules, List<Telemetry> batch) {
        Thread thread = new Thread(() -> {
            try (MonitorFixture fixture = new MonitorFixture(rules)) {
                WorkTracker.Work work = tracker.begin("default", rules);
                tracker.setSession(fixture.monitor().session());
                fixture.put(1, batch);
                tracker.end(work);
            }
        });
        thread.setDaemon(true);
        thread.start();
        await().pollInterval(Duration.ofMillis(2)).until(() -> {
            WorkTracker.Work now = tracker.current();
            return !thread.isAlive()
                    || now != null
                            && matches(now.stack())
                            && !rules.rulesOnStack(now.stack()).isEmpty();
        });
        return thread;
    }

    private static boolean matches(StackTraceElement[] stack) {
        return Stream.of(stack).anyMatch(frame -> frame.getClassName().startsWith("java.util.regex."));
    }

    /** Detects a stuck rule. Its time is doubled until two checks fall into it, since the machine may be busy. */
    private StuckWorkDetector.Stuck stuck(RuleSet rules, Function<String, List<Telemetry>> slow)
            throws InterruptedException {
        for (double seconds = 0.05; seconds < 60; seconds *= 2) {
            Thread thread = works(rules, slow.apply(SlowRegex.text(seconds)));
            advance(11);
            assertThat(detector.check(tracker)).as("once is no proof").isNull();
            StuckWorkDetector.Stuck stuck = detector.check(tracker);
            thread.join();
            if (stuck != null && !stuck.rules().isEmpty()) {
                return stuck;
            }
        }
        throw new AssertionError("nothing was found");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $m : Metric(name == "m", node matches SLOW, value > 0)                                      | of one fact alone
            $c : HealthCheck($n : node) $m : Metric(node == $n, $n matches SLOW)                        | of two facts
            $m : Metric($s : node.replaceAll(SLOW, ""), $s != "-")                                      | a binding
            $m : Metric($n : node) not HealthCheck(node == $n, checkName.replaceAll(SLOW, "-") == "-")  | an absence
            $m : Metric($n : node) accumulate(HealthCheck(node == $n, $l : checkName.replaceAll(SLOW, "").length()); $x : sum($l); $x > 0) | an accumulate
            """)
    void ruleWhoseLeftSideDoesNotReturnIsNamed(String when, String what) throws Exception {
        try (RuleSet rules = rules(when, "Finding.of(\"y\", $m).warning(\"y\")")) {
            StuckWorkDetector.Stuck stuck = stuck(
                    rules,
                    text -> List.of(
                            SampleTelemetry.check(text, text, 1, true), SampleTelemetry.metric(text, "m", 1, 1)));
            assertThat(stuck.rules()).as(what).contains("slow");
            assertThat(stuck.rules()).doesNotContain("another with the same right side");
            assertThat(stuck.work().subject()).isEqualTo("default");
        }
    }

    @Test
    void ruleBeingMatchedIsNamedAmongRulesWithTheSameJoin() throws Exception {
        try (RuleSet rules = rules(
                "$c : HealthCheck($n : node) $m : Metric(node == $n, $n matches SLOW)",
                "Finding.of(\"y\", $m).warning(\"y\")")) {
            StuckWorkDetector.Stuck stuck = stuck(
                    rules,
                    text -> List.of(
                            SampleTelemetry.check(text, "c", 1, true), SampleTelemetry.metric(text, "m", 1, 1)));
            assertThat(stuck.rules()).containsExactly("slow");
        }
    }

    @Test
    void ruleBeingFiredIsNamedAmongRulesWithTheSameRightSide() throws Exception {
        try (RuleSet rules = rules(
                "$m : Metric(name == \"m\")", "Finding.of(\"x\", $m).warning($m.node().replaceAll(SLOW, \"\"))")) {
            StuckWorkDetector.Stuck stuck = stuck(rules, text -> List.of(SampleTelemetry.metric(text, "m", 1, 1)));
            assertThat(stuck.rules()).containsExactly("slow");
        }
    }

    @Test
    void timeLimitAppliesToEachPieceOfWork() throws Exception {
        try (RuleSet rules =
                rules("$m : Metric(name == \"m\", node matches SLOW)", "Finding.of(\"y\", $m).warning(\"y\")")) {
            WorkTracker.Work work = tracker.begin("default", rules);
            advance(9.9);
            assertThat(detector.check(tracker)).isNull();
            assertThat(detector.check(tracker)).isNull();
            advance(0.2);
            assertThat(detector.check(tracker)).isNull();
            tracker.end(work);
            assertThat(detector.check(tracker)).as("it came back").isNull();
            StuckWorkDetector.Stuck stuck = stuck(rules, text -> List.of(SampleTelemetry.metric(text, "m", 1, 1)));
            assertThat(stuck.rules()).contains("slow");
        }
    }

    @Test
    void onlyCpuTimeSinceTheRulesLastReturnedCounts() throws Exception {
        SessionSettings settings = EvaluateFixtures.sessionSettings(
                "default", null, Duration.ofMinutes(1), Duration.ofDays(1), new SeriesLimit(10));
        try (RuleSet rules = rules("$m : Metric()", "Finding.of(\"y\", $m).warning(\"y\")");
                RuleSession session = new RuleSession(rules, settings, Set.of(), MonitorFixture.START)) {
            tracker.begin("default", rules);
            tracker.setSession(session.view());
            for (int second = 1; second <= 60; second++) {
                session.fire();
                advance(1);
                assertThat(detector.check(tracker))
                        .as("the rules keep returning")
                        .isNull();
            }
            cpuShare = 0.25;
            for (int second = 1; second <= 36; second++) {
                advance(1);
                assertThat(detector.check(tracker)).as("it is starved").isNull();
            }
            assertThat(detector.check(tracker)).isNotNull();
        }
    }

    @Test
    void workStuckOutsideOfRulesIsReportedOnce() throws Exception {
        CountDownLatch answer = new CountDownLatch(1);
        try (RuleSet rules = rules("$m : Metric()", "Finding.of(\"y\", $m).warning(\"y\")")) {
            Thread thread = new Thread(() -> waitsForTheStore(rules, answer));
            thread.start();
            await().until(() -> thread.getState() == Thread.State.WAITING);
            advance(11);
            assertThat(detector.check(tracker)).isNull();
            StuckWorkDetector.Stuck stuck = detector.check(tracker);
            assertThat(stuck.rules()).isEmpty();
            assertThat(stuck.frames()).contains("CountDownLatch.await", "StuckWorkDetectorTest.waitsForTheStore");
            assertThat(detector.check(tracker)).isNull();
            answer.countDown();
            thread.join();
        }
    }

    private void waitsForTheStore(RuleSet rules, CountDownLatch answer) {
        WorkTracker.Work work = tracker.begin("default", rules);
        try {
            answer.await();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        tracker.end(work);
    }

    @Test
    void threadIsReplacedOnlyDuringTheGivenWork() throws Exception {
        try (RuleSet rules = rules("$m : Metric()", "Finding.of(\"y\", $m).warning(\"y\")")) {
            WorkTracker.Work first = tracker.begin("a", rules);
            assertThat(tracker.begin("a", rules)).as("a part of the same").isNull();
            tracker.end(null);
            assertThat(tracker.current()).isSameAs(first);
            tracker.end(first);
            WorkTracker.Work second = tracker.begin("b", rules);
            assertThat(tracker.replace(first)).isFalse();
            assertThat(tracker.replace(second)).isTrue();
            assertThat(tracker.returned()).isFalse();
            tracker.end(second);
            assertThat(tracker.returned()).isTrue();
            assertThat(tracker.replaced()).isTrue();
            org.assertj.core.api.Assertions.assertThatThrownBy(() -> tracker.begin("c", rules))
                    .isInstanceOf(IllegalStateException.class);
        }
    }
}
