package io.tocsin.collect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Decoded;
import io.tocsin.bus.Failure;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Timing;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.sources.TelemetryBatch;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class TelemetryIntakeTest {
    @Test
    void intakeReportsItsStateFromTheStartOn(Vertx vertx) {
        ManualClock clock = new ManualClock(FakeClusterRouter.NOW);
        FakeClusterRouter clusterRouter = new FakeClusterRouter(vertx, clock);
        TelemetryIntake intake = new TelemetryIntake(vertx, "http", clusterRouter.collector, 10).start();

        await().until(() -> {
            clock.advance(Duration.ofSeconds(20));
            return clusterRouter.all(ComponentHealth.class).size() >= 3;
        });
        assertThat(clusterRouter.all(ComponentHealth.class)).allSatisfy(health -> {
            assertThat(health.component()).isEqualTo("collector:http");
            assertThat(health.status()).isEqualTo(HealthStatus.HEALTHY);
            assertThat(health.head().ttl()).isEqualTo(Duration.ofSeconds(60));
        });
        assertThat(clusterRouter.count("tocsin_collected_total", "source", "http"))
                .isZero();

        intake.take(
                now -> {
                    throw new IllegalStateException("a mistake of ours");
                },
                true);

        await().until(() -> {
            clock.advance(Duration.ofSeconds(20));
            return clusterRouter.all(ComponentHealth.class).stream()
                            .filter(health -> health.status() == HealthStatus.UNHEALTHY)
                            .filter(health ->
                                    health.details().get("error").toString().contains("a mistake of ours"))
                            .count()
                    >= 3;
        });
        assertThat(clusterRouter.count("tocsin_collect_failures_total", "source", "http", "reason", "threw"))
                .isEqualTo(1);
        intake.stop();
    }

    @Test
    void undeliveredReportsAreCounted(Vertx vertx) {
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        ManualClock clock = new ManualClock(FakeClusterRouter.NOW);
        CollectorContext collector = new CollectorContext("main", "here", clock, registry);
        TelemetryIntake intake = new TelemetryIntake(vertx, "http", collector, 10).start();

        await().until(() -> {
            clock.advance(Duration.ofSeconds(20));
            var lost = registry.find("tocsin_collect_dropped_total")
                    .tags("source", "http", "reason", "unreachable")
                    .counter();
            return lost != null && lost.count() >= 2;
        });
        intake.stop();
    }

    @Test
    void failedIntakeIsReportedUntilItWorksAgain(Vertx vertx) {
        FakeClusterRouter clusterRouter = new FakeClusterRouter(vertx);
        TelemetryIntake intake = new TelemetryIntake(vertx, "http", clusterRouter.collector, 10);

        var broken = intake.take(
                now -> {
                    throw new IllegalStateException("a mistake of ours");
                },
                true);

        await().until(() -> clusterRouter.all(ComponentHealth.class).size() == 1);
        await().until(broken::failed);
        ComponentHealth health = clusterRouter.all(ComponentHealth.class).get(0);
        assertThat(health.component()).isEqualTo("collector:http");
        assertThat(health.status()).isEqualTo(HealthStatus.UNHEALTHY);
        assertThat(health.details().get("error").toString()).contains("a mistake of ours");
        await().until(() -> {
            intake.take(now -> new Decoded(List.of(), List.of()), false);
            var all = clusterRouter.all(ComponentHealth.class);
            return all.get(all.size() - 1).status() == HealthStatus.HEALTHY;
        });
    }

    @Test
    void bodiesOfOneTurnAreOneBatchForEachClusterInTheirOrder(Vertx vertx) {
        FakeClusterRouter clusterRouter = new FakeClusterRouter(vertx);
        TelemetryIntake intake = new TelemetryIntake(vertx, "http", clusterRouter.collector, 100);
        List<Future<Decoded>> answers = new CopyOnWriteArrayList<>();

        vertx.runOnContext(turn -> {
            answers.add(intake.take(now -> timings("a", 1), false));
            answers.add(intake.take(now -> timings("b", 2), false));
            answers.add(intake.take(now -> timings("a", 3, 4), false));
            answers.add(intake.take(now -> mixed(timings("a", 5), timings("b", 6)), false));
            answers.add(intake.take(now -> timings("a", 7), false));
        });

        await().until(() -> answers.size() == 5 && answers.stream().allMatch(Future::succeeded));
        assertThat(clusterRouter.batches())
                .extracting(batch -> batch.messages().stream()
                        .map(one -> one.cluster() + (int) ((Timing) one).durationMs())
                        .toList())
                .containsExactly(List.of("a1", "a3", "a4"), List.of("b2"), List.of("a5", "b6"), List.of("a7"));
    }

    @Test
    void firstLargeBodyOfAStormDoesNotWaitForThoseAfterIt(Vertx vertx) {
        FakeClusterRouter clusterRouter = new FakeClusterRouter(vertx);
        TelemetryIntake intake = new TelemetryIntake(vertx, "http", clusterRouter.collector, 10_000);
        List<Future<Decoded>> answers = new CopyOnWriteArrayList<>();

        vertx.runOnContext(turn -> {
            for (int body = 0; body < 4; body++) {
                answers.add(intake.take(now -> timings("a", new int[500]), false));
            }
        });

        await().until(() -> answers.size() == 4 && answers.stream().allMatch(Future::succeeded));
        assertThat(clusterRouter.batches())
                .extracting(batch -> batch.messages().size())
                .containsExactly(500, 1500);
    }

    @Test
    void lateEvaluationAsksTheSenderToTryAgain(Vertx vertx) {
        FakeClusterRouter clusterRouter = new FakeClusterRouter(vertx);
        TelemetryIntake intake =
                new TelemetryIntake(vertx, "http", clusterRouter.collector, 10, messages -> Duration.ofMillis(50));
        clusterRouter.isSilent();

        // the second one is refused if the first one still counts
        for (int i = 1; i <= 2; i++) {
            Future<Decoded> late = intake.take(now -> timings("a", 1, 2, 3, 4, 5, 6), false);
            await().until(late::isComplete);
            assertThat(late.cause())
                    .isInstanceOfSatisfying(
                            ReplyException.class,
                            fault -> assertThat(fault.failureCode()).isEqualTo(Failure.BUSY))
                    .hasMessageContaining("telemetry cannot be evaluated now (timeout)");
        }
        assertThat(clusterRouter.count("tocsin_collect_dropped_total", "source", "http", "reason", "timeout"))
                .isEqualTo(12);
    }

    @Test
    void timeLimitGrowsWithTheNumberOfNewAlerts() {
        assertThat(TelemetryIntake.timeout(1)).isLessThan(Duration.ofSeconds(16));
        assertThat(TelemetryIntake.timeout(10_000)).isEqualTo(Duration.ofSeconds(55));
        assertThat(TelemetryIntake.timeout(1_000_000)).isEqualTo(Duration.ofSeconds(55));
    }

    private static Decoded timings(String cluster, int... durations) {
        return new Decoded(
                Arrays.stream(durations)
                        .<Telemetry>mapToObj(ms -> new Timing(
                                Head.of(cluster, "n1", FakeClusterRouter.NOW, Duration.ofSeconds(60)), "read", ms))
                        .toList(),
                List.of());
    }

    private static Decoded mixed(Decoded one, Decoded other) {
        return new Decoded(
                Stream.concat(one.accepted().stream(), other.accepted().stream())
                        .toList(),
                List.of());
    }
}
