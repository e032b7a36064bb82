package io.tocsin.monitor.port;

import io.tocsin.silence.AccountScope;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Lists, creates, edits and ends silences. A change is in force on all members that answer when its call completes. */
public interface SilenceRequests {
    /** The key by which an edit may postpone a silence that has begun, as Alertmanager's clients expect. */
    String MAY_PAUSE = "may_pause";

    /** {@code {silences: [...]}}, with the maintenance windows. */
    Future<JsonObject> list();

    /**
     * Creates a silence and returns it.
     *
     * @param request unchecked, as {@link io.tocsin.bus.Address#COMMAND_SILENCE} describes it
     * @param scope that of the sender, whose matchers the silence gets
     */
    Future<JsonObject> add(JsonObject request, AccountScope scope);

    /** {@code {matchers, alerts, open}}: how many of the open alerts {@link #add} would silence. */
    Future<JsonObject> preview(JsonObject request, AccountScope scope);

    /**
     * Edits the silence whose id begins like this, and returns it. No alert that it matches before and after is released in between.
     * With other matchers, or a pause, a new silence takes its place.
     *
     * @param changes as the request of {@link #add}; what they leave out stays. With {@code "extend": true}, {@code for} counts from
     *     the present end, and an earlier end is refused
     */
    Future<JsonObject> edit(String id, JsonObject changes, AccountScope scope);

    /**
     * Ends the silence whose id begins like this, and returns it. It is refused if the scope does not allow it.
     *
     * @param by who ends it; null if that is unknown
     */
    Future<JsonObject> expire(String id, String by, AccountScope scope);
}
