package io.tocsin.monitor.port;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;

/** Has the owner of a cluster, this member or another, carry out commands. */
public interface Commands {
    /** Completes once the command is committed: with the alert after it, unless the command says otherwise. */
    Future<JsonObject> execute(Command command);
}
