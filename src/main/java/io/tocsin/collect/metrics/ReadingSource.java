package io.tocsin.collect.metrics;

import java.util.List;

/** A series, or a group of them, as far as its readings begin and end together. */
interface ReadingSource {
    /** Equal for the object that takes its place when its samples return. */
    Object id();

    /** The cluster, node and labels of its readings. */
    Origin origin();

    /** The keys of all readings that it can give. */
    List<String> keys();

    /** Whether it has given a reading under each of these keys. */
    boolean hasGivenAll();

    /** Whether it has all the series that it needs, although one has left. */
    default boolean goesOn() {
        return false;
    }
}
