package io.tocsin.collect.checkin;

import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/** What jobs have reported, as all members see it, and what this member read of it last. Thread-safe. */
final class StoredCheckIns {
    private static final Duration BETWEEN_READS = Duration.ofSeconds(1);

    private final Vertx vertx;
    private final CheckInVerticle.Documents documents;
    private final TimerClock clock;
    private volatile Map<String, CheckIn> known = Map.of();
    private volatile long readAt;

    /** The read that has not begun yet; null if none is wanted. */
    private Future<Map<String, CheckIn>> next;

    StoredCheckIns(Vertx vertx, CheckInVerticle.Documents documents, TimerClock clock) {
        this.vertx = vertx;
        this.documents = documents;
        this.clock = clock;
        this.readAt = clock.nanos() - BETWEEN_READS.toNanos();
    }

    /**
     * Changes what is known of a job, null if nothing is.
     *
     * @param limited whether it is added only if there are not too many
     * @return the job as it is stored; null if it was removed, or cannot be added as there are too many
     */
    Future<CheckIn> change(String name, boolean limited, UnaryOperator<CheckIn> change) {
        CompletionStage<String> stored = documents.update().apply(name, limited, before -> {
            CheckIn after = change.apply(before == null ? null : CheckIn.decode(before));
            return after == null ? null : after.encode();
        });
        return Future.fromCompletionStage(stored, vertx.getOrCreateContext())
                .map(document -> document == null ? null : CheckIn.decode(document));
    }

    /** All jobs by name, as they are stored now. */
    Future<Map<String, CheckIn>> read() {
        readAt = clock.nanos();
        return vertx.executeBlocking(documents.all()::get, false).map(stored -> {
            Map<String, CheckIn> all = new TreeMap<>();
            stored.forEach((name, document) -> all.put(name, CheckIn.decode(document)));
            known = all;
            return all;
        });
    }

    /** All jobs by name, up to ten seconds old. */
    Map<String, CheckIn> known() {
        return known;
    }

    /** All jobs by name, as they are stored after this call. The calls of a second share one read. */
    synchronized Future<Map<String, CheckIn>> next() {
        if (next == null) {
            next = clock.passed(BETWEEN_READS.minusNanos(clock.nanos() - readAt))
                    .compose(passed -> {
                        begin();
                        return read();
                    });
        }
        return next;
    }

    private synchronized void begin() {
        next = null;
    }
}
