package io.tocsin.store;

import io.tocsin.model.Reading;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.WriteRequest.Commit;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.Transition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Joins two transactions of one owner that wait for the store. Of each alert only the last state is kept, with all transitions
 * and notifications, so that a long outage takes little more memory than a short one.
 */
final class JoinedCommits {
    private final List<Transaction.Change> changes;
    private final List<byte[]> packed;
    private final Map<String, Integer> lastOfAlert = new HashMap<>();

    private JoinedCommits(Commit first, boolean isPacked) {
        changes = new ArrayList<>(first.transaction().changes());
        packed = isPacked ? new ArrayList<>(first.packed()) : null;
        for (int i = 0; i < changes.size(); i++) {
            lastOfAlert.put(changes.get(i).life().alert().id(), i);
        }
    }

    /**
     * Whether a transaction can be joined to an earlier one: the instant of the transaction counts for forgotten nodes and
     * diagnostics.
     */
    static boolean canFollow(Transaction later) {
        return later.forgotten().isEmpty() && later.diagnostics().isEmpty();
    }

    /**
     * Joins them.
     *
     * @param published whether the first one was published before it was written; the later one is or will be on its own
     */
    static Commit of(Commit first, Commit later, boolean published) {
        boolean isPacked = first.packed() != null && later.packed() != null;
        JoinedCommits joined = new JoinedCommits(first, isPacked);
        Transaction before = first.transaction();
        Transaction after = later.transaction();
        for (int i = 0; i < after.changes().size(); i++) {
            joined.add(after.changes().get(i), isPacked ? later.packed().get(i) : null);
        }
        List<Notification> notifications = new ArrayList<>(before.notifications());
        notifications.addAll(after.notifications());
        Map<String, SeenSource> sources = new LinkedHashMap<>();
        before.sources().forEach(source -> sources.put(source.name(), source));
        Set<String> gone = new HashSet<>(before.gone());
        after.sources().forEach(source -> {
            sources.put(source.name(), source);
            gone.remove(source.name());
        });
        gone.addAll(after.gone());
        Map<String, Reading> readings = new LinkedHashMap<>();
        Set<String> goneSeries = new HashSet<>(before.goneSeries());
        before.readings().forEach(reading -> readings.put(reading.key(), reading));
        after.readings().forEach(reading -> {
            readings.put(reading.key(), reading);
            goneSeries.remove(reading.key());
        });
        after.goneSeries().forEach(readings::remove);
        goneSeries.addAll(after.goneSeries());
        Transaction both = new Transaction(
                before.cluster(),
                before.epoch(),
                before.at(),
                joined.changes,
                notifications,
                List.copyOf(sources.values()),
                List.copyOf(gone),
                before.diagnostics(),
                before.forgotten(),
                Math.max(before.lifeFloor(), after.lifeFloor()),
                List.copyOf(readings.values()),
                List.copyOf(goneSeries));
        Runnable degraded = published
                ? first.degraded()
                : () -> {
                    first.degraded().run();
                    later.degraded().run();
                };
        return new Commit(both, joined.packed, first.diagnostic(), degraded, first.done());
    }

    private void add(Transaction.Change change, byte[] bytes) {
        String id = change.life().alert().id();
        Integer index = lastOfAlert.get(id);
        Transaction.Change last = index == null ? null : changes.get(index);
        if (last != null
                && !last.discarded()
                && !change.discarded()
                && CoalescedWrites.replaces(change.life().alert(), last.life().alert())) {
            List<Transition> transitions = new ArrayList<>(last.transitions());
            transitions.addAll(change.transitions());
            changes.set(index, new Transaction.Change(change.life(), transitions, false));
            if (packed != null) {
                packed.set(index, bytes);
            }
            return;
        }
        lastOfAlert.put(id, changes.size());
        changes.add(change);
        if (packed != null) {
            packed.add(bytes);
        }
    }
}
