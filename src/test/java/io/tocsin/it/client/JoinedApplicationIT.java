package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.bench.process.MemberGroup;
import io.tocsin.client.MemberKey;
import io.tocsin.it.EditedRules;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.StoreComparison;
import io.tocsin.it.TestDuration;
import io.tocsin.it.TestKey;
import io.tocsin.store.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The example application, built by Maven from the release files, stays joined while Tocsin or its own process fails. */
@Release
class JoinedApplicationIT {
    private static final String VERTX_4 = "4.5.14";
    private static final String MEMORY = "threshold/memory.drl";
    private static final String LOWER_LIMIT = "usagePercent > limit(60)";
    private static final Duration PAUSE = TestDuration.of("tocsin.pause", Duration.ofSeconds(20));

    /** So many clusters that each member owns some. */
    private static final int CLUSTERS = 12;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private static EditedRules rules(Path home) {
        return EditedRules.only(home.resolve("rules"), "threshold/component", "threshold/memory", "routing/log")
                .withShortTimes();
    }

    @Test
    void applicationWithVertx45StartsFirstAndSurvivesAKillAndAFreezeOfTheOnlyMember() throws IOException {
        Path jar = ShopProject.build(folder.resolve("shop"), "-Dvertx.version=" + VERTX_4);
        assertThat(jar.resolveSibling("lib").toFile().list())
                .filteredOn(name -> name.startsWith("vertx-"))
                .containsExactlyInAnyOrder("vertx-core-" + VERTX_4 + ".jar", "vertx-hazelcast-" + VERTX_4 + ".jar");
        try (ProcessAppliance tocsin =
                        new ProcessAppliance(folder, rules(folder).folder()).clustered();
                ShopProcess shop = ShopProcess.built(folder, jar, tocsin.address())) {
            awaitOutput(shop, "cannot join Tocsin, and will keep trying: no member answers");
            tocsin.start();
            shop.type("unhealthy\n");
            awaitOutput(shop, "acknowledged until 20");

            tocsin.kill();
            awaitOutput(shop, "no member of Tocsin is left");
            shop.type("healthy\n");
            tocsin.start();
            report(tocsin, "default", "after-the-kill", "unhealthy");
            awaitOutput(shop, "resolved critical checkout is unhealthy");
            awaitSameAlerts(shop, tocsin, 1);

            tocsin.freeze();
            await().until(() ->
                    lines(shop, "WARNING io.tocsin.client: lost the connection").size() >= 2);
            tocsin.thaw();
            report(tocsin, "default", "after-the-freeze", "unhealthy");
            awaitSameAlerts(shop, tocsin, 2);
            assertThat(lines(shop, "resolved ")).hasSize(1);
            shop.terminate();

            Path key = Files.writeString(
                    folder.resolve("members.pem"), MemberKey.generate().fileText());
            try (ShopProcess keyed = ShopProcess.built(folder, jar, tocsin.address(), key.toString())) {
                awaitOutput(keyed, tocsin.address() + " has no key, while this process has one");
                tocsin.terminate();
                tocsin.set("hazelcast.key_file=" + key).start();
                awaitSameAlerts(keyed, tocsin, 2);
            }
        }
    }

    @Test
    void editHoldsAndApplicationEndsUpWithTheOpenAlertsAfterAKillARestartOfAllAndItsOwnPause() throws IOException {
        Path jar = ShopProject.build(folder.resolve("shop"));
        List<Path> homes = Stream.of("m0", "m1", "m2").map(folder::resolve).toList();
        List<EditedRules> rules = homes.stream().map(JoinedApplicationIT::rules).toList();
        List<ProcessAppliance> members = IntStream.range(0, 3)
                .mapToObj(i -> new ProcessAppliance(homes.get(i), rules.get(i).folder()))
                .toList();
        String store = StoreComparison.url(PostgresServer.database());
        List<Integer> ports = members.stream().map(ProcessAppliance::busPort).toList();
        members.forEach(member -> member.joining(store, ports));
        String addresses = members.stream().map(ProcessAppliance::address).collect(Collectors.joining(","));
        ProcessAppliance survivor = members.get(1);

        try (MemberGroup<ProcessAppliance> group = new MemberGroup<>(members);
                ShopProcess shop = ShopProcess.built(folder, jar, addresses, TestKey.FILE.toString())) {
            group.start();
            reportInAllClusters(survivor, "early", "unhealthy");
            reportInAllClusters(survivor, "lasting", "unhealthy");
            awaitSameAlerts(shop, survivor, 2 * CLUSTERS);

            rules.get(0).edit(MEMORY, "usagePercent > limit(85)", LOWER_LIMIT);
            awaitLowerLimit(members);
            members.get(0).kill();
            reportInAllClusters(survivor, "failover", "unhealthy");
            awaitSameAlerts(shop, survivor, 3 * CLUSTERS);

            members.stream().filter(ProcessAppliance::alive).forEach(ProcessAppliance::terminate);
            awaitOutput(shop, "no member of Tocsin is left");
            group.start();
            awaitLowerLimit(members);
            for (int cluster = 0; cluster < CLUSTERS; cluster++) {
                send(survivor, SampleMessages.memory("busy", 70).put("cluster", "c" + cluster));
            }
            await().untilAsserted(() -> assertThat(survivor.http().alerts("&alert_type=memory_usage&state=firing"))
                    .hasSize(CLUSTERS));
            assertThat(survivor.http().alerts("&alert_type=member_differs,rules_rejected&state=firing,resolved"))
                    .isEmpty();
            reportInAllClusters(survivor, "early", "healthy");
            awaitSameAlerts(shop, survivor, 2 * CLUSTERS);

            long began = System.nanoTime();
            shop.signal("STOP");
            reportInAllClusters(survivor, "failover", "healthy");
            TestDuration.until(began, PAUSE.multipliedBy(3).dividedBy(4));
            reportInAllClusters(survivor, "paused", "unhealthy");
            reportInAllClusters(survivor, "paused-briefly", "unhealthy");
            reportInAllClusters(survivor, "lasting", "healthy");
            TestDuration.until(began, PAUSE);
            shop.signal("CONT");
            awaitSameAlerts(shop, survivor, 2 * CLUSTERS);
            assertThat(shop.output()).contains("this process was paused for");

            // an owner that does not answer ends none of its alerts
            members.get(2).freeze();
            reportInAllClusters(survivor, "paused-briefly", "healthy");
            awaitSameAlerts(shop, survivor, CLUSTERS);
            assertThat(lines(shop, "resolved critical db")).hasSize(4 * CLUSTERS);
            assertThat(lines(shop, "firing critical db").size())
                    .as("each alert, and no more than its history has: a failover can make it stale and fresh again")
                    .isBetween(5 * CLUSTERS, changesWhileFiring(survivor));
        }
    }

