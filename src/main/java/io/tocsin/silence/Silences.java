package io.tocsin.silence;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** The silences and maintenance windows that are in force on this member. Any thread may read and replace them. */
public final class Silences implements Supplier<SilenceIndex> {
    private final Map<String, Silence> stored = new ConcurrentSkipListMap<>();
    private volatile List<MaintenanceSettings> windows;
    private volatile SilenceIndex index;

    /** Only the maintenance windows, until silences are {@linkplain #replace set}. */
    public Silences(Collection<MaintenanceSettings> windows) {
        this.windows = List.copyOf(windows);
        this.index = SilenceIndex.of(List.of(), this.windows);
    }

    /**
     * Replaces the silences. Only those that differ are indexed, and nothing changes if none differs or has ended.
     *
     * @param silences all stored ones
     * @param now those that ended before are left out of the index
     */
    public synchronized void replace(List<Silence> silences, Instant now) {
        Set<String> deleted = new HashSet<>(stored.keySet());
        silences.forEach(one -> deleted.remove(one.id()));
        List<Silence> changed = silences.stream().filter(this::differs).toList();
        List<String> ended = index.endedBy(now);
        if (!changed.isEmpty() || !deleted.isEmpty() || !ended.isEmpty()) {
            change(changed, deleted, ended, now);
        }
    }

    /** Adds a silence, or replaces the one with the same id, without looking at the others. */
    public synchronized void put(Silence silence, Instant now) {
        if (differs(silence)) {
            change(List.of(silence), Set.of(), List.of(), now);
        }
    }

    private boolean differs(Silence silence) {
        return !silence.equals(stored.get(silence.id()));
    }

    /** @param ended the ids of unchanged silences that leave the index but stay stored */
    private void change(List<Silence> changed, Set<String> deleted, List<String> ended, Instant now) {
        List<String> removed = new ArrayList<>(deleted);
        removed.addAll(ended);
        List<Silence> current = new ArrayList<>();
        for (Silence one : changed) {
            if (one.endsAt().isAfter(now)) {
                current.add(one);
            } else {
                removed.add(one.id());
            }
        }
        index = index.with(current, removed);
        deleted.forEach(stored::remove);
        changed.forEach(one -> stored.put(one.id(), one));
    }

    /** Replaces the maintenance windows. Nothing changes if they are the same. */
    public synchronized void replaceWindows(List<MaintenanceSettings> configured, Instant now) {
        if (!configured.equals(windows)) {
            windows = List.copyOf(configured);
            index = index.with(List.of(), index.endedBy(now)).withWindows(windows);
        }
    }

    /** A copy of the stored silences, those that ended included, in the order of their ids. */
    public List<Silence> stored() {
        return List.copyOf(stored.values());
    }

    /** The stored silence with an id, also if it has ended. */
    public Optional<Silence> find(String id) {
        return Optional.ofNullable(stored.get(id));
    }

    /** The maintenance windows of the configuration. */
    public List<MaintenanceSettings> windows() {
        return windows;
    }

    /** The silences and maintenance windows in force; another object after each change. */
    @Override
    public SilenceIndex get() {
        return index;
    }
}
