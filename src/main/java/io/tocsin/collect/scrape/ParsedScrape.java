package io.tocsin.collect.scrape;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What the parser took of a scrape, and what it could not take. */
final class ParsedScrape {
    /** The reason for lines that there is no room to read. */
    static final String NO_ROOM = "full";

    private static final int SHOWN = 3;

    private final Map<String, Integer> rejected = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private int samples;
    private String limit;
    private boolean full;

    void taken() {
        samples++;
    }

    /**
     * Notes a line that is left out.
     *
     * @param reason one word for the counter
     * @param problem what was found and what is allowed
     */
    void reject(int line, String reason, String problem) {
        rejected.merge(reason, 1, Integer::sum);
        if (problems.size() < SHOWN) {
            problems.add("line " + line + ": " + problem);
        }
    }

    void limitReached(String exceeded) {
        limit = exceeded;
    }

    void filled() {
        full = true;
    }

    /** Whether the page has its share of the heap, so that some lines are not remembered. */
    boolean isFull() {
        return full;
    }

    /** The number of samples that were taken. */
    int samples() {
        return samples;
    }

    /** The number of lines that were left out, by reason. */
    Map<String, Integer> rejected() {
        return rejected;
    }

    /** The limit at which the parser stopped, in words; null if it read everything. */
    String limit() {
        return limit;
    }

    /** The first lines that were left out, and how many more there are; null if there are none. */
    String problem() {
        if (problems.isEmpty()) {
            return null;
        }
        int all = rejected.values().stream().mapToInt(Integer::intValue).sum();
        String more = all > problems.size() ? "; and " + (all - problems.size()) + " more" : "";
        return String.join("; ", problems) + more;
    }
}
