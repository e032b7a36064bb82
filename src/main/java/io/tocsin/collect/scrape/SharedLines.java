package io.tocsin.collect.scrape;

import java.util.HashMap;
import java.util.Map;

/**
 * Interns the lines of pages, as the targets of a job have nearly all of them in common. The table is emptied when it is full.
 * Targets keep the lines that they have, so that only costs one more copy of each. Thread-safe.
 */
final class SharedLines {
    private static final int MOST_BYTES = 8 << 20;

    /** What a line takes in memory beside its text. */
    private static final int OVERHEAD_BYTES = 80;

    private final Map<LineText, LineText> lines = new HashMap<>();
    private long bytes;

    /** An equal line that other targets have, or this one if it is the first. */
    synchronized LineText intern(LineText line) {
        LineText known = lines.putIfAbsent(line, line);
        if (known != null) {
            return known;
        }
        bytes += line.length() + OVERHEAD_BYTES;
        if (bytes > MOST_BYTES) {
            lines.clear();
            bytes = 0;
        }
        return line;
    }
}
