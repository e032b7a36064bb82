package io.tocsin.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplayThreadTest {
    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final CountDownLatch release = new CountDownLatch(1);

    @AfterEach
    void close() {
        release.countDown();
        vertx.close().await();
    }

    private Future<String> submit(ReplayThread thread, ReplayThread.Job<String> job) {
        Promise<String> result = Promise.promise();
        context.runOnContext(turn -> thread.submit(job).onComplete(result));
        return result.future();
    }

    private String blocked(Runnable checkTime) throws InterruptedException {
        release.await();
        return "released";
    }

    @Test
    void jobEndsAtItsTimeLimit() {
        Future<String> endless = submit(new ReplayThread(vertx, Duration.ofSeconds(1)), checkTime -> {
            while (true) {
                checkTime.run();
                LockSupport.parkNanos(10_000_000);
            }
        });

        assertThatThrownBy(endless::await).hasMessageContaining("did not end within 1s");
    }

    @Test
    void jobThatDoesNotReturnCostsOneThreadUntilItDoes() {
        ReplayThread thread = new ReplayThread(vertx, Duration.ofSeconds(1));

        assertThatThrownBy(submit(thread, this::blocked)::await).hasMessageContaining("did not end within");
        assertThatThrownBy(submit(thread, checkTime -> "next")::await).hasMessageContaining("has not returned");
        release.countDown();
        await().until(() ->
                submit(thread, checkTime -> "next").otherwise("").await().equals("next"));
    }

    @Test
    void ninthJobThatWaitsIsRefused() {
        ReplayThread thread = new ReplayThread(vertx, Duration.ofMinutes(5));
        List<Future<String>> taken = IntStream.range(0, 9)
                .mapToObj(i -> submit(thread, this::blocked))
                .toList();

        assertThatThrownBy(submit(thread, this::blocked)::await).hasMessageContaining("too many replays");
        release.countDown();
        assertThat(taken).allMatch(one -> one.await().equals("released"));
    }
}
