package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.client.MemberKey;
import io.tocsin.client.MemberTls;
import io.tocsin.client.PatchedHazelcast;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakePushService;
import io.tocsin.fake.FakeQueryServer;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.RuleBlocker;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.TestKey;
import io.tocsin.it.fleet.Fleet;
import io.tocsin.membership.MemberPorts;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Two members in one process, one of which is faulty, or a foreign member beside them. */
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
@Slow
class MembersInOneProcessTest {
    private static final List<String> CLUSTERS =
            IntStream.range(0, 8).mapToObj(number -> "c" + number).toList();

    @TempDir
    Path folder;

    private final PostgresSettings database = PostgresServer.database();
    private final List<Integer> ports = MemberPorts.forTwoOwners(CLUSTERS);
    private final List<Appliance> members = new ArrayList<>();
    private final RuleBlocker blocker = new RuleBlocker();
    private String stuckAfter = "10s";
    private Map<String, String> moreKeys = Map.of();
    private RunningClock time;
    private Vertx foreign;
    private HazelcastInstance foreignHazelcast;

    @AfterEach
    void stop() {
        blocker.close();
        if (foreign != null) {
            foreign.close().await();
        }
        if (foreignHazelcast != null) {
            foreignHazelcast.shutdown();
        }
        members.forEach(Appliance::close);
        if (time != null) {
            time.close();
        }
    }

