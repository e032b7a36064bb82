package io.tocsin.bench.load;

import io.tocsin.bench.BenchOutput;
import io.tocsin.bench.Benches;
import io.tocsin.bench.ComparisonTable;
import io.tocsin.bench.Machine;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.process.ApplianceRules;
import io.tocsin.bench.process.BenchContext;
import io.tocsin.bench.process.BenchFault;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.bench.process.MemberSetup;
import io.tocsin.bench.process.Metrics;
import io.tocsin.bench.process.ThreadActivity;
import io.tocsin.bench.process.Waits;
import io.tocsin.cli.ProductServices;
import io.tocsin.cli.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * {@code tocsin bench idle}: what a small installation costs while nothing is wrong. An appliance with the shipped rules
 * scrapes 30 servers. Another version, and Prometheus with Alertmanager, do the same at the same time, so that all of them
 * meet the same machine.
 */
public final class IdleBench {
    private static final int SERVERS = 30;
    private static final int EVERY_SECONDS = 15;
    private static final int EARLY_SECONDS = 100;
    private static final double MB = 1 << 20;

    private static final String EARLY = "resident_early_mb";
    private static final String RESIDENT = "resident_mb";
    private static final String CPU = "cpu_percent";
    private static final String CPU_BEFORE = "cpu_before_sec";
    private static final String WAKE_UPS = "wake_ups_per_sec";
    private static final String THREADS = "threads";
    private static final String FAILED = "failed_scrapes";
    private static final String TIMES_OTHER = "_times_other";
    private static final String TIMES_PROMETHEUS = "_times_prometheus";

    /** What the shipped rules watch on a server. */
    private static final Map<String, String> PROMETHEUS_RULES = Map.of(
            "down", "up == 0",
            "cpu", "1 - avg by (instance) (rate(node_cpu_seconds_total{mode=\"idle\"}[1m])) > 0.9",
            "memory", "1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes > 0.85",
            "disk", "1 - node_filesystem_avail_bytes / node_filesystem_size_bytes > 0.9",
            "disk_full", "predict_linear(node_filesystem_avail_bytes[1h], 4 * 3600) < 0",
            "network", "rate(node_network_receive_bytes_total[1m]) > 1e8");

    private final BenchContext context;
    private final Benches.Idle plan;
    private final int earlySeconds;

    private IdleBench(BenchContext context, Benches.Idle plan) {
        this.context = context;
        this.plan = plan;
        this.earlySeconds = Math.min(EARLY_SECONDS, plan.after());
    }

    /** Measures and prints; returns the exit code: 1 if a scrape has failed. */
    public static int run(Benches.Idle plan, Terminal terminal, ProductServices.OutputOptions output)
            throws IOException {
        return BenchContext.run(context -> new IdleBench(context, plan).measure(terminal.env()), terminal, output);
    }

    private BenchOutput measure(Map<String, String> environment) throws IOException {
        Machine machine = Machine.here();
        NodeExporters exporters = new NodeExporters();
        Path targets = Files.writeString(
                context.folder("servers").resolve("targets.json"),
                exporters.start(context.vertx(), SERVERS).encode());
        String what =
                SERVERS + " servers with " + exporters.series() + " series each, scraped every " + EVERY_SECONDS + " s";
        List<Product> appliances = new ArrayList<>(List.of(appliance("tocsin", what, null, targets)));
        if (plan.other() != null) {
            appliances.add(appliance("other", "the same with " + plan.other(), plan.other(), targets));
        }
        Optional<Product> prometheus = prometheus(environment, targets);
        List<Product> all = new ArrayList<>(appliances);
        prometheus.ifPresent(all::add);
        observe(all);

        boolean good = true;
        for (Product appliance : appliances) {
            good &= scrapedAll(appliance);
            prometheus.ifPresent(peer -> compare(appliance.result, peer.result, TIMES_PROMETHEUS));
        }
        if (plan.other() != null) {
            compare(appliances.get(0).result, appliances.get(1).result, TIMES_OTHER);
        }
        List<Measurement> rows =
                new ArrayList<>(all.stream().map(one -> one.result).toList());
        if (prometheus.isEmpty()) {
            rows.add(new Measurement(
                    "prometheus",
                    "not installed, so not compared; on Debian: apt install prometheus prometheus-alertmanager"));
        }
        return new ComparisonTable("idle", machine, rows, labels(), good);
    }

    private Product appliance(String name, String what, Path jar, Path targets) throws IOException {
        Path folder = context.folder(name);
        ApplianceRules.shipped(folder.resolve("rules"), jar);
        Map<String, String> settings = Map.of(
                "TOCSIN__COLLECT__HOST__ENABLED",
                "true",
                "TOCSIN__COLLECT__SCRAPE__NODE__FILES",
                targets.toString(),
                "TOCSIN__COLLECT__SCRAPE__NODE__EVERY",
                EVERY_SECONDS + "s");
        long started = System.nanoTime();
        MemberProcess process = new MemberSetup(
                        folder, new JsonObject(), settings, List.of(MemberSetup.CONCURRENT_GC), jar)
                .start(context);
        return new Product(new Measurement(name, what), started, List.of(process));
    }

