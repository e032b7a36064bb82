package io.tocsin.evaluate.rules;

import java.util.Set;

/**
 * What one pattern of a rule asks of a window or total.
 *
 * @param spec what it names
 * @param coverage the least coverage that satisfies it; 0 if it does not compare the coverage with a number
 * @param fields the fields that its constraints mention
 */
public record WindowNeeds(WindowSpec spec, double coverage, Set<String> fields) {
    /** Whether it counts events, as opposed to judging the level of values. */
    public boolean countsEvents() {
        return fields.contains("increase") || fields.contains("changes") || fields.contains("failures");
    }
}
