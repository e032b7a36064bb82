package io.tocsin.monitor.lane;

import static io.tocsin.monitor.MonitorFixture.at;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.membership.Ownership;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.owner.ClusterRouter;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.record.RecordingSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.History;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.Transition;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lane stands still beyond the end of a silence, which somebody has extended in time. */
class SilenceDuringPauseTest {
    /** One value, so that the lane sees the later time and the extension together. */
    private record World(Instant now, SilenceIndex silences) {}

    private volatile World world = new World(at(0), silenceUntil(60));

    private static SilenceIndex silenceUntil(int second) {
        List<LabelMatcher> node = List.of(LabelMatcher.parse("node=n1"));
        return SilenceIndex.of(
                List.of(new Silence("s", node, at(0), at(second), "ann", "disks", at(0), List.of(), at(0), null)));
    }

    @Test
    void alertIsNotReleasedAtTheFormerEnd(@TempDir Path data) throws Exception {
        try (Store store = TestStores.sqlite(data);
                RuleSet rules = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH)) {
            Vertx vertx = Vertx.vertx();
            try {
                deployLane(vertx, store, rules);
                vertx.eventBus()
                        .request(Address.INTAKE, new TelemetryBatch(List.of(memory("n1", 0, 90))), Address.LOCAL)
                        .await();
                String id = store.history()
                        .alerts(new History.Query(Set.of(), Set.of(), null, null, null, null, 1))
                        .alerts()
                        .getFirst()
                        .id();

                world = new World(at(90), silenceUntil(600));

                List<String> details = await().until(
                                () -> store.history().transitions(id).stream()
                                        .map(Transition::detail)
                                        .toList(),
                                all -> all.getLast().contains(at(600).toString()));
                assertThat(details).noneMatch(detail -> detail.contains("is over"));
            } finally {
                vertx.close().await();
            }
        }
    }

    private void deployLane(Vertx vertx, Store store, RuleSet rules) {
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofHours(1), RecordingSettings.OFF, 10, 10, TelemetrySettings.TIMING_WINDOW);
        ClusterDirectory directory = new ClusterDirectory(1, Set.of());
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        TestPorts ports = TestPorts.create();
        var services = new LaneVerticle.Services(
                store,
                directory,
                () -> world.now,
                () -> Duration.ZERO,
                registry,
                _ -> false,
                Ownership.alone(null),
                ReadingHandover.NONE,
                null,
                () -> world.silences);
        TestLanes.deploy(vertx, 0, TestLanes.settings(rules, telemetry, 10), services)
                .await();
        vertx.deployVerticle(new ClusterRouter(
                        directory, store, telemetry, Ownership.alone(null), registry, ports.commands, ports.queries))
                .await();
    }
}
