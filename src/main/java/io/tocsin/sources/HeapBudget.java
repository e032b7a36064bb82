package io.tocsin.sources;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The bytes of heap for what a process keeps of its senders' input. Whoever keeps something asks what is {@link #free}, and then
 * {@linkplain #add adds} an estimate of its size. Estimates can be too low, so while memory is low the budget shrinks to what was
 * held then, and a little more for newcomers. Thread-safe. Meant for Tocsin itself, as any version may change it.
 */
public final class HeapBudget {
    /** More refusals than these would not fit into an alert. */
    private static final int MOST_REFUSALS = 6;

    private final HeapBudget whole;
    private final long max;
    private final long reserve;
    private final BooleanSupplier memoryLow;
    private final Map<String, Refusal> refusals = new LinkedHashMap<>();
    private long held;

    /** The most at present. */
    private long most;

    private boolean released;

    /**
     * What people are told of refused input.
     *
     * @param what in the plural, such as {@code new alerts DiskFull of prometheus-1:9090}; null if only its sender is known
     * @param from such as {@code 10.0.0.7 by otlp}; null if unknown
     * @param critical whether it was a critical alert
     */
    public record Refusal(String what, String from, boolean critical) {}

    /** @param reserve further bytes for what is urgent */
    public HeapBudget(long bytes, long reserve, BooleanSupplier memoryLow) {
        this(null, bytes, reserve, memoryLow);
    }

    private HeapBudget(HeapBudget whole, long bytes, long reserve, BooleanSupplier memoryLow) {
        this.whole = whole;
        this.max = bytes;
        this.most = bytes;
        this.reserve = reserve;
        this.memoryLow = memoryLow;
    }

    /** For simulations, whose input has other limits. */
    public static HeapBudget unlimited() {
        return new HeapBudget(Long.MAX_VALUE / 16, 0, () -> false);
    }

    /** The same budget for some of its users, whose bytes can be {@linkplain #releaseAll released} together. */
    public HeapBudget part() {
        return new HeapBudget(this, 0, 0, null);
    }

    /** Releases, once and for all, what a {@link #part} holds. */
    public synchronized void releaseAll() {
        add(-held);
        released = true;
    }

    /** The bytes that are free while nothing is held. */
    public long size() {
        return whole == null ? max : whole.size();
    }

    /** The bytes that are left, with the reserve if they are for something urgent. Negative if more are held than allowed. */
    public synchronized long free(boolean urgent) {
        if (whole != null) {
            return whole.free(urgent);
        }
        if (!memoryLow.getAsBoolean()) {
            most = max;
        } else if (most == max) {
            most = Math.min(max, held + reserve / 4);
        }
        return most - held + (urgent ? reserve : 0);
    }

    /** Counts more bytes as held, or fewer if the number is negative. */
    public synchronized void add(long bytes) {
        held += bytes;
        if (whole != null && !released) {
            whole.add(bytes);
        }
    }

    /** Notes that input was refused. Of those with the same key, such as the name of an alert, the first is told. */
    public synchronized void refused(String key, Supplier<Refusal> refusal) {
        if (whole != null) {
            whole.refused(key, refusal);
        } else if (!refusals.containsKey(key)) {
            Refusal one = refusal.get();
            if (refusals.size() < (one.critical() || one.from() != null ? 2 : 1) * MOST_REFUSALS) {
                refusals.put(key, one);
            }
        }
    }

    /** The first refusals since the last call, by their keys. */
    public synchronized List<Map.Entry<String, Refusal>> drainRefusals() {
        List<Map.Entry<String, Refusal>> drained = new ArrayList<>();
        refusals.forEach((key, refusal) -> drained.add(Map.entry(key, refusal)));
        refusals.clear();
        return drained;
    }
}
