package io.tocsin.evaluate;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The trends, windows and totals of a session, divided into numbered blocks that are saved one by one. An entry stays in its
 * block, so the stored blocks are a usable state at any moment of a save. Blocks travel as bytes by number; one without bytes
 * is to be deleted.
 *
 * <p>Restored windows and totals are decoded at once. A trend is decoded when its series reports again; until then it is no fact,
 * and is saved as it was.
 *
 * <p>Belongs to the thread of its session. Once that is closed, one other thread may go on saving.
 */
public final class StateBlocks {
    /** How long restored state waits for its series at least, however long Tocsin was down. */
    private static final Duration MIN_WAIT = Duration.ofHours(1);
    /** The clocks of two members may differ by so much; state that is further ahead is from before the clock was set back. */
    private static final long MAX_AHEAD_MS = 10_000;

    /** Encoding so much delays a lane, and writing it delays a commit, by a few milliseconds. */
    private static final int BATCH_BYTES = 256 << 10;

    private record Id(Savable.Kind kind, String key) {}

    private final long staleAfterMs;
    private final TreeMap<Integer, StateBlock> blocks = new TreeMap<>();
    private final TreeSet<Integer> withRoom = new TreeSet<>();
    private final Map<Id, RestoredState> restored = new LinkedHashMap<>();
    private final Set<StateBlock> urgent = new LinkedHashSet<>();
    private final Set<StateBlock> due = new LinkedHashSet<>();
    private final List<String> problems = new ArrayList<>();
    /** The time of the session, and when it began; milliseconds since 1970. */
    private long now;

    private long restoredAt;
    private int size;

    StateBlocks(Duration staleAfter) {
        this.staleAfterMs = staleAfter.toMillis();
    }

    /** The same blocks by a clock that has jumped, negative for back. They must come from {@link #copy}. */
    public static Map<Integer, byte[]> shifted(Map<Integer, byte[]> blocks, Duration by) {
        StateBlock.Encoder encoder = new StateBlock.Encoder();
        Map<Integer, byte[]> shifted = new TreeMap<>();
        blocks.forEach((number, bytes) -> {
            List<RestoredState> entries = StateBlock.decode(bytes);
            entries.forEach(entry -> entry.shift(by.toMillis()));
            shifted.put(number, encoder.encode(entries, 0));
        });
        return shifted;
    }

    /**
     * Some of the same blocks' entries: those of some nodes, and those that belong to no node. They must come from {@link #copy}.
     *
     * @param metrics whose entries are kept for every node
     */
    public static Map<Integer, byte[]> ofNodes(Map<Integer, byte[]> blocks, Set<String> nodes, Set<String> metrics) {
        StateBlock.Encoder encoder = new StateBlock.Encoder();
        Map<Integer, byte[]> kept = new TreeMap<>();
        blocks.forEach((number, bytes) -> {
            List<RestoredState> entries = StateBlock.decode(bytes).stream()
                    .filter(entry -> entry.header().node() == null
                            || nodes.contains(entry.header().node())
                            || metrics.contains(entry.header().metric()))
                    .toList();
            if (!entries.isEmpty()) {
                kept.put(number, encoder.encode(entries, 0));
            }
        });
        return kept;
    }

    /** Notes that the restored state lacks no reading since an earlier instant. */
    void continueSince(Instant since) {
        restoredAt = since.toEpochMilli();
    }

    /** Follows the clock of the session. */
    void advance(Instant to) {
        now = to.toEpochMilli();
    }

    /** When the session was restored, milliseconds since 1970. Readings from before may be missing. */
    long restoredAt() {
        return restoredAt;
    }

    /** Takes stored blocks, before anything is added. One that cannot be read is noted as a problem and deleted. */
    void restore(Map<Integer, byte[]> stored) {
        restoredAt = now;
        new TreeMap<>(stored).forEach(this::restore);
        long newest = restored.values().stream()
                .mapToLong(entry -> entry.header().updatedAt())
                .max()
                .orElse(now);
        if (newest > now + MAX_AHEAD_MS) {
            restored.values().forEach(entry -> entry.shift(now - newest));
            markAllChanged();
        }
    }

    private void restore(int number, byte[] bytes) {
        StateBlock block = newBlock(number);
        try {
            StateBlock.decode(bytes).forEach(entry -> restore(entry, block));
        } catch (IllegalStateException unreadable) {
            problems.add("block " + number + ": " + unreadable.getMessage());
        }
        block.changed |= block.entries.isEmpty();
    }

    /** A series that ended and began again may be in two blocks, if only one of them was saved since. */
    private void restore(RestoredState entry, StateBlock block) {
        RestoredState other = restored.get(id(entry));
        if (other != null && other.includes(entry.header().updatedAt())) {
            block.changed = true;
            return;
        }
        if (other != null) {
            remove(other);
        }
        restored.put(id(entry), entry);
        add(entry, block);
    }

    private static Id id(Savable entry) {
        return new Id(entry.header().kind(), entry.header().key());
    }

    private StateBlock newBlock(int number) {
        StateBlock block = new StateBlock(number);
        blocks.put(number, block);
        withRoom.add(number);
        return block;
    }

    /** Begins to save state, unless it is saved already. */
    void add(Savable entry) {
        if (entry.block == null) {
            add(entry, withRoom.isEmpty() ? newBlock(freeNumber()) : blocks.get(withRoom.first()));
            entry.markUnsaved();
        }
    }

    private int freeNumber() {
        int number = blocks.size();
        while (blocks.containsKey(number)) {
            number++;
        }
        return number;
    }

