package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.cli.rules.replay.Replay;
import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.PresentState;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.registry.Step;
import io.tocsin.record.RecordFixtures;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingFileReader;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingHeader;
import io.tocsin.record.RecordingSettings;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A monitor is recorded to several files, then replayed from all of them and from all but the first. */
@Slow
class LaneRecorderTest {
    private static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");
    private static final Set<String> RECEIVERS = Set.of("log");
    private static final String RULES = MonitorFixture.HEADER + """
            rule "a figure is high"
            when
                $m : Metric(value > 99.5)
            then
                insertLogical(Finding.of("figure", $m).warning("figure at " + fig($m.value())).holdFor("7s").quietFor("3s"));
            end
            rule "the log hears of all"
            when
                $a : Alert(state != AlertState.PENDING)
            then
                insertLogical(new Route($a.id(), "log"));
            end
            rule "nobody answers"
            when
                $a : Alert(state == AlertState.FIRING)
            then
                insertLogical(new Escalation($a.id(), $a.level() + 1, seconds(11), List.of("oncall"), "nobody answers"));
            end
            """;

    private static final String LOOKING_BACK = MonitorFixture.HEADER + """
            rule "the load is far above its baseline"
            when
                $t : Trend(metric == "load", value > baselineMean * 10)
            then
                insertLogical(Finding.of("load_high", $t).warning("the load is high"));
            end
            rule "the load has been high for a while"
            when
                $w : Window(metric == "load", where == "node=n0", over == "10m", count > 50, mean > 20)
            then
                insertLogical(Finding.of("load_lasts", $w).warning("the load lasts"));
            end
            rule "all nodes have reported much"
            when
                $t : Total(metric == "load", over == "1h", count > 148000)
            then
                insertLogical(Finding.of("load_reported", $t).warning("there are many readings"));
            end
            """;

    private static final MonitorSettings SETTINGS = new MonitorSettings(
            EvaluateFixtures.sessionSettings(
                    "east", null, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(10_000)),
            RECEIVERS);

    @TempDir
    Path folder;

    private final Set<String> expected = new TreeSet<>();
    private final SplittableRandom random = new SplittableRandom(3);

    private void record(RuleSet rules, Recorder recorder, SimpleMeterRegistry registry) {
        Store store = TestStores.sqlite(folder.resolve("data"));
        LaneRecorder laneRecorder = new LaneRecorder(0, recorder, store);
        ClusterSnapshot empty = store.claim("east");
        try (ClusterMonitor monitor = new ClusterMonitor(rules, SETTINGS, empty, BEGIN)) {
            laneRecorder.opened(monitor, empty, BEGIN);
            for (int tenth = 1; tenth < 2500; tenth++) {
                Instant now = BEGIN.plusMillis(100L * tenth + random.nextInt(40));
                tick(laneRecorder, monitor, now);
                List<Telemetry> batch = batch(now, tenth < 2300);
                laneRecorder.put("east", batch, now);
                monitor.put(batch, now);
                collect(monitor);
                if (tenth % 100 == 0) {
                    await().until(() ->
                            registry.get("tocsin_recording_waiting").gauge().value() == 0);
                }
            }
            laneRecorder.closed("east", BEGIN.plusSeconds(260));
        }
        store.close();
    }

    private void tick(LaneRecorder laneRecorder, ClusterMonitor monitor, Instant now) {
        laneRecorder.tick(List.of(monitor), now, () -> {
            Instant due = monitor.nextDue();
            if (due != null && !due.isAfter(now)) {
                monitor.advance(now);
                collect(monitor);
            }
        });
    }

    /** Makes the recorder ask for the state of all monitors, as at the beginning of a file. */
    private static void askForSnapshots(Recorder recorder) {
        Recorder.LaneRecording other = recorder.lane(1);
        other.add(new RecordingEntry.Gap(1, BEGIN, 1, 0, "lost"));
        await().until(other::needsSnapshots);
    }

