package io.tocsin.scenario;

import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Expands the values of a series as {@code promtool test rules} writes them: {@code 0+10x60 _x3 stale 5 7x2}. */
final class SeriesNotation {
    private static final String NUMBER = "(?:\\d++\\.?+\\d*+|\\.\\d++)(?:[eE][+-]?+\\d++)?+";
    private static final Pattern TERM = Pattern.compile("(?:(?<gap>_)|(?<first>[+-]?+" + NUMBER + ")(?:(?<step>[+-]"
            + NUMBER + ")(?=x))?+)(?:x(?<times>\\d{1,18}+))?+");

    /** What one interval brings. */
    enum Kind {
        /** A sample. */
        VALUE,
        /** Nothing, as when a scrape fails. */
        GAP,
        /** The end of the series; a later sample begins it anew. */
        STALE
    }

    /** @param value NaN unless it is a {@link Kind#VALUE} */
    record Sample(Kind kind, double value) {
        static final Sample GAP = new Sample(Kind.GAP, Double.NaN);
        static final Sample STALE = new Sample(Kind.STALE, Double.NaN);
    }

    private SeriesNotation() {}

    /**
     * One sample for each interval.
     *
     * @param most how many there may be
     * @throws IllegalArgumentException with the term that is wrong or goes beyond the most, and a hint after a semicolon
     */
    static List<Sample> expand(String text, int most) {
        List<Sample> samples = new ArrayList<>();
        for (String written : text.strip().split("\\s++")) {
            Matcher term = TERM.matcher(written);
            boolean stale = written.equals("stale");
            if (!stale && !term.matches()) {
                throw new IllegalArgumentException("found " + Text.quoted(written, 40)
                        + "; allowed: a number, 0+10x60, 100-5x20, 7x3, _, _x3 and stale, with spaces between them");
            }
            long count = stale ? 1 : count(term);
            if (samples.size() + count > most) {
                throw new IllegalArgumentException(
                        Text.quoted(written, 40) + " makes too many samples; a case has at most "
                                + SeriesReader.MAX_SAMPLES + " in all its series, so choose a longer interval");
            }
            for (int i = 0; i < count; i++) {
                samples.add(stale ? Sample.STALE : term.group("gap") != null ? Sample.GAP : sample(term, i));
            }
        }
        return samples;
    }

    /** As in promtool, a number comes once and then so many times more, and a gap so many times in all. */
    private static long count(Matcher term) {
        if (term.group("times") == null) {
            return 1;
        }
        return Long.parseLong(term.group("times")) + (term.group("gap") == null ? 1 : 0);
    }

    private static Sample sample(Matcher term, int index) {
        double step = term.group("step") == null ? 0 : Double.parseDouble(term.group("step"));
        double value = Double.parseDouble(term.group("first")) + index * step;
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException(Text.quoted(term.group(), 40) + " is too large; allowed: up to 1e308");
        }
        return new Sample(Kind.VALUE, value);
    }
}