    private static void awaitLowerLimit(List<ProcessAppliance> members) {
        long began = System.nanoTime();
        await().untilAsserted(() -> assertThat(members)
                .allSatisfy(member -> assertThat(member.http()
                                .get("/api/v1/rule-files")
                                .json()
                                .getJsonObject("files")
                                .getString(MEMORY))
                        .contains(LOWER_LIMIT)));
        System.out.println("JoinedApplicationIT edit in force after ms: " + (System.nanoTime() - began) / 1_000_000);
    }

    /** How many transitions of the reported alerts have left them firing. */
    private static int changesWhileFiring(ProcessAppliance member) {
        List<String> kinds = member.http().alerts("&state=firing,resolved").stream()
                .filter(alert -> alert.getString("message").equals("db is unhealthy"))
                .map(alert -> member.http().get("/api/v1/alerts/" + alert.getString("id") + "/history"))
                .flatMap(history -> history.json().getJsonArray("transitions").stream())
                .map(transition -> ((JsonObject) transition).getString("kind"))
                .filter(kind -> !kind.equals("resolved"))
                .toList();
        System.out.println("JoinedApplicationIT transitions: "
                + kinds.stream().collect(Collectors.groupingBy(kind -> kind, Collectors.counting())));
        return kinds.size();
    }

    private static void reportInAllClusters(ProcessAppliance member, String node, String status) {
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            report(member, "c" + cluster, node, status);
        }
    }

    private static void report(ProcessAppliance member, String cluster, String node, String status) {
        send(member, SampleMessages.component(node, "db", status).put("cluster", cluster));
    }

    /** Repeats a reading until it is accepted, which it is not while its cluster changes its owner. */
    private static void send(ProcessAppliance member, JsonObject reading) {
        await().until(() -> member.http()
                        .post("/api/v1/telemetry", reading.put("ttl", "1h"))
                        .status()
                == 202);
    }

    /**
     * Waits until what the application has been told adds up to the open alerts of the HTTP API.
     *
     * @param reported how many of these the test has caused by its reports on components; others are about lost members
     */
    private static void awaitSameAlerts(ShopProcess shop, ProcessAppliance member, int reported) {
        long began = System.nanoTime();
        await().pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            int asked = answers(shop).size();
            shop.type("open\n");
            await().until(() -> answers(shop).size() > asked);
            List<JsonObject> open = member.http().alerts("&state=pending,firing,acknowledged");
            assertThat(open)
                    .filteredOn(alert -> alert.getString("message").equals("db is unhealthy"))
                    .hasSize(reported);
            List<String> ids =
                    open.stream().map(alert -> alert.getString("id")).sorted().toList();
            assertThat(answers(shop).get(asked)).isEqualTo("open alerts: " + ids);
        });
        System.out.println("JoinedApplicationIT same alerts after ms: " + (System.nanoTime() - began) / 1_000_000);
    }

    private static List<String> answers(ShopProcess shop) {
        return shop.output()
                .lines()
                .filter(line -> line.matches("(open|last known) alerts: .*]"))
                .toList();
    }

    private static List<String> lines(ShopProcess shop, String beginning) {
        return shop.output().lines().filter(line -> line.startsWith(beginning)).toList();
    }

    private static void awaitOutput(ShopProcess shop, String what) {
        await().untilAsserted(() -> assertThat(shop.output()).contains(what));
    }
}
