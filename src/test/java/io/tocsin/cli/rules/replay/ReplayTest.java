package io.tocsin.cli.rules.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.cli.CapturedTerminal;
import io.tocsin.cli.command.ProductServices;
import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.it.RuleBlocker;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.simulate.ClusterSimulator;
import io.tocsin.monitor.simulate.SimulatedStore;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.record.FinishedRecording;
import io.tocsin.record.Recorder;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingHeader;
import io.tocsin.record.RecordingSettings;
import io.tocsin.store.ClusterSnapshot;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command {@code replay}: its inputs and reports. */
class ReplayTest {
    private static final Instant BEGIN = Instant.parse("2026-01-05T03:00:00Z");
    private static final String HEADER = "timestamp,type,node,resource_type,usage_percent,labels.rack\n";
    private static final String RULE = """
            package rules; import io.tocsin.model.*; import java.util.List; import static io.tocsin.model.Rules.*;
            rule "memory is full"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > %d)
            then
                insertLogical(Finding.of("memory_usage", $u).%s("memory <b>at</b> " + fig($u.usagePercent())).holdFor("%s"));
            end
            rule "a queue is long"
            when
                $m : Metric(name == "queue_length", value > %1$d)
            then
                insertLogical(Finding.of("queue", $m).warning("queue at " + fig($m.value())).holdFor("%3$s"));
            end
            rule "all goes to the log"
            when
                $a : Alert(state != AlertState.PENDING)
            then
                insertLogical(new Route($a.id(), "log"));
            end
            rule "nobody answers"
            when
                $a : Alert(state == AlertState.FIRING, level == 0)
            then
                insertLogical(new Escalation($a.id(), 1, minutes(5), List.of("oncall"), "nobody answers"));
            end
            """;

    @TempDir
    Path folder;

    private Path rules;

    private record Output(int code, String out, String err) {
        private JsonObject json() {
            return new JsonObject(out);
        }
    }

    @BeforeEach
    void writeRules() throws IOException {
        rules = rules("old", 85, "warning", "30s");
    }

    private Path rules(String name, int limit, String severity, String hold) throws IOException {
        Path rule = folder.resolve(name).resolve("threshold/memory.drl");
        Files.createDirectories(rule.getParent());
        Files.writeString(rule, RULE.formatted(limit, severity, hold));
        return folder.resolve(name);
    }

