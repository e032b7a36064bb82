package io.tocsin.notify.phone;

import static io.tocsin.notify.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class PhoneLogsTest {
    private static final Instant T0 = Instant.parse("2026-01-05T03:00:00Z");

    @Test
    void withoutTheStoreTwoThreadsDoNotOverwriteEachOther(Vertx vertx, @TempDir Path data) throws InterruptedException {
        Store closed = TestStores.sqlite(data);
        closed.close();
        ManualClock clock = new ManualClock(T0);
        PhoneLogs logs = new PhoneLogs(vertx, closed.phone(), new TestPorts(clock).queries, clock);
        Thread other = new Thread(
                () -> logs.change("ann/sms", log -> log.addReply("second", T0)).await());

        logs.change("ann/sms", log -> {
                    other.start();
                    await().until(() -> Set.of(Thread.State.BLOCKED, Thread.State.WAITING, Thread.State.TERMINATED)
                            .contains(other.getState()));
                    return log.addReply("first", T0);
                })
                .await();
        other.join();

        assertThat(logs.read("ann/sms").await().replies).containsOnlyKeys("first", "second");
    }
}
