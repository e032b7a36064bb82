package io.tocsin.sources;

import io.tocsin.model.Metric;
import java.util.function.UnaryOperator;

/**
 * The key of a {@link Metric} without its name. All metrics of a node that have the same labels have these parts in common, so
 * whoever keeps many series shares the parts, and joins a key only when a reading needs it.
 *
 * @param start what precedes the name, such as {@code default|metric|web-1|}; the whole key if the name is escaped in it
 * @param end what follows the name, such as {@code |{job=node}}; null if {@code start} is the whole key
 */
public record SeriesKeyParts(String start, String end) {
    /**
     * Splits the key of a metric.
     *
     * @param shared returns an equal text, which others may have too
     */
    public static SeriesKeyParts of(Metric metric, UnaryOperator<String> shared) {
        String key = metric.key();
        int name = key.indexOf('|' + metric.name() + '|') + 1;
        return name == 0
                ? new SeriesKeyParts(key, null)
                : new SeriesKeyParts(
                        shared.apply(key.substring(0, name)),
                        shared.apply(key.substring(name + metric.name().length())));
    }

    /** The key of the metric with a name. */
    public String key(String name) {
        return end == null ? start : start + name + end;
    }

    /** Whether {@link #key} gives a certain key for a name. Allocates nothing. */
    public boolean give(String key, String name) {
        return end == null
                ? key.equals(start)
                : key.length() == start.length() + name.length() + end.length()
                        && key.startsWith(name, start.length())
                        && key.startsWith(start)
                        && key.endsWith(end);
    }
}
