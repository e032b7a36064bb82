package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.fake.FakeNtfy;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.membership.MemberPorts;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two members, of which only the first has got a change of the configuration. */
@Timeout(600)
@Slow
class DifferentConfigurationsTest {
    private static final List<String> CLUSTERS =
            IntStream.range(0, 8).mapToObj(number -> "c" + number).toList();

    @TempDir
    Path folder;

    private final PostgresSettings database = PostgresServer.database();
    private final List<Integer> ports = MemberPorts.forTwoOwners(CLUSTERS);
    private final RunningClock time = new RunningClock().waitingForCalls();
    private final Vertx vertx = Vertx.vertx();
    private final FakeNtfy ntfy = new FakeNtfy(vertx, time.clock()::instant);
    private LocalAppliance first;
    private LocalAppliance second;

    private void start(String config, String keyOfSecond) {
        first = member(0, config, "a");
        second = member(1, config, keyOfSecond);
        report("n0", "healthy");
        await().untilAsserted(() -> assertThat(owners()).isEqualTo(MemberPorts.owners(ports, Set.copyOf(CLUSTERS))));
    }

    private LocalAppliance member(int number, String config, String key) {
        Path rules = EditedRules.only(
                        folder.resolve(number + "/rules"),
                        "threshold/component",
                        "routing/log",
                        "routing/pagerduty",
                        "routing/receiver_alerts")
                .withShortTimes()
                .folder();
        return new LocalAppliance(folder.resolve("" + number), rules)
                .withClock(time.clock())
                .config(config)
                .set("hazelcast.enabled=true")
                .set("hazelcast.port=" + ports.get(number))
                .set("hazelcast.cluster_name=company-" + ports.get(0))
                .set("hazelcast.members=" + address(0) + "," + address(1))
                .set("collect.host.node=member-" + number)
                .set("telemetry.default_ttl=24h")
                .set("accounts.session_key=" + key.repeat(32))
                .set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                        + database.database())
                .start();
    }

    @AfterEach
    void stop() {
        Stream.of(first, second).filter(Objects::nonNull).forEach(LocalAppliance::close);
        time.close();
        vertx.close().await();
    }

    private String address(int number) {
        return "127.0.0.1:" + ports.get(number);
    }

    /** A configuration with a receiver of critical alerts for each of these topics. */
    private String phones(String... names) {
        return Stream.of(names)
                .map(name ->
                        "  %s: {type: webhook, preset: ntfy, url: '%s', ack_topic: second-topic-of-the-%1$s, alerts: critical}\n"
                                .formatted(name, ntfy.url(name)))
                .collect(Collectors.joining("", "receivers:\n  log: {type: log}\n", ""));
    }

    private static void reload(LocalAppliance member, String config) {
        member.config(config).run("reload");
        await().until(() ->
                !member.http().getOnceNotBusy("/api/v1/members").json().getBoolean("settling"));
    }

    private void report(String node, String status) {
        for (String cluster : CLUSTERS) {
            await().untilAsserted(() -> second.http()
                    .telemetry(SampleMessages.component(node + cluster, "disk", status)
                            .put("cluster", cluster)));
        }
    }

    private Map<String, String> owners() {
        return second.http().getOnceNotBusy("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .filter(one -> CLUSTERS.contains(one.getString("cluster")))
                .collect(Collectors.toMap(
                        one -> one.getString("cluster"), one -> String.valueOf(one.getString("owner"))));
    }

    private List<String> clustersOf(int number) {
        return CLUSTERS.stream()
                .filter(one -> MemberPorts.owners(ports, Set.of(one)).containsValue(address(number)))
                .toList();
    }

    private FakeNtfy.Message page(String topic, String node) {
        Predicate<FakeNtfy.Message> names = one -> (one.title() + one.body()).contains(node);
        time.skipping(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(ntfy.messages(topic).stream().anyMatch(names))
                        .as(
                                "%s in %s",
                                node,
                                ntfy.messages(topic).stream()
                                        .map(FakeNtfy.Message::title)
                                        .toList())
                        .isTrue());
        return ntfy.messages(topic).stream().filter(names).findFirst().orElseThrow();
    }

    private Stream<String> sentTo(JsonObject alert) {
        return first
                .http()
                .getOnceNotBusy("/api/v1/alerts/" + alert.getString("id") + "/history")
                .json()
                .getJsonArray("notifications")
                .stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("state").equals("sent"))
                .map(one -> one.getString("receiver"));
    }

    private void awaitAcknowledgement(String node) {
        await().untilAsserted(() -> assertThat(second.http().alerts("&state=acknowledged&node=" + node))
                .hasSize(1));
    }

    private List<String> warnings() {
        return first.http().alerts("&state=firing&alert_type=member_problem").stream()
                .filter(one -> one.getString("subject").endsWith("/setup"))
                .map(one -> one.getString("message"))
                .toList();
    }

    @Test
    void firstPhoneRingsForAllClustersAndItsButtonOutlivesItsSender() {
        start(phones(), "a");
        report("early", "unhealthy");
        reload(first, phones("ann"));
        report("late", "unhealthy");
        time.skipping(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(first.http().alerts("&alert_type=component_unhealthy"))
                        .hasSize(2 * CLUSTERS.size())
                        .allSatisfy(alert -> assertThat(sentTo(alert)).contains("ann")));
        await().untilAsserted(() -> first.http().telemetry(SampleMessages.component("single", "disk", "unhealthy")));
        FakeNtfy.Message ofFirst = page("ann", "single");
        await().untilAsserted(() -> assertThat(second.run("status").out())
                .contains(
                        "would arrive  ann",
                        address(1) + " lacks receiver ann",
                        "from " + address(0) + " to " + address(1)));

        reload(second, phones("ann"));
        await().untilAsserted(() -> assertThat(owners()).containsValue(address(1)));
        assertThat(second.run("status").out()).doesNotContain("lacks");
        first.stop();
        ntfy.press(ofFirst);
        awaitAcknowledgement("single");
    }

    @Test
    void furtherPhonesMoveNoClusterAndAreServedWhereTheyAreKnown() {
        start(phones("ann"), "a");
        Map<String, String> before = owners();
        // by their hashes alone, some of these would go to the second member
        String[] all = {"ann", "bob", "cem", "dora", "eve", "finn", "gus"};
        reload(first, phones(all));
        String node = "single";
        await().untilAsserted(() -> second.http()
                .telemetry(SampleMessages.component(node, "disk", "unhealthy")
                        .put("cluster", clustersOf(0).get(0))));

        Stream.of(all).forEach(topic -> page(topic, node));
        ntfy.press(page("gus", node));
        awaitAcknowledgement(node);
        assertThat(owners()).isEqualTo(before);
        String test = "/api/v1/routes/test?label=severity=critical&label=cluster=";
        assertThat(second.http().getOnceNotBusy(test + clustersOf(0).get(0)).body())
                .contains("\"bob\"");
        assertThat(first.http().getOnceNotBusy(test + clustersOf(1).get(0)).body())
                .contains("\"ann\"")
                .doesNotContain("\"bob\"");
    }

    @Test
    void differenceWarnsAfterTenMinutesWithoutASecret() {
        start(phones("ann"), "b");
        Instant began = time.clock().instant();
        reload(first, phones("ann", "bob"));

        time.skipping(Duration.ofMinutes(11))
                .atMost(Duration.ofMinutes(5))
                .until(() -> !warnings().isEmpty());
        assertThat(Duration.between(began, time.clock().instant())).isGreaterThan(Duration.ofMinutes(8));
        assertThat(warnings())
                .singleElement()
                .asString()
                .contains(address(1) + " lacks receiver bob", "accounts.session_key_file");
        assertThat(first.http().get("/api/v1/members").body())
                .doesNotContain("a".repeat(32), "b".repeat(32), "second-topic");
    }
}
