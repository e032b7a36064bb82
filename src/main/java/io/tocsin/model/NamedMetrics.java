package io.tocsin.model;

import java.util.Set;

/**
 * The metrics that the rules and rows of a set name, as a fact. A rule for all programs leaves these to the rules of their own.
 *
 * @param names as readings have them, such as {@code redis_up}; those of disabled rules too
 */
public record NamedMetrics(Set<String> names) {
    public NamedMetrics {
        names = Set.copyOf(names);
    }
}
