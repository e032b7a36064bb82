package io.tocsin.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.lane.RecordedCluster;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingSettings;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * What recording costs the intake, and how long {@code why-not --at} takes for 30 servers, in CPU time. With
 * {@code -Dtocsin.figures=true} it has the size that the benchmarks name, and prints the figures.
 */
@Isolated
class RecordingSpeedTest {
    private static final boolean FIGURES = Boolean.getBoolean("tocsin.figures");
    private static final Path RULES = PackagedJar.PROJECT.resolve("rules");
    private static final int SERVERS = 30;
    private static final int SERIES = FIGURES ? 100 : 5;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    @TempDir
    Path folder;

    private final SplittableRandom random = new SplittableRandom(1);

    /** The CPU time of some Java threads; that of compilers and the garbage collector is not among them. */
    private static long cpuNanos(Predicate<String> named) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> named.test(thread.getName()) && thread != Thread.currentThread())
                .mapToLong(thread -> Math.max(0, THREADS.getThreadCpuTime(thread.getId())))
                .sum();
    }

    private static long processNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    @Test
    void everyReadingOfTheIntakeIsRecorded() {
        List<byte[]> bodies = new ArrayList<>();
        for (int i = 0; i < 10 * SERVERS; i++) {
            bodies.add(body("server-" + i % SERVERS));
        }
        int warmUp = FIGURES ? 8 : 0;
        int pairs = FIGURES ? 15 : 1;
        int times = FIGURES ? 3 : 1;
        try (LocalAppliance off = new LocalAppliance(folder.resolve("off"), RULES).start();
                LocalAppliance on = new LocalAppliance(folder.resolve("on"), RULES)
                        .set("telemetry.record=true")
                        .start()) {
            List<Double> ratios = new ArrayList<>();
            long[] sums = new long[3];
            for (int pair = -warmUp; pair < pairs; pair++) {
                long recorder = cpuNanos("recorder"::equals);
                long first = round(pair % 2 == 0 ? off : on, bodies, times);
                long second = round(pair % 2 == 0 ? on : off, bodies, times);
                if (pair >= 0) {
                    ratios.add(pair % 2 == 0 ? (double) second / first : (double) first / second);
                    sums[0] += pair % 2 == 0 ? first : second;
                    sums[1] += pair % 2 == 0 ? second : first;
                    sums[2] += cpuNanos("recorder"::equals) - recorder;
                }
            }
            long readings = (long) bodies.size() * SERIES * times;
            await().until(() -> on.http().metric("tocsin_recording_readings_total") == readings * (warmUp + pairs));
            assertThat(on.http().metric("tocsin_recording_dropped_total")).isZero();
            if (FIGURES) {
                ratios.sort(null);
                System.out.printf(
                        "figures: CPU ns per reading: off %d, on %d, of which the recorder %d; on/off: median %.3f of %s%n",
                        sums[0] / readings / pairs,
                        sums[1] / readings / pairs,
                        sums[2] / readings / pairs,
                        ratios.get(pairs / 2),
                        ratios.stream().map("%.2f"::formatted).toList());
            }
        }
    }

    private byte[] body(String node) {
        JsonArray batch = new JsonArray();
        for (int i = 0; i < SERIES; i++) {
            batch.add(JsonObject.of("type", "metric", "node", node, "name", "figure_" + i)
                    .put("labels", JsonObject.of("job", "node", "team", "db"))
                    .put("value", random.nextInt(100_000) / 10.0));
        }
        return batch.encode().getBytes(StandardCharsets.UTF_8);
    }

    private static long round(LocalAppliance tocsin, List<byte[]> bodies, int times) {
        Predicate<String> ofTheAppliance = name -> !name.startsWith("HttpClient") && !name.startsWith("awaitility");
        long before = cpuNanos(ofTheAppliance);
        for (int i = 0; i < times; i++) {
            for (byte[] body : bodies) {
                assertThat(tocsin.http()
                                .post("/api/v1/telemetry", "application/json", body)
                                .status())
                        .isEqualTo(202);
            }
        }
        return cpuNanos(ofTheAppliance) - before;
    }

    /** The time that is asked for is the worst: almost two minutes into a file, so that the one before is replayed too. */
    @Test
    void thirtyServersAreExplainedAtATimeOfThePast() throws Exception {
        Instant begin = Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(2));
        try (LocalAppliance tocsin = new LocalAppliance(folder, RULES)) {
            Path recordings = tocsin.data().resolve("recordings");
            record(recordings, begin);
            tocsin.start();
            String path = "/api/v1/rules/memory%20is%20above/why-not?cluster=east&node=server-7&at="
                    + begin.plus(Duration.ofMinutes(32)).minusSeconds(1);
            for (int run = 1; run <= (FIGURES ? 5 : 1); run++) {
                long cpu = processNanos();
                long wall = System.nanoTime();
                assertThat(tocsin.http().get(path).body()).contains("is 47, 38 short");
                if (FIGURES) {
                    System.out.printf(
                            "figures: why-not --at, run %d: %d ms of the process' CPU, %d ms; %d bytes for 33 minutes%n",
                            run,
                            (processNanos() - cpu) / 1_000_000,
                            (System.nanoTime() - wall) / 1_000_000,
                            RecordingFolder.bytes(RecordingFolder.files(recordings)));
                }
            }
        }
    }

    private void record(Path recordings, Instant begin) throws Exception {
        try (RuleSet rules = RuleSet.loadWithoutDrafts(RULES);
                Store store = TestStores.sqlite(folder.resolve("recorded"));
                RecordedCluster cluster =
                        new RecordedCluster(new RecordingSettings(true, recordings, 64, 2048), store, null)) {
            cluster.start(rules, begin);
            for (int half = 1; half < 33 * 120; half++) {
                Instant now = begin.plusMillis(500L * half);
                cluster.tick(now);
                cluster.put(scrape(half % SERVERS, now), now);
            }
        }
    }

    private List<Telemetry> scrape(int server, Instant now) {
        Head head = Head.of("east", "server-" + server, now, null).labelled(Map.of("job", "node", "team", "db"));
        List<Telemetry> batch = new ArrayList<>();
        batch.add(new ResourceUsage(head, ResourceType.MEMORY, 40 + server, null, null));
        batch.add(new ResourceUsage(head, ResourceType.CPU, random.nextInt(700) / 10.0, null, null));
        batch.add(new ResourceUsage(head, ResourceType.DISK, 50 + random.nextInt(10) / 100.0, null, null));
        while (batch.size() < SERIES) {
            batch.add(new Metric(head, "figure_" + batch.size(), random.nextInt(100_000) / 10.0));
        }
        return batch;
    }
}
