package io.tocsin.bench.load;

import io.tocsin.bench.Benches;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.Quantiles;
import io.tocsin.bench.process.ApplianceRules;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/**
 * The first storm of an appliance, at once after its start, and its third storm; and the same alerts at
 * Alertmanager, in turn, so that other load on the machine affects all alike. Each figure is the median of its rounds.
 */
final class StormRounds {
    static final String FIRST_MESSAGE = "first_told_ms";
    static final String TIMES_ALERTMANAGER = "times_alertmanager";
    static final String CPU = "cpu_us";
    static final String RESIDENT = "resident_mb";
    static final String HEAP = "heap_alert_bytes";
    static final String DISK = "disk_alert_bytes";

    private static final String FIRST = "first";
    private static final String WARM = "warm";
    private static final String OTHER = "other_";
    private static final String ALERTMANAGER = "alertmanager";
    private static final String GROUPED = "alertmanager_group";
    private static final Duration MESSAGE_TIMEOUT = Duration.ofMinutes(1);
    private static final double MB = 1 << 20;

    private final BenchContext context;
    private final Benches.Storm plan;
    private final int alerts;
    private final Map<String, List<Measurement>> results = new LinkedHashMap<>();

    StormRounds(BenchContext context, Benches.Storm plan) {
        this.context = context;
        this.plan = plan;
        this.alerts = plan.rateAlerts();
    }

    /** Sends all alerts of a storm; returns the nanoseconds until they are accepted. */
    interface Wave {
        long fire() throws IOException;
    }

    /**
     * Fires a storm and measures what all products have in common.
     *
     * @param first when the first message since an instant arrived; both by {@code System.nanoTime}
     */
    static Measurement fire(MemberProcess process, int alerts, Wave wave, LongFunction<OptionalLong> first)
            throws IOException {
        long cpu = process.cpu().toNanos();
        long begin = System.nanoTime();
        long nanos = wave.fire();
        Measurement result = new Measurement("", "")
                .with(Measurement.PER_SEC, alerts * 1e9 / nanos)
                .with(CPU, (process.cpu().toNanos() - cpu) / 1e3 / alerts);
        Waits.within(MESSAGE_TIMEOUT, () -> first.apply(begin).isPresent());
        first.apply(begin).ifPresent(at -> result.with(FIRST_MESSAGE, (at - begin) / 1e6));
        return result.with(RESIDENT, process.resident() / MB);
    }

    /** Measures; {@code alertmanager} is its program, if it is installed. */
    List<Measurement> measure(Optional<Path> alertmanager) throws IOException {
        for (int round = 1; round <= plan.rounds(); round++) {
            measureAppliance(round, "", null);
            if (plan.other() != null) {
                measureAppliance(round, OTHER, plan.other());
            }
            if (alertmanager.isPresent()) {
                measureAlertmanager(round, ALERTMANAGER, Alertmanager.Grouping.EACH, alertmanager.get());
                measureAlertmanager(round, GROUPED, Alertmanager.Grouping.GROUPED, alertmanager.get());
            }
        }
        return rows();
    }

    private void measureAppliance(int round, String prefix, Path jar) throws IOException {
        try (SlackStub slack = new SlackStub(context.vertx());
                StormedAppliance appliance =
                        new StormedAppliance(context, slack, jar, begin(round, prefix + FIRST), alerts)) {
            add(prefix + FIRST, appliance.storm("storm-1"));
            appliance.resolve("storm-1");
            // after two storms the JIT compiler has little left to do
            appliance.storm("storm-2");
            appliance.resolve("storm-2");
            add(prefix + WARM, appliance.weighedStorm("storm-3"));
        }
    }

    private void measureAlertmanager(int round, String name, Alertmanager.Grouping grouping, Path program)
            throws IOException {
        Path folder = begin(round, name);
        try (Alertmanager started = new Alertmanager(context, program, grouping, folder)) {
            add(name, started.storm("storm-1", alerts));
        }
    }

