package io.tocsin.labels;

import io.tocsin.model.Limit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Combines the labels of the sources of nodes. The result is a list of label sets with the same names: one set if the sources
 * agree, several if they give a label different values, and none if there are no labels.
 */
public final class LabelSets {
    /** Each source still has a set of its own beyond it, so no value is lost. */
    @Limit("combinations of label values for a node whose sources disagree")
    private static final int MAX_COMBINATIONS = 256;

    private LabelSets() {}

    /**
     * The label sets of a node. The labels of one source stay together, and those that it lacks are taken from the others.
     *
     * @param sources the labels of each source, in a stable order
     */
    public static List<Map<String, String>> of(Collection<Map<String, String>> sources) {
        List<Map<String, String>> distinct =
                sources.stream().filter(one -> !one.isEmpty()).distinct().toList();
        if (distinct.size() < 2) {
            return distinct;
        }
        List<String> names = distinct.stream()
                .flatMap(one -> one.keySet().stream())
                .distinct()
                .sorted()
                .toList();
        Set<Map<String, String>> sets = new LinkedHashSet<>();
        Set<Map<String, String>> visited = new HashSet<>();
        distinct.forEach(one -> complete(one, names, distinct, visited, sets));
        return List.copyOf(sets);
    }

    private static void complete(
            Map<String, String> partial,
            List<String> names,
            List<Map<String, String>> sources,
            Set<Map<String, String>> visited,
            Set<Map<String, String>> sets) {
        if (!visited.add(partial)) {
            return;
        }
        if (partial.size() == names.size()) {
            sets.add(Map.copyOf(partial));
            return;
        }
        String missing = names.stream()
                .filter(name -> !partial.containsKey(name))
                .findFirst()
                .orElseThrow();
        for (Map<String, String> source : sources) {
            if (source.containsKey(missing)) {
                Map<String, String> more = new HashMap<>(source);
                more.putAll(partial);
                complete(more, names, sources, visited, sets);
                if (sets.size() >= MAX_COMBINATIONS) {
                    return;
                }
            }
        }
    }

    /** The labels that have the same value in all sets. */
    public static Map<String, String> agreed(List<Map<String, String>> sets) {
        if (sets.size() < 2) {
            return sets.isEmpty() ? Map.of() : sets.get(0);
        }
        Map<String, String> agreed = new HashMap<>(sets.get(0));
        sets.forEach(set -> agreed.entrySet().retainAll(set.entrySet()));
        return Map.copyOf(agreed);
    }

    /**
     * The label values that all nodes have, as label sets.
     *
     * @param nodes the label sets of each node, at least one
     */
    public static List<Map<String, String>> common(List<List<Map<String, String>>> nodes) {
        Set<Map.Entry<String, String>> shared = nodes.get(0).stream()
                .flatMap(set -> set.entrySet().stream())
                .collect(Collectors.toCollection(HashSet::new));
        for (List<Map<String, String>> node : nodes) {
            shared.removeIf(label ->
                    node.stream().noneMatch(set -> label.getValue().equals(set.get(label.getKey()))));
        }
        List<Map<String, String>> kept = new ArrayList<>();
        for (Map<String, String> set : nodes.get(0)) {
            Map<String, String> left = new HashMap<>(set);
            left.entrySet().retainAll(shared);
            kept.add(Map.copyOf(left));
        }
        return of(kept);
    }

    /** The sets without some names; those that are equal then count once. */
    public static List<Map<String, String>> without(List<Map<String, String>> sets, Set<String> names) {
        if (names.isEmpty()) {
            return sets;
        }
        Set<Map<String, String>> left = new LinkedHashSet<>();
        for (Map<String, String> set : sets) {
            Map<String, String> fewer = new HashMap<>(set);
            fewer.keySet().removeIf(names::contains);
            if (!fewer.isEmpty()) {
                left.add(Map.copyOf(fewer));
            }
        }
        return List.copyOf(left);
    }
}
