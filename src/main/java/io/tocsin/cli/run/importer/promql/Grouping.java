package io.tocsin.cli.run.importer.promql;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says which labels count, in an aggregation or a match of two vectors.
 *
 * @param only whether these labels count, as after {@code by} and {@code on}; otherwise all others do
 * @param names sorted, without duplicates
 */
public record Grouping(boolean only, List<String> names) {
    /** Every label counts. */
    public static final Grouping ALL = new Grouping(false, List.of());

    /** No label counts. */
    public static final Grouping NONE = new Grouping(true, List.of());

    /** Sorts the names. */
    public Grouping {
        names = names.stream().sorted().distinct().toList();
    }

    /** Whether a label counts. */
    public boolean keeps(String name) {
        return names.contains(name) == only;
    }

    /** Keeps the labels that both keep. */
    public Grouping and(Grouping other) {
        return new Grouping(
                only || other.only,
                Stream.concat(names.stream(), other.names.stream())
                        .filter(name -> !only && !other.only || keeps(name) && other.keeps(name))
                        .toList());
    }

    /** Those of some labels that count. */
    public Map<String, String> of(Map<String, String> labels) {
        Map<String, String> kept = new TreeMap<>(labels);
        kept.keySet().removeIf(name -> !keeps(name));
        return kept;
    }
}
