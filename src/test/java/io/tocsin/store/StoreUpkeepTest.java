package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

@Isolated
class StoreUpkeepTest {
    @TempDir
    Path folder;

    @Test
    void expiredRowsThatStayAreLogged() {
        SqlStore store = TestStores.sqlite(folder);
        store.close();
        Vertx vertx = Vertx.vertx();
        ListAppender<ILoggingEvent> logged = new ListAppender<>();
        logged.start();
        Logger logger = (Logger) LoggerFactory.getLogger(StoreUpkeep.class);
        logger.addAppender(logged);
        try {
            // the recovered future completes after the line is written
            new StoreUpkeep(vertx, store, Clock.systemUTC())
                    .purge()
                    .otherwise(0)
                    .await();
        } finally {
            logger.detachAppender(logged);
            vertx.close().await();
        }
        assertThat(logged.list)
                .singleElement()
                .extracting(ILoggingEvent::getFormattedMessage)
                .asString()
                .startsWith("❌ expired rows were not deleted, repeated in an hour: ");
    }
}
