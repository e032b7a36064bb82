package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.TestDuration;
import io.vertx.core.json.JsonObject;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A network partition between three members: the owner is cut off from the two others, but no connection breaks. {@code
 * -Dtocsin.partition=60s} sets its length.
 */
final class NetworkPartition {
    /** Longer than the TTL of this test's source, which is longer than the detection of a partition. */
    private static final Duration DURATION = TestDuration.of("tocsin.partition", Duration.ofSeconds(32));

    private static final String TTL = "25s";

    private final ThreeMemberScenario scenario;
    private final MemberNetwork network;

    NetworkPartition(ThreeMemberScenario scenario, MemberNetwork network) {
        this.scenario = scenario;
        this.network = network;
    }

    /** The owner still reaches the database. */
    void ownerWithoutTheOtherMembersStepsBack() {
        int repeated = scenario.repeatedSlackMessages();
        int violations = scenario.slack.violations().size();
        List<MemoryLeakStory> stories = scenario.stories(4, Duration.ofSeconds(4));
        Isolated isolated = isolateOwner(false);
        awaitOutput(isolated, "it steps down, so that they take over");
        scenario.recover("before" + isolated.nodes);
        reconnect(isolated);

        // sends that were open when the partition began
        scenario.assertCompleted(stories, repeated + stories.size());
        assertThat(scenario.slack.violations()).hasSize(violations);
        assertNoFalseAlerts();
    }

    /** The owner does not reach the database either. */
    void isolatedOwnerIsReplacedAndRaisesNoFalseAlerts() {
        int repeated = scenario.repeatedSlackMessages();
        Isolated isolated = isolateOwner(true);
        List<MemoryLeakStory> stories = scenario.stories(3, Duration.ofSeconds(2));
        awaitOutput(isolated, "alerts are sent before they are stored");
        reconnect(isolated);
        awaitOutput(isolated, "cluster default was taken over by another member");
        scenario.recover("before" + isolated.nodes);

        // both sides notified of the escalations of the alert that was open when the partition began
        scenario.assertCompleted(stories, repeated + 2 * (int) DURATION.toSeconds());
        assertThat(scenario.slack.violations())
                .as("two members that send to Slack do not share its rate limit")
                .allMatch(one -> one.startsWith("a request at"));
        assertNoFalseAlerts();
    }

    /**
     * A member without connection to the others.
     *
     * @param output what it has written since
     * @param nodes the end of the names of the nodes that failed for this partition
     * @param began when it was cut off, in nanoseconds
     */
    private record Isolated(ProcessAppliance member, Supplier<String> output, String nodes, long began) {}

    private Isolated isolateOwner(boolean alsoFromTheDatabase) {
        String nodes = alsoFromTheDatabase ? "-all" : "-others";
        report("before" + nodes);
        ProcessAppliance member = scenario.processes.ownerOf("default");
        Isolated isolated = new Isolated(member, member.laterOutput(), nodes, System.nanoTime());
        scenario.processes.avoid(member);
        network.cutOff(member);
        if (alsoFromTheDatabase) {
            network.cutOffFromDatabase(member);
        }
        report("after" + nodes);
        System.out.println("UnreachableIT owner cut off from " + (alsoFromTheDatabase ? "all" : "the others")
                + " → next alert at PagerDuty, ms: " + (System.nanoTime() - isolated.began) / 1_000_000);
        return isolated;
    }

    private static void awaitOutput(Isolated isolated, String text) {
        await().untilAsserted(() -> assertThat(isolated.output.get()).contains(text));
    }

    /** Reports the failure of a node and waits for its incident. */
    private void report(String node) {
        scenario.report(node, "unhealthy");
        await().pollInterval(Duration.ofMillis(20)).until(() -> scenario.hasIncident(node));
    }

    private void reconnect(Isolated isolated) {
        TestDuration.until(isolated.began, DURATION);
        long mended = System.nanoTime();
        network.restore();
        await().ignoreExceptions().untilAsserted(this::assertMembersAgree);
        System.out.println("UnreachableIT mended → all agree, ms: " + (System.nanoTime() - mended) / 1_000_000);
        scenario.processes.avoid(null);
        report("later" + isolated.nodes);
        scenario.recover("later" + isolated.nodes);
        scenario.recover("after" + isolated.nodes);
    }

    /** No alert was caused by a member that could not see a node. */
    private void assertNoFalseAlerts() {
        assertThat(scenario.processes.client().alerts("&alert_type=node_silent"))
                .isEmpty();
        assertThat(scenario.processes.client().alerts("&alert_type=quorum_lost"))
                .isEmpty();
        assertThat(scenario.slack.messages()).noneMatch(one -> one.encode().contains("has not reported"));
        await().untilAsserted(this::assertMembersAgree);
    }

    /** Reports a healthy node; to be repeated before {@link #TTL} has passed. */
    void reportHealthy() {
        try {
            JsonObject well =
                    SampleMessages.component("steady", "store", "healthy").put("ttl", TTL);
            scenario.processes.client().post("/api/v1/telemetry", well);
        } catch (UncheckedIOException away) {
            // reported again next time
            return;
        }
    }

    /** All members report the same owner and epoch of each cluster, and three ready members. */
    private void assertMembersAgree() {
        List<Map<String, String>> seen = scenario.processes.members().stream()
                .map(NetworkPartition::owners)
                .toList();
        assertThat(seen).allMatch(seen.get(0)::equals);
        assertThat(seen.get(0)).containsKeys("default", "tocsin").doesNotContainValue("null");
        assertThat(scenario.processes.members())
                .allSatisfy(one -> assertThat(one.http().metric("tocsin_members{state=\"ready\"}"))
                        .isEqualTo(3));
    }

    private static Map<String, String> owners(ProcessAppliance member) {
        Map<String, String> owners = new TreeMap<>();
        member.http().get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .forEach(one -> owners.put(
                        one.getString("cluster"),
                        one.getString("owner") == null ? "null" : one.getString("owner") + " " + one.getLong("epoch")));
        return owners;
    }
}
