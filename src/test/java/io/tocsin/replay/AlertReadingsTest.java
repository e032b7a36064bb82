package io.tocsin.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.lane.RecordedCluster;
import io.tocsin.monitor.registry.Step;
import io.tocsin.record.Excerpt;
import io.tocsin.record.ReadingSelection;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingSettings;
import io.tocsin.replay.ExcerptCutter.Request;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.StoredAlert;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The readings behind an alert are cut out of the recording, kept if it paged, and replayed. */
@Slow
class AlertReadingsTest {
    private static final Instant BEGIN = Instant.parse("2026-01-05T02:00:00Z");

    private static RuleSet rules;

    @TempDir
    Path folder;

    private final List<Step> steps = new ArrayList<>();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private Store store;

    @BeforeAll
    static void compile() throws Exception {
        rules = MonitorFixture.rules("""
                rule "the load lasts"
                when
                    $w : Window(metric == "load", over == "1h", mean > 10)
                then
                    insertLogical(Finding.of("load", $w).severity($w.node().equals("n1") ? Severity.CRITICAL : Severity.WARNING, "high").holdFor("2m"));
                end
                rule "all queues are long"
                when
                    $t : Total(metric == "queue", mean > 50)
                then
                    insertLogical(Finding.of("queues", $t).critical("long").holdFor("2m"));
                end
                rule "the log hears of all"
                when
                    $a : Alert(state != AlertState.PENDING)
                then
                    insertLogical(new Route($a.id(), "log"));
                end
                """);
    }

    @AfterAll
    static void closeRules() {
        rules.close();
    }

