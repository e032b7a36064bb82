package io.tocsin.monitor.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.monitor.lane.ClusterDirectory;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class ClusterLimitTest {
    @Test
    void clustersThatOtherMembersAdmittedCount(@TempDir Path data) {
        Store store = TestStores.sqlite(data);
        ClusterDirectory directory = new ClusterDirectory(1, Set.of());
        ClusterLimit limit = new ClusterLimit(2, directory, store, new SimpleMeterRegistry());
        assertThat(limit.admits("own")).isTrue();
        directory.replaceKnown(List.of("own", "other"));
        assertThat(limit.admits("new")).isFalse();
        assertThat(limit.admits("other")).isTrue();
        assertThat(limit.admits("new")).isFalse();
        store.close();
    }

    @Test
    void emptiedClusterMakesRoomForANewOne(Vertx vertx, @TempDir Path data) {
        Store store = TestStores.sqlite(data);
        ClusterLimit limit =
                new ClusterLimit(3, new ClusterDirectory(1, Set.of("listed")), store, new SimpleMeterRegistry());
        store.claim("held");
        Context loop = vertx.getOrCreateContext();
        Predicate<String> admits = cluster -> on(loop, () -> limit.admits(cluster));
        assertThat(admits).accepts("held", "gone").rejects("new").accepts("gone");

        assertThat(on(loop, () -> limit.rejected(List.of("new", "new"), vertx))).isEqualTo(new JsonArray().add("new"));

        await().until(() -> admits.test("new"));
        assertThat(admits).accepts("held", "listed").rejects("gone");
        store.close();
    }

    /** The result of a step on the event loop that uses the limit. */
    private static <T> T on(Context loop, Supplier<T> step) {
        Promise<T> done = Promise.promise();
        loop.runOnContext(any -> done.complete(step.get()));
        return done.future().await();
    }
}
