package io.tocsin.oncall.service;

import io.tocsin.silence.AccountScope;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Duration;

/**
 * Tells who is on call, and creates and ends takeovers, absences and feeds of calendars. A change returns what it has changed, which is in
 * force on all members that answer by then. An id may be shortened to its unique beginning. A change is refused unless the scope of
 * its sender allows the rota.
 */
public interface OnCallRequests {
    /** {@code {rotas, people, feeds, takeovers, absences, gaps, row_gaps, holidays}}, with the shifts of the time ahead. */
    Future<JsonObject> list(Duration ahead);

    /**
     * Creates a takeover.
     *
     * @param request unchecked: {@code created_by} and the keys of {@link io.tocsin.bus.CommandKeys#TAKEOVER}
     */
    Future<JsonObject> takeOver(JsonObject request, AccountScope scope);

    /** Ends a takeover. */
    Future<JsonObject> endTakeover(String id, AccountScope scope);

    /**
     * Gives each of two people a shift of the other, by two takeovers of which both or none are stored. It is refused if an override of
     * one of these shifts is changed at the same time.
     *
     * @param request unchecked: {@code created_by}, {@code with}, and perhaps {@code person}, {@code rota}, {@code give} and {@code take}
     */
    Future<JsonObject> swap(JsonObject request, AccountScope scope);

    /** Ends both takeovers of a swap, given the id of one, as long as neither has ended. */
    Future<JsonObject> undoSwap(String id, AccountScope scope);

    /**
     * Enters an absence. The result has {@code covers}, the shifts that others get, and {@code gaps} and {@code row_gaps}, in which
     * everybody of a rota or of a row is away.
     *
     * @param request unchecked: {@code created_by}, {@code until}, and perhaps {@code person} and {@code from}
     */
    Future<JsonObject> addAbsence(JsonObject request, AccountScope scope);

    /** Only {@code covers}, {@code gaps} and {@code row_gaps} of the same request, without entering the absence. */
    Future<JsonObject> previewAbsence(JsonObject request);

    /** Ends an absence now, or cancels one that has not begun. */
    Future<JsonObject> endAbsence(String id, AccountScope scope);

    /**
     * A rota in the format iCalendar.
     *
     * @param tokenHash SHA-256 of the token of a feed; null if the caller has checked an account instead
     */
    Future<String> calendar(String rota, String tokenHash);

    /**
     * Creates a feed.
     *
     * @param rota null for the only or the usual one
     */
    Future<JsonObject> addFeed(String rota, String tokenHash, String by, AccountScope scope);

    /** Ends a feed. */
    Future<JsonObject> revokeFeed(String id, AccountScope scope);
}
