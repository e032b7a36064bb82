package io.tocsin.evaluate.stuck;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;

/** Measures how much of the time a thread was not kept from running by a lack of CPU, garbage collection or a suspension. */
final class CpuShare {
    private Thread last;
    private long lastCpuNanos;
    private long lastNanos;

    /**
     * The share of a core, from 0 to 1, that a thread has had since the last call. It is 1 if that is unknown, and if the thread
     * waits for a lock or for I/O, which more CPU would not end.
     */
    double sinceLastCall(Thread thread) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long cpuNanos = threads.isThreadCpuTimeSupported() ? threads.getThreadCpuTime(thread.threadId()) : -1;
        long nanos = System.nanoTime();
        ThreadInfo info = threads.getThreadInfo(thread.threadId());
        boolean computes = info != null && info.getThreadState() == Thread.State.RUNNABLE && !info.isInNative();
        double share = computes && thread == last && cpuNanos >= 0
                ? (double) (cpuNanos - lastCpuNanos) / Math.max(1, nanos - lastNanos)
                : 1;
        last = thread;
        lastCpuNanos = cpuNanos;
        lastNanos = nanos;
        return Math.min(1, share);
    }
}
