package io.tocsin.collect.query;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.tocsin.bus.Decoded;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.TelemetryIntake;
import io.tocsin.collect.query.QueryHistory.Stored;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.store.DocumentStore;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages of one query or server together with the ends that are due, and keeps its {@link QueryHistory} in the store
 * for the next start and for other members. The history is written only when it has changed. Confined to one context.
 */
final class QueryReporter {
    private static final Logger log = LoggerFactory.getLogger(QueryVerticle.class);

    /** A slow store delays a query for so long at most. */
    private static final long LOAD_SECONDS = 5;

    private final Scope scope;
    private final String name;
    private final QueryHistory history = new QueryHistory();
    private String server;
    private Future<Void> loading;
    private Future<Void> loadingBriefly;
    private Stored stored;
    private boolean storing;
    private boolean storeFails;
    private boolean removed;
    private boolean closed;

    /** What all reporters of this process share. */
    record Scope(Context context, CollectorContext collector, TelemetryIntake intake, DocumentStore documents) {}

    /** @param name that of the query, or one for a server that no query can have */
    QueryReporter(Scope scope, String name, String server) {
        this.scope = scope;
        this.name = name;
        this.server = server;
    }

    /** Reads a stored document; null, after a warning, if it is damaged. */
    static Stored decode(String name, String document) {
        try {
            return document == null ? null : Stored.decode(document);
        } catch (JsonProcessingException damaged) {
            log.warn(LogFamily.FAILURE, "❌ the stored state of query {} cannot be read, and is ignored", name);
            return null;
        }
    }

    /** Goes on under the settings in force, which may name another server. */
    QueryReporter of(String present) {
        server = present;
        removed = false;
        return this;
    }

    /** The history, with the stored one in it unless the store is unavailable. Never fails. */
    Future<QueryHistory> history() {
        if (loading == null || loading.failed()) {
            // in order, so that a store that hangs takes one thread for all queries
            loading = scope.context()
                    .executeBlocking(() -> decode(name, scope.documents().read(name)), true)
                    .map(found -> {
                        stored = found;
                        if (found != null) {
                            history.restore(found);
                        }
                        return null;
                    });
            loadingBriefly = loading.timeout(LOAD_SECONDS, TimeUnit.SECONDS);
        }
        return loadingBriefly.transform(any -> Future.succeededFuture(history));
    }

    /** Sends messages, and the ends that the history has. Fails if they were not evaluated; the ends are then sent again. */
    Future<Decoded> send(List<? extends Telemetry> messages) {
        Instant now = scope.collector().now();
        List<ResultSeries> series = history.endedSeries();
        List<QueryAlert> alerts = history.endedAlerts();
        String reason = removed
                ? "query " + name + " was removed"
                : "query " + name + " has not returned this series in " + QueryHistory.ANSWERS_UNTIL_ENDED + " answers";
        List<Telemetry> all = new ArrayList<>(messages);
        series.forEach(one -> all.add(one.gone(name, reason, now)));
        alerts.forEach(one -> all.add(one.ended(now)));
        return scope.intake()
                .take(any -> new Decoded(all, List.of()), false)
                .onSuccess(taken -> history.forget(series, alerts))
                .onComplete(any -> store());
    }

    /** Ends all series and alerts, as the query or server is no longer configured. Call it again until it {@link #isDone}. */
    void remove() {
        removed = true;
        history().onSuccess(known -> {
            if (removed && !closed) {
                known.endAll();
                send(List.of());
            }
        });
    }

    /** Whether it was removed, and nothing of it is left to end or in the store. */
    boolean isDone() {
        return removed && loading.succeeded() && stored == null && !storing && history.stored(server) == null;
    }

    /** Stores nothing any more, as another member goes on. */
    void close() {
        closed = true;
    }

    private void store() {
        Stored present = history.stored(server);
        if (closed || storing || loading == null || !loading.succeeded() || Objects.equals(present, stored)) {
            return;
        }
        storing = true;
        Context context = scope.context();
        context.executeBlocking(() -> present == null ? null : present.encode(), false)
                .compose(document ->
                        Future.fromCompletionStage(scope.documents().update(name, any -> document), context))
                .onComplete(done -> {
                    storing = false;
                    if (done.succeeded()) {
                        stored = present;
                        store();
                    } else if (!storeFails) {
                        String why = Text.clean(String.valueOf(done.cause().getMessage()));
                        log.warn(
                                LogFamily.FAILURE,
                                "❌ the state of query {} is not stored: {}; trying again",
                                name,
                                why);
                    }
                    storeFails = done.failed();
                });
    }
}