    /** Starts the next of the two members. */
    private HttpCaller start(Path rules, Clock clock) throws Exception {
        int number = members.size();
        Map<String, String> sets = new HashMap<>(Map.of(
                "http.port",
                "0",
                "hazelcast.port",
                Integer.toString(ports.get(number)),
                "hazelcast.cluster_name",
                "company-" + ports.get(0),
                "hazelcast.members",
                "127.0.0.1:" + ports.get(0) + ",127.0.0.1:" + ports.get(1),
                "collect.host.enabled",
                "false",
                "oncall.people.ann.receivers",
                "log after 5m",
                "rules.watch",
                "false",
                "rules.stuck_after",
                stuckAfter));
        sets.put("hazelcast.key_file", TestKey.FILE.toString());
        sets.putAll(moreKeys);
        sets.put(
                "store.url",
                "postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                        + database.database());
        Overrides overrides = new Overrides(rules, folder.resolve("data" + number));
        Appliance member = Appliance.start(
                ConfigLoader.load(null, sets, Map.of(), overrides).settings(), clock);
        members.add(member);
        return new HttpCaller(member.address());
    }

    private String address(int number) {
        return "127.0.0.1:" + ports.get(number);
    }

    private static JsonObject memberSeenBy(HttpCaller by, String address) {
        return by.get("/api/v1/members").json().getJsonArray("members").stream()
                .map(JsonObject.class::cast)
                .filter(one -> address.equals(one.getString("member")))
                .findFirst()
                .orElseGet(JsonObject::new);
    }

    /** The owner of each cluster. */
    private static Map<String, String> owners(HttpCaller by) {
        Map<String, String> owners = new TreeMap<>();
        by.get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .forEach(one -> owners.put(one.getString("cluster"), one.getString("owner")));
        return owners;
    }

    private static Map<String, Long> epochs(HttpCaller by) {
        return by.get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .collect(Collectors.toMap(one -> one.getString("cluster"), one -> one.getLong("epoch")));
    }

    /** Waits until each cluster has moved to the member that it belongs to, so that none moves later. */
    private void awaitPlacement() {
        for (Appliance member : members) {
            HttpCaller by = new HttpCaller(member.address());
            await().untilAsserted(() -> {
                Map<String, String> owners = owners(by);
                assertThat(owners).isEqualTo(MemberPorts.owners(ports, owners.keySet()));
            });
        }
    }

    @Test
    void anyMemberAnswersFromTheRecordingOfTheOwnerOrNamesIt() throws Exception {
        moreKeys = Map.of("telemetry.record", "true");
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/memory", "routing/log")
                .withTimes("0s", "1h")
                .folder();
        time = new RunningClock(Instant.parse("2026-03-02T02:00:00Z"));
        HttpCaller first = start(rules, time.clock());
        start(rules, time.clock());
        CLUSTERS.forEach(one -> await().untilAsserted(
                        () -> first.telemetry(SampleMessages.memory("n1", 10).put("cluster", one))));
        awaitPlacement();
        String cluster = CLUSTERS.stream()
                .filter(one -> address(1).equals(owners(first).get(one)))
                .findFirst()
                .orElseThrow();
        await().untilAsserted(() -> first.telemetry(
                SampleMessages.memory("n1", 90).put("cluster", cluster).put("ttl", "1h")));
        String whyNot = "/api/v1/rules/memory%20is%20above/why-not?node=n1&cluster=" + cluster;
        JsonObject live = first.getOnceNotBusy(whyNot).json();
        String then = whyNot + "&at=" + live.getString("at");
        String readings = "/api/v1/alerts/"
                + first.alerts("&cluster=" + cluster + "&node=n1").get(0).getString("id") + "/readings";

        await().untilAsserted(() -> assertThat(first.get(then).body()).contains(live.getString("says")));
        assertThat(first.get(then).json().getJsonObject("recording").getString("member"))
                .isEqualTo(address(1));
        assertThat(first.get(readings).json().getInteger("readings")).isPositive();
        // a member that takes more than three seconds is listed as unanswered
        await().untilAsserted(
                        () -> assertThat(first.get("/api/v1/recordings").json().getJsonArray("members"))
                                .hasSize(2));

        members.remove(1).close();
        await().untilAsserted(() -> assertThat(first.get(then).body()).contains("it may be on " + address(1)));
        assertThat(first.get(readings).json().getJsonArray("gaps").encode()).contains("it may be on " + address(1));
    }

    @Test
    void matchersOfAnAccountHoldAtAnotherOwnerAndItsSilenceAndAbsenceOutliveAFailover() throws Exception {
        Path tokens = folder.resolve("tokens");
        String admin = AccountChanges.createToken(tokens, "root", "admin", null);
        String limited = AccountChanges.createToken(tokens, "ann", "responder", null, "team=web");
        moreKeys = Map.of("accounts.tokens_file", tokens.toString());
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/memory", "routing/log")
                .withTimes("0s", "1h")
                .folder();
        time = new RunningClock(Instant.parse("2026-03-02T02:00:00Z"));
        start(rules, time.clock());
        start(rules, time.clock());
        HttpCaller root = new HttpCaller(members.get(0).address(), admin);
        HttpCaller ann = new HttpCaller(members.get(0).address(), limited);
        String cluster = CLUSTERS.stream()
                .filter(one ->
                        address(1).equals(MemberPorts.owners(ports, Set.of(one)).get(one)))
                .findFirst()
                .orElseThrow();
        Map<String, String> ack = new HashMap<>();
        for (String team : List.of("web", "db")) {
            JsonObject reading =
                    SampleMessages.memory(team, 97).put("cluster", cluster).put("ttl", "1h");
            await().untilAsserted(() -> root.telemetry(reading.put("labels", JsonObject.of("team", team))));
            String id = await().until(() -> root.alerts("&state=firing&node=" + team), found -> !found.isEmpty())
                    .get(0)
                    .getString("id");
            ack.put(team, "/api/v1/alerts/" + id + "/ack");
        }
        await().until(() -> address(1).equals(owners(root).get(cluster)));
        JsonObject none = new JsonObject();
        await().until(() -> ann.post(ack.get("db"), none).status() == 403);
        await().until(() -> ann.post(ack.get("web"), none).status() == 200);
        HttpCaller atOwner = new HttpCaller(members.get(1).address(), limited);
        JsonObject silence = JsonObject.of("matchers", JsonArray.of("cluster=" + cluster), "for", "1h");
        await().until(() -> atOwner.post("/api/v1/silences", silence).status() == 200);
        JsonObject absence = JsonObject.of("until", "2026-03-09");
        await().until(() -> atOwner.post("/api/v1/oncall/absences", absence).status() == 200);

        members.remove(1).close();
        await().until(() -> address(0).equals(owners(root).get(cluster)));
        await().until(() -> ann.post(ack.get("db"), none).status() == 403);
        await().untilAsserted(() -> {
            JsonObject kept =
                    root.get("/api/v1/silences").json().getJsonArray("silences").getJsonObject(0);
            assertThat(kept.getJsonArray("account_matchers")).containsExactly("team=\"web\"");
            assertThat(kept.getInteger("alerts")).isOne();
            assertThat(root.get("/api/v1/oncall").json().getJsonArray("absences"))
                    .isNotEmpty();
        });
    }

    @Test
    void queryRunsOnOneMemberAndAnotherOneEndsItsSeriesAfterAFailover() throws Exception {
        foreign = Vertx.vertx();
        FakeQueryServer server = FakeQueryServer.start(foreign);
        server.answer(
                "depth",
                FakeQueryServer.vector(CLUSTERS.stream()
                        .map(one -> "cluster=" + one + " node=n1 7")
                        .toArray(String[]::new)));
        String query = "collect.queries.depth.";
        moreKeys = Map.of(query + "url", server.url(), query + "expr", "depth", query + "every", "1s");
        Path rules = EditedRules.only(folder.resolve("rules"), "routing/log").folder();
        Files.writeString(Files.createDirectories(rules.resolve("threshold")).resolve("own.csv"), """
                metric,node,direction,limit,clear,hold,severity,runbook
                depth,*,max,5,,0s,warning,docs/runbooks/limits.md
                """);
        List<HttpCaller> both = List.of(start(rules, Clock.systemUTC()), start(rules, Clock.systemUTC()));
        await().until(() ->
                both.get(0).alerts("&state=firing&alert_type=depth_high").size() == CLUSTERS.size());
        awaitPlacement();
        Function<HttpCaller, List<String>> runners =
                by -> by.get("/api/v1/targets").json().getJsonArray("queries").stream()
                        .map(one ->
                                ((JsonObject) one).getString("member") + " " + ((JsonObject) one).getString("state"))
                        .toList();
        await().untilAsserted(() -> assertThat(runners.apply(both.get(0)))
                .isEqualTo(runners.apply(both.get(1)))
                .singleElement()
                .isIn(address(0) + " ok", address(1) + " ok"));
        for (String cluster : CLUSTERS) {
            assertThat(both.get(0).get("/api/v1/clusters/" + cluster + "/nodes").body())
                    .doesNotContain("n1");
        }

        for (String cluster : CLUSTERS) {
            JsonObject about = JsonObject.of("cluster", cluster, "node", "n2", "ttl", "1h");
            JsonArray readings = JsonArray.of(
                    JsonObject.of("type", "resource_usage", "resource_type", "disk", "usage_percent", 42)
                            .mergeIn(about),
                    JsonObject.of("type", "health_check", "check_name", "ping", "result", "pass")
                            .mergeIn(about));
            await().until(() -> both.get(0)
                            .post("/api/v1/telemetry", "application/json", readings.encode())
                            .status()
                    == 202);
        }
        for (HttpCaller member : both) {
            for (String list : List.of("nodes", "checks")) {
                await().untilAsserted(() -> assertThat(Fleet.objects(
                                member.get("/api/v1/" + list + "?node=n2").json(), list))
                        .as("each member lists the %s of both", list)
                        .extracting(one -> one.getString("cluster"))
                        .isEqualTo(CLUSTERS));
            }
        }

        int running = runners.apply(both.get(0)).contains(address(0) + " ok") ? 0 : 1;
        members.remove(running).close();
        server.answer("depth", FakeQueryServer.vector("cluster=c0 node=n1 7"));
        await().untilAsserted(() -> assertThat(both.get(1 - running).alerts("&state=firing&alert_type=depth_high"))
                .extracting(alert -> alert.getString("cluster"))
                .containsExactly("c0"));
    }

    /** It counts as fresh for longer than any test lasts. */
    private static JsonObject unhealthy(String cluster, String node) {
        return SampleMessages.component(node, "disk", "unhealthy")
                .put("cluster", cluster)
                .put("ttl", "1h");
    }

    /**
     * Reports a node's failure in every cluster through one member, until each report is accepted and has its alert.
     */
    private static void report(HttpCaller by, String node) {
        for (String cluster : CLUSTERS) {
            await().until(() ->
                    by.post("/api/v1/telemetry", unhealthy(cluster, node)).status() == 202);
        }
        await().untilAsserted(() -> assertThat(by.alerts("&alert_type=component_unhealthy&node=" + node))
                .hasSize(CLUSTERS.size()));
    }

    @Test
    void fastClockIsShownAndAlertsUntilItIsCorrectedAndReadingsCountInOrder() throws Exception {
        Path rules = EditedRules.only(
                        folder.resolve("rules"), "threshold/component", "threshold/member_clock", "routing/log")
                .withShortTimes()
                .folder();
        AtomicReference<Duration> off = new AtomicReference<>(Duration.ofHours(1));
        InstantSource clock = () -> Instant.now().plus(off.get());
        HttpCaller right = start(rules, Clock.systemUTC());
        HttpCaller wrong = start(rules, clock.withZone(ZoneOffset.UTC));

        await().untilAsserted(() -> assertThat(right.alerts("&alert_type=member_clock&state=firing"))
                .singleElement()
                .satisfies(alert -> {
                    assertThat(alert.getString("node")).isEqualTo(address(1));
                    assertThat(alert.getString("severity")).isEqualTo("warning");
                    assertThat(alert.getDouble("value")).isBetween(3590.0, 3610.0);
                }));
        for (HttpCaller one : List.of(right, wrong)) {
            await().untilAsserted(() -> {
                assertThat(memberSeenBy(one, address(1)).getJsonArray("differs"))
                        .isEqualTo(JsonArray.of("clock"));
                assertThat(memberSeenBy(one, address(1)).getDouble("clock_skew_seconds"))
                        .isBetween(3590.0, 3610.0);
                assertThat(memberSeenBy(one, address(0)).getJsonArray("differs"))
                        .isEmpty();
            });
        }
        report(right, "n1");
        report(wrong, "n2");
        assertReadingsCountInOrder(right, wrong, 3600);

        off.set(Duration.ZERO);
        await().untilAsserted(() -> assertThat(right.alerts("&alert_type=member_clock&state=firing"))
                .isEmpty());
    }

    @Test
    void readingsCountInOrderIfOneClockIsSlow() throws Exception {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .withShortTimes()
                .folder();
        HttpCaller right = start(rules, Clock.systemUTC());
        HttpCaller wrong = start(rules, Clock.offset(Clock.systemUTC(), Duration.ofHours(-1)));
        report(wrong, "n1");
        assertReadingsCountInOrder(right, wrong, -3600);
    }

    /** Sends alternating readings through both members; {@code wrongBy} is the clock error of the second, in seconds. */
    private void assertReadingsCountInOrder(HttpCaller right, HttpCaller wrong, double wrongBy) {
        awaitPlacement();
        // a member knows the clocks of others to within half a round trip: on a busy machine, after several requests
        await().untilAsserted(() -> assertThat(memberSeenBy(wrong, address(1)).getDouble("clock_skew_seconds"))
                .isCloseTo(wrongBy, within(0.01)));
        await().until(() -> {
            send(wrong, "c0", "unhealthy");
            send(right, "c0", "healthy");
            return "healthy".equals(status(right, "c0"));
        });

        for (HttpCaller by : List.of(right, wrong, right, wrong)) {
            for (String status : List.of("healthy", "unhealthy")) {
                for (String cluster : CLUSTERS) {
                    send(by, cluster, status);
                    assertThat(status(right, cluster)).isEqualTo(status);
                }
            }
            JsonObject withTimes = SampleMessages.component("n3", "disk", "healthy")
                    .put("timestamp", Instant.now().toString());
            assertThat(by.post("/api/v1/telemetry", withTimes).status()).isEqualTo(202);
        }
        assertThat(right.alerts("&alert_type=component_unhealthy"))
                .allSatisfy(alert -> assertThat(Instant.parse(alert.getString("since")))
                        .isBetween(
                                Instant.now().minusSeconds(300), Instant.now().plusSeconds(5)));
    }

    @Test
    void notificationThatWaitsIsNotSentEarlyByAMemberWithASlowClock() throws Exception {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .withShortTimes()
                .edit("routing/log.drl", "\"log\")", "\"n1\".equals($a.node()) ? \"ann\" : \"log\")")
                .folder();
        HttpCaller right = start(rules, Clock.systemUTC());
        report(right, "n1");
        HttpCaller slow = start(rules, Clock.offset(Clock.systemUTC(), Duration.ofMinutes(-10)));
        members.remove(0).close();

        report(slow, "n2");
        await().untilAsserted(() -> assertThat(notificationStates(slow, "n2")).containsOnly("sent"));
        assertThat(notificationStates(slow, "n1")).containsOnly("pending");
    }

    /** Bob has no shift, so the dispatcher of his way is dormant on each member until something wakes it. */
    @Test
    void wayIsServedForBothOwnersAndWhatItRefusedIsTriedAgainAfterARestart() throws Exception {
        foreign = Vertx.vertx();
        FakePushService push = FakePushService.start(foreign, Instant::now);
        moreKeys = Map.of("push.services", push.address(), "oncall.people.bob.receivers", "log after 1h");
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .withShortTimes()
                // an alert about a member would wake the dispatcher too
                .edit("routing/log.drl", "\"log\")", "$a.node().matches(\"n[12]\") ? \"bob\" : \"log\")")
                .folder();
        HttpCaller first = start(rules, Clock.systemUTC());
        HttpCaller second = start(rules, Clock.systemUTC());
        FakePushService.Device phone =
                push.subscribe(first.get("/api/v1/push").json().getString("key"));
        await().until(() ->
                second.post("/api/v1/push/devices", phone.subscription().put("person", "bob"))
                                .status()
                        == 200);
        await().until(() -> first.get("/api/v1/oncall").json().encode().contains("bob/push"));
        awaitPlacement();
        report(first, "n1");
        await().untilAsserted(() ->
                assertThat(pushStates(second, "n1")).hasSize(CLUSTERS.size()).containsOnly("sent"));

        members.remove(1).close();
        await().until(() -> !owners(first).containsValue(address(1)));
        phone.refuses(true);
        await().until(() ->
                first.post("/api/v1/telemetry", unhealthy("c0", "n2")).status() == 202);
        await().untilAsserted(() -> assertThat(pushStates(first, "n2")).containsExactly("failed"));
        members.remove(0).close();
        phone.refuses(false);
        HttpCaller restarted = start(rules, Clock.systemUTC());
        await().untilAsserted(() -> assertThat(pushStates(restarted, "n2")).containsExactly("sent"));

        // the check that rules alert on ends once the way is no longer chosen
        await().untilAsserted(() -> assertThat(checkOfPush(restarted)).isTrue());
        await().until(() -> restarted
                        .post("/api/v1/oncall/people/bob/ways", JsonObject.of("ways", List.of("log")))
                        .status()
                == 200);
        await().untilAsserted(() -> assertThat(checkOfPush(restarted)).isFalse());
    }

    private static boolean checkOfPush(HttpCaller by) {
        return owners(by).keySet().stream()
                .map(cluster -> await().until(
                                () -> by.get("/api/v1/clusters/" + cluster + "/readings"),
                                answer -> answer.status() == 200))
                .anyMatch(answer -> answer.array().encode().contains("bob/push"));
    }

    private static List<String> pushStates(HttpCaller by, String node) {
        return notifications(by, node)
                .filter(one -> "bob/push".equals(one.getString("receiver")))
                .map(one -> one.getString("state"))
                .toList();
    }

    /** The states of all notifications about a node. */
    private static Set<String> notificationStates(HttpCaller by, String node) {
        return notifications(by, node).map(one -> one.getString("state")).collect(Collectors.toSet());
    }

    private static Stream<JsonObject> notifications(HttpCaller by, String node) {
        return by.alerts("&alert_type=component_unhealthy&node=" + node).stream()
                .flatMap(alert -> by
                        .get("/api/v1/alerts/" + alert.getString("id") + "/history")
                        .json()
                        .getJsonArray("notifications")
                        .stream())
                .map(JsonObject.class::cast);
    }

    private static void send(HttpCaller by, String cluster, String status) {
        JsonObject reading = SampleMessages.component("n1", "disk", status).put("cluster", cluster);
        assertThat(by.post("/api/v1/telemetry", reading).status()).isEqualTo(202);
    }

    /** The status of the component of {@code n1}; asked for again while its owner does not answer in time. */
    private static String status(HttpCaller by, String cluster) {
        String path = "/api/v1/clusters/" + cluster + "/readings";
        return await().until(() -> by.get(path), answer -> answer.status() != 503).array().stream()
                .map(JsonObject.class::cast)
                .filter(one -> "n1".equals(one.getString("node")))
                .findFirst()
                .orElseThrow()
                .getString("status");
    }

    @Test
    void garbageFromAForeignMemberAffectsNothing() throws Exception {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .folder();
        HttpCaller first = start(rules, Clock.systemUTC());
        HttpCaller second = start(rules, Clock.systemUTC());
        report(first, "n1");
        awaitPlacement();
        Map<String, String> owners = owners(first);
        Map<String, Long> epochs = epochs(first);
        List<JsonObject> alerts = first.alerts("");
        join();
        await().until(() ->
                "foreign".equals(memberSeenBy(first, foreignAddress()).getString("state")));

        sendGarbage();
        await().untilAsserted(() -> assertThat(second.metric("tocsin_member_requests_refused_total"))
                .isGreaterThan(10));
        await().until(() ->
                first.metric("tocsin_members_ignored_total") + second.metric("tocsin_members_ignored_total") > 0);
        report(first, "n2");
        report(second, "n3");
        // a pause makes a member answer late, or the store fail for a moment; epochs and alerts never go back
        await().untilAsserted(() -> {
            assertThat(owners(first)).isEqualTo(owners);
            assertThat(epochs(first)).isEqualTo(epochs);
            assertThat(first.alerts("")).containsAll(alerts).hasSize(alerts.size() + 2 * CLUSTERS.size());
            assertThat(first.get("/-/ready").status()).isEqualTo(200);
        });

        // the next owner finds garbage in place of replicated readings
        members.remove(1).close();
        await().until(() -> !owners(first).containsValue(address(1)));
        report(first, "n4");
        assertThat(first.metric("tocsin_shelf_dropped_total")).isPositive();
    }

    private void join() throws IOException {
        Config hazelcast = ConfigUtil.loadConfig().setClusterName("company-" + ports.get(0));
        var network = hazelcast.getNetworkConfig().setPort(FreePorts.free());
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        network.getJoin().getMulticastConfig().setEnabled(false);
        network.getJoin().getTcpIpConfig().setEnabled(true).addMember(address(0));
        hazelcast.setProperty("hazelcast.logging.type", "slf4j").setProperty("hazelcast.phone.home.enabled", "false");
        hazelcast
                .getMemberAttributeConfig()
                .setAttribute("__vertx.nodeId", UUID.randomUUID().toString());
        MemberKey key = MemberKey.read(TestKey.FILE);
        foreignHazelcast = PatchedHazelcast.start(hazelcast, key, refused -> {});
        EventBusOptions bus = new EventBusOptions().setHost("127.0.0.1");
        MemberTls.secure(bus, key);
        foreign = Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(bus))
                .withClusterManager(new HazelcastClusterManager(foreignHazelcast))
                .buildClustered()
                .await();
    }

