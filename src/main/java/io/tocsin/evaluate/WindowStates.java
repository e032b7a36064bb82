package io.tocsin.evaluate;

import io.tocsin.evaluate.Savable.Header;
import io.tocsin.evaluate.Savable.Kind;
import io.tocsin.evaluate.Tally.About;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.platform.binary.BinaryReader;
import io.tocsin.platform.binary.BinaryWriter;
import java.util.HashMap;
import java.util.Map;

/**
 * Names and restores the saved windows and totals of a session. There is one state for each window, for each group of a total over
 * a period, and for the last reading of each of their series. A state names what it belongs to, so states can be saved at different
 * times and restored in any order, also under other rules, and no reading counts twice.
 */
final class WindowStates {
    /** Between the parts of a key; only the last part can contain it. */
    private static final String SEPARATOR = "\u001f";

    private final WindowFacts facts;
    /** What stored states belong to that no rule in force names. */
    private final Map<WindowSpec, Tallies> former = new HashMap<>();

    private WindowStates(WindowFacts facts) {
        this.facts = facts;
    }

    static Header header(Course course) {
        return new Header(Kind.COURSE, course.metric + SEPARATOR + course.key, null, course.metric, course.lastAt());
    }

    static Header header(PeriodTally tally) {
        WindowSpec spec = tally.owner.spec;
        return new Header(
                spec.total() ? Kind.TOTAL : Kind.WINDOW,
                String.join(SEPARATOR, spec.metric(), spec.where(), spec.by(), spec.over(), tally.about.id()),
                tally.about.node(),
                spec.metric(),
                tally.lastReport);
    }

    /** Writes what the header of a tally does not say about it. */
    static void write(About about, BinaryWriter out) {
        out.writeText(about.subject());
        out.writeVarint(about.labels().size());
        about.labels().forEach((name, value) -> {
            out.writeText(name);
            out.writeText(value);
        });
    }

    /**
     * Restores all states, before the first reading of the session. A state of another period is resampled into the periods that
     * rules name now; one that no rule names as it is, is deleted.
     */
    static void restore(StateBlocks blocks, WindowFacts facts) {
        WindowStates states = new WindowStates(facts);
        blocks.resumeAll(
                header -> header.kind() != Kind.TREND,
                saved -> saved.header().kind() == Kind.COURSE ? states.course(saved) : states.tally(saved));
    }

    private Course course(RestoredState saved) {
        Course course = new Course(saved.header().metric(), saved.header().key().split(SEPARATOR, 2)[1]);
        course.read(saved.reader(), saved.shiftMs());
        return facts.adopt(course) ? course : null;
    }

    /** Returns the state of the tally of the same name; null if there is none. */
    private Savable tally(RestoredState saved) {
        Header header = saved.header();
        String[] key = header.key().split(SEPARATOR, 5);
        WindowSpec spec = new WindowSpec(header.kind() == Kind.TOTAL, key[0], key[1], key[2], key[3]);
        Tallies owner = facts.named(spec) != null ? facts.named(spec) : former.computeIfAbsent(spec, Tallies::new);
        if (owner.period == 0) {
            throw new IllegalStateException("a total of the present has no state");
        }
        BinaryReader in = saved.reader();
        String subject = in.readText();
        Map<String, String> labels = new HashMap<>();
        for (int left = in.readCount(); left > 0; left--) {
            labels.put(in.readText(), in.readText());
        }
        PeriodTally past = new PeriodTally(owner, new About(key[4], header.node(), subject, Map.copyOf(labels)));
        past.read(in);
        PeriodTally same = null;
        for (Tallies tallies : facts.named()) {
            if (tallies.spec.metric().equals(spec.metric()) && tallies.family.equals(owner.family)) {
                PeriodTally heir = facts.adopt(tallies, past, saved.shiftMs());
                same = tallies == owner ? heir : same;
            }
        }
        return same == null ? null : same.state;
    }
}