    private Path begin(int round, String name) throws IOException {
        context.show("round " + round + " of " + plan.rounds() + ": " + name);
        return context.folder("round-" + round + "-" + name);
    }

    private void add(String name, Measurement result) {
        results.computeIfAbsent(name, any -> new ArrayList<>()).add(result);
    }

    private List<Measurement> rows() {
        List<Measurement> rows = new ArrayList<>();
        rows.add(appliance(FIRST, alerts + " alerts at once after the start of a process"));
        rows.add(appliance(WARM, "the same in its third storm"));
        if (plan.other() != null) {
            rows.add(appliance(OTHER + FIRST, FIRST + " with " + plan.other()));
            rows.add(appliance(OTHER + WARM, WARM + " with " + plan.other()));
        }
        if (results.containsKey(ALERTMANAGER)) {
            rows.add(median(ALERTMANAGER, "the same alerts in memory, each with its own notification"));
            rows.add(median(GROUPED, "the same with a notification for those of a rule, as it is by default"));
        } else {
            rows.add(new Measurement(
                    ALERTMANAGER, "not installed, so not compared; on Debian: apt install prometheus-alertmanager"));
        }
        return rows;
    }

    private Measurement appliance(String name, String what) {
        Measurement result = median(name, what);
        List<Measurement> peers = results.get(ALERTMANAGER);
        if (peers != null) {
            List<Double> times = new ArrayList<>();
            for (int i = 0; i < peers.size(); i++) {
                times.add(results.get(name).get(i).figure(Measurement.PER_SEC)
                        / peers.get(i).figure(Measurement.PER_SEC));
            }
            result.with(TIMES_ALERTMANAGER, Quantiles.median(times));
        }
        return result;
    }

    private Measurement median(String name, String what) {
        return median(new Measurement(name, what), results.get(name));
    }

    /** Adds the median of each figure that was measured in all rounds. */
    static Measurement median(Measurement result, List<Measurement> rounds) {
        for (String figure : rounds.get(0).figures().keySet()) {
            List<Double> values =
                    rounds.stream().map(round -> round.figure(figure)).toList();
            if (values.stream().noneMatch(value -> value.isNaN())) {
                result.with(figure, Quantiles.median(values));
            }
        }
        return result;
    }

    /** An appliance with a heap of 512 MB and its default settings, which reports every alert to Slack and the log. */
    private static final class StormedAppliance implements AutoCloseable {
        private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(3);

        private final SlackStub slack;
        private final MemberProcess appliance;
        private final int alerts;

        StormedAppliance(BenchContext context, SlackStub slack, Path jar, Path folder, int alerts) throws IOException {
            this.slack = slack;
            this.alerts = alerts;
            ApplianceRules.storm(folder.resolve("rules"));
            this.appliance =
                    new MemberSetup(folder, StormBench.slack(slack), Map.of(), List.of("-Xmx512m"), jar).start(context);
        }

        /** Fires all alerts of a monitored cluster that had none so far. */
        Measurement storm(String cluster) throws IOException {
            AlertWave wave = new AlertWave(appliance.port(), cluster, alerts);
            return fire(appliance, alerts, wave::fire, slack::firstSince);
        }

        /** The same, with heap and disk; that takes some seconds. */
        Measurement weighedStorm(String cluster) throws IOException {
            double heap = appliance.heap();
            long disk = DiskBaseline.usedBytes(appliance.database());
            Measurement result = storm(cluster);
            awaitDelivery();
            return result.with(HEAP, (appliance.heap() - heap) / alerts)
                    .with(DISK, (double) (DiskBaseline.usedBytes(appliance.database()) - disk) / alerts);
        }

        /** Resolves them and waits until Slack has the notifications. */
        void resolve(String cluster) throws IOException {
            new AlertWave(appliance.port(), cluster, alerts).resolve();
            awaitDelivery();
        }

        private void awaitDelivery() {
            Waits.until("all alerts are reported", DELIVERY_TIMEOUT, () -> StormBench.pending(appliance) == 0);
        }

        @Override
        public void close() {
            appliance.close();
        }
    }
}
