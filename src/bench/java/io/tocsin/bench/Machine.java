package io.tocsin.bench;

import io.vertx.core.json.JsonObject;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryManagerMXBean;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The machine of a measurement.
 *
 * @param cores processors that the JVM sees
 * @param jvm name and version
 * @param heapMaxMb the maximum heap, MiB
 * @param gc the garbage collectors
 * @param os name, version and architecture
 * @param load the load average of the last minute; negative if unknown
 */
public record Machine(int cores, String jvm, long heapMaxMb, String gc, String os, double load) {
    /** This machine. */
    public static Machine here() {
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.vm.name") + " " + Runtime.version(),
                Runtime.getRuntime().maxMemory() >> 20,
                ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .map(MemoryManagerMXBean::getName)
                        .collect(Collectors.joining(", ")),
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " "
                        + System.getProperty("os.arch"),
                ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    }

    /** One line of text. */
    public String line() {
        String busy = load < 0 ? "" : String.format(Locale.ROOT, ", load %.1f", load);
        return cores + " cores, " + jvm + ", heap up to " + heapMaxMb + " MiB (" + gc + "), " + os + busy;
    }

    public JsonObject json() {
        JsonObject machine = new JsonObject()
                .put("cores", cores)
                .put("jvm", jvm)
                .put("heap_max_mb", heapMaxMb)
                .put("gc", gc)
                .put("os", os);
        return load < 0 ? machine : machine.put("load", Measurement.rounded(load));
    }
}
