package io.tocsin.labels;

import java.util.Map;
import java.util.function.Function;

/**
 * Finds the cluster and the node in the labels of another system, as {@code collect.mapping} says.
 *
 * @param cluster returns null if the labels name none
 * @param node likewise; {@code instance=db-1:9100} names the node {@code db-1} by default
 */
public record LabelMapping(Function<Map<String, String>, String> cluster, Function<Map<String, String>, String> node) {
    /** Knows the labels {@code cluster} and {@code node} only. */
    public static final LabelMapping PLAIN =
            new LabelMapping(labels -> labels.get("cluster"), labels -> labels.get("node"));
}
