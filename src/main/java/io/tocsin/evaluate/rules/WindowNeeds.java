package io.tocsin.evaluate.rules;

import java.util.Set;

/**
 * What one pattern of a rule asks of a window or total.
 *
 * @param spec what it names
 * @param coverage the least coverage that satisfies it; 0 if it does not compare the coverage with a number
 * @param fields its fields that the constraints of the rule mention
 * @param wantsFew whether it asks for few events or none, so that one event less does not end its match
 */
public record WindowNeeds(WindowSpec spec, double coverage, Set<String> fields, boolean wantsFew) {
    /** The fields that count events. */
    static final Set<String> EVENTS = Set.of("increase", "changes", "failures");

    /** Whether it counts events, as opposed to judging the level of values. */
    public boolean countsEvents() {
        return EVENTS.stream().anyMatch(fields::contains);
    }
}
