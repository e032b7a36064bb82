package io.tocsin.cli.rules.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.LauncherFlags;
import io.tocsin.Slow;
import io.tocsin.evaluate.parse.RuleFolder;
import io.tocsin.it.LocalAppliance;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.record.FinishedRecording;
import io.tocsin.record.RecordFixtures;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingHeader;
import io.tocsin.record.RecordingSettings;
import io.tocsin.store.ClusterSnapshot;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * How long {@code try --watch} takes against a running Tocsin, beside {@code replay} with the same draft. With
 * {@code -Dtocsin.figures=true} it has the size of a real site, and prints the figures.
 */
@Isolated
@Slow
@Timeout(900)
class TrySpeedTest {
    private static final boolean FIGURES = Boolean.getBoolean("tocsin.figures");
    private static final int SERVERS = FIGURES ? 200 : 4;
    private static final int SERIES = FIGURES ? 505 : 10;
    private static final int QUEUES = 5;
    private static final Instant BEGIN = Instant.parse("2026-03-02T02:00:00Z");
    private static final Duration LENGTH = Duration.ofMinutes(70);
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Duration TTL = INTERVAL.multipliedBy(3);

    @TempDir
    Path folder;

    private long since;

    @Test
    void tryAndReplayFindTheSameAlert() throws Exception {
        Path rules = folder.resolve("rules");
        for (Map.Entry<String, String> file :
                RuleFolder.read(Path.of("rules"), false).texts().entrySet()) {
            Files.createDirectories(rules.resolve(file.getKey()).getParent());
            Files.writeString(rules.resolve(file.getKey()), file.getValue());
        }
        Path recordings = folder.resolve("recordings");
        record(recordings);
        Path draft = Files.writeString(folder.resolve("queue.drl"), draft(500));
        try (RunningClock time = new RunningClock(BEGIN.plus(LENGTH));
                LocalAppliance tocsin = new LocalAppliance(folder.resolve("home"), rules)
                        .withClock(time.clock())
                        .set("telemetry.record=true")
                        .set("telemetry.record_dir=" + recordings)
                        .start()) {
            tocsin.http().telemetry(JsonObject.of("type", "metric", "node", "mx", "name", "mail_queue", "value", 0));
            Process watch = start("try", draft, "--watch", "--rules", rules, "--url", tocsin.url());
            try (BufferedReader answers = watch.inputReader()) {
                for (int save = 0; save < (FIGURES ? 6 : 2); save++) {
                    assertThat(answers.readLine())
                            .contains("server-0/mail_queue", "increase > " + (500 + save))
                            .doesNotContain("left out");
                    print(save == 0 ? "try, first answer" : "try, save " + save);
                    Files.writeString(draft, draft(501 + save));
                }
            } finally {
                watch.destroyForcibly().waitFor();
            }
        }
        Files.copy(draft, rules.resolve("queue.drl"));
        assertThat(start("replay", "--rules", rules, recordings).getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("server-0/mail_queue");
        print("replay");
    }

    /** Its message differs from run to run, so that no cache has it compiled. */
    private String draft(int limit) {
        return Drafts.on("Window(metric == \"mail_queue\", over == \"10m\", increase > " + limit + ")")
                .replace("mails wait", folder.getFileName().toString());
    }

    private void print(String what) {
        if (FIGURES) {
            System.out.printf("figures: %s: %.1f s%n", what, (System.nanoTime() - since) / 1e9);
        }
        since = System.nanoTime();
    }

    /** In a new process, with the JVM options that the launcher has for a command. */
    private Process start(Object... words) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(LauncherFlags.of(words[0].toString()));
        // the tests' own settings of the log would write into the answer
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !Path.of(entry).endsWith("test-classes"))
                .collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", classPath, "io.tocsin.Main"));
        Stream.concat(Stream.of(words), Stream.of("-o", "json", "-q")).forEach(word -> command.add(word.toString()));
        since = System.nanoTime();
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    private static void record(Path recordings) throws IOException {
        RecordingHeader header = RecordFixtures.recordingHeader(
                BEGIN, 1, "", TTL, Duration.ofHours(24), 1_000_000, Duration.ofSeconds(10), Set.of("log"), Map.of());
        List<List<Metric>> servers =
                IntStream.range(0, SERVERS).mapToObj(TrySpeedTest::series).toList();
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (Recorder recorder = Recorder.start(new RecordingSettings(true, recordings, 64, 2048), header, registry)) {
            Recorder.LaneRecording lane = recorder.lane(0);
            for (int scrape = 0; scrape < LENGTH.dividedBy(INTERVAL) * SERVERS; scrape++) {
                Instant now = BEGIN.plus(INTERVAL.multipliedBy(scrape).dividedBy(SERVERS));
                if (lane.needsSnapshots() || scrape == 0) {
                    lane.add(new RecordingEntry.Opened(
                            0, now, "default", "", ClusterSnapshot.of(1, List.of()), scrape > 0, Map.of(), null));
                }
                double value = scrape / SERVERS * (scrape % SERVERS == 0 ? 20 : 1);
                lane.add(new RecordingEntry.Put(
                        0,
                        now,
                        "default",
                        servers.get(scrape % SERVERS).stream()
                                .<Telemetry>map(one -> new Metric(one.head().withTimes(now, now), one.name(), value))
                                .toList()));
                if (scrape % 100 == 0) {
                    await().pollInterval(Duration.ofMillis(1))
                            .until(() -> registry.get("tocsin_recording_waiting")
                                            .gauge()
                                            .value()
                                    < 50_000);
                }
            }
            FinishedRecording.end(recorder);
        }
    }

    private static List<Metric> series(int server) {
        Head head = Head.of("default", "server-" + server, BEGIN, TTL);
        return IntStream.range(0, SERIES)
                .mapToObj(i -> i < SERIES - QUEUES
                        ? new Metric(head.labelled(Map.of("job", "node")), "figure_" + i, 0)
                        : new Metric(head.labelled(Map.of("job", "node", "queue", "q" + i)), "mail_queue", 0))
                .toList();
    }
}
