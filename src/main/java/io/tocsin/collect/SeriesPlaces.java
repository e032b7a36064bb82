package io.tocsin.collect;

import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * Places for the series that collectors remember. While the heap is nearly full there are no new ones, but for those of series
 * that have ended. A series without a place is found anew for each of its samples. Thread-safe.
 */
public interface SeriesPlaces {
    /** As many as are asked for. */
    SeriesPlaces UNLIMITED = of(() -> true, series -> {});

    /** Places that two functions give and take back. */
    static SeriesPlaces of(BooleanSupplier acquire, IntConsumer release) {
        return new SeriesPlaces() {
            @Override
            public boolean acquire() {
                return acquire.getAsBoolean();
            }

            @Override
            public void release(int series) {
                release.accept(series);
            }
        };
    }

    /** Takes the place of one series; false if there is none left. */
    boolean acquire();

    /** Gives the places of some series back. */
    void release(int series);
}
