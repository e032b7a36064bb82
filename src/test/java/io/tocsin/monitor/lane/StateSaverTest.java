package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.record.RecordingSettings;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.SqlStore;
import io.tocsin.store.Store;
import io.tocsin.store.StoreException;
import io.tocsin.store.TestStores;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a lane saves, on a set clock and a real store. The rule needs 15 minutes of readings before it can fire. */
@Slow
class StateSaverTest {
    private static final String RULE = """
            rule "the load is far above its baseline"
            when
                $t : Trend(metric == "load", value > baselineMean * 2)
            then
                insertLogical(Finding.of("load_high", $t).warning("the load is high"));
            end
            """;
    private static final TelemetrySettings TELEMETRY = MonitorFixtures.telemetrySettings(
            Duration.ofSeconds(60), RecordingSettings.OFF, 10, 10, TelemetrySettings.TIMING_WINDOW);

    private static RuleSet rules;

    private final Vertx vertx = Vertx.vertx();
    private final FixedOwnership ownership = new FixedOwnership();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    /** The size of each batch that was stored. */
    private final List<Integer> stored = new CopyOnWriteArrayList<>();

    private final AtomicInteger attempts = new AtomicInteger();
    /** What the store answers to a save; null if it works. */
    private volatile CompletableFuture<Void> answer;

    private volatile Instant now = MonitorFixture.START;
    private Path data;
    private SqlStore sqlite;
    private ClusterDirectory directory;
    private String deployment;

    @BeforeAll
    static void compile() throws RuleProblems {
        rules = MonitorFixture.rules(RULE);
    }

    @AfterAll
    static void dispose() {
        rules.close();
    }

    @BeforeEach
    void open(@TempDir Path data) throws Exception {
        this.data = data;
        sqlite = TestStores.sqlite(data);
        ownership.assign("default", "m:1");
        start();
    }

    @AfterEach
    void close() throws Exception {
        answer = null;
        vertx.close().await(60, TimeUnit.SECONDS);
        sqlite.close();
    }

    private void start() throws Exception {
        Store store = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(),
                new Class<?>[] {Store.class},
                (proxy, method, args) -> call(method, args));
        directory = new ClusterDirectory(1, Set.of());
        LaneVerticle.Services services =
                TestLanes.services(store, directory, () -> now, registry, ownership.of("m:1"), ReadingHandover.NONE);
        deployment = TestLanes.deploy(vertx, 0, TestLanes.settings(rules, TELEMETRY, 10_000), services)
                .await(60, TimeUnit.SECONDS);
    }

    @SuppressWarnings("unchecked")
    private Object call(Method method, Object... args) throws Throwable {
        if (method.getName().equals("saveState")) {
            CompletableFuture<Void> set = answer;
            attempts.incrementAndGet();
            Map<Integer, byte[]> batch = (Map<Integer, byte[]>) args[2];
            int bytes = batch.values().stream().mapToInt(block -> block.length).sum();
            return set != null
                    ? set
                    : sqlite.saveState((String) args[0], (long) args[1], batch).thenRun(() -> stored.add(bytes));
        }
        try {
            return method.invoke(sqlite, args);
        } catch (InvocationTargetException fault) {
            throw fault.getCause();
        }
    }

    /** Sends a reading of each node after some seconds, and waits until the step is committed. */
    private void report(int after, int nodes, double value) {
        now = now.plusSeconds(after);
        List<Telemetry> batch = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            batch.add(new Metric(Head.of("default", "n" + node, now, Duration.ofHours(1)), "load", value));
        }
        await().pollDelay(Duration.ZERO).ignoreExceptions().until(() -> {
            Promise<Set<String>> refused = Promise.promise();
            vertx.runOnContext(any ->
                    directory.lanes().get(0).evaluate(new TelemetryBatch(batch)).onComplete(refused));
            return refused.future().await(60, TimeUnit.SECONDS).isEmpty();
        });
    }

    private void warmUp(int nodes) {
        for (int i = 0; i < 40; i++) {
            report(30, nodes, 10 + Math.sin(i));
        }
    }

    private void stop() throws Exception {
        vertx.undeploy(deployment).await(60, TimeUnit.SECONDS);
    }

    private int openAlerts() {
        return sqlite.claim("default").open().size();
    }

    private double counter(String name) {
        return registry.counter(name).count();
    }

    @Test
    void firstReadingAfterAnOrderlyStopCanFire() throws Exception {
        warmUp(2);
        stop();
        start();
        report(30, 2, 100);
        assertThat(openAlerts()).isEqualTo(2);
    }

    /** The load may have been high all the while, and so have become the baseline. */
    @Test
    void trendsFromBeforeAnOwnerOfAnOlderVersionFireNothing() throws Exception {
        warmUp(2);
        stop();
        TestStores.claimUnnoticed(data, "default");
        now = now.plus(Duration.ofMinutes(30));
        start();
        report(30, 2, 100);
        assertThat(openAlerts()).isZero();
    }

    @Test
    void clusterThatComesBackAtOnceHasItsTrends() {
        warmUp(2);
        ownership.assign("default", "other:1");
        await().until(() -> !directory.notMonitored(Ownership.alone(null)).isEmpty());
        ownership.assign("default", "m:1");
        report(30, 2, 100);
        assertThat(openAlerts()).isEqualTo(2);
    }

    @Test
    void manySeriesAreSavedInSmallBatchesEveryFourMinutes() {
        warmUp(600);
        now = now.plus(Duration.ofMinutes(4));
        await().until(() -> counter("tocsin_state_saved_bytes_total") > 0 && stored.size() > 1);
        assertThat(stored).allMatch(bytes -> bytes < 320_000);
    }

    @Test
    void evidenceOfAnAlertIsSavedAlthoughNoSaveIsDue() {
        warmUp(1);
        now = now.plus(Duration.ofMinutes(4));
        await().until(() -> !stored.isEmpty());
        int before = stored.size();
        report(1, 1, 100);
        await().until(() -> stored.size() > before);
    }

    @Test
    void saveThatHangsDelaysNoAlertAndNoOtherPilesUp() {
        CompletableFuture<Void> hangs = new CompletableFuture<>();
        answer = hangs;
        warmUp(2);
        await().until(() -> attempts.get() > 0);
        report(300, 2, 10);
        warmUp(2);
        report(30, 2, 100);
        assertThat(openAlerts()).isEqualTo(2);
        assertThat(attempts).hasValue(1);
        hangs.complete(null);
    }

    @Test
    void failedSaveIsCountedAndRepeated() {
        answer = CompletableFuture.failedFuture(new StoreException("the disk is full", null));
        report(0, 1, 10);
        now = now.plusSeconds(10);
        await().until(() -> counter("tocsin_state_save_failures_total") == 1);
        answer = null;
        await().until(() -> {
            now = now.plusSeconds(1);
            return !stored.isEmpty();
        });
        assertThat(sqlite.claim("default").state()).hasSize(1);
    }

    @Test
    void damagedRowIsCountedAndReplaced() throws Exception {
        stop();
        sqlite.saveState("default", sqlite.claim("default").epoch(), Map.of(5, new byte[] {1, 2, 3, 4, 5, 6}))
                .toCompletableFuture()
                .join();
        start();
        report(0, 1, 10);
        assertThat(counter("tocsin_state_unreadable_total")).isEqualTo(1);
        stop();
        start();
        report(1, 1, 10);
        assertThat(counter("tocsin_state_unreadable_total")).isEqualTo(1);
    }
}
