package io.tocsin.evaluate;

import io.tocsin.model.Limit;
import io.tocsin.sources.HeapEstimate;
import java.util.Map;
import java.util.TreeMap;

/**
 * Bounds the windows and groups of a session, and knows which patterns miss some because of that. Each also takes the place of one
 * series in the {@link SeriesLimit}, and its bytes in the budget.
 */
public final class WindowLimits {
    @Limit("windows and groups of totals of a monitored cluster")
    private static final int MAX_WINDOWS = 250_000;

    @Limit("groups of a total")
    private static final int MAX_GROUPS = 10_000;

    private final SeriesLimit places;

    /** By the windows or total as people read it. */
    private final Map<String, Refusal> refusals = new TreeMap<>();

    private int held;
    private boolean changed;

    /** @param until when the last reading that was left out turns stale, milliseconds since 1970 */
    private record Refusal(String message, long until) {}

    WindowLimits(SeriesLimit places) {
        this.places = places;
    }

    /** Takes the place of one more tally; if there is none, that is reported until an instant. */
    boolean acquire(Tallies of, long until) {
        String reason;
        if (of.spec.total() && of.byId.size() >= MAX_GROUPS) {
            reason = "it has " + MAX_GROUPS
                    + " groups already; group by a label with fewer values, or narrow it with where";
        } else if (held >= MAX_WINDOWS) {
            reason = "the cluster has " + MAX_WINDOWS
                    + " windows and groups already; narrow the rule with where, or use a total";
        } else if (places.budget().free(false) < HeapEstimate.FACT || !places.acquire()) {
            reason =
                    "each window or group counts as a series, and telemetry.max_series is reached or the heap is nearly full";
        } else {
            held++;
            places.budget().add(HeapEstimate.FACT);
            return true;
        }
        report(of.spec.toString(), "the " + of.spec + " leaves series out: " + reason, until);
        return false;
    }

    void release() {
        held--;
        places.release(1);
        places.budget().add(-HeapEstimate.FACT);
    }

    void releaseAll() {
        places.release(held);
        places.budget().add((long) -held * HeapEstimate.FACT);
        held = 0;
    }

    /** Reports that series are left out, at least until an instant in milliseconds since 1970; also for a report of before a restart. */
    public void report(String subject, String message, long until) {
        Refusal before = refusals.get(subject);
        changed |= before == null || !before.message().equals(message);
        refusals.put(subject, new Refusal(message, before == null ? until : Math.max(until, before.until())));
    }

    long nextExpiry() {
        long next = Long.MAX_VALUE;
        for (Refusal refusal : refusals.values()) {
            next = Math.min(next, refusal.until());
        }
        return next;
    }

    void expire(long at) {
        changed |= refusals.values().removeIf(refusal -> refusal.until() <= at);
    }

    /** A message for each window or total that leaves series out, by its description; null if they are as at the last call. */
    public Map<String, String> drainReports() {
        if (!changed) {
            return null;
        }
        changed = false;
        Map<String, String> reports = new TreeMap<>();
        refusals.forEach((subject, refusal) -> reports.put(subject, refusal.message()));
        return reports;
    }
}
