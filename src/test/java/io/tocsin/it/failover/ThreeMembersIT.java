package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.OwnThread;
import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.cli.rules.template.RuleKind;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.store.PostgresServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three members of which some are killed or stopped: the others take over, and no notification is lost. {@code
 * -Dtocsin.kills=100} sets the number of kills.
 */
@Slow
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ThreeMembersIT {
    private static final int KILLS = Integer.getInteger("tocsin.kills", 2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    static Path folder;

    private ThreeMemberScenario scenario;
    private WatchedSources sources;

    @BeforeAll
    void start() throws IOException {
        scenario = new ThreeMemberScenario(
                folder,
                PostgresServer.database(),
                ThreeMemberScenario.MEMORY,
                ThreeMemberScenario.LADDER,
                "routing/flap_detection",
                "threshold/health_check",
                "absence/checkin");
        sources = new WatchedSources(scenario);
        scenario.processes.members().forEach(sources::configure);
        configureRecovery();
        // a target that answers late once is no failure
        Path checks = folder.resolve("rules/threshold/health_check.drl");
        Files.writeString(checks, Files.readString(checks).replace("holdFor(\"1s\")", "holdFor(\"30s\")"));
        scenario.start();
    }

    /** Has a script run for the node {@code recovered}, which writes a line and lasts until the file {@code go} exists. */
    private static void writeScript(Path script) throws IOException {
        Files.writeString(
                script,
                "#!/bin/sh\ncd " + folder + "\necho \"$TOCSIN_NODE\" >> begun\n"
                        + "for i in $(seq 600); do [ -e go ] && exit 0; sleep 0.1; done\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    private void configureRecovery() throws IOException {
        Path script = folder.resolve("recover.sh");
        writeScript(script);
        Path rule = folder.resolve("rules/recovery/component.drl");
        Files.createDirectories(rule.getParent());
        Files.writeString(rule, RuleKind.RECOVERY.rule("component_unhealthy").replace("\"30s\"", "\"0s\""));
        for (ProcessAppliance member : scenario.processes.members()) {
            member.set("recovery.recover-component_unhealthy.command=" + script);
            member.set("recovery.recover-component_unhealthy.nodes=recovered");
        }
    }

    @AfterAll
    void stop() {
        scenario.close();
    }

    /** Restarts members that a failed test left stopped. */
    @BeforeEach
    void startStoppedMembers() {
        for (ProcessAppliance member : scenario.processes.members()) {
            if (member.frozen()) {
                member.thaw();
            }
            if (!member.alive()) {
                member.start();
            }
        }
        scenario.awaitStableOwners();
    }

    private static void pause(int millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    @Test
    void killsOfAnyMemberLoseNoAlertAndRepeatOnlyOpenNotifications() throws Exception {
        int repeated = scenario.repeatedSlackMessages();
        int events = scenario.pagerDuty.events().size();
        long seed = System.nanoTime();
        Random random = new Random(seed);
        System.out.println("ThreeMembersIT seed " + seed);
        sources.begin();
        List<MemoryLeakStory> stories = scenario.stories(KILLS * 2, Duration.ofMillis(2500));
        for (int kill = 0; kill < KILLS; kill++) {
            pause(500 + random.nextInt(2500));
            ProcessAppliance victim = kill % 3 == 2
                    ? scenario.processes.members().get(random.nextInt(3))
                    : scenario.processes.ownerOf("default");
            if (kill % 3 == 1) {
                victim.terminate();
            } else {
                victim.kill();
            }
            pause(random.nextInt(2000));
            victim.start();
        }
        scenario.assertCompleted(stories, repeated + 4 * KILLS);
        StoryAssertions.assertFewRepeated(
                "ThreeMembersIT PagerDuty",
                scenario.pagerDuty.events().stream()
                        .skip(events)
                        .map(StoryAssertions::event)
                        .toList(),
                KILLS);
        sources.assertWatched();
        assertThat(scenario.slack.violations()).isEmpty();
    }

    /** One death, so that the members start again only once. */
    @Test
    @Release
    void killedOwnerIsReplacedWithinSecondsWithSilenceRecoveryActionAndFlapping() throws Exception {
        // the severity changes again and again, so that it is one alert with one incident
        await().until(() -> changeSeverity("flaps", () -> flapping("flaps") != null));
        JsonObject flapping = flapping("flaps");
        String flaps = alert("flaps").getString("id");
        await().until(() -> scenario.notifications(flaps).stream()
                .noneMatch(one -> one.getString("state").equals("pending")));
        long changesSent = changesSent(flaps);
        Path begun = folder.resolve("begun");
        scenario.report("recovered", "unhealthy");
        await().until(() -> Files.exists(begun));
        Instant end = silence("silenced");
        scenario.report("silenced", "unhealthy");
        scenario.report("heard", "unhealthy");
        await().until(() -> scenario.hasIncident("heard"));

        ProcessAppliance owner = scenario.processes.ownerOf("default");
        owner.kill();
        long killed = System.nanoTime();

        CompletableFuture<Void> large = OwnThread.run(() -> reportInLargeRequest(otherThan(owner), "after-large"));
        scenario.report("after", "unhealthy");
        await().pollInterval(Duration.ofMillis(10)).until(() -> scenario.hasIncident("after"));
        System.out.println("ThreeMembersIT owner killed → next alert at PagerDuty, ms: "
                + (System.nanoTime() - killed) / 1_000_000);
        large.get(2, TimeUnit.MINUTES);
        assertNotifiedAfter(end, "silenced");
        assertFlapsAsBefore(flapping, changesSent);
        assertActionIsNotRepeated(begun);
        owner.start();
        scenario.recover("silenced");
        scenario.recover("heard");
        resolveFlapping();
        scenario.assertIncidentsOpenedOnce();
        scenario.assertIdle();
    }

    /** Silences a node for some seconds; returns their end. */
    private Instant silence(String node) {
        JsonObject request = new JsonObject()
                .put("matchers", new JsonArray().add("node=" + node))
                .put("for", "10s")
                .put("created_by", "ann");
        HttpCaller.Answer answer = scenario.processes.client().post("/api/v1/silences", request);
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return Instant.parse(answer.json().getString("ends_at"));
    }

    private void assertNotifiedAfter(Instant end, String node) {
        await().until(() -> scenario.hasIncident(node));
        JsonArray notifications = scenario.processes
                .client()
                .get("/api/v1/alerts/" + alert(node).getString("id") + "/history")
                .json()
                .getJsonArray("notifications");
        assertThat(notifications.stream().map(JsonObject.class::cast))
                .filteredOn(one -> !one.getString("state").equals("skipped"))
                .isNotEmpty()
                .allSatisfy(one ->
                        assertThat(Instant.parse(one.getString("created_at"))).isAfterOrEqualTo(end));
    }

    private void assertActionIsNotRepeated(Path begun) throws IOException {
        String alert = alert("recovered").getString("id");
        await().until(() ->
                details(alert, "transitions").stream().anyMatch(detail -> detail.contains("unknown whether it ran")));
        scenario.recover("recovered");
        await().until(() -> details(alert, "notifications").stream()
                .anyMatch(detail -> detail.startsWith("back to normal") && detail.contains("unknown whether")));
        Files.createFile(folder.resolve("go"));
        assertThat(begun).hasContent("recovered");
    }

    private void assertFlapsAsBefore(JsonObject flapping, long changesSent) {
        int[] changes = new int[1];
        await().until(() -> changeSeverity("flaps", () -> ++changes[0] > 4));
        assertThat(flapping("flaps").getString("since")).isEqualTo(flapping.getString("since"));
        assertThat(changesSent(alert("flaps").getString("id"))).isEqualTo(changesSent);
    }

    /** How many notifications of an alert were not held back, apart from its escalations, which go on while it flaps. */
    private long changesSent(String alertId) {
        return scenario.notifications(alertId).stream()
                .filter(one -> !one.getString("state").equals("skipped"))
                .filter(one -> !one.getString("change").equals("escalated"))
                .count();
    }

    private void resolveFlapping() {
        memory("flaps", 50);
        String alert = alert("flaps").getString("id");
        JsonObject resolution = new JsonObject().put("resolved_by", "ann");
        await().until(() -> scenario.processes
                        .client()
                        .post("/api/v1/alerts/" + alert + "/resolve", resolution)
                        .status()
                == 200);
        await().until(() -> scenario.incident("flaps").state() == FakePagerDuty.State.RESOLVED);
    }

    /** Makes an alert critical, then a warning again, each when it was the other; then asks whether that is enough. */
    private boolean changeSeverity(String node, BooleanSupplier enough) {
        for (String severity : List.of("critical", "warning")) {
            await().pollInterval(Duration.ofMillis(100)).ignoreExceptions().until(() -> {
                memory(node, severity.equals("critical") ? 97 : 90);
                return alert(node).getString("severity").equals(severity);
            });
        }
        return enough.getAsBoolean();
    }

    private void memory(String node, double percent) {
        JsonObject reading = SampleMessages.memory(node, percent).put("ttl", "10m");
        await().ignoreExceptions()
                .until(() -> scenario.processes
                                .client()
                                .post("/api/v1/telemetry", reading)
                                .status()
                        == 202);
    }

    private JsonObject alert(String node) {
        return scenario.processes
                .client()
                .alerts("&cluster=default&node=" + node)
                .get(0);
    }

    /** The flapping state of an alert; null if it does not. */
    private JsonObject flapping(String node) {
        JsonObject suppression = alert(node).getJsonObject("suppression");
        return suppression != null && suppression.getString("kind").equals("flapping") ? suppression : null;
    }

    private List<String> details(String alert, String list) {
        return scenario
                .processes
                .client()
                .get("/api/v1/alerts/" + alert + "/history")
                .json()
                .getJsonArray(list)
                .stream()
                .map(one -> ((JsonObject) one).getString("detail"))
                .toList();
    }

    @Test
    void largeRequestReachesTheOwnerThroughAnyMember() {
        double before = metric("tocsin_relayed_total");
        double taken = metric("tocsin_relayed_total{outcome=\"taken\"");
        for (ProcessAppliance member : scenario.processes.members()) {
            reportInLargeRequest(member, "large-" + member.busPort());
        }
        assertThat(metric("tocsin_relayed_total") - before)
                .as("sent on as they came")
                .isEqualTo(2);
        // an owner that answers too late leaves a request to the member that received it
        assertThat(metric("tocsin_relayed_total{outcome=\"taken\"")).isGreaterThan(taken);

        scenario.processes.members().forEach(member -> scenario.recover("large-" + member.busPort()));
        scenario.assertIncidentsOpenedOnce();
        scenario.assertIdle();
    }

    private ProcessAppliance otherThan(ProcessAppliance member) {
        return scenario.processes.members().stream()
                .filter(one -> one != member)
                .findFirst()
                .orElseThrow();
    }

    /** The sum over all members. */
    private double metric(String prefix) {
        return scenario.processes.members().stream()
                .mapToDouble(member -> member.http().metric(prefix))
                .sum();
    }

    /** Among a thousand other messages, so that the request counts as large. */
    private void reportInLargeRequest(ProcessAppliance member, String node) {
        JsonArray body = new JsonArray();
        for (int i = 0; i < 1000; i++) {
            body.add(SampleMessages.memory("among-many-" + i, 20));
        }
        body.add(SampleMessages.component(node, "store", "unhealthy").put("ttl", "10m"));

        HttpCaller.Answer answer = member.http().post("/api/v1/telemetry", "application/json", body.encode());

        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
        assertThat(new JsonObject(answer.body()).getInteger("accepted")).isEqualTo(body.size());
        await().until(() -> scenario.hasIncident(node));
    }

    @Test
    @Release
    void killedSendersRepeatOnlyOpenRequestsAndAllMembersCanRestartInAnotherOrder() {
        new KilledSenders(scenario).openSendsAreRepeatedAndPendingOnesSentOnce();
    }
}
