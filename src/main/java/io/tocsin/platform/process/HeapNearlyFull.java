package io.tocsin.platform.process;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Whether the heap is too full for new series: a process that ran out of memory would restart with the same senders and run
 * out of memory again. The rest is what garbage collection needs to keep its pauses short. Thread-safe.
 */
public final class HeapNearlyFull implements BooleanSupplier {
    private static final double NEARLY = 0.75;

    /** What fills the heap may be garbage, which a collection tells; at most one in this time. */
    private static final long COLLECT_EVERY = Duration.ofMinutes(1).toNanos();

    private final MemoryPoolMXBean old;
    private final AtomicLong nextCollection = new AtomicLong(System.nanoTime());

    /** Of this process. */
    public HeapNearlyFull() {
        this.old = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                .findFirst()
                .orElse(null);
    }

    @Override
    public boolean getAsBoolean() {
        if (old == null || !isFull(old.getUsage())) {
            return false;
        }
        if (isFull(old.getCollectionUsage())) {
            return true;
        }
        collect();
        // G1 reports what a collection has left only if it found enough garbage; the launcher has it
        // collect before this mark. The others always report it, and let garbage fill the heap until then.
        return old.getName().startsWith("G1");
    }

    /** Collects garbage, and returns how many more bytes the heap takes before it is nearly full. Blocks. */
    public long spareBytes() {
        System.gc();
        MemoryUsage usage = old == null ? null : old.getUsage();
        return usage == null || usage.getMax() <= 0
                ? Long.MAX_VALUE
                : Math.max(0, (long) (NEARLY * usage.getMax()) - usage.getUsed());
    }

    private static boolean isFull(MemoryUsage usage) {
        return usage != null && usage.getMax() > 0 && usage.getUsed() > NEARLY * usage.getMax();
    }

    private void collect() {
        long now = System.nanoTime();
        long due = nextCollection.get();
        if (now - due >= 0 && nextCollection.compareAndSet(due, now + COLLECT_EVERY)) {
            Thread collector = new Thread(System::gc, "tocsin-collect-garbage");
            collector.setDaemon(true);
            collector.start();
        }
    }
}