    private String foreignAddress() {
        var address = foreignHazelcast.getCluster().getLocalMember().getAddress();
        return address.getHost() + ":" + address.getPort();
    }

    private void sendGarbage() {
        byte[] noise = new byte[50_000];
        new Random(7).nextBytes(noise);
        List<Object> garbage = List.of(
                17,
                "text",
                true,
                "x".repeat(1_000_000),
                Buffer.buffer(noise),
                new JsonArray().add(new JsonArray()),
                new JsonObject(),
                new JsonObject().put("what", "resolve").put("cluster", "c0").put("alert_id", 7),
                new JsonObject().put("what", "ack").put("cluster", 9),
                new JsonObject().put("what", "silence").put("cluster", "c0").put("counts", "no"),
                new JsonObject().put("what", "verdict").put("cluster", "c0").put("problem", 3),
                new JsonObject().put("what", 1),
                new JsonObject().put("what", "readings").put("cluster", new JsonArray()),
                new JsonObject().put("what", "why-not").put("rule", new JsonObject()));
        List<String> addresses = new ArrayList<>(
                List.of("tocsin.telemetry", "tocsin.command.ack", "tocsin.command.resolve", "tocsin.member.receivers"));
        for (int number = 0; number < 2; number++) {
            for (String what : List.of("telemetry.", "command.", "query.")) {
                addresses.add("tocsin.member." + what + address(number));
            }
            addresses.add("tocsin.member." + address(number) + ".clock");
        }
        addresses.add("tocsin.member.outbox.log");
        DeliveryOptions headed = new DeliveryOptions().addHeader("from", "me").addHeader("seq", "1");
        for (String address : addresses) {
            for (Object body : garbage) {
                foreign.eventBus().publish(address, body);
                foreign.eventBus().send(address, body, headed);
            }
        }
        var announced = foreignHazelcast.<Object, Object>getReplicatedMap("tocsin.members");
        var blocks = foreignHazelcast.<Object, Object>getMap("tocsin.blocks");
        for (String id : List.of("away", foreign.toString())) {
            announced.put(id, new HashMap<>(Map.of("state", "lost")));
            announced.put(id, "[{\"place\":7}]");
        }
        announced.put(foreignHazelcast.getCluster().getLocalMember().getAttribute("__vertx.nodeId"), 42);
        for (String cluster : CLUSTERS) {
            for (int epoch = 1; epoch < 4; epoch++) {
                blocks.put("0|" + epoch + "|" + cluster, noise);
                blocks.put("1|" + epoch + "|" + cluster, "no bytes");
                blocks.put("2|" + epoch + "|" + cluster, new HashMap<>(Map.of(1, 2)));
            }
        }
    }

