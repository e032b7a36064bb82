package io.tocsin.platform.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
 *
 * <p>The serial collector resizes the heap only in a full collection, which stops the process. When it starts one itself, it leaves 70 %
 * free, so that a storm needs few of them. An idle process therefore collects shortly before that, and keeps its heap small.
 * The young part shrinks with it. With many rules, the readings of one interval no longer fit there, and become old garbage. So a heap
 * that fills up again and again is left its room.
 */
final class HeapShrinker {
    static final Duration CHECK_EVERY = Duration.ofSeconds(20);

    /** The heap often grows once more after the first time, as series still arrive and the code is not yet optimized. */
    static final Duration FIRST_PAUSE = Duration.ofSeconds(40);

    /** A heap that keeps growing back is needed, so the pause doubles each time up to this length. */
    static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);

    /** Old objects that fill up within this time, so many times in a row, are no start and no single burst. */
    static final Duration QUICK_FILL = Duration.ofMinutes(2);

    static final int QUICK_FILLS = 5;

    /** A process that uses less than this share of one core is idle. Scraping a few thousand servers stays below it. */
    private static final double IDLE = 0.45;

    /** After marking, G1 needs one collection to prepare the compaction, and up to eight to do it. Marking again would cut that short. */
    static final int COLLECTIONS_TO_COMPACT = 10;

    /** How much a heap must have grown before another collection is worth its time. */
    private static final double GROWN = 1.2;

    /** G1 marks all objects again and again in a heap that is fuller than {@link #MARK_AT}, so it is left this much emptier. */
    private static final int MARGIN_PERCENT = 5;

    /** A quiet site adds hardly anything to the old objects, as its readings are replaced while they are young. */
    private static final int SERIAL_FREE_PERCENT = 10;

    private static final String G1 = "UseG1GC";
    private static final String MARK_AT = "InitiatingHeapOccupancyPercent";
    private static final String MAX_FREE = "MaxHeapFreeRatio";
    private static final String MIN_FREE = "MinHeapFreeRatio";

    private final LongSupplier heapBytes;
    private final LongSupplier collections;
    private final BooleanSupplier aboutToGrow;
    private final Consumer<Room> shrink;
    private int quickFills;
    private Duration cpuBefore = Duration.ZERO;
    private Duration sinceShrunk = Duration.ZERO;
    private Duration pause = Duration.ZERO;
    private long shrunkBytes;

    /** The number of collections at which the heap is shrunk for the second time. */
    private long compactedAt = Long.MAX_VALUE;

    /** How much free space a collection leaves. */
    enum Room {
        LITTLE,
        /** As much as after a collection that Java starts itself. */
        USUAL
    }

    HeapShrinker(LongSupplier heapBytes, LongSupplier collections, BooleanSupplier aboutToGrow, Consumer<Room> shrink) {
        this.aboutToGrow = aboutToGrow;
        this.collections = collections;
        this.heapBytes = heapBytes;
        this.shrink = shrink;
    }

    /** Empty unless this process has the flags of the launcher for G1 or the serial collector, and no {@code -XX:MaxHeapFreeRatio}. */
    static Optional<HeapShrinker> ofThisProcess() {
        return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
                .filter(HeapShrinker::isWanted)
                .map(vm -> isOn(vm, G1) ? forG1(vm) : forSerial(vm));
    }

    private static HeapShrinker forG1(HotSpotDiagnosticMXBean vm) {
        int free = Math.max(number(vm, MIN_FREE), 100 - number(vm, MARK_AT) + MARGIN_PERCENT);
        return new HeapShrinker(
                Runtime.getRuntime()::totalMemory,
                HeapShrinker::collections,
                () -> false,
                _ -> shrink(vm, Math.min(100, free)));
    }

    private static HeapShrinker forSerial(HotSpotDiagnosticMXBean vm) {
        // in a small container, a heap that reached its limit without need could get the process killed
        long machineBytes =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        if (HeapNearlyFull.maxBytes() <= machineBytes / 2) {
            vm.setVMOption(MIN_FREE, vm.getVMOption(MAX_FREE).getValue());
        }
        return new HeapShrinker(
                Runtime.getRuntime()::totalMemory,
                () -> 0,
                HeapShrinker::oldPartFillsUp,
                room -> shrink(vm, room == Room.LITTLE ? SERIAL_FREE_PERCENT : number(vm, MAX_FREE)));
    }

    /** Whether two thirds of the room that the last full collection left are taken. */
    private static boolean oldPartFillsUp() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals("Tenured Gen"))
                .anyMatch(old -> {
                    MemoryUsage now = old.getUsage();
                    return now.getUsed() - old.getCollectionUsage().getUsed()
                            > 2 * (now.getCommitted() - now.getUsed());
                });
    }

    private static int number(HotSpotDiagnosticMXBean vm, String option) {
        return Integer.parseInt(vm.getVMOption(option).getValue());
    }

    private static boolean isWanted(HotSpotDiagnosticMXBean vm) {
        try {
            return (isOn(vm, G1) && isOn(vm, "ExplicitGCInvokesConcurrent")
                            || isOn(vm, "UseSerialGC") && !isOn(vm, "ShrinkHeapInSteps"))
                    && vm.getVMOption(MAX_FREE).getOrigin() == VMOption.Origin.DEFAULT;
        } catch (IllegalArgumentException anotherJvm) {
            return false;
        }
    }

    private static boolean isOn(HotSpotDiagnosticMXBean vm, String option) {
        return vm.getVMOption(option).getValue().equals("true");
    }

    /** Lowers the limit of free space for one collection only; under load it would make the heap shrink and grow in turn. */
    private static void shrink(HotSpotDiagnosticMXBean vm, int freePercent) {
        int most = number(vm, MAX_FREE);
        int least = number(vm, MIN_FREE);
        vm.setVMOption(MIN_FREE, Integer.toString(Math.min(least, freePercent)));
        vm.setVMOption(MAX_FREE, Integer.toString(freePercent));
        try {
            System.gc();
        } finally {
            vm.setVMOption(MAX_FREE, Integer.toString(most));
            vm.setVMOption(MIN_FREE, Integer.toString(least));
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

    /** Has to be called every {@link #CHECK_EVERY}, with the CPU time that the process has used since its start. */
    void check(Duration cpu) {
        boolean idle = cpu.minus(cpuBefore).toMillis() < IDLE * CHECK_EVERY.toMillis();
        cpuBefore = cpu;
        sinceShrunk = sinceShrunk.plus(CHECK_EVERY);
        boolean grown = sinceShrunk.compareTo(pause) >= 0 && heapBytes.getAsLong() > GROWN * shrunkBytes;
        boolean fillsUp = aboutToGrow.getAsBoolean();
        if (idle && (grown || collections.getAsLong() >= compactedAt || fillsUp)) {
            quickFills = fillsUp && sinceShrunk.compareTo(QUICK_FILL) <= 0 ? quickFills + 1 : 0;
            shrink.accept(quickFills >= QUICK_FILLS ? Room.USUAL : Room.LITTLE);
            compactedAt = grown ? collections.getAsLong() + COLLECTIONS_TO_COMPACT : Long.MAX_VALUE;
            shrunkBytes = heapBytes.getAsLong();
            sinceShrunk = Duration.ZERO;
            if (grown) {
                pause = pause.isZero() ? FIRST_PAUSE : Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
            }
        }
    }
}