    private Optional<Product> prometheus(Map<String, String> environment, Path targets) throws IOException {
        Optional<Path> prometheus = Prometheus.program(environment);
        Optional<Path> alertmanager = Alertmanager.program(environment);
        if (prometheus.isEmpty() || alertmanager.isEmpty()) {
            return Optional.empty();
        }
        JsonArray rules = new JsonArray();
        PROMETHEUS_RULES.forEach((name, condition) -> rules.add(JsonObject.of("alert", name, "expr", condition)));
        long started = System.nanoTime();
        Alertmanager behind = new Alertmanager(
                context, alertmanager.get(), Alertmanager.Grouping.GROUPED, context.folder("alertmanager"));
        MemberProcess scraper = Prometheus.start(
                context, prometheus.get(), behind, targets, rules, context.folder("prometheus"), EVERY_SECONDS);
        Measurement result = new Measurement(
                "prometheus",
                "the same by Prometheus with " + rules.size() + " rules, and Alertmanager; the sum of both");
        return Optional.of(new Product(result, started, List.of(scraper, behind.process())));
    }

    /** Memory is read at the same age of each product, and the later period is the same for all. */
    private void observe(List<Product> products) throws IOException {
        context.show("waiting until " + plan.after() + " seconds after the start");
        for (Product product : products) {
            product.awaitAge(earlySeconds);
            add(product.result, EARLY, product.resident() / MB);
        }
        products.get(products.size() - 1).awaitAge(plan.after());
        context.show("measuring for " + plan.seconds() + " seconds");
        for (Product product : products) {
            product.beginPeriod();
        }
        Waits.pause(Duration.ofSeconds(plan.seconds()));
        for (Product product : products) {
            product.endPeriod();
        }
    }

    /** An appliance that does not scrape is light for the wrong reason. */
    private static boolean scrapedAll(Product appliance) {
        Metrics metrics = appliance.processes.get(0).http().metrics();
        double failed = metrics.sum("tocsin_scrapes_total{outcome=\"fail\"")
                + metrics.sum("tocsin_scrapes_total{outcome=\"timeout\"");
        appliance.result.with(FAILED, failed);
        return failed == 0 && metrics.sum("tocsin_collected_total{source=\"scrape\"") > 0;
    }

    private static void compare(Measurement own, Measurement peer, String ratio) {
        for (String figure : List.of(EARLY, CPU)) {
            add(own, figure + ratio, own.figure(figure) / peer.figure(figure));
        }
    }

    /** Leaves out what this system does not tell. */
    private static void add(Measurement result, String figure, double value) {
        if (Double.isFinite(value)) {
            result.with(figure, value);
        }
    }

    private Map<String, String> labels() {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put(EARLY, "MB resident after " + earlySeconds + " s");
        labels.put(EARLY + TIMES_OTHER, "  × other");
        labels.put(EARLY + TIMES_PROMETHEUS, "  × prometheus");
        labels.put(CPU_BEFORE, "seconds of CPU in the first " + plan.after() + " s");
        labels.put(CPU, "% of a core in the next " + plan.seconds() + " s");
        labels.put(CPU + TIMES_OTHER, "  × other");
        labels.put(CPU + TIMES_PROMETHEUS, "  × prometheus");
        labels.put(WAKE_UPS, "wake-ups a second");
        labels.put(THREADS, "threads");
        labels.put(RESIDENT, "MB resident at the end");
        labels.put(FAILED, "failed scrapes");
        return labels;
    }

    /** The processes of one column, whose figures are added up. */
    private static final class Product {
        private final Measurement result;
        private final long started;
        private final List<MemberProcess> processes;
        private final List<ThreadActivity> threadsBefore = new ArrayList<>();
        private Duration cpuBefore;
        private long periodBegan;

        /** {@code started} is by {@code System.nanoTime}. */
        Product(Measurement result, long started, List<MemberProcess> processes) {
            this.result = result;
            this.started = started;
            this.processes = processes;
        }

        void awaitAge(int seconds) {
            Waits.pause(Duration.ofSeconds(seconds).minusNanos(System.nanoTime() - started));
        }

        void beginPeriod() throws IOException {
            for (MemberProcess process : processes) {
                threadsBefore.add(ThreadActivity.of(process));
            }
            cpuBefore = cpu();
            periodBegan = System.nanoTime();
        }

        void endPeriod() throws IOException {
            if (!processes.stream().allMatch(MemberProcess::alive)) {
                throw new BenchFault("a process of " + result.name() + " has ended during the measurement");
            }
            double seconds = (System.nanoTime() - periodBegan) / 1e9;
            add(result, CPU_BEFORE, cpuBefore.toNanos() / 1e9);
            add(result, CPU, 100 * (cpu().minus(cpuBefore).toNanos() / 1e9) / seconds);
            double wakeUps = 0;
            double threads = 0;
            for (int i = 0; i < processes.size(); i++) {
                ThreadActivity now = ThreadActivity.of(processes.get(i));
                wakeUps += now.wakeUpsSince(threadsBefore.get(i));
                threads += now.threads();
            }
            add(result, WAKE_UPS, wakeUps / seconds);
            add(result, THREADS, threads);
            add(result, RESIDENT, resident() / MB);
        }

        double resident() {
            return processes.stream().mapToDouble(MemberProcess::resident).sum();
        }

        private Duration cpu() {
            return processes.stream().map(MemberProcess::cpu).reduce(Duration.ZERO, Duration::plus);
        }
    }
}
