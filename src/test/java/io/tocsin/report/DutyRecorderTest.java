package io.tocsin.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.oncall.OnCall;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.DutyLog;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose clock is before the end of the record of hours on call. */
class DutyRecorderTest {
    private static final Instant BEGIN = Instant.parse("2026-01-05T00:00:00Z");
    private static final Instant END = BEGIN.plus(Duration.ofDays(60));
    private static final DutyLog.Entry ANN = new DutyLog.Entry("db", "ann", BEGIN, END);

    private final Vertx vertx = Vertx.vertx();
    private Store store;

    @BeforeEach
    void open(@TempDir Path data) {
        store = TestStores.sqlite(data);
        store.duties().begin(BEGIN).toCompletableFuture().join();
        store.duties().append(BEGIN, END, List.of(ANN)).toCompletableFuture().join();
    }

    @AfterEach
    void close() {
        vertx.close().await();
        store.close();
    }

    private ManualClock startAt(Instant time) {
        ManualClock clock = new ManualClock(time);
        OnCall nobody = new OnCall(Set.of(), OnCallSettings.NONE);
        vertx.deployVerticle(new DutyRecorderVerticle(nobody, store.duties(), () -> true, clock))
                .await();
        return clock;
    }

    @Test
    void startBeforeTheClockIsSetDeletesNothing() {
        startAt(Instant.parse("2020-01-01T00:00:00Z"));

        assertThat(store.duties().within(BEGIN, END)).isEqualTo(new DutyLog.Recorded(BEGIN, END, List.of(ANN)));
    }

    @Test
    void recordThatStaysAheadIsCutBack() {
        ManualClock clock = startAt(BEGIN.plus(Duration.ofDays(1)));

        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            clock.advance(Duration.ofMinutes(10));
            return store.duties().within(BEGIN, END).until().isBefore(END);
        });
        assertThat(store.duties().within(BEGIN, END).until()).isBeforeOrEqualTo(clock.instant());
    }
}
