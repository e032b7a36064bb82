package io.tocsin.platform.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.ObjectName;
import org.slf4j.LoggerFactory;

/**
 * Returns to the system the memory that the start, a compilation or a storm has needed, once the process is idle. G1 shrinks its heap only
 * after it has marked all objects, and an idle process gives it no reason to. Its own periodic collection does not help:
 * with a long interval it never runs, as scrapes cause a young collection first, and with a short one it costs a percent
 * of a core for ever.
 *
 * <p>Marking frees only the regions that hold nothing but garbage. The others are compacted by the next ordinary collections, so the
 * heap is shrunk a second time after those.
 */
public final class HeapShrinker {
    static final Duration CHECK_EVERY = Duration.ofSeconds(20);

    /** The heap often grows once more after the first time, as series still arrive and the code is not yet optimized. */
    static final Duration FIRST_PAUSE = Duration.ofSeconds(40);

    /** A heap that keeps growing back is needed, so the pause doubles each time up to this length. */
    static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** A process that uses less than this share of one core is idle. Scraping a few thousand servers stays below it. */
    private static final double IDLE = 0.45;

    /** After marking, G1 needs one collection to prepare the compaction, and up to eight to do it. Marking again would cut that short. */
    static final int COLLECTIONS_TO_COMPACT = 10;

    /** How much a heap must have grown before another collection is worth its time. */
    private static final double GROWN = 1.2;

    /** G1 marks all objects again and again in a heap that is fuller than {@link #MARK_AT}, so it is left this much emptier. */
    private static final int MARGIN_PERCENT = 5;

    private static final String MARK_AT = "InitiatingHeapOccupancyPercent";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final String MIN_FREE = "MinHeapFreeRatio";

    private final LongSupplier heapBytes;
    private final LongSupplier collections;
    private final Runnable shrink;
    private Duration cpuBefore = Duration.ZERO;
    private Duration sinceShrunk = Duration.ZERO;
    private Duration pause = Duration.ZERO;
    private long shrunkBytes;

    /** The number of collections at which the heap is shrunk for the second time. */
    private long compactedAt = Long.MAX_VALUE;

    HeapShrinker(LongSupplier heapBytes, LongSupplier collections, Runnable shrink) {
        this.collections = collections;
        this.heapBytes = heapBytes;
        this.shrink = shrink;
    }

    /**
     * Watches this process until it ends. Does nothing if a collection would stop the process, which the flags of the
     * launcher prevent, or if the user has set {@code -XX:MaxHeapFreeRatio}.
     */
    public static void watch() {
        HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        if (vm != null && isWanted(vm)) {
            HeapShrinker shrinker =
                    new HeapShrinker(Runtime.getRuntime()::totalMemory, HeapShrinker::collections, () -> shrink(vm));
            Thread thread = new Thread(shrinker::run, "tocsin-shrink-heap");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static boolean isWanted(HotSpotDiagnosticMXBean vm) {
        try {
            return vm.getVMOption("UseG1GC").getValue().equals("true")
                    && vm.getVMOption("ExplicitGCInvokesConcurrent").getValue().equals("true")
                    && vm.getVMOption(MAX_FREE).getOrigin() == VMOption.Origin.DEFAULT;
        } catch (IllegalArgumentException anotherJvm) {
            return false;
        }
    }

    /** Lowers the limit of free space for one collection only; under load it would make the heap shrink and grow in turn. */
    private static void shrink(HotSpotDiagnosticMXBean vm) {
        String usual = vm.getVMOption(MAX_FREE).getValue();
        int least = Integer.parseInt(vm.getVMOption(MIN_FREE).getValue());
        int free = 100 - Integer.parseInt(vm.getVMOption(MARK_AT).getValue()) + MARGIN_PERCENT;
        vm.setVMOption(MAX_FREE, Integer.toString(Math.min(100, Math.max(least, free))));
        try {
            System.gc();
        } finally {
            vm.setVMOption(MAX_FREE, usual);
        }
        trimNativeHeap();
    }

    /** The C library keeps what Java's compilers have freed, unless it is asked to return it. */
    private static void trimNativeHeap() {
        try {
            ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "systemTrimNativeHeap",
                            null,
                            null);
        } catch (JMException | JMRuntimeException unsupported) {
            LoggerFactory.getLogger(HeapShrinker.class).debug("this Java cannot trim its native heap", unsupported);
        }
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(CHECK_EVERY.toMillis());
                ProcessHandle.current().info().totalCpuDuration().ifPresent(this::check);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Has to be called every {@link #CHECK_EVERY}, with the CPU time that the process has used since its start. */
    void check(Duration cpu) {
        boolean idle = cpu.minus(cpuBefore).toMillis() < IDLE * CHECK_EVERY.toMillis();
        cpuBefore = cpu;
        sinceShrunk = sinceShrunk.plus(CHECK_EVERY);
        boolean grown = sinceShrunk.compareTo(pause) >= 0 && heapBytes.getAsLong() > GROWN * shrunkBytes;
        if (idle && (grown || collections.getAsLong() >= compactedAt)) {
            shrink.run();
            compactedAt = grown ? collections.getAsLong() + COLLECTIONS_TO_COMPACT : Long.MAX_VALUE;
            shrunkBytes = heapBytes.getAsLong();
            sinceShrunk = Duration.ZERO;
            if (grown) {
                pause = pause.isZero() ? FIRST_PAUSE : Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
            }
        }
    }
}
