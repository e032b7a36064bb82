package io.tocsin.monitor.port;

import io.tocsin.silence.AccountScope;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Lists, creates and ends silences. A change is in force on all members that answer when its call completes. */
public interface SilenceRequests {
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

    /** Ends the silence whose id begins like this, and returns it. It is refused if the scope does not allow it. */
    Future<JsonObject> expire(String id, AccountScope scope);
}
