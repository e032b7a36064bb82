package io.tocsin.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.bus.Address;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.ConfigUtil;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Several members in one process, each with its own Hazelcast. */
@Timeout(600)
@Execution(ExecutionMode.CONCURRENT)
@Slow
class SeveralMembersTest {
    private static final List<String> CLUSTERS =
            IntStream.range(0, 60).mapToObj(number -> "c" + number).toList();

    private final String name = "together-" + System.nanoTime();
    private final List<Membership> started = new ArrayList<>();
    private final List<Vertx> others = new ArrayList<>();
    private final Map<Membership, Vertx> buses = new ConcurrentHashMap<>();
    private final Map<Membership, SimpleMeterRegistry> registries = new ConcurrentHashMap<>();
    private final Map<Membership, Map<String, Telemetry>> reports = new ConcurrentHashMap<>();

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
    void membersAgreeOnOwnersUntilOneIsLeftInTheMinority() throws Exception {
        List<Membership> three = three();
        await().untilAsserted(() -> assertThat(owners(three.get(0)))
                .isEqualTo(owners(three.get(1)))
                .isEqualTo(owners(three.get(2)))
                .contains(
                        three.get(0).address(),
                        three.get(1).address(),
                        three.get(2).address()));
        assertThat(CLUSTERS)
                .allSatisfy(cluster -> assertThat(three)
                        .filteredOn(member -> member.ownership().owns(cluster))
                        .hasSize(1));
        assertThat(three)
                .allSatisfy(member -> assertThat(member.members())
                        .extracting(MemberView::place)
                        .containsExactly(
                                three.get(0).address(),
                                three.get(1).address(),
                                three.get(2).address()));
        Membership reporter = reporter(three);
        await().untilAsserted(() -> assertThat(three)
                .allSatisfy(member -> assertThat(health(reporter, member)).isEqualTo(HealthStatus.HEALTHY)));

        kill(reporter);
        List<Membership> two =
                three.stream().filter(member -> member != reporter).toList();
        await().untilAsserted(() -> assertThat(two)
                .as("the next owner reports the loss")
                .anyMatch(member -> health(member, reporter) == HealthStatus.UNHEALTHY));
        assertThat(two).noneMatch(member -> member.ownership().minority());

        kill(two.get(0));
        await().until(() -> two.get(1).ownership().minority());
    }

    @Test
    void deployedRulesStayInForceWhileOneOfTheirTwoMembersIsAway() throws Exception {
        List<Membership> three = three();
        List<Membership> staying = three.subList(0, 2);
        Membership oldest = three.get(0);
        Membership updated = three.get(1);
        Membership restarted = three.get(2);
        of(updated.announce("new", MemberState.READY));
        of(restarted.announce("new", MemberState.READY));
        awaitOwners(three, updated.address(), restarted.address());

        of(restarted.stop());
        awaitOwners(staying, updated.address());
        assertThat(seen(updated, oldest).differs()).contains(MemberDifference.RULES);

        of(updated.announce("h", MemberState.READY));
        awaitOwners(staying, oldest.address(), updated.address());
        of(updated.announce("newer", MemberState.READY));
        awaitOwners(staying, oldest.address());
    }

    private static void awaitOwners(List<Membership> seenBy, String... places) {
        await().untilAsserted(() -> assertThat(seenBy)
                .allSatisfy(member -> assertThat(owners(member)).containsOnly(places)));
    }

    @Test
    void stoppedMemberHasLeft() throws Exception {
        Membership first = ready(member(FreePorts.free(), List.of()));
        boolean left = false;
        // it waits half a second for the others to learn of it, which a busy machine may exceed, but not each time
        for (int tries = 0; !left && tries < 3; tries++) {
            Membership stopped = ready(member(FreePorts.free(), List.of(first.address())));
            await().until(() -> state(first, stopped) == MemberState.READY);
            of(stopped.stop());
            await().until(() -> !seen(first, stopped).present());
            left = state(first, stopped) == MemberState.LEFT;
        }
        assertThat(left).isTrue();
    }

