package io.tocsin.bench.process;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for other processes. */
public final class Waits {
    private static final int POLL_MS = 20;

    private Waits() {}

    /**
     * Waits until a condition holds.
     *
     * @param what the condition in words, for the error
     * @throws BenchFault after {@code max}
     */
    public static void until(String what, Duration max, BooleanSupplier condition) {
        if (!within(max, condition)) {
            throw new BenchFault("gave up after " + max.toSeconds() + " s waiting until " + what);
        }
    }

    /** Waits until a condition holds; false if it does not within {@code max}. */
    public static boolean within(Duration max, BooleanSupplier condition) {
        long end = System.nanoTime() + max.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            pause(Duration.ofMillis(POLL_MS));
        }
        return true;
    }

    /** Waits until a process has ended; false if it has not within {@code max}. */
    public static boolean ends(Process process, Duration max) {
        try {
            return process.waitFor(max.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException ended) {
            throw interrupted();
        }
    }

    public static void pause(Duration time) {
        try {
            TimeUnit.NANOSECONDS.sleep(time.toNanos());
        } catch (InterruptedException ended) {
            throw interrupted();
        }
    }

    public static BenchFault interrupted() {
        Thread.currentThread().interrupt();
        return new BenchFault("interrupted");
    }
}
