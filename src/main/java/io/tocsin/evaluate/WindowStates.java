package io.tocsin.evaluate;

import io.tocsin.evaluate.Tally.About;
import io.tocsin.evaluate.rules.WindowSpec;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Saves and restores the windows and totals of a session. There is one state for each window, for each group of a total over a
 * period, and for the last reading of each of their series. A state names what it belongs to, so states can be saved at different
 * times and restored in any order, also under other rules, and no reading counts twice. Belongs to the thread of the session.
 */
public final class WindowStates {
    private static final int VERSION = 1;
    private static final int COURSE = 0;
    private static final int WINDOW = 1;
    private static final int TOTAL = 2;

    /** Between the parts of a key; only the last part can contain it. */
    private static final String SEPARATOR = "\u001f";

    private final WindowFacts facts;
    private final Set<String> removed = new LinkedHashSet<>();

    /** What stored states belong to that no rule in force names. */
    private final Map<WindowSpec, Tallies> former = new HashMap<>();

    /** Null until the first state is written. */
    private BinaryWriter out;

    WindowStates(WindowFacts facts) {
        this.facts = facts;
    }

    /** The keys of all states. */
    public List<String> keys() {
        return keys(state -> true);
    }

    /**
     * The keys of the states that have changed since they were saved.
     *
     * @param every how long ago that has to be at least; for a window whose resolution step is longer, that step. Zero for all
     *     that have changed
     */
    public List<String> unsaved(Instant now, Duration every) {
        return keys(state -> {
            long step = state instanceof Tally tally ? tally.owner.period / Buckets.STEPS : 0;
            return state.unsaved
                    && (every.isZero() || now.toEpochMilli() - state.savedAt >= Math.max(every.toMillis(), step));
        });
    }

    private List<String> keys(Predicate<SavedState> which) {
        List<String> keys = new ArrayList<>();
        facts.eachCourse(course -> {
            if (which.test(course) && course.isWorthSaving()) {
                keys.add(key(course));
            }
        });
        facts.eachTally(tally -> {
            if (tally instanceof PeriodTally && which.test(tally) && !tally.isEmpty()) {
                keys.add(key(tally));
            }
        });
        return keys;
    }

    private static String key(SavedState state) {
        if (state instanceof Course course) {
            return String.join(SEPARATOR, "series", course.metric, course.key);
        }
        Tally tally = (Tally) state;
        WindowSpec spec = tally.owner.spec;
        return String.join(
                SEPARATOR,
                spec.total() ? "total" : "window",
                spec.metric(),
                spec.where(),
                spec.by(),
                spec.over(),
                tally.about.id());
    }

    private SavedState find(String key) {
        boolean ofSeries = key.startsWith("series");
        String[] parts = key.split(SEPARATOR, ofSeries ? 3 : 6);
        if (parts.length < (ofSeries ? 3 : 6)) {
            return null;
        }
        if (ofSeries) {
            return facts.course(parts[1], parts[2]);
        }
        Tallies tallies = facts.named(new WindowSpec(parts[0].equals("total"), parts[1], parts[2], parts[3], parts[4]));
        return tallies != null && tallies.byId.get(parts[5]) instanceof PeriodTally tally && !tally.isEmpty()
                ? tally
                : null;
    }

    /** The state of a key, which counts as saved from now on; null if it is gone. */
    public byte[] save(String key) {
        SavedState state = find(key);
        if (state == null) {
            return null;
        }
        state.savedAt = facts.now();
        state.unsaved = false;
        removed.remove(key);
        return encode(state);
    }

    /** The state of a key, for another purpose than the store; null if it is gone. */
    public byte[] copy(String key) {
        SavedState state = find(key);
        return state == null ? null : encode(state);
    }

    /** Notes that a state is gone or empty. */
    void removed(SavedState state) {
        if (state.savedAt != 0) {
            removed.add(key(state));
            state.savedAt = 0;
        }
    }

