package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.docs.CodeBlocks;
import io.tocsin.it.EditedRules;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.store.SqliteTemplate;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The application of {@code docs/guides/join-the-bus.md}, in its own process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class ConsumeIT {
    private static final Path DOC = Path.of("docs/guides/join-the-bus.md");

    @TempDir
    static Path folder;

    private ProcessAppliance tocsin;

    @BeforeAll
    void start() {
        EditedRules editedRules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .withShortTimes();
        tocsin = new ProcessAppliance(folder, editedRules.folder()).clustered();
        SqliteTemplate.copyTo(tocsin.data());
        tocsin.start();
    }

    /** Starts the process that a failed test left stopped. */
    @BeforeEach
    void startStoppedProcess() {
        if (!tocsin.alive()) {
            tocsin.start();
        }
    }

    @AfterAll
    void stop() {
        tocsin.close();
    }

    @Test
    void exampleReportsReceivesAndAcknowledges() {
        applicationReportsReceivesAndAcknowledgesAndItsCrashAffectsNoMember("example");
    }

    @Test
    @Release
    void liteMemberWithoutClassesOfTocsinDoesTheSame() {
        applicationReportsReceivesAndAcknowledgesAndItsCrashAffectsNoMember("lite");
    }

    /** Hazelcast has given it partitions by the time it is killed. */
    @Test
    @Release
    void killedDataMemberAffectsNoOther() {
        applicationReportsReceivesAndAcknowledgesAndItsCrashAffectsNoMember("data");
    }

    private void applicationReportsReceivesAndAcknowledgesAndItsCrashAffectsNoMember(String kind) {
        try (ShopProcess shop = kind.equals("example")
                ? ShopProcess.example(folder, tocsin.busPort())
                : ShopProcess.plain(folder, tocsin.busPort(), kind)) {
            awaitOutput(shop, "joined by way of 127.0.0.1:" + tocsin.busPort());
            awaitSubscription(shop);
            shop.type("unhealthy\n");
            awaitOutput(shop, "firing critical checkout is unhealthy");
            awaitOutput(shop, "acknowledged until 20");
            JsonObject alert = tocsin.http().alerts("&node=" + shop.node()).get(0);
            assertThat(alert.getString("state")).isEqualTo("acknowledged");
            assertThat(alert.getString("acknowledged_by")).isEqualTo(shop.node());
            assertThat(alert.getString("ack_message")).isEqualTo("restarting the checkout");
            assertThat(owners()).as("it never owns").containsOnly("127.0.0.1:" + tocsin.busPort());
            // the end of the alert would replace an acknowledgement that is not logged yet
            await().untilAsserted(() -> assertLogMatchesDocumentation(shop));

            shop.type("healthy\n");
            awaitOutput(shop, "resolved critical checkout is unhealthy");
            assertOutputMatchesDocumentation(shop);
            await().until(() ->
                    tocsin.output().lines().anyMatch(line -> line.contains("RESOLVED") && line.contains(shop.node())));

            Supplier<String> later = tocsin.laterOutput();
            shop.kill();
            await().until(() -> tocsin.output().contains("127.0.0.1:" + shop.port() + " left"));
            String failing = "n-" + kind;
            tocsin.http().telemetry(SampleMessages.component(failing, "db", "unhealthy"));
            await().until(() -> tocsin.output().contains(failing + "/db"));
            assertThat(later.get().lines().filter(line -> !line.contains(failing + "/db")))
                    .as("what its end makes the appliance say")
                    .singleElement()
                    .asString()
                    .contains(
                            "💀 127.0.0.1:" + shop.port() + " left the cluster, which goes on with 1 member of Tocsin");
            assertThat(tocsin.ready()).isTrue();
            assertThat(owners()).containsOnly("127.0.0.1:" + tocsin.busPort());
        }
    }

    @Test
    @Release
    void liteMemberExitsWithoutADataMemberAndAnApplicationJoinsTheRestartedOne() {
        try (ShopProcess shop = ShopProcess.plain(folder, tocsin.busPort(), "lite")) {
            awaitOutput(shop, "joined by way of");
            tocsin.kill();
            assertThat(shop.awaitExit()).isEqualTo(1);
            assertThat(shop.output()).contains("the last member that keeps data is gone");
        }
        try (ShopProcess shop = ShopProcess.plain(folder, tocsin.busPort(), "lite")) {
            assertThat(shop.awaitExit()).isEqualTo(1);
            assertThat(shop.output()).contains("cannot join by way of 127.0.0.1:" + tocsin.busPort(), "lite members");
        }
        tocsin.start();
        try (ShopProcess shop = ShopProcess.plain(folder, tocsin.busPort(), "data")) {
            awaitOutput(shop, "joined by way of 127.0.0.1:" + tocsin.busPort());
            awaitSubscription(shop);
            shop.type("unhealthy\n");
            awaitOutput(shop, "acknowledged until 20");
            shop.type("healthy\n");
            awaitOutput(shop, "resolved critical checkout is unhealthy");
            shop.terminate();
            await().until(() -> tocsin.output().contains("127.0.0.1:" + shop.port() + " left"));
        }
    }

    /** Has alerts fire until the application prints one: the appliance learns of a subscriber after that has joined. */
    private void awaitSubscription(ShopProcess shop) {
        AtomicInteger number = new AtomicInteger();
        await().until(() -> {
            String component = "part-" + number.getAndIncrement();
            JsonObject failure = SampleMessages.component("before-" + shop.port(), component, "unhealthy");
            tocsin.http().post("/api/v1/telemetry", failure);
            return shop.output().contains("part-");
        });
    }

    /**
     * The output of the application is what {@code docs/guides/join-the-bus.md} shows, except for ports and times. The answer to its
     * acknowledgement may come before the published change.
     */
    private void assertOutputMatchesDocumentation(ShopProcess shop) {
        List<String> documented = CodeBlocks.lines(DOC, "output").stream()
                .filter(line -> !line.endsWith("healthy") || line.contains(" "))
                .map(line -> withoutTime(line).replace("5701", "" + tocsin.busPort()))
                .toList();
        assertThat(shop.output().lines().map(line -> withoutTime(line).replace(" as a lite member", "")))
                .containsAll(documented)
                .containsSubsequence(documented.stream()
                        .filter(line -> !line.startsWith("acknowledged until"))
                        .toList());
    }

    /** So is the log of the appliance, except for ports, ids and times. */
    private void assertLogMatchesDocumentation(ShopProcess shop) {
        Pattern alertId = Pattern.compile("\\b[0-9a-f]{12}-\\d+");
        assertThat(tocsin.output().lines().map(line -> alertId.matcher(line).replaceAll("ID")))
                .extracting(line -> line.replaceFirst("^[0-9:.]+ ", ""))
                .containsSubsequence(CodeBlocks.lines(DOC, "log").stream()
                        .map(line -> alertId.matcher(line).replaceAll("ID"))
                        .map(line -> line.replace("5710", "" + shop.port()))
                        .toList());
    }

    private static String withoutTime(String line) {
        return line.replaceFirst("until 20.*Z$", "until");
    }

    private List<String> owners() {
        return tocsin.http().get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .map(cluster -> cluster.getString("owner"))
                .toList();
    }

    private void awaitOutput(ShopProcess shop, String what) {
        await().untilAsserted(() -> assertThat(shop.output())
                .as(() -> "output of the application; the appliance says:\n" + tocsin.output())
                .contains(what));
    }
}