    @Test
    void allMembersCanStopAndStartInAnotherOrder() throws Exception {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .folder();
        HttpCaller first = start(rules, Clock.systemUTC());
        start(rules, Clock.systemUTC());
        report(first, "n1");
        Set<String> alerts = ids(first);

        members.forEach(Appliance::close);
        members.clear();
        Collections.reverse(ports);
        HttpCaller last = start(rules, Clock.systemUTC());
        start(rules, Clock.systemUTC());
        await().untilAsserted(() -> assertThat(ids(last)).isEqualTo(alerts));
    }

    /** Unlike after a kill, sources need not repeat what they sent last. */
    @Test
    void stoppedMemberHandsOverItsLastReadings() throws Exception {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .folder();
        HttpCaller first = start(rules, Clock.systemUTC());
        HttpCaller second = start(rules, Clock.systemUTC());
        report(first, "n2");
        awaitPlacement();

        URI address = URI.create(members.get(0).address());
        try (Socket client = new Socket(address.getHost(), address.getPort())) {
            // the API waits for the rest of this request, so the clusters have moved before the lanes stop
            client.getOutputStream()
                    .write("POST /api/v1/telemetry HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\n["
                            .getBytes(StandardCharsets.US_ASCII));
            for (String cluster : CLUSTERS) {
                send(first, cluster, "healthy");
            }
            members.remove(0).close();
        }

        await().untilAsserted(() -> assertThat(owners(second).values()).containsOnly(address(1)));
        for (String cluster : CLUSTERS) {
            assertThat(status(second, cluster)).isEqualTo("healthy");
        }
    }

