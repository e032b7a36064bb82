package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.client.MemberKey;
import io.tocsin.client.MemberTls;
import io.tocsin.client.PatchedHazelcast;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.http.ClientAuth;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several members with keys, in one process. {@code KeyedPortsTest} has the peers that are no members. */
@Slow
class KeyedMembersTest {
    private static final String MARKER = "checkout-is-unhealthy";

    @TempDir
    Path folder;

    private final MemberKey key = MemberKey.generate();
    private final String cluster = "keyed-" + key.id();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    @AfterEach
    void stop() throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    /** Without a key the relays read the marker, which shows that they are in its way. */
    @ParameterizedTest(name = "with a key: {0}")
    @ValueSource(booleans = {true, false})
    void megabytesPassRelaysThatSplitTheHandshakeAndOnlyAKeyHidesThem(boolean withKey) throws Exception {
        MemberKey used = withKey ? key : null;
        int[] ports =
                Stream.generate(FreePorts::free).limit(3).mapToInt(port -> port).toArray();
        Relay toFirst = closedAtEnd(new Relay(ports[0]));
        Relay toSecond = closedAtEnd(new Relay(ports[1]));
        Relay toBus = closedAtEnd(new Relay(ports[2]));
        HazelcastInstance first = hazelcast(behind(toFirst, config(ports[0])), used);
        HazelcastInstance second = hazelcast(behind(toSecond, config(ports[1], toFirst.port())), used);
        await().until(() -> second.getCluster().getMembers().size() == 2);
        String block = MARKER.repeat(200_000);

        first.getMap("blocks").put("block", block);
        assertThat(block.equals(second.getMap("blocks").get("block"))).isTrue();
        assertThat(toFirst.bytes() + toSecond.bytes()).isGreaterThan(block.length());
        assertThat(toFirst.hasSeen(MARKER) || toSecond.hasSeen(MARKER)).isEqualTo(!withKey);
        assertThat(toFirst.hasSeen(cluster)).isEqualTo(!withKey);

        Vertx receiver = bus(first, options(used).setPort(ports[2]).setClusterPublicPort(toBus.port()));
        of(receiver.eventBus()
                .consumer("echo", message -> message.reply(message.body()))
                .completion());
        Vertx sender = bus(second, options(used));
        assertThat(block.equals(of(sender.eventBus().request("echo", block)).body()))
                .isTrue();
        assertThat(toBus.bytes()).isGreaterThan(block.length());
        assertThat(toBus.hasSeen(MARKER)).isEqualTo(!withKey);
    }

    /** The server would take any client, so only the member's own check keeps the message from it. */
    @Test
    void memberSendsNothingToABusWithAnotherKey() throws Exception {
        int port = FreePorts.free();
        Vertx member = of(member(key, port).start());
        Vertx other = bus(
                hazelcast(config(FreePorts.free(), port), key),
                options(MemberKey.generate()).setClientAuth(ClientAuth.NONE));
        Queue<Object> received = new ConcurrentLinkedQueue<>();
        of(other.eventBus()
                .consumer("elsewhere", message -> received.add(message.body()))
                .completion());

        await().untilAsserted(() -> assertThatThrownBy(
                        () -> of(member.eventBus().sender("elsewhere").write(MARKER)))
                .hasStackTraceContaining("SSLHandshakeException"));
        assertThat(received).isEmpty();
    }

    @Test
    void membersWithOtherKeysStartApartAndSayWhy() throws Exception {
        int[] ports =
                Stream.generate(FreePorts::free).limit(3).mapToInt(port -> port).toArray();
        List<Membership> all = List.of(
                member(key, ports[0], ports),
                member(MemberKey.generate(), ports[1], ports),
                member(null, ports[2], ports));
        for (Membership one : all) {
            of(one.start());
        }
        List<String> places = all.stream().map(Membership::address).toList();

        assertThat(all).extracting(Membership::size).containsOnly(1);
        await().untilAsserted(() -> {
            assertThat(all.get(0).keyProblem(places))
                    .startsWith(places.get(1) + " has another key; " + places.get(2)
                            + " has no key, while this process has one; give all members the same hazelcast.key_file");
            assertThat(all.get(2).keyProblem(places.subList(0, 1)))
                    .startsWith(places.get(0) + " requires a key, and this process has none");
        });
    }

    @Test
    @Release
    void keyIsChangedOneMemberAtATime() throws Exception {
        int[] ports = {FreePorts.free(), FreePorts.free()};
        Membership[] members = {member(key, ports[0], ports), member(key, ports[1], ports)};
        Vertx[] buses = {of(members[0].start()), of(members[1].start())};
        MemberKey next = key.rotated();

        for (MemberKey round : List.of(next, next.withoutFormer())) {
            for (int i = 0; i < members.length; i++) {
                of(members[i].stop());
                FreePorts.awaitClosed(ports[i]);
                members[i] = member(round, ports[i], ports);
                buses[i] = of(members[i].start());
                await().until(() -> members[0].size() == 2 && members[1].size() == 2);
                // the request and its reply each need a connection of their own
                String address = "echo-" + round.acceptsFormer() + i;
                of(buses[0].eventBus()
                        .consumer(address, message -> message.reply("here"))
                        .completion());
                await().untilAsserted(() -> assertThat(
                                of(buses[1].eventBus().request(address, "?")).body())
                        .isEqualTo("here"));
            }
        }

        assertThat(members).extracting(Membership::keyId).containsOnly(next.id());
        await().untilAsserted(() -> assertThat(
                        MemberGreetings.of(List.of(members[0].address()), key).keyProblem())
                .contains("has another key"));
    }

