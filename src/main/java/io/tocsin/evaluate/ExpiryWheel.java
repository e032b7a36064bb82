package io.tocsin.evaluate;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.TreeMap;

/**
 * A timer queue for what a session has to look at again. A target whose time was postponed moves on when its entry comes up, so
 * a new reading costs nothing here. Entries wait unsorted in slots of about a second. When a slot begins, only those that are
 * still due in it are sorted: few, as long as sources report in time. All instants are milliseconds since 1970.
 */
final class ExpiryWheel {
    private static final int SLOT_BITS = 10;

    /** What an entry is for. */
    interface Target {
        /**
         * When it is due now.
         *
         * @param pushed the instant that it was pushed for; the result must not be earlier
         */
        default long dueAt(long pushed) {
            return pushed;
        }
    }

    /** The place of a target in the queue, by which it can be cancelled. */
    static final class Entry implements Comparable<Entry> {
        private final Target target;
        private final long number;
        private long at;
        private int index;

        private Entry(long at, long number, Target target) {
            this.at = at;
            this.number = number;
            this.target = target;
        }

        long at() {
            return at;
        }

        @Override
        public int compareTo(Entry other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(number, other.number);
        }
    }

    private final TreeMap<Long, List<Entry>> slots = new TreeMap<>();

    /** The entries of all slots that have begun. */
    private final PriorityQueue<Entry> begun = new PriorityQueue<>();

    private long begunSlot = Long.MIN_VALUE;

    /** The slot of the last entry that was added, as the next one mostly belongs there too. */
    private List<Entry> lastSlot;

    private long lastSlotNumber = Long.MIN_VALUE;
    private long number;

    Entry push(long at, Target target) {
        Entry entry = new Entry(at, number++, target);
        add(entry);
        return entry;
    }

    private void add(Entry entry) {
        if (slot(entry) <= begunSlot) {
            begun.add(entry);
        } else {
            if (slot(entry) != lastSlotNumber) {
                lastSlotNumber = slot(entry);
                lastSlot = slots.computeIfAbsent(lastSlotNumber, any -> new ArrayList<>());
            }
            entry.index = lastSlot.size();
            lastSlot.add(entry);
        }
    }

    private static long slot(Entry entry) {
        return entry.at >> SLOT_BITS;
    }

    /** Removes an entry whose target was not polled yet. */
    void cancel(Entry entry) {
        if (slot(entry) <= begunSlot) {
            begun.remove(entry);
            return;
        }
        List<Entry> slot = slots.get(slot(entry));
        Entry last = slot.remove(slot.size() - 1);
        if (last != entry) {
            slot.set(entry.index, last);
            last.index = entry.index;
        } else if (slot.isEmpty()) {
            slots.remove(slot(entry));
            lastSlotNumber = Long.MIN_VALUE;
        }
    }

    /** When to poll next; no target is due earlier. {@link Long#MAX_VALUE} if there is none. */
    long next() {
        if (!begun.isEmpty()) {
            return begun.peek().at;
        }
        return slots.isEmpty() ? Long.MAX_VALUE : slots.firstKey() << SLOT_BITS;
    }

    /** Removes the first target that is due at an instant; null if none is. */
    Target poll(long now) {
        while (!slots.isEmpty() && slots.firstKey() <= now >> SLOT_BITS) {
            begunSlot = slots.firstKey();
            for (Entry entry : slots.pollFirstEntry().getValue()) {
                entry.at = entry.target.dueAt(entry.at);
                add(entry);
            }
        }
        return begun.isEmpty() || begun.peek().at > now ? null : begun.poll().target;
    }

    int size() {
        return begun.size() + slots.values().stream().mapToInt(List::size).sum();
    }
}
