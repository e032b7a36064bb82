package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.membership.HazelcastSettings;
import io.tocsin.membership.LocalMember;
import io.tocsin.membership.Membership;
import io.tocsin.membership.MembershipFixtures;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Alert;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.owner.ClusterRouter;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.port.PortFixtures;
import io.tocsin.monitor.port.Query;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.record.PackedTelemetry;
import io.tocsin.record.RecordingSettings;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.History;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two members on one store. Each forwards what it receives to the owner of the cluster. Their processes are shared by all
 * tests; their lanes, names and store are new for each.
 */
@Timeout(600)
@Slow
class TwoMembersTest {
    private static final int LANES = 2;
    private static final String RULE = """
            rule "memory is high"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then
                insertLogical(Finding.of("memory_usage", $u).warning("high"));
            end
            rule "node is silent"
            when
                $s : Source(check == null, silent)
            then
                insertLogical(Finding.of("node_silent", $s.node()).warning("silent"));
            end
            """;

    @TempDir
    Path data;

    private Store store;
    private final FixedOwnership ownership = new FixedOwnership();
    private final Map<String, byte[]> blocks = new ConcurrentHashMap<>();
    private final ReadingHandover handover = new ReadingHandover() {
        @Override
        public boolean hasReaders() {
            return others;
        }

        @Override
        public boolean write(String cluster, long epoch, int number, byte[] block) {
            assertThat(epoch).isPositive();
            if (handoverFails) {
                failedWriters.add(epoch);
                return false;
            }
            if (epochs.merge(cluster, epoch, Math::max) == epoch) {
                blocks.put(cluster + number, block);
            }
            return true;
        }

        @Override
        public List<byte[]> read(String cluster, long before) {
            assertThat(epochs.getOrDefault(cluster, 0L)).isLessThan(before);
            handoverDelay.join();
            return IntStream.range(0, blocks.size())
                    .mapToObj(number -> blocks.get(cluster + number))
                    .takeWhile(Objects::nonNull)
                    .toList();
        }

        @Override
        public void deleteBefore(String cluster, long before) {
            if (epochs.getOrDefault(cluster, 0L) < before) {
                blocks.keySet().removeIf(block -> block.startsWith(cluster));
            }
        }
    };
    private final Map<String, Long> epochs = new ConcurrentHashMap<>();
    private volatile boolean others = true;
    /** No write succeeds, as of a member that is killed before. */
    private volatile boolean handoverFails;

    /** The epochs of the owners whose writes have failed. */
    private final Set<Long> failedWriters = ConcurrentHashMap.newKeySet();

    /** Until this completes, members block while they open a cluster. */
    private volatile CompletableFuture<Void> handoverDelay = CompletableFuture.completedFuture(null);

    private static final List<Membership> processes = new ArrayList<>();
    private static final List<Vertx> buses = new ArrayList<>();
    private static final AtomicInteger memberNumber = new AtomicInteger();
    private static RuleSet rules;

    private final List<Member> members = new ArrayList<>();
    private final AtomicReference<Instant> now = new AtomicReference<>(MonitorFixture.START);
    private Member east;
    private Member west;

    private record Member(
            Vertx vertx, String name, SimpleMeterRegistry registry, List<String> deployments, TestPorts ports) {
        void send(Telemetry... messages) throws Exception {
            get(vertx.eventBus().request(Address.INTAKE, new TelemetryBatch(List.of(messages)), Address.LOCAL));
        }

        <R> R ask(Query<R> query) {
            return repeated(() -> ports.queries.caller().ask(query));
        }

        JsonObject request(String address, JsonObject body, DeliveryOptions options) {
            return repeated(() -> vertx.eventBus().<JsonObject>request(address, body.copy(), options))
                    .body();
        }

        /** Repeats a request while the cluster changes its owner or the owner does not answer, as clients do. */
        private static <R> R repeated(Supplier<Future<R>> request) {
            return await().ignoreExceptionsMatching(fault ->
                            fault.getCause() instanceof ReplyException reply && reply.failureCode() == Failure.BUSY)
                    .until(() -> get(request.get()), Objects::nonNull);
        }

        double count(String counter) {
            return registry.find(counter).counters().stream()
                    .mapToDouble(io.micrometer.core.instrument.Counter::count)
                    .sum();
        }
    }

