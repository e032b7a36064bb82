package io.tocsin.bench;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Metric;
import io.tocsin.monitor.registry.Step;
import io.tocsin.tracking.ChangeKind;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Measures the cost of open alerts while only time passes: alerts fired over a quarter of an hour climb three levels of
 * escalation without an acknowledgement.
 */
final class EscalationBench {
    private static final Duration TICK = Duration.ofMillis(100);
    // no multiple of the tick, so that deadlines fall between ticks
    private static final Duration FIRING_STEP = Duration.ofMillis(1001);
    private static final int FIRING_STEPS = 15 * 60;
    private static final int MEASURED_SECONDS = 30 * 60;
    private static final Duration TTL = Duration.ofHours(4);

    private final int alerts;
    private final Traffic traffic;
    private final WholeSession session;
    private long escalations;
    private double lateMillis;

    private EscalationBench(WholeSession session, int alerts) {
        this.session = session;
        this.alerts = alerts;
        this.traffic = new Traffic(alerts);
    }

    static Measurement measure(int alerts, Consumer<String> progress) {
        try (RuleSet rules = BenchRules.thresholds("critical", "0s")
                        .routed()
                        .laddered()
                        .compiled();
                WholeSession session = new WholeSession(rules)) {
            EscalationBench bench = new EscalationBench(session, alerts);
            progress.accept("ladder: firing " + alerts + " alerts");
            bench.fireAll();
            progress.accept("ladder: escalating for " + MEASURED_SECONDS / 60 + " minutes");
            return bench.escalateAll();
        }
    }

    private void fireAll() {
        for (int step = 0, fired = 0; step < FIRING_STEPS; step++) {
            traffic.advance(FIRING_STEP);
            int upTo = (int) ((long) alerts * (step + 1) / FIRING_STEPS);
            List<Metric> batch = new ArrayList<>();
            for (; fired < upTo; fired++) {
                batch.add(traffic.reading(fired, TTL, true));
            }
            session.take(batch, traffic.now());
        }
    }

    private Measurement escalateAll() {
        var threads = ManagementFactory.getThreadMXBean();
        double longest = 0;
        long cpu = threads.getCurrentThreadCpuTime();
        for (Instant now = traffic.now(), end = now.plusSeconds(MEASURED_SECONDS); now.isBefore(end); ) {
            now = now.plus(TICK);
            long begin = System.nanoTime();
            Step step = session.advance(now);
            double took = (System.nanoTime() - begin) / 1e6;
            longest = Math.max(longest, took);
            count(step, now, took);
        }
        double cpuMillis = (threads.getCurrentThreadCpuTime() - cpu) / 1e6;
        return new Measurement("ladder", "open alerts escalate through three levels, in steps of 100 ms")
                .with("alerts", session.monitor().openAlerts().size())
                .with("cpu_ms_per_sec", cpuMillis / MEASURED_SECONDS)
                .with("escalations", escalations)
                .with("late_ms_max", lateMillis)
                .with("step_ms_max", longest);
    }

    /** An escalation is late by the rest of the tick in which it was due plus the time of the step. */
    private void count(Step step, Instant now, double took) {
        for (Step.Changed change : step.changes()) {
            if (change.transition().kind() == ChangeKind.ESCALATED) {
                escalations++;
                long waited = Duration.between(due(change.alert()), now).toMillis();
                lateMillis = Math.max(lateMillis, waited + took);
            }
        }
    }

    /** When the alert's current level was due, computed from when it fired. */
    private static Instant due(Alert alert) {
        Instant due = alert.firedAt();
        for (int level = 0; level < alert.level(); level++) {
            due = due.plus(Duration.ofMinutes(BenchRules.LADDER_MINUTES.get(level)));
        }
        return due;
    }
}
