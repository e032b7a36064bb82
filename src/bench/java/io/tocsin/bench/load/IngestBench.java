package io.tocsin.bench.load;

import com.sun.management.OperatingSystemMXBean;
import io.tocsin.bench.BenchOutput;
import io.tocsin.bench.Benches;
import io.tocsin.bench.Benches.Form;
import io.tocsin.bench.ComparisonTable;
import io.tocsin.bench.Machine;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.Quantiles;
import io.tocsin.bench.process.ApplianceRules;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.Metrics;
import io.tocsin.bench.process.Waits;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.output.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.HdrHistogram.Histogram;

/** {@code bench ingest}: readings a second that an appliance accepts and evaluates, and the cost of each. */
public final class IngestBench {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration WARM_UP_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_WARM_UP_SECONDS = 30;
    /** Enough connections to saturate the appliance; more would only wait. */
    private static final int BATCHES = 8;

    private static final int SINGLES = 64;
    /** Begins the names of measurements of {@link Benches.Ingest#other}. */
    private static final String OTHER = "other_";

    private final Benches.Ingest plan;
    private final BenchContext context;

    private IngestBench(Benches.Ingest plan, BenchContext context) {
        this.plan = plan;
        this.context = context;
    }

    /** Measures and prints; returns the exit code. */
    public static int run(Benches.Ingest plan, Terminal terminal, ProductServices.OutputOptions output)
            throws IOException {
        return BenchContext.run(context -> new IngestBench(plan, context).measure(terminal.env()), terminal, output);
    }

    private BenchOutput measure(Map<String, String> environment) throws IOException {
        Machine machine = Machine.here();
        List<Measurement> rows = new ArrayList<>();
        Set<Form> sent = EnumSet.copyOf(plan.forms());
        if (sent.remove(Form.SCRAPE)) {
            rows.addAll(new ScrapeBench(context, plan.seconds(), plan.every()).measure(environment));
        }
        if (!sent.isEmpty()) {
            measure(sent, rows);
        }
        return new ComparisonTable("ingest", machine, rows, labels(), true);
    }

    private void measure(Set<Form> forms, List<Measurement> rows) throws IOException {
        MemberProcess appliance = start("ingest", null);
        MemberProcess other = plan.other() == null ? null : start("ingest-other", plan.other());
        for (Form form : forms) {
            rows.add(measure(appliance, form, ""));
            if (other != null) {
                rows.add(measure(other, form, OTHER));
            }
        }
    }

    private MemberProcess start(String name, Path jar) throws IOException {
        Path folder = context.folder(name);
        ApplianceRules.thresholds(folder.resolve("rules"));
        return new MemberSetup(folder, new JsonObject(), Map.of(), List.of(), jar).start(context);
    }

