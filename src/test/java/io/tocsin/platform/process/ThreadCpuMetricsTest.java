package io.tocsin.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ThreadCpuMetricsTest {
    private static final double BUSY_SECONDS = 0.03;

    private final ThreadCpuMetrics times = new ThreadCpuMetrics(Duration.ZERO);

    @Test
    void cpuTimeOfAThreadCountsForItsPartAndRemainsAfterItsEnd() throws InterruptedException {
        double before = times.seconds("lanes");
        double allocated = times.allocated();
        CountDownLatch busy = new CountDownLatch(1);
        CountDownLatch seen = new CountDownLatch(1);
        Thread lane = new Thread(
                () -> {
                    useCpu();
                    busy.countDown();
                    try {
                        seen.await();
                    } catch (InterruptedException ended) {
                        Thread.currentThread().interrupt();
                    }
                },
                "lane-7-0");
        lane.start();
        busy.await();
        double during = times.seconds("lanes");
        assertThat(during - before).isGreaterThanOrEqualTo(BUSY_SECONDS);
        assertThat(times.allocated()).isGreaterThan(allocated);

        seen.countDown();
        lane.join();
        assertThat(times.seconds("lanes")).isGreaterThanOrEqualTo(during);
    }

    private static void useCpu() {
        var threads = ManagementFactory.getThreadMXBean();
        while (threads.getCurrentThreadCpuTime() < BUSY_SECONDS * 1e9) {
            Thread.onSpinWait();
        }
    }
}
