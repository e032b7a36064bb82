package io.tocsin.it.upgrade;

import static io.tocsin.it.upgrade.ReleasedJson.assertContains;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Data, rules and interfaces of a released version still work. {@code src/test/resources/upgrade} describes how its
 * data was made.
 */
@Slow
class UpgradeIT {
    private static final Path RELEASED = Releases.folder("0.1.0");

    /** Fields of an open alert that a restart changes, as its readings are stale then and its escalation continues. */
    private static final List<String> RESTARTED = List.of(
            "revision", "stale", "timestamp", "updated_at", "escalation_level", "level_since", "next_escalation_at");

    @TempDir
    Path folder;

    @BeforeEach
    void copy() throws IOException {
        try (Stream<Path> files = Files.walk(RELEASED)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path to = folder.resolve(RELEASED.relativize(file));
                Files.createDirectories(to.getParent());
                Files.copy(file, to);
            }
        }
    }

    @Test
    @Release
    void alertsContinueAndNoNotificationIsRepeated() throws IOException {
        Vertx vertx = Vertx.vertx();
        FakeSlack slack = FakeSlack.start(vertx);
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
        try (ProcessAppliance tocsin = new ProcessAppliance(folder, folder.resolve("rules"))
                .config(Files.readString(RELEASED.resolve("tocsin.yaml")))
                .set("receivers.slack.url=" + slack.url())
                .set("receivers.pagerduty.url=" + pagerDuty.url())
                .set("telemetry.default_ttl=10m")
                // however old the folder is
                .set("store.keep.history=3650d")
                .start()) {
            // the only escalation was due while no process ran
            await().until(() -> slack.messages().size() == 1);
            assertThat(slack.messages().get(0).encode())
                    .contains("No acknowledgment after 15 minutes", "web-1", "memory at 89.5 %");
            List<JsonObject> released = alerts(read("alerts.json"));
            assertThat(released)
                    .extracting(alert -> alert.getString("state"))
                    .containsExactlyInAnyOrder("firing", "acknowledged", "pending", "resolved", "resolved");
            assertThat(tocsin.http().alerts("")).hasSameSizeAs(released);
            released.forEach(alert -> assertSame(tocsin, alert));

            String open = id(released, "firing");
            String pending = id(released, "pending");
            for (String node : List.of("web-1", "web-2", "db-1")) {
                tocsin.http()
                        .telemetry(SampleMessages.memory(node, node.equals("db-1") ? 97.25 : 40)
                                .put("cluster", "main"));
            }
            tocsin.http()
                    .telemetry(SampleMessages.memory("db-1", 95)
                            .put("cluster", "main")
                            .put("resource_type", "cpu"));
            await().untilAsserted(() ->
                    assertThat(tocsin.http().alert(pending).getString("state")).isEqualTo("firing"));
            await().untilAsserted(() ->
                    assertThat(tocsin.http().alert(open).getString("state")).isEqualTo("resolved"));
            await().untilAsserted(() -> assertThat(slack.messages()).hasSize(3));
            assertThat(slack.messages().get(1).encode()).contains("cpu at 95 %");
            assertThat(slack.messages().get(2).encode()).contains("web-1").containsIgnoringCase("resolved");
            assertThat(pagerDuty.events()).isEmpty();
            assertThat(tocsin.http().alert(id(released, "acknowledged")).getString("state"))
                    .isEqualTo("acknowledged");
        } finally {
            vertx.close().await();
        }
    }

    /** The alert, its explanation and its history are unchanged, except for the effects of a restart. */
    private void assertSame(ProcessAppliance tocsin, JsonObject released) {
        String id = released.getString("id");
        JsonObject why = read("why/" + id + ".json");
        int changes = why.getJsonArray("transitions").size();
        JsonObject now = tocsin.http().get("/api/v1/alerts/" + id + "/why").json();
        List<String> since = now.getJsonArray("transitions").stream()
                .skip(changes)
                .map(change -> ((JsonObject) change).getString("kind"))
                .toList();
        switch (released.getString("state")) {
            case "resolved" -> assertThat(since).isEmpty();
            case "firing" -> assertThat(since).containsExactlyInAnyOrder("stale", "escalated");
            default -> assertThat(since).containsExactly("stale");
        }
        if (!since.isEmpty()) {
            RESTARTED.forEach(released::remove);
            RESTARTED.forEach(why.getJsonObject("alert")::remove);
            // the present reason that holds the alert back
            why.remove("suppressed_by");
            why.getJsonArray("because").stream()
                    .flatMap(because -> ((JsonObject) because).getJsonArray("facts").stream())
                    .forEach(fact -> ((JsonObject) fact).remove("fresh"));
        }
        assertContains(released, tocsin.http().alert(id), id);
        assertContains(why, now, id + " why");
    }

    @Test
    @Release
    void recordingsAreReplayedWithTheSameResult() {
        PackagedJar.Result replay = run("replay", "--rules", "rules", "-o", "json", "data/recordings");
        assertThat(replay.code()).as(replay.err()).isZero();
        JsonObject released = read("replay.json");
        // notes and details are text for people, not results
        List.of("notes", "seconds").forEach(released::remove);
        released.getJsonArray("alerts").stream()
                .flatMap(alert -> ((JsonObject) alert).getJsonObject("rules").getJsonArray("transitions").stream())
                .forEach(change -> ((JsonObject) change).remove("detail"));
        assertContains(released, new JsonObject(replay.out()), "replay");
    }

    @Test
    @Release
    void rulesAndScenariosPass() {
        PackagedJar.Result check = run("check", "--config", "tocsin.yaml", "--rules", "rules");
        assertThat(check.code()).as(check.all()).isZero();
        PackagedJar.Result test = run("test", "--rules", "rules");
        assertThat(test.code()).as(test.all()).isZero();
    }

    /** Together the files have every key. */
    @ParameterizedTest
    @ValueSource(strings = {"one", "two", "three"})
    @Release
    void configurationMeansTheSame(String name) throws IOException {
        keepOnlyRules("routing");
        Path config = folder.resolve("config");
        PackagedJar.Result check = PackagedJar.finish(
                config,
                Map.of(),
                PackagedJar.command("check", "--show", "--config", name + ".yaml", "--rules", "../rules"));
        assertThat(check.code()).as(check.all()).isZero();
        // no file switches recording off, and the upgrade steps announce its new default
        String expected = Files.readString(config.resolve(name + ".txt"))
                .replace("telemetry.record = false", "telemetry.record = true");
        assertThat(check.out().lines().map(line -> line.replaceFirst(" *(#.*)?$", "")))
                .containsAll(expected.lines().toList());
    }

    /** Compiling all rules would take most of the time of a test that does not need them. */
    private void keepOnlyRules(String family) throws IOException {
        Path rules = folder.resolve("rules");
        try (Stream<Path> files = Files.walk(rules)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.startsWith(rules.resolve(family))) {
                    Files.delete(file);
                }
            }
        }
    }

    @Test
    void publicInterfacesStillExist() throws IOException {
        Map<String, Set<String>> present = new PublicSurface(PackagedJar.PROJECT).lists();
        for (Map.Entry<String, Set<String>> list : present.entrySet()) {
            Set<String> gone = new HashSet<>(Releases.names(list.getKey()));
            assertThat(gone).isNotEmpty();
            gone.removeAll(list.getValue());
            assertThat(gone).as(list.getKey()).isEmpty();
        }
    }

    private PackagedJar.Result run(String... words) {
        return PackagedJar.finish(folder, Map.of(), PackagedJar.command(words));
    }

    private JsonObject read(String name) {
        try {
            return new JsonObject(Files.readString(folder.resolve(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<JsonObject> alerts(JsonObject page) {
        return page.getJsonArray("alerts").stream().map(JsonObject.class::cast).toList();
    }

    private static String id(List<JsonObject> alerts, String state) {
        return alerts.stream()
                .filter(alert -> state.equals(alert.getString("state")))
                .findFirst()
                .orElseThrow()
                .getString("id");
    }
}