    private static Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put(Measurement.PER_SEC, "readings a second, median");
        labels.putAll(ReadingCosts.labels());
        labels.put(ScrapeBench.PAGE, "ms from a scrape to its message, median");
        labels.putAll(DriftReport.labels());
        return labels;
    }

    private Measurement measure(MemberProcess appliance, Form form, String prefix) throws IOException {
        String name = prefix + form.name().toLowerCase(Locale.ROOT);
        context.show(name + ": generating readings");
        RequestBodies bodies = RequestBodies.of(form, plan.series());
        Measurement result = new Measurement(name, what(form, bodies)).with("series", plan.series());
        int connections = form == Form.SINGLE ? SINGLES : BATCHES;
        try (ClosedLoopSender sender =
                new ClosedLoopSender(appliance.port(), connections, bodies.requests(), Long.MAX_VALUE)) {
            context.show(name + ": warming up");
            warmUp(appliance);
            ReadingCosts costs = new ReadingCosts(appliance, sender, bodies.readings());
            DriftReport drift = null;
            List<Double> perSec = new ArrayList<>();
            while (perSec.size() < plan.seconds()) {
                context.show(name + ": second " + (perSec.size() + 1) + " of " + plan.seconds());
                perSec.add(bodies.readings() * perSec(sender));
                if (perSec.size() == DriftReport.MINUTE && plan.seconds() >= 2 * DriftReport.MINUTE) {
                    drift = new DriftReport(appliance);
                }
            }
            costs.addTo(result.with(Measurement.PER_SEC, Quantiles.median(perSec)));
            if (drift != null) {
                drift.addTo(result, perSec);
            }
            sender.stop();
        }
        return result;
    }

    private static String what(Form form, RequestBodies bodies) {
        return switch (form) {
            case NDJSON -> "requests of " + bodies.readings() + " readings, one a line";
            case ARRAY -> "requests of " + bodies.readings() + " readings, a JSON array";
            case SINGLE -> "requests of one reading";
            case REMOTE_WRITE -> "remote write 1.0, requests of " + bodies.readings() + " samples";
            case OTLP -> "OTLP, requests of " + bodies.readings() + " data points";
            case SCRAPE -> throw new IllegalArgumentException("nothing is sent");
        };
    }

    /** Waits for CPU time rather than time, so that other load on the machine does not change how much is compiled. */
    private void warmUp(MemberProcess appliance) {
        long seconds = Math.min(MAX_WARM_UP_SECONDS, 2L * plan.seconds());
        Duration begun = appliance.cpu();
        Waits.within(WARM_UP_TIMEOUT, () -> appliance.cpu().minus(begun).toSeconds() >= seconds);
    }

    private static double perSec(ClosedLoopSender sender) {
        long before = sender.accepted();
        long begin = System.nanoTime();
        Waits.pause(SECOND);
        return (sender.accepted() - before) * 1e9 / (System.nanoTime() - begin);
    }

    /** The cost of readings between two moments, and their response times. */
    private static final class ReadingCosts {
        /** The {@code part} label of the appliance's CPU metric, and its meaning. */
        private static final Map<String, String> PARTS = parts();

        private static final String DELAY = "tocsin_evaluation_delay_seconds";
        private static final List<Double> QUANTILES = List.of(0.5, 0.99, 0.999);
        private static final List<String> NAMES = List.of("p50_ms", "p99_ms", "p999_ms");

        private final OperatingSystemMXBean self = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        private final MemberProcess appliance;
        private final ClosedLoopSender sender;
        private final int readings;
        private final Metrics before;
        private final Duration cpu;
        private final long load;
        private final long accepted;
        private final long refused;

        /** Starts measuring. */
        ReadingCosts(MemberProcess appliance, ClosedLoopSender sender, int readings) {
            this.appliance = appliance;
            this.sender = sender;
            this.readings = readings;
            sender.durations();
            before = appliance.http().metrics();
            cpu = appliance.cpu();
            load = self.getProcessCpuTime();
            accepted = sender.accepted();
            refused = sender.refused();
        }

        private static Map<String, String> parts() {
            Map<String, String> parts = new LinkedHashMap<>();
            parts.put("event_loops", "event loops: HTTP, small bodies");
            parts.put("workers", "workers: large bodies");
            parts.put("lanes", "lanes: rules and alerts");
            parts.put("store", "store");
            parts.put("hazelcast", "Hazelcast");
            parts.put("others", "other threads");
            parts.put("jvm", "garbage collector and compiler");
            return parts;
        }

        /** Labels of the figures. */
        static Map<String, String> labels() {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put("cpu_ns", "CPU ns a reading");
            PARTS.forEach((part, words) -> labels.put("cpu_" + part + "_ns", "  " + words));
            labels.put("load_cpu_ns", "CPU ns a reading, of the bench itself");
            labels.put("allocated_bytes", "bytes allocated a reading");
            labels.put("evaluated_p50_ms", "ms from receipt to evaluated, median");
            labels.put("evaluated_p99_ms", "  99 %");
            labels.put("evaluated_p999_ms", "  99.9 %");
            labels.put("p50_ms", "ms from request to answer, median");
            labels.put("p99_ms", "  99 %");
            labels.put("p999_ms", "  99.9 %");
            labels.put("taken_percent", "% that were the newest of their series");
            labels.put("refused", "requests refused");
            return labels;
        }

        /** Adds the costs until now to a measurement. */
        Measurement addTo(Measurement result) {
            double all = (double) (sender.accepted() - accepted) * readings;
            long ownCpu = self.getProcessCpuTime() - load;
            Duration itsCpu = appliance.cpu().minus(cpu);
            Histogram durations = sender.durations();
            Metrics now = appliance.http().metrics();
            result.with("cpu_ns", itsCpu.toNanos() / all);
            PARTS.keySet()
                    .forEach(part -> result.with(
                            "cpu_" + part + "_ns",
                            1e9 * now.since(before, "tocsin_cpu_seconds_total{part=\"" + part + "\"") / all));
            result.with("load_cpu_ns", ownCpu / all)
                    .with("allocated_bytes", now.since(before, "tocsin_allocated_bytes_total") / all);
            for (int i = 0; i < NAMES.size(); i++) {
                result.with("evaluated_" + NAMES.get(i), now.millis(before, DELAY, QUANTILES.get(i)));
            }
            for (int i = 0; i < NAMES.size(); i++) {
                result.with(NAMES.get(i), durations.getValueAtPercentile(100 * QUANTILES.get(i)) / 1e3);
            }
            double taken = now.since(before, "tocsin_readings_total{outcome=\"taken\"");
            double older = now.since(before, "tocsin_readings_total{outcome=\"older\"");
            return result.with("taken_percent", 100 * taken / (taken + older))
                    .with("refused", sender.refused() - refused);
        }
    }

    /** Compares the end of the last minute with that of the first, to show what grows under load. */
    private static final class DriftReport {
        static final int MINUTE = 60;
        static final String RATE = "last_minute_share";

        private static final double MB = 1 << 20;

        private final MemberProcess appliance;
        private final double heap;
        private final double threads;
        private final long written;

        /** Created at the end of the first minute. */
        DriftReport(MemberProcess appliance) throws IOException {
            this.appliance = appliance;
            heap = appliance.heap();
            threads = threads();
            written = appliance.dataBytes();
        }

        private double threads() {
            return appliance.http().metrics().sum("jvm_threads_live_threads");
        }

        /** Labels of the figures. */
        static Map<String, String> labels() {
            Map<String, String> labels = new LinkedHashMap<>();
            labels.put(RATE, "readings a second, last minute / first");
            labels.put("heap_first_mb", "MB of heap in use after the first minute");
            labels.put("heap_last_mb", "  after the last");
            labels.put("threads_first", "threads after the first minute");
            labels.put("threads_last", "  after the last");
            labels.put("written_first_mb", "MB of files after the first minute");
            labels.put("written_last_mb", "  after the last");
            return labels;
        }

        /**
         * Adds the comparison to a measurement, at the end of the last minute.
         *
         * @param perSec the rate of each second
         */
        void addTo(Measurement result, List<Double> perSec) throws IOException {
            double first = Quantiles.median(perSec.subList(0, MINUTE));
            double last = Quantiles.median(perSec.subList(perSec.size() - MINUTE, perSec.size()));
            result.with(RATE, last / first);
            double now = appliance.heap();
            if (!Double.isNaN(now)) {
                result.with("heap_first_mb", heap / MB).with("heap_last_mb", now / MB);
            }
            result.with("threads_first", threads)
                    .with("threads_last", threads())
                    .with("written_first_mb", written / MB)
                    .with("written_last_mb", appliance.dataBytes() / MB);
        }
    }
}