    private Output replay(Path with, Path against, boolean json, Path... files) {
        CapturedTerminal terminal = new CapturedTerminal();
        try {
            int code = Replay.run(
                    new ProductServices.ReplayOptions(
                            List.of(files), with, against, folder.resolve("report.html"), Duration.ofSeconds(10)),
                    terminal.pipe(),
                    new ProductServices.OutputOptions(false, json, false));
            return new Output(code, terminal.out(), terminal.err());
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void severityWhoseHoldNeverEndedIsNotReported() throws IOException {
        Path cpu = Files.createDirectory(folder.resolve("cpu"));
        Files.copy(Path.of("rules/threshold/cpu.drl"), cpu.resolve("cpu.drl"));
        String busy = ",resource_usage,n1,cpu,100,\n";
        Path past = file("cpu.csv", HEADER + BEGIN + busy + BEGIN.plusSeconds(600) + busy);
        assertThat(replay(cpu, null, true, past).json().getJsonObject("rules").getJsonObject("severities"))
                .isEqualTo(JsonObject.of("info", 1, "warning", 0, "critical", 0));
    }

    @Test
    void stuckRuleEndsTheReplay() throws Exception {
        Path other = rules("new", 85, "warning", "30s");
        Files.writeString(
                other.resolve("threshold/endless.drl"),
                RULE.lines().findFirst().orElseThrow() + """

                        rule "endless"
                        when
                            $u : ResourceUsage(%s)
                        then
                            insertLogical(Finding.of("endless", $u).warning("x"));
                        end
                        """.formatted(RuleBlocker.CONSTRAINT));
        CapturedTerminal terminal = new CapturedTerminal();
        int code;
        try (RuleBlocker blocker = new RuleBlocker()) {
            Path past = file("memory.csv", HEADER + BEGIN + ",resource_usage," + blocker.node() + ",memory,50,\n");
            code = Replay.run(
                    new ProductServices.ReplayOptions(List.of(past), other, rules, null, Duration.ofSeconds(1)),
                    terminal.pipe(),
                    new ProductServices.OutputOptions(false, false, false));
            blocker.release();
        }
        assertThat(code).isEqualTo(2);
        assertThat(terminal.out()).isEmpty();
        assertThat(terminal.err())
                .contains("with " + other
                        + ": rule \"endless\" (threshold/endless.drl:2) did not return within 1s, at 2026-")
                .contains("in cluster default");
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    /** Memory of one node, once every 10 seconds: 50, then as given from the first to the second minute, then 50. */
    private Path memory(String node, double percent, int from, int to) throws IOException {
        StringBuilder text = new StringBuilder(HEADER);
        for (int second = 0; second <= 3600; second += 10) {
            boolean full = second >= from * 60 && second < to * 60;
            text.append(BEGIN.plusSeconds(second))
                    .append(",resource_usage,")
                    .append(node)
                    .append(",memory,")
                    .append(full ? percent : 50)
                    .append(",\n");
        }
        return file("memory.csv", text.toString());
    }

    private static JsonObject first(Output output) {
        return output.json().getJsonArray("alerts").getJsonObject(0);
    }

    @Test
    void csvIsReplayedAtTheTimesOfItsRows() throws IOException {
        Output output = replay(rules, null, true, memory("n1", 90, 10, 20));
        assertThat(output.code()).as(output.err()).isZero();
        JsonObject alert = first(output).getJsonObject("rules");
        assertThat(alert.getString("since")).isEqualTo("2026-01-05T03:10:00Z");
        assertThat(alert.getString("fired_at")).isEqualTo("2026-01-05T03:10:30Z");
        assertThat(alert.getString("resolved_at")).isEqualTo("2026-01-05T03:20:00Z");
        assertThat(alert.getJsonArray("escalations").getJsonObject(0).getString("at"))
                .isEqualTo("2026-01-05T03:15:30Z");
        assertThat(output.json().getJsonObject("rules").getInteger("alert_minutes"))
                .isEqualTo(10);
        assertThat(output.json()
                        .getJsonObject("rules")
                        .getJsonObject("receivers")
                        .getInteger("log"))
                .isEqualTo(3);
        assertThat(output.json().getJsonObject("past").getInteger("readings")).isEqualTo(361);
    }

    @Test
    void notificationsThatACauseSparedAreCounted() throws IOException {
        Path with = rules("with", 85, "warning", "30s");
        Path cause = with.resolve("cause/memory.drl");
        Files.createDirectories(cause.getParent());
        Files.writeString(cause, RULE.lines().findFirst().orElseThrow() + """

                rule "short memory explains a long queue"
                when
                    $c : Alert(alertType == "memory_usage", $n : node)
                    $a : Alert(alertType == "queue", node == $n)
                then
                    insertLogical(new Consequence($a.id(), $c.id()));
                end
                """);
        Path memory = memory("n1", 90, 10, 20);
        Path queue = file(
                "queue.csv",
                Files.readString(memory)
                        .replace(HEADER, "timestamp,type,node,name,value\n")
                        .replace("resource_usage,n1,memory,90.0,", "metric,n1,queue_length,120")
                        .replace("resource_usage,n1,memory,50.0,", "metric,n1,queue_length,5"));
        Output output = replay(with, rules, true, memory, queue);
        assertThat(output.code()).as(output.err()).isZero();
        assertThat(output.json().getJsonObject("rules").getJsonObject("spared"))
                .isEqualTo(new JsonObject().put("consequence", 1));
        assertThat(output.json().getJsonObject("against").getJsonObject("spared"))
                .isEmpty();
        assertThat(replay(with, rules, false, memory, queue).out())
                .containsPattern("suppressed +0 +1 +\\+1\n  by consequence +0 +1 +\\+1\n");
    }

    @ParameterizedTest(name = "limit {0}, {1}, hold {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            85 | warning  | 30s |
            95 | warning  | 30s | gone
            85 | warning  | 6m  | later,shorter,escalates_less,told_otherwise
            85 | warning  | 1s  | earlier,longer
            85 | critical | 30s | worse
            """)
    void differencesAreNamed(int limit, String severity, String hold, String changes) throws IOException {
        Output output = replay(rules("new", limit, severity, hold), rules, true, memory("n1", 90, 10, 20));
        assertThat(output.code()).as(output.err()).isZero();
        assertThat(first(output).getJsonArray("changes"))
                .isEqualTo(
                        changes == null
                                ? new JsonArray()
                                : new JsonArray(Arrays.asList((Object[]) changes.split(","))));
    }

    @Test
    void alertUnderTheNewRulesOnlyIsNew() throws IOException {
        Output output = replay(rules, rules("other", 95, "warning", "30s"), false, memory("n1", 90, 10, 20));
        assertThat(output.out())
                .containsPattern("alerts +0 +1 +\\+1")
                .containsPattern("alert-minutes +0 +10 +\\+10")
                .containsPattern("  log +0 +3 +\\+3")
                .contains("1 new · 0 unchanged")
                .containsPattern("\\+ new +warning +memory_usage +n1 +03:10:30 – 03:20:00, 9m30s, level 1");
    }

    @Test
    void equalRulesHaveNoDifference() throws IOException {
        Output output = replay(rules, rules("twin", 85, "warning", "30s"), false, memory("n1", 90, 10, 20));
        assertThat(output.out()).contains("no difference in 1 alert");
    }

    @Test
    void reportThatCannotBeWrittenIsNamed() throws IOException {
        Path report = Files.createDirectory(folder.resolve("report.html"));
        Output output = replay(rules, null, false, memory("n1", 90, 10, 20));
        assertThat(output.err()).endsWith("tocsin: " + report + ": Is a directory\n");
    }

    @Test
    void htmlReportIsSelfContainedAndEscaped() throws IOException {
        replay(rules, rules("other", 95, "warning", "30s"), false, memory("\"<script>alert(1)</script>\"", 90, 10, 20));
        String page = Files.readString(folder.resolve("report.html"));
        assertThat(page)
                .contains(
                        "default-src 'none'", "&lt;script&gt;alert(1)&lt;\\/script&gt;", "memory &lt;b&gt;at&lt;/b&gt;")
                .doesNotContain("<script>alert", "<b>at</b>", "http://", "https://", " src=", "@ROWS@")
                .doesNotContainPattern("@[A-Z_]{4,}@");
        assertThat(page.split("<script", -1)).hasSize(2);
    }

    @Test
    void prometheusSamplesBecomeMetricsOfTheirInstance() throws IOException {
        StringBuilder values = new StringBuilder();
        for (int second = 0; second <= 1800; second += 15) {
            values.append(second == 0 ? "" : ",")
                    .append('[')
                    .append(BEGIN.getEpochSecond() + second)
                    .append(".25,\"")
                    .append(second == 900 ? "NaN" : second < 600 ? "1e2" : "3")
                    .append("\"]");
        }
        Path answer = file("answer.json", """
                {"status":"success","data":{"resultType":"matrix","result":[
                 {"metric":{"__name__":"queue_length","instance":"web-1:9100","queue":"in"},"values":[%s]}]}}
                """.formatted(values));
        Output output = replay(rules, null, true, answer);
        assertThat(output.code()).as(output.err()).isZero();
        JsonObject alert = first(output);
        assertThat(alert.getString("subject")).isEqualTo("web-1:9100/queue_length{queue=in}");
        assertThat(alert.getJsonObject("rules").getString("fired_at")).isEqualTo("2026-01-05T03:00:30.250Z");
        assertThat(alert.getJsonObject("rules").getString("resolved_at")).isEqualTo("2026-01-05T03:10:00.250Z");
        assertThat(output.err()).contains("skipped 1 sample that is not a finite number");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            ragged.csv  | timestamp,type,node\\n2026-01-05T03:00:00Z,metric\\n | ragged.csv:2: has 2 values, but the first line has 3 columns: timestamp, type, node
            quote.csv   | timestamp,type\\n"2026,metric | quote.csv:2: a quote is never closed
            twice.csv   | timestamp,type,type\\n | twice.csv:1: has column type twice
            notype.csv  | timestamp,kind\\n | notype.csv:1: has no column type
            time.csv    | timestamp,type,node\\nyesterday,metric,n1 | time.csv:2: timestamp: expected a time such as 2026-01-05T03:00:00Z
            field.csv   | timestamp,type,node,resource_type,usage_percent\\n2026-01-05T03:00:00Z,resource_usage,n1,memory,lots | field.csv:2: resource_usage.usage_percent: expected a number
            zero.csv    | timestamp,type,node,name,value\\n1970-01-01T00:00:00Z,metric,n1,x,1\\n2026-01-05T03:00:00Z,metric,n1,x,1 | the files contain no readings between 1970-01-01T00:00:00Z and 2026-01-05T03:00:00Z
            none.csv    | timestamp,type,node\\n | the files contain no readings
            column.csv  | timestamp,type,node,pool\\n | column.csv:1: unknown column pool; write labels.pool if it tells series apart
            typo.csv    | timestamp,type,node,usage_percnt\\n | typo.csv:1: unknown column usage_percnt; did you mean usage_percent?
            double.csv  | sep=;\\ntimestamp;type;node;resource_type;usage_percent\\n2026-01-05T03:00:00Z;resource_usage;n1;memory;1.234 | double.csv:3: "1.234" is 1234 or 1.234; write 1234, or 1.2340
            vector.json | {"status":"success","data":{"resultType":"vector","result":[]}} | vector.json: its result is a vector, not a matrix
            error.json  | {"status":"error","error":"x"} | error.json: its status is "error", not success
            broken.json | {"status":"success","data":{"result":[{ | broken.json:1: is not valid JSON
            text.txt    | hello | text.txt: is neither a recording nor CSV nor a response of Prometheus
            """)
    void invalidInputIsReportedWithItsPlace(String name, String text, String expected) throws IOException {
        Output output = replay(rules, null, false, file(name, text.replace("\\n", "\n")));
        assertThat(output.err()).contains(expected).doesNotContain("\tat ");
        assertThat(output.err().lines()).hasSize(1);
        assertThat(output.code()).isEqualTo(2);
        assertThat(output.out()).isEmpty();
    }

    /** What a European Excel, or one on Windows, makes of the file. */
    @Test
    void savedCsvIsReadAsBefore() throws IOException {
        Path original = memory("n1", 90.5, 10, 20);
        JsonArray expected = replay(rules, null, true, original).json().getJsonArray("alerts");
        assertThat(expected).hasSize(1);
        String text = Files.readString(original);
        String semicolons = text.replace(',', ';').replace("90.5", "90,5").replace("\n", "\r\n");
        Path saved = file("saved.csv", "\ufeffsep=;\r\n" + semicolons + ";;;;;;;\r\n");
        assertThat(replay(rules, null, true, saved).json().getJsonArray("alerts"))
                .isEqualTo(expected);
        Path unicode = Files.write(
                folder.resolve("unicode.csv"),
                ("\ufeff" + text.replace(',', '\t')).getBytes(StandardCharsets.UTF_16LE));
        assertThat(replay(rules, null, true, unicode).json().getJsonArray("alerts"))
                .isEqualTo(expected);
    }

    @Test
    void valueThatItsTypeDoesNotHaveIsNoted() throws IOException {
        Path file = file("more.csv", "timestamp,type,node,name,value,resource_type\n" + BEGIN + ",metric,n1,x,1,cpu\n");
        assertThat(replay(rules, null, false, file).err())
                .contains("ignored 1 value in column resource_type of type metric, which has no such field");
    }

    private static String answer(String labels, String samples) {
        return "{\"status\":\"success\",\"data\":{\"resultType\":\"matrix\",\"result\":[{\"metric\":{" + labels + "},"
                + samples + "}]}}";
    }

    @Test
    void nativeHistogramIsSkippedWithANote() throws IOException {
        String values = "\"values\":[[" + BEGIN.getEpochSecond() + ",\"1\"]]";
        Path file = file(
                "answer.json",
                answer(
                        "\"__name__\":\"rpc\",\"instance\":\"n1\"",
                        "\"histograms\":[[1,{\"count\":\"2\"}]]},{\"metric\":{\"__name__\":\"up\"}," + values));
        Output output = replay(rules, null, true, file);
        assertThat(output.code()).as(output.err()).isZero();
        assertThat(output.err()).contains("skipped 1 series of a native histogram");
        assertThat(output.json().getJsonObject("past").getInteger("readings")).isEqualTo(1);
    }

    @Test
    void answersWithoutANameAreNotMixed() throws IOException {
        String values = "\"values\":[[" + BEGIN.getEpochSecond() + ",\"1\"]]";
        Path cpu = file("cpu.json", answer("\"instance\":\"n1\"", values));
        Path disk = file("disk.json", answer("\"instance\":\"n1\"", values));
        Path other = file("other.json", answer("\"instance\":\"n2\"", values));
        assertThat(replay(rules, null, true, cpu, other).code()).isZero();
        assertThat(replay(rules, null, true, cpu, disk).err())
                .contains(disk + ": has a series without a name (__name__) with the same labels as one in " + cpu)
                .contains("label_replace(QUERY, \"__name__\", ");
    }

    @Test
    void folderWithoutRecordingIsReported() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        assertThat(replay(rules, null, false, empty).err()).contains(empty + ": contains no recording");
    }

    @Test
    void invalidRulesAreReportedWithTheirPlace() throws IOException {
        Path broken = rules("broken", 85, "warning", "30s");
        Files.writeString(
                broken.resolve("threshold/memory.drl"),
                RULE.formatted(85, "warning", "30s").replace("usagePercent", "used"));
        Output output = replay(broken, rules, false, memory("n1", 90, 10, 20));
        assertThat(output.code()).isEqualTo(2);
        assertThat(output.err()).contains(broken + "/threshold/memory.drl:4:");
    }

    @Test
    void truncatedRecordingIsReplayedUpToItsEnd() throws IOException {
        Path recordings = folder.resolve("recordings");
        long readings = new SyntheticRecording(2, 40).record(recordings, Duration.ofMinutes(14));
        Path file = Files.list(recordings).findFirst().orElseThrow();
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(bytes, bytes.length - 100), StandardOpenOption.TRUNCATE_EXISTING);
        Output output = replay(rules, null, true, recordings);
        assertThat(output.code()).as(output.err()).isZero();
        assertThat(output.json().getJsonObject("past").getLong("readings"))
                .isPositive()
                .isLessThan(readings);
        assertThat(output.err()).contains("note: " + file + " ends in the middle of a frame");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 60})
    void recordingWithoutEntriesIsSkipped(int length) throws IOException {
        Path recordings = folder.resolve("recordings");
        long readings = new SyntheticRecording(1, 2).record(recordings, Duration.ofMinutes(1));
        Path file = Files.list(recordings).findFirst().orElseThrow();
        Path empty = recordings.resolve("20300101T000000.000Z-00001.tocsin");
        Files.write(empty, Arrays.copyOf(Files.readAllBytes(file), length));
        Output output = replay(rules, null, true, recordings);
        assertThat(output.code()).as(output.err()).isZero();
        assertThat(output.json().getJsonObject("past").getLong("readings")).isEqualTo(readings);
        assertThat(output.err()).contains("note: " + empty + ": ends after " + length + " bytes");
        Files.delete(file);
        assertThat(replay(rules, null, true, recordings).err()).contains("contains no recording", empty.toString());
    }

