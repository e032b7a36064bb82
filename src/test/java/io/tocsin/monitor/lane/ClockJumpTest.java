package io.tocsin.monitor.lane;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.monitor.owner.ClusterRouter;
import io.tocsin.platform.call.LocalCodec;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.record.RecordingSettings;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.History;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lane whose clock jumps and stays there. */
class ClockJumpTest {
    private final TestPorts ports = TestPorts.create();
    private final Vertx vertx = Vertx.vertx();
    private Store store;
    private RuleSet rules;
    private volatile Instant steady = MonitorFixture.at(7200);
    private volatile Duration jumps = Duration.ZERO;

    @BeforeEach
    void begin(@TempDir Path data) throws Exception {
        store = TestStores.sqlite(data);
        rules = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH);
        vertx.eventBus().registerDefaultCodec(TelemetryBatch.class, new LocalCodec<>(TelemetryBatch.class));
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 10, 10, TelemetrySettings.TIMING_WINDOW);
        ClusterDirectory directory = new ClusterDirectory(1, Set.of());
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        var services = new LaneVerticle.Services(
                store,
                directory,
                () -> steady,
                () -> jumps,
                registry,
                any -> false,
                Ownership.alone(null),
                ReadingHandover.NONE,
                null,
                () -> SilenceIndex.NONE);
        // a series too many would be refused: those of the monitor before the jump must not count any more
        get(TestLanes.deploy(vertx, 0, TestLanes.settings(rules, telemetry, 1), services));
        get(vertx.deployVerticle(new ClusterRouter(
                directory, store, telemetry, Ownership.alone(null), registry, ports.commands, ports.queries)));
    }

    @AfterEach
    void end() throws Exception {
        get(vertx.close());
        rules.close();
        store.close();
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** Sends a reading that is received at a time of the wall clock, seconds. */
    private void send(double second, double percent) throws Exception {
        get(vertx.eventBus()
                .request(Address.INTAKE, new TelemetryBatch(List.of(memory("n1", second, percent))), Address.LOCAL));
    }

    private List<Alert> alerts() {
        return store.history()
                .alerts(new History.Query(Set.of(), Set.of(), null, null, null, null, 10))
                .alerts();
    }

    @Test
    void monitorsGoOnByTheNewTime() throws Exception {
        double wall = 7200;
        for (int jump : new int[] {3600, -3600}) {
            send(wall, 90);
            assertThat(alerts().get(0).state()).isEqualTo(AlertState.FIRING);
            assertThat(alerts().get(0).firedAt()).isEqualTo(MonitorFixture.at(wall));

            jumps = jumps.plusSeconds(jump);
            wall += jump;
            double now = wall;
            await().until(() -> {
                steady = steady.plusSeconds(1);
                send(now + 1, 20);
                return alerts().get(0).state() == AlertState.RESOLVED;
            });
            wall = Duration.between(MonitorFixture.START, steady.plus(jumps)).toSeconds();
            Instant end = alerts().get(0).resolution().at();
            assertThat(Duration.between(end, MonitorFixture.at(wall)).abs()).isLessThan(Duration.ofMinutes(2));
        }
        assertThat(alerts()).hasSize(2);
    }
}
