package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replay} with the recordings of an appliance. */
@Slow
class ReplayIT {
    /** Longer than the delay between changes that are due together, shorter than an escalation level. */
    private static final Duration SAME_MOMENT = Duration.ofMillis(400);

    @TempDir
    Path folder;

    private EditedRules editedRules;
    private LocalAppliance tocsin;

    /** What receivers were not notified of, as the alert was suppressed; also if that began while the notification waited. */
    private final Set<String> notSent = ConcurrentHashMap.newKeySet();

    private void start(EditedRules rules) {
        editedRules = rules.withShortTimes();
        tocsin = new LocalAppliance(folder, editedRules.folder())
                .config("clusters:\n  east: {nodes: [e1, e2, e3], quorum: 2}\n")
                .set("telemetry.record=true")
                .set("telemetry.default_ttl=4s")
                .start();
    }

    @AfterEach
    void stop() {
        tocsin.close();
    }

    @Test
    void replayWithTheSameRulesGivesTheSameAlerts() {
        start(EditedRules.shipped(folder.resolve("rules")));
        send("east", 99, "e1", "e2");
        send("west", 50, "w1");
        String answered = reportUntilFiring("default", 97, "m1");
        await().untilAsserted(() -> assertThat(tocsin.http().alert(answered).getInteger("escalation_level"))
                .isPositive());
        assertThat(tocsin.run("ack", answered, "-m", "on it", "--by", "ann")).returns(0, PackagedJar.Result::code);
        send("west", 96, "w1");
        reportUntilFiring("west", 96, "w2");
        tocsin.stop();
        tocsin.start();
        send("east", 40, "e1");
        await().pollInterval(SAME_MOMENT).untilAsserted(() -> {
            send("default", 40, "m1");
            assertThat(tocsin.http().alert(answered).getString("state")).isEqualTo("resolved");
        });
        await().untilAsserted(() -> assertThat(tocsin.http().alerts(""))
                .anySatisfy(alert -> assertThat(alert.getString("alert_type")).isEqualTo("node_silent")));
        firing("memory_usage", "w2");

        Map<String, List<String>> live = awaitStableAlerts();
        tocsin.stop();

        PackagedJar.Result replay = tocsin.run(
                "replay",
                "--rules",
                editedRules.folder().toString(),
                "-o",
                "json",
                recordings().toString());
        assertThat(replay.code()).as(replay.err()).isZero();
        Map<String, List<String>> replayed = replayed(new JsonObject(replay.out()), live);
        assertThat(replayed).containsAllEntriesOf(live);
        assertThat(live).hasSizeGreaterThan(4);
        assertThat(live.get(answered).toString()).contains("escalated", "acknowledged", "resolved");
        assertThat(replay.err()).doesNotContain("note:");
    }

    /** A copy of the recording while it is written is what {@code kill -9} would leave. */
    @Test
    void recordingOfAKilledProcessIsReplayedToItsEnd() {
        start(EditedRules.only(folder.resolve("rules"), "threshold/memory", "routing/log"));
        reportUntilFiring("default", 97, "m1");
        Path left = folder.resolve("left");
        String[] words = {"replay", "--rules", editedRules.folder().toString(), left.toString()};
        await().untilAsserted(() -> {
            copyRecordings(left);
            assertReplayedToItsEnd(tocsin.run(words));
        });
        PackagedJar.compile(editedRules.folder());
        assertReplayedToItsEnd(PackagedJar.run(words));
    }

    private static void assertReplayedToItsEnd(PackagedJar.Result replay) {
        assertThat(replay.code()).as(replay.err()).isZero();
        assertThat(replay.out()).contains("memory_usage", "m1");
        assertThat(replay.err()).contains("note: ").containsPattern("was not closed|in the middle of a frame");
    }

    private void copyRecordings(Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(recordings())) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path recordings() {
        return tocsin.data().resolve("recordings");
    }

    private void send(String cluster, double percent, String... nodes) {
        for (String node : nodes) {
            tocsin.http().telemetry(SampleMessages.memory(node, percent).put("cluster", cluster));
        }
    }

