package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.TestDuration;
import io.tocsin.store.PostgresServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * PostgreSQL stops while three members run, and comes back. {@code -Dtocsin.outage=60s} sets the length of the outage.
 */
final class DatabaseOutage {
    private static final Duration DURATION = TestDuration.of("tocsin.outage", Duration.ofSeconds(15));

    private final ThreeMemberScenario scenario;
    private final PostgresServer server;

    DatabaseOutage(ThreeMemberScenario scenario, PostgresServer server) {
        this.scenario = scenario;
        this.server = server;
    }

    void alertsDuringAnOutageAreSentAtOnceAndStoredLater() {
        int repeated = scenario.repeatedSlackMessages();
        int violations = scenario.slack.violations().size();
        Supplier<String> output = scenario.processes.laterOutput();
        scenario.report("outage-before", "unhealthy");
        scenario.report("outage-answered", "unhealthy");
        await().until(() -> scenario.hasIncident("outage-before") && scenario.hasIncident("outage-answered"));
        String answered = id("outage-answered");
        Map<String, String> owners = owners();

        long began = System.nanoTime();
        server.kill();
        scenario.report("outage-meanwhile", "unhealthy");
        await().until(() -> scenario.hasIncident("outage-meanwhile"));
        System.out.println(
                "UnreachableIT store away → next alert at PagerDuty, ms: " + (System.nanoTime() - began) / 1_000_000);
        assertThat(firstTrigger("outage-meanwhile").encode()).contains("degraded");
        scenario.report("outage-before", "healthy");
        await().until(() -> scenario.incident("outage-before").state() == FakePagerDuty.State.RESOLVED);
        HttpCaller.Answer ack = await().until(() -> acknowledge(answered), answer -> answer.status() != 503);
        assertThat(ack.status()).as(ack.body()).isEqualTo(200);
        assertThat(ack.json().getString("state")).isEqualTo("acknowledged");
        TestDuration.until(began, DURATION);
        assertThat(scenario.processes.members()).allMatch(ProcessAppliance::alive);
        server.start();

        await().until(() -> scenario.processes.members().stream().allMatch(ProcessAppliance::ready));
        List<MemoryLeakStory> stories = scenario.stories(3, Duration.ofSeconds(1));
        await().untilAsserted(() -> assertThat(output.get()).contains("were sent during the outage"));
        assertStored(
                "outage-meanwhile",
                firstTrigger("outage-meanwhile").getJsonObject("custom_details").getString("change"));
        assertStored("outage-before", "resolved");
        assertThat(scenario.processes.client().alert(answered).getString("state"))
                .isEqualTo("acknowledged");
        scenario.recover("outage-meanwhile");
        scenario.recover("outage-answered");
        scenario.assertCompleted(stories, repeated);
        assertThat(owners()).as("no takeover").isEqualTo(owners);
        assertThat(output.get()).doesNotContain("was taken over by another").doesNotContain(" has lost ");
        // during an outage each owner sends by itself, beside the member that sends what was pending before
        assertThat(scenario.slack.violations().stream().skip(violations))
                .as("two members that send to Slack do not share its rate limit")
                .allMatch(one -> one.startsWith("a request at"));
    }

    /** The first trigger event of a node. */
    private String id(String node) {
        return await().until(
                        () -> scenario.processes.client().alerts("&cluster=default&node=" + node),
                        alerts -> !alerts.isEmpty())
                .get(0)
                .getString("id");
    }

    private HttpCaller.Answer acknowledge(String alert) {
        JsonObject ack = new JsonObject().put("acknowledged_by", "ann").put("ack_message", "on it");
        return scenario.processes.client().post("/api/v1/alerts/" + alert + "/ack", ack);
    }

    /** The history has the notification that was sent during the outage. */
    private JsonObject firstTrigger(String node) {
        return scenario.pagerDuty.events().stream()
                .filter(one -> one.getString("event_action").equals("trigger"))
                .map(one -> one.getJsonObject("payload"))
                .filter(one -> one.getString("source").equals(node))
                .findFirst()
                .orElseThrow();
    }

    /** The history knows what was sent while it could not be written, and that it was sent. */
    private void assertStored(String node, String change) {
        String id = id(node);
        await().untilAsserted(() -> {
            JsonObject history = scenario.processes
                    .client()
                    .get("/api/v1/alerts/" + id + "/history")
                    .json();
            assertThat(objects(history, "transitions"))
                    .extracting(one -> one.getString("kind"))
                    .contains(change);
            assertThat(objects(history, "notifications"))
                    .filteredOn(one -> one.getString("change").equals(change)
                            && one.getString("receiver").equals("pagerduty")
                            && one.getString("state").equals("sent"))
                    .singleElement()
                    .satisfies(one -> assertThat(one.getJsonArray("attempts")).hasSize(1));
        });
    }

    private static List<JsonObject> objects(JsonObject in, String field) {
        return in.getJsonArray(field, new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private Map<String, String> owners() {
        return scenario.processes.client().get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(
                        one -> one.getString("cluster"), one -> one.getString("owner") + " " + one.getLong("epoch")));
    }
}