    @BeforeAll
    static void startProcesses() throws Exception {
        rules = RuleSet.of(Map.of("threshold/memory.drl", MonitorFixture.HEADER + RULE));
        startProcess(List.of());
        startProcess(List.of(processes.get(0).address()));
        await().until(() -> processes.get(0).size() == 2);
    }

    private static void startProcess(List<String> others) throws Exception {
        HazelcastSettings settings = MembershipFixtures.hazelcastSettings(
                true, "two-members", "127.0.0.1", io.tocsin.FreePorts.free(), others);
        Membership process = new Membership(
                settings,
                LocalMember.of("test", true, () -> MonitorFixture.START),
                new VertxOptions(),
                new SimpleMeterRegistry());
        processes.add(process);
        Vertx vertx = get(process.start());
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        buses.add(vertx);
    }

    @AfterAll
    static void stopProcesses() throws Exception {
        for (Membership process : processes) {
            get(process.stop());
        }
        rules.close();
    }

    @BeforeEach
    void begin() throws Exception {
        store = TestStores.sqlite(data);
        east = member(buses.get(0));
        west = member(buses.get(1));
    }

    @AfterEach
    void end() throws Exception {
        for (Member member : members) {
            for (String deployment : member.deployments()) {
                get(member.vertx().undeploy(deployment));
            }
        }
        store.close();
    }

    private Member member(Vertx vertx) throws Exception {
        String name = "member-" + memberNumber.incrementAndGet() + ":1";
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        List<String> deployments = new ArrayList<>();
        Ownership view = ownership.of(name);
        ClusterDirectory directory = new ClusterDirectory(LANES, Set.of());
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 1000, 2000, TelemetrySettings.TIMING_WINDOW);
        LaneSettings lane = TestLanes.settings(rules, telemetry, 2000);
        var services = TestLanes.services(store, directory, now::get, registry, view, handover);
        for (int number = 0; number < LANES; number++) {
            deployments.add(get(TestLanes.deploy(vertx, number, lane, services)));
        }
        TestPorts ports = TestPorts.create();
        deployments.add(
                0,
                get(vertx.deployVerticle(new ClusterRouter(
                        directory, store, telemetry, view, registry, ports.commands, ports.queries))));
        Member member = new Member(vertx, name, registry, deployments, ports);
        members.add(member);
        return member;
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private static ResourceUsage memory(String cluster, String node, double percent) {
        return memory(cluster, node, percent, Duration.ofHours(1));
    }

    private static ResourceUsage memory(String cluster, String node, double percent, Duration ttl) {
        return new ResourceUsage(
                SampleTelemetry.head(cluster, node, MonitorFixture.START, ttl),
                ResourceType.MEMORY,
                percent,
                null,
                null);
    }

    /** Advances the time in steps too short to look like a pause of the process. */
    private void advanceTime(Duration time, Member owner, String cluster) throws Exception {
        for (Instant end = now.get().plus(time); now.get().isBefore(end); ) {
            now.updateAndGet(at -> at.plusSeconds(5));
            owner.send(trace(cluster));
        }
    }

    private static DebugTrace trace(String cluster) {
        return new DebugTrace(
                SampleTelemetry.head(cluster, "n1", MonitorFixture.START, Duration.ofHours(1)),
                "store",
                "slow",
                Map.of());
    }

    private List<Alert> alerts() {
        return store.history()
                .alerts(new History.Query(Set.of(), Set.of(), null, null, null, null, 1000))
                .alerts();
    }

    private static List<String> clustersWithOwner(JsonArray answer) {
        return answer.stream()
                .map(one -> (JsonObject) one)
                .map(one -> one.getString("cluster") + " at " + one.getString("owner"))
                .toList();
    }

