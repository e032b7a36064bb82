package io.tocsin.collect.metrics;

/** The names of counters and of their rates. */
final class Counters {
    /**
     * Samples of one series that are closer than this, in milliseconds, are one sample: that of two senders, or a repeated one.
     * A rate over a shorter time would be noise.
     */
    static final long CLOSEST = 500;

    private static final String TOTAL = "_total";

    private Counters() {}

    /** The name of the rate of a counter. */
    static String rateName(String counter) {
        String name = counter.endsWith(TOTAL) ? counter.substring(0, counter.length() - TOTAL.length()) : counter;
        return name + "_per_second";
    }

    static boolean isCounter(String name) {
        return name.endsWith(TOTAL);
    }
}
