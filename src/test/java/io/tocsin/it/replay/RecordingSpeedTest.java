package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Release;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.lane.RecordedCluster;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingFileReader;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingSettings;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * What recording costs the intake, and how long {@code why-not --at} takes for 30 servers, in CPU time. With
 * {@code -Dtocsin.figures=true} it has its full size, and prints the figures.
 */
@Isolated
@Release
class RecordingSpeedTest {
    private static final boolean FIGURES = Boolean.getBoolean("tocsin.figures");
    private static final Path RULES = PackagedJar.PROJECT.resolve("rules");
    private static final Instant BEGIN = Instant.parse("2026-03-02T02:00:00Z");
    private static final int SERVERS = 30;
    private static final int SERIES = FIGURES ? 100 : 5;
    private static final int BATCH = FIGURES ? 500 : 5;
    private static final Predicate<String> RECORDER = "recorder"::equals;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(BEGIN.plus(Duration.ofHours(2)));
    private final SplittableRandom random = new SplittableRandom(1);

    /** The CPU time of some Java threads; that of compilers and the garbage collector is not among them. */
    private static long cpuNanos(Predicate<String> named) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> named.test(thread.getName()) && thread != Thread.currentThread())
                .mapToLong(thread -> Math.max(0, THREADS.getThreadCpuTime(thread.threadId())))
                .sum();
    }

    private static long processNanos() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
    }

    @Test
    void everyReadingOfTheIntakeIsRecorded() throws IOException {
        List<byte[]> bodies = new ArrayList<>();
        for (int i = 0; i < 4 * SERVERS; i++) {
            bodies.add(body("server-" + i % SERVERS));
        }
        int warmUp = FIGURES ? 5 : 0;
        int pairs = FIGURES ? 9 : 1;
        try (LocalAppliance off = new LocalAppliance(folder.resolve("off"), RULES)
                        .withClock(clock)
                        .start();
                LocalAppliance on = new LocalAppliance(folder.resolve("on"), RULES)
                        .withClock(clock)
                        .set("telemetry.record=true")
                        .start()) {
            List<Double> ratios = new ArrayList<>();
            long[] sums = new long[3];
            for (int pair = -warmUp; pair < pairs; pair++) {
                boolean offFirst = pair % 2 == 0;
                long recorderBefore = cpuNanos(RECORDER);
                long first = round(offFirst ? off : on, bodies);
                long second = round(offFirst ? on : off, bodies);
                // the recorder lags behind, so its time counts for recording in whichever round it falls
                long recorder = cpuNanos(RECORDER) - recorderBefore;
                long without = offFirst ? first : second;
                long with = (offFirst ? second : first) + recorder;
                if (pair >= 0) {
                    ratios.add((double) with / without);
                    sums[0] += without;
                    sums[1] += with;
                    sums[2] += recorder;
                }
            }
            long readings = (long) bodies.size() * BATCH;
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
            on.stop();
            assertThat(recordedMetrics(on.data().resolve("recordings"))).isEqualTo(readings * (warmUp + pairs));
        }
    }

    /** Those that the test has sent; Tocsin also records the health of its collectors. */
    private static long recordedMetrics(Path recordings) throws IOException {
        long count = 0;
        for (Path file : RecordingFolder.files(recordings)) {
            try (RecordingFileReader reader = new RecordingFileReader(file)) {
                for (List<RecordingEntry> some = reader.next(); some != null; some = reader.next()) {
                    count += some.stream()
                            .flatMap(entry ->
                                    entry instanceof RecordingEntry.Put put ? put.batch().stream() : Stream.empty())
                            .filter(one -> one instanceof Metric metric
                                    && metric.name().startsWith("figure_"))
                            .count();
                }
            }
        }
        return count;
    }

    private byte[] body(String node) {
        JsonArray batch = new JsonArray();
        for (int i = 0; i < BATCH; i++) {
            batch.add(JsonObject.of("type", "metric", "node", node, "name", "figure_" + i)
                    .put("labels", JsonObject.of("job", "node", "team", "db"))
                    .put("value", random.nextInt(100_000) / 10.0));
        }
        return batch.encode().getBytes(StandardCharsets.UTF_8);
    }

    /** The CPU time that some requests take, without that of the client and of the recorder. */
    private long round(LocalAppliance tocsin, List<byte[]> bodies) {
        Predicate<String> counted =
                RECORDER.negate().and(name -> !name.startsWith("HttpClient") && !name.startsWith("awaitility"));
        long before = cpuNanos(counted);
        for (byte[] body : bodies) {
            clock.advance(Duration.ofMillis(10));
            assertThat(tocsin.http()
                            .post("/api/v1/telemetry", "application/json", body)
                            .status())
                    .isEqualTo(202);
        }
        return cpuNanos(counted) - before;
    }

    /** The time that is asked for is the worst: almost two minutes into a file, so that the one before is replayed too. */
    @Test
    void thirtyServersAreExplainedAtATimeOfThePast() throws Exception {
        try (LocalAppliance tocsin = new LocalAppliance(folder, RULES).withClock(clock)) {
            Path recordings = tocsin.data().resolve("recordings");
            record(recordings);
            tocsin.start();
            String path = "/api/v1/rules/memory%20is%20above/why-not?cluster=east&node=server-7&at="
                    + BEGIN.plus(Duration.ofMinutes(32)).minusSeconds(1);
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

    private void record(Path recordings) throws Exception {
        try (RuleSet rules = RuleSet.loadWithoutDrafts(RULES);
                Store store = TestStores.sqlite(folder.resolve("recorded"));
                RecordedCluster cluster =
                        new RecordedCluster(new RecordingSettings(true, recordings, 64, 2048), store, null)) {
            cluster.start(rules, BEGIN);
            for (int half = 1; half < 33 * 120; half++) {
                Instant now = BEGIN.plusMillis(500L * half);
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
