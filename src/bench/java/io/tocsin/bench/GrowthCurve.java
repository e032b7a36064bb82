package io.tocsin.bench;

import java.util.List;

/**
 * One measurement repeated while one quantity grows.
 *
 * @param name the quantity, such as {@code series}; also the name of the figure that holds it
 * @param what how it was measured, in words
 * @param rows in ascending order of the quantity
 */
record GrowthCurve(String name, String what, List<Measurement> rows) {
    /** Cost of a reading as a multiple of that in the first row. */
    static final String TIMES_FIRST = "times_first";

    /** CPU time of a reading, nanoseconds. */
    static final String CPU = "cpu_ns";

    /** Heap of each item, bytes. */
    static final String BYTES = "bytes_each";

    GrowthCurve {
        rows = List.copyOf(rows);
    }

    /** One figure of every row. */
    List<Double> values(String figure) {
        return rows.stream().map(row -> row.figure(figure)).toList();
    }
}
