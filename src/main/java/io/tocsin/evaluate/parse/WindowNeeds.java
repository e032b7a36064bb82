package io.tocsin.evaluate.parse;

import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.model.Statistics;
import io.tocsin.sources.CounterRate;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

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
    static final Set<String> EVENTS = Set.of("increase", "rate", "changes", "failures");

    /** Whether it counts events, as opposed to judging the level of values. */
    public boolean countsEvents() {
        return EVENTS.stream().anyMatch(fields::contains);
    }

    /** Whether it asks how much or how fast a counter grew. */
    public boolean usesIncrease() {
        return fields.contains("increase") || fields.contains("rate");
    }

    /**
     * Whether its metric may be the exporter's name of a counter, whose readings are called {@code x_per_second}. A name without
     * {@code _total} may as well be that of a gauge, so the rule has to treat it as a counter.
     */
    public boolean namesCounter() {
        return CounterRate.isCounter(spec.metric())
                || usesIncrease() && !spec.metric().endsWith("_per_second");
    }

    /** Tests whether a series is one of its metric, whatever its labels are. */
    public Predicate<Reading> ofMetric() {
        List<String> names = readingNames();
        return spec.metric().equals(Statistics.HEALTH_CHECK)
                ? HealthCheck.class::isInstance
                : one -> one.metric() != null && names.contains(one.metric());
    }

    /** The names under which its readings may arrive, beginning with the one that the rule writes. */
    public List<String> readingNames() {
        return namesCounter() ? List.of(spec.metric(), CounterRate.nameOf(spec.metric())) : List.of(spec.metric());
    }
}
