package io.tocsin.evaluate;

/**
 * Maps hash codes to places, which are not negative. It is one array with linear probing, because an entry of a map would take as
 * much memory as the series that it finds. It grows and shrinks with its entries.
 */
final class HashIndex {
    static final int NONE = -1;

    private static final int MIN_SLOTS = 8;

    /** The hash code in the upper half, and the place plus one in the lower; 0 if free. The length is a power of two. */
    private long[] slots = new long[MIN_SLOTS];

    private int size;

    int size() {
        return size;
    }

    /** The place for a hash code, or {@link #NONE}. */
    int get(int hash) {
        return (int) slots[slotOf(hash)] - 1;
    }

    /** Adds a hash code that it does not have. */
    void add(int hash, int place) {
        if (++size > slots.length / 4 * 3) {
            resize(2 * slots.length);
        }
        slots[slotOf(hash)] = (long) hash << 32 | place + 1;
    }

    /** Removes a hash code that it has. */
    void remove(int hash) {
        int mask = slots.length - 1;
        int free = slotOf(hash);
        for (int next = (free + 1) & mask; slots[next] != 0; next = (next + 1) & mask) {
            // an entry whose search passes the free slot has to move there, or the search would end too early
            if (((next - firstSlot(hashIn(slots[next]))) & mask) >= ((next - free) & mask)) {
                slots[free] = slots[next];
                free = next;
            }
        }
        slots[free] = 0;
        if (--size < slots.length / 8 && slots.length > MIN_SLOTS) {
            resize(slots.length / 2);
        }
    }

    /** The slot that has a hash code, or the free one where it belongs. */
    private int slotOf(int hash) {
        int slot = firstSlot(hash);
        while (slots[slot] != 0 && hashIn(slots[slot]) != hash) {
            slot = (slot + 1) & (slots.length - 1);
        }
        return slot;
    }

    /** Fibonacci hashing spreads the adjacent hash codes of keys that end in cpu=1 and cpu=2. */
    private int firstSlot(int hash) {
        return hash * 0x9E3779B9 >>> Integer.numberOfLeadingZeros(slots.length - 1);
    }

    private static int hashIn(long entry) {
        return (int) (entry >> 32);
    }

    private void resize(int length) {
        long[] former = slots;
        slots = new long[length];
        for (long entry : former) {
            if (entry != 0) {
                slots[slotOf(hashIn(entry))] = entry;
            }
        }
    }
}