    @Test
    void drainedMemberHasLeftAndKilledMemberIsLost() throws Exception {
        List<Membership> three = three();
        List<Membership> two = three.subList(0, 2);
        of(three.get(2).announce("h", MemberState.DRAINING));
        await().until(() -> two.stream().allMatch(member -> state(member, three.get(2)) == MemberState.DRAINING));
        of(three.get(2).stop());
        await().until(() -> two.stream().allMatch(member -> state(member, three.get(2)) == MemberState.LEFT));
        await().untilAsserted(() -> assertThat(owners(two.get(0)))
                .isEqualTo(owners(two.get(1)))
                .doesNotContain(three.get(2).address()));
        Membership reporter = reporter(two);
        Membership killed = two.get(reporter == two.get(0) ? 1 : 0);
        await().until(() -> health(reporter, killed) == HealthStatus.HEALTHY);

        kill(killed);
        await().until(() -> state(reporter, killed) == MemberState.LOST);
        await().until(() -> health(reporter, killed) == HealthStatus.UNHEALTHY);
        await().untilAsserted(() -> assertThat(owners(reporter)).containsOnly(reporter.address()));
        assertThat(reporter.ownership().minority())
                .as("one of the two that did not leave")
                .isFalse();

        Membership newcomer = ready(member(FreePorts.free(), List.of(reporter.address())));
        await().untilAsserted(() -> assertThat(state(newcomer, killed)).isEqualTo(MemberState.LOST));
    }

    /** Its connections break at once; a member that is only silent is lost after ten seconds. */
    @Test
    void killedMemberIsLostBeforeItsSilenceIsNoticed() throws Exception {
        Membership first = ready(member(FreePorts.free(), List.of()));
        boolean early = false;
        // a busy machine may need ten seconds as well, but not each time
        for (int tries = 0; !early && tries < 3; tries++) {
            Membership killed = ready(member(FreePorts.free(), List.of(first.address())));
            await().until(() -> state(first, killed) == MemberState.READY);
            kill(killed);
            long at = System.nanoTime();
            await().until(() -> state(first, killed) == MemberState.LOST);
            early = System.nanoTime() - at < TimeUnit.SECONDS.toNanos(9);
        }
        assertThat(early).isTrue();
    }

    @Test
    void onlyReadyMembersOwnClusters() throws Exception {
        Membership first = ready(member(FreePorts.free(), List.of()));
        Membership second = member(FreePorts.free(), List.of(first.address()));
        await().until(() -> first.members().size() == 2);
        assertThat(owners(first)).containsOnly(first.address());
        assertThat(owners(second)).doesNotContain(second.address());

        ready(second);
        await().until(() -> owners(first).contains(second.address()));
        of(first.announce("h", MemberState.DRAINING));
        await().untilAsserted(() ->
                assertThat(owners(first)).isEqualTo(owners(second)).containsOnly(second.address()));
        assertThat(first.ownership().deliversTo("slack")).isFalse();
    }

    @Test
    void membersListedByNameAreNodesByThatName() throws Exception {
        List<String> list = List.of("localhost:" + FreePorts.free(), "localhost:" + FreePorts.free());
        List<Membership> two = new ArrayList<>();
        for (String entry : list) {
            two.add(ready(member(Integer.parseInt(entry.substring(entry.indexOf(':') + 1)), list)));
        }
        assertThat(two).extracting(Membership::address).allMatch(place -> place.startsWith("127.0.0.1:"));
        await().untilAsserted(() -> assertThat(two.stream()
                        .flatMap(one -> reports.get(one).values().stream())
                        .map(Telemetry::node)
                        .collect(Collectors.toSet()))
                .containsExactlyInAnyOrderElementsOf(list));
        await().untilAsserted(() ->
                assertThat(two.get(0).members()).extracting(MemberView::node).containsExactlyElementsOf(list));
    }

