package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Garbage;
import io.tocsin.Slow;
import io.tocsin.bus.Address;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.owner.ClusterRouter;
import io.tocsin.monitor.port.Query;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.record.RecordingSettings;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.FencedException;
import io.tocsin.store.History;
import io.tocsin.store.LeaseHeldException;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.tocsin.store.Transaction;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.lang.ref.WeakReference;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lane whose store is slow or fails. */
@Slow
class SlowStoreTest {
    private static final String NODE_IS_SILENT = """
            rule "node is silent"
            when
                $s : Source(check == null, silent)
            then
                insertLogical(Finding.of("node_silent", $s).warning("silent"));
            end
            """;

    private static final String LOAD_STAYS_HIGH = """
            rule "load stays high"
            when
                $m : Metric(name == "load", value > 5)
            then
                insertLogical(Finding.of("load", $m).warning("high").holdFor("30s"));
            end
            """;

    @TempDir
    Path data;

    private final Vertx vertx = Vertx.vertx();
    private Store sqlite;
    /** The commits to complete by hand, while {@link #holdCommits} is set. */
    private final Queue<CompletableFuture<Void>> heldCommits = new ConcurrentLinkedQueue<>();

    /** A permit for each claim of a cluster. */
    private final Semaphore claims = new Semaphore(100);

    private final ClusterDirectory directory = new ClusterDirectory(1, Set.of());
    private volatile boolean holdCommits;
    private volatile boolean holdReleases;
    /** A cluster whose state in the store cannot be restored. */
    private volatile String damaged;
    /** A cluster that another process holds. */
    private volatile String held;

    private volatile boolean full;
    /** The time without {@link #jumps}. */
    private volatile Instant now = MonitorFixture.START;

    private volatile Duration jumps = Duration.ZERO;
    private volatile SilenceIndex silences = SilenceIndex.NONE;
    /** The number of times that a lane looked for clusters to open, which it does once a tick. */
    private final AtomicInteger ticks = new AtomicInteger();

    /** Without any, the thread of the lane blocks in its next tick. */
    private final Semaphore tickPermits = new Semaphore(Integer.MAX_VALUE);

    private LaneSettings settings;
    private LaneVerticle.Services services;
    private String lane;
    private RuleSet rules;

    private final TestPorts ports = TestPorts.create();