    /** An application that runs through the first round of a change is then the oldest process, which admits all others. */
    @Test
    @Release
    void oldestApplicationWithTheFormerKeyKeepsNoMemberFromStarting() throws Exception {
        int[] ports = {FreePorts.free(), FreePorts.free()};
        int shopPort = FreePorts.free();
        HazelcastInstance shop = application(shopPort);
        MemberKey next = key.rotated();
        Membership changing = member(next, ports[0], shopPort, ports[1]);
        of(changing.start());
        await().until(() -> changing.size() == 2);
        assumeTrue(isOldest(shop), "on a busy machine, the two can start apart and merge the other way round");

        // on a busy machine, a member can take the other one for frozen, and then never learns of the application
        Membership finished = await().until(
                        () -> {
                            Membership one = member(next.withoutFormer(), ports[1], ports);
                            of(one.start());
                            String problem = one.keyProblem(List.of(changing.address()));
                            if (problem != null && problem.startsWith("127.0.0.1:" + shopPort + " has another key")) {
                                return one;
                            }
                            of(one.stop());
                            return null;
                        },
                        Objects::nonNull);
        assertThat(finished.size()).isEqualTo(1);
        assertThat(finished.keyProblem(List.of())).isNull();

        shop.shutdown();
        await().until(() -> finished.size() == 2);
    }

    @Test
    @Release
    void startThatAYoungerApplicationWithTheFormerKeyHoldsUpNamesIt() throws Exception {
        int[] ports = {FreePorts.free(), FreePorts.free()};
        int shopPort = FreePorts.free();
        MemberKey next = key.rotated();
        Membership changing = member(next, ports[0], ports);
        of(changing.start());
        HazelcastInstance shop = application(shopPort, ports[0]);
        await().until(() -> changing.size() == 2);
        assumeFalse(isOldest(shop), "on a busy machine, the two can start apart and merge the other way round");

        await().untilAsserted(() -> {
            Membership finished = member(next.withoutFormer(), ports[1], ports);
            Throwable failure = catchThrowable(() -> of(finished.start()));
            of(finished.stop());
            assertThat(failure).hasMessageContaining("could not be started").hasMessageContaining("has another key");
        });
    }

    private HazelcastInstance application(int port, int... members) {
        Config config = config(port, members).setLiteMember(true);
        config.getMemberAttributeConfig().getAttributes().remove(MemberAnnouncer.VERSION);
        return hazelcast(config, key);
    }

    private static boolean isOldest(HazelcastInstance process) {
        return process.getCluster().getMembers().iterator().next().localMember();
    }

    @Test
    void keyThatIsGoneAtTheStartOpensNoPort() throws IOException {
        Membership member = member(key, FreePorts.free());
        try (Stream<Path> files = Files.list(folder)) {
            Files.delete(files.findFirst().orElseThrow());
        }
        assertThatThrownBy(() -> of(member.start())).hasMessageContainingAll("hazelcast.key_file: ", "does not exist");
        assertThat(member.address()).isNull();
    }

    private HazelcastSettings settings(int port, Path file, int... others) {
        List<String> members =
                Arrays.stream(others).mapToObj(other -> "127.0.0.1:" + other).toList();
        return new HazelcastSettings(true, cluster, "127.0.0.1", port, members, null, 0, file);
    }

    private Membership member(MemberKey own, int port, int... others) throws IOException {
        Path file = own == null ? null : Files.writeString(Files.createTempFile(folder, "key", ".pem"), own.fileText());
        Membership member = new Membership(
                settings(port, file, others),
                MembershipFixtures.localMember("m" + port, "1", true, Instant::now),
                new VertxOptions(),
                new SimpleMeterRegistry());
        started.push(() -> of(member.stop()));
        return member;
    }

    private Config config(int port, int... others) {
        HazelcastSettings settings = settings(port, null, others);
        return HazelcastConfig.of(settings, "127.0.0.1", settings.members());
    }

    private static Config behind(Relay relay, Config config) {
        return config.setProperty("hazelcast.local.publicAddress", "127.0.0.1:" + relay.port());
    }

    private HazelcastInstance hazelcast(Config config, MemberKey own) {
        HazelcastInstance instance = PatchedHazelcast.start(config, own, refused -> {});
        started.push(instance.getLifecycleService()::terminate);
        return instance;
    }

    private static EventBusOptions options(MemberKey own) {
        EventBusOptions options = new EventBusOptions().setHost("127.0.0.1");
        if (own != null) {
            MemberTls.secure(options, own);
        }
        return options;
    }

    private Vertx bus(HazelcastInstance hazelcast, EventBusOptions options) throws TimeoutException {
        Vertx vertx = of(Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(options))
                .withClusterManager(new HazelcastClusterManager(hazelcast))
                .buildClustered());
        started.push(() -> of(vertx.close()));
        return vertx;
    }

    private Relay closedAtEnd(Relay relay) {
        started.push(relay);
        return relay;
    }

    private static <T> T of(Future<T> future) throws TimeoutException {
        return future.await(120, TimeUnit.SECONDS);
    }
}
