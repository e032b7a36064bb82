package io.tocsin.collect.push;

import io.tocsin.sources.HeapBudget;
import io.tocsin.sources.HeapShares;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The series that were pushed before, for all connections. Those without a sample for an hour are forgotten, and found anew if
 * they report again. A series whose name or node has its share of the budget is not remembered, and so is found anew for each
 * request: only the session knows whether it is a new one. Thread-safe.
 */
final class SeriesCache {
    static final Duration FORGOTTEN_AFTER = Duration.ofHours(1);

    /** The same while series wait for room. */
    static final Duration FORGOTTEN_EARLY = Duration.ofMinutes(10);

    /** What a series takes here and in the conversion, beside its key. */
    private static final int SERIES_BYTES = 350;

    /** Labels beyond so many bytes are shared with no other series, and are kept in several forms. */
    private static final int ORDINARY_KEY = 1500;

    /** Invalid series are remembered within one of so many parts of what is free. */
    private static final int INVALID_PARTS = 16;

    private final HeapShares shares;
    private volatile Map<SeriesKey, KnownSeries> recent = new ConcurrentHashMap<>();
    /** Those that have not reported since {@link #recent} was begun. */
    private volatile Map<SeriesKey, KnownSeries> earlier = new ConcurrentHashMap<>();

    /** Null until the first {@link #sweep}. */
    private Instant begun;

    private boolean full;

    /** What one series holds of the budget. */
    final class Claim {
        private final String name;
        private final String node;
        private final boolean granted;
        private int keyBytes;
        private int sampleBytes;
        private boolean held;

        private Claim(String name, String node, boolean granted) {
            this.granted = granted;
            this.name = name;
            this.node = node;
        }

        int keyBytes() {
            return keyBytes;
        }

        /** Whether there was room to remember the series. */
        boolean isGranted() {
            return granted;
        }

        long bytes() {
            return SERIES_BYTES + keyBytes + 4L * Math.max(0, keyBytes - ORDINARY_KEY) + sampleBytes;
        }

        /** Whether there is room to keep so many bytes of samples. */
        boolean keep(int bytes) {
            if (bytes <= sampleBytes) {
                return true;
            }
            synchronized (SeriesCache.this) {
                if (!admits(name, node, bytes - sampleBytes)) {
                    return false;
                }
                if (held) {
                    shares.add(name, node, bytes - sampleBytes);
                }
                sampleBytes = bytes;
                return true;
            }
        }

        private void hold(boolean holds) {
            held = holds;
            shares.add(name, node, holds ? bytes() : -bytes());
        }
    }

    SeriesCache(HeapBudget budget) {
        this.shares = new HeapShares(budget, false);
    }

    /**
     * The series with this key.
     *
     * @param create finds it when it is not known
     */
    KnownSeries find(SeriesKey key, Supplier<KnownSeries> create) {
        KnownSeries known = recent.get(key);
        if (known != null) {
            return known;
        }
        known = earlier.get(key);
        return remember(key, known == null ? create.get() : known);
    }

    /** The claim of a new series, before anything else is kept of it. Its node may be null. */
    synchronized Claim claim(String name, String node) {
        return admits(name, node, SERIES_BYTES)
                ? new Claim(name.intern(), node == null ? null : node.intern(), true)
                : new Claim(name, node, false);
    }

    private boolean admits(String name, String node, int bytes) {
        if (shares.admit(name, node, bytes, Long.MAX_VALUE)) {
            return true;
        }
        full = true;
        shares.budget()
                .refused(
                        name,
                        () -> new HeapBudget.Refusal(
                                "rates of new series of " + name + (node == null ? "" : " from " + node), null, false));
        return false;
    }

    private synchronized KnownSeries remember(SeriesKey key, KnownSeries series) {
        KnownSeries kept = recent.containsKey(key) ? recent.get(key) : earlier.remove(key);
        if (kept == null) {
            if (series.claim() == null) {
                long free = shares.budget().free(false) / INVALID_PARTS;
                series.with(new Claim("", "", shares.admit("", "", key.length(), free)));
            }
            kept = series;
            kept.claim().keyBytes = key.length();
            if (!kept.isRemembered()) {
                return kept;
            }
            kept.claim().hold(true);
        }
        recent.putIfAbsent(key.copy(), kept);
        return kept;
    }

    /** Forgets, every now and then, the series that have no samples any more. */
    synchronized void sweep(Instant now) {
        if (begun == null) {
            begun = now;
        } else if (Duration.between(begun, now).abs().compareTo(full ? FORGOTTEN_EARLY : FORGOTTEN_AFTER) >= 0) {
            startAnew();
            begun = now;
        }
    }

    private void startAnew() {
        earlier.values().forEach(series -> series.claim().hold(false));
        full = false;
        earlier = recent;
        recent = new ConcurrentHashMap<>();
    }

    /** Forgets all series. */
    synchronized void clear() {
        startAnew();
        startAnew();
        begun = null;
    }

    /** The number of series that are known. */
    int size() {
        return recent.size() + earlier.size();
    }
}