    @BeforeEach
    void begin() throws Exception {
        sqlite = TestStores.sqlite(data);
        rules = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH + LOAD_STAYS_HIGH + NODE_IS_SILENT);
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        Store store = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(),
                new Class<?>[] {Store.class},
                (proxy, method, args) -> callStore(method, args));
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 10, 10, TelemetrySettings.TIMING_WINDOW);
        settings = TestLanes.settings(rules, telemetry, 10);
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        services = new LaneVerticle.Services(
                store,
                directory,
                () -> now,
                () -> jumps,
                registry,
                any -> false,
                Ownership.alone(null),
                ReadingHandover.NONE,
                null,
                () -> silences);
        lane = get(TestLanes.deploy(vertx, 0, settings, services));
        get(vertx.deployVerticle(new ClusterRouter(
                directory, store, telemetry, Ownership.alone(null), registry, ports.commands, ports.queries)));
    }

    private Object callStore(Method method, Object[] args) throws Throwable {
        if (holdReleases && method.getName().equals("release")) {
            return new CompletableFuture<Void>();
        }
        if (holdCommits && method.getName().equals("commit")) {
            CompletableFuture<Void> answer = new CompletableFuture<>();
            heldCommits.add(answer);
            return answer.thenCompose(any -> sqlite.commit((Transaction) args[0], (Runnable) args[1]));
        }
        if (full && method.getName().equals("full")) {
            return true;
        }
        if (method.getName().equals("reachable")) {
            ticks.incrementAndGet();
            tickPermits.acquire();
        }
        if (method.getName().equals("claim")) {
            claims.acquire();
            if (args[0].equals(damaged)) {
                throw new IllegalStateException("damaged");
            }
            if (args[0].equals(held)) {
                throw new LeaseHeldException(held, "other:1");
            }
        }
        try {
            return method.invoke(sqlite, args);
        } catch (InvocationTargetException fault) {
            throw fault.getCause();
        }
    }

    @AfterEach
    void end() throws Exception {
        get(vertx.close());
        rules.close();
        sqlite.close();
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private Future<Message<Object>> send() {
        return send(SampleTelemetry.memory("n1", 0, 95));
    }

    private Future<Message<Object>> send(Telemetry... telemetry) {
        return vertx.eventBus().request(Address.INTAKE, new TelemetryBatch(List.of(telemetry)), Address.LOCAL);
    }

    /** The types and nodes of the alerts that have fired. */
    private List<String> fired() {
        return sqlite
                .history()
                .alerts(new History.Query(Set.of(), Set.of(), null, null, null, null, 10))
                .alerts()
                .stream()
                .filter(alert -> alert.firedAt() != null)
                .map(alert -> alert.alertType() + " " + alert.node())
                .toList();
    }

    private Future<Message<JsonObject>> acknowledge() {
        String id = sqlite.history()
                .alerts(new History.Query(Set.of(), Set.of(), null, null, null, null, 1))
                .alerts()
                .get(0)
                .id();
        return vertx.eventBus()
                .request(
                        Address.COMMAND_ACK,
                        new JsonObject().put("alert_id", id).put("acknowledged_by", "ann"));
    }

    /** Returns once the router has given all earlier telemetry to the lane: it answers this request itself. */
    private void awaitRouter() {
        Future<?> invalid = vertx.eventBus().request(Address.COMMAND_ACK, "invalid");
        assertThatThrownBy(() -> get(invalid)).hasMessageContaining("expected a JSON object");
    }

    /** Returns once the lane has processed all earlier requests. */
    private void awaitIdleLane() throws Exception {
        get(ports.queries.caller().ask(Query.clusters()));
    }

    @Test
    void stoppingLaneDoesNotClaimItsClustersAgain() throws Exception {
        get(send());
        int permits = claims.availablePermits();
        holdReleases = true;

        // waits a second for the release, while the lane's timers go on
        get(vertx.undeploy(lane));

        assertThat(claims.availablePermits()).isEqualTo(permits);
    }

    @Test
    void laneStartsWithoutAClusterThatCannotBeRestoredAndTriesItAgain() throws Exception {
        get(vertx.undeploy(lane));
        damaged = "a";
        directory.replaceKnown(Set.of("a", "default"));

        lane = get(TestLanes.deploy(vertx, 0, settings, services));

        get(send());
        assertThat(sqlite.clusters()).containsExactly("default");
        damaged = null;
        now = now.plusSeconds(2);
        await().until(() -> sqlite.clusters().contains("a"));
    }

    /** Each claim blocks the lane, and many batches may wait until another member releases their cluster. */
    @Test
    void batchesOfAClusterThatAnotherProcessHoldsDoNotClaimItEach() throws Exception {
        held = "b";
        int permits = claims.availablePermits();
        for (int i = 0; i < 20; i++) {
            assertThat(notOwned("b")).containsExactly("b");
        }
        assertThat(claims.availablePermits()).isEqualTo(permits - 1);

        held = null;
        now = now.plusMillis(100);
        assertThat(notOwned("b")).isEmpty();
    }

    /** Sends a reading to the lane itself; returns its cluster if this member does not own it. */
    private Set<String> notOwned(String cluster) throws Exception {
        Promise<Set<String>> answer = Promise.promise();
        Telemetry reading =
                new Metric(SampleTelemetry.head(cluster, "n1", MonitorFixture.START, Duration.ofHours(1)), "load", 1);
        vertx.runOnContext(any -> directory
                .lanes()
                .get(0)
                .evaluate(new TelemetryBatch(List.of(reading)))
                .onComplete(answer));
        return get(answer.future());
    }

    @Test
    void telemetryIsEvaluatedWhileOtherClustersAreOpened() throws Exception {
        get(send());
        claims.drainPermits();
        directory.replaceKnown(Set.of("a", "b", "c", "d"));
        await().until(claims::hasQueuedThreads);

        get(send());
        assertThat(sqlite.clusters()).containsExactly("default");
        assertThat(get(ports.queries.caller().ask(Query.clusters())))
                .extracting(one ->
                        ((JsonObject) one).getString("cluster") + " " + ((JsonObject) one).getBoolean("restoring"))
                .containsExactly("a true", "b true", "c true", "d true", "default false");

        claims.release(100);
        await().until(() -> sqlite.clusters().size() == 5);
    }

    @Test
    void laneIsRestoredOnceItsFirstClustersAreOpenOrHaveFailed() throws Exception {
        get(vertx.undeploy(lane));
        ClusterDirectory restarted = new ClusterDirectory(1, Set.of());
        restarted.replaceKnown(Set.of("a", "b"));
        LaneClient client = restarted.lanes().get(0);
        damaged = "b";
        claims.drainPermits();
        TestLanes.deploy(
                vertx,
                0,
                settings,
                new LaneVerticle.Services(
                        services.store(),
                        restarted,
                        () -> now,
                        () -> jumps,
                        new SimpleMeterRegistry(),
                        any -> false,
                        Ownership.alone(null),
                        ReadingHandover.NONE,
                        null,
                        () -> silences));
        await().until(claims::hasQueuedThreads);
        assertThat(client.restored()).isFalse();

        claims.release(100);

        await().until(client::restored);
        assertThat(sqlite.clusters()).containsExactly("a");
    }

    private void refuseTelemetryUntil(int second) {
        full = true;
        now = MonitorFixture.at(second);
        int before = ticks.get();
        // the first of them may have begun earlier
        await().pollInterval(Duration.ofMillis(20)).until(() -> ticks.get() > before + 1);
    }

    private void refuseTelemetryFor80Seconds() throws Exception {
        for (int second = 4; second <= 80; second += 4) {
            refuseTelemetryUntil(second);
        }
        assertThatThrownBy(() -> get(send())).hasMessageContaining("waits for the store");
        full = false;
    }

    @Test
    void nodesDoNotCountAsSilentWhileTelemetryIsRefused() throws Exception {
        get(send());
        refuseTelemetryFor80Seconds();
        get(send());
        assertThat(fired()).contains("memory_usage n1").noneMatch(alert -> alert.startsWith("node_silent"));
    }

    @Test
    void nodesDoNotCountAsSilentWhileMostTelemetryIsRefused() throws Exception {
        get(send());
        for (int second = 4; second <= 80; second += 4) {
            refuseTelemetryUntil(second);
            full = false;
            get(send(SampleTelemetry.memory("n2", second, 1)));
        }
        assertThat(fired()).contains("memory_usage n1").noneMatch(alert -> alert.startsWith("node_silent"));
    }

    @Test
    void nodesDoNotCountAsSilentIfSilencesChangeDuringAPause() throws Exception {
        get(send());
        claims.drainPermits();
        Head other = SampleTelemetry.head("other", "n1", now, null);
        Future<?> paused = send(new Metric(other, "load", 1));
        await().until(claims::hasQueuedThreads);
        silences = SilenceIndex.of(List.of());
        now = MonitorFixture.at(80);
        claims.release(100);
        get(paused);
        get(send());
        assertThat(fired()).contains("memory_usage n1").noneMatch(alert -> alert.startsWith("node_silent"));
    }

    @Test
    void holdThatEndsWhileTelemetryIsRefusedNeedsAReadingFromAfterwards() throws Exception {
        get(send(SampleTelemetry.metric("n1", "load", 0, 9), SampleTelemetry.metric("n2", "load", 0, 9)));
        refuseTelemetryFor80Seconds();
        assertThat(fired()).isEmpty();
        get(send(SampleTelemetry.metric("n1", "load", 80, 9), SampleTelemetry.metric("n2", "load", 80, 1)));
        assertThat(fired()).containsExactly("load n1");
    }

    /** Holds the lane while a node sends a reading each second, and other readings arrive at their times. */
    private void fallBehind(int from, int to, Telemetry... others) throws Exception {
        tickPermits.drainPermits();
        await().until(tickPermits::hasQueuedThreads);
        List<Future<?>> sent = new ArrayList<>();
        for (int second = from; second <= to; second++) {
            now = MonitorFixture.at(second);
            sent.add(send(SampleTelemetry.memory("busy", second, 1)));
            Stream.of(others).filter(one -> one.receivedAt().equals(now)).forEach(one -> sent.add(send(one)));
            awaitRouter();
        }
        tickPermits.release(Integer.MAX_VALUE);
        get(Future.all(sent));
    }

    @Test
    void laneThatIsBehindDecidesWhatAFastOneWould() throws Exception {
        get(send(SampleTelemetry.memory("dead", 0, 1), SampleTelemetry.metric("recovers", "load", 0, 9)));
        fallBehind(1, 20);
        fallBehind(21, 42, SampleTelemetry.metric("recovers", "load", 27, 1));
        fallBehind(43, 64);
        assertThat(fired()).containsExactly("node_silent dead");
    }

    @Test
    void senderThatWaitsForASlowLaneIsNotSilent() throws Exception {
        get(send(new Metric(SampleTelemetry.head("default", "n1", now, Duration.ofSeconds(10)), "load", 1)));
        fallBehind(1, 20);
        assertThat(fired()).isEmpty();
    }

    @Test
    void lagInWhichTelemetryIsDroppedCountsAsAPause() throws Exception {
        get(send(SampleTelemetry.memory("n1", 0, 1)));
        fallBehind(1, 70);
        assertThat(fired()).isEmpty();
    }

    @Test
    void laneThatKeepsLosingTelemetryTakesLongerToCallANodeSilentButDoesSo() throws Exception {
        get(send(SampleTelemetry.memory("n1", 0, 1)));
        for (int from = 0; from < 600 && fired().isEmpty(); from += 60) {
            fallBehind(from + 1, from + 28);
            for (int second = from + 32; second <= from + 60; second += 4) {
                now = MonitorFixture.at(second);
                get(send(SampleTelemetry.memory("busy", second, 1)));
            }
        }
        assertThat(fired()).containsExactly("node_silent n1");
        assertThat(now).isAfter(MonitorFixture.at(240));
    }

    @Test
    void batchesThatHaveWaitedShareAStepAndKeepTheirOwnResults() throws Exception {
        get(send());
        damaged = "other";
        tickPermits.drainPermits();
        await().until(tickPermits::hasQueuedThreads);
        Future<?> first = send(SampleTelemetry.memory("n2", 0, 95));
        Future<?> failing = send(new Metric(SampleTelemetry.head("other", "n1", now, null), "load", 1));
        Future<?> last = send(SampleTelemetry.memory("n3", 0, 95));
        awaitRouter();
        now = MonitorFixture.at(2);
        holdCommits = true;
        tickPermits.release(Integer.MAX_VALUE);

        assertThatThrownBy(() -> get(failing)).hasMessageContaining("damaged");
        assertThat(heldCommits).hasSize(1);
        heldCommits.remove().complete(null);
        get(Future.all(first, last));
        assertThat(fired()).contains("memory_usage n2", "memory_usage n3");
    }

    @Test
    void stuckLaneKeepsNoTelemetryThatWasRefused() throws Exception {
        tickPermits.drainPermits();
        await().until(tickPermits::hasQueuedThreads);
        AtomicReference<Telemetry> reading = new AtomicReference<>(SampleTelemetry.memory("n2", 0, 95));
        WeakReference<Telemetry> inMemory = new WeakReference<>(reading.get());
        Future<?> refused = vertx.eventBus()
                .request(Address.INTAKE, new TelemetryBatch(List.of(reading.getAndSet(null))), Address.LOCAL);
        awaitRouter();

        directory.lanes().get(0).disconnect(new SimpleMeterRegistry().counter("refused"));

        assertThatThrownBy(() -> get(refused)).hasMessageContaining("stuck in a rule");
        try {
            Garbage.awaitFreed(inMemory);
        } finally {
            tickPermits.release(Integer.MAX_VALUE);
        }
    }

    @Test
    void repeatedReadingIsConfirmedAfterTheCommitOfTheFirst() throws Exception {
        holdCommits = true;
        Future<?> first = send();
        await().until(() -> heldCommits.size() == 1);
        Future<?> again = send();
        awaitIdleLane();
        assertThat(heldCommits).hasSize(1);
        assertThat(first.isComplete() || again.isComplete()).isFalse();

        heldCommits.remove().complete(null);
        get(first);
        get(again);
        get(send());
    }

    @Test
    void repeatedAcknowledgementFailsIfTheFirstCannotBeCommitted() throws Exception {
        get(send());
        holdCommits = true;
        Future<?> first = acknowledge();
        await().until(() -> heldCommits.size() == 1);
        Future<?> again = acknowledge();
        awaitIdleLane();
        assertThat(first.isComplete() || again.isComplete()).isFalse();

        heldCommits.remove().completeExceptionally(new FencedException("default", 1));
        assertThatThrownBy(() -> get(first)).hasMessageContaining("not done");
        assertThatThrownBy(() -> get(again)).hasMessageContaining("not done");
    }
}
