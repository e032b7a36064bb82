package io.tocsin.oncall.service;

import io.tocsin.oncall.Absence;
import io.tocsin.oncall.service.OnCallResponse.AbsenceEffects;
import io.tocsin.oncall.service.OnCallResponse.Feed;
import io.tocsin.oncall.service.OnCallResponse.NewAbsence;
import io.tocsin.oncall.service.OnCallResponse.SwapEntry;
import io.tocsin.oncall.service.OnCallResponse.TakeoverEntry;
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
    /** The rotas with the shifts of the time ahead, the people, and all that they have entered. */
    Future<OnCallResponse> list(Duration ahead);

    /**
     * Creates a takeover.
     *
     * @param request unchecked: {@code created_by} and the keys of {@link io.tocsin.serve.CommandKeys#TAKEOVER}
     */
    Future<TakeoverEntry> takeOver(JsonObject request, AccountScope scope);

    /** Ends a takeover. */
    Future<TakeoverEntry> endTakeover(String id, AccountScope scope);

    /**
     * Gives each of two people a shift of the other, by two takeovers of which both or none are stored. It is refused if an override of
     * one of these shifts is changed at the same time.
     *
     * @param request unchecked: {@code created_by}, {@code with}, and perhaps {@code person}, {@code rota}, {@code give} and {@code take}
     */
    Future<SwapEntry> swap(JsonObject request, AccountScope scope);

    /** Ends both takeovers of a swap, given the id of one, as long as neither has ended. */
    Future<SwapEntry> undoSwap(String id, AccountScope scope);

    /**
     * Enters an absence.
     *
     * @param request unchecked: {@code created_by}, {@code until}, and perhaps {@code person} and {@code from}
     */
    Future<NewAbsence> addAbsence(JsonObject request, AccountScope scope);

    /** Only the effects of the same request, without entering the absence. */
    Future<AbsenceEffects> previewAbsence(JsonObject request);

    /** Ends an absence now, or cancels one that has not begun. */
    Future<Absence> endAbsence(String id, AccountScope scope);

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
    Future<Feed> addFeed(String rota, String tokenHash, String by, AccountScope scope);

    /** Ends a feed. */
    Future<Feed> revokeFeed(String id, AccountScope scope);
}