    private static Set<String> ids(HttpCaller by) {
        return by.alerts("&alert_type=component_unhealthy").stream()
                .map(alert -> alert.getString("id"))
                .collect(Collectors.toSet());
    }

    @Test
    void memberWithStuckLanesHandsItsClustersOver() throws Exception {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .folder();
        StringBuilder drl = new StringBuilder("package rules; import io.tocsin.model.*;\n");
        for (int number = 1; number <= 4; number++) {
            drl.append(blockingRule(number));
        }
        Files.writeString(rules.resolve("threshold/named.drl"), drl);
        stuckAfter = "6s";
        HttpCaller first = start(rules, Clock.systemUTC());
        HttpCaller second = start(rules, Clock.systemUTC());
        report(first, "n1");
        awaitPlacement();
        String cluster = owners(first).entrySet().stream()
                .filter(one -> CLUSTERS.contains(one.getKey()) && address(0).equals(one.getValue()))
                .findFirst()
                .orElseThrow()
                .getKey();

        for (int number = 1; number <= 4; number++) {
            JsonObject blocking = new JsonObject()
                    .put("type", "metric")
                    .put("cluster", cluster)
                    .put("node", blocker.node())
                    .put("name", "x" + number)
                    .put("value", 1);
            OwnThread.run(() -> first.post("/api/v1/telemetry", blocking));
            int lost = number;
            if (number < 4) {
                await().until(() -> first.metric("tocsin_lane_threads_replaced_total") >= lost);
                await().until(() -> first.post("/api/v1/telemetry", unhealthy(cluster, "n1"))
                                .status()
                        == 202);
            }
        }
        await().until(() -> "ailing".equals(memberSeenBy(second, address(0)).getString("state")));
        await().untilAsserted(() -> assertThat(owners(second).values()).containsOnly(address(1)));
        assertThat(first.get("/-/healthy").status()).as("still stuck").isEqualTo(503);
        report(second, "n2");

        blocker.release();
        await().until(() -> "ready".equals(memberSeenBy(second, address(0)).getString("state")));
        await().until(() -> owners(second).containsValue(address(0)));
        report(first, "n3");
        assertThat(first.alerts("&alert_type=component_unhealthy&node=n1"))
                .as("one alert each")
                .hasSize(CLUSTERS.size());
    }

    private static String blockingRule(int number) {
        return """
                rule "x%1$d is named"
                when
                    $m : Metric(name == "x%1$d", Boolean.getBoolean(node + %1$d))
                then
                    insertLogical(Finding.of("x%1$d", $m).warning("named"));
                end
                """.formatted(number);
    }
}
