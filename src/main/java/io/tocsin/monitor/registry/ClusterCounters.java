package io.tocsin.monitor.registry;

import io.tocsin.evaluate.PutResult;
import io.tocsin.tracking.ChangeKind;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Counters of one cluster since its monitor was created. Everything that is dropped is counted here by reason. */
public final class ClusterCounters {
    private final long[] puts = new long[PutResult.values().length];
    private final EnumMap<ChangeKind, Long> transitions = new EnumMap<>(ChangeKind.class);
    private final Map<String, String> faults = new LinkedHashMap<>();
    private long events;
    private long refusedTimings;
    private long lateTimings;
    private long droppedEscalations;
    private long guardReleases;

    public void count(PutResult put) {
        puts[put.ordinal()]++;
    }

    public void countEvent() {
        events++;
    }

    void countTransition(ChangeKind kind) {
        transitions.merge(kind, 1L, Long::sum);
    }

    public void addFault(Set<String> rules, String reason) {
        rules.forEach(rule -> faults.put(rule, reason));
        if (rules.isEmpty()) {
            faults.put("unknown", reason);
        }
    }

    public void forgetFaults() {
        faults.clear();
    }

    public void countRefusedTiming() {
        refusedTimings++;
    }

    public void countLateTiming() {
        lateTimings++;
    }

    void countDroppedEscalation() {
        droppedEscalations++;
    }

    /** How many escalations were dropped because too many resolved alerts waited for their return. */
    public long droppedEscalations() {
        return droppedEscalations;
    }

    /** Counts an alert that the guard has released. */
    public void countGuardRelease() {
        guardReleases++;
    }

    /** How many alerts were released because they had been held back without a reason. */
    public long guardReleases() {
        return guardReleases;
    }

    /** How many timings were dropped because they were late. */
    public long lateTimings() {
        return lateTimings;
    }

    /** How many timings were dropped because too many operations report them. */
    public long refusedTimings() {
        return refusedTimings;
    }

    /** How many readings had this result. */
    public long puts(PutResult put) {
        return puts[put.ordinal()];
    }

    /** How many events arrived, timings included. */
    public long events() {
        return events;
    }

    /** How many transitions of this kind alerts made. */
    public long transitions(ChangeKind kind) {
        return transitions.getOrDefault(kind, 0L);
    }

    /** The rules that failed since the last reload, each with the reason. */
    public Map<String, String> faults() {
        return Map.copyOf(faults);
    }
}