    /** The keys that were saved or restored and have had no state since the last call. */
    public List<String> drainRemoved() {
        List<String> keys = List.copyOf(removed);
        removed.clear();
        return keys;
    }

    private byte[] encode(SavedState state) {
        out = out == null ? new BinaryWriter() : out;
        out.clear();
        out.writeByte(VERSION);
        out.writeSigned(facts.now());
        if (state instanceof Course course) {
            out.writeByte(COURSE);
            out.writeText(course.metric);
            out.writeText(course.key);
            course.write(out, facts.now());
        } else {
            PeriodTally tally = (PeriodTally) state;
            WindowSpec spec = tally.owner.spec;
            About about = tally.about;
            out.writeByte(spec.total() ? TOTAL : WINDOW);
            List.of(spec.metric(), spec.where(), spec.by(), spec.over()).forEach(out::writeText);
            List.of(about.id(), about.node() == null ? "" : about.node(), about.subject())
                    .forEach(out::writeText);
            out.writeVarint(about.labels().size());
            new TreeMap<>(about.labels()).forEach((name, value) -> {
                out.writeText(name);
                out.writeText(value);
            });
            tally.write(out);
        }
        return Arrays.copyOf(out.bytes(), out.size());
    }

    /**
     * Restores a state, before the first reading of the session. A state of another period is resampled into the periods that
     * rules name now. The key of a state that no rule names as it is comes out of {@link #drainRemoved}.
     *
     * @param shift how far the clock has jumped since it was saved, negative for back. A state from the future counts as saved now
     * @return false if it is damaged or of a newer version, and was left out
     */
    public boolean restore(byte[] state, Duration shift) {
        BinaryReader in = new BinaryReader();
        in.setBytes(state, state.length);
        try {
            if (in.readByte() != VERSION) {
                return false;
            }
            long savedAt = in.readSigned();
            long by = Math.min(shift.toMillis(), facts.now() - savedAt);
            int kind = in.readByte();
            if (kind == COURSE) {
                restoreCourse(in, savedAt + by, by);
            } else if (kind == WINDOW || kind == TOTAL) {
                restoreTally(in, kind == TOTAL, savedAt + by, by);
            }
            return kind <= TOTAL;
        } catch (IllegalStateException | IllegalArgumentException damaged) {
            return false;
        }
    }

    private void restoreCourse(BinaryReader in, long savedAt, long shift) {
        Course course = new Course(in.readText(), in.readText());
        course.read(in, shift);
        course.savedAt = savedAt;
        course.unsaved = shift != 0;
        if (!facts.adopt(course)) {
            removed(course);
        }
    }

    private void restoreTally(BinaryReader in, boolean total, long savedAt, long shift) {
        WindowSpec spec = new WindowSpec(total, in.readText(), in.readText(), in.readText(), in.readText());
        Tallies owner = facts.named(spec) != null ? facts.named(spec) : former.computeIfAbsent(spec, Tallies::new);
        if (owner.period == 0) {
            throw new IllegalStateException("a total of the present has no state");
        }
        String id = in.readText();
        String node = in.readText();
        String subject = in.readText();
        Map<String, String> labels = new HashMap<>();
        for (int left = in.readCount(); left > 0; left--) {
            labels.put(in.readText(), in.readText());
        }
        PeriodTally past =
                new PeriodTally(owner, new About(id, node.isEmpty() ? null : node, subject, Map.copyOf(labels)));
        past.read(in);
        past.savedAt = savedAt;
        for (Tallies tallies : facts.named()) {
            PeriodTally heir = tallies.family.equals(owner.family) ? facts.adopt(tallies, past, shift) : null;
            if (heir != null && tallies == owner) {
                heir.savedAt = savedAt;
                heir.unsaved = shift != 0;
                past.savedAt = 0;
            }
        }
        removed(past);
    }
}