    @Test
    void membersOnSeveralAddressesFindEachOtherByName() throws Exception {
        int port = FreePorts.free();
        Membership first = ready(member(port, List.of("localhost:" + port)));
        Membership second = new Membership(
                MembershipFixtures.hazelcastSettings(
                        true, name, "127.0.0.2", FreePorts.free(), List.of("localhost:" + port)),
                self("b", true),
                new VertxOptions(),
                new SimpleMeterRegistry());
        started.add(second);
        of(second.start());
        assertThat(second.address()).startsWith("127.0.0.2:");
        await().until(() -> second.size() == 2);
        await().until(() -> first.members().size() == 2);
    }

    /** A firewall drops what is sent to the port of the event bus, and lets Hazelcast's pass. */
    @Test
    void messagesToAnUnreachablePortAreNotKeptAndTheProblemNamesIt() throws Exception {
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<SocketChannel> waiting = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                // nobody accepts them, so the system drops further attempts
                SocketChannel one = SocketChannel.open();
                one.configureBlocking(false);
                one.connect(full.getLocalSocketAddress());
                waiting.add(one);
            }
            Membership first = members(FreePorts.free(), List.of(), self("a", true));
            Vertx vertx = of(start(first));
            VertxOptions options = new VertxOptions();
            options.getEventBusOptions().setClusterPublicPort(full.getLocalPort());
            Membership second = new Membership(
                    MembershipFixtures.hazelcastSettings(
                            true, name, "127.0.0.1", FreePorts.free(), List.of(first.address())),
                    self("b", true),
                    options,
                    new SimpleMeterRegistry());
            started.add(second);
            of(second.start());

            assertThatThrownBy(() -> vertx.eventBus()
                            .sender(ClockSync.address(second.address()))
                            .write(new JsonObject())
                            .await(30, TimeUnit.SECONDS))
                    .isInstanceOf(ConnectException.class);

