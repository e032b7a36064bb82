package io.tocsin.it.downtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.Release;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The outages of an ordinary night, seen by Tocsin's scrapes and by a real Prometheus: each is one message to each receiver, and
 * one when it is over.
 */
@Release
class OutageStoryIT {
    @TempDir
    static Path folder;

    private static Vertx vertx;
    private static FakeSlack slack;
    private static FakeSmtp mail;
    private static FakeChat phone;
    private static MonitoredMachines machines;
    private static ProcessAppliance tocsin;
    private static StoryPrometheus prometheus;
    private static final Map<String, ChildProcess> exporters = new HashMap<>();

    @BeforeAll
    static void start() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        vertx = Vertx.vertx();
        slack = FakeSlack.start(vertx);
        mail = FakeSmtp.start(vertx);
        phone = FakeChat.start(vertx, Instant::now, ChatContract.NTFY);
        machines = new MonitoredMachines(folder, "web-1", "web-2", "db-1");
        Path targets = Files.writeString(folder.resolve("targets.yml"), """
            - {targets: ["web-1:9100", "web-2:9100"], labels: {switch: sw1}}
            - {targets: ["db-1:9100"], labels: {switch: sw2}}
            """);
        tocsin = new ProcessAppliance(folder.resolve("tocsin"), PackagedJar.PROJECT.resolve("rules"))
                .within(machines.knownByName())
                .config("""
                    collect:
                      scrape:
                        node: {files: ["%s"], timeout: 5s}
                    receivers:
                      log: {}
                      slack: {url: "%s"}
                      mail: {type: mail, routed_like: slack, server: "127.0.0.1:%d", encryption: none,
                             from: tocsin@example.org, to: [ops@example.org]}
                      phone: {type: webhook, preset: ntfy, routed_like: slack, url: "%s"}
                    """.formatted(targets, slack.url(), mail.port(), phone.url()));
        for (String name : List.of("web-1", "web-2", "db-1")) {
            exporters.put(name, machines.startExporter(name));
        }
        tocsin.start();
        prometheus = new StoryPrometheus(folder, machines, tocsin.port());
        await().ignoreExceptions()
                .until(() -> exporters.keySet().stream().allMatch(one -> "healthy".equals(status(one))));
        prometheus.awaitUp(3);
    }

    @AfterAll
    static void stop() {
        if (prometheus != null) {
            prometheus.close();
        }
        if (tocsin != null) {
            tocsin.close();
        }
        if (machines != null) {
            machines.close();
        }
        if (vertx != null) {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    /** The number of messages that each receiver has got. */
    private static Map<String, Integer> told() {
        return Map.of(
                "slack", slack.messages().size(),
                "mail", mail.messages().size(),
                "phone", phone.received().size());
    }

    /** Waits until each receiver has got so many more messages, and no further one; the last contains these words. */
    private static void awaitMore(Map<String, Integer> before, int more, String words) {
        await().untilAsserted(() -> assertThat(told())
                .as(OutageStoryIT::transcript)
                .allSatisfy((receiver, count) ->
                        assertThat(count).as(receiver).isGreaterThanOrEqualTo(before.get(receiver) + more)));
        assertNothingMore(before, more);
        assertThat(slack.messages().get(slack.messages().size() - 1).encode()).contains(words);
        assertThat(mail.messages().get(mail.messages().size() - 1)).contains(words);
        assertThat(phone.last().headers().get("Title")).contains(words);
    }

    private static void assertNothingMore(Map<String, Integer> before, int more) {
        assertThat(told())
                .as(OutageStoryIT::transcript)
                .allSatisfy((receiver, count) -> assertThat(count).as(receiver).isEqualTo(before.get(receiver) + more));
    }

    /** What the phone has shown, for the text of a failure. */
    private static String transcript() {
        return phone.received().stream()
                .map(one -> "\n" + one.headers().get("Title") + " | " + one.body())
                .collect(Collectors.joining());
    }

    /** The rows of {@code ./tocsin status} and of the page come from this. */
    private static String status(String node) {
        return tocsin.http().get("/api/v1/clusters/default/nodes").json().getJsonArray("nodes").stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("node").equals(node))
                .findFirst()
                .orElseThrow()
                .getString("status");
    }

    @Test
    void killedExporter() throws IOException {
        Map<String, Integer> before = told();
        exporters.get("web-1").kill();
        awaitOutage(before, "node_silent", "web-1");
        exporters.put("web-1", machines.startExporter("web-1"));
        awaitEnd(before, "web-1");
    }

    @Test
    void frozenExporter() {
        Map<String, Integer> before = told();
        exporters.get("web-2").signal("STOP");
        awaitOutage(before, "node_silent", "web-2");
        exporters.get("web-2").signal("CONT");
        awaitEnd(before, "web-2");
    }

    @Test
    void machineThatIsCutOff() {
        Map<String, Integer> before = told();
        machines.cutOff("db-1");
        awaitOutage(before, "node_failure", "db-1");
        machines.reconnect("db-1");
        awaitEnd(before, "db-1 is back after");
    }

    @Test
    void twoMachinesBehindOneSwitch() {
        Map<String, Integer> before = told();
        List.of("web-1", "web-2").forEach(machines::cutOff);
        awaitOutage(before, "node_failure", "web-1", "web-2");
        List.of("web-1", "web-2").forEach(machines::reconnect);
        awaitEnd(before, "web-1 and web-2");
    }

    /** Waits until Prometheus and Tocsin both have their alert about these nodes, and each receiver one message. */
    private static void awaitOutage(Map<String, Integer> before, String ownAlert, String... nodes) {
        for (String node : nodes) {
            await().untilAsserted(() -> assertThat(tocsin.http().alerts("&state=firing&node=" + node))
                    .extracting(alert -> alert.getString("alert_type"))
                    .contains("InstanceDown", ownAlert));
        }
        awaitMore(before, 1, nodes.length == 1 ? nodes[0] : "web-");
        awaitUnhealthy(nodes);
    }

    /** Waits until all alerts are over and delivered, and each receiver has one message about the end. */
    private static void awaitEnd(Map<String, Integer> before, String words) {
        await().untilAsserted(() -> assertThat(tocsin.http().alerts("&state=pending,firing,acknowledged"))
                .isEmpty());
        await().untilAsserted(() -> assertThat(tocsin.metrics())
                .filteredOn(line -> line.startsWith("tocsin_notification_backlog"))
                .isNotEmpty()
                .allMatch(line -> line.endsWith(" 0.0")));
        awaitMore(before, 2, words);
        assertThat(phone.last().headers().get("Title")).startsWith("Resolved");
        awaitUnhealthy();
    }

    /** Waits until only these nodes are not healthy: on a busy machine, the last scrape of another one may have been late. */
    private static void awaitUnhealthy(String... nodes) {
        await().untilAsserted(() -> assertThat(
                        exporters.keySet().stream().filter(node -> !status(node).equals("healthy")))
                .containsExactlyInAnyOrder(nodes));
    }
}
