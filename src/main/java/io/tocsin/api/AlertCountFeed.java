package io.tocsin.api;

import io.tocsin.monitor.port.Queries;
import io.tocsin.monitor.port.Query;
import io.tocsin.store.History;
import io.vertx.core.json.JsonObject;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;

/** Polls the number of alerts: open ones from the rule sessions, those resolved today from the store. */
final class AlertCountFeed {
    /** The count of today changes at midnight without an event. */
    private static final int MAX_AGE_SECONDS = 30;

    private final Queries queries;
    private final BlockingReads reads;
    private final History history;
    private final Clock clock;
    private boolean requested;
    private boolean outdated = true;
    private int seconds;

    AlertCountFeed(Queries queries, BlockingReads reads, History history, Clock clock) {
        this.queries = queries;
        this.reads = reads;
        this.history = history;
        this.clock = clock;
    }

    /** Marks the last count as outdated. */
    void invalidate() {
        outdated = true;
    }

    /** Requests the counts if they are outdated or 30 seconds old. Call once a second. */
    void poll(Consumer<JsonObject> counts) {
        seconds++;
        if (requested || !outdated && seconds < MAX_AGE_SECONDS) {
            return;
        }
        requested = true;
        outdated = false;
        seconds = 0;
        Instant today = clock.instant()
                .atZone(clock.getZone())
                .truncatedTo(ChronoUnit.DAYS)
                .toInstant();
        queries.ask(Query.tally())
                .compose(open -> reads.read(() -> history.resolvedSince(today))
                        .map(resolved -> open.put("resolved_today", resolved)))
                .onComplete(any -> requested = false)
                .onSuccess(counts::accept)
                .onFailure(any -> outdated = true);
    }
}
