package io.tocsin.monitor.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorFixtures;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.TelemetrySettings;
import io.tocsin.notify.LogCapture;
import io.tocsin.record.RecordingSettings;
import io.tocsin.sources.TelemetryBatch;
import io.tocsin.store.FencedException;
import io.tocsin.store.SqlStore;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After a network partition, a member learns two things at about the same time: that it should step down, and that
 * its waiting transactions are refused because another member has the cluster. The log must tell of the takeover
 * even if the member steps down first.
 */
class LateFenceTest {
    private final Vertx vertx = Vertx.vertx();
    private final ClusterDirectory directory = new ClusterDirectory(1, Set.of());
    private final Queue<CompletableFuture<Void>> commits = new ConcurrentLinkedQueue<>();
    private volatile boolean holdsCommits;
    private volatile boolean released;

    private Object call(Store store, Method method, Object... args) throws Throwable {
        if (holdsCommits && method.getName().equals("commit")) {
            CompletableFuture<Void> commit = new CompletableFuture<>();
            commits.add(commit);
            return commit;
        }
        if (method.getName().equals("release")) {
            released = true;
        }
        try {
            return method.invoke(store, args);
        } catch (InvocationTargetException fault) {
            throw fault.getCause();
        }
    }

    /** Sends a node's memory use; the future has the clusters that the lane did not take. */
    private Future<Set<String>> send(String node, double percent) {
        Promise<Set<String>> answer = Promise.promise();
        TelemetryBatch batch = new TelemetryBatch(List.of(SampleTelemetry.memory(node, 0, percent)));
        vertx.runOnContext(any -> directory.lanes().get(0).evaluate(batch).onComplete(answer));
        return answer.future();
    }

    @Test
    void takeoverIsLoggedOnceIfTheMemberHasSteppedDownBefore(@TempDir Path data) throws Exception {
        FixedOwnership ownership = new FixedOwnership();
        ownership.assign("default", "m:1");
        TelemetrySettings telemetry = MonitorFixtures.telemetrySettings(
                Duration.ofSeconds(60), RecordingSettings.OFF, 10, 10, TelemetrySettings.TIMING_WINDOW);
        try (RuleSet rules = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH);
                SqlStore sqlite = TestStores.sqlite(data);
                LogCapture log = LogCapture.of(vertx)) {
            Store store = (Store) Proxy.newProxyInstance(
                    Store.class.getClassLoader(),
                    new Class<?>[] {Store.class},
                    (proxy, method, args) -> call(sqlite, method, args));
            LaneVerticle.Services services = TestLanes.services(
                    store,
                    directory,
                    () -> MonitorFixture.START,
                    new SimpleMeterRegistry(),
                    ownership.of("m:1"),
                    ReadingHandover.NONE);
            TestLanes.deploy(vertx, 0, TestLanes.settings(rules, telemetry, 10), services)
                    .await(60, TimeUnit.SECONDS);
            await().until(() -> send("n1", 10).await(60, TimeUnit.SECONDS).isEmpty());
            holdsCommits = true;
            Future<?> first = send("n1", 95);
            await().until(() -> commits.size() == 1);
            Future<?> second = send("n2", 95);
            await().until(() -> commits.size() == 2);

            ownership.assign("default", "other:1");
            await().until(() -> released);
            commits.forEach(commit -> commit.completeExceptionally(new FencedException("default", 1)));
            await().until(() -> first.isComplete() && second.isComplete());

            assertThat(log.lines())
                    .containsOnlyOnce(
                            "❌ cluster default was taken over by another member; this one no longer monitors it");
        } finally {
            vertx.close().await(60, TimeUnit.SECONDS);
        }
    }
}