    @Test
    void batchIsEvaluatedByTheOwnersOfItsClusters() throws Exception {
        ownership.assign("c1", east.name());
        ownership.assign("c2", west.name());

        east.send(memory("c1", "n1", 90), memory("c2", "n2", 95), memory("c1", "n3", 99));
        west.send(memory("c1", "n4", 91));

        assertThat(alerts()).extracting(Alert::subject).containsExactlyInAnyOrder("n1", "n2", "n3", "n4");
        List<String> both = List.of("c1 at " + east.name(), "c2 at " + west.name());
        // the list lacks a member that does not answer in time
        await().untilAsserted(() ->
                assertThat(clustersWithOwner(east.ask(Query.clusters()))).isEqualTo(both));
        await().untilAsserted(() ->
                assertThat(clustersWithOwner(west.ask(Query.clusters()))).isEqualTo(both));
    }

    @Test
    void blockedLaneDoesNotDelayTheOthersOfItsMember() throws Exception {
        ClusterDirectory lanes = new ClusterDirectory(LANES, Set.of());
        String other = IntStream.range(1, 20)
                .mapToObj(number -> "c" + number)
                .filter(one -> lanes.laneOf(one) != lanes.laneOf("c0"))
                .findFirst()
                .orElseThrow();
        ownership.assign("c0", east.name());
        ownership.assign(other, east.name());
        west.send(memory(other, "n1", 40));
        handoverDelay = new CompletableFuture<>();
        List<Future<?>> waiting = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            waiting.add(west.vertx()
                    .eventBus()
                    .request(Address.INTAKE, new TelemetryBatch(List.of(memory("c0", "n" + i, 40))), Address.LOCAL));
        }

