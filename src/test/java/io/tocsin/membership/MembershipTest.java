package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.instance.BuildInfoProvider;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.bus.Address;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
@Slow
class MembershipTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<Membership> started = new ArrayList<>();
    private final List<Vertx> others = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (Vertx other : others) {
            of(other.close());
        }
        for (Membership members : started) {
            of(members.stop());
        }
    }

    @Test
    void otherVertxApplicationReceivesAlertsAndAcknowledges() throws Exception {
        Membership members = members(FreePorts.free(), List.of());
        Vertx ours = of(members.start());
        of(ours.eventBus()
                .<JsonObject>consumer(
                        Address.COMMAND_ACK,
                        message -> message.reply(new JsonObject()
                                .put("id", message.body().getString("alert_id"))
                                .put("state", "acknowledged")))
                .completion());

        Vertx theirs = plainApplication(members.address());
        Queue<JsonObject> received = new ConcurrentLinkedQueue<>();
        of(theirs.eventBus()
                .<JsonObject>consumer("tocsin.alerts", message -> received.add(message.body()))
                .completion());

        await().untilAsserted(() -> {
            ours.eventBus().publish(Address.ALERTS, new JsonObject().put("id", "0123456789ab-1"));
            assertThat(received).isNotEmpty();
        });
        assertThat(received.peek()).isEqualTo(new JsonObject().put("id", "0123456789ab-1"));

        JsonObject command = new JsonObject()
                .put("alert_id", "0123456789ab-1")
                .put("acknowledged_by", "ann")
                .put("ack_message", "on it");
        JsonObject reply = of(theirs.eventBus().<JsonObject>request("tocsin.command.ack", command))
                .body();
        assertThat(reply.getString("state")).isEqualTo("acknowledged");
    }

    @Test
    void otherApplicationCanUseSharedMapsAndCounters() throws Exception {
        Membership members = members(FreePorts.free(), List.of());
        Vertx ours = of(members.start());
        Vertx theirs = plainApplication(members.address());

        var written = of(theirs.sharedData().<String, JsonObject>getClusterWideMap("theirs"));
        of(written.put("a", new JsonObject().put("b", 1)));
        var read = of(ours.sharedData().<String, JsonObject>getClusterWideMap("theirs"));
        assertThat(of(read.get("a"))).isEqualTo(new JsonObject().put("b", 1));

        var counter = of(theirs.sharedData().getCounter("count"));
        of(counter.addAndGet(41));
        assertThat(of(of(ours.sharedData().getCounter("count")).incrementAndGet()))
                .isEqualTo(42);
    }

    @Test
    void subscribersOfOtherMembersAreTracked() throws Exception {
        Membership members = members(FreePorts.free(), List.of());
        Vertx ours = of(members.start());
        SubscriberCache listeners = members.subscribers();

        assertThat(listeners.hasSubscriber(Address.METRIC))
                .as("before it is known")
                .isTrue();
        await().untilAsserted(() ->
                assertThat(listeners.hasSubscriber(Address.METRIC)).isFalse());

        Vertx theirs = plainApplication(members.address());
        var consumer = theirs.eventBus().consumer(Address.METRIC, message -> {});
        await().untilAsserted(() ->
                assertThat(listeners.hasSubscriber(Address.METRIC)).isTrue());
        of(consumer.unregister());
        await().untilAsserted(() ->
                assertThat(listeners.hasSubscriber(Address.METRIC)).isFalse());

        ours.eventBus().localConsumer(Address.METRIC, message -> {});
        await().untilAsserted(() ->
                assertThat(listeners.hasSubscriber(Address.METRIC)).isTrue());
    }

    @Test
    void memberStartsAClusterIfNoListedMemberAnswers() throws Exception {
        // accepts connections and never sends anything
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            // by default Hazelcast waits for five minutes, longer than this test does
            Membership members =
                    members(FreePorts.free(), List.of("127.0.0.1:" + silent.getLocalPort(), "127.0.0.1:1"));
            of(members.start());

            assertThat(members.joined()).isTrue();
        }
    }

    @Test
    void listedMemberBehindAClosingProxyIsFoundOnceItStarts() throws Exception {
        int port = FreePorts.free();
        Membership first;
        CompletableFuture<Void> closing;
        try (ServerSocket proxy = new ServerSocket(port, 50, InetAddress.getByName("127.0.0.1"))) {
            closing = OwnThread.run(() -> closeConnections(proxy));
            first = members(FreePorts.free(), List.of("127.0.0.1:" + port));
            of(first.start());
            assertThat(first.size()).isEqualTo(1);
        }
        closing.join();
        FreePorts.awaitClosed(port);
        Membership second = members(port, List.of());
        of(second.start());
        await().untilAsserted(() -> assertThat(second.size()).isEqualTo(2));
    }

    @Test
    void listedMemberThatWasFrozenIsFoundOnceItResumes() throws Exception {
        int port = FreePorts.free();
        Membership first;
        // accepts connections and never sends anything
        try (ServerSocket frozen = new ServerSocket(port, 50, InetAddress.getByName("127.0.0.1"))) {
            first = members(FreePorts.free(), List.of("127.0.0.1:" + frozen.getLocalPort()));
            of(first.start());
            assertThat(first.size()).isEqualTo(1);
        }
        FreePorts.awaitClosed(port);
        Membership second = members(port, List.of());
        of(second.start());
        await().untilAsserted(() -> assertThat(second.size()).isEqualTo(2));
    }

    private static void closeConnections(ServerSocket proxy) {
        try {
            while (true) {
                proxy.accept().close();
            }
        } catch (IOException closed) {
            return;
        }
    }

    @Test
    void membersOfOneListFindEachOther() throws Exception {
        Membership first = members(FreePorts.free(), List.of());
        of(first.start());
        Membership second = members(FreePorts.free(), List.of(first.address()));
        Vertx vertx = of(second.start());

        await().untilAsserted(() -> assertThat(second.size()).isEqualTo(2));
        assertThat(vertx.isClustered()).isTrue();
    }

    @Test
    void portInUseIsReportedWithItsKey() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            Membership members = members(taken.getLocalPort(), List.of());

            assertThatThrownBy(() -> of(members.start()))
                    .hasMessageContaining("hazelcast.port: 127.0.0.1:" + taken.getLocalPort())
                    .hasMessageContaining("hazelcast.enabled: false");
        }
    }

    @Test
    void wildcardForeignAndUnknownHostsAreRefused() {
        assertThatThrownBy(() -> of(at("0.0.0.0").start())).hasMessageContaining("hazelcast.host: 0.0.0.0");
        assertThatThrownBy(() -> of(at("192.0.2.1").start())).hasMessageContaining("not an address of this host");
        assertThatThrownBy(() -> of(at("no.such.host.invalid").start())).hasMessageContaining("cannot be resolved");
    }

    @Test
    void disabledHazelcastMeansALocalBus() throws Exception {
        Membership members = new Membership(
                MembershipFixtures.hazelcastSettings(false, "x", "127.0.0.1", 1, List.of()),
                self(),
                new VertxOptions(),
                registry);
        started.add(members);
        Vertx vertx = of(members.start());

        assertThat(vertx.isClustered()).isFalse();
        assertThat(members.address()).isNull();
        assertThat(members.joined()).isTrue();
        assertThat(members.subscribers().hasSubscriber("nowhere")).isTrue();
    }

    @Test
    void stoppingLeavesTheClusterWithinSecondsAndFreesThePort() throws Exception {
        int port = FreePorts.free();
        Membership first = members(port, List.of());
        of(first.start());
        // by default Hazelcast waits for ten minutes, longer than this test does
        of(first.stop());

        // a process that stands still for seconds meanwhile is terminated, which ends later
        await().until(() -> !first.joined());
        await().untilAsserted(() -> of(members(port, List.of()).start()));
    }

    @Test
    void memberThatHangsIsTerminated() throws Exception {
        int port = FreePorts.free();
        Membership hanging = members(port, List.of());
        Vertx vertx = of(hanging.start());
        of(vertx.deployVerticle(new VerticleBase() {
            @Override
            public Future<?> stop() {
                return Promise.promise().future();
            }
        }));
        started.remove(hanging);

        of(hanging.stop());
        await().untilAsserted(() -> of(members(port, List.of()).start()));
    }

    @Test
    void vertxMetricsAreInTheGivenRegistry() throws Exception {
        Membership members = new Membership(
                MembershipFixtures.hazelcastSettings(false, "x", "127.0.0.1", 1, List.of()),
                self(),
                new VertxOptions(),
                registry);
        started.add(members);
        Vertx vertx = of(members.start());
        vertx.eventBus().consumer("somewhere", message -> message.reply("yes"));
        of(vertx.eventBus().request("somewhere", "?"));

        assertThat(registry.getMeters())
                .anyMatch(meter -> meter.getId().getName().startsWith("vertx.eventbus"));
        assertThat(registry.getMeters())
                .allMatch(meter ->
                        meter.getId().getTag("address") == null && meter.getId().getTag("path") == null);
    }

    @Test
    void hazelcastIsExactlyTheVersionWhoseClassesAreExtended() {
        assertThat(BuildInfoProvider.getBuildInfo().getVersion()).isEqualTo(HazelcastConfig.VERSION);
    }

    /** Any Vert.x application that consumes alerts: it knows only an address and a cluster name. */
    private Vertx plainApplication(String member) throws Exception {
        Config config = ConfigUtil.loadConfig().setProperty("hazelcast.phone.home.enabled", "false");
        config.setClusterName("tocsin");
        config.getNetworkConfig().setPort(FreePorts.free());
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember(member);
        Vertx vertx = of(Vertx.builder()
                .withClusterManager(new HazelcastClusterManager(config))
                .buildClustered());
        others.add(vertx);
        return vertx;
    }

    private static LocalMember self() {
        return MembershipFixtures.localMember("here", "1", true, Instant::now);
    }

    private Membership at(String host) {
        return new Membership(
                MembershipFixtures.hazelcastSettings(true, "tocsin", host, FreePorts.free(), List.of()),
                self(),
                new VertxOptions(),
                registry);
    }

    private Membership members(int port, List<String> list) {
        Membership members = new Membership(
                MembershipFixtures.hazelcastSettings(true, "tocsin", "127.0.0.1", port, list),
                self(),
                new VertxOptions(),
                registry);
        started.add(members);
        return members;
    }

    private static <T> T of(Future<T> future) throws TimeoutException {
        return future.await(60, TimeUnit.SECONDS);
    }
}
