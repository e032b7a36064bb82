package io.tocsin.client;

import io.tocsin.bus.Address;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/**
 * Compares the {@link KnownAlerts} with Tocsin's by requests to {@link Address#QUERY_ALERTS}. An alert that is missing from the pages
 * is not taken for ended: Tocsin is asked about it.
 */
final class CatchUp {
    private static final int IDS_PER_REQUEST = 500;

    /** A subscription or a published message can be lost without notice, so the comparison is repeated. */
    private static final Duration EVERY = Duration.ofSeconds(10);

    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(2);

    /** With many alerts, comparing takes no more than this part of the time. */
    private static final int ONE_PART_IN = 20;

    private final KnownAlerts alerts;
    private final HandlerQueue queue;
    private final Function<JsonObject, CompletableFuture<JsonObject>> tocsin;

    /** @param tocsin sends a request */
    CatchUp(KnownAlerts alerts, HandlerQueue queue, Function<JsonObject, CompletableFuture<JsonObject>> tocsin) {
        this.alerts = alerts;
        this.queue = queue;
        this.tocsin = tocsin;
    }

    /** How long to wait after a comparison that took so long, unless something happens. */
    static Duration interval(Duration took) {
        Duration share = took.multipliedBy(ONE_PART_IN);
        return share.compareTo(EVERY) < 0 ? EVERY : share.compareTo(LONGEST_INTERVAL) > 0 ? LONGEST_INTERVAL : share;
    }

    /**
     * Compares once, no faster than the handlers work. Blocks.
     *
     * @return false if Tocsin could not say what became of some alerts, as their owner did not answer; they stay as they are
     * @throws ExecutionException if a request fails; what was learned until then counts
     */
    boolean run() throws ExecutionException, InterruptedException {
        long begin = alerts.mark();
        Set<String> listed = new HashSet<>();
        List<String> doubtful = new ArrayList<>();
        String cursor = null;
        do {
            queue.awaitRoom();
            long mark = alerts.mark();
            JsonObject page =
                    tocsin.apply(new JsonObject().put("cursor", cursor)).get();
            for (JsonObject alert : alertsOf(page)) {
                listed.add(alert.getString("id"));
                if (!alerts.listed(alert, mark)) {
                    doubtful.add(alert.getString("id"));
                }
            }
            cursor = page.getString("next_cursor");
        } while (cursor != null);
        doubtful.addAll(alerts.openExcept(listed, begin));
        boolean decided = true;
        for (int from = 0; from < doubtful.size(); from += IDS_PER_REQUEST) {
            decided &= lookUp(doubtful.subList(from, Math.min(doubtful.size(), from + IDS_PER_REQUEST)));
        }
        return decided;
    }

    /** Returns whether all were decided. */
    private boolean lookUp(List<String> ids) throws ExecutionException, InterruptedException {
        queue.awaitRoom();
        long mark = alerts.mark();
        JsonObject reply = tocsin.apply(new JsonObject().put("ids", new JsonArray(List.copyOf(ids))))
                .get();
        alertsOf(reply).forEach(alert -> alerts.lookedUp(alert, mark));
        reply.getJsonArray("unknown").forEach(id -> alerts.unknown((String) id, mark));
        return reply.getJsonArray("undecided").isEmpty();
    }

    private static List<JsonObject> alertsOf(JsonObject reply) {
        return reply.getJsonArray("alerts").stream().map(JsonObject.class::cast).toList();
    }
}
