package io.tocsin.platform.process;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.tocsin.platform.log.LogOutput;
import java.util.Objects;

/** Metrics of the Java process: memory, garbage collection, threads, processor time, version. */
public final class ProcessMetrics implements AutoCloseable {
    private final JvmGcMetrics collections = new JvmGcMetrics();

    private static double cpuSeconds() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(time -> time.toMillis() / 1000.0)
                .orElse(Double.NaN);
    }

    /** Registers the meters. The JVM keeps the registry from then on, until this is closed. */
    public void bind(MeterRegistry registry) {
        new JvmMemoryMetrics().bindTo(registry);
        collections.bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        FunctionCounter.builder("process_cpu_seconds_total", registry, any -> cpuSeconds())
                .description("CPU time of this process")
                .register(registry);
        Gauge.builder("system_cpus", Runtime.getRuntime(), Runtime::availableProcessors)
                .description("Processors that this process may use")
                .register(registry);
        new UptimeMetrics().bindTo(registry);
        new ThreadCpuMetrics().bind(registry);
        ProductVersion version = ProductVersion.running();
        Gauge.builder("tocsin_build_info", () -> 1)
                .description("Always 1; the labels are the running version")
                .tag("version", version.version())
                .tag("commit", Objects.requireNonNullElse(version.commit(), ""))
                .tag("commit_time", Objects.requireNonNullElse(version.time(), ""))
                .register(registry);
        FunctionCounter.builder("tocsin_log_lines_dropped_total", registry, any -> LogOutput.dropped())
                .description("Log lines dropped because the console was not read in time")
                .register(registry);
    }

    @Override
    public void close() {
        collections.close();
    }
}