    @Test
    void transientNodesAreThoseOfTheRecordedMember() throws IOException {
        Path recordings = folder.resolve("recordings");
        RecordingHeader header = new RecordingHeader(
                BEGIN,
                1,
                "",
                Duration.ofMinutes(1),
                Duration.ofHours(24),
                10,
                Duration.ofSeconds(10),
                Set.of("log"),
                Map.of(),
                ZoneOffset.UTC,
                List.of(new RecordingHeader.TransientNodes("pod-*", Map.of(), Duration.ZERO)),
                OnCallSettings.NONE);
        try (Recorder recorder =
                Recorder.start(new RecordingSettings(true, recordings, 1, 10), header, new SimpleMeterRegistry())) {
            Recorder.LaneRecording lane = recorder.lane(0);
            ClusterSnapshot empty = ClusterSnapshot.of(1, List.of());
            lane.add(new RecordingEntry.Opened(0, BEGIN, "default", "", empty, false, Map.of(), null));
            for (String node : List.of("pod-1", "web")) {
                Metric reading = new Metric(Head.of("default", node, BEGIN, null), "load", 1);
                lane.add(new RecordingEntry.Put(0, BEGIN, "default", List.of(reading)));
            }
            lane.add(new RecordingEntry.Tick(0, BEGIN.plusSeconds(100)));
            FinishedRecording.end(recorder);
        }
        Files.writeString(rules.resolve("silent.drl"), RULE.lines().findFirst().orElseThrow() + """

                        rule "a node is silent"
                        when
                            $s : Source(check == null, silent)
                        then
                            insertLogical(Finding.of("silent", $s).warning("no word"));
                        end
                        """);
        Output output = replay(rules, null, true, recordings);
        assertThat(output.json().getJsonArray("alerts").encode())
                .contains("web")
                .doesNotContain("pod-1");
    }

