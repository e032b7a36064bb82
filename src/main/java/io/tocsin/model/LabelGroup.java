package io.tocsin.model;

import java.util.Map;

/**
 * The labels that some series have in common, as {@link Rules#by} and {@link Rules#without} give them. It is the key of a
 * {@code groupby}, and what a finding about the group is about.
 *
 * @param node the node of all its series; null if they may have several
 * @param labels as Prometheus has them, without empty ones
 */
public record LabelGroup(String node, Map<String, String> labels) {
    /** Copies the labels. */
    public LabelGroup {
        labels = Map.copyOf(labels);
    }

    /** The subject of an alert about it: <code>web-1/{instance=web-1:9100}</code>, or {@code all} if it has no labels. */
    public String subject() {
        String named = labels.isEmpty() ? "all" : SeriesNames.labels(labels);
        return AlertKey.subject(node == null ? named : SeriesNames.node(node) + "/" + named);
    }
}