    /** Random values; one series stays high. */
    private List<Telemetry> batch(Instant now, boolean high) {
        List<Telemetry> batch = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            Head head = new Head("east", "n" + i, now, now, Map.of(), Duration.ofSeconds(60), true, null);
            batch.add(new Metric(head, "figure", i == 0 && high ? 100 : random.nextDouble() * 99.501));
        }
        return batch;
    }

    private void collect(ClusterMonitor monitor) {
        Step step = monitor.drain();
        step.changes().forEach(change -> {
            if (change.alert().firedAt() != null) {
                expected.add(
                        change.alert().id() + " " + change.transition().kind().wire() + " "
                                + change.transition().at());
            }
        });
        step.transaction()
                .notifications()
                .forEach(one ->
                        expected.add(one.alertId() + " told " + one.change().wire() + " " + one.createdAt()));
    }

    private JsonArray replay(Path rules, Path... files) throws Exception {
        CapturedTerminal terminal = new CapturedTerminal();
        int code = Replay.run(
                new ProductServices.ReplayOptions(List.of(files), rules, null, null, Duration.ofSeconds(10)),
                terminal.pipe(),
                new ProductServices.OutputOptions(false, true, false));
        assertThat(code).as(terminal.err()).isZero();
        return new JsonObject(terminal.out()).getJsonArray("alerts");
    }

    private static Set<String> summary(JsonArray alerts) {
        Set<String> summary = new TreeSet<>();
        for (Object one : alerts) {
            JsonObject alert = ((JsonObject) one).getJsonObject("rules");
            String id = alert.getString("id");
            for (Object change : alert.getJsonArray("transitions")) {
                JsonObject transition = (JsonObject) change;
                if (!transition.getString("kind").equals("pending")) {
                    summary.add(id + " " + transition.getString("kind") + " " + transition.getString("at"));
                }
            }
            for (Object told : alert.getJsonArray("notifications")) {
                JsonObject notification = (JsonObject) told;
                summary.add(
                        id + " told " + notification.getString("change") + " " + notification.getString("created_at"));
            }
        }
        return summary;
    }

    private Path ruleFolder() throws IOException {
        Path rules = Files.createDirectories(folder.resolve("rules"));
        Files.writeString(rules.resolve("figures.drl"), RULES);
        return rules;
    }

    private Recorder start(RuleSet rules, SimpleMeterRegistry registry) throws IOException {
        RecordingHeader header = RecordFixtures.recordingHeader(
                BEGIN,
                1,
                rules.hash(),
                Duration.ofSeconds(60),
                Duration.ofHours(24),
                10_000,
                TelemetrySettings.TIMING_WINDOW,
                RECEIVERS,
                Map.of());
        return Recorder.start(new RecordingSettings(true, folder.resolve("recordings"), 1, 100), header, registry);
    }

    /** Waits until the last file is complete, for longer than the recorder itself would. */
    private static void end(Recorder recorder) {
        recorder.close();
        await().until(() -> recorder.file() == null);
    }

    /** What fires depends on readings from before the recording, of more series than fit into a file by their size. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replayContinuesTheStateWithWhichTheRecordingBegins(boolean atAClaim) throws Exception {
        Path ruleFolder = ruleFolder();
        Files.writeString(ruleFolder.resolve("figures.drl"), LOOKING_BACK);
        try (Store store = TestStores.sqlite(folder.resolve("data"));
                RuleSet rules = RuleSet.load(ruleFolder);
                ClusterMonitor before =
                        new ClusterMonitor(rules, SETTINGS, store.claim("east"), BEGIN.minusSeconds(1200));
                Recorder recorder = start(rules, new SimpleMeterRegistry())) {
            for (int second = 1190; second > 0; second -= 10) {
                before.put(loads(BEGIN.minusSeconds(second), 1), BEGIN.minusSeconds(second));
            }
            LaneRecorder laneRecorder = new LaneRecorder(0, recorder, store);
            ClusterSnapshot stored = PresentState.of(before).snapshot();
            try (ClusterMonitor next = new ClusterMonitor(rules, SETTINGS, stored, BEGIN)) {
                ClusterMonitor monitor = atAClaim ? next : before;
                if (atAClaim) {
                    laneRecorder.opened(next, stored, BEGIN);
                } else {
                    askForSnapshots(recorder);
                    tick(laneRecorder, monitor, BEGIN);
                }
                for (int second = 1; second < 100; second += 10) {
                    Instant now = BEGIN.plusSeconds(second);
                    List<Telemetry> batch = loads(now, second < 30 ? 1000 : 1);
                    laneRecorder.put("east", batch, now);
                    monitor.put(batch, now);
                    collect(monitor);
                }
            }
            end(recorder);
        }
        List<Path> files = RecordingFolder.files(folder.resolve("recordings"));
        assertThat(files)
                .singleElement()
                .satisfies(file -> assertThat(Files.size(file)).isGreaterThan(1 << 20));
        assertThat(expected).filteredOn(line -> line.contains(" fired ")).hasSize(3);
        assertThat(summary(replay(ruleFolder, files.get(0)))).isEqualTo(expected);
    }

    /** Values from 1 to 2; that of the first node is multiplied. */
    private List<Telemetry> loads(Instant now, double factor) {
        List<Telemetry> batch = new ArrayList<>();
        for (int i = 0; i < 1200; i++) {
            batch.add(new Metric(
                    Head.of("east", "n" + i, now, Duration.ofSeconds(60)),
                    "load",
                    random.nextDouble(1, 2) * (i == 0 ? factor : 1)));
        }
        return batch;
    }

    @Test
    void stateIsRecordedWhileTheStoreIsUnavailable() throws Exception {
        Store store = TestStores.sqlite(folder.resolve("data"));
        try (RuleSet rules = RuleSet.load(ruleFolder());
                ClusterMonitor monitor = new ClusterMonitor(rules, SETTINGS, store.claim("east"), BEGIN);
                Recorder recorder = start(rules, new SimpleMeterRegistry())) {
            LaneRecorder laneRecorder = new LaneRecorder(0, recorder, store);
            monitor.put(batch(BEGIN, true), BEGIN);
            store.close();
            askForSnapshots(recorder);

            tick(laneRecorder, monitor, BEGIN.plusSeconds(1));
            end(recorder);
        }
        List<RecordingEntry> entries = new ArrayList<>();
        try (RecordingFileReader reader = new RecordingFileReader(
                RecordingFolder.files(folder.resolve("recordings")).get(0))) {
            for (List<RecordingEntry> some = reader.next(); some != null; some = reader.next()) {
                entries.addAll(some);
            }
        }
        assertThat(entries)
                .filteredOn(RecordingEntry.Opened.class::isInstance)
                .singleElement()
                .satisfies(opened -> assertThat(
                                ((RecordingEntry.Opened) opened).snapshot().open())
                        .hasSize(1));
    }

    /** A store that hangs is not known to be unreachable yet, and would hold up every cluster of the lane. */
    @Test
    void stateIsRecordedWithoutReadingKnownRulesFromTheStore() throws Exception {
        Path ruleFolder = ruleFolder();
        try (Store store = TestStores.sqlite(folder.resolve("data"));
                RuleSet rules = RuleSet.load(ruleFolder);
                RuleSet edited = RuleSet.of(Map.of("figures.drl", RULES + "// edited\n"));
                ClusterMonitor monitor = new ClusterMonitor(rules, SETTINGS, store.claim("east"), BEGIN);
                Recorder recorder = start(rules, new SimpleMeterRegistry())) {
            AtomicInteger reads = new AtomicInteger();
            Store counted = (Store) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                        reads.addAndGet(method.getName().equals("history") ? 1 : 0);
                        return method.invoke(store, arguments);
                    });
            LaneRecorder laneRecorder = new LaneRecorder(0, recorder, counted);
            monitor.put(batch(BEGIN, true), BEGIN);
            askForSnapshots(recorder);
            tick(laneRecorder, monitor, BEGIN.plusSeconds(1));
            monitor.reload(edited, BEGIN.plusSeconds(1));
            askForSnapshots(recorder);
            tick(laneRecorder, monitor, BEGIN.plusSeconds(2));
            end(recorder);

            assertThat(monitor.openAlerts()).isNotEmpty();
            assertThat(reads).hasValue(0);
        }
    }

    @Test
    void escalationThatIsOverdueWhereTheRecordingBeginsKeepsItsTime() throws Exception {
        Path ruleFolder = ruleFolder();
        try (Store store = TestStores.sqlite(folder.resolve("data"));
                RuleSet rules = RuleSet.load(ruleFolder);
                ClusterMonitor monitor = new ClusterMonitor(rules, SETTINGS, store.claim("east"), BEGIN);
                Recorder recorder = start(rules, new SimpleMeterRegistry())) {
            LaneRecorder laneRecorder = new LaneRecorder(0, recorder, store);
            monitor.put(batch(BEGIN, true), BEGIN);
            monitor.advance(BEGIN.plusSeconds(7));
            collect(monitor);
            askForSnapshots(recorder);

            tick(laneRecorder, monitor, BEGIN.plusMillis(18_090));
            tick(laneRecorder, monitor, BEGIN.plusMillis(29_090));
            end(recorder);
        }
        assertThat(summary(replay(ruleFolder, folder.resolve("recordings"))))
                .filteredOn(line -> line.contains("escalated"))
                .isNotEmpty()
                .isSubsetOf(expected);
    }

    @Test
    void replayGivesTheRecordedAlertsFromAnyFileOn() throws Exception {
        Path ruleFolder = ruleFolder();
        Path recordings = folder.resolve("recordings");
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (RuleSet rules = RuleSet.load(ruleFolder);
                Recorder recorder = start(rules, registry)) {
            record(rules, recorder, registry);
            end(recorder);
        }
        List<Path> files = RecordingFolder.files(recordings);
        assertThat(files).hasSizeGreaterThan(2);
        expected.removeIf(line -> line.contains(" pending "));
        assertThat(expected).anyMatch(line -> line.contains("escalated")).anyMatch(line -> line.contains("resolved"));

        assertThat(summary(replay(ruleFolder, recordings))).isEqualTo(expected);

        JsonArray rest = replay(ruleFolder, files.subList(1, files.size()).toArray(Path[]::new));
        assertThat(rest).isNotEmpty();
        assertThat(summary(rest).stream().filter(line -> !line.contains("stale") && !line.contains("fresh")))
                .as("a restart marks what it finds, and no more")
                .isSubsetOf(expected);
        JsonObject lasting = rest.getJsonObject(0).getJsonObject("rules");
        assertThat(expected)
                .contains(lasting.getString("id") + " fired " + lasting.getString("fired_at"))
                .contains(lasting.getString("id") + " resolved " + lasting.getString("resolved_at"));
        assertThat(Instant.parse(lasting.getString("fired_at"))).isBefore(BEGIN.plusSeconds(10));
    }
}