        west.vertx()
                .eventBus()
                .request(Address.INTAKE, new TelemetryBatch(List.of(memory(other, "n2", 40))), Address.LOCAL)
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        assertThat(waiting).noneMatch(Future::isComplete);
        handoverDelay.complete(null);
        get(Future.all(waiting));
    }

    @Test
    void noTelemetryIsLostWhenAClusterMoves() throws Exception {
        ownership.assign("c1", east.name());
        west.send(memory("c1", "n1", 90));
        String id = alerts().get(0).id();
        List<Future<?>> sent = new ArrayList<>();
        for (int i = 2; i < 60; i++) {
            if (i == 30) {
                ownership.assign("c1", west.name());
            }
            Vertx sender = (i % 2 == 0 ? east : west).vertx();
            sent.add(sender.eventBus()
                    .request(Address.INTAKE, new TelemetryBatch(List.of(memory("c1", "n" + i, 90))), Address.LOCAL));
        }
        get(Future.all(sent));

        assertThat(alerts()).hasSize(59).extracting(Alert::id).contains(id).doesNotHaveDuplicates();
        await().untilAsserted(() ->
                assertThat(clustersWithOwner(east.ask(Query.clusters()))).containsExactly("c1 at " + west.name()));
        assertThat(get(west.ports().queries.caller().ask(Query.clusters()))
                        .getJsonObject(0)
                        .getInteger("open_alerts"))
                .isEqualTo(59);
    }

    @Test
    void nextOwnerOpensAClusterThatSendsNothing() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 90));

        ownership.assign("c1", west.name());

        await().untilAsserted(() ->
                assertThat(clustersWithOwner(west.ask(Query.clusters()))).containsExactly("c1 at " + west.name()));
    }

    @Test
    void ownerThatLostItsLeaseClaimsAnIdleClusterAgain() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40));
        long epoch = store.claim("c1").epoch();
        store.release("c1", epoch);

        await().untilAsserted(() -> assertThat(store.leases().ofClusters().get("c1"))
                .satisfies(held -> assertThat(held.place()).isNotNull())
                .satisfies(held -> assertThat(held.epoch()).isGreaterThan(epoch)));
        await().untilAsserted(() ->
                assertThat(clustersWithOwner(west.ask(Query.clusters()))).containsExactly("c1 at " + east.name()));
    }

    @Test
    void clusterThatFailedToOpenIsReleasedWhenItMoves() throws Exception {
        ownership.assign("c1", east.name());
        handoverDelay = CompletableFuture.failedFuture(new IllegalStateException("a fault"));
        assertThatThrownBy(() -> east.send(memory("c1", "n1", 40))).isNotNull();
        assertThat(store.leases().ofClusters().get("c1").place()).isNotNull();

        ownership.assign("c1", "absent:1");

        await().untilAsserted(() ->
                assertThat(store.leases().ofClusters().get("c1").place()).isNull());
    }

    @Test
    void clusterThatWasClaimedWithoutAnAnswerIsReleasedWhenItMoves() throws Exception {
        ownership.assign("c1", east.name());
        handoverDelay = CompletableFuture.failedFuture(new IllegalStateException("a fault"));
        assertThatThrownBy(() -> east.send(memory("c1", "n1", 40))).isNotNull();
        TestStores.claimUnnoticed(data, "c1");

        ownership.assign("c1", "absent:1");

        await().until(() -> !TestStores.isHeld(data, "c1"));
    }

    @Test
    void nextOwnerHasThePreviousReadings() throws Exception {
        ownership.assign("c1", east.name());
        List<Telemetry> readings = new ArrayList<>();
        for (int i = 0; i < 1200; i++) {
            readings.add(memory("c1", "n" + i, 40));
        }
        east.send(readings.toArray(Telemetry[]::new));
        east.send(memory("c1", "n7", 55));
        // members with one store object share its leases, so the release must come first
        ownership.assign("c1", "absent:1");
        await().until(() -> store.leases().ofClusters().get("c1").place() == null);
        assertThat(blocks).hasSize(3);

        ownership.assign("c1", west.name());

        Query<JsonArray> query = Query.readings("c1");
        await().untilAsserted(() -> assertThat(west.ask(query)).hasSize(1200));
        assertThat(west.ask(query).stream()
                        .map(one -> (JsonObject) one)
                        .filter(one -> one.getString("node").equals("n7")))
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.getDouble("usage_percent")).isEqualTo(55);
                    assertThat(one.getString("received_at")).isEqualTo(MonitorFixture.START.toString());
                });
    }

    @Test
    void replicatedReadingsOfRemovedNodesGiveWayToOthers() throws Exception {
        ownership.assign("c1", east.name());
        for (int generation = 0; generation < 3; generation++) {
            List<Telemetry> gone = new ArrayList<>();
            List<Telemetry> readings = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                gone.add(new SystemState(
                        SampleTelemetry.head("c1", "n" + (generation - 1) + "-" + i, MonitorFixture.START, null),
                        SystemState.NODE_GONE,
                        Map.of()));
                readings.add(memory("c1", "n" + generation + "-" + i, 40));
            }
            if (generation > 0) {
                east.send(gone.toArray(Telemetry[]::new));
            }
            east.send(readings.toArray(Telemetry[]::new));
            String last = "n" + generation + "-399";
            await().until(() -> replicatedNodes().contains(last));
        }

        assertThat(replicatedNodes()).hasSize(400).allMatch(node -> node.startsWith("n2-"));
        assertThat(blocks).hasSize(1);
    }

    private Set<String> replicatedNodes() throws Exception {
        Set<String> nodes = new HashSet<>();
        for (byte[] block : blocks.values()) {
            PackedTelemetry.read(block).forEach(reading -> nodes.add(reading.node()));
        }
        return nodes;
    }

    @Test
    void alertResolvedByAPersonStaysResolvedAfterATakeover() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 90), memory("c1", "n2", 40));
        await().until(() -> blocks.size() == 1);
        now.set(MonitorFixture.START.plus(Duration.ofHours(2)));
        String id = alerts().stream()
                .filter(one -> one.alertType().equals("memory_usage"))
                .findFirst()
                .orElseThrow()
                .id();
        JsonObject command = new JsonObject().put("alert_id", id).put("resolved_by", "ann");
        // refused while the reading is fresh; an answer may be too late
        await().until(() -> {
            get(west.vertx()
                    .eventBus()
                    .request(Address.COMMAND_RESOLVE, command)
                    .otherwiseEmpty());
            return alerts().stream().noneMatch(one -> one.id().equals(id) && one.open());
        });
        // what an owner leaves that dies
        await().until(() -> blocks.containsKey("c10")
                && PackedTelemetry.read(blocks.get("c10")).size() == 1);

        ownership.assign("c1", west.name());

        Query<JsonArray> query = Query.readings("c1");
        await().untilAsserted(() -> assertThat(west.ask(query)).hasSize(1));
        assertThat(alerts())
                .filteredOn(one -> one.alertType().equals("memory_usage"))
                .extracting(Alert::open)
                .containsExactly(false);
    }

    @Test
    void alertThatResolvedJustBeforeItsOwnerDiedStaysResolved() throws Exception {
        ownership.assign("c1", east.name());
        // so short that the store does not keep the later reading
        Duration ttl = Duration.ofMinutes(5);
        east.send(memory("c1", "n1", 90, ttl), memory("c1", "n2", 40));
        await().until(() -> blocks.size() == 1);
        handoverFails = true;
        now.set(MonitorFixture.START.plusSeconds(1));
        east.send(new ResourceUsage(
                SampleTelemetry.head("c1", "n1", now.get(), ttl), ResourceType.MEMORY, 40, null, null));
        assertThat(alerts()).extracting(Alert::open).containsExactly(false);

        ownership.assign("c1", west.name());

        Query<JsonArray> query = Query.readings("c1");
        await().untilAsserted(() -> assertThat(west.ask(query))
                .extracting(one -> ((JsonObject) one).getString("node"))
                .containsExactly("n2"));
        assertThat(alerts()).extracting(Alert::open).containsExactly(false);
    }

    @Test
    void readingsSurviveAnOwnerThatCouldNotReplicateThem() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40));
        await().until(() -> blocks.size() == 1);
        ownership.assign("c1", "absent:1");
        await().until(() -> store.leases().ofClusters().get("c1").place() == null);
        handoverFails = true;
        ownership.assign("c1", west.name());
        await().until(() -> !failedWriters.isEmpty());

        ownership.assign("c1", east.name());

        Query<JsonArray> query = Query.readings("c1");
        await().untilAsserted(() -> assertThat(east.ask(query)).hasSize(1));
    }

    @Test
    void silentSourcesStaySilentAfterATakeover() throws Exception {
        ownership.assign("c1", east.name());
        Duration brief = Duration.ofMinutes(1);
        east.send(memory("c1", "n1", 40, brief), memory("c1", "n2", 90, brief));
        await().until(() -> blocks.size() == 1);
        advanceTime(brief, east, "c1");
        await().until(() -> alerts().size() == 3);
        String alertType = "node_silent";

        ownership.assign("c1", west.name());

        Query<JsonArray> query = Query.readings("c1");
        await().untilAsserted(() -> assertThat(west.ask(query)).hasSize(2));
        now.updateAndGet(at -> at.plusSeconds(1));
        await().untilAsserted(() -> assertThat(fresh(west.ask(query))).containsOnly(false));
        assertThat(alerts())
                .filteredOn(one -> one.alertType().equals(alertType))
                .hasSize(2)
                .allMatch(Alert::open);
    }

    @Test
    void sourcesDoNotFallSilentDuringASlowRestore() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40, Duration.ofMinutes(1)));
        await().until(() -> blocks.size() == 1);
        handoverDelay = new CompletableFuture<>();
        ownership.assign("c1", west.name());
        await().until(() -> handoverDelay.getNumberOfDependents() > 0);

        now.updateAndGet(at -> at.plus(Duration.ofMinutes(2)));
        // the lane notices the time before it has the cluster
        west.ask(Query.clusters());
        handoverDelay.complete(null);

        west.send(trace("c1"));
        assertThat(alerts()).isEmpty();
    }

    @Test
    void emptyClusterIsForgotten() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40));
        assertThat(store.clusters()).containsExactly("c1");
        await().until(() -> !blocks.isEmpty());
        now.set(MonitorFixture.START.plus(Duration.ofHours(25)));
        east.send(trace("c1"));
        now.set(MonitorFixture.START.plus(Duration.ofHours(28)));
        await().until(() -> store.clusters().isEmpty());
        assertThat(blocks).isEmpty();
    }

    @Test
    void sourcesDoNotFallSilentDuringAPauseOfTheProcess() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40));
        now.set(MonitorFixture.START.plus(Duration.ofHours(2)));
        // received now; the lane may detect the pause before, in its timer
        east.send(new ResourceUsage(
                SampleTelemetry.head("c1", "n2", now.get(), Duration.ofHours(1)), ResourceType.MEMORY, 40, null, null));
        assertThat(fresh(east.ask(Query.readings("c1")))).contains(false);
        assertThat(alerts()).isEmpty();
    }

    @Test
    void readingsReachAMemberThatJoinsLaterAndOneThatIsLeftAlone() throws Exception {
        others = false;
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40));
        Query<JsonArray> query = Query.readings("c1");
        assertThat(east.ask(query)).hasSize(1);
        others = true;
        east.send(memory("c1", "n2", 50));
        await().until(() -> blocks.containsKey("c10")
                && PackedTelemetry.read(blocks.get("c10")).size() == 2);
        handoverFails = true;
        ownership.assign("c1", "absent:1");
        others = false;

        ownership.assign("c1", west.name());

        await().untilAsserted(() -> assertThat(west.ask(query)).hasSize(2));
    }

    @Test
    void memberThatIsLeftAloneEmptiesItsCopy() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 99));
        await().until(() -> PackedTelemetry.read(blocks.getOrDefault("c10", PackedTelemetry.of(List.of())))
                        .size()
                == 1);

        others = false;

        await().until(() -> PackedTelemetry.read(blocks.get("c10")).isEmpty());
    }

    /** An earlier release leaves such a copy. The node recovers soon after it was made, or much later. */
    @ParameterizedTest
    @ValueSource(ints = {5, 120})
    void oldCopyDoesNotReplaceALaterReading(int seconds) throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 99), memory("c1", "n2", 40));
        await().until(() -> blocks.containsKey("c10")
                && PackedTelemetry.read(blocks.get("c10")).size() == 2);
        handoverFails = true;
        advanceTime(Duration.ofSeconds(seconds), east, "c1");
        east.send(new ResourceUsage(
                SampleTelemetry.head("c1", "n1", now.get(), Duration.ofHours(1)), ResourceType.MEMORY, 40, null, null));
        advanceTime(Duration.ofMinutes(3), east, "c1");

        ownership.assign("c1", west.name());

        await().untilAsserted(() -> assertThat(west.ask(Query.readings("c1")))
                .extracting(one -> ((JsonObject) one).getDouble("usage_percent"))
                .containsExactly(40.0, 40.0));
        assertThat(alerts()).singleElement().matches(alert -> !alert.open());
    }

    @Test
    void readingsAreReplicatedWhileTheOwnerLives() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40));
        await().until(() -> blocks.size() == 1);

        assertThat(PackedTelemetry.read(blocks.get("c10"))).containsExactly(memory("c1", "n1", 40));
    }

    @Test
    void sourcesDoNotFallSilentForAMemberInTheMinority() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40));
        Query<JsonArray> query = Query.readings("c1");

        ownership.minority(true);
        await().until(() -> east.ask(Query.clusters()).getJsonObject(0).getBoolean("frozen"));
        now.set(MonitorFixture.START.plus(Duration.ofHours(2)));
        east.send(memory("c1", "n2", 40));
        assertThat(fresh(east.ask(query))).containsOnly(true);

        ownership.minority(false);
        await().untilAsserted(() -> assertThat(fresh(east.ask(query))).contains(false));
    }

    private static List<Boolean> fresh(JsonArray readings) {
        return readings.stream()
                .map(one -> ((JsonObject) one).getBoolean("fresh"))
                .toList();
    }

    @Test
    void acknowledgementSentToAnyMemberReachesTheOwner() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 90));
        JsonObject ack = new JsonObject()
                .put("alert_id", alerts().get(0).id())
                .put("acknowledged_by", "ann")
                .put("ack_message", "on it");

        for (int i = 0; i < 4; i++) {
            JsonObject alert = (i % 2 == 0 ? west : east).request(Address.COMMAND_ACK, ack, new DeliveryOptions());
            assertThat(alert.getString("state")).isEqualTo("acknowledged");
        }

        assertThat(alerts().get(0).ack().by()).isEqualTo("ann");
        JsonObject unknown = ack.copy().put("alert_id", "unknown-1");
        assertThatThrownBy(() -> get(west.vertx().eventBus().request(Address.COMMAND_ACK, unknown)))
                .hasMessageContaining("there is no alert unknown-1");
    }

    /** As while the owner cannot write to the store. */
    @Test
    void alertThatOnlyItsOwnerKnowsCanBeAcknowledgedThroughAnotherMember() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 90));
        Command ack = PortFixtures.acknowledge(alerts().get(0).id(), "ann", "", Duration.ofHours(1), null);
        for (String deployment : west.deployments()) {
            get(west.vertx().undeploy(deployment));
        }
        west.deployments().clear();
        Store complete = store;
        try (Store withoutAlerts = TestStores.sqlite(data.resolve("other"))) {
            store = withoutAlerts;
            Member other = member(west.vertx());

            // its owner may not answer in time
            JsonObject alert =
                    await().until(() -> get(other.ports().commands.caller().execute(ack)), Objects::nonNull);

            assertThat(alert.getString("state")).isEqualTo("acknowledged");
            for (String deployment : other.deployments()) {
                get(other.vertx().undeploy(deployment));
            }
            other.deployments().clear();
        } finally {
            store = complete;
        }
    }

    @Test
    void alertIsNotCalledUnknownWhileAMemberDoesNotAnswer() {
        ownership.of("silent:1");
        JsonObject ack = new JsonObject().put("alert_id", "a-1").put("acknowledged_by", "ann");

        assertThatThrownBy(() -> get(west.vertx().eventBus().request(Address.COMMAND_ACK, ack)))
                .hasMessageContaining("alert a-1 was not found, but not all members answered")
                .cause()
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        reply -> assertThat(reply.failureCode()).isEqualTo(Failure.BUSY));
    }

    @Test
    void unknownQueryOfAnotherMemberIsRefused() {
        JsonObject later = new JsonObject().put("what", "forecast");
        assertThatThrownBy(() -> get(east.vertx().eventBus().request(Address.MEMBER_QUERY + east.name(), later)))
                .hasMessageContaining("what: \"forecast\" is not a query that this member knows");
    }

    /** The sender then tries again, as the owner may be about to change. */
    @Test
    void commandForAClusterOfAnotherMemberIsReturned() throws Exception {
        ownership.assign("c1", west.name());
        JsonObject ack = new JsonObject()
                .put("what", "ack")
                .put("cluster", "c1")
                .put("alert_id", "a-1")
                .put("acknowledged_by", "ann");

        assertThatThrownBy(() -> get(west.vertx().eventBus().request(Address.MEMBER_COMMAND + east.name(), ack)))
                .cause()
                .isInstanceOfSatisfying(
                        ReplyException.class,
                        reply -> assertThat(reply.failureCode()).isEqualTo(Failure.ELSEWHERE));
    }

    @Test
    void queryAboutAClusterIsAnsweredByItsOwner() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 90));

        JsonArray readings = west.ask(Query.readings("c1"));

        assertThat(readings).hasSize(1);
        ownership.assign("c9", east.name());
        assertThatThrownBy(() -> west.ask(Query.readings("c9"))).hasMessageContaining("there is no cluster c9");
    }

    @Test
    void incompleteQueriesOfMembersAreRefused() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 90));

        for (JsonObject query : List.of(
                new JsonObject().put("what", "incident"),
                new JsonObject().put("what", "history").put("cluster", "c1"),
                new JsonObject().put("what", "history").put("cluster", "c1").put("since_ms", "an hour"))) {
            assertThatThrownBy(() -> get(west.vertx().eventBus().request(Address.MEMBER_QUERY + east.name(), query)))
                    .hasMessageContaining("a field of the query is missing or has the wrong type");
        }
    }

    @Test
    void ownerMayTakeSecondsToAnswerWhyARuleDoesNotFire() throws Exception {
        String slow = ownership.of("slow:1").self();
        ownership.assign("c1", slow);
        JsonObject result = new JsonObject().put("cluster", "c1");
        get(east.vertx()
                .eventBus()
                .consumer(
                        Address.MEMBER_QUERY + slow,
                        asked -> east.vertx()
                                .setTimer(
                                        2000,
                                        timer -> asked.reply(
                                                new JsonArray().add(new JsonObject().put("result", result)))))
                .completion());

        JsonObject answer = east.ask(Query.whyNot("memory is high", null, "c1"));

        assertThat(answer).isEqualTo(result);
    }

    /** This member has received no telemetry of it. */
    @Test
    void queryWithoutAClusterIsAboutTheOnlyOne() throws Exception {
        ownership.assign("c1", east.name());
        east.send(memory("c1", "n1", 40));
        // the members then read the clusters from the store
        ownership.assign("c1", east.name());

        Query<JsonObject> query = Query.whyNot("memory is high", null, null);
        await().ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(west.ask(query).getString("cluster")).isEqualTo("c1"));
    }

    @Test
    void errorForAnUnreachableOwnerNamesNoAddressOfTheBus() {
        ownership.assign("c1", ownership.of("gone:1").self());
        Query<JsonObject> query = Query.whyNot("memory is high", null, "c1");
        assertThatThrownBy(() -> get(east.ports().queries.caller().ask(query)))
                .hasMessageEndingWith("no response, try again in a second");
    }

    /** An older member answers an unknown query with its rules. */
    @Test
    void olderMemberThatDoesNotKnowAQueryIsIgnored() throws Exception {
        ownership.assign("c1", east.name());
        ownership.assign("c2", east.name());
        east.send(memory("c1", "n1", 40), memory("c2", "n2", 40));
        JsonObject rules = new JsonObject().put("rules", new JsonArray());
        get(east.vertx()
                .eventBus()
                .consumer(
                        Address.MEMBER_QUERY + ownership.of("older:1").self(),
                        asked -> asked.reply(new JsonArray().add(new JsonObject().put("result", rules))))
                .completion());

        JsonObject answer = east.ask(Query.whyNot("memory is high", "n2", null));

        assertThat(answer.getString("cluster")).isEqualTo("c2");
    }

    @Test
    void repeatedBatchIsEvaluatedOnce() throws Exception {
        ownership.assign("c1", east.name());
        Buffer packet = Buffer.buffer(PackedTelemetry.of(List.of(trace("c1"))));
        DeliveryOptions options = new DeliveryOptions()
                .addHeader("from", "sender-1")
                .addHeader("seq", "7")
                .addHeader("clusters", "c1");
        String address = Address.MEMBER_TELEMETRY + east.name();

        get(west.vertx().eventBus().request(address, packet, options));
        get(west.vertx().eventBus().request(address, packet, options));

        assertThat(TestStores.diagnostics(store, "c1", DebugTrace.TYPE, 10)).hasSize(1);
        assertThat(east.count("tocsin_forwarded_twice_total")).isEqualTo(1);
    }

    @Test
    void batchOfAClusterOfAnotherMemberIsReturned() throws Exception {
        ownership.assign("c1", west.name());
        DeliveryOptions options = new DeliveryOptions()
                .addHeader("from", "sender-1")
                .addHeader("seq", "7")
                .addHeader("clusters", "c1");

        JsonArray refused = get(west.vertx()
                        .eventBus()
                        .<JsonArray>request(
                                Address.MEMBER_TELEMETRY + east.name(),
                                Buffer.buffer(PackedTelemetry.of(List.of(memory("c1", "n1", 90)))),
                                options))
                .body();

        assertThat(refused).containsExactly("c1");
        assertThat(alerts()).isEmpty();
    }

    @Test
    void invalidBatchesAreRejectedAndCounted() throws Exception {
        byte[] damaged = PackedTelemetry.of(List.of(memory("c1", "n1", 90)));
        damaged[damaged.length - 1] ^= 1;
        DeliveryOptions options = new DeliveryOptions()
                .addHeader("from", "sender-1")
                .addHeader("seq", "7")
                .addHeader("clusters", "c1");
        String address = Address.MEMBER_TELEMETRY + east.name();

        for (Object body : List.of(Buffer.buffer(damaged), Buffer.buffer("garbage"), "text", new JsonObject())) {
            assertThatThrownBy(() -> get(west.vertx().eventBus().request(address, body, options)))
                    .hasMessageNotContaining("Exception");
        }
        assertThatThrownBy(() -> get(west.vertx().eventBus().request(address, Buffer.buffer(damaged))))
                .hasMessageContaining("headers");

        assertThat(east.count("tocsin_intake_refused_total")).isEqualTo(5);
    }
}
