package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesGrowth;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.owner.ClusterRouter;
import io.tocsin.monitor.port.Query;
import io.tocsin.monitor.port.RuleChange;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.record.RecordingSettings;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.History;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.kie.api.KieBase;

/** A rule change on all lanes of a member. */
class RuleRolloutTest {
    private static final int LANES = 3;
    private static final int CLUSTERS = 20;

    @TempDir
    Path data;

    private final Vertx vertx = Vertx.vertx();
    private Store store;
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final AtomicReference<Instant> now = new AtomicReference<>(MonitorFixture.START);
    private RuleSet first;
    private RuleSet milder;

    private ClusterDirectory directory;
    private final TestPorts ports = TestPorts.create();

    @BeforeEach
    void begin() throws Exception {
        store = TestStores.sqlite(data);
        first = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH);
        milder = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH.replace("> 85", "> 92"));
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));

        directory = new ClusterDirectory(LANES, Set.of());
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 1000, 1000, TelemetrySettings.TIMING_WINDOW);
        LaneSettings settings = TestLanes.settings(first, telemetry, 1000);
        var services =
                TestLanes.services(store, directory, now::get, registry, Ownership.alone(null), ReadingHandover.NONE);
        for (int lane = 0; lane < LANES; lane++) {
            get(TestLanes.deploy(vertx, lane, settings, services));
        }
        get(vertx.deployVerticle(new ClusterRouter(
                directory, store, telemetry, Ownership.alone(null), registry, ports.commands, ports.queries)));
        for (int i = 0; i < CLUSTERS; i++) {
            send("c" + i, i % 2 == 0 ? 89 : 95);
        }
    }

    @AfterEach
    void end() throws Exception {
        get(vertx.close());
        first.close();
        milder.close();
        store.close();
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private void send(String cluster, double percent) throws Exception {
        ResourceUsage usage = new ResourceUsage(
                SampleTelemetry.head(cluster, "n1", now.get(), Duration.ofHours(1)),
                ResourceType.MEMORY,
                percent,
                null,
                null);
        get(vertx.eventBus().request(Address.INTAKE, new TelemetryBatch(List.of(usage)), Address.LOCAL));
    }

    private Future<RuleChange> beginChange(RuleSet rules) {
        Promise<RuleChange> changed = Promise.promise();
        vertx.runOnContext(turn -> directory.changeRules(rules).onComplete(changed));
        return changed.future();
    }

    private RuleChange changeRules(RuleSet rules) throws Exception {
        return get(beginChange(rules));
    }

    private JsonObject ruleCounters() throws Exception {
        return get(ports.queries.caller().ask(Query.rules()));
    }

    private List<Alert> openAlerts() {
        return store.history()
                .alerts(new History.Query(
                        Set.of(AlertState.FIRING, AlertState.PENDING), Set.of(), null, null, null, null, 1000))
                .alerts();
    }

    /** Lets every new session fail, as without memory. No rule text can cause this. */
    private static void breakSessions(RuleSet rules, Runnable fault) throws Exception {
        Field compiled = RuleSet.class.getDeclaredField("compiled");
        compiled.setAccessible(true);
        Field bases = compiled.getType().getDeclaredField("networks");
        bases.setAccessible(true);
        bases.set(compiled.get(rules), new ConcurrentHashMap<Set<String>, KieBase>() {
            private static final long serialVersionUID = 1;

            @Override
            public KieBase computeIfAbsent(Set<String> without, Function<? super Set<String>, ? extends KieBase> make) {
                fault.run();
                return null;
            }
        });
    }

    @Test
    void everyClusterOfEveryLaneChangesToThem() throws Exception {
        assertThat(openAlerts()).hasSize(CLUSTERS);
        RuleChange result = changeRules(milder);
        assertThat(result.clusters()).isEqualTo(CLUSTERS);
        assertThat(result.failed()).isZero();
        assertThat(result.pauseMillis()).isPositive();
        assertThat(ruleCounters().getString("rule_hash")).isEqualTo(milder.hash());
        await().untilAsserted(() -> assertThat(openAlerts()).hasSize(CLUSTERS / 2));
        assertThat(registry.timer("tocsin_rules_pause").count()).isEqualTo(CLUSTERS);
        send("new", 90);
        assertThat(openAlerts()).hasSize(CLUSTERS / 2);
        send("new", 93);
        assertThat(openAlerts()).hasSize(CLUSTERS / 2 + 1);
    }

    @Test
    void seriesThatOtherRulesWouldBeginToReadAreCountedOnAllLanes() throws Exception {
        for (int i = 0; i < CLUSTERS; i++) {
            var head = SampleTelemetry.head("c" + i, "n1", now.get(), Duration.ofHours(1));
            var batch = new TelemetryBatch(List.of(new Metric(head, "queue", 1), new Metric(head, "other", 1)));
            get(vertx.eventBus().request(Address.INTAKE, batch, Address.LOCAL));
        }
        try (RuleSet one = reading("Metric(name == \"queue\", value < 0)");
                RuleSet all = reading("Metric(value < 0)");
                RuleSet trend = reading("Trend(metric == \"queue\", mean < 0)")) {
            assertThat(growthUnder(milder)).isEqualTo(SeriesGrowth.NONE);
            assertThat(growthUnder(all)).isEqualTo(new SeriesGrowth(2 * CLUSTERS, 2 * CLUSTERS * 1000));
            assertThat(growthUnder(trend)).isEqualTo(new SeriesGrowth(CLUSTERS, CLUSTERS * 4000));
            changeRules(one);
            assertThat(growthUnder(all)).isEqualTo(new SeriesGrowth(CLUSTERS, CLUSTERS * 1000));
            assertThat(growthUnder(trend)).isEqualTo(new SeriesGrowth(CLUSTERS, CLUSTERS * 3000));
            changeRules(first);
        }
    }

    @Test
    void onlyRulesThatReadSomethingNewCanMakeSeriesGrow() throws Exception {
        try (RuleSet one = reading("Metric(name == \"queue\", value < 0)");
                RuleSet all = reading("Metric(value < 0)");
                RuleSet trend = reading("Trend(metric == \"queue\", mean < 0)")) {
            assertThat(SeriesGrowth.isPossible(first, milder)).isFalse();
            assertThat(SeriesGrowth.isPossible(all, one)).isFalse();
            assertThat(SeriesGrowth.isPossible(trend, one)).isFalse();
            assertThat(SeriesGrowth.isPossible(first, one)).isTrue();
            assertThat(SeriesGrowth.isPossible(one, all)).isTrue();
            assertThat(SeriesGrowth.isPossible(all, trend)).isTrue();
        }
    }

    private static RuleSet reading(String pattern) throws Exception {
        return MonitorFixture.rules("""
                rule "a value is negative"
                when
                    $m : %s
                then
                    insertLogical(Finding.of("negative", $m).warning("negative"));
                end
                """.formatted(pattern));
    }

    private SeriesGrowth growthUnder(RuleSet rules) throws Exception {
        Promise<SeriesGrowth> counted = Promise.promise();
        vertx.runOnContext(turn -> directory.growthUnder(rules).onComplete(counted));
        return get(counted.future());
    }

    @Test
    void readingReceivedDuringTheChangeIsEvaluatedByTheNewRules() throws Exception {
        Future<?> change = beginChange(milder);
        for (int i = 0; i < CLUSTERS; i++) {
            send("c" + i, 91);
        }
        get(change);
        await().untilAsserted(() -> assertThat(openAlerts()).isEmpty());
        assertThat(((JsonArray) ruleCounters().getValue("rules"))).hasSize(1);
    }

    @Test
    void clusterThatOverflowsTheStackInTheChangeCountsAsFailed() throws Exception {
        try (RuleSet broken = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH.replace("> 85", "> 80"))) {
            breakSessions(broken, () -> {
                throw new StackOverflowError();
            });
            assertThat(changeRules(broken).failed()).isEqualTo(CLUSTERS);
            changeRules(first);
        }
    }

    @Test
    void clusterThatFailsInTheChangeIsRestoredFromTheStore() throws Exception {
        List<String> before = openAlerts().stream().map(Alert::id).sorted().toList();
        RuleSet broken = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH.replace("> 85", "> 80"));
        breakSessions(broken, () -> {
            throw new IllegalStateException("no session");
        });
        assertThat(changeRules(broken).failed()).isEqualTo(CLUSTERS);
        assertThat(openAlerts().stream().map(Alert::id).sorted()).isEqualTo(before);
        changeRules(first);
        broken.close();
        now.updateAndGet(time -> time.plusSeconds(60));
        await().untilAsserted(() ->
                assertThat(get(ports.queries.caller().ask(Query.clusters()))).hasSize(CLUSTERS));
        assertThat(openAlerts().stream().map(Alert::id).sorted()).isEqualTo(before);
        send("c0", 50);
        await().untilAsserted(() -> assertThat(openAlerts()).hasSize(CLUSTERS - 1));
    }
}
