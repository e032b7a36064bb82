package io.tocsin.bench;

import io.tocsin.model.Metric;
import java.time.Instant;
import java.util.List;

/** An implementation under measurement; all get the same readings. */
interface Contender extends AutoCloseable {
    void take(List<Metric> batch, Instant now);

    @Override
    default void close() {}
}
