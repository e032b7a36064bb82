package io.tocsin.collect.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class HostVerticleTest {
    private static final HostSettings OFTEN = new HostSettings(true, Duration.ofMillis(50), "main", "here");

    private Vertx vertx;
    private FakeClusterRouter clusterRouter;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        clusterRouter = new FakeClusterRouter(vertx);
    }

    @Test
    void thisHostShowsItsProcessorMemoryAndDisks() {
        HostSettings settings = new HostSettings(true, Duration.ofSeconds(3), "main", "here");
        vertx.deployVerticle(new HostVerticle(settings, clusterRouter.collector));

        await().until(() -> of(ResourceType.CPU).size() > 1);
        assertThat(clusterRouter.all(ResourceUsage.class)).allSatisfy(usage -> {
            assertThat(usage.usagePercent()).isBetween(0.0, 100.0);
            assertThat(usage.node()).isEqualTo("here");
            assertThat(usage.cluster()).isEqualTo("main");
            assertThat(usage.timestamp()).isEqualTo(FakeClusterRouter.NOW);
            assertThat(usage.head().ttl()).isEqualTo(Duration.ofSeconds(9));
        });
        assertThat(of(ResourceType.MEMORY)).isNotEmpty().allSatisfy(memory -> {
            assertThat(memory.totalAvailable()).isGreaterThan(64L << 20);
            assertThat(memory.currentUsed()).isBetween(1L, memory.totalAvailable());
        });
        assertThat(of(ResourceType.DISK)).isNotEmpty().allSatisfy(disk -> {
            assertThat(disk.labels()).containsOnlyKeys("mount");
            assertThat(disk.totalAvailable()).isPositive();
        });
        assertThat(of(ResourceType.NETWORK)).allSatisfy(line -> {
            assertThat(line.labels().get("interface")).isNotEqualTo("lo");
            assertThat(line.totalAvailable()).isPositive();
        });
        // the latter if a sample takes long on a busy machine
        assertThat(clusterRouter.all(ComponentHealth.class))
                .allMatch(health ->
                        health.status() == HealthStatus.HEALTHY || error(health).contains("still running"));
    }

    @Test
    void collectorThatFailsReportsItselfAndRecovers() {
        AtomicBoolean broken = new AtomicBoolean(true);
        deploy(now -> {
            if (broken.get()) {
                throw new IllegalStateException("no permission");
            }
            return List.of();
        });

        await().until(() -> clusterRouter.all(ComponentHealth.class).stream()
                        .filter(health -> error(health).contains("no permission"))
                        .count()
                > 1);
        assertThat(clusterRouter.all(ComponentHealth.class)).allSatisfy(health -> {
            assertThat(health.component()).isEqualTo("collector:host");
            assertThat(health.node()).isEqualTo("here");
            assertThat(health.status()).isEqualTo(HealthStatus.UNHEALTHY);
            // the latter if a sample takes long on a busy machine
            assertThat(error(health)).containsAnyOf("no permission", "still running");
        });
        assertThat(clusterRouter.count("tocsin_collect_failures_total", "source", "host", "reason", "threw"))
                .isPositive();
        broken.set(false);
        await().until(() -> last().status() == HealthStatus.HEALTHY);
    }

    @Test
    void samplingRoundsDoNotOverlap() throws InterruptedException {
        CountDownLatch release = new CountDownLatch(1);
        AtomicInteger calls = new AtomicInteger();
        deploy(now -> {
            if (calls.incrementAndGet() > 1) {
                release.await();
            }
            return List.of();
        });

        await().until(() -> calls.get() == 2);
        double before = skipped();
        await().until(() -> skipped() > before + 4);
        assertThat(calls).hasValue(2);
        await().until(() -> last() != null && last().status() == HealthStatus.UNHEALTHY);
        assertThat(error(last())).contains("still running", "at most 150ms");
        release.countDown();
        await().until(() -> last().status() == HealthStatus.HEALTHY);
    }

    @Test
    void collectorStopsWhileASampleIsTaken() {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<List<Telemetry>> sample = new CompletableFuture<>();
        Sampler slow = now -> {
            begun.countDown();
            // cannot be interrupted, like the loading of classes
            return sample.join();
        };
        Future<Void> stopped = vertx.deployVerticle(new HostVerticle(OFTEN, clusterRouter.collector, slow))
                .compose(id -> vertx.executeBlocking(() -> {
                            begun.await();
                            return id;
                        })
                        .compose(vertx::undeploy));
        try {
            await().until(stopped::succeeded);
        } finally {
            sample.complete(List.of());
        }
    }

    @Test
    void sampleIsDroppedAndCountedIfTheRouterIsBusy() {
        clusterRouter.isBusy();
        deploy(now -> List.of());

        await().until(() ->
                clusterRouter.count("tocsin_collect_dropped_total", "source", "host", "reason", "busy") > 1);
        assertThat(clusterRouter.count("tocsin_collected_total", "source", "host"))
                .isZero();
        clusterRouter.works();
        await().until(() -> clusterRouter.count("tocsin_collected_total", "source", "host") > 0);
    }

    @Test
    void atMostOneBatchIsInFlight() {
        clusterRouter.isSilent();
        deploy(now -> List.of());

        await().until(() ->
                clusterRouter.count("tocsin_collect_dropped_total", "source", "host", "reason", "outstanding") > 2);
        // a batch without an answer is given up after a while
        assertThat(clusterRouter.batches().size())
                .isLessThanOrEqualTo(1
                        + (int) clusterRouter.count(
                                "tocsin_collect_dropped_total", "source", "host", "reason", "timeout"));
    }

    @Test
    void partThatCannotBeReadIsLeftOutAndTheOthersGoOn() throws Exception {
        Map<String, Sampler> parts = new LinkedHashMap<>();
        parts.put("cpu", now -> {
            throw new IllegalStateException("not permitted");
        });
        UsageReadings usage = new UsageReadings(OFTEN);
        parts.put("memory", now -> List.of(usage.of(ResourceType.MEMORY, now, Map.of(), 1, 4)));
        HostSampler sampler = new HostSampler(parts, clusterRouter.registry);

        assertThat(new ArrayList<>(sampler.sample(FakeClusterRouter.NOW)))
                .singleElement()
                .satisfies(found ->
                        assertThat(((ResourceUsage) found).usagePercent()).isEqualTo(25));
        assertThat(clusterRouter.count("tocsin_collect_failures_total", "source", "host", "reason", "cpu"))
                .isEqualTo(1);
    }

    private void deploy(Sampler sampler) {
        vertx.deployVerticle(new HostVerticle(OFTEN, clusterRouter.collector, sampler));
    }

    private double skipped() {
        return clusterRouter.count("tocsin_collect_skipped_total", "source", "host");
    }

    private static String error(ComponentHealth health) {
        return String.valueOf(health.details().get("error"));
    }

    private ComponentHealth last() {
        List<ComponentHealth> all = clusterRouter.all(ComponentHealth.class);
        return all.isEmpty() ? null : all.get(all.size() - 1);
    }

    private List<ResourceUsage> of(ResourceType type) {
        return clusterRouter.all(ResourceUsage.class).stream()
                .filter(usage -> usage.resourceType() == type)
                .toList();
    }
}
