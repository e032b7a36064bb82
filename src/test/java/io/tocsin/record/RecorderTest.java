package io.tocsin.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.model.AlertKey;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.LimitType;
import io.tocsin.model.Metric;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Origin;
import io.tocsin.model.Percentile;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.Posting;
import io.tocsin.model.QuorumStatus;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.model.Timing;
import io.tocsin.model.Topology;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.store.ClusterSnapshot;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class RecorderTest {
    private static final Instant T0 = Instant.parse("2026-01-05T03:00:00.123456789Z");

    private static byte[] manyBatches;

    @TempDir
    Path folder;

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    private static RecordingHeader header() {
        return RecordFixtures.recordingHeader(
                T0,
                1,
                "abc",
                Duration.ofSeconds(60),
                Duration.ofHours(24),
                1000,
                Duration.ofSeconds(20),
                Set.of("log", "slack"),
                Map.of("east", new Topology("east", List.of("e1", "e2"), 1)));
    }

    private RecordingSettings settings(int fileMb, int totalMb) {
        return new RecordingSettings(true, folder, fileMb, totalMb);
    }

    private static Head head(String node, Instant seen, Instant received, Map<String, String> labels) {
        return new Head("east", node, seen, received, labels, Duration.ofSeconds(30), true, null);
    }

    /** Every message type, with and without optional fields, with unusual values. */
    private static List<Telemetry> everyType() {
        Instant later = T0.plusNanos(1_234_567);
        Head plain = head("n1", T0, T0, Map.of());
        Head odd = head("nö|1", T0.minusSeconds(3), later, Map.of("mount", "/data", "b", "\u0000"));
        Map<String, Object> free = Map.of(
                "store_id",
                "s1",
                "n",
                1,
                "l",
                1L << 40,
                "d",
                0.1,
                "t",
                true,
                "f",
                false,
                "list",
                List.of(1, "x", Map.of("deep", -7)),
                "text",
                "ünï");
        return List.of(
                new ResourceUsage(plain, ResourceType.MEMORY, 89.55, 1L << 40, 0L),
                new ResourceUsage(odd, ResourceType.DISK, -0.0, null, null),
                new Metric(odd, "figure", Double.MIN_VALUE),
                new Metric(plain, "figure", 1e300),
                new Metric(plain, "whole", -123456789),
                new Metric(plain, "cents", 0.07),
                new Metric(plain, "third", 1 / 3.0),
                new LatencyMetric(plain, "write", 12.345, Percentile.P95, Long.MAX_VALUE),
                new ThroughputMetric(plain, "emit", null, 10_000.0, 5.5),
                new Timing(plain, "read", 0.001),
                new MetricAlert(plain, "queue", 12, 10, LimitType.MAX, Severity.WARNING),
                new HealthCheck(plain, "http", CheckResult.FAIL, 1.5, free, "no\nanswer"),
                new HealthCheck(odd, "http", CheckResult.PASS, null, Map.of(), null),
                new ComponentHealth(
                        plain, "store", HealthStatus.UNHEALTHY, free, Instant.parse("2999-01-01T00:00:00Z")),
                new ComponentHealth(plain, "store", HealthStatus.HEALTHY, Map.of("store_id", "s2"), null),
                new ClusterHealth(
                        head(null, T0, T0, Map.of()),
                        HealthStatus.DEGRADED,
                        1,
                        null,
                        List.of("n1"),
                        List.of(),
                        QuorumStatus.LOST,
                        Origin.RECEIVED),
                new ExternalAlert(plain, "node_failure", Severity.CRITICAL, "gone", free),
                new ExternalAlert(plain, "HighCpu", Severity.WARNING, "high", free, "prometheus:9090", false),
                new ExternalAlert(plain, "HighCpu", Severity.WARNING, null, null, "", true),
                new ExternalAlert(
                        plain,
                        "HighCpu",
                        Severity.WARNING,
                        "high",
                        free,
                        "a:9090",
                        false,
                        ModelFixtures.posting(
                                Instant.EPOCH,
                                true,
                                List.of(
                                        new Posting.Sender("a:9090", true, false),
                                        new Posting.Sender("", false, true)))),
                new DebugTrace(plain, "core", "gc", free),
                new PerformanceAnalysis(plain, "core", "bottleneck", null, free),
                new SystemState(plain, "memory", free));
    }

    private List<RecordingEntry> read(Path file) throws IOException {
        List<RecordingEntry> all = new ArrayList<>();
        try (RecordingFileReader reader = new RecordingFileReader(file)) {
            for (List<RecordingEntry> some = reader.next(); some != null; some = reader.next()) {
                all.addAll(some);
            }
        }
        return all;
    }

    private List<RecordingEntry> recordAndRead(RecordingEntry... entries) throws IOException {
        try (Recorder recorder = Recorder.start(settings(64, 2048), header(), registry)) {
            Recorder.LaneRecording lane = recorder.lane(0);
            Arrays.stream(entries).forEach(lane::add);
            FinishedRecording.end(recorder);
        }
        return read(RecordingFolder.files(folder).get(0));
    }

    @Test
    void recordedEntriesAreReadBackUnchanged() throws IOException {
        ClusterSnapshot stored = new ClusterSnapshot(
                        7,
                        List.of(),
                        Map.of(new AlertKey("east", "memory_usage", "n1"), 3L),
                        List.of(ModelFixtures.seenSource("n1", "http", T0, true, 30_000, 0)),
                        List.of(),
                        List.of(),
                        List.of(),
                        0,
                        List.of())
                .withReadings(List.of(new Metric(Head.of("east", "n1", T0, Duration.ofHours(2)), "deploying", 1)));
        RecordingEntry[] entries = {
            new RecordingEntry.Opened(
                    0, T0, "east", "abc", stored, false, Map.of("abc rule", "rule \"x\" when then end"), null),
            new RecordingEntry.Put(0, T0.plusMillis(5), "east", everyType()),
            new RecordingEntry.Tick(0, T0.plusMillis(100)),
            new RecordingEntry.Put(0, T0.plusNanos(100_000_001), "east", everyType()),
            new RecordingEntry.Command(
                    0, T0.plusSeconds(1), "east", "{\"alert_id\":\"x-1\"}", new AlertKey("east", "a", "b")),
            new RecordingEntry.Command(0, T0.plusSeconds(1), "east", "{}", null),
            new RecordingEntry.Closed(0, T0.plusSeconds(2), "east")
        };
        assertThat(recordAndRead(entries)).containsExactly(entries);
    }

    @Test
    void similarSeriesStayApartWhenTheirOrderChanges() throws IOException {
        Head head = head("n1", T0, T0, Map.of("mount", "/"));
        List<Telemetry> series = new ArrayList<>(List.of(
                new Metric(head, "figure", 1),
                new Metric(head, "figure", 2),
                new Metric(head, "other", 3),
                new Timing(head, "figure", 4),
                new Metric(head("n2", T0, T0, head.labels()), "figure", 5),
                new Metric(head.labelled(Map.of("mount", "/data")), "figure", 6),
                new Metric(head.without(Set.of("mount")), "figure", 7),
                new Metric(head.lasting(Duration.ofHours(1)), "figure", 8)));
        java.util.Random random = new java.util.Random(5);
        RecordingEntry[] entries = new RecordingEntry[300];
        for (int i = 0; i < entries.length; i++) {
            if (i % 3 == 0) {
                Collections.shuffle(series, random);
            }
            entries[i] = new RecordingEntry.Put(0, T0, "east", series.subList(0, 1 + random.nextInt(series.size())));
        }
        assertThat(recordAndRead(entries)).containsExactly(entries);
    }

    @Test
    void headerIsReadBackUnchanged() throws IOException {
        recordAndRead();
        try (RecordingFileReader reader =
                new RecordingFileReader(RecordingFolder.files(folder).get(0))) {
            assertThat(reader.header()).isEqualTo(header());
            assertThat(reader.next()).isNull();
            assertThat(reader.complete()).isTrue();
        }
    }

    @Test
    void headerKeepsTheTimeZoneAndOlderHeadersMeanUtc() {
        RecordingHeader tokyo = new RecordingHeader(
                T0,
                1,
                "abc",
                Duration.ofSeconds(60),
                Duration.ofHours(24),
                1000,
                Duration.ofSeconds(10),
                Set.of(),
                Map.of(),
                ZoneId.of("Asia/Tokyo"),
                List.of(new RecordingHeader.TransientNodes("pod-*", Map.of("kind", "pod"), Duration.ofMinutes(1))),
                onCall());
        assertThat(RecordingHeader.read(tokyo.write())).isEqualTo(tokyo);
        assertThat(tokyo.next().zone()).isEqualTo(tokyo.zone());
        JsonObject older = new JsonObject(tokyo.write());
        older.remove("zone");
        older.remove("transient_nodes");
        older.remove("oncall");
        assertThat(RecordingHeader.read(older.encode()).onCall()).isEqualTo(OnCallSettings.NONE);
        assertThat(RecordingHeader.read(older.encode()).zone()).isEqualTo(ZoneOffset.UTC);
        assertThat(RecordingHeader.read(older.encode()).transientNodes()).isEmpty();
    }

    private static OnCallSettings onCall() {
        OnCallSettings.Layer layer = OnCallFixtures.layer(
                List.of("ann", "bob"),
                LocalDateTime.parse("2026-12-21T09:00"),
                Duration.ofDays(7),
                true,
                List.of(new OnCallSettings.Hours(Set.of(DayOfWeek.MONDAY), LocalTime.NOON, LocalTime.MIDNIGHT, false)));
        List<OnCallSettings.Contact> ann = List.of(new OnCallSettings.Contact(
                "ann-mail", Duration.ofMinutes(5), Duration.ofMinutes(10), Severity.WARNING));
        ZoneId tokyo = ZoneId.of("Asia/Tokyo");
        QuietHours quiet = new QuietHours(LocalTime.of(22, 0), LocalTime.of(7, 0), tokyo, true);
        return OnCallFixtures.onCallSettings(
                Map.of("mail", "slack"),
                Map.of("ann", ann),
                Map.of("oncall", new OnCallSettings.Rota("oncall", tokyo, List.of(layer))),
                Map.of("ann", OnCallFixtures.personSettings(null, ann, quiet, tokyo, Set.of())));
    }

    @Test
    void fileWhoseHeaderCannotBeWrittenIsDeleted() {
        Path file = folder.resolve("x.tocsin");
        // an interrupted thread cannot write to a file: like a full disk
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> new RecordingFileWriter(file, header())).isInstanceOf(IOException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(file).doesNotExist();
    }

    @Test
    void filesStayWithinTheirLimitAndTheOldestAreDeleted() throws IOException {
        try (Recorder recorder = Recorder.start(settings(1, 2), header(), registry)) {
            Recorder.LaneRecording lane = recorder.lane(0);
            java.util.Random random = new java.util.Random(5);
            for (int i = 0; i < 6000; i++) {
                List<Telemetry> batch = new ArrayList<>();
                for (int n = 0; n < 100; n++) {
                    batch.add(new Metric(head("n" + n, T0, T0, Map.of()), "figure", random.nextDouble()));
                }
                lane.add(new RecordingEntry.Put(0, T0.plusMillis(i), "east", batch));
                if (i % 500 == 0) {
                    await().until(() ->
                            registry.get("tocsin_recording_waiting").gauge().value() < 10_000);
                }
            }
            FinishedRecording.end(recorder);
        }
        List<Path> files = RecordingFolder.files(folder);
        long total = 0;
        for (Path file : files) {
            assertThat(Files.size(file)).isLessThan(2 << 20);
            total += Files.size(file);
        }
        assertThat(total).isLessThan(4 << 20);
        assertThat(files.get(0).toString()).doesNotEndWith("-00001.tocsin");
        assertThat(registry.get("tocsin_recording_files_deleted_total")
                        .counter()
                        .count())
                .isPositive();
    }

    @Test
    void lanesRecordTheirStateWhenAFileBegins() throws IOException {
        try (Recorder recorder = Recorder.start(settings(1, 100), header(), registry)) {
            Recorder.LaneRecording lane = recorder.lane(0);
            assertThat(lane.needsSnapshots()).isFalse();
            String noise = "x".repeat(100);
            java.util.Random random = new java.util.Random(5);
            await().pollInterval(Duration.ofMillis(5)).until(() -> {
                // so little at a time that it does not fill a second file
                boolean written =
                        registry.get("tocsin_recording_waiting").gauge().value() == 0;
                for (int i = 0; written && i < 500; i++) {
                    lane.add(new RecordingEntry.Command(
                            0, T0, "east", noise + random.nextLong() + random.nextGaussian(), null));
                }
                return lane.needsSnapshots();
            });
            assertThat(lane.needsSnapshots()).as("once").isFalse();
        }
    }

    @Test
    void droppedReadingsAreCountedAndRecordedAsAGap() throws IOException {
        List<Telemetry> batch = everyType();
        try (Recorder recorder = Recorder.start(settings(64, 2048), header(), registry, 50)) {
            Recorder.LaneRecording lane = recorder.lane(0);
            for (int i = 0; i < 10_000; i++) {
                lane.add(new RecordingEntry.Put(0, T0.plusMillis(i), "east", batch));
            }
            await().until(() -> registry.get("tocsin_recording_waiting").gauge().value() == 0);
            lane.add(new RecordingEntry.Tick(0, T0.plusSeconds(100)));
            FinishedRecording.end(recorder);
        }
        List<RecordingEntry> entries = read(RecordingFolder.files(folder).get(0));
        double dropped =
                registry.get("tocsin_recording_dropped_total").counter().count();
        long missing = entries.stream()
                .filter(RecordingEntry.Gap.class::isInstance)
                .mapToLong(entry -> ((RecordingEntry.Gap) entry).readings())
                .sum();
        long kept = entries.stream()
                .filter(RecordingEntry.Put.class::isInstance)
                .mapToLong(entry -> ((RecordingEntry.Put) entry).batch().size())
                .sum();
        assertThat(missing).isPositive().isEqualTo((long) dropped);
        assertThat(kept + missing).isEqualTo(10_000L * batch.size());
    }

    @Test
    void recorderGoesOnAfterAnEntryThatCannotBeEncoded() throws IOException {
        try (Recorder recorder = Recorder.start(settings(64, 2048), header(), registry)) {
            Recorder.LaneRecording lane = recorder.lane(0);
            lane.add(new RecordingEntry.Tick(0, Instant.MIN));
            lane.add(new RecordingEntry.Put(0, T0, "east", everyType()));
            await().untilAsserted(() -> assertThat(registry.get("tocsin_recording_dropped_total")
                            .tag("reason", Recorder.DISK_FAILED)
                            .counter()
                            .count())
                    .isEqualTo(everyType().size()));
        }
    }

    @Test
    void shortDiskCostsTheOldestFilesFirst() throws IOException {
        Path oldest = Files.write(folder.resolve("20250101T000000.000Z-00001.tocsin"), new byte[1000]);
        Path newer = Files.write(folder.resolve("20250101T000000.000Z-00002.tocsin"), new byte[1000]);

        try (Recorder recorder =
                Recorder.start(settings(64, 2048), header(), registry, 1000, () -> Files.exists(oldest) ? -500 : 500)) {
            assertThat(recorder.problem()).isNull();
        }

        assertThat(oldest).doesNotExist();
        assertThat(newer).exists();
    }

    @Test
    void fullDiskPausesTheRecordingKeepsThePastAndLeavesAGap() throws IOException {
        AtomicLong room = new AtomicLong(1L << 30);
        try (Recorder recorder = Recorder.start(settings(64, 2048), header(), registry, 1000, room::get)) {
            Recorder.LaneRecording lane = recorder.lane(0);
            lane.add(new RecordingEntry.Put(0, T0, "east", everyType()));
            await().until(() ->
                    registry.get("tocsin_recording_readings_total").counter().count() > 0);
            room.set(-(1L << 29));
            await().until(() -> recorder.problem() != null);
            assertThat(recorder.problem()).contains("nearly full");
            lane.add(new RecordingEntry.Put(0, T0.plusSeconds(5), "east", everyType()));
            await().until(() ->
                    registry.get("tocsin_recording_dropped_total").counter().count() > 0);
            room.set(1L << 30);
            await().until(() -> recorder.problem() == null);
            assertThat(lane.needsSnapshots()).isTrue();
            FinishedRecording.end(recorder);
        }

        List<Path> files = RecordingFolder.files(folder);
        assertThat(read(files.get(0))).singleElement().isInstanceOf(RecordingEntry.Put.class);
        assertThat(read(files.get(1)))
                .containsExactly(new RecordingEntry.Gap(
                        0, T0.plusSeconds(5), 1, everyType().size(), Recorder.DISK_FULL));
    }

    private Path recordManyBatches() throws IOException {
        RecordingEntry[] entries = new RecordingEntry[2000];
        Arrays.setAll(entries, i -> new RecordingEntry.Put(0, T0.plusMillis(i), "east", everyType()));
        recordAndRead(entries);
        return RecordingFolder.files(folder).get(0);
    }

    /** The same file for tests that damage it; recorded only once. */
    private Path copyOfManyBatches() throws IOException {
        if (manyBatches == null) {
            manyBatches = Files.readAllBytes(recordManyBatches());
        }
        return Files.write(folder.resolve("copy.rec"), manyBatches);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 5000})
    void truncatedFileLosesOnlyItsLastFrame(int missing) throws IOException {
        Path file = copyOfManyBatches();
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - missing), StandardOpenOption.TRUNCATE_EXISTING);
        try (RecordingFileReader reader = new RecordingFileReader(file)) {
            int frames = 0;
            while (reader.next() != null) {
                frames++;
            }
            assertThat(frames).isPositive();
            assertThat(reader.truncated()).isTrue();
        }
    }

    @Test
    void errorNamesTheDamagedFrame() throws IOException {
        Path file = copyOfManyBatches();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(RecordingException.class)
                .hasMessageMatching(
                        ".*: the frame at byte \\d+ of " + bytes.length + " is damaged: its checksum is wrong.*");
    }

    @Test
    void newerFormatVersionIsRejected() throws IOException {
        Path file = copyOfManyBatches();
        byte[] bytes = Files.readAllBytes(file);
        bytes[9] = 9;
        Files.write(file, bytes);
        assertThatThrownBy(() -> read(file))
                .isInstanceOf(RecordingException.class)
                .hasMessageContaining("is a recording of version 9; this Tocsin reads versions up to 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 9, 12, 60})
    void fileThatEndsInItsHeaderIsReportedAsEmpty(int length) throws IOException {
        Path file = copyOfManyBatches();
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length), StandardOpenOption.TRUNCATE_EXISTING);
        assertThatThrownBy(() -> read(file))
                .isInstanceOfSatisfying(
                        RecordingException.class,
                        fault -> assertThat(fault.isEmpty()).isTrue())
                .hasMessageStartingWith(file.toString())
                .hasMessageEndingWith("it has no entries");
    }

    @Test
    void onlyTheOwnerMayReadARecording() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(recordManyBatches())))
                .isEqualTo("rw-------");
    }
}