    @BeforeEach
    void openStore() {
        store = TestStores.sqlite(folder.resolve("data"));
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private static Instant minute(int number) {
        return BEGIN.plus(Duration.ofMinutes(number));
    }

    private LocalRecording member(String name) {
        return new LocalRecording(new RecordingSettings(true, folder.resolve(name), 64, 2048), null);
    }

    /** Records a batch for each half of a minute. */
    private void record(LocalRecording member, int fromMinute, int toMinute, IntFunction<List<Telemetry>> batches) {
        try (RecordedCluster cluster = new RecordedCluster(member.settings(), store, null)) {
            cluster.start(rules, minute(fromMinute));
            for (int second = fromMinute * 60; second < toMinute * 60; second += 30) {
                cluster.tick(BEGIN.plusSeconds(second));
                cluster.put(batches.apply(second), BEGIN.plusSeconds(second));
            }
            cluster.stop(minute(toMinute));
            steps.addAll(cluster.steps());
        }
    }

    /** The load of n1 and n2 is high from minute 60 to 70, and their alerts last until their windows have forgotten that. */
    private static List<Telemetry> loads(int second) {
        List<Telemetry> batch = new ArrayList<>();
        for (String node : List.of("n1", "n2", "n3")) {
            boolean high = second >= 3600 && second < 4200 && !node.equals("n3");
            batch.add(new Metric(Head.of("east", node, BEGIN.plusSeconds(second), null), "load", high ? 100 : 1));
        }
        return batch;
    }

    private StoredAlert life(String node) {
        Alert alert = steps.stream()
                .flatMap(step -> step.changes().stream())
                .map(Step.Changed::alert)
                .filter(one -> node == null || node.equals(one.node()))
                .findFirst()
                .orElseThrow();
        return store.history().life(alert.id()).orElseThrow();
    }

    private Excerpt behind(LocalRecording member, StoredAlert life) throws IOException {
        Instant from = life.alert().since().minus(Replays.USUAL_LEAD);
        Excerpt excerpt = ExcerptKeeper.behind(member, life, from, AlertScope.end(life.alert()), () -> false);
        return Excerpt.fromJson(excerpt.json());
    }

    private static void assertReplays(Excerpt excerpt, Alert live) {
        assertThat(ReplayEngine.replay(excerpt, rules).alerts()).singleElement().satisfies(replayed -> {
            assertThat(replayed.key()).isEqualTo(live.key());
            assertThat(replayed.firedAt()).isEqualTo(live.firedAt());
        });
    }

    private void keep(LocalRecording member, Store history, Instant now) throws IOException {
        new ExcerptKeeper(member, history, receiver -> false, () -> false, registry).pass(now, () -> false);
    }

    private static void deleteRecording(LocalRecording member, Instant before) throws IOException {
        for (Path file : member.files()) {
            if (RecordingFolder.begin(file).isBefore(before)) {
                Files.delete(file);
            }
        }
    }

    @Test
    void readingsBehindAPageOutlastTheRecordingAndEndWithTheAlert() throws IOException {
        LocalRecording member = member("one");
        record(member, 0, 180, AlertReadingsTest::loads);
        StoredAlert paged = life("n1");

        keep(member, store, minute(180));
        deleteRecording(member, minute(999));

        assertThat(member.kept().ids()).containsExactly(paged.alert().id());
        Excerpt excerpt = behind(member, paged);
        assertThat(excerpt.gaps()).isEmpty();
        assertThat(excerpt.readings()).extracting(Telemetry::node).containsOnly("n1");
        assertReplays(excerpt, paged.alert());
        assertThat(ReplayEngine.replay(excerpt, rules).alerts().get(0).end(null))
                .isEqualTo(paged.alert().resolution().at());
        assertThat(behind(member, life("n2")).isEmpty()).as("it paged nobody").isTrue();

        store.purge(minute(180).plus(Duration.ofDays(91)));
        keep(member, store, minute(180).plus(Duration.ofDays(91)));
        assertThat(member.kept().ids()).isEmpty();
    }

    /** @param fullAt the only look at the heap that finds it full: the first comes before the recording is read */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void readingsAreKeptWholeOnceAFullHeapHasRoomAgain(int fullAt) throws IOException {
        LocalRecording member = member("one");
        record(member, 0, 180, AlertReadingsTest::loads);
        AtomicInteger looks = new AtomicInteger();
        ExcerptKeeper keeper =
                new ExcerptKeeper(member, store, _ -> false, () -> looks.incrementAndGet() == fullAt, registry);
        Instant daysLater = minute(180).plus(Duration.ofDays(2));

        keeper.pass(daysLater, () -> false);
        assertThat(member.kept().ids()).isEmpty();

        keeper.pass(daysLater.plus(ExcerptKeeper.EVERY), () -> false);
        deleteRecording(member, minute(999));
        assertThat(behind(member, life("n1")).gaps()).isEmpty();
    }

    @Test
    void readingsThatAreDeletedBeforeTheirTurnAreCountedOnce() throws IOException {
        LocalRecording member = member("one");
        record(member, -200, 80, AlertReadingsTest::loads);
        ExcerptKeeper keeper = new ExcerptKeeper(member, store, receiver -> false, () -> false, registry);
        keeper.pass(minute(80), () -> false);
        record(member, 80, 240, AlertReadingsTest::loads);
        deleteRecording(member, minute(200));

        keeper.pass(minute(240), () -> false);
        keeper.pass(minute(245), () -> false);

        assertThat(member.kept().ids()).isEmpty();
        assertThat(registry.get("tocsin_recording_alerts_not_kept_total")
                        .counter()
                        .count())
                .isEqualTo(1);
    }

    @Test
    void shortRecordingLosesNothingOfAnAlertThatIsStillOpen() throws IOException {
        LocalRecording member = member("one");
        record(member, 0, 80, AlertReadingsTest::loads);
        keep(member, store, minute(80));
        deleteRecording(member, minute(75));
        record(member, 80, 180, AlertReadingsTest::loads);

        keep(member, store, minute(180));
        deleteRecording(member, minute(999));

        assertThat(behind(member, life("n1")).gaps()).isEmpty();
        assertThat(behind(member, life("n1")).readings())
                .extracting(Telemetry::receivedAt)
                .doesNotHaveDuplicates()
                .contains(minute(60), minute(76), minute(100));
    }

    @Test
    void readingsThatArePartlyGoneHaveGaps() throws IOException {
        LocalRecording member = member("one");
        record(member, 0, 180, AlertReadingsTest::loads);
        deleteRecording(member, minute(60));
        Files.delete(member.files().get(2));

        Excerpt excerpt = behind(member, life("n1"));

        assertThat(excerpt.gaps())
                .containsExactly(
                        new Excerpt.Gap(excerpt.from(), minute(60), Excerpt.BEFORE_THE_RECORDING),
                        new Excerpt.Gap(minute(90).minusSeconds(30), minute(105), "a file is missing"));
        assertReplays(excerpt, life("n1").alert());
    }

    private static MetricCutter.Request loadFrom(int from, int to) {
        return new MetricCutter.Request(
                "east", new ReadingSelection(Set.of("lo*"), Set.of()), minute(from), minute(to));
    }

    @Test
    void excerptOfMetricsThatIsTooLargeOrTooSlowLosesItsOldestPart() throws IOException {
        record(member("one"), 0, 80, AlertReadingsTest::loads);
        AtomicInteger looks = new AtomicInteger();

        Excerpt whole =
                MetricCutter.cut(member("one"), loadFrom(20, 79), 1000, () -> 0).excerpt();
        Excerpt large =
                MetricCutter.cut(member("one"), loadFrom(20, 79), 63, () -> 0).excerpt();
        Excerpt slow = MetricCutter.cut(
                        member("one"), loadFrom(20, 79), 1000, () -> looks.incrementAndGet() > 1 ? 0.6 : 0)
                .excerpt();

        assertThat(whole.gaps()).isEmpty();
        assertThat(large.gaps())
                .containsExactly(new Excerpt.Gap(
                        minute(20), minute(69), "the oldest part is left out, as there are more than 63 readings"));
        assertThat(slow.gaps())
                .containsExactly(new Excerpt.Gap(
                        minute(20), minute(75), "the oldest part is left out, as reading the recording took too long"));
    }

    @Test
    void excerptOfMetricsIsJoinedAcrossAFailover() throws IOException {
        record(member("one"), 0, 80, AlertReadingsTest::loads);
        record(member("two"), 81, 100, AlertReadingsTest::loads);

        Excerpt joined = Excerpt.fromJson(MetricCutter.join(
                List.of(
                        MetricCutter.cut(member("two"), loadFrom(0, 99), 1000, () -> 0)
                                .json(),
                        MetricCutter.cut(member("one"), loadFrom(0, 99), 1000, () -> 0)
                                .json()),
                1000));

        assertThat(joined.gaps()).extracting(Excerpt.Gap::from).containsExactly(minute(80));
        assertThat(ReplayEngine.replay(joined, rules).alerts())
                .hasSize(2)
                .allMatch(one -> one.firedAt().equals(life("n1").alert().firedAt()));
    }

    @Test
    void partsOfTwoMembersAreJoinedAcrossAFailover() throws IOException {
        record(member("one"), 0, 80, AlertReadingsTest::loads);
        record(member("two"), 81, 180, AlertReadingsTest::loads);
        StoredAlert life = life("n1");

        Excerpt joined = Excerpt.join(List.of(behind(member("two"), life), behind(member("one"), life)));

        assertThat(joined.gaps())
                .containsExactly(new Excerpt.Gap(
                        minute(80), minute(81), "Tocsin was stopped, or another member had the cluster"));
        assertReplays(joined, life.alert());
    }

    @Test
    void onePassGivesEachAlertWhatAPassOfItsOwnDoesAsFarAsAllHaveRoom() throws IOException {
        LocalRecording member = member("one");
        record(member, 0, 150, AlertReadingsTest::loads);
        Request first = new Request(life("n1"), minute(40), minute(80));
        Request second = new Request(life("n2"), minute(40), minute(140));
        List<Request> both = List.of(first, second);
        Map<String, Excerpt> alone = ExcerptCutter.cut(member, List.of(first), 500, () -> false);

        Map<String, Excerpt> together = ExcerptKeeper.behind(member, both, () -> false);

        assertThat(together).hasSize(2);
        for (Request one : both) {
            String id = one.alert().id();
            assertThat(together.get(id).json())
                    .isEqualTo(ExcerptKeeper.behind(member, List.of(one), () -> false)
                            .get(id)
                            .json());
            assertReplays(together.get(id), one.alert());
        }
        String id = first.alert().id();
        Map<String, Excerpt> crowded = ExcerptCutter.cut(member, both, 200, () -> false);
        assertThat(crowded).containsOnlyKeys(id);
        assertThat(crowded.get(id).json()).isEqualTo(alone.get(id).json());
        assertThat(ExcerptCutter.cut(member, both, 500_000, () -> true)).containsOnlyKeys(id);
    }

    @Test
    void fiveThousandSeriesBehindAnAlertLoseTheTimeBeforeItFirst() throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        LocalRecording member = member("one");
        record(member, 10, 24, second -> {
            List<Telemetry> batch = new ArrayList<>(loads(second));
            for (int i = 0; i < 5000; i++) {
                Head head = Head.of("east", "q" + i % 50, BEGIN.plusSeconds(second), null);
                batch.add(new Metric(
                        head.labelled(Map.of("queue", "q" + i / 50)),
                        "queue",
                        random.nextInt(second < 960 ? 10 : 200)));
            }
            return batch;
        });
        StoredAlert life = life(null);
        List<Request> requests = List.of(new Request(life, minute(10), minute(23)));

        Excerpt whole = ExcerptCutter.cut(member, requests, 500_000, () -> false)
                .get(life.alert().id());
        Excerpt cut = ExcerptCutter.cut(member, requests, 50_000, () -> false)
                .get(life.alert().id());

        assertThat(whole.gaps()).isEmpty();
        assertThat(whole.readings()).hasSize(27 * 5000);
        assertThat(cut.readings()).hasSizeLessThanOrEqualTo(50_000);
        assertThat(cut.gaps()).hasSize(2).allMatch(gap -> gap.reason().contains("more than 50000 readings"));
        assertThat(cut.gapsBetween(life.alert().since(), life.alert().firedAt()))
                .isEmpty();
        assertReplays(Excerpt.fromJson(cut.json()), life.alert());
    }
}
