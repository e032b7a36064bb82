package io.tocsin.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;
import java.util.function.IntToLongFunction;

/** Series made from a seed, in the notation that both scenarios and promtool read. */
final class GeneratedSeries {
    /** Samples that are lost in a row; with two, the next one arrives just within the time to live. */
    static final int LONGEST_GAP = 2;

    /** The subjects, by their number: every second one loses samples. */
    static final List<String> IDS = List.of("id0-whole", "id1-lossy", "id2-whole", "id3-lossy");

    private static final long GAP = -1;
    private static final long STALE = -2;

    final Random random;
    final int length;
    private final Map<String, String> lines = new LinkedHashMap<>();

    /** @param length the number of intervals */
    GeneratedSeries(long seed, int length) {
        // close seeds begin with close numbers
        this.random = new Random(new Random(seed).nextLong());
        this.length = length;
    }

    /** The values of each series by its name. */
    Map<String, String> lines() {
        return lines;
    }

    /** Whether each interval is in an incident. Incidents and the calm times between them last up to three times their least. */
    boolean[] incidents(int leastCalm, int leastIncident) {
        boolean[] bad = new boolean[length];
        for (int from = leastCalm + random.nextInt(2 * leastCalm); from < length; ) {
            int to = Math.min(length, from + leastIncident + random.nextInt(2 * leastIncident));
            Arrays.fill(bad, from, to, true);
            from = to + leastCalm + random.nextInt(2 * leastCalm);
        }
        return bad;
    }

    /** The life of a target: some begin late, and some end at an interval that has no incident near it. */
    Target target(String id, boolean[] bad) {
        int begin = random.nextBoolean() ? 0 : random.nextInt(length / 4);
        int end = random.nextBoolean() ? length : length - 1 - random.nextInt(length / 4);
        while (end < length && end > length / 2 && (bad[end] || bad[end - 5])) {
            end--;
        }
        return target(id, begin, end);
    }

    Target target(String id, int begin, int end) {
        boolean[] lost = new boolean[length];
        boolean[] resets = new boolean[length];
        for (int i = begin + 5; i < end - 5; i += 5) {
            if (id.endsWith("lossy") && random.nextInt(8) == 0) {
                Arrays.fill(lost, i, i + 1 + random.nextInt(LONGEST_GAP), true);
            } else {
                resets[i + 1] = random.nextInt(length / 15) == 0;
            }
        }
        return new Target(begin, end, lost, resets);
    }

    /** When a target is scraped, which of its scrapes fail, and when its counters begin anew. */
    record Target(int begin, int end, boolean[] lost, boolean[] resets) {}

    void gauge(String name, Target target, IntToLongFunction value) {
        long[] samples = new long[Math.min(length, target.end() + 1)];
        for (int i = 0; i < samples.length; i++) {
            long present = i < target.begin() || i == target.end() ? 0 : value.applyAsLong(i);
            samples[i] = i == target.end() ? STALE : i < target.begin() || target.lost()[i] ? GAP : present;
        }
        lines.put(name, notation(samples));
    }

    /** A counter that begins at zero, and falls to half or less when it is reset. */
    void counter(String name, Target target, IntToLongFunction increase) {
        long[] total = {0};
        gauge(name, target, i -> {
            long more = i == target.begin() ? 0 : increase.applyAsLong(i);
            total[0] = target.resets()[i] ? Math.min(more, total[0] / 2) : total[0] + more;
            return total[0];
        });
    }

    /** Runs are written short, so that both readers of the notation have to agree on it too. */
    private static String notation(long[] samples) {
        List<String> terms = new ArrayList<>();
        for (int from = 0, to; from < samples.length; from = to + 1) {
            long first = samples[from];
            long step = from + 1 < samples.length && first >= 0 ? samples[from + 1] - first : 0;
            to = from;
            while (to + 1 < samples.length
                    && samples[to + 1] == samples[to] + step
                    && samples[to + 1] < 0 == first < 0) {
                to++;
            }
            if (first < 0) {
                terms.add(first == STALE ? "stale" : "_x" + (to - from + 1));
            } else {
                terms.add(to == from ? Long.toString(first) : "%d%+dx%d".formatted(first, step, to - from));
            }
        }
        return String.join(" ", terms);
    }

    /** The values of a series of 1 and 0. */
    static String notation(boolean[] states) {
        StringJoiner terms = new StringJoiner(" ");
        for (boolean state : states) {
            terms.add(state ? "1" : "0");
        }
        return terms.toString();
    }
}
