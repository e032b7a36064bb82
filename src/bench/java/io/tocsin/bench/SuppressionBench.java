package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures what many silences, and a cause with many consequences, add to the cost of a new alert. Both sides of a comparison
 * are measured in turn.
 */
final class SuppressionBench {
    private static final int ROUNDS = 9;
    private static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");
    private static final Duration TTL = Duration.ofHours(1);
    private static final String ALERTS = """
            package rules;
            import io.tocsin.model.*;
            import java.util.List;
            rule "part is broken"
            when
                $m : Metric(name == "part", value > 0)
            then
                insertLogical(Finding.of("part", $m).warning("broken"));
            end
            rule "node is down"
            when
                $m : Metric(name == "down", value > 0)
            then
                insertLogical(Finding.of("node_failure", $m.node()).critical("down"));
            end
            rule "every alert goes to the log"
            when
                $a : Alert(state != AlertState.PENDING)
            then
                insertLogical(new Route($a.id(), "log"));
            end
            """;
    private static final String CAUSE = """
            package rules;
            import io.tocsin.model.*;
            rule "a failed node is the cause of its alerts"
            when
                $cause : Alert(alertType == "node_failure", $n : node)
                $a : Alert(alertType != "node_failure", node == $n)
            then
                insertLogical(new Consequence($a.id(), $cause.id()));
            end
            """;

    private SuppressionBench() {}

    /** New alerts that no silence matches, beside many silences. */
    static Measurement silences(int alerts, int silences, Consumer<String> progress) {
        progress.accept("silences: " + silences + " beside new alerts");
        List<Silence> all = IntStream.range(0, silences)
                .mapToObj(i -> new Silence(
                        "s" + i,
                        List.of(
                                LabelMatcher.equal("node", "silenced-" + i),
                                LabelMatcher.parse("alertname=~\"part|disk.*\"")),
                        BEGIN,
                        BEGIN.plus(TTL),
                        "ann",
                        "",
                        BEGIN,
                        List.of(),
                        BEGIN,
                        null))
                .toList();
        SilenceIndex index = SilenceIndex.of(all);
        try (RuleSet rules = compiled(Map.of("threshold/all.drl", ALERTS))) {
            List<Double> without = new ArrayList<>();
            List<Double> with = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                without.add(perAlert(rules, SilenceIndex.NONE, false, alerts));
                with.add(perAlert(rules, index, false, alerts));
            }
            return new Measurement("silences", "new alerts, without and with " + silences + " silences")
                    .with("alerts", alerts)
                    .with("us_without", Quantiles.median(without))
                    .with("us_with", Quantiles.median(with));
        }
    }

    /** The alerts of one node, each for itself and as consequences of another one. */
    static Measurement consequences(int alerts, Consumer<String> progress) {
        progress.accept("causes: " + alerts + " consequences");
        try (RuleSet plain = compiled(Map.of("threshold/all.drl", ALERTS));
                RuleSet causes = compiled(Map.of("threshold/all.drl", ALERTS, "cause/node.drl", CAUSE))) {
            List<Double> without = new ArrayList<>();
            List<Double> with = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                without.add(perAlert(plain, SilenceIndex.NONE, true, alerts));
                with.add(perAlert(causes, SilenceIndex.NONE, true, alerts));
            }
            return new Measurement(
                            "consequences", "alerts of one failed node, without and with the rule that names the cause")
                    .with("alerts", alerts)
                    .with("us_without", Quantiles.median(without))
                    .with("us_with", Quantiles.median(with));
        }
    }

    /** The processor time of a new alert in microseconds. */
    private static double perAlert(RuleSet rules, SilenceIndex silences, boolean failed, int alerts) {
        SessionSettings session = new SessionSettings(
                "default",
                null,
                Duration.ofMinutes(1),
                Duration.ofHours(24),
                new SeriesLimit(Integer.MAX_VALUE),
                ZoneOffset.UTC);
        List<Telemetry> readings = new ArrayList<>(alerts);
        for (int i = 0; i < alerts; i++) {
            Head head = Head.of("default", failed ? "n1" : "n" + i % 100, BEGIN, TTL);
            readings.add(new Metric(head.labelled(Map.of("part", "p" + i)), "part", 1));
        }
        try (ClusterSimulator cluster = new ClusterSimulator(rules)) {
            cluster.open(new MonitorSettings(session, Set.of("log")).with(silences), BEGIN);
            if (failed) {
                cluster.monitor().put(List.of(new Metric(Head.of("default", "n1", BEGIN, TTL), "down", 1)), BEGIN);
                cluster.commit();
            }
            var threads = ManagementFactory.getThreadMXBean();
            long begun = threads.getCurrentThreadCpuTime();
            cluster.monitor().put(readings, BEGIN.plusSeconds(1));
            cluster.commit();
            return (threads.getCurrentThreadCpuTime() - begun) / 1e3 / alerts;
        }
    }

    private static RuleSet compiled(Map<String, String> files) {
        try {
            return RuleSet.of(files);
        } catch (RuleProblems impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
