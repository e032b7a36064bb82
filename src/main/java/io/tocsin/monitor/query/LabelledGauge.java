package io.tocsin.monitor.query;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.Map;

/**
 * A gauge with one value for each set of labels, replaced as a whole. A scrape may come meanwhile: a row that stays is updated
 * in place, as one that is removed and registered anew can be read twice, which fails the whole scrape.
 */
public final class LabelledGauge {
    private final MeterRegistry registry;
    private final String name;
    private final String description;
    private final Map<Tags, Gauge> rows = new HashMap<>();
    private volatile Map<Tags, Number> values = Map.of();

    /** A gauge without values. */
    public LabelledGauge(MeterRegistry registry, String name, String description) {
        this.registry = registry;
        this.name = name;
        this.description = description;
    }

    /** Replaces all values; labels that are missing here are no longer exposed. Not for several threads at a time. */
    public void set(Map<Tags, ? extends Number> now) {
        values = Map.copyOf(now);
        rows.entrySet().removeIf(row -> {
            boolean gone = !now.containsKey(row.getKey());
            if (gone) {
                registry.remove(row.getValue());
            }
            return gone;
        });
        now.keySet().forEach(labels -> rows.computeIfAbsent(labels, this::register));
    }

    /** The same for a single label. */
    public void set(String label, Map<String, ? extends Number> now) {
        Map<Tags, Number> labelled = new HashMap<>();
        now.forEach((value, number) -> labelled.put(Tags.of(label, value), number));
        set(labelled);
    }

    /** Takes the place of a row that an earlier gauge of the same name has left. */
    private Gauge register(Tags labels) {
        registry.remove(new Meter.Id(name, labels, null, null, Meter.Type.GAUGE));
        return Gauge.builder(name, () -> values.getOrDefault(labels, Double.NaN))
                .description(description)
                .tags(labels)
                .register(registry);
    }
}
