package io.tocsin.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Garbage;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class ProcessMetricsTest {
    /** A registry leads to most parts of its appliance, which a program that contains Tocsin may close and start again. */
    @Test
    void closedMetricsDoNotKeepTheirRegistry() {
        Garbage.awaitFreed(usedRegistry());
    }

    private static WeakReference<MeterRegistry> usedRegistry() {
        MeterRegistry registry = new SimpleMeterRegistry();
        try (ProcessMetrics metrics = new ProcessMetrics()) {
            metrics.bind(registry);
            assertThat(registry.find("jvm.gc.memory.allocated").counter()).isNotNull();
        }
        return new WeakReference<>(registry);
    }
}
