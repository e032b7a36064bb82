package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.bus.Address;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertState;
import io.tocsin.model.Metric;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.record.RecordingSettings;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.History;
import io.tocsin.store.SqlStore;
import io.tocsin.store.TestStores;
import io.vertx.core.Completable;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The link to the member that knows the subscribers of an address is cut, so the bus cannot look them up. */
@Slow
class CutLinkTest {
    private static final String HIGH_LOAD = """
            rule "load is high"
            when
                $m : Metric(name == "load", value > 5)
            then
                insertLogical(Finding.of("load", $m).warning("load at " + fig($m.value())).value($m.value()));
            end
            """;

    private final CountDownLatch repaired = new CountDownLatch(1);
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final ClusterDirectory directory = new ClusterDirectory(1, Set.of());
    private Vertx vertx;

    /** Waits where the real lookup does: in the worker pool of the caller's context. */
    private final class CutManager extends HazelcastClusterManager {
        CutManager(Config config) {
            super(config);
        }

        @Override
        public void getRegistrations(String address, Completable<List<RegistrationInfo>> result) {
            vertx.executeBlocking(
                            () -> address.equals(Address.ALERT_ACK) || repaired.await(10, TimeUnit.MINUTES), false)
                    .onComplete(any -> super.getRegistrations(address, result));
        }
    }

    @BeforeEach
    void join() throws TimeoutException {
        Config config = new Config()
                .setClusterName("cut-" + System.nanoTime())
                .setProperty("hazelcast.socket.bind.any", "false")
                .setProperty("hazelcast.phone.home.enabled", "false");
        config.getNetworkConfig().setPort(0).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getAutoDetectionConfig().setEnabled(false);
        vertx = Vertx.builder()
                .with(new VertxOptions().setEventBusOptions(new EventBusOptions().setHost("127.0.0.1")))
                .withClusterManager(new CutManager(config))
                .buildClustered()
                .await(120, TimeUnit.SECONDS);
    }

    @AfterEach
    void leave() throws TimeoutException {
        repaired.countDown();
        vertx.close().await(120, TimeUnit.SECONDS);
    }

    private void overload(String node) {
        Metric reading =
                new Metric(SampleTelemetry.head("a", node, MonitorFixture.START, Duration.ofHours(1)), "load", 9);
        await().until(() -> {
            Promise<Set<String>> answer = Promise.promise();
            vertx.runOnContext(any -> directory
                    .lanes()
                    .get(0)
                    .evaluate(new TelemetryBatch(List.of(reading)))
                    .onComplete(answer));
            return answer.future().await(60, TimeUnit.SECONDS).isEmpty();
        });
    }

    @Test
    void laneGoesOnAndItsMessagesFollowInOrder(@TempDir Path data) throws Exception {
        List<String> published = new CopyOnWriteArrayList<>();
        vertx.eventBus()
                .<JsonObject>consumer(
                        Address.ALERTS, alert -> published.add(alert.body().getString("node")))
                .completion()
                .await(120, TimeUnit.SECONDS);
        FixedOwnership ownership = new FixedOwnership();
        ownership.assign("a", "m:1");
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 10, 10, TelemetrySettings.TIMING_WINDOW);
        List<String> nodes = IntStream.range(0, 5).mapToObj(n -> "n" + n).toList();
        try (RuleSet rules = MonitorFixture.rules(HIGH_LOAD);
                SqlStore store = TestStores.sqlite(data)) {
            var services = TestLanes.services(
                    store, directory, () -> MonitorFixture.START, registry, ownership.of("m:1"), ReadingHandover.NONE);
            String lane = TestLanes.deploy(vertx, 0, TestLanes.settings(rules, telemetry, 10), services)
                    .await(120, TimeUnit.SECONDS);

            nodes.forEach(this::overload);

            var firing = new History.Query(Set.of(AlertState.FIRING), null, "a", null, null, null, 10);
            assertThat(store.history().alerts(firing).alerts()).hasSize(nodes.size());
            assertThat(published).isEmpty();
            repaired.countDown();
            await().untilAsserted(() -> assertThat(published).isEqualTo(nodes));
            vertx.undeploy(lane).await(120, TimeUnit.SECONDS);
        }
    }

    @Test
    void fullQueueCountsWhatItDropsAndDelaysNoOtherAddress() throws Exception {
        List<Integer> sizes = new CopyOnWriteArrayList<>();
        Promise<Object> other = Promise.promise();
        vertx.eventBus()
                .<JsonArray>localConsumer(
                        Address.METRIC, array -> sizes.add(array.body().size()));
        vertx.eventBus().localConsumer(Address.ALERT_ACK, message -> other.complete(message.body()));
        LaneBus bus = new LaneBus(vertx, registry);

        bus.publish(Address.METRIC, new JsonArray(Collections.nCopies(LaneBus.MAX_WAITING, 0)));
        bus.publish(Address.METRIC, JsonArray.of(1, 2));
        bus.publish(Address.ALERT_ACK, "seen");

        assertThat(other.future().await(120, TimeUnit.SECONDS)).isEqualTo("seen");
        assertThat(registry.get("tocsin_publish_dropped_total").counter().count())
                .isEqualTo(2);
        assertThat(bus.idle().isComplete()).isFalse();
        repaired.countDown();
        bus.idle().await(120, TimeUnit.SECONDS);
        bus.publish(Address.METRIC, JsonArray.of(3));
        await().untilAsserted(() -> assertThat(sizes).containsExactly(LaneBus.MAX_WAITING, 1));
    }
}