            AtomicReference<String> problem = new AtomicReference<>();
            vertx.eventBus()
                    .<JsonObject>localConsumer(
                            Address.PROBLEM,
                            message -> problem.set(message.body().getString("problem")));
            BusReachability reachability = new BusReachability(vertx, hazelcast(first));
            await().untilAsserted(() -> {
                reachability.check(Set.of(second.address()));
                assertThat(problem.get())
                        .startsWith(
                                "no answer on the event bus from 127.0.0.1:" + full.getLocalPort() + " to 127.0.0.1:");
            });
            for (SocketChannel one : waiting) {
                one.close();
            }
        }
    }

    @Test
    void memberWithoutASharedStoreIsRefused() throws Exception {
        Membership first = ready(member(FreePorts.free(), List.of()));
        assertThatThrownBy(() -> of(members(FreePorts.free(), List.of(first.address()), self("b", false))
                        .start()))
                .hasMessageContaining("store.url: " + first.address() + " is in the cluster")
                .hasMessageContaining("postgresql://");
        assertThat(first.ownership().owns("main")).isTrue();
        await().untilAsserted(() ->
                assertThat(first.members()).extracting(MemberView::place).containsExactly(first.address()));
    }

    @Test
    void memberWithoutASharedStoreRefusesOthers() throws Exception {
        Membership first = members(FreePorts.free(), List.of(), self("a", false));
        of(start(first));
        ready(first);
        assertThatThrownBy(() -> of(members(FreePorts.free(), List.of(first.address()), self("b", true))
                        .start()))
                .hasMessageContaining("store.url: the store of " + first.address());
    }

    @Test
    void olderMemberIsKnownBeforeItsAnnouncementArrives() throws Exception {
        HazelcastInstance older = olderMemberAlone();
        String place = Membership.place(older.getCluster().getLocalMember());
        var announcements = older.<String, Object>getReplicatedMap("tocsin.members");
        CountDownLatch announced = new CountDownLatch(1);
        announcements.addEntryListener(new EntryAdapter<>() {
            @Override
            public void onEntryEvent(EntryEvent<String, Object> event) {
                announced.countDown();
            }
        });
        Future<Vertx> joins =
                members(FreePorts.free(), List.of(place), self("b", false)).start();
        assertThat(announced.await(60, TimeUnit.SECONDS)).isTrue();
        // it waits for 12 s, and for other applications 1.2 s
        assertThatThrownBy(() -> joins.await(2, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);

        announcements.put(
                older.getCluster().getLocalMember().getAttribute(MemberAnnouncer.ID),
                MembershipFixtures.announcement(place, place, "a", "1", "h", MemberState.READY, true, Instant.now())
                        .toJson());
        assertThatThrownBy(() -> of(joins)).hasMessageContaining("store.url: " + place + " is in the cluster");
    }

    @Test
    void newcomerBeginsWithTheTimeOfAnOlderMemberThatAnswersLate() throws Exception {
        HazelcastInstance older = olderMemberAlone();
        String place = Membership.place(older.getCluster().getLocalMember());
        Instant theirs = Instant.now().plus(Duration.ofDays(1));
        CompletableFuture<Long> firstAsked = new CompletableFuture<>();
        // a newcomer asks once a second; it waits for 12 s, and for other applications 1.2 s
        of(others.get(0)
                .eventBus()
                .consumer(ClockSync.address(place), request -> {
                    firstAsked.complete(System.nanoTime());
                    if (System.nanoTime() - firstAsked.join() > TimeUnit.MILLISECONDS.toNanos(1500)) {
                        long millis = theirs.toEpochMilli();
                        request.reply(JsonObject.of("at_ms", millis, "common_ms", millis));
                    }
                })
                .completion());
        var announcements = older.<String, Object>getReplicatedMap("tocsin.members");
        String id = older.getCluster().getLocalMember().getAttribute(MemberAnnouncer.ID);
        Object announcement = MembershipFixtures.announcement(
                        place, place, "a", "1", "h", MemberState.READY, true, theirs)
                .toJson();
        announcements.addEntryListener(new EntryAdapter<>() {
            @Override
            public void onEntryEvent(EntryEvent<String, Object> event) {
                if (!event.getKey().equals(id)) {
                    announcements.put(id, announcement);
                }
            }
        });

        Membership newcomer = members(FreePorts.free(), List.of(place), self("b", true));
        of(newcomer.start());

        assertThat(newcomer.clock().instant()).isAfter(theirs.minus(Duration.ofHours(1)));
    }

    @Test
    void memberWithOtherRulesVersionAndClockIsReportedAndAdmitted() throws Exception {
        Membership first = ready(member(FreePorts.free(), List.of()));
        LocalMember odd = MembershipFixtures.localMember(
                "b", "0.9", true, () -> Instant.now().plusSeconds(3600));
        Membership second = members(FreePorts.free(), List.of(first.address()), odd);
        of(start(second));
        of(second.announce("other", MemberState.READY));

        await().untilAsserted(() -> {
            MemberView seen = seen(first, second);
            assertThat(seen.differs())
                    .contains(MemberDifference.RULES, MemberDifference.VERSION, MemberDifference.CLOCK);
            assertThat(seen.skew()).isBetween(Duration.ofSeconds(3598), Duration.ofSeconds(3602));
        });
        assertThat(seen(first, first).differs()).isEmpty();
        assertThat(owners(first)).as("its rules are those of the oldest member").containsOnly(first.address());
        await().untilAsserted(() -> assertThat(
                        reports.get(first).values().stream().filter(Metric.class::isInstance))
                .anyMatch(one -> ((Metric) one).name().equals("member_clock_skew")
                        && one.node().equals(second.address())
                        && ((Metric) one).value() > 3590));
        assertThat(registries
                        .get(first)
                        .get("tocsin_members_differ")
                        .tag("reason", "clock")
                        .gauge()
                        .value())
                .isEqualTo(1);
    }

    @Test
    void invalidAnnouncementsAreIgnoredAndCounted() throws Exception {
        Membership first = ready(member(FreePorts.free(), List.of()));
        await().until(() -> first.ownership().owns("main"));
        HazelcastInstance foreign = foreign(first.address());
        var map = foreign.getReplicatedMap("tocsin.members");
        String id = foreign.getCluster().getLocalMember().getAttribute(MemberAnnouncer.ID);
        for (Object garbage : List.of(
                42,
                "not json",
                "[]",
                "{\"place\":7}",
                "{\"place\":\"" + first.address() + "\",\"state\":\"ready\"}",
                "x".repeat(2_000_000),
                Map.of("place", "nowhere"))) {
            map.put(id, garbage);
            map.put(garbage, garbage);
            map.put("away", garbage);
        }
        foreign.getMap("__anything").put(1, 2);

        await().untilAsserted(() -> assertThat(registries
                        .get(first)
                        .find("tocsin_members_ignored_total")
                        .counters())
                .isNotEmpty());
        Membership second = ready(member(FreePorts.free(), List.of(first.address())));
        await().until(() -> owners(first).contains(second.address()));
        assertThat(owners(first)).containsOnly(first.address(), second.address());
        assertThat(first.members()).filteredOn(MemberView::foreign).hasSize(1);
        assertThat(first.ownership().minority()).isFalse();
        others.remove(0).close().await(60, TimeUnit.SECONDS);
        await().until(() -> first.members().size() == 2);
        assertThat(first.ownership().minority()).isFalse();
    }

    @Test
    void separatedClustersMergeWithinSeconds() throws Exception {
        int port = FreePorts.free();
        int other = FreePorts.free();
        // the other port is not open yet, and the second member does not know the first
        Membership first = ready(member(port, List.of("127.0.0.1:" + port, "127.0.0.1:" + other)));
        Membership second = ready(member(other, List.of()));
        // by default Hazelcast looks for other clusters after five minutes, longer than this test waits
        await().untilAsserted(() ->
                assertThat(owners(first)).isEqualTo(owners(second)).containsOnly(first.address(), second.address()));
        assertThat(first.members()).hasSize(2);
        assertThat(second.members()).hasSize(2);
    }

    @Test
    void membersFindEachOtherByAServiceName() throws Exception {
        int port = FreePorts.free();
        HazelcastSettings pod = new HazelcastSettings(true, name, "127.0.0.1", port, List.of(), "localhost", 0, null);
        Membership first = new Membership(pod, self("pod", true), new VertxOptions(), new SimpleMeterRegistry());
        started.add(first);
        of(first.start());

        // the members of a service use one port on several addresses; here is one address, so the second port differs
        var config = HazelcastConfig.of(pod, "127.0.0.1", List.of());
        config.getNetworkConfig().setPort(FreePorts.free());
        HazelcastInstance second = Hazelcast.newHazelcastInstance(config);
        try {
            assertThat(second.getCluster().getMembers()).hasSize(2);
            await().until(() -> first.members().size() == 2);
        } finally {
            second.shutdown();
        }
    }

    private List<Membership> three() throws Exception {
        Membership first = ready(member(FreePorts.free(), List.of()));
        Membership second = ready(member(FreePorts.free(), List.of(first.address())));
        Membership third = ready(member(FreePorts.free(), List.of(first.address())));
        List<Membership> three = List.of(first, second, third);
        await().untilAsserted(() -> assertThat(three)
                .allSatisfy(
                        member -> assertThat(owners(member).stream().distinct()).hasSize(3)));
        return three;
    }

    /** The member that reports the health of all. */
    private static Membership reporter(List<Membership> members) {
        String owner = members.get(0).ownership().ownerOf(Membership.CLUSTER);
        return members.stream()
                .filter(member -> member.address().equals(owner))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> owners(Membership members) {
        return CLUSTERS.stream().map(members.ownership()::ownerOf).toList();
    }

    private static MemberView seen(Membership by, Membership whom) {
        return by.members().stream()
                .filter(one -> one.place().equals(whom.address()))
                .findFirst()
                .orElse(null);
    }

    private static MemberState state(Membership by, Membership whom) {
        MemberView seen = seen(by, whom);
        return seen == null ? null : seen.state();
    }

    private HealthStatus health(Membership by, Membership whom) {
        return reports.get(by).get(whom.address()) instanceof ComponentHealth health ? health.status() : null;
    }

    private void kill(Membership members) {
        hazelcast(members).getLifecycleService().terminate();
    }

    /** Hazelcast's own list of instances throws if one of another test fails to start, or stops. */
    private HazelcastInstance hazelcast(Membership members) {
        VertxInternal vertx = (VertxInternal) buses.get(members);
        return ((HazelcastClusterManager) vertx.clusterManager()).getHazelcastInstance();
    }

    /** Announces a member as ready; returns once it can own clusters. */
    private static Membership ready(Membership members) throws TimeoutException {
        of(members.announce("h", MemberState.READY));
        await().until(() -> members.ownership().members().contains(members.address()));
        return members;
    }

    private Membership member(int port, List<String> list) throws Exception {
        Membership members = members(port, list, self("here", true));
        of(start(members));
        return members;
    }

    private Future<Vertx> start(Membership members) {
        return members.start().map(vertx -> {
            buses.put(members, vertx);
            intake(members, vertx);
            return vertx;
        });
    }

    private Membership members(int port, List<String> list, LocalMember self) {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        Membership members = new Membership(
                MembershipFixtures.hazelcastSettings(true, name, "127.0.0.1", port, list),
                self,
                new VertxOptions(),
                registry);
        registries.put(members, registry);
        reports.put(members, new ConcurrentHashMap<>());
        started.add(members);
        return members;
    }

    private void intake(Membership members, Vertx vertx) {
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        vertx.eventBus().<TelemetryBatch>localConsumer(Address.INTAKE, message -> {
            for (Telemetry one : message.body().messages()) {
                String key = one instanceof ComponentHealth ? one.node() : ((Metric) one).key();
                reports.get(members).put(key, one);
            }
            message.reply(null);
        });
    }

    private static LocalMember self(String name, boolean shared) {
        return MembershipFixtures.localMember(name, "1", shared, Instant::now);
    }

    private HazelcastInstance foreign(String member) throws Exception {
        return foreign(FreePorts.free(), member, Map.of());
    }

    /** It lists itself with its port. Without one, Hazelcast would also try the next two ports, which other tests have. */
    private HazelcastInstance olderMemberAlone() throws Exception {
        int port = FreePorts.free();
        return foreign(port, "127.0.0.1:" + port, Map.of(MemberAnnouncer.VERSION, "1"));
    }

    private HazelcastInstance foreign(int port, String member, Map<String, String> attributes) throws Exception {
        var config = ConfigUtil.loadConfig().setProperty("hazelcast.phone.home.enabled", "false");
        attributes.forEach(config.getMemberAttributeConfig()::setAttribute);
        config.setClusterName(name);
        config.getNetworkConfig().setPort(port);
        config.getNetworkConfig().getJoin().getMulticastConfig().setEnabled(false);
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).addMember(member);
        HazelcastClusterManager manager = new HazelcastClusterManager(config);
        others.add(of(Vertx.builder().withClusterManager(manager).buildClustered()));
        return manager.getHazelcastInstance();
    }

    private static <T> T of(Future<T> future) throws TimeoutException {
        return future.await(60, TimeUnit.SECONDS);
    }
}
