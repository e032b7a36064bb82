package io.tocsin.it.downtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.Release;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The night of {@link OutageStoryIT} with two teams and a test system. Each team gets one message for an outage and one for its
 * end, and nobody else gets any.
 */
@Release
class TeamOutageStoryIT {
    private static final List<String> MACHINES = List.of("web-1", "web-2", "test-1", "web-3", "db-1", "db-2");

    @TempDir
    static Path folder;

    private static final Map<String, FakeChat> phones = new TreeMap<>();
    private static Vertx vertx;
    private static MonitoredMachines machines;
    private static ProcessAppliance tocsin;
    private static StoryPrometheus prometheus;

    /** How many messages each receiver had before the test. */
    private final Map<String, Integer> before = new TreeMap<>();

    TeamOutageStoryIT() {
        phones.forEach((name, phone) -> before.put(name, phone.received().size()));
    }

    @BeforeAll
    static void start() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        vertx = Vertx.vertx();
        machines = new MonitoredMachines(folder, MACHINES.toArray(String[]::new));
        Path targets = Files.writeString(folder.resolve("targets.yml"), """
            - {targets: ["web-1:9100", "web-2:9100"], labels: {team: web, env: prod, switch: sw1}}
            - {targets: ["test-1:9100"], labels: {team: web, env: test, switch: sw1}}
            - {targets: ["web-3:9100"], labels: {team: web, env: prod, switch: sw2}}
            - {targets: ["db-1:9100"], labels: {team: db, env: prod, switch: sw2}}
            - {targets: ["db-2:9100"], labels: {team: db, env: prod, switch: sw3}}
            """);
        StringBuilder config = new StringBuilder("""
            collect:
              scrape:
                node: {files: ["%s"], timeout: 5s}
            receivers:
              log: {}
            """.formatted(targets));
        for (String name : List.of("db", "web", "slack", "oncall", "manager")) {
            phones.put(name, FakeChat.start(vertx, Instant::now, ChatContract.NTFY));
            config.append("  %s: {type: webhook, preset: ntfy, url: \"%s\"}\n"
                    .formatted(name, phones.get(name).url()));
        }
        tocsin = new ProcessAppliance(folder.resolve("tocsin"), rulesWithTable())
                .within(machines.knownByName())
                .config(config.toString());
        MACHINES.forEach(machines::startExporter);
        tocsin.start();
        prometheus = new StoryPrometheus(folder, machines, tocsin.port());
        awaitHealthy();
    }

    private static Path rulesWithTable() throws IOException {
        Path shipped = PackagedJar.PROJECT.resolve("rules");
        Path rules = folder.resolve("rules");
        try (Stream<Path> files = Files.walk(shipped)) {
            for (Path file : files.toList()) {
                Files.copy(file, rules.resolve(shipped.relativize(file).toString()));
            }
        }
        Files.writeString(rules.resolve("routing/teams.csv"), """
            labels,receivers,escalate
            env=test,nobody,never
            team=db,db,manager after 15m
            team=web,web,manager after 15m
            """);
        return rules;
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

    @Test
    void serverDiesAndSoDoesTheTestSystem() {
        JsonObject asked = tocsin.http().get("/api/v1/routes/test?label=db-2").json();
        assertThat(asked.getJsonArray("steps").getJsonObject(0).getJsonArray("to"))
                .extracting(to -> ((JsonObject) to).getString("name"))
                .containsExactly("db", "log");

        outage("db-2", "test-1");

        assertOneMessageAndItsEnd(Map.of("db", "db-2"));
    }

    @Test
    void switchOfOneTeamFails() {
        outage("web-1", "web-2", "test-1");

        assertOneMessageAndItsEnd(Map.of("web", "sw1"));
    }

    /** No row fits a switch that two teams share, so its own routes are the default ones, to Slack and the rota. */
    @Test
    void switchOfBothTeamsFails() {
        outage("web-3", "db-1");

        assertOneMessageAndItsEnd(Map.of("db", "sw2", "web", "sw2", "slack", "sw2", "oncall", "sw2"));
    }

    @Test
    void rebootsAreAnnounced() {
        List<String> silences = List.of(silence("instance=db-2:9100"), silence("node=~web-3|db-1"));
        try {
            outage("db-2", "web-3", "db-1");
        } finally {
            silences.forEach(id -> tocsin.http().delete("/api/v1/silences/" + id));
        }

        assertOneMessageAndItsEnd(Map.of());
    }

    private static String silence(String matcher) {
        JsonObject silence =
                JsonObject.of("matchers", List.of(matcher), "for", "1h", "created_by", "ann", "comment", "new kernel");
        var answer = tocsin.http().post("/api/v1/silences", silence);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json().getString("id");
    }

    /** Cuts machines off until Prometheus and Tocsin both have their alerts about them, and waits until all of these are over. */
    private static void outage(String... nodes) {
        List.of(nodes).forEach(machines::cutOff);
        try {
            for (String node : nodes) {
                await().untilAsserted(() -> assertThat(tocsin.http().alerts("&state=firing&node=" + node))
                        .extracting(alert -> alert.getString("alert_type"))
                        .contains("InstanceDown", "node_failure", "health_check_failed"));
            }
            awaitDelivery();
        } finally {
            List.of(nodes).forEach(machines::reconnect);
        }
        await().untilAsserted(() -> assertThat(tocsin.http().alerts("&state=pending,firing,acknowledged"))
                .isEmpty());
        awaitHealthy();
    }

    private static void awaitHealthy() {
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                tocsin
                                        .http()
                                        .get("/api/v1/clusters/default/nodes")
                                        .json()
                                        .getJsonArray("nodes")
                                        .stream()
                                        .map(JsonObject.class::cast)
                                        .filter(one -> one.getString("status").equals("healthy"))
                                        .map(one -> one.getString("node")))
                        .containsAll(MACHINES));
        prometheus.awaitUp(MACHINES.size());
    }

    private static void awaitDelivery() {
        await().untilAsserted(() -> assertThat(tocsin.metrics())
                .filteredOn(line -> line.startsWith("tocsin_notification_backlog"))
                .isNotEmpty()
                .allMatch(line -> line.endsWith(" 0.0")));
    }

    /** @param about the receivers that are to hear of the outage, each with what its messages name */
    private void assertOneMessageAndItsEnd(Map<String, String> about) {
        awaitDelivery();
        Map<String, List<String>> told = new TreeMap<>();
        phones.forEach((name, phone) -> told.put(
                name,
                phone.received().stream()
                        .skip(before.get(name))
                        .map(one -> one.headers().get("Title") + " | " + one.body())
                        .toList()));
        told.forEach((name, messages) -> messages.forEach(text -> System.out.println(name + " <- " + text)));
        assertThat(told).allSatisfy((name, messages) -> {
            assertThat(messages).as(name).hasSize(about.containsKey(name) ? 2 : 0);
            if (about.containsKey(name)) {
                assertThat(messages.get(0)).contains(about.get(name)).doesNotStartWith("Resolved");
                assertThat(messages.get(1)).contains(about.get(name)).startsWith("Resolved");
            }
        });
    }
}
