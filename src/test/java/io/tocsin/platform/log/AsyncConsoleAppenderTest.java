package io.tocsin.platform.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The log while its reader is slow. */
class AsyncConsoleAppenderTest {
    private final CountDownLatch reads = new CountDownLatch(1);
    private final CountDownLatch writes = new CountDownLatch(1);
    private final LoggerContext context = new LoggerContext();
    private final Logger logger = context.getLogger("test");
    private final AsyncConsoleAppender appender = new AsyncConsoleAppender();
    private final ByteArrayOutputStream read = new ByteArrayOutputStream() {
        @Override
        public void write(byte[] bytes, int from, int length) {
            writes.countDown();
            try {
                reads.await();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
            super.write(bytes, from, length);
        }
    };

    @BeforeEach
    void start() {
        context.setMDCAdapter(new LogbackMDCAdapter());
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setContext(context);
        encoder.setPattern("%level %msg%n");
        encoder.start();
        appender.setContext(context);
        appender.console.setEncoder(encoder);
        appender.start();
        appender.console.setOutputStream(read);
        logger.setLevel(Level.INFO);
        logger.addAppender(appender);
    }

    @AfterEach
    void stop() {
        reads.countDown();
        context.stop();
    }

    private List<String> lines() {
        return read.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void stopWritesAllLinesInOrder() {
        reads.countDown();
        for (int i = 0; i < 1000; i++) {
            logger.info("line {}", i);
        }
        context.stop();
        // stop() waits for two seconds; a slow writer goes on
        await().untilAsserted(() -> assertThat(lines())
                .hasSize(1000)
                .startsWith("INFO line 0", "INFO line 1")
                .endsWith("INFO line 999"));
        assertThat(appender.dropped()).isZero();
    }

    @Test
    void slowReaderBlocksNoThreadAndDroppedLinesAreCounted() throws InterruptedException {
        logger.info("line 0");
        writes.await();
        for (int i = 1; i < 10_000; i++) {
            logger.info("line {}", i);
        }
        long dropped = appender.dropped();
        assertThat(dropped).isEqualTo(10_000 - 1 - (8192 - 1024));
        logger.warn("this one matters");
        assertThat(appender.dropped()).as("there is room for warnings").isEqualTo(dropped);
        reads.countDown();
        await().untilAsserted(() -> assertThat(lines())
                .contains("WARN this one matters")
                .anyMatch(line -> line.startsWith("WARN ⚠️ " + dropped + " log lines were dropped")));
        logger.info("later");
        context.stop();
        await().untilAsserted(() -> assertThat(lines()).endsWith("INFO later").hasSize((int) (10_000 - dropped) + 3));
    }

    @Test
    void warningsBeyondTheQueueAreCountedToo() throws InterruptedException {
        logger.warn("line 0");
        writes.await();
        for (int i = 1; i < 10_000; i++) {
            logger.warn("line {}", i);
        }
        assertThat(appender.dropped()).isEqualTo(10_000 - 1 - 8192);
    }
}
