package io.tocsin.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.CheckResult;
import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Timing;
import io.tocsin.model.Topology;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.lane.RecordedCluster;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.query.WhyNotService;
import io.tocsin.record.RecordingFolder;
import io.tocsin.record.RecordingSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.History;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.Transition;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a replay says of an instant is what the live monitor said then. More histories: {@code -Dtocsin.histories=200}. */
@Slow
class PastWhyNotTest {
    private static final Instant BEGIN = Instant.parse("2026-01-05T02:50:00Z");
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4");
    private static final String OWN_RULES = MonitorFixture.HEADER + """
            rule "the load is far above its baseline"
            when
                $t : Trend(metric == "load", value > baselineMean * 3)
            then
                insertLogical(Finding.of("load_high", $t).warning("the load is high").holdFor("90s").quietFor("2m"));
            end
            rule "the load has been high for a while"
            when
                $w : Window(metric == "load", over == "20m", mean > 2)
            then
                insertLogical(Finding.of("load_lasts", $w).warning("the load lasts").holdFor("10m"));
            end
            rule "all nodes are loaded"
            when
                $t : Total(metric == "load", over == "5m", mean > 3)
            then
                insertLogical(Finding.of("all_loaded", $t).critical("all are loaded"));
            end
            rule "a backup is large"
            when
                $m : Metric(name == "backup_gb", fresh, value > 50)
            then
                insertLogical(Finding.of("backup_large", $m).warning("the backup is large"));
            end
            """;

    private static final String QUEUE_RULES = MonitorFixture.HEADER + """
            rule "a queue is long"
            when
                $m : Metric(name == "queue", value > 10, $n : node)
                exists Metric(name == "queue", fresh, node == $n)
            then
                insertLogical(Finding.of("queue_long", $m).warning("the queue is long"));
            end
            rule "a queue is the worst"
            when
                $m : Metric(name == "queue", value > 10, $own : value)
                not Metric(name == "queue", value > $own)
            then
                insertLogical(Finding.of("queue_worst", $m).warning("no queue is longer"));
            end
            rule "a table is locked"
            when
                $m : Metric(name == "locks", value > 0)
            then
                insertLogical(Finding.of("locked", $m.node()).warning("a table is locked"));
            end
            rule "the queue of n02 is a consequence of a lock"
            when
                $cause : Alert(alertType == "locked")
                $a : Alert(alertType == "queue_long", node == "n02")
            then
                insertLogical(new Consequence($a.id(), $cause.id()));
            end
            """;

    private static RuleSet queues;
    private static RuleSet rules;
    private static RuleSet edited;
    private static List<String> asked;

    @TempDir
    Path folder;

    private final Map<String, List<Transition>> histories = new HashMap<>();

    /** What the live monitor said. */
    private record Said(PastWhyNot.Question question, JsonObject answer) {}

    @BeforeAll
    static void compile() throws Exception {
        Map<String, String> texts = new HashMap<>();
        for (String file : List.of(
                "threshold/memory",
                "threshold/health_check",
                "threshold/latency",
                "absence/node_silent",
                "absence/check_silent",
                "cause/node_silent",
                "escalation/ladder_critical",
                "routing/pagerduty")) {
            texts.put(file + ".drl", Files.readString(Path.of("rules", file + ".drl")));
        }
        texts.put("own.drl", OWN_RULES);
        rules = RuleSet.of(texts);
        texts.put("own.drl", OWN_RULES.replace("mean > 2", "mean > 1.5").replace("value > 50", "value > 20"));
        edited = RuleSet.of(texts);
        queues = RuleSet.of(Map.of("queues.drl", QUEUE_RULES));
        asked = rules.rules().stream().map(rule -> rule.ref().name()).toList();
    }