    @Test
    void readingsOfThePreviousOwnerBelongToTheFirstStep() throws Exception {
        Instant takeover = BEGIN.plusSeconds(600);
        SimulatedStore store = new SimulatedStore();
        String hash;
        try (RuleSet set = RuleSet.load(rules);
                ClusterSimulator owner = new ClusterSimulator(set)) {
            hash = set.hash();
            SessionSettings session = EvaluateFixtures.sessionSettings(
                    "default", null, Duration.ofHours(1), Duration.ofHours(24), new SeriesLimit(10));
            owner.open(new MonitorSettings(session, Set.of("log")), BEGIN);
            owner.monitor().put(List.of(memory(BEGIN, 90)), BEGIN);
            owner.monitor().advance(BEGIN.plusSeconds(60));
            store.commit(owner.commit().transaction());
        }
        Path recordings = folder.resolve("recordings");
        RecordingHeader header = new RecordingHeader(
                takeover,
                1,
                hash,
                Duration.ofHours(1),
                Duration.ofHours(24),
                10,
                Duration.ofSeconds(10),
                Set.of("log"),
                Map.of(),
                ZoneOffset.UTC,
                List.of(),
                OnCallSettings.NONE);
        try (Recorder recorder =
                Recorder.start(new RecordingSettings(true, recordings, 1, 10), header, new SimpleMeterRegistry())) {
            Recorder.LaneRecording lane = recorder.lane(0);
            lane.add(new RecordingEntry.Opened(0, takeover, "default", hash, store.snapshot(), false, Map.of(), null));
            lane.add(new RecordingEntry.Put(0, takeover, "default", List.of(memory(takeover.minusSeconds(1), 10))));
            lane.add(new RecordingEntry.Tick(0, takeover.plusSeconds(1)));
            FinishedRecording.end(recorder);
        }
        JsonArray alerts = replay(rules, null, true, recordings).json().getJsonArray("alerts");
        assertThat(alerts).hasSize(1);
        assertThat(alerts.getJsonObject(0).getJsonObject("rules").getJsonArray("notifications").stream()
                        .map(one -> ((JsonObject) one).getString("change")))
                .as("the escalation that was due before is over with the alert")
                .containsExactly("resolved");
    }

