package io.tocsin.platform.process;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Processor time and allocated memory by purpose of the threads. Read when the metrics are scraped. The time of a thread that
 * has ended stays counted; what it used after the last scrape counts as the JVM's.
 */
final class ThreadCpuMetrics {
    /** One scrape reads every gauge; the threads are read once for all of them. */
    private static final Duration FRESH = Duration.ofMillis(100);

    private static final String OTHERS = "others";
    /** The garbage collector and the compiler, which are no Java threads. */
    private static final String JVM = "jvm";

    private enum Part {
        EVENT_LOOPS("vert.x-eventloop", "vert.x-acceptor"),
        WORKERS("vert.x-worker", "tocsin-scrape"),
        LANES("lane-"),
        STORE("tocsin-store"),
        HAZELCAST("hz.");

        private final List<String> names;

        Part(String... names) {
            this.names = List.of(names);
        }

        private String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The last figures of a thread that still runs. */
    private static final class ThreadUsage {
        private final String part;
        private long cpu;
        private long allocated;

        private ThreadUsage(String part) {
            this.part = part;
        }
    }

    private final ThreadMXBean bean = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final OperatingSystemMXBean process = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final long freshNanos;
    private final Map<Long, ThreadUsage> threads = new HashMap<>();
    private final Map<String, Long> cpu = new HashMap<>();
    private long allocated;
    private long updatedAt;

    ThreadCpuMetrics() {
        this(FRESH);
    }

    ThreadCpuMetrics(Duration fresh) {
        freshNanos = fresh.toNanos();
    }

    void bind(MeterRegistry registry) {
        Arrays.stream(Part.values()).map(Part::label).forEach(part -> bind(registry, part));
        bind(registry, OTHERS);
        bind(registry, JVM);
        if (bean.isThreadAllocatedMemorySupported()) {
            // a meter holds its object weakly, so the function refers to this one
            FunctionCounter.builder("tocsin_allocated_bytes_total", registry, any -> allocated())
                    .description("Memory that threads took from the heap")
                    .register(registry);
        }
    }

    private void bind(MeterRegistry registry, String part) {
        FunctionCounter.builder("tocsin_cpu_seconds_total", registry, any -> seconds(part))
                .description(
                        "Processor time by purpose: event_loops (HTTP, small requests, deliveries),"
                                + " workers (large requests), lanes (rules and alerts), jvm (garbage collector, compiler) and others")
                .tag("part", part)
                .register(registry);
    }

    synchronized double seconds(String part) {
        update();
        return cpu.getOrDefault(part, 0L) / 1e9;
    }

    synchronized double allocated() {
        update();
        return allocated;
    }

    private void update() {
        long now = System.nanoTime();
        if (!threads.isEmpty() && now - updatedAt < freshNanos) {
            return;
        }
        updatedAt = now;
        long[] ids = bean.getAllThreadIds();
        addNewThreads(ids);
        long[] times = bean.getThreadCpuTime(ids);
        long[] bytes =
                bean.isThreadAllocatedMemorySupported() ? bean.getThreadAllocatedBytes(ids) : new long[ids.length];
        for (int i = 0; i < ids.length; i++) {
            ThreadUsage known = threads.get(ids[i]);
            // -1 for one that has ended meanwhile
            if (known != null && times[i] >= known.cpu) {
                cpu.merge(known.part, times[i] - known.cpu, Long::sum);
                known.cpu = times[i];
            }
            if (known != null && bytes[i] >= known.allocated) {
                allocated += bytes[i] - known.allocated;
                known.allocated = bytes[i];
            }
        }
        long java = cpu.entrySet().stream()
                .filter(part -> !part.getKey().equals(JVM))
                .mapToLong(Map.Entry::getValue)
                .sum();
        cpu.merge(JVM, process.getProcessCpuTime() - java, Math::max);
    }

    private void addNewThreads(long[] ids) {
        Set<Long> alive = Arrays.stream(ids).boxed().collect(Collectors.toSet());
        threads.keySet().retainAll(alive);
        long[] unknown =
                Arrays.stream(ids).filter(id -> !threads.containsKey(id)).toArray();
        for (ThreadInfo thread : unknown.length == 0 ? new ThreadInfo[0] : bean.getThreadInfo(unknown)) {
            if (thread != null) {
                threads.put(thread.getThreadId(), new ThreadUsage(part(thread.getThreadName())));
            }
        }
    }

    private static String part(String thread) {
        return Arrays.stream(Part.values())
                .filter(part -> part.names.stream().anyMatch(thread::startsWith))
                .findFirst()
                .map(Part::label)
                .orElse(OTHERS);
    }
}
