package io.tocsin.monitor.lane;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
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
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.tocsin.store.Transaction;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster whose last step fails while it is released does not stop the others of its lane. */
class FailedReleaseTest {
    private static final String LOAD_STAYS_HIGH = """
            rule "load stays high"
            when
                $m : Metric(name == "load", value > 5)
            then
                insertLogical(Finding.of("load", $m).warning("load at " + fig($m.value())).value($m.value()).holdFor("3s"));
            end
            """;

    private final Vertx vertx = Vertx.vertx();
    private final ClusterDirectory directory = new ClusterDirectory(1, Set.of());
    private volatile Instant now = MonitorFixture.START;
    private volatile String failing;

    private Object call(Store store, Method method, Object... args) throws Throwable {
        if (method.getName().equals("commit")
                && ((Transaction) args[0]).cluster().equals(failing)) {
            throw new IllegalStateException("this step cannot be packed");
        }
        try {
            return method.invoke(store, args);
        } catch (InvocationTargetException fault) {
            throw fault.getCause();
        }
    }

    private void send(String cluster, double load) {
        Metric reading = new Metric(SampleTelemetry.head(cluster, "n1", now, Duration.ofHours(1)), "load", load);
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

    private static boolean fired(Store store, String cluster) {
        return !store.history()
                .alerts(new History.Query(Set.of(AlertState.FIRING), null, cluster, null, null, null, 1))
                .alerts()
                .isEmpty();
    }

    @Test
    void deadlinesOfOtherClustersGoOn(@TempDir Path data) throws Exception {
        FixedOwnership ownership = new FixedOwnership();
        ownership.assign("a", "m:1");
        ownership.assign("b", "m:1");
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 10, 10, TelemetrySettings.TIMING_WINDOW);
        try (RuleSet rules = MonitorFixture.rules(LOAD_STAYS_HIGH);
                SqlStore sqlite = TestStores.sqlite(data)) {
            Store store = (Store) Proxy.newProxyInstance(
                    Store.class.getClassLoader(),
                    new Class<?>[] {Store.class},
                    (proxy, method, args) -> call(sqlite, method, args));
            TestLanes.deploy(
                            vertx,
                            0,
                            TestLanes.settings(rules, telemetry, 10),
                            TestLanes.services(
                                    store,
                                    directory,
                                    () -> now,
                                    new SimpleMeterRegistry(),
                                    ownership.of("m:1"),
                                    ReadingHandover.NONE))
                    .await(60, TimeUnit.SECONDS);
            send("a", 9);
            now = MonitorFixture.at(3);
            await().until(() -> fired(sqlite, "a"));
            // stored with the next change, or at the release
            send("a", 10);
            send("b", 9);

            failing = "a";
            ownership.assign("a", "other:1");
            now = MonitorFixture.at(6);

            await().until(() -> fired(sqlite, "b"));
            await().until(() -> !TestStores.isHeld(data, "a"));
            vertx.close().await(60, TimeUnit.SECONDS);
        }
    }
}
