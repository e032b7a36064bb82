package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.it.RuleBlocker;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Metric;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.record.RecordingSettings;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How lanes are checked for rules that do not return. */
class LaneSupervisorTest {
    private static final Duration STUCK_AFTER = Duration.ofMillis(400);
    private static final Duration INTERVAL = STUCK_AFTER.dividedBy(4);
    private static final String RULE = """
            rule "it waits"
            when
                $m : Metric(%s)
            then
                insertLogical(Finding.of("waits", $m).warning("it waits"));
            end
            """.formatted(RuleBlocker.CONSTRAINT);

    /** When each check of the busy lane ended. */
    private final BlockingQueue<Long> checks = new LinkedBlockingQueue<>();

    /** The clock of the supervisor, by which no work lasts long. The first check is suspended for some intervals. */
    private long nanos() {
        if (Thread.currentThread().getName().equals("lane-watch")) {
            if (checks.isEmpty()) {
                long began = System.nanoTime();
                await().until(() ->
                        System.nanoTime() - began > INTERVAL.multipliedBy(5).toNanos());
            }
            checks.add(System.nanoTime());
        }
        return 0;
    }

    private static Future<Set<String>> evaluate(Vertx vertx, LaneClient lane, String node) {
        Promise<Set<String>> answer = Promise.promise();
        Metric reading =
                new Metric(SampleTelemetry.head("default", node, MonitorFixture.START, Duration.ofHours(1)), "load", 1);
        vertx.runOnContext(
                any -> lane.evaluate(new TelemetryBatch(List.of(reading))).onComplete(answer));
        return answer.future();
    }

    /** Two checks that find the same work in a rule prove it stuck only if the rule had time to return. */
    @Test
    void checksMissedWhileTheProcessWasSuspendedDoNotFollowAtOnce(@TempDir Path data) throws Exception {
        Vertx vertx = Vertx.vertx();
        Store store = TestStores.sqlite(data);
        ClusterDirectory directory = new ClusterDirectory(1, Set.of());
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 10, 10, TelemetrySettings.TIMING_WINDOW);
        LaneVerticle.Services services = TestLanes.services(
                store,
                directory,
                () -> MonitorFixture.START,
                new SimpleMeterRegistry(),
                Ownership.alone(null),
                ReadingHandover.NONE);
        try (RuleSet rules = MonitorFixture.rules(RULE);
                RuleBlocker blocker = new RuleBlocker()) {
            LaneSettings settings = TestLanes.settings(rules, telemetry, 10);
            vertx.deployVerticle(new LaneSupervisor(settings, services, STUCK_AFTER, this::nanos))
                    .await(60, TimeUnit.SECONDS);
            LaneClient lane = directory.lanes().get(0);
            // until the cluster is open
            await().until(() ->
                    evaluate(vertx, lane, "n1").await(60, TimeUnit.SECONDS).isEmpty());
            checks.clear();
            evaluate(vertx, lane, blocker.node());

            long first = checks.poll(2, TimeUnit.MINUTES);
            long second = checks.poll(2, TimeUnit.MINUTES);

            assertThat(second - first).isGreaterThanOrEqualTo(INTERVAL.toNanos());
            blocker.release();
            vertx.close().await(60, TimeUnit.SECONDS);
        }
        store.close();
    }
}
