package io.tocsin.notify.dispatch;

import io.tocsin.store.Outbox;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Calls the outbox for one receiver: completes on the receiver's event loop and counts failures in a row. */
final class OutboxClient {
    private static final Duration COUNT_EVERY = Duration.ofSeconds(5);

    private final Outbox outbox;
    private final DispatchMeters meters;
    private final DispatchLog log;
    private final Context context;
    private int failures;
    private Instant countedAt;
    private Future<?> counted = Future.succeededFuture();

    OutboxClient(Outbox outbox, DispatchMeters meters, DispatchLog log, Context context) {
        this.outbox = outbox;
        this.meters = meters;
        this.log = log;
        this.context = context;
    }

    <T> Future<T> call(Function<Outbox, CompletionStage<T>> question) {
        return Future.<T>future(promise -> Future.fromCompletionStage(question.apply(outbox), context)
                        .onComplete(promise))
                .recover(error -> Future.failedFuture(
                        error instanceof CompletionException && error.getCause() != null ? error.getCause() : error));
    }

    /** A call succeeded. */
    void succeeded() {
        failures = 0;
    }

    /** A call failed; returns the delay before the next one. */
    Duration failed(String what, Throwable error) {
        failures++;
        meters.outboxFailed(what);
        if (failures == 1) {
            log.outboxFailed(what, error);
        }
        return Backoff.ofStore(failures);
    }

    /** Counts the backlog unless that was done within the last seconds, as it may be large. */
    void countBacklog(String receiver, Instant now) {
        if (countedAt == null || Duration.between(countedAt, now).compareTo(COUNT_EVERY) >= 0) {
            countedAt = now;
            countBacklog(receiver);
        }
    }

    /** Counts the backlog unless a count is running. */
    void countBacklog(String receiver) {
        if (!counted.isComplete()) {
            return;
        }
        counted = context.executeBlocking(() -> {
                    long waiting = outbox.backlog(receiver);
                    meters.waits(
                            waiting,
                            waiting == 0 ? null : outbox.oldest(receiver).orElse(null));
                    return null;
                })
                .onComplete(done -> {
                    if (done.failed()) {
                        meters.outboxFailed("backlog");
                    }
                });
    }

    /** Completes when no count is running. */
    Future<?> idle() {
        return counted.transform(any -> Future.succeededFuture());
    }
}
