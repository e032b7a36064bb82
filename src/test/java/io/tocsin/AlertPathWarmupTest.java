package io.tocsin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.tocsin.bus.Address;
import io.tocsin.clock.ManualClock;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated("nothing may be logged")
@ExtendWith(VertxExtension.class)
class AlertPathWarmupTest {
    @TempDir
    Path data;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-02T03:04:05Z"));

    @Test
    void warmupNotifiesNoReceiverAndLeavesNoFile(Vertx vertx) throws Exception {
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        List<Logger> loggers = Stream.of("io.tocsin", "tocsin.alerts")
                .map(name -> (Logger) LoggerFactory.getLogger(name))
                .toList();
        loggers.forEach(one -> one.addAppender(logged));
        Files.createDirectories(data.resolve("rehearsal-killed/more"));
        try {
            AlertPathWarmup warmup = AlertPathWarmup.start(settings(), vertx, clock);
            clock.advance(AlertPathWarmup.DELAY);
            // on a busy machine its time ends first
            await().until(() -> warmup.sent() > 50 || warmup.ended());
            assertThat(warmup.sent()).isPositive();
            warmup.stop();
            await().until(warmup::ended);
        } finally {
            loggers.forEach(one -> one.detachAppender(logged));
        }
        assertThat(logged.list).isEmpty();
        try (Stream<Path> left = Files.list(data)) {
            assertThat(left).isEmpty();
        }
    }

    @Test
    void stormOfRealAlertsEndsTheWarmup(Vertx vertx) throws Exception {
        AlertPathWarmup warmup = AlertPathWarmup.start(settings(), vertx, clock);
        for (int i = 0; i < 200; i++) {
            vertx.eventBus().publish(Address.ALERTS, new JsonObject());
        }
        await().until(warmup::ended);
        assertThat(warmup.sent()).isZero();
        assertThat(data).isEmptyDirectory();
    }

    /** A signal stops the warm-up and the real appliance at the same time. */
    @Test
    void warmupEndsWithoutAnErrorAfterTheRealAppliance() throws Exception {
        Vertx real = Vertx.vertx();
        AlertPathWarmup warmup = AlertPathWarmup.start(settings(), real, clock);
        real.close().await();

        warmup.stop();

        // an exception of its thread fails the run, see AwaitilityDefaults
        await().until(warmup::ended);
        assertThat(data).isEmptyDirectory();
    }

    private Settings settings() throws Exception {
        return ConfigLoader.load(null, Map.of(), Map.of(), new Overrides(Path.of("rules"), data))
                .settings();
    }
}
