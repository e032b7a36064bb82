package io.tocsin.evaluate;

import io.tocsin.evaluate.Tally.About;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Reading;
import io.tocsin.model.Statistics;
import io.tocsin.model.Total;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The windows, or the groups of the total, that one {@link WindowSpec} names. */
final class Tallies {
    final WindowSpec spec;

    /** In milliseconds; 0 for a total of the present. */
    final long period;

    final Object family;
    final boolean countsFailures;

    /** Whether its contributors are ranked by their increases or failures; otherwise by their values. */
    boolean ranksByEvents;

    /** Whether it also takes the readings {@code x_per_second} that Tocsin makes of a counter with the name of its metric. */
    boolean namesCounter;

    /** By {@link About#id}. */
    final Map<String, Tally> byId = new HashMap<>();

    private final Predicate<Reading> selector;
    private final List<String> groupLabels;

    /** @throws IllegalArgumentException if the spec is invalid, which that of a rule in force is not */
    Tallies(WindowSpec spec) {
        this.spec = spec;
        this.period = spec.periodMillis();
        this.family = spec.family();
        this.countsFailures = spec.metric().equals(Statistics.HEALTH_CHECK);
        this.selector = spec.selector();
        this.groupLabels = spec.groupLabels();
    }

    boolean groupsByNode() {
        return groupLabels.contains("node");
    }

    boolean selects(Reading reading) {
        return selector.test(reading);
    }

    /** The window or group that a reading belongs to. */
    About about(Reading reading) {
        if (!spec.total()) {
            return new About(reading.key(), reading.node(), reading.subject(), reading.labels());
        }
        Map<String, String> values = new HashMap<>();
        groupLabels.forEach(name -> values.put(name, WindowSpec.label(reading, name)));
        String node = values.getOrDefault("node", "").isEmpty() ? null : values.get("node");
        Map<String, String> labels = Total.labelsOf(values);
        return new About(Total.groupOf(values), node, Total.subjectOf(spec.metric(), node, labels), labels);
    }

    /** The tally of one of its facts; null if there is none any more. */
    Tally of(Statistics fact) {
        return byId.get(fact instanceof Total total ? total.group() : fact.key());
    }
}
