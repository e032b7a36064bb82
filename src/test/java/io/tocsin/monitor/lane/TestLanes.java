package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.labels.LabelMapping;
import io.tocsin.membership.Ownership;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.query.ChartLimit;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.store.Store;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Deploys lanes without topologies, receivers and silences, each with a thread that is never replaced. */
final class TestLanes {
    private TestLanes() {}

    static LaneSettings settings(RuleSet rules, TelemetrySettings telemetry, int maxSeries) {
        Recipients none = new Recipients(Set.of());
        return new LaneSettings(
                rules,
                telemetry,
                Duration.ofHours(24),
                Map.of(),
                () -> none,
                new SeriesLimit(maxSeries),
                ZoneOffset.UTC,
                () -> OutputSettings.NONE,
                LabelMapping.PLAIN,
                new ReceiverHold());
    }

    static LaneVerticle.Services services(
            Store store,
            ClusterDirectory directory,
            Supplier<Instant> clock,
            MeterRegistry registry,
            Ownership ownership,
            ReadingHandover handover) {
        return new LaneVerticle.Services(
                store,
                directory,
                clock,
                () -> Duration.ZERO,
                registry,
                any -> false,
                ownership,
                handover,
                null,
                () -> SilenceIndex.NONE);
    }

    /** Deploys a lane; the future has the id of the deployment. */
    static Future<String> deploy(Vertx vertx, int lane, LaneSettings settings, LaneVerticle.Services services) {
        LaneWorker worker = new LaneWorker(lane, new WorkTracker(System::nanoTime), StuckRules.NONE, true);
        DeploymentOptions options = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("lane-" + lane)
                .setWorkerPoolSize(1);
        LaneVerticle verticle = new LaneVerticle(
                worker, settings, services, ChartLimit.ofHeap(1L << 30), new LaneBus(vertx, services.registry()));
        // as the supervisor does
        vertx.setPeriodic(LaneTicks.CHECK_MS, timer -> verticle.wakeIfDue());
        return vertx.deployVerticle(verticle, options);
    }
}