    /** Returns the id of the alert. A single reading may be past its ttl before a busy machine has evaluated it. */
    private String reportUntilFiring(String cluster, double percent, String node) {
        await().pollDelay(Duration.ZERO).pollInterval(SAME_MOMENT).until(() -> {
            send(cluster, percent, node);
            return !tocsin.http()
                    .alerts("&alert_type=memory_usage&state=firing&node=" + node)
                    .isEmpty();
        });
        return firing("memory_usage", node);
    }

    private String firing(String type, String node) {
        return await().until(
                        () -> tocsin.http().alerts("&node=" + node + "&alert_type=" + type).stream()
                                .filter(alert -> !alert.getString("state").equals("pending"))
                                .map(alert -> alert.getString("id"))
                                .findFirst()
                                .orElse(null),
                        found -> found != null);
    }

    /**
     * Waits until two responses are equal, as a revision and its notifications are not written at the same time. An alert that
     * nobody acknowledges escalates every few seconds, which on a busy machine is less than a response takes.
     */
    private Map<String, List<String>> awaitStableAlerts() {
        AtomicReference<Map<String, List<String>>> before = new AtomicReference<>(Map.of());
        return await().pollInterval(SAME_MOMENT)
                .until(
                        () -> {
                            tocsin.http().alerts("&state=firing").forEach(this::acknowledge);
                            return live();
                        },
                        now -> now.equals(before.getAndSet(now)));
    }

    private void acknowledge(JsonObject alert) {
        tocsin.http()
                .post(
                        "/api/v1/alerts/" + alert.getString("id") + "/ack",
                        new JsonObject().put("acknowledged_by", "bob"));
    }

    /** The transitions and notifications of every alert, from the API. */
    private Map<String, List<String>> live() {
        Map<String, List<String>> alerts = new TreeMap<>();
        for (JsonObject alert : tocsin.http().alerts("")) {
            if (!alert.getString("state").equals("pending")) {
                String id = alert.getString("id");
                JsonObject history =
                        tocsin.http().get("/api/v1/alerts/" + id + "/history").json();
                JsonArray notifications = history.getJsonArray("notifications");
                notifications.stream()
                        .map(JsonObject.class::cast)
                        .filter(one -> Objects.toString(one.getString("state_detail"), "")
                                .startsWith("suppressed: "))
                        .forEach(one -> notSent.add(id + " " + line(one)));
                alerts.put(id, lines(id, history.getJsonArray("transitions"), notifications));
            }
        }
        return alerts;
    }

    /** The same from a replay, up to the revisions that the API had. */
    private Map<String, List<String>> replayed(JsonObject report, Map<String, List<String>> live) {
        Map<String, List<String>> alerts = new TreeMap<>();
        for (Object one : report.getJsonArray("alerts")) {
            JsonObject alert = ((JsonObject) one).getJsonObject("rules");
            String id = alert.getString("id");
            List<String> lines = lines(id, alert.getJsonArray("transitions"), alert.getJsonArray("notifications"));
            List<String> liveLines = live.getOrDefault(id, lines);
            alerts.put(
                    id, lines.stream().filter(line -> reached(line, liveLines)).toList());
        }
        return alerts;
    }

    /** Whether the live run had reached this revision. */
    private static boolean reached(String line, List<String> live) {
        long newest = live.stream().mapToLong(ReplayIT::revision).max().orElse(0);
        return revision(line) <= newest;
    }

    private static long revision(String line) {
        return Long.parseLong(line.substring(0, line.indexOf(' ')));
    }

    private List<String> lines(String id, JsonArray transitions, JsonArray notifications) {
        Stream<String> changes = transitions.stream()
                .map(JsonObject.class::cast)
                .map(one -> one.getLong("revision") + " " + one.getString("kind") + " " + one.getString("at") + " "
                        + one.getString("detail"));
        Stream<String> told = notifications.stream()
                .map(one -> line((JsonObject) one))
                .filter(line -> !notSent.contains(id + " " + line));
        return Stream.concat(changes, told).sorted().toList();
    }

    private static String line(JsonObject notification) {
        return notification.getLong("revision") + " " + notification.getString("change") + " to "
                + notification.getString("receiver") + " " + notification.getString("created_at");
    }
}