    private static ResourceUsage memory(Instant at, double percent) {
        return new ResourceUsage(Head.of("default", "n1", at, null), ResourceType.MEMORY, percent, null, null);
    }

    @Test
    void onlyCommandsOfPeopleAreCounted() throws IOException {
        Path recordings = folder.resolve("recordings");
        RecordingHeader header = new RecordingHeader(
                BEGIN,
                1,
                "",
                Duration.ofMinutes(1),
                Duration.ofHours(24),
                10,
                Duration.ofSeconds(10),
                Set.of("log"),
                Map.of(),
                ZoneId.of("Asia/Tokyo"),
                List.of(),
                OnCallSettings.NONE);
        try (Recorder recorder =
                Recorder.start(new RecordingSettings(true, recordings, 1, 10), header, new SimpleMeterRegistry())) {
            Recorder.LaneRecording lane = recorder.lane(0);
            ClusterSnapshot empty = ClusterSnapshot.of(1, List.of());
            lane.add(new RecordingEntry.Opened(0, BEGIN, "default", "", empty, false, Map.of(), null));
            lane.add(new RecordingEntry.Command(0, BEGIN, "default", "{\"what\":\"verdict\"}", null));
            lane.add(new RecordingEntry.Command(0, BEGIN, "default", "{\"what\":\"silence\",\"counts\":true}", null));
            lane.add(new RecordingEntry.Command(
                    0, BEGIN, "default", "{\"what\":\"stood_still\",\"lost_ms\":5000}", null));
            lane.add(new RecordingEntry.Command(
                    0, BEGIN, "default", "{\"what\":\"ack\",\"alert_id\":\"a\",\"acknowledged_by\":\"ann\"}", null));
            FinishedRecording.end(recorder);
        }
        Files.writeString(rules.resolve("hour.drl"), RULE.lines().findFirst().orElseThrow() + """

                        rule "it is noon in Tokyo"
                        when
                            TimeOfDay(hour == 12, zone == "Asia/Tokyo")
                        then
                            insertLogical(Finding.ofCluster("noon", "noon").info("noon"));
                        end
                        """);
        Output output = replay(rules, null, true, recordings);
        assertThat(output.json().getJsonObject("past").getLong("answers")).isEqualTo(1);
        assertThat(output.json().getJsonArray("alerts").encode())
                .as("hours are those of the recorded zone")
                .contains("noon");
    }

    @Test
    void recordingAndCsvCannotBeMixed() throws IOException {
        Path recordings = folder.resolve("recordings");
        new SyntheticRecording(1, 1).record(recordings, Duration.ofSeconds(10));
        Output output = replay(rules, null, false, recordings, memory("n1", 90, 10, 20));
        assertThat(output.code()).isEqualTo(2);
        assertThat(output.err()).contains("replay them separately");
    }
}