    @AfterAll
    static void close() {
        rules.close();
        edited.close();
        queues.close();
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("tocsin.histories", 4));
    }

    private RecordingSettings settings() {
        return new RecordingSettings(true, folder.resolve("recordings"), 64, 2048);
    }

    private JsonObject ask(PastWhyNot.Question question, RecordingSettings in, RuleSet inForce, long maxSeries)
            throws IOException {
        return PastWhyNot.ask(
                question,
                new LocalRecording(in, null),
                id -> histories.getOrDefault(id, List.of()),
                inForce,
                ZoneOffset.UTC,
                new PastWhyNot.Limits(() -> {}, maxSeries, () -> false));
    }

    private JsonObject ask(Instant at) throws IOException {
        return ask(
                new PastWhyNot.Question("a backup is large", "n1", RecordedCluster.NAME, at), settings(), rules, 1000);
    }

    private void assertSame(Said said, RecordingSettings in) throws IOException {
        // the rules of that time are compiled from the recording only where a test is about that
        RuleSet then = said.answer.getString("rule_hash").equals(rules.hash()) ? rules : edited;
        JsonObject result = ask(said.question, in, then, 1000);
        JsonObject past = result.getJsonObject("answer");
        assertThat(past).as("%s: %s", said.question, result).isNotNull();
        assertThat(past.remove("notes")).hasToString("[]");
        past.remove("recording");
        Iterator<String> lines = past.encodePrettily().lines().iterator();
        for (String line : said.answer.encodePrettily().lines().toList()) {
            assertThat(lines.next()).as("%s", said.question).isEqualTo(line);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void answerForAnInstantIsWhatTheLiveMonitorSaidThen(long seed) throws IOException {
        List<Said> live = play(seed, true);

        assertThat(live).anyMatch(said -> said.answer.getBoolean("holds"));
        for (Said said : live) {
            assertSame(said, settings());
        }
    }

    /** No run-up from the file before helps here, so the state at the beginning has to be whole. */
    @ParameterizedTest
    @MethodSource("seeds")
    void oneFileIsEnoughForItsInstants(long seed) throws IOException {
        List<Said> live = play(-seed, false);

        List<Path> files = RecordingFolder.files(settings().folder());
        for (Said said : live) {
            Path file = files.get(RecordingFolder.covering(files, said.question.at()));
            Path alone = Files.createDirectories(folder.resolve("only-" + file.getFileName()));
            if (Files.notExists(alone.resolve(file.getFileName()))) {
                Files.copy(file, alone.resolve(file.getFileName()));
            }
            assertSame(said, new RecordingSettings(true, alone, 64, 2048));
        }
    }

    /** An hour in which nodes overload, fail their check and fall silent, while people silence, answer and restart. */
    private List<Said> play(long seed, boolean withTimings) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Said> live = new ArrayList<>();
        int[] trouble = new int[NODES.size()];
        int restartAt = random.nextInt(7200);
        int reloadAt = random.nextInt(14_400);
        Topology topology = random.nextBoolean() ? new Topology(RecordedCluster.NAME, NODES, 3) : null;
        try (Store store = TestStores.sqlite(folder.resolve("data"));
                RecordedCluster cluster = new RecordedCluster(settings(), store, topology)) {
            cluster.start(rules, BEGIN);
            for (int second = 1; second < 3600; second++) {
                Instant now = BEGIN.plusSeconds(second).plusMillis(random.nextInt(300));
                if (second == restartAt) {
                    RuleSet running = cluster.monitor().session().rules();
                    cluster.stop(now);
                    cluster.start(running, now.plusMillis(100));
                    continue;
                }
                cluster.tick(now);
                int node = second % 15;
                if (node < NODES.size()) {
                    trouble[node] = random.nextInt(14) == 0 ? random.nextInt(6) : trouble[node];
                    cluster.put(readings(NODES.get(node), trouble[node], now, random, withTimings), now);
                }
                if (second == reloadAt) {
                    cluster.reconfigure(monitor -> monitor.reload(edited, now), now);
                }
                if (random.nextInt(200) == 0) {
                    respond(cluster, now, random);
                }
                boolean early = now.getEpochSecond() % 900 < 70;
                boolean lastOfItsFile = now.getEpochSecond() % 900 == 899;
                if (random.nextInt(early ? 12 : 150) == 0 && !lastOfItsFile) {
                    // the live answer is of the last time that its monitor had something to do
                    cluster.put(List.of(), now.plusMillis(1));
                    String rule = asked.get(random.nextInt(asked.size()));
                    String about = random.nextInt(4) == 0 ? null : NODES.get(random.nextInt(NODES.size()));
                    live.add(new Said(
                            new PastWhyNot.Question(rule, about, RecordedCluster.NAME, now.plusMillis(1)),
                            WhyNotService.explain(rule, about, cluster.monitor())));
                }
            }
            cluster.stop(BEGIN.plusSeconds(3600));
            keepHistories(store);
        }
        return live;
    }

    private void keepHistories(Store store) {
        History.Query all = new History.Query(null, null, null, null, null, null, 500);
        store.history().alerts(all).alerts().stream()
                .map(Alert::id)
                .forEach(id -> histories.put(id, store.history().transitions(id)));
    }

    /** @param trouble 1: silent, 2: memory, 3: load, 4: a failing check; otherwise none */
    private static List<Telemetry> readings(
            String node, int trouble, Instant now, SplittableRandom random, boolean withTimings) {
        if (trouble == 1) {
            return List.of();
        }
        Head head = Head.of(RecordedCluster.NAME, node, now, null).labelled(Map.of("team", "db"));
        List<Telemetry> batch = new ArrayList<>(List.of(
                new ResourceUsage(
                        head, ResourceType.MEMORY, random.nextDouble(12) + (trouble == 2 ? 84 : 40), null, null),
                new Metric(head, "load", random.nextDouble(1, 2) * (trouble == 3 ? 8 : 1)),
                new HealthCheck(
                        head, "http", trouble == 4 ? CheckResult.FAIL : CheckResult.PASS, 5.0, Map.of(), null)));
        if (random.nextInt(60) == 0 && !node.equals("n4")) {
            batch.add(new Metric(head.lasting(Duration.ofMinutes(20)), "backup_gb", random.nextInt(100)));
        }
        if (withTimings) {
            batch.add(new Timing(head, "write", random.nextDouble(trouble == 3 ? 3000 : 30)));
        }
        return batch;
    }

    private static void respond(RecordedCluster cluster, Instant now, SplittableRandom random) {
        List<Alert> firing = cluster.monitor().openAlerts().stream()
                .filter(alert -> alert.state() == AlertState.FIRING)
                .toList();
        int choice = firing.isEmpty() ? 0 : random.nextInt(3);
        if (choice == 0) {
            List<LabelMatcher> node = List.of(LabelMatcher.equal("node", NODES.get(random.nextInt(NODES.size()))));
            Silence silence = ModelFixtures.silence("s" + now, node, now, now.plusSeconds(700), "ann", "work", now);
            cluster.reconfigure(monitor -> monitor.silence(SilenceIndex.of(List.of(silence)), now), now);
        } else {
            String id = firing.get(random.nextInt(firing.size())).id();
            cluster.execute(
                    choice == 1
                            ? PortFixtures.acknowledge(id, "ann", "on it", null, null)
                            : new Command.Resolve(id, "ann", null),
                    now);
        }
    }

    /** From 02:50 to 03:50, but for a stop from 03:20 to 03:25. The value of the backup is the number of the minute. */
    private List<Path> recordAnHour() throws IOException {
        try (Store store = TestStores.sqlite(folder.resolve("data"));
                RecordedCluster cluster = new RecordedCluster(settings(), store, null)) {
            cluster.start(rules, BEGIN);
            for (int second = 1; second <= 3600; second++) {
                Instant now = BEGIN.plusSeconds(second);
                if (second == 1800) {
                    cluster.stop(now);
                    second = 2100;
                    cluster.start(rules, BEGIN.plusSeconds(second));
                } else if (second % 60 == 0) {
                    cluster.put(List.of(new Metric(Head.of("east", "n1", now, null), "backup_gb", second / 60)), now);
                } else {
                    cluster.tick(now);
                }
            }
        }
        return RecordingFolder.files(settings().folder());
    }

    private static Instant at(String time) {
        return Instant.parse("2026-01-05T" + time + ":00Z");
    }

    @Test
    void timeThatIsNotRecordedIsNamedWithTheReason() throws IOException {
        List<Path> files = recordAnHour();

        assertThat(files.stream().map(RecordingFolder::begin))
                .containsExactly(at("02:50"), at("03:00"), at("03:15"), at("03:25"), at("03:30"), at("03:45"));
        assertThat(ask(at("02:49")).getString("missing"))
                .isEqualTo("the recording reaches back only to Mon 5 Jan 2026 02:50:00 UTC");
        assertThat(ask(at("03:22")).getString("missing"))
                .isEqualTo("the recording has a gap from Mon 5 Jan 2026 03:20:00 UTC to Mon 5 Jan 2026 03:25:00 UTC:"
                        + " Tocsin was stopped, or another member had the cluster");
        assertThat(ask(at("03:55")).getString("missing"))
                .startsWith("the recording has a gap from Mon 5 Jan 2026 03:50:00 UTC on: the recording ends there");
        assertThat(ask(at("03:26")).getJsonObject("answer").getString("says")).contains("is 36, 14 short");
    }

    @Test
    void missingAndDamagedFilesAreGapsAndSpoilNoOtherTime() throws IOException {
        List<Path> files = recordAnHour();
        Files.delete(files.get(1));
        byte[] bytes = Files.readAllBytes(files.get(4));
        bytes[bytes.length / 2] ^= 1;
        Files.write(files.get(4), bytes);
        Files.write(files.get(2), Arrays.copyOf(Files.readAllBytes(files.get(2)), 20));

        assertThat(ask(at("03:05")).getString("missing")).contains("a gap from Mon 5 Jan 2026 02:59:59 UTC");
        assertThat(ask(at("03:17")).getString("missing")).contains("a gap from");
        assertThat(ask(at("03:40")).getString("missing")).contains(files.get(4).getFileName() + " is damaged");
        assertThat(ask(at("03:46")).getJsonObject("answer").getBoolean("holds")).isTrue();
    }

    @Test
    void ruleIsThatOfTheTimeThatIsAskedFor() throws IOException {
        recordAnHour();
        var question = new PastWhyNot.Question("a backup is large", "n1", RecordedCluster.NAME, at("03:19"));

        JsonObject answer = ask(question, settings(), edited, 1000).getJsonObject("answer");

        assertThat(answer.getString("says")).contains("value > 50: is 29, 21 short");
        assertThat(answer.getJsonArray("notes"))
                .containsExactly("the rules have changed since; this is the rule as it was then");
        assertThatThrownBy(() -> ask(question, settings(), rules, 0)).hasMessageContaining("had more than 0 series");
    }

    /** The node n2 has only series that no rule reads. Half of them end at 02:55, and the others at 03:04. */
    @Test
    void seriesThatNoRuleReadsAreSkippedButStayASignOfLife() throws Exception {
        List<Said> live = new ArrayList<>();
        String silent = rules.rules().stream()
                .filter(rule -> rule.ref().file().equals("absence/node_silent.drl"))
                .findFirst()
                .orElseThrow()
                .ref()
                .name();
        try (Store store = TestStores.sqlite(folder.resolve("data"));
                RecordedCluster cluster = new RecordedCluster(settings(), store, null)) {
            cluster.start(rules, BEGIN);
            for (int second = 15; second < 1020; second += 15) {
                Instant now = BEGIN.plusSeconds(second);
                cluster.tick(now);
                List<Telemetry> batch = page("n1", 0, now);
                batch.add(new Metric(scraped("n1", now), "backup_gb", second));
                batch.addAll(second < 840 ? page("n2", second < 300 ? 0 : 100, now) : List.of());
                cluster.put(batch, now);
                if (second % 195 == 0) {
                    Map.of("a backup is large", "n1", silent, "n2")
                            .forEach((rule, node) -> live.add(new Said(
                                    new PastWhyNot.Question(rule, node, RecordedCluster.NAME, now),
                                    WhyNotService.explain(rule, node, cluster.monitor()))));
                }
            }
            cluster.stop(BEGIN.plusSeconds(1020));
        }

        assertThat(live)
                .filteredOn(said -> said.question.node().equals("n2"))
                .extracting(said -> said.answer.getBoolean("holds"))
                .containsExactly(false, false, false, false, true);
        for (Said said : live) {
            JsonObject past = ask(said.question, settings(), rules, 10).getJsonObject("answer");
            assertThat(past.getString("says")).isEqualTo(said.answer.getString("says"));
        }
        try (RuleSet today = RuleSet.of(Map.of("memory.drl", rules.texts().get("threshold/memory.drl")))) {
            var question =
                    new PastWhyNot.Question("a backup is large", "n1", RecordedCluster.NAME, BEGIN.plusSeconds(45));
            assertThat(ask(question, settings(), today, 10)
                            .getJsonObject("answer")
                            .getString("says"))
                    .as("a metric that only the rules of that time read")
                    .contains("is 45, 5 short");
        }
    }

    /**
     * Forty scraped nodes have two series each that rules read, and one as a sign of life. The queues of n01 and n02 are long, and a lock on n03 is the cause for n02. A
     * limit of series shows how much of the cluster a replay has held.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a queue is long      | n01 | 5    | it holds: alert            | false
            a queue is long      | n09 | 5    | is 1, 9 short              | false
            a queue is long      | n02 | 1000 | consequence of locked n03  | false
            a queue is long      | n02 | 100  | it holds: alert            | true
            a queue is the worst | n01 | 100  | must match no Metric       | false
            a queue is the worst | n02 | 100  | it holds                   | false
            a queue is long      | nxx | 100  | n04, n05 and 35 more       | false
            """)
    void otherNodesAreReplayedOnlyAsFarAsTheAnswerDependsOnThem(
            String rule, String node, int maxSeries, String says, boolean tooLarge) throws Exception {
        Instant at = BEGIN.plusSeconds(765);
        try (Store store = TestStores.sqlite(folder.resolve("data"));
                RecordedCluster cluster = new RecordedCluster(settings(), store, null)) {
            cluster.start(queues, BEGIN);
            for (Instant now = BEGIN.plusSeconds(15); !now.isAfter(at); now = now.plusSeconds(15)) {
                cluster.tick(now);
                List<Telemetry> batch = new ArrayList<>();
                for (int i = 1; i <= 40; i++) {
                    batch.add(new Metric(scraped("n%02d".formatted(i), now), "raw", 1));
                    batch.add(new Metric(scraped("n%02d".formatted(i), now), "queue", i <= 2 ? 20 * i : 1));
                    batch.add(new Metric(scraped("n%02d".formatted(i), now), "locks", i == 3 ? 1 : 0));
                }
                cluster.put(batch, now);
            }
            String live = WhyNotService.explain(rule, node, cluster.monitor()).getString("says");
            cluster.stop(at.plusSeconds(1));
            keepHistories(store);

            JsonObject past = ask(
                            new PastWhyNot.Question(rule, node, RecordedCluster.NAME, at),
                            settings(),
                            queues,
                            maxSeries)
                    .getJsonObject("answer");

            assertThat(past.getString("says")).contains(says);
            if (tooLarge) {
                assertThat(past.getJsonArray("notes"))
                        .singleElement()
                        .asString()
                        .contains("too large");
            } else {
                assertThat(past.getJsonArray("notes")).isEmpty();
                assertThat(past.getString("says")).isEqualTo(live);
            }
        }
    }

    private static Head scraped(String node, Instant now) {
        return Head.of(RecordedCluster.NAME, node, now, Duration.ofSeconds(55)).labelled(Map.of("job", "node"));
    }

    private static List<Telemetry> page(String node, int firstSeries, Instant now) {
        List<Telemetry> page = new ArrayList<>();
        for (int i = firstSeries; i < 200; i++) {
            page.add(new Metric(scraped(node, now), "raw_" + i, i, i % 2 == 0 ? null : CounterStep.delta(i)));
        }
        return page;
    }

    /** The values are those of the release's own replay.json. */
    @Test
    void recordingOfAReleaseIsExplainedByTheRulesInForce() throws IOException {
        Path released = Releases.folder("0.1.0").resolve("data/recordings");
        var question =
                new PastWhyNot.Question("memory is at 95", "web-1", "main", Instant.parse("2026-12-20T10:22:30Z"));

        JsonObject answer = ask(question, new RecordingSettings(false, released, 64, 2048), rules, 1000)
                .getJsonObject("answer");

        assertThat(answer.getString("says")).contains("usagePercent >= limit(95): is 89.5, 5.5 short");
        assertThat(answer.getJsonArray("notes").getString(0))
                .contains("an earlier version wrote this recording", "these are the rules that are active now");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            03:10                     | 2026-03-29T01:10:00Z
            23:00                     | 2026-03-28T22:00:00Z
            Yesterday 3:10            | 2026-03-28T02:10:00Z
            today 01:10:30            | 2026-03-29T00:10:30Z
            sun 13:00                 | 2026-03-22T12:00:00Z
            friday 03:10              | 2026-03-27T02:10:00Z
            1h30m ago                 | 2026-03-29T08:30:00Z
            2026-01-05 03:10          | 2026-01-05T02:10:00Z
            2026-01-05T03:10:00.5Z    | 2026-01-05T03:10:00.5Z
            """)
    void timesAreTheLatestOfTheirKind(String text, Instant expected) {
        assertThat(PastTime.parse(text, Instant.parse("2026-03-29T10:00:00Z"), ZoneId.of("Europe/Berlin")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            today 23:00      | is yet to come
            tomorrow 03:00   | is yet to come
            25:00            | allowed: times such as
            2026-02-30 03:00 | allowed: times such as
            99999999d ago    | allowed: times such as
            last night       | found "last night"
            """)
    void otherTimesAreRefused(String text, String reason) {
        assertThatThrownBy(() -> PastTime.parse(text, Instant.parse("2026-03-29T10:00:00Z"), ZoneOffset.UTC))
                .hasMessageStartingWith("at: ")
                .hasMessageContaining(reason);
    }
}