    private void add(Savable entry, StateBlock block) {
        block.entries.add(entry);
        entry.block = block;
        size++;
        if (block.entries.size() >= StateBlock.CAPACITY) {
            withRoom.remove(block.number);
        }
    }

    /** Has state deleted by the next save, if it is saved at all. */
    void remove(Savable entry) {
        if (entry.block == null) {
            return;
        }
        entry.markUnsaved();
        entry.block.entries.remove(entry);
        withRoom.add(entry.block.number);
        entry.block = null;
        size--;
    }

    /**
     * Decodes restored state, and saves the result in its place from now on.
     *
     * @param decode returns null if the state is not needed; may throw if it is damaged, which is noted as a problem
     * @return null if there is no usable state
     */
    <T extends Savable> T resume(Savable.Kind kind, String key, Function<RestoredState, T> decode) {
        RestoredState saved = restored.isEmpty() ? null : restored.remove(new Id(kind, key));
        return saved == null ? null : resume(saved, decode);
    }

    /** The same for all restored state that passes a test. */
    void resumeAll(Predicate<Savable.Header> which, Function<RestoredState, Savable> decode) {
        takeRestored(which, saved -> resume(saved, decode));
    }

    private <T extends Savable> T resume(RestoredState saved, Function<RestoredState, T> decode) {
        StateBlock block = saved.block;
        remove(saved);
        try {
            T resumed = hasExpired(saved.header()) ? null : decode.apply(saved);
            if (resumed != null) {
                add(resumed, block);
            }
            return resumed;
        } catch (IllegalStateException | IllegalArgumentException | IndexOutOfBoundsException damaged) {
            problems.add("block " + block.number + ": " + damaged.getMessage());
            return null;
        }
    }

    /** Whether the series of restored state would have been removed by now for want of readings. */
    private boolean hasExpired(Savable.Header header) {
        return now >= Math.max(header.updatedAt() + staleAfterMs, restoredAt + MIN_WAIT.toMillis());
    }

    /** The keys of a node's restored state of one kind that is not decoded yet. */
    List<String> restoredKeys(Savable.Kind kind, String node) {
        return restored.values().stream()
                .map(Savable::header)
                .filter(header -> header.kind() == kind && node.equals(header.node()))
                .map(Savable.Header::key)
                .toList();
    }

    /** Gives restored state that is not decoded yet another key, unless that is taken. */
    void renameRestored(Savable.Kind kind, String key, String other) {
        RestoredState saved = restored.containsKey(new Id(kind, other)) ? null : restored.remove(new Id(kind, key));
        if (saved != null) {
            saved.rename(other);
            restored.put(id(saved), saved);
        }
    }

    /** Removes the restored state that passes a test and is not decoded yet. */
    void removeRestored(Predicate<Savable.Header> obsolete) {
        takeRestored(obsolete, this::remove);
    }

    private void takeRestored(Predicate<Savable.Header> which, Consumer<RestoredState> action) {
        for (Iterator<RestoredState> all = restored.values().iterator(); all.hasNext(); ) {
            RestoredState entry = all.next();
            if (which.test(entry.header())) {
                all.remove();
                action.accept(entry);
            }
        }
    }

    /** Has state, which may be null, saved before all other; whether there is anything to save. */
    boolean saveFirst(Savable entry) {
        boolean changed = entry != null && entry.block != null && entry.block.changed;
        if (changed) {
            urgent.add(entry.block);
        }
        return changed;
    }

    /** Treats all blocks as different from the stored ones. */
    public void markAllChanged() {
        blocks.values().forEach(block -> block.changed = true);
    }

    /** Begins a save of all that has changed; see {@link #nextBatch}. */
    public void beginSave() {
        removeRestored(this::hasExpired);
        blocks.values().stream().filter(block -> block.changed).forEach(due::add);
    }

    /** Whether blocks wait for {@link #nextBatch}. */
    public boolean hasUnsaved() {
        return !urgent.isEmpty() || !due.isEmpty();
    }

    /**
     * Encodes the next blocks that wait, which count as saved from now on.
     *
     * @return about 256 KiB at most; empty if none waits
     */
    public Map<Integer, byte[]> nextBatch() {
        StateBlock.Encoder encoder = new StateBlock.Encoder();
        Map<Integer, byte[]> batch = new TreeMap<>();
        for (int bytes = 0; bytes < BATCH_BYTES && hasUnsaved(); ) {
            StateBlock block = (urgent.isEmpty() ? due : urgent).iterator().next();
            urgent.remove(block);
            due.remove(block);
            block.changed = false;
            byte[] encoded = encoder.encode(block.entries, now);
            batch.put(block.number, encoded);
            // a deletion takes time too
            bytes += Math.max(encoded.length, 1024);
        }
        return batch;
    }

    /** Has the blocks of a batch wait again, as the store may not have them. */
    public void notSaved(Collection<Integer> numbers) {
        for (int number : numbers) {
            StateBlock block = blocks.get(number);
            block.changed = true;
            due.add(block);
        }
    }

    /** Encodes all blocks, without an effect on what is saved. */
    public Map<Integer, byte[]> copy() {
        if (blocks.isEmpty()) {
            return Map.of();
        }
        StateBlock.Encoder encoder = new StateBlock.Encoder();
        Map<Integer, byte[]> copy = new TreeMap<>();
        blocks.forEach((number, block) -> copy.put(number, encoder.encode(block.entries, now)));
        return copy;
    }

    /** The number of entries: trends, windows, groups of totals, and the series of both. */
    public int size() {
        return size;
    }

    /** Why restored state could not be read since the last call, a phrase for each case. */
    public List<String> drainProblems() {
        List<String> drained = List.copyOf(problems);
        problems.clear();
        return drained;
    }
}
