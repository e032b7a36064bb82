package io.tocsin.monitor.part;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.tocsin.evaluate.SeriesGrowth;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.process.HeapNearlyFull;
import io.tocsin.sources.HeapBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How many series this process takes: as many as the settings allow and the {@link HeapBudget} of its heap has room for. Existing series
 * go on. Finds out whose input is refused, for an alert about it, and whether other rules would fit.
 */
public final class SeriesCapacity {
    /** How often {@link #problem} has to be called. */
    public static final Duration CHECK_EVERY = Duration.ofSeconds(2);

    /** After this time without a refusal the problem is over. */
    private static final Duration OVER_AFTER = Duration.ofMinutes(5);

    /**
     * A series that no rule reads takes a quarter of this. The rest is room for its reading while all series are listed. It is
     * not enough for a rule that begins to read all of them, so such an edit meets an {@link #objection}.
     */
    private static final int HEAP_BYTES_PER_SERIES = 1000;

    /** An edit may always take one of so many parts of the heap, so that ordinary edits go on while the heap is nearly full. */
    private static final int PARTS = 20;

    /** What the process takes without any series. */
    private static final long OWN_BYTES = 64 << 20;

    /** The reserve for what is urgent is one of so many parts of the heap. */
    private static final int RESERVE_PARTS = 32;

    /** The alert names so many kinds of input, and so many senders. */
    private static final int MOST_NAMED = 3;

    private static final Logger LOG = LoggerFactory.getLogger(SeriesCapacity.class);

    private final int max;
    private final long heapBytes;
    private final HeapNearlyFull heap = new HeapNearlyFull();
    private final SeriesLimit evaluated;
    private final HeapBudget budget;

    /** By key: the first refusal of each, and when the last one was. */
    private final Map<String, HeapBudget.Refusal> refusals = new LinkedHashMap<>();

    private final Map<String, Instant> refusedAt = new HashMap<>();
    private String reason;
    private double refused;
    private String problem;

    /** At most so many series in all monitored clusters. */
    public SeriesCapacity(int max) {
        this(max, HeapNearlyFull.maxBytes());
    }

    SeriesCapacity(int max, long heapBytes) {
        this.max = max;
        this.heapBytes = heapBytes;
        // the last quarter of the heap is for requests and garbage
        this.budget =
                new HeapBudget(Math.max(heapBytes / 4, heapBytes / 4 * 3 - OWN_BYTES), heapBytes / RESERVE_PARTS, heap);
        this.evaluated = new SeriesLimit((int) Math.min(max, room()), budget);
    }

    private long room() {
        return heapBytes / HEAP_BYTES_PER_SERIES;
    }

    /** For the series that are evaluated. */
    public SeriesLimit forLanes() {
        return evaluated;
    }

    /** Whether the heap is nearly full, and has no room for work that holds something of each series, such as reading the recording. */
    public boolean isCrowded() {
        return heap.getAsBoolean() && !evaluated.hasRoomToList();
    }

    /** For what collectors remember, which has the same room. */
    public HeapBudget forCollectors() {
        return budget;
    }

    /**
     * Why other rules must not go into force, with the ways out; null if the heap has room for what they would read. Blocks.
     *
     * @param count is asked only if there are enough series to matter
     */
    public String objection(Supplier<SeriesGrowth> count) {
        return objection(count, heap::spareBytes);
    }

    String objection(Supplier<SeriesGrowth> count, LongSupplier spareBytes) {
        long small = heapBytes / PARTS;
        SeriesGrowth growth = evaluated.held() > small / SeriesGrowth.MOST_BYTES ? count.get() : SeriesGrowth.NONE;
        long spare = growth.bytes() <= small ? small : spareBytes.getAsLong();
        return growth.bytes() <= spare
                ? null
                : "the rules would begin to read " + growth.series() + " series, which takes " + (growth.bytes() >> 20)
                        + " MB, but the heap has " + (spare >> 20)
                        + " MB to spare; name fewer metrics, raise -Xmx or drop series";
    }

    /** Whose input was refused lately, and why; null if none was. Has to be called every {@link #CHECK_EVERY}. */
    public String problem(MeterRegistry registry, Instant now) {
        refusedAt.values().removeIf(last -> !now.isBefore(last.plus(OVER_AFTER)));
        refusals.keySet().retainAll(refusedAt.keySet());
        budget.drainRefusals().forEach(one -> note(one.getKey(), one.getValue(), now));
        double total = sum(registry.find("tocsin_collect_dropped_total").tag("reason", "max_series"));
        if (total > refused) {
            refused = total;
            note("groups", new HeapBudget.Refusal("new series of histograms and computed readings", null, false), now);
        }
        String before = problem;
        problem = refusals.isEmpty() ? null : describe();
        if (problem != null && !problem.equals(before)) {
            LOG.warn(LogFamily.FAILURE, "❌ {}; existing series go on", problem);
        } else if (problem == null && before != null) {
            LOG.info(LogFamily.SUCCESS, "★ new series are taken again");
        }
        return problem;
    }

    /** Whether the {@link #problem} is that a critical alert was refused. */
    public boolean isCritical() {
        return refusals.values().stream().anyMatch(HeapBudget.Refusal::critical);
    }

    private void note(String key, HeapBudget.Refusal refusal, Instant now) {
        long alike = refusals.values().stream()
                .filter(one -> (one.from() == null) == (refusal.from() == null) && one.critical() == refusal.critical())
                .count();
        if (refusals.containsKey(key) || alike < MOST_NAMED) {
            reason = refusals.containsKey(key) ? reason : reason();
            refusals.putIfAbsent(key, refusal);
            refusedAt.put(key, now);
        }
    }

    private String describe() {
        String what = named(HeapBudget.Refusal::what);
        String from = named(HeapBudget.Refusal::from);
        return (what.isEmpty() ? "new series" : what) + " are refused: " + reason
                + (from.isEmpty() ? "" : "; sent from " + from);
    }

    private String named(Function<HeapBudget.Refusal, String> part) {
        return refusals.values().stream()
                .sorted(Comparator.comparing(one -> !one.critical()))
                .map(part)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private String reason() {
        String ofHeap = "the heap of " + (heapBytes >> 20) + " MB";
        if (!evaluated.isReached()) {
            return max < room() && evaluated.isShorterOfPlaces()
                    ? "they exceed their share of the " + max + " series (telemetry.max_series)"
                    : "they exceed their share of " + ofHeap + " (-Xmx)";
        }
        return max <= room()
                ? "there are " + max + " already (telemetry.max_series)"
                : ofHeap + " has room for " + room() + " (-Xmx)";
    }

    private static double sum(Search counters) {
        return counters.counters().stream().mapToDouble(Counter::count).sum();
    }
}
